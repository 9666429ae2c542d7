/** Frames with a given secret of each kind, and a search for any four of its bytes in the encodings that we write. */
import * as fc from 'fast-check'
import { utf8Encode } from '../bytes/utf8.ts'
import { uuidBytes } from '../bytes/uuid.ts'
import { getApi } from '../catalog/apis.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import { encodeFrame } from '../frame/encode-frame.ts'
import { encodeMessage } from '../message/encode.ts'
import { SAMPLE_SECRETS } from '../message/example-rules.ts'
import { encodeRecords } from '../records/record-set.ts'
import type { StructValue } from '../schema/types.ts'

/** No word and no hex has four of these characters in a row. */
export const SECRETS = fc.noBias(fc.noShrink(fc.stringMatching(/^(?:[GJQWXZ][gjqvwxz]){10}$/)))

const latin1 = (bytes: Uint8Array | string): string => Buffer.from(bytes).toString('latin1')

/** How the output shows four bytes of the secret; undefined if it does not. */
export function findLeak(output: string | Uint8Array, secret: string): string | undefined {
  const text = latin1(output)
  const joined = text.replace(/<[^<>]*>(?=[\da-f]{2}|<)|\s|0x|\\x|,/g, '').toLowerCase()
  const decoded = (text.match(/[\w+/-]{12,}/g) ?? [])
    .flatMap((run) => [0, 1, 2, 3].map((at) => latin1(Buffer.from(run.slice(at), 'base64'))))
    .join()
  for (let at = 0; at + 4 <= secret.length; at++) {
    const part = Buffer.from(secret.slice(at, at + 4))
    if (text.includes(latin1(part))) return `the text ${latin1(part)}`
    if (joined.includes(part.toString('hex'))) return `the hex ${part.toString('hex')}`
    if (decoded.includes(latin1(part))) return `base64 of ${latin1(part)}`
    // A length can be off by its own size.
    for (const number of [0, 4].map((more) => part.readInt32BE() + more))
      if (joined.includes(String(number))) return `the number ${number}`
  }
  return undefined
}

/** An example whose secrets are its user's own, and so masked: the last byte of each differs. */
export function withOwnSecrets(example: Uint8Array): Uint8Array {
  const bytes = Buffer.from(example)
  for (const hex of Object.values(SAMPLE_SECRETS))
    for (let at; (at = bytes.indexOf(hex, 0, 'hex')) >= 0;) bytes[at + hex.length / 2 - 1]! ^= 1
  return new Uint8Array(bytes)
}

export interface Planted {
  /** A request, and its response if that has the secret. */
  readonly frames: readonly Uint8Array[]
  /** The text that identifies the secret in the last frame. */
  readonly sign?: string
  /** Where compressed bytes begin in the last frame. */
  readonly compressedStart?: number
  /** Where their partition is. Configs are only in partition 0, so its number identifies them too. */
  readonly partitionStart?: number
}

function exchange(api: string, version: number, request: StructValue, response?: StructValue): Uint8Array[] {
  const common = { apiKey: getApi(api)!.apiKey, version }
  return [
    encodeFrame({ ...common, side: 'request', header: { correlationId: 7, clientId: 'app' }, body: request }),
    ...(response ? [encodeFrame({ ...common, side: 'response', header: { correlationId: 7 }, body: response })] : []),
  ]
}

export const alterBroker = (name: string, value: string, resourceType = 4, errorMessage?: string): Uint8Array[] =>
  exchange(
    'IncrementalAlterConfigs',
    1,
    { resources: [{ resourceType, resourceName: '1', configs: [{ name, value }] }] },
    errorMessage === undefined
      ? undefined
      : { responses: [{ errorCode: 42, errorMessage, resourceType, resourceName: '1' }] },
  )

const PLUGIN_CONFIG = 'rsm.config.azure.connection.string'

export const MESSAGE_KINDS: Readonly<Record<string, (secret: string) => Planted>> = {
  login: (secret) => ({ frames: exchange('SaslAuthenticate', 1, { authBytes: utf8Encode(`\0alice\0${secret}`) }) }),
  'delegation token': (secret) => ({ frames: exchange('RenewDelegationToken', 2, { hmac: utf8Encode(secret) }) }),
  'password config': (secret) => ({ frames: alterBroker('ssl.key.password', secret), sign: 'ssl.key.password' }),
  'plugin config': (secret) => ({ frames: alterBroker(PLUGIN_CONFIG, secret), sign: `\x04\x021\x02#${PLUGIN_CONFIG}` }),
  'shortened echo': (secret) => ({ frames: alterBroker('ssl.key.password', `${secret}-more`, 4, `Bad: ${secret}...`) }),
}

interface PlantedRecord {
  readonly key: Uint8Array | null
  readonly value: Uint8Array
  readonly sign: string
}

export const jsonRecord = (key: string, value: unknown): PlantedRecord => ({
  key: utf8Encode(key),
  value: utf8Encode(JSON.stringify(value)),
  sign: key,
})

function configRecord(name: string, value: string): PlantedRecord {
  const body = encodeMessage(getMessage('ConfigRecord'), 0, { resourceType: 4, resourceName: '1', name, value })
  const bytes = Uint8Array.of(1, 4, 0, ...body)
  return { key: null, value: bytes, sign: latin1(bytes).slice(0, latin1(bytes).indexOf(name) + name.length) }
}

export const RECORD_KINDS: Readonly<Record<string, (secret: string) => PlantedRecord>> = {
  connector: (secret) => jsonRecord('connector-pg', { properties: { 'http.headers': secret } }),
  task: (secret) => jsonRecord('task-pg-0', { properties: { uri: secret } }),
  'session key': (secret) => jsonRecord('session-key', { key: secret, algorithm: 'HmacSHA256' }),
  'metadata password': (secret) => configRecord('ssl.key.password', secret),
  'metadata plugin config': (secret) => configRecord(PLUGIN_CONFIG, secret),
}

const TOPIC_ID = 'b3JkZXJzb3JkZXJzb3JkZQ'

/** A Produce request or a Fetch exchange whose topic has only an id. */
export const withRecords = (api: 'Produce' | 'Fetch', records: Uint8Array, partition = 0): Uint8Array[] =>
  api === 'Produce'
    ? exchange(api, 13, { acks: 1, topicData: [{ topicId: TOPIC_ID, partitionData: [{ index: partition, records }] }] })
    : exchange(
        api,
        16,
        {},
        { responses: [{ topicId: TOPIC_ID, partitions: [{ partitionIndex: partition, records }] }] },
      )

/** The record comes last in a batch of `count`. */
export async function plantRecord(
  api: 'Produce' | 'Fetch',
  { key, value, sign }: PlantedRecord,
  attributes: number,
  count: number,
  partition = 0,
): Promise<Planted & { readonly batch: Uint8Array }> {
  const others = Array.from({ length: count - 1 }, (_, i) => jsonRecord(`order-${i}`, { n: i }))
  const records = [...others, { key, value }].map((one, i) => ({ key: one.key, value: one.value, offsetDelta: i }))
  const batch = await encodeRecords([{ attributes, records }])
  const frames = withRecords(api, batch, partition)
  const compressedStart = latin1(frames.at(-1)!).indexOf(latin1(batch)) + 61
  // After the topic's id and the count of its partitions.
  const partitionStart = latin1(frames.at(-1)!).indexOf(latin1(uuidBytes(TOPIC_ID)!)) + 17
  return { frames, batch, sign, ...(attributes !== 0 && { compressedStart, partitionStart }) }
}