/** Many differences, counted by field. Each count is a button that steps through its differences. */
import { useLayoutEffect, useMemo, useRef } from 'react'
import { DIFFERENCE_LABELS, formatNumber, type Pair } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { LOW, NARROW } from '../../ui/use-media.ts'
import { baseName } from '../../viewer/tree/row-labels.ts'
import { otherSlot, type Slot } from './comparison.ts'
import './field-counts.css'

/** Fewer are quickly read in the list. */
const MIN_DIFFERENCES = 10

/** `LeaderId`, `IsrNodes removed`. An element has the name of its array. */
function labelDifference({ a, b, kind }: Pair): string {
  const { layout, row, shape } = (a ?? b)!
  const field = baseName(layout, shape.role === 'element' ? layout.parent(row) : row, false)
  return kind === 'changed' ? field : `${field} ${DIFFERENCE_LABELS[kind!].word}`
}

/** The room for the ellipsis at an end of the line, in pixels. field-counts.css has it too. */
const ELLIPSIS_WIDTH = 16

/** Marks the counts that the line's edges would cut. The style sheet hides them, and draws an ellipsis in their place. */
function markCutCounts(line: HTMLElement): void {
  const { left, right, width } = line.getBoundingClientRect()
  const hasMore = line.scrollWidth - line.clientWidth - line.scrollLeft >= 1
  const [start, end] = [left + (line.scrollLeft >= 1 ? ELLIPSIS_WIDTH : 0), right - (hasMore ? ELLIPSIS_WIDTH : 0)]
  for (const count of line.children) {
    const box = count.getBoundingClientRect()
    const canFit = box.width <= width - 2 * ELLIPSIS_WIDTH
    count.toggleAttribute('data-before', box.left < start - 1 && (canFit || box.right <= start))
    count.toggleAttribute('data-after', box.right > end + 1 && (canFit || box.left >= end))
  }
}

const reveal = (button: Element): void => button.parentElement!.scrollIntoView({ block: 'nearest', inline: 'nearest' })

interface FieldCountsProps {
  readonly differences: readonly Pair[]
  readonly selected: Pair | undefined
  /** The side of the selection. */
  readonly slot: Slot
}

export function FieldCounts({ differences, selected, slot }: FieldCountsProps) {
  const line = useRef<HTMLDivElement>(null)
  const rarestFirst = useMemo(
    () => [...Map.groupBy(differences, labelDifference)].sort(([, a], [, b]) => a.length - b.length),
    [differences],
  )
  // After each render, because a count grows when it is chosen.
  useLayoutEffect(() => {
    const element = line.current
    if (!element) return
    const observer = new ResizeObserver(() => markCutCounts(element))
    for (const part of [element, ...element.querySelectorAll('button')]) observer.observe(part)
    if (element.contains(document.activeElement)) reveal(document.activeElement!)
    return () => observer.disconnect()
  })
  if (differences.length < MIN_DIFFERENCES) return null
  const select = (pair: Pair): void => {
    const side = pair[slot] ? slot : otherSlot(slot)
    const { layout, row } = pair[side]!
    selectionStore.getState().select(side, layout.path(row), 'inspector')
    // There, the page scrolls as a whole, and the list can be out of sight.
    if ([NARROW, LOW].some((query) => matchMedia(query).matches)) line.current?.scrollIntoView()
  }
  return (
    <div
      ref={line}
      className="compare-fields"
      role="group"
      aria-label="Differences by field"
      onScroll={({ currentTarget }) => markCutCounts(currentTarget)}
      onFocus={({ target }) => target.matches('button:focus-visible') && reveal(target)}
    >
      {rarestFirst.map(([label, pairs]) => {
        const index = selected ? pairs.indexOf(selected) : -1
        const [previous, next] = [pairs.at(Math.max(index, 0) - 1)!, pairs[(index + 1) % pairs.length]!]
        return (
          <span key={label}>
            <button
              type="button"
              translate="no"
              title="Go to the next one; with Shift, to the previous one"
              aria-current={index >= 0}
              onClick={({ shiftKey }) => select(shiftKey ? previous : next)}
            >
              {index >= 0 && `${formatNumber(index + 1)} of `}
              {formatNumber(pairs.length)} {label}
            </button>
          </span>
        )
      })}
    </div>
  )
}
