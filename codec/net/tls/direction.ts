/** One direction of a TLS connection: decrypts its records, and writes plaintext and gaps to the next stage. */
import type { ByteStream, Origin, Peer } from '../byte-stream.ts'
import type { DirectionKeys, Handshake, TlsRole } from './handshake.ts'
import type { RecordIndex } from './record-index.ts'
import { MIN_RECORD_LENGTH, type Plaintext, type RecordKey, type TlsCrypto } from './record-key.ts'
import {
  ALERT,
  APPLICATION_DATA,
  CHANGE_CIPHER_SPEC,
  HANDSHAKE,
  HEADER_LENGTH,
  type RecordSink,
  RecordSplitter,
} from './record-splitter.ts'

/** Sequence numbers that are tried between two opened records. */
const MAX_TRIALS = 4096
/** After this many failures in a row the key is wrong, and searching is useless. */
const MAX_FAILURES = 16

/**
 * Opens the records of one direction. A record names neither its key nor its sequence number, so if the expected pair fails,
 * the other possible ones are tried and the tag decides. That follows the end of the handshake, KeyUpdate and lost records alike.
 */
class RecordOpener {
  /** The key and sequence number of the last record that was opened. */
  key: RecordKey | undefined
  sequence = -1
  /** Whether that record was not where it was expected, so that an unknown amount of content is lost. */
  hasJumped = false
  /** Since that record: records that were not opened, and bytes of an unknown number of records. */
  #skippedRecords = 0
  #skippedBytes = 0
  #failures = 0
  #trials = 0

  skip(length: number, isOneRecord: boolean): void {
    if (isOneRecord) this.#skippedRecords++
    else this.#skippedBytes += length
  }

  /** If this gives nothing, the caller has to `skip` the record. */
  open(record: Uint8Array): Plaintext | undefined {
    const { key } = this
    if (!key) return undefined
    const first = this.sequence + 1
    let opened = this.#try(record, key, first + this.#skippedRecords, false)
    if (opened || ++this.#failures > MAX_FAILURES) return opened
    const maxLost = this.#skippedRecords + Math.ceil(this.#skippedBytes / MIN_RECORD_LENGTH) + 1
    for (let lost = 0; !opened && lost <= maxLost && this.#trials++ < MAX_TRIALS; lost++)
      opened = (key.next && this.#try(record, key.next, lost, lost > 0)) ?? this.#try(record, key, first + lost, true)
    // A lost KeyUpdate can have been the only record under its key.
    if (!opened && key.next?.next) opened = this.#try(record, key.next.next, 0, true)
    return opened
  }

  #try(record: Uint8Array, key: RecordKey, sequence: number, isJump: boolean): Plaintext | undefined {
    const opened = key.open(record, sequence)
    if (!opened) return undefined
    this.key = key
    this.sequence = sequence
    this.hasJumped = isJump
    this.#skippedRecords = this.#skippedBytes = this.#failures = this.#trials = 0
    return opened
  }
}

interface DirectionContext {
  readonly peer: Peer
  readonly role: TlsRole
  readonly handshake: Handshake
  readonly crypto: TlsCrypto | undefined
  readonly index: RecordIndex | undefined
  readonly next: ByteStream
  readonly onAlert: (peer: Peer, time: number, alert: number | undefined) => void
  readonly onEncrypted: (peer: Peer, length: number) => void
}

const KEY_UPDATE_LENGTH = 5

export class TlsDirection implements RecordSink {
  readonly splitter = new RecordSplitter(this)
  keys: DirectionKeys | undefined
  isEncrypted = false
  hasOpened = false
  hasPlaintext = false
  hasGap = false
  failedRecords = 0
  readonly #context: DirectionContext
  readonly #opener = new RecordOpener()
  /** Whether a record was opened with an application key. Until then, a loss may be in the handshake and harmless. */
  #isEstablished = false
  #lostEarly = 0
  #position = 0
  /** How much longer a record is than its content. NaN once the padding has varied. */
  #overhead: number | undefined

  constructor(context: DirectionContext) {
    this.#context = context
  }

  record(bytes: Uint8Array, origin: Origin): void {
    const { handshake, role, peer, onAlert } = this.#context
    const type = bytes[0]
    if (this.isEncrypted || type === APPLICATION_DATA) this.#decrypt(bytes, origin)
    else if (type === HANDSHAKE) handshake.push(role, bytes.subarray(HEADER_LENGTH))
    // TLS 1.3 sends it only for middleboxes.
    else if (type === CHANGE_CIPHER_SPEC) this.isEncrypted = handshake.version === '1.2'
    // A longer alert is encrypted: the capture lacks the handshake.
    else onAlert(peer, origin.time, bytes.length === HEADER_LENGTH + 2 ? bytes[HEADER_LENGTH + 1] : undefined)
  }

  truncated(bytes: Uint8Array): void {
    const { handshake, role } = this.#context
    if (!this.isEncrypted && bytes[0] === HANDSHAKE) handshake.push(role, bytes.subarray(HEADER_LENGTH))
  }

  lose(length: number, isOneRecord: boolean, time: number): void {
    this.hasGap = true
    this.#context.handshake.lose(this.#context.role)
    this.#skip(length, isOneRecord, time)
  }

  end(time: number): void {
    this.splitter.end()
    if (!this.#isEstablished && this.#lostEarly > 0) this.#break(this.#lostEarly, time)
  }

  #decrypt(record: Uint8Array, origin: Origin): void {
    const { handshake, role, crypto, peer, onEncrypted } = this.#context
    const opener = this.#opener
    onEncrypted(peer, record.length)
    this.isEncrypted = true
    // Retried for each record, because a pcapng can have the secrets after the handshake.
    const keys = (this.keys ??= crypto && handshake.deriveKeys(role, crypto))
    opener.key ??= keys?.handshake ?? keys?.application
    const opened = opener.open(record)
    if (!opened) {
      if (keys && (keys.handshake || this.#isEstablished || handshake.version === '1.2')) this.failedRecords++
      return this.#skip(record.length, true, origin.time)
    }
    this.hasOpened = true
    if (opener.key === keys?.handshake) this.#lostEarly = 0
    else if (!this.#isEstablished) {
      this.#isEstablished = true
      // In TLS 1.2, record 0 is the Finished message.
      if (opener.sequence > (handshake.version === '1.2' ? 1 : 0)) this.#break(this.#lostEarly, origin.time)
    } else if (opener.hasJumped) this.#break(0, origin.time)
    this.#deliver(opened, record.length, origin)
  }

  #deliver({ type, content }: Plaintext, length: number, { time, place, mark }: Origin): void {
    const { peer, index, next, onAlert } = this.#context
    if (type === ALERT) onAlert(peer, time, content[1])
    if (type !== APPLICATION_DATA || content.length === 0) return
    const overhead = length - content.length
    this.#overhead = overhead === (this.#overhead ?? overhead) ? overhead : NaN
    this.hasPlaintext = true
    const position = this.#position
    this.#position += content.length
    index?.add({ position, place, mark, length, sequence: this.#opener.sequence, key: this.#opener.key! })
    next.push(peer, content, 0, content.length, { time, place, mark: position | 0 })
  }

  #skip(length: number, isOneRecord: boolean, time: number): void {
    this.#opener.skip(length, isOneRecord)
    const content = length - (this.#overhead ?? NaN)
    if (!this.#isEstablished) this.#lostEarly += length
    else if (isOneRecord && content > KEY_UPDATE_LENGTH) {
      this.#position += content
      this.#context.next.miss(this.#context.peer, content, time)
    } else this.#break(length, time)
  }

  /** A gap whose length in the plaintext is unknown. */
  #break(estimate: number, time: number): void {
    const { peer, index, next } = this.#context
    index?.addBreak()
    next.miss(peer, estimate, time, true)
  }
}
