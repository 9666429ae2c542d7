/** `--schemas`, and `--registry` for the commands that show keys and values. */
import { basename } from 'node:path'
import {
  emptySkipped,
  formatSchemaProblems,
  InputError,
  isMessageSchema,
  isSchemaFileName,
  loadCodecs,
  loadSchemas,
  looksLikeSchema,
  parseSchemaSources,
  readSchemaFile,
  type SchemaFile,
} from '../../codec/index.ts'
import { textOption } from '../process/arguments.ts'
import type { Arguments } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { readSchemaFiles } from './schema-files.ts'
import { SchemaSupply } from './schema-supply.ts'
import { useMessageSchemas } from './message-schemas.ts'

export const MESSAGE_SCHEMA_OPTION = { schemas: { type: 'string', multiple: true } } as const
export const SCHEMA_OPTIONS = { ...MESSAGE_SCHEMA_OPTION, registry: { type: 'string' } } as const

export const MESSAGE_SCHEMA_HELP = [
  '--schemas FILE|DIR',
  "your own schemas of requests and responses, in Kafka's JSON format; can be repeated",
] as const

export const SCHEMA_HELP = [
  [
    '--schemas FILE|DIR',
    "schemas of keys and values: .avsc, .proto, registry responses, and an ids.json\nthat maps schema ids to files; or of requests and responses, in Kafka's JSON\nformat; can be repeated",
  ],
  [
    '--registry URL',
    'fetch schemas by id from a Confluent-compatible registry;\nto log in, set WIRESCOPE_REGISTRY_AUTH=user:password or WIRESCOPE_REGISTRY_TOKEN',
  ],
] as const

/**
 * Reads the files of `--schemas` before a command runs, because its other options can name their APIs. Rejects with
 * InputError if no file can be of use.
 */
export async function readSchemaOption(given: Arguments, showsValues: boolean, io: Io): Promise<Arguments> {
  const args = await moveSchemaFiles(given, io)
  const files = await readSchemaFiles((args.values.schemas ?? []) as readonly string[], io)
  const isOfMessage = ({ text }: SchemaFile): boolean => isMessageSchema(text)
  const values = files.filter((file) => !isOfMessage(file))
  const { notes, ...messages } = await useMessageSchemas(files.filter(isOfMessage))
  const hasUseForValues = showsValues && values.length > 0
  const unneeded = showsValues || values.length === 0 ? [] : [describeUnneeded(values)]
  if (files.length > 0 && !messages.hasSoundFile && !hasUseForValues)
    throw new InputError([...notes, ...unneeded].join('\n'))
  for (const note of [...notes, ...unneeded]) io.note(note)
  return { ...args, schemas: { values, messages } }
}

const describeUnneeded = (files: readonly SchemaFile[]): string =>
  formatSchemaProblems(
    files.map(({ name, skipReason = 'no schema of a request or response' }) => ({
      file: name,
      severity: 'warning',
      message: '',
      skipReason,
    })),
  ).join('\n')

/** A shell expands `--schemas *.avsc` to one option and further arguments. Those that are schemas join the option. */
async function moveSchemaFiles(args: Arguments, io: Io): Promise<Arguments> {
  const given = (args.values.schemas ?? []) as readonly string[]
  const found: string[] = []
  for (const name of args.positionals) if (await isSchemaFile(name, given.length > 0, io)) found.push(name)
  const positionals = args.positionals.filter((name) => !found.includes(name))
  // Schemas alone stay the input.
  if (given.length + positionals.length === 0) return args
  return { values: { ...args.values, schemas: [...given, ...found] }, positionals }
}

/** A .json file can be a value, or a tool's records. */
async function isSchemaFile(name: string, expectsSchemas: boolean, io: Io): Promise<boolean> {
  if (!isSchemaFileName(name) || io.isFile?.(name) === false) return false
  const isJson = /\.json(?:\.\w+)?$/i.test(name)
  if (isJson && !expectsSchemas) return false
  const file = await readSchemaFile(name, io.chunks(name)).catch(() => undefined)
  if (!file) return false
  if (/\.av(?:sc|dl)$/i.test(file.name) || basename(name) === 'ids.json') return true
  if (!isJson) return looksLikeSchema(file.text)
  if (isMessageSchema(file.text) || parseSchemaSources(file.text)?.files.length) return true
  if (!looksLikeSchema(file.text)) return false
  // A record can have a schema inside it. In a folder, such a file is skipped.
  const { problems } = await loadSchemas({ files: [{ ...file, isInFolder: true }] })
  return problems.every(({ skipReason }) => skipReason === undefined)
}

/**
 * Compiles the schemas of keys and values, and sets up `--registry`. Rejects with UsageError for a wrong option, and with InputError
 * if the files yield no schema; if they yield any, their problems are only notes.
 */
export async function openSchemas(args: Arguments, io: Io): Promise<SchemaSupply> {
  const url = textOption(args, 'registry')
  const registry = url === undefined ? undefined : new (await import('./registry.ts')).Registry(url, io.env)
  const { values: files = [], messages } = args.schemas ?? {}
  const schemas = await loadSchemas({ files })
  const notes = formatSchemaProblems(schemas.problems)
  if (files.length > 0 && schemas.all.length === 0 && !messages?.hasSoundFile) {
    // A note on skipped files alone would read as if the command went on.
    const hasError = schemas.problems.some(({ skipReason }) => skipReason === undefined)
    throw new InputError([...notes, ...(hasError ? [] : ['--schemas names no schema.'])].join('\n'))
  }
  for (const note of notes) io.note(note)
  const supply = new SchemaSupply(emptySkipped(files, schemas), schemas, registry, io, messages?.files)
  // Schemas and filters apply to records, which may be compressed.
  if (supply.isGiven || textOption(args, 'filter') !== undefined) await loadCodecs()
  return supply
}
