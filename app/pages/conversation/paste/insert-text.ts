/** What a change of the box's text is: a keystroke, a new text, or a paste that adds to the text on a line of its own. */
import { looksLikeSchema, type Range } from '../../../../codec/index.ts'
import { withLineFeeds } from '../../../features/paste/accept-input.ts'
import { MAX_SHORT_TEXT_LENGTH, pasteStore } from '../../../features/paste/paste-store.ts'
import { PASTE_FIELD } from '../../../features/paste/show-paste-box.ts'
import { commitText } from './live-paste.ts'
import { showText } from './shown-text.ts'

/** The hex of the shortest frame. Less is a part of what is there. */
const MIN_ADDED_LENGTH = 16

export const findBox = (): HTMLTextAreaElement | null => document.querySelector(`textarea#${PASTE_FIELD}`)

/** Adds a line break to what is pasted at either end of a line. Inside a line, the user has chosen the place. */
export function onOwnLine(text: string, { start, end }: Range, added: string): string {
  if (start < end || added.trim().length < MIN_ADDED_LENGTH) return added
  const startsLine = text.slice(0, start).split('\n').at(-1)!.trim() === ''
  const endsLine = text.slice(end).split('\n', 1)[0]!.trim() === ''
  if (endsLine && !startsLine && !added.startsWith('\n')) return `\n${added}`
  return startsLine && !endsLine && !added.endsWith('\n') ? `${added}\n` : added
}

/** Reads the box's new text. `replaced` is what an insertion has replaced of the old one. */
export function changeText(text: string, replaced?: Range): void {
  commitText()
  const { text: before, setText, addText } = pasteStore.getState()
  if (!replaced) return setText(text, before.trim() === '')
  const added = { start: replaced.start, end: replaced.end + text.length - before.length }
  if (before.slice(replaced.start, replaced.end).trim() === before.trim()) setText(text, true)
  else if (text.slice(added.start, added.end).trim().length >= MIN_ADDED_LENGTH) addText(text, added)
  else setText(text)
}

export function insertText(added: string, at: Range): void {
  const { text } = showText(pasteStore.getState())
  const box = findBox()
  box?.focus()
  box?.setSelectionRange(at.start, at.end)
  // Only this command keeps the box's undo history. It takes seconds for a long text.
  const commands: { execCommand?: (name: string, showsUi: boolean, value: string) => boolean } = document
  if (box && added.length <= MAX_SHORT_TEXT_LENGTH) commands.execCommand?.('insertText', false, added)
  const next = text.slice(0, at.start) + added + text.slice(at.end)
  pasteStore.getState().addText(next, { start: at.start, end: at.start + added.length })
}

/** Adds what was pasted outside the box to its end. Returns false for what is a paste of its own, such as a long log. */
export function appendText(pasted: string): boolean {
  const { text, found } = showText(pasteStore.getState())
  const isLong = Math.max(text.length, pasted.length) > MAX_SHORT_TEXT_LENGTH
  if (text.trim() === '' || found?.items.length === 0 || isLong || looksLikeSchema(pasted)) return false
  insertText((text.endsWith('\n') ? '' : '\n') + withLineFeeds(pasted), { start: text.length, end: text.length })
  return true
}
