/** The error response to an API's example request. */
import { type ApiInfo, decodeFrame, exampleFrame, failRequest } from '../index.ts'
import type { FailedResponse } from '../rules/response/fail-request.ts'

export function failedExample(api: ApiInfo, version: number): FailedResponse {
  const failed = failRequest(decodeFrame(exampleFrame(api, 'request', version), { side: 'request' }))
  if (typeof failed === 'string') throw new Error(`${api.name} v${version}: ${failed}`)
  return failed
}