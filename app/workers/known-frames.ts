/**
 * Reads a text whose frames are known, because they were stored with it. The text need not give them: it can have
 * asterisks for their secrets, or be only their hex. So each stays bound to its place, and only the rest is searched.
 */
import {
  decodeAs,
  type FindOptions,
  findFrames,
  type FoundFrame as FrameWithRows,
  type FoundInput,
  hasSize,
  type InputChunk,
  int32At,
  isInputProblem,
  itemAt,
  type Layout,
  overlaps,
  type ParsedInput,
  type Range,
  sameBytes,
  SourceText,
  subtract,
  withMarks,
} from '../../codec/index.ts'
import { overwrite } from './masked-text.ts'
import type { FoundFrame, KnownFrame, KnownFrames } from './paste-types.ts'

type Frame = FrameWithRows & Pick<FoundFrame, 'place'>
type InputSkip = ParsedInput['skipped'][number]

const MAX_SKIP_TEXT = 120

export const decodeFound = ({ bytes, spec, marks }: FoundFrame): Layout => withMarks(decodeAs(bytes, spec), marks)

type Found = Omit<FoundInput, 'frames'> & { readonly frames: FoundInput['frames'] | readonly Frame[] }

export async function findWithKnown(
  input: string | Uint8Array,
  { frames: known, changed }: KnownFrames,
  options: FindOptions,
): Promise<Found> {
  const text = typeof input === 'string' ? input : ''
  const isComplete = changed?.length === 0
  if (isComplete) {
    const found = await findFrames(input, options)
    const unbound = unbind(known, await listFrames(found))
    if (unbound) return { ...found, frames: unbound }
  }
  const blocks = known.map(({ place }) => place.block).sort((a, b) => a.start - b.start)
  const rest = await findFrames(
    overwrite(text, blocks, () => ' '),
    options,
  )
  // As in any text, nothing is decoded while a byte is half typed.
  if (!isComplete && isInputProblem(rest.input) && rest.input.problem === 'odd-digits') return rest
  const parsed = isInputProblem(rest.input) ? undefined : rest.input
  const source = new SourceText(text)
  const lines = changed?.map(({ start, end }) => ({
    start: source.lineStart(source.lineAt(start)),
    end: source.lineEnd(source.lineAt(end)),
  }))
  // Without the known frames, other lines can look like bytes, and what is left around them like a value.
  const isAdded = ({ chunk, isTextGuessed, sure }: Frame): boolean => {
    const { extent } = itemAt(parsed!, chunk)!
    return (sure || !isTextGuessed) && extent !== undefined && (!lines || overlaps(lines, extent.start, extent.end))
  }
  const added = isComplete ? [] : (await listFrames(rest)).map((frame) => (isAdded(frame) ? frame : undefined))
  const readable = added.some(Boolean) ? parsed : undefined
  const merged: ParsedInput = {
    form: known[0]!.place.form,
    ...readable,
    capture: undefined,
    understood: undefined,
    chunks: [...known.map(toChunk), ...(readable?.chunks ?? [])],
    skipped: readable ? subtract(readable.skipped, blocks) : skipLines(source, blocks),
    alternatives: [],
  }
  return { ...rest, input: merged, frames: await pairAcross(mergeFrames(merged, known, added)) }
}

async function listFrames({ frames }: FoundInput): Promise<Frame[]> {
  const all: Frame[] = []
  for await (const frame of frames) all.push(frame)
  return all
}

/** All that the text or the search says about a frame, apart from its bytes. */
const describeReading = ({ spec, partner, holes, time, connection, printed }: FoundFrame): string =>
  JSON.stringify([
    spec.format,
    spec.side,
    spec.apiKey,
    spec.version,
    spec.gap,
    partner,
    holes,
    time,
    connection,
    !printed,
  ])

/** If the text gives the same frames by itself, they need no binding. They still keep what was stored of them. */
function unbind(known: readonly KnownFrame[], found: readonly Frame[]): Frame[] | undefined {
  const isSame = (frame: FoundFrame, i: number): boolean =>
    sameBytes(frame.bytes, found[i]!.bytes) && describeReading(frame) === describeReading(found[i]!)
  if (known.length !== found.length || !known.every(isSame)) return undefined
  return known.map(({ place: _, ...frame }, i) => {
    const { chunk, start, layout } = found[i]!
    return { ...frame, chunk, start, layout: frame.hasSecrets ? decodeFound(frame) : layout }
  })
}

/** The lines of a text without bytes, apart from the parts that known frames have. */
function skipLines(source: SourceText, blocks: readonly Range[]): InputSkip[] {
  const { text } = source
  return subtract([{ start: 0, end: text.length }], blocks).flatMap(({ start, end }) => {
    const part = text.slice(start, end)
    const from = start + part.search(/\S|$/)
    const line = source.lineAt(from)
    const column = from - source.lineStart(line) + 1
    const shown = part.trim().slice(0, MAX_SKIP_TEXT)
    return /\w/.test(part) ? { start: from, end, line: line + 1, column, text: shown, why: 'prose' } : []
  })
}

function toChunk({ bytes, printed, holes, withRest, place: { form, range, spans } }: KnownFrame): InputChunk {
  return {
    bytes,
    form,
    extent: range.end > 0 ? range : undefined,
    holes: withRest?.holes ?? holes.map((at) => ({ at })),
    ...(printed && { printed }),
    spans: spans?.map((at) => range.start + at),
  }
}

/** In the order of the text, with the indexes of their partners in that order. */
function mergeFrames(
  { chunks, documents = [] }: ParsedInput,
  known: readonly KnownFrame[],
  added: readonly (Frame | undefined)[],
): Frame[] {
  const entries = [
    ...known.map((frame, chunk) => {
      const own: Frame = { ...frame, chunk, start: 0, layout: decodeFound(frame) }
      return { frame: own, key: frame.place.index, isKnown: true }
    }),
    ...added.flatMap((frame, key) =>
      frame ? { frame: { ...frame, chunk: known.length + frame.chunk }, key, isKnown: false } : [],
    ),
  ]
  const startOf = ({ chunk, place }: Frame): number =>
    (place?.block ?? (chunks[chunk] ?? documents[chunk - chunks.length]!).extent!).start
  // The frames of a stream are not in the order of their text.
  const merged = entries.filter(({ isKnown }) => isKnown)
  for (const entry of entries.filter(({ isKnown }) => !isKnown)) {
    const before = merged.findLastIndex(({ frame, isKnown }) => !isKnown || startOf(frame) < startOf(entry.frame))
    merged.splice(before + 1, 0, entry)
  }
  const indexes = new Map(merged.map(({ key, isKnown }, index) => [`${isKnown} ${key}`, index]))
  return merged.map(({ frame, isKnown }, index) => ({
    ...frame,
    partner: indexes.get(`${isKnown} ${frame.partner}`),
    answersAgain: indexes.get(`${isKnown} ${frame.answersAgain}`),
    ...(frame.place && { place: { ...frame.place, index } }),
  }))
}

/** Pairs a known frame with one that was found. */
async function pairAcross(frames: Frame[]): Promise<Frame[]> {
  const answered = new Set(frames.map(({ partner }) => partner))
  const pending = new Map<number | undefined, number>()
  for (const [index, frame] of frames.entries()) {
    const { spec, bytes, place, sure } = frame
    if (spec.side === 'request' && sure) {
      if (!answered.has(index)) pending.set(frame.correlationId, index)
      continue
    }
    const id = hasSize(spec) || frame.correlationId === undefined ? int32At(bytes, 4) : frame.correlationId
    const partner = frame.partner === undefined && !frame.printed ? pending.get(id) : undefined
    const request = frames[partner ?? -1]
    if (!request || !request.place === !place) continue
    const { apiKey, version } = request.spec
    const stated = { side: 'response', apiKey, version } as const
    const [response] = sure ? [frame] : await listFrames(await findFrames(bytes, { form: 'binary', spec: stated }))
    if (response?.spec.apiKey !== apiKey || response?.bytes.length !== bytes.length) continue
    const { layout, worst, hasSecrets } = response
    frames[index] = { ...frame, spec: response.spec, layout, worst, sure: true, correlationId: id, partner }
    if (hasSecrets && !frame.hasSecrets)
      frames[index] = { ...frames[index], hasSecrets, isUnvetted: response.isUnvetted }
    pending.delete(id)
  }
  return frames
}
