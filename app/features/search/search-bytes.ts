/** Offers a dump or a literal for decoding. It asks Decode's own readers, which are large and so load on demand. */
import { formatQuantity, hasTrait, isInputProblem, listInputForms, parseInput } from '../../../codec/index.ts'
import type { ParsedInput } from '../../../codec/index.ts'
import { PASTE_HREF } from '../../routing/router.ts'
import type { Ranked } from './search-match.ts'

/** Fewer are more likely a number or a word. */
const MIN_BYTES = 4
/** The search reads at each keystroke, and blocks the page meanwhile. */
const MAX_READ_LENGTH = 64 << 10

/** Before any name, which a dump can have in its comments or beside its digits. */
const SURE_RANK = -3
/** Behind an error message, which can quote bytes. */
const GUESS_RANK = 2.75

export function findBytes(typed: string): Ranked[] {
  const offer = { kind: 'bytes', href: PASTE_HREF, letters: [] } as const
  if (typed.length > MAX_READ_LENGTH)
    return [{ ...offer, name: 'Decode this text', about: '', input: typed, rank: GUESS_RANK }]
  const [input, parsed] = readWithLines(typed)
  if (!parsed || isWord(input, parsed)) return []
  const length = parsed.chunks.reduce((sum, { bytes }) => sum + bytes.length, 0)
  if (length < MIN_BYTES) return []
  const name = `Decode ${formatQuantity(length, 'byte')}`
  const about = listInputForms().find(({ form }) => form === parsed.form)!.label
  return [
    { ...offer, name, about, input, rank: parsed.chunks.every(({ isGuess }) => isGuess) ? GUESS_RANK : SURE_RANK },
  ]
}

function read(text: string): ParsedInput | undefined {
  const parsed = parseInput(text)
  return isInputProblem(parsed) ? undefined : parsed
}

/** A word such as `Base64Input` is valid base64. Kafka's bytes have zeros, which words hardly ever give. */
const isWord = (text: string, { form, chunks }: ParsedInput): boolean =>
  hasTrait(form, 'token') &&
  !hasTrait(form, 'hex') &&
  /^[\w-]+$/.test(text.trim()) &&
  chunks.every(({ bytes }) => !bytes.includes(0))

/** A one-line field joins the lines of a text that is dropped into it, or pasted before the search has loaded. */
function readWithLines(typed: string): readonly [text: string, parsed: ParsedInput | undefined] {
  const parsed = read(typed)
  const isWhole = typed.includes('\n') || parsed?.skipped.length === 0
  const lines = isWhole ? typed : breakAtOffsets(typed)
  const dump = lines === typed ? undefined : read(lines)
  return dump ? [lines, dump] : [typed, parsed]
}

/** Begins a line at each word that is written like the dump's first offset, and is higher than the last one. */
function breakAtOffsets(text: string): string {
  const [, prefix = '', first, colon = ''] = /^\s*(0x)?([\da-f]{4,16})(:)?\s/i.exec(text) ?? []
  if (first === undefined) return text
  let last = Number.parseInt(first, 16)
  const offsets = new RegExp(`\\s(${prefix}([\\da-f]{${first.length}})${colon})(?=\\s|$)`, 'gi')
  return text.replace(offsets, (match, word: string, digits: string) => {
    const offset = Number.parseInt(digits, 16)
    if (offset <= last) return match
    last = offset
    return `\n${word}`
  })
}
