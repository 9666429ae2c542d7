/**
 * Undo and redo in the box, through changes of its text and the frames' edits between them. The browser's own history of a
 * text box breaks when a script writes into it, as each edit of plain hex does.
 */
import { createStore } from 'zustand/vanilla'
import { KEYSTROKE_PAUSE_MS } from '../../../document/history.ts'
import { type Pasted, pasteStore } from '../../../features/paste/paste-store.ts'
import { bytesNow, knownDocument } from '../frame-documents.ts'

interface TextStep {
  /** The paste that this step leads to. */
  readonly pasted: Pasted
  /** What the frames had before the text was changed. Other bytes come from a later edit, or from undoing an earlier one. */
  readonly bytes: ReadonlySet<Uint8Array>
  /** Whether the change has discarded edits of a frame. */
  readonly discardsEdits?: boolean
}

const MAX_STEPS = 50

type TextHistory = Readonly<Record<'past' | 'future', readonly TextStep[]>>

export const textHistory = createStore<TextHistory>()(() => ({ past: [], future: [] }))
let typedAt = 0

export function clearTextHistory(): void {
  typedAt = 0
  textHistory.setState({ past: [], future: [] })
}

function addStep(pasted: Pasted, discardsEdits = false): void {
  const step = { pasted, discardsEdits, bytes: new Set(pasted.found?.frames.map(bytesNow)) }
  textHistory.setState(({ past }) => ({ past: [...past.slice(1 - MAX_STEPS), step], future: [] }))
}

/** Must be called before each change of the text. Keystrokes without a pause are one step. */
export function recordText(isTyped = false): void {
  const continuesStep = isTyped && Date.now() - typedAt < KEYSTROKE_PAUSE_MS
  typedAt = isTyped ? Date.now() : 0
  if (!continuesStep) addStep(pasteStore.getState())
}

/** Notes that the edits of `pasted` are gone. Another form or a file can cause that too, and then becomes a step. */
export function recordDiscarded(pasted: Pasted): void {
  const { past, future } = textHistory.getState()
  const leadsThere = ({ pasted: { found, status } }: TextStep): boolean => found === pasted.found && status === 'read'
  const index = past.findLastIndex(leadsThere)
  if (index >= 0) textHistory.setState({ past: past.with(index, { ...past[index]!, discardsEdits: true }) })
  else if (!future.some(leadsThere)) addStep(pasted, true)
}

export const hasDiscardedEdits = ({ past }: TextHistory): boolean => past.some((step) => step.discardsEdits)

/** Undoes all changes since the last one that discarded edits. Returns false if none did. */
export function restoreEdits(): boolean {
  const index = textHistory.getState().past.findLastIndex((step) => step.discardsEdits)
  if (index >= 0) goToStep(index, false)
  return index >= 0
}

function goToStep(index: number, isRedo: boolean): void {
  const now = pasteStore.getState()
  const history = textHistory.getState()
  const [from, to] = isRedo ? (['future', 'past'] as const) : (['past', 'future'] as const)
  const step = history[from][index]!
  typedAt = 0
  textHistory.setState({ [from]: history[from].slice(0, index), [to]: [...history[to], { ...step, pasted: now }] })
  now.restore(step.pasted)
}

export function undoInText(isRedo: boolean): void {
  const steps = textHistory.getState()[isRedo ? 'future' : 'past']
  const step = steps.at(-1)
  const frames = pasteStore.getState().found?.frames ?? []
  const changed = frames.filter(
    (frame) => !step?.bytes.has(bytesNow(frame)) && (isRedo || bytesNow(frame) !== frame.bytes),
  )
  const documents = changed.flatMap((frame) => knownDocument(frame) ?? [])
  typedAt = 0
  if (documents.some((document) => (isRedo ? document.redo() : document.undo())) || !step) return
  goToStep(steps.length - 1, isRedo)
}
