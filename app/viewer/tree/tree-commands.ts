/** What can be done in a tree, by key, by button or from an editor: selecting, opening, and the edits of elements. */
import { createContext, useContext, type MouseEvent } from 'react'
import type { Edit, Value } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutWith, type ShownBytes } from '../../document/shown-bytes.ts'
import { keepKeys } from '../../ui/keep-keys.ts'
import type { EditorHost } from '../editors/editor-host.ts'
import { editKind } from '../editors/edit-kind.ts'
import { withOpen, type Expansion } from './expansion.ts'
import type { FlatTree } from './flatten.ts'
import * as edits from './tree-edits.ts'

/** What commands see of the tree and can change in it; read again for each command. */
export interface TreeView {
  readonly flat: FlatTree
  /** The entry that keys go to. */
  readonly active: number
  readonly element: HTMLElement | null
  readonly changeExpansion: (change: (expansion: Expansion) => Expansion) => void
  /** Makes an entry active that no selection can name. */
  readonly point: (key: string | null) => void
  /** Opens the form that adds tagged fields at this path, or closes it. */
  readonly openTags: (path: string | null) => void
  readonly scrollTo: (entry: number) => void
}

export class TreeCommands implements EditorHost {
  /** The path whose editor is to take the keyboard as soon as it is there. */
  #wanted: string | null = null

  #view: TreeView | null = null

  /** Sets the ids of rows apart from those of other trees. */
  readonly id: string

  constructor(readonly bytes: ShownBytes) {
    this.id = bytes.document.id
  }

  /** Takes in how the tree looks after it was drawn. */
  see(view: TreeView): void {
    this.#view = view
  }

  look(): TreeView {
    if (this.#view === null) throw new Error('A tree takes commands once it is drawn')
    return this.#view
  }

  /** Makes an entry the active one and, if it has bytes, selects it. */
  go(entry: number, scroll = true): void {
    const { flat, point, scrollTo } = this.look()
    if (entry < 0 || entry >= flat.length) return
    this.#wanted = null
    const nameless =
      flat.adds(entry) || (entry > 0 && flat.shape(entry).name === '' && flat.shape(entry).role === 'group')
    point(nameless ? flat.key(entry) : null)
    // Of such a group the selection is its first row, which covers the same bytes.
    if (nameless && !flat.adds(entry)) this.select(flat.layoutOf(entry).path(flat.row(entry) + 1))
    else if (!nameless) this.select(flat.path(entry))
    if (scroll) scrollTo(entry)
  }

  select(path: string): void {
    selectionStore.getState().select(this.bytes.document.id, path, 'tree')
  }

  /** Marks the row under the pointer. */
  hover(entry: number): void {
    selectionStore.getState().hover(this.bytes.document.id, this.look().flat.path(entry))
  }

  closeTags(): void {
    this.look().openTags(null)
  }

  toggle(entry: number, open?: boolean): void {
    const { flat, changeExpansion } = this.look()
    const now = flat.expanded(entry)
    if (now === undefined || now === open) return
    changeExpansion((expansion) => withOpen(expansion, [flat.key(entry)], !now))
  }

  /** Enter: edits what can be edited, adds where adding is offered, opens or closes the rest. */
  activate(entry: number): void {
    const { flat, openTags } = this.look()
    if (flat.adds(entry)) return void this.add(entry)
    const shape = flat.shape(entry)
    const path = flat.path(entry)
    const kind = editKind(shape, path)
    const value = flat.layoutOf(entry).value(flat.row(entry))
    if (shape.role === 'tagCount') openTags(path)
    else if (kind !== null && value === null) void this.setNull(entry, false)
    else if (kind === 'bool') keepKeys(this.set(path, value !== true))
    else if (kind !== null && kind !== 'null') this.focusEditor(entry)
    else if (shape.role === 'opaque' && flat.expanded(entry) === undefined) void this.bytes.document.open(path)
    else this.toggle(entry)
  }

  /** Lets the keyboard into the editor of a row. */
  focusEditor(entry: number, scroll = true): void {
    const { flat, element } = this.look()
    const path = flat.path(entry)
    this.go(entry, scroll)
    this.#wanted = path
    const input = element?.querySelector<HTMLElement>(`#tree-${this.id}-${entry} [data-editor]`)
    if (input) this.arrive(input, path)
  }

  /** An editor is there: it takes the keyboard if it was waited for, and nothing outside the tree has it meanwhile. */
  arrive(input: HTMLElement | null, path: string): void {
    if (input === null || this.#wanted !== path) return
    this.#wanted = null
    const { activeElement, body } = document
    if (activeElement !== body && !this.look().element?.contains(activeElement)) return
    input.focus()
    // What is seen whole is replaced by what is typed; in a longer text the reader picks the place.
    if (input instanceof HTMLInputElement || (input instanceof HTMLTextAreaElement && input.rows === 1)) input.select()
  }

  /** A field was left: its refusal goes. */
  settle(): void {
    this.bytes.document.settle()
  }

  cancel(path: string): Promise<void> {
    return this.bytes.document.cancel(path)
  }

  leaveEditor(by: 0 | 1 | -1 = 0): void {
    const { element, active } = this.look()
    this.settle()
    element?.focus({ preventScroll: true })
    if (by !== 0) this.go(active + by)
  }

  keepKeyboard = (event: MouseEvent): void => {
    event.preventDefault()
    this.look().element?.focus({ preventScroll: true })
  }

  /** The next row (or the one before, with -1) that has an editor to type in; false at the end. */
  editNext(from: string, by: 1 | -1): boolean {
    const { flat } = this.look()
    const start = flat.find(from)
    for (let entry = start + by; start >= 0 && entry >= 0 && entry < flat.length; entry += by) {
      if (flat.adds(entry)) continue
      const kind = editKind(flat.shape(entry), flat.path(entry))
      if (kind === null || kind === 'null' || flat.layoutOf(entry).value(flat.row(entry)) === null) continue
      this.focusEditor(entry)
      return true
    }
    return false
  }

  set(path: string, value: Value): Promise<void> {
    return this.edit({ op: 'set', path, value })
  }

  /** Makes an edit, and then selects a path that it brought. */
  async edit(edit: Edit, thenSelect?: string): Promise<void> {
    const { document } = this.bytes
    await document.edit(edit)
    if (thenSelect === undefined || layoutWith(document.store.getState(), thenSelect).row(thenSelect) < 0) return
    this.look().point(null)
    this.select(thenSelect)
    requestAnimationFrame(() => {
      const { flat, scrollTo } = this.look()
      scrollTo(flat.find(thenSelect))
    })
  }

  /** Null on, or off with as little as possible in its place. */
  setNull(entry: number, isNull: boolean): Promise<void> {
    const { flat } = this.look()
    const path = flat.path(entry)
    if (!isNull) {
      this.go(entry, false)
      if (editKind(flat.shape(entry), path) !== 'null') this.#wanted = path
    }
    return this.change(() => edits.setNull(this, flat, entry, isNull))
  }

  /** Adds to the list that this entry offers to add to, that it is, or that it is an element of. */
  add(entry: number): Promise<void> {
    return this.change((flat) => edits.add(this, flat, entry))
  }

  duplicate(entry: number): Promise<void> {
    return this.change((flat) => edits.duplicate(this, flat, entry))
  }

  move(entry: number, by: -1 | 1): Promise<void> {
    return this.change((flat) => edits.move(this, flat, entry, by))
  }

  /** Takes an element or a tagged field out, or makes a nullable field null. */
  remove(entry: number): Promise<void> {
    return this.change((flat) => edits.remove(this, flat, entry))
  }

  /** Keys that are pressed meanwhile are meant for the rows that the change leaves, and wait for them. */
  private change(make: (flat: FlatTree) => Promise<void>): Promise<void> {
    const done = make(this.look().flat)
    keepKeys(done)
    return done
  }
}

const Commands = createContext<TreeCommands | null>(null)
export const TreeCommandsProvider = Commands.Provider

/** The commands of the tree around the calling component. */
export function useTreeCommands(): TreeCommands {
  const commands = useContext(Commands)
  if (commands === null) throw new Error('Tree rows and their editors live inside a tree')
  return commands
}
