/** The clients, brokers, topics and groups of a conversation, for its heading and for completing filters. */
import { type FilterNames, type FrameFacts, type Inspection, isFirst, labelSoftware } from '../../../codec/index.ts'

type Listener = Parameters<Inspection['model']['brokers']['brokerAt']>[0]
type Software = Parameters<typeof labelSoftware>[0]

export class Participants {
  #counted: { readonly connections: ReadonlySet<number>; readonly size: number } | undefined
  /** By client id: the software that its connections name. */
  readonly #clients = new Map<string, Set<Software>>()
  /** The connections with exchanges that have no client id. A later request can still name it. */
  readonly #unnamed = new Set<number>()
  #nextFrame = 0
  readonly #listeners = new Set<Listener>()

  constructor(private readonly inspection: Inspection) {}

  /** Counts the clients and brokers on these connections. Log segments and most pasted text have neither. */
  count(connections: ReadonlySet<number>): { readonly clients: number; readonly brokers: number } {
    const { parties, brokers } = this.inspection.model
    const counted = this.#counted?.connections === connections ? this.#counted.size : 0
    if (counted === 0) {
      for (const set of [this.#clients, this.#unnamed, this.#listeners]) set.clear()
      this.#nextFrame = this.inspection.list.first
    }
    this.#counted = { connections, size: connections.size }
    // The set only grows; dropping frames makes a new one.
    for (const index of counted === connections.size ? [] : [...connections].slice(counted)) {
      const { listener } = parties.sessionOf(index)
      if (listener.address !== '') this.#listeners.add(listener)
    }
    return {
      clients: this.#listeners.size === 0 ? 0 : this.#countClients(),
      brokers: new Set([...this.#listeners].map((one) => brokers.brokerAt(one).key)).size,
    }
  }

  /** As the overview's table does: one client for each id and software that has an exchange. */
  #countClients(): number {
    const { inspection } = this
    const { list, model } = inspection
    const addClient = (id: string, connection: number): void => {
      const named = this.#clients.get(id) ?? new Set()
      this.#clients.set(id, named.add(model.parties.sessionOf(connection).software))
    }
    for (let frame = Math.max(this.#nextFrame, list.first); frame < inspection.length; frame++) {
      const isKafka = list.kind(frame) === 'message' || list.kind(frame) === 'sasl-token'
      if (!isKafka || !isFirst(list, frame)) continue
      const id = inspection.factsOf(frame)?.clientId
      if (id === undefined) this.#unnamed.add(list.connection(frame))
      else addClient(id, list.connection(frame))
    }
    this.#nextFrame = inspection.length
    const labels = new Set<string>()
    const addLabel = (id: string, own: Software): void =>
      void labels.add(JSON.stringify([id, labelSoftware(own ?? model.parties.software.get(id))]))
    for (const [id, named] of this.#clients) for (const own of named) addLabel(id, own)
    for (const index of this.#unnamed) {
      const { connection, software } = model.parties.sessionOf(index)
      addLabel(connection.clientId ?? '', software)
    }
    return labels.size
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
