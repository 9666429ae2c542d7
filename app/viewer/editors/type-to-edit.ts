/**
 * The one rule for keys, shared by the trees, the tables and the Fields view: while an editable field is selected, a
 * character, Backspace or a paste that is no frame goes into its value, as in a spreadsheet.
 *
 * The editor gets the focus during `keydown`, so the browser itself types the character, also with a dead key or an input
 * method. A view calls the rule for its own keys. The page calls it for keys that no widget has taken, because a field
 * that was selected by a link or a button looks the same.
 */
import { useEffectEvent, useLayoutEffect, type RefObject } from 'react'
import { flushSync } from 'react-dom'
import { looksLikeSchema } from '../../../codec/index.ts'
import { bufferKeys, pasteText, pressKey } from '../../ui/input-buffer.ts'
import { isCharacter, isTextField } from '../../ui/keys.ts'
import { say } from '../../ui/messages.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'
import { pasteOnPage } from '../../ui/page-paste.ts'
import { holdsFrame } from '../../workers/run-job.ts'

interface SelectingView {
  readonly element: HTMLElement
  /** Returns the function that focuses the editor of the selected field; undefined if it has none. */
  readonly findEditor: () => (() => void) | undefined
}

/** The views that have a selection, the latest last. */
const views = new Set<SelectingView>()

/** Applies the rule to a view while it has a `selection`. */
export function useTypeToEdit(
  ref: RefObject<HTMLElement | null>,
  selection: unknown,
  findEditor: SelectingView['findEditor'],
): void {
  const find = useEffectEvent(findEditor)
  useLayoutEffect(() => {
    if (selection === undefined || selection === null || !ref.current) return undefined
    const view = { element: ref.current, findEditor: () => find() }
    views.add(view)
    return () => void views.delete(view)
  }, [ref, selection])
}

const findLatestView = (): SelectingView | undefined =>
  [...views].findLast(({ element }) => element.getClientRects().length > 0)

export const isFieldSelected = (): boolean => findLatestView() !== undefined

/** Focuses the editor of the selected field, if it has one. */
export const editSelectedField = (): void => findLatestView()?.findEditor()?.()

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

/** While the focus is outside the view, these press a button or are the page's shortcuts. */
const PAGE_CHARACTERS = /^[ /?,.[\]]$/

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
  const view = isTyping ? findView(event) : undefined
  const focusEditor = view?.findEditor()
  if (!focusEditor || (target !== view?.element && PAGE_CHARACTERS.test(key))) return false
  event.stopImmediatePropagation()
  flushSync(focusEditor)
  const editor = document.activeElement
  const isSwitch = editor instanceof HTMLButtonElement && editor !== target
  const isShortening = key === 'Backspace' && isTextBox(editor)
  if (isShortening) editor.setSelectionRange(editor.value.length, editor.value.length)
  // Unlike a character, these act on `keydown`, which went to another element.
  if (isSwitch || isShortening) {
    event.preventDefault()
    pressKey(event)
  }
  return true
}

/** Returns whether the paste was taken. A frame is handed on to the page, and a schema is left to it. */
export function pasteIntoSelection(event: ClipboardEvent): boolean {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  const focusEditor = findView(event)?.findEditor()
  if (!focusEditor || text === '' || looksLikeSchema(text)) return false
  event.preventDefault()
  const deliver = (isFrame: boolean): void => {
    if (isFrame && pasteOnPage(text)) return
    flushSync(focusEditor)
    // A line that is copied from a terminal or a spreadsheet ends with a line break.
    if (isTextBox(document.activeElement)) pasteText(text.replace(/\r?\n$/, ''))
    else say('Nothing was pasted, because this value is chosen from a list.')
  }
  bufferKeys(holdsFrame(text).then(deliver))
  return true
}

/**
 * Call it from a click that opens an editor. The editor appears under the pointer and may scroll its row, so the rest of
 * a double click would hit another row or a button, or select only one word.
 */
export function ignoreSecondClick(): void {
  const listening = new AbortController()
  const ignore = (event: MouseEvent): void => {
    const isForSwitch = event.target instanceof Element && event.target.closest('[role=switch]') !== null
    if (event.detail !== 2 || isForSwitch) return listening.abort()
    event.preventDefault()
    event.stopPropagation()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, ignore, { capture: true, signal: listening.signal })
}
