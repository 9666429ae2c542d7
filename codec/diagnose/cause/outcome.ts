/** What a message is by one of its explanations, in the version that it should have: its values, and the rules that it breaks. */
import { valuesOf } from '../../edit/versions/convert-values.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { Layout } from '../../layout/layout.ts'
import { checkResponse, fieldAt, isReadable, type ResponseMismatch } from '../../rules/response/check-response.ts'
import type { Value } from '../../schema/types.ts'
import type { Explanation } from '../diagnosis.ts'
import { convertFrame, orObstacle } from '../rewrite/convert-frame.ts'
import { withSameSubjects } from '../rewrite/rewrite-request.ts'
import { decodeAsExplained, isOtherLayout } from '../rewrite/with-rewrites.ts'

export interface Outcome {
  readonly mismatches: readonly ResponseMismatch[]
  /** The body. Undefined if the request's version cannot express it. */
  readonly body: Value | undefined
}

/** Undefined if the explanation takes the bytes for something else, or leaves a problem that keeps the rules from running. */
export function findOutcome(explanation: Explanation, bytes: Uint8Array, request: Layout): Outcome | undefined {
  const { fix, rewrite, noRewrite } = explanation
  if (!fix && !isOtherLayout(explanation)) return undefined
  const response = rewrite ? decodePlain(rewrite.bytes, rewrite.spec) : decodeAsExplained(bytes, explanation)
  if (!isReadable(fieldAt(response, 'body'))) return undefined
  if (!noRewrite) return { mismatches: checkResponse(response, request), body: valuesOf(response).body }
  const converted = orObstacle(() => convertFrame(response, noRewrite.version, request))
  return {
    mismatches: checkInOwnVersion(response, request),
    body: 'reason' in converted ? undefined : valuesOf(converted.layout).body,
  }
}

/** Against the request in the response's version. If that cannot express it, only the rules within the response apply. */
function checkInOwnVersion(response: Layout, request: Layout): ResponseMismatch[] {
  const version = response.subject.version!
  const ownRequest = isReadable(fieldAt(request, 'body')) ? withSameSubjects(request, version) : undefined
  const pairing = checkResponse(response, request).filter(({ code }) => code !== 'response-version')
  return [...pairing, ...checkResponse(response, ownRequest).filter(({ kind }) => kind !== 'pairing')]
}

/** The values of a request by one of its explanations, in its stated version. Undefined if that cannot express them. */
export function findStatedBody(explanation: Explanation, bytes: Uint8Array): Value | undefined {
  const { code, fix, rewrite } = explanation
  if (rewrite) return valuesOf(decodePlain(rewrite.bytes, rewrite.spec)).body
  if (!fix || code === 'other-version') return undefined
  const request = decodeAsExplained(bytes, explanation)
  return isReadable(fieldAt(request, 'body')) ? valuesOf(request).body : undefined
}
