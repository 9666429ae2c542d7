/** The shape of a row: its name, how its bytes are read, and its role among its neighbours. */
import type { ResolvedField, ResolvedMessage, ResolvedStruct, ResolvedType, Value } from '../schema/types.ts'
import type { Tape } from './tape.ts'
import type { LayoutSubject } from './layout.ts'
import type { Notation } from './notation.ts'

/**
 * The message whose fields are a row's children: a body, a header or a nested structure. Undefined for structs that are
 * only part of a message.
 */
export const messageOfShape = ({ struct }: NodeShape): ResolvedMessage | undefined =>
  struct && 'schema' in struct ? (struct as ResolvedMessage) : undefined

/** The seven colour-coded regions of the legend. */
export const REGIONS = ['frame', 'header', 'request', 'batch', 'record', 'response', 'tags'] as const
export type Region = (typeof REGIONS)[number]

export const REGION_NAMES: Readonly<Record<Region, string>> = {
  frame: 'frame size',
  header: 'header',
  request: 'request body',
  batch: 'RecordBatch',
  record: 'Record',
  response: 'response body',
  tags: 'tagged_fields',
}

/** Bytes that are no message, such as a metadata record or an assignment, have the colour of a request's body. */
export function nameRegion(region: Region, subjects: readonly LayoutSubject[]): string {
  const hasBody = subjects.some(({ kind, schema }) => kind === 'frame' || schema?.type === region)
  return (region === 'request' || region === 'response') && !hasBody ? 'data' : REGION_NAMES[region]
}

/**
 * How the bytes of a row become a value; `none` for groups and for bytes that were not read. `uvarlong` to `double` are
 * the encodings of Protocol Buffers: 64-bit varints, unsigned and in two's complement, and little-endian numbers.
 * `msgpack` is a type byte with its number, boolean, nil, length or count.
 */
export type ValueCode =
  | 'bool'
  | 'int8'
  | 'int16'
  | 'uint16'
  | 'int32'
  | 'uint32'
  | 'int64'
  | 'float64'
  | 'uuid'
  | 'string'
  | 'compactString'
  | 'bytes'
  | 'compactBytes'
  | 'uvarint'
  | 'varint'
  | 'varlong'
  | 'uvarlong'
  | 'signedVarlong'
  | 'fixed32'
  | 'sfixed32'
  | 'fixed64'
  | 'sfixed64'
  | 'float'
  | 'double'
  | 'msgpack'
  | 'rawBytes'
  | 'rawText'
  | 'struct'
  | 'array'
  | 'compactArray'
  | 'records'
  | 'compactRecords'
  | 'none'

/** The codes of rows whose value is bytes. */
export const BYTES_CODES: ReadonlySet<ValueCode> = new Set(['bytes', 'compactBytes', 'rawBytes'])

/**
 * The role of a row. `count` counts the elements beside it; `measure` holds the size in bytes of everything after it in
 * its parent (of the whole frame for `size`); `prefix` is the varint length of the next row, `nullContent` is the -1
 * that replaces it for null; `checksum` covers the rest of its parent; `marker` says whether a struct is null;
 * `undecoded` is the rest after a failed read; `opaque` is not read on purpose. A `message` is an entry of a message
 * set (magic 0 or 1), `opaqueMessage` one of an unknown format. Several siblings can be an `entry` with the same name,
 * with other rows between them.
 */
export type Role =
  | 'root'
  | 'group'
  | 'field'
  | 'element'
  | 'count'
  | 'compactCount'
  | 'measure'
  | 'compactMeasure'
  | 'prefix'
  | 'nullContent'
  | 'marker'
  | 'checksum'
  | 'tagCount'
  | 'tag'
  | 'tagNumber'
  | 'tagData'
  | 'batch'
  | 'record'
  | 'recordHeader'
  | 'message'
  | 'opaqueMessage'
  | 'padding'
  | 'entry'
  | 'undecoded'
  | 'opaque'

/** Whether a row holds the size in bytes of what follows it, in either encoding. */
export const isMeasure = (role: Role): boolean => role === 'measure' || role === 'compactMeasure'

export interface NodeShape {
  /** The segment of the path (`Topics`, `apiKey`); for an element the name of its type. */
  readonly name: string
  /** The name that the tree shows, if it differs from `name`: `request_api_key`. */
  readonly label?: string
  /** The type as the tree shows it: `int32`, `compact_string`, `[]TopicData`. */
  readonly type: string
  readonly region: Region
  readonly role: Role
  readonly code: ValueCode
  readonly nullable?: boolean
  /** The field of the schema, if the row is a field or an element of one. */
  readonly field?: ResolvedField
  /** The struct whose fields are the row's children. */
  readonly struct?: ResolvedStruct
  /**
   * For the root of a part: the fields from its message down to its array, which is the last.
   * @internal
   */
  readonly within?: readonly ResolvedField[]
  /**
   * For the entry of a tagged field: whether its struct has the same tag before.
   * @internal
   */
  readonly isRepeated?: boolean
  /**
   * For the undecoded start of a string or bytes inside which the input ends: the shape of that field.
   * @internal
   */
  readonly startOf?: NodeShape
  /** The nested format that the rows below this row show: `ConsumerProtocolSubscription v3`. */
  readonly carries?: string
  /**
   * Whether the schema in `carries` only fits the bytes, and nothing names it.
   * @internal
   */
  readonly isGuessedSchema?: boolean | undefined
  /** The name of that format. */
  readonly format?: string
  /** Whether the value is a password or a token, which is masked unless the user reveals it. */
  readonly secret?: boolean
  /**
   * Whether it is masked only because it is not known to be harmless.
   * @internal
   */
  readonly isUnvetted?: boolean
  /**
   * Whether it is masked only because it may be part of a secret.
   * @internal
   */
  readonly isSuspected?: boolean
  /** The key of the description of a row without a schema field: `frame.size`, `batch.crc`, `array.count`. */
  readonly words?: string
  /** For an array: the type of its elements. */
  readonly element?: ResolvedType
  /** For a key, value or name in a record: how its length is written, which has a row before it. */
  readonly lengthCode?: 'varint' | 'int32'
  /**
   * For a row in a nested format that can be edited: encodes a value with its length prefix. Throws EncodeError. Rows of
   * messages and records need none, because `edit/encode-node.ts` encodes them by the other members of their shape.
   */
  readonly encode?: (value: Value) => Uint8Array
  /** For an array in a nested format: encodes one element. */
  readonly encodeElement?: (value: Value) => Uint8Array
  /** For an array in a nested format: the value of a new element. */
  readonly newElement?: () => Value
  /** For an array that is written in blocks: encodes it from its elements. Edits take these as bytes. */
  readonly joinElements?: (elements: readonly Uint8Array[]) => Uint8Array
  /**
   * For the data of a key or value: the value of its schema to start from.
   * @internal
   */
  readonly encodeZero?: (() => Uint8Array) | undefined
  /** Whether `encode` gives the bytes of the parent: another union index needs another value after it. */
  readonly encodesParent?: boolean
  /** The description from a user's schema. */
  readonly about?: string
  /** The names of values, as of an enum. */
  readonly names?: Readonly<Record<number, string>>
  /** What a value stands for, such as the date of a timestamp. */
  readonly meaning?: (value: Value) => string | undefined
  /**
   * For bytes that are shown and typed as their `meaning`.
   * @internal
   */
  readonly notation?: Notation
  /** For the data of a key or value: its id or topic, such as `id:12`, and the files that decoded it, its own first. */
  readonly schemaUse?: {
    readonly target: string
    readonly files: readonly string[]
    readonly message?: string | undefined
    readonly isChosen: boolean
    /** Whether its id has other candidates too. */
    readonly isGuess?: boolean
  }
  /** For compressed data in a key or value: adds the rows of the decompressed bytes. */
  readonly readInflated?: (tape: Tape) => void
  /** The codec of that data. */
  readonly codec?: 'zlib' | 'deflate' | 'snappy' | 'zstd'
}
