/** Where walks start, and what they paste and type. */
import {
  encodeFrame,
  encodeRecords,
  getApi,
  hexEncode,
  largeMetadata,
  type StructValue,
  utf8Encode,
  pinVersion,
} from '#sources'

function encode(name: string, version: number, body: StructValue, side: 'request' | 'response' = 'request'): string {
  const header = { correlationId: version, ...(side === 'request' && { clientId: 'walker' }) }
  return hexEncode(encodeFrame({ side, apiKey: getApi(name)!.apiKey, version, header, body }))
}

/** The low bits of a batch's attributes name its codec. */
async function encodeProduce(version: number, attributes: number): Promise<string> {
  const records = ['kettle', '{\n  "item": "teapot"\n}'].map((text, offsetDelta) => ({
    offsetDelta,
    key: utf8Encode(`order-${offsetDelta}`),
    value: utf8Encode(text),
  }))
  const partitionData = [{ index: 0, records: await encodeRecords([{ attributes, records }]) }]
  return encode('Produce', version, { acks: 1, topicData: [{ name: 'orders', partitionData }] })
}

const metadata = encode('Metadata', 9, { topics: [{ name: 'orders' }] })
const brokers = [{ nodeId: 1, host: 'localhost', port: 9092 }]
const refused = encode(
  'Metadata',
  9,
  { brokers, controllerId: 1, topics: [{ name: 'orders', errorCode: 29 }] },
  'response',
)
const heartbeat = encode('Heartbeat', 4, { groupId: 'billing', memberId: 'm-1', groupInstanceId: 'i-1' })
const groups = encode('DescribeGroups', 5, { groups: ['billing', 'audit'] })
const join = encode('JoinGroup', 5, { groupId: 'billing', sessionTimeoutMs: 9000, protocolType: 'consumer' })
const truncated = metadata.slice(0, -2)
const gzip = await encodeProduce(9, 1)
const zstd = await encodeProduce(7, 4)

const plain = (hex: string) => ({ text: hex, hex })

/** `hex` is a frame that the text holds. */
export const PASTES = {
  metadata: plain(metadata),
  otherMetadata: plain(encode('Metadata', 9, { topics: [{ name: 'refunds' }, { name: 'orders' }] })),
  truncated: plain(truncated),
  gzip: plain(gzip),
  zstd: plain(zstd),
  pair: { text: `${metadata}\n${refused}`, hex: metadata },
  spaced: { text: join.replace(/..\B/g, '$& '), hex: join },
  python: { text: `b'${heartbeat.replace(/../g, '\\x$&')}'`, hex: heartbeat },
  base64: { text: Buffer.from(groups, 'hex').toString('base64'), hex: groups },
} as const

export type PasteName = keyof typeof PASTES

export const APIS = [
  ...['Produce', 'Fetch', 'Metadata', 'ListOffsets', 'FindCoordinator'],
  ...['JoinGroup', 'Heartbeat', 'OffsetCommit', 'OffsetDelete', 'CreateTopics'],
]

/** A seed's remainder chooses the start, so that consecutive seeds cover them all. */
export const STARTS: readonly ((api: string) => string)[] = [
  (api) => pinVersion(`api/${api}/?values=example`),
  () => 'decode/',
  (api) => pinVersion(`api/${api}/?values=example&side=response`),
  () => `?paste#hex=${gzip}`,
  () => 'compare/',
  (api) => pinVersion(`api/${api}/`),
  () => `?paste#hex=${truncated}`,
  () => 'api/Produce/?v=9&values=example',
  () => `?paste#hex=${metadata}%0A${refused}`,
  () => '?capture=rebalance&tab=exchanges',
  () => `?paste#hex=${hexEncode(largeMetadata())}`,
]

export const WORDS = ['x', 'audit.log', 'v2', 'größe', '12', 'two words']
/** The last two fit few fields or none. */
export const NUMBERS = ['0', '9', '-1', '42', '300', '99999999999', '1x']
