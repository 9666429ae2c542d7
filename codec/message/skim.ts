/** Scans a message without making rows: to extract a few fields from millions of frames, or to see whether bytes fit it. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import type { ResolvedField, ResolvedMessage, ResolvedStruct, ResolvedType } from '../schema/types.ts'
import { FIXED_SIZES } from './plan.ts'

/**
 * Gives a label to each field to extract, and undefined to the others. `parent` is the array or struct around the
 * field.
 */
export type FieldSelector<Label> = (
  field: ResolvedField,
  message: ResolvedMessage,
  parent: ResolvedField | undefined,
) => Label | undefined

/**
 * Called with the range of a selected field, without its length prefix. It is not called for null. Records can be
 * truncated.
 */
export type FieldVisitor<Label> = (label: Label, start: number, end: number) => void

type StepKind = 'fixed' | 'string' | 'bytes' | 'records' | 'array' | 'struct'

interface SkimStep<Label> {
  readonly kind: StepKind
  readonly label: Label | undefined
  /** In bytes, for a `fixed` step. */
  readonly size: number
  readonly compact: boolean
  readonly nullable: boolean
  readonly tagged: boolean
  /** Only for an array. */
  readonly element: SkimStep<Label> | undefined
  readonly struct: StructSteps<Label> | undefined
}

interface StructSteps<Label> {
  readonly steps: readonly SkimStep<Label>[]
  readonly flexible: boolean
  readonly tagged: ReadonlyMap<number, SkimStep<Label>>
}

/** How a scan ends if the message is not complete. These are not thrown, because most candidates for a frame fail. */
const BROKEN = -1
export const TRUNCATED = -2

const NO_BYTES = new Uint8Array(0)

/** Each method that reads returns the offset after its part, BROKEN or TRUNCATED. */
export class Skimmer<Label> {
  /** Whether the latest scan has passed a forbidden null, a length below -1, or a tagged field of the wrong size. */
  hasBrokenField = false
  readonly #wanted: FieldSelector<Label>
  readonly #visit: FieldVisitor<Label>
  readonly #messages = new WeakMap<ResolvedMessage, StructSteps<Label>>()
  #bytes: Uint8Array = NO_BYTES
  #end = 0
  #frameSize: number | undefined
  /** The number that was read last. */
  #value = 0

  constructor(wanted: FieldSelector<Label> = () => undefined, visit: FieldVisitor<Label> = () => undefined) {
    this.#wanted = wanted
    this.#visit = visit
  }

  /** With `frameSize`, lengths are validated: one above it is BROKEN, and so is a null that the schema does not allow. */
  scan(message: ResolvedMessage, bytes: Uint8Array, start: number, end: number, frameSize?: number): number {
    this.#bytes = bytes
    this.#end = end
    this.#frameSize = frameSize
    this.hasBrokenField = false
    const result = this.#struct(this.#messages.get(message) ?? this.#plan(message), start)
    this.#bytes = NO_BYTES
    return result
  }

  #plan(message: ResolvedMessage): StructSteps<Label> {
    const stepsOf = ({ fields, flexible, tagged }: ResolvedStruct, parent?: ResolvedField): StructSteps<Label> => {
      const steps: SkimStep<Label>[] = []
      for (const field of fields) {
        const step = stepOf(field, field.type, parent)
        const last = steps.at(-1)
        if (last && isSkipped(last) && isSkipped(step))
          steps[steps.length - 1] = { ...last, size: last.size + step.size }
        else steps.push(step)
      }
      const taggedSteps = tagged.map((field) => [field.tag, stepOf(field, field.type, parent)] as const)
      return { steps, flexible, tagged: new Map(taggedSteps) }
    }
    const stepOf = (field: ResolvedField, type: ResolvedType, parent?: ResolvedField): SkimStep<Label> => {
      const size = FIXED_SIZES[type.kind] ?? 0
      const { kind } = type
      return {
        kind:
          size > 0
            ? 'fixed'
            : kind === 'string' || kind === 'records' || kind === 'array' || kind === 'struct'
              ? kind
              : 'bytes',
        label: kind === 'array' || kind === 'struct' ? undefined : this.#wanted(field, message, parent),
        size,
        compact: field.compact,
        nullable: field.nullable && type === field.type,
        tagged: field.tag >= 0,
        element: type.kind === 'array' ? stepOf(field, type.element, parent) : undefined,
        struct: type.kind === 'struct' ? stepsOf(type.struct, field) : undefined,
      }
    }
    const plan = stepsOf(message)
    this.#messages.set(message, plan)
    return plan
  }

  #struct({ steps, flexible, tagged }: StructSteps<Label>, start: number): number {
    let at = start
    for (const step of steps) {
      // Most fields have a fixed size. A call of `#step` for each would add 5 % to the time of listing frames.
      at = step.kind === 'fixed' ? this.#advance(step.label, at, step.size) : this.#step(step, at)
      if (at < 0) return at
    }
    return flexible ? this.#tags(tagged, at) : at
  }

  #step(step: SkimStep<Label>, start: number): number {
    if (step.kind === 'fixed') return this.#advance(step.label, start, step.size)
    if (step.kind === 'struct')
      return step.nullable ? this.#nullableStruct(step, start) : this.#struct(step.struct!, start)
    const at = step.compact ? this.#varint(start) : this.#length(start, step.kind === 'string')
    if (at < 0) return at
    const length = step.compact ? this.#value - 1 : this.#value
    if (this.#isInvalid(length, step.nullable)) return BROKEN
    if (length < 0) {
      this.hasBrokenField ||= length < -1 || !step.nullable
      return at
    }
    if (step.kind === 'records' && step.label !== undefined && at + length > this.#end)
      this.#visit(step.label, at, this.#end)
    return step.kind === 'array' ? this.#elements(step.element!, at, length) : this.#advance(step.label, at, length)
  }

  #isInvalid(length: number, nullable: boolean): boolean {
    return this.#frameSize !== undefined && (length > this.#frameSize || length < (nullable ? -1 : 0))
  }

  /** Null is a negative int8, but in a tagged field the varint 0. */
  #nullableStruct({ tagged, struct }: SkimStep<Label>, start: number): number {
    const at = tagged ? this.#varint(start) : this.#advance(undefined, start, 1)
    return at < 0 || (tagged ? this.#value === 0 : this.#bytes[start]! >= 0x80) ? at : this.#struct(struct!, at)
  }

  #elements(element: SkimStep<Label>, start: number, count: number): number {
    if (isSkipped(element)) return this.#advance(undefined, start, element.size * count)
    let at = start
    // The many elements of ApiVersions, for example, are only numbers and an empty tag section.
    const only =
      element.struct?.flexible === true && element.struct.steps.length === 1 ? element.struct.steps[0] : undefined
    const size = only && isSkipped(only) ? only.size : -1
    for (let i = 0; i < count && at >= 0; i++) {
      at = size >= 0 && at + size < this.#end && this.#bytes[at + size] === 0 ? at + size + 1 : this.#step(element, at)
      // There can be any number of elements without bytes.
      if (at === start) break
    }
    return at
  }

  #tags(known: ReadonlyMap<number, SkimStep<Label>>, start: number): number {
    let at = this.#varint(start)
    for (let left = this.#value; left > 0 && at >= 0; left--) {
      if ((at = this.#varint(at)) < 0) break
      const step = known.get(this.#value)
      if ((at = this.#varint(at)) < 0) break
      const size = this.#value
      if (this.#isInvalid(size, false)) return BROKEN
      // The size says where the next field begins, even if this one is broken.
      const end = this.#end
      this.#end = Math.min(end, at + size)
      if (step && this.#step(step, at) !== at + size && at + size <= end) this.hasBrokenField = true
      this.#end = end
      at = this.#advance(undefined, at, size)
    }
    return at
  }

  #advance(label: Label | undefined, start: number, length: number): number {
    const end = start + length
    if (end > this.#end) return TRUNCATED
    if (label !== undefined) this.#visit(label, start, end)
    return end
  }

  #length(start: number, isShort: boolean): number {
    const end = this.#advance(undefined, start, isShort ? 2 : 4)
    if (end >= 0) this.#value = isShort ? (uint16At(this.#bytes, start) << 16) >> 16 : int32At(this.#bytes, start)
    return end
  }

  #varint(start: number): number {
    for (let at = start, value = 0; at < start + 5; at++) {
      if (at >= this.#end) return TRUNCATED
      const byte = this.#bytes[at]!
      value |= (byte & 0x7f) << (7 * (at - start))
      if (byte >= 0x80) continue
      this.#value = value >>> 0
      return at + 1
    }
    return BROKEN
  }
}

const isSkipped = <Label>({ kind, label }: SkimStep<Label>): boolean => kind === 'fixed' && label === undefined
