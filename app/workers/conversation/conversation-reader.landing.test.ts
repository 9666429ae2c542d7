import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { COUNTED_TERMS, FrameList, readConversation } from '../../../codec/index.ts'
import { chunksOf } from '../../../codec/testdata/traffic/found-frames.ts'
import { ConversationReader } from './conversation-reader.ts'
import {
  MINIMAP_MARKS,
  type ConversationReply,
  type ConversationRow,
  type ConversationState,
  type OverviewData,
} from './types.ts'
import { openRecording } from '../../../codec/testdata/saved-parts.ts'

const bytesOf = (name: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(gunzipSync(readFileSync(new URL(`../../../codec/testdata/captures/${name}.gz`, import.meta.url))))

const fileOf = (name: string, bytes = bytesOf(name)): File => new File([bytes], name)

class Page {
  readonly states: ConversationState[] = []
  readonly warnings: string[] = []
  rows: readonly ConversationRow[] = []
  map = new Uint8Array()
  overview: OverviewData | undefined
  readonly reader = new ConversationReader((reply: ConversationReply) => {
    if ('state' in reply) this.states.push(reply.state)
    else if ('warning' in reply) this.warnings.push(reply.warning)
    else if ('rows' in reply) this.rows = reply.rows
    else if ('overview' in reply) this.overview = reply.overview
    else if ('map' in reply) this.map = Uint8Array.from(reply.map)
  })

  get state(): ConversationState {
    return this.states.at(-1)!
  }

  /** The rows that match a filter, once the search is complete. */
  async filtered(text: string): Promise<readonly ConversationRow[]> {
    this.reader.filter(text)
    while (this.state.isFiltering) await new Promise((resolve) => setTimeout(resolve, 1))
    this.reader.setView(0, 10_000)
    return this.rows
  }
}

async function opened(...files: readonly File[]): Promise<Page> {
  const page = new Page()
  await page.reader.open(files, '')
  return page
}

const framesIn = (rows: readonly ConversationRow[]): readonly number[] =>
  rows.flatMap((row) => (row.kind === 'exchange' ? [row.frame] : []))

describe.each(['kcat-group-sll.pcap', 'java-client.pcap', 'kafkajs-admin-txn.pcap', 'consumer/rebalance-loop.pcap'])(
  '%s',
  (name) => {
    it('has as many exchanges for each common filter as it counts', async () => {
      const page = await opened(fileOf(name))
      const { counts, exchanges } = page.state
      expect(page.state).toMatchObject({ phase: 'done', searched: 1 })
      for (const word of COUNTED_TERMS) {
        const rows = await page.filtered(word)
        const found =
          word === 'rebalance' ? rows.filter(({ kind }) => kind === 'rebalance').length : framesIn(rows).length
        expect({ word, found }).toEqual({ word, found: counts[word] })
      }
      const [errors, others] = [await page.filtered('error'), await page.filtered('-error')]
      expect(framesIn(errors).length + framesIn(others).length).toBe(exchanges)
    })

    it('marks the same errors in the map as in the rows', async () => {
      const page = await opened(fileOf(name))
      const rows = await page.filtered('')
      page.reader.map(rows.length)
      expect([...page.map].map((mark) => MINIMAP_MARKS[mark] === 'error')).toEqual(
        rows.map((row) => row.kind === 'exchange' && row.errors.length > 0 && !row.isUsual),
      )
    })

    it('can be saved as a capture, which has the same exchanges', async () => {
      const page = await opened(fileOf(name))
      const saved = await page.reader.export('pcapng')
      const again = await opened(new File([saved], 'saved.pcapng'))
      const shown = ({ reader }: Page) => reader.setView(0, 10_000)
      for (const one of [page, again]) shown(one)
      const textsOf = ({ rows }: Page) =>
        rows.flatMap((row) => (row.kind === 'exchange' ? [`${row.name} v${String(row.version)} ${row.about}`] : []))
      expect(textsOf(again).sort()).toEqual(textsOf(page).sort())
    })
  },
)

it('finds a text in the bytes, and goes from one match to the next', async () => {
  const page = await opened(fileOf('kafkajs-session.pcap'))
  const all = await page.filtered('')
  const rows = framesIn(await page.filtered('"events" Produce'))
  expect(rows.length).toBeGreaterThan(1)
  expect(rows.length).toBeLessThan(framesIn(all).length)
  expect(page.reader.step(rows[0]!, 1)).toMatchObject({ frame: rows[1] })
  expect(page.reader.step(rows[1]!, -99)).toMatchObject({ frame: rows[0] })
  expect(page.reader.find(0)).toMatchObject({ frame: rows[0] })
  const exchange = await page.reader.read(rows[0]!)
  expect(Buffer.from(exchange!.request!.bytes).includes('events')).toBe(true)
  expect(exchange!.response!.spec).toMatchObject({ side: 'response', apiKey: 0 })
})

it('keeps what was read when it is stopped, and searches that', async () => {
  const whole = bytesOf('java-client.pcap')
  const page = new Page()
  const file = fileOf('java-client.pcap', whole)
  // The file comes in ten parts, and the user stops it in the middle.
  const stream = (): ReadableStream<Uint8Array> => {
    let part = 0
    return new ReadableStream({
      pull(controller) {
        if (++part === 6) page.reader.stop()
        controller.enqueue(whole.slice(((part - 1) * whole.length) / 10, (part * whole.length) / 10))
        if (part === 10) controller.close()
      },
    })
  }
  Object.defineProperty(file, 'stream', { value: stream })
  await page.reader.open([file], '')
  const { phase, exchanges, searched } = page.state
  const { exchanges: all } = (await opened(fileOf('java-client.pcap'))).state
  expect({ phase, searched }).toEqual({ phase: 'stopped', searched: 1 })
  expect(exchanges).toBeGreaterThan(10)
  expect(exchanges).toBeLessThan(all)
})

it.each([
  ['sasl-authenticate.pcap', true],
  ['sasl-raw-tokens.pcap', true],
  ['java-client.pcap', false],
])('knows whether %s has passwords', async (name, hasSecrets) => {
  expect((await opened(fileOf(name))).state).toMatchObject({ hasSecrets })
})

it('says what a client could not reach, as a row, and in no remark beside its finding', async () => {
  const page = await opened(fileOf('consumer/unreachable-address.pcap'))
  expect(page.state.remarks).toEqual([])
  const rows = await page.filtered('')
  expect(rows.map(({ kind }) => kind)).toContain('failure')
  expect((await page.filtered('unanswered')).some(({ kind }) => kind === 'failure')).toBe(true)
  const again = await opened(new File([await page.reader.export('pcapng')], 'saved.pcapng'))
  const failuresOf = (all: typeof rows) =>
    all.filter(({ kind }) => kind === 'failure').map((row) => ({ ...row, time: 0 }))
  expect(failuresOf(await again.filtered(''))).toEqual(failuresOf(rows))
  expect(page.warnings).toEqual([])
  await page.filtered('')
  await page.reader.export('jsonl')
  expect(page.warnings).toEqual([expect.stringMatching(/^The JSON Lines lack \d+ failed connections/)])
})

it('remarks on a refused connection that no finding shows', async () => {
  const { state } = await opened(
    new File(
      [gunzipSync(readFileSync('codec/testdata/captures/misleading-symptoms/zookeeper-stop.pcap.gz'))],
      'stop.pcap',
    ),
  )
  expect(state.remarks).toEqual(['127.0.0.1:27191 refused the connection: 11 attempts.'])
})

it('offers each address of a broker once for a filter', async () => {
  const { broker = [] } = (await opened(fileOf('kcat-group-sll.pcap'))).reader.names()
  expect(broker.length).toBeGreaterThan(0)
  expect(broker).toEqual([...new Set(broker)])
})

it('counts each failed connection, with a filter and in a saved capture too', async () => {
  const page = await opened(fileOf('misleading-symptoms/zookeeper-stop.pcap'))
  const saved = await opened(new File([await page.reader.export('pcapng')], 'saved.pcapng'))
  for (const one of [page, saved]) {
    await one.filtered('is:no-response')
    const { counts, matches, failures } = one.state
    // tcpdump shows 14 refusals by one port, and 11 by another.
    expect(failures).toBe(25)
    expect(counts['is:no-response']).toBe(matches + failures)
  }
})

it('reads captures in the order of their time', async () => {
  const [late, early] = [fileOf('kcat-group-sll.pcap'), fileOf('consumer/open-transaction.pcap')]
  const orders = await Promise.all([opened(late, early), opened(early, late)])
  for (const page of orders) {
    const times = (await page.filtered('')).flatMap((row) => (row.kind === 'exchange' ? [row.time!] : []))
    expect(times[0]).toBe(Math.min(...times))
  }
})

it('says so when the file cannot be read any more, and still serves what it has read', async () => {
  const page = await opened(fileOf('kcat-group-sll.pcap'))
  const broken = new Page()
  const file = fileOf('kcat-group-sll.pcap')
  let reads = 0
  const whole = fileOf('kcat-group-sll.pcap')
  // The first read succeeds, and every later one fails.
  Object.defineProperty(file, 'stream', {
    value: () => {
      if (++reads > 1) throw new Error('network error')
      return whole.stream()
    },
  })
  await broken.reader.open([file], '')
  expect(broken.state).toMatchObject({ phase: 'done', exchanges: page.state.exchanges })
  expect(broken.state.remarks).toEqual([expect.stringContaining('cannot be read any more (network error)')])
  expect(framesIn(await broken.filtered('Fetch')).length).toBe(framesIn(await page.filtered('Fetch')).length)
})

it('opens several files as one list', async () => {
  const names = ['kcat-group-sll.pcap', 'kafkajs-session.pcap']
  const counts = await Promise.all(names.map(async (name) => (await opened(fileOf(name))).state.exchanges))
  const both = await opened(...names.map((name) => fileOf(name)))
  expect(both.state.exchanges).toBe(counts[0]! + counts[1]!)
})

it('has each exchange of the list once, whatever the file is', async () => {
  for (const name of ['midstream-cut.pcap', 'kcat-snaplen192.pcap', 'sasl-raw-tokens.pcap']) {
    const list = new FrameList()
    await readConversation({ name, chunks: chunksOf(bytesOf(name), 999) }, list)
    const rows = framesIn(await (await opened(fileOf(name))).filtered(''))
    const seen = new Set(rows.flatMap((frame) => [frame, list.partner(frame)]).filter((frame) => frame >= 0))
    expect(seen.size).toBe(list.length)
  }
})

it('finds the slowest of the listed exchanges', async () => {
  const page = await opened(fileOf('java-client.pcap'))
  for (const filter of ['', 'Metadata']) {
    const rows = await page.filtered(filter)
    const latencies = rows.map((row) => (row.kind === 'exchange' ? (row.latency ?? -1) : -1))
    expect(page.reader.slowest()?.row).toBe(latencies.indexOf(Math.max(...latencies)))
  }
  await page.filtered('topic:absent')
  expect(page.reader.slowest()).toBeNull()
})

it.each(['pcapng', 'jsonl'] as const)(
  'marks a filtered %s file as a part, which accuses no consumer',
  async (format) => {
    const page = await opened(
      new File([gunzipSync(readFileSync('codec/testdata/incidents/broker-killed.pcap.gz'))], 'a.pcap'),
    )
    const save = async () => openRecording(new Uint8Array(await (await page.reader.export(format)).arrayBuffer()))
    await page.filtered('value:0')
    const { list, findings } = await save()
    expect(list.caveats['omitted-exchange']).toBe(page.state.exchanges - page.state.matches)
    expect(findings.map(({ code }) => code)).not.toContain('offsets-skipped')
    await page.filtered('size>0B')
    const unfiltered = await save()
    expect(unfiltered.list.caveats).not.toHaveProperty('omitted-exchange')
    await page.filtered('')
    expect(Buffer.compare((await save()).file, unfiltered.file)).toBe(0)
  },
)

it('saves all matches of a search that is still running, or nothing if its filter changes', async () => {
  const { reader } = await opened(fileOf('kafkajs-session.pcap'))
  reader.filter('"events"')
  const early = await (await reader.export('jsonl')).text()
  expect(early).toContain('Produce')
  expect(await (await reader.export('jsonl')).text()).toBe(early)
  reader.filter('"events" Fetch')
  const overtaken = reader.export('jsonl')
  reader.filter('')
  await expect(overtaken).rejects.toThrow('the filter changed')
  reader.filter('"no such text"')
  await expect(reader.export('pcapng')).rejects.toThrow('the list is empty')
})

it('draws a timeline only for input with times', async () => {
  const timelineOf = async (file: File) => {
    const page = await opened(file)
    page.reader.watchOverview(true)
    await expect.poll(() => page.overview?.isFinal, { timeout: 60_000 }).toBe(true)
    return page.overview!.timeline
  }
  const frames = ['0000000b0012000000000007000163', '0000001000000007000000000001001200000004']
  expect(await timelineOf(new File([frames.join('\n')], 'frames.txt'))).toBeUndefined()
  expect(await timelineOf(fileOf('kcat-group-sll.pcap'))).toBeDefined()
})
