/** Opens frames in the editor, where they can be edited beside their partner and shared by a link. */
import { getApi, headerVersionOf, type FrameSpec, type Side } from '../../../codec/index.ts'
import type { SendAttempt } from '../../document/broker-store.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { sourceOfResponse, type DocumentSource } from '../../document/source.ts'
import { sourceWithNames } from '../../document/topic-names.ts'
import { apiHref, navigate } from '../../routing/router.ts'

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

/**
 * Opens a frame in the editor, with `path` selected, which can be inside the compressed row `batch`. A partner of the
 * same API and version goes on the other side.
 */
export function openExchange(frame: WholeFrame, partner?: DocumentSource, path?: string, batch?: string): void {
  // In the editor, an empty batch is what would be sent.
  const { hasStandIns: _, ...spec } = frame.spec
  const { side, apiKey, version } = spec
  const fits = partner && isWholeFrame(partner) && fitsBeside(frame, partner)
  const query = [
    `v=${String(version)}`,
    'values=imported',
    side === 'response' && 'side=response',
    path !== undefined && `at=${encodeURIComponent(path)}`,
    batch !== undefined && `open=${encodeURIComponent(side === 'response' ? `response~${batch}` : batch)}`,
  ]
  navigate(apiHref(getApi(apiKey)?.name ?? String(apiKey), `?${query.filter(Boolean).join('&')}`), {
    ...(fits && { [partner.spec.side]: partner }),
    [side]: { ...frame, spec },
  })
}

/** Opens a frame of a pane in the editor, with the field that is selected in it. */
export function openDocument(document: ByteDocument, partner?: ByteDocument): void {
  const { id, store } = document
  const frame = sourceWithNames(document)
  const { selected } = selectionStore.getState()
  const path = selected?.document === id ? selected.path : undefined
  const batch = store.getState().opened.find(({ layout }) => (layout?.row(path ?? '') ?? -1) > 0)
  if (isWholeFrame(frame)) openExchange(frame, partner?.store.getState(), path, batch?.path)
}

/** Whether two frames can be on one page. */
const fitsBeside = (frame: WholeFrame, partner: WholeFrame): boolean =>
  partner.spec.apiKey === frame.spec.apiKey &&
  partner.spec.version === frame.spec.version &&
  partner.spec.side !== frame.spec.side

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
      topicNames: request.topicNames,
    },
    response: sourceOfResponse(attempt.bytes, { bytes, spec }),
    attempt,
  })
}
