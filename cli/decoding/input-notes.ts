/** Notes about the input besides its frames, in sentences. */
import { describeSkips, type FoundInput, type InputChunk, type ParsedInput, placeHoles } from '../../codec/index.ts'
import {
  describeCaveats,
  describeReading,
  formatQuantity,
  formatUnderstood,
  formatUnexplained,
  hexDigits,
  isAnsweredByErrors,
  isInputProblem,
  MASK,
  quotedText,
} from '../../codec/index.ts'
import type { Paint } from '../process/colours.ts'

/** Each note has one or more sentences. `isExplained` leaves out what the answer to its error messages says. */
export function inputNotes({ input, refused, leftOut }: FoundInput, isExplained = false): string[] {
  if (isExplained && (isInputProblem(input) ? isAnsweredByErrors(input) : input.understood)) return []
  if (isInputProblem(input)) {
    const also =
      input.alternatives.length === 0 ? [] : [`It can be read as: ${input.alternatives.join(', ')} (--form).`]
    return [formatUnexplained(input), ...also]
  }
  return [
    ...refused.map(
      ({ line, reason }) => `Line ${line}: this entry of a request log cannot be encoded and is left out: ${reason}.`,
    ),
    ...(input.understood ? formatUnderstood(input.understood) : []),
    ...describeReading(input),
    ...describeCaveats(input.form, input.chunks),
    ...holesIn(input.chunks),
    ...(input.form === 'strace' && input.chunks.some(({ holes }) => holes.length > 0)
      ? ['Run strace with -s 65536 to get whole buffers.']
      : []),
    ...recordsLeftOut(leftOut),
  ]
}

const holesIn = (chunks: readonly InputChunk[]): string[] =>
  chunks.flatMap(({ bytes, holes }, chunk) => {
    const placed = placeHoles(holes, bytes.length)
    const firstReplaced = placed.find(({ isReplaced }) => isReplaced)
    return placed.flatMap((hole) => {
      const where = `0x${hexDigits(hole.at)}${chunks.length === 1 ? '' : ` of chunk ${chunk + 1}`}`
      const place = hole.isAtEnd ? `at its end, from ${where} on` : `at ${where}`
      if (!hole.isReplaced) return `The text omits ${hole.length === undefined ? '' : `${hole.length} `}bytes ${place}.`
      return hole === firstReplaced
        ? `The text has replacement characters (U+FFFD) in place of bytes, from ${where} on.`
        : []
    })
  })

function recordsLeftOut([first, ...others]: readonly string[]): string[] {
  if (first === undefined) return []
  const more = others.length === 0 ? '' : ` and in ${others.length} more places`
  return [`Request logs omit records: an empty batch is in their place at ${first}${more}.`]
}

const MAX_SKIPS = 20
const MAX_SKIP_LENGTH = 100

/** Text that was not read can hold any secret. */
export const skippedIn = ({ skipped }: Pick<ParsedInput, 'skipped'>, showSecrets: boolean): ParsedInput['skipped'] =>
  showSecrets ? skipped : skipped.map((part) => ({ ...part, text: MASK }))

/** The parts of the text that are not bytes, a line for each; none for parts without a letter or digit. */
export function skippedText(parts: ParsedInput['skipped'], paint: Paint, showSecrets: boolean, unlisted = 0): string[] {
  const skipped = describeSkips(parts).filter(
    ({ text, why }) => why !== 'system-call' && why !== 'line-prefix' && (text === MASK || /[\p{L}\p{N}]/u.test(text)),
  )
  if (skipped.length === 0) return []
  const more = Math.max(0, skipped.length - MAX_SKIPS) + unlisted
  const describe = ({ text, reason }: (typeof skipped)[number]): string =>
    showSecrets ? `${quotedText(text, MAX_SKIP_LENGTH)} ${paint('dim', `(${reason})`)}` : reason
  return [
    `${paint('bold', 'Skipped text:')}${showSecrets ? '' : paint('dim', ' (--show-secrets quotes it)')}`,
    ...skipped.slice(0, MAX_SKIPS).map((part) => `  line ${part.line}, column ${part.column}: ${describe(part)}`),
    ...(more > 0 ? [`  and ${formatQuantity(more, 'more part')}`] : []),
  ]
}
