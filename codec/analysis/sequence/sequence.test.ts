import { describe, expect, it } from 'vitest'
import { exampleFrame } from '../../edit/samples.ts'
import { API, describeRows, encodeFrame, listApis } from '../../index.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'
import { analyseCapture, incidentBytes } from '../../testdata/sequences.ts'
import { pcapFile } from '../../testdata/traffic/files.ts'
import { scripted, type Step, toPackets } from '../../testdata/traffic/scripted.ts'

type Body = Parameters<typeof encodeFrame>[0]['body']
type Call = readonly [apiKey: number, version: number, request: Body, response: Body]

const stepsOf = (clientId: string, calls: readonly Call[]): Step[] =>
  calls.flatMap(([apiKey, version, request, response], correlationId): Step[] => [
    ['client', encodeFrame({ side: 'request', apiKey, version, header: { correlationId, clientId }, body: request })],
    ['broker', encodeFrame({ side: 'response', apiKey, version, header: { correlationId }, body: response })],
  ])

/** Connections that run at the same time, with a millisecond between the steps of each. */
function capture(...connections: readonly (readonly Step[])[]) {
  const segments = connections.flatMap((steps, i) => scripted(steps, { clientPort: 40_000 + i }))
  return analyseCapture(pcapFile(toPackets(segments.sort((a, b) => a.time - b.time)), { link: 1 }))
}

const withoutLanes = (lines: readonly string[]): string[] => lines.map((line) => line.replace(/^.* to \S+: /, ''))

const heartbeat = (memberId = 'm'): Call => [API.Heartbeat, 3, { groupId: 'shop', memberId, generationId: 1 }, {}]
const commit = (offset: number): Call => [
  API.OffsetCommit,
  7,
  {
    groupId: 'shop',
    topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: BigInt(offset) }] }],
  },
  { topics: [{ name: 'orders', partitions: [{ partitionIndex: 0 }] }] },
]

/** The offsets that it requests, and the high watermarks that it gets, by partition. */
function fetch(
  sessionEpoch: number,
  fetchOffsets: Record<number, number>,
  highWatermarks: Record<number, number>,
  forgotten?: number,
): Call {
  const partitions = Object.entries(fetchOffsets).map(([index, offset]) => ({
    partition: Number(index),
    fetchOffset: BigInt(offset),
  }))
  const results = Object.entries(highWatermarks).map(([index, end]) => ({
    partitionIndex: Number(index),
    highWatermark: BigInt(end),
    lastStableOffset: BigInt(end),
    records: new Uint8Array(),
  }))
  const request = {
    replicaId: -1,
    sessionId: sessionEpoch === 0 ? 0 : 7,
    sessionEpoch,
    topics: partitions.length > 0 ? [{ topic: 'orders', partitions }] : [],
    forgottenTopicsData: forgotten === undefined ? [] : [{ topic: 'orders', partitions: [forgotten] }],
  }
  return [
    API.Fetch,
    11,
    request,
    { sessionId: 7, responses: results.length > 0 ? [{ topic: 'orders', partitions: results }] : [] },
  ]
}

describe('folding', () => {
  const session = [
    fetch(0, { 0: 5, 1: 5 }, { 0: 5, 1: 5 }),
    fetch(1, {}, {}),
    fetch(2, {}, { 1: 6 }),
    fetch(3, {}, {}, 0),
    fetch(4, {}, {}),
  ]

  it('keeps an empty fetch that moves the high watermark', async () => {
    const { rows, lines } = (await capture(stepsOf('app', session))).draw()
    expect(withoutLanes(lines)).toEqual([
      'Fetch orders [0, 1], FetchOffset 5; response orders [0, 1], HighWatermark 5',
      'Fetch; response orders-1, HighWatermark 6',
      'Fetch forgets orders [0]',
      'Folded 1 empty Fetch',
    ])
    expect(rows.map(({ folded }) => folded)).toEqual([0, 1, 0, 0])
  })

  it('follows a partition through its fetch session, until that forgets it', async () => {
    const { draw } = await capture(stepsOf('app', session))
    const { sequence, lines, rows } = draw({ follow: { kind: 'partition', name: 'orders-0' } })
    expect(sequence.exchanges).toBe(4)
    expect(withoutLanes(lines)).toEqual([
      'Fetch orders-0, FetchOffset 5; response HighWatermark 5',
      'Fetch forgets orders [0]',
    ])
    expect(rows[1]!.folded).toBe(2)
    expect(draw({ follow: { kind: 'partition', name: 'orders-1' } }).sequence.exchanges).toBe(5)
    expect(draw({ follow: { kind: 'partition', name: 'orders-2' } }).rows).toEqual([])
  })

  it('gives a long stretch a row with counts, which unfolds', async () => {
    const { draw } = await capture(stepsOf('app', [...Array<Call>(301).fill(heartbeat()), commit(1)]))
    const { rows, lines, sequence } = draw()
    expect(withoutLanes(lines)).toEqual([
      'Heartbeat GenerationId 1',
      'Folded 598 ms: 300 Heartbeat',
      'OffsetCommit orders-0 at 1',
    ])
    expect(rows[1]).toMatchObject({ counts: [300, 0], range: [2, 600] })
    expect(sequence.find(101)).toEqual({ row: 1, isFolded: true })
    const opened = draw({ unfolded: [rows[1]!.range!] })
    expect(opened.rows).toHaveLength(303)
    expect(opened.rows[1]).toMatchObject({ kind: 'fold', isOpen: true, range: [2, 600] })
    expect(opened.sequence.find(101)).toEqual({ row: 51, isFolded: false })
    expect(draw({ folds: [] }).rows).toHaveLength(302)
  })

  it('joins repeats, but not those that change something', async () => {
    const { draw } = await capture(stepsOf('app', [commit(1), commit(2), ...Array<Call>(12).fill(commit(3))]))
    expect(withoutLanes(draw().lines)).toEqual([
      'OffsetCommit orders-0 at 1',
      'OffsetCommit orders-0 at 2',
      'OffsetCommit ×12 orders-0 at 3',
    ])
    expect(draw({ unfolded: [draw().rows[2]!.range!] }).rows).toHaveLength(15)
  })
})

describe('lanes', () => {
  const member = (clientId: string, id: string): Step[] => stepsOf(clientId, [heartbeat(id), heartbeat(id)])

  it('joins the connections of a client, and splits members that share its id', async () => {
    const one = await capture(member('app', 'a'), stepsOf('app', [commit(1)]))
    expect(one.draw().lanes.map(({ name }) => name)).toEqual(['app', '192.0.2.2:9092'])
    const two = await capture(member('app', 'a'), member('app', 'b'))
    expect(two.draw().lanes.slice(0, 2)).toMatchObject([
      { name: 'app #1', detail: 'a', section: 'group shop' },
      { name: 'app #2', detail: 'b', section: 'group shop' },
    ])
  })

  it('shares a lane above 8 clients, and hides lanes with their exchanges', async () => {
    const members = Array.from({ length: 9 }, (_, i) => member(`app-${i}`, `m${i}`))
    expect((await capture(...members.slice(1))).draw().lanes).toHaveLength(9)
    const { draw } = await capture(...members)
    expect(draw().lanes[0]).toMatchObject({ name: '9 clients', parties: 9 })
    expect(draw().lines[0]).toMatch(/^app-0 to/)
    const expanded = ['group shop']
    const { lanes, sequence } = draw({ expanded, hidden: [draw({ expanded }).lanes[0]!.id] })
    expect([lanes.length, sequence.lanes.all.length, sequence.exchanges]).toEqual([9, 10, 16])
  })
})

describe('arrows', () => {
  it('marks a close by the broker, and the request that it leaves without a response', async () => {
    const { rows, lines } = (await capture([stepsOf('app', [commit(1)])[0]!, ['broker', 'RST']])).draw()
    expect(withoutLanes(lines)).toEqual([
      'OffsetCommit orders-0 at 1; broker closed',
      'Reset by the broker, OffsetCommit gets no response',
    ])
    expect(rows).toMatchObject([{ isFailed: true }, { kind: 'close', from: 1, to: 0, isFailed: true }])
  })

  it.each([
    ['certificate-expired', 'alert 45, certificate_expired', 0],
    ['client-certificate-missing', 'encrypted alert', 1],
  ])('draws the TLS alert of %s from its sender', async (name, alert, from) => {
    const { rows } = (await analyseCapture(incidentBytes(name))).draw()
    expect(rows[0]).toMatchObject({ title: `TLS handshake failed: ${alert}`, from })
  })

  it('claims nothing about a response without its request', async () => {
    const steps = stepsOf('app', [commit(1), commit(2), commit(3)])
    const segments = scripted(steps.slice(1), { hasHandshake: false })
    const { lines } = (await analyseCapture(pcapFile(toPackets(segments)))).draw()
    expect(withoutLanes(lines)[0]).toBe('Unknown response its request was not captured')
  })

  it('has the same bars in any window', async () => {
    const slow = stepsOf('slow', [commit(1)])
    const filler = Array<Step>(700).fill(['client', new Uint8Array()])
    const busy = stepsOf(
      'busy',
      Array.from({ length: 400 }, (_, i) => commit(i + 2)),
    )
    const { rows, sequence, frames } = await capture([slow[0]!, ...filler, slow[1]!], busy).then((all) => ({
      ...all,
      ...all.draw(),
    }))
    expect(rows.filter(({ bars }) => bars.length > 0).length).toBeGreaterThan(300)
    for (const from of [1, 255, 256, 300, 345])
      expect(describeRows(sequence, from, from + 10, (frame) => frames[frame])).toEqual(rows.slice(from, from + 10))
  })

  it('shows no secret, and escapes names', async () => {
    const configs = [{ name: 'ssl.key.password', value: 'hunter2-hunter2' }]
    const { draw } = await capture(
      stepsOf('a\u202epp', [
        [API.SaslHandshake, 1, { mechanism: 'PLAIN' }, {}],
        [
          API.SaslAuthenticate,
          1,
          { authBytes: new TextEncoder().encode('\0ann\0hunter2-hunter2') },
          { errorCode: 58, errorMessage: 'Not hunter2-hunter2' },
        ],
        [44, 0, { resources: [{ resourceType: 4, resourceName: 'one\ntwo', configs }] }, {}],
      ]),
    )
    const { rows, lanes, lines } = draw()
    expect(JSON.stringify([rows, lanes])).not.toMatch(/hunter2|\u202e/)
    expect(withoutLanes(lines)).toEqual([
      'SaslHandshake PLAIN',
      'SaslAuthenticate; response SASL_AUTHENTICATION_FAILED',
      'IncrementalAlterConfigs one\\ntwo',
    ])
  })

  it('keeps the end of a long name, and lists plain names with commas', async () => {
    const name = 'com.example.fulfilment.warehouse.order-created.v2'
    const { draw } = await capture(
      stepsOf('app', [
        [API.OffsetCommit, 7, { topics: [{ name, partitions: [{ partitionIndex: 12, committedOffset: 5n }] }] }, {}],
        [API.Metadata, 4, { topics: [{ name: 'a' }, { name: 'b' }] }, {}],
      ]),
    )
    expect(withoutLanes(draw().lines)).toEqual([
      'OffsetCommit com.example.fulfilme…order-created.v2-12 at 5',
      'Metadata a, b',
    ])
  })

  it('labels the oldest and newest version of every API, whole or truncated', async () => {
    const apis = sweep(
      listApis().filter(({ apiKey }) => apiKey !== API.SaslHandshake),
      { landing: isCommonApi },
    )
    const connections = apis.flatMap((api) =>
      [api.versions.lo, api.versions.hi].map((version): Step[] => [
        ['client', exampleFrame(api, 'request', version)],
        ['broker', exampleFrame(api, 'response', version)],
      ]),
    )
    const { draw, frames } = await capture(...connections)
    const { rows, lines, sequence } = draw({ folds: [] })
    expect(new Set(rows.map(({ title }) => title)).size).toBe(apis.length)
    expect(lines.filter((line) => /undefined|NaN|object|null/.test(line))).toEqual([])
    for (const share of [0.3, 0.6, 0.9]) {
      const truncated = describeRows(sequence, 0, Infinity, (frame) =>
        frames[frame]!.subarray(0, share * frames[frame]!.length),
      )
      expect(truncated).toHaveLength(rows.length)
    }
  })
})

it.each(sweep(['duplicates', 'broker-killed', 'slow-link', 'topic-recreated', 'healthy-transactions']))(
  'never goes back in time in %s, and finds each arrow',
  async (name) => {
    const { draw } = await analyseCapture(incidentBytes(name))
    for (const options of [{}, { folds: [] }]) {
      const { rows, sequence } = draw(options)
      expect(rows.filter(({ time }, i) => i > 0 && time! < rows[i - 1]!.time!)).toEqual([])
      for (const { kind, index } of rows)
        if (kind !== 'fold' && kind !== 'close')
          expect(sequence.find(sequence.rows.frames.at(index))).toEqual({ row: index, isFolded: false })
    }
  },
)

it.each([
  { what: 'heartbeat', call: heartbeat(), seconds: 3.6, arrows: 2 },
  { what: 'heartbeat', call: heartbeat(), seconds: 0.3, arrows: 0 },
  { what: 'poll of 5 s', call: [API.Fetch, 11, { maxWaitMs: 5000 }, {}] as Call, seconds: 5.1, arrows: 0 },
  { what: 'poll of 5 s', call: [API.Fetch, 11, { maxWaitMs: 5000 }, {}] as Call, seconds: 8, arrows: 2 },
])('gives an idle $what that took $seconds s $arrows arrows', async ({ call, seconds, arrows }) => {
  const steps = stepsOf('app', [call, call, call])
  const segments = scripted(steps)
  const last = segments.findLastIndex(({ payload }) => payload.length > 0)
  const delayed = segments.map((one, i) => (i < last ? one : { ...one, time: one.time + seconds * 1e6 }))
  const [quick, slow] = await Promise.all([capture(steps), analyseCapture(pcapFile(toPackets(delayed), { link: 1 }))])
  const countArrows = ({ draw }: typeof quick): number => draw().rows.filter(({ kind }) => kind !== 'fold').length
  expect(countArrows(slow) - countArrows(quick)).toBe(arrows)
})
