/**
 * The legend of the regions that are shown, and of the grid's marks. The grid's status or key hints
 * are at its right end.
 */
import { useMemo, type ReactNode } from 'react'
import {
  nameRegion,
  REGION_NAMES,
  REGIONS,
  type Layout,
  type Range,
  type Region,
  UNRECOGNISED_FORMAT,
} from '../../codec/index.ts'
import type { DocumentState } from '../document/byte-document.ts'
import { type ShownBytes, shownLayouts, useDocument } from '../document/shown-bytes.ts'
import { translateMode } from '../text/translate-mode.ts'
import { GridStatus } from './grid/grid-status.tsx'
import { countShares, countSharesIn, type Share } from './grid/segments.ts'
import './legend.css'

type LegendFrame = Pick<ShownBytes, 'document' | 'meant'>

/** Larger content lists the regions of its schema, so that a keystroke does not walk all of its rows. */
const MAX_WALKED_ROWS = 5000

const listParts = (content: Layout): readonly Pick<Share, 'region'>[] =>
  content.rowCount > MAX_WALKED_ROWS ? content.tape.shapes : countShares(content)

function useLayouts({ document, meant }: LegendFrame): Pick<DocumentState, 'layout' | 'opened'> {
  const layout = useDocument(document, (state) => shownLayouts(state, meant).layout)
  const opened = useDocument(document, (state) => state.opened)
  return useMemo(() => ({ layout, opened }), [layout, opened])
}

const includesUndecoded = (shares: readonly Share[]): boolean => shares.some(({ region }) => region === null)

const hasChanges = ({ changed }: DocumentState): boolean => changed.length > 0

const isRecognised = ({ spec }: DocumentState): boolean => spec.format !== UNRECOGNISED_FORMAT

interface FramesLegendProps extends Pick<LegendProps, 'hasMarks' | 'children'> {
  /** The one or two frames that are in view. */
  readonly frames: readonly LegendFrame[]
}

/** The legend of frames that can be edited. */
export function FramesLegend({ frames, ...legend }: FramesLegendProps) {
  const [first, last] = [frames[0]!, frames.at(-1)!]
  const areRecognised = [useDocument(first.document, isRecognised), useDocument(last.document, isRecognised)]
  const both = [useLayouts(first), useLayouts(last)].slice(0, frames.length).filter((_, i) => areRecognised[i])
  const shares = countShares(...both.map(({ layout }) => layout))
  const decompressed = both.flatMap(({ opened }) => opened.flatMap(({ layout }) => layout ?? [])).flatMap(listParts)
  const regions = REGIONS.filter((one) =>
    [shares, decompressed].some((parts) => parts.some(({ region }) => region === one)),
  )
  const isChanged = [useDocument(first.document, hasChanges), useDocument(last.document, hasChanges)].includes(true)
  const subjects = both.map(({ layout }) => layout.subject)
  return (
    <Legend
      {...legend}
      subjects={subjects}
      regions={regions}
      hasUndecoded={includesUndecoded(shares)}
      isChanged={isChanged}
    />
  )
}

/** The legend of some bytes of a layout. */
export function PartLegend({ layout, range }: { readonly layout: Layout; readonly range: Range }) {
  const shares = countSharesIn(layout, range)
  const regions = shares.flatMap(({ region }) => region ?? [])
  const subjects = regions.length === 0 ? [] : [layout.subject]
  return <Legend subjects={subjects} regions={regions} hasUndecoded={includesUndecoded(shares)} />
}

interface LegendProps {
  /** Whether the page has a grid, with ticks and corners. */
  readonly hasMarks?: boolean
  /** Whether a corner marks changed bytes just now. */
  readonly isChanged?: boolean
  readonly regions: readonly Region[]
  readonly hasUndecoded?: boolean
  /** What the bytes are. Without it, they are frames. */
  readonly subjects?: readonly Layout['subject'][]
  /** Key hints, shown while no grid is in use. */
  readonly children?: ReactNode
}

export function Legend(props: LegendProps) {
  const { hasMarks = false, isChanged = false, regions, hasUndecoded = false, subjects, children } = props
  const isDecoded = subjects?.length !== 0
  const nameOf = (region: Region): string => (subjects ? nameRegion(region, subjects) : REGION_NAMES[region])
  const shadedRegion = regions.find((one) => one === 'request' || one === 'response') ?? regions[0]
  return (
    <div className="legend">
      <ul aria-label="Legend">
        {regions.map((region) => (
          <li key={region} data-region={region} translate={translateMode(nameOf(region))}>
            {nameOf(region)}
          </li>
        ))}
        {hasUndecoded && <li className="legend-undecoded">not decoded</li>}
        {isDecoded && (
          <li className="legend-shades" data-region={shadedRegion}>
            length, then content
          </li>
        )}
        {hasMarks && isDecoded && <li className="legend-tick">start of an element</li>}
        {hasMarks && isChanged && <li className="legend-corner">changed</li>}
      </ul>
      <GridStatus>{children}</GridStatus>
    </div>
  )
}
