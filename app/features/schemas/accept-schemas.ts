/** Adds pasted schemas and those read from files, and reports the result. */
import {
  formatSchemaProblem,
  formatSchemaProblems,
  isMessageSchema,
  loadSchemas,
  type SchemaFile,
  visibleText,
} from '../../../codec/index.ts'
import { schemaStore, showSchemaDialog } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { say, warn } from '../../ui/messages.ts'
import { loadSchemaLibrary } from './start-schemas.ts'
import { addPastedMessage } from './accept-messages.ts'

/** Adds a pasted schema. Resolves to an error message if it is refused. */
export async function addPastedSchema(text: string): Promise<string | undefined> {
  if (isMessageSchema(text)) return addPastedMessage(text)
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

export async function addAndReport(files: readonly SchemaFile[]): Promise<void> {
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
