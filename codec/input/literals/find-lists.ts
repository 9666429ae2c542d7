/** Finds the lists of numbers in a text and what is written before them, without reading their values yet. */
import type { Range } from '../../bytes/range.ts'
import { isDecimal } from '../model/source-text.ts'
import { Tokens } from './tokens.ts'

/** Values one after another, with only commas, white space, comments and casts between them. */
export interface NumberList {
  /** The bracket, or the first value where there is none. */
  readonly start: number
  readonly valuesStart: number
  readonly valuesEnd: number
  /** `[`, `{`, `(`, or empty. */
  readonly bracket: string
  readonly count: number
  readonly traits: Traits
  /** The comments after its first value. */
  readonly comments: readonly Range[]
  /** What ended the list where a value or a bracket was expected: a bad number, such as `0xzz`. */
  readonly bad?: Range
}

/** What the values look like; their base follows from it. */
export interface Traits {
  /** How many have a prefix for their base, such as 0x. */
  readonly based: number
  /** The largest and smallest number of digits among the values with a hex prefix. */
  readonly maxDigits: number
  readonly minDigits: number
  /** Some value without a prefix has a letter from a to f. */
  readonly letters: boolean
  /** Some value of two digits without a prefix begins with 0. */
  readonly padded: boolean
  /** Some value without a prefix has one digit. */
  readonly single: boolean
  /** The longest value without a prefix. */
  readonly bareLength: number
  readonly negative: boolean
  readonly commas: boolean
}

type MutableTraits = { -readonly [K in keyof Traits]: Traits[K] }

const NO_TRAITS: Traits = {
  based: 0,
  maxDigits: 0,
  minDigits: Infinity,
  letters: false,
  padded: false,
  single: false,
  bareLength: 0,
  negative: false,
  commas: false,
}

/** Lists of fewer than four values hold no frame, and a log has many: dates, ids. Beyond this number they are skipped as text. */
const MAX_SHORT_LISTS = 1000
const MIN_LIST_LENGTH = 4

/** All lists of a text, in order. */
export function findLists(text: string): NumberList[] {
  const lists: NumberList[] = []
  const tokens = new Tokens(text, 0, text.length)
  let opened = -1
  let short = 0
  let current:
    | {
        start: number
        valuesStart: number
        valuesEnd: number
        bracket: string
        count: number
        traits: MutableTraits
        comments: Range[]
        bad?: Range
      }
    | undefined
  const close = (): void => {
    if (current && (current.count >= MIN_LIST_LENGTH || short++ < MAX_SHORT_LISTS)) lists.push(current)
    current = undefined
  }
  for (let kind = tokens.next(); kind !== 'end'; kind = tokens.next()) {
    if (kind === 'value') {
      if (current?.bracket === '' && !tokens.comma && isWordBeside(text, current, tokens)) close()
      current ??= {
        start: opened >= 0 ? opened : tokens.start,
        valuesStart: tokens.start,
        valuesEnd: tokens.end,
        bracket: opened >= 0 ? text[opened]! : '',
        count: 0,
        traits: { ...NO_TRAITS },
        comments: [],
      }
      updateTraits(current.traits, tokens, text, current.count)
      current.count++
      current.valuesEnd = tokens.end
      opened = -1
    } else if (kind === 'ellipsis' && current) {
      current.valuesEnd = tokens.end
    } else if (kind === 'open') {
      close()
      opened = tokens.start
    } else if (kind === 'comment') {
      current?.comments.push({ start: tokens.start, end: tokens.end })
    } else if (kind !== 'cast') {
      if (current && kind === 'word' && tokens.comma && isDecimal(text.charCodeAt(tokens.start)))
        current.bad = { start: tokens.start, end: tokens.end }
      close()
      opened = -1
    }
  }
  close()
  return lists
}

/** A line break, and a number or a word such as "a" at the start of a sentence. */
const SENTENCE_START = /[ \t]*\r?\n\s*[1-9a-f][\da-f]*(?: | ?(?:->|<-) ?)[a-z]*[g-z]/iy

/** Whether a value without a comma before it belongs to a sentence above or below a list without brackets. */
function isWordBeside(text: string, list: NumberList, value: Tokens): boolean {
  const { traits, count, valuesEnd } = list
  const hasOtherBase = traits.based === (value.base === 0 ? count : 0)
  SENTENCE_START.lastIndex = valuesEnd
  return hasOtherBase || SENTENCE_START.test(text) || isDateBeside(text, list, value)
}

/** Whether the list so far is the end of a date or time on the line above, or the value begins one on the line below. */
function isDateBeside(text: string, { count, valuesStart, valuesEnd }: NumberList, value: Tokens): boolean {
  const isJoint = (at: number): boolean =>
    (text[at] === '/' || text[at] === ':') && isDecimal(text.charCodeAt(at - 1)) && isDecimal(text.charCodeAt(at + 1))
  const touchesDate = (count === 1 && isJoint(valuesStart - 1)) || isJoint(value.end)
  return touchesDate && text.slice(valuesEnd, value.start).includes('\n')
}

function updateTraits(traits: MutableTraits, tokens: Tokens, text: string, index: number): void {
  const length = tokens.digitsEnd - tokens.digitsStart
  if (tokens.negative) traits.negative = true
  if (index > 0 && tokens.comma) traits.commas = true
  if (tokens.base !== 0) {
    traits.based++
    if (tokens.base === 16) {
      traits.maxDigits = Math.max(traits.maxDigits, length)
      traits.minDigits = Math.min(traits.minDigits, length)
    }
    return
  }
  traits.bareLength = Math.max(traits.bareLength, length)
  if (length === 1) traits.single = true
  if (length === 2 && text[tokens.digitsStart] === '0') traits.padded = true
  for (let at = tokens.digitsStart; at < tokens.digitsEnd && !traits.letters; at++) {
    if (text.charCodeAt(at) > 0x39) traits.letters = true
  }
}
