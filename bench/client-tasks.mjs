/** The work that Wirescope and the Kafka clients all do: bytes to objects, and objects to bytes. */
// @ts-check
import { createHash } from 'node:crypto'
import { sampleMetadata, sampleRecords } from './input.mjs'
import * as wirescope from './wirescope.mjs'

/** `wirescope.mjs`, `kafkajs.mjs` or `platformatic.mjs`. @typedef {Record<string, Function>} Library */
/** Only `run` is timed. Its results are equal if their digests are. @typedef {{ run: () => unknown, digest: Function }} Work */
/**
 * `version` is that of Metadata. `minSpeedup` is the goal against kafkajs.
 * @typedef {{ what: string, minSpeedup?: number, prepare: (library: Library, version: number) => Work | Promise<Work> }} Task
 */

/** @param {Uint8Array} bytes */
const hashOf = (bytes) => createHash('sha256').update(bytes).digest('hex')

/** @param {Function} decode @param {Function} digest @returns {Promise<Work>} */
async function decodingRecords(decode, digest) {
  const input = Buffer.from(await wirescope.encodeBatch(sampleRecords()))
  return { run: () => decode(input), digest }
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
  decodeRecords: {
    what: '10,000 records to objects, valueOf',
    minSpeedup: 1,
    prepare: ({ decodeBatch, batchChecksum }) => decodingRecords(decodeBatch, batchChecksum),
  },
  decodeMetadata: {
    what: 'Metadata with 10,000 partitions to objects',
    minSpeedup: 1,
    prepare: decodingMetadata(sampleMetadata),
  },
  decodeSmall: {
    what: 'Metadata with one partition to objects',
    minSpeedup: 0.2,
    prepare: decodingMetadata(smallMetadata),
  },
  encodeRecords: {
    what: '10,000 records to bytes',
    minSpeedup: 10,
    prepare: ({ encodeBatch, messagesOf = (/** @type {object[]} */ records) => records }) => {
      const messages = messagesOf(sampleRecords())
      return { run: () => encodeBatch(messages), digest: hashOf }
    },
  },
  encodeMetadata: {
    what: 'Metadata with 10,000 partitions to bytes',
    minSpeedup: 4,
    prepare: encodingMetadata(sampleMetadata),
  },
  encodeSmall: { what: 'Metadata with one partition to bytes', prepare: encodingMetadata(smallMetadata) },
  recordsIn: {
    what: '10,000 records to objects, recordsIn',
    minSpeedup: 1.5,
    // A client has only one way to read records.
    prepare: ({ decodeBatch, batchChecksum, readRecords = decodeBatch, recordsChecksum = batchChecksum }) =>
      decodingRecords(readRecords, recordsChecksum),
  },
}
