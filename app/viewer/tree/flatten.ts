/** The rows of a tree that are to be seen, as one flat list over a layout's tape: four-byte numbers, no object per row. */
import type { Layout, NodeShape } from '../../../codec/index.ts'

/** Integers an entry: tape row, entry of the parent, n of `[n]`, place among its siblings, host row (or -1). */
const STRIDE = 5

/** Decompressed layouts by their host: the compressed row that they came from, and are listed under. */
export type Contents = ReadonlyMap<number, Layout>

/** The key of the group around the size. While it is closed, it stands for the header too. */
export const FRAME_KEY = '/Frame'

/** Whether the children of this row can be added to, and so are followed by a row that offers it. */
export const grows = (shape: NodeShape): boolean =>
  shape.code === 'array' ||
  shape.code === 'compactArray' ||
  shape.role === 'batch' ||
  (shape.words === 'opaque.content' && shape.region === 'batch')

export interface RowPlace {
  readonly layout: Layout
  readonly row: number
  /** -1 for the document's own rows. */
  readonly host: number
}

/** What is to be seen of a layout and of its decompressed content. An entry is an index into this list. */
export class FlatTree {
  readonly #paths = new Map<number, string>()

  constructor(
    readonly layout: Layout,
    readonly contents: Contents,
    readonly length: number,
    private readonly cells: Int32Array,
    /** Siblings by the entry of their parent, the last place for the root. */
    private readonly sizes: Int32Array,
  ) {}

  /** The layout that the entry's row belongs to. */
  layoutOf(entry: number): Layout {
    return this.contents.get(this.host(entry)) ?? this.layout
  }

  /** The row of a path, whether it is listed or not. */
  locate(path: string): RowPlace | undefined {
    const own = this.layout.row(path)
    if (own >= 0) return { layout: this.layout, row: own, host: -1 }
    for (const [host, layout] of this.contents) {
      const row = layout.row(path)
      if (row >= 0) return { layout, row, host }
    }
    return undefined
  }

  /** The entry of a path; -1 if it is hidden or gone. */
  find(path: string): number {
    const place = this.locate(path)
    if (!place) return -1
    const entry = this.entryOf(place.row, place.host)
    return this.row(entry) === place.row && this.host(entry) === place.host ? entry : -1
  }

  /** The tape's row. For an entry that offers to add: the row that it adds to. */
  row(entry: number): number {
    const row = this.cells[entry * STRIDE]!
    return row < 0 ? ~row : row
  }
  /** Whether the entry has no bytes and offers to add an element after the last. */
  adds(entry: number): boolean {
    return this.cells[entry * STRIDE]! < 0
  }
  /** -1 for the root. */
  parent(entry: number): number {
    return this.cells[entry * STRIDE + 1]!
  }
  /** Same-role siblings before this one: the n of `[n]`. */
  ordinal(entry: number): number {
    return this.cells[entry * STRIDE + 2]!
  }
  /** Place among all siblings, from 1. */
  position(entry: number): number {
    return this.cells[entry * STRIDE + 3]!
  }
  siblings(entry: number): number {
    return entry === 0 ? 1 : this.sizes[this.parent(entry)]!
  }
  level(entry: number): number {
    return entry === 0 ? 1 : this.level(this.parent(entry)) + 1
  }
  shape(entry: number): NodeShape {
    return this.layoutOf(entry).shape(this.row(entry))
  }

  /** The path of the entry's row; of an adding entry that of what it adds to. */
  path(entry: number): string {
    let path = this.#paths.get(entry)
    if (path === undefined) this.#paths.set(entry, (path = this.layoutOf(entry).path(this.row(entry))))
    return path
  }

  /** Unlike the path, never the same for two entries: groups without a segment and adding entries have one of their own. */
  key(entry: number): string {
    if (this.adds(entry)) return `${this.key(this.parent(entry))}+`
    return keyOf(this.shape(entry), this.path(entry), entry === 0)
  }

  /** Whether the rows below are listed; undefined for a row that has none. */
  expanded(entry: number): boolean | undefined {
    const row = this.row(entry)
    const isHost = this.host(entry) < 0 && this.contents.has(row)
    if (this.adds(entry) || (this.layoutOf(entry).isLeaf(row) && !isHost)) return undefined
    return entry + 1 < this.length && this.parent(entry + 1) === entry
  }

  /** The child of an entry that offers to add to it, or -1. */
  adderOf(entry: number): number {
    for (let at = entry + 1; entry >= 0 && at < this.length && this.parent(at) >= entry; at++)
      if (this.adds(at) && this.parent(at) === entry) return at
    return -1
  }

  /** The entry of a tape row, or of its nearest ancestor that is to be seen. */
  entryOf(row: number, host = -1): number {
    const wanted = sortKey(row, host)
    let low = 0
    let high = this.length - 1
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (this.order(middle) <= wanted) low = middle
      else high = middle - 1
    }
    while (low > 0 && (this.adds(low) || this.orderAfter(low) < wanted)) low = this.parent(low)
    return low
  }

  private host(entry: number): number {
    return this.cells[entry * STRIDE + 4]!
  }

  private order(entry: number): number {
    return this.adds(entry) ? this.orderAfter(entry) : sortKey(this.row(entry), this.host(entry))
  }

  private orderAfter(entry: number): number {
    return sortKey(this.layoutOf(entry).subtreeEnd(this.row(entry)) - 0.5, this.host(entry))
  }
}

/** Grows along the list: decompressed rows sort as fractions right after their host. */
const sortKey = (row: number, host: number): number => (host < 0 ? row : host + row / 2 ** 28)

/** The key of a row that is not an adding entry. */
export const keyOf = (shape: NodeShape, path: string, root: boolean): string =>
  shape.name === '' && shape.role === 'group' && !root ? `${path}/${shape.label ?? ''}` : path

/** Roles of rows in place of elements; nothing can be added beside them. */
const UNREAD = new Set<string>(['opaque', 'undecoded', 'message'])

/** Lists the rows of `layout` below open rows; `isOpen` is asked once for each listed row that has children. */
export function flatten(
  layout: Layout,
  isOpen: (row: number, layout: Layout) => boolean,
  contents: Contents = new Map(),
): FlatTree {
  let cells = new Int32Array((layout.rowCount + (layout.rowCount >> 2) + 16) * STRIDE)
  let sizes = new Int32Array(cells.length / STRIDE)
  let length = 0
  const push = (row: number, parent: number, ordinal: number, position: number, host: number): number => {
    if ((length + 1) * STRIDE > cells.length) {
      cells = grown(cells)
      sizes = grown(sizes)
    }
    const at = length * STRIDE
    cells[at] = row
    cells[at + 1] = parent
    cells[at + 2] = ordinal
    cells[at + 3] = position
    cells[at + 4] = host
    return length++
  }
  const hasFrame = layout.rowCount > 1 && layout.shape(1).words === 'frame'
  const foldedHeader = hasFrame && !isOpen(1, layout) ? layout.row('header') : -1

  const visit = (within: Layout, host: number, row: number, entry: number): void => {
    const content = host < 0 ? contents.get(row) : undefined
    if ((within.isLeaf(row) && !content) || !isOpen(row, within)) return
    if (content) listChildren(content, row, 0, entry)
    else listChildren(within, host, row, entry)
  }

  const listChildren = (within: Layout, host: number, row: number, entry: number): void => {
    const end = within.subtreeEnd(row)
    let place = 0
    let role = ''
    let seen = 0
    for (let child = row + 1; child < end; child = within.subtreeEnd(child)) {
      if (host < 0 && child === foldedHeader) continue
      const childRole = within.shape(child).role
      // All elements follow each other, so counting the run of one role counts all of them.
      seen = childRole === role ? seen + 1 : 0
      role = childRole
      visit(within, host, child, push(child, entry, seen, ++place, host))
    }
    if (grows(within.shape(row)) && within.value(row) !== null && !UNREAD.has(role)) push(~row, entry, 0, ++place, host)
    sizes[entry] = place
  }

  if (layout.rowCount > 0) visit(layout, -1, 0, push(0, -1, 0, 1, -1))
  return new FlatTree(layout, contents, length, cells, sizes)
}

function grown(cells: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(cells.length * 2)
  larger.set(cells)
  return larger
}
