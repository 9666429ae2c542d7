/** What can be shared of a page: its frames, and what is selected of one of them. */
import { captionFor, frameLine, frameParts, getApi, sameBytes, specTitle, utf8Encode } from '../../../codec/index.ts'
import { frameOf } from '../../document/examples.ts'
import { linkedRows } from '../../document/opened-rows.ts'
import { sharedBytes } from '../../document/secret-content.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutShown, type ShownBytes } from '../../document/shown-bytes.ts'
import type { PicturedBytes } from '../../ui/view-store.ts'
import { bytesHref, fileNameOf } from '../../viewer/copy/frame-address.ts'
import { partOfBytes } from '../../viewer/copy/frame-part.ts'
import { bytesOfPart, findFirstPart, hasSameBytes, listParts, type OfferedPart } from '../../viewer/copy/list-parts.ts'
import { findBytesInUrl } from '../../routing/bytes-in-url.ts'
import { encodeLink, queryText } from './link.ts'
import { MAX_LINK_BYTES } from '../../document/link-fragment.ts'
import { isWholeFrame } from './open-exchange.ts'
import { nestedParameters, specParameters } from './paste-link.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { requestsExample } from '../../routing/route-of.ts'
import { apiHref, absoluteUrl } from '../../routing/router.ts'

/** A frame, or a part of one. */
export interface SharedFrame extends OfferedPart {
  /** Such as `Produce v9 request, 245 bytes`. */
  readonly caption: string
}

function withCaption(offered: OfferedPart): SharedFrame {
  const { kind, state, layout, part } = offered
  // A link can name decompressed content only by its bytes.
  const content = kind === 'decompressed' && { part: partOfBytes(bytesOfPart(offered)) }
  return { ...offered, ...content, caption: captionFor(state.spec, layout, part) }
}

/** A link cannot name the rows of a frame as it was meant, so these are the parts of the frames as they are. */
export const listSharedFrames = (shown: readonly ShownBytes[]): SharedFrame[] =>
  listParts(shown.map(({ document, title }) => ({ document, title }))).map(withCaption)

/** What Share offers, and what it begins with. Bytes that Copy asks a picture of are added, if no part has them. */
export function chooseShared(
  shown: readonly ShownBytes[],
  current: ShownBytes | undefined,
  pictured: PicturedBytes | null,
): { readonly subjects: readonly SharedFrame[]; readonly first: SharedFrame | undefined } {
  const subjects = listSharedFrames(shown)
  const frame = subjects.find(({ document }) => document.id === pictured?.document)
  if (!pictured || !frame) {
    const withSelection = shown.find(({ document }) => document.id === selectionStore.getState().selected?.document)
    return { subjects, first: findFirstPart(subjects, 'share', (withSelection ?? current)?.document) }
  }
  const bytes = { layout: layoutShown(frame.state, pictured.row), part: partOfBytes(pictured) }
  const listed = subjects.find((one) => one.document === frame.document && hasSameBytes(one, bytes))
  if (listed) return { subjects, first: listed }
  const added = withCaption({ ...frame, ...bytes, id: 'pictured', kind: 'selection', label: 'Chosen bytes' })
  return { subjects: [...subjects, added], first: added }
}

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

/**
 * Builds a file that the page can open again: JSON lines that name API and version, or raw bytes if those are not
 * known.
 */
export function toSharedFile(
  frames: readonly SharedFrame[],
  showSecrets: boolean,
): { readonly bytes: Uint8Array; readonly name: string } {
  const { spec } = frames[0]!.state
  const whole = frames.flatMap(({ state }) =>
    isWholeFrame(state) ? [{ ...state.spec, bytes: sharedBytes(state, showSecrets) }] : [],
  )
  if (whole.length === 0) return { bytes: sharedBytes(frames[0]!.state, showSecrets), name: fileNameOf(spec, '') }
  const name = `${specTitle(spec).replaceAll(' ', '-')}.jsonl`
  return { bytes: utf8Encode(whole.map((frame) => `${frameLine(frame)}\n`).join('')), name }
}
