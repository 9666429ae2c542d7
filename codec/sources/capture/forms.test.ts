import { describe, expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import { pcapFile, pcapngSection, type PcapForm, type PcapngForm } from '../../testdata/traffic/files.ts'
import { byDirection, readFrames } from '../../testdata/traffic/found-frames.ts'
import { packetsOf, type Network } from '../../testdata/traffic/packets.ts'
import { segmentsOf } from '../../testdata/traffic/segments.ts'

const segments = segmentsOf('kafkajs-session')
const packets = (network: Network) =>
  segments.flatMap((segment, i) => packetsOf(segment, network, i).map((bytes) => ({ time: segment.time, bytes })))
const ethernet = packets({ link: 1 })
const { frames: source } = await readFrames(pcapFile(ethernet))
const expected = byDirection(source)
/** IPv6 has other addresses. */
const unnamed = source.map((frame) => ({ ...frame, names: '' }))

it('has all frames of the source before it is written in other forms', () => {
  expect(source).toHaveLength(94)
})

describe('a pcap file', () => {
  it.each<PcapForm>([
    {},
    { isBigEndian: true },
    { isNano: true },
    { isNano: true, isBigEndian: true },
    { isOld: true },
    { isOld: true, isBigEndian: true },
  ])('has the same frames and times with %j', async (form) => {
    const { frames, remarks } = await readFrames(pcapFile(ethernet, form), 1000)
    expect({ frames, remarks }).toEqual({ frames: source, remarks: [] })
  })

  it('can arrive byte by byte', async () => {
    expect((await readFrames(pcapFile(ethernet.slice(0, 30)), 1)).frames).toEqual(
      (await readFrames(pcapFile(ethernet.slice(0, 30)))).frames,
    )
  })

  it('can say more about checksums in the upper bits of the link type', async () => {
    const file = pcapFile(ethernet, { link: 0x14000001 })
    expect((await readFrames(file)).frames).toEqual(source)
  })
})

describe('a pcapng file', () => {
  it.each<PcapngForm>([
    {},
    { isBigEndian: true },
    { resolution: 9 },
    { resolution: 9, isBigEndian: true, offset: 1_500_000_000 },
    { resolution: 6, offset: 1000 },
    { packetBlock: 'old' },
    { packetBlock: 'old', isBigEndian: true },
    { hasOtherBlocks: true, otherInterfaces: 2 },
    { hasOtherBlocks: true, isBigEndian: true, packetBlock: 'old', otherInterfaces: 1 },
  ])('has the same frames and times with %j', async (form) => {
    const { frames, remarks } = await readFrames(pcapngSection(ethernet, form), 1000)
    expect(remarks).toEqual([])
    expect(frames.map((frame) => ({ ...frame, time: Math.round(frame.time) }))).toEqual(source)
  })

  it.each([3, 0x80 | 10, 0x80 | 20, 0x80 | 30, 12])('has times as exact as its resolution %i', async (resolution) => {
    const { frames } = await readFrames(pcapngSection(ethernet, { resolution }))
    expect(byDirection(frames)).toEqual(expected)
    const unit = Math.max(1, (resolution & 0x80) === 0 ? 10 ** (6 - resolution) : 1e6 / 2 ** (resolution & 0x7f))
    for (const [i, { time }] of frames.entries()) expect(Math.abs(time - source[i]!.time)).toBeLessThanOrEqual(unit)
  })

  it('can have packets without times', async () => {
    const { frames } = await readFrames(pcapngSection(ethernet, { packetBlock: 'simple' }))
    expect(byDirection(frames)).toEqual(expected)
  })

  it('can have sections of different orders of bytes, networks and resolutions', async () => {
    const cooked = packets({ link: 113 })
    const file = concat([
      pcapngSection(ethernet.slice(0, 40), { isBigEndian: true, resolution: 9 }),
      pcapngSection(cooked.slice(40, 81), { link: 113, otherInterfaces: 1 }),
      pcapngSection(ethernet.slice(81), { packetBlock: 'old', isBigEndian: true }),
    ])
    const { frames, remarks } = await readFrames(file, 333)
    expect(remarks).toEqual([])
    expect(frames.map((frame) => ({ ...frame, time: Math.round(frame.time) }))).toEqual(source)
  })
})

describe('packets of a network', () => {
  it.each<Network>([
    { link: 0 },
    { link: 0, isIpv6: true },
    { link: 1 },
    { link: 1, tags: [7] },
    { link: 1, tags: [7, 8] },
    { link: 1, tags: [7, 8, 9], isIpv6: true },
    { link: 1, isIpv6: true },
    { link: 1, isIpv6: true, extensions: [0, 43, 60] },
    { link: 1, hasOptions: true },
    { link: 12 },
    { link: 14 },
    { link: 101 },
    { link: 101, isIpv6: true, extensions: [60] },
    { link: 108 },
    { link: 108, isIpv6: true },
    { link: 113 },
    { link: 113, tags: [9], isIpv6: true },
    { link: 228 },
    { link: 229, isIpv6: true },
    { link: 276 },
    { link: 276, isIpv6: true },
    { link: 1, fragment: 64 },
    { link: 276, fragment: 296, hasOptions: true },
  ])('have the same frames with %j', async (network) => {
    const { frames } = await readFrames(pcapFile(packets(network), network))
    expect(frames.map((frame) => ({ ...frame, names: '' }))).toEqual(unnamed)
  })

  it('have the same frames where the network card divides them', async () => {
    // Without the length, the padding of short Ethernet frames cannot be distinguished from data.
    const { frames } = await readFrames(pcapFile(packets({ link: 101, isOffloaded: true }), { link: 101 }))
    expect(frames).toEqual(source)
  })

  it('are left out with a remark if their headers are unknown', async () => {
    const { frames, remarks } = await readFrames(pcapFile(ethernet, { link: 147 }))
    expect(frames).toEqual([])
    expect(remarks.join()).toContain('link type 147')
  })
})
