/** Finds the record sets of a layout, with their topics and partitions, and has `SecretScan` judge them. */
import type { Layout } from '../../layout/layout.ts'
import { rowOf } from '../../layout/path.ts'
import { isBroken } from '../../layout/problem.ts'
import { readValue } from '../../layout/read-value.ts'
import { hasSecrets, type SecretRange } from '../../layout/secrets.ts'
import { createShapeFilter } from '../../layout/shape-filter.ts'
import type { Tape } from '../../layout/tape.ts'
import { BATCH_HEADER } from '../../records/value.ts'
import { hasRightChecksum } from '../../records/walk-records.ts'
import { type ScanOptions, SecretScan } from './secret-batches.ts'
import { isSecretTopic } from './secret-records.ts'

export const TOPIC_FIELDS: ReadonlySet<string> = new Set(['Topic', 'Name', 'TopicId'])
export const PARTITION_FIELDS: ReadonlySet<string> = new Set(['Index', 'PartitionIndex'])

const findRecordShapes = createShapeFilter(
  ({ role, code }) => role === 'record' || role === 'batch' || code === 'records' || code === 'compactRecords',
)
const holdsRecords = (tape: Tape): boolean => findRecordShapes(tape).length > 0
const isMalformed = ({ problems }: Tape): boolean => problems.some(({ severity }) => isBroken(severity))

/** `inSecretTopic` is for records whose topic no field names. `origin` is the batch of decompressed records. */
export function findSecretsOfRecords(tape: Tape, options: ScanOptions, origin?: Layout['origin']): SecretRange[] {
  const { bytes } = tape
  const found: SecretRange[] = []
  const lineage: number[] = []
  let { inSecretTopic = false, partition } = options
  /** Where the last whole batch or record ends. */
  let readEnd = 0
  /** After a length that is too small, the sign of a secret can begin in the unread end of a record set. */
  let searchStart = 0
  const isUnsure = isMalformed(tape)
  const scan = (): SecretScan => new SecretScan(bytes, { ...options, inSecretTopic, partition })
  const scanUnread = (end: number, own: ScanOptions): SecretScan =>
    new SecretScan(bytes, own).unread(searchStart, end, Math.max(readEnd, headEndOf(tape)))
  const add = ({ secrets }: SecretScan): void => secrets.forEach((range) => found.push(range))
  for (let row = holdsRecords(tape) ? 0 : Infinity; row < tape.length; row++) {
    const { role, region, name } = tape.shape(row)
    const depth = tape.depthOf(row)
    lineage[depth] = row
    if (role === 'batch' || role === 'message' || role === 'opaqueMessage' || role === 'record') {
      const parent = lineage[depth - 1] ?? row
      const [start, end] = [tape.start(row), tape.end(parent)]
      const set =
        role === 'record' ? scan().records(start, end, () => isFromDamagedBatch(origin)) : scan().batches(start, end)
      add(set)
      if (isUnsure) add(scanUnread(start, options))
      readEnd = end
      // Other bytes may be read as a record set, and a sign can begin before them.
      const isRecordSet = end - start >= BATCH_HEADER && set.unreadStart > start + 1
      if (set.secrets.length > 0 || (isRecordSet && end === bytes.length)) searchStart = end
      else if (isRecordSet) searchStart = Math.min(set.unreadStart, end)
      row = tape.subtreeEnd(parent) - 1
    } else if (role === 'undecoded' || role === 'opaque') add(scan().unread(tape.start(row), tape.end(row)))
    else if (region !== 'request' && region !== 'response') continue
    else if (TOPIC_FIELDS.has(name))
      inSecretTopic = options.inSecretTopic === true || isSecretTopic(readValue(tape, row))
    else if (PARTITION_FIELDS.has(name)) partition = Number(readValue(tape, row))
  }
  if (!isUnsure) return found
  // After a wrong length, the rest of a secret can be decoded as any field.
  const isRestSecret = found.some(({ end }) => end === readEnd)
  add(scanUnread(bytes.length, { ...options, inSecretTopic: isRestSecret }))
  return found
}

/** Without its size, API and correlation id, a saved frame could not be read again. */
function headEndOf(tape: Tape): number {
  const id = rowOf(tape, 'header.correlationId')
  return id < 0 ? 0 : tape.end(id)
}

function isFromDamagedBatch(origin: Layout['origin']): boolean {
  if (!origin) return false
  const { layout, row } = origin
  const batch = layout.parent(row)
  return !hasRightChecksum(layout.bytes, layout.start(batch), layout.end(batch))
}

/** The secrets of a layout's records, also of compressed ones, which decoding does not mark. `isOpen` gets the offset of their content. */
export const findCompressedSecrets = (layout: Layout, isOpen?: (start: number) => boolean): SecretRange[] =>
  layout.origin ? [] : findSecretsOfRecords(layout.tape, { opens: (start) => isOpen?.(start) !== true })

/** Whether the outputs of a frame mask a record, a key or a value. `spaces` are its layout and its decompressed content. */
export const masksRecords = (spaces: readonly Layout[]): boolean =>
  spaces.some(
    (layout) => hasSecrets(layout) && (holdsRecords(layout.tape) || VALUE_FORMATS.includes(layout.subject.format)),
  )

const VALUE_FORMATS: readonly unknown[] = ['record-value', 'metadata-record']
