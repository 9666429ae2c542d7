import { expect, it } from 'vitest'
import { decodeFrame, exampleFrame, getApi } from '../../../../codec/index.ts'
import { analyseCapture, incidentBytes } from '../../../../codec/testdata/sequences.ts'
import { contextParts, proofParts } from './proof-parts.ts'

/** For each step of the first finding, what each of its frames shows for its own paths, or for these. */
async function showSteps(name: string, otherPaths?: readonly string[]): Promise<string[][]> {
  const { analysis, frames } = await analyseCapture(incidentBytes(name))
  const { list } = analysis
  return analysis.inspection.findings.report()[0]!.evidence.map((step) =>
    step.frames.map(({ frame, paths }) => {
      const side = list.isResponse(frame) ? 'response' : 'request'
      const layout = decodeFrame(frames[frame]!, { side, apiKey: list.apiKey(frame), version: list.version(frame) })
      const parts = proofParts(layout, otherPaths ?? paths)
      return [...contextParts(layout, parts), ...parts].map((part) => `${part.name}=${part.value}`).join(' ')
    }),
  )
}

it('shows the same record in each copy of a batch, and where it is stored', async () => {
  const [sent, again, stored] = await showSteps('duplicates')
  for (const shown of [sent![0], again![0], ...stored!]) expect(shown).toContain('key="charge-1" value={"n": 1,')
  expect(stored!.join().match(/baseOffset=\d/g)).toEqual([1, 2, 3, 4].map((offset) => `baseOffset=${offset}`))
})

it('shows which partition a field is about', async () => {
  expect((await showSteps('broker-killed'))[2]).toEqual(['PartitionIndex=2 LeaderId=1'])
})

it('shows the key of a write, also if the step names all its topics', async () => {
  const [writes] = await showSteps('hot-partition')
  expect(writes).toEqual([expect.stringContaining('key="anonymous"'), expect.stringContaining('key="anonymous"')])
  expect((await showSteps('hot-partition', ['body.TopicData']))[0]![1]).toMatch(/Index=0 .*key=/)
})

it('shows both nonces, and nothing else of the SASL messages', async () => {
  const [sent, returned] = await showSteps('scram-nonce')
  for (const shown of [sent![0], returned![0]]) expect(shown).toMatch(/^nonce=\S+$/)
  expect(sent).not.toEqual(returned)
})

it('names each element of a list', async () => {
  const listings = (await showSteps('broker-lost-on-broker-2'))[1]!
  expect(
    listings.map((shown) =>
      shown
        .match(/(?<=NodeId=)\d/g)!
        .sort()
        .join(),
    ),
  ).toEqual(['1,2,3', '1,2'])
  expect(listings.join()).not.toContain('Rack')
})

it.each([
  ['rebalance-held', /GenerationId=2/],
  ['latest-nothing', /SessionEpoch=21 Topics=0 elements/],
])('shows what decides the last step of %s', async (name, pattern) => {
  expect((await showSteps(name)).at(-1)![0]).toMatch(pattern)
})

it('adds the number of a partition that is called PartitionId', () => {
  const api = getApi('ElectLeaders')!
  const layout = decodeFrame(exampleFrame(api, 'response', 2), { side: 'response', apiKey: api.apiKey, version: 2 })
  const shown = proofParts(layout, ['body.ReplicaElectionResults[0].PartitionResult[0].ErrorCode'])
  expect(contextParts(layout, shown).map(({ row }) => layout.name(row))).toEqual(['PartitionId'])
})
