/**
 * Among rows of hex that are whole frames, any other line is a sentence. Its short words and numbers can still look like
 * bytes, or like a typing error:
 *
 *     0000000c0000000d0000000000001b00
 *     12 added
 */
import { hexDecode } from '../../bytes/hex.ts'
import { isForeignReply } from '../prose/false-sizes.ts'
import { applyTextChanges, type ChangedText, type TextChange } from '../model/changed-text.ts'
import { findHexGroups, widthOf } from '../model/hex-groups.ts'
import type { SourceText } from '../model/source-text.ts'
import { isLabelledAsBytes } from '../proof/not-bytes.ts'
import { isWholeFrames } from './plain-hex.ts'

/** A frame's start, or extra bytes before a comment or a closing mark. */
const BYTES_WITH_MORE = /^\s*(?:00|(?:[\da-f]{2}[ :,-]?){1,64}(?:\s\s|\s?(?:#\s|\/[/*]|<-|--|\()|\s;|[^\w?.]*\.?\s*$))/i
/** More than an int32: a long word, or many groups. */
const SEVERAL_BYTES = /[\da-f]{10}|(?:\b[\da-f]{2,8}\W{1,2}){4}|\\|\b0\W{1,2}0\b/i
const HEX_WORD = /\b(?:0x)?[\da-f]+\b/gi

const FOUR_BYTES = /\b(?:[\da-f]{2} ){3}[\da-f]{2}\b/i

/** Whether a sentence has what a client read as a size. Without a label, that is as often a field that it explains. */
function quotesReply(text: string): boolean {
  const found = FOUR_BYTES.exec(text)
  return (
    found !== null && (isLabelledAsBytes(text, found.index) || isForeignReply(hexDecode(found[0].replaceAll(' ', ''))!))
  )
}

/** The text with letters in place of the hex digits of such sentences. Undefined unless its rows are whole frames. */
export function withPlainSentences(source: SourceText): ChangedText | undefined {
  const changes: TextChange[] = []
  let digits = ''
  let hasFrames = false
  for (let line = 0; line < source.lineCount; line++) {
    const text = source.line(line)
    if (findHexGroups(source, line)?.every((group) => widthOf(group) % 2 === 0) === true) {
      digits += text.replace(/[^\da-f]/gi, '')
      hasFrames ||= digits !== ''
      continue
    }
    if (!isWholeFrames(digits) || BYTES_WITH_MORE.test(text)) return undefined
    digits = ''
    if (SEVERAL_BYTES.test(text) || quotesReply(text)) continue
    for (const { 0: word, index } of text.matchAll(HEX_WORD)) {
      const start = source.lineStart(line) + index
      if (!isLabelledAsBytes(text, index))
        changes.push({ start, end: start + word.length, by: 'n'.repeat(word.length) })
    }
  }
  return hasFrames && isWholeFrames(digits) && changes.length > 0 ? applyTextChanges(source.text, changes) : undefined
}
