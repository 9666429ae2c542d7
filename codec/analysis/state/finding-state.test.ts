/** The steps of recorded findings: their order, and the state beside them. */
import { expect, it } from 'vitest'
import { parseFollowed, stateOfStep, type StateSection } from '../../index.ts'
import { analyseCapture, incidentBytes } from '../../testdata/sequences.ts'

async function openFinding(name: string) {
  const { analysis } = await analyseCapture(incidentBytes(name))
  const { evidence, subject } = analysis.inspection.findings.report()[0]!
  const followed = parseFollowed(`${subject.kind}:${subject.name}`)
  const section = <Kind extends StateSection['kind']>(kind: Kind, text: string) => {
    const index = evidence.findIndex((step) => step.text.includes(text))
    const { sections } = stateOfStep(analysis.notes.model, evidence, index, { followed })
    return sections.find((one) => one.kind === kind) as Extract<StateSection, { kind: Kind }>
  }
  const ends = evidence.map(({ frames }) => Math.max(...frames.map(({ frame }) => frame)))
  return { evidence, section, ends, isInOrder: ends.every((end, i) => end >= (ends[i - 1] ?? 0)) }
}

it('shows the result of a request that is answered at once', async () => {
  const { section } = await openFinding('zombie-producer')
  expect(section('producer', 'goes to')).toMatchObject({ client: 'ledger-new', epoch: { isChanged: true } })
})

it('shows a consumer at the offset that it goes back to, not after the response', async () => {
  const { section } = await openFinding('poison-record')
  expect(section('strip', 'goes back to').consumers).toMatchObject([{ position: { value: 7 } }])
})

it('shows the assignment that a step speaks of, with proofs from the group alone', async () => {
  const { section, evidence } = await openFinding('shared-group')
  const { members } = section('group', 'did not subscribe')
  expect(Object.fromEntries(members.map(({ name, assignment }) => [name, assignment?.value]))).toEqual({
    'invoice-pdf': [{ topic: 'invoices', partitions: [0, 2] }],
    'credit-notes': [{ topic: 'invoices', partitions: [1] }],
  })
  expect(section('group', 'No member').members).toEqual(members)
  expect(evidence[0]!.frames.flatMap(({ paths }) => paths).join()).not.toContain('LeaderId')
})

it.each(['dead-consumer', 'paused-partition'])(
  'marks no old change in %s, and goes forward in time',
  { tags: 'landing' },
  async (name) => {
    const { section, isInOrder } = await openFinding(name)
    expect(section('group', 'still a member').state).toMatchObject({ value: 'Stable', isChanged: false })
    expect(section('strip', 'stopped fetching').highWatermark).toBeDefined()
    expect(section('strip', 'The log of')).toMatchObject({
      logEndOffset: { isChanged: true },
      highWatermark: undefined,
    })
    expect(isInOrder).toBe(true)
  },
)

it('forgets an ISR with a broker that has left since', { tags: 'landing' }, async () => {
  const { section, isInOrder } = await openFinding('broker-lost-on-broker-2')
  expect(section('strip', 'too few replicas')).toMatchObject({ name: 'deposits-0', isr: undefined })
  expect(section('strip', 'moved to').isr?.value.toSorted()).toEqual([1, 2])
  expect(isInOrder).toBe(true)
})

it('goes on from the request that followed the idle time', async () => {
  const { evidence, ends } = await openFinding('idle-drop')
  expect(evidence[1]!.frames[0]!.frame).toBe(ends[0])
})

it('draws each new connection of a producer', async () => {
  const { evidence } = await openFinding('producer-per-record')
  expect(evidence[0]!.events.map(({ kind }) => kind)).toEqual(['opened', 'opened', 'opened'])
})

it('lists a new member from its JoinGroup on, though only the response has its id', async () => {
  const { section } = await openFinding('rebalance-held')
  const statuses = (text: string) =>
    Object.fromEntries(section('group', text).members.map(({ name, status }) => [name, status?.value]))
  expect(section('group', 'JoinGroup of reporter-3').state).toMatchObject({
    value: 'PreparingRebalance',
    before: 'Stable',
  })
  expect(statuses('begins')).toEqual({ 'reporter-1': 'member', 'reporter-2': 'member', 'reporter-3': 'joining' })
  expect(statuses('The group waited')).toEqual({
    'reporter-1': 'joining',
    'reporter-2': 'member',
    'reporter-3': 'joining',
  })
})
