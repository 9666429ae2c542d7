/** Finds the batches whose CRC is wrong, without reading their records. */
import { SecretScan } from '../../nested/secrets/secret-batches.ts'
import { isSecretTopic } from '../../nested/secrets/secret-records.ts'
import { hasMask, isAllMasked } from '../../records/crc-problem.ts'
import { BATCH_HEADER } from '../../records/value.ts'
import { type Batch, hasRightChecksum, listBatches } from '../../records/walk-records.ts'
import type { RecordSet } from '../facts/frame-details.ts'

/** Masking a batch breaks its CRC, which is no corruption. `topic` is a name or an id. */
export const hasWrongCrc = ({ bytes, isTruncated }: Batch, topic: string | undefined): boolean =>
  !isTruncated &&
  !hasRightChecksum(bytes, 0, bytes.length) &&
  !(hasMask(bytes) && (isSecretTopic(topic) || hasSecrets(bytes)))

/** A masked record still has its key. Masked compressed content is all asterisks. */
const hasSecrets = (batch: Uint8Array): boolean =>
  isAllMasked(batch.subarray(BATCH_HEADER)) || new SecretScan(batch, {}).batches(0, batch.length).secrets.length > 0

export interface CorruptBatch {
  readonly set: RecordSet
  readonly batch: Uint8Array
  /** Its offset in the frame. */
  readonly offset: number
}

/** The batches of a frame that have a wrong CRC. */
export function listCorruptBatches(
  bytes: Uint8Array,
  sets: readonly RecordSet[],
  topicName: (topic: number) => string | undefined,
): CorruptBatch[] {
  const found: CorruptBatch[] = []
  for (const set of sets)
    for (const batch of listBatches(bytes.subarray(set.start, set.end)))
      if (hasWrongCrc(batch, topicName(set.topic)))
        found.push({ set, batch: batch.bytes, offset: batch.bytes.byteOffset - bytes.byteOffset })
  return found
}
