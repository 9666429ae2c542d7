/** The forms in which a frame and its parts can be copied. */
import {
  base64UrlEncode,
  bytesToText,
  fieldLines,
  getApi,
  hexEncode,
  isFramed,
  layoutToText,
  markdownTable,
  rowToKafkaJson,
  specTitle,
  visibleJson,
  type ByteForm,
  type FrameSpec,
  type Layout,
} from '../../../codec/index.ts'
import type { SelectedPart } from './frame-part.ts'
import type { OfferedPart } from './list-parts.ts'

export type CopyForm = ByteForm | 'fields' | 'text' | 'json' | 'markdown'

/** Formats a part of a frame for the clipboard; `constant` names it in code. Throws an error for the user if the part has no such form. */
export function copyOf(form: CopyForm, layout: Layout, part: SelectedPart, spec: FrameSpec, constant: string): string {
  const bytes = layout.bytes.subarray(part.start, part.end)
  switch (form) {
    case 'fields':
      return [...fieldLines(layout, { range: part, showSecrets: true })].join('\n')
    case 'markdown':
      return [...markdownTable(layout, { range: part, showSecrets: true })].join('\n')
    case 'text':
      return layoutToText(layout, undefined, rowOf(part, 'a text tree'))
    case 'json': {
      const row = rowOf(part, 'Kafka JSON')
      const json = jsonOf(layout, row === 0 ? layout.row('body') : row)
      if (json === undefined)
        throw new Error(
          row === 0 && !layout.origin
            ? `The ${spec.side ?? 'frame'} does not decode to its end, so it has no Kafka JSON. Its text tree can be copied.`
            : 'This is not a whole field of a message, so it has no Kafka JSON. Its text tree can be copied.',
        )
      return visibleJson(json, 2)
    }
    case 'hex':
      return hexEncode(bytes, ' ')
    default:
      return bytesToText(bytes, form, constant)
  }
}

/** The name of a part in source code. Decode recognises a frame, a body, a record or a nested structure by it. */
export function nameConstant({ kind, layout, part, state: { spec } }: OfferedPart): string {
  if (kind === 'record' || kind === 'decompressed') return kind
  if (kind === 'nested') return layout.shape(part!.row).format ?? part!.name
  if (kind !== 'frame' && kind !== 'body') return part?.name || kind
  if (!isFramed(spec) || spec.apiKey === undefined) return layout.subject.format ?? specTitle(spec)
  const version = spec.version === undefined ? '' : `v${spec.version}`
  const isBody = kind === 'body' || spec.format === 'body'
  return [specTitle({ ...spec, version: undefined }), spec.side, version, isBody ? 'body' : ''].join(' ')
}

function rowOf({ row }: SelectedPart, what: string): number {
  if (row < 0) throw new Error(`Selected bytes have no ${what.replace(/^a /, '')}: select a field.`)
  return row
}

/** The Kafka JSON of a row; undefined if some of it could not be decoded. */
function jsonOf(layout: Layout, row: number): unknown {
  const isWhole = !layout.problems.some(
    ({ start }) => row >= 0 && start >= layout.start(row) && start <= layout.end(row),
  )
  try {
    return row < 0 || !isWhole ? undefined : rowToKafkaJson(layout, row)
  } catch {
    return undefined
  }
}

/** The URL of the paste page with these frames. Its format is simple, so that any program can build one. */
export function bytesHref(...frames: readonly Uint8Array[]): string {
  const isLong = frames.reduce((sum, { length }) => sum + length, 0) > 1000
  const texts = frames.map((bytes) => (isLong ? base64UrlEncode(bytes) : hexEncode(bytes)))
  return new URL(`./?paste#${isLong ? 'base64' : 'hex'}=${texts.join('%0A')}`, document.baseURI).href
}

/** The file name for a download, such as `Produce-v9-request.bin`. */
export function fileNameOf({ apiKey, version, side }: FrameSpec, part: string): string {
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  const parts = api ? [api.name, version !== undefined && `v${String(version)}`, side, part] : ['kafka', 'bytes', part]
  return `${parts
    .filter(Boolean)
    .join('-')
    .replace(/[^\w.-]+/g, '-')
    .replace(/-+$/, '')}.bin`
}
