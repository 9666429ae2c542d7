/** Opens the compressed content of a batch or wrapper message as a separate layout over the decompressed bytes. */
import { int32At } from '../bytes/numbers.ts'
import { Layout } from '../layout/layout.ts'
import { isBroken, type Problem, type ProblemCode, type Severity } from '../layout/problem.ts'
import type { NodeShape } from '../layout/shape.ts'
import { Tape } from '../layout/tape.ts'
import { isAllMasked } from './crc-problem.ts'
import { formatCompressedSizes } from './compressed-sizes.ts'
import { readInnerMessages } from './decode.ts'
import { findCompressedRecords } from './find-compressed.ts'
import type { CompressedRecords } from './find-compressed.ts'
import type { Codec } from './compression/codecs.ts'
import type { Decompressed, DecompressOptions, StreamProblem } from './decompress.ts'
import { decompress, decompressLoaded } from './decompress.ts'
import { identifyStream } from './identify-stream.ts'
import { laterIn } from './later-records.ts'
import { oddEncodings } from './odd-encodings.ts'
import { addRecordRows } from './read-records.ts'
import { RECORD_SHAPES } from './shapes.ts'
import { LOG_OVERHEAD } from './value.ts'

/** A function like `decompress`, for example one that runs in a worker. */
export type Decompress = (codec: Codec, bytes: Uint8Array, options: DecompressOptions) => Promise<Decompressed>

export interface OpenOptions {
  /** The maximum size of the content in bytes; 64 MiB by default. */
  readonly limit?: number
  readonly decompress?: Decompress
}

/** The most rows for content within the default limit. A higher limit allows one row for every 16 bytes. */
const MAX_ROWS = 2 ** 22
const BYTES_PER_ROW = 16

/**
 * The content of the compressed row `row`, or of the batch or message `row`, as a layout whose paths continue its path:
 * `records.batch[0].records[0]`, or `records.message[0].message[0]`. For a broken stream it has the part that could be
 * read and a problem. Rejects with RangeError for a row that is not compressed.
 */
export async function openCompressedRecords(
  layout: Layout,
  row: number,
  { limit, decompress: open = decompress }: OpenOptions = {},
): Promise<Layout> {
  const later = laterIn(layout, row)
  if (later >= 0) return openLater(layout, later)
  const holder = holderOf(layout, row)
  const compressed = layout.bytes.subarray(layout.start(holder.row), layout.end(holder.row))
  const content = await open(holder.codec, compressed, {
    magic: holder.magic,
    ...(limit !== undefined && { limit }),
  })
  return layOutContent(layout, holder, content, Math.max(MAX_ROWS, (limit ?? 0) / BYTES_PER_ROW))
}

/** The same for callers that cannot wait. Undefined if the codec is not loaded. */
export function openLoadedRecords(layout: Layout, holder: CompressedRecords): Layout | undefined {
  const compressed = layout.bytes.subarray(layout.start(holder.row), layout.end(holder.row))
  const content = decompressLoaded(holder.codec, compressed, { magic: holder.magic })
  return content && layOutContent(layout, holder, content, MAX_ROWS)
}

function layOutContent(layout: Layout, holder: CompressedRecords, content: Decompressed, maxRows: number): Layout {
  const size = layout.end(holder.row) - layout.start(holder.row)
  // A partial batch has its own problem. That its stream and its records end early only follows from it.
  const start = layout.start(holder.owner)
  const isPartial = layout.end(holder.owner) - start < LOG_OVERHEAD + int32At(layout.bytes, start + 8)
  const stream = isPartial && content.problem?.code === 'truncated' ? { ...content, problem: undefined } : content
  const stopsEarly = stream.problem !== undefined && EARLY_ENDS.includes(stream.problem.code)
  const compressed = layout.bytes.subarray(layout.start(holder.row), layout.end(holder.row))
  const kind = stopsEarly ? identifyStream(compressed, holder.codec, holder.magic) : undefined
  const labelsOf = ({ length }: Uint8Array) =>
    [
      `${holder.codec}, ${isPartial ? 'truncated: ' : ''}${formatCompressedSizes(size, length, !isPartial)}`,
      'decompressed',
    ] as const
  // Raw snappy has no signature, so its decoder gets a few meaningless bytes out of another format.
  return contentLayout(
    layout,
    holder.row,
    kind ? new Uint8Array(0) : content.bytes,
    labelsOf,
    (bytes, shape, first) => {
      const tape = readContent(bytes, shape, holder, first && !isPartial, maxRows, isPartial)
      if (!first) return tape
      // Records that are missing or garbled only follow from such a stream.
      if (stopsEarly) tape.problems.push(...tape.problems.splice(0).filter(({ severity }) => !isBroken(severity)))
      // The batch's CRC tells that.
      if (!isAllMasked(compressed)) noteStream(tape, stream, holder.magic, kind && { codec: holder.codec, kind })
      return tape
    },
  )
}

/** The problems of a stream after which its content is not whole. */
const EARLY_ENDS: readonly StreamProblem['code'][] = ['corrupt', 'truncated', 'over-limit']

/** Records that are not compressed, but were not laid out before. */
function openLater(layout: Layout, row: number): Layout {
  const bytes = layout.bytes.subarray(layout.start(row), layout.end(row))
  const labelsOf = ({ length }: Uint8Array) => ['records', `${String(length)} bytes`] as const
  const holder = { count: int32At(layout.bytes, layout.start(row) - 4), magic: 2 }
  return contentLayout(layout, row, bytes, labelsOf, (other, shape, first) => readContent(other, shape, holder, first))
}

/** The content of the row as a layout, whose paths continue that of the batch or message around the row. */
function contentLayout(
  layout: Layout,
  row: number,
  content: Uint8Array,
  labelsOf: (bytes: Uint8Array) => readonly [label: string, type: string],
  readTape: (bytes: Uint8Array, shape: NodeShape, first: boolean) => Tape,
): Layout {
  const name = layout.path(layout.parent(row))
  const read = (bytes: Uint8Array, first: boolean): Layout =>
    new Layout(
      readTape(bytes, contentShape(name, ...labelsOf(bytes)), first),
      { kind: 'records', read: (other) => read(other, false) },
      { layout, row },
    )
  return read(content, true)
}

function holderOf(layout: Layout, row: number): CompressedRecords {
  const holder = findCompressedRecords(layout, row)
  if (!holder) throw new RangeError(`Row ${String(row)} holds nothing compressed that can be opened`)
  return holder
}

const contentShape = (name: string, label: string, type: string): NodeShape => ({
  name,
  label,
  type,
  region: 'batch',
  role: 'root',
  code: 'none',
  words: 'opaque.content',
})

/** `counted`: whether to compare the record count of the batch with the records found. */
function readContent(
  bytes: Uint8Array,
  shape: NodeShape,
  { count, magic }: Pick<CompressedRecords, 'count' | 'magic'>,
  counted: boolean,
  maxRows = Infinity,
  isPartial = false,
): Tape {
  const tape = new Tape(bytes)
  const root = tape.open(tape.use([shape]), 0)
  if (count === undefined) readInnerMessages(tape, 0, bytes.length, magic, maxRows, isPartial ? 'info' : 'error')
  else {
    const base = tape.use(RECORD_SHAPES)
    addRecordRows(tape, base, 0, bytes.length, counted ? count : undefined, undefined, maxRows, isPartial)
    tape.deferred.push(() => oddEncodings(tape, root + 1, tape.length))
  }
  tape.close(root, bytes.length)
  return tape
}

/** Notes the problems of the compressed stream on the root of its decompressed bytes. */
export function noteStream(
  tape: Tape,
  { problem, headerChecksum, deviations = [] }: Decompressed,
  magic: number,
  stream?: Problem['stream'],
): void {
  const end = tape.bytes.length
  const note = (
    code: ProblemCode,
    severity: Severity,
    expected: string | number,
    actual: string | number,
    offset?: number,
  ): void => {
    const details = { ...(offset !== undefined && { offset }), ...(stream && severity === 'error' && { stream }) }
    tape.note({ code, severity, start: end, end, row: 0, expected, actual, ...details })
  }
  if (problem) note(`stream-${problem.code}`, 'error', problem.expected, problem.actual, problem.offset)
  for (const { offset, expected, actual } of deviations) note('stream-nonstandard', 'info', expected, actual, offset)
  if (headerChecksum === 'wrong' || (headerChecksum === 'with-magic' && magic >= 1))
    note(
      'lz4-header-checksum',
      'warning',
      'the frame descriptor',
      headerChecksum === 'wrong' ? 'other bytes' : 'the magic number as well',
    )
}
