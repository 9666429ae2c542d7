/** The keyboard of a tree, as desktop trees have it, and the keys that edit. */
import type { ClipboardEvent, KeyboardEvent } from 'react'
import { commandLetter } from '../../ui/keys.ts'
import { warn } from '../../ui/messages.ts'
import { withOpen } from './expansion.ts'
import type { FlatTree } from './flat-tree.ts'
import { listOf } from './growth.ts'
import { rowName } from './row-labels.ts'
import { lineBeside, type TreeCommands } from './tree-commands.ts'
import { addSeveral } from './tree-edits.ts'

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

/** Letters typed so far, and when the last of them came. */
export interface TypedLetters {
  text: string
  time: number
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
      if (event.shiftKey && listOf(flat, active)) return () => commands.open('several', active)
      return () => commands.activate(active)
    case 'F10':
      return event.shiftKey ? () => commands.open('menu', active) : undefined
    case 'ContextMenu':
      return () => commands.open('menu', active)
    case 'F2':
    case ' ':
      return () => commands.activate(active)
    case 'Delete':
    case 'Backspace':
      return () => commands.remove(active)
    case '=':
      return commands.bytes.filterBy?.(flat.layoutOf(active), flat.row(active))
    case 'Insert':
    case '+':
      return () => commands.add(flat.absent(active) ? active : flat.lineOf(active))
  }
  return undefined
}

/** Adds the elements of a JSON array to the active list. Other text is left to the page. */
export function treePaste(event: ClipboardEvent, flat: FlatTree, active: number, commands: TreeCommands): void {
  const text = event.clipboardData.getData('text/plain').trim()
  if ((event.target as Element).closest('input, textarea') || !/^(\[\s*[[{"\dtfn\]-]|\{\s*["}])/.test(text)) return
  const isList = listOf(flat, active) !== undefined || /\]$/.test(flat.path(active))
  if (!isList) return
  event.preventDefault()
  // A single element without brackets is accepted too.
  addSeveral(commands, flat, active, text.startsWith('{') ? `[${text}]` : text).catch((error: unknown) => {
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

/** Handles a key while the tree itself has the focus. Returns whether it was handled. */
export function treeKey(
  event: KeyboardEvent,
  flat: FlatTree,
  active: number,
  commands: TreeCommands,
  typed: TypedLetters,
): boolean {
  const action = actionOf(event, flat, active, commands)
  if (action !== undefined) {
    action()
    return true
  }
  if (event.ctrlKey || event.metaKey || event.altKey || !/^\w$/.test(event.key)) return false
  const now = performance.now()
  typed.text = now - typed.time < TYPE_AHEAD_PAUSE_MS ? typed.text + event.key : event.key
  typed.time = now
  const found = typeAhead(typed.text, flat.length, active, (entry) => rowName(flat, entry))
  if (found >= 0) commands.go(found)
  return found >= 0
}
