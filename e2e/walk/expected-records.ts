/** What a reload, Back or a link must show: the state that was left, unless some page has continued its record since. */
import { differsFrom, hasDocument } from './frames.ts'
import type { PageState } from './probe.ts'

export class ExpectedRecords {
  /** Each history entry of either tab, as it was left. */
  readonly #entries = new Map<string, PageState>()
  /** Each record, as the page that wrote it showed it. */
  readonly #states = new Map<string, PageState>()
  readonly #successors = new Map<string, Set<string>>()
  readonly #removed = new Set<string>()

  note(now: PageState): void {
    this.#entries.set(now.entry, now)
    if (now.record !== undefined && !this.#states.has(now.record)) this.#states.set(now.record, now)
  }

  /** Notes that `now` continues a record, if it has a new one. */
  link(record: string | undefined, now: PageState): void {
    if (record === undefined || now.record === undefined || this.#states.has(now.record)) return
    this.#successors.set(record, (this.#successors.get(record) ?? new Set<string>()).add(now.record))
  }

  /** Returns its document. */
  remove(record: string): string | undefined {
    this.#removed.add(record)
    return this.#states.get(record)?.document
  }

  /** For `Tab.check`, after a move. */
  findLoss(now: PageState): string | false {
    const left = this.#entries.get(now.entry)
    const isReturn = left?.visit === now.visit
    if (isReturn && !hasDocument(left)) return false
    const record = isReturn ? left.record : now.visit
    const newest = record === undefined ? [] : this.#listNewest(record)
    if (newest.some((one) => this.#removed.has(one))) return false
    if (isReturn && newest.every((one) => one === record)) return differsFrom(left)(now)
    const losses = newest.map((one) => {
      const state = this.#states.get(one)
      return state !== undefined && differsFrom(state.isTextUnstored ? { ...state, text: now.text } : state)(now)
    })
    return losses.every(Boolean) && losses.join('\n')
  }

  /** Two tabs can leave two successors. */
  #listNewest(record: string): string[] {
    const successors = this.#successors.get(record)
    return successors ? [...new Set([...successors].flatMap((one) => this.#listNewest(one)))] : [record]
  }
}
