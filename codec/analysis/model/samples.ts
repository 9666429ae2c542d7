/** An evenly spaced sample of a series of any length, in bounded memory. It always has the first and the latest item. */

const MAX_SAMPLES = 64

export class Samples<Item> {
  /** The number of items that were added, sampled or not. */
  count = 0
  #items: Item[] = []
  #last: Item | undefined
  #stride = 1

  get first(): Item | undefined {
    return this.#items[0]
  }

  get last(): Item | undefined {
    return this.#last
  }

  add(item: Item): void {
    this.#last = item
    if (this.count++ % this.#stride !== 0 || this.#items.push(item) <= MAX_SAMPLES) return
    this.#items = this.#items.filter((_, i) => i % 2 === 0)
    this.#stride *= 2
  }

  clear(): void {
    this.count = this.#items.length = 0
    this.#last = undefined
    this.#stride = 1
  }

  list(): Item[] {
    return this.count === 0 || (this.count - 1) % this.#stride === 0 ? [...this.#items] : [...this.#items, this.#last!]
  }
}
