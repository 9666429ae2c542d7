/** Batches whose records have offsets that repeat, fall or lie beyond the batch. */
import { int32At } from '../../../bytes/numbers.ts'
import { API, ERROR } from '../../../catalog/api-keys.ts'
import { decodeListedFrame } from '../../../conversation/message-body.ts'
import { BATCH_OFFSETS } from '../../../records/batch-header.ts'
import { LOG_OVERHEAD } from '../../../records/value.ts'
import { hasRightChecksum } from '../../../records/walk-records.ts'
import {
  checkOffsetDeltas,
  describeOffsetDelta,
  describeOffsetEffect,
  type OffsetFault,
  OFFSET_DELTA_REMEDY,
} from '../../../rules/offset-deltas.ts'
import type { OpenedBatch } from '../../facts/frame-details.ts'
import { inFrame, step } from '../evidence.ts'
import type { FindingDraft, FindingVerdict } from '../finding.ts'
import { type FindingRule, overlaps, type SeenFrame } from '../rule.ts'

/** After so many records, only a sample of the batches is checked. A producer with this bug has it in most. */
const MAX_EXACT_RECORDS = 200_000
/** A prime, so that the sample does not follow a number of partitions. */
const SAMPLE_EVERY = 31

function draft(frame: SeenFrame, { offset, set }: OpenedBatch, wrong: OffsetFault, topic: string): FindingDraft {
  const layout = decodeListedFrame(frame)
  const batchPath = layout.path(layout.parent(layout.at(offset)))
  const fieldPath = `${batchPath}.records[${wrong.record}].offsetDelta`
  // Evidence shows the frame as it is, where a compressed record has no rows.
  const path = layout.row(fieldPath) < 0 ? batchPath : fieldPath
  const batch = set.topic < 0 ? 'a batch' : `a batch of ${topic}`
  const source = frame.apiKey === API.Produce ? ` from ${frame.session.client}` : ''
  const what = `In ${batch}${source}, ${describeOffsetDelta(wrong)}.`
  const verdict: FindingVerdict = {
    severity: 'warning',
    outcome: 'failed',
    ...(set.topic >= 0 && { subject: { kind: 'topic', name: topic } }),
    what: `${what} ${describeOffsetEffect(wrong)}.`,
    advice: `${OFFSET_DELTA_REMEDY}.`,
    evidence: [step('A record has a wrong offset', what, inFrame(frame.index, path))],
    alike: {
      maxGap: Infinity,
      sentence: ({ subjects }) => `Batches of ${subjects} have wrong offsetDelta values.`,
    },
    explains: (other, self) =>
      other.error === ERROR.UNKNOWN_SERVER_ERROR &&
      other.scope.apiKeys.includes(API.Produce) &&
      other.client === self.client &&
      overlaps(other, self),
  }
  return { path, judge: () => verdict }
}

export const wrongOffsetDeltas: FindingRule = ({ notes, report }) => {
  let [checkedRecords, batches] = [0, 0]
  /** The last frame that was reported for each topic. */
  const reported = new Map<number, number>()
  return {
    batch(frame, batch) {
      if (checkedRecords >= MAX_EXACT_RECORDS && batches++ % SAMPLE_EVERY !== 0) {
        frame.list.addCaveat('unchecked-batch')
        return
      }
      const { bytes } = frame
      const { offset, records, set } = batch
      checkedRecords += int32At(bytes, offset + BATCH_OFFSETS.recordCount)
      const wrong = checkOffsetDeltas(bytes, offset, records, frame.apiKey === API.Produce)
      if (!wrong || reported.get(set.topic) === frame.index) return
      const end = offset + LOG_OVERHEAD + int32At(bytes, offset + BATCH_OFFSETS.length)
      // Damaged bytes can have any deltas.
      if (!hasRightChecksum(bytes, offset, end)) return
      reported.set(set.topic, frame.index)
      report(frame, String(set.topic), () => draft(frame, batch, wrong, notes.topicOf(set.topic)), true)
    },
  }
}
