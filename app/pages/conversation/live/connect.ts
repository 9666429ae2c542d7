/** Connects the page to the tap that serves it. */
import { currentUrl } from '../../../routing/browser-history.ts'
import { captureConversation, type CaptureTab } from '../../../features/conversation/conversation-store.ts'
import { readTapToken } from '../../../features/conversation/tap-token.ts'
import { rootUrl } from '../../../routing/root-url.ts'

export const isLiveUrl = (): boolean => new URLSearchParams(currentUrl().search).has('live')

/** The tap's endpoint. */
const url = new URL('live/', rootUrl).href

export const connectAgain = (): void =>
  captureConversation.openTap({ url, secret: readTapToken() }, captureConversation.store.getState().filter)

/** Connects with the token from the URL. An open connection stays, unless the URL brings a new token. */
export function connect(filter: string, tab: CaptureTab): void {
  const { isLive, state } = captureConversation.store.getState()
  const isNew = currentUrl().hash !== ''
  const secret = readTapToken()
  const isOpen = isLive && (state === null || state.phase === 'live')
  if (isNew || !isOpen) captureConversation.openTap({ url, secret }, filter, tab)
}
