/** Filter terms on any field of a frame: `Acks=0`, `MaxWaitMs>500`, `Topics.Name=orders`. */
import { capitalise } from '../../bytes/quantities.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { listMessages } from '../../catalog/all-messages.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import { getKafkaMessage } from '../../catalog/message-schemas.ts'
import { decodeAs } from '../../frame/decode.ts'
import type { Layout } from '../../layout/layout.ts'
import type { FieldSchema, Value } from '../../schema/types.ts'
import type { FilterTerm } from './filter-terms.ts'
import { specOf } from '../../conversation/listed-spec.ts'
import { type Exchange, firstFrameOf } from '../outcome.ts'
import { getOwnCatalog, perCatalog } from '../../catalog/own-catalog.ts'

export type Operator = '=' | '!=' | '<' | '<=' | '>' | '>='

export function compare(actual: number | bigint, operator: Operator, wanted: number | bigint): boolean {
  const sign = actual < wanted ? '<' : actual > wanted ? '>' : '='
  return operator === '!=' ? sign !== '=' : operator.includes(sign)
}

/** The fields of a frame and of a batch header, which have no schema. */
const OTHER_FIELDS = [
  ...['apiKey', 'apiVersion', 'baseOffset', 'batchLength', 'partitionLeaderEpoch', 'magic', 'crc', 'attributes'],
  ...['lastOffsetDelta', 'baseTimestamp', 'maxTimestamp', 'producerId', 'producerEpoch', 'baseSequence', 'recordCount'],
]

interface KnownField {
  readonly name: string
  /** The APIs that have it; with `ANY_API` for a header or a nested format. */
  readonly apis: Set<number>
}

const ANY_API = -1
const ENVELOPE = 58

/** `max_wait_ms`, as Kafka's protocol guide writes it, is `MaxWaitMs`. */
const normalise = (name: string): string => name.toLowerCase().replaceAll('_', '')

export const knownFields = perCatalog((): ReadonlyMap<string, KnownField> => {
  const fields = new Map<string, KnownField>()
  const add = ({ name, fields: inner = [] }: Pick<FieldSchema, 'name' | 'fields'>, apiKey: number): void => {
    const field = fields.get(normalise(name)) ?? { name, apis: new Set<number>() }
    fields.set(normalise(name), field)
    field.apis.add(apiKey)
    for (const child of inner) add(child, apiKey)
  }
  const messages = [
    ...listMessages().map(({ name }) => getKafkaMessage(name)),
    ...(getOwnCatalog()?.messages.values() ?? []),
  ]
  for (const { type, apiKey, fields: own, commonStructs } of messages) {
    for (const field of [...own, ...commonStructs.flatMap((struct) => struct.fields)])
      add(field, type === 'request' || type === 'response' ? apiKey! : ANY_API)
  }
  for (const name of OTHER_FIELDS) add({ name }, ANY_API)
  return fields
})

export const isKnownField = (path: string): boolean => knownFields().has(normalise(path).split('.').at(-1)!)

/**
 * Terms that match if any field with this name, in either frame, passes the comparison. Returns an error message for an
 * invalid one.
 */
export function fieldTerms(path: string, operator: Operator, text: string, isQuoted: boolean): FilterTerm[] | string {
  const names = normalise(path).split('.')
  const number = /^-?\d+$|^0x[\da-f]+$/i.test(text)
    ? BigInt(text)
    : /^-?\d*\.\d+$/.test(text)
      ? Number(text)
      : undefined
  const isEquality = operator === '=' || operator === '!='
  if (number === undefined && !isEquality) return `${path}${operator} needs a number without a unit, not "${text}".`
  const matchesRow = (layout: Layout, row: number): boolean => {
    const value = layout.value(row)
    if (value === undefined) return false
    if (number !== undefined && ['number', 'bigint', 'boolean'].includes(typeof value))
      return compare(typeof value === 'bigint' ? value : Number(value), operator, number)
    const isEqual = value === null ? text === 'null' && !isQuoted : equalsText(layout, row, value, text)
    return isEquality && isEqual === (operator === '=')
  }
  const { apis } = knownFields().get(names.at(-1)!) ?? {}
  const mayHaveField = (exchange: Exchange): boolean => {
    const apiKey = exchange.list.apiKey(firstFrameOf(exchange))
    return !apis || apis.has(ANY_API) || apis.has(apiKey) || apiKey === ENVELOPE
  }
  const hasField = (exchange: Exchange): boolean =>
    exchange.bytes().some((bytes, side) => {
      const frame = side === 0 ? firstFrameOf(exchange) : exchange.response
      const { list } = exchange
      return someRow(decodeAs(list.beforeGap(frame, bytes), specOf(list, frame, bytes)), names, matchesRow)
    })
  return [
    { needs: 'list', matches: mayHaveField },
    { needs: 'bytes', matches: hasField },
  ]
}

/** A number equals the name of its meaning, as in `ErrorCode=NOT_COORDINATOR`, or its first word, as in `Acks=all`. */
function equalsText(layout: Layout, row: number, value: NonNullable<Value>, text: string): boolean {
  if (typeof value === 'string') return value === text
  if (typeof value === 'object') return value instanceof Uint8Array && utf8Decode(value) === text
  const { name, code, field } = layout.shape(row)
  const path = (): string[] => [layout.subject.schema?.name ?? '', ...namesOf(layout, row).slice(1)]
  const meaning = MEANINGS.table(MEANINGS.field(name, code, path, field?.schema.isOwn)?.table ?? '')?.values[
    String(value)
  ]?.name
  return `${normalise(meaning ?? String(value))} `.startsWith(`${normalise(text)} `)
}

const namesOf = (layout: Layout, row: number): string[] =>
  layout
    .path(row)
    .replace(/\[\d+\]/g, '')
    .split('.')

/** Secrets, truncated values and single records are left out. An array of primitives is compared by its elements, any other by its length. */
function isComparable(layout: Layout, row: number): boolean {
  const { secret, role, element, startOf } = layout.shape(row)
  return (
    secret !== true &&
    !startOf &&
    role !== 'record' &&
    (!element || element.kind === 'struct' || layout.value(row) === null)
  )
}

function fieldNameOf(layout: Layout, row: number): string {
  const { role, name } = layout.shape(row)
  return role === 'element' ? layout.shape(layout.parent(row)).name : name
}

function someRow(layout: Layout, names: readonly string[], test: (layout: Layout, row: number) => boolean): boolean {
  const name = names.at(-1)!
  const isName = (other: string): boolean => other.length >= name.length && normalise(other) === name
  for (let row = 0; row < layout.rowCount; row++) {
    const { role, label = '' } = layout.shape(row)
    if (role === 'record') row = layout.subtreeEnd(row) - 1
    else if ((isName(fieldNameOf(layout, row)) || isName(label)) && isComparable(layout, row) && test(layout, row)) {
      const parents = namesOf(layout, row).map(normalise).slice(-names.length, -1)
      if (parents.join() === names.slice(0, -1).join()) return true
    }
  }
  return false
}

/** Quotes a value if the filter syntax needs it. */
export const quoteFilterValue = (value: string): string =>
  /^[\w.:/@[\]-]+$/.test(value) && value !== 'null' ? value : `"${value.replaceAll('"', '""')}"`

/** The term that finds frames with the value of this row; undefined if filters cannot compare it. */
export function filterForRow(layout: Layout, row: number): string | undefined {
  const value = layout.value(row)
  const name = fieldNameOf(layout, row)
  const isHidden = layout
    .lineage(row)
    .some((at) => layout.shape(at).role === 'record' || layout.shape(at).secret === true)
  if (value === undefined || layout.origin || isHidden || !isComparable(layout, row) || !isKnownField(name))
    return undefined
  if (layout.shape(row).region === 'frame' || (typeof value === 'object' && value !== null)) return undefined
  // The filter box has one line.
  if (typeof value === 'string' && /[\r\n]/.test(value)) return undefined
  const field = capitalise(name)
  return `${field}=${typeof value === 'string' ? quoteFilterValue(value) : String(value)}`
}
