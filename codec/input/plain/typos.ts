/** Distinguishes a text that has a form except for one wrong character from a text of another form. */
import { hexValue, isDecimal, isSpace } from '../model/source-text.ts'
import { base64Value } from '../model/base64-decoder.ts'

const MAX_TYPOS = 2
const MIN_DIGITS = 16
/** "added" and "bad" have only hex digits, but are not whole bytes. */
const ODD_WORD = /\b[a-f](?:[a-f]{2}){1,3}\b/gi

const isSentence = (text: string): boolean => (text.match(ODD_WORD)?.length ?? 0) > 1

/** Whether the character at an offset is in a word of digits, in a text that is almost only hexadecimal digits. */
export function isTypoInHex(text: string, at: number): boolean {
  let start = at
  let end = at
  while (start > 0 && at - start < 64 && !isSpace(text.charCodeAt(start - 1))) start--
  while (end < text.length && end - at < 64 && !isSpace(text.charCodeAt(end))) end++
  const word = text.slice(start, end)
  if (!/\d/.test(word) || !/^[\dA-Za-z?]+$/.test(word)) return false
  // A question mark after whole bytes is punctuation, not an unreadable digit.
  if (text[at] === '?' && at === end - 1 && word.length % 2 === 1) return false
  let digits = 0
  let typos = 0
  for (let i = 0; i < text.length && typos <= MAX_TYPOS; i++) {
    const code = text.charCodeAt(i)
    if (hexValue(code) >= 0) digits++
    else if (!isSpace(code) && code !== 0x3a && code !== 0x2c && code !== 0x2d) typos++
  }
  return typos <= MAX_TYPOS && digits >= MIN_DIGITS && !isSentence(text)
}

/** The offset of the only wrong character in a text of base64 lines, or -1 where it is not such a text. */
export function findTypoInBase64(text: string, start: number, end: number): number {
  let typo = -1
  let typos = 0
  let kinds = 0
  for (let at = start; at < end && typos <= MAX_TYPOS; at++) {
    const code = text.charCodeAt(at)
    if (code === 0x20 || code === 0x09) return -1
    if (code === 0x3d && end - at > 2 && text[at + 1] !== '=' && !isSpace(text.charCodeAt(at + 1))) return -1
    if (isSpace(code) || code === 0x3d) continue
    if (base64Value(code) < 0) {
      typos++
      if (typo < 0) typo = at
    } else kinds |= isDecimal(code) ? 1 : code >= 0x61 ? 2 : code >= 0x41 ? 4 : 0
  }
  const encoded = kinds === 7 || text.startsWith('AA', start)
  return typos <= MAX_TYPOS && encoded && end - start >= MIN_DIGITS ? typo : -1
}
