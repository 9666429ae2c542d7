/** A paste that comes from a link: its bytes, its sender's reading and selection, and its URL until anything changes. */
import {
  bareSpec,
  base64Decode,
  type FrameSpec,
  getApi,
  hexEncode,
  isFramed,
  isOfMessage,
  isPart,
  sameSpec,
} from '../../../../codec/index.ts'
import { selectionStore } from '../../../document/selection.ts'
import { layoutWith } from '../../../document/shown-bytes.ts'
import { activePaste } from '../../../features/paste/active-paste.ts'
import { inferSpec } from '../../../features/paste/chosen-spec.ts'
import type { Paste } from '../../../features/paste/paste.ts'
import { type LinkedReading, parseReading } from '../../../features/share/linked-reading.ts'
import { currentUrl, replaceUrl } from '../../../routing/browser-history.ts'
import { type BytesInUrl, findBytesInUrl } from '../../../routing/bytes-in-url.ts'
import { rootUrl } from '../../../routing/root-url.ts'
import { PASTE_HREF } from '../../../routing/router.ts'
import { warn } from '../../../ui/messages.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'

export const namesConversation = (): boolean => /[?&](?:tab=(?!frames)|finding=)/.test(currentUrl().search)

export function findUrlBytes(): BytesInUrl | undefined {
  const found = findBytesInUrl(currentUrl().hash) ?? findBytesInUrl(currentUrl().search)
  const pair = found && splitPair(found)
  return pair ? { form: 'hex', text: pair.join('\n') } : found
}

/**
 * The hex of the two frames that Share has written. Earlier releases put a space between them. Two texts in base64 without
 * padding would be read as one, with other bytes.
 */
function splitPair({ form, text }: BytesInUrl): string[] | undefined {
  const parts = /^([\w-]{12,})[ \n]([\w-]{8,})$/.exec(text)?.slice(1)
  if (!parts || !form) return undefined
  if (form === 'hex') return parseInt(text.slice(0, 8), 16) * 2 + 8 === parts[0]!.length ? parts : undefined
  const frames = parts.map((part) => base64Decode(part))
  return frames.every((bytes) => bytes !== null) ? frames.map((bytes) => hexEncode(bytes)) : undefined
}

/** Shows the URL's bytes, if it has any, as its query says. */
export function showLink(paste: Paste): void {
  const [link, query] = [findUrlBytes(), new URLSearchParams(currentUrl().search)]
  if (!link) return
  const input = { status: 'reading', text: link.text, linkedForm: link.form, unjudged: 'all' } as const
  paste.restore(input, (frames) => void applyQuery(paste, query, frames))
}

async function applyQuery(paste: Paste, query: URLSearchParams, frames: readonly FoundFrame[]): Promise<void> {
  const opening = frames.slice(0, 2).map((frame, index) => applyReading(paste, frame, parseReading(query, index)))
  const [at, index] = [query.get('at'), Number(query.get('frame') ?? 1) - 1]
  const frame = frames[index]
  if (!frame || (at === null && !query.has('frame'))) return
  paste.select(index)
  await Promise.all(opening)
  const { id, store } = paste.documents.of(frame)
  const { found, selected } = paste.state
  const isStillShown = activePaste.getState().paste === paste && found?.frames[selected] === frame
  if (at && isStillShown && layoutWith(store.getState(), at).row(at) >= 0)
    selectionStore.getState().select(id, at, 'link')
}

/** The mark is stored with the spec, and any choice of the user's replaces both. */
export const isLinkedSpec = (spec: FrameSpec): boolean => 'isLinked' in spec

async function applyReading(
  paste: Paste,
  frame: FoundFrame,
  { spec: stated, formats, open }: LinkedReading,
): Promise<void> {
  const { documents } = paste
  const linked = { ...(completeSpec(stated, frame) ?? (await searchSpec(stated, frame))), isLinked: true }
  const spec = sameSpec(linked, frame.spec) ? frame.spec : linked
  if (spec !== frame.spec || formats.size > 0) {
    const document = documents.of(frame)
    try {
      document.restore({ bytes: frame.bytes, spec, formats: new Map([...document.source().formats, ...formats]) })
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      warn('This link names an unknown format or version, so its bytes are decoded as they were detected.')
    }
    // Only the link's reading may show a secret.
    if (activePaste.getState().paste === paste && documents.secrecyOf(paste.state.found) === 'secret')
      dropStaleLink(paste)
  }
  await Promise.all(open.map((path) => documents.of(frame).open(path)))
}

/** Share states a whole spec. A link that was written by hand can state a part, such as the API. */
function completeSpec(stated: Partial<FrameSpec>, { spec, candidates }: FoundFrame): FrameSpec | undefined {
  const { format, side, apiKey, version } = stated
  const namesMessage = [side, apiKey, version].every((part) => part !== undefined)
  if (format !== undefined && (namesMessage || !isOfMessage({ format }))) return { ...stated, format }
  const fitting = [spec, ...candidates.map((one) => one.spec)].find((one) => sameSpec(one, { ...one, ...stated }))
  if (fitting) return bareSpec(fitting)
  if (!isFramed(spec) || isPart(stated)) return undefined
  const newest = getApi(apiKey ?? -1)?.versions.hi ?? Infinity
  return bareSpec({ ...spec, version: Math.min(spec.version ?? 0, newest), ...stated })
}

/** For bytes that are no message without the link. If it names their version, it holds even where nothing fits. */
async function searchSpec(stated: Partial<FrameSpec>, frame: FoundFrame): Promise<FrameSpec> {
  const spec = await inferSpec(frame.bytes, stated, frame)
  const namesVersion = stated.apiKey !== undefined && stated.version !== undefined
  return bareSpec(
    isOfMessage(spec) || !namesVersion ? spec : { format: 'size+header+body', side: 'response', ...stated },
  )
}

/** Takes a link's bytes out of the URL if the page shows something else, or has found a secret in them. */
function dropStaleLink(paste: Paste): void {
  const link = findUrlBytes()
  const hasSecret = paste.documents.secrecyOf(paste.state.found) === 'secret'
  if (!link || (!paste.history.store.getState().canUndo && link.text === paste.state.text && !hasSecret)) return
  replaceUrl({ pathname: rootUrl.pathname + PASTE_HREF, hash: '', ...(!namesConversation() && { search: '' }) })
}

/** Does that now and after each change. Returns a cleanup function. */
export function dropLinkOnChange(paste: Paste): () => void {
  const { store } = paste.history
  const check = (): void => dropStaleLink(paste)
  check()
  const stops = [store.subscribe(check), paste.store.subscribe((now, before) => now.found === before.found || check())]
  return () => stops.forEach((stop) => stop())
}
