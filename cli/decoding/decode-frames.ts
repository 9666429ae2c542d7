/** Diagnoses the frames of an input one after another, and opens their compressed content. */
import type { Diagnosis, FoundFrame, FoundInput, FrameSpec, Layout, Severity } from '../../codec/index.ts'
import {
  checkResponse,
  decodeAs,
  diagnoseFound,
  FactReader,
  findLateRecords,
  FrameList,
  isBroken,
  judgeDiagnosis,
  markerKeyIn,
  openAllCompressed,
  openValues,
  readAs,
  RecordReader,
  withLateRecords,
  withRecords,
  worstOf,
  type LayoutVerdict,
  type ResponseMismatch,
} from '../../codec/index.ts'
import { EXIT } from '../process/command.ts'
import type { ProgressLine } from '../process/progress.ts'
import type { SchemaSupply } from '../schemas/schema-supply.ts'

export interface InputFrame extends FoundFrame {
  /** The request of a response, if it is not among the frames. */
  readonly request?: Layout
  /** How a response breaks the pairing rule, if its whole connection shows that. */
  readonly outOfTurn?: Pick<ResponseMismatch, 'title' | 'rule' | 'path'>
}

export interface DiagnosedFrame {
  readonly index: number
  /** Undefined for a text that is streamed. */
  readonly count: number | undefined
  readonly bytes: Uint8Array
  readonly found: FoundFrame
  readonly diagnosis: Diagnosis
  /** The frame itself, then the decompressed content of its batches, in order. */
  readonly spaces: readonly Layout[]
  readonly verdict: LayoutVerdict
  /** For a response whose request is known: the rules that it breaks. */
  readonly mismatches: readonly ResponseMismatch[]
  /** The worst severity of all problems. */
  readonly severity: Severity | 'none'
}

/** The exit status for a frame. */
export const statusOf = ({ severity }: DiagnosedFrame): number => (isBroken(severity) ? EXIT.broken : EXIT.decoded)

export interface DecodeFramesOptions {
  /** The maximum decompressed size of one batch in bytes. */
  readonly limit?: number
  /** The topic of all records. */
  readonly topic?: string
  readonly supply?: SchemaSupply
  /** By topic id, as the user gave them. */
  readonly topicNames?: ReadonlyMap<string, string>
  /** Gets a sentence if batches are left compressed. */
  readonly onLimit?: (note: string) => void
}

/** Requests that never get a response, as with acks=0, must not fill the memory. */
const MAX_PENDING_BYTES = 64 << 20
const ENTRY_BYTES = 1024

/** The requests that have no response yet, by their index among the frames. */
class RecentRequests {
  readonly #entries = new Map<number, { readonly bytes: Uint8Array; readonly spec: FrameSpec }>()
  #size = 0
  #oldest = 0

  add(index: number, bytes: Uint8Array, spec: FrameSpec): void {
    while (this.#size > MAX_PENDING_BYTES) this.#delete(this.#oldest++)
    this.#entries.set(index, { bytes: new Uint8Array(bytes), spec })
    this.#size += ENTRY_BYTES + bytes.length
  }

  remove(index = -1): Layout | undefined {
    const entry = this.#entries.get(index)
    this.#delete(index)
    return entry && decodeAs(entry.bytes, entry.spec)
  }

  #delete(index: number): void {
    const entry = this.#entries.get(index)
    if (entry) this.#size -= ENTRY_BYTES + entry.bytes.length
    this.#entries.delete(index)
  }
}

function withPairing(mismatches: ResponseMismatch[], { outOfTurn }: InputFrame): ResponseMismatch[] {
  if (!outOfTurn || mismatches.some(({ kind }) => kind === 'pairing')) return mismatches
  const { title, rule, path } = outOfTurn
  // In a capture, the correlation id follows the size.
  const field = { path, start: 4, end: 8, label: 'Out of turn' }
  return [{ kind: 'pairing', code: 'response-pairing', title, rule, ...field }, ...mismatches]
}

/** `chosen` is what the options say about every frame. */
export async function* decodeFrames(
  { count, frames }: Pick<FoundInput, 'count'> & { readonly frames: AsyncIterable<InputFrame> },
  chosen: Partial<FrameSpec>,
  progress: ProgressLine,
  { limit, topic, supply, topicNames = new Map(), onLimit }: DecodeFramesOptions = {},
): AsyncGenerator<DiagnosedFrame> {
  let index = 0
  const requests = new RecentRequests()
  const reader = new FactReader(new FrameList())
  const records = new RecordReader({ topics: reader.topics })
  for (const [id, name] of topicNames) reader.nameTopic(id, name)
  for await (const found of frames) {
    const request = found.request ?? requests.remove(found.partner)
    const marker = !found.sure && markerKeyIn(topic, found.bytes)
    const diagnosed = diagnoseFound(found, { ...marker, ...chosen, requestLayout: request })
    const read = topic === undefined ? diagnosed.layout : readAs(diagnosed.layout, '', `topic:${topic}`)
    const frame = {
      index,
      bytes: found.bytes,
      spec: { ...found.spec, ...chosen, topic },
      printed: found.printed?.record,
    }
    if (supply?.isGiven === true) {
      reader.learn(frame)
      records.schemas = await supply.fetchFor([frame], reader.topics)
      records.learnPrefixes(frame)
    }
    const whole = withRecords(read)
    const layout = openValues(whole, {
      schemas: supply?.schemas,
      precedents: supply?.isGiven === true ? records.listPrecedents(frame) : undefined,
      topicNames: reader.topics.names,
      printed: found.printed,
    })
    const spaces = await openAllCompressed(layout, { limit, onLimit })
    const diagnosis = withLateRecords(
      { ...diagnosed, layout, ...(layout.tape !== whole.tape && { problems: layout.problems }) },
      spaces.length > 1 ? findLateRecords(layout, spaces.slice(1)) : [],
    )
    const severity = worstOf([diagnosis, ...spaces.slice(1).flatMap(({ problems }) => problems)])
    const verdict = judgeDiagnosis(diagnosis, spaces.slice(1), found.spec)
    if (diagnosis.spec.side === 'request') requests.add(index, found.bytes, diagnosis.spec)
    const mismatches = withPairing(request ? checkResponse(layout, request, { races: 'remark' }) : [], found)
    yield { index: index++, count, bytes: found.bytes, found, diagnosis, spaces, verdict, mismatches, severity }
    // A closed pipe is noticed only if other events can be handled in between.
    await progress.yieldToEvents()
  }
}
