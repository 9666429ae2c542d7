/** What expectations know of a broker: all that a check has written, or only what a course guarantees. */
import type { RecordHeader } from '../../../records/value.ts'
import type { Field } from '../../../rules/field.ts'
import { exists, show } from '../../../rules/response/breach.ts'
import { Fault } from '../outcomes.ts'

export interface RecordContent {
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
}

export interface KnownRecord extends RecordContent {
  readonly headers?: readonly RecordHeader[]
  readonly timestamp?: number | undefined
  /** These fields of its batch, by name. */
  readonly producer?: Readonly<Record<string, number>>
}

export interface RecordPlace {
  readonly partition: number
  readonly offset: number
  /** The offset of its batch. */
  readonly base: number
}

/** Of one partition. What is absent is not known. */
export interface LogKnowledge {
  /** The log has all offsets before this one. */
  readonly minEnd?: number
  /** Why it has them, or what to do if it has not. */
  readonly whyFilled?: string | undefined
  /** Where the log ends when the request is handled, and what shows that. */
  readonly end?: { readonly offset: number; readonly source: string } | undefined
  readonly isEmpty?: boolean
  /** Whether it has no transactions, and nobody else writes to it. */
  readonly isQuiet?: boolean
  /** By offset. */
  readonly records?: ReadonlyMap<number, KnownRecord>
  /** Where this record is, if it is there only once. */
  readonly placeOf?: (record: RecordContent) => RecordPlace | undefined
}

/** Takes a fault after which the other values can still be judged. The expectation goes on if it returns. */
export type Warn = (fault: Fault) => void

/** A value that is wrong by a rule. The rule gives no right value away. */
export function wrong(at: Field, cause: string, isMild = false): Fault {
  const isList = at.elements.length > 0 || at.value === undefined || at.value instanceof Uint8Array
  const value = typeof at.value === 'boolean' ? String(at.value) : show(at)
  return new Fault(exists(at) && !isList ? `${at.name} is ${value}.` : `The value of ${at.name} is wrong.`, {
    at,
    cause,
    isMild,
    key: cause,
  })
}

/** -1 stands for an unknown value. */
export function expectKnownOrUnknown(field: Field, subject: string, warn: Warn): void {
  if (field.number < -1)
    warn(wrong(field, `${subject} cannot be negative, except for the one value that stands for “unknown”.`, true))
}

export function expectThrottle(body: Field, warn: Warn): void {
  const field = body.get('ThrottleTimeMs')
  if (field.number < 0) warn(wrong(field, 'A throttle time cannot be negative.', true))
}
