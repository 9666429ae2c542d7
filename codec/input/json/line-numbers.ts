/** Checks the numbers in a line of JSON Lines. A spreadsheet or a log shipper can have turned them into strings. */
import type { OddNumber } from '../model/parsed-input.ts'

export type Line = Readonly<Record<string, unknown>>

export const isInt16 = (value: unknown): value is number => typeof value === 'number' && value === (value << 16) >> 16
const isInt32 = (value: unknown): value is number => typeof value === 'number' && value === (value | 0)
export const isCount = (value: unknown): value is number => isInt32(value) && value >= 0
export const isSeconds = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value * 1e6)

/** The numbers that are read: the name, what it must be, and the object that has it if that is not the line. */
const NUMBERS: readonly (readonly [key: string, isUsable: (value: unknown) => boolean, parent?: string])[] = [
  ['t', isSeconds],
  ['stream', isCount],
  ['apiKey', isInt16],
  ['version', isInt16],
  ['size', isCount],
  ['t', isSeconds, 'closed'],
  ['correlationId', isInt32, 'header'],
]

const JSON_NUMBER = /^-?\d+(?:\.\d+)?(?:e[-+]?\d+)?$/i

/** The line without quotes around its numbers, and the values that were quoted or cannot be used. */
export function checkNumbers(given: Line): { readonly line: Line; readonly oddNumbers: readonly OddNumber[] } {
  let line = given
  const oddNumbers: OddNumber[] = []
  for (const [key, isUsable, parent] of NUMBERS) {
    const owner = parent === undefined ? line : (line[parent] as Line | null | undefined)
    const value = owner?.[key] ?? null
    if (value === null || isUsable(value)) continue
    const isQuoted = typeof value === 'string' && JSON_NUMBER.test(value) && isUsable(Number(value))
    oddNumbers.push({ name: parent === undefined ? key : `${parent}.${key}`, isQuoted })
    if (!isQuoted) continue
    const unquoted = { ...owner, [key]: Number(value) }
    line = parent === undefined ? unquoted : { ...line, [parent]: unquoted }
  }
  return { line, oddNumbers }
}
