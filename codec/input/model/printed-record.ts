/** What a tool's output says about a record. */
import type { Long } from '../../bytes/numbers.ts'
import { ASTERISK, type Secrecy } from '../../layout/secrets.ts'
import { ALL_ROWS, type SecretMark } from '../../nested/secrets/echoed-secrets.ts'
import type { RecordHeader } from '../../records/value.ts'

/**
 * Why a key or value is not the record's bytes: the tool left it out, printed an object's identity such as `[B@1a2b3c`, or
 * printed what a deserializer made of it.
 */
export type PartCaveat = 'not-printed' | 'reference' | 'deserialized'

/** What had to be guessed in a tool's output, or is missing from it. */
export type PrintedNote =
  | 'base64'
  | 'not-base64'
  | 'code-page'
  | 'utf-8'
  | 'key-or-headers'
  | 'schema-ids'
  | 'joined-lines'
  | 'split-headers'
  | 'header-names'

/** What kafka-dump-log says about a record's batch. */
export interface DumpedBatch {
  /** The path of its segment, if the dump names it. */
  readonly file: string | undefined
  /** Its first offset, and the one after its last. With its positions, they cover any empty batches before it. */
  readonly first: Long
  readonly end: Long
  /** Where it begins and ends in the segment; NaN if unknown. */
  readonly position: number
  readonly endPosition: number
  /** The producer id, if it is part of a transaction. */
  readonly transaction: Long | undefined
  readonly hasWrongCrc: boolean
}

/** A record as a tool printed it. What the tool left out is null. Numbers beyond 2^53 are bigint. */
export interface PrintedRecord {
  readonly topic: string | null
  readonly partition: number | null
  readonly offset: number | bigint | null
  /** Milliseconds since 1970. */
  readonly timestamp: number | bigint | null
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers: readonly RecordHeader[]
  readonly caveats: { readonly key?: PartCaveat | undefined; readonly value?: PartCaveat | undefined }
  /** @internal */
  readonly batch?: DumpedBatch | undefined
  /** @internal */
  readonly isControl?: boolean
  /** @internal */
  readonly note?: PrintedNote
  /**
   * The parts of which the tool printed only the first bytes.
   * @internal
   */
  readonly truncated?: readonly ('key' | 'value' | 'headers')[]
  /**
   * Why the tool could not deserialize the key or value.
   * @internal
   */
  readonly error?: string
  /**
   * Its parts with asterisks, if it has a secret. A part without one is the record's own object.
   * @internal
   */
  readonly masked?: Pick<PrintedRecord, 'key' | 'value' | 'headers'> & { readonly secrecy: Secrecy }
}

/** The key or the value of a printed record. A key that is plain text appears only in its record. */
export interface PrintedPart {
  readonly record: PrintedRecord
  readonly part: 'key' | 'value'
  /**
   * The same part of an earlier record of the topic, if that starts like a registry's prefix.
   * @internal
   */
  readonly precedent?: Uint8Array | undefined
}

/** The record as an output shows it. */
export const asShown = (record: PrintedRecord, showSecrets = false): PrintedRecord =>
  showSecrets || !record.masked ? record : { ...record, ...record.masked }

export const isMaskedWhole = (masked: Uint8Array): boolean => masked.every((byte) => byte === ASTERISK)

/** One, if this key or value has a secret. */
export function listSecretMarks(printed: PrintedPart | undefined): SecretMark[] {
  const masked = printed?.record.masked
  if (!masked || masked[printed.part] === printed.record[printed.part]) return []
  return [[isMaskedWhole(masked[printed.part]!) ? ALL_ROWS : ROOT_PATH, masked.secrecy]]
}

export const ROOT_PATH = ''
