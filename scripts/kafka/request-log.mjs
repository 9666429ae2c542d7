/** Runs a broker with `kafka.request.logger` at DEBUG, as docs/get-the-bytes.md says. It can be of an older release. */
// @ts-check
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { escapeProperty, startKafka } from './brokers.mjs'
import { CACHE, POM } from './installed.mjs'

/**
 * Returns the log of the listener for clients, after `run` has ended.
 * @param {(address: string) => Promise<unknown>} run
 * @param {string} [release] from 3.3.1 on; by default the one that `npm run kafka:download` has fetched
 */
export async function logRequests(run, release) {
  const folder = mkdtempSync(join(CACHE, 'logs-'))
  const [settings, log] = [join(folder, 'log4j2.properties'), join(folder, 'requests.log')]
  writeFileSync(
    settings,
    `appender.file.type = File
appender.file.name = file
appender.file.fileName = ${escapeProperty(log)}
appender.file.layout.type = PatternLayout
appender.file.layout.pattern = [%d] %p %m (%c)%n
rootLogger.level = OFF
logger.requests.name = kafka.request.logger
logger.requests.level = DEBUG
logger.requests.appenderRef.file.ref = file`,
  )
  try {
    const kafka = await startKafka({
      javaOptions: [`-Dlog4j2.configurationFile=${settings}`],
      ...(release !== undefined && { libraries: downloadRelease(release, folder) }),
    })
    await run(kafka.addresses.join()).finally(kafka.stop)
    return readFileSync(log, 'utf8').replace(/^.*"listener":"CONTROLLER".*\n/gm, '')
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** @param {string} release @param {string} folder @returns {string} the folder with its jars */
function downloadRelease(release, folder) {
  const [pom, libraries] = [join(folder, 'pom.xml'), join(folder, 'libs')]
  writeFileSync(pom, readFileSync(POM, 'utf8').replace(/(?<=>kafka[-_].*\s*<version>)[^<]+/g, release))
  // Kafka 3 brings a backend for Log4j 1, which would compete with ours.
  const options = ['-DincludeScope=runtime', '-DexcludeArtifactIds=slf4j-log4j12,slf4j-reload4j']
  const goal = ['dependency:copy-dependencies', ...options, `-DoutputDirectory=${libraries}`]
  execFileSync('mvn', ['--batch-mode', '--quiet', '--file', pom, ...goal], { stdio: 'inherit' })
  return libraries
}
