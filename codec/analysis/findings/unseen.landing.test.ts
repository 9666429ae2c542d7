/** What was not seen is unknown: no part of a healthy recording may give a warning. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { readExchanges, summarise } from '../../public/read-capture.ts'
import { sweep } from '../../testdata/levels.ts'

const FOLDER = 'codec/testdata/incidents'
const FILE_HEADER = 24
const PACKET_HEADER = 16
const ETHERNET_HEADER = 14

interface Packet {
  readonly bytes: Buffer
  readonly ports: readonly number[]
}

function listPackets(file: Buffer): Packet[] {
  const packets: Packet[] = []
  for (let at = FILE_HEADER; at < file.length;) {
    const bytes = file.subarray(at, (at += PACKET_HEADER + file.readUInt32LE(at + 8)))
    const ip = PACKET_HEADER + ETHERNET_HEADER
    const tcp = ip + (bytes[ip]! >> 4 === 4 ? 4 * (bytes[ip]! & 15) : 40)
    packets.push({ bytes, ports: [bytes.readUInt16BE(tcp), bytes.readUInt16BE(tcp + 2)] })
  }
  return packets
}

/** The ports of each broker's listener, and those of each client. */
async function listParties(file: Buffer): Promise<Set<number>[]> {
  const parties = new Map<string, Set<number>>()
  const add = (name: string, address: string) =>
    parties.set(name, (parties.get(name) ?? new Set<number>()).add(Number(address.split(':').at(-1))))
  for await (const { request } of readExchanges(file)) {
    if (!request) continue
    add(`broker ${request.broker!}`, request.broker!)
    add(`client ${request.clientId!}`, request.client!)
  }
  return [...parties.values()]
}

describe.each(sweep(listFolder(FOLDER).filter((name) => name.startsWith('healthy-'))))('%s', (name) => {
  it('gives no warning without some packets, or cut to one broker, one client or a later start', async () => {
    const file = gunzipSync(readFileSync(`${FOLDER}/${name}`))
    const [packets, parties] = [listPackets(file), await listParties(file)]
    const index = fc.integer({ min: 0, max: packets.length - 1 })
    const cuts = fc.record({
      lost: fc.array(index, { maxLength: Math.ceil(packets.length / 30), size: 'max' }),
      party: fc.option(fc.nat(parties.length - 1), { freq: 2 }),
      start: fc.oneof(fc.constant(0), index),
    })
    const property = fc.property(cuts, async ({ lost, party, start }) => {
      const isWanted = ({ ports }: Packet) => party === null || ports.some((port) => parties[party]!.has(port))
      const kept = packets.filter((packet, i) => i >= start && !lost.includes(i) && isWanted(packet))
      fc.pre(kept.length > 0)
      const { findings, coverage } = await summarise(
        Buffer.concat([file.subarray(0, FILE_HEADER), ...kept.map(({ bytes }) => bytes)]),
      )
      expect(findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message)).toEqual([])
      expect(coverage.skipped).not.toHaveProperty('failed-rule')
    })
    await fc.assert(property, { numRuns: sweep(24), plugins: [fc.unbiased()] })
  })
})
