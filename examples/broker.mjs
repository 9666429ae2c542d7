/**
 * The broker of the course's stages: `node examples/broker.mjs 9092`
 * It keeps one topic in memory, and listens only on loopback. It has no groups or transactions.
 */
import { EventEmitter, once } from 'node:events'
import { createServer } from 'node:net'
import { decodeRecords, encodeFrame, frameValue, getApi, valueOf } from 'wirescope/codec'

const [HOST, NODE_ID] = ['127.0.0.1', 1]
const [TOPIC, TOPIC_ID] = ['orders', '3Rprz7eSSfWZMA2bdIxRZg']
const [OFFSET_OUT_OF_RANGE, UNKNOWN_TOPIC_OR_PARTITION, UNSUPPORTED_VERSION, INVALID_REQUEST] = [1, 3, 35, 42]
const [LATEST, EARLIEST] = [-1n, -2n]
const [MAGIC_AT, LAST_OFFSET_DELTA_AT, PRODUCER_ID_AT, RECORD_COUNT_AT] = [16, 23, 43, 57]
const MAX_FRAME_BYTES = 100 * 1024 * 1024

/** The versions that clients are told. The library also decodes the newer ones of stages 4, 6 and 7. */
const APIS = [
  { name: 'ApiVersions', minVersion: 0, maxVersion: 4, handle: () => ({ apiKeys: API_KEYS }) },
  { name: 'Metadata', minVersion: 4, maxVersion: 4, handle: metadata },
  { name: 'DescribeTopicPartitions', minVersion: 0, maxVersion: 0, handle: describeTopicPartitions },
  { name: 'Produce', minVersion: 3, maxVersion: 3, handle: produce },
  { name: 'Fetch', minVersion: 4, maxVersion: 4, handle: fetchRecords },
  { name: 'ListOffsets', minVersion: 1, maxVersion: 1, handle: listOffsets },
  { name: 'InitProducerId', minVersion: 0, maxVersion: 0, handle: () => ({ producerId: nextProducerId++ }) },
]
const API_KEYS = APIS.map(({ name, minVersion, maxVersion }) => ({
  apiKey: getApi(name).apiKey,
  minVersion,
  maxVersion,
}))

/** One log for each partition. `end` is the offset after the last record, of a log and of each batch. */
const logs = [0, 1].map(() => ({ batches: [], end: 0n, offsetsBySequence: new Map() }))
const findLog = (topic, partition) => (topic === TOPIC ? logs[partition] : undefined)
const events = new EventEmitter().setMaxListeners(0)
let nextProducerId = 0n

function describeTopic({ name }) {
  if (name !== TOPIC) return { name, errorCode: UNKNOWN_TOPIC_OR_PARTITION }
  const replicas = { leaderId: NODE_ID, replicaNodes: [NODE_ID], isrNodes: [NODE_ID] }
  return { name, partitions: logs.map((_, partitionIndex) => ({ partitionIndex, ...replicas })) }
}

function metadata({ topics }) {
  const brokers = [{ nodeId: NODE_ID, host: HOST, port: server.address().port }]
  return { brokers, controllerId: NODE_ID, topics: (topics ?? [{ name: TOPIC }]).map(describeTopic) }
}

function describeTopicPartitions({ topics }) {
  const described = (topics.length > 0 ? topics : [{ name: TOPIC }]).map(describeTopic)
  return { topics: described.map((topic) => (topic.name === TOPIC ? { ...topic, topicId: TOPIC_ID } : topic)) }
}

function append(topic, { index, records }) {
  const log = findLog(topic, index)
  if (!log) return { index, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1n }
  const bytes = Buffer.from(records ?? [])
  // Only the header is needed, so a compressed batch stays compressed.
  const isOneBatch = valueOf(decodeRecords(bytes)).length === 1 && bytes[MAGIC_AT] === 2
  const count = isOneBatch ? bytes.readInt32BE(LAST_OFFSET_DELTA_AT) + 1 : 0
  if (count < 1) return { index, errorCode: INVALID_REQUEST, baseOffset: -1n }
  // A retry repeats the producer id, the epoch and the sequence number, and is stored only once.
  const sequence = bytes.toString('hex', PRODUCER_ID_AT, RECORD_COUNT_AT)
  if (log.offsetsBySequence.has(sequence)) return { index, baseOffset: log.offsetsBySequence.get(sequence) }
  const baseOffset = log.end
  if (bytes.readBigInt64BE(PRODUCER_ID_AT) >= 0n) log.offsetsBySequence.set(sequence, baseOffset)
  bytes.writeBigInt64BE(baseOffset) // The CRC does not cover it.
  log.end += BigInt(count)
  log.batches.push({ bytes, end: log.end })
  events.emit('append')
  return { index, baseOffset }
}

function produce({ acks, topicData }) {
  const responses = topicData.map(({ name, partitionData }) => ({
    name,
    partitionResponses: partitionData.map((partition) => append(name, partition)),
  }))
  return acks === 0 ? undefined : { responses }
}

/** Returns only the batch that holds the offset. The consumer then asks for the next one. */
function read(topic, { partition, fetchOffset }) {
  const log = findLog(topic, partition)
  const empty = { partitionIndex: partition, highWatermark: -1n, records: Buffer.alloc(0) }
  if (!log) return { ...empty, errorCode: UNKNOWN_TOPIC_OR_PARTITION }
  if (fetchOffset < 0n || fetchOffset > log.end) return { ...empty, errorCode: OFFSET_OUT_OF_RANGE }
  const records = log.batches.find(({ end }) => end > fetchOffset)?.bytes ?? empty.records
  return { partitionIndex: partition, highWatermark: log.end, lastStableOffset: log.end, records }
}

async function fetchRecords({ topics, maxWaitMs }) {
  const isAtEnd = ({ topic, partitions }) =>
    partitions.every(({ partition, fetchOffset }) => findLog(topic, partition)?.end === fetchOffset)
  // Without this wait, an idle consumer would fetch in a busy loop.
  const signal = AbortSignal.timeout(Math.max(0, maxWaitMs))
  while (topics.every(isAtEnd) && !signal.aborted) await once(events, 'append', { signal }).catch(() => 'timed out')
  const readTopic = ({ topic, partitions }) => ({ topic, partitions: partitions.map((one) => read(topic, one)) })
  return { responses: topics.map(readTopic) }
}

function findOffset(topic, { partitionIndex, timestamp }) {
  const log = findLog(topic, partitionIndex)
  if (!log) return { partitionIndex, errorCode: UNKNOWN_TOPIC_OR_PARTITION }
  if (timestamp !== EARLIEST && timestamp !== LATEST) return { partitionIndex, errorCode: INVALID_REQUEST }
  return { partitionIndex, offset: timestamp === EARLIEST ? 0n : log.end }
}

function listOffsets({ topics }) {
  const listTopic = ({ name, partitions }) => ({ name, partitions: partitions.map((one) => findOffset(name, one)) })
  return { topics: topics.map(listTopic) }
}

/** Resolves to the response's frame, or to undefined if the request expects none. */
async function respond(frame) {
  const [apiKey, version] = [frame.readInt16BE(4), frame.readInt16BE(6)]
  const response = { side: 'response', apiKey, version, header: { correlationId: frame.readInt32BE(8) } }
  const api = APIS.find(({ name }) => name === getApi(apiKey)?.name)
  if (!api) throw new Error(`API key ${apiKey} is not supported.`)
  if (api.name === 'ApiVersions' && version > api.maxVersion)
    return encodeFrame({ ...response, version: 0, body: { errorCode: UNSUPPORTED_VERSION, apiKeys: API_KEYS } })
  const body = await api.handle(frameValue(frame).body)
  return body && encodeFrame({ ...response, body })
}

/** Handles one request at a time, so the responses are in order. A chunk can hold several frames, or part of one. */
async function serve(socket) {
  let pending = Buffer.alloc(0)
  for await (const chunk of socket) {
    pending = Buffer.concat([pending, chunk])
    while (pending.length >= 4) {
      const end = 4 + pending.readUInt32BE()
      if (end > MAX_FRAME_BYTES) throw new Error(`A frame of ${end} bytes is too large.`)
      if (end > pending.length) break
      const response = await respond(pending.subarray(0, end))
      if (response) await new Promise((resolve) => socket.write(response, resolve))
      pending = pending.subarray(end)
    }
  }
}

// A client such as nc can close its half of the connection, and still wait for the response.
const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
  serve(socket).catch((error) => console.error(`Closed a connection: ${error.message}`))
})
server.listen(Number(process.argv[2] ?? 9092), HOST, () => console.log(`Listening on ${HOST}:${server.address().port}`))
