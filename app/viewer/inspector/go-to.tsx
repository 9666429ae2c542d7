/** Moves the selection to the previous, next or parent field: by button, or by key from anywhere. */
import type { Layout } from '../../../codec/index.ts'
import { nextLeaf, previousLeaf } from '../grid/leaves.ts'
import { selectionStore } from '../../document/selection.ts'
import { Icon } from '../../ui/icons.tsx'
import { isCharacter, isTextField } from '../../ui/keys.ts'
import { usePageKeys } from '../../ui/use-page-keys.ts'
import { typeIntoSelection } from '../editors/type-to-edit.ts'
import type { InspectedNode } from './crumbs.tsx'

const MOVES = [
  { label: 'Previous field', icon: 'left', key: '[', find: previousLeaf },
  { label: 'Next field', icon: 'right', key: ']', find: nextLeaf },
  { label: 'Parent field', icon: 'out', key: 'u', find: (layout: Layout, row: number) => layout.parent(row) },
] as const

const select = ({ bytes, layout }: InspectedNode, row: number): void =>
  selectionStore.getState().select(bytes.document.id, layout.path(row), 'inspector')

/**
 * Handles the keys of `MOVES` anywhere on the page. Grid, tree and editors take precedence if they handle the same key.
 */
export function useGoToKeys(node: InspectedNode | undefined): void {
  usePageKeys((event) => {
    const move = MOVES.find(({ key }) => key === event.key)
    if (!node || !move || typeIntoSelection(event)) return
    const to = move.find(node.layout, node.row)
    if (to < 0) return
    event.preventDefault()
    select(node, to)
  }, belongsElsewhere)
}

/** The buttons that select the previous, the next and the parent field. */
export function GoTo(node: InspectedNode) {
  const moves = MOVES.map((move) => ({ ...move, to: move.find(node.layout, node.row) }))
  return (
    <div className="inspector-steps" role="group" aria-label="Go to">
      {moves.map(({ label, icon, key, to }) => (
        <button
          key={key}
          type="button"
          aria-label={label}
          aria-keyshortcuts={key}
          title={`${label} (${key})`}
          // Not `disabled`, which would lose the focus.
          aria-disabled={to < 0}
          onClick={() => to >= 0 && select(node, to)}
        >
          <Icon name={icon} />
        </button>
      ))}
    </div>
  )
}

/** Whether the key is part of a text, or of a shortcut of the browser. */
const belongsElsewhere = (event: KeyboardEvent): boolean => !isCharacter(event) || isTextField(event.target)
