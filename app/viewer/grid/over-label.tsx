/** A name that is shown for a while in the label line, such as that of the field under the pointer. */
import { columnX } from './columns.ts'
import { findLabels, measureLabel, placeLabels } from './labels.ts'
import type { MarkArea } from './marks.tsx'

interface OverLabelProps extends MarkArea {
  /** The byte that the text starts above, unless it would leave the grid. */
  readonly offset: number
  readonly text: string
  readonly className: string
}

/** It hides the labels that it touches as a whole, so that no part of a word is left beside it. */
export function OverLabel({ offset, text, className, ...area }: OverLabelProps) {
  const { layout, columns, cell, gutter, rowHeight, runHeight } = area
  const row = Math.floor(offset / columns)
  if (row < area.firstRow || row >= area.lastRow) return null
  const rowStart = row * columns
  const start = Math.max(0, Math.min(offset - rowStart, columns - measureLabel(text)))
  const end = start + measureLabel(text)
  let [from, to] = [start, end]
  for (const [at, label] of placeLabels(findLabels(layout, rowStart, rowStart + columns), columns)) {
    const width = measureLabel(label.text)
    const left = at - rowStart - (label.isLeft ? width : 0)
    if (left < end && left + width > start) [from, to] = [Math.min(from, left), Math.max(to, left + width)]
  }
  const x = (column: number): number => columnX(column, cell)
  const style = {
    left: gutter + x(from),
    top: (row + 1) * rowHeight - runHeight,
    minWidth: x(to) - x(from),
    paddingLeft: x(start) - x(from) + 2,
  }
  return (
    <span className={className} style={style}>
      {text}
    </span>
  )
}
