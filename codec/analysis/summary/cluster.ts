/** Who takes part in a conversation: the state of each connection, the listeners, and the brokers behind them. */
import { endpointsOf, hostOf, portOf } from '../../net/byte-stream.ts'
import { API, ERROR } from '../../catalog/api-keys.ts'
import type { SeenFrame } from '../findings/rule.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import type { ConversationNotes } from '../notes.ts'
import { remember } from '../../conversation/remember.ts'

/** An address that clients connect to. */
export interface Listener {
  readonly address: string
  /** The same, normalised. */
  readonly normal: string
  /** As far as successful traffic shows it. */
  security?: 'plaintext' | 'sasl'
  /** Whether it has responded with TLS. `security` is then that of the decrypted traffic. */
  hasTls?: boolean
  /** Whether it has responded without TLS. */
  hasPlaintext?: boolean
  /** From its ApiVersions response. */
  versions?: readonly { readonly apiKey: number; readonly minVersion: number; readonly maxVersion: number }[]
  clusterId?: string
  /** The node id that its own responses show. */
  node?: number
  /** The time of its latest response. */
  lastResponse?: number
}

export interface Software {
  readonly name: string
  readonly version: string
}

/** An address in a Metadata or FindCoordinator response. */
export interface Advertised {
  readonly node: number
  readonly address: string
}

/** A connection. Frames are -1 until there is one. */
export class Session {
  software: Software | undefined
  first = -1
  last = -1
  /** The oldest request without a response, apart from acks=0. */
  pending = -1
  lastRequest = -1
  /** The newest Produce request with acks=0, unless a later request was answered. */
  unconfirmed = -1
  /** Whether it has a SASL handshake, and a response to anything but that and ApiVersions. */
  hasSasl = false
  hasWorked = false
  /** Whether a finding already says why the broker closes it. */
  isExplained = false
  /** The response to its latest long poll. */
  lastPoll = -1

  constructor(
    readonly connection: Connection,
    readonly listener: Listener,
  ) {}

  get host(): string {
    return hostOf(endpointsOf(this.connection).client)
  }

  /** How findings name the client. */
  get client(): string {
    const { clientId = '' } = this.connection
    return clientId || this.host || 'A client'
  }

  get broker(): string {
    return this.listener.address || 'the broker'
  }
}

export interface Broker {
  readonly id: number | null
  /** Equal for the listeners of one broker. */
  readonly key: string
}

export const HANDSHAKE_APIS: readonly number[] = [API.ApiVersions, API.SaslHandshake, API.SaslAuthenticate]

/** One spelling for an address. */
export const normaliseAddress = (address: string): string =>
  address.replace(/[[\]]/g, '').replace(/^(?:localhost|::1|0:0:0:0:0:0:0:1):(?=\d+$)/i, '127.0.0.1:')

/** A capture has IP addresses, so a host name could be any of them. */
export function mayBeAt(advertised: string, address: string): boolean {
  const normal = normaliseAddress(advertised)
  const isName = !/^[\d.]+$|:/.test(hostOf(normal))
  return normal === normaliseAddress(address) || (isName && portOf(advertised) === portOf(address))
}

export const advertisedIn = ({ brokers }: FrameFacts): Advertised[] =>
  brokers.map((text) => ({ node: parseInt(text, 10), address: text.slice(text.indexOf(' at ') + 4) }))

export class Cluster {
  readonly listeners = new Map<string, Listener>()
  /** The software that each client id has named first. */
  readonly software = new Map<string, Software>()
  readonly #sessions: Session[] = []
  /** By normalised address. */
  readonly #advertised = new Map<string, { readonly node: number; readonly by: Listener }>()
  readonly #lastMetadata = new Map<Listener, FrameFacts>()
  readonly #softwareByHash = new Map<number, Software | undefined>()
  #firstClusterId: string | undefined

  constructor(
    private readonly list: FrameList,
    private readonly notes: ConversationNotes,
  ) {}

  sessionOf(index: number): Session {
    const connection = this.list.connections[index]!
    const known = this.#sessions[index]
    if (known?.connection === connection) return known
    const address = endpointsOf(connection).broker
    const listener = this.listeners.get(address) ?? { address, normal: normaliseAddress(address) }
    this.listeners.set(address, listener)
    return (this.#sessions[index] = new Session(connection, listener))
  }

  takeRequest(frame: SeenFrame): void {
    const { session, index, apiKey, facts } = frame
    if (facts.isOneWay) session.unconfirmed = index
    else {
      session.lastRequest = index
      if (session.pending < 0) session.pending = index
    }
    if (apiKey === API.SaslHandshake || apiKey === API.SaslAuthenticate) session.hasSasl = true
    if (apiKey === API.ApiVersions) this.#takeSoftware(frame)
  }

  takeResponse(frame: SeenFrame): void {
    const { session, request, apiKey, facts } = frame
    const { listener } = session
    listener.lastResponse = frame.time
    if (session.connection.tls) listener.hasTls = true
    else listener.hasPlaintext = true
    // Pipelined requests are found when they are needed: see `oldestPending`.
    session.pending = request < session.lastRequest ? request + 1 : -1
    if (request > session.unconfirmed) session.unconfirmed = -1
    if (facts.errors[0]?.code === ERROR.ILLEGAL_SASL_STATE) return
    if (apiKey === API.SaslHandshake) listener.security = 'sasl'
    if (apiKey === API.ApiVersions && facts.errors.length === 0)
      listener.versions ??= bodyOf<{ apiKeys: Listener['versions'] }>(frame).apiKeys
    if (!session.hasWorked && !HANDSHAKE_APIS.includes(apiKey)) {
      session.hasWorked = true
      if (!session.hasSasl && this.list.apiKey(session.first) === API.ApiVersions) listener.security ??= 'plaintext'
    }
    if (facts.brokers.length > 0 && this.#lastMetadata.get(listener) !== facts) this.#takeBrokers(frame)
    // Only a partition's leader accepts records.
    const { asked } = this.notes.details
    if (apiKey === API.Produce && facts.errors.length === 0 && asked.length > 0)
      listener.node ??= this.notes.leaderOf(asked[0]!, asked[1]!)?.node
  }

  /** The request that the broker was working on, or -1. */
  oldestPending({ pending, lastRequest, connection }: Session): number {
    const { list } = this
    for (let frame = Math.max(pending, list.first); pending >= 0 && frame <= lastRequest; frame++)
      if (list.connection(frame) === connection.index && !list.isResponse(frame)) return frame
    return -1
  }

  /** The node id at a listener, if the traffic shows it. */
  nodeAt({ normal, node }: Listener): number | undefined {
    return this.#advertised.get(normal)?.node ?? node
  }

  /** A listener that never names itself belongs to the only known broker on its host. */
  brokerAt(listener: Listener): Broker {
    const own = this.#identify(listener)
    if (own) return own
    const host = hostOf(listener.normal)
    const neighbours = [
      ...this.listeners.values(),
      ...[...this.#advertised.keys()].map((address) => ({ address, normal: address })),
    ]
      .filter(({ normal }) => hostOf(normal) === host)
      .flatMap((other) => this.#identify(other) ?? [])
    const [first] = neighbours
    return first && neighbours.every(({ key }) => key === first.key) ? first : { id: null, key: listener.address }
  }

  #identify(listener: Listener): Broker | undefined {
    const id = this.nodeAt(listener)
    const { clusterId = this.#firstClusterId } = this.#advertised.get(listener.normal)?.by ?? listener
    return id === undefined ? undefined : { id, key: `${clusterId ?? ''} ${String(id)}` }
  }

  #takeBrokers({ session: { listener }, facts, apiKey }: SeenFrame): void {
    const all = advertisedIn(facts)
    for (const { node, address } of all) remember(this.#advertised, normaliseAddress(address), { node, by: listener })
    if (apiKey !== API.Metadata) return
    this.#lastMetadata.set(listener, facts)
    listener.clusterId = this.notes.details.clusterId ?? listener.clusterId
    this.#firstClusterId ??= listener.clusterId
    const candidates = all.length === 1 ? all : all.filter(({ address }) => mayBeAt(address, listener.address))
    if (candidates.length === 1) listener.node = candidates[0]!.node
  }

  #takeSoftware(frame: SeenFrame): void {
    const { bodyHash } = this.notes.details
    if (!this.#softwareByHash.has(bodyHash)) {
      const body = bodyOf<Record<'clientSoftwareName' | 'clientSoftwareVersion', string>>(frame)
      const { clientSoftwareName: name = '', clientSoftwareVersion: version = '' } = body
      remember(this.#softwareByHash, bodyHash, name === '' ? undefined : { name, version })
    }
    const software = (frame.session.software ??= this.#softwareByHash.get(bodyHash))
    const { clientId = '' } = frame.facts
    if (software && !this.software.has(clientId)) remember(this.software, clientId, software)
  }
}
