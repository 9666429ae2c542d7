/** The arrows of all steps of a story or a finding, with the current step banded and later ones dimmed. */
import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { type Lane, type SequenceRow, sumOf } from '../../../codec/index.ts'
import { usePrinting } from '../../ui/use-printing.ts'
import { extraHeightOf, spreadLanes } from '../../viewer/sequence/geometry.ts'
import { LaneRoles, ROLES_HEIGHT } from '../../viewer/sequence/lane-heads.tsx'
import { RowPicture, SequenceLegend } from '../../viewer/sequence/row-picture.tsx'
import type { LinkTo } from './stepper.tsx'
import './story-diagram.css'

/** The diagram's size on paper and until it is measured: its width in a window of 1280 px. */
const DEFAULT_SIZE = { width: 760, height: 0, recentHeight: 0 }
/** The space above the first arrow of a step, as a fraction of a row's height. */
const STEP_GAP = 0.3
const [MIN_ROW_HEIGHT, MAX_ROW_HEIGHT] = [27, 40]
const MAX_RECENT_BANDS = 3
/** In the one-column layout, the arrows of the current and recent steps may take this much of the window's height. */
const RECENT_SHARE = 0.28

/** Consecutive rows, and the steps that they belong to. The rows of a band without a step are only context. */
export interface Band {
  readonly steps: readonly number[]
  readonly rows: readonly SequenceRow[]
}

interface StoryDiagramProps {
  readonly lanes: readonly Lane[]
  readonly bands: readonly Band[]
  /** One for each step. */
  readonly titles: readonly string[]
  /** The index of the current panel: 0 is the introduction, and the steps count from 1. */
  readonly at: number
  readonly go: (index: number) => void
  readonly linkTo: LinkTo
  /** Whether lanes are evenly spaced and labels stand next to their senders, as on the Sequence tab. */
  readonly isEven?: boolean
  /** Opens a fold. Without it, folds are only notes. */
  readonly onUnfold?: (row: SequenceRow) => void
  /** The note below the diagram. */
  readonly children: ReactNode
}

function classOf({ steps }: Band, at: number): string | undefined {
  if (steps.length === 0) return 'is-later is-context'
  if (steps.includes(at)) return 'is-current'
  return at > 0 && steps[0]! > at ? 'is-later' : undefined
}

/** The bands just before the current step that fit into `room` with it. A slide and a tablet show no others. */
function findRecent(bands: readonly Band[], at: number, room: number, measure: (band: Band) => number): Band[] {
  const current = bands.filter(({ steps }) => steps.includes(at))
  if (!current[0]) return []
  const earlier = bands.slice(0, bands.indexOf(current[0])).slice(-MAX_RECENT_BANDS)
  return earlier.filter((_, i) => sumOf([...earlier.slice(i), ...current], measure) <= room)
}

export function StoryDiagram({ lanes, bands, titles, at, go, linkTo, isEven, onUnfold, children }: StoryDiagramProps) {
  const scroller = useRef<HTMLDivElement>(null)
  const [measured, setSize] = useState(DEFAULT_SIZE)
  const { width, height, recentHeight } = usePrinting() ? DEFAULT_SIZE : measured
  const rows = useMemo(() => bands.flatMap((band) => band.rows), [bands])
  const geometry = useMemo(() => spreadLanes(lanes, rows, width, isEven), [lanes, rows, width, isEven])
  const fitting = (height - ROLES_HEIGHT - 4) / (rows.length + STEP_GAP * bands.length)
  const rowHeight = height === 0 ? 30 : Math.min(MAX_ROW_HEIGHT, Math.max(MIN_ROW_HEIGHT, Math.floor(fitting)))
  const heightOf = (isFirst: boolean): number =>
    geometry.isNarrow ? geometry.rowHeight : rowHeight + (isFirst ? Math.floor(STEP_GAP * rowHeight) : 0)
  const recent = findRecent(bands, at, recentHeight, (band) =>
    sumOf(band.rows, (row) => heightOf(row === band.rows[0]) + extraHeightOf(row, geometry)),
  )
  useLayoutEffect(() => {
    const element = scroller.current!
    const measure = (): void => {
      // In the one-column layout the element is as tall as its rows, so its height cannot decide theirs.
      const hasOwnHeight = getComputedStyle(element).flexGrow !== '0'
      const { clientWidth, clientHeight } = element
      if (clientWidth === 0) return
      setSize({
        width: clientWidth,
        height: hasOwnHeight ? clientHeight : 0,
        recentHeight: hasOwnHeight ? clientHeight - ROLES_HEIGHT : RECENT_SHARE * innerHeight,
      })
    }
    const observer = new ResizeObserver(measure)
    measure()
    observer.observe(element)
    return () => observer.disconnect()
  }, [at])
  useLayoutEffect(() => {
    const element = scroller.current!
    const band = element.querySelector<HTMLElement>('.is-current')
    if (at === 0) element.scrollTop = 0
    if (!band) return
    // Not `scrollIntoView`, which would move the page too.
    const heads = element.querySelector('.lane-heads')!.clientHeight
    const [top, spare] = [band.offsetTop, element.clientHeight - band.offsetHeight]
    const isInView = top - heads >= element.scrollTop && top - spare <= element.scrollTop
    if (!isInView) element.scrollTop = top - Math.max(heads, spare / 2)
  }, [at, width, height])
  return (
    <section className={geometry.isNarrow ? 'story-diagram is-narrow' : 'story-diagram'} aria-label="Sequence diagram">
      <div ref={scroller} className="story-rows">
        <LaneRoles lanes={lanes} geometry={geometry} />
        <ol>
          {bands.map((band, i) => {
            const step = band.steps.includes(at) ? at : band.steps[0]
            // A step with several bands has its number at the first.
            const begun = band.steps.filter((one) => bands.findIndex(({ steps }) => steps.includes(one)) === i)
            const number = begun.includes(at) ? at : begun[0]
            return (
              <li
                key={i}
                className={
                  [classOf(band, at), recent.includes(band) && 'is-recent'].filter(Boolean).join(' ') || undefined
                }
                onClick={({ target }) => step !== undefined && !(target as Element).closest('a') && go(step)}
              >
                {band.rows.map((row, n) => (
                  <div key={n}>
                    {n === 0 && number !== undefined && (
                      <a
                        {...linkTo(number)}
                        aria-label={`Step ${number}: ${titles[number - 1] ?? ''}`}
                        aria-current={number === at && 'step'}
                      >
                        {number}
                      </a>
                    )}
                    {onUnfold && row.kind === 'fold' && (
                      <button type="button" aria-label={`Unfold ${row.title}`} onClick={() => onUnfold(row)} />
                    )}
                    <RowPicture
                      row={row}
                      onUnfold={onUnfold}
                      lanes={lanes}
                      geometry={{ ...geometry, rowHeight: heightOf(n === 0) }}
                    />
                  </div>
                ))}
              </li>
            )
          })}
        </ol>
      </div>
      <footer>
        <p className="story-legend">
          <SequenceLegend hasFailures={rows.some((row) => row.kind === 'close' && row.isFailed)} />
        </p>
        <p>
          {children}
          <span className="story-keys"> Use the arrow keys to step.</span>
        </p>
      </footer>
    </section>
  )
}
