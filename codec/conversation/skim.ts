/** Reads single fields of a frame and passes over the rest, without rows: a list has millions of frames. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import { getApi } from '../catalog/apis.ts'
import { headerVersionOf, messageOf, resolveHeader, type Side } from '../frame/header.ts'
import { FIXED } from '../message/plan.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { ResolvedField, ResolvedMessage, ResolvedStruct, ResolvedType } from '../schema/types.ts'

/** Says what a field is wanted as; undefined for one that is passed over. `parent` is the array or struct around it. */
export type Wanted<What> = (
  field: ResolvedField,
  message: ResolvedMessage,
  parent: ResolvedField | undefined,
) => What | undefined

/** Gets the bytes of a wanted field, without the length in front of them. Null is not told. Records can be truncated. */
export type Visit<What> = (what: What, start: number, end: number) => void

type StepKind = 'fixed' | 'string' | 'bytes' | 'records' | 'array' | 'struct'

interface Step<What> {
  readonly kind: StepKind
  readonly what: What | undefined
  /** Bytes of a fixed one. */
  readonly size: number
  readonly compact: boolean
  readonly nullable: boolean
  /** Of an array. */
  readonly element: Step<What> | undefined
  readonly struct: Steps<What> | undefined
}

interface Steps<What> {
  readonly steps: readonly Step<What>[]
  readonly flexible: boolean
  /** Tagged fields that have something wanted. */
  readonly tagged: ReadonlyMap<number, Step<What>>
}

const SIZE = 4
const STOP = new Error('The bytes end, or they are something else.')

export class Skimmer<What> {
  readonly #wanted: Wanted<What>
  readonly #visit: Visit<What>
  readonly #messages = new Map<ResolvedMessage, Steps<What>>()
  readonly #frames = new Map<number, readonly [Steps<What>, Steps<What>]>()
  #bytes: Uint8Array = new Uint8Array(0)
  #end = 0
  #at = 0
  /** Where the message begins behind the header. */
  bodyStart = 0

  constructor(wanted: Wanted<What>, visit: Visit<What>) {
    this.#wanted = wanted
    this.#visit = visit
  }

  /** Reads a frame as far as its bytes go. False where they are broken, cut, or of an unknown version. */
  read(bytes: Uint8Array, end: number, side: Side, apiKey: number, version: number): boolean {
    const id = (apiKey << 16) | (version << 1) | (side === 'request' ? 0 : 1)
    let plan = this.#frames.get(id)
    if (!plan) {
      const api = getApi(apiKey)
      if (!api || version < 0 || version > api.versions.hi) return false
      plan = [
        this.#plan(resolveHeader(side, headerVersionOf(api, side, version))),
        this.#plan(resolveMessage(messageOf(api, side), version)),
      ]
      this.#frames.set(id, plan)
    }
    this.#bytes = bytes
    this.#end = end
    this.#at = SIZE
    try {
      this.#struct(plan[0])
      this.bodyStart = this.#at
      this.#struct(plan[1])
      return this.#at === end
    } catch (error) {
      if (error !== STOP) throw error
      return false
    }
  }

  #plan(message: ResolvedMessage): Steps<What> {
    const known = this.#messages.get(message)
    if (known) return known
    const stepsOf = ({ fields, flexible, tagged }: ResolvedStruct, parent?: ResolvedField): Steps<What> => {
      const steps: Step<What>[] = []
      for (const field of fields) {
        const step = stepOf(field, field.type, parent)
        const last = steps.at(-1)
        if (last && isPassed(last) && isPassed(step)) steps[steps.length - 1] = { ...last, size: last.size + step.size }
        else steps.push(step)
      }
      const taggedSteps = tagged
        .map((field) => [field.tag, stepOf(field, field.type, parent)] as const)
        .filter(([, step]) => hasWanted(step))
      return { steps, flexible, tagged: new Map(taggedSteps) }
    }
    const stepOf = (field: ResolvedField, type: ResolvedType, parent?: ResolvedField): Step<What> => {
      const size = FIXED[type.kind] ?? 0
      const { kind } = type
      return {
        kind:
          size > 0
            ? 'fixed'
            : kind === 'string' || kind === 'records' || kind === 'array' || kind === 'struct'
              ? kind
              : 'bytes',
        what: kind === 'array' || kind === 'struct' ? undefined : this.#wanted(field, message, parent),
        size,
        compact: field.compact,
        nullable: field.nullable,
        element: type.kind === 'array' ? stepOf(field, type.element, parent) : undefined,
        struct: type.kind === 'struct' ? stepsOf(type.struct, field) : undefined,
      }
    }
    const plan = stepsOf(message)
    this.#messages.set(message, plan)
    return plan
  }

  #struct({ steps, flexible, tagged }: Steps<What>): void {
    for (const step of steps) this.#step(step, step.nullable)
    if (flexible) this.#tags(tagged)
  }

  #step(step: Step<What>, nullable: boolean): void {
    switch (step.kind) {
      case 'fixed':
        this.#pass(step.what, step.size)
        return
      case 'struct':
        if (nullable) {
          this.#pass(undefined, 1)
          if (this.#bytes[this.#at - 1]! >= 0x80) return
        }
        this.#struct(step.struct!)
        return
      default: {
        const length = step.compact ? this.#varint() - 1 : this.#length(step.kind === 'string')
        if (length < 0) return
        if (step.kind === 'records' && step.what !== undefined && this.#at + length > this.#end)
          this.#visit(step.what, this.#at, this.#end)
        if (step.kind === 'array') this.#elements(step.element!, length)
        else this.#pass(step.what, length)
      }
    }
  }

  #elements(element: Step<What>, count: number): void {
    if (isPassed(element)) {
      this.#pass(undefined, element.size * count)
      return
    }
    for (let i = 0; i < count; i++) {
      const before = this.#at
      this.#step(element, false)
      // There can be any number of elements without bytes.
      if (this.#at === before) return
    }
  }

  #tags(known: ReadonlyMap<number, Step<What>>): void {
    for (let left = this.#varint(); left > 0; left--) {
      const tag = this.#varint()
      const size = this.#varint()
      const after = this.#at + size
      if (after > this.#end) throw STOP
      const step = known.get(tag)
      if (step) this.#step(step, step.nullable)
      this.#at = after
    }
  }

  #pass(what: What | undefined, length: number): void {
    const start = this.#at
    const end = start + length
    if (end > this.#end) throw STOP
    this.#at = end
    if (what !== undefined) this.#visit(what, start, end)
  }

  #length(isShort: boolean): number {
    const start = this.#at
    this.#pass(undefined, isShort ? 2 : 4)
    return isShort ? (uint16At(this.#bytes, start) << 16) >> 16 : int32At(this.#bytes, start)
  }

  #varint(): number {
    let value = 0
    for (let shift = 0; shift < 35; shift += 7) {
      if (this.#at >= this.#end) throw STOP
      const byte = this.#bytes[this.#at++]!
      if (byte < 0x80) return shift < 28 ? value | (byte << shift) : value + byte * 2 ** 28
      value |= (byte & 0x7f) << shift
    }
    throw STOP
  }
}

const isPassed = <What>({ kind, what }: Step<What>): boolean => kind === 'fixed' && what === undefined

const hasWanted = <What>({ what, element, struct }: Step<What>): boolean =>
  what !== undefined ||
  (element !== undefined && hasWanted(element)) ||
  (struct !== undefined && (struct.steps.some(hasWanted) || struct.tagged.size > 0))
