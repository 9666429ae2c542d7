/**
 * Secrecy belongs to a text, and not to one reading of it. So a text is also judged whole, with its form detected, and
 * without the incomplete bytes that truncation has left. Any other reading of a secret's characters is masked.
 */
import { hexEncode } from '../../bytes/hex.ts'
import type { Range } from '../../bytes/range.ts'
import { withMarks } from '../../frame/choose-format.ts'
import { sameSpec } from '../../frame/frame-spec.ts'
import { textInBytes } from '../../input/file/text-in-bytes.ts'
import { KEY_LOG_LINE } from '../../input/model/key-log-line.ts'
import { type InputChunk, type InputProblem, isInputProblem, type ParsedInput } from '../../input/model/parsed-input.ts'
import type { PrintedPart } from '../../input/model/printed-record.ts'
import { isProven } from '../../input/proof/proof.ts'
import { SourceText } from '../../input/model/source-text.ts'
import { findOverlap } from '../../input/secrets/secret-lines.ts'
import { ASTERISK, MASK, mergeSecrets, type Secrecy, strongestOf } from '../../layout/secrets.ts'
import { ALL_ROWS } from '../../nested/secrets/echoed-secrets.ts'
import { marksFor } from '../../nested/secrets/mark-secrets.ts'
import { findCompressedSecrets } from '../../nested/secrets/record-rows.ts'
import { findTextSecrets } from '../../nested/secrets/text-secrets.ts'
import { loadCodecsIn } from '../../records/opened-batches.ts'
import { withoutQuotations } from '../recognise/foreign.ts'
import { findFrames } from './find-frames.ts'
import { type FindOptions, type FoundFrame, type FoundInput, secrecyOfFound } from './found-frame.ts'
import { describeSecrets } from './frame-context.ts'
import { locateFrame } from './frame-places.ts'

type Frame = Omit<FoundFrame, 'layout'>

/** What one reading of a text shows of its secrets. */
export interface TextSecrets {
  readonly parsed: ParsedInput | InputProblem
  readonly frames: readonly Frame[]
  /** The characters of the frames that have a secret, and the words that show one. */
  readonly places: readonly Range[]
  /** Those of the places that are not legible, so that a reader of records finds no secret there. */
  readonly encodedPlaces: readonly Range[]
  /** Of the frames, or of a TLS key log. */
  readonly inBytes: Secrecy | undefined
  readonly inWords: boolean
  /** Whether it is the reading of a part of the text, or of the text with something removed. */
  readonly isRepaired?: true
}

/** Each group is what is left of a byte at the end of a run. */
const INCOMPLETE_BYTES = [
  // Hex in one word, and in groups.
  /(?<![\w+/])(?:0x)?(?:[\da-f]{2}){8,}([\da-f])(?![\w+/])/dgi,
  /(?:\b(?:[\da-f]{2}){1,4}[ :,-]{1,2}){2}(?:[\da-f]{2}){0,3}([\da-f])(?=[ .…]*$)/dgim,
  /(?:\\x[\da-f]{2}|0x[\da-f]{2}, ?|\\)((?:\\x?|0x|x)[\da-f]?)(?=[ .…]*$)/dgim,
  // Base64.
  /(?<![\w+/])(?:[\w+/]{4}){6,}([\w+/])(?=[ .…]*$)/dgm,
  // Before words, only what no time or name looks like: many groups, or base64 of the zeros that begin a frame.
  /(?:\b(?:[\da-f]{2}){1,4}[ :,-]{1,2}){8}(?:[\da-f]{2}){0,3}([\da-f])\b/dgi,
  /(?<![\w+/])AA[\w+/]{2}(?:[\w+/]{4}){5,}([\w+/])(?![\w+/])/dg,
]

/** Spaces take their place, so that all offsets stay. */
function withoutIncompleteBytes(text: string): string {
  return INCOMPLETE_BYTES.reduce(
    (rest, pattern) =>
      rest.replace(pattern, (run: string, part: string) => run.slice(0, -part.length) + ' '.repeat(part.length)),
    text,
  )
}

const toSpaces = (text: string): string => text.replace(/[^\n]/g, ' ')

/** The texts before and after a problem, or the text with the quote that truncation has removed. All offsets stay. */
function listAroundProblem(text: string, { parsed }: TextSecrets): string[] {
  if (!('problem' in parsed) || parsed.problem === 'no-bytes') return []
  const { problem, offset, token } = parsed
  if (problem === 'unclosed') return [text.replace(/[\s\\]*$/, '') + token.slice(-1)]
  const end = offset + token.length
  return [text.slice(0, offset), toSpaces(text.slice(0, end)) + text.slice(end)]
}

/** The start of a frame in a list. One that lacks its closing bracket can be taken for the label of the next line. */
const LISTED_ZEROS = /0x00\W+0x00/

/** The first skipped text with such a list, alone. All offsets stay. */
function listUnreadBytes(text: string, { parsed }: TextSecrets): string[] {
  const skipped = 'problem' in parsed ? [] : parsed.skipped
  const list = skipped.find(({ start, end }) => LISTED_ZEROS.test(text.slice(start, end)))
  return list ? [toSpaces(text.slice(0, list.start)) + text.slice(list.start, list.end)] : []
}

/** Adds the marks of the compressed batches that have a secret. */
export async function markCompressed(frame: FoundFrame): Promise<Partial<Frame>> {
  if (frame.printed) return {}
  const { layout, marks = [] } = frame
  // Without its codec, a batch is masked.
  await loadCodecsIn(layout).catch(() => undefined)
  // In a broken frame, a compressed stream can also lie in rows of any other kind.
  const added = marksFor(layout, mergeSecrets(findCompressedSecrets(layout)))
  return added.length === 0 ? {} : { isUnvetted: false, ...describeSecrets(layout, [...marks, ...added]) }
}

/** `frames` have the marks of `markCompressed`. */
export function judgeReading(source: SourceText, parsed: FoundInput['input'], frames: readonly Frame[]): TextSecrets {
  const inWords = findTextSecrets(source.text)
  const masked = frames.filter(({ hasSecrets }) => hasSecrets)
  const locate = (some: readonly Frame[]): Range[] =>
    isInputProblem(parsed) ? [] : some.flatMap((frame) => locateFrame(frame, parsed, source))
  const places = [...locate(masked), ...inWords]
  const encodedPlaces = locate(masked.filter(({ printed }) => !printed))
  const inBytes = KEY_LOG_LINE.test(source.text) ? 'secret' : strongestOf(masked.map(secrecyOfFound))
  return { parsed, frames, places, encodedPlaces, inBytes, inWords: inWords.length > 0 }
}

export const secrecyOfText = ({ inBytes, inWords }: TextSecrets): Secrecy | undefined => (inWords ? 'secret' : inBytes)

/** In a longer text, a frame's place is its whole lines, and a tool's records are not read a second time. */
const MAX_PASTE_LENGTH = 200_000

async function detect(text: string): Promise<TextSecrets> {
  const found = await findFrames(text, { spans: text.length <= MAX_PASTE_LENGTH })
  const frames: Frame[] = []
  for await (const frame of found.frames) {
    const { layout: _, ...rest } = frame
    frames.push({ ...rest, ...(await markCompressed(frame)) })
  }
  return judgeReading(new SourceText(text), found.input, frames)
}

const RANKS = { unvetted: 1, secret: 4 }
const rankOf = ({ inBytes, inWords }: TextSecrets): number => (inBytes ? RANKS[inBytes] : 0) + (inWords ? 2 : 0)

/** The reading of a text that shows most of its secrets. `detected` is that with the detected form, if it is known. */
export async function judgeText(text: string, detected?: TextSecrets): Promise<TextSecrets> {
  let whole = detected ?? (await detect(text))
  const repaired = withoutIncompleteBytes(text)
  const retry = async (other: string): Promise<TextSecrets | undefined> => {
    if (other.trim() === '' || other === text || whole.inBytes === 'secret') return undefined
    const read = await detect(other)
    if (rankOf(read) > rankOf(whole)) whole = { ...read, places: [...read.places, ...whole.places], isRepaired: true }
    return read
  }
  const first = (await retry(repaired)) ?? whole
  for (const other of [...listAroundProblem(repaired, first), ...listUnreadBytes(repaired, first)]) await retry(other)
  return whole
}

/**
 * Another reading of the characters that hold a secret can show it anywhere, so all of such a frame is masked. The
 * function gives what changes in a frame with these characters. One without any has the whole text as its bytes.
 */
export function createGuard(
  whole: TextSecrets,
): (frame: Frame, ranges: readonly Range[]) => Partial<Frame> | undefined {
  const secrecy = secrecyOfText(whole)
  if (!secrecy) return () => undefined
  const secretIn = findOverlap(mergeSecrets(whole.places))
  const encodedSecretIn = findOverlap(mergeSecrets(whole.encodedPlaces))
  const twins = new Map(whole.frames.map((frame) => [hexEncode(frame.bytes), frame]))
  const records = new Map<PrintedPart['record'], PrintedPart['record']>()
  const mask = (bytes: Uint8Array | null): Uint8Array | null => bytes && new Uint8Array(bytes.length).fill(ASTERISK)
  const maskPrinted = ({ record, ...part }: PrintedPart): PrintedPart => {
    if (!records.has(record))
      records.set(record, {
        ...record,
        masked: { key: mask(record.key), value: mask(record.value), headers: [], secrecy },
      })
    return { ...part, record: records.get(record)! }
  }
  return (frame, ranges) => {
    if (ranges.length > 0 && !ranges.some(frame.printed?.record.masked ? encodedSecretIn : secretIn)) return undefined
    const twin = twins.get(hexEncode(frame.bytes))
    if (twin && !twin.hasSecrets) return undefined
    // A chosen form can give the same value without the marks that its text has.
    const masksItself = frame.hasSecrets || !frame.printed
    if (twin && masksItself && sameSpec(twin.spec, frame.spec)) {
      const lacksMarks = twin.marks && !frame.marks
      return lacksMarks ? { hasSecrets: true, isUnvetted: twin.isUnvetted, marks: twin.marks } : undefined
    }
    return {
      ...(frame.foreign && { foreign: withoutQuotations(frame.foreign) }),
      ...(frame.printed && { printed: maskPrinted(frame.printed) }),
      hasSecrets: true,
      isUnvetted: secrecy === 'unvetted',
      marks: [[ALL_ROWS, secrecy]],
    }
  }
}

/** A problem of another reading can quote a secret. */
export const maskQuotation = (problem: InputProblem): InputProblem => ({ ...problem, token: MASK, actual: MASK })

/** For what a form that the user chose has found in an input, or in the section of one that begins with `firstChunk`. */
export async function guardForm(given: string | Uint8Array, found: FoundInput, firstChunk = 0): Promise<FoundInput> {
  // What a size or a checksum proves is no other reading, and masks its own secrets.
  const isCertain = ({ bytes, printed, frame }: InputChunk): boolean =>
    printed ? firstChunk > 0 || given.length > MAX_PASTE_LENGTH : frame !== undefined || isProven(bytes)
  if (!isInputProblem(found.input) && found.input.chunks.every(isCertain)) return found
  const text = typeof given === 'string' ? given : textInBytes(given)
  const whole = text === undefined ? undefined : await judgeText(text)
  if (!whole || !secrecyOfText(whole)) return found
  if (isInputProblem(found.input)) return { ...found, input: maskQuotation(found.input) }
  const [input, source, guard] = [found.input, new SourceText(text!), createGuard(whole)]
  async function* frames(): AsyncGenerator<FoundFrame> {
    for await (const frame of found.frames) {
      const change = guard(frame, locateFrame({ ...frame, chunk: frame.chunk - firstChunk }, input, source))
      yield change ? { ...frame, ...change, layout: withMarks(frame.layout, change.marks) } : frame
    }
  }
  return { ...found, frames: frames() }
}

/** `findFrames`, with a chosen form guarded. */
export async function findGuardedFrames(input: string | Uint8Array, options: FindOptions = {}): Promise<FoundInput> {
  const found = await findFrames(input, options)
  return options.form === undefined ? found : guardForm(input, found)
}
