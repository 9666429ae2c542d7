/**
 * Reads the compressed fixtures: what Kafka's own code writes; README.md beside this file describes them. For tests
 * only.
 */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { MessageSchema } from '../index.ts'
import { hexDecode, parseSchema } from '../index.ts'

/** One message at one version, as Kafka wrote it. */
export interface Vector {
  readonly message: string
  /** For a coordinator or metadata record its record type. */
  readonly apiKey: number | null
  readonly type: string
  readonly version: number
  readonly flexible: boolean
  readonly headerVersion: number | null
  readonly case: 'smallest' | 'nulls' | 'rich' | 'unknown-tags'
  readonly seed?: number
  /** As Kafka's JSON converters write it. */
  readonly value: unknown
  readonly body: string
  /** For requests and responses: the header's value, and size, header and body as bytes. */
  readonly header?: { readonly correlationId: number; readonly clientId?: string | null }
  readonly frame?: string
  /** The body after its int16 version or record type. */
  readonly prefixed?: string
  /** The body after frame version, record type and version as unsigned varints. */
  readonly framed?: string
  readonly unknownTags?: readonly HexTag[]
  readonly headerUnknownTags?: readonly HexTag[]
}

export interface HexTag {
  readonly tag: number
  readonly dataHex: string
}

/** A record set and the result of Kafka's reader. */
export interface RecordSet {
  readonly case: string
  readonly hex: string
  readonly expect: {
    /** Kafka's own exception; then there are no batches. */
    readonly error?: string
    readonly batches: readonly ExpectedBatch[]
    readonly partialTrailing: boolean
    readonly bytesRead: number
    readonly totalBytes: number
  }
}

/** An entry of a message set as it is stored, with or without other messages in it. */
export interface ExpectedMessage {
  readonly offset: number | string
  readonly messageSize: number
  readonly magic: number
  readonly compression: string
  readonly crc: number
  readonly attributes: number
  /** Only with magic 1. */
  readonly timestamp?: number | string
  /** Base64, like the value. A message that wraps others does not have it. */
  readonly key: string | null
  readonly value?: string | null
}

/** The fields of one batch; those of magic 0 and 1 are an ExpectedMessage with these fields too. */
export interface ExpectedBatch extends ExpectedMessage {
  /** For a message that wraps others: the entries in it. With magic 1 their offsets are relative. */
  readonly innerEntries?: readonly ExpectedMessage[]
  readonly compressedValueLength?: number
  readonly position: number
  readonly sizeInBytes: number
  readonly computedCrc: number
  readonly crcValid: boolean
  readonly baseOffset: number | string
  readonly batchLength: number
  readonly partitionLeaderEpoch: number
  readonly lastOffsetDelta: number
  readonly baseTimestampRaw: number | string
  readonly maxTimestamp: number | string
  readonly producerId: number | string
  readonly producerEpoch: number
  readonly baseSequence: number
  readonly recordsCount: number
  readonly records: readonly ExpectedRecord[]
}

export interface ExpectedRecord {
  readonly offset: number | string
  readonly timestamp: number | string
  readonly attributes: number
  readonly offsetDelta: number
  readonly sizeInBytes: number
  /** Base64. */
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly { readonly key: string; readonly value: string | null }[]
}

const file = (name: string): URL => new URL(`vectors/${name}`, import.meta.url)

function load(name: string): unknown[] {
  const text = gunzipSync(readFileSync(file(`${name}.jsonl.gz`))).toString('utf8')
  return text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown)
}

/** All requests, responses and data, 3505 lines. */
export const messageVectors = (): Vector[] => ['requests', 'responses', 'data'].flatMap(load) as Vector[]
export const unknownTagVectors = (): Vector[] => load('unknown-tagged-fields') as Vector[]
/** For the messages with schemas from `testSchema`. */
export const testMessageVectors = (): Vector[] => load('test-messages') as Vector[]
export const recordSets = (): RecordSet[] => load('record-batches') as RecordSet[]

/** The text of a schema from the tests of Kafka's generator. */
export const testSchemaText = (name: string): string => readFileSync(file(`schemas/${name}.json`), 'utf8')

const schemas = new Map<string, MessageSchema>()

/** A schema from the tests of Kafka's generator; the same object each time. */
export function testSchema(name: string): MessageSchema {
  const schema = schemas.get(name) ?? parseSchema(testSchemaText(name))
  schemas.set(name, schema)
  return schema
}

/** The bytes of valid hex. */
export function bytesOf(hex: string): Uint8Array {
  const bytes = hexDecode(hex)
  if (!bytes) throw new Error(`no hex: ${hex.slice(0, 40)}`)
  return bytes
}

/** The name of a vector in a failure. */
export const nameOf = ({ message, version, case: kind, seed }: Vector): string =>
  `${message} v${version} ${kind}${seed === undefined ? '' : ` ${seed}`}`
/** Hex, which may have spaces, with its size before it. */
export function framed(text: string): Uint8Array {
  const hex = text.replaceAll(' ', '')
  return bytesOf((hex.length / 2).toString(16).padStart(8, '0') + hex)
}