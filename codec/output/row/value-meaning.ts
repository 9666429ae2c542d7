/** Finds the meaning of a row's value in the tables of the catalog: its name, the other named values, and its bits. */
import {
  type FieldMeaning,
  type MeaningBitGroup,
  MEANINGS,
  type MeaningTable,
  type MeaningValue,
} from '../../catalog/meaning-tables.ts'
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape, type NodeShape } from '../../layout/shape.ts'
import { fieldPathOf } from './field-path.ts'

/** The meaning of a row in the catalog. */
export interface KnownMeaning {
  readonly is: FieldMeaning['is']
  readonly table?: MeaningTable
  /** The name of its table, if it has one. */
  readonly tableName?: string
}

/** A value of a field, in the field's own type: bigint for int64, text for uuid and string. */
export interface MeaningChoice extends MeaningValue {
  readonly value: number | bigint | string
}

/** The named values of a field. Other values are allowed too. */
export interface MeaningChoices {
  /** The name of the table: `errors`. */
  readonly table: string
  readonly about: string
  readonly values: readonly MeaningChoice[]
}

/** A group of bits in a row's value. */
export interface KnownBits extends MeaningBitGroup {
  /** Their value, shifted down: 0 or 1 for a single bit. */
  readonly value: number
  /** The name of this value, if there are more than two: `lz4`. */
  readonly valueName?: string
  /** All values that they can have. */
  readonly choices: readonly MeaningChoice[]
}

/** The bits of a row's value. */
export interface RowBits {
  readonly about: string
  /** Set if the whole value means that there are no bits: `not asked for`. */
  readonly unset?: string
  readonly groups: readonly KnownBits[]
  /** A mask of the bits that are set but have no name. */
  readonly unknown: number
}

/** The meaning of a row; undefined for rows without one. */
export function knownMeaningOf(layout: Layout, row: number): KnownMeaning | undefined {
  const { words } = layout.shape(row)
  if (words === 'value.recordType' || words === 'value.apiKey') {
    const message = messageOfShape(layout.shape(layout.parent(row)))?.schema.name
    const table = message === undefined ? undefined : MEANINGS.recordTypesBeside(message)
    return table && { is: 'code', table, tableName: 'record-types' }
  }
  const found = ruleOf(layout, row)
  if (found?.table === undefined || found.is === 'bits') return found && { is: found.is }
  const tableName = tableBeside(layout, row, found) ?? found.table
  const table = MEANINGS.table(tableName)
  return { is: found.is, ...(table ? { table, tableName } : {}) }
}

/**
 * Whether equal values mean the same in all rows of this shape, apart from the mark of an under-replicated ISR. In a
 * batch, times, offsets and CRCs depend on other rows.
 */
export function hasMeaningByValue(layout: Layout, row: number): boolean {
  const { region } = layout.shape(row)
  return region !== 'batch' && region !== 'record' && !ruleOf(layout, row)?.by
}

/** The table that another field of the same struct selects. */
function tableBeside(layout: Layout, row: number, { by }: FieldMeaning): string | undefined {
  if (!by) return undefined
  const beside = layout.children(layout.parent(row)).find((sibling) => layout.shape(sibling).name === by.field)
  const value = beside === undefined ? undefined : layout.value(beside)
  return typeof value === 'string' && Object.hasOwn(by.tables, value) ? by.tables[value] : undefined
}

function ruleOf(layout: Layout, row: number): FieldMeaning | undefined {
  const shape = layout.shape(row)
  if (shape.words !== undefined) return MEANINGS.node(shape.words)
  const type = typeOf(shape)
  if (!shape.field || type === undefined || (shape.role !== 'field' && shape.role !== 'element')) return undefined
  const listNames = (): string[] => {
    const path = fieldPathOf(layout, row)
    return path ? [path.message, ...path.names] : []
  }
  return MEANINGS.field(shape.field.name, type, listNames, shape.field.schema.isOwn)
}

/** The type of a field as in schemas; undefined for types without tables. */
function typeOf({ code }: NodeShape): string | undefined {
  if (code === 'string' || code === 'compactString') return 'string'
  return code === 'uuid' || /^u?int\d/.test(code) ? code : undefined
}

/** The name and description of a row's current value; undefined if it has none. */
export function valueMeaningOf(layout: Layout, row: number): MeaningValue | undefined {
  const { table } = knownMeaningOf(layout, row) ?? {}
  return table && entryOf(table, layout.value(row))
}

/** The entry of a value. */
export function entryOf(table: MeaningTable, value: unknown): MeaningValue | undefined {
  if (typeof value !== 'number' && typeof value !== 'bigint' && typeof value !== 'string') return undefined
  const key = String(value)
  return Object.hasOwn(table.values, key) ? table.values[key] : table.ofRange?.(Number(key))
}

/** The named values of a row's field, by number; undefined for a field whose values have no names. */
export function meaningsOf(layout: Layout, row: number): MeaningChoices | undefined {
  const { names, type, code } = layout.shape(row)
  if (names) {
    const toValue = code === 'signedVarlong' ? BigInt : Number
    const values = Object.entries(names).map(([key, name]) => ({ value: toValue(key), name }))
    return { table: type, about: 'The values that the schema names.', values }
  }
  const { table, tableName } = knownMeaningOf(layout, row) ?? {}
  if (!table || tableName === undefined) return undefined
  return { table: tableName, about: table.about, values: choicesOf(table, layout.shape(row).code) }
}

function choicesOf(table: MeaningTable, code: NodeShape['code']): MeaningChoice[] {
  const keys = Object.keys(table.values)
  const numeric = code !== 'uuid' && typeOf({ code } as NodeShape) !== 'string'
  // A user's schema can have a number where Kafka has a string.
  const listNumbers = (): bigint[] => keys.filter((key) => /^-?\d+$/.test(key)).map(BigInt)
  return (numeric ? listNumbers().sort((a, b) => (a < b ? -1 : 1)) : keys).map((key) => ({
    value: typeof key === 'string' || code === 'int64' ? key : Number(key),
    ...table.values[String(key)]!,
  }))
}

/** The bits of a row's value, one by one; undefined for a value that is not a set of bits. */
export function bitsOf(layout: Layout, row: number): RowBits | undefined {
  const rule = ruleOf(layout, row)
  const table = rule?.is === 'bits' && rule.table !== undefined ? MEANINGS.bits(rule.table) : undefined
  const value = table && layout.value(row)
  if (!table || typeof value !== 'number') return undefined
  const groups = table.groups.map((group): KnownBits => {
    const held = (value >>> group.bit) & ((1 << group.width) - 1)
    const names = group.table === undefined ? undefined : MEANINGS.table(group.table)
    const valueName = names && entryOf(names, held)?.name
    return {
      ...group,
      value: held,
      ...(valueName === undefined ? {} : { valueName }),
      choices: names ? choicesOf(names, 'int8') : [],
    }
  })
  const named = table.groups.reduce((mask, { bit, width }) => mask | (((1 << width) - 1) << bit), 0)
  const unset = table.unset?.value === String(value) ? table.unset.name : undefined
  const unknown = unset === undefined ? (value & ~named) >>> 0 : 0
  return { about: table.about, ...(unset === undefined ? {} : { unset }), groups, unknown }
}
