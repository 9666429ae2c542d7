/** Each story ends with "Open this capture", so its recording must stand alone, and raise only the alarm that the story is about. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Summary } from '../../codec/index.ts'
import { listFolder } from '../process/folders.ts'
import { runWith } from '../testing/fake-io.ts'

const FOLDER = 'public/captures/stories'
const NAMES = listFolder(FOLDER).map((file) => file.replace('.pcap.gz', ''))
const run = async (name: string, ...args: string[]) =>
  (await runWith(args, readFileSync(`${FOLDER}/${name}.pcap.gz`))).out

const ALARMS: Readonly<Record<string, string>> = {
  bootstrap: 'error advertised-listener-unreachable',
  'crash-acks-1': 'error broker-down',
  'crash-acks-all': 'warning broker-down',
  'evicted-poll': 'error poll-interval-exceeded',
  'evicted-session': 'warning session-timed-out',
  lag: 'error offsets-skipped',
  'retry-duplicate': 'error duplicate-records',
  'sasl-plain': 'error sasl-failed',
  'sasl-scram': 'error sasl-failed',
  transaction: 'error producer-fenced',
}

it.each(NAMES)('%s has no false alarm', { tags: 'landing' }, async (name) => {
  const { findings } = JSON.parse(await run(name, 'summary', '-f', 'json')) as Summary
  const alarms = findings.flatMap(({ severity, code }) => (severity === 'info' ? [] : `${severity} ${code}`))
  expect(alarms.join()).toBe(ALARMS[name] ?? '')
})

it.each(NAMES)('%s names its topics and nodes', { tags: 'landing' }, async (name) => {
  const diagram = await run(name, 'frames', '--format', 'mermaid')
  expect(diagram).toMatch(/participant \w+ as Broker \d/)
  expect(diagram).not.toMatch(/participant \w+ as [\d.]+:\d+/)
  // A partition whose topic has only an id.
  expect(diagram).not.toMatch(/ [\w-]{22}-\d/)
})

it('calls a voter that is no broker a controller', async () => {
  const diagram = await run('kraft', 'frames', '--format', 'mermaid')
  expect(diagram.match(/(?<= as )(?:Broker|Controller) \d/g)).toEqual([
    'Controller 1',
    'Controller 2',
    'Controller 3',
    'Broker 4',
  ])
})
