/** Fetches the files that were given to `wirescope serve`, and opens them as dropped files are opened. */
import { storedDocuments } from '../recent/site-storage.ts'
import { pasteStore } from '../paste/paste-store.ts'
import { acceptInput } from '../paste/accept-input.ts'
import type { Visit } from '../../routing/router.ts'
import { givenTopicNames } from './conversation-store.ts'
import { rememberFiles } from './stored-files.ts'
import { fetchFromCli } from './tap-secret.ts'

/** The page that shows the served files, capture or paste, and the visit to pass to that page. */
export interface ServedView {
  readonly kind: 'capture' | 'paste'
  readonly visit: Visit
}

const ERRORS = {
  transfer: 'The transfer stopped, or the browser has no room for the file. Reload, or drop the file on this page.',
  size: 'The file is empty or too large for the page. Try wirescope frames.',
}

/** The kind of page that each document was opened in, so that Back and Forward do not fetch the files again. */
const opened = new Map<string, ServedView['kind']>()

/** Fetches and opens the files of a visit. Rejects with a message for the user. */
export async function openServedFiles(visit: Visit, signal: AbortSignal): Promise<ServedView> {
  const { document } = visit
  const known = opened.get(document)
  if (known) return { kind: known, visit }
  const isPaste = await acceptInput(await fetchFiles(signal), (files) => {
    rememberFiles(document, files)
    opened.set(document, 'capture')
  })
  if (opened.has(document)) return { kind: 'capture', visit }
  if (!isPaste) throw new Error(ERRORS.size)
  await pasteStore.getState().settled()
  // A reload restores the stored document with its edits. A dump with secrets is never stored, so it starts anew.
  const isReturn = visit.isReturn && (await storedDocuments.read(document)) !== undefined
  signal.throwIfAborted()
  opened.set(document, 'paste')
  return { kind: 'paste', visit: { ...visit, isReturn } }
}

async function fetchFiles(signal: AbortSignal): Promise<File[]> {
  const get = async (path: string): Promise<Blob> => {
    const response = await fetchFromCli(path, { signal })
    return response.blob().catch(() => Promise.reject(new Error(ERRORS.transfer)))
  }
  const names = JSON.parse(await (await get('files')).text()) as string[]
  const topicNames = new Map(JSON.parse(await (await get('topic-names')).text()) as [string, string][])
  const files: File[] = []
  for (const [index, name] of names.entries()) files.push(new File([await get(`files/${index}`)], name))
  for (const file of files) givenTopicNames.set(file, topicNames)
  return files
}
