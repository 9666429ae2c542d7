/**
 * A quoted string behind hex is the next field, as in `0a "hello"`, or a note, as in `00 0c "API key"`. The length before it
 * is only a guess at which, because that can be the mistake. This lists the choices with which the frame's size fits.
 */
import { int32At } from '../../bytes/numbers.ts'
import { isProven, MIN_FRAME_BYTES } from '../proof/proof.ts'
import { bytesOf, type FieldLine } from './field-line.ts'

type Lines = readonly FieldLine[]

/** With more exceptions from "all strings" or from the guess, some choice fits any size. */
const MAX_EXCEPTIONS = 3
const MAX_STEPS = 20_000
const MAX_CHOICES = 6
const MAX_ENDS = 3

/** The indexes of the lines whose string can be a field. No message has one among the first numbers of its header. */
function listQuoted(lines: Lines): number[] {
  let length = 0
  return lines.flatMap(({ quoted, sink }, index) => {
    length += (quoted?.asNote ?? sink).length
    return quoted && length > MIN_FRAME_BYTES ? index : []
  })
}

export function withAllStrings(lines: Lines): FieldLine[] {
  const fields = new Set(listQuoted(lines))
  return lines.map((line, i) => ({ ...line, sink: line.quoted?.[fields.has(i) ? 'asField' : 'asNote'] ?? line.sink }))
}

/** The line with the other choice for its string. */
function flip(line: FieldLine): FieldLine {
  const { quoted, sink } = line
  return quoted ? { ...line, sink: sink === quoted.asField ? quoted.asNote : quoted.asField } : line
}

/** For a message that has both strings and notes in quotes. The choices with the fewest exceptions come first. */
export function listMixedChoices(lines: Lines): Lines[] {
  const choices = new Map<string, Lines>()
  const quoted = listQuoted(lines)
  let steps = 0
  const search = (base: Lines, flipped: readonly number[], from: number, left: number, lacking: number): void => {
    if (left === 0 && lacking === 0) {
      const choice = base.map((line, index) => (flipped.includes(index) ? flip(line) : line))
      choices.set(choice.map(({ sink }) => sink.length).join(), choice)
    }
    if (left === 0) return
    for (let i = from; i < quoted.length && steps++ < MAX_STEPS && choices.size < MAX_CHOICES; i++) {
      const line = base[quoted[i]!]!
      search(base, [...flipped, quoted[i]!], i + 1, left - 1, lacking + line.sink.length - flip(line).sink.length)
    }
  }
  for (let count = 1; count <= MAX_EXCEPTIONS; count++)
    for (const base of [withAllStrings(lines), lines]) {
      const bytes = bytesOf(base)
      search(base, [], 0, count, 4 + int32At(bytes, 0) - bytes.length)
    }
  return [...choices.values()]
}

/** Gives the lines of one message with the right choice for each string, or undefined if they are no message with any. */
export type ChooseStrings = (lines: Lines) => Lines | undefined

/** The paragraphs, with the strings of each message in them chosen anew unless the guess is proven. */
export function withChosenStrings(paragraphs: readonly Lines[], choose: ChooseStrings): readonly Lines[] {
  if (!paragraphs.flat().some(({ quoted }) => quoted)) return paragraphs
  const chosen = new Map<number, FieldLine>()
  for (let first = 0; first < paragraphs.length; first++)
    for (const last of listPossibleEnds(paragraphs, first)) {
      const lines = paragraphs.slice(first, last + 1).flat()
      const message = isProven(bytesOf(lines)) ? lines : choose(lines)
      if (!message) continue
      for (const line of message) chosen.set(line.line, line)
      first = last
      break
    }
  return paragraphs.map((lines) => lines.map((line) => chosen.get(line.line) ?? line))
}

/** The paragraphs with which a message can end: the last of all, or where its size leads with all strings or with fewer. */
function listPossibleEnds(paragraphs: readonly Lines[], first: number): Set<number> {
  const length = 4 + int32At(bytesOf(paragraphs[first]!), 0)
  const ends: number[] = []
  let [min, max] = [0, 0]
  for (let last = first; last < paragraphs.length && min < length && ends.length < MAX_ENDS; last++) {
    for (const { quoted, sink } of paragraphs[last]!) {
      min += (quoted?.asNote ?? sink).length
      max += (quoted?.asField ?? sink).length
    }
    if (min <= length && length <= max) ends.push(last)
  }
  return new Set(first === 0 ? [paragraphs.length - 1, ...ends] : ends)
}
