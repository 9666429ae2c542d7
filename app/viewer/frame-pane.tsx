/** One frame: its strip, its head, and its bytes and fields, which are always in view together. Every page that shows a frame uses it. */
import { useMemo, type ReactNode } from 'react'
import { isValueProblem } from '../../codec/index.ts'
import { ShownBytesProvider, useDocument, useShownBytes } from '../document/shown-bytes.ts'
import { BytesAndTree, type BytesAndTreeProps } from './bytes-and-tree.tsx'
import { GridContentSwitch, useGridContent } from './grid-content.tsx'
import { ProblemList } from './problem-list.tsx'
import { ReleaseNote } from './release-note.tsx'
import { ValueNotes } from './values/value-notes.tsx'
import './frame-pane.css'

interface FramePaneProps extends Omit<BytesAndTreeProps, 'inGrid'> {
  /** The id of the heading in `head`. */
  readonly headId: string
  readonly head: ReactNode
  /** Between head and bytes: what is wrong with them. */
  readonly notes?: ReactNode
}

/** The pane fills the height that it gets. */
export function FramePane({ headId, head, notes, ...parts }: FramePaneProps) {
  const shown = useShownBytes()
  const { document } = shown
  const [content, showContent] = useGridContent(shown)
  const inGrid = useMemo(
    () => (content === undefined ? shown : { ...shown, row: content, cause: undefined }),
    [shown, content],
  )
  const damaged = useDocument(
    document,
    ({ opened }) => opened.find(({ layout }) => layout?.problems.every(isValueProblem) === false)?.path,
  )
  const side = useDocument(document, ({ spec }) => spec.side ?? 'request')
  return (
    <section className="pane" aria-labelledby={headId} data-side={side}>
      <header className="pane-head">
        {head}
        <GridContentSwitch content={content} onChange={showContent} />
      </header>
      {notes}
      <ReleaseNote />
      <ValueNotes />
      {damaged !== undefined && (
        <ShownBytesProvider value={{ ...shown, row: damaged, title: 'decompressed bytes' }}>
          <ProblemList />
        </ShownBytesProvider>
      )}
      <div className="pane-body">
        <BytesAndTree inGrid={inGrid} {...parts} />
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
