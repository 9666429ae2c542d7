/** Which cluster a connection goes to. Topic names and producer ids mean something only within their cluster. */
import { setBounded } from '../../conversation/bounded-collections.ts'
import { type Connection, endpointsOf, normaliseAddress } from '../../net/byte-stream.ts'

/** The key of the cluster that a conversation names first. A broker without a cluster id belongs to it. */
export const FIRST_CLUSTER = ''

export class Clusters {
  #first: string | undefined
  #hasSeveral = false
  /** Cluster ids, by the index of a connection and by a normalised address. */
  readonly #byConnection = new Map<number, string>()
  readonly #byAddress = new Map<string, string>()
  /** The same for the addresses that Metadata lists. Two clusters can both list `localhost:9092`, so they count less. */
  readonly #advertised = new Map<string, string>()

  /** Call it for a Metadata response that has a cluster id. */
  learn(connection: Connection, id: string, addresses: readonly string[]): void {
    if (id === '') return
    this.#first ??= id
    this.#hasSeveral ||= id !== this.#first
    setBounded(this.#byConnection, connection.index, id)
    setBounded(this.#byAddress, addressOf(connection), id)
    for (const address of addresses) setBounded(this.#advertised, normaliseAddress(address), id)
  }

  /** The key of a connection's cluster. */
  of(connection: Connection | undefined): string {
    if (!this.#hasSeveral || !connection) return FIRST_CLUSTER
    const own = this.#byConnection.get(connection.index)
    if (own !== undefined) return this.keyOf(own)
    const address = addressOf(connection)
    return this.keyOf(this.#byAddress.get(address) ?? this.#advertised.get(address) ?? FIRST_CLUSTER)
  }

  keyOf(id: string): string {
    return id === (this.#first ?? id) ? FIRST_CLUSTER : id
  }

  /** The cluster id for a key; undefined unless the conversation has several clusters. */
  idOf(key: string): string | undefined {
    return !this.#hasSeveral ? undefined : key === FIRST_CLUSTER ? this.#first : key
  }
}

const addressOf = (connection: Connection): string => normaliseAddress(endpointsOf(connection).broker)
