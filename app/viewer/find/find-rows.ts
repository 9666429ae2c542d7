/** Finds rows by what the tree shows and their bytes do not spell: a name, a value, or what the value means. */
import { elementName, hexDecode, labelValue, type Layout, MAX_BYTE_MATCHES, nameElement } from '../../../codec/index.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { nextLeaf } from '../grid/leaves.ts'
import { isUnwrapped, knownTagField, ownerRow } from '../tree/compact-rules.ts'
import { describeValue } from '../tree/describe-row.ts'
import { baseName } from '../tree/row-labels.ts'
import type { Match } from './find-matches.ts'
import { groupRows } from './row-groups.ts'

export interface RowQuery extends Pick<ShownBytes, 'isListed'> {
  readonly text: string
  readonly isEveryField?: boolean
  readonly showsSecrets?: boolean
  readonly topicNames?: ReadonlyMap<string, string> | undefined
}

/** Follows the name of a tagged field that has no bytes. Its match is its struct. */
const ABSENT = ', absent'

type RowMatch = readonly [row: number, as: string]

export function findRows(layout: Layout, query: RowQuery): Required<Match>[] {
  const matcher = new RowMatcher(layout, query)
  const matches = groupRows(layout).flatMap((rows) => matcher.matchGroup(rows))
  const found: Required<Match>[] = []
  for (const [row, as] of matches.sort(([a], [b]) => a - b)) {
    if (found.length === MAX_BYTE_MATCHES) break
    const shown = as === 'value' ? findRowWithValue(layout, row, query) : row
    if (shown === undefined) continue
    // The body has no row in the compact tree, but its absent fields do. A list of differences has none of these.
    const isShown = as.endsWith(ABSENT) ? !query.isListed : isListed(layout, shown, query)
    if (isShown) found.push(matchRow(layout, shown, as))
  }
  return found
}

export function matchRow(layout: Layout, row: number, as: string): Required<Match> {
  // Of an array or a struct, only the first field is marked.
  const marked = layout.isLeaf(row) ? row : Math.max(nextLeaf(layout, row), row)
  return { row, as, start: layout.start(row), end: Math.min(layout.end(marked), layout.end(row)) }
}

/** The listed row that shows a field's value: its own, or else that of the element which it names. */
export function findRowWithValue(layout: Layout, row: number, query: RowQuery): number | undefined {
  if (!query.isListed || (row >= 0 && query.isListed(layout, row))) return row
  if (row <= 0) return undefined
  const element = layout.parent(row)
  return query.isListed(layout, element) && nameElement(layout, element)?.row === row ? element : undefined
}

function isListed(layout: Layout, row: number, query: RowQuery): boolean {
  if (query.isListed) return query.isListed(layout, row)
  if (row === 0 && layout.origin) return false
  return query.isEveryField === true || (!isUnwrapped(layout, row) && ownerRow(layout, row) === row)
}

class RowMatcher {
  readonly #wanted: string
  /** `ff` is bytes, and no part of `Offset`. */
  readonly #isWholeOnly: boolean
  readonly #hasIndex: boolean
  /** The number at the end of a name such as `orders-2` or `broker 1`. */
  readonly #keyNumber: string | undefined

  constructor(
    readonly layout: Layout,
    readonly query: RowQuery,
  ) {
    this.#wanted = query.text.trim().toLowerCase()
    this.#hasIndex = /\[\d+\]$/.test(this.#wanted)
    this.#keyNumber = /.[- ](\d+)$/.exec(this.#wanted)?.[1]
    this.#isWholeOnly = hexDecode(this.#wanted) !== null || /^[-+]?\d+$/.test(this.#wanted)
  }

  matchGroup(rows: readonly number[]): RowMatch[] {
    const { layout, query } = this
    const first = rows[0]!
    if (this.#isIn(baseName(layout, first, !query.isEveryField))) return rows.map((row) => [row, 'name'])
    if (this.#showsValue(first)) return rows.map((row) => [row, 'value'])
    if (this.#hasIndex) return rows.filter((row) => this.#isIn(elementName(layout, row))).map((row) => [row, 'name'])
    if (this.#hasKeyNumber(first)) return this.#matchElements(rows)
    const tagged = layout.shape(first).struct?.tagged.filter(({ name }) => this.#isIn(name))
    if (!tagged?.length) return []
    return rows.flatMap((row): RowMatch[] => {
      const absent = tagged.find(({ name }) => !this.#hasTaggedField(row, name))
      return absent ? [[row, absent.name + ABSENT]] : []
    })
  }

  /** Only a number is tested: a key that is a string is among the bytes, and would be found twice. */
  #hasKeyNumber(row: number): boolean {
    const { field, code } = this.layout.shape(row)
    if (this.#keyNumber === undefined || !field || !code.includes('int')) return false
    return Number(this.layout.value(row)) === Number(this.#keyNumber)
  }

  #matchElements(numbers: readonly number[]): RowMatch[] {
    const { layout, query } = this
    return numbers.flatMap((row): RowMatch[] => {
      const element = layout.shape(row).role === 'element' ? row : layout.parent(row)
      const key = nameElement(layout, element, query.topicNames)
      const name = key?.row === row ? key.text : ''
      // `events-2` is also the start of `events-2-2`, but there it is the topic.
      return this.#isIn(name) && name.toLowerCase().endsWith(this.#wanted) ? [[element, 'name']] : []
    })
  }

  #isIn(shown: string): boolean {
    return this.#isWholeOnly ? shown.toLowerCase() === this.#wanted : shown.toLowerCase().includes(this.#wanted)
  }

  #hasTaggedField(struct: number, name: string): boolean {
    const { layout } = this
    const tags = layout.children(struct).filter((row) => layout.shape(row).role === 'tag')
    return tags.map((tag) => knownTagField(layout, tag)).some((row) => row >= 0 && layout.shape(row).name === name)
  }

  #showsValue(row: number): boolean {
    const { layout, query } = this
    const { code, notation, secret } = layout.shape(row)
    if (secret === true && !query.showsSecrets) return false
    if (this.#isIn(describeValue(layout, row, query.topicNames))) return true
    const isSpelled = Boolean(layout.content(row)?.length) && !notation
    // Only the quotes and escapes of a text are not among its bytes.
    if (isSpelled && !/["\\]/.test(this.#wanted)) return false
    const { text } = labelValue(layout, row, query.showsSecrets)
    const isText = isSpelled || code === 'uuid' || notation !== undefined
    return isText ? this.#isIn(text) : text.toLowerCase() === this.#wanted
  }
}
