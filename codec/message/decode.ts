/** The one interpreter that reads messages: it walks a plan over bytes and writes a tape. It never throws on bytes. */
import { isUtf8 } from '../bytes/utf8.ts'
import type { NotedProblem, Tape } from '../layout/tape.ts'
import { Cursor, STOP } from './cursor.ts'
import { isDefault } from './equal.ts'
import { valueOfRow } from './value.ts'
import { readFlat } from './flat.ts'
import {
  type FieldPlan,
  type MessagePlan,
  type StructPlan,
  REPEATED_TAG_SHAPE,
  TAG_ENTRY,
  TAG_COUNT,
  TAG_DATA,
  TAG_NUMBER,
  TAG_SIZE,
  UNDECODED,
} from './plan.ts'

/**
 * A problem of severity `info` if the tagged field at `row` holds its default, which Kafka would omit. It is a deferred
 * check.
 */
function explicitDefault(tape: Tape, row: number): NotedProblem[] {
  const { field } = tape.shape(row)
  if (!field || !isDefault(field, valueOfRow(tape, row))) return []
  const [start, end] = [tape.start(row), tape.end(row)]
  return [{ code: 'explicit-default', severity: 'info', start, end, row, expected: 'absent', actual: 'present' }]
}

/**
 * Reads what the records field `name` holds: adds rows over exactly `[start, end)` below the open row. `isTruncated` says that
 * the input ends before the field does.
 */
export type RecordsReader = (tape: Tape, start: number, end: number, name: string, isTruncated: boolean) => void

export class Decoder extends Cursor {
  #zeroSizedBudget = this.tape.bytes.length + 64

  constructor(
    tape: Tape,
    start: number,
    end: number,
    readonly readRecords?: RecordsReader,
    whole?: number,
  ) {
    super(tape, start, end, whole)
  }

  /**
   * Adds the fields of a message below the open row, or only one `element` of an array in it. False if a read failed;
   * `pos` is then the offset of the failure.
   */
  message(plan: MessagePlan, element?: FieldPlan): boolean {
    this.table = plan.table
    this.base = this.tape.use(plan.table)
    const from = this.tape.length
    const depth = this.tape.depth
    try {
      if (element) this.#field(element)
      else this.#struct(plan.root)
      return true
    } catch (error) {
      if (error !== STOP) throw error
      this.tape.abandon(from, this.pos, depth)
      return false
    }
  }

  /** Covers the remaining bytes with one row. */
  undecoded(): void {
    if (this.pos < this.limit) this.tape.leaf(this.base + UNDECODED, this.pos, this.limit)
    this.pos = this.limit
  }

  get remaining(): number {
    return this.limit - this.pos
  }

  #struct(plan: StructPlan): void {
    const { fields } = plan
    for (let i = 0; i < fields.length;) {
      const field = fields[i]!
      if (field.runSize > 0 && field.runSize <= this.limit - this.pos && this.tape.holes.length === 0) {
        this.tape.leaves(this.base + field.shape, this.pos, field.run)
        this.pos += field.runSize
        i += field.run.length
      } else {
        this.#field(field)
        i++
      }
    }
    if (plan.flexible) this.#tags(plan)
  }

  /** Whether the input leaves out the content of a field, or without `length` the whole field. */
  #isLeftOut(plan: FieldPlan, shape = plan.shape, length?: number): boolean {
    const { tape, pos } = this
    if (tape.holes.length === 0 || !tape.takeHole(pos, length)) return false
    // The row of records is open already.
    const child = shape === plan.shape ? { child: this.table[shape]! } : {}
    const where = { start: pos, end: pos, row: tape.openRow(), ...child }
    tape.note({ code: 'left-out', severity: 'info', ...where, expected: length ?? '', actual: 0 })
    return true
  }

  #field(plan: FieldPlan): void {
    if (this.#isLeftOut(plan)) return
    if (plan.size > 0) {
      const at = this.need(plan.size, plan.shape)
      this.tape.leaf(this.base + plan.shape, at, at + plan.size)
      return
    }
    switch (plan.code) {
      case 'string':
      case 'bytes':
      case 'compactString':
      case 'compactBytes':
        return this.#sized(plan)
      case 'array':
      case 'compactArray':
        return this.#array(plan)
      case 'records':
      case 'compactRecords':
        return this.#records(plan)
      case 'struct':
        return this.#nested(plan)
      case 'bool':
        return this.#bool(plan)
      default:
        throw new Error(`no reader for ${plan.code}`)
    }
  }

  #bool(plan: FieldPlan): void {
    const at = this.need(1, plan.shape)
    const row = this.tape.leaf(this.base + plan.shape, at, at + 1)
    if (this.bytes[at]! > 1) this.note('odd-boolean', row, at, at + 1, '0 or 1', this.bytes[at]!)
  }

  /** The length in a prefix, -1 for null. The caller adds its row next. */
  #length(plan: FieldPlan, shape: number): number {
    const { prefix, nullable } = plan
    const start = this.pos
    let length: number
    if (prefix === 0) length = this.uvarint(shape) - 1
    else {
      const at = this.need(prefix, shape)
      const bytes = this.bytes
      const high = ((bytes[at]! << 24) | (bytes[at + 1]! << 16)) >> 16
      length = prefix === 2 ? high : (high << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
    }
    if (length === -1) {
      if (!nullable) this.note('null-not-allowed', this.tape.length, start, this.pos, 0, -1, 'error')
    } else if (length < 0) {
      this.pos = start
      this.fail('negative-length', shape, start, nullable ? -1 : 0, length)
    }
    return this.#isLeftOut(plan, shape, length) ? 0 : length
  }

  #sized(plan: FieldPlan): void {
    const start = this.pos
    const length = this.#length(plan, plan.shape)
    const content = this.pos
    if (length > this.limit - content) this.failInContent(plan.shape, start, content, length)
    const row = this.tape.leaf(this.base + plan.shape, start, content + Math.max(0, length))
    if (plan.prefix === 0) this.checkMinimalVarint(row, start)
    if (length <= 0) return
    this.pos = content + length
    if (plan.code === 'bytes' || plan.code === 'compactBytes') return
    this.tape.extraSteps += length
    if (!isUtf8(this.bytes, content, this.pos)) this.note('bad-utf8', row, content, this.pos, 'UTF-8', 'other bytes')
  }

  #array(plan: FieldPlan): void {
    const tape = this.tape
    const element = plan.element!
    const start = this.pos
    const row = tape.open(this.base + plan.shape, start)
    const count = this.#length(plan, plan.lead)
    this.#checkCount(count, Math.max(1, element.minSize), plan.lead, start)
    const lead = tape.leaf(this.base + plan.lead, start, this.pos)
    if (plan.prefix === 0) this.checkMinimalVarint(lead, start)
    if (element.size > 0) {
      const whole = Math.min(count, Math.floor((this.limit - this.pos) / element.size))
      tape.repeat(this.base + element.shape, this.pos, element.size, whole)
      this.pos += element.size * Math.max(0, whole)
      if (whole < count) this.need(element.size, element.shape)
    } else this.#elements(element, count)
    tape.close(row, this.pos)
  }

  /** Fails if even the whole input cannot hold `count` elements of `minSize` bytes. Missing ones are found later. */
  #checkCount(count: number, minSize: number, shape: number, start: number): void {
    if (count * minSize <= this.declaredEnd - this.pos) return
    const remains = this.limit - this.pos
    this.pos = start
    this.fail('count-exceeds', shape, start, remains, count, Infinity, { least: minSize })
  }

  #elements(element: FieldPlan, count: number): void {
    const { tape } = this
    const flat = tape.holes.length > 0 ? undefined : element.struct?.flat
    for (let i = 0; i < count; i++) {
      if (flat) {
        const read = readFlat(tape, this.base, element.shape, flat, this.pos, this.limit, count - i)
        if (read > 0) this.pos = tape.reach
        i += read
        if (i === count) return
      }
      if (element.minSize === 0 && this.#zeroSizedBudget-- <= 0)
        this.fail('count-exceeds', element.shape, this.pos, this.limit - this.pos, count)
      this.#field(element)
    }
  }

  #records(plan: FieldPlan): void {
    const tape = this.tape
    const start = this.pos
    const row = tape.open(this.base + plan.shape, start)
    const length = this.#length(plan, plan.lead)
    const content = this.pos
    const lead = tape.leaf(this.base + plan.lead, start, content)
    if (plan.prefix === 0) this.checkMinimalVarint(lead, start)
    const end = Math.min(this.limit, content + Math.max(0, length))
    if (end > content) {
      if (this.readRecords) this.readRecords(tape, content, end, this.table[plan.shape]!.name, content + length > end)
      else tape.leaf(this.base + TAG_DATA, content, end)
    }
    this.pos = end
    if (content + length > this.limit)
      this.fail('length-exceeds', plan.lead, start, this.limit - content, length, content + length)
    tape.close(row, this.pos)
  }

  #nested(plan: FieldPlan): void {
    const tape = this.tape
    const start = this.pos
    const row = tape.open(this.base + plan.shape, start)
    if (plan.nullable) {
      const absent = plan.tagged ? this.uvarint(plan.lead) === 0 : this.#marker(plan)
      if (absent) return tape.close(row, this.pos)
      tape.leaf(this.base + plan.lead, start, this.pos)
    }
    this.#struct(plan.struct!)
    tape.close(row, this.pos)
  }

  /** The int8 before a nullable struct. Kafka writes -1 for null and reads any negative number as null. */
  #marker(plan: FieldPlan): boolean {
    const at = this.need(1, plan.lead)
    const byte = this.bytes[at]!
    if (byte !== 0xff && byte !== 1)
      this.tape.note({
        code: 'bad-null-marker',
        severity: 'info',
        start: at,
        end: at + 1,
        row: this.tape.length - 1,
        expected: '1 or -1',
        actual: (byte << 24) >> 24,
      })
    return byte >= 0x80
  }

  #tags(plan: StructPlan): void {
    const tape = this.tape
    const start = this.pos
    const count = this.uvarint(TAG_COUNT)
    this.#checkCount(count, 2, TAG_COUNT, start)
    const row = tape.leaf(this.base + TAG_COUNT, start, this.pos)
    this.checkMinimalVarint(row, start)
    let previous = -1
    const seen = count > 1 ? new Set<number>() : undefined
    for (let i = 0; i < count; i++) {
      const entry = tape.open(this.base + TAG_ENTRY, this.pos)
      const at = this.pos
      const tag = this.uvarint(TAG_NUMBER)
      const numberRow = tape.leaf(this.base + TAG_NUMBER, at, this.pos)
      this.checkMinimalVarint(numberRow, at)
      if (seen?.has(tag)) {
        tape.reshape(entry, REPEATED_TAG_SHAPE)
        this.note('duplicate-tag', numberRow, at, this.pos, 'each tag once', tag)
      } else if (tag < previous)
        this.note('tags-out-of-order', numberRow, at, this.pos, `more than ${String(previous)}`, tag)
      if (tag > 0x7fffffff) this.note('large-tag', numberRow, at, this.pos, 0x7fffffff, tag)
      seen?.add(tag)
      previous = Math.max(previous, tag)
      this.#tagValue(plan.tagged.get(tag))
      tape.close(entry, this.pos)
    }
  }

  /**
   * Size and value of one tagged field. After a value that cannot be read, reading continues at the end that the size
   * gives.
   */
  #tagValue(plan: FieldPlan | undefined): void {
    const tape = this.tape
    const at = this.pos
    const size = this.uvarint(TAG_SIZE)
    const sizeRow = tape.leaf(this.base + TAG_SIZE, at, this.pos)
    this.checkMinimalVarint(sizeRow, at)
    const start = this.pos
    const end = start + size
    const limit = this.limit
    const whole = this.declaredEnd
    if (end > (plan ? whole : limit)) this.failInContent(TAG_DATA, start, start, size)
    this.limit = Math.min(limit, end)
    this.declaredEnd = end
    if (!plan) {
      tape.leaf(this.base + TAG_DATA, start, end)
      this.pos = end
    } else {
      const from = tape.length
      const depth = tape.depth
      try {
        this.#field(plan)
        if (this.pos < end)
          tape.note({
            code: 'inner-length-mismatch',
            severity: 'error',
            start: this.pos,
            end: this.limit,
            row: sizeRow,
            expected: this.pos - start,
            actual: size,
          })
        else tape.deferred.push(() => explicitDefault(tape, from))
      } catch (error) {
        // If the input ends inside the value, nothing follows it.
        if (error !== STOP || end > limit) throw error
        tape.abandon(from, this.pos, depth)
      }
      this.undecoded()
    }
    this.limit = limit
    this.declaredEnd = whole
  }
}
