/** Session secrets, read from the lines of a key log (RFC 9850). */
import { hexDecode } from '../../bytes/hex.ts'

/** The master secret of TLS 1.2 by session ID, as Java brokers and `openssl s_client` write it. */
const SESSION_LINE = /^RSA Session-ID:([\da-f]{0,64})\s+Master-Key:([\da-f]{96})$/i
const SECRET_LINE = /^(\w+)\s+([\da-f]{64})\s+([\da-f]{64}|[\da-f]{96})$/i
const OTHER_LINE = /^(?:#|$|(?!CLIENT_|SERVER_)\w+\s+[\da-f]+\s+[\da-f]+$)/i

/** `SESSION_ID` and `TICKET` are ours. All others go with the client random. */
export type SecretLabel =
  | 'CLIENT_RANDOM'
  | 'SESSION_ID'
  | 'TICKET'
  | `${'CLIENT' | 'SERVER'}_${'HANDSHAKE_TRAFFIC_SECRET' | 'TRAFFIC_SECRET_0'}`

export class KeyLog {
  readonly #secrets = new Map<string, string>()
  readonly #parent: KeyLog | undefined
  readonly #deferred: (() => Promise<void>)[] = []
  #mustLoad = false

  /** It also has the secrets of `parent`, which it leaves unchanged. */
  constructor(parent?: KeyLog) {
    this.#parent = parent
  }

  get isEmpty(): boolean {
    return this.#secrets.size === 0 && (this.#parent?.isEmpty ?? true)
  }

  /** Whether a reader has to await `loadDeferred` before its next packet. */
  get mustLoad(): boolean {
    return this.#mustLoad
  }

  /**
   * Registers a slow source of secrets, such as a search through a whole file. It runs only if a session lacks its
   * keys.
   */
  defer(load: () => Promise<void>): void {
    this.#deferred.push(load)
  }

  /** Notes a new session. If its keys are missing, `mustLoad` tells the reader to run the deferred sources. */
  expect(clientRandom: string): void {
    const has = (label: SecretLabel): boolean => this.find(label, clientRandom) !== undefined
    if (has('CLIENT_RANDOM') || (has('CLIENT_TRAFFIC_SECRET_0') && has('SERVER_TRAFFIC_SECRET_0'))) return
    this.#mustLoad = this.#deferred.length > 0
    this.#parent?.expect(clientRandom)
  }

  async loadDeferred(): Promise<void> {
    this.#mustLoad = false
    for (const load of this.#deferred.splice(0)) await load()
  }

  /** Returns how many lines are malformed. Comments and unknown labels are not. */
  addLines(text: string): number {
    let malformed = 0
    for (const line of text.split(/[\r\n\0]/).map((one) => one.trim())) {
      const secret = SECRET_LINE.exec(line)
      const session = SESSION_LINE.exec(line)
      if (secret) this.add(secret[1]!.toUpperCase(), secret[2]!, secret[3]!)
      else if (session) this.add('SESSION_ID', session[1]!, session[2]!)
      else if (!OTHER_LINE.test(line)) malformed++
    }
    return malformed
  }

  /** `id` and `secret` are hex. The first secret stays, unless its line was truncated. */
  add(label: string, id: string, secret: string): void {
    const name = `${label} ${id.toLowerCase()}`
    if (id !== '' && secret.length > (this.#secrets.get(name)?.length ?? 0)) this.#secrets.set(name, secret)
  }

  find(label: SecretLabel, id: string): Uint8Array | undefined {
    const secret = this.#secrets.get(`${label} ${id}`)
    return secret === undefined ? this.#parent?.find(label, id) : hexDecode(secret)!
  }

  /** Its own secrets as a key log, which `wirescope serve` gives to the page. */
  toLines(): string {
    const lines = [...this.#secrets].map(([name, secret]) => `${name} ${secret}\n`)
    return lines.join('').replace(/^SESSION_ID (\w+) /gm, 'RSA Session-ID:$1 Master-Key:')
  }
}
