/** The clients, brokers, topics and groups of a conversation, for its heading and for completing filters. */
import type { FilterNames, FrameFacts, Inspection } from '../../../codec/index.ts'

type Listener = Parameters<Inspection['model']['brokers']['brokerAt']>[0]

export class Participants {
  #counted: { readonly connections: ReadonlySet<number>; readonly size: number } | undefined
  readonly #clients = new Set<string>()
  readonly #listeners = new Set<Listener>()

  constructor(private readonly inspection: Inspection) {}

  /** Counts the clients and brokers on these connections. Log segments and most pasted text have neither. */
  count(connections: ReadonlySet<number>): { readonly clients: number; readonly brokers: number } {
    const { parties, brokers } = this.inspection.model
    const counted = this.#counted?.connections === connections ? this.#counted.size : 0
    if (counted === 0) for (const set of [this.#clients, this.#listeners]) set.clear()
    this.#counted = { connections, size: connections.size }
    // The set only grows; dropping frames makes a new one.
    for (const index of counted === connections.size ? [] : [...connections].slice(counted)) {
      const { connection, listener } = parties.sessionOf(index)
      if (listener.address === '') continue
      this.#clients.add(connection.clientId ?? '')
      this.#listeners.add(listener)
    }
    return {
      clients: this.#clients.size,
      brokers: new Set([...this.#listeners].map((one) => brokers.brokerAt(one).key)).size,
    }
  }

  names(): FilterNames {
    const { inspection } = this
    const facts = new Set<FrameFacts | undefined>()
    for (let frame = inspection.list.first; frame < inspection.length; frame++) facts.add(inspection.factsOf(frame))
    const collect = (pick: (one: FrameFacts) => string | readonly string[]): string[] =>
      [...new Set([...facts].flatMap((one) => (one ? pick(one) : [])))].sort()
    return {
      client: collect(({ clientId }) => clientId ?? []),
      topic: collect(({ topics }) => topics.map(inspection.notes.topicName)),
      group: collect(({ groups }) => groups),
      broker: [...this.#listeners].map(({ address }) => address),
    }
  }
}
