/** Connects and logs in to the given broker or to a node of its metadata, and looks up what the cluster has. */
import { API, ERROR, errorName, quotedText } from '../../codec/index.ts'
import type { BrokerAddress, Cluster, ClusterNode, Misrouting, StructValue, SupportedApi } from '../../codec/index.ts'
import { formatBrokerAddress } from './broker-link.ts'
import { BrokerConnection, type ConnectionOptions, SendError } from './connection.ts'
import { authenticate, type Credentials } from './sasl.ts'
import { findLoginRefusal, type Transport } from './transport.ts'

export interface ClusterOptions extends ConnectionOptions, Transport {
  readonly broker: BrokerAddress
  readonly credentials?: Credentials | undefined
}

interface Node extends BrokerAddress {
  readonly nodeId: number
}

interface Metadata {
  readonly brokers: readonly Node[]
  readonly topics: readonly {
    readonly name: string | null
    readonly topicId?: string
    readonly partitions: readonly { readonly partitionIndex: number; readonly leaderId: number }[]
  }[]
}

type Coordinator = Node & { readonly errorCode: number }

const toClusterNode = (node: Node): ClusterNode => ({ nodeId: node.nodeId, address: formatBrokerAddress(node) })

/** A node is always named by its id; undefined is the given broker. All methods reject with SendError. */
export class ClusterClient {
  #nodes: readonly Node[] = []

  constructor(private readonly options: ClusterOptions) {}

  /** What a broker that closes the connection on a valid request most likely lacks. */
  get securityHint(): string {
    const { tls, credentials } = this.options
    const missing = [...(credentials ? [] : ['SASL (--command-config)']), ...(tls ? [] : ['TLS (--tls)'])]
    return `${missing.length > 0 ? `The listener may require ${missing.join(' or ')}. ` : ''}The broker's log has the reason.`
  }

  async connect(nodeId: number | undefined, signal: AbortSignal): Promise<BrokerConnection> {
    const { broker, credentials } = this.options
    const address = nodeId === undefined ? broker : await this.#findNode(nodeId, signal)
    const refusal = findLoginRefusal(address, this.options)
    if (refusal !== undefined) throw new SendError('refused', `${refusal}.`)
    const connection = await BrokerConnection.open(address, this.options, signal)
    if (!credentials) return connection
    try {
      await authenticate(connection, credentials, signal)
      return connection
    } catch (error) {
      connection.close()
      throw this.#explain(error, 'SASL authentication')
    }
  }

  listApis(nodeId: number | undefined, signal: AbortSignal): Promise<readonly SupportedApi[]> {
    return this.#lookUp(nodeId, signal, (connection) => connection.listApis(signal))
  }

  async describe(signal: AbortSignal): Promise<Pick<Cluster, 'nodes' | 'topics'>> {
    const { brokers, topics } = await this.#fetchMetadata(true, signal)
    return {
      nodes: brokers.map(toClusterNode).sort((a, b) => a.nodeId - b.nodeId),
      topics: topics
        .flatMap(({ name, topicId }) => (name === null ? [] : [{ name, topicId }]))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    }
  }

  /** The leader or coordinator, and its role for a sentence. */
  async locate(wanted: Misrouting, signal: AbortSignal): Promise<{ node: ClusterNode; role: string }> {
    if (wanted.kind !== 'leader') {
      const node = await this.#findCoordinator(wanted.key, wanted.kind === 'groupId' ? 0 : 1, signal)
      return { node: toClusterNode(node), role: `coordinator of ${quotedText(wanted.key)}` }
    }
    const { brokers, topics } = await this.#fetchMetadata(true, signal)
    const topic = topics.find(({ name, topicId }) => wanted.topic === name || wanted.topic === topicId)
    const partition = topic?.partitions.find(({ partitionIndex }) => partitionIndex === wanted.partition)
    const leader = brokers.find(({ nodeId }) => nodeId === partition?.leaderId)
    const role = `leader of ${topic?.name ?? wanted.topic}-${wanted.partition}`
    if (!leader) throw new SendError('unreachable', `The metadata has no ${role}.`)
    return { node: toClusterNode(leader), role }
  }

  async #findCoordinator(key: string, keyType: number, signal: AbortSignal): Promise<Node> {
    const bodyAt = (version: number): StructValue => ({
      ...(version >= 4 ? { coordinatorKeys: [key] } : { key }),
      ...(version >= 1 && { keyType }),
    })
    const response = await this.#lookUp(undefined, signal, (connection) =>
      connection.call<Coordinator | { coordinators: Coordinator[] }>(API.FindCoordinator, bodyAt, signal),
    )
    const found = 'coordinators' in response ? response.coordinators[0] : response
    if (found?.errorCode === ERROR.COORDINATOR_NOT_AVAILABLE)
      throw new SendError(
        'unreachable',
        `${quotedText(key)} has no coordinator yet. Send the request again in a moment.`,
      )
    if (found?.errorCode !== 0)
      throw new SendError('unreachable', `FindCoordinator failed with ${errorName(found?.errorCode ?? -1)}.`)
    return found
  }

  async #findNode(wanted: number, signal: AbortSignal): Promise<Node> {
    const isWanted = ({ nodeId }: Node): boolean => nodeId === wanted
    const node = this.#nodes.find(isWanted) ?? (await this.#fetchMetadata(false, signal)).brokers.find(isWanted)
    if (node) return node
    const known = this.#nodes.map((one) => `${one.nodeId} (${formatBrokerAddress(one)})`).join(', ')
    throw new SendError('refused', `The cluster has no node ${wanted}, only ${known}.`)
  }

  /** It names no topic, so it creates none. In v0 an empty array means all topics. */
  async #fetchMetadata(withTopics: boolean, signal: AbortSignal): Promise<Metadata> {
    const bodyAt = (version: number): StructValue => ({
      topics: withTopics && version >= 1 ? null : [],
      ...(version >= 4 && { allowAutoTopicCreation: false }),
    })
    const metadata = await this.#lookUp(undefined, signal, (connection) =>
      connection.call<Metadata>(API.Metadata, bodyAt, signal),
    )
    this.#nodes = metadata.brokers
    return metadata
  }

  /** On a connection of its own, so that the user's connections carry only the user's requests. */
  async #lookUp<T>(
    nodeId: number | undefined,
    signal: AbortSignal,
    call: (connection: BrokerConnection) => Promise<T>,
  ): Promise<T> {
    const connection = await this.connect(nodeId, signal)
    try {
      return await call(connection)
    } catch (error) {
      throw this.#explain(error, 'The cluster lookup')
    } finally {
      connection.close()
    }
  }

  /** Keeps a failure of our own requests from reading like one of the user's. */
  #explain(error: unknown, step: string): unknown {
    if (!(error instanceof SendError)) return error
    if (error.outcome === 'timeout') return new SendError('unreachable', `${step} timed out (see --timeout).`)
    return error.outcome === 'closed'
      ? new SendError('unreachable', `${step} failed: ${error.message} ${this.securityHint}`)
      : error
  }
}
