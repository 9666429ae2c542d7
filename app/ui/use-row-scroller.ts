/**
 * Scrolls up to millions of rows. Browsers limit the height of an element, so a very long list is drawn
 * in a shorter one: short distances scroll as usual, and a long drag of the scroll bar jumps to the proportional row.
 */
import { useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState, type RefObject } from 'react'
import type { RowPositions } from './row-positions.ts'

/** The greatest height of the list's element. Firefox's limit is 17.8 million pixels. */
const MAX_HEIGHT_PX = 8_000_000
/** This long after scrolling ends, the scroll bar moves to its proportional position. */
const SETTLE_DELAY_MS = 200

interface RowScroller {
  /** The height of the element that holds all rows. */
  readonly height: number
  /** The offset in pixels between a row's nominal position and where it is drawn. */
  readonly shift: number
  /** Scrolls a row into view by the shortest distance, or centres it if it is far away. */
  readonly show: (row: number, around?: number) => void
  /** Scrolls by a number of rows. */
  readonly moveBy: (rows: number) => void
}

export function useRowScroller(
  scroller: RefObject<HTMLElement | null>,
  count: number,
  positions: RowPositions,
  onView: (first: number, visible: number, isScrolled: boolean) => void,
): RowScroller {
  const { topOf, rowAt } = positions
  const full = topOf(count)
  const height = Math.min(full, MAX_HEIGHT_PX)
  const [shift, setShift] = useState(0)
  /** Cached, because reading them from the element would force a layout. */
  const metrics = useRef({ top: 0, shift: 0, height: 0 })
  /** The row that stays in view while rows change their heights or the list gets lower, until the user scrolls. */
  const pinned = useRef<{ row: number; readonly around: number }>(undefined)
  const settleTimer = useRef<ReturnType<typeof setTimeout>>(undefined)

  /** Shows the list from its pixel `above`, with the scroll bar at `top`. */
  const setPosition = useCallback((top: number, above: number): void => {
    metrics.current.top = top
    metrics.current.shift = top - above
    setShift(top - above)
  }, [])
  /** Convert between a pixel of the list and a position of the scroll bar. */
  const bar = (above: number): number =>
    full <= MAX_HEIGHT_PX
      ? above
      : Math.round((above / (full - metrics.current.height)) * (height - metrics.current.height))
  const pixel = (top: number): number =>
    full <= MAX_HEIGHT_PX
      ? top
      : Math.round((top / (height - metrics.current.height)) * (full - metrics.current.height))

  const reportFrom = (above: number, isScrolled: boolean): void =>
    onView(rowAt(above), rowAt(above + metrics.current.height) - rowAt(above), isScrolled)
  const reportView = useEffectEvent((isScrolled: boolean) =>
    reportFrom(metrics.current.top - metrics.current.shift, isScrolled),
  )
  const onScroll = useEffectEvent((top: number): void => {
    const { top: before, height: visible } = metrics.current
    const isAtEnd = top >= height - visible
    if (Math.abs(top - before) >= 1) pinned.current = isAtEnd ? { row: count - 1, around: 0 } : undefined
    const isFar = Math.abs(top - before) > 3 * visible || top <= 0 || isAtEnd
    if (isFar) setPosition(top, pixel(top))
    else metrics.current.top = top
    reportView(true)
  })
  const settle = useEffectEvent((element: HTMLElement): void => {
    settleTimer.current = undefined
    const above = metrics.current.top - metrics.current.shift
    const top = bar(above)
    if (top === metrics.current.top) return
    setPosition(top, above)
    element.scrollTop = top
  })
  const onResize = useEffectEvent((visible: number): void => {
    const hasShrunk = visible > 0 && visible < metrics.current.height
    metrics.current.height = visible
    if (hasShrunk && pinned.current) show(pinned.current.row, pinned.current.around)
    reportView(false)
  })
  useLayoutEffect(() => {
    const element = scroller.current
    if (!element) return
    // A tab that has just appeared scrolls to its row before the observer reports.
    metrics.current.height = element.clientHeight
    const scrolled = (): void => {
      onScroll(element.scrollTop)
      clearTimeout(settleTimer.current)
      settleTimer.current = setTimeout(() => settle(element), SETTLE_DELAY_MS)
    }
    const observer = new ResizeObserver(([entry]) => onResize(entry?.contentRect.height ?? 0))
    element.addEventListener('scroll', scrolled, { passive: true })
    observer.observe(element)
    return () => {
      element.removeEventListener('scroll', scrolled)
      observer.disconnect()
      clearTimeout(settleTimer.current)
    }
  }, [scroller])
  // Where the list has grown, another part of it can be in view.
  useEffect(() => reportView(false), [count])

  const goTo = (element: HTMLElement, above: number): void => {
    const wanted = Math.max(0, Math.min(full - metrics.current.height, above))
    setPosition(bar(wanted), wanted)
    element.scrollTop = bar(wanted)
    reportFrom(wanted, false)
  }
  const moveBy = (rows: number): void => {
    const { top, shift: now } = metrics.current
    if (pinned.current) pinned.current.row += rows
    if (scroller.current) goTo(scroller.current, topOf(rowAt(top - now) + rows))
  }
  const show = (row: number, around = 0): void => {
    const element = scroller.current
    if (!element) return
    const { top, shift: now, height: visible } = metrics.current
    const above = top - now
    pinned.current = { row, around }
    const rowHeight = topOf(row + 1) - topOf(row)
    const margin = Math.min(around, Math.floor(visible / 4 / rowHeight))
    const [start, end] = [
      topOf(Math.max(0, row - margin)),
      topOf(row + 1 + Math.max(0, Math.min(margin, count - row - 1))),
    ]
    if (start >= above && end <= above + visible) return
    const isNear = start > above - visible && end < above + 2 * visible
    const far = topOf(row - Math.round(visible / 2 / rowHeight))
    goTo(element, isNear ? (start < above ? start : end - visible) : far)
  }

  const positionsBefore = useRef(positions)
  const keepFirstRow = useEffectEvent((): void => {
    const [element, before] = [scroller.current, positionsBefore.current]
    positionsBefore.current = positions
    if (!element || before === positions) return
    const { top, shift: now } = metrics.current
    const above = topOf(before.rowAt(top - now))
    // Moving the scroll bar would stop a flick, so while the user scrolls only the rows move.
    const isScrolling = settleTimer.current !== undefined && !pinned.current
    if (isScrolling) setPosition(top, above)
    else goTo(element, above)
    if (pinned.current) show(pinned.current.row, pinned.current.around)
  })
  useLayoutEffect(() => keepFirstRow(), [positions])
  return { height, shift, show, moveBy }
}
