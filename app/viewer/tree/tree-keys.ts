/** The keyboard of a tree, as desktop trees have it, and the keys that edit. */
import type { KeyboardEvent } from 'react'
import { READ_ONLY_NOTE } from '../../document/shown-bytes.ts'
import { commandLetter, isCharacter } from '../../ui/keys.ts'
import { warn, say } from '../../ui/messages.ts'
import { pasteIntoSelection, typeIntoSelection } from '../editors/type-to-edit.ts'
import { withOpen } from './expansion.ts'
import type { FlatTree } from './flat-tree.ts'
import { listOf, severalOf } from './growth.ts'
import { rowName } from './row-labels.ts'
import { lineBeside, type TreeCommands } from './tree-commands.ts'

/** After a longer pause, a letter starts a new type-ahead search. */
const TYPE_AHEAD_PAUSE_MS = 700

/**
 * The next entry whose name begins with `typed`, searching from `from` and wrapping around; -1 if there is none. A
 * single or repeated letter moves on to the next match; a longer prefix may stay on the current entry.
 */
export function typeAhead(typed: string, count: number, from: number, nameOf: (entry: number) => string): number {
  const same = typed === typed.charAt(0).repeat(typed.length)
  const word = (same ? typed.slice(0, 1) : typed).toLowerCase()
  if (word === '') return -1
  for (let step = same ? 1 : 0; step <= count; step++) {
    const entry = (from + step) % count
    if (nameOf(entry).toLowerCase().startsWith(word)) return entry
  }
  return -1
}

/** Lines that Page Up and Page Down move. */
const PAGE_LINES = 20

/** Letters typed so far, when the last of them came, and the entry that they led to. */
export interface TypedLetters {
  text: string
  time: number
  entry: number
}

/** What a key does, or undefined where it means nothing to a tree. */
function actionOf(
  event: KeyboardEvent,
  flat: FlatTree,
  active: number,
  commands: TreeCommands,
): (() => unknown) | undefined {
  const to = (entry: number) => () => commands.go(entry)
  const down = (lines: number) => () => commands.go(lineBeside(flat, active, lines))
  const meta = event.ctrlKey || event.metaKey
  if (meta) return commandLetter(event) === 'd' ? () => commands.duplicate(active) : undefined
  if (event.altKey && event.key === 'ArrowUp') return () => commands.move(active, -1)
  if (event.altKey && event.key === 'ArrowDown') return () => commands.move(active, 1)
  if (event.altKey) return undefined
  const open = flat.expanded(active)
  switch (event.key) {
    case 'ArrowDown':
      return down(1)
    case 'ArrowUp':
      return down(-1)
    case 'PageDown':
      return down(PAGE_LINES)
    case 'PageUp':
      return down(-PAGE_LINES)
    case 'Home':
      return to(0)
    case 'End':
      return to(flat.length - 1)
    case 'ArrowRight':
      return open === true || flat.isCell(active + 1) ? to(active + 1) : () => commands.toggle(active, true)
    case 'ArrowLeft':
      if (flat.isCell(active)) return to(active - 1)
      return open === true ? () => commands.toggle(active, false) : to(flat.parent(active))
    case '*':
      return () => openSiblings(flat, active, commands)
    case 'Enter':
      if (event.shiftKey && severalOf(flat, active)) return () => commands.open('several', active)
      return () => commands.activate(active)
    case 'F10':
      return event.shiftKey ? () => commands.open('menu', active) : undefined
    case 'ContextMenu':
      return () => commands.open('menu', active)
    case 'F2':
      return () => commands.activate(active)
    case ' ':
      // On any other row it scrolls.
      return open === undefined || commands.isTypable(active) ? undefined : () => commands.toggle(active)
    case 'Delete':
    case 'Backspace':
      return () => commands.remove(active)
    case 'Insert':
    case '+':
      return () => commands.add(flat.absent(active) ? active : flat.lineOf(active))
  }
  return undefined
}

/** Pastes into the selected value, or adds the elements of a JSON array to the active list. Other text is left to the page. */
export function treePaste(event: ClipboardEvent, flat: FlatTree, active: number, commands: TreeCommands): void {
  if (pasteIntoSelection(event)) return
  const text = event.clipboardData?.getData('text/plain').trim() ?? ''
  if (!/^(\[\s*[[{"\dtfn\]-]|\{\s*["}])/.test(text)) return
  const isList = listOf(flat, active) !== undefined || /\]$/.test(flat.path(active))
  if (!isList) return
  event.preventDefault()
  // A single element without brackets is accepted too.
  commands.addSeveral(active, text.startsWith('{') ? `[${text}]` : text).catch((error: unknown) => {
    warn(error instanceof Error ? error.message : String(error))
  })
}

/** Opens every row beside this one. */
function openSiblings(flat: FlatTree, entry: number, commands: TreeCommands): void {
  const parent = flat.parent(entry)
  const keys: string[] = []
  for (let at = 0; at < flat.length; at++)
    if (flat.parent(at) === parent && flat.expanded(at) === false) keys.push(flat.key(at))
  commands.getView().changeExpansion((expansion) => withOpen(expansion, keys, true))
}

/** Handles a key while the tree itself has the focus. */
export function treeKey(
  event: KeyboardEvent,
  flat: FlatTree,
  active: number,
  commands: TreeCommands,
  typed: TypedLetters,
): void {
  const { key, timeStamp } = event
  const isLetter = isCharacter(event) && /^\w$/.test(key)
  // The rest of a name must not go into the value that its first letter has found.
  const isSearching = isLetter && typed.entry === active && timeStamp - typed.time < TYPE_AHEAD_PAUSE_MS
  typed.entry = -1
  // Only values can be filtered by, so this key comes before typing.
  const filter = key === '=' ? commands.bytes.filterBy?.(flat.layoutOf(active), flat.row(active)) : undefined
  if (!filter && !isSearching && typeIntoSelection(event.nativeEvent)) return
  const action = filter ?? actionOf(event, flat, active, commands)
  if (action) {
    event.preventDefault()
    action()
  } else if (isLetter) {
    const text = isSearching ? typed.text + key : key
    const found = typeAhead(text, flat.length, active, (entry) => rowName(flat, entry))
    Object.assign(typed, { text, time: timeStamp, entry: found < 0 ? active : found })
    if (found >= 0 || isSearching) event.preventDefault()
    // A single letter can be a shortcut of the page.
    const isMeantAsValue = found < 0 && (isSearching || /\d/.test(key))
    if (isMeantAsValue && flat.layout.subject.fixed) say(READ_ONLY_NOTE)
    commands.go(found)
  }
}
