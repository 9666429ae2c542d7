/** How much room the values of a frame want in a table, with the meanings that must be readable there. */
import { isUnderReplicated, type Layout, meaningOf, type ResolvedField } from '../../../codec/index.ts'
import { holdsScalars, isRecords } from './compact-rules.ts'

/** A longer value has to share the spare room. */
const MAX_VALUE_CHARACTERS = 32
/** The width of a meaning's letter, in characters of a value. An error's name is in bold capitals. */
const [CAPITAL_WIDTH, LETTER_WIDTH] = [1.1, 0.9]

type FieldWidths = ReadonlyMap<ResolvedField['schema'], number>

const known = new WeakMap<Layout, FieldWidths>()

/** The widest value of each field, in characters. It is computed once for each layout. */
export function measureFields(layout: Layout): FieldWidths {
  if (known.has(layout)) return known.get(layout)!
  const widths = new Map<ResolvedField['schema'], number>()
  for (let row = 0; row < layout.rowCount; row = isRecords(layout.shape(row)) ? layout.subtreeEnd(row) : row + 1) {
    const { field, role, secret } = layout.shape(row)
    // An error's message would take the room of its name.
    if (!field || role !== 'field' || secret === true || field.name.endsWith('ErrorMessage')) continue
    const width = Math.min(measureValue(layout, row), MAX_VALUE_CHARACTERS) + measureMeaning(layout, row)
    widths.set(field.schema, Math.max(width, widths.get(field.schema) ?? 0))
  }
  known.set(layout, widths)
  return widths
}

/** Strings have two quotes, and each element of a list two characters of punctuation. */
function measureValue(layout: Layout, row: number): number {
  const content = layout.content(row)
  if (content) return content.length + 2
  const value = layout.value(row)
  if (!holdsScalars(layout, row)) return typeof value === 'object' ? 0 : String(value).length
  let width = 0
  for (let child = row + 1; child < layout.subtreeEnd(row) && width < MAX_VALUE_CHARACTERS; child++)
    if (layout.shape(child).role === 'element') width += measureValue(layout, child) + 2
  return width
}

function measureMeaning(layout: Layout, row: number): number {
  const { name, code } = layout.shape(row)
  const measure = (text: string | undefined, letterWidth: number): number => (text ? 1 + text.length * letterWidth : 0)
  if (code === 'uuid') return measure(layout.subject.topicNames?.get(layout.value(row) as string), LETTER_WIDTH)
  if (name.endsWith('ErrorCode') && layout.value(row) !== 0) return measure(meaningOf(layout, row), CAPITAL_WIDTH)
  return isUnderReplicated(layout, row) ? measure(meaningOf(layout, row), LETTER_WIDTH) : 0
}
