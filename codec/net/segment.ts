/** A TCP segment and its addresses. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import type { Peer } from './byte-stream.ts'

/** One object is reused for all packets, because there are millions. */
export interface TcpSegment {
  /** Addresses as two numbers: an IPv4 address is the second, of an IPv6 address both are hashes. */
  fromHigh: number
  from: number
  toHigh: number
  to: number
  fromPort: number
  toPort: number
  sequence: number
  acknowledged: number
  flags: number
  /** The payload in the packet. */
  start: number
  end: number
  /** Payload bytes that the capture lacks, because it truncated the packet. */
  missing: number
  /** The offset of the IP header, for formatting the addresses. */
  ip: number
}

export const newSegment = (): TcpSegment => ({
  fromHigh: 0,
  from: 0,
  toHigh: 0,
  to: 0,
  fromPort: 0,
  toPort: 0,
  sequence: 0,
  acknowledged: 0,
  flags: 0,
  start: 0,
  end: 0,
  missing: 0,
  ip: 0,
})

export const FIN = 1
export const SYN = 2
export const RST = 4
export const ACK = 16

export const ipv4Text = (address: number): string =>
  `${address >>> 24}.${(address >> 16) & 255}.${(address >> 8) & 255}.${address & 255}`

/** The addresses of an IPv6 packet, as they are written before a port; undefined for IPv4. */
export const ipv6Addresses = (bytes: Uint8Array, ip: number): readonly [string, string] | undefined =>
  bytes[ip]! >> 4 === 4 ? undefined : [`[${ipv6Text(bytes, ip + 8)}]`, `[${ipv6Text(bytes, ip + 24)}]`]

/** An address of 4 or 16 bytes, written like those of packets. */
export const formatIpAddress = (bytes: Uint8Array): string =>
  bytes.length === 4 ? ipv4Text(int32At(bytes, 0)) : `[${ipv6Text(bytes, 0)}]`

/** With `::` for the longest run of zeros, as RFC 5952 requires. */
function ipv6Text(bytes: Uint8Array, at: number): string {
  const groups = Array.from({ length: 8 }, (_, i) => uint16At(bytes, at + 2 * i).toString(16)).join(':')
  const zeros = [...groups.matchAll(/(?<![^:])0(?::0)+(?![^:])/g)].sort((a, b) => b[0].length - a[0].length)[0]
  if (!zeros) return groups
  const before = groups.slice(0, zeros.index).replace(/:$/, '')
  return `${before}::${groups.slice(zeros.index + zeros[0].length).replace(/^:/, '')}`
}

export function hashIpv6(bytes: Uint8Array, at: number, seed: number): number {
  let hash = seed
  for (let i = 0; i < 16; i += 4) {
    hash = Math.imul(hash ^ int32At(bytes, at + i), 0xc2b2ae35)
    hash ^= hash >>> 15
  }
  return hash
}

/** The addresses and ports of a connection, as in a segment. */
export type Peers = Pick<TcpSegment, 'fromHigh' | 'from' | 'fromPort' | 'toHigh' | 'to' | 'toPort'>

function hashEndpoint(address: number, port: number): number {
  const hash = Math.imul(address, 0x9e3779b1) ^ port
  return Math.imul(hash ^ (hash >>> 15), 0x85ebca6b)
}

/** A hash that is equal for both directions. It has 31 bits, which engines store without allocating. */
export const hashConnection = ({ fromHigh, from, toHigh, to, fromPort, toPort }: Peers): number =>
  (hashEndpoint(from ^ fromHigh, fromPort) + hashEndpoint(to ^ toHigh, toPort)) >> 1

export const isSameConnection = (one: Peers, segment: TcpSegment): boolean =>
  (one.from === segment.from &&
    one.fromPort === segment.fromPort &&
    one.to === segment.to &&
    one.toPort === segment.toPort &&
    one.fromHigh === segment.fromHigh &&
    one.toHigh === segment.toHigh) ||
  (one.from === segment.to &&
    one.fromPort === segment.toPort &&
    one.to === segment.from &&
    one.toPort === segment.fromPort &&
    one.fromHigh === segment.toHigh &&
    one.toHigh === segment.fromHigh)

export const peerOf = (one: Peers, segment: TcpSegment): Peer =>
  one.from === segment.from && one.fromPort === segment.fromPort && one.fromHigh === segment.fromHigh ? 0 : 1

/** Most systems choose the ports of clients from here on. */
const FIRST_CLIENT_PORT = 32768
const BROKER_PORTS = { from: 9090, to: 9099 }

export const isBrokerPort = (port: number): boolean => port >= BROKER_PORTS.from && port <= BROKER_PORTS.to

/** Which of two ports is the client's; undefined where they do not show it. */
export function clientByPorts(first: number, second: number): Peer | undefined {
  if (isBrokerPort(first) !== isBrokerPort(second)) return isBrokerPort(second) ? 0 : 1
  if (first >= FIRST_CLIENT_PORT !== second >= FIRST_CLIENT_PORT) return first >= FIRST_CLIENT_PORT ? 0 : 1
  return undefined
}
