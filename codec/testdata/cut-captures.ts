/** The packet captures among the fixtures and samples, and the parts of them that begin later. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { listFolder } from '../../cli/process/folders.ts'

const FILE_HEADER_BYTES = 24
const PACKET_HEADER_BYTES = 16
/** Little-endian pcap, with times in microseconds and in nanoseconds. */
const MAGICS = [0xa1b2c3d4, 0xa1b23c4d]
const SECTION_HEADER_BLOCK = 0x0a0d0d0a
const ENHANCED_PACKET_BLOCK = 6

export const ALL_CAPTURES = ['codec/testdata', 'public/captures']
  .flatMap((folder) => listFolder(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((path) => /\.pcap(?:ng)?(?:\.gz)?$/.test(path))

export const readPackets = (path: string): Buffer =>
  path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)

/** Where each packet begins and ends. */
function listPackets(file: Buffer): [number, number][] {
  const isPcapng = file.readUInt32LE(0) === SECTION_HEADER_BLOCK
  const packets: [number, number][] = []
  for (let at = isPcapng ? 0 : FILE_HEADER_BYTES; at + PACKET_HEADER_BYTES <= file.length;) {
    const end = at + (isPcapng ? file.readUInt32LE(at + 4) : PACKET_HEADER_BYTES + file.readUInt32LE(at + 8))
    if (!isPcapng || file.readUInt32LE(at) === ENHANCED_PACKET_BLOCK) packets.push([at, end])
    at = end
  }
  return packets
}

/** Without this share of its first packets. A big-endian pcap stays whole. */
export function cutStart(file: Buffer, share: number): Buffer {
  if (![...MAGICS, SECTION_HEADER_BLOCK].includes(file.readUInt32LE(0))) return file
  const packets = listPackets(file)
  const dropped = packets.slice(0, Math.floor(share * packets.length))
  const before = dropped.map(([start], i) => file.subarray(dropped[i - 1]?.[1], start))
  return Buffer.concat([...before, file.subarray(dropped.at(-1)?.[1])])
}
/** A little-endian pcap, with each packet truncated to the length that `lengthOf` gives. It drops one of length 0. */
export function truncatePackets(file: Buffer, lengthOf: (index: number) => number): Buffer {
  const packets = listPackets(file).flatMap(([start, end], index) => {
    const length = Math.min(lengthOf(index), end - start - PACKET_HEADER_BYTES)
    const packet = Buffer.from(file.subarray(start, start + PACKET_HEADER_BYTES + length))
    packet.writeUInt32LE(length, 8)
    return length === 0 ? [] : [packet]
  })
  return Buffer.concat([file.subarray(0, FILE_HEADER_BYTES), ...packets])
}

export const isLittleEndianPcap = (file: Buffer): boolean => MAGICS.includes(file.readUInt32LE(0))