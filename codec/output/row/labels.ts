/**
 * The labels of a row's type and value, for views that also show its bytes. Where the bytes hold another number than
 * the value, as in compact lengths and zigzag varints, the label names the encoding.
 */
import type { Layout } from '../../layout/layout.ts'
import type { NodeShape } from '../../layout/shape.ts'
import { formatValue, type ShownValue } from './format-value.ts'
import { formatQuantity } from '../../bytes/quantities.ts'

/** `compact_string?`, `compact []TopicData`. A question mark means nullable. */
export function labelType({ type, nullable, code }: Pick<NodeShape, 'type' | 'nullable'> & Partial<NodeShape>): string {
  const name = type.replace('nullable_', '').replace(/\?$/, '')
  const prefix = code === 'compactArray' && !name.startsWith('compact') ? 'compact ' : ''
  return `${prefix}${name}${nullable === true || name !== type ? '?' : ''}`
}

export interface ValueLabel extends ShownValue {
  /** Why the bytes show another number: `stored as N+1`, `zigzag`. */
  readonly encoding?: string | undefined
}

/** The decimal, UUID or duration that a row's bytes stand for. It takes their place, because it is what one types. */
export function formatNotation(layout: Layout, row: number, showSecrets = false): string | undefined {
  const { notation, meaning, secret } = layout.shape(row)
  if (secret === true && !showSecrets) return undefined
  return notation && meaning?.(layout.value(row) ?? null)
}

/** A null key or value has no length row of its own: its only bytes are this length. */
export const NULL_LENGTH = 'length -1'

/** Also behind the count of a truncated value. */
const QUOTED_JSON = /^(?:\d+ of \d+ bytes: )?"[[{].*\\"/

/** The value of a row with its unit and encoding. */
export function labelValue(layout: Layout, row: number, showSecrets = false): ValueLabel {
  const shown = formatValue(layout, row, showSecrets)
  const { role, code, name } = layout.shape(row)
  const notated = formatNotation(layout, row, showSecrets)
  if (notated !== undefined) return { text: notated, look: 'plain' }
  const isCompact = role === 'compactCount' || role === 'compactMeasure'
  const encoding = isCompact ? 'stored as N+1' : code === 'varint' || code === 'varlong' ? 'zigzag' : undefined
  if (isCompact || (name === 'length' && (role === 'count' || role === 'measure'))) {
    const length = Number(layout.value(row))
    if (length === -1 && encoding !== 'zigzag')
      return { text: 'null', look: 'null', encoding: `stored as ${isCompact ? 0 : -1}` }
    if (length >= 0)
      return { text: formatQuantity(length, /count/i.test(role) ? 'element' : 'byte'), look: 'count', encoding }
  }
  // JSON is easier to read without a second layer of quotes.
  if (QUOTED_JSON.test(shown.text))
    return { ...shown, text: shown.text.replace(/\\(["\\])|"/g, (_, escaped?: string) => escaped ?? '') }
  return shown.look === 'plain' ? { ...shown, encoding } : shown
}

/** The name of a row as the tree has it. An element has that of its array: `Topics[0]`. */
export function elementName(layout: Layout, row: number): string {
  if (layout.shape(row).role !== 'element') return layout.name(row)
  const parent = layout.parent(row)
  return `${elementName(layout, parent)}[${layout.indexOf(row, parent)}]`
}

/** The name of a bracket in the Fields view and on slides. A frame's header and body have these short names. */
export function structureName(layout: Layout, row: number): string {
  const { role, name } = layout.shape(row)
  return role === 'group' && (name === 'header' || name === 'body') ? name : elementName(layout, row)
}
