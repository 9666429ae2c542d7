/** What the course's figures say about a broker, with their own bytes against a real one. */
import { execFileSync } from 'node:child_process'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { FIGURES } from '../../app/pages/lesson/chapters.ts'
import { PRODUCED } from '../../app/pages/lesson/chapters/chapter.ts'
import { computeFrames, type FigureFrame } from '../../app/pages/lesson/figure/preset-frames.ts'
import { findExchange } from '../../app/pages/lesson/recording.ts'
import {
  applyEdit,
  changeVersion,
  decodeAs,
  explainValue,
  getApi,
  hexEncode,
  type Layout,
  type Value,
} from '../../codec/index.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 300_000
const RETRY_MS = 100
const MAX_RETRIES = 600
/** The topic, the coordinator or the previous transaction is not ready yet. */
const TRANSIENT = /^(UNKNOWN_TOPIC|LEADER_NOT|NOT_LEADER|COORDINATOR_|NOT_COORDINATOR|CONCURRENT_)/
const PARTITION = 'body.Responses[0].Partitions[0]'
const NAME = 'body.Topics[0].Name'
const VERSION_OFFSET = 6

let kafka: Awaited<ReturnType<typeof startKafka>>

async function shown(id: string, label: string, row = 0): Promise<FigureFrame> {
  const figure = FIGURES.find((one) => one.id === id)!
  return (await computeFrames(figure))[figure.presets.findIndex((one) => one.label === label)]![row]!
}
const recorded = (name: string): FigureFrame => findExchange(name).request
const decode = ({ bytes, spec }: FigureFrame): Layout => decodeAs(bytes, spec)
const valueAt = (layout: Layout, path: string) => layout.value(layout.row(path)) as Value
function hexAt(layout: Layout, from: string, to = from): string {
  expect(Math.min(layout.row(from), layout.row(to)), from).toBeGreaterThan(0)
  return hexEncode(layout.bytes.subarray(layout.start(layout.row(from)), layout.end(layout.row(to))))
}

/** The names of a response's error codes. */
const errorsOf = (layout: Layout): string[] =>
  Array.from({ length: layout.rowCount }, (_, row) => row)
    .filter((row) => layout.path(row).endsWith('ErrorCode') && layout.value(row) !== 0)
    .map((row) => explainValue(layout, row)!.name)

async function withValues({ bytes, spec }: FigureFrame, values: Record<string, Value>): Promise<Uint8Array> {
  let frame = bytes
  for (const [path, value] of Object.entries(values))
    frame = await applyEdit(decodeAs(frame, spec), { op: 'set', path, value })
  return frame
}

async function sendOnce({ bytes, spec }: FigureFrame, values: Record<string, Value> = {}): Promise<Layout> {
  const frame = await withValues({ bytes, spec }, values)
  return decodeAs(await sendFrame(kafka.addresses[0]!, frame, `API ${spec.apiKey}`), { ...spec, side: 'response' })
}

async function send(frame: FigureFrame, values?: Record<string, Value>): Promise<Layout> {
  for (let attempt = 0; ; attempt++) {
    const response = await sendOnce(frame, values)
    if (attempt === MAX_RETRIES || !errorsOf(response).some((name) => TRANSIENT.test(name))) return response
    await sleep(RETRY_MS)
  }
}

const offsetOf = (produced: Layout) => valueAt(produced, 'body.Responses[0].PartitionResponses[0].BaseOffset') as bigint
const fetchFrom = (offset: bigint, isolationLevel = 0) =>
  send(recorded('ping-7'), {
    'body.Topics[0].Partitions[0].FetchOffset': offset,
    'body.IsolationLevel': isolationLevel,
  })

beforeAll(async () => {
  // The recorded timestamps must not make the broker refuse or delete records, or begin a new segment.
  const limits = ['log.message.timestamp.after.max.ms', 'log.retention.ms', 'log.roll.ms']
  kafka = await startKafka({ settings: Object.fromEntries(limits.map((name) => [name, Number.MAX_SAFE_INTEGER])) })
  for (const name of ['ping-2', 'ping-3', 'group-1', 'transaction-1']) await send(recorded(name))
}, TIMEOUT_MS)

afterAll(() => kafka.stop(), TIMEOUT_MS)

it('only Metadata v4 can forbid creating a topic; an empty array asks about no topic, and null about all', async () => {
  const forbidden = await sendOnce(await shown('new-field', 'Forbid', 1), { [NAME]: 'forbidden' })
  expect(errorsOf(forbidden)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
  expect(errorsOf(await send(await shown('new-field', 'Forbid', 0), { [NAME]: 'created' }))).toEqual([])
  for (const row of [0, 1]) {
    expect(valueAt(await send(await shown('array-count', 'Empty', row)), 'body.Topics')).toBe(0)
    const all = await send(await shown('array-count', 'Null', row))
    const names = Array.from(
      { length: Number(valueAt(all, 'body.Topics')) },
      (_, i) => valueAt(all, `body.Topics[${i}].Name`) as string,
    )
    expect(names.filter((name) => !name.startsWith('__')).sort()).toEqual(['created', 'letters'])
  }
})

it('responds to ApiVersions v3 and v99 as the figure shows, with header v0', async () => {
  const known = await send(await shown('too-new', 'Version 3'))
  expect(hexAt(known, 'header', 'body.ApiKeys[0]')).toBe(
    hexAt(decode(await shown('too-new', 'Version 3', 1)), 'header', 'body.ApiKeys[0]'),
  )
  const unknown = await send(await shown('too-new', 'Version 99'))
  expect(hexEncode(unknown.bytes)).toBe(hexEncode((await shown('too-new', 'Version 99', 1)).bytes))
})

it.each(['ping-2', 'ping-3', 'ping-6', 'ping-7', 'group-1'])('closes the connection if %s is too new', async (name) => {
  const { bytes, spec } = recorded(name)
  const tooNew = Buffer.from(bytes)
  tooNew.writeInt16BE(99, VERSION_OFFSET)
  await expect(sendOnce({ bytes: tooNew, spec })).rejects.toThrow('closed the connection')
})

it('lists Produce from version 0, but rejects versions 0 to 2', async () => {
  const listed = await send(recorded('ping-1'))
  expect(['ApiKey', 'MinVersion'].map((name) => valueAt(listed, `body.ApiKeys[0].${name}`))).toEqual([0, 0])
  const { bytes, spec } = recorded('ping-3')
  const options = { api: getApi('Produce')!, side: spec.side }
  const sendIn = (version: number): Promise<Layout> => {
    const changed = changeVersion({ bytes, version: spec.version }, { ...options, version })!
    return sendOnce({ bytes: changed.bytes, spec: { ...spec, version } })
  }
  for (const version of [0, 1, 2]) await expect(sendIn(version)).rejects.toThrow('closed the connection')
  expect(errorsOf(await sendIn(3))).toEqual([])
})

it('responds in the order of the requests, even if the first one waits', async () => {
  const waiting = await withValues(recorded('ping-7'), { 'header.correlationId': 9, 'body.MinBytes': 1 << 20 })
  const quick = await withValues(recorded('ping-1'), { 'header.correlationId': 8 })
  const [host, port] = kafka.addresses[0]!.split(':')
  const socket = connect(Number(port), host)
  socket.write(Buffer.concat([waiting, quick]))
  const ids: number[] = []
  let rest = Buffer.alloc(0)
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    rest = Buffer.concat([rest, chunk])
    for (; rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(); rest = rest.subarray(4 + rest.readInt32BE()))
      ids.push(rest.readInt32BE(4))
    if (ids.length === 2) break
  }
  expect(ids).toEqual([9, 8])
})

it('reads the length of a string as bytes of UTF-8', async () => {
  for (const row of [0, 1])
    expect(valueAt(await sendOnce(await shown('string-length', 'café', row)), NAME)).toBe('café')
})

it.each([
  ['unknown-tag', 'Tag 99', 0],
  ['unknown-tag', 'Tag 99, then tag 7', 0],
  ['request-header', 'Null', 0],
  ['request-header', 'Null', 1],
])('reads on to AllowAutoTopicCreation in %s: %s, row %i', async (id, label, row) => {
  const name = `${id}-${label.length}-${row}`
  const response = await send(await shown(id, label, row), { [NAME]: name })
  expect([valueAt(response, NAME), errorsOf(response)]).toEqual([name, []])
})

it.each([
  ['base-offset', 'As sent', 0],
  ['batch-header', '3 records', 0],
  ['record', 'Null', 0],
  ['codecs', '500 records', 1],
  ['codecs', '500 records', 2],
  ['stream', 'pong', 0],
])('fills in only the base offset and the leader epoch of %s: %s, row %i', async (id, label, row) => {
  const frame = await shown(id, label, row)
  const offset = offsetOf(await send(frame))
  expect(offset).toBeGreaterThan(0n)
  const fetched = await fetchFrom(offset)
  const batch = `${PARTITION}.Records.batch[0]`
  expect(valueAt(fetched, `${batch}.baseOffset`)).toBe(offset)
  expect(valueAt(fetched, `${batch}.partitionLeaderEpoch`)).toBe(0)
  expect(hexAt(fetched, `${batch}.magic`, batch)).toBe(hexAt(decode(frame), `${PRODUCED}.magic`, PRODUCED))
})

it.each([
  ['protocol-type', 'my-own'],
  ['passed-on', '3 partitions'],
])('passes on the assignment of %s: %s', async (id, label) => {
  const frame = await shown(id, label)
  const group = { 'body.GroupId': id, 'body.ProtocolType': valueAt(decode(frame), 'body.ProtocolType') }
  const member = valueAt(await send(recorded('group-3'), group), 'body.MemberId')
  await send(recorded('group-3'), { ...group, 'body.MemberId': member })
  const sync = (values = {}) =>
    send(frame, { ...group, 'body.MemberId': member, 'body.Assignments[0].MemberId': member, ...values })
  expect(errorsOf(await sync({ 'body.ProtocolType': 'another' }))).toEqual(['INCONSISTENT_GROUP_PROTOCOL'])
  expect(errorsOf(await sync({ 'body.GenerationId': 0 }))).toEqual(['ILLEGAL_GENERATION'])
  expect(hexAt(await sync(), 'body.Assignment')).toBe(hexAt(decode(frame), 'body.Assignments[0].Assignment'))
})

it('refuses a control batch from a client', async () => {
  expect(errorsOf(await send(recorded('ping-3'), { [`${PRODUCED}.attributes`]: 0x20 }))).toEqual(['INVALID_RECORD'])
})

it('still sends an aborted record, and warns only a read_committed consumer, which drops it', async () => {
  // As in the recording, the first producer of a new cluster gets the id 0.
  for (const name of ['transaction-4', 'transaction-5']) expect(errorsOf(await send(recorded(name)))).toEqual([])
  const offset = offsetOf(await send(recorded('transaction-6')))
  await send(recorded('transaction-9'), { 'body.Committed': false })
  await expect
    .poll(async () => valueAt(await fetchFrom(offset, 1), `${PARTITION}.LastStableOffset`), { timeout: TIMEOUT_MS })
    .toBe(offset + 2n)

  const [fetched, figure] = [await fetchFrom(offset, 1), decode(await shown('marker-type', 'Abort'))]
  const same = [
    'Records.batch[0].crc',
    'Records.batch[0].records[0]',
    'Records.batch[1].attributes',
    'Records.batch[1].records[0]',
    'AbortedTransactions.length',
    'AbortedTransactions[0].ProducerId',
  ]
  for (const path of same)
    expect(hexAt(fetched, `${PARTITION}.${path}`), path).toBe(hexAt(figure, `${PARTITION}.${path}`))
  expect(valueAt(fetched, `${PARTITION}.AbortedTransactions[0].FirstOffset`)).toBe(offset)
  expect(hexAt(await fetchFrom(offset), `${PARTITION}.AbortedTransactions`)).toBe('00')

  const consume = (level: string): string =>
    execFileSync(
      'kcat',
      ['-Ceq', '-b', kafka.addresses[0]!, '-t', 'letters', '-o', String(offset), '-X', `isolation.level=${level}`],
      { encoding: 'utf8' },
    )
  expect([consume('read_committed'), consume('read_uncommitted')]).toEqual(['', 'paid\n'])
})
