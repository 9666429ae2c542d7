/** Draws one row of a sequence diagram. It has no `style` attribute, so it can be prerendered. */
import type { MouseEvent } from 'react'
import {
  type ArrowRow,
  arrowTitle,
  type Bar,
  type FoldRow,
  formatDuration,
  formatNumber,
  type ArrowLabel,
  labelText,
  type Lane,
  type SequenceRow,
} from '../../../codec/index.ts'
import {
  extraHeightOf,
  type Geometry,
  LABEL_LINE,
  labelLinesOf,
  LOOP,
  placeLabel,
  roomBetweenCounts,
} from './geometry.ts'
import { shortenUuids } from './lane-names.ts'
import './sequence.css'

interface RowPictureProps {
  readonly row: SequenceRow
  readonly lanes: readonly Lane[]
  readonly geometry: Geometry
  /** Called for a click on a count. */
  readonly onUnfold?: ((row: SequenceRow) => void) | undefined
}

/** The height of an arrow above the bottom of its row. */
const ARROW_BOTTOM = 8
/** The height of a label above the bottom of its row. */
const LABEL_BOTTOM = 11.5
const BAR_GAP = 2
const TIP = 8
const BELOW_PAUSE = 25

/** Formats microseconds as seconds, with three decimals while they fit. */
export const stepTime = (micros: number): string => (micros / 1e6).toFixed(micros < 1e9 ? 3 : micros < 1e11 ? 1 : 0)

export function RowPicture({ row, lanes, geometry: usual, onUnfold }: RowPictureProps) {
  const geometry = { ...usual, rowHeight: usual.rowHeight + extraHeightOf(row, usual) }
  const { width, rowHeight, x, timeX, isNarrow } = geometry
  const y = rowHeight - ARROW_BOTTOM
  const usualY = row.kind === 'fold' ? rowHeight / 2 + 4 : y - 2
  const timeY = row.pause === undefined ? usualY : Math.max(usualY, BELOW_PAUSE)
  const lines = (kind: Lane['kind']): string =>
    lanes.map((lane, i) => (lane.kind === kind ? `M${x[i]!} 0v${rowHeight}` : '')).join('')
  const unfold = (event: MouseEvent): void => {
    if (!onUnfold) return
    event.stopPropagation()
    onUnfold(row)
  }
  return (
    <svg
      className={geometry.labelsAt ? 'sequence is-spread' : 'sequence'}
      width={width}
      height={rowHeight}
      aria-hidden="true"
    >
      <path className="lane" d={lines('client')} />
      <path className="lane is-broker" d={lines('broker')} />
      <g data-region="request">
        {row.bars.map((bar) => (
          <HeldBar key={`${bar.lane} ${bar.slot} ${bar.part}`} bar={bar} geometry={geometry} />
        ))}
      </g>
      {row.time !== undefined && (
        <text className="step-time" x={timeX} y={timeY}>
          {stepTime(row.time)}
        </text>
      )}
      {row.pause !== undefined && (
        <>
          <path className="step-pause" d={`M${timeX} 0.5H${width}`} />
          <text className="step-pause" x={timeX} y={12}>
            {`+${formatDuration(row.pause)}`}
          </text>
        </>
      )}
      {row.folded > 0 && (
        <text className="step-folded" x={timeX + (isNarrow ? 0 : 52)} y={isNarrow ? 23 : 11} onClick={unfold}>
          <title>{`Unfold ${formatNumber(row.folded)} before this step`}</title>
          <tspan>{`+${shortCount(row.folded)}`}</tspan>
        </text>
      )}
      {row.kind === 'fold' ? (
        <Fold row={row} geometry={geometry} />
      ) : (
        <Arrow row={row} geometry={geometry} unfold={unfold} />
      )}
    </svg>
  )
}

const shortCount = (count: number): string =>
  count < 1e4 ? String(count) : count < 1e6 ? `${Math.round(count / 1e3)}k` : `${Math.round(count / 1e6)}M`

function HeldBar({ bar, geometry: { x, rowHeight, barPitch } }: { readonly bar: Bar; readonly geometry: Geometry }) {
  const y = rowHeight - ARROW_BOTTOM
  const width = barPitch - BAR_GAP
  // An end that continues in another row lies outside this one, which clips it.
  const [top, bottom] = [bar.part === 'start' ? y : -4, bar.part === 'end' ? y : rowHeight + 4]
  return (
    <rect
      className="held"
      x={x[bar.lane]! - width / 2 + bar.slot * barPitch}
      y={top}
      width={width}
      height={bottom - top}
      rx={1.5}
    />
  )
}

function Fold({ row, geometry }: { readonly row: FoldRow; readonly geometry: Geometry }) {
  const { x, rowHeight, labelStart, labelEnd } = geometry
  const room = roomBetweenCounts(row, geometry)
  const y = room ? rowHeight / 2 : rowHeight - 12
  const [start, end] = room ?? [labelStart, labelEnd]
  return (
    <>
      {row.counts.map((count, lane) => {
        const text = shortCount(count)
        const width = Math.max(24, text.length * 7 + 10)
        return (
          count > 0 && (
            <g key={lane}>
              <rect className="fold-count" x={x[lane]! - width / 2} y={y - 8} width={width} height={16} rx={8} />
              <text className="step-time" x={x[lane]} y={y + 4} textAnchor="middle">
                {text}
              </text>
            </g>
          )
        )
      })}
      <foreignObject x={start} y={room ? y - 9 : 0} width={end - start} height={room ? 18 : y - 10}>
        <p className={room ? 'step-label' : 'step-label is-flowing'}>
          <span className={row.isOpen ? 'fold-title is-open' : 'fold-title'} title={row.title}>
            {row.isOpen ? `Fold ${row.title}`.trim() : row.title}
          </span>
        </p>
      </foreignObject>
    </>
  )
}

interface ArrowProps {
  readonly row: ArrowRow
  readonly geometry: Geometry
  readonly unfold: (event: MouseEvent) => void
}

function Arrow({ row, geometry, unfold }: ArrowProps) {
  const { x, rowHeight, labelEnd, isNarrow, barPitch, labelsAt } = geometry
  const { kind, from, to, request, response, client } = row
  const y = rowHeight - ARROW_BOTTOM
  const isResponse = kind === 'response'
  const bar = row.bars.find(({ part }) => part !== 'middle')
  const isLoop = from === to
  const toRight = x[to]! > x[from]!
  /** An arrow touches the near side of its bar. */
  const at = (lane: number, side: 1 | -1): number =>
    x[lane]! + (bar?.lane === lane ? bar.slot * barPitch + (side * (barPitch - BAR_GAP)) / 2 : 0)
  const way = toRight || isLoop ? 1 : -1
  const [start, end] = isLoop ? [at(from, -1), at(to, -1)] : [at(from, way), at(to, way === 1 ? -1 : 1)]
  const stop = end - way * (kind === 'close' ? TIP + 2 : TIP - 2)
  const leftmost = isLoop ? Math.min(start, x[from]!) - LOOP : Math.min(start, end)
  const title = arrowTitle(row)
  const place = labelsAt ? placeLabel(row, geometry) : { start: geometry.labelStart, end: labelEnd }
  const labelHeight = LABEL_LINE * Math.max(isNarrow ? 2 : 1, labelLinesOf(row, geometry))
  return (
    <g
      data-region={kind === 'close' ? 'frame' : isResponse ? 'response' : 'request'}
      className={row.isFailed ? 'is-failed' : undefined}
    >
      <path className="arrow" d={isLoop ? `M${start} ${y - 9}H${leftmost}v9H${stop}` : `M${start} ${y}H${stop}`} />
      {kind === 'close' ? (
        <path className="arrow" d={`M${stop - 4} ${y - 4}l8 8m0 -8l-8 8`} />
      ) : (
        <path className="tip" d={`M${end} ${y}l${-way * TIP} -3.5v7z`} />
      )}
      {!isResponse && <circle className="tip" cx={start} cy={isLoop ? y - 9 : y} r={2.5} />}
      <foreignObject
        x={place.start}
        y={rowHeight - LABEL_BOTTOM - labelHeight}
        width={place.end - place.start}
        height={labelHeight}
      >
        <p
          className={labelClassOf(row, geometry)}
          translate="no"
          title={[client, title, labelText(request), labelText(response)].filter(Boolean).join(' · ')}
        >
          <span className="step-request" hidden={title + labelText(request) === ''}>
            {client !== undefined && <i>{shortenUuids(client)}</i>}
            <b className={isResponse ? 'is-response' : undefined} onClick={row.count > 1 ? unfold : undefined}>
              {title}
            </b>
            <LabelParts label={request} />
          </span>
          {labelText(response) !== '' && (
            <span className="step-response" data-region="response">
              {kind === 'exchange' && '→\u00a0'}
              <LabelParts label={response} />
            </span>
          )}
        </p>
      </foreignObject>
    </g>
  )
}

/** A label that is longer than a line flows over the lines of its row. */
function labelClassOf(row: ArrowRow, geometry: Geometry): string {
  if (labelLinesOf(row, geometry) > 1) return 'step-label is-flowing'
  return geometry.isNarrow ? 'step-label is-narrow' : 'step-label'
}

function LabelParts({ label }: { readonly label: ArrowLabel | undefined }) {
  return label?.parts.map(({ kind, text }, i) =>
    kind === 'text' ? (
      text
    ) : (
      <code key={i} className={`is-${kind}`}>
        {text}
      </code>
    ),
  )
}

/** What the kinds of lines mean. */
export function SequenceLegend({ hasFailures }: { readonly hasFailures: boolean }) {
  return (
    <>
      <span data-region="request">
        <svg className="sequence" width={26} height={10} aria-hidden="true">
          <path className="arrow" d="M0 5h20" />
          <path className="tip" d="M26 5l-8 -3.5v7z" />
        </svg>
        request
      </span>
      <span data-region="response">
        <svg className="sequence" width={26} height={10} aria-hidden="true">
          <g data-region="response">
            <path className="arrow" d="M26 5H6" />
            <path className="tip" d="M0 5l8 -3.5v7z" />
          </g>
        </svg>
        response
      </span>
      {hasFailures && (
        <span>
          <svg className="sequence" width={26} height={10} aria-hidden="true">
            <path className="arrow is-failed" d="M0 5h21m-4 -4l8 8m0 -8l-8 8" />
          </svg>
          connection failed
        </span>
      )}
      <span data-region="request">
        <svg className="sequence" width={10} height={14} aria-hidden="true">
          <rect className="held" x={1} y={1} width={8} height={12} rx={1.5} />
        </svg>
        held by the broker
      </span>
    </>
  )
}
