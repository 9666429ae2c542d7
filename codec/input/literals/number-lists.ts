/** Reads bytes written as lists of numbers: literals of programming languages, and what programs print. */
import type { InputChunk, InputDirection, InputForm, InputProblem } from '../model/parsed-input.ts'
import {
  chunkOf,
  guessFields,
  joinLiterals,
  type Literal,
  type LiteralGroup,
  splitWhere,
} from '../proof/join-literals.ts'
import { hasString, isProven, PROOF, proofOf } from '../proof/proof.ts'
import { isCounted, isLabelledAsBytes, isReadable } from '../proof/not-bytes.ts'
import { directionOf } from '../proof/sides.ts'
import { ByteSink, type FormReader, problemAt, type ReaderResult, Skips } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { areFrames } from '../proof/whole-frames.ts'
import { findLists, type NumberList, type Traits } from './find-lists.ts'
import { Tokens } from './tokens.ts'

/** The first pattern that fits the text directly before the bracket gives the form. */
const LANGUAGES: readonly { readonly form: InputForm; readonly before: RegExp; readonly bracket: string }[] = [
  { form: 'follow-c-arrays', before: /\bpeer\d+_\d+\s*\[\s*\d*\s*\]\s*=\s*$/, bracket: '{' },
  { form: 'go-literal', before: /\[\s*(?:\d+|\.\.\.)?\s*\]\s*(?:byte|uint8)\s*$/, bracket: '{(' },
  { form: 'java-literal', before: /\bnew\s+s?byte\s*\[\s*\d*\s*\]\s*$/, bracket: '{' },
  { form: 'java-literal', before: /\bbyte(?:ArrayOf)?\s*(?:\[\]\s*\w+\s*=\s*|\w+\s*\[\]\s*=\s*)?$/, bracket: '({' },
  { form: 'python-literal', before: /\b(?:bytes|bytearray)\s*\(?\s*$/, bracket: '[(' },
  {
    form: 'javascript-literal',
    before: /\b(?:Uint8Array|Int8Array|Uint8ClampedArray|Buffer)\b[^\n;[\]{}]{0,40}$/,
    bracket: '[',
  },
  {
    form: 'rust-literal',
    before: /(?:\bvec!|&|\b[ui]8\s*;\s*\w*\s*\]\s*=\s*|<[ui]8>\s*=\s*|\[[ui]8\]\s*=\s*)\s*$/,
    bracket: '[',
  },
  { form: 'c-array', before: /\b(?:char|BYTE|byte|u8|s8|u_?char|g?u?int8(?:_t)?)\b[^;{}()]{0,80}$/, bracket: '{' },
]

/** How much text before a bracket is checked. */
const MAX_LOOK_BEHIND = 120

/** The form of the literal whose bracket is at an offset, or undefined. */
function languageAt(text: string, bracketAt: number): InputForm | undefined {
  const before = text.slice(Math.max(0, bracketAt - MAX_LOOK_BEHIND), bracketAt)
  return LANGUAGES.find(({ before: pattern, bracket }) => bracket.includes(text[bracketAt]!) && pattern.test(before))
    ?.form
}

/** A separator, a closing bracket, a comment, or the end of a truncated text. */
const AFTER_VALUE = /\s*(?:[,;\]})#]|\/[/*]|$)/y

/** Escaped binary data has a bracket and a digit by chance, as in `&[0\x00`. */
function opensLiteral(text: string, { bracket, count, traits, valuesEnd }: NumberList): boolean {
  AFTER_VALUE.lastIndex = valuesEnd
  return bracket !== '' && (count > 1 || traits.based > 0 || AFTER_VALUE.test(text))
}

/** The line of words in front of a literal: its declaration. */
function declarationAt(text: string, at: number): string {
  const before = text.slice(Math.max(0, at - MAX_LOOK_BEHIND), at)
  return before.slice(before.lastIndexOf('\n') + 1).trim()
}

/** Wireshark numbers the sides of a stream in the names of its arrays: `peer1_0`. */
function peerOf(declaration: string): InputDirection | undefined {
  const peer = /\bpeer(\d+)_\d+/.exec(declaration)?.[1]
  return peer === undefined ? undefined : peer === '1' ? 1 : 0
}

interface ListWithLanguage {
  readonly list: NumberList
  readonly language: InputForm | undefined
}

/** Shorter lists among words can be frames by chance. */
const MIN_FRAME_BYTES = 10
/** A correlation ID and an error code, without the size. */
const MIN_RESPONSE_BYTES = 6

export const readNumberLists: FormReader = (source, forced) => {
  const { text } = source
  const all = findLists(text)
    .filter(({ traits }) => !isDashed(traits))
    .map((list) => ({ list, language: opensLiteral(text, list) ? languageAt(text, list.start) : undefined }))
  const chosen = withSiblings(text, all, choose(source, all, forced !== undefined))
  const [first] = chosen
  // The fields of a frame can be so short that none of them is chosen.
  const lead = first ?? all.find((item) => mayBeField(text, item))
  const form = forced ?? lead?.language ?? (lead && formOf(source, lead.list))
  const literals: ListLiteral[] = []
  for (const item of form ? all : []) {
    const { list } = item
    const isDoubtful = !chosen.has(item)
    if (isDoubtful && !mayBeField(text, item)) continue
    const sink = badValue(source, list, form!) ?? readList(source, list, form!)
    if (!('problem' in sink)) literals.push({ sink, list, start: list.valuesStart, end: list.valuesEnd, isDoubtful })
    else if (!isDoubtful) return sink
  }
  const groups =
    form === 'follow-c-arrays'
      ? literals.flatMap((literal) => (literal.isDoubtful ? [] : { literals: [literal], sink: literal.sink }))
      : joinLiterals(withNames(source, literals), guessFields(text))
  if (form && groups.length > 0) return toResult(source, form, groups)
  if (forced === undefined) return undefined
  return problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: 'numbers', actual: '', form: forced })
}

interface ListLiteral extends Literal {
  /** Undefined for a string between lists. */
  readonly list?: NumberList
}

const NAME = /"(?![\da-f]{2}")([\w.-]{1,249})"/gi
const MAX_GAP_LENGTH = 300

/** Names, such as a client id, are written as strings among the lists of a frame's fields. */
function withNames(source: SourceText, lists: readonly ListLiteral[]): readonly ListLiteral[] {
  if (lists.length < 2) return lists
  return lists.flatMap((literal, i) => {
    const gap = source.text.slice(literal.end, Math.min(lists[i + 1]?.start ?? Infinity, literal.end + MAX_GAP_LENGTH))
    const names = Array.from(gap.matchAll(NAME), ({ 1: name = '', index }): ListLiteral => {
      const sink = new ByteSink(source)
      const start = literal.end + index + 1
      for (let at = 0; at < name.length; at++) sink.pushAt(name.charCodeAt(at), start + at, start + at + 1)
      return { sink, start, end: start + name.length, isDoubtful: true }
    })
    return [literal, ...names]
  })
}

function toResult(source: SourceText, form: InputForm, groups: readonly LiteralGroup<ListLiteral>[]): ReaderResult {
  const { text } = source
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  let end = 0
  for (const group of groups) {
    const { literals, sink } = group
    for (const { list, ...literal } of literals) {
      skipCode(skips, text, end, list?.start ?? literal.start)
      for (const { start, end } of list?.comments ?? []) if (end <= literal.end) skips.add(start, end, 'comment')
      end = closeOf(text, literal.end)
    }
    const heading = declarationAt(text, literals[0]!.list?.start ?? literals[0]!.start)
    const direction = peerOf(heading)
    chunks.push(direction === undefined ? chunkOf(group, directionOf(sink.view(), heading)) : sink.chunk(direction))
  }
  skipCode(skips, text, end, text.length)
  return { form, chunks, skipped: skips.list() }
}

const mayBeField = (text: string, item: ListWithLanguage): boolean =>
  (item.list.bracket !== '' || item.list.traits.based === item.list.count) && fits(item) && !isIndex(text, item.list)

/** What is between two elements of a list of lists. */
const SIBLING_GAP = /^[\s,]*[\]})][\s\]})]*,\s*$/

/** The chosen lists and their neighbours in a list of lists, however short these are. */
function withSiblings(
  text: string,
  all: readonly ListWithLanguage[],
  chosen: readonly ListWithLanguage[],
): Set<ListWithLanguage> {
  const included = new Set(chosen)
  const families = splitWhere(all, (last, next) => !SIBLING_GAP.test(text.slice(last.list.valuesEnd, next.list.start)))
  return new Set(
    families.flatMap((family) =>
      family.some((item) => included.has(item)) ? family.filter((item) => included.has(item) || fits(item)) : [],
    ),
  )
}

/** The lists that are meant as bytes: those with a declaration, else those in brackets, else one that is nearly the whole text. */
function choose(source: SourceText, lists: readonly ListWithLanguage[], forced: boolean): ListWithLanguage[] {
  const { text } = source
  const named = lists.filter(
    ({ language, list }) => (language !== undefined || isPacked(text, list)) && !isIndex(text, list),
  )
  if (named.length > 0) return named
  const length = text.trim().length
  const share = ({ list }: ListWithLanguage): number => (closeOf(text, list.valuesEnd) - list.start) / length
  const all = forced ? lists : lists.filter((item) => share(item) > 0.9 || !countsThings(source, item.list))
  const bracketed = all.filter(({ list }) => list.bracket !== '' && list.count >= 4)
  if (bracketed.reduce((sum, item) => sum + share(item), 0) >= 0.5 && bracketed.some(fits))
    return bracketed.filter(fits)
  const [only] = bracketed
  // Words of four digits with only spaces between them are groups of a dump, not numbers that are too large.
  const isList = only && bracketed.length === 1 && (only.list.traits.commas || fits(only))
  if (isList && only.list.count >= 8 && share(only) > 0.9) return bracketed
  const based = all.filter(({ list }) => list.traits.based === list.count && list.count >= 4)
  if (based.length > 0) return based
  const whole = all.filter((item) => share(item) > 0.9 && (forced || plausible(item.list)))
  // A short frame beside a long one is not text around it. The reader for runs of hex takes both.
  const hexRuns = all.filter(
    ({ list }) => list.bracket === '' && isBareHex(list.traits) && list.count >= MIN_RESPONSE_BYTES,
  )
  if (whole.length > 0 && (forced || hexRuns.length < 2)) return whole
  const shown = all.filter(({ list }) => (list.bracket !== '' || !isBareHex(list.traits)) && showsBytes(source, list))
  if (shown.length > 0) return shown
  if (!forced || all.length === 0) return []
  return [all.reduce((longest, item) => (item.list.count > longest.list.count ? item : longest))]
}

const PACK_CALL = /[\s,]*\]\.pack\(["']C\*["']\)/y

/** Ruby says only after an array that it holds bytes. */
function isPacked(text: string, list: NumberList): boolean {
  PACK_CALL.lastIndex = list.valuesEnd
  return PACK_CALL.test(text)
}

/** Whether values look like an assignment: a version, a small int32 and a string. A list of partitions or brokers never repeats 0. */
function looksSerialised(bytes: Uint8Array): boolean {
  const hasSmallInt32 = bytes.some((byte, at) => byte === 0 && bytes[at + 1] === 0 && bytes[at + 2] === 0)
  return bytes[0] === 0 && hasSmallInt32 && hasString(bytes)
}

const MIN_POINTER_DIGITS = 6

/** Whether numbers among words are partitions, brokers, the arguments in a stack trace or the like. */
function countsThings(source: SourceText, list: NumberList): boolean {
  const { based, maxDigits, minDigits } = list.traits
  if (based > 0) return maxDigits >= MIN_POINTER_DIGITS && minDigits < maxDigits
  if (list.count < 4 || isBareHex(list.traits)) return false
  const values = valuesOf(source, list, 'decimal-list')
  if (values && looksSerialised(values)) return false
  return values ? isCounted(source.text, list.start, values) && !isProven(values) : isCounted(source.text, list.start)
}

/** Whether a list among words has a frame or text in it, or is called bytes and begins like a size or a schema id. */
function showsBytes(source: SourceText, list: NumberList): boolean {
  const bytes = list.count >= 4 ? valuesOf(source, list, formOf(source, list)) : undefined
  if (!bytes) return false
  if (proofOf(bytes) >= PROOF.firstFrame) return true
  if (list.bracket === '') return false
  if (bytes.length >= MIN_FRAME_BYTES && looksSerialised(bytes)) return true
  const isBinary = bytes.length >= MIN_RESPONSE_BYTES && (list.traits.negative || (bytes[0] === 0 && bytes[1] === 0))
  return isReadable(bytes) || (isBinary && isLabelledAsBytes(source.text, list.start))
}

/** `[25]` of `name[25]` and the like. */
const isIndex = (text: string, list: NumberList): boolean =>
  list.count === 1 &&
  list.bracket === '[' &&
  /[\w\])]\s*$/.test(text.slice(Math.max(0, list.start - 20), list.start)) &&
  !/Array\(\d+\)\s*$/.test(text.slice(Math.max(0, list.start - 40), list.start))

const fits = ({ list: { traits } }: ListWithLanguage): boolean => traits.bareLength <= 3

/** A list without brackets and 0x: several numbers that can be bytes, and that are not printed as hexadecimal usually is. */
function plausible({ count, traits, bracket }: NumberList): boolean {
  if (traits.based === count) return count >= 2 || (bracket !== '' && count >= 1)
  if (traits.based > 0 || traits.bareLength > 3) return false
  return count >= 4 || (bracket !== '' && count >= 1)
}

/** Numbers without a prefix are hexadecimal where a letter or a leading zero shows it. */
const isBareHex = (traits: Traits): boolean => traits.bareLength <= 2 && (traits.letters || traits.padded)

/** `00-1f-0b` has no negative numbers but dashes between its bytes. */
const isDashed = (traits: Traits): boolean => traits.negative && isBareHex(traits)

function formOf(source: SourceText, list: NumberList): InputForm {
  const { traits } = list
  if (traits.based > 0 && traits.bareLength === 0) return '0x-list'
  if (isBareHex(traits)) return 'hex-list'
  // Numbers without any letter can be both. The size shows it.
  const mayBeHex = traits.bareLength <= 2 && !traits.negative && !isFrame(source, list, 'decimal-list')
  return mayBeHex && isFrame(source, list, 'hex-list') ? 'hex-list' : 'decimal-list'
}

function valuesOf(source: SourceText, list: NumberList, form: InputForm): Uint8Array | undefined {
  const sink = readList(source, list, form)
  return 'problem' in sink ? undefined : sink.view()
}

function isFrame(source: SourceText, list: NumberList, form: InputForm): boolean {
  const bytes = valuesOf(source, list, form)
  return bytes !== undefined && areFrames(bytes)
}

/** A word in a list in brackets, after a comma, that begins like a number but is not one. */
function badValue(source: SourceText, list: NumberList, form: InputForm): InputProblem | undefined {
  const { bad, bracket, traits } = list
  if (!bad || bracket === '') return undefined
  const details = {
    expected: traits.based > 0 ? 'base 16' : 'base 10',
    actual: source.text.slice(bad.start, bad.end).slice(0, 40),
    form,
  }
  return problemAt(source, 'bad-character', bad, details)
}

function readList(source: SourceText, list: NumberList, form: InputForm): ByteSink | InputProblem {
  const { text } = source
  const { traits } = list
  const bareBase = form === 'hex-list' || (form !== 'decimal-list' && isBareHex(traits)) ? 16 : 10
  const grouped = traits.maxDigits > 2 && traits.maxDigits === traits.minDigits && traits.maxDigits % 2 === 0
  const sink = new ByteSink(source)
  const tokens = new Tokens(text, list.valuesStart, list.valuesEnd)
  for (let kind = tokens.next(); kind !== 'end'; kind = tokens.next()) {
    if (kind === 'ellipsis') sink.hole(tokens.more)
    else if (kind === 'value') {
      if (grouped && tokens.base === 16) sink.pushHex(text, tokens.digitsStart, tokens.digitsEnd)
      else {
        const value = tokens.valueIn(bareBase)
        const details = {
          expected: value < 0 ? -128 : 255,
          actual: text.slice(tokens.start, tokens.end).slice(0, 40),
          form,
        }
        if (Number.isNaN(value))
          return problemAt(source, 'bad-character', tokens, { ...details, expected: `base ${bareBase}` })
        if (value > 255 || value < -128) return problemAt(source, 'value-over-255', tokens, details)
        sink.push(value & 0xff)
      }
      sink.locate(tokens.start, tokens.end)
    }
  }
  return sink
}

/** The offset after the brackets that close a list. */
function closeOf(text: string, at: number): number {
  let end = at
  for (let i = at; i < Math.min(text.length, at + 200) && /[\s,)\]};|]/.test(text[i]!); i++)
    if (!/[\s,]/.test(text[i]!)) end = i + 1
  return end
}

function skipCode(skips: Skips, text: string, start: number, end: number): void {
  const words = text.slice(start, end)
  if (/\w/.test(words))
    skips.add(start + words.length - words.trimStart().length, start + words.trimEnd().length, 'code')
}
