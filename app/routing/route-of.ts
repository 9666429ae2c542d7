/** Parses a URL into a route. It does not touch the browser's location or history. */
import STORY_IDS from 'virtual:story-ids'
import { stableVersion } from '../../codec/index.ts'
import { findBytesInUrl } from './bytes-in-url.ts'
import { rootUrl } from './root-url.ts'

/** A page of the site with its parameters. `unknown` is for a URL that matches no page. */
export type Route =
  | { readonly page: 'front' | 'paste' | 'course' | 'compare' | 'releases' }
  | { readonly page: 'api'; readonly name: string }
  | { readonly page: 'lesson' | 'reference' | 'manual' | 'exercises'; readonly chapter: string | undefined }
  | { readonly page: 'story'; readonly story: string; readonly variant: string | undefined }
  | { readonly page: 'unknown'; readonly wanted: string }

/** The version that a page opens at when the URL has none: the newest that is stable in a release. */
export const defaultVersion = stableVersion

/** Whether the query of an API's page requests the example instead of the smallest instance. */
export const requestsExample = (query: string): boolean => /[?&]values=example\b/.test(query)

/** Reads a route from a URL under `root`. */
export function routeOf(url: URL, root: URL = rootUrl): Route {
  const path = url.pathname.startsWith(root.pathname) ? url.pathname.slice(root.pathname.length) : url.pathname
  const parts = path.split('/').filter((part) => part !== '' && part !== 'index.html')
  // Captures, and links with bytes, are queries on the root.
  if (parts.length === 0) {
    const isPaste = /[?&](paste|capture|live|serve)\b/.test(url.search) || Boolean(findBytesInUrl(url.hash)?.form)
    return { page: isPaste ? 'paste' : 'front' }
  }
  const name = parts[1]
  if (name === undefined && parts[0] === 'decode') return { page: 'paste' }
  if (name === undefined && parts[0] === 'learn') return { page: 'course' }
  if (name === undefined && (parts[0] === 'compare' || parts[0] === 'releases')) return { page: parts[0] }
  if (parts[0] === 'learn' && STORY_IDS.includes(name!) && parts.length < 4)
    return { page: 'story', story: name!, variant: parts[2] }
  if (parts[0] === 'learn' && parts.length < 3) return { page: 'lesson', chapter: name }
  if ((parts[0] === 'reference' || parts[0] === 'manual' || parts[0] === 'exercises') && parts.length < 3)
    return { page: parts[0], chapter: name }
  if (parts[0] === 'reference' && name === 'apis' && parts.length === 3)
    return { page: 'reference', chapter: `apis/${decode(parts[2]!)}` }
  if (parts[0] === 'api' && parts.length === 2 && name !== undefined) return { page: 'api', name: decode(name) }
  return { page: 'unknown', wanted: decode(path) }
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
