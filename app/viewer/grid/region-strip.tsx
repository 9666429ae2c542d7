/** The strip above a grid: the regions of the frame, and which of its bytes the grid shows. */
import { type RefObject } from 'react'
import { useShownLayout } from '../../document/shown-bytes.ts'
import { StripPicture, useStretches } from './strip-picture.tsx'
import { StripView } from './strip-view.tsx'

/** For the eye only, since legend, grid and tree say the same. */
export function RegionStrip({ grid }: { readonly grid: RefObject<HTMLElement | null> }) {
  const line = useStretches(useShownLayout())
  return (
    <div className="region-strip" aria-hidden="true">
      <StripPicture {...line} />

      <StripView grid={grid} {...line} />
    </div>
  )
}
