import { expect, it } from 'vitest'
import { groupCandidates } from './candidate-groups.ts'
import type { Candidate } from './candidates.ts'

const candidate = (apiKey: number, version: number, clean = true): Candidate => ({
  spec: { format: 'body', side: 'request', apiKey, version },
  clean,
  score: 0,
})

it('makes one entry of the versions of an API, where its best one is, and keeps gaps between them', () => {
  const candidates = [
    ...[13, 12, 11].map((version) => candidate(3, version)),
    candidate(12, 4),
    ...[3, 2, 1, 0, 8].map((version) => candidate(3, version)),
    candidate(12, 3, false),
    { spec: { format: 'recordset' }, clean: true, score: 0 } as const,
  ]
  expect(
    groupCandidates(candidates).map(({ best, versions }) => [best.spec.apiKey, best.spec.version, versions]),
  ).toEqual([
    [3, 13, 'v0 to v3, v8, v11 to v13'],
    [12, 4, 'v4'],
    [12, 3, 'v3'],
    [undefined, undefined, ''],
  ])
})
