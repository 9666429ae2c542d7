import { describe, expect, it } from 'vitest'
import { ConversationNotes, encodeFrame, FrameList, getApi, type FrameFacts, type Side, type Value } from '../index.ts'

type Body = Record<string, Value>

/** Frames that are told one after another; times are in milliseconds. */
class Talk {
  readonly list = new FrameList()
  readonly notes = new ConversationNotes(this.list)
  #ids = 0

  constructor() {
    this.list.start = 1
  }

  /** A connection from a client to a broker. */
  connect(client = 'shop-1', broker = 'kafka-1:9092'): number {
    const connection = this.list.connect([`10.0.0.7:${String(40_000 + this.list.connections.length)}`, broker])
    connection.client = 0
    connection.clientId = client
    return connection.index
  }

  ask(connection: number, time: number, name: string, version: number, body: Body = {}): Asked {
    const correlationId = ++this.#ids
    const { apiKey } = getApi(name)!
    const { index, facts } = this.#tell(connection, time, 'request', apiKey, version, correlationId, body)
    const answer = (at: number, answered: Body = {}): FrameFacts =>
      this.#tell(connection, at, 'response', apiKey, version, correlationId, answered, index).facts
    return { index, facts, answer, notes: () => this.notes.of(index).map(({ kind }) => kind) }
  }

  #tell(
    connection: number,
    time: number,
    side: Side,
    apiKey: number,
    version: number,
    correlationId: number,
    body: Body,
    request?: number,
  ): { readonly index: number; readonly facts: FrameFacts } {
    const clientId = this.list.connections[connection]!.clientId!
    const header = { correlationId, ...(side === 'request' && { clientId }) }
    const bytes = encodeFrame({ side, apiKey, version, header, body })
    const index = this.list.add({
      ...{ connection, isResponse: side === 'response', isComplete: true, time: time * 1000, size: bytes.length },
      ...{ apiKey, version, correlationId, place: 0, mark: 0 },
    })
    if (request !== undefined) this.list.pair(request, index)
    return { index, facts: this.notes.take(index, bytes) }
  }
}

interface Asked {
  readonly index: number
  readonly facts: FrameFacts
  readonly answer: (time: number, body?: Body) => FrameFacts
  readonly notes: () => readonly string[]
}

const produce = { acks: -1, topicData: [{ name: 'orders', partitionData: [{ index: 0 }] }] }
const produced = (errorCode: number) => ({
  responses: [{ name: 'orders', partitionResponses: [{ index: 0, errorCode }] }],
})

describe('a retry', () => {
  it('is the same request after an error, also to another broker', () => {
    const talk = new Talk()
    const first = talk.ask(talk.connect(), 0, 'Produce', 9, produce)
    first.answer(1, produced(6))
    const again = talk.ask(talk.connect('shop-1', 'kafka-2:9092'), 100, 'Produce', 9, produce)
    again.answer(101, produced(0))
    const next = talk.ask(0, 200, 'Produce', 9, produce)
    expect([first.notes(), again.notes(), next.notes()]).toEqual([[], ['retry'], []])
    expect(talk.notes.of(again.index)[0]!.text).toContain('NOT_LEADER_OR_FOLLOWER')
  })

  it('is the same request on another connection, if the first got no answer for a time', () => {
    const talk = new Talk()
    talk.ask(talk.connect(), 0, 'Produce', 9, produce)
    const again = talk.ask(talk.connect(), 30_000, 'Produce', 9, produce)
    expect(again.notes()).toEqual(['retry'])
  })

  it('is not the request of another client, nor one that is sent at the same time, nor the next heartbeat', () => {
    const talk = new Talk()
    talk.ask(talk.connect(), 0, 'Metadata', 9).answer(1, { topics: [{ errorCode: 5, name: 'orders' }] })
    const other = talk.ask(talk.connect('shop-2'), 2, 'Metadata', 9)
    const [one, two] = [talk.connect(), talk.connect()]
    talk.ask(one, 10, 'Produce', 9, produce)
    const together = talk.ask(two, 11, 'Produce', 9, produce)
    talk.ask(one, 20, 'Heartbeat', 4, { groupId: 'shipping' }).answer(21, { errorCode: 27 })
    const beat = talk.ask(one, 3020, 'Heartbeat', 4, { groupId: 'shipping' })
    expect([other.notes(), together.notes(), beat.notes()]).toEqual([[], [], []])
  })
})

it('several requests that failed are each a retry when they are sent again, whatever succeeds between', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const other = { acks: -1, topicData: [{ name: 'carts', partitionData: [{ index: 0 }] }] }
  const [one, two] = [talk.ask(connection, 0, 'Produce', 9, produce), talk.ask(connection, 1, 'Produce', 9, other)]
  one.answer(2, produced(6))
  two.answer(3, produced(6))
  const again = talk.ask(connection, 10, 'Produce', 9, produce)
  again.answer(11, produced(0))
  expect([again.notes(), talk.ask(connection, 12, 'Produce', 9, other).notes()]).toEqual([['retry'], ['retry']])
})

it('a group and a transaction of the same name have coordinators of their own', () => {
  const talk = new Talk()
  const connection = talk.connect()
  for (const keyType of [0, 1, 0, 1]) {
    const asked = talk.ask(connection, 0, 'FindCoordinator', 4, { keyType, coordinatorKeys: ['shop'] })
    const nodeId = keyType + 1
    asked.answer(1, { coordinators: [{ key: 'shop', nodeId, host: `kafka-${String(nodeId)}`, port: 9092 }] })
    expect(asked.notes()).toEqual([])
  }
})

it('a new leader and a new coordinator are noted, but not the first ones', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const metadata = (leaderId: number) => ({
    topics: [{ name: 'orders', partitions: [{ partitionIndex: 3, leaderId }] }],
  })
  const coordinator = (nodeId: number) => ({
    coordinators: [{ key: 'shipping', nodeId, host: `kafka-${String(nodeId)}`, port: 9092 }],
  })
  const notes = [1, 1, 2].map((node, i) => {
    const [one, two] = [
      talk.ask(connection, i * 10, 'Metadata', 9),
      talk.ask(connection, i * 10, 'FindCoordinator', 4, { coordinatorKeys: ['shipping'] }),
    ]
    one.answer(i * 10 + 1, metadata(node))
    two.answer(i * 10 + 2, coordinator(node))
    return [...talk.notes.of(one.index), ...talk.notes.of(two.index)].map(({ text }) => text)
  })
  expect(notes).toEqual([
    [],
    [],
    [
      'The leader of orders-3 moved from broker 1 to 2',
      'The coordinator of shipping moved from broker 1 at kafka-1:9092 to 2 at kafka-2:9092',
    ],
  ])
})

it('a request within a fetch session is about all topics of the session', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const topic = (name: string, partition = 0) => ({ topic: name, partitions: [{ partition }] })
  const first = talk.ask(connection, 0, 'Fetch', 11, { sessionEpoch: 0, topics: [topic('orders'), topic('payments')] })
  first.answer(1, { sessionId: 77 })
  const topicsAt = (sessionEpoch: number, body: Body = {}): readonly string[] =>
    talk.ask(connection, sessionEpoch * 10, 'Fetch', 11, { sessionId: 77, sessionEpoch, ...body }).facts.topics
  expect(first.notes()).toEqual(['session'])
  expect(topicsAt(1)).toEqual(['orders', 'payments'])
  expect(topicsAt(2, { forgottenTopicsData: [{ topic: 'orders', partitions: [0] }] })).toEqual(['payments'])
  expect(topicsAt(3, { topics: [topic('carts')] })).toEqual(['payments', 'carts'])
  expect(talk.ask(connection, 99, 'Fetch', 11, { sessionId: 77, sessionEpoch: -1 }).notes()).toEqual(['session'])
  expect(topicsAt(4)).toEqual([])
})

it('records behind an open transaction are noted only for consumers that wait for its end', () => {
  const answered = (isolationLevel: number): readonly string[] => {
    const talk = new Talk()
    const fetch = talk.ask(talk.connect(), 0, 'Fetch', 11, { isolationLevel, sessionEpoch: -1 })
    const partitions = [{ partitionIndex: 0, highWatermark: 9n, lastStableOffset: 4n }]
    fetch.answer(500, { responses: [{ topic: 'orders', partitions }] })
    return talk.notes.of(fetch.index).map(({ text }) => text)
  }
  expect(answered(1)).toEqual(['5 offsets are held back until a transaction ends'])
  expect(answered(0)).toEqual([])
})

it('a rebalance goes from the first JoinGroup to the last SyncGroup, with all members', () => {
  const talk = new Talk()
  const [one, two] = [talk.connect('a'), talk.connect('b')]
  const group = { groupId: 'shipping' }
  const join = (connection: number, time: number) => talk.ask(connection, time, 'JoinGroup', 8, group)
  const sync = (connection: number, time: number) => talk.ask(connection, time, 'SyncGroup', 5, group)
  const spans = () =>
    talk.notes.rebalances.all.map(({ first, last, members, isFinished, reason }) => ({
      ...{ from: talk.list.time(first) / 1000, to: talk.list.time(last) / 1000 },
      ...{ members: members.size, isFinished, reason },
    }))
  // The first answer only asks the member to join with an id.
  join(one, 0).answer(1, { errorCode: 79 })
  join(one, 2).answer(3)
  expect(spans()).toEqual([{ from: 0, to: 3, members: 1, isFinished: false, reason: undefined }])
  sync(one, 4).answer(5)
  talk.ask(one, 100, 'Heartbeat', 4, group).answer(101, { errorCode: 27 })
  const [second, first] = [join(two, 200), join(one, 210)]
  second.answer(220)
  first.answer(220)
  const [syncTwo, syncOne] = [sync(two, 221), sync(one, 222)]
  syncTwo.answer(230)
  syncOne.answer(231)
  const left = talk.ask(two, 300, 'LeaveGroup', 5, { ...group, members: [{ memberId: 'b', reason: 'poll timeout' }] })
  join(one, 400)
  expect(spans()).toEqual([
    { from: 0, to: 5, members: 1, isFinished: true, reason: undefined },
    { from: 200, to: 231, members: 2, isFinished: true, reason: undefined },
    { from: 400, to: 400, members: 1, isFinished: false, reason: 'poll timeout' },
  ])
  expect(talk.notes.of(left.index)).toEqual([{ kind: 'rebalance', text: 'Leaves shipping: poll timeout' }])
})

it('a rebalance that was never finished ends when no member has sent anything for a time', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const group = { groupId: 'shipping' }
  for (const time of [0, 60_000, 120_000]) {
    talk.ask(connection, time, 'JoinGroup', 8, group).answer(time + 1)
    // The first answer is lost.
    const sync = talk.ask(connection, time + 2, 'SyncGroup', 5, group)
    if (time > 0) sync.answer(time + 3)
  }
  expect(talk.notes.rebalances.all.map(({ isFinished }) => isFinished)).toEqual([false, true, true])
})

it('facts have throttling, and what a client lets the broker wait', () => {
  const talk = new Talk()
  const fetch = talk.ask(talk.connect(), 0, 'Fetch', 11, { maxWaitMs: 500 })
  expect(fetch.facts).toMatchObject({ maxWait: 500, throttle: 0 })
  expect(fetch.answer(1, { throttleTimeMs: 320 })).toMatchObject({ throttle: 320 })
})

it('notes of dropped frames are forgotten, the others are kept', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const leave = (time: number) =>
    talk.ask(connection, time, 'LeaveGroup', 5, { groupId: 'shipping', members: [{ memberId: 'b' }] })
  const [first, second] = [leave(0), leave(1)]
  talk.list.dropBefore(second.index)
  const third = leave(2)
  expect([first, second, third].map((asked) => asked.notes())).toEqual([[], ['rebalance'], ['rebalance']])
})
