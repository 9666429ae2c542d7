/** What a row and a table's cell have in common: their marks, their ARIA attributes and their pointer handlers. */
import type { HTMLAttributes, MouseEvent } from 'react'
import type { Problem, Descriptions } from '../../../codec/index.ts'
import { findChanged, type LastChange } from '../../document/change-marks.ts'
import type { RowStep, ShownBytes } from '../../document/shown-bytes.ts'
import { ignoreSecondClick } from '../editors/type-to-edit.ts'
import type { FlatTree } from './flat-tree.ts'
import type { RowPopup, TreeCommands } from './tree-commands.ts'

/** What the tree knows about all of its rows. */
export interface TreeMarks extends LastChange {
  readonly problems: ReadonlyMap<string, Problem>
  readonly fault: ShownBytes['fault']
  readonly mistakes: ShownBytes['mistakes']
  readonly ruleMarks: ShownBytes['ruleMarks']
  /** The paths of rows with a problem, or that had one since they were selected. */
  readonly wrong: readonly string[]
  /** The path that the last edit set, and the text of its old value. */
  readonly was: { readonly path: string; readonly text: string } | null
  readonly stepOf: ShownBytes['stepOf']
  readonly topicNames: ShownBytes['topicNames']
  readonly descriptions: Descriptions | null
}

/** The props of a line. Entries are -1 if they are in another line. */
export interface LineProps {
  readonly flat: FlatTree
  readonly entry: number
  readonly marks: TreeMarks
  /** The entry that keys go to. */
  readonly active: number
  readonly selected: number
  /** Whether the selection is the entry's own row, and not a byte that it stands for. */
  readonly isExact: boolean
  readonly popup: (Omit<RowPopup, 'key'> & { readonly entry: number }) | undefined
}

/** What the last version step did to an entry. */
export const stepOfEntry = (flat: FlatTree, entry: number, { stepOf }: TreeMarks): RowStep | undefined =>
  flat.layoutOf(entry) === flat.layout ? stepOf?.(flat.layout, flat.row(entry), flat.absent(entry)) : undefined

/** Whether the last edit changed the bytes of an entry that has no rows below it. */
export function isChanged(flat: FlatTree, entry: number, marks: TreeMarks): boolean {
  const layout = flat.layoutOf(entry)
  const changed = findChanged(marks, layout)
  if (changed.length === 0 || flat.absent(entry)) return false
  const [start, end] = [layout.start(flat.row(entry)), layout.end(flat.row(entry))]
  return flat.expanded(entry) !== true && changed.some((range) => range.start < end && start < range.end)
}

/** The class names whose condition holds. */
export const classNames = (names: Readonly<Record<string, boolean>>): string =>
  Object.keys(names)
    .filter((name) => names[name])
    .join(' ')

type ItemAttributes = HTMLAttributes<HTMLElement> & Readonly<Record<`data-${string}`, string | undefined>>

/** The attributes of the element with the role `treeitem`. */
export function itemAttributes(flat: FlatTree, entry: number, commands: TreeCommands, label: string): ItemAttributes {
  const { role, region } = flat.shape(entry)
  const isAbsent = flat.absent(entry) !== undefined
  return {
    id: `tree-${commands.id}-${entry}`,
    role: 'treeitem',
    'data-path': flat.path(entry),
    'data-region': isAbsent ? 'tags' : flat.isSizeAndHeader(entry) ? 'header' : role === 'root' ? undefined : region,
    'aria-label': label.replace(/ +/g, ' ').trim(),
    'aria-level': flat.level(entry),
    'aria-setsize': flat.siblings(entry),
    'aria-posinset': flat.position(entry),
    onClick: () => {
      if (commands.isTypable(entry)) ignoreSecondClick()
      commands.go(entry, false)
    },
    // Not `onMouseEnter`: rows that scroll under a resting pointer must not change the inspector.
    onMouseMove: () => commands.hover(entry),
    onContextMenu: (event: MouseEvent) => {
      // A text field keeps the browser's menu, and so does any row with Shift.
      if (event.shiftKey || (event.target as Element).closest('input, textarea')) return
      event.preventDefault()
      commands.go(entry, false)
      commands.open(
        'menu',
        entry,
        event.clientX - event.currentTarget.closest('.tree-row')!.getBoundingClientRect().left,
      )
    },
  }
}
