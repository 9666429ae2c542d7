/** Reads and checks arguments and options before any work begins. All functions throw UsageError. */
import { parseArgs, type ParseArgsConfig } from 'node:util'
import {
  type ApiInfo,
  getApi,
  getMessage,
  listKnownApis,
  listMessages,
  messageOf,
  type MessageSchema,
  type Side,
  SIDES,
} from '../../codec/index.ts'
import { type Arguments, UsageError } from './command.ts'

/** `-h` and `--help` are always allowed. */
export function readArguments(
  args: readonly string[],
  options: NonNullable<ParseArgsConfig['options']>,
  note: (text: string) => void,
): Arguments {
  const all = { ...options, help: { type: 'boolean', short: 'h' } as const }
  try {
    const { values, positionals, tokens } = parseArgs({
      args: [...args],
      options: all,
      allowPositionals: true,
      strict: true,
      tokens: true,
    })
    const isReplaced = (name: string, value?: string): boolean =>
      (textOption({ values, positionals }, name) ?? value) !== value
    const repeated = tokens.flatMap((token) =>
      token.kind === 'option' && isReplaced(token.name, token.value) ? token.name : [],
    )
    for (const name of new Set(repeated)) note(`--${name} is given more than once, and only the last one counts.`)
    return { values, positionals }
  } catch (error) {
    const [sentence = ''] = (error as Error).message.split(/\. (?=To )|\n/)
    throw new UsageError(sentence)
  }
}

/** At most one argument: the file to read. */
export function fileArgument({ positionals }: Pick<Arguments, 'positionals'>): string | undefined {
  if (positionals.length > 1)
    throw new UsageError(`one file at a time: "${positionals[1]!}" is too many${hexAdvice(positionals.join(''))}`)
  return positionals[0]
}

/** Advice for a file name that looks like hex bytes; empty for other names. */
export const hexAdvice = (name: string): string =>
  /^(?:0x)?(?:[\da-f]{2}[\s:]*){4,}$/i.test(name)
    ? '. Bytes are read from a file or from standard input: echo ... | wirescope decode'
    : ''

export const textOption = ({ values }: Arguments, name: string): string | undefined =>
  typeof values[name] === 'string' ? values[name] : undefined

export const flagOption = ({ values }: Arguments, name: string): boolean => values[name] === true

export function integerOption(args: Arguments, name: string, min: number, max: number): number | undefined {
  const text = textOption(args, name)
  if (text === undefined) return undefined
  return toInteger(text, `--${name}`, min, max)
}

/** `what` names the value in the error message. A `v` before a version is allowed. */
export function toInteger(text: string, what: string, min: number, max: number): number {
  const digits = /^v?(-?\d{1,16})$/.exec(text)?.[1]
  const value = Number(digits)
  if (digits === undefined || value < min || value > max)
    throw new UsageError(`${what} must be an integer from ${min} to ${max}, not "${text}"`)
  return value
}

/** One of `choices`, in any case. */
export function choiceOption<T extends string>(args: Arguments, name: string, choices: readonly T[]): T | undefined {
  const text = textOption(args, name)
  if (text === undefined) return undefined
  const found = choices.find((choice) => choice.toLowerCase() === text.toLowerCase())
  if (found === undefined) throw new UsageError(`--${name} "${text}" is not one of: ${choices.join(', ')}`)
  return found
}

export const sideOption = (args: Arguments): Side | undefined => choiceOption(args, 'side', SIDES)

const UNITS: Readonly<Record<string, number>> = { '': 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 }

/** A number of bytes: `4096`, `64k`, `256MiB`. */
export function sizeOption(args: Arguments, name: string): number | undefined {
  const text = textOption(args, name)
  if (text === undefined) return undefined
  const [, digits, unit] = /^(\d{1,12})\s*(?:([kmg])i?b?|b)?$/i.exec(text) ?? []
  if (digits === undefined)
    throw new UsageError(`--${name} has to be a number of bytes such as 4096 or 64MiB, not "${text}"`)
  return Number(digits) * UNITS[(unit ?? '').toLowerCase()]!
}

/** An API by key or name. The name of one of its messages also gives the side. */
export function findApi(name: string): { readonly api: ApiInfo; readonly side?: Side } {
  const api = getApi(/^\d+$/.test(name) ? Number(name) : name)
  if (!api) throw new UsageError(`there is no API "${name}"${suggestion(name)}`)
  const lower = name.toLowerCase()
  const side = SIDES.find((one) => [api, api.draft].some((names) => names?.[one].toLowerCase() === lower))
  return side ? { api, side } : { api }
}

/** Names that contain the text, or begin with the same letters. */
function suggestion(name: string): string {
  const lower = name.toLowerCase()
  const near = listKnownApis()
    .map((api) => api.name)
    .filter((known) => known.toLowerCase().includes(lower) || known.toLowerCase().startsWith(lower.slice(0, 4)))
  return near.length === 0 || lower.length < 3
    ? '; "wirescope schema" lists them'
    : `. Did you mean ${near.slice(0, 3).join(' or ')}?`
}

/** Throws UsageError if the API does not have the version. */
export function checkVersion({ name, versions }: ApiInfo, version: number): void {
  if (version < versions.lo || version > versions.hi)
    throw new UsageError(`${name} has the versions ${versions.lo} to ${versions.hi}, not ${version}`)
}

/**
 * The message with this name in any case, or the two messages of an API by its name or key. Throws UsageError if there
 * is neither.
 */
export function findMessages(name: string, side?: Side): readonly MessageSchema[] {
  const lower = name.toLowerCase()
  const exact = listMessages().find((info) => info.name.toLowerCase() === lower)
  const isOtherSide = side !== undefined && SIDES.some((one) => one === exact?.type && one !== side)
  if (isOtherSide) throw new UsageError(`${name} is not a ${side}. Name only the API, or leave out --side`)
  if (exact) return [getMessage(exact.name)]
  const { api, side: own = side } = findApi(name)
  return (own === undefined ? SIDES : [own]).map((one) => messageOf(api, one))
}
