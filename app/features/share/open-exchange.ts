/** Opens frames in the editor, where they can be edited beside their partner and shared by a link. */
import {
  decodeAs,
  decodeFrame,
  encodeFrame,
  type FrameSpec,
  getApi,
  hasHeader,
  headerVersionOf,
  isFramed,
  isOnlyTruncated,
  type Layout,
  responseSpec,
  type Side,
  specLabel,
  spliced,
} from '../../../codec/index.ts'
import type { SendAttempt } from '../../document/broker-store.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { sourceOfResponse, type DocumentSource } from '../../document/source.ts'
import { sourceWithNames } from '../../document/topic-names.ts'
import { apiHref, navigate } from '../../routing/router.ts'
import { say } from '../../ui/messages.ts'

/** A frame that the page of an API can show. */
export interface WholeFrame extends DocumentSource {
  readonly spec: FrameSpec & { readonly side: Side; readonly apiKey: number; readonly version: number }
}

/** Whether a frame has its size prefix, a known API and version, and the header version that goes with them. */
export function isWholeFrame(frame: DocumentSource): frame is WholeFrame {
  const { format, side, apiKey, version, headerVersion } = frame.spec
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  if (format !== 'size+header+body' || !side || !api || version === undefined) return false
  if (version < api.versions.lo || version > api.versions.hi) return false
  return headerVersion === undefined || headerVersion === headerVersionOf(api, side, version)
}

const asWhole = (frame: DocumentSource): DocumentSource => ({
  ...frame,
  spec: { ...frame.spec, format: 'size+header+body' },
})

/** Whether a frame has its size and header, or can get them. The size of one that lacks bytes is not known. */
export const isOpenable = (frame: DocumentSource): boolean =>
  isWholeFrame(frame) || (isFramed(frame.spec) && isWholeFrame(asWhole(frame)) && !lacksBytes(frame))

const lacksBytes = ({ bytes, spec, layout }: DocumentSource & { readonly layout?: Layout }): boolean =>
  spec.holes !== undefined || isOnlyTruncated(layout ?? decodeAs(bytes, spec))

/** The frame with the size and the header that it lacks. A new header has the correlation id of `partner`, or 0. */
export function completeFrame(frame: DocumentSource, partner?: DocumentSource): WholeFrame | undefined {
  if (isWholeFrame(frame)) return frame
  const whole = asWhole(frame)
  if (!isOpenable(frame) || !isWholeFrame(whole)) return undefined
  const { lacksSize: _, ...spec } = whole.spec
  const head = hasHeader(frame.spec) ? new Uint8Array(SIZE_BYTES) : encodeHead(spec, readCorrelationId(partner))
  const bytes = spliced(frame.bytes, [{ start: 0, end: 0, bytes: head }])
  new DataView(bytes.buffer, bytes.byteOffset).setInt32(0, bytes.length - SIZE_BYTES)
  return { ...whole, bytes, spec }
}

const SIZE_BYTES = 4

function encodeHead({ side, apiKey, version }: WholeFrame['spec'], correlationId: number): Uint8Array {
  const bytes = encodeFrame({ side, apiKey, version, header: { correlationId }, body: {} })
  const layout = decodeFrame(bytes, { side, apiKey, version })
  return bytes.subarray(0, layout.end(layout.row('header')))
}

function readCorrelationId(frame: DocumentSource | undefined): number {
  const layout = frame && hasHeader(frame.spec) ? decodeAs(frame.bytes, frame.spec) : undefined
  const row = layout?.row('header.correlationId') ?? -1
  return layout && row >= 0 ? Number(layout.value(row)) : 0
}

/**
 * Opens a frame in the editor, with `path` selected, which can be inside the compressed row `batch`. A partner of the
 * same API goes on the other side. A message says what was added, decoded differently or left out.
 */
export function openExchange(
  given: DocumentSource,
  givenPartner?: DocumentSource,
  path?: string,
  batch?: string,
): void {
  const frame = completeFrame(given, givenPartner)
  if (!frame) return
  // In the editor, an empty batch is what would be sent.
  const { hasStandIns: _, ...spec } = frame.spec
  const { side, apiKey } = spec
  const partner = givenPartner && completeFrame(givenPartner, given)
  const fits = partner?.spec.apiKey === apiKey && partner.spec.side !== side
  const sides: Partial<Record<Side, WholeFrame>> = {
    ...(fits && { [partner.spec.side]: partner }),
    [side]: { ...frame, spec },
  }
  const { version } = (sides.request ?? frame).spec
  const response = sides.response && inVersion(sides.response, version)
  const query = [
    `v=${String(version)}`,
    'values=imported',
    side === 'response' && 'side=response',
    path !== undefined && `at=${encodeURIComponent(path)}`,
    batch !== undefined && `open=${encodeURIComponent(side === 'response' ? `response~${batch}` : batch)}`,
  ]
  const href = apiHref(getApi(apiKey)?.name ?? String(apiKey), `?${query.filter(Boolean).join('&')}`)
  navigate(href, { ...sides, ...(response && { response }) })
  const notes = [
    ...[given, fits ? givenPartner : undefined].map((one) => one && describeAddedHead(one)),
    response !== sides.response && `The response is decoded as v${version}, the version of its request.`,
    givenPartner && !fits && `The editor cannot show ${specLabel(givenPartner.spec)} beside it, so that was left out.`,
  ].filter(Boolean)
  if (notes.length > 0) say(notes.join(' '))
}

/** The editor has one version, and decodes a response as a client would. Its bytes stay. */
function inVersion(response: WholeFrame, version: number): WholeFrame {
  const { spec, bytes } = response
  const expected = responseSpec({ apiKey: spec.apiKey, version }, bytes).version
  const isKept = spec.version === version || spec.version === expected
  return isKept ? response : { ...response, spec: { ...spec, version, headerVersion: undefined } }
}

function describeAddedHead({ spec }: DocumentSource): string | undefined {
  if (spec.format === 'size+header+body') return undefined
  return `The ${spec.side!} got ${hasHeader(spec) ? 'a size' : 'a size and a header'}.`
}

/** Opens a frame of a pane in the editor, with the field that is selected in it. */
export function openDocument(document: ByteDocument, partner?: ByteDocument): void {
  const { id, store } = document
  const { selected } = selectionStore.getState()
  const path = selected?.document === id ? selected.path : undefined
  const batch = store.getState().opened.find(({ layout }) => (layout?.row(path ?? '') ?? -1) > 0)
  openExchange(sourceWithNames(document), partner && sourceWithNames(partner), path, batch?.path)
}

/** Shows a request that was sent from another page beside the broker's response. */
export function openSentExchange(request: DocumentSource, attempt: SendAttempt): void {
  const { bytes, spec } = attempt.result?.response ?? {}
  const api = getApi(spec?.apiKey ?? -1)
  if (!bytes || !spec || !api) return
  const version = Math.min(request.spec.version ?? 0, api.versions.hi)
  navigate(apiHref(api.name, `?v=${version}&values=imported&side=response`), {
    request: {
      bytes: attempt.bytes,
      spec: { ...spec, side: 'request', version },
      formats: request.formats,
      unedited: request.unedited,
      typed: request.typed,
      topicNames: request.topicNames,
    },
    response: sourceOfResponse(attempt.bytes, { bytes, spec }),
    attempt,
  })
}
