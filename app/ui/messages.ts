/** What the page says about things that happened: to everybody, or only to readers of screens. */
import { createStore } from 'zustand/vanilla'
import { visibleText } from '../../codec/index.ts'

/** Something to do about a message; it closes the message. */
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
  /** The last text for screen readers only, and how many there were, so that the same text counts twice. */
  readonly announced: { readonly text: string; readonly turn: number }
  /** The open messages, the newest last; only that one is drawn. */
  readonly open: readonly Message[]
}

/** The messages of the page. */
export const messageStore = createStore<MessageState>()(() => ({ announced: { text: '', turn: 0 }, open: [] }))

/** Tells readers of screens about a change that everybody else sees. */
export function announce(text: string): void {
  const { turn } = messageStore.getState().announced
  messageStore.setState({ announced: { text: visibleText(text), turn: turn + 1 } })
}

/** Says to everybody that something was done; it leaves after the time that it takes to read. */
export const say = (text: string): void => show({ text, isWarning: false, actions: [] })

/** Says to everybody that something did not work, until it is closed. */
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

/** Adds a message. It takes the place of those that leave by themselves, and of a warning with the same text. */
function show(message: Omit<Message, 'id'>): void {
  const text = visibleText(message.text)
  const kept = messageStore
    .getState()
    .open.filter((one) => (one.isWarning || one.progress !== undefined) && one.text !== text)
  messageStore.setState({ open: [...kept, { ...message, id: ++shown, text }] })
}

/** Takes a message away. */
export const closeMessage = (id: number): void =>
  messageStore.setState(({ open }) => ({ open: open.filter((one) => one.id !== id) }))
