/** The text that is stored in place of a paste's own: its frames, and none of its words. */
import { hexEncode, hexText } from '../../../../codec/index.ts'
import type { DocumentSource } from '../../../document/source.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'

/** A frame as it was found, and as it is to be stored. */
export interface KeptFrame {
  readonly frame: FoundFrame
  readonly source: Pick<DocumentSource, 'bytes' | 'spec'>
}

/** A log names hosts in free text. */
const ADDRESS = /^(?:[\d.]+|\[[\da-f:.]+\]|localhost):\d+$/i

const toSeconds = (microseconds: number | undefined): number | undefined => microseconds && microseconds / 1e6

function writeJsonLine({ frame: { time, connection, closed }, source: { bytes, spec } }: KeptFrame): string {
  const [client, broker] = [connection?.client, connection?.broker].map((one) => one?.match(ADDRESS)?.[0])
  return JSON.stringify({
    t: toSeconds(time),
    stream: connection?.id,
    client,
    broker,
    dir: spec.side,
    apiKey: spec.apiKey,
    version: spec.version,
    closed: closed && { by: closed.by, reset: closed.reset, t: toSeconds(closed.time) },
    hex: hexEncode(bytes),
  })
}

/** A line of hex for each frame, or JSON Lines if they are messages with times or connections. */
export function writeFrames(frames: readonly KeptFrame[]): string {
  const hasContext = frames.some(({ frame }) => frame.time !== undefined || frame.connection)
  const areMessages = frames.every(
    ({ source: { spec } }) => spec.format === 'size+header+body' && spec.side && spec.apiKey !== undefined,
  )
  if (hasContext && areMessages) return frames.map(writeJsonLine).join('\n')
  return frames.map(({ source }) => hexText(source.bytes)).join('\n\n')
}
