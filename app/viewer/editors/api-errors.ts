/** What the editors know about each API's errors. It loads on demand, because the help of all APIs is large. */
import { failRequest, type Layout } from '../../../codec/index.ts'

export { apiHelp, failRequest } from '../../../codec/index.ts'

/** The bytes of the response in which a request fails; undefined if there is none. */
export function remakeFailure(request: Layout): Uint8Array | undefined {
  const failed = failRequest(request)
  return typeof failed === 'string' ? undefined : failed.bytes
}
