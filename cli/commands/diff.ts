/** `wirescope diff`: what changed between two versions of an API or of a message. */
import {
  type Change,
  changesBetween,
  getApi,
  headerVersionOf,
  type MessageSchema,
  type Side,
  visibleJson,
  visibleText,
} from '../../codec/index.ts'
import { choiceOption, findMessages, sideOption, toInteger } from '../process/arguments.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { MESSAGE_SCHEMA_HELP, MESSAGE_SCHEMA_OPTION } from '../schemas/schema-options.ts'

const HELP = `Usage: wirescope diff [OPTIONS] NAME VERSION VERSION
       wirescope diff [OPTIONS] NAME.VERSION NAME.VERSION

Shows field by field what changed between two versions of an API (both messages) or of one message.

Options:
${columns([
  ['--side SIDE', 'only the request or only the response of an API'],
  [
    '-f, --format FORMAT',
    'text (default) or json: [{name, from, to, headerFrom, headerTo,\nchanges: [{path, kind, detail, wire}]}],\nwire is false if the change is not visible in the bytes',
  ],
  MESSAGE_SCHEMA_HELP,
])}

Examples:
  wirescope diff Fetch 11 12
  wirescope diff MetadataResponse.v12 MetadataResponse.v13
`

export const DIFF: Command = {
  help: HELP,
  options: {
    ...MESSAGE_SCHEMA_OPTION,
    side: { type: 'string' },
    format: { type: 'string', short: 'f' },
  },
  run: diff,
}

async function diff(args: Arguments, io: Io): Promise<number> {
  const { name, texts } = versionsOf(args.positionals)
  const asJson = choiceOption(args, 'format', ['text', 'json']) === 'json'
  const found = findMessages(name, sideOption(args)).map((schema) => compare(schema, texts))
  await io.write(asJson ? `${visibleJson(found, 2)}\n` : found.map(formatComparison).join('\n'))
  return EXIT.decoded
}

/** `Fetch 11 12`, `Fetch.11 Fetch.12` or `Fetch.11 12`. */
function versionsOf(positionals: readonly string[]): { name: string; texts: readonly [string, string] } {
  const [first, second, third, ...more] = positionals
  const usage = new UsageError('a name and two versions, such as: wirescope diff Fetch 11 12')
  if (first === undefined || second === undefined || more.length > 0) throw usage
  if (third !== undefined) return { name: first, texts: [second, third] }
  const [, name, from] = /^(\w+)[.:](\w+)$/.exec(first) ?? []
  const [, other = name, to] = /^(?:(\w+)[.:])?(\w+)$/.exec(second) ?? []
  if (name === undefined || from === undefined || to === undefined) throw usage
  if (other !== name) throw new UsageError(`two versions of one message, not of ${name} and ${other!}`)
  return { name, texts: [from, to] }
}

interface Comparison {
  readonly name: string
  readonly from: number
  readonly to: number
  /** The version of the header before the message; null if there is no header. */
  readonly headerFrom: number | null
  readonly headerTo: number | null
  readonly changes: readonly Change[]
}

function compare(schema: MessageSchema, texts: readonly [string, string]): Comparison {
  const { lo, hi } = schema.validVersions!
  const [from, to] = [
    toInteger(texts[0], `the version of ${schema.name}`, lo, hi),
    toInteger(texts[1], `the version of ${schema.name}`, lo, hi),
  ]
  const isFrame = schema.type === 'request' || schema.type === 'response'
  const api = isFrame && schema.apiKey !== undefined ? getApi(schema.apiKey) : undefined
  const header = (version: number): number | null => (api ? headerVersionOf(api, schema.type as Side, version) : null)
  const changes = changesBetween(schema, from, to)
  return { name: schema.draftName ?? schema.name, from, to, headerFrom: header(from), headerTo: header(to), changes }
}

function formatComparison({ name, from, to, headerFrom, headerTo, changes }: Comparison): string {
  const lines = changes.map(
    (change) => `  ${visibleText(formatChange(change))}${change.wire ? '' : ' (the bytes do not change)'}`,
  )
  if (headerFrom !== headerTo) lines.unshift(`  header: v${headerFrom ?? 0} to v${headerTo ?? 0}`)
  return `${name} v${from} to v${to}\n${lines.length === 0 ? '  nothing' : lines.join('\n')}\n`
}

const SENTENCES: Readonly<Record<Change['kind'], (detail: string) => string>> = {
  flexible: () => 'becomes flexible: compact lengths, and tagged fields at the end of every struct',
  'not-flexible': () => 'is no longer flexible: int16 and int32 lengths, and no tagged fields',
  'field-added': (detail) => `is new, ${detail}`,
  'field-removed': () => 'is gone',
  nullable: () => 'may be null',
  'not-nullable': () => 'may no longer be null',
  tagged: (detail) => `becomes a tagged field, ${detail}`,
  untagged: () => 'is no longer a tagged field',
  type: (detail) => `has another type: ${detail}`,
  moved: () => 'has its fields in another order',
  default: (detail) => `has another default: ${detail}`,
}

const SIGNS: Partial<Record<Change['kind'], string>> = { 'field-added': '+', 'field-removed': '-' }

const formatChange = ({ kind, path, detail = '' }: Change): string =>
  `${SIGNS[kind] ?? '~'} ${path === '' ? 'the message' : path} ${SENTENCES[kind](detail)}`
