/** `FrameSpec`: plain data that says how to decode bytes (format, side, API and version). */
import { getApi } from '../catalog/apis.ts'
import { headerVersionOf } from './header.ts'
import type { Side } from './header.ts'

/**
 * How bytes are read. `value:<schema>` is a structure after its int16 version, as in `__consumer_offsets`;
 * `reading:<name>` is one of listFormats; `part:Topics.Partitions` is whole elements of that array of the message.
 */
export type Format =
  | 'size+header+body'
  | 'header+body'
  | 'body'
  | 'recordset'
  | 'metadata-record-value'
  | `value:${string}`
  | `reading:${string}`
  | `part:${string}`

/** How to read bytes. Records and values need only `format`. */
export interface FrameSpec {
  readonly format: Format
  readonly side?: Side
  readonly apiKey?: number
  readonly version?: number
  /** The header version, if it differs from the usual one of this API and version: request 0 to 3, response 0 or 1. */
  readonly headerVersion?: number
  /** Width of the size in bytes, if it was written as something other than an int32. 8 also if it was written twice. */
  readonly sizeWidth?: number
  /** Whether `header+body` was recognised, not chosen, so that the missing size is likely a mistake. */
  readonly lacksSize?: true
  /**
   * Whether the frame's empty batches stand in for records that a log omits.
   * @internal
   */
  readonly hasStandIns?: true
  /**
   * Gaps in the frame's bytes. With `length`, a field's content is missing after its length prefix; without it, the
   * whole field.
   */
  readonly holes?: readonly { readonly at: number; readonly length?: number }[]
  /**
   * Set if the bytes end at a gap of the input, with its length if that is known.
   * @internal
   */
  readonly gap?: { readonly length?: number }
  /**
   * For bytes that are not recognised: whether the input omits the start of their frame.
   * @internal
   */
  readonly lacksStart?: true
}

/** The format of bytes that are not recognised. */
export const UNRECOGNISED_FORMAT = 'reading:unrecognised'

/** Whether two specs read bytes in the same way. */
export const sameSpec = (a: Partial<FrameSpec>, b: Partial<FrameSpec>): boolean =>
  (['format', 'side', 'apiKey', 'version', 'headerVersion', 'sizeWidth'] as const).every((key) => a[key] === b[key])

/** Only the spec, out of an object with more properties. */
export function bareSpec({ format, side, apiKey, version, headerVersion, sizeWidth }: FrameSpec): FrameSpec {
  return {
    format,
    ...(side !== undefined && { side }),
    ...(apiKey !== undefined && { apiKey }),
    ...(version !== undefined && { version }),
    ...(headerVersion !== undefined && { headerVersion }),
    ...(sizeWidth !== undefined && { sizeWidth }),
  }
}

/** Whether the format has parts of a frame. */
export const isFrame = ({ format }: FrameSpec): boolean => format.endsWith('body')
/** Whether the bytes are elements of one array of a message. */
export const isPart = ({ format }: Partial<FrameSpec>): boolean => format?.startsWith('part:') === true
/** Whether the format needs a side, an API and a version. */
export const isOfMessage = (spec: FrameSpec): boolean => isFrame(spec) || isPart(spec)
export const hasSize = ({ format }: FrameSpec): boolean => format === 'size+header+body'
export const hasHeader = ({ format }: FrameSpec): boolean => format.endsWith('header+body')

/** The offset of the header, or of the first part without a header. */
export const headerStart = (spec: FrameSpec): number => (hasSize(spec) ? (spec.sizeWidth ?? 4) : 0)

/** The usual header version of an API at a version; 0 if the API is not known. */
export function usualHeaderVersion({ side = 'request', apiKey, version = 0 }: FrameSpec): number {
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  return api ? headerVersionOf(api, side, Math.min(Math.max(version, api.versions.lo), api.versions.hi)) : 0
}
