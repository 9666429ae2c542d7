/** Opens a paste as a conversation. It is the same document as its text, under a URL that names a tab or a finding. */
import { isInputProblem, sameBytes } from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import type { Paste, Pasted } from '../../../features/paste/paste.ts'
import { storedDocumentHref } from '../../../features/recent/open-documents.ts'
import { currentEntry, currentUrl } from '../../../routing/browser-history.ts'
import { findBytesInUrl } from '../../../routing/bytes-in-url.ts'
import { navigate, PASTE_HREF, type Visit } from '../../../routing/router.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { showFiles } from '../capture/open-from-url.ts'
import { isLog } from './describe-paste.ts'
import { namesConversation } from './linked-paste.ts'

export const isConversation = ({ found }: Pick<Pasted, 'found'>): boolean =>
  found !== null && found.items.filter(({ kind }) => kind === 'frame').length > 1

/** Goes to the other page of this paste. The bytes of a link stay in the URL. */
function goTo(query: string): void {
  const { search, hash } = currentUrl()
  const isServed = /[?&]serve\b/.test(search)
  const href = isServed ? `./?serve${query.replace('?', '&')}` : PASTE_HREF + query
  const isLinked = findBytesInUrl(hash) !== undefined
  navigate(storedDocumentHref(href, currentEntry()!.document!) + (isLinked ? hash : ''))
}

export const goToText = (): void => goTo('')

export const goToConversation = (): void => goTo(namesConversation() ? currentUrl().search : '?tab=overview')

/** What the capture page got of each paste, so that Back and Forward do not analyse it again. */
const listed = new WeakMap<Paste, { readonly frames: readonly FoundFrame[]; readonly files: readonly File[] }>()

/** Gives the capture page the frames of the paste, with their edits. */
export function openConversation(paste: Paste, { isReturn }: Visit): void {
  const { text, file, part, found } = paste.state
  const { parsed, frames: original } = found!
  const frames = original.map(paste.documents.withEdits)
  const areThese = (others: readonly object[] = []): boolean => frames.every((frame, i) => frame === others[i])
  if (!areThese(listed.get(paste)?.frames)) {
    const name = isLog(found!) ? 'Pasted log' : 'Pasted frames'
    const files = [file ?? new File([text.slice(part?.start, part?.end)], name, { lastModified: 0 })]
    listed.set(paste, { frames, files })
  }
  // A dump of packets is read as the capture that it is, which also has the connections without a frame.
  const isCapture = !isInputProblem(parsed) && parsed.capture !== undefined && areThese(original)
  showFiles(listed.get(paste)!.files, isReturn, isCapture ? undefined : frames)
}

/** The paste's document for a frame that the conversation's worker has sent back. */
export function findDocument(paste: Paste, copy: FoundFrame): ByteDocument | undefined {
  const { frames } = listed.get(paste)!
  const isSource = (frame?: FoundFrame): boolean => frame !== undefined && sameBytes(frame.bytes, copy.bytes)
  // A dump of packets can list its frames in another order.
  const frame = paste.state.found?.frames[isSource(frames[copy.chunk]) ? copy.chunk : frames.findIndex(isSource)]
  return frame && paste.documents.of(frame)
}

export const listsEdits = (paste: Paste): boolean =>
  listed.get(paste)!.frames.some((frame, i) => frame !== paste.state.found?.frames[i])
