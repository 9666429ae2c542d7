/** The types of Kafka's message-schema language: a parsed schema, and a message resolved at one version. */

/** An inclusive range of versions; `null` is the empty range. */
export type VersionRange = { readonly lo: number; readonly hi: number } | null

/** A field as written in the schema. `hi` of an open range ("3+") is `OPEN`. */
export interface FieldSchema {
  readonly name: string
  /** As written: `int32`, `[]string`, `TopicData`, `[]TopicData`. */
  readonly type: string
  readonly versions: VersionRange
  readonly nullableVersions: VersionRange
  readonly taggedVersions: VersionRange
  readonly tag?: number
  /** As written, unparsed: `"-1"`, `"0x7fffffff"`, `"null"`. */
  readonly default?: string
  /** Overrides the flexible versions of the message; only RequestHeader.ClientId does this. */
  readonly flexibleVersions?: VersionRange
  readonly mapKey?: boolean
  readonly ignorable?: boolean
  readonly entityType?: string
  readonly about?: string
  readonly zeroCopy?: boolean
  /** Fields of a struct declared inline. */
  readonly fields?: readonly FieldSchema[]
  /**
   * Set if it is from a user's file, and Kafka's message has no such field.
   * @internal
   */
  readonly isOwn?: true
}

export interface StructSchema {
  readonly name: string
  readonly versions: VersionRange
  readonly fields: readonly FieldSchema[]
}

export interface MessageSchema {
  readonly name: string
  /** `request`, `response`, `header`, `data`, `metadata`, `coordinator-key`, `coordinator-value` ... */
  readonly type: string
  readonly apiKey?: number
  readonly validVersions: VersionRange
  readonly flexibleVersions: VersionRange
  readonly deprecatedVersions?: VersionRange
  readonly listeners?: readonly string[]
  readonly latestVersionUnstable?: boolean
  readonly fields: readonly FieldSchema[]
  readonly commonStructs: readonly StructSchema[]
  /**
   * For a message that has versions from a user's file: the schema that decides each version.
   * @internal
   */
  readonly at?: ((version: number) => MessageSchema) | undefined
  /**
   * Beside `at`: the text of the user's file for this message, if it has one.
   * @internal
   */
  readonly source?: string | undefined
  /**
   * Beside `source`: why Kafka would not build that file.
   * @internal
   */
  readonly buildWarning?: string | undefined
  /**
   * The name to show, if a user's file gives one of Kafka's keys another name.
   * @internal
   */
  readonly draftName?: string | undefined
  /**
   * Set in a result of `at` if a user's file decides that version.
   * @internal
   */
  readonly own?: OwnVersion
}

/** What reads fields of Kafka's messages by their names. */
export type FieldReader = 'tap' | 'records' | 'findings'

/** A version of a message that a user's file decides. */
export interface OwnVersion {
  /** The file's name, ready for display. */
  readonly file: string
  /** The files of both messages of its API. */
  readonly files: readonly { readonly name: string; readonly text: string }[]
  /** Whether Kafka has this API. */
  readonly isOfKafka: boolean
  /** Whether the file renames or removes a field of Kafka's, or gives it another type; and who needs such a field. */
  readonly hasLostFields: boolean
  readonly missedBy: readonly FieldReader[]
  /** Whether these bytes are a whole body by Kafka's schema of the same version. */
  readonly fitsKafka: (bytes: Uint8Array, start: number, end: number) => boolean
}

export type ScalarType =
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
  | 'bytes'
  | 'records'

export type ResolvedType =
  | { readonly kind: ScalarType }
  | { readonly kind: 'struct'; readonly struct: ResolvedStruct }
  | { readonly kind: 'array'; readonly element: ResolvedType }

/** A struct at one version: plain fields in wire order, tagged fields by ascending tag. */
export interface ResolvedStruct {
  readonly name: string
  /** Whether a tagged-field section ends it. */
  readonly flexible: boolean
  readonly fields: readonly ResolvedField[]
  readonly tagged: readonly ResolvedField[]
}

export interface ResolvedField {
  /** The name in Kafka's schema: `TopicId`. */
  readonly name: string
  /** The key in a Value: `topicId`. */
  readonly key: string
  readonly type: ResolvedType
  readonly nullable: boolean
  /** Whether lengths are unsigned varints plus one. */
  readonly compact: boolean
  /** -1 where the field is not tagged at this version. */
  readonly tag: number
  readonly default: Value
  readonly schema: FieldSchema
}

export interface ResolvedMessage extends ResolvedStruct {
  readonly schema: MessageSchema
  readonly version: number
}

/** A tagged field that the schema does not know; its bytes are kept. */
export interface UnknownTaggedField {
  readonly tag: number
  readonly data: Uint8Array
}

/**
 * The value of a message: int64 is bigint, bytes and records are Uint8Array, uuid is Kafka's base64 text, struct keys
 * are camelCase, unknown tagged fields are `_unknownTaggedFields`.
 */
export type Value =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | readonly Value[]
  | { readonly [key: string]: Value | readonly UnknownTaggedField[] }

export type StructValue = { readonly [key: string]: Value | readonly UnknownTaggedField[] }
