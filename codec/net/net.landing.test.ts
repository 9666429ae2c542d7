import { spawnSync } from 'node:child_process'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat } from '../bytes/byte-arrays.ts'
import { hexDecode, hexEncode } from '../bytes/hex.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import { sweep } from '../testdata/levels.ts'
import { type Packet, pcapFile } from '../testdata/traffic/files.ts'
import {
  exchanges,
  heartbeat,
  readSteps,
  scripted,
  type Step,
  stepTexts,
  toPackets,
} from '../testdata/traffic/scripted.ts'
import { splitSegments } from '../testdata/traffic/segments.ts'
import { formatSkipped, type SkippedCounts } from './skipped.ts'
import { HAS_SH } from '../testdata/shell.ts'

const hex = (text: string): Uint8Array => hexDecode(text)!
const u16 = (value: number): string => value.toString(16).padStart(4, '0')
const TALK = exchanges(1, 2)
const read = (steps: readonly Step[], options?: Parameters<typeof scripted>[1]) =>
  readSteps(pcapFile(toPackets(scripted(steps, options))))

const typeOf = (ip: string): string => (ip.startsWith('4') ? '0800' : '86dd')
const MACS = '020000000001020000000002'
const ethernet = (ip: string): string => MACS + typeOf(ip) + ip
const ipv4 = (protocol: number, data: string): string =>
  `4500${u16(20 + data.length / 2)}00000000${u16(0x4000 + protocol)}0000c6336401c6336402${data}`
const ipv6 = (protocol: number, data: string): string =>
  `60000000${u16(data.length / 2)}${u16(protocol * 256 + 64)}${'20010db8'.padEnd(32, '1')}${'20010db8'.padEnd(32, '2')}${data}`
const udp = (port: number, data: string): [number, string] => [
  17,
  `c001${u16(port)}${u16(8 + data.length / 2)}0000${data}`,
]

/** Each makes the protocol and payload of an outer packet from an inner one. */
const TUNNELS: Record<string, (ip: string) => [number, string]> = {
  VXLAN: (ip) => udp(4789, `0800000000002a00${ethernet(ip)}`),
  'VXLAN of Linux': (ip) => udp(8472, `0800000000002a00${ethernet(ip)}`),
  'VXLAN-GPE': (ip) => udp(4790, `0c00000${ip.startsWith('4') ? '1' : '2'}00002a00${ip}`),
  Geneve: (ip) => udp(6081, `0000655800002a00${ethernet(ip)}`),
  'Geneve with options': (ip) => udp(6081, `0200${typeOf(ip)}00002a00ffff010100000007${ip}`),
  GRE: (ip) => [47, `0000${typeOf(ip)}${ip}`],
  'GRE with all fields': (ip) => [47, `b0006558${'00'.repeat(12)}${ethernet(ip)}`],
  'ERSPAN I': (ip) => [47, `000088be${ethernet(ip)}`],
  'ERSPAN II': (ip) => [47, `100088be000000011001000100000000${ethernet(ip)}`],
  'ERSPAN III': (ip) => [47, `100022eb00000001200100010000000000000000${ethernet(ip)}`],
  'ERSPAN III with a subheader': (ip) => [
    47,
    `100022eb000000012001000100000000000000010c00000000000000${ethernet(ip)}`,
  ],
  'IP in IP': (ip) => [ip.startsWith('4') ? 4 : 41, ip],
  MPLS: (ip) => [47, `000088470006404000065140${ip}`],
  'MPLS pseudowire': (ip) => udp(6635, `0006614000000000${ethernet(ip)}`),
}
const LINKS: Record<string, readonly [number, (ip: string) => string]> = {
  MPLS: [1, (ip) => `${MACS}884700065140${ip}`],
  NFLOG: [239, (ip) => `0200000005000a0000000000${hexEncode(hex(u16(4 + ip.length / 2)).reverse())}0900${ip}`],
  PKTAP: [258, (ip) => '6c0000000100000001000000'.padEnd(216, '0') + ethernet(ip)],
}

const wrapped = (wrap: (ip: string) => string | string[], isIpv6 = false, clientPort = 40_000): Packet[] =>
  toPackets(scripted(TALK, { clientPort }), { link: 101, isIpv6 }).flatMap(({ time, bytes }) =>
    [wrap(hexEncode(bytes))].flat().map((packet) => ({ time, bytes: hex(packet) })),
  )

async function expectTalk(file: Uint8Array, skipped: SkippedCounts = {}): Promise<void> {
  const { list, steps } = await readSteps(file)
  expect({ steps, skipped: list.skipped }).toEqual({ steps: stepTexts(TALK), skipped })
}

describe('headers', () => {
  it.each(Object.entries(TUNNELS))(
    'of %s are removed, over IPv4 and IPv6, and around any other tunnel',
    async (_, tunnel) => {
      for (const outer of [ipv4, ipv6])
        for (const inner of [undefined, ...Object.values(TUNNELS)])
          await expectTalk(
            pcapFile(wrapped((ip) => ethernet(outer(...tunnel(inner ? outer(...inner(ip)) : ip))), outer === ipv4)),
          )
    },
  )

  it.each(Object.entries(LINKS))('of the link %s are removed', async (_, [link, wrap]) => {
    await expectTalk(pcapFile(wrapped(wrap), { link }))
  })

  const hasTshark = HAS_SH && spawnSync('sh', ['-c', 'command -v tshark']).status === 0
  it.runIf(hasTshark).each(Object.values(LINKS))(
    'hold the same frames for tshark, with link type %i',
    async (link, wrapLink) => {
      const tunnels = Object.values(TUNNELS).flatMap((tunnel) =>
        [ipv4, ipv6].map((outer) => (ip: string) => ethernet(outer(...tunnel(ip)))),
      )
      const kinds = [wrapLink, ...(link === 1 ? tunnels : [])]
      const input = pcapFile(
        kinds.flatMap((wrap, i) => wrapped(wrap, false, 40_000 + i)),
        { link },
      )
      const command =
        'cat | tshark -r - -d udp.port==8472,vxlan -d mpls.label==102,pwethcw -Y kafka -T fields -e tcp.stream -e tcp.payload'
      const theirs = spawnSync('sh', ['-c', command], { input, encoding: 'utf8' }).stdout.trim().split('\n')
      const { list, steps } = await readSteps(input)
      expect(steps).toHaveLength(kinds.length * TALK.length)
      expect(steps.map((step, i) => step.replace(/\w+ /, `${list.connection(i)}\t`))).toEqual(theirs)
    },
    120_000,
  )

  it('are removed from a tunnel in IPv6 fragments', async () => {
    const fragments = (ip: string): string[] => [
      ipv6(44, `0400001000000007${ip.slice(32)}`),
      ipv6(44, `0400000100000007${ip.slice(0, 32)}`),
    ]
    await expectTalk(pcapFile(wrapped(fragments), { link: 101 }))
  })

  it.each([4, 16, Infinity])('may have an original length that is %d bytes too small', async (less) => {
    const file = pcapFile(toPackets(scripted(TALK)))
    const view = new DataView(file.buffer, file.byteOffset)
    for (let at = 24; at < file.length; at += 16 + view.getUint32(at + 8, true))
      view.setUint32(at + 12, Math.max(0, view.getUint32(at + 8, true) - less), true)
    await expectTalk(file)
  })
})

describe('preludes', () => {
  const proxy: Step = ['client', utf8Encode('PROXY TCP4 192.0.2.7 192.0.2.2 5000 9092\r\n')]
  const connect: Step = ['client', utf8Encode('CONNECT kafka:9092 HTTP/1.1\r\nHost: kafka\r\n\r\n')]
  const established: Step = ['broker', utf8Encode('HTTP/1.1 200 OK\r\n\r\n')]
  const alternating = (...messages: readonly string[]): Step[] =>
    messages.map((text, i) => [i % 2 === 0 ? 'client' : 'broker', hex(text)])

  it.each<[SkippedCounts, Step[]]>([
    [{ 'proxy-v1': 1 }, [proxy]],
    [{ 'proxy-v2': 1 }, alternating('0d0a0d0a000d0a515549540a21110010c0000207c00002021388238404000100')],
    [{ socks5: 1 }, alternating('050100', '0500', '05010001c00002022384', '05000001000000000000')],
    [
      { socks5: 1 },
      alternating('05020002', '0502', '010175027077', '0100', '05010003016b2384', '05000004'.padEnd(44, '0')),
    ],
    [{ 'proxy-v1': 1, 'http-connect': 1 }, [proxy, connect, established]],
    [
      { 'http-connect': 2 },
      [connect, ['broker', utf8Encode('HTTP/1.1 407 No\r\nContent-Length: 2\r\n\r\nno')], connect, established],
    ],
  ])('%j are stepped over, in segments of any size', async (skipped, prelude) => {
    const steps = [...prelude, ...TALK]
    for (const size of [1, 2, 5, 17, 1000])
      await expectTalk(pcapFile(toPackets(splitSegments(scripted(steps), size))), skipped)
    await expectTalk(pcapFile(toPackets(scripted(steps, { hasHandshake: false }))), skipped)
  })

  it('can share a segment with the first request', async () => {
    const joined: Step = ['client', concat([proxy[1] as Uint8Array, heartbeat('request', 1)])]
    await expectTalk(pcapFile(toPackets(scripted([joined, ...TALK.slice(1)]))), { 'proxy-v1': 1 })
  })
})

describe('an odd first request', () => {
  const sized = (body: string): Uint8Array => hex(`0000${u16(body.length / 2)}${body}`)
  const ODD = {
    'surplus bytes': (id: string) => `001200000000000d${id}00000000`,
    'a missing body': (id: string) => `000300010000000d${id}`,
    'a broken Produce body': (id: string) => `000000030000000d${id}ff`,
    'a far version': (id: string) => `000300630000000d${id}00`,
    'an unknown API': (id: string) => `271000000000000d${id}00`,
  }

  it.each(Object.entries(ODD))('with %s hides nothing and swaps nothing', async (_, request) => {
    for (const clientId of ['0003617070', 'ffff'])
      for (const hasHandshake of [true, false])
        for (const ports of [{}, { clientPort: 2000, brokerPort: 50_000 }])
          for (const response of [[], [['broker', sized('0000000d0023')]]] as Step[][]) {
            // Responses with these ids start like Produce requests of future versions.
            const steps: Step[] = [['client', sized(request(clientId))], ...response, ...exchanges(14, 15, 16)]
            expect((await read(steps, { hasHandshake, ...ports })).steps).toEqual(stepTexts(steps))
          }
  })

  it.each(Object.entries(ODD))('with %s is listed if the broker closes at once', async (_, request) => {
    const steps: Step[] = [
      ['client', sized(request('0003617070'))],
      ['broker', 'FIN'],
    ]
    for (const hasHandshake of [true, false])
      expect((await read(steps, { hasHandshake })).steps).toEqual(stepTexts(steps))
  })

  it.each(['68656c6c6f0a', '00000000', '000001007f7f0000000000017f7f'])(
    'that is no frame (%s) is counted',
    async (junk) => {
      await expectTalk(pcapFile(toPackets(scripted([['client', hex(junk)], ...TALK]))), {
        'unframed-bytes': junk.length / 2,
      })
    },
  )
})

it('knows a raw SASL token at the start of a capture, so that it is masked', async () => {
  const { list } = await read([['client', utf8Encode('\0\0\0\x0e\0user\0password')], ...TALK], { hasHandshake: false })
  expect([list.length, list.kind(0), list.kind(1)]).toEqual([5, 'sasl-token', 'message'])
})

describe('a close', () => {
  it.each([
    ['client', 'FIN'],
    ['client', 'RST'],
    ['broker', 'FIN'],
    ['broker', 'RST'],
  ] as const)('by the %s with %s is recorded', async (by, flag) => {
    const { list } = await read([...TALK, [by, flag], [by === 'client' ? 'broker' : 'client', 'FIN']], {
      hasHandshake: false,
    })
    expect(list.connections.map(({ closed }) => closed)).toEqual([{ by, reset: flag === 'RST', time: 4000 }])
  })

  it('loses no response that is still in flight', async () => {
    await expectTalk(pcapFile(toPackets(scripted(TALK.toSpliced(3, 0, ['client', 'RST'])))))
  })

  it('frees the ports for another connection', async () => {
    const first = scripted([...exchanges(1), ['client', 'FIN'], ['broker', 'FIN']])
    const midstream = scripted(exchanges(2), { hasHandshake: false }).map((one) => ({
      ...one,
      sequence: one.sequence + 1e9,
      acknowledged: one.acknowledged + 1e9,
    }))
    for (const second of [scripted(exchanges(2)), midstream])
      await expectTalk(pcapFile(toPackets([...first, ...second])))
  })
})

describe('everything is accounted for', () => {
  const packet = (text: string) => (): Packet[] => [{ time: 1.7e15, bytes: hex(text) }]
  const connection =
    (...steps: readonly Step[]) =>
    (clientPort: number): Packet[] =>
      toPackets(scripted(steps, { clientPort, brokerPort: 7000 }))
  const KINDS = [
    ['kafka', connection(...TALK)],
    ['not-kafka', connection(['client', utf8Encode('GET / HTTP/1.1\r\n\r\n')])],
    ['not-kafka', connection(['broker', utf8Encode('SSH-2.0-x\r\n')])],
    ['not-kafka', connection(['client', hex('0000000804d2162f')], ['broker', hex('4e')])],
    ['tls', connection(['client', hex('16030100050100000100')])],
    ['no-data', connection(['client', 'RST'])],
    ['udp', packet(ethernet(ipv4(...udp(53, '00'.repeat(30)))))],
    ['udp', packet(ethernet(ipv4(...udp(4789, '00'))))],
    ['icmp', packet(ethernet(ipv6(58, '8000000000000000')))],
    ['ipsec', packet(ethernet(ipv4(50, '00'.repeat(16))))],
    ['not-tcp', packet(ethernet(ipv4(132, '00'.repeat(16))))],
    ['not-ip', packet(`${MACS}0806${'00'.repeat(28)}`)],
    ['bad-header', packet(ethernet(ipv4(6, '0001')))],
    ['bad-header', packet(MACS + '81000001'.repeat(500))],
    ['fragment', packet(ethernet(ipv6(44, '06000001000000070000000000000000')))],
  ] as const

  it('each packet and connection, in any mix', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...KINDS), { maxLength: 30, size: 'max' }), async (kinds) => {
        const counts: Record<string, number> = {}
        for (const [kind] of kinds) counts[kind] = (counts[kind] ?? 0) + 1
        const { kafka = 0, ...skipped } = counts
        const { list } = await readSteps(
          pcapFile(kinds.flatMap(([, make], i) => make(40_000 + i)).sort((a, b) => a.time - b.time)),
        )
        expect([list.length, list.skipped]).toEqual([kafka * TALK.length, skipped])
      }),
      { numRuns: sweep(50) },
    )
  })

  it('each byte of a connection, with junk and lost segments', async () => {
    const junk = fc.tuple(fc.constantFrom('client', 'broker'), fc.uint8Array({ minLength: 1, maxLength: 30 }))
    const script = fc.array(
      fc.oneof({ arbitrary: fc.constantFrom<Step>(...TALK), weight: 4 }, { arbitrary: junk, weight: 1 }),
      { minLength: 3 },
    )
    await fc.assert(
      fc.property(
        script,
        fc.boolean(),
        fc.integer({ min: 3, max: 60 }),
        fc.nat(20),
        async (sent, hasHandshake, size, lost) => {
          const segments = splitSegments(scripted(sent, { hasHandshake }), size).toSpliced(lost, 1)
          const { list, steps } = await readSteps(pcapFile(toPackets(segments)))
          const framed = steps.reduce((sum, step) => sum + step.split(' ')[1]!.length / 2, 0)
          const captured = segments.reduce((sum, { payload }) => sum + payload.length, 0)
          if (list.length === 0 && list.skipped['unframed-bytes'] === undefined)
            expect(Object.values(list.skipped)).toEqual([1])
          else expect(framed + (list.skipped['unframed-bytes'] ?? 0)).toBe(captured)
        },
      ),
      { numRuns: sweep(300) },
    )
  })

  it('in one sentence', () => {
    expect(formatSkipped({ 'not-kafka': 1, udp: 10 })).toBe('Skipped: 10 UDP packets; 1 connection is not Kafka.')
    expect(formatSkipped({})).toBeUndefined()
  })
})
