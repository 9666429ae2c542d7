/** The answer of a figure whose bytes are those of no preset. Bytes are in backticks. */
import { capitalise, formatNames, formatQuantity, hexEncode } from '../../../../codec/index.ts'
import { numberWord } from '../../../text/fill-text.ts'
import type { FigureChanges, MeasuredField, NamedField } from './figure-changes.ts'

const LIST = new Intl.ListFormat('en-GB')
/** A longer list of added or removed fields is shortened. */
const MAX_LISTED_FIELDS = 5

const ZIGZAG_NOTE = ': inside a record, [zigzag encoding](types/#VARINT) doubles it'

const code = (bytes: Uint8Array): string => `\`${hexEncode(bytes, ' ')}\``
const nameOf = ({ name, place }: NamedField): string => (place === undefined ? name : `${name} (${place})`)
const listAll = (fields: readonly NamedField[]): string => LIST.format(fields.map(nameOf))
const listSome = (fields: readonly NamedField[]): string =>
  fields.length > MAX_LISTED_FIELDS ? formatNames(fields.map(nameOf)) : listAll(fields)

function describeExtent({ extent, ...field }: MeasuredField): string {
  switch (extent.kind) {
    case 'null':
      return `The field ${nameOf(field)} is null, which is written as ${code(extent.length)}.`
    case 'content':
      return `The field ${nameOf(field)} holds ${formatQuantity(extent.size, 'byte')}, so its length is written as ${code(extent.length)}${extent.isZigzag ? ZIGZAG_NOTE : ''}.`
    case 'stream':
      return `The stream ${extent.size === extent.startSize ? 'still' : 'now'} has ${formatQuantity(extent.size, 'byte')}.`
  }
}

/** `start` is the label of the first preset. */
export function describeChanges({ changed, added, removed, merged, measured }: FigureChanges, start: string): string {
  const [first = 'none of these fields changed.', ...others] = [
    changed.length > 0 && `${numberWord(changed.length)} of these fields changed: ${listAll(changed)}.`,
    ...merged.map((field) => `${numberWord(field.count)} fields have become one, ${nameOf(field)}.`),
    added.length > 0 && `the figure now has ${listSome(added)}.`,
    removed.length > 0 && `the figure no longer has ${listSome(removed)}.`,
  ].filter((sentence) => sentence !== false)
  return [`Compared with “${start}”, ${first}`, ...others.map(capitalise), ...measured.map(describeExtent)].join(' ')
}

/** The answer of a calculator. */
export const describeNumber = (value: string, bytes: Uint8Array): string =>
  `Here, ${value.replace('-', '−')} takes ${numberWord(bytes.length)} ${bytes.length === 1 ? 'byte' : 'bytes'}, ${code(bytes)}.`
