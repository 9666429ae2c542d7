/** Which bytes a length, a count or a checksum covers. */
import { formatNumber } from '../../codec/index.ts'
import type { Layout, Range } from '../../codec/index.ts'

export interface Covered extends Range {
  /** A few words for the label line: `69 bytes`. */
  readonly words: string
}

/** The bytes after `row` that it covers; undefined for rows that cover no bytes. */
export function coveredBy(layout: Layout, row: number): Covered | undefined {
  if (row < 0 || !layout.isLeaf(row)) return undefined
  const start = layout.end(row)
  const until = (end: number, words: (size: string) => string): Covered | undefined =>
    end > start ? { start, end, words: words(`${formatNumber(end - start)} bytes`) } : undefined
  const parentEnd = (): number => layout.end(layout.parent(row))
  switch (layout.shape(row).role) {
    case 'checksum':
      return until(parentEnd(), (size) => `under the CRC: ${size}`)
    case 'measure':
    case 'compactMeasure':
    case 'prefix':
      // As many as it states, also where it is wrong. Cut input has fewer.
      return until(Math.min(start + Number(layout.value(row)), layout.bytes.length), (size) => size)
    case 'count':
    case 'compactCount':
    case 'tagCount': {
      const count = Number(layout.value(row))
      return count > 0 ? until(parentEnd(), (size) => `${formatNumber(count)} in ${size}`) : undefined
    }
    default:
      return undefined
  }
}
