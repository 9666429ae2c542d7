/** What an embed shows. The share dialog previews it with the same parts, because the CLI's server forbids iframes. */
import { useState, type ReactNode } from 'react'
import { bySeverity, formatProblem, frameParts, isBroken, type Layout, type Range } from '../../../codec/index.ts'
import { Legend } from '../legend.tsx'
import { FigureFields } from './figure-fields.tsx'
import './embed-figure.css'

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

/** The caption, and the link back to the site. */
export function EmbedFooter({ href, children }: { readonly href: string; readonly children: ReactNode }) {
  return (
    <footer className="embed-footer">
      {children}
      <a href={href} target="_blank" rel="noopener">
        Open in Wirescope
      </a>
    </footer>
  )
}
