/** Reads hex digits in several string literals, as source code has them for the fields of a frame: `"0000001c" + "000a"`. */
import { ByteSink, type FormReader } from '../model/form-reader.ts'
import { chunkOf, guessFields, joinLiterals, splitWhere } from '../proof/join-literals.ts'
import { isProven, MIN_FRAME_BYTES } from '../proof/proof.ts'
import type { SourceText } from '../model/source-text.ts'
import { isConcatenation, literalsOf, type QuotedLiteral, skipCodeAround, type StringChain } from './string-literals.ts'

const HEX_STRING = /^[\s:-]*(?:(?:0x)?(?:[\da-f]{2})+(?![\da-f])[\s:-]*)+$/i
/** The end of one such string and later the start of another, or the start of one with several lines. */
const HAS_HEX_STRINGS = /[\da-f]{2} ?["'`][^]{0,300}?["'`] ?[\da-f]{2}|(?:"""|'''|`)\r?\n/i
const MAX_STRING_LENGTH = 1 << 12

export const readHexStrings: FormReader = (source) => {
  const { text } = source
  if (!HAS_HEX_STRINGS.test(text)) return undefined
  const strings = literalsOf(text).filter(
    ({ innerStart, innerEnd, closed }) =>
      closed && innerEnd - innerStart <= MAX_STRING_LENGTH && HEX_STRING.test(text.slice(innerStart, innerEnd)),
  )
  const chains = splitWhere(strings, (last, next) => !isConcatenation(text.slice(last.end, next.start)))
  const groups = joinLiterals(
    chains.map((chain) => toLiteral(source, chain)),
    guessFields(text),
  ).filter(({ sink }) => isProven(sink.view()) || (sink.length >= MIN_FRAME_BYTES && sink.view()[0] === 0))
  const used = groups.flatMap(({ literals }) => literals.flatMap(({ chain }) => chain))
  // A string on one line needs no joining, and is read like any hex among words.
  if (used.length === groups.length && !used.some(({ start, end }) => text.slice(start, end).includes('\n')))
    return undefined
  return { form: 'hex', chunks: groups.map((group) => chunkOf(group)), skipped: skipCodeAround(source, used) }
}

function toLiteral(source: SourceText, chain: readonly QuotedLiteral[]): StringChain {
  const sink = new ByteSink(source)
  for (const { innerStart, innerEnd } of chain)
    for (const { 0: digits, index } of source.text.slice(innerStart, innerEnd).matchAll(/(?:[\da-f]{2})+/gi))
      sink.pushHex(source.text, innerStart + index, innerStart + index + digits.length)
  return { sink, chain, start: chain[0]!.start, end: chain.at(-1)!.end }
}
