/** `--schemas` and `--registry`, for all commands that show keys and values. */
import { basename, dirname, join, resolve } from 'node:path'
import {
  formatSchemaProblem,
  InputError,
  isSchemaFileName,
  loadCodecs,
  loadSchemas,
  MAX_SCHEMA_FILES,
  readSchemaFile,
  type SchemaFile,
} from '../../codec/index.ts'
import { textOption } from '../arguments.ts'
import type { Arguments } from '../command.ts'
import type { Io } from '../io.ts'
import { UsageError } from '../usage-error.ts'
import { Registry } from './registry.ts'
import { SchemaSupply } from './schema-supply.ts'

export const SCHEMA_OPTIONS = { schemas: { type: 'string', multiple: true }, registry: { type: 'string' } } as const

export const SCHEMA_HELP = [
  [
    '--schemas FILE|DIR',
    'schemas of keys and values: .avsc, .proto, registry responses, and an ids.json\nthat maps schema ids to files; can be repeated',
  ],
  [
    '--registry URL',
    'fetch schemas by id from a Confluent-compatible registry;\nfor basic authentication set WIRESCOPE_REGISTRY_AUTH=user:password',
  ],
] as const

const MAX_FOLDER_DEPTH = 12
const MAX_FOLDERS = 10_000

/** Rejects with UsageError for a wrong option, and with InputError for a bad schema. */
export async function openSchemas(args: Arguments, io: Io): Promise<SchemaSupply> {
  const url = textOption(args, 'registry')
  const registry = url === undefined ? undefined : new Registry(url, io.env)
  const files: SchemaFile[] = []
  const seen = new Set<string>()
  for (const path of (args.values.schemas ?? []) as readonly string[]) {
    const found = await listSchemaFiles(path, io)
    if (found.length === 0) throw new UsageError(`${path} has no .avsc, .proto or .json file`)
    for (const file of found) {
      if (seen.has(resolve(file.path))) continue
      seen.add(resolve(file.path))
      const name = files.some((other) => other.name === file.name) ? file.path : file.name
      files.push(await readSchemaFile(name, io.chunks(file.path)))
      found.push(...listImports(files.at(-1)!, dirname(file.path)).filter((one) => io.isFile?.(one.path) === true))
    }
  }
  const schemas = await loadSchemas({ files })
  const isFatal = files.length > 0 && schemas.all.length === 0
  if (isFatal)
    throw new InputError(schemas.problems.map(formatSchemaProblem).join('\n') || '--schemas names no schema.')
  for (const problem of schemas.problems) io.note(formatSchemaProblem(problem))
  const supply = new SchemaSupply(files, schemas, registry, io)
  if (supply.isGiven || textOption(args, 'filter') !== undefined) await loadCodecs()
  return supply
}

/** Imports are looked for beside the file, by base name. */
const listImports = ({ text }: SchemaFile, folder: string): { path: string; name: string }[] =>
  Array.from(text.matchAll(/\bimport\s+(?:\w+\s+)?["'](?:[\w./-]*\/)?([\w.-]+\.proto)["']/g), ([, name = '']) => ({
    path: join(folder, name),
    name,
  }))

/** Names are relative to the folder, because they reach pages and share links. */
async function listSchemaFiles(root: string, io: Io): Promise<{ path: string; name: string }[]> {
  const entries = await io.filesIn(root)
  if (!entries)
    return basename(root) === 'ids.json' ? listSchemaFiles(dirname(root), io) : [{ path: root, name: basename(root) }]
  const files: { path: string; name: string }[] = []
  const folders = [{ entries, prefix: '', depth: 0 }]
  for (const { entries: paths, prefix, depth } of folders)
    for (const path of paths.toSorted()) {
      if (/^(?:\.|node_modules$)/.test(basename(path))) continue
      const name = prefix + basename(path)
      const inner = await io.filesIn(path)
      if (inner) folders.push({ entries: inner, prefix: `${name}/`, depth: depth + 1 })
      else if (isSchemaFileName(name)) files.push({ path, name })
      if (files.length > MAX_SCHEMA_FILES || folders.length > MAX_FOLDERS || depth > MAX_FOLDER_DEPTH)
        throw new UsageError(
          `${root} has more than ${MAX_SCHEMA_FILES} schema files, ${MAX_FOLDERS} folders or ${MAX_FOLDER_DEPTH} levels`,
        )
    }
  return files
}
