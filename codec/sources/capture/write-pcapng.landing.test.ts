import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { concat } from '../../bytes/byte-arrays.ts'
import { FrameList, PcapngWriter, readConversation } from '../../index.ts'
import type { Connection, Gap } from '../../index.ts'
import { heartbeat } from '../../testdata/traffic/scripted.ts'
import { sweep } from '../../testdata/levels.ts'
import { chunksOf, frameText } from '../../testdata/traffic/found-frames.ts'
import { HAS_SH } from '../../testdata/shell.ts'

interface Read {
  readonly list: FrameList
  readonly frames: readonly { readonly bytes: Uint8Array; readonly gaps: readonly Gap[] }[]
}

async function read(file: Uint8Array): Promise<Read> {
  const list = new FrameList()
  const frames: Read['frames'][number][] = []
  const sink = (_: number, bytes: Uint8Array, gaps: readonly Gap[]): void =>
    void frames.push({ bytes: bytes.slice(), gaps })
  await readConversation({ name: 'capture', chunks: chunksOf(file, 1 << 20) }, list, { sink })
  return { list, frames }
}

function write({ list, frames }: Read): Uint8Array {
  const writer = new PcapngWriter()
  const packets = frames.map(({ bytes, gaps }, i) =>
    writer.frame(list.connections[list.connection(i)]!, list.isResponse(i), list.start + list.time(i), bytes, gaps),
  )
  return concat([writer.head, ...packets])
}

/** All that the list and the sink say of frames, without times. */
const factsOf = ({ list, frames }: Read): unknown[] =>
  frames.map(({ bytes, gaps }, i) => {
    const { names, client = 0 } = list.connections[list.connection(i)]!
    return {
      ...{ client: names[client], broker: names[client === 0 ? 1 : 0], isResponse: list.isResponse(i) },
      ...{ kind: list.kind(i), apiKey: list.apiKey(i), version: list.version(i), id: list.correlationId(i) },
      ...{
        partner: list.partner(i),
        size: list.size(i),
        isComplete: list.isComplete(i),
        bytes: frameText(bytes),
        gaps,
      },
    }
  })

/** Packets that follow one another can lack parts of the same gap. */
const joined = (gaps: readonly Gap[]): Gap[] => {
  const at = [...new Set(gaps.map((gap) => gap.at))]
  return at.map((offset) => ({
    at: offset,
    length: gaps.filter((gap) => gap.at === offset).reduce((sum, { length }) => sum + length, 0),
  }))
}

/** A request or response whose content does not matter. */
function frameOf(size: number, isResponse: boolean, id: number): Uint8Array {
  const bytes = new Uint8Array(size).map((_, i) => Math.imul(i, 2654435761) >>> 24)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, size - 4)
  if (!isResponse) view.setUint32(4, 18 << 16)
  view.setUint32(isResponse ? 4 : 8, id)
  return bytes
}

const folder = new URL('../../testdata/captures/', import.meta.url)
const captures = listFolder(folder).filter((name) => /\.pcap(ng)?\.gz$/.test(name))
const captured = (name: string): Promise<Read> => read(new Uint8Array(gunzipSync(readFileSync(new URL(name, folder)))))

describe('a capture that is written', () => {
  it.each(captures)('has the frames of %s', async (name) => {
    const source = await captured(name)
    const again = await read(write(source))
    expect(factsOf(again)).toEqual(factsOf(source))
    for (const i of source.frames.keys()) {
      const difference = again.list.start + again.list.time(i) - source.list.start - source.list.time(i)
      expect(Math.abs(difference)).toBeLessThanOrEqual(1)
    }
  })

  it('has frames of any size, with any bytes missing', async () => {
    const size = fc.oneof(fc.constant(12), fc.integer({ min: 12, max: 300 }), fc.integer({ min: 60_000, max: 140_000 }))
    const names = fc.constantFrom<Connection['names']>(
      ['', ''],
      ['a file', ''],
      ['10.0.0.7:43122', '10.0.0.8:9092'],
      ['[::1]:43122', '[fd00::1:0:0:7]:19092'],
      ['[1:2:3:4:5:6:7:8]:1', '[::]:65535'],
      ['127.0.0.1:43122', 'kafka-1.example.com:9092'],
      ['[::1]:43122', 'kafka-2:9092'],
    )
    const exchange = fc.record({
      request: size,
      response: fc.oneof({ weight: 9, arbitrary: size }, fc.constant(1_200_000)),
      gap: fc.nat(70_000),
    })
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(names, fc.array(exchange, { minLength: 1, maxLength: 3 })), { maxLength: 4 }),
        async (all) => {
          const list = new FrameList()
          const writer = new PcapngWriter()
          const packets = [writer.head]
          const expected: unknown[] = []
          for (const [both, exchanges] of all) {
            const connection = list.connect(both)
            for (const [id, { request, response, gap }] of exchanges.entries())
              for (const isResponse of [false, true]) {
                const whole = frameOf(isResponse ? response : request, isResponse, id)
                const length = Math.min(gap, whole.length - 12)
                const at = 12 + ((gap * 7) % (whole.length - 11 - length))
                const bytes = concat([whole.subarray(0, at), whole.subarray(at + length)])
                const gaps = length === 0 ? [] : [{ at, length }]
                packets.push(writer.frame(connection, isResponse, 1e15, bytes, gaps))
                expected.push([connection.index, isResponse, frameText(bytes), gaps])
              }
          }
          const again = await read(concat(packets))
          const found = again.frames.map(({ bytes, gaps }, i) => [
            ...[again.list.connection(i), again.list.isResponse(i), frameText(bytes), joined(gaps)],
          ])
          expect(found).toEqual(expected)
        },
      ),
      { numRuns: sweep(40) },
    )
  })

  it('has another connection where ports are used again, also for late frames of the first', async () => {
    const list = new FrameList()
    const names = ['10.0.0.7:43122', '10.0.0.8:9092'] as const
    const [first, second] = [list.connect(names), list.connect(names)]
    const writer = new PcapngWriter()
    const packets = [first, first, second, first, second].map((connection, id) =>
      writer.frame(connection, false, 0, frameOf(100, false, id)),
    )
    const again = await read(concat([writer.head, ...packets]))
    expect(again.frames.map((_, i) => again.list.connection(i))).toEqual([0, 0, 1, 2, 3])
  })

  it('has the names of hosts, as they were written', async () => {
    const list = new FrameList()
    const all = [
      ['127.0.0.1:43122', 'kafka-1:9092'],
      ['[::1]:43122', 'kafka-1:9092'],
      ['127.0.0.1:43123', 'kafka-2.example.com:9093'],
      ['client:5', 'kafka-1:19092'],
      ['10.0.0.7:5', '10.0.0.8:9092'],
    ] as const
    const writer = new PcapngWriter()
    const packets = all.map((names, id) => writer.frame(list.connect(names), false, 0, frameOf(100, false, id)))
    const again = await read(concat([writer.head, ...packets]))
    expect(again.list.connections.map(({ names }) => names)).toEqual(all)
  })

  it('can end connections', async () => {
    const connection = new FrameList().connect()
    const writer = new PcapngWriter()
    const frame = (id: number): Uint8Array => writer.frame(connection, false, id, frameOf(100, false, id))
    const again = await read(concat([writer.head, frame(0), writer.close(connection, 1), frame(2)]))
    expect(again.frames.map((_, i) => again.list.connection(i))).toEqual([0, 1])
    expect([...writer.close(connection, 3), ...writer.close(connection, 3)]).toHaveLength(3 * 72)
  })
})

describe('tshark', () => {
  const FAULTS = 'not tcp or tcp.analysis.flags or ip.checksum.status == 0 or tcp.checksum.status == 0'
  const there = HAS_SH && spawnSync('tshark', ['--version']).status === 0
  const linesOf = (file: Uint8Array, options: string): string[] => {
    // Node's standard input for a child is a socket, which tshark cannot read; `cat` makes it a pipe.
    const command = `cat | tshark -r - -o ip.check_checksum:TRUE -o tcp.check_checksum:TRUE ${options}`
    const { status, stdout } = spawnSync(command, { shell: true, input: file, maxBuffer: 1 << 26 })
    expect(status).toBe(0)
    return stdout.toString().split('\n').slice(0, -1)
  }

  it.runIf(there)('finds nothing wrong in the packets', async () => {
    for (const name of sweep(captures)) expect(linesOf(write(await captured(name)), `-Y '${FAULTS}'`), name).toEqual([])
  })

  it.runIf(there)('finds nothing wrong in IPv6, and in frames of many packets', () => {
    const connection = new FrameList().connect(['[fe80::1:7]:43122', '[::1]:9092'])
    const writer = new PcapngWriter()
    const frames = [12, 13, 65_495, 65_496, 300_001].flatMap((size, id) =>
      [false, true].map((isResponse) => writer.frame(connection, isResponse, id, frameOf(size, isResponse, id))),
    )
    const file = concat([writer.head, ...frames, writer.close(connection, 9)])
    const lines = linesOf(file, '-T fields -e ipv6.src')
    expect(lines).toHaveLength(3 + 2 * (1 + 1 + 1 + 2 + 5) + 3)
    expect(new Set(lines)).toEqual(new Set(['fe80::1:7', '::1']))
    expect(linesOf(file, `-Y '${FAULTS}'`)).toEqual([])
  })

  it.runIf(there)('finds the names of hosts', () => {
    const writer = new PcapngWriter()
    const connection = new FrameList().connect(['127.0.0.1:43122', 'kafka-1:9092'])
    const file = concat([writer.head, writer.frame(connection, false, 0, frameOf(100, false, 0))])
    expect(new Set(linesOf(file, '-N n -T fields -e ip.dst_host'))).toEqual(new Set(['kafka-1', '127.0.0.1']))
    expect(linesOf(file, `-Y '${FAULTS}'`)).toEqual([])
  })

  it.runIf(there)('finds the same frames, and none malformed', async () => {
    // tshark calls message versions that it does not know malformed. This capture has none.
    const source = await captured('kcat-bigfetch-mtu1500.pcap.gz')
    const file = write(source)
    const sizes = linesOf(file, '-Y kafka -T fields -e kafka.len').flatMap((line) => line.split(','))
    expect(sizes.map((size) => Number(size) + 4)).toEqual(source.frames.map(({ bytes }) => bytes.length))
    expect(linesOf(file, '-Y _ws.malformed')).toEqual([])
  })
})

it('writes remarks between frames, which readers get in the same words', async () => {
  const writer = new PcapngWriter()
  const list = new FrameList()
  const connection = list.connect(['10.0.0.1:40000', '10.0.0.2:9092'])
  connection.client = 0
  const frame = Uint8Array.of(0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0xff, 0xff)
  const texts = ['1 frame is missing', '12 Frames fehlen: zu langsam für diese Seite', '']
  const parts = texts.flatMap((text) => [writer.frame(connection, false, 1e15, frame), writer.remark(text, 1e15)])
  const remarks: string[] = []
  const again = new FrameList()
  const chunks = chunksOf(concat([writer.head, ...parts]), 7)
  await readConversation({ name: 'capture', chunks }, again, { onRemark: (text) => remarks.push(text) })
  expect(remarks).toEqual(texts)
  expect(again.length).toBe(texts.length)
})

it.each([2 ** 31, 2 ** 44, Number.MAX_SAFE_INTEGER])('writes a gap of %d bytes in a small file', async (length) => {
  const [writer, connection] = [new PcapngWriter(), new FrameList().connect()]
  const [first, cut, last] = [0, 1, 2].map((id) => heartbeat('request', id))
  const file = concat([
    writer.head,
    writer.frame(connection, false, 1e15, first!),
    writer.frame(connection, false, 1e15, cut!.subarray(0, 16), [{ at: 16, length }]),
    writer.frame(connection, false, 1e15, last!),
  ])
  const { list, frames } = await read(file)
  expect(file.length).toBeLessThan(4000)
  expect(frames.map((_, i) => [list.correlationId(i), list.isComplete(i)])).toEqual([
    [0, true],
    [1, false],
    [2, true],
  ])
})
