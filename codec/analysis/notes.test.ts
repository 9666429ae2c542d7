import { describe, expect, it } from 'vitest'
import { ConversationNotes, encodeFrame, FrameList, getApi, type FrameFacts, type Side, type Value } from '../index.ts'

type Body = Record<string, Value>

/** Frames that are added one after another; times are in milliseconds. */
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

  request(connection: number, time: number, name: string, version: number, body: Body = {}): SentRequest {
    const correlationId = ++this.#ids
    const { apiKey } = getApi(name)!
    const { index, facts } = this.#addFrame(connection, time, 'request', apiKey, version, correlationId, body)
    const respond = (at: number, responseBody: Body = {}): FrameFacts =>
      this.#addFrame(connection, at, 'response', apiKey, version, correlationId, responseBody, index).facts
    return { index, facts, respond, notes: () => this.notes.of(index).map(({ kind }) => kind) }
  }

  #addFrame(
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

interface SentRequest {
  readonly index: number
  readonly facts: FrameFacts
  readonly respond: (time: number, body?: Body) => FrameFacts
  readonly notes: () => readonly string[]
}

const produce = { acks: -1, topicData: [{ name: 'orders', partitionData: [{ index: 0 }] }] }
const produced = (errorCode: number) => ({
  responses: [{ name: 'orders', partitionResponses: [{ index: 0, errorCode }] }],
})

describe('a retry', () => {
  it('is the same request after an error, also to another broker', () => {
    const talk = new Talk()
    const first = talk.request(talk.connect(), 0, 'Produce', 9, produce)
    first.respond(1, produced(6))
    const again = talk.request(talk.connect('shop-1', 'kafka-2:9092'), 100, 'Produce', 9, produce)
    again.respond(101, produced(0))
    const next = talk.request(0, 200, 'Produce', 9, produce)
    expect([first.notes(), again.notes(), next.notes()]).toEqual([[], ['retry'], []])
    expect(talk.notes.of(again.index)[0]!.text).toContain('NOT_LEADER_OR_FOLLOWER')
  })

  it('is the same request on another connection, if the first got no response for a time', () => {
    const talk = new Talk()
    talk.request(talk.connect(), 0, 'Produce', 9, produce)
    const again = talk.request(talk.connect(), 30_000, 'Produce', 9, produce)
    expect(again.notes()).toEqual(['retry'])
  })

  it('is not the request of another client, nor one that is sent at the same time, nor the next heartbeat', () => {
    const talk = new Talk()
    talk.request(talk.connect(), 0, 'Metadata', 9).respond(1, { topics: [{ errorCode: 5, name: 'orders' }] })
    const other = talk.request(talk.connect('shop-2'), 2, 'Metadata', 9)
    const [one, two] = [talk.connect(), talk.connect()]
    talk.request(one, 10, 'Produce', 9, produce)
    const together = talk.request(two, 11, 'Produce', 9, produce)
    talk.request(one, 20, 'Heartbeat', 4, { groupId: 'shipping' }).respond(21, { errorCode: 27 })
    const beat = talk.request(one, 3020, 'Heartbeat', 4, { groupId: 'shipping' })
    expect([other.notes(), together.notes(), beat.notes()]).toEqual([[], [], []])
  })
})

it('several requests that failed are each a retry when they are sent again, whatever succeeds between', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const other = { acks: -1, topicData: [{ name: 'carts', partitionData: [{ index: 0 }] }] }
  const [one, two] = [
    talk.request(connection, 0, 'Produce', 9, produce),
    talk.request(connection, 1, 'Produce', 9, other),
  ]
  one.respond(2, produced(6))
  two.respond(3, produced(6))
  const again = talk.request(connection, 10, 'Produce', 9, produce)
  again.respond(11, produced(0))
  expect([again.notes(), talk.request(connection, 12, 'Produce', 9, other).notes()]).toEqual([['retry'], ['retry']])
})

it('a group and a transaction of the same name have coordinators of their own', () => {
  const talk = new Talk()
  const connection = talk.connect()
  for (const keyType of [0, 1, 0, 1]) {
    const sent = talk.request(connection, 0, 'FindCoordinator', 4, { keyType, coordinatorKeys: ['shop'] })
    const nodeId = keyType + 1
    sent.respond(1, { coordinators: [{ key: 'shop', nodeId, host: `kafka-${String(nodeId)}`, port: 9092 }] })
    expect(sent.notes()).toEqual([])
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
      talk.request(connection, i * 10, 'Metadata', 9),
      talk.request(connection, i * 10, 'FindCoordinator', 4, { coordinatorKeys: ['shipping'] }),
    ]
    one.respond(i * 10 + 1, metadata(node))
    two.respond(i * 10 + 2, coordinator(node))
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
  const first = talk.request(connection, 0, 'Fetch', 11, {
    sessionEpoch: 0,
    topics: [topic('orders'), topic('payments')],
  })
  first.respond(1, { sessionId: 77 })
  const topicsAt = (sessionEpoch: number, body: Body = {}): readonly string[] =>
    talk.request(connection, sessionEpoch * 10, 'Fetch', 11, { sessionId: 77, sessionEpoch, ...body }).facts.topics
  expect(first.notes()).toEqual(['session'])
  expect(topicsAt(1)).toEqual(['orders', 'payments'])
  expect(topicsAt(2, { forgottenTopicsData: [{ topic: 'orders', partitions: [0] }] })).toEqual(['payments'])
  expect(topicsAt(3, { topics: [topic('carts')] })).toEqual(['payments', 'carts'])
  expect(talk.request(connection, 99, 'Fetch', 11, { sessionId: 77, sessionEpoch: -1 }).notes()).toEqual(['session'])
  expect(topicsAt(4)).toEqual([])
})

it('records behind an open transaction are noted only for consumers that wait for its end', () => {
  const responseBody = (isolationLevel: number): readonly string[] => {
    const talk = new Talk()
    const fetch = talk.request(talk.connect(), 0, 'Fetch', 11, { isolationLevel, sessionEpoch: -1 })
    const partitions = [{ partitionIndex: 0, highWatermark: 9n, lastStableOffset: 4n }]
    fetch.respond(500, { responses: [{ topic: 'orders', partitions }] })
    return talk.notes.of(fetch.index).map(({ text }) => text)
  }
  expect(responseBody(1)).toEqual(['5 offsets are held back until a transaction ends'])
  expect(responseBody(0)).toEqual([])
})

it('a rebalance goes from the first JoinGroup to the last SyncGroup, with all members', () => {
  const talk = new Talk()
  const [one, two] = [talk.connect('a'), talk.connect('b')]
  const group = { groupId: 'shipping' }
  const join = (connection: number, time: number) => talk.request(connection, time, 'JoinGroup', 8, group)
  const sync = (connection: number, time: number) => talk.request(connection, time, 'SyncGroup', 5, group)
  const spans = () =>
    talk.notes.rebalances.all.map(({ first, last, members, isFinished, reason }) => ({
      ...{ from: talk.list.time(first) / 1000, to: talk.list.time(last) / 1000 },
      ...{ members: members.size, isFinished, reason },
    }))
  // The first response only asks the member to join with an id.
  join(one, 0).respond(1, { errorCode: 79 })
  join(one, 2).respond(3)
  expect(spans()).toEqual([{ from: 0, to: 3, members: 1, isFinished: false, reason: undefined }])
  sync(one, 4).respond(5)
  talk.request(one, 100, 'Heartbeat', 4, group).respond(101, { errorCode: 27 })
  const [second, first] = [join(two, 200), join(one, 210)]
  second.respond(220)
  first.respond(220)
  const [syncTwo, syncOne] = [sync(two, 221), sync(one, 222)]
  syncTwo.respond(230)
  syncOne.respond(231)
  const left = talk.request(two, 300, 'LeaveGroup', 5, {
    ...group,
    members: [{ memberId: 'b', reason: 'poll timeout' }],
  })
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
    talk.request(connection, time, 'JoinGroup', 8, group).respond(time + 1)
    // The first response is lost.
    const sync = talk.request(connection, time + 2, 'SyncGroup', 5, group)
    if (time > 0) sync.respond(time + 3)
  }
  expect(talk.notes.rebalances.all.map(({ isFinished }) => isFinished)).toEqual([false, true, true])
})

it('facts have throttling, and what a client lets the broker wait', () => {
  const talk = new Talk()
  const fetch = talk.request(talk.connect(), 0, 'Fetch', 11, { maxWaitMs: 500 })
  expect(fetch.facts).toMatchObject({ maxWait: 500, throttle: 0 })
  expect(fetch.respond(1, { throttleTimeMs: 320 })).toMatchObject({ throttle: 320 })
})

it('notes of dropped frames are forgotten, the others are kept', () => {
  const talk = new Talk()
  const connection = talk.connect()
  const leave = (time: number) =>
    talk.request(connection, time, 'LeaveGroup', 5, { groupId: 'shipping', members: [{ memberId: 'b' }] })
  const [first, second] = [leave(0), leave(1)]
  talk.list.dropBefore(second.index)
  const third = leave(2)
  expect([first, second, third].map((sent) => sent.notes())).toEqual([[], ['rebalance'], ['rebalance']])
})
