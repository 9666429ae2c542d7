/** The `problems` of a frame's JSON line. */
import { formatQuantity } from '../../bytes/quantities.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { Gap } from '../../conversation/kafka-stream.ts'
import { specOf } from '../../conversation/listed-spec.ts'
import { findSwallowedExchange, MalformedFrames, SWALLOWED_SIZE } from '../../conversation/malformed-frames.ts'
import { assess } from '../../diagnose/assessment.ts'
import { remarksOn } from '../../diagnose/remarks.ts'
import { reportProblems } from '../../diagnose/format-entry.ts'
import { decodeAs } from '../../frame/decode.ts'

export class LineProblems {
  readonly #malformed: MalformedFrames

  constructor(private readonly list: FrameList) {
    this.#malformed = new MalformedFrames(list)
  }

  /** Call it with the frames in order. `clientId` is the latest of the connection. */
  describe(index: number, bytes: Uint8Array, gaps: readonly Gap[], clientId: string, isMalformed = false): string[] {
    const { list } = this
    this.#malformed.take(index, bytes)
    const missing = list.isTruncated(index) ? listGaps(gaps, list.size(index) - bytes.length) : []
    // What does not decode behind missing bytes is no mistake.
    if (missing.length > 0 && !isMalformed) return missing
    const spec = {
      ...specOf(list, index, bytes),
      ...(list.withoutRecords.has(index) && { hasStandIns: true as const }),
    }
    const layout = decodeAs(bytes, spec)
    const own = assess({ layout, spec, diagnosis: { remarks: remarksOn(layout) } })
    const found = own.status === 'malformed' ? this.#malformed.identify(index, bytes, layout).found : undefined
    const messages = reportProblems({ ...own, isMisread: found?.assessment.isMisread ?? false })
      // The name `Unpaired` says that the request is missing, which is no fault of the response.
      .filter(({ code }) => code !== 'needs-api')
      .map(({ message }) => message)
    const hasCause = found?.lead?.kind === 'cause' && !messages.some((message) => message.startsWith(found.text))
    const cause = found && findSwallowedExchange(list, index, layout) >= 0 ? SWALLOWED_SIZE : found?.text
    const sentences = [...(hasCause ? [cause!] : []), ...messages, ...missing]
    const row = layout.row('header.clientId')
    if (clientId !== '' && row >= 0 && layout.value(row) === null)
      sentences.push(
        `The client id is omitted, as clients may do after their first request (KIP-1313): ${quotedText(clientId)}.`,
      )
    return sentences
  }
}

/** A gap has the length 0 if the input does not say how long it is, as for a field that a log leaves out. */
const formatGapLength = (length: number): string =>
  length > 0 ? formatQuantity(length, 'byte') : 'an unknown number of bytes'

function listGaps(gaps: readonly Gap[], missing: number): string[] {
  if (gaps.length > 0)
    return gaps.map(
      ({ at, length }) => `The input lacks ${formatGapLength(length)} of the frame at offset ${String(at)}.`,
    )
  return [`The input lacks the ${missing > 0 ? `last ${formatQuantity(missing, 'byte')}` : 'end'} of the frame.`]
}
