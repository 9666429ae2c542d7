/**
 * The token of `wirescope tap` or `serve`. The CLI prints a URL with the token in its fragment. It is removed from the
 * URL at once, so that nobody shares it by accident, and is stored in this tab for a reload.
 */
import { currentUrl, replaceUrl } from '../../routing/browser-history.ts'
import { rootUrl } from '../../routing/root-url.ts'

const KEY = 'wirescope.tap'
/** The status for a file of a served folder that cannot be read. The body is the reason. */
export const GONE = 410
let known = ''

export function readTapToken(): string {
  const found = new URLSearchParams(currentUrl().hash.slice(1)).get('secret')
  try {
    if (found !== null) sessionStorage.setItem(KEY, found)
    known = found ?? sessionStorage.getItem(KEY) ?? known
  } catch {
    // Without storage, the token lasts until a reload.
    known = found ?? known
  }
  if (found !== null) replaceUrl({ hash: '' })
  return known
}

/** Calls a route of `wirescope serve` or `tap` with the token. Rejects with a message for the user. */
export async function fetchFromCli(route: string, init: RequestInit = {}): Promise<Response> {
  // Encoded because fetch() throws on a mistyped token that is not Latin-1.
  const headers = { 'x-wirescope-secret': encodeURIComponent(readTapToken()) }
  const response = await fetch(new URL(`live/${route}`, rootUrl), { ...init, headers }).catch(() => undefined)
  if (response?.status === 403)
    throw new Error('The token is missing or from an earlier run. Open the full URL that wirescope serve printed.')
  if (response?.status === 500) throw new Error((await response.text()).replace(/\.?$/, '.'))
  if (response?.status === GONE) return response
  if (!response?.ok) throw new Error('wirescope serve is not running here. Start it, and open the URL that it prints.')
  return response
}
