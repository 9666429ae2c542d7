/** What can be done in a tree, by key, by button or from an editor: selecting, opening, and the edits of elements. */
import { createContext, useContext, type MouseEvent, type SyntheticEvent } from 'react'
import { type Edit, type Filling, type Value } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { withFormat } from '../../document/source.ts'
import { bufferKeys } from '../../ui/input-buffer.ts'
import { viewStore } from '../../ui/view-store.ts'
import type { EditorHost } from '../editors/editor-host.ts'
import * as edits from '../editors/edit-commands.ts'
import { editorOf, type RowEditor } from '../editors/edit-kind.ts'
import { addTagged } from '../editors/new-value.ts'
import { findFirstValue, finishElement } from '../editors/new-element.ts'
import { focusAndSelect } from '../editors/type-to-edit.ts'
import { holdsScalars } from './compact-rules.ts'
import { withOpen, type Expansion } from './expansion.ts'
import type { FlatTree } from './flat-tree.ts'
import { listOf, severalOf } from './growth.ts'

/** The row's menu, or the form that adds a tagged field or several elements. */
export interface RowPopup {
  readonly kind: 'menu' | 'tags' | 'several'
  /** The key of the row. */
  readonly key: string
  /** Pixels from the line's left edge to the right click that opened the menu. */
  readonly left?: number | undefined
}

/** Stops an event from propagating: clicks in an editor or a form are not meant for the row around it. */
export const stopPropagation = (event: SyntheticEvent): void => event.stopPropagation()

const addressOf = (flat: FlatTree, entry: number): edits.RowAddress => ({
  layout: flat.layoutOf(entry),
  row: flat.row(entry),
  path: flat.path(entry),
})

/** An array has an editor only as a cell of a table. */
export function entryEditor(
  flat: FlatTree,
  entry: number,
  isWrong = false,
  secretsShown = viewStore.getState().secretsShown,
): RowEditor {
  const { layout, row, path } = addressOf(flat, entry)
  const isReadOnly = flat.absent(entry) !== undefined || flat.isSizeAndHeader(entry)
  const isList = flat.isCell(entry) && holdsScalars(layout, row)
  return editorOf(layout, row, path, { secretsShown, isReadOnly, isWrong, isList })
}

/** The list that an entry is, or else the one that it is an element of. */
const findList = (flat: FlatTree, entry: number): string | undefined =>
  listOf(flat, entry)?.path ?? edits.splitElementPath(flat.path(entry))?.list

/** The tree as it was last rendered, and the setters that commands use. */
export interface TreeView {
  readonly flat: FlatTree
  /** The entry that keys go to. */
  readonly active: number
  readonly element: HTMLElement | null
  /** The paths of the rows with a problem. */
  readonly wrong: readonly string[]
  readonly changeExpansion: (change: (expansion: Expansion) => Expansion) => void
  /** Makes an entry active by its key, if no selection can name it: an absent field or a nameless group. */
  readonly point: (key: string | null) => void
  /** Opens a form or the menu at a row, or closes it. */
  readonly openPopup: (popup: RowPopup | null) => void
  readonly scrollTo: (entry: number) => void
}

export class TreeCommands implements EditorHost {
  /** The path whose editor gets the focus as soon as it mounts. */
  #wanted: string | null = null

  #view: TreeView | null = null

  /** Sets the ids of rows apart from those of other trees. */
  readonly id: string

  readonly document: ByteDocument

  constructor(readonly bytes: ShownBytes) {
    this.document = bytes.document
    this.id = bytes.document.id
  }

  /** Called after each render. */
  setView(view: TreeView): void {
    this.#view = view
  }

  getView(): TreeView {
    if (this.#view === null) throw new Error('A tree takes commands once it is drawn')
    return this.#view
  }

  /** Makes an entry the active one and, if it has bytes, selects it. */
  go(entry: number, scroll = true): void {
    const { flat, point, scrollTo } = this.getView()
    if (entry < 0 || entry >= flat.length) return
    this.#wanted = null
    const [layout, row] = [flat.layoutOf(entry), flat.row(entry)]
    const isAbsent = flat.absent(entry) !== undefined
    const isNameless = flat.key(entry) !== flat.path(entry) && !flat.isSizeAndHeader(entry)
    point(isAbsent || isNameless ? flat.key(entry) : null)
    // An absent field selects the count that would announce it, and a nameless group its first row.
    if (isAbsent) this.select(flat.path(entry).replace(/[^.]*$/, '_tags'))
    else this.select(isNameless ? layout.path(row + 1) : flat.path(entry))
    if (scroll) scrollTo(entry)
  }

  select(path: string): void {
    selectionStore.getState().select(this.document.id, path, 'tree')
  }

  /** Marks the row under the pointer. */
  hover(entry: number): void {
    const { flat } = this.getView()
    selectionStore.getState().hover(this.document.id, flat.absent(entry) ? null : flat.path(entry))
  }

  open(kind: RowPopup['kind'], entry: number, left?: number): void {
    const { flat, openPopup } = this.getView()
    openPopup({ kind, key: flat.key(entry), left })
  }

  closePopup(): void {
    this.getView().openPopup(null)
  }

  toggle(entry: number, open?: boolean): void {
    const { flat, changeExpansion } = this.getView()
    const now = flat.expanded(entry)
    if (now === undefined || now === open) return
    changeExpansion((expansion) => withOpen(expansion, [flat.key(entry)], !now))
  }

  /** Enter: edits what can be edited, adds where adding is offered, opens or closes the rest. */
  activate(entry: number): void {
    const { flat, wrong } = this.getView()
    if (flat.absent(entry)) return void this.add(entry)
    const shape = flat.shape(entry)
    const path = flat.path(entry)
    const { kind } = entryEditor(flat, entry, wrong.includes(path))
    const [layout, row] = [flat.layoutOf(entry), flat.row(entry)]
    const value = layout.value(row)
    if (shape.role === 'tagCount' && kind === null) this.open('tags', entry)
    else if (kind === 'null' && value === null) void this.setNull(entry, false)
    else if (kind === 'bool') bufferKeys(this.set(path, value !== true))
    else if (kind !== null && kind !== 'null') this.focusEditor(entry)
    else if (shape.role === 'opaque' && flat.expanded(entry) === undefined && !flat.layout.subject.fixed)
      void this.document.open(path)
    else this.toggle(entry)
  }

  isTypable(entry: number): boolean {
    const { flat, wrong } = this.getView()
    return entryEditor(flat, entry, wrong.includes(flat.path(entry))).isTypable
  }

  /** Unfolds the rows above `path`, and moves the focus into its editor if it has one. */
  unfoldAndEdit(path: string): void {
    this.#reveal(path, path, false)
    this.#requestFocus(path)
  }

  /** Moves the focus into the editor of a row. */
  focusEditor(entry: number, scroll = true): void {
    this.go(entry, scroll)
    this.#requestFocus(this.getView().flat.path(entry), entry)
  }

  /** Focuses the editor of `path`: now if it is open already, and otherwise when it mounts. */
  #requestFocus(path: string, entry = this.getView().flat.find(path)): void {
    this.#wanted = path
    const input = this.getView().element?.querySelector<HTMLElement>(`#tree-${this.id}-${entry} [data-editor]`)
    if (input) this.onEditorMount(input, path)
  }

  /** An editor has mounted. It gets the focus if that was requested, unless the focus has left the tree meanwhile. */
  onEditorMount(input: HTMLElement | null, path: string): void {
    if (input === null || this.#wanted !== path) return
    this.#wanted = null
    const { activeElement, body } = document
    if (activeElement !== body && !this.getView().element?.contains(activeElement)) return
    // The tree scrolls to its selection, by no more than it must.
    focusAndSelect(input, { preventScroll: true })
  }

  leaveEditor(by: 0 | 1 | -1 = 0): void {
    const { element, active, flat } = this.getView()
    this.document.settle()
    finishElement(this.document)
    element?.focus({ preventScroll: true })
    if (by !== 0) this.go(lineBeside(flat, active, by))
  }

  keepFocus = (event: MouseEvent): void => {
    event.preventDefault()
    this.getView().element?.focus({ preventScroll: true })
  }

  editNext(from: string, by: 1 | -1): string | undefined {
    const { flat } = this.getView()
    const start = flat.find(from)
    for (let entry = start + by; start >= 0 && entry >= 0 && entry < flat.length; entry += by) {
      if (!this.isTypable(entry)) continue
      this.focusEditor(entry)
      return flat.path(entry)
    }
    return undefined
  }

  set(path: string, value: Value): Promise<void> {
    return this.edit({ op: 'set', path, value })
  }

  /** Makes an edit, and then selects `thenSelect` if that path exists. */
  async edit(edit: Edit, thenSelect?: string): Promise<void> {
    await this.document.edit(edit)
    if (thenSelect !== undefined && edits.hasPath(this.document, thenSelect))
      this.#reveal(thenSelect, thenSelect, edit.op === 'insert')
  }

  editFirstValue(path: string): boolean {
    const first = this.document.store.getState().refusal ? undefined : findFirstValue(this.document, path)
    this.#wanted = null
    this.#reveal(path, first ?? path, true)
    if (first !== undefined) this.#requestFocus(first)
    return first !== undefined
  }

  /** Selects a row at or below `path`, and scrolls to it. A new element is opened, and shown whole if it fits. */
  #reveal(path: string, selected: string, isNew: boolean): void {
    this.getView().point(null)
    if (isNew && !/batch\[\d+\]$/.test(path))
      this.getView().changeExpansion((expansion) => withOpen(expansion, [path], true))
    this.select(selected)
    requestAnimationFrame(() => {
      const { flat, scrollTo } = this.getView()
      const entry = flat.find(path)
      let last = entry
      while (isNew && entry >= 0 && last + 1 < flat.length && flat.level(last + 1) > flat.level(entry)) last++
      for (const one of new Set([last, entry])) scrollTo(one)
      if (selected !== path) scrollTo(flat.find(selected))
    })
  }

  setNull(entry: number, isNull: boolean): Promise<void> {
    return this.change((flat) => edits.setNull(this, addressOf(flat, entry), isNull))
  }

  /** Adds an absent field, or an element to `chosenList`: by default the one that this entry is, or is an element of. */
  add(entry: number, chosenList?: string): Promise<void> {
    return this.change(async (flat) => {
      const { layout, path } = addressOf(flat, entry)
      const absent = flat.absent(entry)
      if (absent) return edits.insert(this, layout, addTagged(path, absent), path)
      const [element, list] = [edits.splitElementPath(path), chosenList ?? findList(flat, entry)]
      // For an element that is not a list itself, the new element comes right after it.
      if (list !== undefined)
        await edits.add(this, layout, list, list === element?.list ? element.index + 1 : undefined)
    })
  }

  async addSeveral(entry: number, what: number | string): Promise<void> {
    const { flat } = this.getView()
    const list = findList(flat, entry)
    if (list !== undefined) await edits.addSeveral(this, flat.layoutOf(entry), severalOf(flat, entry) ?? { list }, what)
  }

  /** Gives a row the first instance of a nested format, and starts editing it. */
  fill({ edit, path, format }: Filling): Promise<void> {
    const { document } = this
    return this.change(async () => {
      document.settle()
      await document.edit(edit, withFormat(document.store.getState().formats, path, format))
      document.settle()
      edits.editNewContent(this, path)
    })
  }

  duplicate(entry: number): Promise<void> {
    return this.change((flat) => edits.duplicate(this, addressOf(flat, flat.lineOf(entry))))
  }

  move(entry: number, by: -1 | 1): Promise<void> {
    return this.change((flat) => edits.move(this, addressOf(flat, flat.lineOf(entry)), by))
  }

  remove(entry: number): Promise<void> {
    return this.change(async (flat) => (flat.absent(entry) ? undefined : edits.remove(this, addressOf(flat, entry))))
  }

  removeAll(entry: number, list: string): Promise<void> {
    return this.change((flat) => edits.removeAll(this, flat.path(entry), list))
  }

  /** Runs an edit, and buffers the keys that are pressed meanwhile: they are meant for the rows after the change. */
  private change(make: (flat: FlatTree) => Promise<void>): Promise<void> {
    const done = make(this.getView().flat)
    bufferKeys(done)
    return done
  }
}

/** The entry `by` lines below this one, or above; in a table, in the same column. */
export function lineBeside(flat: FlatTree, entry: number, by: number): number {
  const start = flat.lineOf(entry)
  let line = start
  for (let left = Math.abs(by); left > 0; left--) {
    let next = line + Math.sign(by)
    while (flat.isCell(next)) next += Math.sign(by)
    if (next < 0 || next >= flat.length) break
    line = next
  }
  const table = flat.table(line)
  return table !== undefined && table === flat.table(start) ? line + entry - start : line
}

const Commands = createContext<TreeCommands | null>(null)
export const TreeCommandsProvider = Commands.Provider

/** The commands of the tree around the calling component. */
export function useTreeCommands(): TreeCommands {
  const commands = useContext(Commands)
  if (commands === null) throw new Error('Tree rows and their editors live inside a tree')
  return commands
}
