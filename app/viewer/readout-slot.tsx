/** The place of the readout at the foot of the window. */
import { useSelection } from '../document/selection.ts'
import type { ShownBytes } from '../document/shown-bytes.ts'
import { Readout } from './readout/readout.tsx'
import './readout-slot.css'

interface ReadoutSlotProps {
  /** What the page shows; the selection is in one of these. */
  readonly shown: readonly ShownBytes[]
}

/** Says how to fill it until there is a selection. */
export function ReadoutSlot({ shown }: ReadoutSlotProps) {
  const selected = useSelection((state) => state.selected !== null)
  return (
    <div className="readout-slot">
      {selected ? (
        <Readout shown={shown} />
      ) : (
        <aside className="readout-idle" aria-label="Selected field">
          <p>Select any byte or field: here it is taken apart, step by step.</p>
        </aside>
      )}
    </div>
  )
}
