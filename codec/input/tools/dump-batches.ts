/** What `kafka-dump-log` prints besides keys and values: the line of each batch, and control records. */
import { type Long, toLong } from '../../bytes/numbers.ts'
import type { DumpedBatch } from '../model/printed-record.ts'
import { createLeaf, type LiteralMember, matchAt } from '../strings/literal.ts'

/** By the type in a control record's key. */
const CONTROL_NAMES = [
  'ABORT',
  'COMMIT',
  'LeaderChange',
  'SnapshotHeader',
  'SnapshotFooter',
  'KRaftVersion',
  'KRaftVoters',
]
const MARKER = /endTxnMarker: (ABORT|COMMIT)\b(?: coordinatorEpoch: (-?\d+))?/y
const STRUCT = /(LeaderChange|Snapshot(?:Header|Footer)|KRaftV(?:ersion|oters)):? (?=\{)(.*\S)/y
const OTHER_CONTROL = /controlType: \w+\((-?\d+)\)/y

/** By lower-case name. */
type Fields = ReadonlyMap<string, string>

export const hasOffset = (batch: DumpedBatch | undefined, offset: Long | null | undefined): boolean =>
  batch !== undefined && (offset ?? -1) >= batch.first && offset! < batch.end

function readLong(fields: Fields, name: string): Long | undefined {
  const digits = fields.get(name) ?? ''
  return /^\d{1,19}$/.test(digits) ? toLong(BigInt(digits)) : undefined
}

/** Follows the lines of a dump, and knows the batch of each record. */
export class BatchLines {
  /** Whether the latest batch has no records, as after compaction. */
  #isEmpty = false

  constructor(
    public file: string | undefined,
    public batch: DumpedBatch | undefined,
  ) {}

  openFile(path: string): void {
    this.file = path.replaceAll('\\', '/')
    this.batch = undefined
  }

  addBatch(line: string): void {
    const fields = new Map(
      [...line.matchAll(/\b(\w+): (\S+)/g)].map(([, name, value]) => [name!.toLowerCase(), value!]),
    )
    const { batch: previous } = this
    const batch = this.#toBatch(fields, 'baseoffset', 'lastoffset')
    const followsEmpty = batch && this.#isEmpty && previous?.endPosition === batch.position
    this.batch = followsEmpty ? { ...batch, first: previous.first, position: previous.position } : batch
    this.#isEmpty = fields.get('count') === '0'
  }

  /** Undefined if its line is missing. Before Kafka 2.1, a record's own line describes the batch. */
  batchOf(record: Fields): DumpedBatch | undefined {
    if (record.has('istransactional')) return this.#toBatch(record, 'offset', 'offset')
    return hasOffset(this.batch, readLong(record, 'offset')) ? this.batch : undefined
  }

  #toBatch(fields: Fields, firstName: string, lastName: string): DumpedBatch | undefined {
    const [first, last] = [readLong(fields, firstName), readLong(fields, lastName)]
    if (first === undefined || last === undefined) return undefined
    const position = fields.has('size') ? Number(fields.get('position')) : NaN
    return {
      file: this.file,
      first,
      end: toLong(BigInt(last) + 1n),
      position,
      endPosition: position + Number(fields.get('size')),
      transaction: fields.get('istransactional') === 'true' ? readLong(fields, 'producerid') : undefined,
      hasWrongCrc: fields.get('isvalid') === 'false',
    }
  }
}

/** The key and value of the control record that is described here. A marker's text gives all its bytes. */
export function parseControl(text: string, at: number): { members: LiteralMember[]; end: number } | undefined {
  const marker = matchAt(MARKER, text, at)
  const struct = marker ? undefined : matchAt(STRUCT, text, at)
  const found = marker ?? struct ?? matchAt(OTHER_CONTROL, text, at)
  if (!found) return undefined
  const end = at + found[0].length
  const type = marker || struct ? CONTROL_NAMES.indexOf(found[1]!) : Number(found[1])
  const key = { ...createLeaf('word', at, end), bytes: Uint8Array.of(0, 0, type >> 8, type) }
  const epoch = Number(marker?.[2])
  const bytes = Uint8Array.of(0, 0, epoch >> 24, epoch >> 16, epoch >> 8, epoch)
  const value = struct
    ? createLeaf('word', end - struct[2]!.length, end)
    : { ...createLeaf('word', at, end), ...(!Number.isNaN(epoch) && { bytes }) }
  return {
    members: [
      { name: 'key', value: key },
      { name: 'value', value },
    ],
    end,
  }
}
