/** Finds the arrows that a story names, and fills its placeholders from them. */
import { formatDuration, formatNumber } from '../../../../codec/index.ts'
import { fillPlaceholders, formatRow, numberWord } from '../../../text/fill-text.ts'
import type { ArrowQuery, Variant, Where } from '../story.ts'
import { plainValue, type RecordedArrow, type Recording } from './recording.ts'

export interface FoundArrow {
  readonly arrow: RecordedArrow
  /** The story's own label. Its placeholders are not filled yet, because they can name later arrows. */
  readonly label: string | undefined
  readonly isHeld: boolean
}

type SearchQuery = Exclude<ArrowQuery, { responseTo: string } | { requestOf: string }>

const LIST = new Intl.ListFormat('en-GB')

export class ArrowFinder {
  readonly #named = new Map<string, RecordedArrow>()
  readonly #used = new Set<number>()
  /** The index of the last arrow of the steps so far. */
  #lastIndex = -1
  #previousStep: FoundArrow[] = []

  constructor(
    private readonly recording: Recording,
    private readonly values: Variant['values'],
  ) {}

  /**
   * Finds the arrows of the next step, and returns them in the order of the recording. An early match of a query with
   * `since` is added to the array that was returned for the previous step.
   */
  findStep(queries: Readonly<Record<string, ArrowQuery>>): FoundArrow[] {
    const found: FoundArrow[] = []
    const add = (name: string, one: FoundArrow, mayBeEarly: boolean): void => {
      const { index } = one.arrow.row
      const isEarly = index < this.#lastIndex
      if (this.#used.has(index)) throw new RangeError(`${name} is drawn twice.`)
      if (isEarly && !mayBeEarly)
        throw new RangeError(`${name} at ${one.arrow.time} s comes before the end of the step before.`)
      this.#used.add(index)
      const arrows = isEarly ? this.#previousStep : found
      arrows.push(one)
      arrows.sort((a, b) => a.arrow.row.index - b.arrow.row.index)
    }
    for (const [name, query] of Object.entries(queries)) {
      if (this.#named.has(name)) throw new RangeError(`Two arrows have the name ${name}.`)
      const arrow = this.#find(query)
      if (!arrow) throw new RangeError(`No arrow matches ${name}: ${JSON.stringify(query)}`)
      this.#named.set(name, arrow)
      const mayBeEarly = 'since' in query
      add(name, { arrow, label: query.label, isHeld: query.isHeld ?? false }, mayBeEarly)
      const { withResponse = false } = 'request' in query ? query : {}
      if (withResponse === false) continue
      const label = withResponse === true ? undefined : withResponse
      add(`${name}.response`, { arrow: this.lookUp(`${name}.response`), label, isHeld: false }, mayBeEarly)
    }
    this.#previousStep = found
    this.#lastIndex = found.at(-1)?.arrow.row.index ?? this.#lastIndex
    return found
  }

  /** Returns the arrow that a reference names: `join`, `join.response` or `joined.request`. */
  readonly lookUp = (reference: string): RecordedArrow => {
    const [name = '', side] = reference.split('.')
    const named = this.#named.get(name)
    const arrow = side === undefined || named?.row.kind === side ? named : named?.partner
    if (!arrow) throw new RangeError(`There is no arrow ${reference}.`)
    return arrow
  }

  readonly fill = (text: string): string =>
    fillPlaceholders(text, (placeholder, form) => {
      const [, reference, selector] = /^(\w+(?:\.request|\.response)?)\.(.+)$/.exec(placeholder) ?? []
      if (reference !== undefined) return formatField(this.lookUp(reference), selector!, form)
      const value = this.values?.[placeholder]?.(this.lookUp)
      if (value === undefined) throw new RangeError(`There is no value {${placeholder}}.`)
      return form === 'word' ? numberWord(Number(value)) : String(value)
    })

  #find(query: ArrowQuery): RecordedArrow | undefined {
    const partition = query.partition === undefined ? undefined : this.fill(query.partition)
    if ('responseTo' in query) return this.lookUp(`${query.responseTo}.response`).within(partition)
    if ('requestOf' in query) return this.lookUp(`${query.requestOf}.request`).within(partition)
    const [after, before, since] = [query.after, query.before, query.since].map((name) =>
      name === undefined ? undefined : this.lookUp(name).row.index,
    )
    const candidates = this.recording.arrows
      .slice(Math.max(since ?? this.#lastIndex, after ?? -1) + 1, before)
      .map((arrow) => arrow.within(partition))
    const isMatch = (arrow: RecordedArrow): boolean => !this.#used.has(arrow.row.index) && this.#isMatch(arrow, query)
    return before === undefined ? candidates.find(isMatch) : candidates.findLast(isMatch)
  }

  #isMatch(arrow: RecordedArrow, query: SearchQuery): boolean {
    const { kind, title } = arrow.row
    const isParty = (party: string, wanted?: string, unwanted: string | readonly string[] = []): boolean =>
      (wanted === undefined || this.fill(wanted) === party) && ![unwanted].flat().map(this.fill).includes(party)
    if (!isParty(arrow.from, query.from, query.notFrom) || !isParty(arrow.to, query.to, query.notTo)) return false
    if ('close' in query) return kind === 'close' && (query.close === true || query.close === title)
    const [side, api] = 'request' in query ? ['request', query.request] : ['response', query.response]
    if (kind !== side || title !== api) return false
    if (arrow.partition !== undefined && !arrow.partitions().some(({ name }) => name === arrow.partition)) return false
    return (
      this.#meets(arrow, query.where) &&
      (!query.partner || this.#meets(arrow.partner, query.partner)) &&
      query.test?.(arrow, this.lookUp) !== false
    )
  }

  #meets(arrow: RecordedArrow | undefined, where: Where = {}): boolean {
    return Object.entries(where).every(([selector, wanted]) =>
      arrow?.select(selector).some((row) => {
        const value = plainValue(arrow.layout, row)
        if (typeof wanted === 'function') return wanted(value)
        const text = typeof wanted === 'string' ? this.fill(wanted) : String(wanted)
        return String(value) === text || (typeof value === 'number' && formatRow(arrow.layout, row, 'name') === text)
      }),
    )
  }
}

function formatField(arrow: RecordedArrow, selector: string, form: string | undefined): string {
  if (selector === 'from' || selector === 'to') return arrow[selector]
  const { layout, partner } = arrow
  if (selector === 'size') return formatNumber(layout.bytes.length)
  if (selector === 'version') return String(layout.subject.version)
  if (selector === 'latency' && partner) return formatDuration(Math.round(Math.abs(partner.time - arrow.time) * 1e6))
  const rows = arrow.select(selector)
  if (rows.length === 0) throw new RangeError(`The ${arrow.row.title} ${arrow.row.kind} has no field ${selector}.`)
  if (form !== 'list') return formatRow(layout, rows[0]!, form)
  const items = rows.flatMap((row) =>
    /array$/i.test(layout.shape(row).code)
      ? layout.children(row).filter((child) => layout.shape(child).role === 'element')
      : row,
  )
  return LIST.format(items.map((row) => formatRow(layout, row))) || 'none'
}
