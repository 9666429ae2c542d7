/** What the inspector says while nothing is selected: how the bytes are encoded, and one thing to try. */
import { encodingRules, formatQuantity, type Layout } from '../../../codec/index.ts'

/** Describes how a frame encodes lengths, in a sentence; undefined for bytes without a schema or a record format. */
export function describeEncoding(layout: Layout): string | undefined {
  const { schema, version, readAs, kind } = layout.subject
  if (schema && version !== undefined)
    return encodingRules(schema, readAs ?? version).flexible
      ? 'Flexible: compact lengths are stored plus one, and every struct ends with tagged fields.'
      : 'Not flexible: a classic length takes 2 or 4 bytes, and there are no tagged fields.'
  const role = kind === 'records' && layout.rowCount > 1 ? layout.shape(1).role : undefined
  if (role === 'batch')
    return 'The batch header has big-endian numbers of fixed size. The records use zigzag varints, which vary in size.'
  return role === 'message'
    ? 'A message set has big-endian numbers, and an int32 length before each key and value.'
    : undefined
}

/** A suggested edit: the row, and the text before and after its name. */
export interface Suggestion {
  readonly row: number
  readonly before: string
  readonly after: string
}

/** Only this many rows are searched for a field to suggest. */
const MAX_SEARCHED_ROWS = 2000

/** An edit that shows something about the encoding, if the frame has a field to edit. */
export function suggestEdit(layout: Layout): Suggestion | undefined {
  const fields: number[] = []
  for (let row = 0; row < Math.min(layout.rowCount, MAX_SEARCHED_ROWS); row++) {
    const { role, secret } = layout.shape(row)
    if (role === 'field' && !secret) fields.push(row)
  }
  const body = fields.filter((row) => ['request', 'response'].includes(layout.shape(row).region))
  const hasCode = (pattern: RegExp) => (row: number) =>
    pattern.test(layout.shape(row).code) && layout.value(row) !== null
  const andSize = layout.subject.hasSize ? ' and the size' : ''

  const key = fields.find((row) => layout.shape(row).words === 'record.key' && layout.isLeaf(row))
  if (key !== undefined)
    return { row: key, before: 'Change a record’s', after: ', and watch the lengths and the CRC change.' }
  const text = body.find(hasCode(/^(s|compactS)tring$/))
  if (text !== undefined) return { row: text, before: 'Change', after: `, and watch its length${andSize} change.` }
  const array = body.find(hasCode(/^(a|compactA)rray$/))
  if (array !== undefined)
    return { row: array, before: 'Add an element to', after: `, and watch its count${andSize} change.` }
  const number = body.find(hasCode(/^u?int\d+$/)) ?? fields.find((row) => layout.shape(row).name === 'correlationId')
  if (number === undefined) return undefined
  const size = layout.end(number) - layout.start(number)
  return {
    row: number,
    before: 'Change',
    after: `, and watch its ${formatQuantity(size, size > 1 ? 'big-endian byte' : 'byte')}.`,
  }
}
