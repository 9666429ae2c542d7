/** `--schemas` and `--registry`, for all commands that show keys and values. */
import { basename } from 'node:path'
import {
  emptySkipped,
  formatSchemaProblems,
  InputError,
  isSchemaFileName,
  loadCodecs,
  loadSchemas,
  looksLikeSchema,
  parseSchemaSources,
  readSchemaFile,
} from '../../codec/index.ts'
import { textOption } from '../process/arguments.ts'
import type { Arguments } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import { readSchemaFiles } from './schema-files.ts'
import { SchemaSupply } from './schema-supply.ts'

export const SCHEMA_OPTIONS = { schemas: { type: 'string', multiple: true }, registry: { type: 'string' } } as const

export const SCHEMA_HELP = [
  [
    '--schemas FILE|DIR',
    'schemas of keys and values: .avsc, .proto, registry responses, and an ids.json\nthat maps schema ids to files; can be repeated',
  ],
  [
    '--registry URL',
    'fetch schemas by id from a Confluent-compatible registry;\nto log in, set WIRESCOPE_REGISTRY_AUTH=user:password or WIRESCOPE_REGISTRY_TOKEN',
  ],
] as const

/** A shell expands `--schemas *.avsc` to one option and further arguments. Those that are schemas join the option. */
export async function moveSchemaFiles(args: Arguments, io: Io): Promise<Arguments> {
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
  if (parseSchemaSources(file.text)?.files.length) return true
  if (!looksLikeSchema(file.text)) return false
  // A record can have a schema inside it. In a folder, such a file is skipped.
  const { problems } = await loadSchemas({ files: [{ ...file, isInFolder: true }] })
  return problems.every(({ skipReason }) => skipReason === undefined)
}

/**
 * Reads the files of `--schemas` and sets up `--registry`. Rejects with UsageError for a wrong option, and with InputError
 * if the files yield no schema; if they yield any, their problems are only notes.
 */
export async function openSchemas(args: Arguments, io: Io): Promise<SchemaSupply> {
  const url = textOption(args, 'registry')
  const registry = url === undefined ? undefined : new (await import('./registry.ts')).Registry(url, io.env)
  const files = await readSchemaFiles((args.values.schemas ?? []) as readonly string[], io)
  const schemas = await loadSchemas({ files })
  const notes = formatSchemaProblems(schemas.problems)
  if (files.length > 0 && schemas.all.length === 0) {
    // A note on skipped files alone would read as if the command went on.
    const hasError = schemas.problems.some(({ skipReason }) => skipReason === undefined)
    throw new InputError([...notes, ...(hasError ? [] : ['--schemas names no schema.'])].join('\n'))
  }
  for (const note of notes) io.note(note)
  const supply = new SchemaSupply(emptySkipped(files, schemas), schemas, registry, io)
  // Schemas and filters apply to records, which may be compressed.
  if (supply.isGiven || textOption(args, 'filter') !== undefined) await loadCodecs()
  return supply
}
