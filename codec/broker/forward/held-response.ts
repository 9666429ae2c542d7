/** A response that names brokers, held until it is known what it says of them. */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { ResponsePlan } from './broker-plans.ts'
import { FieldReader } from './field-reader.ts'

/** So much is held of a response with records. Then its records go on as they come, and its size cannot change any more. */
const MOST_HELD = 1 << 20
/** A longer last part is not changed. The Metadata of a million partitions fits. */
const MOST_TAIL = 1 << 27
const SIZE_LENGTH = 4

export class HeldResponse {
  readonly #front: FieldReader
  readonly #held: Uint8Array[] = []
  readonly #tail: Uint8Array[] = []
  #length = 0
  #tailLength = 0
  /** Whether the start of the response has gone on, with its size. */
  #hasGone = false

  constructor({ front }: ResponsePlan) {
    this.#front = new FieldReader(front, { field: () => undefined })
  }

  get hasGone(): boolean {
    return this.#hasGone
  }

  /** Takes the next bytes, first those with the whole size, and returns what can go on. */
  take(piece: Uint8Array): Uint8Array[] {
    const from = this.#length === 0 ? SIZE_LENGTH : 0
    const tailStart = this.#front.isDone ? 0 : from + this.#front.read(piece.subarray(from))
    if (tailStart > 0) this.#held.push(piece.subarray(0, tailStart))
    if (tailStart < piece.length) this.#tail.push(piece.subarray(tailStart))
    this.#length += piece.length
    this.#tailLength += piece.length - tailStart
    this.#hasGone ||= (!this.#front.isDone && this.#length > MOST_HELD) || this.#tailLength > MOST_TAIL
    if (!this.#hasGone) return []
    return [...this.#held.splice(0), ...(this.#tailLength > MOST_TAIL ? this.#tail.splice(0) : [])]
  }

  /** The last part, when all bytes are here; undefined if they are something else. */
  tail(): Uint8Array | undefined {
    if (!this.#front.isDone || this.#tailLength > MOST_TAIL) return undefined
    return this.#tail.length === 1 ? this.#tail[0] : concat(this.#tail)
  }

  /** What is held, as it came or with another last part. */
  finish(tail?: Uint8Array): Uint8Array[] {
    if (!tail) return [...this.#held, ...this.#tail]
    const grown = tail.length - this.#tailLength
    const [first, ...rest] = this.#held
    if (!first || grown === 0) return [...this.#held, tail]
    const size = new Uint8Array(SIZE_LENGTH)
    new DataView(size.buffer).setInt32(0, int32At(first, 0) + grown)
    return [concat([size, first.subarray(SIZE_LENGTH)]), ...rest, tail]
  }
}
