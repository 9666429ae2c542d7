/**
 * Lets a real client send records of given sizes, each with a new producer, uncompressed and without retries.
 *
 * Its program takes the broker, and then an argument for each record: `topic;key;value;headers;settings`. The last two
 * are lists of `a=b` with spaces. It prints the client's release, and then a line for each record: `ok`, or the error.
 * These lines begin with `> `, because Java's log is among them.
 */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { FitQuestion, SizeClient } from '../../../../codec/index.ts'
import { javaArguments } from '../../installed.mjs'
import { installPythonClients, PYTHON } from '../clients.mjs'

const COMMANDS: Readonly<Record<SizeClient['id'], readonly string[]>> = {
  java: ['java', ...javaArguments(join('incidents', 'sizes', 'SizeClient.java'))],
  librdkafka: [PYTHON, 'client.py'],
  sarama: ['go', 'run', '.', 'sarama'],
  'franz-go': ['go', 'run', '.', 'franz-go'],
}

const formatTrial = ({ records, request, settings }: FitQuestion): string =>
  [
    request.topic,
    records.key,
    records.value,
    records.headers.map(({ name, value }) => `${name}=${value}`).join(' '),
    Object.entries(settings)
      .map((setting) => setting.join('='))
      .join(' '),
  ].join(';')

/** The `settings` of each trial are the client's own. */
export async function sendSizes(
  client: SizeClient['id'],
  broker: string,
  trials: readonly FitQuestion[],
): Promise<{ readonly release: string; readonly results: string[] }> {
  if (client === 'librdkafka') installPythonClients()
  const [program, ...options] = COMMANDS[client]
  const run = promisify(execFile)
  const { stdout } = await run(program!, [...options, broker, ...trials.map(formatTrial)], { cwd: import.meta.dirname })
  const [release, ...results] = stdout.match(/(?<=^> ).*/gm) ?? []
  return { release: release!, results }
}
