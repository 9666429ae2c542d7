/** Finds the schemas among dropped files and pasted text, adds them, and reports the result. */
import {
  formatSchemaProblem,
  formatSchemaProblems,
  InputError,
  isSchemaFileName,
  loadSchemas,
  looksLikeSchema,
  MAX_SCHEMA_FILES,
  emptySkipped,
  readSchemaFile,
  toSkipReason,
  type SchemaFile,
  textInBytes,
  visibleText,
} from '../../../codec/index.ts'
import { schemaStore, showSchemaDialog } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { say, warn } from '../../ui/messages.ts'
import { loadSchemaLibrary } from './start-schemas.ts'

const HEAD_BYTES = 1 << 14
const CHUNK_BYTES = 1 << 20

const pathOf = (file: File): string => file.webkitRelativePath || file.name

async function isSchemaFile(file: File): Promise<boolean> {
  if (/\.(?:avsc|avdl|proto|schema\.json)$|(?:^|\/)ids\.json$/i.test(file.name)) return true
  return looksLikeSchema(textInBytes(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())) ?? '')
}

/** Adds the schemas, and returns the other files. */
export async function acceptSchemaFiles(files: readonly File[]): Promise<File[]> {
  const marks = await Promise.all(files.map(isSchemaFile))
  if (!marks.includes(true)) return [...files]
  // In a folder with any schema, every JSON file counts as a schema file.
  const isSchema = (file: File, i: number): boolean =>
    marks[i]! || (pathOf(file).includes('/') && isSchemaFileName(file.name))
  await addSchemaFiles(files.filter(isSchema))
  return files.filter((file, i) => !isSchema(file, i))
}

async function* chunksOf(file: File): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.size; at += CHUNK_BYTES)
    yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer())
}

export async function addSchemaFiles(given: readonly File[]): Promise<void> {
  const files = given.filter((file) => !/\/(?:\.|node_modules\/)/.test(pathOf(file)))
  if (files.length === 0) warn('The folder has no .avsc, .proto or .json file.')
  if (files.length > MAX_SCHEMA_FILES) {
    warn(`These are more than ${MAX_SCHEMA_FILES} schema files. Choose a smaller folder.`)
    return
  }
  const read: SchemaFile[] = []
  for (const file of files) {
    const name = pathOf(file)
    const isInFolder = name.includes('/')
    try {
      read.push({ ...(await readSchemaFile(name, chunksOf(file))), ...(isInFolder && { isInFolder }) })
    } catch (error) {
      if (!(error instanceof InputError || error instanceof DOMException)) throw error
      if (isInFolder) read.push({ name, text: '', isInFolder, skipReason: toSkipReason(error) })
      else warn(error.message)
    }
  }
  if (read.length > 0) await addAndReport(await loadCode(() => emptySkippedFiles(read), 'The schema reader'))
}

/**
 * Empties the files of a folder that are not schemas. It compiles them with the stored files, because a union of stored
 * types looks like any list of strings.
 */
const emptySkippedFiles = async (files: readonly SchemaFile[]): Promise<SchemaFile[]> =>
  files.some(({ name }) => /\/.*\.(?:json|avdl)$/i.test(name))
    ? emptySkipped(files, await loadSchemas({ files: [...files, ...listOtherFiles(files)] }))
    : [...files]

const listOtherFiles = (files: readonly SchemaFile[]): SchemaFile[] =>
  schemaStore.getState().sources.files.filter(({ name }) => !files.some((file) => file.name === name))

/** Adds a pasted schema. Resolves to an error message if it is refused. */
export async function addPastedSchema(text: string): Promise<string | undefined> {
  const { files } = schemaStore.getState().sources
  const isJson = /^\s*(?:(?:```|~~~).*\s*)?["[{]/.test(text)
  const stem = (isJson ? /"name\\?"\s*:\s*\\?"([\w.]{1,60})/ : /\bmessage\s+(\w{1,60})/).exec(text)?.[1] ?? 'schema'
  const nameOf = (n: number): string => `pasted-${stem}${n === 1 ? '' : `-${n}`}.${isJson ? 'json' : 'proto'}`
  let n = 1
  while (files.some((other) => other.name === nameOf(n) && other.text !== text)) n++
  const file = { name: nameOf(n), text }
  const { all, problems } = await loadCode(() => loadSchemas({ files: [file, ...files] }), 'The schema reader')
  const problem = problems.find((one) => one.file.startsWith(file.name))
  if (problem && !all.some((schema) => schema.file.startsWith(file.name)))
    return formatSchemaProblem({ ...problem, file: 'Schema' })
  await addAndReport([file])
  return undefined
}

async function addAndReport(files: readonly SchemaFile[]): Promise<void> {
  const before = new Set(schemaStore.getState().schemas.problems.map(formatSchemaProblem))
  const { names, folder } = await (await loadSchemaLibrary()).addFiles(files)
  const { schemas, targets } = schemaStore.getState()
  // A new file can also make an older one ambiguous.
  const problems = schemas.problems.filter(
    (problem) => !before.has(formatSchemaProblem(problem)) || files.some(({ name }) => problem.file.startsWith(name)),
  )
  const hasProblems = problems.some(({ skipReason }) => skipReason === undefined)
  const added = files.filter(({ name }) => !problems.some(({ file, skipReason }) => skipReason && file === name))
  const describe = (all: readonly string[]): string =>
    all.length === 1 ? visibleText(all[0]!) : `${all.length} schema files`
  const what = describe(added.map(({ name }) => name))
  if (folder !== undefined) warn(`Added ${what}. The earlier version of ${describe(names)} is kept in ${folder}/.`)
  else if (names.length > 0)
    say(
      `Replaced ${describe(names)}${added.length > names.length ? `, and added ${added.length - names.length} more` : ''}`,
    )
  else if (!hasProblems) say([`Added ${what}`, ...formatSchemaProblems(problems)].join('. '))
  // Where no records are shown, the dialog is the only sign of the new schemas.
  if (hasProblems || !document.querySelector('.pane, .conversation')) showSchemaDialog(targets)
}
