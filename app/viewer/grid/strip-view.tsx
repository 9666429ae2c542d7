/** The strip as a minimap of the grid: a frame shows which bytes are in view, and a click or a drag scrolls. */
import { useEffect, useEffectEvent, useRef, type PointerEvent, type RefObject } from 'react'
import { offsetAt, xOfOffset, type Stretch } from './strip-scale.ts'
import { measureGrid } from './use-grid-size.ts'

interface StripViewportProps {
  readonly grid: RefObject<HTMLElement | null>
  readonly stretches: readonly Stretch[]
  /** The width of all stretches together, in the strip's units. */
  readonly width: number
}

/**
 * Scrolling moves the viewport's frame directly, without a render. It has no keys of its own: the grid scrolls by
 * keyboard.
 */
export function StripViewport({ grid, stretches, width }: StripViewportProps) {
  const map = useRef<HTMLDivElement>(null)
  const frame = useRef<HTMLDivElement>(null)
  const size = useRef({ columns: 16, rowHeight: 30 })
  /** During a drag: the distance from the frame's left edge to the pointer. */
  const grip = useRef(0)

  /** Convert between the grid's scroll position and the x of its first visible byte. */
  const xAtScrollTop = (top: number): number =>
    xOfOffset(stretches, (top / size.current.rowHeight) * size.current.columns)
  const scrollTopAtX = (x: number): number => (offsetAt(stretches, x) / size.current.columns) * size.current.rowHeight

  const draw = useEffectEvent((): void => {
    // The observer can fire once more after the grid and the frame have unmounted.
    if (!grid.current || !frame.current) return
    const { scrollTop, clientHeight } = grid.current
    const left = xAtScrollTop(scrollTop)
    const { style } = frame.current
    // Rounded, so that an edit which moves nothing visible causes no layout.
    style.setProperty('--left', (left / width).toFixed(4))
    style.setProperty('--band-width', ((xAtScrollTop(scrollTop + clientHeight) - left) / width).toFixed(4))
  })
  // Not a layout effect: the grid is mounted after the strip.
  useEffect(() => {
    const scroller = grid.current!
    const shown = map.current!
    const measure = (): void => {
      size.current = measureGrid(scroller)
      // Both heights are rounded, so allow one pixel of difference.
      shown.hidden = scroller.scrollHeight <= scroller.clientHeight + 1
      if (!shown.hidden) draw()
    }
    const onScroll = (): void => draw()
    // The observer first fires after the next layout. Measuring here would force an extra layout for each edit.
    const observer = new ResizeObserver(measure)
    observer.observe(scroller)
    observer.observe(scroller.firstElementChild!)
    scroller.addEventListener('scroll', onScroll, { passive: true })
    return () => {
      observer.disconnect()
      scroller.removeEventListener('scroll', onScroll)
    }
  }, [grid, stretches])

  const pointerX = ({ clientX, currentTarget }: PointerEvent): number => {
    const box = currentTarget.getBoundingClientRect()
    return ((clientX - box.left) / box.width) * width
  }
  return (
    <div
      ref={map}
      className="strip-view"
      hidden
      // A press on the strip must not move the focus.
      onMouseDown={(event) => event.preventDefault()}
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        const x = pointerX(event)
        const scroller = grid.current!
        if (event.target !== frame.current) {
          // Centre the row under the pointer, and align the top to a whole row.
          const { rowHeight } = size.current
          scroller.scrollTop = Math.round((scrollTopAtX(x) - scroller.clientHeight / 2) / rowHeight) * rowHeight
        }
        grip.current = x - xAtScrollTop(scroller.scrollTop)
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId))
          grid.current!.scrollTop = scrollTopAtX(pointerX(event) - grip.current)
      }}
    >
      <div ref={frame} className="strip-frame" />
    </div>
  )
}
