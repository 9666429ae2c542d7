/** Outlines the bytes that the selected length, count or checksum covers, and says so. */
import { useSelection } from '../../document/selection.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { coveredBy } from '../covered.ts'
import type { MarkArea } from './marks.tsx'
import { outlineOf } from './outline.ts'
import { OverLabel } from './over-label.tsx'

/** Draws nothing if the selected row covers no other bytes. */
export function CoveredMark(area: MarkArea) {
  const { layout } = area
  const { id } = useShownBytes().document
  const row = useSelection(({ selected }) => (selected?.document === id ? layout.row(selected.path) : -1))
  const covered = coveredBy(layout, row)
  if (!covered) return null
  const { path, ends } = outlineOf(covered, area)
  return (
    <>
      <svg className="mark-outline">
        <path d={path} />
        <path className="ends" d={ends} />
      </svg>
      <OverLabel {...area} offset={covered.start} text={covered.words} className="mark-covered-words" />
    </>
  )
}
