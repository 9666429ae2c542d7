/** The parts of the decoder that a paste of a few frames does not need. */
import { currentUrl } from '../../routing/browser-history.ts'
import { isServedByCli } from '../../routing/cli-assets.ts'
import { asPage, lazyPart } from '../../ui/lazy-part.tsx'
import { loadCode } from '../../ui/load-code.ts'
import { ShareFrames } from './lazy-share.ts'

export const CapturePage = lazyPart(
  async () => (await import('./capture/capture-page.tsx')).CapturePage,
  'The capture',
  asPage,
)

export const CheckPage = lazyPart(async () => (await import('./check/check-page.tsx')).CheckPage, 'The results', asPage)

export const PastedConversation = lazyPart(
  async () => (await import('./paste/pasted-conversation.tsx')).PastedConversation,
  'The conversation',
  asPage,
)

/** Undefined if the user gives up on the download. */
export const loadPastedConversation = () =>
  loadCode(() => import('./paste/pasted-conversation.tsx'), 'The conversation').catch(() => undefined)

export const ItemList = lazyPart(async () => (await import('./paste/item-list.tsx')).ItemList, 'The list')

export const PastedRecords = lazyPart(
  async () => (await import('./paste/pasted-records.tsx')).PastedRecords,
  'The records',
)

export const PasteChoices = lazyPart(
  async () => (await import('./paste/paste-choices.tsx')).PasteChoices,
  'The choices',
)

export const ApiQuestion = lazyPart(async () => (await import('./paste/api-question.tsx')).ApiQuestion, 'The question')

export const RecentDocuments = lazyPart(
  async () => (await import('../../features/recent/recent-documents.tsx')).RecentDocuments,
  'Recent documents',
)

export const DECODER_PARTS = [
  RecentDocuments,
  ApiQuestion,
  ItemList,
  CapturePage,
  PastedConversation,
  PastedRecords,
  PasteChoices,
  ShareFrames,
]

export const namesCapture = (): boolean => /[?&](?:capture|live)\b/.test(currentUrl().search)

/** Loads what the URL will need. A page of the CLI loads all of them, because the CLI can stop. */
export async function preloadParts(): Promise<void> {
  if (import.meta.env.SSR) return
  if (isServedByCli()) await Promise.all(DECODER_PARTS.map((part) => part.preload()))
  else if (namesCapture()) await CapturePage.preload()
}
