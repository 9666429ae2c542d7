/**
 * Opens the records of one direction. A record names neither its key nor its sequence number, so if the expected pair fails,
 * the other possible ones are tried and the tag decides. That follows the end of the handshake, KeyUpdate and lost records alike.
 */
import { MIN_RECORD_LENGTH, type Plaintext, type RecordKey } from './record-key.ts'

/** Sequence numbers that are tried between two opened records. */
const MAX_TRIALS = 4096
/** After so many failures in a row the key is wrong, and searching is of no use. */
const MAX_FAILURES = 16

export class RecordOpener {
  /** Of the last record that was opened. */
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
