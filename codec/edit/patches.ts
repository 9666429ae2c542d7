/** The result of an edit: replacements within bytes that otherwise stay the same. */
import { growthOf, type Splice, spliced } from '../bytes/byte-arrays.ts'

export class Patches {
  readonly #list: Splice[] = []
  constructor(readonly old: Uint8Array) {}

  add(start: number, end: number, bytes: Uint8Array): void {
    this.#list.push({ start, end, bytes })
  }

  /** How many replacements there are. */
  get size(): number {
    return this.#list.length
  }

  /** Whether exactly this range is already replaced. */
  covers(start: number, end: number): boolean {
    return this.#list.some((patch) => patch.start === start && patch.end === end)
  }

  /** Whether any byte of this range is replaced. */
  touches(start: number, end: number): boolean {
    return this.#list.some((patch) => patch.start < end && patch.end > start)
  }

  /** Whether any byte at or after `offset` changes. */
  touchesFrom(offset: number): boolean {
    return this.#list.some((patch) => patch.start >= offset)
  }

  /** By how many bytes the part at or after `offset` grows. */
  growthFrom(offset: number): number {
    return growthOf(this.#list.filter(({ start }) => start >= offset))
  }

  /** Maps the old offset of an unchanged byte to its offset in the new bytes. */
  moved(offset: number): number {
    return offset + growthOf(this.#list.filter(({ start }) => start < offset))
  }

  apply(): Uint8Array {
    return spliced(this.old, this.#list)
  }
}
