/** `npm run kafka:download` fetches the real Apache Kafka through Maven, once. */
// @ts-check
import { spawnSync } from 'node:child_process'
import { copyFileSync, rmSync } from 'node:fs'
import { dirname, relative } from 'node:path'
import { toolchainProblem } from '../toolchains.ts'
import { DOWNLOADED_POM, kafkaProblem, LIBRARIES, POM } from './installed.mjs'

const problem =
  toolchainProblem('JDK') ?? (kafkaProblem() === undefined ? undefined : (toolchainProblem('Maven') ?? download()))
if (problem === undefined) console.log('Apache Kafka is in .cache/kafka/libs: `npm run kafka` starts it.')
else console.error(problem)
process.exitCode = problem === undefined ? 0 : 1

/** @returns {string | undefined} what went wrong */
function download() {
  console.log('Downloading Apache Kafka and what it needs (about 55 MB) into .cache/kafka/libs.')
  rmSync(LIBRARIES, { recursive: true, force: true })
  const goal = `validate dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=${relative(dirname(POM), LIBRARIES)}`
  const status = runMaven(`--batch-mode --quiet -Dstyle.color=never ${goal}`)
  if (status !== 0)
    return 'Maven could not download Apache Kafka; it says why above. It needs a connection to Maven Central.'
  copyFileSync(POM, DOWNLOADED_POM)
  return undefined
}

/**
 * Returns the exit status. On Windows, only a shell can start Maven. It runs beside pom.xml, so that no argument has the
 * path of the checkout, which can contain spaces.
 * @param {string} args
 */
function runMaven(args) {
  return spawnSync(`mvn ${args}`, { cwd: dirname(POM), shell: true, stdio: 'inherit' }).status
}
