/**
 * Which arrays are tables, and how wide their columns are. Widths follow the schema and the frame as it arrived, so that
 * typing moves nothing.
 */
import { labelType, sumOf, type Layout, type ResolvedField, type ResolvedStruct } from '../../../codec/index.ts'
import { knownTagField } from './compact-rules.ts'
import { measureFields } from './measure-fields.ts'

export interface TablePlan {
  /** The plain fields, then the tagged ones. */
  readonly columns: readonly ResolvedField[]
  /** The value of `grid-template-columns`. */
  readonly template: string
  readonly showsTypes: boolean
}

/** In pixels: a character, the padding of a cell, and the column of indexes without its digits. */
const CHARACTER_PX = 7.5
const PADDING_PX = 14
const INDEX_COLUMN_PX = 30

/** Characters that a value usually needs. */
const VALUE_WIDTHS: Readonly<Partial<Record<ResolvedField['type']['kind'], number>>> = {
  bool: 5,
  int8: 4,
  int16: 5,
  uint16: 5,
  int32: 7,
  int64: 9,
  float64: 9,
  uuid: 22,
  string: 16,
  array: 9,
}
/** Room for the start of an error's name beside its code. */
const ERROR_WIDTH = 10
/** An error can still be typed, so its column claims spare room as if it were this wide. */
const WHOLE_ERROR_PX = 200
/** An edit can make a partition under-replicated. Its ISR has room for that word, unless a value needs it. */
const MARKED_ISR_PX = 170

/** A nullable value has room for its null switch, on the same terms. */
const NULLABLE_PX = 170

const isScalar = ({ kind }: ResolvedField['type']): boolean => kind !== 'array' && kind in VALUE_WIDTHS
const fitsCell = ({ type }: ResolvedField): boolean => isScalar(type.kind === 'array' ? type.element : type)

/** A column's type as text, such as `compact_string?`, `int32` or `array`. */
export function fieldType({ type, compact, nullable }: ResolvedField): string {
  const isMeasured = ['string', 'bytes', 'records', 'array'].includes(type.kind)
  return labelType({ type: compact && isMeasured ? `compact_${type.kind}` : type.kind, nullable })
}

/** Splits `LogStartOffset` into its words. */
export const nameParts = (name: string): string[] => name.split(/(?<=[a-z0-9_])(?=[A-Z])|(?<=_)(?=[a-z])/)

/** The table of an array of two or more flat structs, if it has several columns and fits into `width` pixels. */
export function planTable(layout: Layout, row: number, width: number, measured = layout): TablePlan | undefined {
  const { element } = layout.shape(row)
  if (element?.kind !== 'struct') return undefined
  const count = Number(layout.value(row))
  const columns = [...element.struct.fields, ...element.struct.tagged]
  if (!(count >= 2) || columns.length < 2 || !columns.every(fitsCell)) return undefined

  const index = INDEX_COLUMN_PX + String(count - 1).length * CHARACTER_PX
  const pixels = (characters: number): number => Math.ceil(characters * CHARACTER_PX + PADDING_PX)
  const widthsWith = (head: (field: ResolvedField) => number): number[] =>
    columns.map((field) => pixels(Math.max(head(field), valueWidth(field))))
  // If space is short, the types are dropped first, and then the names wrap.
  const choices = [
    widthsWith((field) => field.name.length + 1 + fieldType(field).length * 0.85),
    widthsWith(({ name }) => name.length),
    widthsWith(({ name }) => Math.max(Math.ceil(name.length / 2), ...nameParts(name).map(({ length }) => length))),
  ]
  const wanted = columns.map(({ schema }) => pixels(measureFields(measured).get(schema) ?? 0))
  const roomy = wanted.map((own, i) => Math.max(own, roomForEdits(columns[i]!)))
  const fitting = [roomy, wanted]
    .flatMap((goal) => choices.map((widths) => fitColumns(widths, goal, width - index)))
    .filter(({ share }) => share >= 0)
  // Values get room before headings do.
  const chosen = fitting.find(({ share }) => share === 1) ?? fitting.at(-1)
  if (!chosen) return undefined
  const tracks = chosen.widened.map((min, i) => `minmax(${min}px, ${weighColumn(columns[i]!, min)}fr)`)
  return { columns, template: `${index}px ${tracks.join(' ')}`, showsTypes: chosen.widths === choices[0] }
}

function roomForEdits({ name, nullable }: ResolvedField): number {
  if (name === 'IsrNodes') return MARKED_ISR_PX
  return nullable ? NULLABLE_PX : 0
}

/** Widens columns toward `wanted`. `share` is how far they get: 1 for all the way, negative if they do not fit at all. */
function fitColumns(widths: readonly number[], wanted: readonly number[], room: number) {
  const lacking = widths.map((own, i) => Math.max(wanted[i]! - own, 0))
  const [spare, needed] = [room - sumOf(widths, Number), sumOf(lacking, Number)]
  const share = spare >= needed ? 1 : spare / needed
  return { widths, share, widened: widths.map((own, i) => own + Math.floor(lacking[i]! * share)) }
}

const isErrorCode = ({ name }: ResolvedField): boolean => name.endsWith('ErrorCode')

/** A column's claim on the spare room. */
function weighColumn(field: ResolvedField, minWidth: number): number {
  if (isErrorCode(field)) return 2 * WHOLE_ERROR_PX
  return ['string', 'array'].includes(field.type.kind) ? 2 * minWidth : minWidth
}

function valueWidth(field: ResolvedField): number {
  // Tagged fields are mostly absent, and error messages null.
  if (field.tag >= 0 || isErrorCode(field) || field.name.endsWith('ErrorMessage')) return ERROR_WIDTH
  return VALUE_WIDTHS[field.type.kind]!
}

/** The row of each column, -1 for an absent tagged field. Undefined if the element has anything else, such as an unknown tag. */
export function cellRows(layout: Layout, element: number, struct: ResolvedStruct): number[] | undefined {
  const rows: number[] = []
  const end = layout.subtreeEnd(element)
  let child = element + 1
  for (; child < end && layout.shape(child).role === 'field'; child = layout.subtreeEnd(child)) rows.push(child)
  if (rows.length !== struct.fields.length) return undefined
  if (struct.flexible && (child >= end || layout.shape(child++).role !== 'tagCount')) return undefined
  for (const field of struct.tagged) {
    const row = child < end && layout.shape(child).role === 'tag' ? knownTagField(layout, child) : -1
    const isPresent = row >= 0 && layout.shape(row).field?.tag === field.tag
    rows.push(isPresent ? row : -1)
    if (isPresent) child = layout.subtreeEnd(child)
  }
  return child === end ? rows : undefined
}
