/** `npm run kafka:logs`: runs real clients with the log settings of docs/get-the-bytes.md, and saves their logs beside a capture of the same run. */
// @ts-check
import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { captureToFile } from '../capture.mjs'
import { logRequests } from '../request-log.mjs'
import { installPythonClients, startClient } from './clients.mjs'

const TARGET = new URL('../../../codec/testdata/logs/recipes/', import.meta.url)
const TOPIC = 'orders'

installPythonClients()
const requestLog = await logRequests((brokers) =>
  captureToFile(new URL('run.pcap.gz', TARGET), [Number(brokers.split(':')[1])], async () => {
    await recordJava(brokers)
    await recordPair(brokers, 'kafka-python', { log: 'DEBUG' }, {})
    await recordPair(brokers, 'kafkajs', {}, { KAFKAJS_LOG_LEVEL: 'debug', KAFKAJS_DEBUG_PROTOCOL_BUFFERS: '1' })
    const kcat = startClient('kcat', '-L -X debug=feature -X client.id=kcat', { brokers })
    await kcat.done()
    save('kcat', kcat.output())
  }),
)
save('broker', requestLog)

/** @param {string} brokers */
async function recordJava(brokers) {
  const commands = {
    'java-producer': `ProducerPerformance --topic ${TOPIC} --num-records 3 --record-size 8 --throughput 5`,
    'java-consumer': `consumer.ConsoleConsumer --topic ${TOPIC} --group java --from-beginning --max-messages 3`,
  }
  for (const [name, command] of Object.entries(commands)) {
    const role = `${command} --command-property client.id=${name}`
    const client = startClient('tool', role, { brokers }, { JAVA_TOOL_OPTIONS: '-Dnetwork=DEBUG' })
    await client.done()
    save(name, client.output())
  }
}

/** A producer, then a consumer in a group. @param {string} brokers @param {string} family @param {object} options @param {object} env */
async function recordPair(brokers, family, options, env) {
  for (const role of ['produce', 'consume']) {
    const name = `${family}-${role}r`
    const client = startClient(family, role, { brokers, client: name, topic: TOPIC, group: family, ...options }, env)
    await client.ready()
    await client.stop()
    save(name, client.output())
  }
}

/** Stack traces name this checkout. @param {string} name @param {string} log */
function save(name, log) {
  const text = log.replaceAll(`${process.cwd()}/`, '/app/')
  writeFileSync(new URL(`${name}.log.gz`, TARGET), gzipSync(text, { level: 9 }))
}
