/** The same traffic gives the same conversation, whatever form it is in and however it is split into files. */
import { readFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { encodeRecords, findFrames, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { type Packet, pcapFile, pcapngSection } from '../../../codec/testdata/traffic/files.ts'
import { exchanges, readSteps, scripted, toPackets } from '../../../codec/testdata/traffic/scripted.ts'
import { splitSegments } from '../../../codec/testdata/traffic/segments.ts'
import { runWith } from '../../testing/fake-io.ts'
import type { Io } from '../../process/io.ts'

const sample = (name: string): Uint8Array => new Uint8Array(readFileSync(`public/captures/samples/${name}.pcap`))
const capture = (name: string): Uint8Array =>
  new Uint8Array(gunzipSync(readFileSync(`codec/testdata/captures/${name}.pcap.gz`)))

/** Two clients with the same correlation ids, whose segments alternate. */
const TWO_CLIENTS = toPackets(
  [
    splitSegments(scripted([...exchanges(1, 2), ['broker', 'RST']]), 20),
    splitSegments(scripted([...exchanges(1, 2), ['client', 'FIN']], { clientPort: 40_001 }), 20),
  ]
    .flatMap((segments, client) => segments.map((segment, i) => ({ ...segment, time: 1.7e15 + i * 1000 + client })))
    .sort((a, b) => a.time - b.time),
)

function packetsIn(pcap: Uint8Array): Packet[] {
  const file = Buffer.from(pcap)
  const packets: Packet[] = []
  for (let at = 24; at < file.length; at += 16 + file.readUInt32LE(at + 8))
    packets.push({
      time: file.readUInt32LE(at) * 1e6 + file.readUInt32LE(at + 4),
      bytes: pcap.subarray(at + 16, at + 16 + file.readUInt32LE(at + 8)),
    })
  return packets
}

/** As `tcpdump -xx` prints them, starting just before midnight. */
const dump = (packets: readonly Packet[]): string =>
  packets
    .flatMap(({ time, bytes }) => {
      const clock = time - packets[0]!.time + 86_399_995_000
      const stamp = `${new Date(clock / 1000).toISOString().slice(11, 19)}.${String(clock % 1e6).padStart(6, '0')}`
      const rows = hexEncode(bytes)
        .match(/.{1,32}/g)!
        .map((row, i) => `\t0x${(16 * i).toString(16).padStart(4, '0')}:  ${row.replace(/.{4}(?=.)/g, '$& ')}`)
      return [`${stamp} IP a.1 > b.2: Flags [P.], length ${bytes.length}`, ...rows]
    })
    .join('\n')

/** Connections are named by their first frame, because a pcapng holds only those that have frames. */
async function summarise(...files: readonly Uint8Array[]) {
  const { list, steps } = await readSteps(...files)
  const used = [...new Set(steps.map((_, i) => list.connection(i)))]
  return {
    frames: steps.map((step, i) =>
      [
        used.indexOf(list.connection(i)),
        list.kind(i),
        list.apiKey(i),
        list.partner(i),
        list.time(i),
        list.size(i),
        list.isComplete(i),
        step,
      ].join(),
    ),
    connections: used.map((index) => {
      const { names, client = 0, closed, clientId } = list.connections[index]!
      return { client: names[client], broker: names[1 - client], closed, clientId }
    }),
  }
}

const convert = async (input: Uint8Array, format: string): Promise<Uint8Array> =>
  new Uint8Array((await runWith(['frames', '-f', format, '--show-secrets'], input)).bytes)

describe.each([
  ...['first-steps', 'missing-records', 'rebalance'].map((name) => [name, sample(name)] as const),
  ...['sasl-raw-tokens', 'kcat-snaplen192'].map((name) => [name, capture(name)] as const),
  ['two clients', pcapFile(TWO_CLIENTS)] as const,
])('%s', (_, pcap) => {
  it('is the same as text of tcpdump', async () => {
    expect(await summarise(utf8Encode(dump(packetsIn(pcap))))).toEqual(await summarise(pcap))
  })

  it('is the same as pcapng', async () => {
    expect(await summarise(await convert(pcap, 'pcapng'))).toEqual(await summarise(pcap))
  })

  it('is the same as JSON Lines, and as a pcapng made from them', async () => {
    const expected = await summarise(pcap)
    const lines = await convert(pcap, 'jsonl')
    for (const file of [lines, await convert(lines, 'pcapng')]) expect(await summarise(file)).toEqual(expected)
  })
})

it('reads endpoints, closes and masked bytes from JSON Lines', async () => {
  const endpoints = { client: '192.0.2.1:40000', broker: '192.0.2.2:9092' }
  const token = { dir: 'request', apiKey: null, apiName: 'SaslRawToken', version: null, hex: '00000004007500**' }
  const line = { stream: 3, t: 0.5, ...token, ...endpoints, closed: { by: 'broker', reset: true, t: 0.75 } }
  expect(await summarise(utf8Encode(JSON.stringify(line)))).toEqual({
    frames: ['0,sasl-token,-1,-1,500000,8,true,client 000000040075002a'],
    connections: [{ ...endpoints, closed: { by: 'broker', reset: true, time: 750_000 } }],
  })
})

it('finds connections, times and partners in a pasted dump', async () => {
  const { list } = await readSteps(pcapFile(TWO_CLIENTS))
  const found: unknown[] = []
  for await (const { connection, time, partner } of (await findFrames(dump(TWO_CLIENTS))).frames)
    found.push([connection?.id, time, partner])
  expect(found).toEqual(
    Array.from({ length: 8 }, (_, i) => [
      list.connection(i),
      list.time(i),
      list.isResponse(i) ? list.partner(i) : undefined,
    ]),
  )
})

const disk = (files: Readonly<Record<string, Uint8Array>>): Partial<Io> => ({
  chunks: async function* (name = '-') {
    yield await Promise.resolve(new Uint8Array(files[name]!))
  },
  filesIn: (name) => {
    const inside = Object.keys(files).flatMap((path) => new RegExp(`^${name}/[^/]+`).exec(path) ?? [])
    return Promise.resolve(inside.length > 0 ? [...new Set(inside)] : undefined)
  },
})

describe('rotated files', () => {
  const whole = pcapFile(TWO_CLIENTS)
  const parts = Array.from({ length: 9 }, (_, i) =>
    (i % 2 === 0 ? pcapFile : pcapngSection)(TWO_CLIENTS.slice(2 * i, 2 * i + 2)),
  )

  it('are one capture, whose frames can span files', async () => {
    expect(await summarise(...parts)).toEqual(await summarise(whole))
  })

  it('are ordered by time, whatever their names', async () => {
    const files = Object.fromEntries(
      parts.map((part, i) => [`ring/trace${(i * 5 + 3) % 9}`, i % 3 === 0 ? gzipSync(part) : part]),
    )
    const { out } = await runWith(['frames'], whole)
    for (const names of [['ring'], Object.keys(files).sort()])
      expect(await runWith(['frames', ...names], '', disk(files))).toMatchObject({ status: 0, out, notes: '' })
  })
})

it('reads all partitions of a log directory, and names what it skips', async () => {
  const batch = await encodeRecords([{ records: [{ key: null, value: utf8Encode('x') }] }])
  const segments = ['b-0', 'a-10', 'a-2'].map(
    (partition) => [`logs/${partition}/${'0'.repeat(20)}.log`, batch] as const,
  )
  const files = {
    ...Object.fromEntries(segments),
    'logs/meta.properties': utf8Encode('version=1\n'),
    'logs/notes.txt': utf8Encode('x'),
  }
  const { out, notes } = await runWith(['frames', 'logs'], '', disk(files))
  expect(out.match(/meta\.properties|\b[ab]-\d+(?=\/)/g)).toEqual(['meta.properties', 'a-2', 'a-10', 'b-0'])
  expect(notes).toContain('logs/notes.txt')
})
