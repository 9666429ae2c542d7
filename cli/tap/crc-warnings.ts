/** Words the tap's warnings of batches with a wrong CRC: one for each sender and cause. */
import {
  API,
  describeCrcCause,
  endpointsOf,
  explainCrc,
  FactReader,
  type FrameList,
  listCorruptBatches,
  TopicIndex,
} from '../../codec/index.ts'

const MAX_WARNINGS = 100
/** Forwarding waits for the check, so no more is verified in one second. */
const MAX_BYTES_PER_SECOND = 16 << 20

export class CrcWarnings {
  readonly #reader: FactReader
  readonly #reported = new Set<string>()
  #second = 0
  #checkedBytes = 0

  /** `onSkip` is called for each frame that is not verified. */
  constructor(
    private readonly list: FrameList,
    private readonly onSkip: () => void,
  ) {
    this.#reader = new FactReader(list, new TopicIndex())
  }

  /** Consumes the next frame of the list. Undefined unless it has a new mistake. */
  check(index: number, bytes: Uint8Array): string | undefined {
    const { list } = this
    const isResponse = list.isResponse(index)
    const apis: readonly number[] = isResponse ? [API.Fetch, API.ShareFetch] : [API.Produce]
    if (!apis.includes(list.apiKey(index)) || this.#reported.size === MAX_WARNINGS) return undefined
    if (!this.#hasTime(index, bytes.length) || this.#reader.read(index, bytes).isMalformed) return undefined
    const [corrupt] = listCorruptBatches(bytes, this.#reader.details.recordSets, () => undefined)
    if (!corrupt) return undefined
    const { client, broker } = endpointsOf(list.connections[list.connection(index)]!)
    const cause = explainCrc(corrupt.batch)
    const key = `${isResponse ? broker : list.connections[list.connection(index)]!.clientId} ${cause}`
    if (this.#reported.has(key)) return undefined
    this.#reported.add(key)
    return `Warning: ${isResponse ? broker : client} sent a batch with a wrong CRC. ${describeCrcCause(list, index, bytes, cause)}`
  }

  #hasTime(index: number, length: number): boolean {
    const second = Math.floor(this.list.time(index) / 1e6)
    if (second !== this.#second) [this.#second, this.#checkedBytes] = [second, 0]
    const hasTime = this.#checkedBytes < MAX_BYTES_PER_SECOND
    if (hasTime) this.#checkedBytes += length
    else this.onSkip()
    return hasTime
  }
}
