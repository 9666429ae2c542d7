/** Inserts values of a frame into the sentences about it, so that a sentence cannot contradict the bytes. */
import { hexDigits, hexEncode, type Layout, explainValue } from '../../codec/index.ts'

/** `{body.TopicData[0].Name}`, `{body.Topics:word}`: a path, and how its value is written. */
const PLACEHOLDER = /\{([\w.[\]]+)(?::(\w+))?\}/g
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']

/** Replaces each placeholder with what `fill` returns for its name and form. */
export const fillPlaceholders = (text: string, fill: (name: string, form?: string) => string): string =>
  text.replaceAll(PLACEHOLDER, (_, name: string, form?: string) => fill(name, form))

/** Replaces each placeholder with the value of the row that it names. Throws if there is no such row. */
export const fillText = (text: string, layout: Layout): string =>
  fillPlaceholders(text, (path, form) => {
    const row = layout.row(path)
    if (row < 0) throw new RangeError(`“${text}” names ${path}, which is not in the frame.`)
    return formatRow(layout, row, form)
  })

export const numberWord = (number: number): string => NUMBERS[number] ?? String(number)

export function formatRow(layout: Layout, row: number, form?: string): string {
  switch (form) {
    case undefined: {
      const value = layout.value(row)
      return value instanceof Uint8Array ? new TextDecoder().decode(value) : `${value as number}`
    }
    case 'word':
      return numberWord(Number(layout.value(row)))
    case 'name':
      return explainValue(layout, row)?.name ?? formatRow(layout, row)
    // These forms are for the shell commands of calculations, which work on the bytes.
    case 'start':
      return String(layout.start(row))
    case 'end':
      return String(layout.end(row))
    case 'first':
      return `0x${hexDigits(layout.bytes[layout.start(row)]!, 2)}`
    case 'all':
      return `0x${hexEncode(layout.bytes.subarray(layout.start(row), layout.end(row)))}`
    case 'length':
      return String(layout.content(row)?.length ?? 0)
    // A compact length of one byte, which is enough for every string in the lessons.
    case 'compact':
      return hexDigits((layout.content(row)?.length ?? 0) + 1, 2)
    case 'hex':
      return `0x${hexDigits(Number(layout.value(row)), 8)}`
    case 'time':
      return new Date(Number(layout.value(row))).toISOString().slice(0, 19).replace('T', ' ')
    default:
      throw new RangeError(`Nothing is written as “${form}”.`)
  }
}
