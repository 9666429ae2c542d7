/** Buffers input while the part of the page that it is meant for is loading, and then replays it in order. */
import type { OldDocument } from './copy-text.ts'
import { commandLetter, isCharacter } from './keys.ts'

const KEYS = /^(.|Enter|Escape|Tab|Backspace|Delete|Insert|Home|End|Page.*|Arrow.*)$/

/** Other keys belong to the browser or to an input method. */
function isForPage(event: KeyboardEvent): boolean {
  if (isCharacter(event)) return true
  return event.ctrlKey || event.metaKey ? /^[adfz]$/.test(commandLetter(event) ?? '') : KEYS.test(event.key)
}

interface Click {
  readonly event: MouseEvent
  /** The target and its ancestors at the time of the click. */
  readonly path: readonly EventTarget[]
}

interface Drop {
  /** What the page reads of the event's DataTransfer. */
  readonly dropped: object
  readonly path: Click['path']
}

/** An element stands for the focus moving to it, and a DataTransfer for a paste. */
type Input = KeyboardEvent | Click | Drop | HTMLElement | DataTransfer

const waits = new Set<Promise<unknown>>()
const queue: Input[] = []
let isReplaying = false
/** Dialogs and menus that are loading. */
let holds = 0

const POINTER_EVENTS = ['pointerdown', 'mousedown', 'click'] as const

/** Ends the recording of public/before-paint.js, and returns it. */
const stopRecording = (): Input[] => (document as { stopRecording?: () => Input[] }).stopRecording?.() ?? []

/** Replays the input that came before the page was interactive. */
export function replayEarlyInput(): void {
  const early = stopRecording().filter((input) => !(input instanceof KeyboardEvent) || isForPage(input))
  if (early.length === 0) return
  queue.push(...early)
  bufferKeys(Promise.resolve())
}

/**
 * Buffers `first` and all further keystrokes until `ready` settles, and then replays them in order on the focused
 * element. They are discarded on a failure, on an Escape that no other input precedes, and on a pointer press before
 * `ready` settles.
 */
export function bufferKeys(ready: Promise<unknown>, first?: KeyboardEvent): void {
  if (first && !isForPage(first)) return
  if (first) {
    first.preventDefault()
    queue.unshift(first)
  }
  waits.add(ready)
  addEventListener('keydown', bufferKey, true)
  for (const type of POINTER_EVENTS) addEventListener(type, bufferPointer, true)
  ready.then(() => {
    waits.delete(ready)
    replayNext()
  }, discardInput)
}

const isEscape = (input: Input): boolean => input instanceof KeyboardEvent && input.key === 'Escape'

/** Holds back the typing that is being replayed, until the result is called. A click or Escape still goes ahead. */
export function holdTyping(): () => void {
  holds++
  return () => {
    holds--
    if (queue.length > 0) replayNext()
  }
}

const isTyping = (input: Input | undefined): boolean =>
  input instanceof DataTransfer || (input instanceof KeyboardEvent && !isEscape(input))

const isWaiting = (): boolean => waits.size > 0 || (holds > 0 && isTyping(queue[0]))

function bufferKey(event: KeyboardEvent): void {
  if (!event.isTrusted) return
  if (isEscape(event) && isEscape(queue.at(-1) ?? event)) discardInput()
  else if (isForPage(event)) {
    event.preventDefault()
    event.stopPropagation()
    queue.push(event)
  }
}

/** A press during a wait turns away from what is loading. During the replay, which is short, its click waits its turn. */
function bufferPointer(event: MouseEvent): void {
  if (!event.isTrusted) return
  if (isWaiting()) {
    if (event.type === 'pointerdown') discardInput()
  } else if (queue.length > 0) {
    event.stopPropagation()
    // Preventing `pointerdown` would suppress `mousedown`, whose default moves the focus.
    if (event.type !== 'pointerdown') event.preventDefault()
    if (event.type === 'click') queue.push({ event, path: event.composedPath() })
  }
}

/** Discards the buffer and stops buffering. */
export function discardInput(): void {
  stopRecording()
  waits.clear()
  queue.length = 0
  stopBuffering()
}

function stopBuffering(): void {
  removeEventListener('keydown', bufferKey, true)
  for (const type of POINTER_EVENTS) removeEventListener(type, bufferPointer, true)
}

/** Replays the next input once the page has rendered the loaded part, or the effect of the previous input. */
function replayNext(): void {
  if (isReplaying) return
  isReplaying = true
  setTimeout(() => {
    isReplaying = false
    if (isWaiting()) return
    const input = queue.shift()
    if (!input) {
      stopBuffering()
      return
    }
    if (input instanceof KeyboardEvent) pressKey(input)
    // The search field can have been replaced by its combobox, which has the same id.
    else if (input instanceof Element) moveFocus(document.getElementById(input.id) ?? input)
    else if (input instanceof DataTransfer) paste(input)
    else if ('dropped' in input) drop(input)
    else click(input)
    replayNext()
  })
}

function moveFocus(to: HTMLElement | null): void {
  if (to && to !== document.body) to.focus({ preventScroll: true })
  else (document.activeElement as HTMLElement | null)?.blur()
}

/** A synthetic click does not move the focus, so this does. */
function click({ event, path }: Click): void {
  const elements = path.filter((target) => target instanceof Element)
  const kept = elements.findIndex(({ isConnected }) => isConnected)
  const [replaced, around] = [elements[kept - 1], elements[kept]!]
  // Earlier input may have replaced a value by its editor. If that is still open, the click went into it.
  if (replaced && around !== document.activeElement && around.contains(document.activeElement)) return
  const target = (replaced && around.getElementsByClassName(replaced.classList[0] ?? '')[0]) ?? around
  moveFocus(target.closest('[tabindex], button, a, input, textarea'))
  target.dispatchEvent(new MouseEvent('click', event))
}

/** Drops on the same element, because it can matter which of two boxes gets a file. */
function drop({ dropped, path }: Drop): void {
  const event = new Event('drop', { bubbles: true, cancelable: true })
  Object.defineProperty(event, 'dataTransfer', { value: dropped })
  path.find((target) => target instanceof Node && target.isConnected)?.dispatchEvent(event)
}

type TextField = HTMLInputElement | HTMLTextAreaElement

/** Remembers the prerendered text fields. If React replaces them, the result gives the new ones their texts and focus. */
export function rememberFields(container: Element): () => void {
  const listFields = (): TextField[] => [...container.querySelectorAll<TextField>('input, textarea')]
  const prerendered = listFields()
  let focused: EventTarget | null = document.activeElement
  // In the capture phase, because React can hydrate during this event.
  container.addEventListener('focusin', ({ target }) => (focused = target), true)
  return () => {
    const rendered = listFields()
    for (const [i, old] of prerendered.entries()) {
      const field = rendered[i]
      if (!field || old.isConnected) continue
      const isEdited = old.value !== old.defaultValue
      if (isEdited || old === focused) moveFocus(field)
      if (!isEdited) continue
      field.select()
      pasteText(old.value)
      old.value = old.defaultValue
    }
  }
}

/** Pastes a text into the focused element. */
export function pasteText(text: string): void {
  const data = new DataTransfer()
  data.setData('text/plain', text)
  paste(data)
}

function paste(clipboardData: DataTransfer): void {
  const event = new Event('paste', { bubbles: true, cancelable: true })
  // Firefox ignores the `clipboardData` that is given to a ClipboardEvent.
  Object.defineProperty(event, 'clipboardData', { value: clipboardData })
  if ((document.activeElement ?? document.body).dispatchEvent(event))
    (document as OldDocument).execCommand('insertText', false, clipboardData.getData('text/plain'))
}

/** The editing commands for Ctrl with a letter, and for keys that are not characters. */
const COMMANDS: Readonly<Record<string, string>> = {
  a: 'selectAll',
  z: 'undo',
  Z: 'redo',
  Backspace: 'delete',
  Delete: 'forwardDelete',
}

/** Presses a key on the focused element. A synthetic key event has no default action, so this performs it. */
export function pressKey(key: KeyboardEvent): void {
  const focused = document.activeElement ?? document.body
  if (!focused.dispatchEvent(new KeyboardEvent('keydown', key))) return
  const command = isCharacter(key) ? 'insertText' : COMMANDS[key.key]
  if (focused instanceof HTMLInputElement && key.key === 'Enter') focused.form?.requestSubmit()
  else if (focused instanceof HTMLTextAreaElement && key.key === 'Enter')
    (document as OldDocument).execCommand('insertLineBreak')
  else if (focused instanceof HTMLButtonElement && /^(Enter| )$/.test(key.key)) focused.click()
  else if (command !== undefined) (document as OldDocument).execCommand(command, false, key.key)
  else if (focused instanceof HTMLInputElement || focused instanceof HTMLTextAreaElement) moveCaret(focused, key)
}

function moveCaret(field: HTMLInputElement | HTMLTextAreaElement, { key, shiftKey }: KeyboardEvent): void {
  const { selectionStart: start, selectionEnd: end, value } = field
  if (start === null || end === null) return
  const [anchor, caret] = field.selectionDirection === 'backward' ? [end, start] : [start, end]
  const collapses = start !== end && !shiftKey
  const targets: Partial<Record<string, number>> = {
    Home: 0,
    End: value.length,
    ArrowLeft: collapses ? start : Math.max(caret - 1, 0),
    ArrowRight: collapses ? end : caret + 1,
  }
  const to = targets[key]
  if (to === undefined) return
  const from = shiftKey ? anchor : to
  field.setSelectionRange(Math.min(from, to), Math.max(from, to), to < from ? 'backward' : 'forward')
}
