/** The changes of the box's text: a keystroke, a new text, a paste that gets a line of its own, and Update text. */
import { flushSync } from 'react-dom'
import { hexText, looksLikeSchema, type Range } from '../../../../codec/index.ts'
import { acceptInput, MAX_HEX_TEXT_BYTES, withLineFeeds } from '../../../features/paste/accept-input.ts'
import { pasteStore } from '../../../features/paste/paste-store.ts'
import { PASTE_FIELD } from '../../../features/paste/show-paste-box.ts'
import { findChange, isRetyped } from '../../../features/paste/text-change.ts'
import { bufferKeys } from '../../../ui/input-buffer.ts'
import { viewStore } from '../../../ui/view-store.ts'
import type { PasteItem } from '../../../workers/paste-types.ts'
import { holdsFrame } from '../../../workers/run-job.ts'
import { bytesNow } from '../frame-documents.ts'
import { commitText } from './live-paste.ts'
import { recordText, undoPaste } from './paste-history.ts'
import { showText } from './shown-text.ts'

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
function isInsideItem(at: number): boolean {
  const { text, found, move } = showText(pasteStore.getState())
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
export function placePaste(box: HTMLTextAreaElement, added: string): boolean {
  if (box.selectionStart < box.selectionEnd || added.trim().length < MIN_ADDED_LENGTH) return false
  const atCaret = (): string => onOwnLine(box.value, box.selectionStart, added)
  const place = (isNewFrame: boolean): void => {
    if (!box.isConnected) return
    if (isNewFrame) appendLines(added)
    else insertText(atCaret(), box.selectionStart)
  }
  if (isInsideItem(box.selectionStart)) bufferKeys(holdsFrame(added).then(place, () => place(false)))
  else if (atCaret() === added) return false
  else place(false)
  return true
}

/** Reads the box's new text. `replaced` is what an insertion has replaced of the old one. */
export function changeText(text: string, replaced?: Range): void {
  const before = showText(pasteStore.getState()).text
  commitText(isRetyped(before, text))
  const { setText, addText } = pasteStore.getState()
  if (!replaced) return setText(text, before.trim() === '')
  const added = { start: replaced.start, end: replaced.end + text.length - before.length }
  if (before.slice(replaced.start, replaced.end).trim() === before.trim()) setText(text, true)
  else if (text.slice(added.start, added.end).trim().length >= MIN_ADDED_LENGTH) addText(text, added)
  else setText(text)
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

export const undoInBox = (isRedo: boolean): void => changeBox(() => undoPaste(isRedo))

function insertText(added: string, start: number): void {
  const paste = pasteStore.getState()
  const { text } = showText(paste)
  const range = { start, end: start + added.length }
  recordText()
  changeBox(() => paste.addText(text.slice(0, start) + added + text.slice(start), range), range.end)
}

export function appendLines(lines: string): void {
  const { text } = showText(pasteStore.getState())
  insertText((text.endsWith('\n') ? '' : '\n') + lines, text.length)
}

/** Opens files. One that holds bytes or a text replaces the box's text, as a step that can be undone. */
export function replaceByFiles(files: readonly File[]): void {
  const { setText, setFile } = pasteStore.getState()
  const replace = (input: string | File): void => {
    viewStore.getState().openDialog(null)
    recordText()
    if (typeof input === 'string') setText(input, true)
    else setFile(input)
  }
  void acceptInput(files, undefined, { setText: replace, setFile: replace })
}

/** Adds what was pasted outside the box to its end. Returns false for a schema, or if the text holds nothing to add to. */
export function appendText(pasted: string): boolean {
  const { text, found } = showText(pasteStore.getState())
  if (text.trim() === '' || found?.items.length === 0 || looksLikeSchema(pasted)) return false
  appendLines(withLineFeeds(pasted))
  return true
}

const isError = ({ kind }: PasteItem): boolean => kind === 'error'

/** Writes each frame with its edits as a line of hex. The lines of error messages stay, and other lines become comments. */
export function writeFramesAsHex(): void {
  const paste = pasteStore.getState()
  const { text, found, linesOf } = showText(paste)
  if (!found) return
  recordText()
  const frames = found.frames.map(bytesNow)
  if (frames.reduce((sum, { length }) => sum + length, 0) > MAX_HEX_TEXT_BYTES)
    return paste.setFile(
      new File(
        frames.map((bytes) => new Uint8Array(bytes)),
        'Edited bytes',
      ),
    )
  const lines = text.split('\n')
  const written = lines.map((line) => (/\w/.test(line) ? [line.replace(/^(?!\s*#)/, '# ')] : []))
  const [errors, withBytes] = [found.items.filter(isError), found.items.filter((item) => !isError(item))]
  for (const item of [...withBytes, ...errors])
    for (const [first, last] of item.ranges.map(linesOf))
      for (let line = first - 1; line < last; line++) written[line] = isError(item) ? [lines[line]!] : []
  for (const {
    index,
    count,
    ranges: [range],
  } of withBytes) {
    const hex = frames.slice(index, index + count).map((bytes) => hexText(bytes))
    written[range ? linesOf(range)[0] - 1 : 0]!.push(hex.join('\n'))
  }
  pasteStore.setState({ form: null, part: null })
  paste.setText(written.flat().join('\n'))
}
