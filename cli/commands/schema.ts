/**
 * `wirescope schema`: the schema of a message as Kafka writes it, a sample of its JSON, or the list of all messages.
 */
import {
  type FieldSchema,
  formatVersions,
  inRange,
  listKnownApis,
  listMessages,
  loadDescriptions,
  type MessageSchema,
  resolveMessage,
  sampleValue,
  schemaToJson,
  toKafkaJson,
  type VersionRange,
  unique,
  visibleJson,
  visibleJsonText,
  type Descriptions,
  visibleText,
} from '../../codec/index.ts'
import { choiceOption, findMessages, flagOption, sideOption, textOption, toInteger } from '../process/arguments.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'
import { MESSAGE_SCHEMA_HELP, MESSAGE_SCHEMA_OPTION } from '../schemas/schema-options.ts'

const SAMPLES = ['example', 'smallest', 'defaults', 'nulls', 'populated'] as const

const HELP = `Usage: wirescope schema [OPTIONS] [NAME]

Prints the schema of a message, or of both messages of an API, as JSON in Kafka's own form. Without NAME it lists
all messages.

Options:
${columns([
  ['--version N', 'only the fields of that version'],
  ['--side SIDE', 'only the request or only the response of an API'],
  ['--explain', 'add field descriptions'],
  [
    '--sample KIND',
    `instead of the schema, print a value of that version as Kafka JSON, for editing\nand encoding: ${SAMPLES.join(', ')}`,
  ],
  MESSAGE_SCHEMA_HELP,
])}

Examples:
  wirescope schema
  wirescope schema Fetch --version 12 --side request --explain
  wirescope schema OffsetCommitValue
  wirescope schema Produce --version 9 --side request --sample example
`

export const SCHEMA: Command = {
  help: HELP,
  options: {
    ...MESSAGE_SCHEMA_OPTION,
    version: { type: 'string' },
    side: { type: 'string' },
    explain: { type: 'boolean' },
    sample: { type: 'string' },
  },
  run: schema,
}

async function schema(args: Arguments, io: Io): Promise<number> {
  const [name, ...more] = args.positionals
  if (more.length > 0) throw new UsageError(`one name at a time: "${more[0]!}" is too many`)
  const sample = choiceOption(args, 'sample', SAMPLES)
  const text = textOption(args, 'version')
  if (name === undefined) {
    if (text !== undefined || sample !== undefined) throw new UsageError('which message? NAME is missing')
    await io.write(listText())
    return EXIT.decoded
  }
  const found = findMessages(name, sideOption(args))
  const hasOneVersion = found.every(({ validVersions }) => validVersions!.lo === validVersions!.hi)
  if (sample !== undefined && text === undefined && !hasOneVersion) throw new UsageError('--sample needs a --version')
  const descriptions = flagOption(args, 'explain') ? await loadDescriptions() : undefined
  if (descriptions && sample !== undefined) io.note('--explain adds descriptions only to a schema, not to a sample.')
  for (const message of found) {
    const { lo, hi } = message.validVersions!
    const version = text === undefined ? undefined : toInteger(text, `the version of ${message.name}`, lo, hi)
    if (sample !== undefined) {
      const json = toKafkaJson(message, version ?? lo, sampleValue(message, version ?? lo, sample))
      await io.write(`${visibleJson(json, 2)}\n`)
    } else {
      const shown = version === undefined ? message : schemaAtVersion(resolveMessage(message, version).schema, version)
      await io.write(`${schemaText(shown, descriptions)}\n`)
    }
  }
  return EXIT.decoded
}

const schemaText = (message: MessageSchema, descriptions: Descriptions | undefined): string =>
  visibleJsonText(schemaToJson(message, descriptions && ((path) => descriptions.field(message.name, path))))

/** The schema with only the fields of the version. */
function schemaAtVersion(message: MessageSchema, version: number): MessageSchema {
  const present = (fields: readonly FieldSchema[]): FieldSchema[] =>
    fields
      .filter(({ versions }) => inRange(versions, version))
      .map((field) => (field.fields ? { ...field, fields: present(field.fields) } : field))
  return {
    ...message,
    fields: present(message.fields),
    commonStructs: message.commonStructs
      .filter(({ versions }) => inRange(versions, version))
      .map((struct) => ({ ...struct, fields: present(struct.fields) })),
  }
}

/** APIs with their keys and versions, then all other structures. */
function listText(): string {
  const versions = (range: VersionRange): string => (range === null ? 'none' : formatVersions(range))
  const apis = listKnownApis().map(({ apiKey, name, draft, versions: all, flexible, files }): [string, string] => [
    String(apiKey).padStart(3),
    `${unique([name, draft?.name ?? name])
      .join(', ')
      .padEnd(
        34,
      )} ${versions(all).padEnd(6)} flexible ${versions(flexible)}${files ? `  ${visibleText(files.map((file) => file.name).join(', '))}` : ''}`,
  ])
  const others = listMessages()
    .filter(({ type }) => type !== 'request' && type !== 'response')
    .map(({ name, type, validVersions }): [string, string] => [name, `${type} ${versions(validVersions)}`])
  return `APIs:\n${columns(apis)}\n\nOther structures:\n${columns(others)}\n`
}
