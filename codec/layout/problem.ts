/** Problems found in bytes, as data. Their sentences are in format-problem.ts. */
import type { Range } from '../bytes/range.ts'

/** How serious a problem is, the worst first; `incomplete` is an error that more bytes would remove. */
export const SEVERITIES = ['error', 'incomplete', 'warning', 'info'] as const
export type Severity = (typeof SEVERITIES)[number]

/** Anything that has a severity. */
export interface Severe {
  readonly severity: Severity | 'none'
}

/** Whether bytes with a problem of this severity cannot be read to their end. */
export const isBroken = (severity: Severity | 'none' | undefined): boolean =>
  severity === 'error' || severity === 'incomplete'

/** The worst severity in a list; `none` for an empty list. */
export const worstOf = (problems: readonly Severe[]): Severity | 'none' =>
  SEVERITIES.find((severity) => problems.some((problem) => problem.severity === severity)) ?? 'none'

/** Sorts the worst first. */
export const bySeverity = (a: { readonly severity: Severity }, b: { readonly severity: Severity }): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity)

/** The size of the largest request that a broker accepts by default (socket.request.max.bytes). */
export const MAX_FRAME_BYTES = 100 * 2 ** 20

/** The codes of problems. Each comment says what `expected` and `actual` hold. */
export type ProblemCode =
  | 'truncated' // bytes needed; bytes that remain
  | 'negative-length' // smallest legal length; the length found
  | 'length-exceeds' // bytes that remain; bytes claimed
  | 'count-exceeds' // bytes that remain; elements claimed
  | 'null-not-allowed' // 0 or more; length found
  | 'bad-null-marker' // '1 or -1' or '0 or 1'; the byte found
  | 'varint-too-long' // maximum bytes; 'more', or the bytes that remain
  | 'trailing-bytes' // 0; bytes left over
  | 'size-mismatch' // bytes that follow; the size stated
  | 'inner-length-mismatch' // bytes used; bytes stated
  | 'size-twice' // the size of the frame; the one written before it
  | 'size-width' // 4; the bytes that it has
  | 'unknown-api' // 0 to the highest key known; key found
  | 'unknown-record-type' // the types known here; type found
  | 'unknown-version' // range known; version found
  | 'newer-version' // the newest known version, whose layout is used; version found
  | 'fits-kafka' // the user's schema file, which the frame does not fit; none
  | 'wrong-api' // key that was selected; key found
  | 'wrong-version' // version that was selected; version found
  | 'not-this-side' // the selected side
  | 'duplicate-tag' // one; tag found
  | 'tags-out-of-order' // more than the tag before; tag found
  | 'large-tag' // largest tag that an encoder writes; tag found
  | 'explicit-default' // absent; present
  | 'long-varint' // minimum bytes; bytes used (equal if it only has bits beyond its type)
  | 'odd-boolean' // 0 or 1; byte found
  | 'bad-utf8' // valid UTF-8; offset of the first bad byte
  | 'crc-mismatch' // computed, stored, both '0x...'
  | 'record-count' // records declared; records found
  | 'record-length' // bytes used or needed; bytes stated
  | 'batch-tail' // a batch; the rest of one
  | 'partial-batch' // bytes the batch needs; bytes that remain
  | 'unknown-magic' // 0 to 2; magic found
  | 'too-many-rows' // rows that are shown; bytes after them
  | 'zero-padding' // minimum bytes of a batch; zeros
  | 'inner-magic' // magic of the message around it; magic found
  | 'nested-wrapper' // no compression; the codec found
  | 'stream-truncated' // what the compressed stream needs at `offset`; what is there
  | 'stream-corrupt' // what it may hold there; what it holds
  | 'stream-checksum' // computed; stored
  | 'stream-over-limit' // the limit in bytes; 'more'
  | 'stream-trailing-bytes' // the start of a further stream; the bytes found
  | 'stream-nonstandard' // what Kafka writes at `offset`; the form that was tolerated
  | 'lz4-header-checksum' // over which bytes it should be computed; over which it was
  | 'left-out' // bytes that the input leaves out, or empty if that is not known; 0
  | 'gap' // the same, where decoding stops
  | 'not-opened' // format that is shown as it is; its name
  | 'wrong-form' // what belongs here; what is here
  | 'schema-missing' // schemas that were tried; the schema id
  | 'schema-ambiguous' // why the schema is not settled; its id, if that has a schema
  | 'wrong-schema' // the schema; why the bytes do not fit
  | 'value-encrypted' // the file of its schema; none
  | 'bytes-left-over' // the schema; bytes after its last field
  | 'unknown-fields' // the schema; the numbers of Protobuf fields
  | 'prefix-missing' // what the value is; its first byte
  | 'prefix-not-skipped' // bytes of the prefix; its schema id
  | 'id-width' // bytes of a schema id that a consumer expects; bytes that it has
  | 'replacement-characters' // none; none
  | 'trailing-newline' // the type of the data before it; its bytes
  | 'trailing-zeros' // the same
  | 'window-suffix' // the same
  | 'message-index-missing' // the message that fits; none
  | 'message-index-form' // the message that fits; what the indexes lack
  | 'message-index-not-skipped' // the message that fits; bytes of the indexes
  | 'wrong-message-index' // the message that they name; the one that fits, if any
  | 'json-encoding' // the kind of its schema; the schema's file
  | 'avro-container' // a warning about its schema, or nothing; why its records cannot be read, or nothing
  | 'invalid-value' // the format; the reason
  | 'kafka-json' // the first message and version that it fits; how many others it fits
  | 'not-recognised' // 'a batch' among batches, 'its start' after a gap; their number, if few or between batches
  | 'values-closed' // rows of keys and values that are shown; none
  | 'needs-api' // an API to read a response by; none

/** The mistake that gives the stored checksum; `changed-after` if no known mistake does. */
export type CrcCause =
  | 'zero'
  | 'crc-32'
  | 'crc-32c'
  | 'byte-order'
  | 'range-from-batch-start'
  | 'range-from-epoch'
  | 'range-from-magic'
  | 'range-from-crc'
  | 'range-records-only'
  | 'masked'
  | 'changed-after'

export interface Problem {
  readonly code: ProblemCode
  readonly severity: Severity
  /** Half-open range of bytes that the problem is about. */
  readonly start: number
  readonly end: number
  readonly path: string
  readonly expected: string | number
  readonly actual: string | number
  /** For a count that is too high: the minimum size of an element in bytes. */
  readonly least?: number
  /** For truncated bytes: whether they end inside a varint, whose full length is unknown. */
  readonly inVarint?: true
  /**
   * For a partial batch: whether its records field is not whole either, so that nothing shows a limit of the sender.
   * @internal
   */
  readonly inPartialField?: true
  /**
   * Set if the layout lists no further problem with this code.
   * @internal
   */
  readonly isLastListed?: true
  /** For a wrong checksum. */
  readonly cause?: CrcCause
  /** For a wrong checksum: its algorithm, and the bytes that it should cover. */
  readonly covers?: Range & { readonly sum: 'CRC-32' | 'CRC-32C' }
  /** For a compressed stream: the offset in the compressed bytes. */
  readonly offset?: number
  /**
   * For a stream that cannot be decompressed: the codec that the attributes name, and what the bytes are instead.
   * @internal
   */
  readonly stream?: { readonly codec: string; readonly kind: StreamKind }
  /**
   * The numbers, if one of them is masked because it was read from masked bytes.
   * @internal
   */
  readonly unmasked?: Pick<Problem, 'expected' | 'actual'>
}

/** What can stand where a batch should have its compressed records. */
export type StreamKind = 'gzip' | 'snappy' | 'lz4' | 'zstd' | 'uncompressed' | 'zlib' | 'snappy-frames' | 'lz4-block'
