/** What an embed shows above its caption. The share dialog previews it. */
import { useState } from 'react'
import { bySeverity, formatProblem, frameParts, isBroken, type Layout, type Range } from '../../../codec/index.ts'
import { Legend } from '../legend.tsx'
import { FigureFields } from './figure-fields.tsx'

interface EmbedFigureProps {
  readonly layout: Layout
  readonly range: Range | undefined
  /** The row of exactly these bytes, or -1. A single field is explained from the start. */
  readonly row: number
  readonly secrets?: readonly Range[]
  readonly hrefOf: (path: string) => string
}

export function EmbedFigure({ layout, range, row, ...fields }: EmbedFigureProps) {
  const [chosen, choose] = useState(row > 0 && layout.isLeaf(row) ? layout.path(row) : undefined)
  const [problem] = layout.problems.filter(({ severity }) => isBroken(severity)).sort(bySeverity)
  return (
    <>
      <FigureFields layout={layout} parts={frameParts(layout, range)} {...{ chosen, choose }} {...fields} />
      <Legend />
      {problem && <p className="embed-problem bad-news">{formatProblem(problem)}</p>}
    </>
  )
}
