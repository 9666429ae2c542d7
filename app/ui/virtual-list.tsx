/**
 * A list that draws only the rows in view. It is one tab stop with keys for its rows, stays in place when rows come or go above
 * the view, and follows the end of a live list until the user scrolls away or selects a row.
 */
import {
  type ComponentProps,
  type ComponentType,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { positionRows, type TallRow } from './row-positions.ts'
import { useResized } from './use-resized.ts'
import { useRowScroller } from './use-row-scroller.ts'

interface VirtualListProps extends Omit<ComponentProps<'div'>, 'children' | 'ref' | 'onKeyDown'> {
  readonly count: number
  readonly rowHeight: number
  /** Those of the rows in and around the view that are taller, in order. */
  readonly tallRows?: readonly TallRow[]
  /** Rows inserted above the view, less those removed there. */
  readonly moved: number
  readonly isLive: boolean
  /** Identifies the selected row. */
  readonly selected: number | null
  /** A row to scroll into view, with `around` rows of context; a new object each time. */
  readonly wanted: { readonly row: number; readonly around?: number } | null
  /** When it changes, the list scrolls to its top. */
  readonly filter: string
  /** `first` and `visible` are in rows, with fractions. */
  readonly onView: (first: number, visible: number, isFollowing: boolean) => void
  readonly onStep: (by: number) => void
  readonly onOpen: () => void
  readonly head?: ReactNode
  /** The rows in view. `topOf` gives the position of a row in pixels. */
  readonly children: (topOf: (row: number) => number) => ReactNode
  /** Rendered after the list: how many rows have arrived since it stopped following, and a way to jump to them. */
  readonly NewRows?: ComponentType<{ readonly count: number; readonly onFollow: () => void }>
}

export function VirtualList(props: VirtualListProps) {
  const { count, rowHeight, tallRows, moved, isLive, selected, wanted, filter, ...rest } = props
  const { onView, onStep, onOpen, head, children, NewRows, ...attributes } = rest
  const scroller = useRef<HTMLDivElement>(null)
  const visibleRows = useRef(0)
  const { isFollowing, newRows, setFollowing } = useFollowing(isLive, count, moved, selected)
  const positions = useMemo(() => positionRows(rowHeight, tallRows ?? []), [rowHeight, tallRows])
  const { height, shift, show, moveBy } = useRowScroller(scroller, count, positions, (first, visible, isScrolled) => {
    visibleRows.current = visible
    if (isScrolled) setFollowing(isLive && first + visible >= count - 0.5)
    onView(first, visible, isFollowing())
  })

  const movedBefore = useRef(moved)
  const keepPosition = useEffectEvent(() => {
    if (moved !== movedBefore.current) moveBy(moved - movedBefore.current)
    movedBefore.current = moved
  })
  useLayoutEffect(() => keepPosition(), [moved])
  const showEnd = useEffectEvent(() => {
    if (isFollowing()) show(count - 1)
  })
  useLayoutEffect(() => showEnd(), [count, newRows])
  // The bar above a live list can wrap when its first error or record adds a filter.
  useResized(scroller, () => {
    if (isFollowing()) show(count - 1)
  })
  const showTop = useEffectEvent(() => {
    if (!isFollowing()) show(0)
  })
  useLayoutEffect(() => showTop(), [filter])
  const showWanted = useEffectEvent(() => {
    if (wanted) show(wanted.row, wanted.around)
  })
  useLayoutEffect(() => showWanted(), [wanted])

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || count === 0) return
    const page = Math.max(1, Math.floor(visibleRows.current) - 1)
    const steps = { ArrowDown: 1, j: 1, ArrowUp: -1, k: -1, PageDown: page, PageUp: -page, Home: -count, End: count }
    const by = (steps as Partial<Record<string, number>>)[event.key]
    if (by !== undefined) onStep(by)
    else if (event.key === 'Enter') onOpen()
    else return
    event.preventDefault()
  }
  const follow = (): void => {
    setFollowing(true)
    scroller.current?.focus()
  }
  return (
    <>
      <div {...attributes} ref={scroller} tabIndex={0} onKeyDown={onKeyDown}>
        {head}
        <div className="virtual-rows" role="presentation" style={{ height }}>
          {children((row) => positions.topOf(row) + shift)}
        </div>
      </div>
      {NewRows && <NewRows count={newRows} onFollow={follow} />}
    </>
  )
}

function useFollowing(isLive: boolean, count: number, moved: number, selected: number | null) {
  /** The list's `count` and `moved` when it stopped following its end; null while it follows. */
  const [stopped, setStopped] = useState<{ readonly count: number; readonly moved: number } | null>(null)
  // Scroll events can come before the next render.
  const isFollowing = useRef(isLive)
  const setFollowing = (follows: boolean): void => {
    if (isFollowing.current === follows) return
    isFollowing.current = follows
    setStopped(follows ? null : { count, moved })
  }
  const stop = useEffectEvent(() => {
    if (selected !== null) setFollowing(false)
  })
  useEffect(() => stop(), [selected])
  return {
    isFollowing: () => isFollowing.current,
    newRows: stopped ? Math.max(0, count - stopped.count - (moved - stopped.moved)) : 0,
    setFollowing,
  }
}
