/** Keys and values that a program logs as literals. They have no proof, so their label or their text must speak for them. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { extentOf } from '../model/claims.ts'
import type { Reading } from '../model/form-reader.ts'
import { isText } from './looks-random.ts'
import type { InputChunk, InputForm } from '../model/parsed-input.ts'
import { resemblesFrame } from './proof.ts'
import { isLabelledAsBytes, isLabelledAsData, isLabelledAsValue } from './not-bytes.ts'
import type { SourceText } from '../model/source-text.ts'
import { hasTrait } from '../model/input-forms.ts'

/** Where such a value may begin: at a literal, or at its label. */
export const LIKE_VALUE =
  /\bb["']|<Buffer |"Buffer"|\[\]byte\{|(?:[pP]ayload|[vV]alue|[bB]ody)["']?(?: ?[:=] ?| )["']?(?:\w*[[(]|[\w+/]{12})/

export function isPlainlyValue({ text }: SourceText, chunk: InputChunk, form: InputForm): boolean {
  return isLabelledAsValue(text, extentOf(chunk).start) || (hasTrait(form, 'literal') && isText(chunk.bytes))
}

const isBehindTime = ({ wrapping }: SourceText, chunk: InputChunk): boolean =>
  /\d:\d\d:\d\d/.test(wrapping?.originAt(extentOf(chunk).start).stamp ?? '')

/** Python prints the names of users, groups and files as bytes. */
const QUOTED_NAME = /^[\w.:@/-]*\w$/

function isUnlabelledName({ text }: SourceText, chunk: InputChunk, form: InputForm): boolean {
  const { start } = extentOf(chunk)
  if (form !== 'quoted-string' || !QUOTED_NAME.test(utf8Decode(chunk.bytes))) return false
  return !isLabelledAsValue(text, start) && !isLabelledAsBytes(text, start)
}

/** Source code and prose have such literals too, so beside other bytes they count only behind the prefix of a log. */
export const isLoggedValue = (source: SourceText, chunk: InputChunk, form: InputForm): boolean =>
  isBehindTime(source, chunk) && isPlainlyValue(source, chunk, form) && !isUnlabelledName(source, chunk, form)

/** Marks the logged literals that are an application's data, so that none is taken for the reply to a request above. */
export function markLoggedData(source: SourceText, reading: Reading): Reading {
  const isData = (chunk: InputChunk): boolean => {
    const { bytes, form = reading.form } = chunk
    // A size or a correlation id begins with a zero byte, unless it is little-endian.
    if (bytes[0] === 0 || !hasTrait(form, 'literal') || !isBehindTime(source, chunk)) return false
    return isText(bytes) || (isLabelledAsData(source.text, extentOf(chunk).start) && !resemblesFrame(bytes))
  }
  if (!source.wrapping) return reading
  return { ...reading, chunks: reading.chunks.map((chunk) => (isData(chunk) ? { ...chunk, isData: true } : chunk)) }
}
