/**
 * A text of nothing but whole bytes in hex, or nothing but base64, gives all its bytes in the order written. Broken frames
 * have no proof, so the readers' order would decide for them. Here, any other reading must have evidence.
 */
import { concat, sameBytes } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import { LONE_RECORD } from '../../nested/lone-record.ts'
import { extentOf } from '../model/claims.ts'
import { hasDumpShape } from '../dumps/dump-shape.ts'
import type { Reading } from '../model/form-reader.ts'
import { type InputForm, type InputProblem, isInputProblem, type ParsedInput } from '../model/parsed-input.ts'
import { MAX_SMALL_NUMBER, PROOF, type Proof, proofOf } from '../proof/proof.ts'
import { isStructured } from './rank-readings.ts'
import { alternativesTo } from './read-bytes.ts'
import { skipSpace, type SourceText } from '../model/source-text.ts'
import { beginWithRequest, hasRequestHeader, sizesOf } from '../proof/whole-frames.ts'
import { readPlainBase64 } from '../plain/base64.ts'
import { areUniform, findHexGroups, widthOf } from '../model/hex-groups.ts'
import { readPlainHex } from '../plain/plain-hex.ts'
import { isReadBy } from '../model/input-forms.ts'

export type Parsed = ParsedInput | InputProblem

/** What the readers found, or the plain bytes of the text if they differ and nothing supports the other reading. */
export function preferPlain(source: SourceText, found: Parsed, form?: InputForm): Parsed {
  const other = isInputProblem(found) ? undefined : found
  if (other && hasOwnStructure(other)) return found
  // The usual paste is not read twice.
  if (other?.form === 'hex' && other.skipped.length === 0 && source.text.startsWith('0')) return found
  const plain = readPlain(source, form)
  if (!plain || (other && isBetterThanPlain(source, other, bytesOf(plain), form))) return found
  return { ...plain, alternatives: alternativesTo(source, plain) }
}

/** Packets, streams and records, and a lone number that is known as a false size. */
export const hasOwnStructure = ({ understood, capture, documents, chunks }: Reading): boolean =>
  (understood ?? capture ?? documents) !== undefined || chunks.some(isStructured)

export const bytesOf = ({ chunks }: Reading): Uint8Array =>
  chunks.length === 1 ? chunks[0]!.bytes : concat(chunks.map(({ bytes }) => bytes))

/** All bytes of a text in one chunk; undefined if it is not plain, or another form is chosen. */
export function readPlain(source: SourceText, form?: InputForm): Reading | undefined {
  if (isReadBy(form, 'base64')) return readPlainBase64(source, form)
  if (form !== undefined && form !== 'hex') return undefined
  const read = isWholeHex(source) ? readPlainHex(source, 'hex') : undefined
  const hex = read && !('problem' in read) ? read : undefined
  if (form === 'hex') return hex
  const base64 = readPlainBase64(source)
  if (!base64) return hex
  const mayBeHex = hex !== undefined || mayBeHexWithMore(source)
  return !mayBeHex || isRatherBase64(source, base64, hex) ? base64 : hex
}

/** Hex with a typing error or a comment. Base64 can have `//` after its first digits too. */
function mayBeHexWithMore(source: SourceText): boolean {
  const read = readPlainHex(source)
  return read !== undefined && ('problem' in read || bytesOf(read).length >= 4)
}

/** Fewer digits can be a pattern such as AAAABBBB. */
const MIN_ZEROS_LENGTH = 12

/** For base64 that is hex too, or hex with a typing error. Frames and bodies begin with zeros, and none with `aa aa`. */
function isRatherBase64({ text }: SourceText, base64: Reading, hex: Reading | undefined): boolean {
  const hexProof = hex ? proofOf(bytesOf(hex)) : PROOF.none
  if (proofOf(bytesOf(base64)) > Math.max(hexProof, PROOF.firstFrame)) return true
  const start = skipSpace(text, 0, text.length)
  const head = text.slice(start, start + 80).trimEnd()
  if (head !== head.toUpperCase()) return head.startsWith('AA') || (!hex && head.includes('AAAAAA'))
  if (!hex) return head.startsWith('AA') && head.includes('AAA')
  // Mostly zeros, but no mere filling with `aa`.
  const zeroCount = Array.from(head).filter((digit) => digit === 'A').length
  return (
    head.startsWith('AAA') && head.length >= MIN_ZEROS_LENGTH && 2 * zeroCount > head.length && zeroCount < head.length
  )
}

/** Only a line that was wrapped at some width can end inside a byte. */
const MIN_WRAP_WIDTH = 16

function isWholeHex(source: SourceText): boolean {
  let isInsideByte = false
  for (let line = 0; line < source.lineCount; line++) {
    const groups = findHexGroups(source, line)
    if (!groups) return false
    for (const [i, group] of groups.entries()) {
      if (isInsideByte && i > 0) return false
      if (widthOf(group) % 2 === 1) isInsideByte = !isInsideByte
    }
    if (isInsideByte && source.lineEnd(line) - source.lineStart(line) < MIN_WRAP_WIDTH) return false
  }
  return !isInsideByte
}

/** Whether another reading has evidence that the plain bytes lack, or has just these bytes and knows more about them. */
export function isBetterThanPlain(source: SourceText, other: Reading, plain: Uint8Array, form?: InputForm): boolean {
  if (sameBytes(bytesOf(other), plain)) return true
  const [first] = other.chunks
  // Its length and three zeros look like a line number and a size.
  if (!first || LONE_RECORD.fits(plain)) return false
  const isDump = other.chunks.some(
    (chunk) => isReadBy(chunk.form ?? other.form, 'dump') && hasDumpShape(source, extentOf(chunk)),
  )
  // The prefix 0b is hex too.
  if (isDump || other.form === '0x-list') return true
  // The readers of lists, of hex among words and of comments pick their runs. Without some from the middle, a size can fit by chance.
  const dropsComment = other.skipped.some(({ why }) => why === 'comment')
  const isPicked = other.form === 'hex-in-text' || isReadBy(other.form, 'list') || dropsComment
  if (isPicked && !hexEncode(plain, ' ').includes(hexEncode(first.bytes, ' '))) return false
  const [proof, ownProof] = [proofOf(first.bytes), proofOf(plain)]
  if (proof <= ownProof || proof < minProof(source, other, form)) return false
  if (ownProof === PROOF.mistakenSize && other.form === 'hex') return proof === PROOF.proven
  // Hex is hardly ever in groups that are octal words too, so their right size outweighs a header.
  if (other.form === 'od-octal-words' && proof === PROOF.proven) return true
  // Without padding, the lines of several messages look like one block.
  if (isReadBy(other.form, 'base64') && proof === PROOF.proven) return true
  if (ownProof === PROOF.header) return hasRequestHeader(first.bytes, 4)
  const mayBeSwapped = isReadBy(other.form, 'dump') && !beginWithRequest(first.bytes)
  return !mayBeSwapped || !hasLittleEndianSize(source, plain)
}

/**
 * Swapping the bytes of each word, as for `od -An -t x4`, mends a little-endian size too. But then a small correlation id
 * would be huge, and od begins each row with a space.
 */
function hasLittleEndianSize({ text }: SourceText, plain: Uint8Array): boolean {
  const hasSmallId = int32At(plain, 4) >= 0 && int32At(plain, 4) <= MAX_SMALL_NUMBER
  const isIndented = text.startsWith(' ') || text.trimEnd().includes('\n ')
  return sizesOf(plain).includes(plain.length - 4) && hasSmallId && !isIndented
}

/** A correlation id and an error code. */
const MIN_COLUMN_DIGITS = 12

/** The user's choice yields only to strong evidence. Numbers before one long word look like columns, and need little. */
function minProof(source: SourceText, { form, chunks }: Reading, chosen: InputForm | undefined): Proof {
  const { start } = extentOf(chunks[0]!)
  const groups = findHexGroups(source, source.lineAt(start)) ?? []
  // Groups that have letters, and the width of all others, are no column of numbers.
  const before = source.text.slice(groups[0]?.start ?? start, start)
  const startsAmongBytes = form === 'hex' && areUniform(groups) && /[a-f]/i.test(before)
  if (startsAmongBytes) return PROOF.proven
  if (chosen !== undefined) return PROOF.header
  const last = groups.at(-1)
  const isColumn = form === 'hex' && last?.start === start && widthOf(last) >= MIN_COLUMN_DIGITS
  return isColumn ? PROOF.smallNumber : PROOF.nearSize
}
