/** What keys, clicks and editors do in the Fields view. */
import type { KeyboardEvent, MouseEvent } from 'react'
import { type Edit, type Layout, type Value } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { layoutWith } from '../../document/shown-bytes.ts'
import { bufferKeys } from '../../ui/input-buffer.ts'
import { hasOwnUndo, undoDirection } from '../../ui/keys.ts'
import { announce, say } from '../../ui/messages.ts'
import * as edits from '../editors/edit-commands.ts'
import type { EditorHost } from '../editors/editor-host.ts'
import { findFirstValue, finishElement } from '../editors/new-element.ts'
import { nullEdit } from '../editors/new-value.ts'
import { typeIntoSelection, focusAndSelect, type SelectedValue } from '../editors/type-to-edit.ts'
import { bracketsAround, describeCell, type Cell, nullableArrayOf } from './describe-cell.ts'
import { locateCell, neighbour, type Line, type Position } from './field-lines.ts'

/** The view as it was last rendered. */
export interface FieldsState {
  readonly lines: readonly Line[]
  readonly selected: string | undefined
  readonly element: HTMLElement | null
  readonly isReadOnly: boolean
  readonly showsSecrets: boolean
  readonly select: (path: string | undefined) => void
  readonly setEditing: (path: string | undefined) => void
}

export class FieldCommands implements EditorHost {
  #state!: FieldsState

  constructor(readonly document: ByteDocument) {}

  update(state: FieldsState): void {
    this.#state = state
  }

  #cellAt({ line, index }: Position): Cell {
    const { lines, showsSecrets } = this.#state
    return describeCell(lines[line]!, lines[line]!.rows[index]!, showsSecrets)
  }

  #position(): Position | undefined {
    return locateCell(this.#state.lines, this.#state.selected)
  }

  #isEditable(cell: Cell): boolean {
    return cell.isEditable && !this.#state.isReadOnly
  }

  /** Undefined if the selected field has no editor. */
  findValue(): SelectedValue | undefined {
    const position = this.#position()
    const cell = position && this.#cellAt(position)
    if (!cell || cell.path !== this.#state.selected || cell.kind === 'null' || !this.#isEditable(cell)) return undefined
    const focusEditor = (): void => {
      this.select(cell.path, true)
      // It is still open after a click beside the view.
      const open = this.#state.element?.querySelector<HTMLElement>('[data-editor]')
      if (open) focusAndSelect(open)
    }
    return { document: this.document, layout: cell.layout, row: cell.row, focusEditor }
  }

  focus(): void {
    this.#state.element?.focus({ preventScroll: true })
  }

  select(path: string | undefined, isEditing = false): void {
    this.#state.select(path)
    this.#state.setEditing(isEditing ? path : undefined)
  }

  #go(position: Position | undefined): void {
    if (position && this.#state.lines[position.line]) this.select(this.#cellAt(position).path)
  }

  /** Selects the next field (1) or the previous one (-1). An infinite step selects the last or the first. */
  step(by: number): void {
    const { lines } = this.#state
    const position = this.#position()
    if (by === Infinity) this.#go({ line: lines.length - 1, index: (lines.at(-1)?.rows.length ?? 0) - 1 })
    else if (by === -Infinity || !position) this.#go({ line: 0, index: 0 })
    else this.#go(neighbour(lines, position, by > 0 ? 1 : -1))
  }

  #stepLines(by: number): void {
    const { lines } = this.#state
    const line = (this.#position()?.line ?? 0) + by
    if (lines[line]) this.#go({ line, index: 0 })
    else this.step(by * Infinity)
  }

  /** Lines wrap, so only the browser knows which cell is above or below. */
  #stepVertically(by: 1 | -1): void {
    const { element } = this.#state
    const from = element?.querySelector('.field.is-active')?.getBoundingClientRect()
    if (!element || !from) return this.step(by)
    const distance = ({ top, left, right }: DOMRect): number =>
      Math.abs(top - from.top) * 1000 + Math.max(0, left - from.left, from.left + 8 - right)
    const [nearest] = [...element.querySelectorAll<HTMLElement>('.field')]
      .map((field) => ({ path: field.dataset['path'], box: field.getBoundingClientRect() }))
      .filter(({ box }) => (box.top - from.top) * by > 1)
      .sort((a, b) => distance(a.box) - distance(b.box))
    if (nearest) this.select(nearest.path)
    else this.#stepLines(by)
  }

  #selectBracket(): void {
    const { selected = '' } = this.#state
    const layout = layoutWith(this.document.store.getState(), selected)
    const row = layout.row(selected)
    const outer = row < 0 ? undefined : bracketsAround(layout, row).at(-1)
    if (outer !== undefined) this.select(layout.path(outer))
  }

  /** Handles Enter or a click on a cell: opens its editor, adds an element to its list, or decompresses it. */
  activate(cell: Cell): void {
    const { layout, row, path, kind, list } = cell
    const { role } = layout.shape(row)
    this.select(path)
    if (this.#state.isReadOnly || cell.isSummary) return
    if (list !== null) bufferKeys(edits.add(this, layout, list))
    else if (role === 'opaque') void this.document.open(path)
    else if (cell.takesTags || this.#isEditable(cell)) this.select(path, true)
    else if (kind !== null) say(`${cell.name} is masked. Show secrets to edit it.`)
  }

  editFirstValue(path: string): boolean {
    const first = findFirstValue(this.document, path)
    this.select(first ?? path, first !== undefined)
    return first !== undefined
  }

  #enter(): void {
    const position = this.#position()
    if (!position) return this.step(1)
    const cell = this.#cellAt(position)
    const value = this.#isEditable(cell) ? cell.layout.value(cell.row) : undefined
    if (typeof value === 'boolean') return bufferKeys(this.set(cell.path, !value))
    // As in the tree, a null array first becomes empty.
    const array = this.#state.isReadOnly ? -1 : nullableArrayOf(cell.layout, cell.row)
    if (array >= 0 && cell.layout.value(array) === null) return this.setNull(cell.layout, array, false)
    this.activate(cell)
    if (value === null && cell.kind === 'null') bufferKeys(edits.setNull(this, cell, false))
  }

  remove(): void {
    const { selected: path = '', isReadOnly } = this.#state
    const layout = layoutWith(this.document.store.getState(), path)
    const row = layout.row(path)
    if (row < 0 || isReadOnly) return
    const array = nullableArrayOf(layout, row)
    if (array >= 0) this.setNull(layout, array, true)
    else bufferKeys(edits.remove(this, { layout, row, path }))
  }

  /** Sets an array to null, or from null to empty. Its count stays selected. */
  setNull(layout: Layout, array: number, isNull: boolean): void {
    bufferKeys(this.edit(nullEdit(layout, array, isNull)))
  }

  /** Undo and redo where no page provides them: in a figure, an embed or a dialog. */
  onUndoKey = (event: KeyboardEvent): void => {
    const { target, defaultPrevented } = event
    const direction = undoDirection(event)
    if (!direction || hasOwnUndo(target) || defaultPrevented || this.#state.isReadOnly) return
    event.preventDefault()
    const isRedo = direction === 'redo'
    if (isRedo ? this.document.redo() : this.document.undo()) announce(isRedo ? 'Redone' : 'Undone')
  }

  onKeyDown = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget || typeIntoSelection(event.nativeEvent)) return
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const actions: Partial<Record<string, () => void>> = {
      ArrowRight: () => this.step(1),
      ArrowLeft: () => this.step(-1),
      ArrowDown: () => this.#stepVertically(1),
      ArrowUp: () => (event.shiftKey ? this.#selectBracket() : this.#stepVertically(-1)),
      PageDown: () => this.#stepLines(5),
      PageUp: () => this.#stepLines(-5),
      Home: () => this.step(-Infinity),
      End: () => this.step(Infinity),
      Enter: () => this.#enter(),
      F2: () => this.#enter(),
      Delete: () => this.remove(),
    }
    // Escape also propagates to the surrounding page.
    if (event.key === 'Escape' && !event.defaultPrevented) this.select(undefined)
    const action = actions[event.key]
    if (!action || event.defaultPrevented) return
    event.preventDefault()
    action()
  }

  set(path: string, value: Value): Promise<void> {
    return this.edit({ op: 'set', path, value })
  }

  async edit(edit: Edit, thenSelect?: string): Promise<void> {
    await this.document.edit(edit)
    const state = this.document.store.getState()
    if (thenSelect !== undefined && edits.hasPath(this.document, thenSelect)) this.select(thenSelect)
    else if (edit.op !== 'set' && state.refusal) say(state.refusal.message)
  }

  leaveEditor(by?: 1 | -1): void {
    this.document.settle()
    finishElement(this.document)
    this.focus()
    this.#state.setEditing(undefined)
    if (by) this.step(by)
  }

  editNext(from: string, by: 1 | -1): string | undefined {
    const { lines } = this.#state
    for (let at = locateCell(lines, from); (at &&= neighbour(lines, at, by));) {
      const cell = this.#cellAt(at)
      if (!this.#isEditable(cell)) continue
      this.select(cell.path, true)
      return cell.path
    }
    return undefined
  }

  keepFocus = (event: MouseEvent): void => event.preventDefault()

  /** Nothing to do: `CellEditor` moves the focus. */
  onEditorMount(): void {}
}
