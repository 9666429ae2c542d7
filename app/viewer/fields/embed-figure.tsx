/** What an embed shows. The share dialog previews it with the same parts, because the CLI's server forbids iframes. */
import { useMemo, useState, type ReactNode } from 'react'
import { withFieldNames } from '../../text/row-labels.ts'
import { bySeverity, formatProblem, frameParts, isBroken, type Layout, type Range } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { layoutWith, useDocument } from '../../document/shown-bytes.ts'
import { partOfBytes, partOfContent, partOfRow, type SelectedPart } from '../copy/frame-part.ts'
import { FramesLegend, PartLegend } from '../legend.tsx'
import { excerptLines, locateCell } from './field-lines.ts'
import { FieldsView } from './fields-view.tsx'
import { FieldDetails } from './figure.tsx'
import './embed-figure.css'

/** What an embed shows of its frame. */
export interface EmbedExcerpt {
  /** The path of what is shown; empty for the whole frame. A single field is explained from the start. */
  readonly path: string
  /**
   * Limits the figure to this range of the layout that has `path`. It is then read-only, because an edit would move the
   * bytes.
   */
  readonly bytes?: Range | undefined
  /** Leaves out the length before the nested structure or the records at `path`. */
  readonly isContent?: boolean | undefined
  /** The path of the field that is selected and explained from the start. */
  readonly highlight?: string | undefined
}

/** The part of `layout` that an excerpt names; undefined for all of it. */
export function findEmbeddedPart(layout: Layout, { path, bytes, isContent }: EmbedExcerpt): SelectedPart | undefined {
  if (bytes) return partOfBytes(bytes)
  const row = layout.row(path)
  if (row <= 0) return undefined
  return isContent ? partOfContent(layout, row) : partOfRow(layout, row)
}

interface EmbedFigureProps extends EmbedExcerpt {
  readonly document: ByteDocument
  readonly isReadOnly?: boolean
}

export function EmbedFigure({ document, isReadOnly = false, ...excerpt }: EmbedFigureProps) {
  const { path, bytes, highlight } = excerpt
  const layout = useDocument(document, (state) => layoutWith(state, path))
  const part = findEmbeddedPart(layout, excerpt)
  const { row = 0, start = 0, end = layout.end(0) } = part ?? {}
  const [selected, onSelect] = useState(highlight ?? (row > 0 && layout.isLeaf(row) ? path : undefined))
  // An empty key or value has no bytes, so its length is shown with it.
  const from = start === end && row > 0 ? layout.start(row - 1) : start
  const range = useMemo(() => ({ start: from, end }), [from, end])
  const lines = useMemo(
    () => excerptLines(layout, frameParts(layout, range), selected).map((line) => ({ ...line, range })),
    [layout, range, selected],
  )
  // Only problems outside the range need a note: the Fields view shows those inside it.
  const [problem] = layout.problems
    .filter((one) => isBroken(one.severity) && (one.start < start || (one.start >= end && end < layout.bytes.length)))
    .sort(bySeverity)
  return (
    <>
      <FieldsView
        document={document}
        lines={lines}
        selected={selected}
        onSelect={onSelect}
        label="Fields"
        isReadOnly={isReadOnly || bytes !== undefined}
      />
      {selected !== undefined && locateCell(lines, selected) && (
        <FieldDetails layout={layout} row={layout.row(selected)} />
      )}
      {part ? <PartLegend layout={layout} range={range} /> : <FramesLegend frames={[{ document }]} />}
      {problem && <p className="embed-problem error-note">{withFieldNames(formatProblem(problem), layout)}</p>}
    </>
  )
}

/** Says that the bytes are no longer the author's. It belongs in the footer, which stays in view. */
export function EmbedReset({ document }: Pick<EmbedFigureProps, 'document'>) {
  return (
    <p>
      Edited.{' '}
      <button type="button" className="figure-reset" onClick={() => document.replace(document.original)}>
        Reset
      </button>
    </p>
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
