/** What Recent documents says about a paste. */
import { formatNumber, formatQuantity, specLabel, visibleText } from '../../../../codec/index.ts'
import type { DocumentState } from '../../../document/byte-document.ts'
import { foreignProtocolName } from '../../../text/foreign-protocol.ts'
import { countRecords, type FoundFrame, type InputResult } from '../../../workers/paste-types.ts'

/** A frame, and its document's state if it has one. */
export type Frame = readonly [FoundFrame, DocumentState | undefined]

export function describeContent({ frames, items, explanation }: InputResult, [shown]: readonly Frame[]): string {
  const [first] = frames
  if (first?.printed) return nameRecords(frames.filter(({ printed }) => printed))
  const name = shown ? nameFrame(shown) : (explanation?.answers[0]?.name ?? 'No bytes')
  return withOthers(name, (frames.length || items.length) - 1)
}

export function describeFrames(kept: readonly Frame[]): string {
  const frames = kept.map(([frame]) => frame)
  if (!frames[0]) return ''
  return frames[0].printed ? nameRecords(frames) : withOthers(nameFrame(kept[0]!), frames.length - 1)
}

function nameRecords(frames: readonly FoundFrame[]): string {
  const { topic } = frames[0]!.printed!.record
  const count = formatQuantity(countRecords(frames), 'record')
  return topic ? `${count} of ${visibleText(topic)}` : count
}

const withOthers = (name: string, count: number): string =>
  count > 0 ? `${name} and ${formatNumber(count)} more` : name

/** As it is decoded now: the user may have named its API. */
function nameFrame([{ foreign, spec: found }, state]: Frame): string {
  const spec = state?.spec ?? found
  return foreign && spec === found ? foreignProtocolName(foreign) : specLabel(spec)
}
