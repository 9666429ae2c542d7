/** What the walk expects of Undo and Redo. */
import type { PageState } from './probe.ts'
import type { ValueChange } from './typed-values.ts'

interface UndoStep {
  /** Where it leads. */
  readonly state: PageState
  readonly change: ValueChange
}

/** The steps of one open page. They can lead through several documents. */
export class ExpectedHistory {
  undo: UndoStep[] = []
  redo: UndoStep[] = []
  /** Whether the page has no steps beyond these. */
  isComplete = true
  /** The last record of each of its documents. */
  readonly #records = new Map<string | undefined, string | undefined>()

  /** The page when it was last seen. */
  constructor(public last: PageState) {}

  push(step: UndoStep): void {
    this.undo.push(step)
    this.redo = []
  }

  forget(): void {
    Object.assign(this, { undo: [], redo: [], isComplete: false })
  }

  /** Goes on to the page's next state, and returns the records that this continues. Undoing a replacement continues two. */
  follow(now: PageState, isUndo: boolean): (string | undefined)[] {
    const { document, record } = this.last
    this.#records.set(document, record)
    this.last = now
    return [this.#records.get(now.document), isUndo ? record : undefined]
  }
}

/** The histories of one tab, since it was last loaded. */
export class TabHistories {
  readonly #histories = new Set<ExpectedHistory>()

  clear(): void {
    this.#histories.clear()
  }

  /** A link to a record leads to the page that has it open, with its steps. */
  of(now: PageState): ExpectedHistory {
    const isOpen = ({ last }: ExpectedHistory): boolean =>
      last.record === now.record && (now.record !== undefined || last.visit === now.visit)
    const [open, ...others] = [...this.#histories].filter(isOpen)
    const history = open ?? new ExpectedHistory(now)
    // The walk cannot tell which of several pages is shown.
    if (others.length > 0) for (const one of [history, ...others]) one.forget()
    history.last = now
    this.#histories.add(history)
    return history
  }
}
