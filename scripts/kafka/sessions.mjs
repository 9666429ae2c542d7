/** What each client does while it is recorded. Each session ends when its client has left the broker. */
// @ts-check
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { Kafka as KafkaJS, CompressionTypes, logLevel } from 'kafkajs'
import { javaArguments } from './installed.mjs'

/** @typedef {(address: string) => Promise<string | void>} Session gives the client's log, if there is one */

/** @type {Record<string, Session>} */
export const SESSIONS = {
  'java-produce': java('produce'),
  'java-group-classic': java('group-classic'),
  'java-group-consumer': java('group-consumer'),
  'java-transaction': java('transaction'),
  'java-share': java('share'),
  'java-admin': java('admin'),
  'kcat-produce': async (address) => {
    for (const codec of ['none', 'gzip', 'snappy', 'lz4', 'zstd']) {
      const options = ['-P', '-b', address, '-t', 'kcat', '-K:', '-H', 'trace=1', '-z', codec]
      await start('kcat', options, `key:${'value '.repeat(20)}\nkey:\n`).done
    }
    await start('kcat', ['-C', '-b', address, '-t', 'kcat', '-e', '-q']).done
  },
  'kcat-group': async (address) => {
    // The classic group of the Java client has made this topic with two partitions.
    const options = ['-b', address, '-X', 'heartbeat.interval.ms=500', '-G', 'kcat-readers', 'to-classic']
    const first = start('kcat', options)
    await first.printed(/assigned: .*\[0\].*\[1\]/)
    const second = start('kcat', options)
    await second.printed(/assigned: .*\[\d\]/)
    second.stop()
    await second.done
    first.stop()
    await first.done
  },
  kafkajs: async (address) => {
    const client = new KafkaJS({ clientId: 'kafkajs', brokers: [address], logLevel: logLevel.ERROR })
    const admin = client.admin()
    await admin.connect()
    await admin.createTopics({ topics: [{ topic: 'kafkajs', numPartitions: 2 }] })
    await admin.describeConfigs({
      includeSynonyms: false,
      resources: [{ type: 2, name: 'kafkajs', configNames: ['retention.ms'] }],
    })
    const producer = client.producer({ idempotent: true, maxInFlightRequests: 1 })
    await producer.connect()
    for (const compression of [CompressionTypes.None, CompressionTypes.GZIP]) {
      const messages = [
        { key: 'key', value: 'value', headers: { trace: '1' }, partition: 0 },
        { value: null, partition: 1 },
      ]
      await producer.send({ topic: 'kafkajs', compression, messages })
    }
    await producer.disconnect()
    const payer = client.producer({ transactionalId: 'kafkajs', idempotent: true, maxInFlightRequests: 1 })
    await payer.connect()
    const transaction = await payer.transaction()
    await transaction.send({ topic: 'kafkajs', messages: [{ value: 'paid', partition: 0 }] })
    const topics = [{ topic: 'kafkajs', partitions: [{ partition: 0, offset: '1' }] }]
    await transaction.sendOffsets({ consumerGroupId: 'kafkajs-payers', topics })
    await transaction.commit()
    await payer.disconnect()
    const consumer = client.consumer({ groupId: 'kafkajs-readers' })
    await consumer.connect()
    await consumer.subscribe({ topic: 'kafkajs', fromBeginning: true })
    await new Promise((resolve, reject) => {
      let read = 0
      consumer.on(consumer.events.CRASH, ({ payload }) => reject(payload.error))
      consumer.run({ eachMessage: async () => void (++read === 5 && resolve(undefined)) }).catch(reject)
    })
    await consumer.disconnect()
    await admin.deleteTopics({ topics: ['kafkajs'] })
    await admin.disconnect()
  },
  platformatic: async (address) => {
    // Installed with the benchmark's peers; the tests that import this file run without it.
    const requirePeer = createRequire(new URL('../../bench/package.json', import.meta.url))
    const { Consumer, Producer, stringDeserializers, stringSerializers } = requirePeer('@platformatic/kafka')
    const options = { clientId: 'platformatic', bootstrapBrokers: [address] }
    const producer = new Producer({ ...options, serializers: stringSerializers, autocreateTopics: true })
    await producer.send({ messages: [{ topic: 'platformatic', key: 'key', value: 'value', headers: { trace: '1' } }] })
    await producer.close()
    const consumer = new Consumer({ ...options, groupId: 'platformatic-readers', deserializers: stringDeserializers })
    const messages = await consumer.consume({ topics: ['platformatic'], mode: 'earliest' })
    await once(messages, 'data')
    await consumer.close(true)
  },
}

/** @param {string} session of Clients.java @returns {Session} */
export function java(session) {
  return (address) => start('java', [...javaArguments('Clients.java', ['-Dnetwork=DEBUG']), address, session]).done
}

/** Runs a program. @param {string} program @param {string[]} args @param {string | import('node:stream').Readable} [input] */
export function start(program, args, input = '') {
  const child = spawn(program, args)
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text))
  if (typeof input === 'string') child.stdin.end(input)
  else input.pipe(child.stdin)
  /** @param {string} text */
  const failure = (text) => new Error(`${program} ${text}:\n${output.slice(-5000)}`)
  const done = new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => (code === 0 ? resolve(output) : reject(failure('failed'))))
  })
  return {
    /** What the program has printed, once it has ended without a failure. @type {Promise<string>} */
    done,
    stop: () => child.kill(),
    /** What it has printed so far. */
    output: () => output,
    /** @param {RegExp} pattern @returns {Promise<unknown>} */
    printed: (pattern) =>
      Promise.race([
        done.then(() => Promise.reject(failure(`ended before it printed ${pattern}`))),
        new Promise((resolve) => {
          const check = () => pattern.test(output) && resolve(undefined)
          child.stdout.on('data', check)
          child.stderr.on('data', check)
        }),
      ]),
  }
}
