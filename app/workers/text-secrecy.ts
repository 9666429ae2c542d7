/**
 * Secrecy belongs to a pasted text, and not to one reading of it. So a text is also judged whole, with its form detected,
 * and without the incomplete bytes that a cut has left.
 */
import { ASTERISK, hexEncode, isInputProblem, MASK, overlaps, sameSpec } from '../../codec/index.ts'
import type { FoundFrame, InputResult, PasteItem } from './paste-types.ts'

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

const isSecret = ({ hasSecrets, isUnvetted }: InputResult): boolean => hasSecrets && isUnvetted !== true

const rankOf = (read: InputResult): number =>
  Number(read.hasSecrets) + Number(isSecret(read)) + Number(read.hasSecretBytes)

const toSpaces = (text: string): string => text.replace(/[^\n]/g, ' ')

/** The texts before and after a problem, or the text with the quote that a cut has taken. All offsets stay. */
function listAroundProblem(text: string, { parsed }: InputResult): string[] {
  if (!isInputProblem(parsed) || parsed.problem === 'no-bytes') return []
  const { problem, offset, token } = parsed
  if (problem === 'unclosed') return [text.replace(/[\s\\]*$/, '') + token.slice(-1)]
  const end = offset + token.length
  return [text.slice(0, offset), toSpaces(text.slice(0, end)) + text.slice(end)]
}

/** The start of a frame in a list. One that lacks its closing bracket can be taken for the label of the next line. */
const LISTED_ZEROS = /0x00\W+0x00/

/** The first skipped text with such a list, alone. All offsets stay. */
function listUnreadBytes(text: string, { parsed }: InputResult): string[] {
  const skipped = isInputProblem(parsed) ? [] : parsed.skipped
  const list = skipped.find(({ start, end }) => LISTED_ZEROS.test(text.slice(start, end)))
  return list ? [toSpaces(text.slice(0, list.start)) + text.slice(list.start, list.end)] : []
}

/** `found` is the reading that is shown, and `isChosen` whether the user chose its form or its part. */
export async function withTextSecrecy(
  text: string,
  found: InputResult,
  isChosen: boolean,
  detect: (text: string) => Promise<InputResult>,
): Promise<InputResult> {
  let whole = isChosen ? await detect(text) : found
  const repaired = withoutIncompleteBytes(text)
  const retry = async (other: string): Promise<InputResult | undefined> => {
    if (other.trim() === '' || other === text || whole.hasSecretBytes) return undefined
    const read = await detect(other)
    if (rankOf(read) > rankOf(whole)) whole = read
    return read
  }
  const first = (await retry(repaired)) ?? whole
  for (const other of [...listAroundProblem(repaired, first), ...listUnreadBytes(repaired, first)]) await retry(other)
  if (whole === found || !whole.hasSecrets) return found
  const isUnvetted = !isSecret(whole) && !isSecret(found)
  const { parsed } = found
  return {
    ...found,
    ...(isInputProblem(parsed) && { parsed: { ...parsed, token: MASK, actual: MASK } }),
    frames: maskOtherReadings(found, whole),
    hasSecrets: true,
    hasSecretBytes: found.hasSecretBytes || whole.hasSecretBytes,
    isUnvetted,
  }
}

/** Another reading of the characters that hold a secret can show it anywhere, so all of such a frame is masked. */
function maskOtherReadings(found: InputResult, whole: InputResult): FoundFrame[] {
  const secretItems = whole.items.filter((item) => framesOf(whole, item).some(({ hasSecrets }) => hasSecrets))
  const places = [...secretItems.flatMap(({ ranges }) => ranges), ...(whole.textSecrets ?? [])]
  const mayShowSecret = ({ ranges }: PasteItem): boolean =>
    ranges.length === 0 || ranges.some(({ start, end }) => overlaps(places, start, end))
  const suspects = new Set(found.items.filter(mayShowSecret).flatMap((item) => framesOf(found, item)))
  const twins = new Map(whole.frames.map((frame) => [hexEncode(frame.bytes), frame]))
  return found.frames.map((frame) => {
    if (!suspects.has(frame)) return frame
    const twin = twins.get(hexEncode(frame.bytes))
    const isJudged = twin !== undefined && (sameSpec(twin.spec, frame.spec) || !twin.hasSecrets)
    return isJudged ? frame : maskWhole(frame, !isSecret(whole))
  })
}

function maskWhole(frame: FoundFrame, isUnvetted: boolean): FoundFrame {
  const { printed } = frame
  const mask = (bytes: Uint8Array | null): Uint8Array | null => bytes && bytes.map(() => ASTERISK)
  const masked = printed && { key: mask(printed.record.key), value: mask(printed.record.value), headers: [] }
  return {
    ...frame,
    ...(masked && { printed: { ...printed, record: { ...printed.record, masked } } }),
    hasSecrets: true,
    isUnvetted,
    marks: [['', isUnvetted ? 'unvetted' : 'secret']],
  }
}

const framesOf = ({ frames }: InputResult, { kind, index, count }: PasteItem): FoundFrame[] =>
  kind === 'error' ? [] : frames.slice(index, index + count)
