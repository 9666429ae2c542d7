/** The encodings in which a length or a count may have been written, rightly or by mistake. */
import { unzigzag32, uvarintAt, varintEnd } from './varint.ts'

/** A length as one of these forms reads it, and the offset after it. */
export interface WrittenNumber {
  readonly value: number
  readonly end: number
}

export type LengthForm = 'int16' | 'int32' | 'int64' | 'int16le' | 'int32le' | 'uvarint' | 'varint'

/** The forms of lengths. One byte is an unsigned varint too. */
export const LENGTH_FORMS: readonly LengthForm[] = ['int16', 'int32', 'int16le', 'int32le', 'uvarint', 'varint']

const WIDTHS: Partial<Record<LengthForm, number>> = { int16: 2, int32: 4, int64: 8, int16le: 2, int32le: 4 }

/** The number at `at`; undefined where the bytes before `end` do not hold one. */
export function writtenAt(
  bytes: Uint8Array,
  at: number,
  form: LengthForm,
  end = bytes.length,
): WrittenNumber | undefined {
  const width = WIDTHS[form]
  if (width === undefined) {
    const next = varintEnd(bytes, at, end, 5)
    if (next < 0) return undefined
    const raw = uvarintAt(bytes, at)
    return { value: form === 'varint' ? unzigzag32(raw) : raw, end: next }
  }
  if (at + width > end) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset + at, width)
  const little = form.endsWith('le')
  const value =
    width === 8 ? Number(view.getBigInt64(0)) : width === 2 ? view.getInt16(0, little) : view.getInt32(0, little)
  return { value, end: at + width }
}

/** How a sentence names a form. */
export const describeLengthForm = (form: LengthForm, { value }: WrittenNumber): string =>
  form === 'uvarint' && value < 0x80 ? 'one byte' : FORM_NAMES[form]

const FORM_NAMES: Readonly<Record<LengthForm, string>> = {
  int16: 'an int16',
  int32: 'an int32',
  int64: 'an int64',
  int16le: 'a little-endian int16',
  int32le: 'a little-endian int32',
  uvarint: 'an unsigned varint',
  varint: 'a zigzag varint',
}
