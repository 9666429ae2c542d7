/** The changes of the box's text: a keystroke, a new text, and a paste that gets a line of its own. */
import { flushSync } from 'react-dom'
import { looksLikeSchema, type Range } from '../../../../codec/index.ts'
import { acceptInput, withLineFeeds } from '../../../features/paste/accept-input.ts'
import { breaksMaskedFrame } from '../../../features/paste/box-masks.ts'
import { type PasteChange, toSplice } from '../../../features/paste/paste-change.ts'
import type { Paste } from '../../../features/paste/paste.ts'
import { PASTE_FIELD } from '../../../features/paste/show-paste-box.ts'
import { findChange, isRetyped } from '../../../features/paste/text-change.ts'
import { bufferKeys } from '../../../ui/input-buffer.ts'
import { say } from '../../../ui/messages.ts'
import { viewStore } from '../../../ui/view-store.ts'
import { holdsFrame } from '../../../workers/run-job.ts'

/** The hex of the shortest frame. Less is a part of what is there. */
const MIN_ADDED_LENGTH = 16

export const findBox = (): HTMLTextAreaElement | null => document.querySelector(`textarea#${PASTE_FIELD}`)

const findLineEnds = (text: string, at: number) => ({
  startsLine: text.slice(0, at).split('\n').at(-1)!.trim() === '',
  endsLine: text.slice(at).split('\n', 1)[0]!.trim() === '',
})

/** Adds a line break to what is pasted at either end of a line. */
function onOwnLine(text: string, at: number, added: string): string {
  const { startsLine, endsLine } = findLineEnds(text, at)
  if (endsLine && !startsLine && !added.startsWith('\n')) return `\n${added}`
  return startsLine && !endsLine && !added.endsWith('\n') ? `${added}\n` : added
}

/** Whether an insertion would split a line, or a dump or literal of several lines. */
function isInsideItem(paste: Paste, at: number): boolean {
  const { text, found, move } = paste.showText()
  const { startsLine, endsLine } = findLineEnds(text, at)
  if (!startsLine && !endsLine) return true
  const isSplit = ({ start, end }: Range): boolean => start < at && at < end
  const [before, after] = [text.slice(0, at).trimEnd().slice(-1), text.slice(at).trimStart().charAt(0)]
  const isInBrackets = /[[{(]/.test(before) || /[\]})]/.test(after)
  return found?.items.some(({ ranges }) => isInBrackets || ranges.map(move).some(isSplit)) ?? false
}

/**
 * Places what is pasted at the box's caret. A click into a frame is a look at it, so a whole frame that is pasted there goes
 * to the end of the text. Returns false to leave the insertion to the browser.
 */
export function placePaste(paste: Paste, box: HTMLTextAreaElement, added: string): boolean {
  if (box.selectionStart < box.selectionEnd || added.trim().length < MIN_ADDED_LENGTH) return false
  const atCaret = (): string => onOwnLine(paste.showText().text, box.selectionStart, added)
  const place = (isNewFrame: boolean): void => {
    if (!box.isConnected) return
    if (isNewFrame) appendLines(paste, added)
    else insertText(paste, atCaret(), box.selectionStart)
  }
  if (isInsideItem(paste, box.selectionStart)) bufferKeys(holdsFrame(added).then(place, () => place(false)))
  else if (atCaret() === added) return false
  else place(false)
  return true
}

/** Whether the browser has changed a box by a key. A paste, a drop or a script can bring words that the user has not read. */
export const isKeyInput = ({ inputType = '', data }: Partial<InputEvent>): boolean =>
  /^delete|^insertLineBreak|Composition/.test(inputType) || (inputType === 'insertText' && (data?.length ?? 0) <= 2)

/** What the browser has done to the box. Its texts have asterisks for what is masked. */
interface BoxInput {
  readonly drawn: string
  readonly value: string
  readonly caret: number
  /** What an insertion has replaced of `drawn`. */
  readonly replaced?: Range | undefined
  readonly isTyped: boolean
}

/** Among asterisks, only the caret shows where a text has changed. */
function findInserted({ drawn, value, caret, replaced }: BoxInput): Range {
  const growth = value.length - drawn.length
  const { start, end } = replaced
    ? { start: replaced.start, end: replaced.end + growth }
    : { start: caret - Math.max(0, growth), end: caret }
  const fits = start >= 0 && start <= end && drawn.startsWith(value.slice(0, start)) && drawn.endsWith(value.slice(end))
  return fits ? { start, end } : findChange(drawn, value)
}

/** Reads the box's new text. Returns where the change was, if it is refused. */
export function changeText(paste: Paste, input: BoxInput): number | undefined {
  const before = paste.showText().text
  const inserted = findInserted(input)
  const { start, end } = toSplice(input.drawn, input.value, inserted)
  const text = before.slice(0, start) + input.value.slice(start, inserted.end) + before.slice(end)
  const pasted = findPasted(before, text, input.replaced)
  const foreign = input.isTyped ? undefined : pasted === 'all' ? pasted : inserted
  const isDone = tryChange(paste, { input: text, pasted, inserted, foreign, isKeystroke: isRetyped(before, text) })
  return isDone ? undefined : start
}

function tryChange(paste: Paste, change: PasteChange & { readonly input: string }): boolean {
  const { text, known, masks } = paste.showText()
  const isRefused = breaksMaskedFrame(known, masks, toSplice(text, change.input, change.inserted))
  if (isRefused) say('Asterisks stand for bytes of this frame, so its text cannot be changed. Edit the frame below.')
  else paste.change(change)
  return !isRefused
}

function findPasted(before: string, text: string, replaced: Range | undefined): Range | 'all' | undefined {
  if (!replaced) return before.trim() === '' ? 'all' : undefined
  if (before.slice(replaced.start, replaced.end).trim() === before.trim()) return 'all'
  const added = { start: replaced.start, end: replaced.end + text.length - before.length }
  return text.slice(added.start, added.end).trim().length >= MIN_ADDED_LENGTH ? added : undefined
}

/** Makes a change, and leaves the caret in the box after what it has changed. */
function changeBox(change: () => void, caret?: number): void {
  const before = findBox()?.value ?? ''
  flushSync(change)
  const box = findBox()
  if (!box) return
  const after = box.value
  const at = caret ?? findChange(before, after).end
  if (after !== before) box.setSelectionRange(at, at)
  box.focus()
}

/** The browser's own history of a text box is not used: it breaks when a script writes into the box. */
export const undoInBox = ({ history }: Paste, isRedo: boolean): void => changeBox(isRedo ? history.redo : history.undo)

/** A step can remove or hide the row or the frame that has the focus, which then goes to the text. Returns a cleanup function. */
export function keepFocusThroughSteps({ history }: Paste): () => void {
  return history.store.subscribe(({ canRedo }, before) => {
    const focused = document.activeElement
    if (!canRedo && !before.canRedo) return
    requestAnimationFrame(() => {
      const isRemoved = focused?.isConnected === false && document.activeElement === document.body
      const isHidden = focused?.isConnected && !focused.checkVisibility({ visibilityProperty: true })
      if (isRemoved || isHidden) document.getElementById(PASTE_FIELD)?.focus({ preventScroll: true })
    })
  })
}

function insertText(paste: Paste, added: string, start: number): void {
  const { text } = paste.showText()
  const pasted = { start, end: start + added.length }
  const input = text.slice(0, start) + added + text.slice(start)
  changeBox(() => tryChange(paste, { input, pasted, inserted: pasted, foreign: pasted }), pasted.end)
}

export function appendLines(paste: Paste, lines: string): void {
  const { text } = paste.showText()
  insertText(paste, (text.endsWith('\n') ? '' : '\n') + lines, text.length)
}

/**
 * Opens files. One that holds bytes or a text replaces the box's text, as a step that can be undone.
 */
export function replaceByFiles(paste: Paste, files: readonly File[]): Promise<void> {
  return acceptInput(files, (input) => {
    viewStore.getState().openDialog(null)
    paste.change({ input, pasted: 'all', foreign: 'all' })
  })
}

/** Adds what was pasted outside the box to its end. Returns false for a schema, or if the text holds nothing to add to. */
export function appendText(paste: Paste, pasted: string): boolean {
  const { text, found } = paste.showText()
  if (text.trim() === '' || found?.items.length === 0 || looksLikeSchema(pasted)) return false
  appendLines(paste, withLineFeeds(pasted))
  return true
}
