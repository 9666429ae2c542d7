/** Reads the files and folders of `--schemas`, and the imports of the .proto files among them. */
import { homedir } from 'node:os'
import { basename, dirname, join, resolve, sep } from 'node:path'
import {
  InputError,
  isSchemaFileName,
  MAX_SCHEMA_FILES,
  parseSchemaSources,
  readSchemaFile,
  type SchemaFile,
  toSkipReason,
} from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import { UsageError } from '../process/command.ts'

const MAX_FOLDER_DEPTH = 24
const MAX_FOLDERS = 10_000

/** What a shell makes of `<(curl ...)`. Its number is no schema id. */
const PIPE = /^\/(?:dev|proc\/self)\/fd\//

interface FoundFile extends Pick<SchemaFile, 'isInFolder' | 'skipReason'> {
  readonly path: string
}

/** Rejects with UsageError or InputError for a file that the user named and that cannot be read. */
export async function readSchemaFiles(given: readonly string[], io: Io): Promise<SchemaFile[]> {
  const found = new Map<string, FoundFile>()
  const folders: string[] = []
  // The order of the options must not change a result.
  for (const path of given.toSorted()) {
    const root = basename(path) === 'ids.json' && io.isFile?.(path) !== false ? dirname(path) : path
    const inside = await listFolder(root, io)
    if (inside?.some((file) => isSchemaFileName(file.path)) === false)
      throw new UsageError(`${path} has no .avsc, .proto or .json file`)
    if (!PIPE.test(root)) folders.push(inside ? root : dirname(root))
    for (const file of inside ?? []) found.getOrInsert(resolve(file.path), file)
    if (!inside || root !== path) found.set(resolve(path), { path })
  }
  const files: SchemaFile[] = []
  for (const one of found.values()) {
    const file = await readFile(one, io)
    files.push(file)
    for (const path of one.isInFolder === true ? [] : listImports(file.text, dirname(one.path), io)) {
      found.getOrInsert(resolve(path), { path })
      folders.push(dirname(path))
    }
  }
  const toName = createNamer(folders)
  return files.flatMap((file) =>
    unpack({
      ...file,
      name: PIPE.test(file.name) ? file.name.replace(PIPE, 'pipe-') : toName(file.name),
    }),
  )
}

/** The schemas beside a sample capture are one file. It is read as a folder with an ids.json. */
function unpack(file: SchemaFile): SchemaFile[] {
  const sources = parseSchemaSources(file.text)
  if (!sources || sources.files.length === 0) return [file]
  const toKey = (target: string): string => target.replace(/^id:/, '').replace(/^(key|value):(.*)/, '$2-$1')
  const ids = Object.fromEntries(sources.bindings.map(({ target, ...binding }) => [toKey(target), binding]))
  const files = [...sources.files, { name: 'ids.json', text: JSON.stringify(ids) }]
  return files.map((one) => ({ ...one, name: `${file.name}/${one.name}` }))
}

async function readFile({ path, ...found }: FoundFile, io: Io): Promise<SchemaFile> {
  if (found.skipReason !== undefined) return { name: path, text: '', ...found }
  try {
    return { ...(await readSchemaFile(path, io.chunks(path, true))), ...found }
  } catch (error) {
    if (found.isInFolder !== true || !(error instanceof InputError || error instanceof UsageError)) throw error
    return { name: path, text: '', ...found, skipReason: toSkipReason(error) }
  }
}

/** Names start below the folder that holds all files: they keep what is near to what, and they reach share links. */
function createNamer(folders: readonly string[]): (path: string) => string {
  const split = (path: string): string[] => resolve(path).split(sep).filter(Boolean)
  const [first = [], ...others] = folders.map(split)
  const differing = first.findIndex((part, i) => others.some((other) => other[i] !== part))
  const depth = differing < 0 ? first.length : differing
  const home = split(homedir())
  return (path) => {
    const parts = split(path)
    const showsHome = depth < home.length && home.every((part, i) => parts[i] === part)
    return (showsHome ? ['~', ...parts.slice(home.length)] : parts.slice(depth)).join('/')
  }
}

/** Imports are looked for below the file's folder, below the folder in which its package starts, and by base name. */
function listImports(text: string, folder: string, io: Io): string[] {
  const packagePath = /^\s*package\s+([\w.]+)/m.exec(text)?.[1]?.split('.') ?? []
  const isInPackage = resolve(folder).endsWith(sep + packagePath.join(sep))
  const root = isInPackage ? join(folder, ...packagePath.map(() => '..')) : folder
  return Array.from(text.matchAll(/\bimport\s+(?:\w+\s+)?["']([\w./-]+\.proto)["']/g)).flatMap(([, path = '']) => {
    const below = path.split('/').includes('..') ? [] : [join(folder, path), join(root, path)]
    return [...below, join(folder, basename(path))].find((one) => io.isFile?.(one) === true) ?? []
  })
}

/** Lists the schema files in a folder and its subfolders; undefined if `root` is not a folder. */
async function listFolder(root: string, io: Io): Promise<FoundFile[] | undefined> {
  const entries = await io.filesIn(root)
  if (!entries) return undefined
  const files: FoundFile[] = []
  const locate = (path: string): string => join(io.realPath?.(path) ?? resolve(path), sep)
  const folders = [{ entries, parents: [locate(root)] }]
  for (const { entries: paths, parents } of folders)
    for (const path of paths.toSorted()) {
      if (/^(?:\.|node_modules$)/.test(basename(path))) continue
      const inner = await io.filesIn(path)
      const skip = (skipReason: string): number => files.push({ path, isInFolder: true, skipReason })
      const real = inner ? locate(path) : ''
      if (inner && parents.some((parent) => parent.startsWith(real))) skip('a link to a folder that contains it')
      else if (inner && parents.length <= MAX_FOLDER_DEPTH)
        folders.push({ entries: inner, parents: [...parents, real] })
      else if (inner) skip(`a folder more than ${MAX_FOLDER_DEPTH} levels deep`)
      else if (io.isFile?.(path) === false) skip('unreadable')
      else if (isSchemaFileName(path)) files.push({ path, isInFolder: true })
      if (files.length > MAX_SCHEMA_FILES || folders.length > MAX_FOLDERS)
        throw new UsageError(`${root} has more than ${MAX_SCHEMA_FILES} schema files or ${MAX_FOLDERS} folders`)
    }
  return files
}
