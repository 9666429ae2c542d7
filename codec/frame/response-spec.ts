/** How to read the response to a request. */
import { uint16At } from '../bytes/numbers.ts'
import { API, ERROR } from '../catalog/api-keys.ts'
import type { Layout } from '../layout/layout.ts'
import type { FrameSpec } from './frame-spec.ts'

/** In an ApiVersions response, the error code follows the correlation id. */
const ERROR_CODE_OFFSETS = { 'size+header+body': 8, 'header+body': 4 } as const
type ResponseFormat = keyof typeof ERROR_CODE_OFFSETS

/** Whether a response refuses the version of ApiVersions that it was asked in. */
export const isVersionRefusal = (
  apiKey: number | undefined,
  bytes: Uint8Array,
  format: ResponseFormat = 'size+header+body',
): boolean => apiKey === API.ApiVersions && uint16At(bytes, ERROR_CODE_OFFSETS[format]) === ERROR.UNSUPPORTED_VERSION

/** Whether a refusal is decoded in a later version than v0. */
export function isRefusalInLaterLayout(layout: Layout): boolean {
  const { apiKey, side, version } = layout.subject
  const row = apiKey === API.ApiVersions && side === 'response' && version !== 0 ? layout.row('body.ErrorCode') : -1
  return row >= 0 && layout.value(row) === ERROR.UNSUPPORTED_VERSION
}

/** A refusal has the body of v0 (KIP-511). */
export function responseSpec(
  { apiKey, version }: Pick<FrameSpec, 'apiKey' | 'version'>,
  bytes: Uint8Array,
  format: ResponseFormat = 'size+header+body',
): FrameSpec {
  return { format, side: 'response', apiKey, version: isVersionRefusal(apiKey, bytes, format) ? 0 : version }
}
