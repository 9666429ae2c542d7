/**
 * `npm run wordings:import` turns the clients' words for Kafka's error codes into fingerprints. It needs Java with Maven,
 * Go, Python, librdkafka and `npm run kafka:download`.
 */
// @ts-check
import { execFileSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'
import { runnerImport } from 'vite'
import { listFolder } from '../../cli/process/folders.ts'
import { LIBRARIES } from '../kafka/installed.mjs'
import { readGoWordings, readJavaWordings, readKafkaJsWordings, readLibrdkafkaWordings } from './client-wordings.mjs'

const CACHE = resolve('.cache/wordings')
const OUTPUT = 'codec/explain/wordings.ts'
/** Java has changed some messages, and old logs are still pasted. */
const OLDER_JAVA = ['2.0.1', '2.8.2', '3.5.2']
/** Its wheel has a newer librdkafka than the system. */
const CONFLUENT_KAFKA = 'confluent-kafka==2.16.2'

/** @param {string} release */
function fetchOlderJar(release) {
  const jar = join(CACHE, `kafka-clients-${release}.jar`)
  const artifact = `-Dartifact=org.apache.kafka:kafka-clients:${release}`
  if (!existsSync(jar)) execFileSync('mvn', ['-q', 'dependency:copy', artifact, `-DoutputDirectory=${CACHE}`])
  return jar
}

function fetchNewerLibrdkafka() {
  const folder = join(CACHE, 'confluent_kafka.libs')
  if (!existsSync(folder)) execFileSync('python3', ['-m', 'pip', 'install', '-q', '--target', CACHE, CONFLUENT_KAFKA])
  return join(folder, listFolder(folder).find((name) => name.startsWith('librdkafka')) ?? '')
}

const installed = join(LIBRARIES, '*')
const wordings = [
  ...readJavaWordings(installed),
  ...OLDER_JAVA.flatMap((release) => readJavaWordings(fetchOlderJar(release) + delimiter + installed)),
  ...readLibrdkafkaWordings(),
  ...readLibrdkafkaWordings(fetchNewerLibrdkafka()),
  ...readGoWordings(),
  ...readKafkaJsWordings(),
]
const { module } = /** @type {{ module: typeof import('./fingerprints.ts') }} */ (
  await runnerImport('./scripts/wordings/fingerprints.ts', { logLevel: 'error' })
)
writeFileSync(OUTPUT, module.formatFingerprints(wordings))
console.log(`${OUTPUT}: from ${wordings.length} wordings`)
