/** One frame: its strip, its head, and its bytes and fields, which are always in view together. Every page that shows a frame uses it. */
import { useRef, type ReactNode } from 'react'
import { useDocument, useShownBytes } from '../document/shown-bytes.ts'
import { BytesAndTree, type BytesAndTreeProps } from './bytes-and-tree.tsx'
import { RegionStrip } from './grid/region-strip.tsx'
import { OpenedRows } from './opened-rows.tsx'
import './frame-pane.css'

interface FramePaneProps extends Omit<BytesAndTreeProps, 'grid'> {
  /** The id of the heading in `head`. */
  readonly headId: string
  readonly head: ReactNode
  /** Between head and bytes: what is wrong with them. */
  readonly notes?: ReactNode
}

/** The pane fills the height that it gets. */
export function FramePane({ headId, head, notes, ...parts }: FramePaneProps) {
  const { document } = useShownBytes()
  const side = useDocument(document, ({ spec }) => spec.side ?? 'request')
  const grid = useRef<HTMLDivElement>(null)
  return (
    <section className="pane" aria-labelledby={headId} data-side={side}>
      <RegionStrip grid={grid} />
      <header className="pane-head">{head}</header>
      {notes}
      <div className="pane-body">
        <BytesAndTree grid={grid} {...parts} />
        <OpenedRows />
      </div>
    </section>
  )
}

interface PaneMessageProps {
  readonly name: string
  readonly version: number | undefined
}

/** What the frame of a pane is, in its head. */
export function PaneMessage({ name, version }: PaneMessageProps) {
  const words = version === undefined ? '' : `v${version}`
  return (
    <code className="pane-message" title={`${name} ${words}`}>
      <span>{name}</span> <b>{words}</b>
    </code>
  )
}
