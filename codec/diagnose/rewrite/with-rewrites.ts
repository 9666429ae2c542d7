/** Adds to the explanation "another version" what only the request can tell: the same values in the right version. */
import { API } from '../../catalog/api-keys.ts'
import { decodeAs, decodePlain } from '../../frame/decode.ts'
import { bareSpec, hasHeader, hasSize } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { secretsIn } from '../../layout/secrets.ts'
import { expectedVersion, fieldAt, isReadable } from '../../rules/response/check-response.ts'
import type { Explanation } from '../diagnosis.ts'
import { fixOf } from '../hypotheses/change-bytes.ts'
import { listChangedFields } from './changed-fields.ts'
import { rewriteResponse } from './rewrite-response.ts'

export const isOtherLayout = ({ code, side, apiKey, fix }: Explanation): boolean =>
  side === 'response' && !fix && (code === 'other-version' || (code === 'error-35-v0' && apiKey !== API.ApiVersions))

/** `misread` is the response, decoded in the version of its request. */
export const withRewrite = (explanation: Explanation, misread: Layout, request: Layout): Explanation =>
  isOtherLayout(explanation) ? { ...explanation, ...rewriteAs(explanation, misread, request) } : explanation

function rewriteAs(
  explanation: Explanation,
  misread: Layout,
  request: Layout,
): Pick<Explanation, 'rewrite' | 'noRewrite'> {
  const ownSpec = { ...bareSpec(explanation), headerVersion: undefined }
  const response = decodePlain(misread.bytes, ownSpec)
  const version = expectedVersion(response, request)
  const isKnown = version !== undefined && request.subject.schema !== undefined && request.subject.readAs === undefined
  if (!isKnown || version === explanation.version || !isReadable(fieldAt(response, 'body'))) return {}
  const result = rewriteResponse(response, request, version)
  if ('reason' in result) return { noRewrite: { ...result, version } }
  const spec = bareSpec({ ...ownSpec, version })
  const firstPart = hasHeader(spec) ? 'header' : 'body'
  const bytes = result.layout.bytes.slice(hasSize(spec) ? 0 : result.layout.start(result.layout.row(firstPart)))
  const secrets = secretsIn(decodeAs(bytes, spec))
  const changes = listChangedFields(response, decodePlain(bytes, spec))
  return { rewrite: { spec, bytes, secrets, fix: fixOf(misread.bytes, bytes, changes), filled: result.filled } }
}
