/** The label that each request in view has in the sequence. It takes a decode, so other rows have none, and no filter searches it. */
import { decodeAs, labelRequest, specOf, type StoredConversation } from '../../../codec/index.ts'
import { type ListAnalysis, MAX_PREVIEWS } from './list-analysis.ts'

/** A larger request gets no label. So much is also read at a time, so that the worker soon answers the page again. */
const MAX_LABELLED_BYTES = 4 << 20

interface Label {
  readonly text: string
  /** The ids that it shows in place of topics' names. */
  readonly unnamed: readonly string[]
}

export class RequestLabels {
  readonly #labels = new Map<number, Label>()

  constructor(
    private readonly stored: StoredConversation,
    private readonly analysis: ListAnalysis,
  ) {}

  /** Empty if it has none, or has not been read yet. */
  of(frame: number): string {
    return this.#labels.get(frame)?.text ?? ''
  }

  /** The next requests to read, out of the first frames of some exchanges. */
  listUnread(frames: readonly number[]): number[] {
    const { list, topics } = this.analysis
    const isWholeRequest = (frame: number): boolean =>
      list.kind(frame) === 'message' && !list.isResponse(frame) && list.isComplete(frame)
    const isOutdated = (frame: number): boolean =>
      this.#labels.get(frame)?.unnamed.some((id) => topics.names.has(id)) ?? true
    let bytes = 0
    return frames
      .filter((frame) => isWholeRequest(frame) && list.size(frame) <= MAX_LABELLED_BYTES && isOutdated(frame))
      .filter((frame) => (bytes += list.size(frame)) <= MAX_LABELLED_BYTES)
  }

  async read(frames: readonly number[]): Promise<void> {
    // A frame whose file has gone is not asked for again.
    for (const frame of frames) this.#labels.set(frame, { text: this.of(frame), unnamed: [] })
    await this.stored.readFrames(frames, (frame, bytes) => void this.#labels.set(frame, this.#label(frame, bytes)))
    for (const frame of this.#labels.keys()) if (this.#labels.size > MAX_PREVIEWS) this.#labels.delete(frame)
  }

  #label(frame: number, bytes: Uint8Array): Label {
    const { list, topics, notes } = this.analysis
    const unnamed: string[] = []
    const topicName = (id: string): string => {
      if (!topics.names.has(id)) unnamed.push(id)
      return notes.topicName(id)
    }
    const layout = decodeAs(bytes, list.omissions?.get(frame)?.spec ?? specOf(list, frame, bytes))
    return { text: labelRequest(layout, topicName, list.withoutRecords.has(frame)), unnamed }
  }
}
