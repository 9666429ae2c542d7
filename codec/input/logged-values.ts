/** Keys and values that a program logs as literals. They have no proof, so their label or their text must speak for them. */
import { extentOf } from './claims.ts'
import { isText } from './looks-random.ts'
import type { InputChunk, InputForm } from './parsed-input.ts'
import { isLabelledAsValue } from './prose/not-bytes.ts'
import type { SourceText } from './source-text.ts'

/** Forms that only bytes have, whereas hex, base64 and lists also hold ids and counts. */
export const LITERAL_FORMS = /^(?:escapes|node-buffer.*|.*-(?:literal|string))$/

/** Where such a value may begin: at a literal, or at its label. */
export const LIKE_VALUE =
  /\bb["']|<Buffer |"Buffer"|\[\]byte\{|(?:[pP]ayload|[vV]alue|[bB]ody)["']?(?: ?[:=] ?| )["']?(?:\w*[[(]|[\w+/]{12})/

export function isPlainlyValue({ text }: SourceText, chunk: InputChunk, form: InputForm): boolean {
  return isLabelledAsValue(text, extentOf(chunk).start) || (LITERAL_FORMS.test(form) && isText(chunk.bytes))
}

/** Source code and prose have such literals too, so beside other bytes they count only behind the prefix of a log. */
export function isLoggedValue(source: SourceText, chunk: InputChunk, form: InputForm): boolean {
  const stamp = source.wrapping?.originAt(extentOf(chunk).start).stamp ?? ''
  return /\d:\d\d:\d\d/.test(stamp) && isPlainlyValue(source, chunk, form)
}
