/** `npm run kafka:logs`: runs real clients with the log settings of docs/get-the-bytes.md, and saves their logs beside a capture of the same run. */
// @ts-check
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { startKafka } from '../brokers.mjs'
import { captureToFile } from '../capture.mjs'
import { CACHE } from '../installed.mjs'
import { installPythonClients, startClient } from './clients.mjs'

const TARGET = new URL('../../../codec/testdata/logs/recipes/', import.meta.url)
const TOPIC = 'orders'

installPythonClients()
const folder = mkdtempSync(join(CACHE, 'logs-'))
const [logSettings, requestLog] = [join(folder, 'log4j2.properties'), join(folder, 'requests.log')]
writeFileSync(
  logSettings,
  `appender.file.type = File
appender.file.name = file
appender.file.fileName = ${requestLog}
appender.file.layout.type = PatternLayout
appender.file.layout.pattern = [%d] %p %m (%c)%n
rootLogger.level = OFF
logger.requests.name = kafka.request.logger
logger.requests.level = DEBUG
logger.requests.appenderRef.file.ref = file`,
)
const kafka = await startKafka({ javaOptions: [`-Dlog4j2.configurationFile=${logSettings}`] })
const brokers = kafka.addresses.join()
try {
  await captureToFile(new URL('run.pcap.gz', TARGET), [Number(brokers.split(':')[1])], async () => {
    await recordJava()
    await recordPair('kafka-python', { log: 'DEBUG' }, {})
    await recordPair('kafkajs', {}, { KAFKAJS_LOG_LEVEL: 'debug', KAFKAJS_DEBUG_PROTOCOL_BUFFERS: '1' })
    const kcat = startClient('kcat', '-L -X debug=feature -X client.id=kcat', { brokers })
    await kcat.done()
    save('kcat', kcat.output())
  })
  // Without the controller's listener, which the capture lacks.
  save('broker', readFileSync(requestLog, 'utf8').replace(/^.*"listener":"CONTROLLER".*\n/gm, ''))
} finally {
  await kafka.stop()
  rmSync(folder, { recursive: true })
}

async function recordJava() {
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

/** A producer, then a consumer in a group. @param {string} family @param {object} options @param {object} env */
async function recordPair(family, options, env) {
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
