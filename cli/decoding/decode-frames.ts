/** Diagnoses the frames of an input one after another, and opens their compressed content. */
import type { Assessment, Diagnosis, FoundFrame, FoundInput, FrameSpec, Layout, OutOfTurn } from '../../codec/index.ts'
import {
  assessFrame,
  decodeAs,
  diagnoseFound,
  FactReader,
  FrameList,
  isBroken,
  markerKeyIn,
  markCompressed,
  openAllCompressed,
  openValues,
  readAs,
  unmask,
  withRecords,
} from '../../codec/index.ts'
import { EXIT } from '../process/command.ts'
import type { ProgressLine } from '../process/progress.ts'
import type { SchemaSupply } from '../schemas/schema-supply.ts'

export interface InputFrame extends FoundFrame {
  /** The request of a response, if it is not among the frames. */
  readonly request?: Layout
  readonly outOfTurn?: OutOfTurn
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
  readonly assessment: Assessment
  /** The request of a response, if it is known. */
  readonly request?: Layout | undefined
}

/** The exit status for a frame. */
export const statusOf = ({ assessment }: DiagnosedFrame): number =>
  isBroken(assessment.severity) ? EXIT.broken : EXIT.decoded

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
  readonly showSecrets?: boolean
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

function unmaskCause(diagnosis: Diagnosis): Diagnosis {
  const { rootCause: cause } = diagnosis
  if (!cause?.unmasked) return diagnosis
  return { ...diagnosis, rootCause: { ...unmask(cause), ...(cause.problem && { problem: unmask(cause.problem) }) } }
}

/** `chosen` is what the options say about every frame. */
export async function* decodeFrames(
  { count, frames }: Pick<FoundInput, 'count'> & { readonly frames: AsyncIterable<InputFrame> },
  chosen: Partial<FrameSpec>,
  progress: ProgressLine,
  { limit, topic, supply, topicNames = new Map(), onLimit, showSecrets }: DecodeFramesOptions = {},
): AsyncGenerator<DiagnosedFrame> {
  let index = 0
  const requests = new RecentRequests()
  const reader = new FactReader(new FrameList())
  const records =
    supply?.isGiven === true
      ? new (await import('../schemas/record-reader.ts')).RecordReader({ topics: reader.topics })
      : undefined
  for (const [id, name] of topicNames) reader.nameTopic(id, name)
  for await (const unmarked of frames) {
    // In a broken frame, compressed bytes with a secret can be read as fields of any kind.
    const mayMisread = showSecrets !== true && isBroken(unmarked.worst)
    const found = mayMisread ? { ...unmarked, ...(await markCompressed(unmarked)) } : unmarked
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
    if (supply && records) {
      reader.learn(frame)
      records.schemas = await supply.fetchFor([frame], reader.topics)
      records.learnPrefixes(frame)
    }
    const layout = openValues(withRecords(read), {
      schemas: supply?.schemas,
      precedents: records?.listPrecedents(frame),
      topicNames: reader.topics.names,
      printed: found.printed,
    })
    const spaces = await openAllCompressed(layout, { limit, onLimit })
    const diagnosis = { ...(showSecrets === true ? unmaskCause(diagnosed) : diagnosed), layout }
    const { spec, outOfTurn } = found
    const assessment = assessFrame(diagnosis, { decompressed: spaces.slice(1), spec, request, outOfTurn, showSecrets })
    if (diagnosis.spec.side === 'request') requests.add(index, found.bytes, diagnosis.spec)
    yield { index: index++, count, bytes: found.bytes, found, diagnosis, spaces, assessment, request }
    // A closed pipe is noticed only if other events can be handled in between.
    await progress.yieldToEvents()
  }
}
