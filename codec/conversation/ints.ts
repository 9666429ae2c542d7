/** A list of int32 that can grow to millions. Dropping from the start is cheap, and so are changes near the end. */
export class Ints {
  #numbers = new Int32Array(1024)
  /** The part of the numbers that is in use. */
  #start = 0
  #end = 0

  get length(): number {
    return this.#end - this.#start
  }

  at(index: number): number {
    return this.#numbers[this.#start + index]!
  }

  push(number: number): void {
    if (this.#end === this.#numbers.length) this.#makeRoom()
    this.#numbers[this.#end++] = number
  }

  /** Puts a number in front of the one at `index`. */
  insert(index: number, number: number): void {
    this.push(number)
    const at = this.#start + index
    this.#numbers.copyWithin(at + 1, at, this.#end - 1)
    this.#numbers[at] = number
  }

  remove(index: number): void {
    const at = this.#start + index
    this.#numbers.copyWithin(at, at + 1, this.#end--)
  }

  /** Drops `count` numbers from the start. */
  drop(count: number): void {
    this.#start = Math.min(this.#end, this.#start + count)
  }

  #makeRoom(): void {
    const { length } = this
    const next = length > this.#numbers.length / 2 ? new Int32Array(this.#numbers.length * 2) : this.#numbers
    next.set(this.#numbers.subarray(this.#start, this.#end))
    this.#numbers = next
    this.#start = 0
    this.#end = length
  }
}
