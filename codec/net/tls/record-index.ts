/** Where the plaintext of one direction lies in its TCP stream, so that a frame can be decrypted again from its own records. */
import type { RecordKey } from './record-key.ts'

export interface IndexedRecord {
  /** The offset of its content in the plaintext stream. */
  readonly position: number
  /** Its earliest packet, TCP sequence number and length. */
  readonly place: number
  readonly mark: number
  readonly length: number
  readonly sequence: number
  readonly key: RecordKey
}

const FIELDS = 5

export class RecordIndex {
  /** Numbers, because a capture can have millions of records. */
  readonly #fields: number[] = []
  readonly #keys: RecordKey[] = []
  /** Records that follow a gap of unknown length. No frame continues into them. */
  readonly #breaks = new Set<number>()

  add({ position, place, mark, length, sequence, key }: IndexedRecord): void {
    this.#fields.push(position, place, mark, length, sequence)
    this.#keys.push(key)
  }

  addBreak(): void {
    this.#breaks.add(this.#keys.length)
  }

  /**
   * The position and records of a frame. Its `mark` is the position modulo 4 GiB, and its `place` determines the rest.
   */
  find(mark: number, place: number, size: number): { position: number; records: IndexedRecord[] } {
    const placeAt = (position: number): number => this.#at(this.#search(position)).place
    let position = mark >>> 0
    while (placeAt(position) < place && this.#search(position) < this.#keys.length - 1) position += 2 ** 32
    const [first, last] = [this.#search(position), this.#search(position + size - 1)]
    const records = [this.#at(first)]
    for (let i = first + 1; i <= last && !this.#breaks.has(i); i++) records.push(this.#at(i))
    return { position, records }
  }

  /** The last record that starts at or before a position. */
  #search(position: number): number {
    let [low, high] = [0, this.#keys.length - 1]
    while (low < high) {
      const middle = Math.ceil((low + high) / 2)
      if (this.#fields[middle * FIELDS]! <= position) low = middle
      else high = middle - 1
    }
    return low
  }

  #at(i: number): IndexedRecord {
    const [position = 0, place = 0, mark = 0, length = 0, sequence = 0] = this.#fields.slice(
      i * FIELDS,
      (i + 1) * FIELDS,
    )
    return { position, place, mark, length, sequence, key: this.#keys[i]! }
  }
}
