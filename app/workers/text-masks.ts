/** The characters of a text that hold a secret. Few texts have one, so this loads on demand. */
import {
  type ErrorAnswer,
  findOverlap,
  findTextSecrets,
  hexEncode,
  isInputProblem,
  KnownSecrets,
  loadExplainer,
  mergeSecrets,
  type Range,
  SourceText,
  strongestOf,
  subtract,
  type TextSecrets,
  utf8Decode,
} from '../../codec/index.ts'
import { listSpellings, maskFrame, type TextReading, toWholeWord } from './frame-masks.ts'
import { overwrite } from './masked-text.ts'
import type { InputResult, TextMask } from './paste-types.ts'
import { listSuspectedValues } from './suspected-values.ts'

/** `whole` is the reading that shows most of the text's secrets. It can be another than that of `found`. */
export async function listMasks(text: string, found: InputResult, whole: TextSecrets): Promise<TextMask[]> {
  const source = new SourceText(text)
  const readings: TextReading[] = [found, whole].flatMap(({ parsed, frames, ...rest }) =>
    isInputProblem(parsed) ? [] : { parsed, frames, isRepaired: 'isRepaired' in rest },
  )
  const isSameReading = found.frames[0]?.bytes === whole.frames[0]?.bytes
  const ofFrames = readings
    .slice(0, isSameReading ? 1 : undefined)
    .flatMap((reading) =>
      reading.frames.flatMap((frame) => (frame.hasSecrets ? maskFrame(source, reading, frame) : [])),
    )
  const [inFrames, secrets] = [ofFrames.flatMap(({ masks }) => masks), ofFrames.flatMap((one) => one.secrets)]
  const suspected = listSuspectedValues(text)
  const values = suspected.map(({ start, end }) => text.slice(start, end))
  const repeated = await withoutErrorWording(text, findRepetitions(text, values, secrets), found.explanation?.answers)
  const inWords = mergeSecrets([...suspected, ...repeated, ...findUnreadDigits(source, found, secrets)])
  const masks = [...inFrames, ...subtract(inWords, coverBytes(text, inFrames))]
  const maskIn = findOverlap(mergeSecrets(masks))
  return [...masks, ...whole.places.filter((place) => !maskIn(place))].filter(({ start, end }) => start < end)
}

/**
 * A keystroke can shift a frame so that nothing recognises its secret any more. What is read from those characters then
 * is another reading of the secret. Undefined if each of the `earlier` masks is still found, or covers only asterisks.
 */
export function findLostSecrets(
  text: string,
  earlier: readonly TextMask[],
  masks: readonly TextMask[],
  { parsed, frames }: TextSecrets,
): TextSecrets | undefined {
  const maskIn = findOverlap(mergeSecrets(masks))
  const isFilled = ({ start, end }: Range): boolean => /^(?:[* ]|2a|42)*$/.test(text.slice(start, end))
  const places = earlier.filter((mask) => !maskIn(mask) && !isFilled(mask))
  const inBytes = strongestOf(places.map(({ secrecy }) => secrecy))
  const masked = frames.filter(({ hasSecrets }) => hasSecrets)
  return inBytes && { parsed, frames: masked, places, encodedPlaces: places, inBytes, inWords: false }
}

/** The masked bytes, with the separators between them. */
function coverBytes(text: string, masks: readonly TextMask[]): Range[] {
  const runs: { start: number; end: number }[] = []
  for (const { start, end } of mergeSecrets(masks)) {
    const last = runs.at(-1)
    if (last && /^\W*(?:0?x)?$/.test(text.slice(last.end, start))) last.end = end
    else runs.push({ start, end })
  }
  return runs
}

/** Offsets stay those of the text. */
const toCodes = (text: string): Uint8Array => new Uint8Array(text.length).map((_, i) => text.charCodeAt(i))

function findRepetitions(text: string, values: readonly string[], secrets: readonly Uint8Array[]): Range[] {
  const [legible, encoded] = [new KnownSecrets(), new KnownSecrets()]
  for (const value of values) legible.add(toCodes(value))
  for (const secret of secrets.filter(isTelling)) {
    for (const [written, fill] of listSpellings(secret)) (fill === undefined ? encoded : legible).add(toCodes(written))
    // Such as the password in a JAAS entry.
    const value = utf8Decode(secret)
    for (const { start, end } of findTextSecrets(value)) legible.add(toCodes(value.slice(start, end)))
  }
  const codes = toCodes(text)
  return [...legible.find(codes), ...encoded.find(codes).map((range) => toWholeWord(text, range))]
}

/** A broken frame has all its fields masked, and other frames have the same small numbers. */
const isTelling = (bytes: Uint8Array): boolean =>
  new Set(bytes).size > 2 && 4 * bytes.filter((byte) => byte === 0).length < bytes.length

/** A suspected word such as `expired` can be a word of Kafka's own message, which no longer matches without it. */
async function withoutErrorWording(
  text: string,
  repetitions: readonly Range[],
  answers: readonly ErrorAnswer[] = [],
): Promise<readonly Range[]> {
  const findErrorAt = (all: readonly ErrorAnswer[]) => findOverlap(mergeSecrets(all.flatMap(({ ranges }) => ranges)))
  const errorAt = findErrorAt(answers)
  if (!repetitions.some(errorAt)) return repetitions
  const changed = overwrite(text, repetitions, () => 'x')
  const remainsAt = findErrorAt((await loadExplainer()).explainText({ text: changed, claimed: [] })?.answers ?? [])
  return repetitions.filter((range) => !errorAt(range) || remainsAt(range))
}

const WINDOW_BYTES = 4

/** What gave no frame can have a secret's digits again, such as a retransmitted packet or Wireshark's dissection. */
function findUnreadDigits(source: SourceText, { parsed }: InputResult, secrets: readonly Uint8Array[]): Range[] {
  const windows = new Set<string>()
  for (const secret of secrets)
    for (let at = 0; at + WINDOW_BYTES <= secret.length; at++) {
      const window = secret.subarray(at, at + WINDOW_BYTES)
      if (isTelling(window)) windows.add(hexEncode(window))
    }
  const hasWindow = ({ start, end }: Range): boolean => {
    const digits = source.text
      .slice(start, end)
      .toLowerCase()
      .replace(/0?x|\W/g, '')
    for (let at = 0; at < digits.length; at++) if (windows.has(digits.slice(at, at + 2 * WINDOW_BYTES))) return true
    return false
  }
  const toLines = ({ start, end }: Range): Range[] =>
    Array.from(source.text.slice(start, end).matchAll(/\S.*/g), ({ index, 0: line }) => ({
      start: start + index,
      end: start + index + line.length,
    }))
  if (windows.size === 0 || isInputProblem(parsed)) return []
  return parsed.skipped
    .flatMap((skip) => (/prose|code|comment/.test(skip.why) ? toLines(skip) : skip))
    .filter(hasWindow)
}
