import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { COUNTED_TERMS, FrameList, PcapngWriter, readConversation, type Connection } from '../../../codec/index.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { chunksOf } from '../../../codec/testdata/traffic/found-frames.ts'
import { ConversationReader } from './conversation-reader.ts'
import { NewestBytes } from './live-loader.ts'
import type { ConversationReply, ConversationRow, ConversationState, OverviewData, TapInfo } from './types.ts'

afterEach(() => vi.unstubAllGlobals())

const SECRET = 'kettle'
const TAP_ENDPOINT = { url: 'http://127.0.0.1:1/live/', secret: SECRET }
const INFO = { address: '127.0.0.1:9092', brokers: ['kafka-1:9092'], dropped: 0, keep: 256 << 20 }

interface Frame {
  readonly connection: Connection
  readonly isResponse: boolean
  readonly bytes: Uint8Array
  readonly time: number
}

async function framesOf(name: string): Promise<readonly Frame[]> {
  const file = gunzipSync(readFileSync(new URL(`../../../codec/testdata/captures/${name}.gz`, import.meta.url)))
  const list = new FrameList()
  const frames: Frame[] = []
  const sink = (index: number, bytes: Uint8Array): void => {
    const connection = list.connections[list.connection(index)]!
    const time = list.start + list.time(index)
    frames.push({ connection, isResponse: list.isResponse(index), bytes: bytes.slice(), time })
  }
  await readConversation({ name, chunks: chunksOf(new Uint8Array(file), 1 << 16) }, list, { sink })
  return frames
}

/** The tap that the page calls, and all that it has sent. */
class FakeTap {
  readonly sent: Uint8Array<ArrayBuffer>[] = []
  readonly requests: string[] = []
  writer = new PcapngWriter()
  #stream: ReadableStreamDefaultController<Uint8Array> | undefined

  constructor(info: Partial<TapInfo> = {}) {
    vi.stubGlobal('fetch', (url: URL, { method, headers }: RequestInit) => {
      this.requests.push(`${method!} ${url.pathname}`)
      if (new Headers(headers).get('X-Wirescope-Secret') !== SECRET)
        return Promise.resolve(new Response(null, { status: 403 }))
      if (method === 'POST') return Promise.resolve(new Response(null, { status: 204 }))
      const body = new ReadableStream<Uint8Array>({ start: (controller) => void (this.#stream = controller) })
      this.writer = new PcapngWriter()
      this.send(this.writer.head)
      return Promise.resolve(
        new Response(body, { headers: { 'X-Wirescope-Tap': JSON.stringify({ ...INFO, ...info }) } }),
      )
    })
  }

  send(bytes: Uint8Array): void {
    this.sent.push(new Uint8Array(bytes))
    this.#stream!.enqueue(bytes.slice())
  }
  /** Sends frames, on new connections in each round. */
  frames(frames: readonly Frame[], round = 0): void {
    for (const { connection, isResponse, bytes, time } of frames) {
      const own = { index: connection.index + 1000 * round, names: connection.names, client: connection.client ?? 0 }
      this.send(this.writer.frame(own, isResponse, time + round * 60e6, bytes))
    }
  }
  end(): void {
    this.#stream!.close()
  }
}

class Page {
  state: ConversationState | undefined
  rows: readonly ConversationRow[] = []
  overview: OverviewData | undefined
  readonly reader = new ConversationReader((reply: ConversationReply) => {
    if ('state' in reply) this.state = reply.state
    if ('overview' in reply) this.overview = reply.overview
    if ('rows' in reply) this.rows = reply.rows
  })

  /** All that the page shows of the traffic, with an overview that is computed now. */
  async moment() {
    this.reader.watchOverview(true)
    this.overview = undefined
    await expect.poll(() => this.overview).toBeDefined()
    const { exchanges, connections, duration, counts, coverage } = this.state!
    return structuredClone({ exchanges, connections, duration, counts, coverage, overview: this.overview })
  }

  /** What the list has for a filter: as it is reported, without the bytes that are read for it. */
  async listed(filter: string): Promise<readonly string[]> {
    if (this.state!.filter !== filter) this.reader.filter(filter)
    await expect.poll(() => this.state!.filter === filter && !this.state!.isFiltering).toBe(true)
    this.reader.setView(0, 100_000)
    return this.rows.map((row) =>
      row.kind === 'exchange'
        ? [
            row.name,
            row.version,
            row.outcome,
            row.about,
            row.sizes,
            row.marks,
            row.errors.map(({ code }) => code),
          ].join()
        : `${row.kind} ${row.title}`,
    )
  }
}

async function connected(tap: FakeTap, filter = ''): Promise<Page> {
  const page = new Page()
  void page.reader.connect(TAP_ENDPOINT, filter)
  await expect.poll(() => tap.sent.length > 0 && page.state?.tap?.status === 'open').toBe(true)
  return page
}

const RECORDINGS = ['kcat-group-sll.pcap', 'java-client.pcap', 'kafkajs-admin-txn.pcap', 'consumer/rebalance-loop.pcap']
const FILTERS = ['', ...COUNTED_TERMS, '-error', '"orders"', 'Fetch', '>100ms', '-records -slow']

describe.each(sweep(RECORDINGS))('the frames of %s, as they come', (name) => {
  it('give the same list, counts and matches as the file that has them', async () => {
    const frames = await framesOf(name)
    const tap = new FakeTap()
    const page = await connected(tap)
    // In parts, so that responses come after the list has shown their requests.
    for (let at = 0; at < frames.length; at += 37) {
      tap.frames(frames.slice(at, at + 37))
      const filter = FILTERS[(at / 37) % FILTERS.length]!
      await page.listed(filter)
    }
    tap.end()
    await expect.poll(() => page.state!.tap!.status).toBe('ended')
    const file = new Page()
    await file.reader.open([new File(tap.sent, 'live.pcapng')], '')
    expect(page.state).toMatchObject({ exchanges: file.state!.exchanges, counts: file.state!.counts })
    for (const filter of FILTERS)
      expect({ filter, rows: await page.listed(filter) }).toEqual({ filter, rows: await file.listed(filter) })
  })
})

it('keeps a filtered list right while responses come', async () => {
  const frames = await framesOf('java-client.pcap')
  for (const filter of sweep(['records', '-error', '<1ms', '"orders" Fetch'])) {
    const tap = new FakeTap()
    const page = await connected(tap, filter)
    for (let at = 0; at < frames.length; at += 25) {
      tap.frames(frames.slice(at, at + 25))
      await expect.poll(() => page.state!.tap!.perSecond).toBeGreaterThan(0)
    }
    tap.end()
    await expect.poll(() => page.state!.tap!.status).toBe('ended')
    const file = new Page()
    await file.reader.open([new File(tap.sent, 'live.pcapng')], '')
    expect(await page.listed(filter)).toEqual(await file.listed(filter))
  }
})

it('drops the oldest frames, counts only the others, and says how many there were', async () => {
  const frames = await framesOf('java-client.pcap')
  const tap = new FakeTap({ keep: 2 << 20 })
  const page = await connected(tap)
  let rounds = 0
  for (let bytes = 0; bytes < 6 << 20; rounds++) {
    const before = tap.sent.length
    tap.frames(frames, rounds)
    bytes += tap.sent.slice(before).reduce((sum, { length }) => sum + length, 0)
    await new Promise((resolve) => setTimeout(resolve))
  }
  tap.end()
  await expect.poll(() => page.state!.tap!.status).toBe('ended')
  const { exchanges, counts, tap: state } = page.state!
  expect(state!.dropped).toBeGreaterThan((rounds * frames.length) / 2)
  expect(exchanges).toBeGreaterThan(0)
  expect(exchanges).toBeLessThan((rounds * frames.length) / 4)
  for (const word of COUNTED_TERMS) {
    const found = (await page.listed(word)).filter((row) => row.startsWith('rebalance') === (word === 'rebalance'))
    expect({ word, found: found.length }).toEqual({ word, found: counts[word] })
  }
  await page.listed('')
  // The first row can be a rebalance, or a response whose request is gone.
  const shown = page.rows.flatMap((row) => (row.kind === 'exchange' && row.outcome !== 'alone' ? [row.frame] : []))
  for (const frame of [shown[0]!, shown.at(-1)!])
    expect(await page.reader.read(frame)).toMatchObject({ frame, request: { worst: 'none' } })
  expect(await page.reader.read(0)).toBeNull()
})

it('lets the list stay as it is while it is paused, and counts what waits', async () => {
  const frames = await framesOf('kcat-group-sll.pcap')
  const tap = new FakeTap()
  const page = await connected(tap)
  tap.frames(frames.slice(0, 20))
  await expect.poll(() => page.state!.exchanges).toBe(10)
  await page.reader.pause(true)
  tap.frames(frames.slice(20))
  await expect.poll(() => page.state!.tap!.waiting).toBeGreaterThan(0)
  const { waiting } = page.state!.tap!
  expect(page.state).toMatchObject({ exchanges: 10, tap: { isPaused: true } })
  await page.reader.pause(false)
  expect(page.state).toMatchObject({ exchanges: 10 + waiting, tap: { isPaused: false, waiting: 0 } })
})

it('stops the counts, the overview and its time axis with the list, and resumes them', async () => {
  const frames = await framesOf('kcat-group-sll.pcap')
  const total = frames.filter(({ isResponse }) => !isResponse).length
  const tap = new FakeTap()
  const page = await connected(tap)
  tap.frames(frames.slice(0, 20))
  await expect.poll(() => page.state!.exchanges).toBe(10)
  await page.reader.pause(true)
  const paused = await page.moment()
  tap.frames(frames.slice(20))
  await expect.poll(() => page.state!.tap!.waiting).toBe(total - 10)
  expect(await page.moment()).toEqual(paused)

  await page.reader.pause(false)
  const resumed = await page.moment()
  expect(resumed.counts.records).toBeGreaterThan(paused.counts.records)
  const otherTap = new FakeTap()
  const neverPaused = await connected(otherTap)
  otherTap.frames(frames)
  await expect.poll(() => neverPaused.state!.exchanges).toBe(total)
  expect(resumed).toEqual(await neverPaused.moment())
})

it('clears the frames that wait too, and stays paused', async () => {
  const frames = await framesOf('kcat-group-sll.pcap')
  const tap = new FakeTap()
  const page = await connected(tap)
  await page.reader.pause(true)
  tap.frames(frames.slice(0, 20))
  await expect.poll(() => page.state!.tap!.waiting).toBe(10)
  await page.reader.clear()
  expect(page.state).toMatchObject({ exchanges: 0, tap: { isPaused: true, waiting: 0 } })
  tap.frames(frames.slice(0, 4), 1)
  await expect.poll(() => page.state!.tap!.waiting).toBe(2)
  await page.reader.pause(false)
  expect(page.state!.exchanges).toBe(2)
})

it('ends a pause when the frames that wait fill the buffer, and loses none uncounted', async () => {
  const frames = await framesOf('java-client.pcap')
  const run = async (isPaused: boolean) => {
    const tap = new FakeTap({ keep: 1 << 18 })
    const page = await connected(tap)
    tap.frames(frames.slice(0, 20))
    await expect.poll(() => page.state!.exchanges).toBeGreaterThan(0)
    await page.reader.pause(isPaused)
    for (let round = 1; tap.sent.reduce((sum, { length }) => sum + length, 0) < 1 << 19; round++)
      tap.frames(frames, round)
    await expect.poll(() => page.state!.tap).toMatchObject({ status: 'open', isPaused: false })
    tap.end()
    await expect.poll(() => page.state!.tap!.status).toBe('ended')
    return { dropped: page.state!.tap!.dropped, counts: page.state!.counts, rows: await page.listed('') }
  }
  const paused = await run(true)
  expect(paused.dropped).toBeGreaterThan(20)
  expect(paused).toEqual(await run(false))
})

it('shows and filters what waited when the tap ends during a pause', async () => {
  const frames = await framesOf('kcat-group-sll.pcap')
  const tap = new FakeTap()
  const page = await connected(tap, '-slow')
  tap.frames(frames.slice(0, 20))
  await expect.poll(() => page.state!.exchanges).toBe(10)
  await page.reader.pause(true)
  tap.frames(frames.slice(20))
  tap.end()
  await expect.poll(() => page.state!.tap!.status).toBe('ended')
  expect(page.state!.tap).toMatchObject({ isPaused: false, waiting: 0 })
  const whole = await page.listed('')
  expect(whole.length).toBeGreaterThan(10)
  const { matches } = (await page.listed('-slow'), page.state!)
  page.reader.filter('')
  expect((await page.listed('-slow'), page.state!).matches).toBe(matches)
})

it('has the whole of a frame that was arriving when the others were cleared', async () => {
  const [frame] = await framesOf('kcat-group-sll.pcap')
  const tap = new FakeTap()
  const page = await connected(tap)
  tap.frames([frame!])
  const size = 300_000
  const bytes = new Uint8Array(size)
  bytes.set(frame!.bytes)
  new DataView(bytes.buffer).setInt32(0, size - 4)
  const packets = tap.writer.frame({ index: 7, names: ['127.0.0.1:1', 'kafka-1:9092'], client: 0 }, false, 1e15, bytes)
  tap.send(packets.subarray(0, 200_000))
  await new Promise((resolve) => setTimeout(resolve, 50))
  await page.reader.clear()
  tap.send(packets.subarray(200_000))
  await expect.poll(() => page.state!.exchanges).toBeGreaterThan(0)
  page.reader.setView(0, 10)
  const found = page.rows.flatMap((row) => (row.kind === 'exchange' ? [row.frame] : [])).at(-1)!
  const read = await page.reader.read(found)
  expect(read!.request!.bytes.length).toBe(size)
  expect(read!.request!.spec.holes ?? []).toEqual([])
})

it('forgets all frames, here and in the tap, and goes on', async () => {
  const frames = await framesOf('kcat-group-sll.pcap')
  const tap = new FakeTap()
  const page = await connected(tap)
  // The last request has no response yet.
  tap.frames(frames.slice(0, 21))
  await expect.poll(() => page.state!.exchanges).toBeGreaterThan(0)
  await page.reader.clear()
  expect(tap.requests).toEqual(['GET /live/frames', 'POST /live/clear'])
  expect(page.state).toMatchObject({ exchanges: 0, rows: 0, counts: { error: 0, records: 0, unanswered: 0 } })
  tap.frames(frames.slice(21))
  await expect.poll(() => page.state!.exchanges).toBeGreaterThan(0)
  expect((await page.listed('')).length).toBe(page.state!.rows)
})

it('goes on with what it has when the tap comes back, and has no frame twice', async () => {
  const frames = await framesOf('kcat-group-sll.pcap')
  const all = (await framesOf('kcat-group-sll.pcap')).length
  for (const [since, exchanges] of [
    [1, 1],
    [undefined, 2],
  ] as const) {
    const tap = new FakeTap(since === undefined ? {} : { since })
    const page = await connected(tap)
    tap.frames(frames)
    await expect.poll(() => page.state!.exchanges).toBeGreaterThan(0)
    tap.end()
    await expect.poll(() => page.state!.tap!.status).toBe('ended')
    const once = page.state!.exchanges
    expect(once).toBeGreaterThan(all / 3)
    void page.reader.connect(TAP_ENDPOINT, '')
    await expect.poll(() => page.state!.tap!.status).toBe('open')
    tap.frames(frames)
    tap.end()
    await expect.poll(() => page.state!.tap!.status).toBe('ended')
    expect(page.state!.exchanges).toBe(once * exchanges)
    expect((await page.listed('"orders"')).length).toBeGreaterThan(0)
  }
})

it.each([
  ['another secret', () => new FakeTap(), 'refused'],
  [
    'nothing that responds',
    () => vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch'))),
    'unreachable',
  ],
  ['another site', () => vi.stubGlobal('fetch', () => Promise.resolve(new Response('<html>'))), 'unreachable'],
])('says what is wrong with %s', async (_, start, status) => {
  start()
  const page = new Page()
  await page.reader.connect({ ...TAP_ENDPOINT, secret: 'spoon' }, '')
  expect(page.state).toMatchObject({ phase: 'done', exchanges: 0, tap: { status } })
})

it('the newest bytes of a stream can be read from any offset, and older ones are gone', () => {
  const all = Uint8Array.from({ length: 5_000_000 }, (_, i) => (i * 7919) >> 3)
  const bytes = new NewestBytes()
  for (let at = 0; at < all.length; at += 77_777) bytes.push(all.subarray(at, at + 77_777))
  const isSame = (start: number, end: number): boolean =>
    Buffer.compare(bytes.read(start, end), all.subarray(start, end)) === 0
  expect([bytes.size, isSame(0, 10), isSame(1_000_000, 3_300_000), isSame(4_999_990, 9_999_999)]).toEqual([
    ...[5_000_000, true, true, true],
  ])
  bytes.dropBefore(3_000_000)
  expect(isSame(3_000_000, 5_000_000)).toBe(true)
  expect(bytes.read(0, 1000).length).toBe(0)
  bytes.dropBefore(5_000_000)
  bytes.push(all.subarray(0, 100))
  expect(Buffer.compare(bytes.read(5_000_000, 5_000_100), all.subarray(0, 100))).toBe(0)
})
