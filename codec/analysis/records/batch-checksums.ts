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

export function countWrongCrcs(
  bytes: Uint8Array,
  sets: readonly RecordSet[],
  topicName: (topic: number) => string,
): number {
  let count = 0
  for (const { topic, start, end } of sets)
    for (const batch of listBatches(bytes.subarray(start, end))) if (hasWrongCrc(batch, topicName(topic))) count++
  return count
}
