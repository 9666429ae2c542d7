/** The foot of the window: the legend and the inspector. Only the user changes its height. */
import type { ShownBytes } from '../document/shown-bytes.ts'
import { Icon } from '../ui/icons.tsx'
import { setSplit, Splitter, useSplit } from '../ui/splitter.tsx'
import { Legend } from './legend.tsx'
import { Readout } from './readout/readout.tsx'
import './readout-slot.css'

/** Heights in per cent of the window: from which on all details are shown, and what the button chooses. */
const MIN_EXPANDED = 22
const EXPANDED = 38

interface ReadoutSlotProps {
  /** What the page shows; the selection is in one of these. */
  readonly shown: readonly ShownBytes[]
}

/** Shows all details of the selection. On a phone, the inspector is closed until then. */
export const openInspector = (): void => setSplit('inspector', `${EXPANDED}dvh`)

export function ReadoutSlot({ shown }: ReadoutSlotProps) {
  const isExpanded = (useSplit('inspector') ?? 0) >= MIN_EXPANDED
  return (
    <aside className="readout-slot" aria-label="Selected field">
      <Splitter name="inspector" label="Inspector height" orientation="horizontal" resizes="parentElement" />
      <Readout shown={shown} isExpanded={isExpanded} />
      <button
        type="button"
        className="readout-fold"
        aria-label="More details"
        aria-expanded={isExpanded}
        title="Versions, formatted JSON and the bytes as other types"
        onClick={() => setSplit('inspector', isExpanded ? undefined : `${EXPANDED}dvh`)}
      >
        <span>More</span>
        <Icon name="down" />
      </button>
      <Legend hasMarks />
    </aside>
  )
}
