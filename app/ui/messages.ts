/** Messages about events: visible ones, and announcements for screen readers only. */
import { createStore } from 'zustand/vanilla'
import { visibleText } from '../../codec/index.ts'

/** A button of a message. It also closes the message. */
export interface MessageAction {
  readonly label: string
  readonly run: () => void
}

export interface Message {
  readonly id: number
  readonly text: string
  /** Warnings stay until they are closed; other messages leave by themselves. */
  readonly isWarning: boolean
  /** For work in progress, the share that is done. Such a message stays until the work ends. */
  readonly progress?: number
  readonly actions: readonly MessageAction[]
  /** Called when the message is closed without any of its actions. */
  readonly onClose?: () => void
}

interface MessageState {
  /** The last text for screen readers only, with a counter, so that a repeated text is announced again. */
  readonly announced: { readonly text: string; readonly count: number }
  /** The open messages, the newest last; only that one is drawn. */
  readonly open: readonly Message[]
}

export const messageStore = createStore<MessageState>()(() => ({ announced: { text: '', count: 0 }, open: [] }))

/** Announces to screen readers a change that is otherwise only visible. */
export function announce(text: string): void {
  const { count } = messageStore.getState().announced
  messageStore.setState({ announced: { text: visibleText(text), count: count + 1 } })
}

/** Empties the live region, whose text is no longer true. */
export function clearAnnouncement(): void {
  const { text, count } = messageStore.getState().announced
  if (text !== '') messageStore.setState({ announced: { text: '', count } })
}

/** Shows a confirmation, which disappears after its reading time. */
export const say = (text: string): void => offer(text)

/** Like `say`, with buttons. */
export const offer = (text: string, ...actions: MessageAction[]): void => show({ text, isWarning: false, actions })

/** Like `say` or `warn`, for a text that can stop being true. Returns a function that takes it back. */
export function sayRetractably(text: string, showText = say): () => void {
  showText(text)
  const id = shown
  return () => closeMessage(id)
}

let undoableId = 0

/** Like `say`, for a text that offers Undo or another step of the page. Returns a function that takes it back. */
export function sayUndoable(text: string, showText = say): () => void {
  retractUndoable()
  const retract = sayRetractably(text, showText)
  undoableId = shown
  return retract
}

/** Call it when the history that Undo would use is left. */
export const retractUndoable = (): void => closeMessage(undoableId)

/** Shows a warning, which stays until it is closed. */
export const warn = (text: string, more?: Partial<Pick<Message, 'actions' | 'onClose'>>): void =>
  show({ text, isWarning: true, actions: [], ...more })

/** Shows a progress bar with a Cancel button. */
export function showProgress(text: string, cancel: () => void): { update: (share: number) => void; close: () => void } {
  show({ text, isWarning: false, progress: 0, actions: [{ label: 'Cancel', run: cancel }], onClose: cancel })
  const id = shown
  return {
    update: (progress) =>
      messageStore.setState(({ open }) => ({ open: open.map((one) => (one.id === id ? { ...one, progress } : one)) })),
    close: () => closeMessage(id),
  }
}

let shown = 0

/** Adds a message. It replaces those that disappear by themselves, and a warning with the same text. */
function show(message: Omit<Message, 'id'>): void {
  const text = visibleText(message.text)
  const remaining = messageStore
    .getState()
    .open.filter((one) => (one.isWarning || one.progress !== undefined) && one.text !== text)
  messageStore.setState({ open: [...remaining, { ...message, id: ++shown, text }] })
}

export const closeMessage = (id: number): void =>
  messageStore.setState(({ open }) => ({ open: open.filter((one) => one.id !== id) }))
