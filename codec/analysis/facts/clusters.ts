/** Which cluster a connection goes to. The names of topics and groups, and producer ids, mean something only within it. */
import { setBounded } from '../../conversation/bounded-collections.ts'
import { type Connection, endpointsOf, hostOf, normaliseAddress } from '../../net/byte-stream.ts'

/** The key of the cluster that a conversation names first. A broker without a cluster id belongs to it. */
export const FIRST_CLUSTER = ''

export class Clusters {
  /** The connection of the frame that the model is reading, and the key of its cluster if that is known. */
  connection: Connection | undefined
  current: string | undefined
  #first: string | undefined
  #hasSeveral = false
  /** Keys, by the index of a connection and by a normalised address. */
  readonly #byConnection = new Map<number, string>()
  readonly #byAddress = new Map<string, string>()
  /** The same for the addresses that Metadata lists. Two clusters can both list `localhost:9092`, so they count less. */
  readonly #advertised = new Map<string, string>()
  /** For brokers that are listed by host name, which a capture lacks. Undefined for a client of several clusters. */
  readonly #byClient = new Map<string, string | undefined>()
  /** The results of `find` since Metadata last had news. */
  readonly #found = new Map<number, string | undefined>()

  /** Call it for a Metadata response. Before v2, that has no cluster id. */
  learn(connection: Connection, id: string | undefined, addresses: readonly string[]): void {
    if (!id) return this.#learnWithoutId(connection)
    this.#first ??= id
    this.#hasSeveral ||= id !== this.#first
    const key = this.keyOf(id)
    const newAddresses = addresses.map(normaliseAddress).filter((address) => this.#advertised.get(address) !== key)
    if (newAddresses.length === 0 && this.#byConnection.get(connection.index) === key) return
    this.#found.clear()
    setBounded(this.#byConnection, connection.index, key)
    setBounded(this.#byAddress, addressOf(connection), key)
    for (const address of newAddresses) setBounded(this.#advertised, address, key)
    const client = clientOf(connection)
    const hasOthers = this.#byClient.has(client) && this.#byClient.get(client) !== key
    setBounded(this.#byClient, client, hasOthers ? undefined : key)
  }

  #learnWithoutId(connection: Connection): void {
    if (this.find(connection) !== undefined) return
    this.#found.clear()
    setBounded(this.#advertised, addressOf(connection), FIRST_CLUSTER)
  }

  enter(connection: Connection): void {
    this.connection = connection
    this.current = this.find(connection)
  }

  /** The key of a connection's cluster; undefined if nothing shows it. */
  find(connection: Connection | undefined): string | undefined {
    if (!connection) return undefined
    const { index } = connection
    let key = this.#found.get(index) ?? this.#byConnection.get(index)
    if (key !== undefined || this.#found.has(index)) return key
    const address = addressOf(connection)
    key = this.#byAddress.get(address) ?? this.#advertised.get(address) ?? this.#byClient.get(clientOf(connection))
    setBounded(this.#found, index, key)
    return key
  }

  /** The same, with the first cluster for an unknown one. */
  of(connection: Connection | undefined): string {
    return (this.#hasSeveral ? this.find(connection) : undefined) ?? FIRST_CLUSTER
  }

  keyOf(id: string): string {
    return id === (this.#first ?? id) ? FIRST_CLUSTER : id
  }

  /** The cluster id for a key; undefined unless the conversation has several clusters. */
  idOf(key = FIRST_CLUSTER): string | undefined {
    return !this.#hasSeveral ? undefined : key === FIRST_CLUSTER ? this.#first : key
  }
}

const addressOf = (connection: Connection): string => normaliseAddress(endpointsOf(connection).broker)

const clientOf = (connection: Connection): string =>
  `${hostOf(endpointsOf(connection).client)} ${connection.clientId ?? ''}`

interface Entry<Value> {
  value: Value
  /** Undefined while no frame of a known cluster has used it. Until then, its first connection stands for that. */
  cluster: string | undefined
  readonly connection: Connection | undefined
}

/** A key gets a second value only when two clusters are known to use it. In mid-stream, Metadata can come late. */
export class ClusterMap<Key, Value> {
  readonly #entries = new Map<Key, Entry<Value>[]>()

  /** Unless `isBounded`, it never evicts a key. */
  constructor(
    private readonly clusters: Clusters,
    private readonly isBounded = true,
  ) {}

  /** Without a cluster, the value in that of the current frame, or else in any. */
  get(key: Key, cluster?: string): Value | undefined {
    const entry = this.#find(key, cluster ?? this.clusters.current)
    return (entry ?? (cluster === undefined ? this.#find(key, undefined) : undefined))?.value
  }

  /** The value for the current frame, which is created if its cluster has none. */
  use(key: Key, create: (key: Key) => Value): Value {
    return this.#use(key, create).value
  }

  set(key: Key, value: Value): void {
    this.#use(key, () => value).value = value
  }

  has(key: Key): boolean {
    return this.#entries.has(key)
  }

  keys(): Iterable<Key> {
    return this.#entries.keys()
  }

  values(): Value[] {
    return [...this.#entries.values()].flatMap((entries) => entries.map(({ value }) => value))
  }

  /** The key of the cluster of one of a key's values; undefined if that is unknown. */
  clusterOf(key: Key, value: Value): string | undefined {
    const entry = this.#entries.get(key)?.find((one) => one.value === value)
    return entry && this.#clusterOf(entry)
  }

  #use(key: Key, create: (key: Key) => Value): Entry<Value> {
    const { current: cluster, connection } = this.clusters
    let entry = this.#find(key, cluster)
    if (entry) {
      entry.cluster ??= cluster
      return entry
    }
    entry = { value: create(key), cluster, connection }
    const entries = [...(this.#entries.get(key) ?? []), entry]
    if (this.isBounded) setBounded(this.#entries, key, entries)
    else this.#entries.set(key, entries)
    return entry
  }

  #find(key: Key, cluster: string | undefined): Entry<Value> | undefined {
    const entries = this.#entries.get(key)
    if (!entries || entries[0]!.cluster === cluster) return entries?.[0]
    return (
      entries.find((one) => this.#clusterOf(one) === (cluster ?? FIRST_CLUSTER)) ??
      entries.find((one) => cluster === undefined || this.#clusterOf(one) === undefined)
    )
  }

  #clusterOf({ cluster, connection }: Entry<Value>): string | undefined {
    return cluster ?? this.clusters.find(connection)
  }
}
