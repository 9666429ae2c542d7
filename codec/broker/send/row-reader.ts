/** Reads the fields of a message by name, as far as they were decoded, and formats them for a sentence. */
import { ZERO_UUID } from '../../bytes/uuid.ts'
import { formatNumber } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { Layout } from '../../layout/layout.ts'
import { valueMeaningOf } from '../../output/row/value-meaning.ts'
import { PARTITION_FIELDS, TOPIC_NAME_FIELDS } from '../../schema/identifying-fields.ts'
import type { Value } from '../../schema/types.ts'

const MAX_NAMES = 5

/** `a, b, c, d, e and 7 more`. */
export function shortenList(items: readonly string[], max = MAX_NAMES): string {
  const rest = items.length - max
  return items.slice(0, max).join(', ') + (rest > 0 ? ` and ${formatNumber(rest)} more` : '')
}

/** A struct or an array element. Each method accepts several field names, and uses those that this version has. */
export class RowReader {
  constructor(
    readonly layout: Layout,
    readonly row: number,
    private readonly topicNames?: ReadonlyMap<string, string>,
  ) {}

  /** The fields with these names, tagged ones included. Without names, the row itself. */
  #rows(names: readonly string[]): number[] {
    const { layout, row } = this
    if (names.length === 0) return [row]
    if (row < 0) return []
    return layout
      .children(row)
      .flatMap((child) => (layout.shape(child).role === 'tag' ? layout.children(child) : child))
      .filter((child) => names.includes(layout.shape(child).name))
  }

  value(...names: string[]): Value | undefined {
    const [row] = this.#rows(names)
    return row === undefined ? undefined : this.layout.value(row)
  }

  /** The name of a code, or else the value. Undefined for null. */
  text(...names: string[]): string | undefined {
    for (const row of this.#rows(names)) {
      const value = this.layout.value(row)
      if (value === undefined || typeof value === 'object') continue
      if (typeof value === 'string') return value === '' ? '""' : visibleText(value)
      const name =
        /Type|Operation|Mechanism/.test(this.layout.shape(row).name) && valueMeaningOf(this.layout, row)?.name
      return name || String(value)
    }
    return undefined
  }

  list(...names: string[]): RowReader[] {
    const { layout } = this
    return this.#rows(names)
      .flatMap((row) => layout.children(row))
      .filter((row) => layout.shape(row).role === 'element')
      .map((row) => new RowReader(layout, row, this.topicNames))
  }

  /** By name, by id, or both: a broker may go by either. */
  topic(): string | undefined {
    if (this.layout.isLeaf(this.row)) return this.text()
    const name = this.text(...TOPIC_NAME_FIELDS)
    const id = this.text('TopicId')
    if (id === undefined || (id === ZERO_UUID && name !== undefined)) return name
    const known = this.topicNames?.get(id)
    const byId = known === undefined ? `topic id ${id}` : `${visibleText(known)} (topic id ${id})`
    return name === undefined || name === known ? byId : `${name}, ${byId}`
  }

  partition(): string | undefined {
    return this.layout.isLeaf(this.row) ? this.text() : this.text(...PARTITION_FIELDS)
  }
}
