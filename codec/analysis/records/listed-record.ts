/** One occurrence of a record in a conversation. Its key and value are decoded on first use, with secrets masked. */
import { hexEncode } from '../../bytes/hex.ts'
import { uint16At, type Long } from '../../bytes/numbers.ts'
import { skipPrintableAscii } from '../../bytes/search-bytes.ts'
import { valueOf } from '../../frame/value-of.ts'
import { isMaskedWhole, type PrintedRecord } from '../../input/model/printed-record.ts'
import { opened } from '../../frame/nested-formats.ts'
import { isBroken } from '../../layout/problem.ts'
import { findSecrets, MASK, maskBytes } from '../../layout/secrets.ts'
import { toKafkaJson } from '../../message/kafka-json.ts'
import type { RecordFormats } from '../../nested/field-formats.ts'
import { decodeNested } from '../../nested/decode-nested.ts'
import type { NestedFormat } from '../../nested/nested-format.ts'
import { findRecordSecrets, startsLikeConnectKey } from '../../nested/secrets/secret-records.ts'
import { METADATA_RECORD } from '../../nested/catalog-formats.ts'
import { everyRecord, type PlainRecord } from '../../records/walk-records.ts'
import { detectHeader, mayBeSchemaHeader } from '../../nested/registry/framing.ts'
import { type ResolvedValue, resolveValue } from '../../nested/values/resolve.ts'
import type { RecordPart, Schemas } from '../../nested/values/types.ts'

/** What the records of a batch have in common. */
export interface BatchContext {
  readonly frame: number
  /** The offset of the batch in its frame. */
  readonly start: number
  /** Null if only the id is known, or neither. */
  readonly topic: string | null
  readonly topicId: string | undefined
  readonly partition: number | null
  readonly isControl: boolean
  /** Also true for rejected records that were sent in a transaction which was then aborted. */
  readonly isAborted: boolean
  /** Undefined for records outside a transaction, for control records and for rejected ones. */
  readonly transaction: 'committed' | 'aborted' | 'unknown' | undefined
  /** @internal Whether its transaction is unknown, and nothing in the input suggests that it has ended. */
  readonly isOpen?: boolean
  readonly hasWrongCrc: boolean
  /** Whether the end of the batch is missing. */
  readonly isTruncated: boolean
  /** @internal Whether it is in a snapshot of the metadata log, whose offsets only count its own records. */
  readonly isSnapshot?: boolean | undefined
  /** @internal The name of its folder, if its partition has several, such as those of replicas. */
  readonly folder?: string | undefined
  /** The error with which the broker responded to produced records. After some errors they can be stored all the same. */
  readonly error: string | undefined
  readonly outcome: 'rejected' | 'unknown' | undefined
  /** The formats of key and value, for control records and Kafka's internal topics. */
  readonly formats: RecordFormats | undefined
  /** @internal */
  readonly isMetadataLog: boolean
  readonly showSecrets: boolean
  readonly schemas: Schemas
  /** The parts that have a schema id in this batch, or in an earlier one of the topic. */
  readonly framedParts: Set<RecordPart>
  /** Only for a record that a tool printed. */
  readonly caveats?: PrintedRecord['caveats'] | undefined
}

export interface DecodedPart extends Omit<ResolvedValue, 'format' | 'text'> {
  /** `kafka` is a structure of Kafka's own. `unknown` is what a tool did not print. */
  readonly format: ResolvedValue['format'] | 'kafka' | 'masked' | 'unknown'
  /** The text itself, hex for bytes, and otherwise JSON. */
  readonly text: string
  readonly hasSecrets?: boolean
}

const MASKED: DecodedPart = { format: 'masked', text: MASK, hasSecrets: true }

const UNKNOWN: DecodedPart = { format: 'unknown', text: '' }

/** The first byte of U+FFFD, which marks bytes that were lost in a string. */
const REPLACEMENT_START = 0xef

/** Every framing and binary format has a control character or starts outside ASCII, and JSON loses its line breaks. */
function isSingleLine(bytes: Uint8Array, start = 0, end = bytes.length): boolean {
  for (let at = skipPrintableAscii(bytes, start, end); at < end; at = skipPrintableAscii(bytes, at + 1, end))
    if (at === start || bytes[at]! < 0x80 || bytes[at] === REPLACEMENT_START) return false
  return true
}

/** Whether nothing gives the text in this batch a schema or a mask, unless a record itself does. */
export const isPlainBatch = ({ schemas, formats, framedParts, isMetadataLog }: BatchContext): boolean =>
  !formats && !isMetadataLog && schemas.all.length === 0 && framedParts.size === 0

const isLiteralPart = (bytes: Uint8Array, start: number, end: number): boolean =>
  isSingleLine(bytes, start, end) && !startsLikeConnectKey(bytes, start)

const isPlainHeaderKey = (bytes: Uint8Array, start: number, end: number): boolean =>
  skipPrintableAscii(bytes, start, end) === end && !mayBeSchemaHeader(bytes, start)

/** For the uncompressed records of a plain batch: true only if `isLiteral` holds for every key and value. */
export const areAllLiteral = (records: Uint8Array, count: number): boolean =>
  everyRecord(records, count, isLiteralPart, isPlainHeaderKey)

export class ListedRecord {
  /** @internal For a printed record: the parts of `raw` that have asterisks for secrets. */
  maskedParts: Readonly<Record<RecordPart | 'headers', boolean>> | undefined
  #isKeyLiteral: boolean | undefined
  #isValueLiteral: boolean | undefined
  #key: DecodedPart | null | undefined
  #value: DecodedPart | null | undefined
  #areHeadersSearched = false

  constructor(
    readonly batch: BatchContext,
    /** Its position in the batch. */
    readonly index: number,
    readonly raw: Pick<PlainRecord, 'key' | 'value' | 'headers'>,
    /** Null for a produced record without a successful response. */
    readonly offset: Long | null,
    readonly timestamp: Long | null,
  ) {}

  /** Whether a key or value that is text needs no decoding: nothing gives it a schema, a problem or a mask. */
  get isPlain(): boolean {
    const { headers } = this.raw
    if (this.isUnknown('key') || this.isUnknown('value')) return false
    if (!isPlainBatch(this.batch) || this.maskedParts || this.#hasSecrets()) return false
    return !detectHeader(headers, 'key') && !detectHeader(headers, 'value')
  }

  /** Whether decoding the part would show the bytes as they are and find no problem, so that a search can skip it. */
  isLiteral(part: RecordPart): boolean {
    const { key, value } = this.raw
    return part === 'key'
      ? (this.#isKeyLiteral ??= this.isPlain && (!key || isSingleLine(key)))
      : (this.#isValueLiteral ??= this.isPlain && (!value || isSingleLine(value)))
  }

  /** @internal Whether it is shown with a secret masked. */
  get isMasked(): boolean {
    if (this.maskedParts) return true
    const { showSecrets, isMetadataLog } = this.batch
    return !showSecrets && (isMetadataLog ? this.value?.hasSecrets === true : this.#hasSecrets())
  }

  /** @internal Whether a part that was searched so far has a secret masked. */
  get isSearchMasked(): boolean {
    const inHeaders = this.#areHeadersSearched && this.maskedParts?.headers === true
    return inHeaders || this.#key?.hasSecrets === true || this.#value?.hasSecrets === true
  }

  /** @internal The headers, for a filter. */
  searchHeaders(): PlainRecord['headers'] {
    this.#areHeadersSearched = true
    return this.raw.headers
  }

  /** Control records and those of a truncated batch are listed, but are in no count. */
  get isCounted(): boolean {
    return !this.batch.isControl && !this.batch.isTruncated
  }

  /** Whether a tool printed the record without this part. */
  isUnknown(part: RecordPart): boolean {
    return this.raw[part] === null && this.batch.caveats?.[part] !== undefined
  }

  /** Whether its key or value was decoded, or searched without that. */
  get isDecoded(): boolean {
    return (
      this.#key !== undefined || this.#value !== undefined || (this.#isKeyLiteral ?? this.#isValueLiteral) !== undefined
    )
  }

  /** @internal Whether the part was decoded so far. */
  hasDecoded(part: RecordPart): boolean {
    return (part === 'key' ? this.#key : this.#value) !== undefined
  }

  get key(): DecodedPart | null {
    if (this.isUnknown('key')) return UNKNOWN
    const { key } = this.raw
    return (this.#key ??=
      key && this.#noteMask('key', this.#decodeOwn(key, this.batch.formats?.key) ?? this.#resolve(key, 'key')))
  }

  get value(): DecodedPart | null {
    if (this.isUnknown('value')) return UNKNOWN
    return (this.#value ??= this.raw.value && this.#noteMask('value', this.#decodeValue(this.raw.value)))
  }

  #noteMask(part: RecordPart, decoded: DecodedPart): DecodedPart {
    if (this.maskedParts?.[part] !== true) return decoded
    return isMaskedWhole(this.raw[part]!) ? MASKED : { ...decoded, hasSecrets: true }
  }

  #decodeValue(bytes: Uint8Array): DecodedPart {
    const { formats, isControl, topic, isMetadataLog, showSecrets } = this.batch
    const { key } = this.raw
    // A segment of the metadata log can be given without the folder that names its topic.
    const mayBeMetadata = topic === null && !key && bytes[0] === 1
    const format = formats
      ? formats.value(key ? uint16At(key, isControl ? 2 : 0) : -1, key)
      : mayBeMetadata
        ? METADATA_RECORD
        : undefined
    const own = this.#decodeOwn(bytes, format)
    if (own) return own
    const value = this.#resolve(bytes, 'value')
    // There, a record of an unknown type can have any secret.
    const isUnread = isMetadataLog && value.format === 'bytes'
    return !showSecrets && (isUnread || this.#hasSecrets()) ? MASKED : value
  }

  #hasSecrets(): boolean {
    const { key, value } = this.raw
    const { isMetadataLog: inSecretTopic, hasWrongCrc, caveats } = this.batch
    // A printed record was judged when it was read.
    if (!value || caveats) return false
    return findRecordSecrets(key, value, { inSecretTopic, isDamaged: () => hasWrongCrc }).length > 0
  }

  #decodeOwn(bytes: Uint8Array, format: NestedFormat | undefined): DecodedPart | undefined {
    if (!format?.fits(bytes)) return undefined
    const layout = opened(decodeNested(bytes, format))
    const { schema, version = 0, readAs = version } = layout.subject
    const secrets = this.batch.showSecrets ? [] : findSecrets(layout)
    const hasSecrets = secrets.length > 0
    const shown = hasSecrets ? decodeNested(maskBytes(bytes, secrets), format) : layout
    if (!schema || shown.problems.some(({ severity }) => isBroken(severity))) return hasSecrets ? MASKED : undefined
    const text = JSON.stringify({ type: schema.name, data: toKafkaJson(schema, readAs, valueOf(shown)) })
    return { format: 'kafka', text, hasSecrets }
  }

  #resolve(bytes: Uint8Array, part: RecordPart): DecodedPart {
    const { schemas, topic, topicId, framedParts } = this.batch
    const value = resolveValue(bytes, {
      schemas,
      part,
      topic: topic ?? topicId,
      headers: this.raw.headers,
      expectsPrefix: framedParts.has(part),
    })
    return value.text === undefined ? { ...value, text: hexEncode(bytes) } : (value as DecodedPart)
  }
}
