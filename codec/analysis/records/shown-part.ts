/** How a row shows a key or value. Filters compare with the same texts, so whatever a row shows can be searched for. */
import { visibleText } from '../../bytes/visible-text.ts'
import type { DecodedPart } from './listed-record.ts'

const MAX_CELL_LENGTH = 500

const isString = ({ format }: DecodedPart): boolean => format === 'text' || format === 'bytes' || format === 'masked'

/** Most keys need no escapes, and the test takes a fraction of the time of JSON.stringify. */
const quote = (text: string): string => (/[^ !#-[\]-~]/.test(text) ? JSON.stringify(text) : `"${text}"`)

export function partToJson(part: DecodedPart | null): string {
  if (!part || part.format === 'unknown') return 'null'
  return isString(part) ? quote(part.text) : part.text
}

/** In a line of text, before invisible characters are escaped. */
export function partToText(part: DecodedPart | null): string {
  if (part?.format === 'unknown') return '?'
  return part?.format === 'bytes' ? `0x${part.text}` : partToJson(part)
}

/** Whether a filter reads it as this text also without quotation marks. */
const isBareText = (text: string): boolean =>
  /^(?!null$|0x(?:[\da-fA-F]{2})*$|[[{=])[^\s"()|&\\…]+$/.test(text) && visibleText(text) === text

export const shortenCell = (text: string): string =>
  visibleText(text.length > MAX_CELL_LENGTH ? `${text.slice(0, MAX_CELL_LENGTH)}…` : text)

/** In a table. Kafka's own structs have their type last, because a cell shows only its beginning. */
export function partToCell(part: DecodedPart): string {
  const { format, text } = part
  if (format === 'kafka') return shortenCell(text.replace(/^\{"type":"(\w+)","data":(.*)\}$/s, '$2 $1'))
  const isBare = format === 'text' && isBareText(text)
  return shortenCell(isBare || format === 'masked' ? text : partToText(part))
}
