/** Checks that Apache Kafka and a JDK are installed, and builds Java command lines with Kafka's class path. */
// @ts-check
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { toolchainProblem } from '../toolchains.ts'

const HERE = import.meta.dirname

/** Holds Kafka's libraries, and the storage of running brokers. */
export const CACHE = join(import.meta.dirname, '../../.cache/kafka')
export const LIBRARIES = join(CACHE, 'libs')

/** The list of what to download. A copy beside the libraries shows that they are complete and of the same list. */
export const POM = join(HERE, 'pom.xml')
export const DOWNLOADED_POM = join(LIBRARIES, 'pom.xml')

/** An error message if Kafka cannot be started here. @returns {string | undefined} */
export function kafkaProblem() {
  const complete = existsSync(DOWNLOADED_POM) && readFileSync(DOWNLOADED_POM, 'utf8') === readFileSync(POM, 'utf8')
  return complete ? toolchainProblem('JDK') : 'Apache Kafka is not downloaded: run `npm run kafka:download`.'
}

/** An error message if the tests against Kafka cannot run here. @returns {string | undefined} */
export const kafkaTestsProblem = () =>
  kafkaProblem() ??
  (spawnSync('kcat', ['-V']).error && 'The client kcat was not found: install it (`apt-get install kcat`).') ??
  toolchainProblem('Go')

/** Kafka's class path, and options for programs that run only briefly. */
export const JVM_OPTIONS = ['-cp', join(LIBRARIES, '*'), '-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1']

/** @param {string} program a Java source of this folder @param {string[]} [options] of the virtual machine */
export const javaArguments = (program, options = []) => [
  ...JVM_OPTIONS,
  ...[`-Dlog4j2.configurationFile=${join(HERE, 'log4j2.properties')}`, ...options, join(HERE, program)],
]
