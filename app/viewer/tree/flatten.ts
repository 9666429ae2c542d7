/**
 * Lists the rows of a layout as a tree shows them: every field, or the compact tree with its tables.
 *
 * One pre-order walk over the layout appends an entry to an Int32Array for each visible row (see flat-tree.ts), and
 * skips folded subtrees. The compact tree also rearranges the rows (see compact-rules.ts):
 *
 *   layout                    compact tree
 *   size, header              Size and header      merged into one group
 *   body                                           unwrapped: its children take its place
 *     Records                 Records
 *       length                                     omitted, because it is computed
 *       batch[0]                batch[0]           holds only the fields of the batch header
 *         records[0]            records[0]         beside its batch, not below it
 *
 * Decompressed records are a layout of their own, and are listed at their compressed row, the "host". Tagged fields
 * that are not sent get an entry too, so that they can be added. Pinned rows, those with a problem, are always listed.
 */
import type { Layout } from '../../../codec/index.ts'
import { absentTagged } from '../editors/absent-tagged.ts'
import { isFrameGroup, isHeaderCount, isHeaderGroup, isOmitted, isUnwrapped, startsOpen } from './compact-rules.ts'
import { openTest, UNTOUCHED, type Expansion } from './expansion.ts'
import { FLAG, FlatTree, locate, SLOT, ENTRY_STRIDE, type DecompressedLayouts } from './flat-tree.ts'
import { cellRows, planTable, type TablePlan } from './table-columns.ts'

export interface FlattenOptions {
  readonly isCompact?: boolean
  readonly expansion?: Expansion
  readonly contents?: DecompressedLayouts
  /** The width in pixels that a table at the top level may have; 0 for no tables. */
  readonly tableWidth?: number
  /** The layout whose values decide the widths of columns; by default the listed one. */
  readonly measured?: Layout
  /** Paths that are always listed, also below a folded row. */
  readonly pinned?: readonly string[]
  /** A path that is listed although the compact tree would leave it out. */
  readonly wanted?: string | undefined
}

/** Pixels by which each level is indented, as in tree.css. */
const INDENT_PX = 12

/** The document's layout or a decompressed one, with the rows that must be listed. */
interface ListedLayout {
  readonly layout: Layout
  readonly host: number
  readonly pinned: Set<number>
  /** The pinned rows and those above them. */
  readonly leadsToPinned: Set<number>
  wanted: number
}

/** Lists the visible rows of a layout. */
export function flattenLayout(layout: Layout, options: FlattenOptions = {}): FlatTree {
  return new Lister(layout, options).run()
}

class Lister {
  readonly #own: ListedLayout
  readonly #sources = new Map<number, ListedLayout>()
  readonly #contents: DecompressedLayouts
  readonly #isCompact: boolean
  readonly #tableWidth: number
  readonly #measured: Layout | undefined
  readonly #isChosen: (layout: Layout, row: number) => boolean | undefined
  readonly #tables = new Map<number, TablePlan>()
  #slots = new Int32Array(256 * ENTRY_STRIDE)
  #sizes = new Int32Array(257)
  #length = 0
  /** The entry whose first record has been listed. */
  #recordsOf: number | undefined

  constructor(layout: Layout, options: FlattenOptions) {
    const { isCompact = false, expansion = UNTOUCHED, contents = new Map<number, Layout>() } = options
    this.#isCompact = isCompact
    this.#contents = contents
    this.#measured = options.measured
    this.#tableWidth = isCompact ? (options.tableWidth ?? 0) : 0
    this.#isChosen = openTest(expansion)
    for (const [host, one] of [[-1, layout] as const, ...contents])
      this.#sources.set(host, { layout: one, host, pinned: new Set(), leadsToPinned: new Set(), wanted: -1 })
    this.#own = this.#sources.get(-1)!
    for (const path of options.pinned ?? []) this.#pin(path)
    const wanted = options.wanted === undefined ? undefined : locate(layout, contents, options.wanted)
    if (wanted) this.#sources.get(wanted.host)!.wanted = wanted.row
  }

  run(): FlatTree {
    const { layout } = this.#own
    if (layout.rowCount > 0) this.#list(this.#own, 0, -1, 0)
    if (layout.rowCount > 0 && this.#length === 0) this.#push(this.#own, 0, -1, 0, 0)
    return new FlatTree({
      layout,
      contents: this.#contents,
      isCompact: this.#isCompact,
      length: this.#length,
      slots: this.#slots,
      sizes: this.#sizes,
      tables: this.#tables,
    })
  }

  #pin(path: string): void {
    const found = locate(this.#own.layout, this.#contents, path)
    if (!found) return
    const source = this.#sources.get(found.host)!
    source.pinned.add(found.row)
    for (const row of found.layout.lineage(found.row)) source.leadsToPinned.add(row)
    if (found.host >= 0) for (const row of this.#own.layout.lineage(found.host)) this.#own.leadsToPinned.add(row)
  }

  #push({ host }: ListedLayout, row: number, parent: number, ordinal: number, flags: number): number {
    if ((this.#length + 1) * ENTRY_STRIDE > this.#slots.length) {
      this.#slots = grown(this.#slots)
      this.#sizes = grown(this.#sizes)
    }
    const slots = this.#slots
    const at = this.#length * ENTRY_STRIDE
    slots[at + SLOT.row] = row
    slots[at + SLOT.parent] = parent
    slots[at + SLOT.ordinal] = ordinal
    slots[at + SLOT.position] = ++this.#sizes[parent + 1]!
    slots[at + SLOT.host] = host
    slots[at + SLOT.flags] = flags
    slots[at + SLOT.level] = this.#level(parent) + 1
    return this.#length++
  }

  #level(entry: number): number {
    return entry < 0 ? 0 : this.#slots[entry * ENTRY_STRIDE + SLOT.level]!
  }

  #isOpen(layout: Layout, row: number, ordinal: number, isFirst = false): boolean {
    return this.#isChosen(layout, row) ?? (!this.#isCompact || startsOpen(layout, row, ordinal, isFirst))
  }

  /** Lists a row and what is below it. */
  #list(source: ListedLayout, row: number, parent: number, ordinal: number): void {
    const { layout } = source
    const shape = layout.shape(row)
    if (this.#isCompact && isUnwrapped(layout, row)) {
      if (source.pinned.has(row) || source.wanted === row) this.#push(source, row, parent, ordinal, 0)
      return this.#listChildren(source, row, parent, true)
    }
    const content = source.host < 0 && this.#sources.size > 1 ? this.#sources.get(row) : undefined
    if (!content && !this.#hasChildren(source, row)) return void this.#push(source, row, parent, ordinal, 0)
    const isRecord = shape.role === 'record'
    const isOpen = this.#isOpen(layout, row, ordinal, isRecord ? this.#recordsOf !== parent : ordinal === 0)
    const entry = this.#push(source, row, parent, ordinal, isOpen ? FLAG.open : FLAG.closed)
    if (content) this.#listChildren(content, 0, entry, isOpen)
    else if (this.#isCompact && shape.role === 'batch') this.#listBatch(source, row, entry, isOpen)
    else if (isOpen || source.leadsToPinned.has(row)) this.#listChildren(source, row, entry, isOpen)
    if (isRecord) this.#recordsOf = parent
  }

  #hasChildren(source: ListedLayout, row: number): boolean {
    const { layout } = source
    const [end, shape] = [layout.subtreeEnd(row), layout.shape(row)]
    for (let child = row + 1; child < end; child = layout.subtreeEnd(child))
      if (!this.#isCompact || !isOmitted(layout, child, shape) || source.pinned.has(child) || source.wanted === child)
        return true
    return end > row + 1 && Boolean(shape.struct?.tagged.length)
  }

  /** Lists the fields of a batch's header below its entry, and its records beside it. */
  #listBatch(source: ListedLayout, batch: number, entry: number, isOpen: boolean): void {
    const { layout } = source
    const parent = this.#slots[entry * ENTRY_STRIDE + SLOT.parent]!
    const end = layout.subtreeEnd(batch)
    let [records, isHeader] = [0, true]
    for (let child = batch + 1; child < end; child = layout.subtreeEnd(child)) {
      const { role, words = '' } = layout.shape(child)
      isHeader &&= words.startsWith('batch.')
      const content = source.host < 0 && role === 'opaque' ? this.#sources.get(child) : undefined
      if (content) {
        this.#push(source, child, parent, 0, 0)
        this.#listChildren(content, 0, parent, true)
      } else if (!isHeader) this.#list(source, child, parent, role === 'record' ? records++ : 0)
      else if (isOpen || source.leadsToPinned.has(child)) this.#list(source, child, entry, 0)
    }
  }

  /** Below a folded row, only pinned rows and their ancestors are listed. */
  #listChildren(source: ListedLayout, row: number, entry: number, isOpen: boolean): void {
    const { layout } = source
    const [end, shape] = [layout.subtreeEnd(row), layout.shape(row)]
    const table = isOpen ? this.#planTable(layout, row, entry) : undefined
    const absent = isOpen && shape.struct?.tagged.length ? [...absentTagged(layout, row)] : []
    const listAbsent = (below: number): void => {
      while (absent.length > 0 && absent[0]!.tag < below)
        this.#push(source, row, entry, shape.struct!.tagged.indexOf(absent.shift()!), FLAG.absent)
    }
    let [role, ordinal] = ['', 0]
    /** In the compact tree, the row that has the header's fields or a record's headers. */
    let group: { readonly entry: number; readonly isOpen: boolean } | undefined
    for (let child = row + 1; child < end; child = layout.subtreeEnd(child)) {
      const own = layout.shape(child)
      // All elements follow each other, so counting the run of one role counts all of them.
      ordinal = own.role === role ? ordinal + 1 : 0
      role = own.role
      const isNeeded = source.leadsToPinned.has(child)
      if (role === 'tag') listAbsent(Number(layout.value(child + 1)))
      if (group && isHeaderGroup(own)) this.#listChildren(source, child, group.entry, group.isOpen)
      else if (group && role === 'recordHeader') {
        if (group.isOpen || isNeeded) this.#list(source, child, group.entry, ordinal)
      } else if (!isOpen && !isNeeded) continue
      else if (!this.#isCompact) this.#list(source, child, entry, ordinal)
      else if (isFrameGroup(own) || (isHeaderCount(own) && child + 1 < end)) {
        const isGroupOpen = this.#isOpen(layout, child, 0)
        const flags = isGroupOpen ? FLAG.open : FLAG.closed
        group = { entry: this.#push(source, child, entry, 0, flags), isOpen: isGroupOpen }
        this.#listChildren(source, child, group.entry, isGroupOpen)
      } else if (isOmitted(layout, child, shape) && !isNeeded && source.wanted !== child) continue
      else if (!table || !this.#listCells(source, child, entry, ordinal)) this.#list(source, child, entry, ordinal)
    }
    listAbsent(Infinity)
  }

  #planTable(layout: Layout, row: number, entry: number): TablePlan | undefined {
    const table =
      this.#tableWidth > 0
        ? planTable(layout, row, this.#tableWidth - this.#level(entry) * INDENT_PX, this.#measured)
        : undefined
    if (table) this.#tables.set(entry, table)
    return table
  }

  /** Lists an element as a line of its table. False if it has something that no cell can show. */
  #listCells(source: ListedLayout, element: number, parent: number, ordinal: number): boolean {
    const { layout } = source
    const { struct } = layout.shape(element)
    const rows = struct && cellRows(layout, element, struct)
    if (!rows) return false
    const isBetweenCells = (row: number): boolean =>
      row >= element && row < layout.subtreeEnd(element) && !rows.includes(row)
    if (source.leadsToPinned.has(element) && [...source.pinned].some(isBetweenCells)) return false
    const entry = this.#push(source, element, parent, ordinal, FLAG.tableRow)
    for (let column = 0; column < rows.length; column++) {
      const row = rows[column]!
      if (row >= 0) this.#push(source, row, entry, 0, FLAG.cell)
      else this.#push(source, element, entry, column - struct.fields.length, FLAG.cell | FLAG.absent)
    }
    return true
  }
}

function grown(slots: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(slots.length * 2)
  larger.set(slots)
  return larger
}
