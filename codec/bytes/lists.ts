/** Grouping and measuring the items of a list. */

/** Groups are in the order of their first items. */
export const groupBy = <Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Item[][] => [
  ...Map.groupBy(items, keyOf).values(),
]

export const maxBy = <Item>(items: readonly Item[], measure: (item: Item) => number): Item =>
  items.reduce((best, item) => (measure(item) > measure(best) ? item : best))

export const sumOf = <Item>(items: readonly Item[], measure: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + measure(item), 0)

export const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)]

/** `a, b and c`. */
export const joinWithAnd = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)!}`

/** Made on first use, because loading its tables would delay the start of every command. */
let collator: Intl.Collator | undefined

/** Orders numbers in names by their value. */
export const compareNames = (a: string, b: string): number =>
  a === b ? 0 : (collator ??= new Intl.Collator('en', { numeric: true })).compare(a, b)
