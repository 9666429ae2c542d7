/** Follows the connections that a log names, through all its sections. Times are in microseconds. */
import type { LoggedNode, NodeEvent } from '../../input/model/logged-context.ts'
import type { ConnectionEnd, InputConnection } from '../../input/model/parsed-input.ts'

/** The Java client numbers its connection to a coordinator down from here, or puts `+` before the broker's id. */
const MAX_NODE_ID = 0x7fffffff
/** TCP repeats a SYN after this time, so an attempt that fails sooner was rejected. */
const MAX_REFUSAL_MICROS = 1e6
/**
 * The shortest default of a Java client's `connections.max.idle.ms`. Most releases log the same line when they close
 * an idle connection as when the broker closes one.
 */
const MIN_IDLE_CLOSE_MICROS = 300e6

interface OpenConnection {
  readonly connection: InputConnection
  isEstablished: boolean
  lastUsed: number
}

const keyOf = ({ client, id }: LoggedNode): string => `${client} ${id}`

const brokerKeyOf = ({ client, id }: LoggedNode): string =>
  `${client} ${Number(id) > MAX_NODE_ID / 2 ? MAX_NODE_ID - Number(id) : Number(id)}`

export class LoggedConnections {
  readonly #named = new Map<string, InputConnection>()
  readonly #open = new Map<string, OpenConnection>()
  readonly #addresses = new Map<string, string>()
  #count = 0

  /** A broker's names are `BROKER:PORT-CLIENT:PORT-INDEX`. */
  byName(name: string, time: number | undefined): InputConnection {
    let connection = this.#named.get(name)
    if (!connection) {
      const [, broker, client] = /^([^-]+:\d+)-([^-]+:\d+)-\d/.exec(name) ?? []
      connection = { id: this.#count++, client, broker, ...(time !== undefined && { time }) }
      this.#named.set(name, connection)
    }
    return connection
  }

  /** The connection on which a client sends or receives a message. */
  byNode(node: LoggedNode, time: number | undefined): InputConnection {
    const open = this.#open.get(keyOf(node)) ?? this.#connect(node, time)
    open.isEstablished = true
    open.lastUsed = time ?? 0
    return open.connection
  }

  /** A log that begins late names an address only after the first messages that went there. */
  lookAhead(events: readonly NodeEvent[]): void {
    for (const { node, address } of events)
      if (address !== undefined && !this.#addresses.has(brokerKeyOf(node)))
        this.#addresses.set(brokerKeyOf(node), address)
  }

  /** Returns the end of a connection, if the line shows one. */
  take({ kind, node, address }: NodeEvent, time: number | undefined): ConnectionEnd | undefined {
    if (address !== undefined) this.#addresses.set(brokerKeyOf(node), address)
    if (kind === 'attempt') this.#connect(node, time)
    if (kind === 'connected') this.byNode(node, time)
    if (kind === 'address' || kind === 'attempt' || kind === 'connected') return undefined
    const open = this.#open.get(keyOf(node))
    // The next line says that the attempt failed.
    const isAttempt = kind === 'disconnected' && open?.isEstablished === false
    if (!open || isAttempt) return undefined
    this.#open.delete(keyOf(node))
    return endOf(open, kind, time)
  }

  #connect(node: LoggedNode, time: number | undefined): OpenConnection {
    const broker = this.#addresses.get(brokerKeyOf(node))
    const connection = { id: this.#count++, broker, ...(time !== undefined && { time }) }
    const open = { connection, isEstablished: false, lastUsed: time ?? 0 }
    this.#open.set(keyOf(node), open)
    return open
  }
}

function endOf(
  { connection, isEstablished, lastUsed }: OpenConnection,
  kind: 'failed' | 'disconnected' | 'closed',
  time: number | undefined,
): ConnectionEnd | undefined {
  const idle = (time ?? 0) - lastUsed
  if (kind === 'failed') {
    // Without times, nothing tells a refusal from a timeout.
    if (isEstablished || time === undefined) return undefined
    return { connection, failure: idle < MAX_REFUSAL_MICROS ? 'refused' : 'unanswered', time }
  }
  if (!isEstablished || (kind === 'disconnected' && idle >= MIN_IDLE_CLOSE_MICROS)) return undefined
  return { connection, by: kind === 'closed' ? 'client' : 'broker', time: time ?? 0 }
}
