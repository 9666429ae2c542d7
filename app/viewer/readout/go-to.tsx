/** From the selected row to the one before it, the one after it, and what encloses it: by button, or by key from anywhere. */
import { useEffect } from 'react'
import type { Layout } from '../../../codec/index.ts'
import { nextLeaf, previousLeaf } from '../grid/leaves.ts'
import { selectionStore } from '../../document/selection.ts'
import { Icon } from '../../ui/icons.tsx'
import { isOverlayOpen } from '../../ui/overlay.ts'

interface GoToProps {
  readonly layout: Layout
  /** The id of the document that the row belongs to. */
  readonly id: string
  readonly row: number
}

/** The three buttons. Grid, tree and editors come first where a key is theirs too. */
export function GoTo({ layout, id, row }: GoToProps) {
  const places = [
    { label: 'Previous field', icon: 'left', key: '[', to: previousLeaf(layout, row) },
    { label: 'Next field', icon: 'right', key: ']', to: nextLeaf(layout, row) },
    { label: 'Parent field', icon: 'out', key: 'u', to: layout.parent(row) },
  ] as const
  const go = (to: number): void => selectionStore.getState().select(id, layout.path(to), 'readout')
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const place = places.find(({ key }) => key === event.key)
      if (place === undefined || place.to < 0 || event.defaultPrevented || belongsElsewhere(event)) return
      event.preventDefault()
      go(place.to)
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  })
  return (
    <div className="readout-steps" role="group" aria-label="Go to">
      {places.map(({ label, icon, key, to }) => (
        <button
          key={key}
          type="button"
          aria-label={label}
          aria-keyshortcuts={key}
          title={`${label} (${key})`}
          // Not `disabled`, which would lose the focus.
          aria-disabled={to < 0}
          onClick={() => to >= 0 && go(to)}
        >
          <Icon name={icon} />
        </button>
      ))}
    </div>
  )
}

/** Whether the key is part of a text, of a shortcut of the browser, or meant for a dialog or menu over the page. */
function belongsElsewhere({ target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (ctrlKey || metaKey || altKey || isOverlayOpen()) return true
  return (
    target instanceof HTMLElement && (target.isContentEditable || /^(input|textarea|select)$/i.test(target.tagName))
  )
}
