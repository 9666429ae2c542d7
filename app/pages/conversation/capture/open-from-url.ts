/** Opens the conversation that the URL names: live traffic, a sample, or files that this browser still has. */
import { currentUrl } from '../../../routing/browser-history.ts'
import { captureConversation, type FirstView } from '../../../features/conversation/conversation-store.ts'
import { retractWarningsOfOtherFiles } from '../../../features/conversation/file-warnings.ts'
import { bundledFiles, findDocumentFiles, rememberFiles } from '../../../features/conversation/stored-files.ts'
import { readViewFromUrl } from '../../../features/conversation/open-files.ts'
import { bundledCapturePath, findSample } from '../../../features/conversation/samples.ts'
import { rootUrl } from '../../../routing/root-url.ts'
import type { Visit } from '../../../routing/router.ts'
import { loadSchemaLibrary, returnBorrowedSchemas } from '../../../features/schemas/start-schemas.ts'
import { EMPTY_SET, parseSchemaSet } from '../../../features/schemas/stored-schemas.ts'
import { loadCode } from '../../../ui/load-code.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { decompressFileInWorker } from '../../../workers/run-job.ts'
import { connect, isLiveUrl } from '../live/connect.ts'

/**
 * Opens the conversation of a visit. Resolves to false if this browser does not have its files. Once `signal` aborts,
 * files that arrive late are not shown, because they would replace those of the next visit.
 */
export async function openFromUrl({ document, isReturn, handover }: Visit, signal: AbortSignal): Promise<boolean> {
  const name = new URLSearchParams(currentUrl().search).get('capture') ?? ''
  if (isLiveUrl()) {
    const view = readViewFromUrl()
    connect(view.filter, view.tab)
    returnTo(view, isReturn)
    return true
  }
  await (findSample(name)?.hasSchemas === true ? borrowSampleSchemas(name) : returnBorrowedSchemas())
  const files = handover.files ?? (await findDocumentFiles(document)) ?? (await loadSample(name))
  if (!files) return false
  rememberFiles(document, files)
  if (signal.aborted) return true
  retractWarningsOfOtherFiles(files)
  showFiles(files, isReturn)
  return true
}

/** Shows the place that the URL names. Files that are open already are not read again. */
export function showFiles(files: readonly File[], isReturn: boolean, frames?: readonly FoundFrame[]): void {
  const view = readViewFromUrl()
  if (captureConversation.store.getState().files === files && captureConversation.hasCatalog) returnTo(view, isReturn)
  else captureConversation.open(files, { ...view, frames })
}

/** Shows a place in the conversation that is still open. */
function returnTo({ selected, record, ...place }: Required<FirstView>, isReturn: boolean): void {
  const open = captureConversation.store.getState()
  // All at once, so that the URL is never written for a mixture of two places.
  captureConversation.store.setState(place)
  if (open.filter !== place.filter) captureConversation.filter(place.filter)
  // Files that were just opened select the URL's exchange themselves, once it is listed.
  const isListed = open.selected !== null || (isReturn && open.state?.phase === 'done')
  const isSelected =
    open.selected === selected || (open.step?.frame === selected && open.step.exchange === open.selected)
  const isShown = isSelected && (!record || record.ordinal === open.record?.ordinal)
  if (selected !== null && isListed && !isShown) captureConversation.selectFrame(selected, undefined, record)
  else captureConversation.showSelected(true)
}

async function borrowSampleSchemas(name: string): Promise<void> {
  const [library, response] = await Promise.all([
    loadSchemaLibrary(),
    fetch(new URL(`captures/samples/${name}.schemas.json`, rootUrl)),
  ])
  await library.borrow({ ...(parseSchemaSet(await response.text()) ?? EMPTY_SET), origin: 'sample' })
}

async function loadSample(name: string): Promise<readonly File[] | undefined> {
  const path = bundledCapturePath(name)
  if (path === undefined) return undefined
  return loadCode(async () => {
    const response = await fetch(new URL(path, rootUrl))
    if (response.status === 404 && !findSample(name)) return undefined
    if (!response.ok) throw new Error(`The sample ${name} could not be loaded.`)
    const stored = await response.blob()
    // Some hosts decompress the file themselves. It then passes through unchanged.
    const { content = stored } = path.endsWith('.gz')
      ? await decompressFileInWorker(stored, new AbortController().signal, () => undefined)
      : {}
    const files = [new File([content], `${name}.pcap`)]
    bundledFiles.add(files)
    return files
  }, 'The sample')
}
