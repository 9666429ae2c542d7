/** The work that Wirescope and the Kafka clients all do: bytes to objects, and objects to bytes. */
// @ts-check
import { createHash } from 'node:crypto'
import { sampleMetadata, sampleRecords } from './input.mjs'
import * as wirescope from './wirescope.mjs'

/** `wirescope.mjs`, `kafkajs.mjs` or `platformatic.mjs`. @typedef {Record<string, Function>} Library */
/** Only `run` is timed. Its results are equal if their digests are. @typedef {{ run: () => unknown, digest: Function }} Work */
/**
 * `version` is that of Metadata. `minSpeedups` are the goals, by client. `isDirect` marks what builds before 1.6 lack.
 * @typedef {{ what: string, minSpeedups?: Record<string, number>, isDirect?: boolean, prepare: (library: Library, version: number) => Work | Promise<Work> }} Task
 */

/** @param {Uint8Array} bytes */
const hashOf = (bytes) => createHash('sha256').update(bytes).digest('hex')

/** @type {Task['prepare']} */
async function decodingRecords({ decodeBatch, batchChecksum }) {
  const input = Buffer.from(await wirescope.encodeBatch(sampleRecords()))
  return { run: () => decodeBatch(input), digest: batchChecksum }
}

/** One broker, and one topic with one partition. @param {number} version */
function smallMetadata(version) {
  const { brokers, topics, ...rest } = sampleMetadata(version)
  const topic = { ...topics[0], partitions: topics[0].partitions.slice(0, 1) }
  return { ...rest, brokers: brokers.slice(0, 1), topics: [topic] }
}

/** @param {(version: number) => object} sample @returns {Task['prepare']} */
const decodingMetadata = (sample) => (library, version) => {
  const input = Buffer.from(wirescope.encodeMetadata(sample(version), version))
  return { run: () => library.decodeMetadata(input, version), digest: library.metadataChecksum }
}

/** @param {(version: number) => object} sample @returns {Task['prepare']} */
const encodingMetadata = (sample) => (library, version) => {
  const value = sample(version)
  return { run: () => library.encodeMetadata(value, version), digest: hashOf }
}

/** @type {Readonly<Record<string, Task>>} */
export const TASKS = {
  decodeSmallLayout: {
    what: 'Metadata with one partition to objects, through a layout',
    minSpeedups: { kafkajs: 0.2 },
    // A client has only one way to decode.
    prepare: ({ decodeMetadata, decodeViaLayout = decodeMetadata, metadataChecksum }, version) =>
      decodingMetadata(smallMetadata)({ decodeMetadata: decodeViaLayout, metadataChecksum }, version),
  },
  encodeRecords: {
    what: '10,000 records to bytes',
    minSpeedups: { kafkajs: 10, platformatic: 1.2 },
    prepare: ({ encodeBatch, messagesOf = (/** @type {object[]} */ records) => records }) => {
      const messages = messagesOf(sampleRecords())
      return { run: () => encodeBatch(messages), digest: hashOf }
    },
  },
  encodeMetadata: {
    what: 'Metadata with 10,000 partitions to bytes',
    minSpeedups: { kafkajs: 4 },
    prepare: encodingMetadata(sampleMetadata),
  },
  encodeSmall: { what: 'Metadata with one partition to bytes', prepare: encodingMetadata(smallMetadata) },
  encodeRequest: {
    what: 'A whole Metadata request for one topic to bytes',
    minSpeedups: { kafkajs: 2, platformatic: 1.3 },
    prepare: ({ encodeRequest }, version) => ({
      run: () => encodeRequest({ correlationId: 7, clientId: 'shop-1', topic: 'orders' }, version),
      digest: hashOf,
    }),
  },
  decodeSmall: {
    what: 'Metadata with one partition to objects',
    minSpeedups: { kafkajs: 1.2, platformatic: 1.1 },
    isDirect: true,
    prepare: decodingMetadata(smallMetadata),
  },
  decodeMetadata: {
    what: 'Metadata with 10,000 partitions to objects',
    minSpeedups: { kafkajs: 1.5, platformatic: 2 },
    isDirect: true,
    prepare: decodingMetadata(sampleMetadata),
  },
  decodeRecords: {
    what: '10,000 records to objects',
    minSpeedups: { kafkajs: 1.5, platformatic: 1 },
    isDirect: true,
    prepare: decodingRecords,
  },
}
