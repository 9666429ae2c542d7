/** The URL of an embed, and that of the page which it leads back to. */
import { frameParts, getApi, sameBytes } from '../../../codec/index.ts'
import { frameOf } from '../../document/examples.ts'
import { MAX_LINK_BYTES } from '../../document/link-fragment.ts'
import { linkedRows } from '../../document/opened-rows.ts'
import { sharedBytes } from '../../document/secret-content.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { bytesHref, findBytesInUrl } from '../../routing/bytes-in-url.ts'
import { requestsExample } from '../../routing/route-of.ts'
import { apiHref, absoluteUrl } from '../../routing/router.ts'
import { encodeLink, queryText } from './link.ts'
import { isWholeFrame } from './open-exchange.ts'
import { nestedParameters, specParameters } from './paste-link.ts'
import type { SharedFrame } from './shared-frame.ts'

/**
 * The URL that shows the frame or its part alone, without the site around it; undefined if the frame is too large for
 * one. Selected bytes are named by a field that has some of them, and by their offsets.
 */
export function embedHref(
  { state, layout, part, highlight }: Pick<SharedFrame, 'state' | 'layout' | 'part' | 'highlight'>,
  showSecrets: boolean,
): string | undefined {
  const { formats } = state
  const bytes = sharedBytes(state, showSecrets)
  const isField = part !== undefined && part.row >= 0
  const at = part && (isField ? layout.path(part.row) : frameParts(layout, part)[0]?.path)
  const opened = linkedRows(state.opened, at)
  const excerpt = [
    part && !isField ? `&bytes=${String(part.start)}-${String(part.end)}` : '',
    isField && part.start > layout.start(part.row) ? '&content' : '',
    highlight ? `&highlight=${queryText(layout.path(highlight.row))}` : '',
  ].join('')
  if (!isWholeFrame(state)) {
    if (bytes.length > MAX_LINK_BYTES) return undefined
    const query = new URLSearchParams({ ...(at !== undefined && { at }) })
    for (const [name, value] of [...specParameters(state), ...nestedParameters(state, at)]) query.append(name, value)
    return bytesHref(bytes).replace('?paste', `?embed&${query.toString()}${excerpt}`)
  }
  const { side, version, apiKey } = state.spec
  const api = getApi(apiKey)!
  const filling = (['smallest', 'example'] as const).find((one) =>
    sameBytes(frameOf(one, api, side, version), state.bytes),
  )
  const startsFromExample = filling === undefined ? requestsExample(currentUrl().search) : filling === 'example'
  const response =
    side === 'request' && withIdOf(bytes, frameOf(startsFromExample ? 'example' : 'smallest', api, 'response', version))
  const { search, hash, omitted } = encodeLink({
    api: api.name,
    version,
    side,
    ...(startsFromExample && { filling: 'example' }),
    ...(filling === undefined && { [side]: bytes, ...(response && { response }) }),
    ...(at !== undefined && { at }),
    open: opened.map(({ path }) => ({ side, path })),
    formats: [...formats].map(([path, format]) => ({ side, path, format })),
  })
  return omitted === undefined ? absoluteUrl(apiHref(api.name, `${search}${excerpt}&embed`)) + hash : undefined
}

/** A copy of the response with the request's correlation id; undefined if it has that already. */
function withIdOf(request: Uint8Array, response: Uint8Array): Uint8Array | undefined {
  const copy = response.slice()
  copy.set(request.subarray(8, 12), 4)
  return sameBytes(copy, response) ? undefined : copy
}

/** The page of the site that shows the same as an embed. */
export function siteHrefOfEmbed(href: string): string {
  const url = new URL(href)
  const highlight = url.searchParams.get('highlight')
  if (highlight !== null) url.searchParams.set('at', highlight)
  for (const name of ['embed', 'bytes', 'content', 'highlight']) url.searchParams.delete(name)
  if (findBytesInUrl(url.hash)) url.search = `?paste${url.search.replace('?', '&')}`
  return url.href
}
