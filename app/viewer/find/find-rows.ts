/** Finds rows by what the tree shows and their bytes do not spell: a name, a value, or what the value means. */
import {
  elementName,
  hasMeaningByValue,
  hexDecode,
  labelValue,
  type Layout,
  MAX_BYTE_MATCHES,
  type NodeShape,
} from '../../../codec/index.ts'
import { nextLeaf } from '../grid/leaves.ts'
import { isUnwrapped, knownTagField, ownerRow } from '../tree/compact-rules.ts'
import { describeValue } from '../tree/describe-row.ts'
import { baseName } from '../tree/row-labels.ts'
import type { Match } from './find-matches.ts'

export interface RowQuery {
  readonly text: string
  readonly isEveryField?: boolean
  readonly showsSecrets?: boolean
  readonly topicNames?: ReadonlyMap<string, string> | undefined
}

/** Says as what a row matches, if it does. */
type RowTest = (row: number) => string | undefined

export function findRows(layout: Layout, query: RowQuery): Required<Match>[] {
  const matcher = new RowMatcher(layout, query)
  const tests = new Map<NodeShape, RowTest>()
  const found: Required<Match>[] = []
  for (let row = 0; row < layout.rowCount && found.length < MAX_BYTE_MATCHES; row++) {
    const shape = layout.shape(row)
    let test = tests.get(shape)
    if (!test) tests.set(shape, (test = matcher.createTest(row)))
    const as = test(row)
    if (as === undefined) continue
    // Of an array or a struct, only the first field is marked.
    const marked = layout.isLeaf(row) ? row : Math.max(nextLeaf(layout, row), row)
    found.push({ row, as, start: layout.start(row), end: Math.min(layout.end(marked), layout.end(row)) })
  }
  return found
}

/** A large frame has many rows, but few shapes, and few values in each. So most results are reused. */
class RowMatcher {
  readonly #wanted: string
  /** `ff` is bytes, and no part of `Offset`. */
  readonly #isWholeOnly: boolean

  constructor(
    readonly layout: Layout,
    readonly query: RowQuery,
  ) {
    this.#wanted = query.text.trim().toLowerCase()
    this.#isWholeOnly = hexDecode(this.#wanted) !== null || /^[-+]?\d+$/.test(this.#wanted)
  }

  /** The test for all rows with the shape of this one. */
  createTest(first: number): RowTest {
    const [hasName, hasValue] = [this.#createNameTest(first), this.#createValueTest(first)]
    const tagged = this.layout.shape(first).struct?.tagged.filter(({ name }) => this.#isIn(name)) ?? []
    return (row) => {
      const as = hasName(row) ? 'name' : hasValue(row) ? 'value' : undefined
      if (as !== undefined && this.#isListed(row)) return as
      const absent = tagged.length > 0 ? tagged.find(({ name }) => !this.#hasTaggedField(row, name)) : undefined
      return absent && `${absent.name}, absent`
    }
  }

  #isIn(shown: string): boolean {
    return this.#isWholeOnly ? shown.toLowerCase() === this.#wanted : shown.toLowerCase().includes(this.#wanted)
  }

  #isListed(row: number): boolean {
    const { layout } = this
    if (row === 0 && layout.origin) return false
    if (this.query.isEveryField) return true
    return !isUnwrapped(layout, row) && ownerRow(layout, row) === row
  }

  #hasTaggedField(struct: number, name: string): boolean {
    const { layout } = this
    const tags = layout.children(struct).filter((row) => layout.shape(row).role === 'tag')
    return tags.map((tag) => knownTagField(layout, tag)).some((row) => row >= 0 && layout.shape(row).name === name)
  }

  #createNameTest(first: number): (row: number) => boolean {
    const { layout } = this
    if (/\[\d+\]$/.test(this.#wanted)) return (row) => this.#isIn(elementName(layout, row))
    const isMatch = this.#isIn(baseName(layout, first, !this.query.isEveryField))
    return () => isMatch
  }

  #createValueTest(first: number): (row: number) => boolean {
    const { layout } = this
    const { secret, code } = layout.shape(first)
    if (secret === true && !this.query.showsSecrets) return () => false
    // The value of bytes would be a copy of them.
    const isReusable = !/bytes|records|none/i.test(code) && hasMeaningByValue(layout, first)
    if (!isReusable) return (row) => this.#showsValue(row)
    const results = new Map<unknown, boolean>()
    return (row) => {
      const value = layout.value(row)
      let result = results.get(value)
      if (result === undefined) results.set(value, (result = this.#showsValue(row)))
      return result
    }
  }

  #showsValue(row: number): boolean {
    const { layout, query } = this
    if (this.#isIn(describeValue(layout, row, query.topicNames))) return true
    const { code, notation } = layout.shape(row)
    const isSpelled = Boolean(layout.content(row)?.length) && !notation
    // Only the quotes and escapes of a text are not among its bytes.
    if (isSpelled && !/["\\]/.test(this.#wanted)) return false
    const { text } = labelValue(layout, row, query.showsSecrets)
    const isText = isSpelled || code === 'uuid' || notation !== undefined
    return isText ? this.#isIn(text) : text.toLowerCase() === this.#wanted
  }
}
