/** The bytes of one side as a grid: one tab stop, walked by arrows, linked by hover and selection with the tree. */
import {
  type KeyboardEvent,
  type PointerEvent,
  type Ref,
  type RefObject,
  useCallback,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { formatNumber, type Layout, type Range } from '../../../codec/index.ts'
import { endHover, selectionStore, useSelection } from '../../document/selection.ts'
import { findAskedPath, useDocument, useShownBytes, useShownLayout } from '../../document/shown-bytes.ts'
import { showRows } from '../../ui/show-rows.ts'
import { isTyping } from '../editors/editor-host.ts'
import { useView } from '../../ui/view-store.ts'
import { ByteRows, CHUNK_BYTES } from './byte-rows.tsx'
import { columnAt, offsetDigits } from './columns.ts'
import { createGridCursor } from './grid-cursor.ts'
import type { GridEditor } from './grid-editor.ts'
import { MarksAndKeys } from './marks-and-keys.tsx'
import { fieldStart, leafAt } from './leaves.ts'
import { textX } from './outline.ts'
import { SpokenCaret } from './spoken-caret.tsx'
import { StripPicture, useStretches } from './strip-picture.tsx'
import { StripViewport } from './strip-view.tsx'
import { usePrinting } from '../../ui/use-printing.ts'
import { type GridSize, measureGrid, useGridSize } from './use-grid-size.ts'
import { useTypedOffset } from './use-typed-offset.ts'
import './byte-grid.css'

/** Chunks from `first` to before `end`. */
interface ChunkWindow {
  readonly first: number
  readonly end: number
}

/** How many chunks the first render draws, before the grid's height is known. */
const FIRST_CHUNKS = 1024 / CHUNK_BYTES

/** A frame up to this size is drawn whole, so that scrolling it renders nothing. */
const MAX_WHOLE_CHUNKS = 512 / CHUNK_BYTES

/** The height of a chunk in pixels. */
const chunkHeight = ({ columns, rowHeight }: GridSize): number => (CHUNK_BYTES / columns) * rowHeight

/** Which of `count` chunks of rows to draw: those in view and one more on either side; for printing, all of them. */
function useDrawnChunks(scroller: RefObject<HTMLElement | null>, count: number, size: GridSize | null): ChunkWindow {
  const [seen, setSeen] = useState<ChunkWindow>({ first: 0, end: FIRST_CHUNKS })
  const isPrinting = usePrinting()
  const height = size === null ? 0 : chunkHeight(size)
  useLayoutEffect(() => {
    const element = scroller.current
    if (height === 0 || element === null) return
    const updateWindow = (): void => {
      const first = Math.max(0, Math.floor(element.scrollTop / height) - 1)
      const end = Math.ceil((element.scrollTop + element.clientHeight) / height) + 1
      setSeen((old) => (old.first === first && old.end === end ? old : { first, end }))
    }
    updateWindow()
    element.addEventListener('scroll', updateWindow, { passive: true })
    const observer = new ResizeObserver(updateWindow)
    observer.observe(element)
    return () => {
      element.removeEventListener('scroll', updateWindow)
      observer.disconnect()
    }
  }, [scroller, height])
  if (isPrinting || count <= MAX_WHOLE_CHUNKS) return { first: 0, end: count }
  return { first: Math.min(seen.first, Math.max(0, count - 1)), end: Math.min(seen.end, count) }
}

/**
 * The strip above a grid: the regions of the frame, and which of its bytes the grid shows. Hidden from screen readers,
 * since legend, grid and tree have the same information.
 */
function RegionStrip({ grid }: { readonly grid: RefObject<HTMLElement | null> }) {
  const line = useStretches(useShownLayout())
  return (
    <div className="region-strip" aria-hidden="true">
      <StripPicture {...line} />

      <StripViewport grid={grid} {...line} />
    </div>
  )
}

/** The strip helps only where the bytes are longer than this many windows. */
const MIN_STRIP_SCREENS = 2
/** Browsers cannot draw an element that is higher than about 17 million pixels. */
const MAX_DRAWN_BYTES = 450_000 * 8
/** If the pointer moves further between press and release, it is a drag and not a click. */
const MAX_CLICK_DRIFT_PX = 4
/** The column heads: the last digit of each offset. */
const COLUMN_HEADS = Array.from('0123456789ABCDEF', (digit) => <span key={digit}>{digit}</span>)
/** The grid's geometry until it is measured. */
const UNMEASURED: GridSize = {
  columns: 16,
  gutter: 38,
  cell: 22.5,
  ch: 7.5,
  rowHeight: 36,
  runHeight: 21,
  hasText: false,
}

interface ByteGridProps {
  /** Its accessible name. */
  readonly label: string
  /** Whether the text column is shown. By default it is when there is room. */
  readonly showsText?: boolean | undefined
  readonly ref?: Ref<GridEditor> | undefined
}

/** The grid of the bytes in the nearest `ShownBytesProvider`. */
export function ByteGrid({ label, showsText, ref }: ByteGridProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const { id } = useShownBytes().document
  const layout = useShownLayout()
  const secretsShown = useView((view) => view.secretsShown)
  const { bytes } = layout
  const pressedAt = useRef({ x: 0, y: 0, offset: -1 })
  const [cursor] = useState(createGridCursor)
  const [editor, setEditor] = useState<GridEditor | null>(null)
  useImperativeHandle<GridEditor | null, GridEditor | null>(ref, () => editor, [editor])
  const measured = useGridSize(scroller)
  const size = measured ?? UNMEASURED
  const { columns, rowHeight } = size
  const length = Math.min(bytes.length, MAX_DRAWN_BYTES)
  const rowCount = Math.ceil(length / columns)
  const chunks = useDrawnChunks(scroller, Math.ceil(length / CHUNK_BYTES), measured)
  const rowsInChunk = CHUNK_BYTES / columns
  const area = {
    ...size,
    layout,
    firstRow: chunks.first * rowsInChunk,
    lastRow: Math.min(rowCount, chunks.end * rowsInChunk),
  }
  const hasStrip = measured !== null && rowCount * rowHeight > MIN_STRIP_SCREENS * innerHeight
  useShowSelection(id, layout, scroller, measured)
  useShowCompressed(layout, scroller, measured)
  useLayoutEffect(
    () =>
      selectionStore.subscribe(({ selected }, before) => {
        const isMadeHere = selected?.document === id && selected.from === 'grid' && !selected.focusTree
        if (selected !== before.selected && !isMadeHere) editor?.dropRange()
      }),
    [id, editor],
  )

  const offsetAt = (event: Pick<MouseEvent, 'clientX' | 'clientY'>): number => {
    const offset = scroller.current ? findByte(scroller.current, event.clientX, event.clientY) : -1
    return offset < length ? offset : -1
  }
  const pathAt = (offset: number): string | null => {
    const row = offset < 0 ? -1 : leafAt(layout, offset)
    return row < 0 ? null : layout.path(row)
  }
  const show = useCallback(
    (offset: number): void => {
      if (scroller.current) showBytes(scroller.current, { start: offset, end: offset + 1 }, { columns, rowHeight })
    },
    [scroller, columns, rowHeight],
  )
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Tab') return
    if (editor?.handleKey(event)) {
      event.preventDefault()
      event.stopPropagation()
    }
  }
  const onPointerMove = (event: PointerEvent): void => {
    if (event.pointerType !== 'touch') selectionStore.getState().hover(id, pathAt(offsetAt(event)))
  }
  const onClick = (event: React.MouseEvent): void => {
    const { x, y } = pressedAt.current
    // Text can be selected without a drag: by an earlier click, or because the page moved under a still pointer.
    const isDrag = Math.hypot(event.clientX - x, event.clientY - y) > MAX_CLICK_DRIFT_PX
    // Rows can move between press and release, when a bar below them opens or closes.
    const offset = isDrag ? offsetAt(event) : pressedAt.current.offset
    const path = pathAt(offset)
    if (path === null || (isDrag && document.getSelection()?.isCollapsed === false)) return
    editor?.endWrite()
    cursor.setState({ caret: offset, anchor: null })
    selectionStore.getState().select(id, path, 'grid')
  }
  return (
    <div className="byte-grid" data-offset-digits={offsetDigits(bytes.length)} data-text={showsText}>
      <div className="byte-sheet">
        {hasStrip && <RegionStrip grid={scroller} />}
        <div className="byte-ruler">
          <i />
          <i />
          <i />
        </div>
        <div className="byte-heads" translate="no" aria-hidden="true">
          {COLUMN_HEADS}
        </div>
        <div
          ref={scroller}
          className="byte-body"
          role="grid"
          tabIndex={0}
          aria-label={label}
          aria-rowcount={Math.ceil(length / 16)}
          aria-description="The arrow keys move by byte and row, and [ and ] move by field. Enter goes to the tree."
          onKeyDown={onKeyDown}
          onPointerDown={(event) => {
            pressedAt.current = { x: event.clientX, y: event.clientY, offset: offsetAt(event) }
          }}
          onPointerMove={onPointerMove}
          onPointerLeave={endHover}
          onWheel={endHover}
          onClick={onClick}
          onFocus={() => cursor.setState({ focused: true })}
          onBlur={() => cursor.setState({ focused: false })}
        >
          <div
            className="byte-space"
            translate="no"
            role="presentation"
            style={measured ? { height: rowCount * rowHeight } : undefined}
          >
            <div
              className="byte-window"
              role="presentation"
              style={measured && chunks.first > 0 ? { top: chunks.first * chunkHeight(measured) } : undefined}
            >
              {Array.from({ length: chunks.end - chunks.first }, (_, i) => chunks.first + i).map((chunk) => (
                <ByteRows key={chunk} layout={layout} secretsShown={secretsShown} chunk={chunk} />
              ))}
            </div>
            {measured && (
              <MarksAndKeys
                {...area}
                cursor={cursor}
                scroller={scroller}
                length={length}
                offsetAt={offsetAt}
                show={show}
                onReady={setEditor}
              />
            )}
          </div>
        </div>
        {editor && <SpokenCaret editor={editor} layout={layout} length={length} />}
        {length < bytes.length && (
          <p className="byte-rest">{`The first ${formatNumber(length)} of ${formatNumber(bytes.length)} bytes are shown.`}</p>
        )}
      </div>
    </div>
  )
}

/** The offset at a point of the viewport, or -1. It comes from the row that is drawn there, never from a stored size. */
function findByte(scroller: Element, clientX: number, clientY: number): number {
  const size = measureGrid(scroller)
  const { columns, rowHeight } = size
  for (const row of scroller.querySelectorAll('.byte-row')) {
    const { top, bottom, left } = row.getBoundingClientRect()
    if (clientY < top || clientY >= bottom) continue
    const x = clientX - left
    const inText = size.hasText ? Math.floor((x - textX(size)) / size.ch) : -1
    const column = inText >= 0 && inText < columns ? inText : columnAt(x - size.gutter, columns, size.cell)
    const secondLine = columns === 8 && clientY >= top + rowHeight ? 8 : 0
    return column < 0 ? -1 : (Number(row.ariaRowIndex) - 1) * 16 + secondLine + column
  }
  return -1
}

/** The box around bytes extends this far below their row. */
const BOX_OVERHANG_PX = 3

/** Scrolls a range of bytes into view. */
function showBytes(
  scroller: HTMLElement,
  { start, end }: Range,
  { columns, rowHeight }: Pick<GridSize, 'columns' | 'rowHeight'>,
  centre = false,
): void {
  const [first, last] = [Math.floor(start / columns), Math.ceil(end / columns)]
  showRows(scroller, first * rowHeight, last * rowHeight + BOX_OVERHANG_PX, centre)
}

/**
 * Scrolls to a selection that was made elsewhere, also while its value is typed, and to any selection after the grid's
 * geometry has changed.
 */
function useShowSelection(
  id: string,
  layout: Layout,
  scroller: RefObject<HTMLDivElement | null>,
  size: GridSize | null,
): void {
  const selected = useSelection((state) => state.selected)
  const shown = useShownBytes()
  const counterpart = shown.counterpart ?? findAskedPath(shown, selected)
  const typed = useTypedOffset(layout, selected?.document === id ? selected.path : undefined)
  const follow = useEffectEvent((isRearranged: boolean) => {
    const isShown = selected?.document === id && (isRearranged || selected.from !== 'grid')
    const path = isShown ? selected.path : counterpart
    const row = path === undefined ? -1 : layout.row(path)
    if (scroller.current === null || size === null || row < 0) return
    const range = { start: fieldStart(layout, row), end: Math.max(layout.end(row), layout.start(row) + 1) }
    showBytes(scroller.current, range, size, selected?.from === 'link' && !isTyping())
    // A value can be longer than the view.
    if (isShown && typed !== undefined) showBytes(scroller.current, { start: typed, end: typed + 1 }, size)
  })
  useLayoutEffect(() => follow(false), [selected])
  useLayoutEffect(() => follow(true), [size])
  useLayoutEffect(() => {
    if (isTyping()) follow(true)
  }, [layout])
}

/** After a codec is chosen, scrolls to the compressed bytes, unless the grid has a selection to show. */
function useShowCompressed(layout: Layout, scroller: RefObject<HTMLDivElement | null>, size: GridSize | null): void {
  const { document } = useShownBytes()
  const choice = useDocument(document, ({ lastEdit }) => (lastEdit?.path.endsWith('.attributes') ? lastEdit : null))
  const show = useEffectEvent(() => {
    const { selected } = selectionStore.getState()
    const hasSelection = selected?.document === document.id && layout.row(selected.path) >= 0
    const row = choice && !hasSelection ? layout.row(choice.path.replace(/attributes$/, 'compressedRecords')) : -1
    if (scroller.current && size && row >= 0)
      showBytes(scroller.current, { start: layout.start(row), end: layout.end(row) }, size)
  })
  useLayoutEffect(() => show(), [choice, size])
}
