/**
 * The typed values that Recent documents must have. Each has a marker, seven digits that no sample has. It is held until
 * an edit takes it away, its own edit is undone, or its document is removed. The action says which of these can happen,
 * and not the page: a value stays held when a replacement or a version step takes it out of sight.
 */
import { hexEncode } from '#sources'
import type { Random } from './action.ts'
import type { Typing } from './edits.ts'
import type { ExpectedHistory } from './expected-history.ts'
import { decodePane, hasDocument } from './frames.ts'
import type { PageState } from './probe.ts'
import type { Step } from './walk.ts'

export interface TypedValue {
  readonly marker: string
  /** The page once the value was typed. Its document keeps the value, whatever happens to a copy in another one. */
  readonly typedIn: PageState
  readonly history: ExpectedHistory
}

/** What one undo step has done. */
export interface ValueChange {
  readonly added: readonly TypedValue[]
  readonly dropped: readonly TypedValue[]
  /** Those of the dropped that an undo surely stores again. Another page's value may be in another record. */
  readonly restorable: readonly TypedValue[]
}

export const chooseMarker = (random: Random): string => String(7_000_000 + random.below(1_000_000))
const MARKER = /7\d{6}$/

/** These only replace a frame, convert it or move it. */
const HARMLESS_EDITS = new Set([
  ...['chooseValues', 'paste', 'replaceText', 'startAgain'],
  ...['previousVersion', 'nextVersion', 'chooseVersion', 'swap', 'updateText'],
])

/** Those of the values that are in the page's frames, as a string or as an integer. */
export async function listShown(now: PageState, values: readonly TypedValue[]): Promise<TypedValue[]> {
  if (values.length === 0) return []
  const layouts = await Promise.all(now.panes.map((pane) => decodePane(now, pane)))
  const hex = [
    ...now.panes.map(({ drawnHex }) => drawnHex),
    ...layouts.flat().map(({ bytes }) => hexEncode(bytes)),
  ].join()
  const encode = (marker: string) => [Buffer.from(marker).toString('hex'), Number(marker).toString(16).padStart(8, '0')]
  return values.filter(({ marker }) => encode(marker).some((one) => hex.includes(one)))
}

/** Whether an edit must keep the values that are out of sight. A topic's new name gives up its hidden id. */
async function keepsUnseen([name, args]: Step, states: readonly PageState[]): Promise<boolean> {
  if (!['typeValue', 'typeInFields', 'add'].includes(name)) return false
  const { pane, path } = args as Typing
  if (!path.startsWith('body.') || /(Name|Topic|TopicId)$/.test(path)) return false
  const layouts = await Promise.all(states.map(async (one) => one.panes[pane] && decodePane(one, one.panes[pane])))
  return layouts.every((one) => one?.[0] !== undefined)
}

export class TypedValues {
  readonly #all: TypedValue[] = []
  readonly #held = new Set<TypedValue>()

  get held(): TypedValue[] {
    return this.#all.filter((value) => this.#held.has(value))
  }

  /** Follows a step that has led from the history's last state to `now`. */
  async edit(step: Step, history: ExpectedHistory, now: PageState): Promise<ValueChange> {
    const dropped = HARMLESS_EDITS.has(step[0]) ? [] : await this.#listDropped(step, history.last, now)
    const restorable = dropped.filter((value) => this.#held.has(value) && value.history === history)
    const [marker] = MARKER.exec((step[1] as Partial<Typing> | null)?.text ?? '') ?? []
    const typed = marker && hasDocument(now) ? [{ marker, typedIn: now, history }] : []
    const change = { added: await listShown(now, typed), dropped, restorable }
    this.#all.push(...change.added)
    this.redo(change)
    return change
  }

  undo({ added, restorable }: ValueChange): void {
    for (const value of added) this.#held.delete(value)
    for (const value of restorable) this.#held.add(value)
  }

  redo({ added, dropped }: ValueChange): void {
    for (const value of dropped) this.#held.delete(value)
    for (const value of added) this.#held.add(value)
  }

  releaseDocument(document: string | undefined): void {
    for (const value of this.#all) if (value.typedIn.document === document) this.#held.delete(value)
  }

  async #listDropped(step: Step, before: PageState, now: PageState): Promise<TypedValue[]> {
    const own = this.#all.filter(({ typedIn }) => typedIn.document === before.document)
    const endangered = (await keepsUnseen(step, [before, now])) ? await listShown(before, own) : own
    const kept = await listShown(now, endangered)
    return endangered.filter((value) => !kept.includes(value))
  }
}
