/** Parts of a message that are not known, such as records that a log does not print. */
import type { Value } from '../schema/types.ts'

/** Is in a value in place of the part: the encoder then writes a hole. */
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

/** As a part of a value. */
export const missing = (length?: number): Value => new Missing(length) as unknown as Value

/** For the place at which a message was cut. */
export const MISSING_REST = new Missing(undefined, true) as unknown as Value

/** Ends the encoding of a message that was cut. */
export const STOP_ENCODING = new Error('the rest is missing')
