/**
 * Proposes the lines of a text that may be the fields of a message, and joins them. No size has to confirm that, so only a
 * schema can: `diagnose/find/joined-fields.ts` decides.
 */
import { hexEncode } from '../../bytes/hex.ts'
import type { Range } from '../../bytes/range.ts'
import { textHasSecrets } from '../../nested/secrets/text-secrets.ts'
import { byStart, extentOf, inTextOrder, overlap, subtract } from '../model/claims.ts'
import { ByteSink, Skips } from '../model/form-reader.ts'
import { splitWhere } from '../proof/join-literals.ts'
import type { InputChunk, InputForm, ParsedInput } from '../model/parsed-input.ts'
import { isProven } from '../proof/proof.ts'
import { findSentenceNumbers } from './sentence-numbers.ts'
import type { SourceText } from '../model/source-text.ts'
import { areFrames, hasRequestHeader } from '../proof/whole-frames.ts'
import { bytesOf, endsInLength, type FieldLine, hasLabel, readFieldLine } from './field-line.ts'
import { withAllStrings } from './quoted-fields.ts'

/** Whole lines, between which there are only notes. */
export interface FieldBlock extends Range {
  /** Another message can begin with any of them. */
  readonly paragraphs: readonly (readonly FieldLine[])[]
}

export function findFieldBlocks(source: SourceText): FieldBlock[] {
  const readings = Array.from({ length: source.lineCount }, (_, line) => readFieldLine(source, line))
  for (const { line } of findSentenceNumbers(source)) readings[line] = 'note'
  const between = (last: FieldLine, next: FieldLine) => readings.slice(last.line + 1, next.line)
  const lines = readings.filter((reading) => typeof reading !== 'string')
  const runs = splitWhere(lines, (last, next) => between(last, next).includes('opaque'))
    .map((run) => withoutStrays(source, run))
    .filter((run) => run.length > 0)
  // Without one of its fields, a message would be blamed for a mistake that it does not have.
  const lackField = (above?: FieldLine[], below?: FieldLine[]): boolean =>
    above !== undefined && below !== undefined && between(above.at(-1)!, below[0]!).every((one) => one === 'opaque')
  const hasSecret = ({ line, notation }: FieldLine): boolean => notation === 'text' && textHasSecrets(source.line(line))
  return runs
    .filter((run, i) => !lackField(runs[i - 1], run) && !lackField(run, runs[i + 1]) && !run.some(hasSecret))
    .map((run) => ({
      start: source.lineStart(run[0]!.line),
      end: source.lineEnd(run.at(-1)!.line),
      paragraphs: splitWhere(run, areApart),
    }))
}

const isRequest = ({ sink }: FieldLine): boolean => areFrames(sink.view()) && hasRequestHeader(sink.view(), 4)

const areApart = (last: FieldLine, next: FieldLine): boolean =>
  next.line > last.line + 1 || isRequest(last) || isRequest(next)

/** Plain text, or a label and what can be a small decimal number. */
const mayBeSetting = (line: FieldLine): boolean =>
  line.notation === 'text' || (hasLabel(line) && /^[1-9]\d{1,3}$/.test(hexEncode(line.sink.view())))

/** No message begins with a string, because its length comes first. */
const beginsWithWord = ({ text }: SourceText, { sink: { extent } }: FieldLine): boolean =>
  /^[a-z]*[g-z][a-z]{2}/i.test(text.slice(extent.start, extent.end))

/** Without the headings and settings around the fields, such as `Stage 12` or `host = "kiln-1"`. */
function withoutStrays(source: SourceText, run: readonly FieldLine[]): FieldLine[] {
  const areLabelsUsual = 2 * run.filter(hasLabel).length >= run.length
  const lines = run.filter((line, i) => {
    if (!hasLabel(line) || isRequest(line)) return true
    const followsField = i > 0 && !areApart(run[i - 1]!, line)
    return areLabelsUsual ? followsField || !mayBeSetting(line) : followsField && run[i + 1]?.line === line.line + 1
  })
  const first = lines.findIndex((line) => !mayBeSetting(line) && !beginsWithWord(source, line))
  const last = lines.findLastIndex(
    (line, i) => !mayBeSetting(line) || (i > 0 && isNextField(source, lines[i - 1]!, line)),
  )
  if (first < 0) return []
  const next = lines[last + 1]
  const isString = next?.line === lines[last]!.line + 1 && (next.notation === 'text' || next.quoted !== undefined)
  const withNext = lines.slice(first, last + 2)
  return isString && areFrames(bytesOf(withAllStrings(withNext))) ? withNext : lines.slice(first, last + 1)
}

/** Whether a string follows its length, or is added in the same way as the field above it. */
function isNextField(source: SourceText, above: FieldLine, text: FieldLine): boolean {
  if (text.notation !== 'text') return false
  const [first, second] = [above, text].map(({ line }) => /^\s*[a-z_]*/i.exec(source.line(line))![0])
  const isAlike = text.line === above.line + 1 && first === second
  return isAlike || endsInLength(above.sink, text.sink.length)
}

export function joinFields(source: SourceText, lines: readonly FieldLine[]): InputChunk {
  const sink = new ByteSink(source)
  for (const line of lines) sink.appendSink(line.sink)
  // Its lines begin no further frames.
  const { lineStarts: _, spans, ...chunk } = sink.chunk()
  return { ...chunk, ...(source.tracksSpans && { spans }), ...(!isProven(chunk.bytes) && { isGuess: true }) }
}

/** A reading in which `chunks` replace all that it has read in a block. */
export function replaceBlock(
  source: SourceText,
  input: ParsedInput,
  block: FieldBlock,
  chunks: readonly InputChunk[],
): ParsedInput {
  const lines = block.paragraphs.flat()
  const isCode = lines.some(({ notation }) => notation === 'literals')
  const used = lines.map(({ sink }) => sink.extent)
  const replaced = [block, ...input.chunks.map(extentOf).filter((extent) => overlap(extent, block))]
  const range = {
    start: Math.min(...replaced.map(({ start }) => start)),
    end: Math.max(...replaced.map(({ end }) => end)),
  }
  const notes = subtract([{ ...range, why: isCode ? ('code' as const) : ('comment' as const) }], used)
  const skips = new Skips(source)
  for (const { start, end, why } of [...subtract(input.skipped, [range]), ...notes].sort(byStart))
    skips.addTrimmed(start, end, why)
  const others = input.chunks.filter((chunk) => !overlap(extentOf(chunk), block))
  const form = isCode ? formOfLiteral(source.text.slice(used[0]!.start, used[0]!.end)) : 'hex-in-text'
  const skipped = skips.list()
  if (others.length === 0 && !input.documents) return { form, chunks, skipped, alternatives: [] }
  const withForm = chunks.map((chunk) => ({ ...chunk, form }))
  return { ...input, chunks: inTextOrder(others, withForm), skipped, alternatives: [] }
}

function formOfLiteral(literal: string): InputForm {
  if (literal.includes('\\')) return 'quoted-string'
  if (/^0x/i.test(literal)) return '0x-list'
  return /^[\da-f]{2}(?!,)/i.test(literal) ? 'hex-in-text' : 'decimal-list'
}
