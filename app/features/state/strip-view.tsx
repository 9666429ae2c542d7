/**
 * The offset strip: a partition's log as a row of cells, with a row for each follower and each consumer below it.
 *
 *                  high watermark |    | log end offset     pins
 *     Broker 1     [ 0 ][ 1 ][ 2 ][ 3 ]                     the leader's cells
 *     Broker 2     [   ][   ][   ]                          a follower
 *     shipping               ^ position                     a consumer
 *
 * The log end offset, the high watermark and the last stable offset are exclusive bounds, so their pins stand between
 * cells, each at its own height. A fold is one cell that stands for many batches, and opens on a click.
 */
import { useEffect, useRef } from 'react'
import {
  copiedKind,
  DIVERGED_MEANING,
  formatOffsets,
  formatReplica,
  type Known,
  locateOffset,
  type OffsetRange,
  type OffsetStrip,
  regionOfCell,
  type StripCell,
  stripParts,
  visibleText,
} from '../../../codec/index.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { Figures, formatList, StateValueView } from './state-value.tsx'
import { Cell } from './strip-cell.tsx'
import './state.css'
import './strip.css'

const LABEL_WIDTH = 72
const MIN_CELL_WIDTH = 39
const MAX_CELLS = 24
/** How many cells fit a strip that is this wide, in pixels. A strip with its own `minCellWidth` has no labels at its left. */
export function countStripCells(width: number, minCellWidth?: number): number {
  const cells = minCellWidth ? width / minCellWidth : (width - LABEL_WIDTH) / (width > 700 ? 60 : MIN_CELL_WIDTH)
  return Math.min(MAX_CELLS, Math.floor(cells))
}

/**
 * Splits a number into its bits: 5 gives `1 4`. The content security policy forbids `style` attributes in prerendered
 * HTML, so numbers reach strip.css in a data attribute, and it adds the bits up again.
 */
const toBits = (number: number): string =>
  [1, 2, 4, 8, 16, 32, 64, 128].filter((bit) => Math.round(number) & bit).join(' ')

export interface OffsetStripViewProps {
  readonly strip: OffsetStrip
  /**
   * Omits details: unknown offsets, the leader of a single replica, and the last stable offset without transactions.
   */
  readonly isBrief?: boolean | undefined
  /** Shows only the leader, its epoch and the ISR. */
  readonly hidesLog?: boolean | undefined
  /** Called with a fold's range to open it, and without a range to close the innermost open fold. */
  readonly onRange?: ((range?: OffsetRange) => void) | undefined
  /** Offsets whose cells are marked as selected. */
  readonly selected?: OffsetRange | undefined
  /** In log segments, the offset of the first record that no marker follows. */
  readonly firstOpen?: number | undefined
  /** Whether its cells have room for names such as "commit marker". */
  readonly hasWideCells?: boolean
}

export function OffsetStripView({
  strip,
  onRange,
  selected,
  firstOpen,
  hasWideCells = false,
  isBrief = false,
  hidesLog = false,
}: OffsetStripViewProps) {
  const { cells, leader, followers, consumers, isInFiles, range } = strip
  const root = useRef<HTMLDivElement>(null)
  const hasMoved = useRef(false)
  const move = (to?: OffsetRange): void => {
    hasMoved.current = true
    onRange?.(to)
  }
  // Opening or closing a fold removes the button that had the focus, so the cells get it.
  const shown = range?.join()
  useEffect(() => {
    if (hasMoved.current) root.current?.querySelector<HTMLElement>('.strip-cells')?.focus()
    hasMoved.current = false
  }, [shown])
  const { pins, unknown, showsLeadership, columns, legend, hasDiverged, cellNotes, compactionNote } = stripParts(
    strip,
    isBrief,
  )
  const formatNode = (node: number): string => formatReplica(strip, node)
  const leadership = {
    Leader: (!isInFiles || leader) && <StateValueView of={leader} format={formatNode} />,
    Epoch: strip.leaderEpoch && <StateValueView of={strip.leaderEpoch} />,
    ISR: strip.isr && <StateValueView of={strip.isr} format={formatList} />,
  }
  if (hidesLog) return <Figures figures={leadership} />
  // Near the left edge a label goes to the right of its line, and must pass above the others.
  const minLabelCells = isInFiles || cells.length <= 2 ? 2.5 : 1.5
  const drawn = [
    ...pins.filter(({ at = Infinity }) => at < minLabelCells).reverse(),
    ...pins.filter(({ at = -1 }) => at >= minLabelCells),
  ]
  const openAt = firstOpen === undefined ? undefined : locateOffset(cells, firstOpen)
  return (
    <div ref={root} className="strip" data-number={toBits(columns)}>
      {(showsLeadership || drawn.length < pins.length) && (
        <Figures
          figures={{
            ...leadership,
            'Log start': (strip.logStartOffset?.value ?? 0) > 0 && <StateValueView of={strip.logStartOffset} />,
            ...Object.fromEntries(
              pins.map(({ name, known, at }) => [name, at === undefined && <StateValueView of={known} />]),
            ),
          }}
        />
      )}
      {range && (
        <p className="state-note">
          <Phrase>{formatOffsets(...range)}. </Phrase>
          <button type="button" className="state-action" onClick={() => move()}>
            Fold again
          </button>
        </p>
      )}
      {cells.length === 0 && <p className="state-note">No records were seen.</p>}
      {drawn.map(({ name, known, at }, i) => (
        <div key={name} className="strip-row strip-pin" data-number={toBits(8 * at!)} data-below={drawn.length - i}>
          <div>
            <span className={at! < minLabelCells ? 'is-right' : undefined}>
              <StateValueView of={known} name={name} />
            </span>
          </div>
        </div>
      ))}
      {cells.length > 0 && (
        <div className="strip-row strip-log">
          <b translate="no">
            {leader && leader.value >= 0 ? formatNode(leader.value) : 'Log'}{' '}
            {leader && leader.value >= 0 && <small>leader</small>}
          </b>
          <ol className="strip-cells" aria-label={`Offsets of ${visibleText(strip.name)}`} tabIndex={-1}>
            {cells.map((cell) => (
              <Cell
                key={cell.first}
                cell={cell}
                onRange={onRange && move}
                selected={selected}
                hasWideCells={hasWideCells}
              />
            ))}
          </ol>
        </div>
      )}
      {openAt !== undefined && (
        <div className="strip-row strip-pin is-under" data-number={toBits(8 * openAt)}>
          <div>
            <span className={openAt < cells.length / 2 ? 'is-right' : undefined}>
              first open transaction <b>{firstOpen}</b>
            </span>
          </div>
        </div>
      )}
      {followers.map((follower) => (
        <Follower key={follower.node} {...follower} name={formatNode(follower.node)} cells={cells} />
      ))}
      {consumers.map(({ client, group, isReadCommitted, position, committed }, i) => (
        <div key={i} className="strip-row strip-consumer">
          <b
            translate="no"
            title={visibleText(
              [client, group && `group ${group}`, isReadCommitted && 'read_committed'].filter(Boolean).join(', '),
            )}
          >
            {visibleText(client ?? group ?? '')} {client === undefined && <small>group</small>}
          </b>
          <div>
            {position && <Position name="position" known={position} cells={cells} />}
            {committed && <Position name="committed" known={committed} cells={cells} />}
          </div>
        </div>
      ))}
      {strip.omittedConsumers > 0 && (
        <p className="state-note">{`${strip.omittedConsumers} more consumers are not shown.`}</p>
      )}
      <ul className="strip-legend" aria-hidden>
        {legend.map(({ kind, meaning }) => (
          <li key={kind}>
            <i data-region={regionOfCell(kind)} className={`strip-cell is-${kind}`} /> {meaning}
          </li>
        ))}
        {hasDiverged && (
          <li className="is-diverged">
            <i className="strip-cell" /> {DIVERGED_MEANING}
          </li>
        )}
      </ul>
      {cellNotes.map((note) => (
        <p key={note} className="state-note" aria-hidden>
          {note}
        </p>
      ))}
      {compactionNote !== undefined && <p className="state-note">{compactionNote}</p>}
      {unknown.length > 0 && <p className="state-note">{`Unknown: ${unknown.join(', ')}.`}</p>}
    </div>
  )
}

type FollowerProps = OffsetStrip['followers'][number] & Pick<OffsetStrip, 'name' | 'cells'>

/** A follower's cells show how much of the leader's log it has. A former leader has cells of its own. */
const Follower = ({ name, cells, logEndOffset, highWatermark, formerLog }: FollowerProps) => (
  <div className="strip-row strip-follower">
    <b translate="no">
      {name} {formerLog && <small>old leader</small>}
    </b>
    <div>
      {formerLog ? (
        <ol className="strip-cells" aria-label={`Offsets on ${name}`}>
          {formerLog.cells.map((cell) => (
            <Cell key={cell.first} cell={cell} isDiverged={cell.first >= formerLog.divergesAt} />
          ))}
        </ol>
      ) : (
        <div className="strip-cells" aria-hidden>
          {cells.map((cell) => (
            <i
              key={cell.first}
              data-region={regionOfCell(cell.kind)}
              className={`strip-cell is-${copiedKind(cell, logEndOffset.value)}`}
            />
          ))}
        </div>
      )}
      <p>
        <StateValueView of={logEndOffset} name="log end" hidesBefore />
        {logEndOffset.before !== undefined && <span aria-hidden>{`was ${logEndOffset.before} `}</span>}
        {highWatermark && <StateValueView of={highWatermark} name="high watermark" hidesBefore />}
      </p>
    </div>
  </div>
)

interface PositionProps {
  readonly name: string
  readonly known: NonNullable<Known<number>>
  readonly cells: readonly StripCell[]
}

function Position({ name, known, cells }: PositionProps) {
  const at = locateOffset(cells, known.value)
  const isLeft = at !== undefined && at > Math.max(1.5, cells.length / 2)
  return (
    <div className={`strip-position ${at === undefined ? 'is-outside' : ''}`} data-number={toBits(8 * (at ?? 0))}>
      <span className={isLeft ? 'is-left' : undefined}>
        <StateValueView of={known} name={name} hidesBefore />
        {known.before !== undefined && <small aria-hidden>{` was ${known.before}`}</small>}
      </span>
    </div>
  )
}
