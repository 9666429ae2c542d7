/** Adds message schemas that were pasted or read from files, and reports the result. */
import { createStore } from 'zustand/vanilla'
import { formatSchemaProblem, type SchemaFile } from '../../../codec/index.ts'
import { showSchemaDialog } from '../../document/schema-store.ts'
import { say } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { addMessageFiles, type Report } from './message-commands.ts'
import { loadCompiler } from './message-library.ts'
import { loadSchemaLibrary } from './start-schemas.ts'

/** What the files that were added last have done. The dialog shows it until it is closed. */
export const reportStore = createStore<Report>()(() => ({ text: '', problems: [] }))

viewStore.subscribe(({ dialog }, before) => {
  if (before.dialog === 'schemas' && dialog !== 'schemas') reportStore.setState(reportStore.getInitialState())
})

export async function addMessages(files: readonly SchemaFile[], hasOtherFiles = false): Promise<void> {
  await loadSchemaLibrary()
  // Where no frame is shown, the dialog is the only sign of the new schemas.
  const isSeen = hasOtherFiles || document.querySelector('.pane, .conversation') !== null
  const report = await addMessageFiles(files)
  if (report.problems.length === 0 && isSeen && viewStore.getState().dialog !== 'schemas') say(report.text)
  else {
    reportStore.setState(report)
    showSchemaDialog()
  }
}

/** Resolves to an error message if the text is refused. */
export async function addPastedMessage(text: string): Promise<string | undefined> {
  const { compileMessages, findSubject } = await loadCompiler()
  const unnamed = { name: 'Schema', text }
  const subject = findSubject(unnamed)
  const [problem] = subject ? [] : compileMessages([unnamed]).problems
  if (problem) return formatSchemaProblem(problem)
  await addMessages([{ name: `pasted-${subject?.schema.name ?? 'schema'}.json`, text }])
  return undefined
}
