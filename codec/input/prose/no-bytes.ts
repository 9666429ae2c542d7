/** The result for a text without bytes, and when the log of a Kafka client is such a text. */
import { problemAt } from '../model/form-reader.ts'
import { type InputChunk, type InputProblem, isInputProblem, type ParsedInput } from '../model/parsed-input.ts'
import { MIN_FRAME_BYTES, PROOF, proofOf, ZERO_BYTES } from '../proof/proof.ts'
import type { SourceText } from '../model/source-text.ts'
import { findApiMentions } from './api-mentions.ts'
import { isAboutKafka, recogniseClient } from './clients.ts'
import { isReadable } from '../proof/not-bytes.ts'

/** The level of a warning or an error in a JSON log. */
export const LOGGED_PROBLEM = /"(?:log\.)?(?:level(?:name)?|severity|lvl)"\s?:\s?"(?:warn|err|fatal)/i

export function noBytesIn(source: SourceText): InputProblem {
  const { text } = source
  const start = text.length - text.trimStart().length
  const word = /^\S*/.exec(text.slice(start, start + 60))![0]
  const problem = problemAt(
    source,
    'no-bytes',
    { start, end: start + word.length },
    { expected: 'bytes', actual: word },
  )
  const mentions = findApiMentions(text)
  return mentions.length > 0 ? { ...problem, mentions } : problem
}

/**
 * Adds the client to a text without bytes. A client's log is full of ids and lists, so a mere guess at bytes in it is
 * dropped. `source` must still have its line prefixes, which often name the client.
 */
export function asKafkaProse(source: SourceText, found: ParsedInput | InputProblem): ParsedInput | InputProblem {
  const { text } = source
  if (isInputProblem(found) && found.problem === 'no-bytes')
    return isAboutKafka(text) ? { ...found, client: recogniseClient(text) ?? null } : found
  const client = mayBeChance(text, found) ? recogniseClient(text) : undefined
  return client ? { ...noBytesIn(source), client, alternatives: found.form ? [found.form] : [] } : found
}

/** Problems of numbers and strings that were taken for bytes. */
const CHANCE_PROBLEMS: readonly InputProblem['problem'][] = [
  'odd-digits',
  'bad-character',
  'value-over-255',
  'base64-character',
  'base64-length',
  'bad-escape',
  'unclosed',
]

function mayBeChance(text: string, found: ParsedInput | InputProblem): boolean {
  if (isInputProblem(found)) return CHANCE_PROBLEMS.includes(found.problem) && !ZERO_BYTES.test(text)
  return found.chunks.length > 0 && found.chunks.every(isChanceChunk)
}

/** Frames and batches have pairs of zero bytes, a framed value starts with one, and other values are text. */
function isChanceChunk({ bytes, isGuess, printed }: InputChunk): boolean {
  if (!isGuess || printed || proofOf(bytes) >= PROOF.firstFrame || isReadable(bytes)) return false
  return bytes.length < MIN_FRAME_BYTES || !bytes.some((byte, i) => byte === 0 && (i === 0 || bytes[i - 1] === 0))
}
