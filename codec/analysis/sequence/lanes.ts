/** Puts connections on lanes: clients on the left, brokers on the right. A broker that acts as a client stays on its own lane. */
import { groupBy, compareNames } from '../../bytes/lists.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { API } from '../../catalog/api-keys.ts'
import type { ConversationAnalysis } from '../analysis.ts'
import type { BrokerIdentity } from '../model/brokers.ts'
import type { Client, Listener, Session } from '../model/parties.ts'
import type { Lane } from './diagram.ts'
import type { Instance } from '../changes/memberships.ts'

/** With more clients, those of a section share a lane. */
const MAX_SEPARATE_CLIENTS = 8
/** Further clients share the last lane. */
const MAX_CLIENT_LANES = 40
const MAX_DETAILS = 5

export interface LaneOptions {
  /** The ids of lanes whose exchanges are left out. */
  readonly hidden?: readonly string[]
  /** Sections whose clients keep their own lanes. */
  readonly expanded?: readonly string[]
}

interface Party {
  readonly id: string
  name: string
  readonly kind: Lane['kind']
  readonly section: string
  /** Distinguishes it from another party with the same name. */
  readonly host: string
  readonly details: Set<string>
  /** Its sort order within its section. */
  readonly order: number
  lane: number
  isShared: boolean
}

const PRODUCERS = 'producers'
const CLIENTS = 'clients'
const OTHERS = 'other clients'
export const PROXIES = 'proxies'
const BROKERS = 'brokers'

const rankOf = (section: string): number => ({ [PRODUCERS]: 0, [OTHERS]: 2, [PROXIES]: 3, [BROKERS]: 4 })[section] ?? 1

export class Lanes {
  /** All lanes, including hidden ones. */
  readonly all: Lane[] = []
  readonly shown: Lane[] = []
  readonly #parties = new Map<string, Party>()
  /** By connection. */
  readonly #clients: (Party | undefined)[] = []
  readonly #brokers: (Party | undefined)[] = []
  readonly #links = new Map<string, number>()
  readonly #brokerAt = new Map<Listener, BrokerIdentity>()
  readonly #instances = new Map<Client, Instance[][]>()
  readonly #onlyClientAt = new Map<string, Client | undefined>()

  /** `unnamed` are the first frames of exchanges whose connection has no client id, as in a paste. */
  constructor(
    private readonly analysis: ConversationAnalysis,
    connections: Iterable<number>,
    unnamed: Iterable<number>,
    options: LaneOptions = {},
  ) {
    const { model } = analysis.notes
    const sessions = [...connections].map((index) => model.parties.sessionOf(index))
    for (const listener of model.parties.listeners.values())
      this.#brokerAt.set(listener, model.brokers.brokerAt(listener))
    for (const client of model.parties.clients.values())
      if (client.connections > 0)
        this.#onlyClientAt.set(client.host, this.#onlyClientAt.has(client.host) ? undefined : client)
    for (const session of sessions) {
      const { connection, listener } = session
      this.#brokers[connection.index] =
        this.#proxy(listener) ?? this.#broker(this.#brokerAt.get(listener)!, listener.address)
      this.#clients[connection.index] = this.#proxy(model.proxies.behind(session)) ?? this.#clientOn(session)
    }
    const retained = new Set<number>()
    const split = new Set<number>()
    for (const first of unnamed) {
      const connection = analysis.list.connection(first)
      const [key, name] = [this.#keyOf(first), analysis.factsOf(first)?.clientId]
      if (name === undefined) retained.add(connection)
      if (name === undefined || this.#links.has(key)) continue
      const link = analysis.list.connections.length + this.#links.size
      this.#links.set(key, link)
      this.#brokers[link] = this.#brokers[connection]
      this.#clients[link] = this.#party(
        { id: `client ${name}`, name, kind: 'client', section: CLIENTS, host: '', order: 0 },
        '',
      )
      split.add(connection)
    }
    for (const connection of split) if (!retained.has(connection)) this.#parties.delete(this.#clients[connection]!.id)
    this.#arrange(options)
  }

  /**
   * The number that the other methods expect: the frame's connection, or a substitute if several clients can share that
   * connection.
   */
  linkOf(frame: number): number {
    const { list } = this.analysis
    if (this.#links.size === 0) return list.connection(frame)
    const request = list.isResponse(frame) && list.partner(frame) >= 0 ? list.partner(frame) : frame
    return this.#links.get(this.#keyOf(request)) ?? list.connection(frame)
  }

  #keyOf(request: number): string {
    return `${this.analysis.list.connection(request)} ${this.analysis.factsOf(request)?.clientId ?? ''}`
  }

  /** The index in `shown`; -1 if the lane is hidden. */
  clientOf(connection: number): number {
    return this.#clients[connection]?.lane ?? -1
  }
  brokerOf(connection: number): number {
    return this.#brokers[connection]?.lane ?? -1
  }

  /** An id that is equal for all connections of one client. */
  partyOf(connection: number): string | undefined {
    return this.#clients[connection]?.id
  }

  /** The name of a connection's client, if its lane has another name. */
  sharedName(connection: number): string | undefined {
    const party = this.#clients[connection]
    return party?.isShared === true ? party.name : undefined
  }

  isFromBroker(connection: number): boolean {
    return this.#clients[connection]?.section === BROKERS
  }

  #proxy(listener: Listener | undefined): Party | undefined {
    const target = listener && this.analysis.notes.model.proxies.targets.get(listener)
    if (!target) return undefined
    const [own, other] = [this.#brokerAt.get(listener)!, this.#brokerAt.get(target)!]
    if (own.id !== null && other.id !== null && own.key !== other.key) return undefined
    const { address } = listener
    return this.#party(
      { id: `proxy ${address}`, name: 'Proxy', kind: 'broker', section: PROXIES, host: address, order: 0 },
      `${address}, probably a proxy: its requests appear again at ${target.address}`,
    )
  }

  #broker({ id, key }: BrokerIdentity, address: string): Party {
    const { states, brokers } = this.analysis.notes.model
    const isOnlyController = id !== null && brokers.isOnlyController(id, states?.quorum.voters.has(id))
    const name = id === null ? address || 'Broker' : `${isOnlyController ? 'Controller' : 'Broker'} ${id}`
    return this.#party(
      { id: `broker ${key}`, name, kind: 'broker', section: BROKERS, host: address, order: id ?? Infinity },
      address,
    )
  }

  #clientOn(session: Session): Party {
    // A connection that failed has no client id.
    const client = (session.first < 0 && this.#onlyClientAt.get(session.host)) || session.party
    const { node = -1, host, group } = client
    const isProducer = client.produced > 0 || client.lastSuccess[API.InitProducerId] !== undefined
    if (node >= 0) {
      const brokers = [this.#brokerAt.get(session.listener)!, ...this.#brokerAt.values()]
      return this.#broker(brokers.find(({ id }) => id === node) ?? { id: node, key: String(node) }, '')
    }
    const lanes = this.#instances.get(client) ?? this.analysis.changes.memberships.lanesOf(client)
    this.#instances.set(client, lanes)
    const instance = lanes.length > 1 ? this.analysis.changes.memberships.instanceOn(session) : undefined
    const suffix = instance ? ` #${lanes.findIndex((lane) => lane.includes(instance)) + 1}` : ''
    const own = instance?.group ?? group
    const section = own === undefined ? (isProducer ? PRODUCERS : OTHERS) : `group ${visibleText(own)}`
    const name = (client.id || host || 'Client') + suffix
    return this.#party(
      { id: `client ${host} ${name}`, name, kind: 'client', section, host, order: 0 },
      instance?.memberId ?? host,
    )
  }

  #party(fields: Omit<Party, 'details' | 'lane' | 'isShared'>, detail: string): Party {
    const id = visibleText(fields.id)
    let party = this.#parties.get(id)
    if (!party) {
      party = { ...fields, id, name: visibleText(fields.name), details: new Set(), lane: -1, isShared: false }
      this.#parties.set(id, party)
    }
    if (detail !== '') party.details.add(visibleText(detail))
    return party
  }

  #arrange({ hidden = [], expanded = [] }: LaneOptions): void {
    const parties = [...this.#parties.values()].sort(
      (a, b) =>
        rankOf(a.section) - rankOf(b.section) ||
        compareNames(a.section, b.section) ||
        a.order - b.order ||
        compareNames(a.name, b.name),
    )
    for (const namesakes of groupBy(parties, ({ name }) => name))
      if (namesakes.length > 1) for (const party of namesakes) party.name += ` (${visibleText(party.host)})`
    const clients = parties.filter(({ kind }) => kind === 'client')
    const brokers = parties.filter(({ kind }) => kind === 'broker')
    for (const members of [...shareLanes(clients, expanded), ...brokers.map((broker) => [broker])]) {
      const lane = laneOf(members)
      this.all.push(lane)
      const index = hidden.includes(lane.id) ? -1 : this.shown.push(lane) - 1
      for (const party of members) Object.assign(party, { lane: index, isShared: members.length > 1 })
    }
  }
}

/** Groups share first, then other clients, and producers last. */
function shareLanes(clients: readonly Party[], expanded: readonly string[]): Party[][] {
  const sections = groupBy(clients, ({ section }) => section)
  const shared = new Set<Party[]>()
  let count = clients.length
  for (const rank of [1, 2, 0]) {
    if (count <= MAX_SEPARATE_CLIENTS) break
    for (const section of sections.filter(([first]) => rankOf(first!.section) === rank)) {
      // Opening one section must not close another.
      count -= section.length - 1
      if (!expanded.includes(section[0]!.section)) shared.add(section)
    }
  }
  const lanes = sections.flatMap((section) => (shared.has(section) ? [section] : section.map((party) => [party])))
  return lanes.length > MAX_CLIENT_LANES
    ? [...lanes.slice(0, MAX_CLIENT_LANES - 1), lanes.slice(MAX_CLIENT_LANES - 1).flat()]
    : lanes
}

function laneOf(members: readonly Party[]): Lane {
  const [{ id, name, kind, section, details }] = members as [Party]
  const listed = (names: readonly string[]): string =>
    names.slice(0, MAX_DETAILS).join(', ') +
    (names.length > MAX_DETAILS ? ` and ${names.length - MAX_DETAILS} more` : '')
  if (members.length === 1)
    return { id, name, kind, section, detail: listed([...details].filter((one) => one !== name)), parties: 1 }
  const own = members.every((party) => party.section === section) ? section : 'more'
  const detail = listed(members.map((party) => party.name))
  return {
    id: `section ${own}`,
    name: `${members.length} clients`,
    kind,
    section: own,
    detail,
    parties: members.length,
  }
}
