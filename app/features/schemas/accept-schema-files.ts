/** Finds the schemas among dropped or chosen files, and adds them. Apart from pasted schemas, so that the file reader loads on demand. */
import {
  InputError,
  isMessageSchema,
  isSchemaFileName,
  loadSchemas,
  looksLikeSchema,
  MAX_SCHEMA_FILES,
  emptySkipped,
  readSchemaFile,
  toSkipReason,
  type SchemaFile,
  textInBytes,
} from '../../../codec/index.ts'
import { schemaStore } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { warn } from '../../ui/messages.ts'
import { addAndReport } from './accept-schemas.ts'
import { isStandIn } from '../../workers/unreadable-file.ts'
import { addMessages } from './accept-messages.ts'

const HEAD_BYTES = 1 << 14
const CHUNK_BYTES = 1 << 20

const pathOf = (file: File): string => file.webkitRelativePath || file.name

async function isSchemaFile(file: File): Promise<boolean> {
  if (isStandIn(file)) return false
  if (/\.(?:avsc|avdl|proto|schema\.json)$|(?:^|\/)ids\.json$/i.test(file.name)) return true
  return looksLikeSchema(textInBytes(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())) ?? '')
}

/** Adds the schemas, and returns the other files. */
export async function acceptSchemaFiles(files: readonly File[]): Promise<File[]> {
  // A file that cannot be read is reported with the other files.
  const marks = await Promise.all(files.map((file) => isSchemaFile(file).catch(() => false)))
  if (!marks.includes(true)) return [...files]
  // In a folder with any schema, every JSON file counts as a schema file.
  const isSchema = (file: File, i: number): boolean =>
    marks[i]! || (pathOf(file).includes('/') && !isStandIn(file) && isSchemaFileName(file.name))
  const others = files.filter((file, i) => !isSchema(file, i))
  await addSchemaFiles(files.filter(isSchema), others.length > 0)
  return others
}

async function* chunksOf(file: File): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.size; at += CHUNK_BYTES)
    yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer())
}

export async function addSchemaFiles(given: readonly File[], hasOtherFiles = false): Promise<void> {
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
  const messages = read.filter(({ text }) => isMessageSchema(text))
  const values = read.filter((file) => !messages.includes(file))
  if (values.length > 0) await addAndReport(await loadCode(() => emptySkippedFiles(values), 'The schema reader'))
  if (messages.length > 0) await addMessages(messages, hasOtherFiles)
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
