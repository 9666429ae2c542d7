/**
 * Finds encodings in records that are legal but that Kafka never writes: overlong varints, and header keys that are not
 * UTF-8. It is a deferred check, to keep it out of the hot loop.
 */
import { isUtf8 } from '../bytes/utf8.ts'
import { isOddVarint, unzigzag64, uvarintAt, uvarintSize, uvarlongAt, varlongSize } from '../bytes/varint.ts'
import type { NotedProblem, Tape } from '../layout/tape.ts'
import { MAX_PROBLEMS_PER_CODE, SHAPE_BIT, CELLS_PER_ROW } from '../layout/tape.ts'
import { RECORD_SHAPES } from './shapes.ts'

/** What can be odd about each of the record shapes. */
const [NOTHING, VARINT, VARLONG, TEXT] = [0, 1, 2, 3]
let kinds: Uint8Array | undefined
const kindsOfShapes = (): Uint8Array =>
  (kinds ??= Uint8Array.from(RECORD_SHAPES, ({ code, role }) => {
    if (code === 'rawText') return TEXT
    if (code === 'varlong') return VARLONG
    return code === 'varint' || role === 'nullContent' ? VARINT : NOTHING
  }))

/** Problems of severity `info` for the varints and header keys below a batch, from row `first` to before row `endRow`. */
export function oddEncodings(tape: Tape, first: number, endRow: number): NotedProblem[] {
  const { bytes, cells } = tape
  const found: NotedProblem[] = []
  const table = kindsOfShapes()
  const base = tape.use(RECORD_SHAPES)
  // Keeps a limited number of each kind, because hostile records can have millions.
  let [varints, texts] = [0, 0]
  for (let row = first; row < endRow; row++) {
    const kind = table[(cells[row * CELLS_PER_ROW + 1]! >> SHAPE_BIT) - base] ?? NOTHING
    if (kind === NOTHING) continue
    const start = cells[row * CELLS_PER_ROW]!
    if (kind !== TEXT) {
      // Nearly all have one byte, which cannot be too long.
      if (bytes[start]! < 0x80) continue
      const end = tape.end(row)
      const isLong = kind === VARLONG
      if (!isOddVarint(bytes, start, end, isLong) || ++varints > MAX_PROBLEMS_PER_CODE) continue
      const expected = isLong ? varlongSize(unzigzag64(uvarlongAt(bytes, start))) : uvarintSize(uvarintAt(bytes, start))
      found.push({ code: 'long-varint', severity: 'info', start, end, row, expected, actual: end - start })
    } else if (texts < MAX_PROBLEMS_PER_CODE && !isUtf8(bytes, start, tape.end(row))) {
      texts++
      const end = tape.end(row)
      found.push({ code: 'bad-utf8', severity: 'info', start, end, row, expected: 'UTF-8', actual: 'other bytes' })
    }
  }
  return found
}
