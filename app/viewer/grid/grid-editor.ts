/**
 * Keyboard handling for a byte grid: moving the caret, selecting, and typing over or between bytes.
 *
 * It renders nothing. It updates four stores, from which the grid's marks and bars draw:
 *
 *   cursor          the caret, and the anchor of a selected range
 *   mode            insert or overwrite, hex or text, the half-typed byte, the matches of Find
 *   writer.store    the current write, which is one undo step (byte-writer.ts)
 *   selectionStore  the field at the caret, shared with the tree and the inspector
 *
 * A byte takes two hex digits, and each is written at once. Over `3f`, typing `a` gives `af` and sets `mode.low`;
 * typing `7` then gives `a7` and advances. The next key can arrive before React has rendered, so after a write the
 * editor puts the new layout into its own view instead of waiting for `setView`.
 */
import { createStore, type StoreApi } from 'zustand/vanilla'
import { HALF_BYTE, utf8Encode, type ByteMatch, type Layout, type Range } from '../../../codec/index.ts'
import { markSelectionIncidental, selectionStore } from '../../document/selection.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { commandLetter, isCharacter, type Keystroke } from '../../ui/keys.ts'
import { say } from '../../ui/messages.ts'
import { closeBar, openBar } from '../find/open-bar.ts'
import type { ByteWriter } from './byte-writer.ts'
import type { GridCursor } from './grid-cursor.ts'
import { leafAt, nextLeaf, prefixLength, previousLeaf } from './leaves.ts'
import { characterSize, moveCursor, type GridExtent } from './move-cursor.ts'

/** The grid as it was last rendered. */
export interface GridView extends GridExtent {
  readonly layout: Layout
  /** Scrolls a byte into view. */
  readonly show: (offset: number) => void
  readonly element: HTMLElement | null
}

type Drawn = Pick<GridView, 'layout' | 'length'>

export interface GridMode {
  /** Insert mode, as opposed to overwrite mode. */
  readonly inserts: boolean
  /** Whether keys type text, rather than hex digits. */
  readonly isText: boolean
  /** Whether the next digit is the second one of its byte. */
  readonly low: boolean
  /** The selected bytes that are being overwritten. */
  readonly over: Range | null
  /** The search matches, and the index of the current one. */
  readonly found: { readonly matches: readonly ByteMatch[]; readonly shown: number } | null
}

const NOTHING = new Uint8Array(0)

export class GridEditor {
  /** The byte before which `0x` was typed. One digit there is a whole byte, as in C. */
  #literalAt: number | undefined
  readonly mode = createStore<GridMode>(() => ({
    inserts: false,
    isText: false,
    low: false,
    over: null,
    found: null,
  }))
  #view: GridView | null = null

  /** `writer` is undefined for bytes that can only be changed in the tree. */
  constructor(
    readonly shown: ShownBytes,
    readonly cursor: StoreApi<GridCursor>,
    readonly writer: ByteWriter | undefined,
  ) {
    if (!writer) return
    writer.onChanged = (caret) => {
      this.mode.setState({ low: false, over: null })
      if (caret === undefined || !this.#view?.element?.isConnected) return
      cursor.setState({ caret, anchor: null })
      // If the focus is in the tree, its row stays selected.
      const { selected } = selectionStore.getState()
      if (selected?.from === 'grid' && !selected.focusTree) this.#goInNewBytes(caret)
    }
  }

  setView(view: GridView): void {
    this.#view = view
  }

  getView(): GridView {
    if (this.#view === null) throw new Error('A grid takes keys once it is drawn')
    return this.#view
  }

  /** The offset of the caret, or the start of a field that was selected elsewhere meanwhile. */
  caret({ layout, length }: Drawn = this.getView()): number {
    const caret = this.cursor.getState().caret ?? -1
    const { selected } = selectionStore.getState()
    const row = selected?.document === this.shown.document.id ? layout.row(selected.path) : -1
    const isInRow = selected?.from === 'grid' && caret >= layout.start(row) && caret <= layout.end(row)
    if (caret >= 0 && (row < 0 || isInRow)) return Math.min(caret, length)
    return row < 0 ? 0 : Math.min(layout.start(row) + this.#prefix(layout, row), length)
  }

  /**
   * Where a row's content begins within it. An empty string has no byte to overwrite, but insertions go after its
   * length.
   */
  #prefix(layout: Layout, row: number): number {
    const prefix = layout.isLeaf(row) ? prefixLength(layout, row) : 0
    const takesBytes = this.mode.getState().inserts && layout.content(row) !== undefined
    return takesBytes || layout.start(row) + prefix < layout.end(row) ? prefix : 0
  }

  /** The selected bytes; null without a range. */
  range(drawn: Drawn = this.getView()): Range | null {
    const { anchor } = this.cursor.getState()
    if (anchor === null) return null
    const caret = this.caret(drawn)
    return { start: Math.min(anchor, caret), end: Math.min(Math.max(anchor, caret) + 1, drawn.length) }
  }

  /** Moves the caret, and selects the field that it is in. With `anchor`, the bytes between both are selected. */
  go(offset: number, anchor: number | null = null): void {
    const { layout, length, show } = this.getView()
    const caret = Math.max(0, Math.min(offset, length))
    this.cursor.setState({ caret, anchor })
    this.mode.setState({ low: false })
    show(Math.min(caret, length - 1))
    this.#selectRow(leafAt(layout, Math.min(caret, length - 1)))
    this.#publishRange()
  }

  /** Moves the caret in bytes that are not rendered yet, so that the next key already sees them. */
  #goInNewBytes(offset: number): void {
    const { layout } = this.shown.document.store.getState()
    const length = Math.min(layout.bytes.length, Math.max(this.getView().length, offset + 1))
    this.setView({ ...this.getView(), layout, length })
    this.go(offset)
    markSelectionIncidental()
  }

  /** Selects the row at the caret. The caret only applies within a row that was selected in the grid. */
  #selectRow(row: number): void {
    const { id } = this.shown.document
    const { selected, select } = selectionStore.getState()
    const path = row < 0 ? undefined : this.getView().layout.path(row)
    const isSelected = selected?.document === id && selected.path === path && selected.from === 'grid'
    if (path !== undefined && !isSelected) select(id, path, 'grid')
  }

  /** Publishes the selected range to the rest of the page. */
  #publishRange(): void {
    const range = this.range()
    const { document, row } = this.shown
    selectionStore.setState({ range: range && { document: document.id, ...(row !== undefined && { row }), ...range } })
  }

  /** Selects the bytes from `from` to `to`, both included, and puts the caret on `to`. */
  select(from: number, to: number): void {
    this.endWrite()
    this.go(Math.min(to, this.getView().length - 1), from)
  }

  /** Switches between typing text, as after a click in the text column, and typing hex digits. */
  setTextMode(isText: boolean): void {
    if (this.writer && this.mode.getState().isText !== isText) this.mode.setState({ isText, low: false })
  }

  /** Moves the caret for a navigation key, which ends the current write. */
  #move(offset: number, isExtending: boolean): void {
    const anchor = isExtending ? (this.cursor.getState().anchor ?? this.caret()) : null
    this.endWrite()
    this.go(Math.min(offset, isExtending ? this.getView().length - 1 : offset), anchor)
  }

  /** Ends the current write, because the caret moves elsewhere. */
  endWrite(): void {
    this.writer?.end()
    this.#literalAt = undefined
    const { over, low } = this.mode.getState()
    if (over || low) this.mode.setState({ over: null, low: false })
  }

  /** Returns false for a key that the grid does not handle. */
  handleKey(event: Keystroke): boolean {
    const { key, shiftKey, altKey } = event
    const isTyped = isCharacter(event)
    if (altKey && !isTyped) return false
    const far = !isTyped && (event.ctrlKey || event.metaKey)
    const from = this.caret()
    const view = this.getView()
    const { isText, inserts } = this.mode.getState()
    if (view.length > 0) {
      const to = moveCursor(key, Math.min(from, view.length - 1), view, far)
      if (to !== null) {
        // In insert mode the caret can move past the last byte, to append.
        const isBehind = inserts && from >= view.length - 1 && (key === 'ArrowRight' || key === 'End')
        this.#move(isBehind && !shiftKey ? view.length : to, shiftKey)
        return true
      }
    }
    if (far) return this.#command(commandLetter(event))
    if (isText && isTyped) return this.writeBytes(utf8Encode(key))
    switch (isTyped ? key.toLowerCase() : key) {
      case '[':
      case ']':
      case '{':
      case '}':
        // A French Mac needs Shift with Option for the square brackets.
        this.#goField(from, key === ']' || key === '}', altKey ? '{}'.includes(key) : shiftKey)
        return true
      case 'Enter':
        return this.#toTree(from)
      case 'Escape':
        return this.#escape()
      case 'Backspace':
        return this.#backspace(from)
      case 'Delete':
        return this.#delete(from, true)
      case 'Insert':
      case 'i':
        if (this.writer) this.mode.setState({ inserts: !inserts, low: false, over: null })
        return this.writer !== undefined
      case 't':
        this.setTextMode(true)
        return this.writer !== undefined
      case 'g':
        openBar(this.shown.document.id, 'go')
        return true
    }
    if (/^[ ,:x]$/i.test(key)) return this.#separate(key, from)
    return /^[0-9a-f]$/i.test(key) && this.#writeDigit(parseInt(key, 16))
  }

  #command(key: string | undefined): boolean {
    if (key === 'a') this.#selectBytes(0, { start: 0, end: this.getView().length })
    return key === 'a'
  }

  /** Selects a row, which can be an array or a struct, with the caret on its first byte. */
  goToRow(row: number): void {
    const { layout, length, show } = this.getView()
    this.endWrite()
    this.cursor.setState({ caret: layout.start(row) + this.#prefix(layout, row), anchor: null })
    selectionStore.getState().select(this.shown.document.id, layout.path(row), 'grid')
    show(Math.min(layout.end(row), length) - 1)
  }

  /** Scrolls to the caret, with as much of the selected range as fits. */
  showCaret(): void {
    const { caret, anchor } = this.cursor.getState()
    if (anchor !== null) this.getView().show(anchor)
    if (caret !== null) this.getView().show(this.caret())
  }

  #goField(from: number, forward: boolean, isExtending: boolean): void {
    const { layout } = this.getView()
    const leaf = leafAt(layout, from)
    const next = forward ? nextLeaf(layout, leaf) : previousLeaf(layout, leaf)
    if (next >= 0) this.#move(forward && isExtending ? layout.end(next) - 1 : layout.start(next), isExtending)
  }

  #toTree(from: number): boolean {
    const { layout, length } = this.getView()
    const row = leafAt(layout, Math.min(from, length - 1))
    if (row >= 0) selectionStore.getState().select(this.shown.document.id, layout.path(row), 'grid', true)
    return true
  }

  /** Each Escape undoes one thing: the current write, the open bar, text mode, the range, then insert mode. */
  #escape(): boolean {
    const { isText, inserts } = this.mode.getState()
    const start = this.writer?.revert()
    if (start !== undefined) {
      this.mode.setState({ low: false, over: null })
      this.go(start)
    } else if (closeBar(this.shown.document.id)) return true
    else if (isText) this.mode.setState({ isText: false })
    else if (this.cursor.getState().anchor !== null) this.go(this.caret())
    else if (inserts) this.mode.setState({ inserts: false })
    else return false
    return true
  }

  /** Selects the content of the field at the caret. */
  selectField(): void {
    const { layout, length } = this.getView()
    const row = leafAt(layout, Math.min(this.caret(), length - 1))
    if (row < 0) return
    const [content, end] = [layout.start(row) + this.#prefix(layout, row), Math.min(layout.end(row), length)]
    this.#selectBytes(row, { start: content < end ? content : layout.start(row), end })
  }

  #selectBytes(row: number, { start, end }: Range): void {
    if (start >= end) return
    this.endWrite()
    this.#selectRow(row)
    this.cursor.setState({ anchor: start, caret: end - 1 })
    this.#publishRange()
  }

  /** Ends the range and the current write, because something else was selected. */
  dropRange(): void {
    this.endWrite()
    if (this.cursor.getState().anchor !== null) this.cursor.setState({ anchor: null })
  }

  /** Whether the bytes can be written. If they are read-only, it shows a message. */
  canWrite(): boolean {
    const { lockReason } = this.shown.document.store.getState()
    if (this.writer && !lockReason) return true
    say(lockReason ?? 'These bytes are compressed in the frame. Edit their fields in the tree')
    return false
  }

  #writeDigit(digit: number): boolean {
    if (!this.canWrite()) return true
    const { inserts, low } = this.mode.getState()
    const { layout, length } = this.getView()
    const range = this.range()
    const at = range?.start ?? this.caret()
    if (!inserts && at >= length) {
      say('Press I to add bytes')
      return true
    }
    if (range && !inserts) this.mode.setState({ over: range })
    const old = layout.bytes[at] ?? 0
    const isLiteral = this.#literalAt === at
    if (low) return this.#completeByte(at, ((isLiteral ? old << 4 : old) & 0xf0) | digit)
    const high = (digit << 4) | (inserts ? 0 : old & 0x0f)
    this.#put(at, inserts ? (range?.end ?? at) : at + 1, Uint8Array.of(isLiteral ? digit : high), 1)
    this.#literalAt = isLiteral ? this.caret() : undefined
    this.mode.setState({ low: true })
    return true
  }

  #completeByte(at: number, byte: number): true {
    this.#goInNewBytes(this.writer!.complete(at, byte))
    this.mode.setState({ low: false })
    this.#literalAt = undefined
    return true
  }

  /** Digits are never paired across a separator or `0x`. Outside a write, these keys belong to the page. */
  #separate(key: string, from: number): boolean {
    if (!this.writer?.store.getState().writing) return false
    if (!this.mode.getState().low) return true
    const byte = this.getView().layout.bytes[from]!
    if (this.#literalAt === from) return this.#completeByte(from, byte)
    const isPrefix = key.toLowerCase() === 'x' && byte >> 4 === 0
    this.#backspace(from)
    if (isPrefix) this.#literalAt = this.caret()
    else say(`Did not write ${HALF_BYTE}`)
    return true
  }

  /** Writes bytes at the caret, or over the selected ones. */
  writeBytes(bytes: Uint8Array): boolean {
    if (!this.canWrite()) return true
    const { length } = this.getView()
    const { inserts } = this.mode.getState()
    const range = this.range()
    const at = range?.start ?? this.caret()
    if (range && !inserts) this.mode.setState({ over: range })
    this.#put(at, inserts ? (range?.end ?? at) : Math.min(at + bytes.length, length), bytes)
    return true
  }

  /** Replaces `[start, end)`, and puts the caret `back` bytes before the end of the new bytes. */
  #put(start: number, end: number, bytes: Uint8Array, back = 0): void {
    this.#goInNewBytes(this.writer!.put(start, end, bytes) - back)
  }

  /** Backspace is the reverse of typing: it removes an inserted byte, and restores an overwritten one. */
  #backspace(from: number): boolean {
    const { inserts, low } = this.mode.getState()
    if (this.range() || (inserts && !low)) return this.#delete(from, false)
    const caret = this.writer?.takeBack()
    if (caret === undefined) this.#move(from - 1, false)
    else this.#goInNewBytes(caret)
    return true
  }

  #delete(from: number, forward: boolean): boolean {
    if (!this.canWrite()) return true
    const size = this.mode.getState().isText ? characterSize(this.getView().layout.bytes, from, forward) : 1
    const range = this.range() ?? (forward ? { start: from, end: from + size } : { start: from - size, end: from })
    if (range.start < 0 || range.end > this.getView().length) return true
    this.mode.setState({ over: null })
    this.#put(range.start, range.end, NOTHING)
    return true
  }
}
