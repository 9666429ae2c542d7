/** Writes one word into a topic: `node examples/write.mjs localhost:9092 letters ping` */
import { encodeRecords } from 'wirescope/codec'
import { findTopic } from './find-topic.mjs'

const [address = 'localhost:9092', topic = 'letters', word = 'ping'] = process.argv.slice(2)

const broker = await findTopic(address, 'writer', topic)
const record = { key: null, value: new TextEncoder().encode(word) }
const records = await encodeRecords([{ baseTimestamp: BigInt(Date.now()), records: [record] }])
const { baseOffset } = await broker.request('Produce', {
  acks: -1,
  timeoutMs: 30_000,
  topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
})
console.log(`written at offset ${baseOffset}`)
broker.close()
