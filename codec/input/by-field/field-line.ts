/**
 * Takes the bytes from one line of a message that is written field by field: its run of hex, or its literals.
 *
 *     00 12   API key                  hex, with a note
 *     API key: 00 12                   hex, with a label
 *     out.push(0x06); out.extend(b"tiles")   literals
 */
import { concat, sameBytes } from '../../bytes/byte-arrays.ts'
import type { Range } from '../../bytes/range.ts'
import { ByteSink } from '../model/form-reader.ts'
import { Tokens } from '../literals/tokens.ts'
import type { SourceText } from '../model/source-text.ts'
import { readInner } from '../strings/read-quoted.ts'

export interface FieldLine {
  readonly line: number
  /** `text` is strings without escapes, which can as well be a setting or something to print. */
  readonly notation: 'hex' | 'labelled-hex' | 'literals' | 'text'
  readonly sink: ByteSink
  /** For hex before a quoted string, the bytes without and with it. `sink` is one of them. */
  readonly quoted?: { readonly asNote: ByteSink; readonly asField: ByteSink }
}

export const hasLabel = ({ notation }: FieldLine): boolean => notation === 'labelled-hex'

export const bytesOf = (lines: readonly FieldLine[]): Uint8Array => concat(lines.map(({ sink }) => sink.view()))

/** `note` has no bytes. `opaque` can have some that cannot be read: it computes them, omits them or has a typing error. */
export type LineReading = FieldLine | 'note' | 'opaque'

/** A line in which comments are spaces and the insides of strings are `~`. Offsets are those of the line. */
interface MaskedLine {
  readonly source: SourceText
  readonly line: number
  readonly offset: number
  readonly code: string
}

const MAX_LINE_LENGTH = 1000
const STRING_OR_COMMENT = /(?<=(?:^|\W)[bu]?)(["'`])(?:\\.|(?!\1)[^\\])*\1|\/\*.*?\*\/|(?:\/\/|#|<-|←|\s--\s).*/gi
const DATE_OR_TIME = /(?<![\w:-])(?:20\d\d-[01]\d-[0-3]\d|(?!00)[0-2]\d:[0-5]\d:[0-5]\d)(?![\w:-])/g
/** A call, a list, an assignment or a string, or a line of a list. */
const CODE = /\w\(|[[{"'`]|<<|\+=|^\W*(?:byte\) ?)?\w+\s*(?:,\s*(?:[-\d(]|$)|[\]}])|^\s*\d(?:\s\s|\s?$)|u8\b.*;/
/** Go's `name...` spreads a list. */
const ELLIPSIS = /(?:^|\s)(?:\.{3}|…)(?:\s|$)/

export function readFieldLine(source: SourceText, line: number): LineReading {
  const text = source.line(line)
  if (text.length > MAX_LINE_LENGTH) return 'opaque'
  const code = text
    .replace(STRING_OR_COMMENT, (all, quote?: string) =>
      quote ? `${quote}${'~'.repeat(all.length - 2)}${quote}` : blank(all),
    )
    .replace(DATE_OR_TIME, (stamp) => (mayBeBytes(source, stamp) ? stamp : blank(stamp)))
  const masked = { source, line, offset: source.lineStart(line), code }
  return readHex(masked) ?? (CODE.test(code) ? readLiterals(masked) : mayHideBytes(code) ? 'opaque' : 'note')
}

/** `02:00:12` is no time in a text that has colons between its bytes, such as those of a size. */
const mayBeBytes = ({ text }: SourceText, stamp: string): boolean =>
  stamp.includes(':') && /\b00(?::[\da-f]{2}){3}\b/i.test(text)

/** Digits that are no run of hex, or a variable. */
const mayHideBytes = (code: string): boolean =>
  ELLIPSIS.test(code) || /^\s*0|[:=]\s*0\w|=\s*[\w.]+\W*$|:\s*[\w.]+,\s*$/.test(code)

const GROUP = String.raw`(?:0x)?(?:[\da-f]{2})+`
/** In a table, a bar ends the bytes. */
const GAP = String.raw`(?:\s+|[:_-]|(?<!^\s*\|.*) \| (?=0|ff))`
const RUN = String.raw`${GROUP}(?:${GAP}${GROUP})*|(?:\\x[\da-f]{2})+`
const HEX_RUN = new RegExp(String.raw`(?<=^|[\s|=]|[g-z)]\w*:)(?:${RUN})(?=$|[\s|;]|:(?!\d))`, 'gi')
/** Only a leading zero or a letter shows that such a list is not decimal. */
const BRACKETED_HEX = /(?<=^|\s)\[((?=[\d ]*(?:\b0\d|[a-f]))[\da-f]{2}(?: ?[\da-f]{2})*)\]/gi
/** Bullets, list numbers, and the marks of tables and quotations. */
const LINE_MARKS = /^[\s>|*•-]*(?:\d+[.)]\s+)?$/
/** Words, in which each bracket is closed. */
const LABEL = /^(?!\s*0)(?:[^"'`()[\]{},+]|'s\b|, (?=[a-z]{3})|\([^()]*\)|\[[^[\]]*\])*$/
/** More words need a colon or the like behind them. */
const MAX_LABEL_WORDS = 4
/** A label can end in a number, as in `key 18    00 12`. */
const NUMBER_OF_LABEL = /(?<=[g-z] )[1-9]\d+(?=(?:\t|\s\s|: )\s*[\da-f]{2}\b)/gi

/** The run that begins the line, or else the longest after a label. */
function readHex(masked: MaskedLine): LineReading | undefined {
  const code = masked.code.replace(BRACKETED_HEX, ' $1 ').replace(NUMBER_OF_LABEL, blank)
  const runs = [...code.matchAll(HEX_RUN)]
    .filter(([run]) => /\d|ff|\s/i.test(run))
    .map(({ 0: run, index }) => ({ start: index, end: index + run.length }))
  const [first] = runs
  if (!first) return undefined
  if (LINE_MARKS.test(code.slice(0, first.start))) return readRun(masked, first, 'hex')
  const longest = runs.reduce((best, run) => (run.end - run.start > best.end - best.start ? run : best))
  const label = code.slice(0, longest.start)
  const isAmongWords =
    label.trim().split(' ').length > MAX_LABEL_WORDS || /^(?: \p{L}|:)/u.test(code.slice(longest.end))
  const isInSentence = /\w $/.test(label) && isAmongWords
  return LABEL.test(label) && !isInSentence ? readRun(masked, longest, 'labelled-hex') : undefined
}

const blank = (text: string): string => ' '.repeat(text.length)

/** After a run: a typing error, a byte before punctuation, or an ellipsis. */
const MORE_BYTES = /^ (?:0\w|\w{1,3} [\da-f]{2} [\da-f]{2}\b|\d 0|[\da-f]{2}[^\w\s]|\.{3}|…)/i

function readRun({ source, line, offset, code }: MaskedLine, run: Range, notation: FieldLine['notation']): LineReading {
  const end = run.start + withoutNote(code.slice(run.start, run.end), code.slice(run.end)).length
  const sink = new ByteSink(source)
  pushGroups(source, { start: offset + run.start, end: offset + end }, sink)
  const rest = code.slice(end)
  if (MORE_BYTES.test(rest)) return 'opaque'
  const [quoted = '', inner = ''] = /^\s+["'](~+)/.exec(rest) ?? []
  if (inner === '') return { line, notation, sink }
  const innerEnd = offset + end + quoted.length
  const asField = new ByteSink(source)
  asField.appendSink(sink)
  readInner(source, innerEnd - inner.length, innerEnd, asField, 'utf8', 'quoted-string')
  const string = asField.view(sink.length)
  const spellsItsBytes = sameBytes(sink.view().subarray(-string.length), string)
  if (spellsItsBytes) return { line, notation, sink }
  // A guess, for a frame whose size does not decide.
  return { line, notation, sink: endsInLength(sink, inner.length) ? asField : sink, quoted: { asNote: sink, asField } }
}

/** A length can be compact, or slightly wrong. After a zero, a short string is a note, as in `00 00 "OK"`. */
const MAX_LENGTH_ERROR = 2

export const endsInLength = (sink: ByteSink, length: number): boolean =>
  sink.view().at(-1) !== 0 && Math.abs(sink.view().at(-1)! - (length % 256)) <= MAX_LENGTH_ERROR

/** A note can begin with what looks like hex: a word, or the value in decimal, as in `00 17  23 bytes`. */
function withoutNote(run: string, rest: string): string {
  const [, bytes, gap = '', last = ''] = /^(.*\S)(\s+)([^\s0]\S*)$/.exec(run) ?? []
  if (bytes === undefined) return run
  const isWord = /^[a-f]{4,}$/i.test(last) && !/^ff/i.test(last)
  const isValue = Number(last) === parseInt(bytes.replace(/0x|\s/gi, ''), 16)
  const isApart = gap !== ' ' && !bytes.includes(gap)
  const beginsWords = isApart && /^ \S/.test(rest) && /^(?:\d+|\D+)$/.test(last) && !/^ff/i.test(last)
  return isWord || beginsWords || (isValue && (isApart || bytes.startsWith('00'))) ? bytes : run
}

function pushGroups({ text }: SourceText, { start, end }: Range, sink: ByteSink): void {
  for (const { 0: digits, index } of text.slice(start, end).matchAll(/(?:[\da-f]{2})+/gi))
    sink.pushHex(text, start + index, start + index + digits.length)
}

/** Wider integers, lengths, repetition, comparisons, and variables among the operands or elements. */
const COMPUTES =
  /(?:(?:16|32|64)\w*|short|int|long|pack|to_\w*bytes|len)\(|\*\s*\w|[=!]= |\d(?:u8)?; *\d|(?:\+=? *|(?:\d|["']), *(?!b?["']))[a-z_][\w.]*\s*(?:$|[+,;)\]}])|\b[a-z_]\w* *\+(?!=)/i
/** Words after a lone string or after numbers. */
const UNMARKED_NOTE =
  /(?<=^\W*b?["'`]~*["'`]|^[\s\da-fx,[]*\d[a-f]?[,\]]?|\b0x\w\w)\s+[-|:(]? ?(?!byte\)|b["'])\p{L}[^,]*$/u
/** An index or the length of an array type. */
const NO_BYTES = /(?<=\w)\[[\d:.]+\]|\[\d+\](?=\w)|\[u8; *\d+\]/g
const STRING_OR_NUMBER = /(["'`])~*\1|(?<![\w.])-?\d\w*/g
/** What stands before a decimal number that is a byte: an open list, a call that adds bytes, or only other numbers. */
const BEFORE_BYTE =
  /(?:[[{]|<<)[^\]}]*$|(?:push\w*|append|add|put|write|byte|8|of)\([^)]*$|(?:byte\)|u8 =) ?$|^[^=:(]*,\s*$|^\W*$/i
const ENCODING = /^(?:hex|utf-?8|ascii|latin-?1|binary)$/i
const HEX_STRING = new RegExp(String.raw`^\s*${GROUP}(?:[\s:_]+${GROUP})*\s*$`, 'i')

function readLiterals({ source, line, offset, code: whole }: MaskedLine): LineReading {
  const code = whole.replace(UNMARKED_NOTE, '').replace(NO_BYTES, blank)
  if (COMPUTES.test(code) || ELLIPSIS.test(code)) return 'opaque'
  const sink = new ByteSink(source)
  let isText = true
  for (const { 0: literal, 1: quote, index } of code.matchAll(STRING_OR_NUMBER)) {
    const [start, end] = [offset + index, offset + index + literal.length]
    const before = code.slice(0, index)
    const inner = source.text.slice(start + 1, end - 1)
    if (!quote) {
      const byte = parseByte(literal, before)
      if (byte === undefined) return 'opaque'
      sink.pushAt(byte, start, end)
      isText = false
    } else if (isHexString(inner, before, source.line(line))) {
      pushGroups(source, { start, end }, sink)
      isText = false
    } else if (!ENCODING.test(inner) && code[index + literal.length] !== ':') {
      const problem = readInner(source, start + 1, end - 1, sink, 'utf8', 'quoted-string')
      if (problem ?? sink.holes.length > 0) return 'opaque'
      isText &&= !/\\[xu\d]/.test(inner)
    }
  }
  if (sink.length > 0) return { line, notation: isText ? 'text' : 'literals', sink }
  const usesVariable = /\w\(.*\w[\W]*\)|^\s*[\w.]+,\s*$/.test(code)
  return usesVariable ? 'opaque' : 'note'
}

function parseByte(literal: string, before: string): number | undefined {
  const tokens = new Tokens(literal, 0, literal.length)
  if (tokens.next() !== 'value') return undefined
  const isDecimalByte = (BEFORE_BYTE.test(before) || literal.endsWith('u8')) && !/^0\d/.test(literal)
  const isByte = tokens.base === 0 ? isDecimalByte : !/^0x[\da-f]{3}/i.test(literal)
  const value = tokens.valueIn(10)
  return isByte && value >= -128 && value <= 255 ? value & 0xff : undefined
}

/** A name such as "cafe" is text, and so is a byte string, unless the line says that it is hex. */
const isHexString = (inner: string, before: string, line: string): boolean =>
  HEX_STRING.test(inner) && (/hex/i.test(line) || (!/\bb$/.test(before) && /\d|^ff/i.test(inner)))
