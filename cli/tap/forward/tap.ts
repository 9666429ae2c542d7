/**
 * The tap's listeners: one bootstrap port, and one more port for each broker.
 *
 *   client --> bootstrap port --> the first bootstrap broker that accepts
 *   client --> port of node 2 --> broker 2, wherever a response last said it is
 *
 * When a response names a broker, `portOf` opens that broker's port before the rewritten response reaches the client.
 */
import { once } from 'node:events'
import type { AddressInfo, Server, Socket } from 'node:net'
import type { Broker, BrokerAddress } from '../../../codec/index.ts'
import type { TapWatcher } from '../../broker/connection-watcher.ts'
import { formatBrokerAddress, arrivesAt, connectTo, SOCKET_OPTIONS, type TlsOptions } from '../../broker/broker-link.ts'
import { forward } from './forwarded-connection.ts'
import type { KnownNode, NodeMemory } from './node-memory.ts'
import { describeSocketError, RemarkLog } from '../../broker/remarks.ts'
import { node } from '../../process/node-modules.ts'

const MIN_PORT = 1024
const PORT_COUNT = 65_536 - MIN_PORT
/** How many ports are tried for a broker before any free one is taken. */
const MAX_PORT_ATTEMPTS = 20
/** Node ids are mostly close together, so a large step seldom hits another broker's port. */
const PORT_STEP = 1009

/**
 * The ports to try for a broker, the same on every run. Node 0 gets the port after the bootstrap port, node 1 the next,
 * and so on.
 */
const portsFor = (nodeId: number, first: number): number[] =>
  Array.from({ length: MAX_PORT_ATTEMPTS }, (_, i) => {
    const index = (first - MIN_PORT + 1 + nodeId + i * PORT_STEP) % PORT_COUNT
    return MIN_PORT + (index < 0 ? index + PORT_COUNT : index)
  })

/** Starts a server at a port; at any free one for 0. Rejects if that is not possible. */
type Listen = (port: number) => Promise<Server>

/** Starts a server at the first port that is free. */
async function listenAtOneOf(ports: readonly number[], listen: Listen): Promise<Server> {
  for (const port of ports) {
    try {
      return await listen(port)
    } catch (error) {
      // Another program has it, or only the administrator may use it.
      if (!['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    }
  }
  return listen(0)
}

/**
 * How long a client is held if no broker can be reached. The tap has already accepted the connection, so the client
 * would not back off as it does after a refusal.
 */
const REJECT_DELAY_MS = 500

/** How long a broker may take to accept before the next one is tried too. */
const NEXT_BROKER_DELAY_MS = 1000

export interface TapOptions {
  /** The bootstrap brokers. Their responses name the others. */
  readonly brokers: readonly BrokerAddress[]
  /** The address of this machine at which clients connect. */
  readonly listen: string
  /** The bootstrap port; by default a free one. */
  readonly port?: number
  /** Forwards everything untouched. Clients then leave the tap for the brokers that they find. */
  readonly transparent: boolean
  readonly tls?: TlsOptions
  /** The ports of the previous run. Only with a fixed `port`. */
  readonly memory?: NodeMemory
}

export interface Tap {
  /** `127.0.0.1:9092`: what clients use. */
  readonly address: string
  /** Ends all connections and listeners. */
  readonly close: () => Promise<void>
}

/** A broker that a response has named, in this run or the previous one. */
interface Node {
  /** The address that a response has advertised for it most recently. */
  address: BrokerAddress
  readonly port: Promise<number>
}

/** Rejects if the port is taken or the address cannot be used. */
export async function startTap(options: TapOptions, watcher: TapWatcher): Promise<Tap> {
  const { brokers, listen, port = 0, tls, memory } = options
  const remarks = new RemarkLog((text) => watcher.remark(text))
  const servers = new Set<Server>()
  const sockets = new Set<Socket>()
  const nodes = new Map<number, Node>()
  /** What is stored for the next run. */
  const known = new Map(memory?.nodes.map((node): [number, KnownNode] => [node.nodeId, node]))
  /** The nodes that a response has named in this run. */
  const named = new Set<number>()
  /** `brokers`, with the one that accepted last at the front. */
  let bootstrap = brokers
  let isEnding = false

  /** `candidates` is called for each connection. The first of them that accepts gets it. */
  async function open(at: number, candidates: () => readonly BrokerAddress[]): Promise<Server> {
    const server = node.net.createServer(SOCKET_OPTIONS, (client) => accept(client, candidates()))
    await once(server.listen(at, listen), 'listening')
    if (isEnding) server.close()
    server.on('error', (error) =>
      remarks.report('clients', `A client could not connect: ${describeSocketError(error)}.`),
    )
    servers.add(server)
    return server
  }

  function accept(client: Socket, candidates: readonly BrokerAddress[]): void {
    track(client)
    const left = [...candidates]
    let tries = 0
    let isJoined = false
    // A health check can disconnect before a broker accepts.
    const isOver = (): boolean => isJoined || client.destroyed
    const tryNext = async (): Promise<void> => {
      const address = left.shift()
      if (!address || isOver()) return
      tries++
      const slow = setTimeout(() => void tryNext(), NEXT_BROKER_DELAY_MS)
      const broker = await reach(address)
      clearTimeout(slow)
      tries--
      if (isOver()) broker?.destroy()
      else if (broker) {
        isJoined = true
        if (bootstrap.includes(address)) bootstrap = [address, ...bootstrap.filter((one) => one !== address)]
        forward({ client, broker, name: formatBrokerAddress(address), options, watcher, remarks, portOf })
      } else if (left.length > 0) void tryNext()
      else if (tries === 0) setTimeout(() => client.destroy(), REJECT_DELAY_MS).unref()
    }
    void tryNext()
  }

  /** A connection to a broker; undefined if there can be none. */
  async function reach(address: BrokerAddress): Promise<Socket | undefined> {
    const name = formatBrokerAddress(address)
    try {
      if (await isOwn(address)) throw new Error('the tap itself listens there. Start it with another --port')
      if (isEnding) return undefined
      const broker = await connectTo(address, tls, track)
      remarks.forget(name)
      // With TLS 1.3, a broker refuses a client's certificate only after the handshake.
      broker.once('error', (error: NodeJS.ErrnoException) => {
        if (error.code?.startsWith('ERR_SSL') === true)
          remarks.report(`${name} TLS`, `${name} has refused the connection: ${describeSocketError(error, tls)}.`)
      })
      return broker
    } catch (error) {
      if (!isEnding) remarks.report(name, `Cannot connect to ${name}: ${describeSocketError(error, tls)}.`)
      return undefined
    }
  }

  /** Whether a connection to this address would come back to the tap. */
  async function isOwn({ host, port }: BrokerAddress): Promise<boolean> {
    const own = [...servers].map(addressOf).find((address) => address.port === port)
    return own !== undefined && (await arrivesAt(own.address, host))
  }

  function track(socket: Socket): void {
    sockets.add(socket)
    // An error is always followed by 'close'.
    socket.on('error', () => undefined).on('close', () => sockets.delete(socket))
  }

  /** Listens for a node, if possible on its port of the previous run. */
  function openNode({ nodeId, host, port }: Broker, before: readonly number[] = []): Node {
    const ports = [...before, ...portsFor(nodeId, firstPort)]
    const node: Node = {
      address: { host, port },
      port: listenAtOneOf(ports, (at) => open(at, () => [node.address])).then(listeningPort),
    }
    nodes.set(nodeId, node)
    // The next response that names the node tries again.
    node.port.catch(() => nodes.delete(nodeId))
    return node
  }

  /** The port that leads to a broker, even after it has moved. It is open before any client learns of it. */
  async function portOf({ nodeId, host, port }: Broker): Promise<number> {
    const node = nodes.get(nodeId) ?? openNode({ nodeId, host, port })
    const at = await node.port
    const isSame = node.address.host === host && node.address.port === port
    if (isSame && named.has(nodeId)) return at
    // The node has moved since the previous run, and another broker can be at its old address.
    if (!isSame && !named.has(nodeId)) for (const socket of sockets) if (socket.localPort === at) socket.destroy()
    node.address = { host, port }
    named.add(nodeId)
    known.set(nodeId, { nodeId, host, port, at })
    memory?.save([...known.values()])
    return at
  }

  const first = await open(port, () => bootstrap).catch((error: unknown) => {
    throw new Error(`cannot listen on ${formatBrokerAddress({ host: listen, port })}: ${describeSocketError(error)}`, {
      cause: error,
    })
  })
  const firstPort = listeningPort(first)
  await Promise.allSettled(memory?.nodes.map((node) => openNode(node, [node.at]).port) ?? [])
  return {
    address: formatBrokerAddress({ host: listen, port: firstPort }),
    close: async () => {
      isEnding = true
      for (const socket of sockets) socket.destroy()
      await Promise.all([...servers].map((server) => once(server.close(), 'close')))
    },
  }
}

const addressOf = (server: Server): AddressInfo => server.address() as AddressInfo
const listeningPort = (server: Server): number => addressOf(server).port
