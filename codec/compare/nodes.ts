/** A frame as the tree that is compared: decompressed, and without the rows that only wrap others. */
import type { Layout } from '../layout/layout.ts'
import type { NodeShape } from '../layout/shape.ts'

export interface Node {
  readonly layout: Layout
  readonly row: number
  readonly shape: NodeShape
}

export const nodeAt = (layout: Layout, row: number): Node => ({ layout, row, shape: layout.shape(row) })
export const bytesOf = ({ layout, row }: Node): Uint8Array => layout.bytes.subarray(layout.start(row), layout.end(row))

export class FrameTree {
  readonly root: Node
  readonly #contents = new Map<string, Layout>()

  /** `layouts` are the frame, then its decompressed content. */
  constructor(readonly layouts: readonly Layout[]) {
    this.root = nodeAt(layouts[0]!, 0)
    for (const layout of layouts)
      if (layout.origin) this.#contents.set(layout.origin.layout.path(layout.origin.row), layout)
  }

  /** The decompressed content of a row, if it is open. */
  contentOf({ layout, row, shape }: Node): Layout | undefined {
    const mayHaveContent = this.#contents.size > 0 && (shape.role === 'opaque' || shape.code === 'compactBytes')
    return mayHaveContent ? this.#contents.get(layout.path(row)) : undefined
  }

  /** Decompressed records follow their compressed bytes, so they line up with those of an uncompressed batch. */
  children({ layout, row }: Node, found: Node[] = []): Node[] {
    for (let at = row + 1, end = layout.subtreeEnd(row); at < end; at = layout.subtreeEnd(at)) {
      const child = nodeAt(layout, at)
      const { role, words } = child.shape
      if (words === 'frame') this.children(child, found)
      else if (role === 'tag') found.push(this.children(child).find(({ shape }) => shape.role === 'field') ?? child)
      else if (words !== 'json.syntax' && !isTruncatedField(child)) found.push(child)
      const content = this.contentOf(child)
      if (content) this.children(nodeAt(content, 0), found)
    }
    return found
  }

  /** Whether a row follows from others, or differs between any two runs of the same client. */
  isIncidental(node: Node): boolean {
    const { layout, row, shape } = node
    if (isComputed(shape) || (shape.name === 'correlationId' && shape.region === 'header') || this.contentOf(node))
      return true
    switch (shape.words) {
      case 'batch.baseTimestamp':
      case 'batch.maxTimestamp':
      case 'record.timestampDelta':
      case 'message.timestamp':
        return true
      // Only as long as they merely count the records.
      case 'record.offsetDelta':
        return layout.value(row) === layout.indexOf(layout.parent(row))
      case 'batch.lastOffsetDelta':
        return (
          row + RECORD_COUNT_DISTANCE < layout.rowCount &&
          layout.value(row) === Number(layout.value(row + RECORD_COUNT_DISTANCE)) - 1
        )
      default:
        return shape.code === 'int64' && isClockReading(node)
    }
  }
}

/** The first bytes of a number or a length, which say nothing of its value. */
function isTruncatedField({ layout, row, shape }: Node): boolean {
  if (shape.words !== 'undecoded' || layout.isWhole(layout.parent(row))) return false
  return layout.problems.every(({ severity }) => severity !== 'error')
}

/** Rows from a batch's lastOffsetDelta to its recordCount. */
const RECORD_COUNT_DISTANCE = 6
const COMPUTED_ROLES = new Set([
  'count',
  'compactCount',
  'measure',
  'compactMeasure',
  'prefix',
  'marker',
  'checksum',
  'tagCount',
])

export const isComputed = ({ role }: NodeShape): boolean => COMPUTED_ROLES.has(role)

/** Negative timestamps are sentinels, and that of a ListOffsets request is the query itself. */
const isClockReading = ({ layout, row, shape }: Node): boolean =>
  /Timestamp(Ms)?$|^(LogAppend|TransactionStart)TimeMs$/.test(shape.name) &&
  layout.subject.schema?.name !== 'ListOffsetsRequest' &&
  Number(layout.value(row)) >= 0
