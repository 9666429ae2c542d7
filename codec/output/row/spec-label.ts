/** Names a frame by its spec: `Metadata v12 response`, `Record set`. */
import { apiName } from '../../catalog/api-keys.ts'
import { listFormats } from '../../frame/choose-format.ts'
import { type Format, type FrameSpec, isOfMessage, isPart } from '../../frame/frame-spec.ts'
import { findOwnVersion } from '../../frame/header.ts'

const LAYOUTS: Partial<Record<Format, string>> = {
  'size+header+body': 'Frame',
  'header+body': 'Frame without its size',
  body: 'Body alone',
  recordset: 'Record set',
  'metadata-record-value': 'Metadata record',
  'reading:unrecognised': 'Not recognised',
}

/** Whether a format is a frame or a part of one, and therefore needs API, version and side. */
export const isFramed = ({ format }: Pick<FrameSpec, 'format'>): boolean => format.endsWith('body')

/** The name of a format. */
export function labelOfFormat(format: Format): string {
  const known = LAYOUTS[format]
  if (known !== undefined) return known
  const name = format.slice(format.indexOf(':') + 1)
  return isPart({ format }) ? name : (listFormats().find((one) => one.name === name)?.label ?? name)
}

/** `Metadata v12`, or what else it is. `versions`: the text for several of them. */
export function specTitle(spec: FrameSpec, versions?: string): string {
  if (!isOfMessage(spec)) return labelOfFormat(spec.format)
  const { apiKey, version } = spec
  const name = apiKey === undefined ? 'Unknown API' : apiName(apiKey, version)
  const title = version === undefined ? name : `${name} ${versions ?? `v${String(version)}`}`
  return isPart(spec) ? `${labelOfFormat(spec.format)} of ${title}` : title
}

/** ` (Draft.json)` if a user's file decides the frame; otherwise empty. */
export function ownFileSuffix(spec: Parameters<typeof findOwnVersion>[0]): string {
  const own = findOwnVersion(spec)
  return own ? ` (${own.file})` : ''
}

/** `Metadata v12 response`, `Metadata v0 to v3 response`. */
export const specLabel = (spec: FrameSpec, versions?: string): string =>
  isOfMessage(spec) ? `${specTitle(spec, versions)} ${spec.side ?? 'frame'}${ownFileSuffix(spec)}` : specTitle(spec)
