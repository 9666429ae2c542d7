/** What a filter left out of a saved file supports no finding, and what it kept still does. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { folderWith } from '../../../cli/testing/temporary-folder.ts'
import { apiName } from '../../catalog/api-keys.ts'
import { MARK_PREFIX } from '../../sources/capture/capture-marks.ts'
import { sweep } from '../../testdata/levels.ts'
import {
  openRecording,
  type Recording,
  saveAsCli,
  saveAsPage,
  select,
  selectAround,
} from '../../testdata/saved-parts.ts'
import { parseFilter } from '../filter/filter.ts'
import { firstFrameOf } from '../outcome.ts'
import type { Finding } from './finding.ts'

const FOLDER = 'codec/testdata/incidents'
const NAMES = listFolder(FOLDER).flatMap((file) => /^(.*)\.pcap\.gz$/.exec(file)?.[1] ?? [])
const OF_CONSUMERS = new Set(['offsets-skipped', 'read-again', 'consumer-stalled'])

const open = (name: string) => openRecording(readFileSync(`${FOLDER}/${name}.pcap.gz`))
const keyOf = ({ code, error }: Finding) => `${code} ${error ?? ''}`
const keysIn = ({ findings }: Recording) => findings.map(keyOf)

async function partOf(whole: Recording, text: string, save: typeof saveAsCli | typeof saveAsPage = saveAsPage) {
  const filter = parseFilter(text)
  expect(filter.problem).toBeUndefined()
  return openRecording(await save(whole, 'pcapng', await select(whole, filter)))
}

function listAccusations(name: string, whole: Recording, part: Recording): string[] {
  const isNew = (one: Finding) =>
    one.clients.some(
      (client) => !whole.findings.some(({ code, clients }) => code === one.code && clients.includes(client)),
    )
  const isAlarm = ({ severity }: Finding) => name.startsWith('healthy-') && severity !== 'info'
  return part.findings
    .filter((one) => isAlarm(one) || (OF_CONSUMERS.has(one.code) && isNew(one)))
    .map(({ what }) => what)
}

function filtersFor({ list, exchanges }: Recording): fc.Arbitrary<string> {
  const ofExchange = fc.constantFrom(...exchanges.map(firstFrameOf)).chain((frame) => {
    const { index, clientId = '' } = list.connections[list.connection(frame)]!
    const api = list.apiKey(frame) < 0 ? 'Fetch' : apiName(list.apiKey(frame))
    const time = (list.time(frame) / 1e6).toFixed(2)
    return fc.constantFrom(api, `connection:${index}`, `client="${clientId || 'none'}"`, `time>${time}s`)
  })
  const general = fc.constantFrom(
    'error',
    'records',
    'waiting',
    'rebalance',
    '>3ms',
    'size>200B',
    'partition:1',
    'value:0',
  )
  const term = fc.tuple(fc.constantFrom('', '-'), fc.oneof(ofExchange, general)).map((parts) => parts.join(''))
  return fc.oneof(
    term,
    fc.tuple(term, fc.constantFrom(' ', ' || '), term).map((parts) => parts.join('')),
  )
}

const withoutMarks = (file: Uint8Array) =>
  Buffer.from(Buffer.from(file).toString('latin1').replaceAll(MARK_PREFIX, ' '.repeat(MARK_PREFIX.length)), 'latin1')

// Those about certificates have no frames.
describe.each(sweep(NAMES.filter((name) => !name.includes('certificate'))))('%s', (name) => {
  it('accuses nobody under random filters', async () => {
    const whole = await open(name)
    const property = fc.property(filtersFor(whole), fc.boolean(), async (filter, isCli) => {
      expect(listAccusations(name, whole, await partOf(whole, filter, isCli ? saveAsCli : saveAsPage))).toEqual([])
    })
    await fc.assert(property, { numRuns: sweep(4), plugins: [fc.unbiased()] })
  })

  it('is an ordinary file if nothing is left out, and its parts keep their findings', async () => {
    const whole = await open(name)
    const saved = await partOf(whole, 'size>0B')
    expect(Buffer.from(saved.file).equals(saveAsPage(whole, 'pcapng'))).toBe(true)
    for (const finding of saved.findings.filter(({ severity }) => severity !== 'info')) {
      const fromStart = saveAsPage(saved, 'pcapng', selectAround(saved, { ...finding, start: 0 }))
      expect(keysIn(await openRecording(fromStart))).toContain(keyOf(finding))
      const part = saveAsPage(saved, 'pcapng', selectAround(saved, finding))
      // Some findings also need the Metadata or joins from before their time, with marks or without.
      if (!keysIn(await openRecording(part)).includes(keyOf(finding)))
        expect(keysIn(await openRecording(withoutMarks(part)))).not.toContain(keyOf(finding))
    }
  })
})

it.each([
  ['broker-killed', 'value:0'],
  ['dead-consumer', 'records'],

  ['healthy-leader-election', 'error'],

  ['recreated', '-broker=127.0.0.1:33432 -Metadata'],
])('%s with the filter %s accuses nobody, thanks to its marks', async (name, filter) => {
  const whole = await open(name)
  const part = await partOf(whole, filter)
  expect(listAccusations(name, whole, part)).toEqual([])
  expect(listAccusations(name, whole, await openRecording(withoutMarks(part.file)))).not.toEqual([])
})

it.each([
  ['healthy-backlog', '>20ms || -records'],
  ['healthy-skip-backlog', 'time>1.63s'],
  ['poll-interval-librdkafka', '-size>100B'],
])('%s with the filter %s accuses nobody, even without its marks', async (name, filter) => {
  const whole = await open(name)
  const part = await partOf(whole, filter)
  expect(listAccusations(name, whole, part)).toEqual([])
  expect(listAccusations(name, whole, await openRecording(withoutMarks(part.file)))).toEqual([])
})

it.each([
  ['offsets-skipped', '-Heartbeat -Produce', 'error offsets-skipped'],
  ['poison-record', 'records', 'warning read-again'],
  ['consumer-lag', 'Fetch OffsetCommit', 'warning consumer-lag'],
  ['paused-partition', 'client=triage-0', 'warning consumer-stalled'],
  ['broker-frozen', 'slow', 'warning slow-broker'],
  ['timestamp-unit', 'error', 'error error-response'],
  ['rebalance-held', 'rebalance', 'info slow-rebalance'],
])('%s with the filter %s keeps its %s', async (name, filter, expected) => {
  const { findings, list } = await partOf(await open(name), filter)
  expect(list.caveats['omitted-exchange']).toBeGreaterThan(0)
  expect(findings.map(({ severity, code }) => `${severity} ${code}`)).toContain(expected)
})

it('gives the time until a new leader only as an upper bound', async () => {
  const whole = await open('broker-killed')
  const outageIn = ({ findings }: Recording) => findings.find(({ code }) => code === 'broker-down')!.what
  expect(outageIn(whole)).toMatch(/moved to broker \d after/)
  expect(outageIn(await partOf(whole, '-ApiVersions'))).toMatch(/moved to broker \d within/)
})

it.skipIf(spawnSync('editcap', ['-v']).status !== 0).each([
  ['healthy-leader-election', 'error'],
  ['broker-killed', 'time<2s'],
  ['dead-consumer', 'records'],
])('%s with the filter %s is the same part after editcap and mergecap', async (name, filter) => {
  const outcomeOf = ({ list, findings }: Recording) => [
    list.caveats,
    list.omitted,
    list.endTime,
    list.connections.map(({ closed }) => closed),
    findings.map(({ severity, what }) => [severity, what]),
  ]
  for (const save of [saveAsCli, saveAsPage]) {
    const part = await partOf(await open(name), filter, save)
    const cwd = folderWith({ part: part.file })
    spawnSync('editcap', ['part', 'edited'], { cwd })
    spawnSync('mergecap', ['-w', 'merged', 'part'], { cwd })
    for (const copy of ['edited', 'merged'])
      expect(outcomeOf(await openRecording(readFileSync(`${cwd}/${copy}`)))).toEqual(outcomeOf(part))
  }
})

it('keeps a loss of records only with the start of the capture, as Save says', async () => {
  const whole = await open('log-truncated')
  const hasLoss = async (filter: string) =>
    (await partOf(whole, filter)).findings.some(({ outcome }) => outcome === 'lost')
  expect([await hasLoss('time>=7s time<19s'), await hasLoss('time<19s')]).toEqual([false, true])
})
