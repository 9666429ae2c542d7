/** One thing that is wrong with a frame, in the form in which every view draws it. */
import type { Range } from '../bytes/range.ts'
import type { Advice } from '../layout/advice.ts'
import type { Diagnosis, Explanation } from './diagnosis.ts'

export interface Diagnostic extends Advice {
  /** A few words, as a sentence. */
  readonly title: string
  readonly path: string
  /** The bytes to mark, which are none if something is missing; undefined if only the row is known. */
  readonly range?: Range | undefined
  /** What the fix writes in place of `range`; undefined if that is not known or could be secret. */
  readonly replacement?: Uint8Array | undefined
  /** `Possible` if the diagnosis has a doubt; `Likely` if the reading of the bytes is a guess. */
  readonly hedge?: 'Possible' | 'Likely' | undefined
  /** The single mistakes that it consists of, in byte order. */
  readonly parts?: readonly Diagnostic[] | undefined
  /** Of one of several parts, from 1. */
  readonly number?: number | undefined
  /** Whether the frame only lacks its end. The lengths that reach beyond it are then no faults. */
  readonly isTruncation?: boolean | undefined
  /** Whether the bytes are well-formed, and break the broker's rule that `title` states. */
  readonly isRule?: boolean | undefined
  /** The explanation that it comes from, with its doubt. */
  readonly explanation?: Explanation | undefined
}

/** A diagnosis as it travels from a worker: without its layout, and with its root cause in words. */
export interface DescribedDiagnosis extends Omit<Diagnosis, 'layout'> {
  readonly described?: Diagnostic | undefined
}
