/**
 * Removes from a line's label what the readers would take for a comment or for a byte:
 *
 *     <- 00 00 00 16 ...          an arrow, `#` or `//` before a frame; behind bytes it begins a note
 *     len=26 00 00 00 16 ...      a decimal number before hex
 *     [0x7ffe12a0] 00 00 00 ...   a pointer that names the connection
 *
 * The words stay, because they can name the side or the language.
 */
import { hexDecode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import { applyTextChanges, type ChangedText, type TextChange, type TextStep } from '../model/changed-text.ts'
import { base64Value } from '../model/base64-decoder.ts'
import { isProven, resemblesFrame, ZERO_BYTES } from '../proof/proof.ts'
import type { SourceText } from '../model/source-text.ts'
import { hasOwnSize, hasRequestHeader } from '../proof/whole-frames.ts'

export const LABEL_STEPS: readonly TextStep[] = [withoutPointers, withoutLabelMarks, withoutLabelNumbers]

const MAX_LABEL_LENGTH = 300
/** Not the semicolon in a Rust type such as `[u8; 22]`. */
const MARKS =
  /^[ \t]{0,9}<<+(?= (?:[\da-f]{12}|[\da-f]{2}[ :][\da-f]{2}[ :]))|(?<!\w)<-+|<-+(?![g-z])|-{2,}>?|←|#(?!x[\da-f])|\/\/|%(?![\da-f]{2})|;(?=\s)(?! \w+\])/gim
/** The first six bytes in hex or as a list, or the start of a string of bytes or of base64. */
const BYTES =
  /(?<![\w.-])(?:[\da-f]{12}|[\da-f]{2}([ :-])(?:[\da-f]{2}\1){4}[\da-f]{2}|(?:(?:[\da-f]{4}){1,2} ){2}[\da-f]{4}|(?:(?:\(byte\) ?)?-?\d\w{0,9}[, ]\s{0,20}){5}|(?<!:|:\/)[\w+/]{0,16}AAA[\w+/]{4})|\\(?:x[\da-f]{2}|u00|0)/i
/** A comment on a line of its own or behind code. What it has is not meant to be read. */
const CODE_COMMENT =
  /^\s*(?:#(?![\d<]| \d+:)|\/\/|[%;]+\s|--\s)|(?:[,;[{(+=\\"'`]|<<|>>)\s*(?:#(?!\d)|\/\/|%|--)|[)}]\s*(?:#|\/\/)\s|\/\*/
/** A field in hex, or the values of a list. */
const ENDS_WITH_BYTES =
  /^\W*(?:(?:0x)?(?:[\da-f]{2})+[\s,]+)*(?:0x)?(?:0[\da-f]|[a-f][\da-f]|\d[a-f])(?:[\da-f]{2})*\W*$|(?:^|[[{(:=])\s*(?:(?:0x)?[\da-f]{1,3}[ ,]+)+(?:0x)?[\da-f]{1,3}\W*$|\s0[\da-fx]+\s*$|\d,\s*$/i

/** Its characters can be any marks. */
const ROW_OF_DUMP = /^\W*(?:0x)?0[\da-f]{3,15}[:|\s]|\s{2}\\0(?:\s|$)/i

/** An indented arrow with words points at the line above, unless other arrows show a dialogue. */
const HANGING_NOTE = /^\s+(?:<-+|←)\s*[a-z]+ /i

const isBase64At = (text: string, at: number): boolean => base64Value(text.charCodeAt(at)) >= 0

/** `//` and `--` are digits of base64 too. Between other digits they are no marks. */
const findMarks = (head: string): RegExpExecArray[] =>
  [...head.matchAll(MARKS)].filter(
    ({ 0: mark, index }) =>
      ![index - 1, index, index + mark.length - 1, index + mark.length].every((at) => isBase64At(head, at)),
  )

/** Bytes that show themselves in the middle of base64 begin where that does. */
function startOfRun(head: string, at: number): number {
  while (isBase64At(head, at) && isBase64At(head, at - 1)) at--
  return at
}

/** What a line has before its bytes, if that has a mark and is no comment. */
function findMarkedLabel(head: string): string | undefined {
  const firstMark = findMarks(head)[0]?.index ?? -1
  const length = firstMark < 0 ? -1 : startOfRun(head, head.search(BYTES))
  if (length <= firstMark) return undefined
  const before = head.slice(0, firstMark)
  if (before.trim() !== '' && ROW_OF_DUMP.test(head)) return undefined
  // A string can begin with a mark, before its first escape.
  const label = head[length] === '\\' ? head.slice(0, length).replace(/["'`][^"'`]*$|\S$/, '') : head.slice(0, length)
  const isNote = CODE_COMMENT.test(label) || (ENDS_WITH_BYTES.test(before) && !NAMES_NUMBER.test(before))
  return isNote || !ZERO_BYTES.test(head.slice(length).replaceAll('(byte)', '')) ? undefined : label
}

/** Undefined if no label has such a mark. */
function withoutLabelMarks(source: SourceText): ChangedText | undefined {
  const { text } = source
  if (text.search(MARKS) < 0) return undefined
  const isDialogue = /->|→/.test(text)
  const changes: TextChange[] = []
  let label: string | undefined
  for (let line = 0; line < source.lineCount; line++) {
    const start = source.lineStart(line)
    const head = text.slice(start, Math.min(source.lineEnd(line), start + MAX_LABEL_LENGTH))
    const isNextRow = label !== undefined && head.startsWith(label) && /^[\da-fx\s,:]+$/i.test(head.slice(label.length))
    if (!isNextRow) label = findMarkedLabel(head)
    if (label === undefined || (!isDialogue && HANGING_NOTE.test(label))) continue
    for (const { 0: mark, index } of findMarks(head))
      if (index < label.length)
        changes.push({ start: start + index, end: start + index + mark.length, by: ' '.repeat(mark.length) })
  }
  return changes.length === 0 ? undefined : applyTextChanges(text, changes)
}

/** A pointer in brackets or before an arrow. A size or another field would begin with a zero. */
const POINTER = /\[(0x[1-9a-f][\da-f]{6,15})\](?=:? )|\b(0x[1-9a-f][\da-f]{6,15})(?= {1,4}(?:<-|-+>|[←→]))/gi
/** Pointers that are closer together are the addresses of a dump. */
const MAX_ROW_BYTES = 64n

/** Undefined if no label has a pointer. */
function withoutPointers({ text }: SourceText): ChangedText | undefined {
  const matches = text.includes('0x') ? [...text.matchAll(POINTER)] : []
  const [first = 0n, second = first] = matches.slice(0, 2).map((match) => BigInt(match[1] ?? match[2]!))
  if (second > first && second - first <= MAX_ROW_BYTES) return undefined
  const changes = matches
    .map(({ 0: pointer, index }) => ({ start: index, end: index + pointer.length, by: '' }))
    .filter(({ end }) => BYTES.test(text.slice(end, end + MAX_LABEL_LENGTH).split('\n', 1)[0]!))
  return changes.length === 0 ? undefined : { ...applyTextChanges(text, changes), removed: changes }
}

/** A line with hex, and a number beside it. */
interface HexLine {
  readonly start: number
  /** All before the hex, if that ends with a number and its separator. */
  readonly label: string
  readonly hex: string
  /** The numbers behind the hex. */
  readonly tail: string
}

/** Also a letter such as `C:` for the client, and a counter with zeros before one long word. */
const NUMBER = String.raw`(?:0|[1-9]\d{0,12}|(?<=^\W{0,4})[a-f](?=[:>\]])|0(?:0?[1-9]|[1-9]\d)(?=\W{1,8}0000[\da-f]{12}))`
const SEPARATOR = String.raw`(?:\.(?=[ \t]))?[ \t:,;|")\]>=-]{1,8}`
const HEX = String.raw`[\da-f]{2}(?:(?:[:-]| {1,2})[\da-f]{2}\b)+|[\da-f]{4}(?: [\da-f]{4})+(?: [\da-f]{2})?|(?![1-9]\d{0,12}\W)[\da-f]{4,}|0x[\da-f]+(?:,? 0x[\da-f]{2})*|b?'[\da-f]{12,}'`
const TAIL = String.raw`(?:\t[\d.]{1,19})+|(?<=\w{16}) \d{1,9}(?= ?(?:bytes|B|ms)\b)`
/** The end of the line or of a table's row, a note or a word. */
const END = String.raw`(?="?[ \t]*\|?$|"?[ \t]+(?:[(#←]|<-|//|[a-f]*[g-z][a-z]*\b))`
const NUMBERED_HEX = new RegExp(
  String.raw`^(.{0,${MAX_LABEL_LENGTH}}?(?<!\w)${NUMBER}${SEPARATOR})(${HEX})(${TAIL})?${END}`,
  'i',
)
const HEX_BEFORE_NUMBER = new RegExp(String.raw`(?<!\w)()([\da-f]{16,})(${TAIL})${END}`, 'i')
const NUMBER_BESIDE_DIGITS = new RegExp(String.raw`[\da-f]${SEPARATOR}'?[\da-f]`, 'i')
const HEX_ZEROS = /00\W{0,3}(?:0x)?00/i
const LAST_NUMBERS = new RegExp(String.raw`(?:(?<![\w.])[[(]?[\d.]+${SEPARATOR}){1,12}$|\w+\W+$`)
/** A byte or an address before the number shows that it is a byte too. */
const AFTER_BYTES =
  /(?<![\w.:/-])(?:(?:0[\da-f]+|[a-f]\d|\d[a-f]|ff)[ ,]+\d\d[ ,]+$|(?:0x)?00(?!:\d\d:\d\d[. ])[\da-f]*[ :,|-].*\d)/i
/** The same for bytes with colons or dashes. A time has fewer parts. */
const AFTER_JOINED_BYTES = /(?:[\da-f]{2}[:-]){4}$/i
const START_OF_UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-$/i
const NAMES_NUMBER =
  /\b(?:len|length|size|n|conn|connection|port|stream|frame|packet|fd|id|node|broker|client)[ =:]{1,3}\d+ $/i
/** A packet without payload, in the fields that tshark prints. */
const ONLY_NUMBERS = /^\t?(?:0|[1-9][\d.]{0,20})(?:[\t,;|](?:0|0\.\d+|[1-9][\d.]{0,14}))*[\t,;|]?$/

const bytesOf = (hex: string): Uint8Array => hexDecode(hex.replace(/^b'|0x|\W/g, '')) ?? new Uint8Array(0)
const numberOf = ({ label }: HexLine): string => /(\w+)\W*$/.exec(label)?.[1] ?? ''

/** Bounds the stack of the regular expression. */
const MAX_LINE_LENGTH = 1 << 20
const MAY_HAVE_HEX = /[\da-f]{12}|(?:[\da-f]{2}(?:\W|,? 0x)){4}|(?:[\da-f]{4} ){2}|[\t ][\da-f]{4,}$/i
/** Rows of plain hex and of dumps begin so. Trying each of their bytes as a label takes long. */
const STARTS_WITH_BYTES = /^\W{0,9}(?:0x|00[ :]00[ :]00[ :]|0000\w{0,4}\W)/

/** The last row of a numbered list can be too short to look like hex. It counts only in the column of the rows above. */
const SHORT_LIST_ROW = /^(\s{0,9}\d{1,6}[.)] )([\da-f]{2,12})\s*$/i

function parseHexLine(text: string, start: number): HexLine | undefined {
  const short = SHORT_LIST_ROW.exec(text)
  if (short) return { start, label: short[1]!, hex: short[2]!, tail: '' }
  if (text.length > MAX_LINE_LENGTH || STARTS_WITH_BYTES.test(text) || !MAY_HAVE_HEX.test(text)) return undefined
  const match = NUMBERED_HEX.exec(text) ?? HEX_BEFORE_NUMBER.exec(text)
  const [, label = '', hex = '', tail = ''] = match ?? []
  const isByte = AFTER_BYTES.test(label) || AFTER_JOINED_BYTES.test(label)
  return match && !isByte && !START_OF_UUID.test(label) ? { start: start + match.index, label, hex, tail } : undefined
}

/** Whether the number is written like the bytes behind it: as wide as they are, and with the same separator. */
function looksLikeCell(line: HexLine): boolean {
  const [, cell, separator] = /^(\w+)(\W)/.exec(line.hex) ?? []
  const number = numberOf(line)
  return number.length === cell?.length && line.label.endsWith(number + separator!)
}

/** Whether the number is a frame's size in hex: little-endian, or of one byte. */
function isSize(line: HexLine): boolean {
  const number = numberOf(line)
  if (!looksLikeCell(line) && number.length !== 8) return false
  const whole = bytesOf(number + line.hex)
  const littleEndian = int32At(whole.slice(0, 4).reverse(), 0)
  return littleEndian === whole.length - 4 || hasRequestHeader(whole, 4) || parseInt(number, 16) === whole.length - 1
}

function precedesFrame(line: HexLine): boolean {
  const bytes = bytesOf(line.hex)
  const isNamed = NAMES_NUMBER.test(line.label)
  const isLength = Number(numberOf(line)) === bytes.length
  if (isSize(line) && !(isNamed && (isLength || isProven(bytes)))) return false
  if (isProven(bytes) || hasRequestHeader(bytes, 4)) return true
  if (looksLikeCell(line) && !isNamed) return hasOwnSize(bytes)
  return resemblesFrame(bytes) || (bytes.length >= MIN_BYTES && bytes[0] === 0)
}

/** A correlation id and an error code. */
const MIN_BYTES = 6

/** Whether the second number is the first one plus the bytes of its row. With a name such as `len=`, that is chance. */
function areAddresses([first, second]: readonly HexLine[]): boolean {
  if (!first || !second || NAMES_NUMBER.test(first.label)) return false
  const bytes = bytesOf(first.hex)
  const isNext = (radix: number): boolean =>
    parseInt(numberOf(second), radix) - parseInt(numberOf(first), radix) === bytes.length
  return !isProven(bytes) && [8, 10, 16].some(isNext)
}

function removeNumbers({ start, label, hex, tail }: HexLine): TextChange[] {
  // Words such as `fd` would be read as bytes too.
  const wordsLength = /[g-z]/i.test(label) ? label.search(LAST_NUMBERS) : 0
  const before = { start: start + wordsLength, end: start + label.length, by: '' }
  const hexEnd = before.end + hex.length
  return [before, { start: hexEnd, end: hexEnd + tail.length, by: '' }].filter((change) => change.end > change.start)
}

/** Undefined if no line has such a number. */
function withoutLabelNumbers(source: SourceText): ChangedText | undefined {
  if (!NUMBER_BESIDE_DIGITS.test(source.text) || !HEX_ZEROS.test(source.text)) return undefined
  const columns = new Map<string, HexLine[]>()
  const bareNumbers: TextChange[] = []
  let followsRow = false
  for (let line = 0; line < source.lineCount; line++) {
    const text = source.line(line)
    const found = parseHexLine(text, source.lineStart(line))
    // In a later row of wrapped hex, a frame can begin at the second byte.
    const mayBeByte: boolean = found !== undefined && looksLikeCell(found) && (followsRow || !precedesFrame(found))
    if (!found && ONLY_NUMBERS.test(text))
      bareNumbers.push({ start: source.lineStart(line), end: source.lineEnd(line), by: '' })
    else if (found && !mayBeByte) {
      const shape = found.label.trim().replace(/\d+/g, '0')
      if (columns.get(shape)?.push(found) === undefined) columns.set(shape, [found])
    }
    followsRow = (!found || mayBeByte) && /[\da-f]{2}\W[\da-f]{2,4}\s*$/i.test(text.slice(-12))
  }
  // A line of the same shape can continue a frame, as a TCP segment does.
  const lines = [...columns.values()].filter((column) => !areAddresses(column) && column.some(precedesFrame)).flat()
  if (lines.length === 0) return undefined
  const removed = lines.flatMap(removeNumbers)
  const hasFields = lines.every(({ label, tail }) => /[\t,;|]"?$/.test(label) || tail.startsWith('\t'))
  const changes = [...removed, ...(hasFields ? bareNumbers : [])].sort((a, b) => a.start - b.start)
  return { ...applyTextChanges(source.text, changes), removed: changes }
}
