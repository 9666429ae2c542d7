/** One undo history for any number of documents. Its steps share their bytes; nothing is copied. */
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { DocumentSource } from './source.ts'

/** Where no key ends a run, as in the paste box or a list of choices, a pause of this length ends its undo step. */
export const KEYSTROKE_PAUSE_MS = 1000

/** A state to go back to. A frame's bytes and a pasted text count toward the history's limit. */
type UndoState = object & { readonly bytes?: Uint8Array; readonly text?: string }

/** What a history needs of a document. */
export interface Undoable<State extends UndoState = DocumentSource> {
  /** What the document shows now. */
  source(): State
  /** Shows an earlier or later state, without a new step. */
  restore(source: State): void
}

/** The undo and redo stacks. The present state is not in them: the documents hold it. */
export interface UndoHistory {
  readonly store: StoreApi<{ readonly canUndo: boolean; readonly canRedo: boolean }>
  /**
   * Records the state of a document before a change, and clears the redo steps. Consecutive changes with the same
   * `key`, less than `pause` milliseconds apart, are one step. So is a group. Returns the state before that step.
   */
  record<State extends UndoState>(document: Undoable<State>, before: State, key?: string, pause?: number): State
  /** Adds a document to the step of the current run of keystrokes, which has changed it too. */
  join(document: Undoable, before: DocumentSource): void
  /** Forgets the newest step: the document is as it was before it. */
  drop(): void
  /** Forgets all steps: what the documents show now is their start. */
  clear(): void
  /** Ends a run of keystrokes, so that the next one is a step of its own. */
  endRun(): void
  /** Sets a checkpoint. The returned function removes the steps that `document` has made since. */
  mark(document: Undoable): () => void
  /** Until the returned function is called, undo and redo pass over the steps of all other documents. */
  restrictTo(documents: readonly Undoable[]): () => void
  /** Makes one step of all that `change` records. */
  group(change: () => void): void
  /** Calls `listener` now or, while a step changes several documents, once at its end. */
  afterStep(listener: () => void): void
  /** Goes back one step. Returns false without a step. */
  readonly undo: () => boolean
  /** Goes forward one step again. Returns false without a step. */
  readonly redo: () => boolean
}

/** The state of each document before the step. */
type UndoStep = Map<Undoable<UndoState>, UndoState>

/** A history of at most `steps` steps, and of fewer where their distinct bytes add up to more than `byteLimit`. */
export function createHistory(steps = 200, byteLimit = 64 << 20): UndoHistory {
  const store = createStore(() => ({ canUndo: false, canRedo: false }))
  let past: UndoStep[] = []
  let future: UndoStep[] = []
  let run: { readonly document: Undoable<UndoState>; readonly key: string; time: number } | undefined
  let grouped: UndoStep | undefined
  let scope: readonly Undoable<UndoState>[] | undefined
  let waiting: Set<() => void> | undefined

  const asOneStep = (change: () => void): void => {
    if (waiting) return change()
    const listeners = (waiting = new Set<() => void>())
    try {
      change()
    } finally {
      waiting = undefined
    }
    for (const listener of listeners) listener()
  }

  const findNext = (stack: readonly UndoStep[]): number =>
    stack.findLastIndex((step) => [...step.keys()].every((document) => scope?.includes(document) ?? true))

  const updateStore = (): void => store.setState({ canUndo: findNext(past) >= 0, canRedo: findNext(future) >= 0 })

  const push = (step: UndoStep): void => {
    past.push(step)
    future = []
    past = past.slice(firstRetained(past, steps, byteLimit))
    updateStore()
  }

  const go = (from: UndoStep[], to: UndoStep[]): boolean => {
    run = undefined
    const next = findNext(from)
    if (next < 0) return false
    const step = from.splice(next, 1)[0]!
    to.push(new Map([...step.keys()].map((document) => [document, document.source()])))
    asOneStep(() => step.forEach((source, document) => document.restore(source)))
    updateStore()
    return true
  }

  return {
    store,
    record(document, before, key, pause = KEYSTROKE_PAUSE_MS) {
      const time = Date.now()
      const first = past.at(-1)?.get(document) as typeof before | undefined
      if (run?.document === document && run.key === key && time - run.time < pause && first !== undefined) {
        run.time = time
        return first
      }
      run = key === undefined ? undefined : { document, key, time }
      if (grouped === undefined) push(new Map([[document, before]]))
      else if (!grouped.has(document)) grouped.set(document, before)
      return (grouped?.get(document) ?? before) as typeof before
    },
    join(document, before) {
      const step = run && past.at(-1)
      if (step && !step.has(document)) step.set(document, before)
    },
    drop() {
      past.pop()
      run = undefined
      updateStore()
    },
    clear() {
      past = []
      future = []
      run = undefined
      updateStore()
    },
    endRun() {
      run = undefined
    },
    mark(document) {
      const newest = past.at(-1)
      const ahead = future
      return () => {
        const first = newest === undefined ? 0 : past.lastIndexOf(newest) + 1
        past = past.filter((step, i) => i < first || !step.has(document))
        if (past.length === first) future = ahead
        run = undefined
        updateStore()
      }
    },
    restrictTo(documents) {
      scope = documents
      updateStore()
      return () => {
        scope = undefined
        updateStore()
      }
    },
    group(change) {
      if (grouped) {
        change()
        return
      }
      const step: UndoStep = new Map()
      grouped = step
      asOneStep(() => {
        try {
          change()
        } finally {
          grouped = undefined
        }
        if (step.size > 0) push(step)
      })
    },
    afterStep(listener) {
      if (waiting) waiting.add(listener)
      else listener()
    },
    undo: () => go(past, future),
    redo: () => go(future, past),
  }
}

/** Roughly what a text holds in memory with all that was found in it. */
const BYTES_PER_CHARACTER = 8

/** The index of the oldest step that both limits allow; the newest is always kept. */
function firstRetained(past: readonly UndoStep[], steps: number, byteLimit: number): number {
  const seen = new Set<Uint8Array | string>()
  let held = 0
  for (let i = past.length - 1; i >= 0; i--) {
    for (const { bytes, text = '' } of past[i]!.values()) {
      const [content, unit] = bytes ? [bytes, 1] : [text, BYTES_PER_CHARACTER]
      if (!seen.has(content)) held += content.length * unit
      seen.add(content)
    }
    if (i < past.length - 1 && (held > byteLimit || past.length - i > steps)) return i + 1
  }
  return 0
}
