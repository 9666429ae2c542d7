/** Parts of a message that are not known, such as records that a log does not print. */
import type { Value } from '../schema/types.ts'

/** A placeholder in a value. The encoder writes a hole for it. */
export class Missing {
  /** How many bytes are missing after the part's length; undefined where even the length is not known. */
  readonly length: number | undefined
  /** Whether everything after this is missing too. */
  readonly isRest: boolean

  constructor(length?: number, isRest = false) {
    this.length = length
    this.isRest = isRest
  }
}

/** A placeholder, typed as a Value. */
export const missing = (length?: number): Value => new Missing(length) as unknown as Value

/** The placeholder at the point where a message is truncated. */
export const MISSING_REST = new Missing(undefined, true) as unknown as Value

/** Thrown to stop encoding at `MISSING_REST`. */
export const STOP_ENCODING = new Error('the rest is missing')
