/** The recorded directory of a running broker, and Kafka's own reader of its segments. */
// @ts-check
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { kafkaProblem, LIBRARIES } from '../scripts/kafka/installed.mjs'

/** Unpacks it for the time of `use`. @template Result @param {(folder: string) => Result | Promise<Result>} use */
export async function withLogDirectory(use) {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope_bench_'))
  try {
    execFileSync('tar', ['-xzf', fileURLToPath(new URL('log-directory.tar.gz', import.meta.url)), '-C', folder])
    return await use(folder)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The command that prints every record. Undefined without Kafka, after a note. @param {readonly string[]} files */
export function dumpLogSegments(files) {
  const problem = kafkaProblem()
  if (problem !== undefined) return void console.error(`No comparison with DumpLogSegments. ${problem}`)
  // With the heap and collector of kafka-run-class.sh.
  const java = ['java', '-Xmx256M', '-XX:+UseG1GC', '-cp', join(LIBRARIES, '*')]
  return [...java, 'org.apache.kafka.tools.DumpLogSegments', '--print-data-log', '--files', files.join()]
}
