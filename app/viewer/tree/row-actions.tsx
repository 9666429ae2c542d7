/** What can be done to the row under the pointer or the keyboard: elements are duplicated, moved, removed; lists and tags grow; bytes are decoded in another format. */
import type { ReactNode } from 'react'
import { ReadAs } from '../read-as/read-as.tsx'
import { readableKind } from '../read-as/readable.ts'
import { dragElement } from './drag-element.ts'
import type { FlatTree } from './flatten.ts'
import { addedNoun, listPath } from './growth.ts'
import { useTreeCommands } from './tree-commands.ts'

const ELEMENTS = new Set<string>(['element', 'batch', 'message', 'record', 'recordHeader'])

interface RowActionsProps {
  readonly flat: FlatTree
  readonly entry: number
}

/** Buttons for the pointer; each has a key that does the same from the tree. */
export function RowActions({ flat, entry }: RowActionsProps) {
  const commands = useTreeCommands()
  const shape = flat.shape(entry)
  const action = (label: ReactNode, title: string, run: () => unknown) => (
    <button
      key={title}
      type="button"
      tabIndex={-1}
      title={title}
      aria-label={title}
      onClick={(event) => {
        event.stopPropagation()
        // The button can be gone afterwards.
        commands.keepKeyboard(event)
        void run()
      }}
    >
      {label}
    </button>
  )
  const layout = flat.layoutOf(entry)
  const row = flat.row(entry)
  const buttons: ReactNode[] = []
  const filter = commands.bytes.filterBy?.(layout, row)
  if (filter)
    buttons.push(
      action(
        <>
          Filter<span className="row-filter-words"> by this value</span>
        </>,
        'Filter by this value (=)',
        filter,
      ),
    )
  if (shape.role === 'tagCount')
    buttons.push(action('+ Add tagged field', 'Add a tagged field (Enter)', () => commands.activate(entry)))
  else if (growsByButton(flat, entry)) {
    const noun = addedNoun(shape)
    buttons.push(action(`+ Add ${noun}`, `Add a ${noun} (Insert)`, () => commands.add(entry)))
  } else if (shape.role === 'tag' || (shape.role === 'field' && shape.field !== undefined && shape.field.tag >= 0))
    buttons.push(action('Remove', 'Remove (Delete)', () => commands.remove(entry)))
  if (readableKind(layout, row) === 'bytes')
    buttons.push(<ReadAs key="read-as" layout={layout} document={commands.bytes.document} row={row} />)
  if (ELEMENTS.has(shape.role)) {
    const next = layout.subtreeEnd(row)
    const hasNext = next < layout.subtreeEnd(layout.parent(row)) && layout.shape(next).role === shape.role
    if (flat.ordinal(entry) > 0) buttons.push(action('↑', 'Move up (Alt+Up)', () => commands.move(entry, -1)))
    if (hasNext) buttons.push(action('↓', 'Move down (Alt+Down)', () => commands.move(entry, 1)))
    if (flat.ordinal(entry) > 0 || hasNext)
      buttons.unshift(
        <span
          key="drag"
          className="row-handle"
          title="Drag to reorder"
          aria-hidden="true"
          onPointerDown={(event) => dragElement(event, flat, entry, commands)}
          // The click that ends a drag would select the element that is now in this row.
          onClick={(event) => event.stopPropagation()}
        />,
      )
    buttons.push(action('Duplicate', 'Duplicate (Ctrl+D)', () => commands.duplicate(entry)))
    buttons.push(action('Remove', 'Remove (Delete)', () => commands.remove(entry)))
  }
  return buttons.length === 0 ? null : (
    <span className="row-actions" onDoubleClick={(event) => event.stopPropagation()}>
      {buttons}
    </span>
  )
}

/** Lists whose adding row is not below them: a record's headers, and the batches of a records field. */
function growsByButton(flat: FlatTree, entry: number): boolean {
  const shape = flat.shape(entry)
  const { words, code } = shape
  if (words !== 'record.headerCount' && code !== 'records' && code !== 'compactRecords') return false
  return flat.layoutOf(entry).value(flat.row(entry)) !== null && listPath(shape, flat.path(entry)) !== null
}
