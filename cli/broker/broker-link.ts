/** Opens connections to brokers, plain or with TLS. */
import type { Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import type { ConnectionOptions } from 'node:tls'
import type { BrokerAddress } from '../../codec/index.ts'
import { node } from '../process/node-modules.ts'

/** `ca`, `cert` and `key` are PEM text. `servername` is the name that the brokers' certificates must have. */
export interface TlsOptions {
  readonly ca?: string
  readonly cert?: string
  readonly key?: string
  readonly servername?: string
  /** Accepts any host name. The certificate chain is still verified. */
  readonly checkServerIdentity?: () => undefined
}

/**
 * Half-open so that each direction ends on its own, without Nagle's delay, and with little buffering for a slow reader.
 */
export const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true, highWaterMark: 1 << 18 }

/** As long as Kafka's clients wait for a connection. */
const CONNECT_TIMEOUT_MS = 10_000

export const formatBrokerAddress = ({ host, port }: BrokerAddress): string =>
  `${host.includes(':') ? `[${host}]` : host}:${String(port)}`

/** Sends the name as SNI, unless it is an IP address (RFC 6066, section 3). The certificate must be valid for it either way. */
function toConnectionOptions({ servername, ...tls }: TlsOptions, host: string): ConnectionOptions {
  const name = servername?.replace(/^\[(.*)\]$/, '$1') ?? host
  if (node.net.isIP(name) === 0) return { servername: name, ...tls }
  return { checkServerIdentity: (_, certificate) => node.tls.checkServerIdentity(name, certificate), ...tls }
}

/** Resolves when the connection is ready, with TLS after its handshake. `onOpen` gets the socket before that, and can destroy it. */
export function connectTo(
  address: BrokerAddress,
  tls: TlsOptions | undefined,
  onOpen: (socket: Socket) => void,
): Promise<Socket> {
  const options = { host: address.host, port: address.port, ...SOCKET_OPTIONS }
  return new Promise((resolve, reject) => {
    const socket = tls
      ? node.tls.connect({ ...options, ...toConnectionOptions(tls, address.host) })
      : node.net.connect(options)
    // tls.connect ignores `noDelay`, and Nagle's algorithm would hold back the rest of a split request for 40 ms.
    socket.setNoDelay(true)
    onOpen(socket)
    const timeOut = (): unknown =>
      socket.destroy(new Error(`timed out after ${String(CONNECT_TIMEOUT_MS / 1000)} seconds`))
    socket.setTimeout(CONNECT_TIMEOUT_MS, timeOut)
    socket.once('error', reject).once('close', () => reject(new Error('the connection was closed')))
    socket.once(tls ? 'secureConnect' : 'connect', () => {
      socket.setTimeout(0).off('timeout', timeOut)
      resolve(socket)
    })
  })
}

/** The wildcard addresses, and where a connection to each arrives. */
const WILDCARD_ADDRESSES: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '::': '::1' }

/** Whether a connection to a host arrives at a listener with this address, if both have the same port. */
export async function arrivesAt(listener: string, host: string): Promise<boolean> {
  const own = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address))
  const isOwn = (address: string): boolean =>
    listener in WILDCARD_ADDRESSES ? own.includes(address) || address.startsWith('127.') : address === listener
  return (await node.dns.lookup(host, { all: true })).some(({ address }) =>
    isOwn(WILDCARD_ADDRESSES[address] ?? address),
  )
}
