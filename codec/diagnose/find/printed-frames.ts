/**
 * Turns the keys and values in a tool's output into frames. Their position says what they are, so nothing is guessed.
 */
import { uint16At } from '../../bytes/numbers.ts'
import type { InputChunk } from '../../input/model/parsed-input.ts'
import { listSecretMarks, type PrintedPart } from '../../input/model/printed-record.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { formatNamed, isMarkerKey, markerKeyIn, opened } from '../../frame/nested-formats.ts'
import type { Layout } from '../../layout/layout.ts'
import { worstOf } from '../../layout/problem.ts'
import { hasSecrets } from '../../layout/secrets.ts'
import { recordFormats, topicFormats } from '../../nested/field-formats.ts'
import { RECORD_VALUE } from '../../nested/values/value-rows.ts'
import type { FoundFrame } from './found-frame.ts'

/** Some clients pass on the marker that ends a transaction. Its value is version 0 and the coordinator's epoch. */
const isMarker = (key: Uint8Array | null, value: Uint8Array | null): boolean =>
  key !== null && isMarkerKey(key) && value?.length === 6 && uint16At(value, 0) === 0 && value[2] === 0

/** The topics of Kafka and MirrorMaker have their own formats. */
export function specOfPrinted({ record: { topic, key, value }, part }: PrintedPart): FrameSpec {
  const marker = part === 'key' && key ? markerKeyIn(topic, key) : undefined
  if (marker) return marker
  const formats = isMarker(key, value) ? recordFormats('control') : topicFormats(topic)
  const format =
    part === 'key' ? formats?.key : formats?.value(key ? uint16At(key, isMarker(key, value) ? 2 : 0) : -1, key)
  const bytes = part === 'key' ? key : value
  const isOwn = format && bytes && format.fits(bytes) && formatNamed(format.name)
  return { format: `reading:${isOwn ? format.name : RECORD_VALUE}` }
}

/** `stated` applies to values only. The frame is decoded on first use: a list of records needs only its bytes. */
export function toPrintedFrame({ bytes, printed }: InputChunk, chunk: number, stated?: Partial<FrameSpec>): FoundFrame {
  const own = specOfPrinted(printed!)
  const spec = stated && printed!.part === 'value' ? { ...own, ...stated } : own
  const { masked } = printed!.record
  const marks = masked && listSecretMarks(printed)
  let layout: Layout | undefined
  const open = (): Layout => (layout ??= opened(decodePlain(bytes, spec), marks && new Map(marks)))
  return {
    bytes,
    start: 0,
    chunk,
    spec,
    printed,
    sure: true,
    candidates: [],
    holes: [],
    leftOut: [],
    ...(masked && { marks, isUnvetted: masked.secrecy === 'unvetted' }),
    get layout() {
      return open()
    },
    get worst() {
      return worstOf(open().problems)
    },
    get hasSecrets() {
      return masked !== undefined || hasSecrets(open())
    },
  }
}
