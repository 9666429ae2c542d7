/** The states of each story in a recording of three Kafka 4.4.0 nodes. codec/testdata/state-text.ts explains the notation. */
import { beforeAll, expect, it } from 'vitest'
import { specOf } from '../../conversation/listed-spec.ts'
import {
  type ConversationAnalysis,
  decodeAs,
  finalStrip,
  getApi,
  parseFollowed,
  type ValueSource,
  stateAfter,
  type StateSection,
} from '../../index.ts'
import { analyseCapture, incidentBytes } from '../../testdata/sequences.ts'
import { sectionText, stripText } from '../../testdata/state-text.ts'

let analysis: ConversationAnalysis
let frames: Uint8Array[]
beforeAll(async () => {
  ;({ analysis, frames } = await analyseCapture(incidentBytes('six-stories')))
}, 60_000)

/** Each change of a section between two times in seconds, with the frame that makes it. */
function changes(kind: StateSection['kind'], follow: string, from: number, to: number, text = sectionText): string[] {
  const { list, notes } = analysis
  const followed = parseFollowed(follow)
  const lines: string[] = []
  for (let frame = 0; frame < list.length && list.time(frame) < to * 1e6; frame++) {
    if (list.time(frame) < from * 1e6) continue
    const section = stateAfter(notes.model, [frame], { followed }).sections.find((one) => one.kind === kind)
    const line = section ? text(section) : ''
    if (line.includes('*'))
      lines.push(`${getApi(list.apiKey(frame))!.name}${list.isResponse(frame) ? '<' : '>'} ${line}`)
  }
  return lines
}
const head = (section: StateSection): string => sectionText(section).split(';')[0]!

it('moves the high watermark once both followers have fetched the next offset, and reports it to them one response later', () => {
  expect(changes('strip', 'partition:letters-0', 30.5, 32.5)).toMatchInlineSnapshot(`
    [
      "Fetch< leader 1 end *1 hw 0 lso 0; *0 data; node 2 at 0 hw 0; node 3 at 0 hw 0; reader at 0 committed ?",
      "Fetch> leader 1 end 1 hw 0 lso 0; 0 data; node 2 at 0 hw 0; node 3 at *1 hw 0; reader at 0 committed ?",
      "Fetch> leader 1 end 1 hw 0 lso 0; 0 data; node 2 at *1 hw 0; node 3 at 1 hw 0; reader at 0 committed ?",
      "Fetch< leader 1 end 1 hw *1 lso *1; 0 data; node 2 at 1 hw 0; node 3 at 1 hw 0; reader at *1 committed ?",
      "Fetch< leader 1 end 1 hw 1 lso 1; 0 data; node 2 at 1 hw 0; node 3 at 1 hw *1; reader at 1 committed ?",
      "Fetch< leader 1 end 1 hw 1 lso 1; 0 data; node 2 at 1 hw *1; node 3 at 1 hw 1; reader at 1 committed ?",
    ]
  `)
})

it('no longer calls a leader inferred once Metadata has named it', () => {
  const { list, notes } = analysis
  const leaderAt = (seconds: number) => {
    const frame = frames.findIndex((_, i) => list.time(i) > seconds * 1e6)
    const { sections } = stateAfter(notes.model, [frame], { followed: parseFollowed('partition:letters-0') })
    return sections.find((one) => one.kind === 'strip')!.leader!
  }
  expect(leaderAt(26.5)).toMatchObject({ value: 1, isInferred: true })
  const named = leaderAt(30)
  expect(named).toMatchObject({ value: 1, isInferred: false, isChanged: false })
  expect(named.path).toMatch(/\.LeaderId$/)
})

it('awaits a new response when a new epoch repeats a sequence', () => {
  expect(changes('producer', 'transaction:till', 75.41, 75.42).join()).toMatch(/paid-0 \*1\/0 try \*?1 got \*awaited/)
})

it('shows a resend after a lost response as a second attempt with the first offset', () => {
  expect(changes('producer', '', 32.8, 33.6)).toMatchInlineSnapshot(`
    [
      "InitProducerId< epoch *0",
      "Produce> epoch 0; once-0 *0/*0 try *1 got *awaited offset ?",
      "Produce< epoch 0; once-0 0/0 try 1 got *0 offset *0",
      "Produce> epoch 0; once-0 0/0 try *2 got *awaited offset 0",
      "Produce< epoch 0; once-0 0/0 try 2 got *0 offset 0",
      "Produce> epoch 0; once-0 0/*1 try *1 got *awaited offset 0",
      "Produce< epoch 0; once-0 0/1 try 1 got *0 offset *1",
    ]
  `)
})

it('takes one generation for an eager rebalance', () => {
  expect(changes('group', 'group:eager', 44, 47)).toMatchInlineSnapshot(`
    [
      "JoinGroup> *PreparingRebalance 1; eager-a 1 pairs: 0-1; eager-b ? *no partitions",
      "JoinGroup> PreparingRebalance 1; eager-a 1 *no partitions; eager-b ? no partitions",
      "JoinGroup< *CompletingRebalance *2; eager-a *2 no partitions; eager-b ? no partitions",
      "JoinGroup< CompletingRebalance 2; eager-a 2 no partitions; eager-b *2 no partitions",
      "SyncGroup< *Stable 2; eager-a 2 *pairs: 0; eager-b 2 *pairs: 1",
    ]
  `)
})

it('takes two generations for a cooperative rebalance', () => {
  expect(changes('group', 'group:coop', 52, 54)).toMatchInlineSnapshot(`
    [
      "JoinGroup> *PreparingRebalance 1; coop-a 1 pairs: 0-1; coop-b ? ?",
      "JoinGroup< *CompletingRebalance *2; coop-a *2 pairs: 0-1; coop-b ? ?",
      "JoinGroup< CompletingRebalance 2; coop-a 2 pairs: 0-1; coop-b *2 ?",
      "SyncGroup< *Stable 2; coop-a 2 *pairs: 0; coop-b 2 *no partitions",
      "JoinGroup> *PreparingRebalance 2; coop-a 2 pairs: 0; coop-b 2 no partitions",
      "JoinGroup< *CompletingRebalance *3; coop-a *3 pairs: 0; coop-b 2 no partitions",
      "JoinGroup< CompletingRebalance 3; coop-a 3 pairs: 0; coop-b *3 no partitions",
      "SyncGroup< *Stable 3; coop-a 3 pairs: 0; coop-b 3 *pairs: 1",
    ]
  `)
})

it('hands a partition over by member epochs (KIP-848)', () => {
  expect(changes('group', 'group:next', 63, 66)).toMatchInlineSnapshot(`
    [
      "ConsumerGroupHeartbeat> *Reconciling 2; next-a 2 pairs: 0-1 owns pairs: 0-1; next-b ? ?",
      "ConsumerGroupHeartbeat< Reconciling *3; next-a 2 pairs: 0-1 owns pairs: 0-1; next-b *3 *no partitions",
      "ConsumerGroupHeartbeat> Reconciling 3; next-a 2 pairs: 0-1 owns pairs: 0-1; next-b 3 no partitions owns *no partitions",
      "ConsumerGroupHeartbeat< Reconciling 3; next-a 2 *pairs: 0 owns pairs: 0-1; next-b 3 no partitions owns no partitions",
      "ConsumerGroupHeartbeat> Reconciling 3; next-a 2 pairs: 0 owns *pairs: 0; next-b 3 no partitions owns no partitions",
      "ConsumerGroupHeartbeat< Reconciling 3; next-a *3 pairs: 0 owns pairs: 0; next-b 3 no partitions owns no partitions",
      "ConsumerGroupHeartbeat< Reconciling 3; next-a 3 pairs: 0 owns pairs: 0; next-b 3 *pairs: 1 owns no partitions",
      "ConsumerGroupHeartbeat> *Stable 3; next-a 3 pairs: 0 owns pairs: 0; next-b 3 pairs: 1 owns *pairs: 1",
    ]
  `)
})

it('follows a transaction through commit, abort and fencing', () => {
  expect(changes('producer', 'transaction:till', 70, 79, head)).toMatchInlineSnapshot(`
    [
      "Fetch< epoch *0 *Empty *[]",
      "Fetch< epoch 0 *Ongoing *[paid-1]",
      "Fetch< epoch 0 Ongoing *[__consumer_offsets-0 paid-1]",
      "Fetch< epoch 0 Ongoing *[__consumer_offsets-0 paid-0 paid-1]",
      "EndTxn> epoch 0 *PrepareCommit [__consumer_offsets-0 paid-0 paid-1]",
      "Fetch< epoch *1 PrepareCommit [__consumer_offsets-0 paid-0 paid-1]",
      "WriteTxnMarkers< epoch 1 *CompleteCommit [__consumer_offsets-0 paid-0 paid-1]",
      "Fetch< epoch 1 CompleteCommit *[]",
      "Fetch< epoch 1 *Ongoing *[paid-0]",
      "EndTxn> epoch 1 *PrepareAbort [paid-0]",
      "Fetch< epoch *2 PrepareAbort [paid-0]",
      "WriteTxnMarkers< epoch 2 *CompleteAbort [paid-0]",
      "Fetch< epoch 2 CompleteAbort *[]",
      "Fetch< epoch 2 *Ongoing *[paid-0]",
      "Fetch< epoch *3 *PrepareAbort [paid-0]",
      "WriteTxnMarkers< epoch 3 *CompleteAbort [paid-0]",
      "Fetch< epoch 3 CompleteAbort *[]",
      "Fetch< epoch *4 *Empty []",
    ]
  `)
  expect(changes('producer', 'transaction:till', 77.79, 78).at(-1)).toContain(
    'epoch 4 Empty []; paid-0 2/1 try 1 got *47',
  )
})

it('draws the log of these transactions, and does not guess markers before they are seen', () => {
  expect(changes('strip', 'partition:paid-0', 73, 82)).toMatchInlineSnapshot(`
    [
      "Produce< leader 2 end *1 hw ? lso ?; *0 open",
      "EndTxn< leader 2 end 1 hw ? lso ?; *0 committed",
      "Produce< leader 2 end *3 hw ? lso ?; 0 committed, 1 unseen, *2 open",
      "EndTxn< leader 2 end 3 hw ? lso ?; 0 committed, 1 unseen, *2 aborted",
      "Produce< leader 2 end *5 hw ? lso ?; 0 committed, 1 unseen, 2 aborted, 3 unseen, *4 open",
      "WriteTxnMarkers> leader 2 end 5 hw ? lso ?; 0 committed, 1 unseen, 2 aborted, 3 unseen, *4 aborted",
      "Fetch> leader 2 end 5 hw ? lso ?; 0 committed, 1 unseen, 2 aborted, 3 unseen, 4 aborted; auditor at *0 committed ?",
      "Fetch< leader 2 end *6 hw *6 lso *6; 0 committed, *1 commit, 2 aborted, *3 abort, 4 aborted, *5 abort; auditor at *6 committed ?",
      "OffsetCommit< leader 2 end 6 hw 6 lso 6; 0 committed, 1 commit, 2 aborted, 3 abort, 4 aborted, 5 abort; auditor at 6 committed *6",
    ]
  `)
})

it('counts an offset that a transaction commits only when the transaction does', () => {
  expect(changes('strip', 'partition:letters-0', 73, 75)).toEqual([
    expect.stringMatching(/^EndTxn< .*tills at \? committed \*1/),
  ])
})

it('takes a leader change from the metadata log, before the producer hears of it', () => {
  const leader = (section: StateSection): string => head(section).replace(/ end .*/, '')
  expect(changes('strip', 'partition:moving-0', 150, 200, leader)).toEqual(['Fetch< leader *1', 'Fetch< leader *2'])
  const { leaderEpoch, isr } = finalStrip(analysis.notes.model, { topic: 'moving', partition: 0 })!
  expect([leaderEpoch?.value, isr?.value]).toEqual([1, [2, 3]])
})

it('follows two elections: two candidates at the start, and a leader that resigns', () => {
  expect(changes('quorum', '', 5, 9)).toMatchInlineSnapshot(`
    [
      "Vote> epoch 0 leader -1; 1 ?; 2 *Prospective *[2]; 3 ?",
      "Vote> epoch 0 leader -1; 1 *Prospective *[1]; 2 Prospective [2]; 3 ?",
      "Vote< epoch 0 leader -1; 1 Prospective *[1 2]; 2 Prospective [2]; 3 ?",
      "Vote< epoch 0 leader -1; 1 Prospective *[1 2 3]; 2 Prospective [2]; 3 ?",
      "Vote< epoch 0 leader -1; 1 Prospective [1 2 3]; 2 Prospective *[2 3]; 3 ?",
      "Vote< epoch 0 leader -1; 1 Prospective [1 2 3]; 2 Prospective *[2 3 1]; 3 ?",
      "Vote> epoch *1 leader -1; 1 *Candidate *[1]; 2 Prospective [2 3 1]; 3 ?",
      "Vote> epoch 1 leader -1; 1 Candidate [1]; 2 *Candidate *[2]; 3 ?",
      "Vote> epoch 1 leader -1; 1 Candidate [1]; 2 Candidate [2]; 3 *Prospective *[3]",
      "Vote< epoch 1 leader -1; 1 Candidate *[1 3]; 2 Candidate [2]; 3 *Unattached",
      "Fetch< epoch 1 leader *1; 1 *Leader [1 3]; 2 Candidate [2]; 3 *Follower",
      "BeginQuorumEpoch< epoch 1 leader 1; 1 Leader [1 3]; 2 *Follower; 3 Follower",
    ]
  `)
  expect(changes('quorum', '', 150, 200)).toMatchInlineSnapshot(`
    [
      "EndQuorumEpoch> epoch 1 leader *-1; 1 *Resigned; 2 Follower; 3 Follower",
      "Vote> epoch 1 leader -1; 1 Resigned; 2 *Prospective *[2]; 3 Follower",
      "Vote< epoch 1 leader -1; 1 Resigned; 2 Prospective *[2 1]; 3 Follower",
      "Vote> epoch *2 leader -1; 1 Resigned; 2 *Candidate *[2]; 3 Follower",
      "Vote< epoch 2 leader -1; 1 Resigned; 2 Candidate *[2 3]; 3 *Unattached",
      "Vote< epoch 2 leader -1; 1 *Unattached; 2 Candidate *[2 3 1]; 3 Unattached",
      "BeginQuorumEpoch> epoch 2 leader *2; 1 Unattached; 2 *Leader [2 3 1]; 3 Unattached",
      "Fetch< epoch 2 leader 2; 1 Unattached; 2 Leader [2 3 1]; 3 *Follower",
      "BeginQuorumEpoch< epoch 2 leader 2; 1 *Follower; 2 Leader [2 3 1]; 3 Follower",
    ]
  `)
})

it('delivers a released record of a share group again', () => {
  expect(changes('share', 'group:workers', 87, 90)).toMatchInlineSnapshot(`
    [
      "ShareFetch< 0-2 *acquired *1 *none",
      "ShareAcknowledge> 0-0 acquired 1 *accept; 1-1 acquired 1 *release; 2-2 acquired 1 *reject",
      "WriteShareGroupState> 0-0 *acknowledged 1 accept; 1-1 *available 1 release; 2-2 *archived 1 reject",
      "ShareFetch< 0-0 acknowledged 1 accept; 1-1 *acquired *2 *none; 2-2 archived 1 reject",
      "ShareAcknowledge> 0-0 acknowledged 1 accept; 1-1 acquired 2 *accept; 2-2 archived 1 reject",
      "WriteShareGroupState> 0-0 acknowledged 1 accept; 1-1 *acknowledged 2 accept; 2-2 archived 1 reject",
    ]
  `)
})

it('puts the subjects of the step first, and keeps the old value of what it has changed', () => {
  const { list, notes } = analysis
  const find = (api: string, after: number): number[] => {
    const request = frames.findIndex(
      (_, i) => list.time(i) > after * 1e6 && getApi(list.apiKey(i))?.name === api && !list.isResponse(i),
    )
    return [request, list.partner(request)]
  }
  const kinds = (step: number[]): string[] => stateAfter(notes.model, step).sections.map(({ kind }) => kind)
  expect(kinds(find('Produce', 75))).toEqual(['producer', 'strip'])
  const [group] = stateAfter(notes.model, find('SyncGroup', 45.945)).sections
  expect(group).toMatchObject({
    name: 'eager',
    state: { value: 'Stable', before: 'CompletingRebalance', isChanged: true, isInferred: true },
    generation: { value: 2, isChanged: false, isInferred: false, path: 'body.GenerationId' },
  })
})

it('links every value to a field that exists', { tags: 'landing', timeout: 60_000 }, () => {
  const { list, notes } = analysis
  const paths = new Map<string, ValueSource>()
  const collect = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    if (!('isInferred' in value)) return Object.values(value).forEach(collect)
    const source = value as unknown as ValueSource
    const { frame, path } = source
    paths.set(`${list.apiKey(frame)} v${list.version(frame)} ${list.isResponse(frame)} ${path}`, source)
  }
  for (let frame = 0; frame < list.length; frame++) collect(stateAfter(notes.model, [frame]))
  const missing = [...paths].filter(([, { frame, path = '' }]) => {
    const bytes = frames[frame]!
    return decodeAs(bytes, specOf(list, frame, bytes)).row(path.replace(/\.records\[.*/, '')) < 0
  })
  expect(paths.size).toBeGreaterThan(100)
  expect(missing.map(([key]) => key)).toEqual([])
})

it('knows nothing before the first frame, and everything at the end', () => {
  const { model } = analysis.notes
  expect(stateAfter(model, [], { after: -1 })).toEqual({ time: undefined, sections: [], partitions: [] })
  expect(stripText(finalStrip(model, { topic: 'paid', partition: 0 })!)).toBe(
    'leader 2 end 6 hw 6 lso 6; 0 committed, 1 commit, 2 aborted, 3 abort, 4 aborted, 5 abort; auditor at 6 committed 6',
  )
})
