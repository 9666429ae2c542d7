/** A story's recording as a list of arrows, whose fields are looked up by selector. ../story.ts explains selectors. */
import {
  type ArrowRow,
  buildSequence,
  ConversationAnalysis,
  decodeListed,
  describeRows,
  type Lane,
  type Layout,
  partitionsIn,
  type SequenceOptions,
  StoredConversation,
} from '../../../../codec/index.ts'
import type { Arrow } from '../story.ts'

export class Recording {
  readonly lanes: readonly Lane[]
  /** Every request, response and close, in order. */
  readonly arrows: readonly RecordedArrow[]
  readonly #sections: readonly string[]
  readonly #layouts = new Map<number, Layout>()

  private constructor(
    readonly analysis: ConversationAnalysis,
    readonly frames: readonly Uint8Array[],
  ) {
    this.#sections = buildSequence(analysis).lanes.all.map(({ section }) => section)
    const { sequence, lanes, rows } = this.draw({ only: { frames: new Set(frames.keys()) } })
    this.lanes = lanes
    this.arrows = rows.map((row, i) => {
      const [frame, connection] =
        row.kind === 'close' ? [-1, sequence.rows.lasts.at(i)] : [sequence.rows.frames.at(i), -1]
      return new RecordedArrow(this, row, frame, connection)
    })
  }

  /** Reads and analyses an uncompressed capture file. */
  static async read(bytes: Uint8Array): Promise<Recording> {
    const stored = new StoredConversation()
    await stored.add({
      name: 'recording',
      size: bytes.length,
      read: (start, end) => Promise.resolve(bytes.slice(start, end)),
      chunks: () => new Blob([bytes.slice()]).stream(),
    })
    const analysis = new ConversationAnalysis(stored.list)
    const frames: Uint8Array[] = []
    await stored.readAll((index, frame, gaps) => {
      frames[index] = frame.slice()
      analysis.search(index, frame, gaps)
    })
    analysis.drainCompleted()
    return new Recording(analysis, frames)
  }

  /** Builds the rows of a sequence diagram without folds, and with a separate lane for each party. */
  draw(options: SequenceOptions, exchanges?: Iterable<number>) {
    const sequence = buildSequence(this.analysis, { folds: [], expanded: this.#sections, ...options }, exchanges)
    const rows = describeRows(sequence, 0, Infinity, (frame) => this.frames[frame]) as ArrowRow[]
    return { sequence, lanes: sequence.lanes.shown, rows }
  }

  layoutOf(frame: number): Layout {
    const layout = this.#layouts.get(frame) ?? decodeListed(this.analysis, frame, this.frames[frame]!)
    this.#layouts.set(frame, layout)
    return layout
  }
}

export class RecordedArrow implements Arrow {
  constructor(
    readonly recording: Recording,
    readonly row: ArrowRow,
    /** The index of the arrow's frame; -1 for a close. */
    readonly frame: number,
    /** The index of the connection that a close ends; -1 for a request or response. */
    readonly connection: number,
    readonly partition?: string,
  ) {}

  get from(): string {
    return this.recording.lanes[this.row.from]!.name
  }
  get to(): string {
    return this.recording.lanes[this.row.to]!.name
  }
  get time(): number {
    return (this.row.time ?? 0) / 1e6
  }
  get layout(): Layout {
    if (this.frame < 0) throw new RangeError('A close has no fields.')
    return this.recording.layoutOf(this.frame)
  }
  /** The other side of its exchange. */
  get partner(): RecordedArrow | undefined {
    const frame = this.frame < 0 ? -1 : this.recording.analysis.list.partner(this.frame)
    return frame < 0 ? undefined : this.recording.arrows.find((one) => one.frame === frame)?.within(this.partition)
  }

  /** Returns a copy of this arrow whose selectors see only one partition. */
  within(partition = this.partition): RecordedArrow {
    return new RecordedArrow(this.recording, this.row, this.frame, this.connection, partition)
  }

  partitions(): { readonly row: number; readonly name: string }[] {
    const { topicName } = this.recording.analysis.notes
    return partitionsIn({ layout: this.layout, row: 0, topicName, rank: () => 0 })
  }

  /** The rows that a selector matches. */
  select(selector: string): number[] {
    const { layout, partition } = this
    if (selector.startsWith('body.') && layout.row(selector) >= 0) return [layout.row(selector)]
    const others = partition === undefined ? [] : this.partitions().filter(({ name }) => name !== partition)
    const wanted = selector.split('.')
    const rows: number[] = []
    for (let row = 1; row < layout.rowCount; row++) {
      if (others.some((other) => other.row === row)) row = layout.subtreeEnd(row) - 1
      else if (isMatch(layout.path(row).split('.'), wanted) && layout.row(layout.path(row)) === row) rows.push(row)
    }
    return rows
  }

  all(selector: string): unknown[] {
    return this.select(selector).map((row) => plainValue(this.layout, row))
  }
  get(selector: string): unknown {
    return this.all(selector)[0]
  }
}

/**
 * Whether a path matches a selector: their last parts are equal, and the selector's other parts occur in order before.
 */
function isMatch(parts: readonly string[], wanted: readonly string[]): boolean {
  let next = 0
  for (const part of parts.slice(0, -1))
    if (next < wanted.length - 1 && (part === wanted[next] || part.startsWith(`${wanted[next]!}[`))) next++
  return next === wanted.length - 1 && parts.at(-1) === wanted.at(-1)
}

export function plainValue(layout: Layout, row: number): unknown {
  const value = layout.value(row)
  if (value instanceof Uint8Array) return new TextDecoder().decode(value)
  return typeof value === 'bigint' ? Number(value) : value
}
