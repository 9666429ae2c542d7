/** `wirescope frames --format mermaid`: the exchanges that match, as the Sequence tab draws them. */
import {
  buildSequence,
  ConversationAnalysis,
  describeRows,
  type Exchange,
  formatMermaid,
  formatNumber,
  type FrameList,
  type FrameSink,
  MAX_EXPORTED_ROWS,
  timeRangeOf,
  withTimeRange,
  withUsedLanes,
} from '../../codec/index.ts'
import type { Io } from '../io.ts'
import { UsageError } from '../command.ts'

/** Labels need the bytes of their frames, but which frames get an arrow is known only at the end. */
const MAX_BUFFERED_BYTES = 256 << 20

export class MermaidDiagram {
  readonly #analysis: ConversationAnalysis
  readonly #exchanges: number[] = []
  readonly #bytes = new Map<number, Uint8Array>()
  #size = 0

  constructor(list: FrameList) {
    this.#analysis = new ConversationAnalysis(list)
  }

  /** Must be called for every frame, so that the model is complete. */
  readonly addFrame: FrameSink = (index, bytes, gaps) => this.#analysis.search(index, bytes, gaps)

  /** Called for each exchange that matches the filter. */
  readonly addExchange = ({ request, response, bytes }: Exchange): void => {
    const frames = [request, response].filter((frame) => frame >= 0)
    this.#exchanges.push(frames[0]!)
    for (const [i, own] of bytes().entries())
      if ((this.#size += own.length) <= MAX_BUFFERED_BYTES) this.#bytes.set(frames[i]!, own)
  }

  /** Rejects with UsageError if it is too long. */
  async print(filterText: string, io: Io): Promise<void> {
    const analysis = this.#analysis
    analysis.drainCompleted()
    const options = { isFiltered: withTimeRange(filterText, undefined) !== '', timeRange: timeRangeOf(filterText) }
    const sequence = buildSequence(
      analysis,
      options,
      this.#exchanges.sort((a, b) => a - b),
    )
    const { length } = sequence.rows
    if (length > MAX_EXPORTED_ROWS)
      throw new UsageError(
        `the diagram would have ${formatNumber(length)} steps, and the limit is ${MAX_EXPORTED_ROWS}: narrow it with --filter, such as 'group=shop' or 'time>2s time<5s'`,
      )
    if (length === 0) io.note('There are no requests or responses to draw.')
    if (this.#size > MAX_BUFFERED_BYTES) io.note('The frames are too large to keep, so later arrows lack their values.')
    const rows = describeRows(sequence, 0, length, (frame) => this.#bytes.get(frame))
    await io.write(formatMermaid(withUsedLanes({ lanes: sequence.lanes.shown, rows })))
  }
}
