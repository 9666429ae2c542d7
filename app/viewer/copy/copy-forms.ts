/** The forms in which a frame and its parts can be copied. */
import {
  bytesToText,
  fieldLines,
  hexEncode,
  isFramed,
  layoutToText,
  markdownTable,
  noteTruncation,
  rowToKafkaJson,
  specTitle,
  visibleJson,
  type ByteForm,
  type FrameSpec,
  type Layout,
  type Problem,
} from '../../../codec/index.ts'
import type { SelectedPart } from './frame-part.ts'
import type { OfferedPart } from './list-parts.ts'

export type CopyForm = ByteForm | 'fields' | 'text' | 'json' | 'markdown'

/** Formats a part of a frame for the clipboard; `constant` names it in code. Throws an error for the user if the part has no such form. */
export function copyOf(form: CopyForm, layout: Layout, part: SelectedPart, spec: FrameSpec, constant: string): string {
  const bytes = layout.bytes.subarray(part.start, part.end)
  const joinLines = (lines: Iterable<string>): string => {
    const note = noteTruncation(layout, part)
    return [...(note === undefined ? [] : [note, '']), ...lines].join('\n')
  }
  switch (form) {
    case 'fields':
      return joinLines(fieldLines(layout, { range: part, showSecrets: true }))
    case 'markdown':
      return joinLines(markdownTable(layout, { range: part, showSecrets: true }))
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

/** The Kafka JSON of a row; undefined if some of it could not be decoded, such as a string that is not UTF-8. */
function jsonOf(layout: Layout, row: number): unknown {
  const isLossy = ({ code, start }: Problem): boolean =>
    code === 'bad-utf8' && start >= layout.start(row) && start < layout.end(row)
  try {
    return row < 0 || layout.problems.some(isLossy) ? undefined : rowToKafkaJson(layout, row)
  } catch {
    return undefined
  }
}
