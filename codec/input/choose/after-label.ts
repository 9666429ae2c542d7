/**
 * Plain bytes stay exact behind a label too. The readers of bytes among words pick runs line by line, and can lose a short
 * first or last row:
 *
 *     <- 00 00 00 0a            payload: AAAAHAAAAAgAAAAAAABg
 *     00 00 00 07 00 00         EHVua25vd24gZg==
 */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { textHasSecrets } from '../../nested/secrets/text-secrets.ts'
import { applyTextChanges, readChanged } from '../model/changed-text.ts'
import { extentOf } from '../model/claims.ts'
import { directionOf } from '../proof/sides.ts'
import { isInputProblem } from '../model/parsed-input.ts'
import { isProven, PROOF, proofOf } from '../proof/proof.ts'
import { isWhollyProven, MAX_MIXED_LENGTH } from './rank-readings.ts'
import { endOfHex, isSpace, skipSpace, type SourceText, trimEnd } from '../model/source-text.ts'
import { bytesOf, hasOwnStructure, isBetterThanPlain, type Parsed, readPlain } from './plain-first.ts'

/** What the readers found, or all that follows a label if that is plain, begins like a frame, and is no worse. */
export function preferPlainAfterLabel(source: SourceText, found: Parsed): Parsed {
  const other = isInputProblem(found) ? undefined : found
  if (source.text.length > MAX_MIXED_LENGTH || (other && (hasOwnStructure(other) || isWhollyProven(other))))
    return found
  for (const start of findLabelEnds(source)) {
    const startsInLabel = other?.chunks.some((chunk) => extentOf(chunk).start < start) === true
    // The reader of lists takes a label's last number for a byte, as in `Kafka 3.6.1`. Only proof refutes that.
    if (startsInLabel && other.form !== 'hex-list') continue
    const [first] = other?.chunks ?? []
    const isLabelFrame = first && extentOf(first).end <= start && proofOf(first.bytes) > PROOF.none
    if (isLabelFrame) continue
    if (first && isEndOfLabel(source.text.slice(start, extentOf(first).start))) continue
    const removed = [{ start: 0, end: start, by: '' }]
    const plain = readChanged(source, { ...applyTextChanges(source.text, removed), removed }, readPlain)
    if (!plain) continue
    const bytes = bytesOf(plain)
    if (startsInLabel && !isProven(bytes)) continue
    // Where the readers saw no bytes, a small number is rather an id.
    if (proofOf(bytes) < (other ? PROOF.smallNumber : PROOF.nearSize)) continue
    if (other && isBetterThanPlain(source, other, bytes)) return found
    if (other && plain.form !== 'hex' && LINE_AFTER_PADDING.test(source.text.slice(start))) return found
    const mayEndInText = plain.form === 'hex' || WORD_AS_LAST_LINE.test(source.text)
    if (other && mayEndInText && addsUnprovenEnd(bytesOf(other), bytes)) return found
    if (textHasSecrets(source.text)) return found
    const direction = directionOf(bytes, source.text.slice(0, start))
    const chunk = {
      ...plain.chunks[0]!,
      ...(direction !== undefined && { direction }),
      ...(!isProven(bytes) && { isGuess: true as const }),
    }
    return { ...plain, form: plain.form === 'hex' ? 'hex-in-text' : plain.form, chunks: [chunk], alternatives: [] }
  }
  return found
}

/** Too short for a row, as in `port 9092`. With the zeros after it, any such number looks like a little-endian size. */
const isEndOfLabel = (skipped: string): boolean => /^(?!00)\w{1,7}$/.test(skipped.replace(/\s/g, ''))

const LINE_AFTER_PADDING = /=\s+\w+\s*$/
const WORD_AS_LAST_LINE = /\n[ \t]*(?:[A-Z]?[a-z]+|[B-Z]+|\d+)\s*$/

/** A last line that can be text counts only if it makes the bytes more of a frame. */
const addsUnprovenEnd = (found: Uint8Array, plain: Uint8Array): boolean =>
  sameBytes(found, plain.subarray(0, found.length)) && proofOf(plain) <= proofOf(found)

/** Where plain bytes can begin: at the words of hex that end the first line, at its last word, or on the next line. */
function findLabelEnds(source: SourceText): number[] {
  const { text } = source
  const first = skipSpace(text, 0, text.length)
  const lineEnd = trimEnd(text, first, source.lineEnd(source.lineAt(first)))
  const startOfWord = (end: number): number => {
    while (end > first && !isSpace(text.charCodeAt(end - 1))) end--
    return end
  }
  let hexStart = lineEnd
  for (
    let end = lineEnd;
    end > first && endOfHex(text, startOfWord(end), end) === end;
    end = trimEnd(text, first, hexStart)
  )
    hexStart = startOfWord(end)
  const starts = [hexStart, startOfWord(lineEnd), lineEnd].filter((start) => start > first)
  return hexStart === first ? [] : [...new Set(starts)].sort((a, b) => a - b)
}
