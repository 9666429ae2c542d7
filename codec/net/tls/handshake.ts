/** Reads the unencrypted messages of a TLS handshake, and finds the keys that belong to it. */
import { concat } from '../../bytes/byte-arrays.ts'
import { hexDecode, hexDigits, hexEncode } from '../../bytes/hex.ts'
import { int32At, uint16At } from '../../bytes/numbers.ts'
import type { KeyLog } from './key-log.ts'
import { deriveTls12Key, deriveTls13Key, findSuite, type RecordKey, type Suite, type TlsCrypto } from './record-key.ts'

export const CLIENT_HELLO = 1
export const SERVER_HELLO = 2
const NEW_SESSION_TICKET = 4
const SERVER_HELLO_DONE = 14
const TICKET_EXTENSION = 35
const TLS_12 = 0x0303
const OLD_VERSIONS = ['SSL 3.0', 'TLS 1.0', 'TLS 1.1']
/** Ranges of IANA numbers of the AES-CBC suites. */
const CBC_SUITES = [
  [0x2f, 0x3a],
  [0x3c, 0x40],
  [0x67, 0x6d],
  [0xc009, 0xc00a],
  [0xc013, 0xc014],
  [0xc023, 0xc02a],
] as const
/** In both hellos, it follows the version and the random. */
const SESSION_ID_OFFSET = 34
const MAX_MESSAGE_BYTES = 1 << 17
const NO_BYTES: Uint8Array = new Uint8Array(0)

export type TlsRole = 'CLIENT' | 'SERVER'

export interface DirectionKeys {
  readonly application: RecordKey
  /** Only in TLS 1.3, and optional in a key log. */
  readonly handshake?: RecordKey | undefined
}

export class Handshake {
  readonly #keys: KeyLog
  /** The start of each side's next message; undefined after a gap. */
  readonly #partial: Record<TlsRole, Uint8Array | undefined> = { CLIENT: NO_BYTES, SERVER: NO_BYTES }
  /** These four are hex, and empty while unknown. */
  #clientRandom = ''
  #serverRandom = ''
  #sessionId = ''
  #offeredTicket = ''
  #suite: Suite | undefined
  version: '1.2' | '1.3' | undefined
  /** The name of a version or suite that cannot be decrypted. */
  unsupported: string | undefined

  /** Sessions that can be resumed are added to `keys`. */
  constructor(keys: KeyLog) {
    this.#keys = keys
  }

  get hasHellos(): boolean {
    return this.#clientRandom !== '' && this.#serverRandom !== ''
  }

  /** Consumes the content of a record. Messages can span records. */
  push(role: TlsRole, fragment: Uint8Array): void {
    const partial = this.#partial[role]
    if (!partial) return
    let bytes = concat([partial, fragment])
    while (bytes.length >= 4) {
      const end = 4 + (int32At(bytes, 0) & 0xffffff)
      if (end > MAX_MESSAGE_BYTES) return this.lose(role)
      if (end > bytes.length) break
      this.#readMessage(bytes[0]!, bytes.subarray(4, end))
      bytes = bytes.subarray(end)
    }
    this.#partial[role] = bytes
  }

  /** A hello can span packets, but what the keys depend on is in its first bytes. */
  lose(role: TlsRole): void {
    const partial = this.#partial[role]
    if (partial?.[0] === CLIENT_HELLO || partial?.[0] === SERVER_HELLO) this.#readHello(partial[0], partial.subarray(4))
    this.#partial[role] = undefined
  }

  deriveKeys(role: TlsRole, crypto: TlsCrypto): DirectionKeys | undefined {
    const suite = this.#suite
    if (!suite || !this.hasHellos) return undefined
    if (this.version === '1.3') return this.#deriveTls13Keys(role, crypto, suite)
    const master = this.#findMaster()
    if (!master) return undefined
    this.#keys.add('SESSION_ID', this.#sessionId, hexEncode(master))
    const randoms = hexDecode(this.#serverRandom + this.#clientRandom)!
    return { application: deriveTls12Key(crypto, suite, master, randoms, role === 'CLIENT') }
  }

  #deriveTls13Keys(role: TlsRole, crypto: TlsCrypto, suite: Suite): DirectionKeys | undefined {
    const client = this.#keys.find('CLIENT_TRAFFIC_SECRET_0', this.#clientRandom)
    const server = this.#keys.find('SERVER_TRAFFIC_SECRET_0', this.#clientRandom)
    // One direction alone would look like a broker that never responds.
    if (!client || !server) return undefined
    const application = deriveTls13Key(crypto, suite, role === 'CLIENT' ? client : server)
    const secret = this.#keys.find(`${role}_HANDSHAKE_TRAFFIC_SECRET`, this.#clientRandom)
    return { application, handshake: secret && deriveTls13Key(crypto, suite, secret, application) }
  }

  /** Go logs no line for a resumed TLS 1.2 session, which has the master secret of an earlier connection. */
  #findMaster(): Uint8Array | undefined {
    return (
      this.#keys.find('CLIENT_RANDOM', this.#clientRandom) ??
      this.#keys.find('SESSION_ID', this.#sessionId) ??
      this.#keys.find('TICKET', this.#offeredTicket)
    )
  }

  #readMessage(type: number, body: Uint8Array): void {
    if (type === CLIENT_HELLO || type === SERVER_HELLO) this.#readHello(type, body)
    // A full handshake: the server has declined the ticket.
    else if (type === SERVER_HELLO_DONE) this.#offeredTicket = ''
    else if (type === NEW_SESSION_TICKET) {
      const master = this.#findMaster()
      // The ticket follows its lifetime and length (RFC 5077).
      if (master) this.#keys.add('TICKET', hexEncode(body.subarray(6)), hexEncode(master))
    }
  }

  /** A HelloRetryRequest is a ServerHello, and the hellos after it have the same client random and suite. */
  #readHello(type: number, body: Uint8Array): void {
    const suites = SESSION_ID_OFFSET + 1 + (body[SESSION_ID_OFFSET] ?? 0)
    if (suites + 2 > body.length) return
    const random = hexEncode(body.subarray(2, SESSION_ID_OFFSET))
    if (type === CLIENT_HELLO) {
      this.#clientRandom = random
      this.#keys.expect(random)
      this.#offeredTicket = hexEncode(findTicket(body, suites))
      return
    }
    const id = uint16At(body, suites)
    this.#serverRandom = random
    this.#sessionId = hexEncode(body.subarray(SESSION_ID_OFFSET + 1, suites))
    this.version = id >> 8 === 0x13 ? '1.3' : '1.2'
    this.unsupported = nameUnsupported(uint16At(body, 0), id)
    this.#suite = this.unsupported === undefined ? findSuite(id) : undefined
  }
}

function findTicket(hello: Uint8Array, suites: number): Uint8Array {
  const compression = suites + 2 + uint16At(hello, suites)
  for (let at = compression + 3 + (hello[compression] ?? 0); at + 4 <= hello.length;) {
    const end = at + 4 + uint16At(hello, at + 2)
    if (uint16At(hello, at) === TICKET_EXTENSION) return hello.subarray(at + 4, end)
    at = end
  }
  return NO_BYTES
}

/** TLS 1.3 has the version number of 1.2 here. */
function nameUnsupported(version: number, suite: number): string | undefined {
  if (version !== TLS_12) return OLD_VERSIONS[version - 0x0300] ?? `version 0x${hexDigits(version)}`
  if (findSuite(suite)) return undefined
  const isCbc = CBC_SUITES.some(([first, last]) => suite >= first && suite <= last)
  return `the ${isCbc ? 'CBC ' : ''}cipher suite 0x${hexDigits(suite)}`
}
