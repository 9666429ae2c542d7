/** The sessions to record, keyed by their output file. All clients belong to a small shop. */
// @ts-check
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka as KafkaJS, logLevel } from 'kafkajs'
import { javaArguments, LIBRARIES } from '../kafka/installed.mjs'
import { start } from '../kafka/sessions.mjs'

/**
 * @typedef {object} Session
 * @property {number} [brokers] at ports 9092, 9093 and so on; one by default
 * @property {Record<string, string | number>} [settings] of the brokers
 * @property {string[]} topics that exist before the clients start
 * @property {() => Promise<unknown>} [before] what clients do before the recording
 * @property {() => Promise<unknown>} run what the clients do
 */

const BROKER = '127.0.0.1:9092'
const ORDERS = 'order-1:tea\norder-2:coffee\norder-3:cocoa\n'
/** The setting that makes a broker advertise this address. @param {string} address */
const advertised = (address) => ({ 'advertised.listeners': `PLAINTEXT://${address}` })

/** A command-line tool of Apache Kafka, which uses the Java client. @param {string} name @param {string} clientId @param {string[]} options @param {string} [input] */
function tool(name, clientId, options, input) {
  const common = ['--bootstrap-server', BROKER, '--command-property', `client.id=${clientId}`]
  return start('java', ['-cp', join(LIBRARIES, '*'), `org.apache.kafka.tools.${name}`, ...common, ...options], input)
}

/** A member of the group `shipping`, which ends when it got no record for some milliseconds. @param {string} clientId @param {string} topic @param {number} timeoutMs @param {string[]} options */
const member = (clientId, topic, timeoutMs, ...options) =>
  tool('consumer.ConsoleConsumer', clientId, [
    ...['--group', 'shipping', '--topic', topic, '--from-beginning', '--timeout-ms', String(timeoutMs), ...options],
  ])

/** @param {string[]} options @param {string} [input] */
const kcat = (options, input) => start('kcat', ['-b', BROKER, ...options], input)

/** @param {string} topic @param {string} records */
const write = (topic, records) =>
  kcat(['-P', '-t', topic, '-K:', '-X', 'client.id=web-shop', '-X', 'enable.idempotence=true'], records).done

/** The first producer of a broker gets an error before it gets its id. */
const firstProducer = () => write('test', 'key:value\n')

/** @param {string} name */
const mistake = (name) => start('java', [...javaArguments('../samples/Mistakes.java'), BROKER, name]).done

/** @param {string} clientId */
const kafkaJS = (clientId) => new KafkaJS({ clientId, brokers: [BROKER], logLevel: logLevel.NOTHING })

/** @type {Record<string, Session>} */
export const SESSIONS = {
  'public/captures/samples/first-steps.pcap': {
    topics: ['orders'],
    before: firstProducer,
    run: async () => {
      const keys = ['--reader-property', 'parse.key=true', '--reader-property', 'key.separator=:']
      await tool('ConsoleProducer', 'web-shop', ['--topic', 'orders', ...keys], ORDERS).done
      await member('shipping-1', 'orders', 5000, '--max-messages', '3').done
    },
  },
  'public/captures/samples/rebalance.pcap': {
    brokers: 3,
    topics: ['orders'],
    before: () => write('orders', ORDERS),
    run: async () => {
      const heartbeats = ['--command-property', 'heartbeat.interval.ms=500']
      const first = member('shipping-1', 'orders', 30_000, '--max-messages', '4', ...heartbeats)
      await first.printed(/tea|coffee|cocoa/)
      await member('shipping-2', 'orders', 2000, ...heartbeats).done
      // The first member learns that it is alone from its next heartbeat.
      await sleep(1500)
      await write('orders', 'order-4:tea\n')
      await first.done
    },
  },
  'public/captures/samples/missing-records.pcap': {
    topics: ['payments'],
    before: firstProducer,
    run: async () => {
      await mistake('open-transaction')
      await write('payments', 'order-3:paid\n')
      await member('shipping-1', 'payments', 3000, '--isolation-level', 'read_committed').done
    },
  },
  'codec/testdata/captures/consumer/open-transaction.pcap.gz': {
    topics: ['payments'],
    before: firstProducer,
    run: async () => {
      const producer = kafkaJS('checkout').producer({ transactionalId: 'checkout', maxInFlightRequests: 1 })
      await producer.connect()
      const transaction = await producer.transaction()
      await transaction.send({ topic: 'payments', messages: [{ key: 'order-1', value: 'paid' }] })
      await write('payments', 'order-2:paid\n')
      const settings = ['client.id=shipping-1', 'isolation.level=read_committed', 'auto.offset.reset=earliest']
      const consumer = kcat(['-G', 'shipping', 'payments', ...settings.flatMap((setting) => ['-X', setting])])
      await sleep(5000)
      consumer.stop()
      await consumer.done
      await producer.disconnect()
    },
  },
  'codec/testdata/captures/consumer/rebalance-loop.pcap.gz': {
    topics: ['orders'],
    before: () => write('orders', ORDERS),
    run: () => mistake('slow-consumer'),
  },
  'codec/testdata/captures/consumer/unreachable-address.pcap.gz': {
    settings: advertised('127.0.0.1:9093'),
    topics: ['orders'],
    run: async () => {
      const retry = { retries: 4, restartOnFailure: async () => false }
      const consumer = kafkaJS('shipping-1').consumer({ groupId: 'shipping', retry })
      const crash = new Promise((resolve) => consumer.on(consumer.events.CRASH, resolve))
      await consumer.connect()
      await consumer.subscribe({ topic: 'orders' })
      await consumer.run({ eachMessage: async () => {} })
      await crash
      await consumer.disconnect()
    },
  },
  'codec/testdata/captures/consumer/unreachable-host.pcap.gz': {
    settings: advertised('10.255.255.1:9092'),
    topics: ['orders'],
    run: async () => {
      // Packets to this address then stay on this machine, and get no reply.
      const route = ['10.255.255.1', 'dev', 'lo', 'src', '127.0.0.1']
      execFileSync('ip', ['route', 'add', ...route])
      try {
        await member('shipping-1', 'orders', 15_000).done
      } finally {
        execFileSync('ip', ['route', 'del', ...route])
      }
    },
  },
}
