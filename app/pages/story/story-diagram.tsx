/** The arrows of all steps of a story, with the current step banded and later ones dimmed. */
import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { type ArrowLabel, type LabelPart, labelText, type SequenceRow } from '../../../codec/index.ts'
import { spreadLanes } from '../../viewer/sequence/geometry.ts'
import { LaneRoles } from '../../viewer/sequence/lane-heads.tsx'
import { RowPicture, SequenceLegend } from '../../viewer/sequence/row-picture.tsx'
import type { ResolvedVariant } from './resolved.ts'
import type { LinkTo } from './use-stepping.ts'
import './story-diagram.css'

/** The diagram's size until it is measured, as in the prerendered HTML: its width in a window of 1280 px. */
const DEFAULT_SIZE = { width: 760, height: 0 }
/** The space above the first arrow of a step, as a fraction of a row's height. */
const STEP_GAP = 0.3
const [MIN_ROW_HEIGHT, MAX_ROW_HEIGHT] = [27, 40]

interface StoryDiagramProps {
  readonly variant: ResolvedVariant
  /** The index of the current panel: 0 is the introduction, and the steps count from 1. */
  readonly at: number
  readonly go: (index: number) => void
  readonly linkTo: LinkTo
  readonly captureHref: string
}

const isPartition = ({ kind, text, path }: LabelPart): boolean =>
  kind === 'text' && path !== undefined && /-\d+$/.test(text)

function withoutPartition(label: ArrowLabel | undefined): ArrowLabel | undefined {
  const at = label?.parts.findIndex(isPartition) ?? -1
  if (!label || at < 0) return label
  const isLast = at === label.parts.length - 1
  if (!isLast && label.parts[at + 1]!.text !== ', ') return label
  return { ...label, parts: label.parts.toSpliced(isLast ? Math.max(0, at - 1) : at, 2) }
}

/**
 * Shortens the labels: they omit a story's only partition, and a response right below its request omits the API's name.
 */
export function shortenRows(steps: ResolvedVariant['steps']): SequenceRow[][] {
  const labels = steps.flatMap(({ rows }) =>
    rows.flatMap((row) => (row.kind === 'fold' ? [] : [row.request, row.response])),
  )
  const partitions = new Set(labels.flatMap((label) => label?.parts.filter(isPartition).map(({ text }) => text) ?? []))
  const hasOnePartition =
    partitions.size === 1 && !steps.some(({ state }) => state.some(({ kind }) => kind === 'group'))
  return steps.map(({ rows }) =>
    rows.map((row, i) => {
      if (row.kind === 'fold') return row
      const before = rows[i - 1]
      const short = hasOnePartition
        ? { ...row, request: withoutPartition(row.request), response: withoutPartition(row.response) }
        : row
      const isNamed = row.kind === 'response' && before?.kind === 'request' && before.exchange === row.exchange
      return isNamed && labelText(short.response) !== '' ? { ...short, title: '' } : short
    }),
  )
}

export function StoryDiagram({ variant: { lanes, steps }, at, go, linkTo, captureHref }: StoryDiagramProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const [{ width, height }, setSize] = useState(DEFAULT_SIZE)
  const rows = useMemo(() => shortenRows(steps), [steps])
  const geometry = useMemo(() => spreadLanes(lanes, rows.flat(), width), [lanes, rows, width])
  const fitting = (height - geometry.headHeight - 4) / (rows.flat().length + STEP_GAP * steps.length)
  const rowHeight = geometry.isNarrow
    ? geometry.rowHeight
    : height === 0
      ? 30
      : Math.min(MAX_ROW_HEIGHT, Math.max(MIN_ROW_HEIGHT, Math.floor(fitting)))
  const gap = geometry.isNarrow ? 0 : Math.floor(STEP_GAP * rowHeight)
  useLayoutEffect(() => {
    const element = scroller.current!
    const measure = (): void => {
      // In the one-column layout the element is as tall as its rows, so its height cannot decide theirs.
      const hasOwnHeight = getComputedStyle(element).flexGrow !== '0'
      if (element.clientWidth > 0)
        setSize({ width: element.clientWidth, height: hasOwnHeight ? element.clientHeight : 0 })
    }
    const observer = new ResizeObserver(measure)
    measure()
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  useLayoutEffect(() => {
    const element = scroller.current!
    const band = element.querySelector<HTMLElement>('.is-current')
    if (at === 0) element.scrollTop = 0
    if (!band) return
    // Not `scrollIntoView`, which would move the page too.
    const [top, spare] = [band.offsetTop, element.clientHeight - band.offsetHeight]
    const isInView = top - geometry.headHeight >= element.scrollTop && top - spare <= element.scrollTop
    if (!isInView) element.scrollTop = top - Math.max(geometry.headHeight, spare / 2)
  }, [at, geometry, rowHeight])
  return (
    <section className={geometry.isNarrow ? 'story-diagram is-narrow' : 'story-diagram'} aria-label="Sequence diagram">
      <div ref={scroller} className="story-rows">
        <LaneRoles lanes={lanes} geometry={geometry} />
        <ol>
          {steps.map(({ id, title }, i) => (
            <li
              key={id}
              className={i + 1 === at ? 'is-current' : at > 0 && i + 1 > at ? 'is-later' : undefined}
              onClick={({ target }) => !(target as Element).closest('a') && go(i + 1)}
            >
              {rows[i]!.map((row, n) => (
                <div key={n}>
                  {n === 0 && (
                    <a {...linkTo(i + 1)} aria-label={`Step ${i + 1}: ${title}`} aria-current={i + 1 === at && 'step'}>
                      {i + 1}
                    </a>
                  )}
                  <RowPicture
                    row={row}
                    lanes={lanes}
                    geometry={{ ...geometry, rowHeight: rowHeight + (n === 0 ? gap : 0) }}
                  />
                </div>
              ))}
            </li>
          ))}
        </ol>
      </div>
      <footer>
        <p className="story-legend">
          <SequenceLegend />
        </p>
        <p>
          Times are in seconds. Other requests are <a href={captureHref}>hidden</a>.{' '}
          <span className="story-keys">
            <kbd>J</kbd> <kbd>K</kbd> or <kbd>←</kbd> <kbd>→</kbd> step.
          </span>
        </p>
      </footer>
    </section>
  )
}
