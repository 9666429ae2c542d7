/** Takes the schemas among dropped files and pasted text. */
import {
  formatSchemaProblem,
  InputError,
  isSchemaFileName,
  loadSchemas,
  looksLikeSchema,
  MAX_SCHEMA_FILES,
  readSchemaFile,
  type SchemaFile,
  textInBytes,
} from '../../../codec/index.ts'
import { schemaStore, showSchemaDialog } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { say, warn } from '../../ui/messages.ts'
import { loadSchemaLibrary } from './start-schemas.ts'

const HEAD_BYTES = 1 << 14
const CHUNK_BYTES = 1 << 20

const pathOf = (file: File): string => file.webkitRelativePath || file.name

async function isSchemaFile(file: File): Promise<boolean> {
  if (/\.(?:avsc|proto|schema\.json)$|(?:^|\/)ids\.json$/i.test(file.name)) return true
  return looksLikeSchema(textInBytes(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())) ?? '')
}

/** Adds the schemas, and returns the other files. */
export async function takeSchemaFiles(files: readonly File[]): Promise<File[]> {
  const marks = await Promise.all(files.map(isSchemaFile))
  if (!marks.includes(true)) return [...files]
  // In a folder of schemas, all JSON belongs to them.
  const isSchema = (file: File, i: number): boolean =>
    marks[i]! || (pathOf(file).includes('/') && isSchemaFileName(file.name))
  await addSchemaFiles(files.filter(isSchema))
  return files.filter((file, i) => !isSchema(file, i))
}

async function* chunksOf(file: File): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.size; at += CHUNK_BYTES)
    yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer())
}

export async function addSchemaFiles(files: readonly File[]): Promise<void> {
  if (files.length === 0) warn('The folder has no .avsc, .proto or .json file.')
  if (files.length > MAX_SCHEMA_FILES) {
    warn(`These are more than ${MAX_SCHEMA_FILES} schema files. Choose a smaller folder.`)
    return
  }
  const read: SchemaFile[] = []
  for (const file of files)
    try {
      read.push(await readSchemaFile(pathOf(file), chunksOf(file)))
    } catch (error) {
      if (!(error instanceof InputError || error instanceof DOMException)) throw error
      warn(error.message)
    }
  if (read.length > 0) await addAndReport(read)
}

/** Resolves to the error of a schema that was refused. */
export async function addPastedSchema(text: string): Promise<string | undefined> {
  const { files } = schemaStore.getState().sources
  const isJson = /^\s*["[{]/.test(text)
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
  await (await loadSchemaLibrary()).addFiles(files)
  const { schemas, targets } = schemaStore.getState()
  const hasProblems = schemas.problems.some(({ file }) => files.some(({ name }) => file.startsWith(name)))
  if (!hasProblems) say(files.length === 1 ? `Added ${files[0]!.name}` : `Added ${files.length} schema files`)
  // Where no records are shown, the dialog is the only sign of the new schemas.
  if (hasProblems || !document.querySelector('.pane, .conversation')) showSchemaDialog(targets)
}
