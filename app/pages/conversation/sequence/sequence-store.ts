/** The choices of a conversation's Sequence tab, and the steps through its rows. They outlive a visit to another tab. */
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { DEFAULT_FOLDS, type SequenceRow } from '../../../../codec/index.ts'
import { type Conversation, useConversation } from '../../../features/conversation/conversation-store.ts'
import { warn } from '../../../ui/messages.ts'
import type { SequenceState, SequenceSettings } from '../../../workers/conversation/sequence-run.ts'
import { Stopped } from '../../../workers/worker-client.ts'

interface Choices extends Omit<SequenceSettings, 'follow'> {
  /** A row that has to come into view; a new object each time. */
  readonly wanted: { readonly row: number; readonly around?: number } | null
  /** The other end of a range that begins at the selected step, in one layout. */
  readonly rangeEnd: { readonly row: number; readonly revision: number } | null
}

const DEFAULTS: Choices = { folds: DEFAULT_FOLDS, hidden: [], expanded: [], wanted: null, rangeEnd: null }
/** How many rows beyond the selected one stay in view while stepping. */
const LOOKAHEAD_ROWS = 3

type Call = Parameters<Conversation['callSequence']>[0]

export class SequenceControl {
  readonly store = createStore<Choices>()(() => DEFAULTS)
  /** The first row in view. */
  #firstVisible = 0
  #queue = Promise.resolve()

  constructor(private readonly conversation: Conversation) {
    conversation.store.subscribe(({ state }, before) => {
      if (state === null && before.state !== null) this.store.setState(DEFAULTS)
    })
  }

  setFirstVisible(row: number): void {
    this.#firstVisible = row
  }

  readonly send = (call: Call): void => void this.conversation.callSequence(call).catch(report)

  readonly select = (row: number): void =>
    this.#go(() => this.conversation.callSequence(async (run) => run.select(row)))

  readonly move = (by: number): void =>
    this.#go(() => this.conversation.callSequence(async (run) => run.move(by, this.#firstVisible)), LOOKAHEAD_ROWS)

  /** Shows the exchange that was selected elsewhere. */
  reveal(frame: number): void {
    this.#enqueue(async () => {
      const row = await this.conversation.callSequence(async (run) => run.reveal(frame))
      if (row) this.store.setState({ wanted: { row: row.index } })
    })
  }

  readonly toggle = (row: SequenceRow): void => {
    const { range } = row
    if (range)
      this.#enqueue(() =>
        this.conversation.callSequence((run) => run.toggle(range, row.kind !== 'fold' || !row.isOpen)),
      )
  }

  /** Adds an item to one of the choices, or removes it. */
  switch<Key extends 'folds' | 'hidden' | 'expanded'>(key: Key, item: Choices[Key][number]): void {
    const items: readonly string[] = this.store.getState()[key]
    this.store.setState({ [key]: items.includes(item) ? items.filter((one) => one !== item) : [...items, item] })
  }

  #go(find: () => Promise<SequenceRow | undefined>, around = 0): void {
    this.#enqueue(async () => {
      const row = await find()
      if (!row) return
      this.store.setState({ wanted: { row: row.index, around }, rangeEnd: null })
      if (row.kind === 'fold' || row.exchange < 0) return
      const frame = row.kind === 'response' ? row.response!.frame : row.exchange
      this.conversation.store.setState({ step: { exchange: row.exchange, frame: Math.max(frame, row.exchange) } })
      void this.conversation.select(row.exchange)
    })
  }

  /** Queues work: keystrokes can come faster than results, and each continues from the one before. */
  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch(report)
  }
}

function report(error: unknown): void {
  if (!(error instanceof Stopped))
    warn(`The sequence cannot be drawn: ${error instanceof Error ? error.message : String(error)}`)
}

const controls = new WeakMap<Conversation, SequenceControl>()

/** The control for the conversation around the calling component. */
export function useSequenceControl(): SequenceControl {
  const conversation = useConversation()
  if (!controls.has(conversation)) controls.set(conversation, new SequenceControl(conversation))
  return controls.get(conversation)!
}

export const useSequenceChoice = <T>(pick: (choices: Choices) => T): T => useStore(useSequenceControl().store, pick)

/** The first and last row of the range that Shift and a click have selected. */
export function useStepRange({ step, revision }: SequenceState): readonly [number, number] | undefined {
  const end = useSequenceChoice((choices) => choices.rangeEnd)
  if (!step || end?.revision !== revision) return undefined
  return [Math.min(step.index, end.row), Math.max(step.index, end.row)]
}
