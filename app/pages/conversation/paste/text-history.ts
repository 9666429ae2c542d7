/**
 * Undo and redo in the box, through changes of its text and the frames' edits between them. The browser's own history of a
 * text box breaks when a script writes into it, as each edit of plain hex does.
 */
import { KEYSTROKE_PAUSE_MS } from '../../../document/history.ts'
import { type Pasted, pasteStore } from '../../../features/paste/paste-store.ts'
import { bytesNow, knownDocument } from '../frame-documents.ts'

interface TextStep {
  /** The paste that this step leads to. */
  readonly pasted: Pasted
  /** What the frames had before the text was changed. Other bytes come from a later edit, or from undoing an earlier one. */
  readonly bytes: ReadonlySet<Uint8Array>
}

const MAX_STEPS = 50

let past: TextStep[] = []
let future: TextStep[] = []
let typedAt = 0

export function clearTextHistory(): void {
  ;[past, future, typedAt] = [[], [], 0]
}

/** Must be called before each change of the text. Keystrokes without a pause are one step. */
export function recordText(isTyped = false): void {
  const pasted = pasteStore.getState()
  const continuesStep = isTyped && Date.now() - typedAt < KEYSTROKE_PAUSE_MS
  typedAt = isTyped ? Date.now() : 0
  future = []
  if (!continuesStep)
    past = [...past.slice(1 - MAX_STEPS), { pasted, bytes: new Set(pasted.found?.frames.map(bytesNow)) }]
}

export function undoInText(isRedo: boolean): void {
  const now = pasteStore.getState()
  const [from, to] = isRedo ? [future, past] : [past, future]
  const step = from.at(-1)
  const frames = now.found?.frames ?? []
  const changed = frames.filter(
    (frame) => !step?.bytes.has(bytesNow(frame)) && (isRedo || bytesNow(frame) !== frame.bytes),
  )
  const documents = changed.flatMap((frame) => knownDocument(frame) ?? [])
  typedAt = 0
  if (documents.some((document) => (isRedo ? document.redo() : document.undo())) || !step) return
  from.pop()
  to.push({ ...step, pasted: now })
  now.restore(step.pasted)
}
