/** kafkajs in the roles of the incidents. clients.mjs describes the arguments. */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka, logLevel, Partitioners } from 'kafkajs'

const [role, ...pairs] = process.argv.slice(2)
const { brokers, client, topic, group, rate = 3 } = Object.fromEntries(pairs.map((pair) => pair.split('=')))
const kafka = new Kafka({ clientId: client, brokers: brokers.split(','), logLevel: logLevel.WARN })
const stopped = once(process.stdin.resume(), 'end')

if (role === 'produce') {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
  await producer.connect()
  for (let i = 0; !process.stdin.readableEnded; i++) {
    await producer.send({ topic, messages: [{ key: `${client}-${i}`, value: `item-${i}` }] })
    console.log('ready')
    await sleep(1000 / rate)
  }
  await producer.disconnect()
} else {
  const consumer = kafka.consumer({ groupId: group })
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({ eachMessage: async () => console.log('ready') })
  await stopped
  await consumer.disconnect()
}
