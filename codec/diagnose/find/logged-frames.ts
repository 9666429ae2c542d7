/** The frames that a text describes: logged messages, entries of a request log, JSON Lines. They name their API. */
import { EncodeError } from '../../bytes/encode-error.ts'
import { decodePlain } from '../../frame/decode.ts'
import { type Format, type FrameSpec, hasHeader, isFrame } from '../../frame/frame-spec.ts'
import { PendingByConnection } from '../../frame/pairing.ts'
import { inTextOrder } from '../../input/model/claims.ts'
import type { InputChunk, InputForm, ParsedInput } from '../../input/model/parsed-input.ts'
import type { KnownSecrets } from '../../nested/secrets/echoed-secrets.ts'
import type { FindOptions, FoundFrame, RefusedEntry } from './found-frame.ts'
import { contextOf, inspectNested, type RequestsOfOtherForms } from './frame-context.ts'
import { encodeLogEntry, type LoggedFrame } from './log-entry.ts'
import { LogTimeline } from './log-timeline.ts'
import { cutAtGap } from '../../frame/cut-at-gap.ts'
import { withRest } from './cut-frames.ts'

interface EntryFrame extends LoggedFrame, Partial<Omit<InputChunk, 'bytes' | 'holes'>> {
  /** As `FoundFrame.chunk` counts, within its section. */
  readonly entry: number
  readonly form: InputForm
  readonly format?: Format
  readonly size?: number
  readonly isApiGuessed?: true
}

type ApiVersion = Pick<FrameSpec, 'apiKey' | 'version'>

interface PendingRequest {
  readonly index: number
  readonly spec: ApiVersion
}

/** The cost of encoding an entry, roughly, in reads. */
const STEPS_PER_ENTRY = 10_000

/** For consecutive sections of one input. */
export class LoggedFrames {
  readonly #requests = new PendingByConnection<PendingRequest>()
  readonly #timeline: LogTimeline

  constructor(
    readonly options: FindOptions,
    readonly secrets: KnownSecrets,
    readonly otherForms: RequestsOfOtherForms,
  ) {
    this.#timeline = new LogTimeline(options.logClock)
  }

  /** The frames of a section, in the order in which they were sent. `pause` gets the work that was done. */
  async encode(
    { form, chunks, documents = [], events }: ParsedInput,
    pause: (steps: number) => Promise<void>,
  ): Promise<{ frames: readonly EntryFrame[]; refused: readonly RefusedEntry[] }> {
    const messages = chunks.flatMap((chunk, entry): EntryFrame | [] =>
      chunk.frame ? { ...chunk, ...chunk.frame, form: chunk.form ?? form, entry, leftOut: [] } : [],
    )
    const entries: EntryFrame[] = []
    const refused: RefusedEntry[] = []
    for (const [index, document] of documents.entries()) {
      this.options.onProgress?.({ stage: 'log', done: index, total: documents.length })
      const { logged, extent } = document
      try {
        for (const frame of await encodeLogEntry(document))
          entries.push({ ...frame, entry: chunks.length + index, form: 'request-log', logged, extent })
      } catch (error) {
        if (!(error instanceof EncodeError)) throw error
        refused.push({ line: document.line, reason: error.message })
      }
      await pause(STEPS_PER_ENTRY)
    }
    return { frames: this.#timeline.arrange(inTextOrder(messages, entries), events), refused }
  }

  /** Decodes and pairs each frame when it is requested. `nextIndex` counts the frames of all forms. */
  *pair(
    frames: readonly EntryFrame[],
    nextIndex: () => number,
  ): Generator<{ readonly frame: FoundFrame; readonly steps: number }, undefined> {
    // An entry of a request log holds both frames. Those of other entries can lie between them.
    const answered = new Set(frames.flatMap(({ side, entry }) => (side === 'response' ? entry : [])))
    const ownRequests = new Map<number, number>()
    for (const frame of frames) {
      const { entry, side, bytes, direction, holes = [], leftOut } = frame
      const index = nextIndex()
      let spec = specOf(frame, frame)
      let layout = decodePlain(bytes, spec)
      const idRow = layout.row('header.correlationId')
      const correlationId = idRow < 0 ? undefined : Number(layout.value(idRow))
      let partner = ownRequests.get(entry)
      if (side === 'request' && answered.has(entry)) ownRequests.set(entry, index)
      else if (hasHeader(spec) && partner === undefined) {
        const request = this.#match(frame, index, correlationId)
        partner = request?.index
        if (frame.apiKey < 0 && request) {
          spec = specOf(frame, request.spec)
          layout = decodePlain(bytes, spec)
        }
      }
      // The other logs omit only whole fields.
      const head = frame.form === 'frame-lines' ? cutAtGap({ bytes, spec }, holes) : { bytes, spec }
      const isCut = head.spec.gap !== undefined
      if (isCut) layout = decodePlain(head.bytes, head.spec)
      const found: FoundFrame = {
        start: 0,
        sure: !frame.isApiGuessed,
        candidates: [],
        ...inspectNested(layout, this.secrets, frame.connection),
        leftOut,
        ...head,
        chunk: entry,
        correlationId,
        holes: holes.flatMap(({ at }) => (at <= head.bytes.length ? at : [])),
        ...(frame.size !== undefined && { incomplete: { size: frame.size, holes } }),
        ...(direction !== undefined && { direction }),
        ...(partner !== undefined && { partner }),
        ...(frame.isGuess && { isTextGuessed: true }),
        ...contextOf(frame),
      }
      yield {
        frame: this.otherForms.track(isCut ? withRest(found, { bytes, holes }) : found, index, frame.form),
        steps: layout.steps,
      }
    }
  }

  /** Remembers a request. For a response, returns its request. */
  #match(frame: EntryFrame, index: number, correlationId: number | undefined): PendingRequest | undefined {
    const { side, apiKey, version, connection, form } = frame
    // Without a connection name, the API helps to separate the frames of different connections.
    const key = connection ? (correlationId ?? 0) : `${String(apiKey)} ${String(correlationId)}`
    const pending = this.#requests.of(connection?.id)
    if (side === 'request') {
      if (!frame.isResponseOmitted) pending.add(key, { index, spec: { apiKey, version } })
      return undefined
    }
    return pending.take(key) ?? this.otherForms.find(correlationId ?? NaN, form, apiKey)
  }
}

function specOf(
  { format, side, bytes, holes = [], leftOut }: EntryFrame,
  { apiKey = -1, version }: ApiVersion,
): FrameSpec {
  return {
    // A hole before the first byte can only be a missing size. One at the end is the rest of a truncated line.
    format: format ?? (holes[0]?.at === 0 ? 'header+body' : 'size+header+body'),
    ...((format === undefined || isFrame({ format })) && { side }),
    ...(apiKey >= 0 && { apiKey, version }),
    ...(leftOut.length > 0 && { hasStandIns: true }),
    ...(holes.length > 0 && { holes: holes.filter(({ at }) => at > 0 && at < bytes.length) }),
  }
}
