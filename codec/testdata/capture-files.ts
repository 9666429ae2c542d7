/** Reads the frames of captured traffic and an independent dissection of them; README.md beside this file describes both. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

/** A frame between a real client and a broker. */
export interface CapturedFrame {
  readonly capture: string
  /** The TCP connection, and the index of the frame in it. */
  readonly stream: number
  readonly n: number
  readonly side: 'request' | 'response'
  readonly apiKey: number
  /** For a response: the version of its request. */
  readonly version: number
  readonly hex: string
}

/** A frame with record sets, in the order of its partitions; empty and null ones have no bytes. */
export interface RecordsFrame extends CapturedFrame {
  readonly recordSets: readonly CapturedSet[]
}

export interface CapturedSet {
  readonly topic?: string
  readonly topicId?: string
  readonly partition: number
  readonly bytes: number
  /** One for each batch or older message. */
  readonly magic: readonly number[]
  /** Compression of each, as in the attributes. */
  readonly codecs: readonly number[]
  /** For all batches together; messages in a wrapper keep the offsets in their bytes. */
  readonly records: readonly CapturedRecord[]
}

export interface CapturedRecord {
  readonly offset: number
  /** -1 where the format does not have it. */
  readonly timestamp: number
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly (readonly [key: string, value: string | null])[]
  readonly control?: true
}

/** A frame with structures in its bytes fields. */
export interface PayloadFrame extends CapturedFrame {
  /** Its body with Go names; bytes are base64. */
  readonly body: Readonly<Record<string, unknown>>
}

/** Every capture, also those without a frame in the fixtures. */
export const CAPTURES = [
  'franz-go-admin',
  'java-client',
  'kafka-python-xerial',
  'kafkajs-admin-txn',
  'kafkajs-session',
  'kcat-0.9-0.10',
  'kcat-bigfetch-mtu1500',
  'kcat-group-new',
  'kcat-group-sll',
  'kcat-midstream',
  'kcat-produce-codecs',
  'kcat-snaplen192',
  'kcat-tls-opaque',
  'midstream-cut',
  'sarama-versions',
  'sasl-authenticate',
  'sasl-raw-tokens',
] as const

function load(name: string): unknown[] {
  const compressed = readFileSync(`${import.meta.dirname}/${name}.jsonl.gz`)
  return gunzipSync(compressed)
    .toString('utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown)
}

export const recordsFrames = (): RecordsFrame[] => load('frames/capture-records') as RecordsFrame[]
export const payloadFrames = (): PayloadFrame[] => load('frames/capture-payloads') as PayloadFrame[]
/** Size and token, without a header, as they follow SaslHandshake v0; `apiKey` and `version` are null. */
export const saslTokens = (): Pick<CapturedFrame, 'capture' | 'side' | 'hex'>[] =>
  load('frames/capture-sasl-tokens') as CapturedFrame[]

/** Whole conversations of real clients with Apache Kafka 4.4.0, in the order in which frames ended. */
export const kafkaFrames = (): CapturedFrame[] => load('frames/capture-kafka') as CapturedFrame[]

/** The first log segment of each of Kafka's own topics, after these conversations. */
export const kafkaSegments = (): { topic: string; hex: string }[] =>
  load('files/capture-segments') as { topic: string; hex: string }[]

/** The name of a frame in a failure. */
export const frameName = ({ capture, stream, n }: CapturedFrame): string => `${capture}, stream ${stream}, frame ${n}`