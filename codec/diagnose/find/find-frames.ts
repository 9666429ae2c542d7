/** Finds the frames in input of any form. The site, the CLI and the library all use it. */
import { int32At } from '../../bytes/numbers.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { diagnose, MAX_READS_PER_FRAME } from '../diagnose.ts'
import type { Diagnosis, Foreign } from '../diagnosis.ts'
import { foreignProtocol } from '../recognise/foreign.ts'
import { type Identified, identify, IdentifyState } from '../identify/identify.ts'
import { type ChunkPart, splitChunks } from '../split/split-chunks.ts'
import { byStart, extentOf, inTextOrder } from '../../input/model/claims.ts'
import { isLongLog, readLongLog } from '../../input/long/long-log.ts'
import { parseSource } from '../../input/parse-input.ts'
import {
  type InputChunk,
  type InputForm,
  type InputProblem,
  isInputProblem,
  itemAt,
  type ParsedInput,
  type SkipReason,
} from '../../input/model/parsed-input.ts'
import { ROOT_PATH } from '../../input/model/printed-record.ts'
import { SourceText } from '../../input/model/source-text.ts'
import { Strays } from '../../input/long/strays.ts'
import { textInBytes } from '../../input/file/text-in-bytes.ts'
import { withMarks } from '../../frame/choose-format.ts'
import { decodePlain } from '../../frame/decode.ts'
import { bareSpec, type FrameSpec, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import { isProven } from '../../input/proof/proof.ts'
import { ALL_ROWS, findNamedSecrets, KnownSecrets, type SecretMark } from '../../nested/secrets/echoed-secrets.ts'
import { findPrintedMetadataSecrets } from '../../nested/secrets/value-secrets.ts'
import { isJsonDocument } from '../../nested/values/json.ts'
import { LOGGED_PROBLEM } from '../../input/prose/no-bytes.ts'
import { findKafkaJsonFits } from '../../nested/values/detect-kafka-json.ts'
import type { FindOptions, FoundFrame, FoundInput, StopSignal } from './found-frame.ts'
import { contextOf, inspectNested, plainLayouts, RequestsOfOtherForms } from './frame-context.ts'
import { preferJoinedFields } from './joined-fields.ts'
import { LoggedFrames } from './logged-frames.ts'
import { withMissingStart } from './missing-start.ts'
import { mayHideSecret } from './tail-secrets.ts'
import { literalAsValue, withoutRecordsLength, withRecordsLength, withReplacements } from './unframed.ts'
import { toPrintedFrame } from './printed-frames.ts'
import type { Cut } from '../split/split-gaps.ts'
import { listHoles, sliceWithHoles, withRest } from './cut-frames.ts'
import { API } from '../../catalog/api-keys.ts'

/**
 * Recognises text, or bytes that may be text, and gives the frames in it. Never rejects on input: a text without bytes has
 * an InputProblem and no frames. Rejects with the reason of `signal`, and with RangeError for a format that does not exist.
 */
export async function findFrames(input: string | Uint8Array, options: FindOptions = {}): Promise<FoundInput> {
  options.onProgress?.({ stage: 'text', done: 0, total: input.length })
  const finder = new FrameFinder(options)
  // The caller can show the progress before the text is read, because that cannot be interrupted.
  await finder.slicer.next()
  return finder.find(recogniseInput(input, options.form, options))
}

/** The decode budget for explaining mistakes, shared by all frames of the input. */
const MAX_READS_PER_INPUT = 60_000
/** The cost of a small key or value, roughly, in reads. */
const STEPS_PER_RECORD = 200

/** The place of one frame in the text, and where that frame comes from. */
interface Slot extends Pick<InputChunk, 'extent'> {
  readonly kind: 'record' | 'logged' | 'bytes'
  readonly chunk: number
}

/** Finds the frames in consecutive sections of one input. Indexes and pairing continue from section to section. */
export class FrameFinder {
  readonly slicer: TimeSlicer
  readonly #state = new IdentifyState()
  readonly #secrets = new KnownSecrets()
  readonly #otherForms = new RequestsOfOtherForms()
  readonly #logged: LoggedFrames
  /** The chunks and entries of the sections so far. */
  chunkCount = 0

  constructor(readonly options: FindOptions) {
    this.slicer = new TimeSlicer(options.signal)
    this.#logged = new LoggedFrames(options, this.#secrets, this.#otherForms)
  }

  /** Records, logged messages and bytes each have their own stages. Their frames come in the order of the text. */
  async find(parsed: ParsedInput | InputProblem): Promise<FoundInput> {
    if (isInputProblem(parsed)) return { input: parsed, refused: [], leftOut: [], count: 0, frames: noFrames() }
    const { slicer } = this
    const { spec = {}, schemas } = this.options
    const chunks = parsed.chunks.map((chunk) =>
      isPlain(chunk) ? withRecordsLength(withMissingStart(chunk, chunk.form ?? parsed.form, spec), spec) : chunk,
    )
    const input = { ...parsed, chunks }
    const firstChunk = this.chunkCount
    this.chunkCount += chunks.length + (input.documents?.length ?? 0)
    const { frames: logged, refused } = await this.#logged.encode(input, (steps) => slicer.after(steps))
    const plain = chunks.map((chunk) =>
      isPlain(chunk) ? withReplacements(withoutRecordsLength(chunk), spec, schemas) : undefined,
    )
    const plainIndexes = plain.flatMap((chunk, index) => (chunk ? index : []))
    const parts = splitChunks(
      plain.filter((chunk) => chunk !== undefined),
      spec,
      schemas,
    ).map((part) => ({ ...part, chunk: plainIndexes[part.chunk]! }))
    const slotsOf = (kind: Slot['kind'], indexes: readonly number[]): Slot[] =>
      indexes.map((chunk) => ({ kind, chunk, extent: itemAt(input, chunk)!.extent }))
    const slots = [
      slotsOf(
        'record',
        chunks.flatMap(({ printed }, index) => (printed ? index : [])),
      ),
      slotsOf(
        'logged',
        logged.map(({ entry }) => entry),
      ).sort((a, b) => byStart(extentOf(a), extentOf(b))),
      slotsOf(
        'bytes',
        parts.map(({ chunk }) => chunk),
      ),
    ].reduce(inTextOrder)
    const state = this.#state
    const fromBytes = this.#identify(input, plain, parts)
    const fromLog = this.#logged.pair(logged, () => state.count++)
    async function* frames(): AsyncGenerator<FoundFrame> {
      for (const { kind, chunk } of slots)
        if (kind === 'record') {
          state.count++
          yield toPrintedFrame(chunks[chunk]!, firstChunk + chunk, spec)
          await slicer.after(STEPS_PER_RECORD + chunks[chunk]!.bytes.length)
        } else
          for (let frame; !frame;) {
            const step = (kind === 'logged' ? fromLog : fromBytes).next().value!
            ;({ frame } = step)
            if (kind === 'logged' && frame?.spec.side === 'request')
              state.lastRequest = { index: state.count - 1, spec: frame.spec, id: frame.correlationId }
            if (frame) yield { ...frame, chunk: firstChunk + frame.chunk }
            await slicer.after(step.steps)
          }
    }
    const leftOut = logged.flatMap((frame) => frame.leftOut)
    return { input, refused, leftOut, count: slots.length, frames: frames() }
  }

  *#identify(
    input: ParsedInput,
    chunks: readonly (InputChunk | undefined)[],
    parts: readonly ChunkPart[],
  ): Generator<{ readonly frame?: FoundFrame; readonly steps: number }, undefined> {
    const { spec = {}, onProgress } = this.options
    const identified = identify(parts, spec, this.#state)
    const reads = Math.min(MAX_READS_PER_FRAME, Math.ceil(MAX_READS_PER_INPUT / parts.length))
    const hasWords = input.skipped.some(({ why }) => WORDS.includes(why))
    /** The last chunk that has shown a login or a secret. */
    let secretChunk = -1
    let followsLogin = false
    for (const [done, part] of parts.entries()) {
      const chunk = chunks[part.chunk]!
      const { form = input.form, recordsLengthWidth = 0 } = chunk
      // For this part, a request in another form is pending on its connection too.
      const id = int32At(part.bytes, 4)
      const pending = this.#state.connections.of(part.connection)
      const request = pending.peek(id) ? undefined : this.#otherForms.find(id, form)
      if (request) pending.add(id, request)
      let step = identified.next().value!
      for (; !step.found; step = identified.next().value!) yield step
      if (request) pending.cancel(id, request)
      onProgress?.({ stage: 'frames', done, total: parts.length })
      const found = mayBePrintedValue(chunk, hasWords) ? literalAsValue(step.found, chunk) : step.found
      // What is left of a frame whose start is in a gap can be the end of a password.
      const isRestOfLogin = part.format === UNRECOGNISED_FORMAT && part.chunk === secretChunk
      const mayBeSecret = isRestOfLogin || mayHideSecret(chunk, part, found.frame, followsLogin)
      const lacksStart = part.format === UNRECOGNISED_FORMAT && !part.cut
      const own = frameOf(found, chunk, { cut: part.cut, lacksStart, mayBeSecret }, spec, this.#secrets)
      followsLogin = LOGIN_APIS.includes(own.spec.apiKey ?? -1)
      if (followsLogin || (own.hasSecrets && !mayBeSecret)) secretChunk = part.chunk
      const frame = {
        ...(part.cut ? withRest(own, sliceWithHoles(chunk, part.start, part.cut.restEnd)) : own),
        start: part.start + recordsLengthWidth,
        reads,
      }
      yield { frame: this.#otherForms.track(frame, this.#state.count - 1, form), steps: step.steps }
    }
  }
}

const LOGIN_APIS: readonly number[] = [API.SaslHandshake, API.SaslAuthenticate]

const isPlain = ({ printed, frame }: InputChunk): boolean => !printed && !frame

const WORDS: readonly SkipReason[] = ['code', 'prose', 'words-around-a-dump']

/**
 * Programs print a key or value among words, or shorten it. So there, bytes that spell plain text are a key or value.
 * What a side of a connection sent is neither.
 */
function mayBePrintedValue({ connection, direction, isGuess, holes }: InputChunk, hasWords: boolean): boolean {
  const wasSent = connection !== undefined || typeof direction === 'number'
  return !wasSent && (hasWords || isGuess === true || holes.length > 0)
}

/** What is wrong with a found frame. `chosen` has priority over how it was recognised. A known layout is not decoded again. */
export function diagnoseFound(frame: FoundFrame, chosen: Parameters<typeof diagnose>[1] = {}): Diagnosis {
  const isMasked = frame.marks?.some(([path]) => path === ALL_ROWS)
  if (frame.foreign) return withMarksOf(frame, diagnose(frame.bytes, { ...chosen, isMasked }))
  // A request names its own API and version; if the caller chose others, the diagnosis says so.
  const found = diagnose(
    frame.bytes,
    frame.printed?.part === 'key'
      ? frame.spec
      : { ...frame.spec, ...chosen, expectedCorrelationId: frame.expectedCorrelationId, isMasked },
    { ...frame, layout: plainLayouts.get(frame.layout) ?? frame.layout },
  )
  const diagnosis = withMarksOf(frame, found)
  if (!frame.spec.holes || frame.spec.gap) return diagnosis
  // Bytes that are missing in the text are no mistake in the frame.
  const { rootCause: _, consequences: __, ...rest } = diagnosis
  return { ...rest, explanations: [] }
}

function withMarksOf({ marks }: FoundFrame, diagnosis: Diagnosis): Diagnosis {
  return marks ? { ...diagnosis, layout: withMarks(diagnosis.layout, marks) } : diagnosis
}

async function* noFrames(): AsyncGenerator<never> {}

/** Whether the user said what the bytes are. They need not look like frames then. */
export const hasSpec = ({ spec = {} }: FindOptions): boolean =>
  Object.values<unknown>(spec).some((one) => one !== undefined)

/** The bytes in a whole text, or binary data itself. */
export function recogniseInput(
  input: string | Uint8Array,
  form: InputForm | undefined,
  options: Pick<FindOptions, 'spans' | 'spec'> = {},
): ParsedInput | InputProblem {
  const bytes = typeof input === 'string' ? undefined : input
  const text =
    typeof input === 'string' ? input : form === 'binary' ? undefined : textInBytes(input, form !== undefined)
  if (text === undefined) return asBinaryInput(bytes!)
  const parse = (source: SourceText): ParsedInput | InputProblem => recogniseText(source, form, bytes)
  const source = new SourceText(text, options.spans)
  const hasStrays = form === undefined && !hasSpec(options) && isLongLog(text)
  return hasStrays ? readLongLog(source, new Strays(), parse) : parse(source)
}

/** `encoded` is the text as it was given, if that was in bytes. */
export function recogniseText(
  source: SourceText,
  form: InputForm | undefined,
  encoded?: Uint8Array,
): ParsedInput | InputProblem {
  const { text } = source
  const bytes = (): Uint8Array => encoded ?? utf8Encode(text)
  // Its arrays of numbers and its base64 are fields, not the bytes of a frame.
  if (form === undefined && findKafkaJsonFits(text).length > 0) return asJsonInput(bytes())
  if (form !== undefined) return form === 'binary' ? asBinaryInput(bytes()) : parseSource(source, form)
  const found = preferJoinedFields(text, parseSource(source), source.tracksSpans)
  if (ACCESS_LOG.test(text)) return found
  if (HTTP_REQUEST.test(text) && !hasProvenBytes(found)) return asBinaryInput(bytes())
  if (!isInputProblem(found) || found.problem !== 'no-bytes') return found
  // The response of a web server is text without a dump, but it can still be recognised.
  const foreign = foreignProtocol(bytes())
  if (foreign && foreign.protocol !== 'text') return asBinaryInput(bytes())
  return isJsonValue(text) && !isErrorInJsonLog(text, found) ? asJsonInput(bytes()) : found
}

/** Its tokens and cookies look like hex or base64. */
const HTTP_REQUEST = /^[A-Z]{3,20} [^ \n]{1,8192} HTTP\/\d/
/** A status after the request's line shows a server's log. */
const ACCESS_LOG = /^[A-Z]{3,20} [^ \n]{1,8192} HTTP\/[\d.]+[ -]+[1-5]\d\d\b/

const hasProvenBytes = (found: ParsedInput | InputProblem): boolean =>
  !isInputProblem(found) &&
  (found.documents !== undefined || found.chunks.some((chunk) => !isPlain(chunk) || isProven(chunk.bytes)))

const MAX_JSON_VALUE_LENGTH = 8 << 20

/** Whether text without any bytes in it is a JSON value, and not a line of a log. */
const isJsonValue = (text: string): boolean =>
  text.length <= MAX_JSON_VALUE_LENGTH &&
  isJsonDocument(utf8Encode(text)) &&
  !/"(?:logger|correlationId|apiKey|hex)"\s*:/.test(text)

const isErrorInJsonLog = (text: string, { client }: InputProblem): boolean =>
  LOGGED_PROBLEM.test(text) || (client !== undefined && /error|exception|warn|fail/i.test(text))

const asBinaryInput = (bytes: Uint8Array): ParsedInput => ({
  form: 'binary',
  chunks: [{ bytes, holes: [] }],
  skipped: [],
  alternatives: [],
})

/** It is as legible as a printed record, and so it is masked like one. */
function asJsonInput(bytes: Uint8Array): ParsedInput {
  const hasSecret = findPrintedMetadataSecrets(bytes).length > 0 || findNamedSecrets(bytes).length > 0
  return { ...asBinaryInput(bytes), ...(hasSecret && { chunks: [{ bytes, holes: [], hasSecret }] }) }
}

/** Protocols that are not text; their bytes are shown as Kafka would read them. */
const BINARY_PROTOCOLS: readonly Foreign['protocol'][] = ['tls', 'proxy', 'postgres', 'amqp', 'http2']

function frameOf(
  { frame, layout: known }: Identified,
  input: InputChunk,
  {
    cut,
    lacksStart,
    mayBeSecret,
  }: { readonly cut: Cut | undefined; readonly lacksStart: boolean; readonly mayBeSecret: boolean },
  stated: Partial<FrameSpec>,
  secrets: KnownSecrets,
): FoundFrame {
  const { bytes: all, direction } = input
  const { chunk, start, end, sure, candidates, foreign, correlationId, expectedCorrelationId, partner } = frame
  const bytes = all.subarray(start, end)
  const isText = foreign && !BINARY_PROTOCOLS.includes(foreign.protocol)
  // Only its request shows that a response should have a size.
  const needsSize = frame.side === 'request' || partner !== undefined
  const isFoundWithoutSize = frame.format === 'header+body' && stated.format === undefined
  const lacksSize = needsSize && isFoundWithoutSize && !cut
  const spec: FrameSpec = {
    ...bareSpec(frame),
    ...(isText ? { format: 'reading:text' as const } : lacksSize && { lacksSize }),
    ...(cut && { gap: cut.length === undefined ? {} : { length: cut.length } }),
    ...(lacksStart && { lacksStart }),
  }
  const layout = known && !cut && !lacksStart ? known : decodePlain(bytes, spec)
  // A frame masks its own secrets.
  const isSecretValue = input.hasSecret === true && spec.format.startsWith('reading:')
  const marks: SecretMark[] = []
  if (mayBeSecret) marks.push([ALL_ROWS, 'secret'])
  else if (isSecretValue) marks.push([ROOT_PATH, 'secret'])
  return {
    bytes,
    start,
    chunk,
    spec,
    sure,
    candidates,
    ...inspectNested(layout, secrets, input.connection, marks),
    ...(foreign && { worst: 'error' as const }),
    holes: listHoles(input, start, end, cut !== undefined),
    leftOut: [],
    ...(direction !== undefined && { direction }),
    ...(foreign && { foreign }),
    ...(frame.isHinted && { isHinted: true }),
    ...(spec.format === UNRECOGNISED_FORMAT && stated.apiKey !== undefined && { unfitApiKey: stated.apiKey }),
    ...(input.isGuess && { isTextGuessed: true }),
    ...(correlationId !== undefined && { correlationId }),
    ...(expectedCorrelationId !== undefined && { expectedCorrelationId }),
    ...(partner !== undefined && { partner }),
    ...(frame.answersAgain !== undefined && { answersAgain: frame.answersAgain }),
    ...(frame.newline !== undefined && { newline: frame.newline }),
    ...contextOf(
      { ...input, time: input.times?.find((packet) => packet.end >= end)?.time ?? input.time },
      end + (frame.newline ?? 0) === all.length,
    ),
  }
}

/** The work in one slice, counted as in `Layout.steps`: about ten milliseconds. */
const STEPS_PER_SLICE = 500_000

/** Divides long work into time slices. Between them a page can draw, a click can cancel and output can be written. */
class TimeSlicer {
  #steps = 0

  constructor(readonly signal: StopSignal | undefined) {}

  /** Counts work, and yields when the slice is used up. Rejects if the signal is aborted. */
  async after(steps: number): Promise<void> {
    this.#steps += steps
    if (this.#steps >= STEPS_PER_SLICE) await this.next()
    else this.signal?.throwIfAborted()
  }

  /** Ends the slice: everything that waits in the event loop runs first. */
  async next(): Promise<void> {
    this.signal?.throwIfAborted()
    this.#steps = 0
    await new Promise<void>((resolve) => setTimeout(resolve, 0))
    this.signal?.throwIfAborted()
  }
}
