/**
 * A long log has words that a reader takes for bytes: a session token, a hash, a list of numbers. Where such a word is all
 * that someone pastes, it is worth a guess. Among thousands of lines it is a stray, and gives no frame or record.
 */
import type { Range } from '../bytes/range.ts'
import { utf8Decode } from '../bytes/utf8.ts'
import { extentOf } from './claims.ts'
import type { InputChunk, InputForm, ParsedInput } from './parsed-input.ts'
import { PROOF, proofOf } from './proof.ts'
import { isLabelledAsBytes, isLabelledAsId } from './prose/not-bytes.ts'
import { isStructured } from './rank-readings.ts'
import { mayBeFrame } from './read-all.ts'
import type { SourceText } from './source-text.ts'
import { repeatsCorrelationId } from './whole-frames.ts'

/** Forms that can have a frame on each line. */
export const LINE_FORMS = /^(?:hex|hex-in-text|base64|base64url|escapes|node-buffer.*|.*-(?:list|literal|string))$/

/** Where more of the lines have such bytes, the log is there to print them. */
const MAX_SHARE_OF_LINES = 0.25
/** Servers limit a header with a token to about this size. */
const MAX_TOKEN_BYTES = 1 << 14
/** A response without its size is known by one of the latest requests. */
const MAX_RECENT_FRAMES = 16
/** Other labels of bytes, such as "got" and "key", also stand before tokens. */
const VALUE_LABEL = /(?:payload|value|body|bytes|frame|hex)\W{1,6}(?:0x)?$/i
const LABEL_LENGTH = 16
/** Padding or a timestamp gives a token one run of zeros. */
const MIN_ZERO_RUNS = 3
const MIN_SHARE_OF_ZEROS = 1 / 8

/** Follows the sections of one log. */
export class Strays {
  #lines = 0
  #strayLines = 0
  readonly #recentFrames: InputChunk[] = []

  takeSection({ lineCount }: SourceText): void {
    this.#lines += lineCount
  }

  /** Where the strays of a reading are, in the order of the text. */
  find(source: SourceText, { form, chunks }: ParsedInput): Range[] {
    const strays = chunks.flatMap((chunk) =>
      this.#isUnlikeFrame(source, chunk, chunk.form ?? form) ? locateWords(source, chunk) : [],
    )
    this.#strayLines += new Set(strays.map(({ start }) => source.lineAt(start))).size
    return this.#strayLines <= Math.max(1, MAX_SHARE_OF_LINES * this.#lines) ? strays : []
  }

  #isUnlikeFrame(source: SourceText, chunk: InputChunk, form: InputForm): boolean {
    if (isStructured(chunk) || !LINE_FORMS.test(form)) return false
    const recent = this.#recentFrames
    const { start } = extentOf(chunk)
    // An id or a histogram can begin with zeros, and then with about its length.
    const isBareList = form === 'decimal-list' && !isLabelledAsBytes(source.text, start) && !hasWord(chunk.bytes)
    const isLikelyNumber = isBareList || isLabelledAsId(source.text, start)
    if (proofOf(chunk.bytes) >= (isLikelyNumber ? PROOF.header : PROOF.zeroHeader)) {
      if (recent.push({ ...chunk, form }) > MAX_RECENT_FRAMES) recent.shift()
      return false
    }
    if (isLikelyNumber) return !recent.some((one) => one.form === form && repeatsCorrelationId(one.bytes, chunk.bytes))
    const isCalledValue = VALUE_LABEL.test(source.text.slice(Math.max(0, start - LABEL_LENGTH), start))
    return !isCalledValue && !hasSmallIntegers(chunk.bytes) && !mayBeFrame(source, chunk, form, recent)
  }
}

/** Such as the name of a topic. Counts seldom spell one. */
const hasWord = (bytes: Uint8Array): boolean => /[a-z]{5}/.test(utf8Decode(bytes))

/** A body or an assignment has no header that would prove it, but its integers leave zeros. Random bytes have few. */
function hasSmallIntegers(bytes: Uint8Array): boolean {
  const zeros = bytes.filter((byte) => byte === 0).length
  const runs = bytes.filter((byte, at) => byte === 0 && bytes[at - 1] !== 0).length
  return runs >= MIN_ZERO_RUNS && zeros >= MIN_SHARE_OF_ZEROS * bytes.length
}

/** A reader joins the hashes of distant lines into one chunk. Adjacent lines, or a very long one, are no token. */
function locateWords(source: SourceText, chunk: InputChunk): Range[] {
  const extent = extentOf(chunk)
  const span = source.lineAt(extent.end) - source.lineAt(extent.start) + 1
  const starts = chunk.lineStarts?.offsets ?? []
  if (chunk.bytes.length > MAX_TOKEN_BYTES * Math.max(1, starts.length)) return []
  if (span === 1) return [extent]
  return 2 * starts.length > span ? [] : starts.map((start) => ({ start, end: source.lineEnd(source.lineAt(start)) }))
}
