/** Decides for one candidate of a long log whether it is a stray. `strays.ts` says what happens to it then. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { extentOf } from '../model/claims.ts'
import { hasSmallIntegers, isText, looksSerialised } from '../proof/looks-random.ts'
import type { InputChunk, InputForm } from '../model/parsed-input.ts'
import { isProven, PROOF, proofOf } from '../proof/proof.ts'
import {
  isLabelledAsBytes,
  isLabelledAsId,
  isLabelledAsToken,
  isLabelledAsValue,
  isReadable,
} from '../proof/not-bytes.ts'
import { isStructured } from '../choose/rank-readings.ts'
import { mayBeFrame } from '../choose/read-all.ts'
import type { SourceText } from '../model/source-text.ts'
import { repeatsCorrelationId } from '../proof/whole-frames.ts'
import { hasTrait, isReadBy } from '../model/input-forms.ts'

/** Fewer bytes in a literal are a number, such as a key. */
export const MIN_TOKEN_BYTES = 9
/** Servers limit a header with a token to about this size. */
const MAX_TOKEN_BYTES = 1 << 14

/** Whether bytes are a word that looks random, without the signs of a frame. `frames` are the latest ones before it. */
export function isStray(
  source: SourceText,
  chunk: InputChunk,
  form: InputForm,
  frames: readonly InputChunk[],
): boolean {
  const { text } = source
  const { bytes } = chunk
  const { start, end } = extentOf(chunk)
  if (isStructured(chunk) || !hasTrait(form, 'line') || bytes.length > MAX_TOKEN_BYTES) return false
  const proof = proofOf(bytes)
  if (proof >= PROOF.header || isLabelledAsValue(text, start)) return false
  if (isReadBy(form, 'base64') && isInJwt(text, start)) return true
  if (isText(bytes) && (form !== 'decimal-list' || isReadable(bytes)))
    return hasTrait(form, 'token') && (isLabelledAsToken(text, start) || mayBeToken(bytes, form, frames))
  // An id or a histogram can begin with zeros, and then with about its length.
  const isBareList = form === 'decimal-list' && !isLabelledAsBytes(text, start) && !hasWord(bytes)
  if (isBareList || isLabelledAsId(text, start))
    return !frames.some((frame) => frame.form === form && repeatsCorrelationId(frame.bytes, bytes))
  // One hash in 65,536 begins like a size. A frame has another small number soon after it.
  const isZeroByChance = bytes[0] === 0 && bytes.subarray(2, MIN_TOKEN_BYTES).every((byte) => byte > 1)
  const isHash = isZeroByChance && proof < PROOF.firstFrame && !isLabelledAsBytes(text, start)
  if (hasSmallIntegers(bytes) || (!isHash && mayBeFrame(source, chunk, form, frames))) return false
  if (bytes.length < MIN_TOKEN_BYTES) return !hasTrait(form, 'literal')
  // Counts and decimal digits are as uneven as serialised data.
  const isNumbers = form === 'decimal-list' ? !hasWord(bytes) : /^\d+$/.test(text.slice(start, end))
  return isNumbers || !looksSerialised(bytes)
}

const JSON_TEXT = /^\s*[{[][^]*[}\]]\s*$/

/**
 * A token can be text too. A short log gives no value for such a word beside frames in another form. Before the first
 * frame, those may still come, so only JSON counts as a value there.
 */
function mayBeToken(bytes: Uint8Array, form: InputForm, frames: readonly InputChunk[]): boolean {
  const proven = frames.filter((frame) => isProven(frame.bytes))
  return proven.length > 0 ? proven.some((frame) => frame.form !== form) : !JSON_TEXT.test(utf8Decode(bytes))
}

/** Such as the name of a topic. Counts seldom spell one. */
const hasWord = (bytes: Uint8Array): boolean => /[a-z]{5}/.test(String.fromCharCode(...bytes))

/** Its header and its claims are JSON, and so begin with `eyJ` (RFC 7519). Only the dots show that they are no value. */
const JWT_HEADER = /eyJ[\w-]+\.[\w-]*\.[\w-]/y
const JWT_CLAIMS = /(?<=eyJ[\w-]{1,4000}\.)eyJ/y

const isInJwt = (text: string, start: number): boolean =>
  [JWT_HEADER, JWT_CLAIMS].some((part) => Object.assign(part, { lastIndex: start }).test(text))
