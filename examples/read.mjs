/** Reads the first records of a topic: `node examples/read.mjs localhost:9092 letters` */
import { recordsIn } from 'wirescope/codec'
import { findTopic } from './find-topic.mjs'

const [address = 'localhost:9092', topic = 'letters'] = process.argv.slice(2)

/** The ListOffsets timestamp that means "the earliest offset in the log". */
const EARLIEST = -2n

const broker = await findTopic(address, 'reader', topic)
const { offset } = await broker.request('ListOffsets', {
  replicaId: -1,
  topics: [{ name: topic, partitions: [{ partitionIndex: 0, timestamp: EARLIEST }] }],
})
const { records } = await broker.request('Fetch', {
  maxWaitMs: 500,
  minBytes: 1,
  maxBytes: 1_000_000,
  topics: [{ topic, partitions: [{ partition: 0, fetchOffset: offset, partitionMaxBytes: 1_000_000 }] }],
})
for await (const { value } of recordsIn(records)) console.log(value === null ? 'null' : new TextDecoder().decode(value))
broker.close()
