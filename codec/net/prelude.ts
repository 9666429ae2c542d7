/** A stage that removes what proxies put before the application's bytes: PROXY v1 and v2, SOCKS5 and HTTP CONNECT. */
import { concat } from '../bytes/byte-arrays.ts'
import { uint16At } from '../bytes/numbers.ts'
import { type ByteStream, type Origin, otherPeer, type Peer, type PeerClose, PEERS } from './byte-stream.ts'

export type Prelude = 'proxy-v1' | 'proxy-v2' | 'socks5' | 'http-connect'

/** What a side may send next. Both are parsed independently, because a capture can lack one of them. */
type State = 'start' | 'socks-method' | 'socks' | 'socks-reply' | 'http-reply'

interface Message {
  /** The length of the message, which can exceed the bytes received so far. */
  readonly length: number
  readonly next: State
  readonly starts?: Prelude
}

/** `more`: too few bytes to decide. */
type Match = Message | 'more' | undefined

interface Side {
  state: State
  /** What is left of a recognised message. */
  skip: number
  /** Bytes that may start a message, as they were pushed. */
  held: { readonly data: Uint8Array; readonly origin: Origin }[]
}

const MAX_MESSAGE_BYTES = 16 << 10
const PROXY_V2 = '\r\n\r\n\0\r\nQUIT\n'
const SOCKS_VERSION = 5
const SOCKS_AUTH_VERSION = 1
const MAX_SOCKS_METHODS = 16

export class PreludeStage implements ByteStream {
  readonly #next: ByteStream
  readonly #onPrelude: ((prelude: Prelude) => void) | undefined
  /** Undefined once the application's bytes have started. */
  readonly #sides: (Side | undefined)[] = PEERS.map(() => ({ state: 'start', skip: 0, held: [] }))
  #client: Peer | undefined

  constructor(next: ByteStream, onPrelude?: (prelude: Prelude) => void) {
    this.#next = next
    this.#onPrelude = onPrelude
  }

  begin(client: Peer): void {
    if (this.#client !== undefined) return
    this.#client = client
    this.#next.begin(client)
  }

  push(peer: Peer, data: Uint8Array, start: number, end: number, origin: Origin): void {
    // Frames below 16 MiB start with a zero, and no message of a prelude does.
    if (this.#sides[peer]?.skip === 0 && data[start] === 0 && this.#sides[peer].held.length === 0)
      this.#sides[peer] = undefined
    const side = this.#sides[peer]
    const at = side ? this.#consume(peer, side, data.subarray(0, end), start, origin) : start
    if (at < end) this.#next.push(peer, data, at, end, at === start ? origin : advanced(origin, at - start))
  }

  miss(peer: Peer, length: number, time: number): void {
    const side = this.#sides[peer]
    const skipped = Math.min(length, side?.skip ?? 0)
    if (side) side.skip -= skipped
    if (skipped === length) return
    this.#passThrough(peer)
    this.#next.miss(peer, length - skipped, time)
  }

  end(time: number, close?: PeerClose): void {
    for (const peer of PEERS) this.#passThrough(peer)
    this.#next.end(time, close)
  }

  /** Returns where the application's bytes start. */
  #consume(peer: Peer, side: Side, data: Uint8Array, start: number, origin: Origin): number {
    let at = start
    while (at + side.skip < data.length) {
      at += side.skip
      side.skip = 0
      const fresh = data.subarray(at, at + MAX_MESSAGE_BYTES)
      const bytes = side.held.length === 0 ? fresh : concat([...side.held.map((one) => one.data), fresh])
      const match = this.#match(peer, side.state, bytes)
      if (match === 'more' && bytes.length < MAX_MESSAGE_BYTES) {
        side.held.push({ data: fresh.slice(), origin: advanced(origin, at - start) })
        return data.length
      }
      if (match === 'more' || !match) {
        this.#passThrough(peer)
        return at
      }
      side.skip = match.length - (bytes.length - fresh.length)
      side.held = []
      side.state = match.next
      if (match.starts) this.#start(peer, match.starts)
    }
    side.skip -= data.length - at
    return data.length
  }

  #match(peer: Peer, state: State, bytes: Uint8Array): Match {
    if (state === 'http-reply') return matchHttpReply(bytes)
    if (state === 'socks-method') return bytes[0] === SOCKS_VERSION ? { length: 2, next: 'socks-reply' } : undefined
    if (state !== 'start') return matchSocks(bytes, state)
    if (peer !== (this.#client ?? peer)) return undefined
    return bytes[0] === SOCKS_VERSION ? matchSocksGreeting(bytes, this.#client !== undefined) : matchHeader(bytes)
  }

  #start(client: Peer, prelude: Prelude): void {
    this.begin(client)
    this.#onPrelude?.(prelude)
    const server = this.#sides[otherPeer(client)]
    if (server && prelude === 'socks5') server.state = 'socks-method'
    if (server && prelude === 'http-connect') server.state = 'http-reply'
  }

  #passThrough(peer: Peer): void {
    for (const { data, origin } of this.#sides[peer]?.held ?? []) this.#next.push(peer, data, 0, data.length, origin)
    this.#sides[peer] = undefined
  }
}

const advanced = ({ time, place, mark }: Origin, by: number): Origin => ({ time, place, mark: (mark + by) | 0 })

/** Whether the bytes agree with a prefix as far as they go. */
function mayStartWith(bytes: Uint8Array, prefix: string): boolean {
  for (let i = 0; i < prefix.length && i < bytes.length; i++) if (bytes[i] !== prefix.charCodeAt(i)) return false
  return true
}

/** The lines up to and including the first empty one. */
function readHttpHead(bytes: Uint8Array): string | undefined {
  for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, at + 1))
    if (bytes[bytes[at - 1] === 13 ? at - 2 : at - 1] === 10) return String.fromCharCode(...bytes.subarray(0, at + 1))
  return undefined
}

function matchHeader(bytes: Uint8Array): Match {
  if (mayStartWith(bytes, PROXY_V2))
    return bytes.length < 16 ? 'more' : { length: 16 + uint16At(bytes, 14), next: 'start', starts: 'proxy-v2' }
  if (mayStartWith(bytes, 'PROXY ')) {
    const length = bytes.indexOf(10) + 1
    return length === 0 ? 'more' : { length, next: 'start', starts: 'proxy-v1' }
  }
  if (!mayStartWith(bytes, 'CONNECT ')) return undefined
  const head = readHttpHead(bytes)
  return head === undefined ? 'more' : { length: head.length, next: 'start', starts: 'http-connect' }
}

/** A refusal such as 407 can have a body, and the client may try again. A success has none (RFC 9110). */
function matchHttpReply(bytes: Uint8Array): Match {
  if (!mayStartWith(bytes, 'HTTP/1.')) return undefined
  const head = readHttpHead(bytes)
  if (head === undefined) return 'more'
  if (/^\S+ 2/.test(head)) return { length: head.length, next: 'start' }
  return { length: head.length + Number(/^content-length: *(\d{1,9})/im.exec(head)?.[1] ?? 0), next: 'http-reply' }
}

/**
 * Matches the list of methods that opens SOCKS5. It has no signature, so without the TCP handshake it must be a segment
 * of its own.
 */
function matchSocksGreeting(bytes: Uint8Array, isAtStart: boolean): Match {
  const methods = bytes[1] ?? 1
  const length = 2 + methods
  if (methods === 0 || methods > MAX_SOCKS_METHODS || (!isAtStart && bytes.length !== length)) return undefined
  if (bytes.length < length) return 'more'
  // "No authentication" or "username and password". A frame of 80 MiB starts with 5 too, but goes on with its API key.
  const isOffered = bytes.subarray(2, length).some((method) => method === 0 || method === 2)
  const isFollowed = bytes.length === length || bytes[length] === SOCKS_VERSION || bytes[length] === SOCKS_AUTH_VERSION
  return isOffered && isFollowed ? { length, next: 'socks', starts: 'socks5' } : undefined
}

/** Username and password (RFC 1929), then a request and a reply of the same layout (RFC 1928). */
function matchSocks(bytes: Uint8Array, state: 'socks' | 'socks-reply'): Match {
  if (bytes[0] === SOCKS_AUTH_VERSION) {
    if (state === 'socks-reply') return { length: 2, next: state }
    const password = 2 + (bytes[1] ?? 0)
    return password < bytes.length ? { length: password + 1 + bytes[password]!, next: state } : 'more'
  }
  if (bytes[0] !== SOCKS_VERSION) return undefined
  if (bytes.length < 5) return 'more'
  const addressLength = { 1: 4, 3: 1 + bytes[4]!, 4: 16 }[bytes[3]!]
  return addressLength === undefined ? undefined : { length: 6 + addressLength, next: 'start' }
}
