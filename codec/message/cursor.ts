/** A position in the bytes of a message. It reads numbers there, and notes problems on the tape. */
import { isOddVarint, uvarintAt, uvarintSize } from '../bytes/varint.ts'
import { addStartRow } from '../layout/partial-content.ts'
import type { Problem, ProblemCode, Severity } from '../layout/problem.ts'
import type { NodeShape } from '../layout/shape.ts'
import type { Tape } from '../layout/tape.ts'

/** Thrown to end the read of a part whose size is known; the problem is already noted. */
export const STOP = new Error('stop')

export class Cursor {
  pos: number
  protected limit: number
  protected declaredEnd: number
  /** The shapes of the message, and the number of the first one on the tape. */
  protected table: readonly NodeShape[] = []
  protected base = 0
  protected readonly bytes: Uint8Array

  constructor(
    readonly tape: Tape,
    start: number,
    end: number,
    /** Where the bytes would end if the input were complete: after `end` if it is truncated. */
    declaredEnd = end,
  ) {
    this.pos = start
    this.limit = end
    this.declaredEnd = declaredEnd
    this.bytes = tape.bytes
  }

  /** Notes a problem and stops reading. */
  protected fail(...failure: Parameters<Cursor['noteFailure']>): never {
    this.noteFailure(...failure)
    throw STOP
  }

  /** Stops at a string or bytes that need `length` bytes from `content` on. If the input only ends there, their start gets a row. */
  protected failInContent(shape: number, start: number, content: number, length: number): never {
    this.pos = start
    this.noteFailure('length-exceeds', shape, start, this.limit - content, length, content + length)
    if (content + length <= this.declaredEnd) {
      addStartRow(this.tape, this.table[shape]!, start, this.limit)
      this.pos = this.limit
    }
    throw STOP
  }

  /**
   * `neededEnd` is where the failing value would end. If that is within the declared size, the input is only
   * incomplete; otherwise the value is an error.
   */
  protected noteFailure(
    code: ProblemCode,
    shape: number,
    start: number,
    expected: string | number,
    actual: string | number,
    neededEnd = Infinity,
    more?: Pick<Problem, 'least' | 'inVarint'>,
  ): void {
    const row = this.tape.openRow()
    this.tape.note({
      code,
      severity: neededEnd <= this.declaredEnd ? 'incomplete' : 'error',
      start,
      end: Math.max(start, Math.min(this.limit, Math.max(this.pos, start + 1))),
      row,
      child: this.table[shape]!,
      expected,
      actual,
      ...more,
    })
  }

  /** Notes a problem after which reading goes on. */
  protected note(
    code: ProblemCode,
    row: number,
    start: number,
    end: number,
    expected: string | number,
    actual: string | number,
    severity: Severity = 'info',
  ): void {
    this.tape.note({ code, severity, start, end, row, expected, actual })
  }

  protected need(count: number, shape: number): number {
    const at = this.pos
    if (at + count > this.limit) this.fail('truncated', shape, at, count, this.limit - at, at + count)
    this.pos = at + count
    return at
  }

  /** Reads an unsigned varint and moves `pos` after it. */
  protected uvarint(shape: number): number {
    const bytes = this.bytes
    const start = this.pos
    if (start < this.limit) {
      const first = bytes[start]!
      if (first < 0x80) {
        this.pos = start + 1
        return first
      }
    }
    let value = 0
    for (let i = 0; i < 5; i++) {
      if (this.pos >= this.limit) {
        this.pos = start
        this.fail('truncated', shape, start, i + 1, this.limit - start, start + i + 1, i > 0 ? { inVarint: true } : {})
      }
      const byte = bytes[this.pos++]!
      value += (byte & 0x7f) * 2 ** (7 * i)
      if (byte < 0x80) return value % 2 ** 32
    }
    this.pos = start
    return this.fail('varint-too-long', shape, start, 5, 'more')
  }

  /** A varint with unneeded bytes is legal, but Kafka never writes one. */
  protected checkMinimalVarint(row: number, start: number): void {
    const size = this.pos - start
    if (size > 1 && isOddVarint(this.bytes, start, this.pos))
      this.note('long-varint', row, start, this.pos, uvarintSize(uvarintAt(this.bytes, start)), size)
  }
}
