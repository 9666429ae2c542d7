/** Does the work of the bench with the built library of Wirescope, through its public API. */
import {
  decodeMessage,
  encodeFrame,
  encodeMessage,
  encodeRecords,
  getMessage,
  messageValue,
  recordsIn,
  valueOf,
} from './build.mjs'
import { Checksum } from './checksum.mjs'

const response = getMessage('MetadataResponse')

/** @returns {Promise<object[]>} the records of the only batch, as views; the CRC is verified */
export async function decodeBatch(bytes) {
  const batches = []
  for await (const records of recordsIn(bytes).batches()) batches.push(records)
  return batches[0]
}

/** @returns {object} the whole response */
export const decodeMetadata = (bytes, version) => messageValue(response, version, bytes)

/** @returns {object} the same, through a Layout */
export const decodeViaLayout = (bytes, version) => valueOf(decodeMessage(response, version, bytes))

/**
 * The sample's records as one RecordBatch, with the ids that the two clients write for a plain producer. Each record is
 * a literal, as those of the clients are: copies made with `...` have hundreds of hidden classes in V8, and reading
 * them takes longer than encoding.
 */
export const batchOf = (records) => ({
  partitionLeaderEpoch: 0,
  producerEpoch: 0,
  baseSequence: 0,
  baseTimestamp: BigInt(records[0].timestamp),
  records: records.map(({ timestamp, offsetDelta, key, value, headers }) => ({
    timestampDelta: BigInt(timestamp - records[0].timestamp),
    offsetDelta,
    key,
    value,
    headers,
  })),
})

/** The deltas are computed inside the clock, as the clients do. @returns {Promise<Uint8Array>} */
export const encodeBatch = (records) => encodeRecords([batchOf(records)])

/** @returns {Uint8Array} */
export const encodeMetadata = (value, version) => encodeMessage(response, version, value)

/** @returns {Uint8Array} a Metadata request with its size and header */
export const encodeRequest = ({ correlationId, clientId, topic }, version) =>
  encodeFrame({
    side: 'request',
    apiKey: 3,
    version,
    header: { correlationId, clientId },
    body: { topics: [{ name: topic }], allowAutoTopicCreation: true },
  })

const pairsOf = (headers) => headers.map(({ key, value }) => [Buffer.from(key), value])

/** Checksum of the result of `decodeBatch`. */
export function batchChecksum(records) {
  const sum = new Checksum()
  for (const { timestamp, offset, key, value, headers } of records)
    sum.record(timestamp, offset, key, value, pairsOf(headers))
  return String(sum)
}

/** Checksum of a decoded MetadataResponse. */
export function metadataChecksum({ brokers, clusterId, controllerId, topics }) {
  const sum = new Checksum()
  sum.number(controllerId)
  sum.text(clusterId)
  for (const { nodeId, host, port, rack } of brokers) sum.broker(nodeId, host, port, rack)
  for (const { errorCode, name, isInternal, partitions } of topics) {
    sum.topic(errorCode, name, isInternal)
    for (const it of partitions) {
      const numbers = [it.errorCode, it.partitionIndex, it.leaderId, it.leaderEpoch].filter((n) => n !== undefined)
      sum.partition(numbers, [it.replicaNodes, it.isrNodes, it.offlineReplicas])
    }
  }
  return String(sum)
}
