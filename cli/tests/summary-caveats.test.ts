/** A summary says what its figures leave out, and what they add up. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Summary } from '../../codec/index.ts'
import { Scene } from '../../codec/testdata/scene.ts'
import { runWith } from '../testing/fake-io.ts'

const HEARTBEAT = '00000018000c000000000007000473686f700001670000000100016d'
/** Error 30, with and without a spare byte, and no error. */
const [MALFORMED, FAILED, SOUND] = ['0000000700000007001e00', '0000000600000007001e', '00000006000000070000']

const toLines = (...responses: string[]): string =>
  responses
    .flatMap((hex) => [
      { dir: 'request', hex: HEARTBEAT },
      { dir: 'response', hex },
    ])
    .map((line) => JSON.stringify({ ...line, apiKey: 12, version: 0 }))
    .join('\n')

const summaryOf = async (input: string | Uint8Array): Promise<Summary> =>
  JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as Summary

it.each([1, 3, 500])('does not give 0 errors for %i malformed responses', async (count) => {
  const input = toLines(SOUND, ...Array<string>(count).fill(MALFORMED))
  const { clients, apis, coverage } = await summaryOf(input)
  expect([clients, apis]).toMatchObject([[{ errors: null }], [{ errors: null }]])
  expect(coverage.corrupt).toEqual({ 'uncounted-frame': count })
  const { out } = await runWith(['summary'], input)
  expect(out).toMatch(new RegExp(`Corrupt: ${count} frames? (is|are) malformed, so the totals can lack`))
  expect(out).toMatch(/^ {2}Heartbeat +\d+ +[\d.]+ k?B +– /m)
})

it.each([
  [[SOUND], 0, {}],
  [[FAILED], 1, {}],
  [[FAILED, MALFORMED], 1, { 'uncounted-frame': 1 }],
])('keeps the errors that are known in %j', async (responses, errors, corrupt) => {
  const { apis, coverage } = await summaryOf(toLines(...responses))
  expect([apis[0]!.errors, coverage.corrupt]).toEqual([errors, corrupt])
})

it('marks the row of a mirrored topic', async () => {
  const { out } = await runWith(['summary'], readFileSync('codec/testdata/incidents/healthy-mirror.pcap.gz'))
  expect(out).toMatch(/^ {2}stock-moves \(total of 2 clusters\) +206 /m)
})

it.each([1, 3, 500])('names the %i clusters of a topic only if they are several', (count) => {
  const scene = new Scene()
  const ids = Array.from({ length: count }, (_, i) => `cluster-${1000 + i}`)
  for (const [i, clusterId] of ids.entries()) {
    const topics = [{ name: 'shared' }, ...(i === 0 ? [{ name: 'own' }] : [])]
    scene.connect('shop', i + 1).call(10 * i, 'Metadata v9', { topics }, { clusterId, topics })
  }
  scene.connect('unplaced', 999).call(10 * count, 'ListOffsets v5', { topics: [{ name: 'own' }] })
  const rows = Object.fromEntries(scene.summary().topics.map(({ name, clusters }) => [name, clusters]))
  expect(rows).toStrictEqual({ shared: count > 1 ? ids : undefined, own: undefined })
})
