/** Finds the frames in an input, and diagnoses a frame. It runs in the paste worker, and directly in an embed. */
import {
  countStrays,
  formatNumber,
  listSkippedLines,
  recogniseClient,
  decodeAs,
  diagnose,
  describeDiagnosis,
  type DescribedDiagnosis,
  findDamagedLines,
  findFrames,
  namesTopicIds,
  nameOpenVersions,
  formatDamagedLine,
  explainRefusedHex,
  formatInputProblem,
  HALF_BYTE,
  parseTypedHex,
  isInputProblem,
  isMeantAsMessage,
  loadExplainer,
  findProse,
  loadSchemas,
  spliced,
  createGuard,
  judgeReading,
  judgeText,
  markCompressed,
  maskQuotation,
  secrecyOfText,
  type TextSecrets,
  SourceText,
  type FoundFrame as FrameWithRows,
  readPrefix,
  type FrameSpec,
  type InputForm,
  type SchemaSources,
} from '../../codec/index.ts'
import { countLines, ItemLister } from './paste-items.ts'
import {
  type DiagnosisContext,
  type FoundFrame,
  type InputResult,
  type KnownFrames,
  MAX_MARKED_TEXT,
  type ReadOptions,
} from './paste-types.ts'
import { readPart } from './read-part.ts'

/** The number of matching specs that are offered. */
const MAX_CANDIDATES = 12

/** How much of a log's start is searched for signs of its client. */
const CLIENT_SAMPLE_LENGTH = 20_000

// oxlint-disable-next-line wirescope/guarded-import -- the page runs the whole job in loadCode
const loadRareParts = () => import('./rare-parts.ts')

/** Reads text or binary data. `step` receives progress messages. */
export const readInput = async (...args: Parameters<typeof readAndJudge>): Promise<InputResult> =>
  (await readAndJudge(...args)).result

const describeSecrecy = (secrets: TextSecrets): Pick<InputResult, 'hasSecrets' | 'hasSecretBytes' | 'isUnvetted'> => ({
  hasSecrets: secrecyOfText(secrets) !== undefined,
  hasSecretBytes: secrets.inBytes === 'secret',
  isUnvetted: secrecyOfText(secrets) !== 'secret',
})

async function readAndJudge(
  input: string | Uint8Array,
  form: InputForm | undefined,
  step: (message: string) => void,
  sources: SchemaSources = { files: [] },
  known?: KnownFrames,
): Promise<{ readonly result: InputResult; readonly secrets: TextSecrets }> {
  const unit = typeof input === 'string' ? 'characters' : 'bytes'
  step(`Reading ${formatNumber(input.length)} ${unit}`)
  const options = { form, schemas: await loadSchemas(sources), spans: input.length <= MAX_MARKED_TEXT }
  const {
    input: parsed,
    refused,
    frames: found,
  } = await (known ? (await loadRareParts()).findWithKnown(input, known, options) : findFrames(input, options))
  const prose = typeof input === 'string' ? findProse(input, parsed) : undefined
  const explanation = prose && (await loadExplainer()).explainText(prose)
  const source = new SourceText(typeof input === 'string' ? input : '')
  const skipped = listSkippedLines(source, parsed)
  const lister = new ItemLister(source, explanation?.answers)
  const ofText = {
    explanation,
    skippedLines: skipped.length,
    strays: countStrays(source, parsed, skipped),
    lines: countLines(source, skipped, explanation?.answers),
  }
  if (isInputProblem(parsed)) {
    const secrets = judgeReading(source, parsed, [])
    return {
      secrets,
      result: { ...ofText, parsed, frames: [], items: lister.list(), refused: [], ...describeSecrecy(secrets) },
    }
  }
  const length = parsed.chunks.reduce((sum, { bytes }) => sum + bytes.length, 0)
  step(`Finding the frames in ${formatNumber(length)} bytes`)
  const frames: FoundFrame[] = []
  const naming = new Set<number>()
  for await (const frame of found) {
    if (namesTopicIds(frame.layout)) naming.add(frames.length)
    frames.push({ ...asMessage(frame), ...(await markCompressed(frame)) })
    lister.add(frame, parsed)
  }
  const secrets = judgeReading(source, parsed, frames)
  const passesNames = naming.size > 0 && naming.size < frames.length
  // oxlint-disable-next-line wirescope/guarded-import -- the page runs the whole job in loadCode
  const named = passesNames ? (await import('./with-topics.ts')).withTopics(frames, naming) : frames
  const result: InputResult = {
    // The chunks are sent without their bytes, which the frames have.
    parsed: { ...parsed, chunks: parsed.chunks.map(({ bytes, ...chunk }) => ({ ...chunk, length: bytes.length })) },
    frames: withPrecedents(named),
    ...ofText,
    items: lister.list(),
    client: recogniseClient(source.text.slice(0, CLIENT_SAMPLE_LENGTH)),
    refused: refused
      .map(({ line, reason }) => `Line ${String(line)}: ${reason}`)
      .concat(
        typeof input === 'string'
          ? findDamagedLines(input, parsed).map((line) => formatDamagedLine(line, parsed.form))
          : [],
      ),
    ...describeSecrecy(secrets),
  }
  return { result, secrets }
}

type TextChoices = Pick<ReadOptions, 'part' | 'known' | 'masks'> & { readonly form?: InputForm | undefined }

/** Reads a text as the user chose to, and judges it whole. */
export async function readText(
  text: string,
  { form, part, known, masks: earlier = [] }: TextChoices,
  step: (message: string) => void,
  sources?: SchemaSources,
): Promise<InputResult> {
  const read = (all: string, own?: KnownFrames): Promise<InputResult> => readInput(all, form, step, sources, own)
  const detected = form === undefined && !part ? await readAndJudge(text, form, step, sources, known) : undefined
  const found = detected?.result ?? (await (part ? readPart(text, part, known, read) : read(text, known)))
  const whole = await judgeText(text, detected?.secrets)
  const guarded = whole === detected?.secrets || !secrecyOfText(whole) ? found : guardReading(found, whole)
  if (!guarded.hasSecrets && earlier.length === 0) return found
  const { listMasks, findLostSecrets } = await loadRareParts()
  const masks = guarded.hasSecrets ? await listMasks(text, guarded, whole) : []
  const lost = findLostSecrets(text, earlier, masks, whole)
  return { ...(lost ? guardReading(guarded, lost) : guarded), masks }
}

/** `whole` is another reading of the same text, which has shown secrets. */
function guardReading(found: InputResult, whole: TextSecrets): InputResult {
  const guard = createGuard(whole)
  const frames = [...found.frames]
  for (const { kind, index, count, ranges } of found.items)
    for (let i = index; kind !== 'error' && i < index + count; i++)
      frames[i] = { ...frames[i]!, ...guard(frames[i]!, ranges) }
  const { hasSecretBytes, isUnvetted } = describeSecrecy(whole)
  return {
    ...found,
    ...(isInputProblem(found.parsed) && { parsed: maskQuotation(found.parsed) }),
    frames,
    hasSecrets: true,
    hasSecretBytes: hasSecretBytes || found.hasSecretBytes,
    isUnvetted: isUnvetted === true && found.isUnvetted === true,
  }
}

/** A record that is shown alone must know, as its table does, that the others of its topic have a registry's prefix. */
function withPrecedents(frames: readonly FoundFrame[]): FoundFrame[] {
  const precedents = new Map<string, Uint8Array>()
  return frames.map((frame) => {
    const { printed, bytes } = frame
    if (!printed) return frame
    const key = `${printed.part} ${printed.record.topic ?? ''}`
    const precedent = precedents.get(key)
    if (readPrefix(bytes)) precedents.set(key, bytes)
    else if (precedent) return { ...frame, printed: { ...printed, precedent } }
    return frame
  })
}

/** All bytes of a text, in any form. Rejects with an error message if it has none. */
export async function readBytes(text: string): Promise<Uint8Array> {
  const { input: parsed, frames } = await findFrames(text)
  if (isInputProblem(parsed)) {
    // A byte or two are too few to be recognised, but a grid expects hex.
    const typed = parseTypedHex(text)
    if (typed?.length) return typed
    const hasHalfByte = !typed && explainRefusedHex(text) === HALF_BYTE
    throw new Error(hasHalfByte ? `Did not write ${HALF_BYTE}` : formatInputProblem(parsed))
  }
  const parts = parsed.chunks.map(({ bytes }) => bytes)
  // The entries of a request log are values, which are encoded frame by frame.
  if (parts.length === 0) for await (const { bytes } of frames) parts.push(bytes)
  return spliced(
    new Uint8Array(0),
    parts.map((bytes) => ({ start: 0, end: 0, bytes })),
  )
}

const UUID = /^\W*[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\W*$/i

/** Whether a text in any form holds a request or response, even a broken one, rather than a value or a few bytes. */
export async function holdsFrame(text: string): Promise<boolean> {
  if (UUID.test(text)) return false
  for await (const frame of (await findFrames(text)).frames) if (isMeantAsMessage(frame)) return true
  return false
}

/**
 * The frame as it is sent to the page: without its layout, and with a copy of its bytes, since a view would clone its
 * whole chunk.
 */
function asMessage(found: FrameWithRows): FoundFrame {
  const { layout: _, ...frame } = found
  const isNamed = frame.sure || 'openVersions' in frame
  const openVersions = isNamed ? undefined : nameOpenVersions(frame.bytes, frame.spec, frame.candidates)
  return {
    ...frame,
    bytes: frame.bytes.slice(),
    spec: namedSpec(found),
    candidates: frame.candidates.slice(0, MAX_CANDIDATES),
    ...(openVersions && { openVersions }),
  }
}

/** How a frame was decoded. Even for a malformed request, the API and version in its header are better than none. */
export function namedSpec({ spec, layout: { subject } }: FrameWithRows): FrameSpec {
  const { apiKey, version } = subject
  if (spec.side !== 'request') return spec
  return { ...spec, ...(apiKey !== undefined && { apiKey }), ...(version !== undefined && { version }) }
}

/** Diagnoses a frame. The result has no layout, because the page decodes its own. */
export function diagnoseFrame(
  bytes: Uint8Array,
  spec: Partial<FrameSpec>,
  { expectedCorrelationId, request, isMasked }: DiagnosisContext = {},
): DescribedDiagnosis {
  const requestLayout = request && decodeAs(request.bytes, request.spec)
  return describeDiagnosis(diagnose(bytes, { ...spec, expectedCorrelationId, requestLayout, isMasked }))
}
