/** Which document a model shows. The command that changes the model says so, and nothing guesses it afterwards. */
import type { Undoable, UndoHistory } from './history.ts'

/** Stands for one document of a model, and is part of its undo steps. Replacing an edited frame makes a new one. */
export interface DocumentToken {
  readonly previous?: DocumentToken
}

export function isBefore(token: DocumentToken, later: DocumentToken): boolean {
  for (let at = later.previous; at; at = at.previous) if (at === token) return true
  return false
}

/** The token of a model that has no other state in which to keep it. */
export class CurrentDocument implements Undoable<DocumentToken> {
  #token: DocumentToken = {}

  constructor(private readonly history: UndoHistory) {}

  readonly source = (): DocumentToken => this.#token

  restore(token: DocumentToken): void {
    this.#token = token
  }

  /** Call it inside a group of the history. One step begins one document, however many frames it replaces. */
  readonly begin = (): void => {
    this.#token = { previous: this.history.record(this, this.#token) }
  }
}
