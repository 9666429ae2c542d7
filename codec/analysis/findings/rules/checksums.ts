/** Batches whose CRC is wrong. One wrong encoder is one finding, also where a broker refuses or serves its batches. */
import { int32At, longAt } from '../../../bytes/numbers.ts'
import { formatCount } from '../../../bytes/quantities.ts'
import { ERROR } from '../../../catalog/api-keys.ts'
import { setBounded } from '../../../conversation/bounded-collections.ts'
import type { FrameList } from '../../../conversation/frame-list.ts'
import { MalformedFrames } from '../../../conversation/malformed-frames.ts'
import { decodeListedFrame } from '../../../conversation/message-body.ts'
import { CRC_CAUSES } from '../../../layout/format-problem.ts'
import type { CrcCause } from '../../../layout/problem.ts'
import { withShortPaths } from '../../../layout/short-paths.ts'
import { crcOffsetOf, explainCrc } from '../../../records/crc-problem.ts'
import type { CorruptBatch } from '../../records/batch-checksums.ts'
import { locateError } from './error-text.ts'
import { hasCode } from '../codes.ts'
import { inFrame, step } from '../evidence.ts'
import type { FindingDraft } from '../finding.ts'
import { allClients, applicationOf, type FindingRule, overlaps, type RuleContext, type SeenFrame } from '../rule.ts'

/** Why a CRC of a frame is wrong, as `decode` says it. A wrong length or field of a batch breaks its CRC too. */
export function describeCrcCause(list: FrameList, index: number, bytes: Uint8Array, cause: CrcCause): string {
  const found = cause === 'changed-after' ? new MalformedFrames(list).describe(index, bytes) : undefined
  const hasOtherCause = found?.lead?.explanation !== undefined && found.lead.code !== 'crc'
  return hasOtherCause ? withShortPaths(found.text, found.layout) : `${CRC_CAUSES[cause]}.`
}

/** The occurrences of one mistake. */
interface Mistake {
  readonly key: string
  /** The first response that has refused such a batch. */
  refusal?: { readonly frame: number; readonly path: string | undefined }
}

const describeLater = (count: number): string =>
  count === 0 ? '' : ` So ${count === 1 ? 'has' : 'have'} ${formatCount(count, 'later batch', 'later batches')} there.`

function draft(
  { list, notes, listenerOf }: RuleContext,
  frame: SeenFrame,
  { set, offset, batch }: CorruptBatch,
  mistake: Mistake,
): FindingDraft {
  const { index, session } = frame
  const layout = decodeListedFrame(frame)
  const path = layout.path(layout.at(offset + crcOffsetOf(batch)))
  const cause = describeCrcCause(list, index, frame.bytes, explainCrc(batch))
  const topic = set.topic < 0 ? undefined : notes.topicOf(set.topic)
  const batchOf = topic === undefined ? 'batch' : `batch of ${topic}`
  const [isSent, isStored] = [index === frame.request, list.kind(index) !== 'message']
  const describe = (): [deed: string, advice: string] => {
    const [file] = session.connection.names
    const inFile = file === '' || file === '-' ? '' : ` in ${file}`
    if (isStored)
      return [
        `The ${batchOf} at offset ${longAt(batch, 0)}${inFile} has a wrong CRC.`,
        'Replace the file with a copy from another replica, if there is one.',
      ]
    if (isSent) return [`${session.client} sent a ${batchOf} with a wrong CRC.`, 'Correct or upgrade the producer.']
    return [
      `${session.client} got a ${batchOf} with a wrong CRC from ${listenerOf(session)}.`,
      'Check the log of that broker, and any proxy on the way. A consumer that verifies CRCs fails at this batch.',
    ]
  }
  const [deed, advice] = describe()
  return {
    path,
    judge: (frames) => ({
      severity: 'warning',
      outcome: 'failed',
      ...(isStored && topic !== undefined && { subject: { kind: 'topic', name: topic } }),
      what: `${deed}${isStored ? describeLater(frames.length - 1) : ''} ${cause}${mistake.refusal ? ' The broker refused it with CORRUPT_MESSAGE.' : ''}`,
      advice,
      evidence: [
        step('A CRC is wrong', deed, inFrame(index, path)),
        mistake.refusal &&
          step(
            'The broker refuses the batch',
            'The response has CORRUPT_MESSAGE.',
            inFrame(mistake.refusal.frame, mistake.refusal.path),
          ),
      ],
      ...(isStored && {
        alike: {
          kind: cause,
          sentence: ({ count }) => `${formatCount(count, 'batch', 'batches')} in several files have a wrong CRC.`,
        },
      }),
      ...(isSent &&
        !isStored && {
          alike: { ...allClients('sent batches with a wrong CRC', applicationOf(session.party)), kind: cause },
        }),
      explains: (other, self) => {
        if (other.client !== self.client || !overlaps(other, self)) return false
        if (!isSent) return hasCode(other, 'read-again', 'consumer-stalled', 'consumer-lag', 'busy-polling')
        const hasOtherError = (other.error ?? ERROR.CORRUPT_MESSAGE) !== ERROR.CORRUPT_MESSAGE
        return hasCode(other, 'retries', 'acks0-connection-closed') && !hasOtherError
      },
    }),
  }
}

export const wrongCrc: FindingRule = (context) => {
  const mistakes = new Map<string, Mistake>()
  /** The mistakes of produced batches: by their request, and by their CRC, which they keep in the log. */
  const [byRequest, byCrc] = [new Map<number, Mistake>(), new Map<number, Mistake>()]
  let lastReported = ''
  return {
    corruptBatch(frame, corrupt) {
      const { index, session, request, facts } = frame
      if (facts.isMalformed) return
      const { batch } = corrupt
      const crc = int32At(batch, crcOffsetOf(batch))
      const isSent = index === request
      const party = isSent ? `client ${session.client}` : `broker ${session.broker}`
      const sender = context.list.kind(index) === 'message' ? party : `file ${session.connection.index}`
      const key = (isSent ? undefined : byCrc.get(crc)?.key) ?? `${sender} ${explainCrc(batch)}`
      const mistake = mistakes.get(key) ?? { key }
      setBounded(mistakes, key, mistake)
      if (isSent) {
        setBounded(byRequest, index, mistake)
        setBounded(byCrc, crc, mistake)
      }
      if (lastReported === `${index} ${key}`) return
      lastReported = `${index} ${key}`
      context.report(frame, key, () => draft(context, frame, corrupt, mistake), true)
    },
    error(frame, error) {
      const mistake = error.code === ERROR.CORRUPT_MESSAGE ? byRequest.get(frame.request) : undefined
      if (mistake) mistake.refusal ??= { frame: frame.index, path: locateError(frame, error.code).path }
      return mistake !== undefined
    },
  }
}
