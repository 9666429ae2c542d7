/** Adds to the explanation "another version" the same values in the right version, or why there are none. */
import { composeSplices, spliced } from '../../bytes/byte-arrays.ts'
import { getApi } from '../../catalog/apis.ts'
import { decodeAs, decodePlain } from '../../frame/decode.ts'
import { bareSpec, type FrameSpec, hasHeader, hasSize } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { secretsIn } from '../../layout/secrets.ts'
import { expectedVersion, fieldAt, isReadable } from '../../rules/response/check-response.ts'
import type { Explanation, Rewrite } from '../diagnosis.ts'
import { fixOf, isEffective } from '../hypotheses/change-bytes.ts'
import { listChangedFields } from './changed-fields.ts'
import type { Converted } from './convert-frame.ts'
import { rewriteRequest } from './rewrite-request.ts'
import { rewriteResponse } from './rewrite-response.ts'

/** Whether the unchanged bytes are a response in another version. */
export const isOtherLayout = ({ code, side, fix }: Explanation): boolean =>
  side === 'response' && !fix && (code === 'other-version' || code === 'error-35-v0')

/** The bytes as an explanation reads them, after its fix if it has one. */
export function decodeAsExplained(bytes: Uint8Array, explanation: Explanation): Layout {
  const { fix, fixedSpec = explanation } = explanation
  if (!fix) return decodePlain(bytes, bareSpec(explanation))
  return decodePlain(spliced(bytes, fix.changes), { ...bareSpec(fixedSpec), headerVersion: undefined })
}

/** `misread` is the frame, decoded in the version that it should have. `request` is that of a response. */
export function withRewrite(explanation: Explanation, misread: Layout, request: Layout | undefined): Explanation {
  const isOtherBody = explanation.code === 'other-version' && explanation.side === 'request' && hasHeader(explanation)
  if (!(request ? isOtherLayout(explanation) : isOtherBody)) return explanation
  const own = decodeAsExplained(misread.bytes, explanation)
  const version = request ? findRequestedVersion(own, request) : findStatedVersion(misread)
  if (version === undefined || version === explanation.version || !isReadable(fieldAt(own, 'body'))) return explanation
  const result = request ? rewriteResponse(own, request, version) : rewriteRequest(own, version)
  if ('reason' in result) return { ...explanation, noRewrite: { ...result, version } }
  const spec = bareSpec({ ...explanation, version, headerVersion: undefined })
  return { ...explanation, rewrite: toRewrite(result, spec, own, misread.bytes, explanation) }
}

/** Undefined if the catalog lacks that version. */
function findRequestedVersion(response: Layout, request: Layout): number | undefined {
  const { schema, readAs } = request.subject
  return schema !== undefined && readAs === undefined ? expectedVersion(response, request) : undefined
}

/** The version in a request's header; undefined if its API lacks it. */
function findStatedVersion(request: Layout): number | undefined {
  const stated = fieldAt(request, 'header.apiVersion').number
  const versions = getApi(fieldAt(request, 'header.apiKey').number)?.versions
  return versions && versions.lo <= stated && stated <= versions.hi ? stated : undefined
}

/** `own` is the frame in the version that it fits, after the explanation's fix. */
function toRewrite(
  { layout, ...changed }: Converted,
  spec: FrameSpec,
  own: Layout,
  given: Uint8Array,
  { fix }: Explanation,
): Rewrite {
  const bytes = layout.bytes.slice(hasSize(spec) ? 0 : layout.start(layout.row(hasHeader(spec) ? 'header' : 'body')))
  const changes = composeSplices(fix?.changes ?? [], listChangedFields(own, decodePlain(bytes, spec)), bytes)
    // The header gets its stated version back.
    .filter((change) => isEffective(given, change))
  return { spec, bytes, secrets: secretsIn(decodeAs(bytes, spec)), fix: fixOf(given, bytes, changes), ...changed }
}
