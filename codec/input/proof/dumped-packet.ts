/** Infers what the bytes of a dumped packet do not say: its link type and its end. */
import { int32At, uint16At } from '../../bytes/numbers.ts'
import { LINK, PacketParser } from '../../net/packet.ts'
import { areFrames } from './whole-frames.ts'

const LINKS = [LINK.raw, LINK.ethernet, LINK.sll, LINK.sll2, LINK.null]
/** AF_INET, and AF_INET6 of the BSDs, in both byte orders. */
const LOOPBACK_FAMILIES = [2, 24, 28, 30].flatMap((family) => [family, family << 24])
/** An IPv4 and a UDP header. */
const MIN_PACKET = 28

/** The link type with which the bytes are an IP packet, if any. */
export function guessLink(bytes: Uint8Array): number | undefined {
  if (bytes.length < MIN_PACKET) return undefined
  const parser = new PacketParser()
  return LINKS.find((link) => {
    if (link === LINK.null && !LOOPBACK_FAMILIES.includes(int32At(bytes, 0))) return false
    const result = parser.parse(bytes, 0, bytes.length, link, 0)
    const ip = parser.outerIp
    if (ip < 0 || result === 'bad-header') return false
    if (bytes[ip]! >> 4 === 6) return result === 'tcp' || ip + 40 + uint16At(bytes, ip + 4) === bytes.length
    // Length and checksum are 0 where the network card fills them in.
    const length = uint16At(bytes, ip + 2)
    const isOffloaded = result === 'tcp' && (length === 0 || uint16At(bytes, ip + 10) === 0)
    return isOffloaded || ip + length === bytes.length || hasValidChecksum(bytes, ip)
  })
}

/** Ethernet fills shorter frames with zeros. */
const MIN_ETHERNET_BYTES = 60
/** The frame check sequence, and the padding for a VLAN tag. */
const MAX_TRAILER_BYTES = 8

/** Where each of several packets without anything between them ends. The last one has its padding, but no other bytes that follow. */
export function findPacketEnds(bytes: Uint8Array, link: number): number[] {
  const parser = new PacketParser()
  const ends: number[] = []
  for (let start = 0; ; start = ends.at(-1)!) {
    const rest = bytes.subarray(start)
    parser.parse(rest, 0, rest.length, link, 0)
    const ip = parser.outerIp
    const length = ip + (rest[ip]! >> 4 === 6 ? 40 + uint16At(rest, ip + 4) : uint16At(rest, ip + 2))
    const startsPacket = (at: number): boolean => at >= MIN_PACKET && guessLink(rest.subarray(at)) === link
    const end = [length, Math.max(length, MIN_ETHERNET_BYTES)].find(startsPacket)
    // The length is 0 where the network card fills it in.
    const hasMore =
      ip >= 0 && length >= ip + MIN_PACKET && rest.length > Math.max(length, MIN_ETHERNET_BYTES) + MAX_TRAILER_BYTES
    if (end === undefined) return [...ends, hasMore || areFrames(rest.subarray(length)) ? start + length : bytes.length]
    ends.push(start + end)
  }
}

function hasValidChecksum(bytes: Uint8Array, ip: number): boolean {
  let sum = 0
  for (let i = 0; i < (bytes[ip]! & 15) * 4; i += 2) sum += uint16At(bytes, ip + i)
  return sum % 0xffff === 0
}
