/** Opens the conversation that the URL names: live traffic, a sample, or files that this browser still has. */
import { currentUrl } from '../../../routing/browser-history.ts'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { findDocumentFiles, rememberFiles } from '../../../features/conversation/stored-files.ts'
import { readViewFromUrl } from '../../../features/conversation/open-files.ts'
import { bundledCapturePath, findSample } from '../../../features/conversation/samples.ts'
import { rootUrl } from '../../../routing/root-url.ts'
import type { Visit } from '../../../routing/router.ts'
import { loadSchemaLibrary, returnBorrowedSchemas } from '../../../features/schemas/start-schemas.ts'
import { EMPTY_SET, parseSchemaSet } from '../../../features/schemas/stored-schemas.ts'
import { loadCode } from '../../../ui/load-code.ts'
import { decompressFileInWorker } from '../../../workers/run-job.ts'
import { connect, isLiveUrl } from '../live/connect.ts'

/** Opens the conversation of a visit. Resolves to false if this browser does not have its files. */
export async function openFromUrl({ document }: Visit): Promise<boolean> {
  const name = new URLSearchParams(currentUrl().search).get('capture') ?? ''
  const { filter, selected, tab, follow } = readViewFromUrl()
  if (isLiveUrl()) {
    connect(filter, tab)
    captureConversation.store.setState({ follow })
    return true
  }
  await (findSample(name)?.hasSchemas === true ? borrowSampleSchemas(name) : returnBorrowedSchemas())
  const open = captureConversation.store.getState()
  const files = (await findDocumentFiles(document)) ?? (await loadSample(name))
  if (!files) return false
  if (open.files === files) {
    // The user is back from another page, and the files are still open.
    if (open.filter !== filter) captureConversation.filter(filter)
    captureConversation.store.setState({ follow })
    if (selected !== null && open.selected !== null && open.selected !== selected && open.step?.frame !== selected)
      void captureConversation.select(selected)
    captureConversation.showTab(tab)
    return true
  }
  rememberFiles(document, files)
  captureConversation.open(files, { filter, selected, tab, follow })
  return true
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
    return [new File([content], `${name}.pcap`)]
  }, 'The sample')
}
