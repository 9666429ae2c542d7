/**
 * Binary search: the first index from `low` on that is not before what is wanted, or `high` if all are.
 * Once `isBefore` is false, it must stay so.
 */
export function bisect(low: number, high: number, isBefore: (index: number) => boolean): number {
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isBefore(middle)) low = middle + 1
    else high = middle
  }
  return low
}
