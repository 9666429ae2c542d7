/**
 * The one rule for keys, shared by the trees, the tables and the Fields view: while an editable field is selected, a
 * character or Backspace goes into its value, as in a spreadsheet. Keys that people press while
 * they only read, such as Space, start no edit.
 *
 * The editor gets the focus during `keydown`, so the browser itself types the character. The accent of a dead key is
 * lost. A view calls the rule for its own keys. The page calls it for keys that no widget has taken, because a field
 * that was selected by a link or a button looks the same. A field that the page has selected by itself takes nothing until
 * its view has the focus: the user is still busy elsewhere.
 */
import { useEffectEvent, useLayoutEffect, type RefObject } from 'react'
import { flushSync } from 'react-dom'
import { looksLikeSchema, printable, secretsIn, type Edit, type Layout } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { bufferKeys, pasteText, pressKey } from '../../ui/input-buffer.ts'
import { isCharacter, isModifier, isTextField } from '../../ui/keys.ts'
import { say } from '../../ui/messages.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'
import { pasteOnPage } from '../../ui/page-paste.ts'
import { viewStore } from '../../ui/view-store.ts'
import { holdsFrame } from '../../workers/run-job.ts'
import {
  type CopiedPart,
  findCopiedPart,
  hasBytes,
  SAME_BYTES_NOTE,
  refuseSecrets,
  warnOfMasks,
} from '../copy/copied-part.ts'
import { rowCopies } from '../copy/copy-row.ts'
import { rowEditKind, showsSecret } from './edit-kind.ts'

/** A selected field that has an editor. */
export interface SelectedValue {
  readonly document: ByteDocument
  readonly layout: Layout
  readonly row: number
  readonly focusEditor: () => void
}

interface SelectingView {
  readonly element: HTMLElement
  /** The id of its document, if the page can select in that. */
  readonly documentId: string | undefined
  /** Returns undefined if the selected field has no editor. */
  readonly findValue: () => SelectedValue | undefined
  /** The last key, if it was one of HELD_KEYS. */
  heldKey?: string | undefined
}

/** The views that have a selection, the latest last. */
const views = new Set<SelectingView>()

/** Applies the rule to a view while it has a `selection`. */
export function useTypeToEdit(
  ref: RefObject<HTMLElement | null>,
  selection: unknown,
  findValue: SelectingView['findValue'],
  documentId?: string,
): void {
  const find = useEffectEvent(findValue)
  useLayoutEffect(() => {
    if (selection === undefined || selection === null || !ref.current) return undefined
    const view: SelectingView = { element: ref.current, documentId, findValue: () => find() }
    views.add(view)
    const dropHeldKey = (): void => void (view.heldKey = undefined)
    addEventListener('pointerdown', dropHeldKey, true)
    return () => {
      views.delete(view)
      removeEventListener('pointerdown', dropHeldKey, true)
    }
  }, [ref, selection, documentId])
}

function isChosenByUser({ element, documentId }: SelectingView): boolean {
  const { selected } = selectionStore.getState()
  return selected?.from !== 'page' || selected.document !== documentId || element.contains(document.activeElement)
}

const findLatestView = (): SelectingView | undefined =>
  [...views].findLast((view) => view.element.getClientRects().length > 0 && isChosenByUser(view))

export const isFieldSelected = (): boolean => findLatestView() !== undefined

/** Whether typing would go into a value. In a grid it would not. */
export const isAimedAtValue = (event: Event): boolean => findView(event)?.findValue() !== undefined

/** Focuses the editor of the selected field, if it has one. */
export const editSelectedField = (): void => findLatestView()?.findValue()?.focusEditor()

/** The view that an event is meant for: the focused one, or the latest if the focus is in nothing that takes keys. */
function findView({ defaultPrevented }: Event): SelectingView | undefined {
  if (defaultPrevented || views.size === 0) return undefined
  // Not the event's target: that of a paste is the text that was last clicked.
  const focused = document.activeElement
  if (isTextField(focused)) return undefined
  const isInWidget = focused?.closest('[role=tree], [role=grid], [role=listbox]')
  if (isInWidget) return [...views].find(({ element }) => element === focused)
  return isOverlayOpen() ? undefined : findLatestView()
}

/** These scroll, search, open the help or step the version, and hardly any value begins with them. */
const READING_KEYS = /^[ /?,.]$/
/** Like dead keys, these change nothing alone, but are typed with the next character: `.5` must not become 5. */
const HELD_KEYS = /^[,.]$/
/** While the focus is outside the view, these select the previous and the next field. */
const FIELD_KEYS = /^[[\]]$/

const SLASH = 0x2f

/** Such as the host `/10.0.0.7`, or a path. */
function beginsWithSlash({ layout, row }: SelectedValue): boolean {
  const content = layout.content(row)
  return content?.[0] === SLASH && printable(content) !== null && !showsSecret(layout, row)
}

function startsEdit(key: string, value: SelectedValue, isViewFocused: boolean): boolean {
  if (FIELD_KEYS.test(key)) return isViewFocused
  if (!READING_KEYS.test(key)) return true
  const isBoolean = value.layout.shape(value.row).code === 'bool'
  return isViewFocused && (key === ' ' ? isBoolean : key === '/' && beginsWithSlash(value))
}

const isTextBox = (element: unknown): element is HTMLInputElement | HTMLTextAreaElement =>
  element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement

/** Focuses an editor and selects its text, so that typing replaces the value. */
export function focusAndSelect(editor: HTMLElement, options?: FocusOptions): void {
  editor.focus(options)
  if (isTextBox(editor)) editor.select()
}

/** Returns whether the key went into a value. A character replaces the value, and Backspace shortens it. */
export function typeIntoSelection(event: KeyboardEvent): boolean {
  const { key, target } = event
  const isTyping = isCharacter(event) || ['Backspace', 'Dead', 'Process'].includes(key)
  const view = isModifier(key) ? undefined : findView(event)
  if (!view) return false
  const { heldKey } = view
  view.heldKey = isTyping && HELD_KEYS.test(key) ? key : undefined
  const value = isTyping ? view.findValue() : undefined
  if (!value || !startsEdit(key, value, target === view.element)) return false
  event.stopImmediatePropagation()
  flushSync(value.focusEditor)
  const editor = document.activeElement
  const isSwitch = editor instanceof HTMLButtonElement && editor !== target
  const isShortening = key === 'Backspace' && isTextBox(editor)
  if (isShortening) editor.setSelectionRange(editor.value.length, editor.value.length)
  else if (heldKey !== undefined && isTextBox(editor)) pasteText(heldKey)
  // Unlike a character, these act on `keydown`, which went to another element.
  if (isSwitch || isShortening) {
    event.preventDefault()
    pressKey(event)
  }
  return true
}

/** Copies the selected value, so that a paste does not replace it with what was copied before. Selected text comes first. */
export function copyFromSelection(event: ClipboardEvent): void {
  const value = document.getSelection()?.isCollapsed === false ? undefined : findView(event)?.findValue()
  if (!value || !event.clipboardData) return
  const copies = rowCopies(value.layout, value.row, viewStore.getState().secretsShown)
  const copy = copies.find(({ name }) => name === 'value')
  const secrets = copy ? [] : secretsIn(value.layout, value.row)
  const copyAnyway = (): void =>
    rowCopies(value.layout, value.row, true)
      .find(({ name }) => name === 'value')
      ?.copy()
  if (secrets.length > 0) refuseSecrets(secrets, copyAnyway)
  if (!copy) return
  event.preventDefault()
  copy.copyTo(event.clipboardData)
  say('The value is copied')
  warnOfMasks(value.document.store.getState(), value.layout.content(value.row) ?? new Uint8Array())
}

/**
 * Returns whether the paste was taken. It is only while the view has the focus: a selection outlasts the work on its
 * value. A frame is handed on to the page, and a schema is left to it.
 */
export function pasteIntoSelection(event: ClipboardEvent): boolean {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  const view = findView(event)
  const value = view?.element.contains(document.activeElement) ? view.findValue() : undefined
  const part = findCopiedPart(text)
  if (!value || text === '' || (!part && looksLikeSchema(text))) return false
  event.preventDefault()
  const deliver = (isFrame: boolean): void => {
    if (isFrame && pasteOnPage(text)) return
    flushSync(value.focusEditor)
    // A line that is copied from a terminal or a spreadsheet ends with a line break.
    if (isTextBox(document.activeElement)) pasteText(text.replace(/\r?\n$/, ''))
    else say('Nothing was pasted, because this value is chosen from a list.')
  }
  if (!part) bufferKeys(holdsFrame(text).then(deliver))
  else if (hasBytes(value.layout, value.row, part.bytes)) say(SAME_BYTES_NOTE)
  else {
    const edit = findExactEdit(value, part)
    bufferKeys(edit ? applyPasted(value.document, edit) : Promise.resolve(false).then(deliver))
  }
  return true
}

/** The same for a paste over all of an untouched input, as after a click on the value. */
export function pasteOverValue(text: string, input: HTMLElement, leaveEditor: () => void): boolean {
  const value = [...views].find(({ element }) => element.contains(input))?.findValue()
  const part = findCopiedPart(text)
  const edit = value && part && findExactEdit(value, part)
  if (!edit) return false
  leaveEditor()
  bufferKeys(applyPasted(value.document, edit))
  return true
}

/** In an editor, a null would become the text "null", and bytes would be read as text or hex by the old value's format. */
function findExactEdit({ layout, row }: SelectedValue, { kind, bytes }: CopiedPart): Edit | undefined {
  const path = layout.path(row)
  if (kind === 'null') return { op: 'null', path }
  const takesBytes = rowEditKind(layout, row) === 'bytes' && !layout.shape(row).notation
  return kind === 'content' && takesBytes ? { op: 'set', path, value: bytes } : undefined
}

async function applyPasted(document: ByteDocument, edit: Edit): Promise<void> {
  await document.edit(edit)
  const { refusal } = document.store.getState()
  say(refusal ? `Nothing was pasted. ${refusal.message}` : 'The value is pasted')
  document.settle()
}

/**
 * Call it from a click that opens an editor. The editor appears under the pointer and may scroll its row, so the rest of
 * a double click would hit another row or a button, or select only one word.
 */
export const ignoreSecondClick = (): void =>
  takeClicks(({ detail, target }) => detail === 2 && !(target instanceof Element && target.closest('[role=switch]')))

/** Call it from a click that can scroll its button away. The rest of a double or triple click calls `repeat`. */
export const takeRepeatedClicks = (repeat: () => void): void => takeClicks(({ detail }) => detail > 1, repeat)

/** Keeps the mouse's events from the page, until the first that is not `isTaken`. */
function takeClicks(isTaken: (event: MouseEvent) => boolean, onClick?: () => void): void {
  const listening = new AbortController()
  const take = (event: MouseEvent): void => {
    if (!isTaken(event)) return listening.abort()
    event.preventDefault()
    event.stopPropagation()
    if (event.type === 'click') onClick?.()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, take, { capture: true, signal: listening.signal })
}
