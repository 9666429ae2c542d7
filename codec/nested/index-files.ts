/** The indexes beside a log segment: entries of one size, without a count before them, and zeros up to the size of the file. */
import { int32At, int64At, isRecentTime } from '../bytes/numbers.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import type { NodeShape } from '../layout/shape.ts'
import { Decoder } from '../message/decode.ts'
import { planMessage } from '../message/plan.ts'
import { parseSchema } from '../schema/parse.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { MessageSchema } from '../schema/types.ts'
import type { NestedFormat } from './nested-format.ts'
import { byRegion, note, undecodedShape } from './row-helpers.ts'

type Fields = Readonly<Record<string, readonly [type: string, about: string]>>

const entry = (name: string, fields: Fields): MessageSchema =>
  parseSchema(
    JSON.stringify({
      type: 'data',
      name,
      validVersions: '0',
      flexibleVersions: 'none',
      fields: Object.entries(fields).map(([field, [type, about]]) => ({ name: field, type, versions: '0', about })),
    }),
  )

const RELATIVE = 'minus the offset in the name of the file.'

const OFFSET_ENTRY = entry('OffsetIndexEntry', {
  RelativeOffset: ['int32', `Offset of the last record in a batch, ${RELATIVE}`],
  Position: ['int32', 'Where that batch begins in the segment, in bytes.'],
})

const TIME_ENTRY = entry('TimeIndexEntry', {
  Timestamp: ['int64', 'Latest timestamp in the segment up to here, in Unix ms.'],
  RelativeOffset: ['int32', `Offset of the record that has it, or of the last one in its batch, ${RELATIVE}`],
})

const ABORTED = getMessage('AbortedTxn')
const TRANSACTION_ENTRY: MessageSchema = {
  ...ABORTED,
  fields: [...entry('Entry', { Version: ['int16', 'Version of the entry; always 0.'] }).fields, ...ABORTED.fields],
}

const PADDING = 1
const UNDECODED = 2

/** Whether the bytes are at least `count` entries, in which a number and the int32 after it both ascend. */
function ascends(bytes: Uint8Array, size: number, count: number, isFirst: (value: number) => boolean): boolean {
  if (bytes.length % size !== 0 || bytes.length < count * size) return false
  const read = size === 8 ? int32At : int64At
  for (let at = 0; at < bytes.length; at += size) {
    const [first, second] = [read(bytes, at), int32At(bytes, at + size - 4)]
    if (!isFirst(first) || second < 0) return false
    if (at > 0 && (first <= read(bytes, at - size) || second <= int32At(bytes, at - 4))) return false
  }
  return true
}

function indexFormat(name: string, label: string, schema: MessageSchema, fits: NestedFormat['fits']): NestedFormat {
  const struct = resolveMessage(schema, 0)
  const shapes = byRegion((region): readonly NodeShape[] => [
    { name: 'entries', type: schema.name, region, role: 'entry', code: 'struct', struct, words: 'index.entry' },
    { name: 'padding', type: 'bytes', region, role: 'padding', code: 'rawBytes', words: 'padding' },
    undecodedShape(region),
  ])
  return {
    name,
    label,
    group: 'files',
    fits,
    read: (tape, start, end, region) => {
      const base = tape.use(shapes(region))
      const plan = planMessage(struct, region)
      const size = plan.root.minSize
      let used = end
      while (used > start && tape.bytes[used - 1] === 0) used--
      // The last entry can end with zeros.
      const whole = Math.min(Math.ceil((used - start) / size), Math.floor((end - start) / size))
      const decoder = new Decoder(tape, start, end)
      for (let i = 0; i < whole; i++) {
        const row = tape.open(base, decoder.pos)
        decoder.message(plan)
        tape.close(row, decoder.pos)
      }
      const at = start + whole * size
      if (at < used) {
        note(tape, 'truncated', at, end, size, end - at)
        tape.leaf(base + UNDECODED, at, end)
      } else if (at < end) tape.leaf(base + PADDING, at, end)
      return { label }
    },
  }
}

/** Where the batches of a segment begin: a `.index` file. */
export const OFFSET_INDEX = indexFormat('offset-index', 'Offset index', OFFSET_ENTRY, (bytes) =>
  ascends(bytes, 8, 3, (offset) => offset >= 0 && offset < 2 ** 24),
)
/** Which offsets belong to a time: a `.timeindex` file. */
export const TIME_INDEX = indexFormat('time-index', 'Time index', TIME_ENTRY, (bytes) =>
  ascends(bytes, 12, 2, isRecentTime),
)
/** The aborted transactions of a segment: a `.txnindex` file. */
export const TRANSACTION_INDEX = indexFormat(
  'transaction-index',
  'Index of aborted transactions',
  TRANSACTION_ENTRY,
  () => false,
)
