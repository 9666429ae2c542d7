/** Parses link, tunnel, IP and TCP headers, down to the innermost TCP segment of a packet. */
import { concat } from '../bytes/byte-arrays.ts'
import { int32At, uint16At } from '../bytes/numbers.ts'
import { hashIpv6, newSegment } from './segment.ts'
import type { SkippedReason } from './skipped.ts'

interface Fragment {
  /** The addresses and the identification field, which the fragments of one packet share. */
  readonly key: string
  readonly offset: number
  readonly isLast: boolean
  readonly data: Uint8Array
  /** Where its packet is in the input. */
  readonly inputOffset: number
}

interface Reassembled {
  readonly payload: Uint8Array
  /** Where the fragment that arrived first is in the input. */
  readonly inputOffset: number
  readonly count: number
}

interface Incomplete {
  readonly inputOffset: number
  /** Sorted by offset. */
  readonly fragments: Fragment[]
  length: number | undefined
}

const MAX_INCOMPLETE = 1000
/** 64 KiB in fragments of 8 bytes. */
const MAX_FRAGMENTS = 8192

/** Reassembles fragmented IPv4 and IPv6 packets. */
class Fragments {
  readonly #incomplete = new Map<string, Incomplete>()
  /** Fragments that have not become part of a whole packet. */
  unused = 0

  /** Undefined while fragments are missing. */
  add(fragment: Fragment): Reassembled | undefined {
    const { key, offset, data, inputOffset } = fragment
    this.unused++
    let packet = this.#incomplete.get(key)
    if (!packet || packet.fragments.length >= MAX_FRAGMENTS) {
      if (this.#incomplete.size >= MAX_INCOMPLETE) this.#incomplete.delete(this.#incomplete.keys().next().value!)
      this.#incomplete.set(key, (packet = { inputOffset, fragments: [], length: undefined }))
    }
    const { fragments } = packet
    fragments.splice(fragments.findLastIndex((other) => other.offset <= offset) + 1, 0, fragment)
    if (fragment.isLast) packet.length = offset + data.length
    const { length } = packet
    if (length === undefined) return undefined
    let covered = 0
    for (const one of fragments) if (one.offset <= covered) covered = Math.max(covered, one.offset + one.data.length)
    if (covered < length) return undefined
    this.#incomplete.delete(key)
    this.unused -= fragments.length
    const payload = new Uint8Array(length)
    for (const one of fragments)
      if (one.offset < length) payload.set(one.data.subarray(0, length - one.offset), one.offset)
    return { payload, inputOffset: packet.inputOffset, count: fragments.length }
  }
}

/** Link types, as in tcpdump.org/linktypes.html. */
export const LINK = { null: 0, ethernet: 1, raw: 101, loop: 108, sll: 113, nflog: 239, pktap: 258, sll2: 276 } as const
const RAW_LINKS = [LINK.raw, 12, 14, 228, 229]
/** The number under which macOS writes PKTAP. */
const APPLE_PKTAP = 149

// EtherTypes, which GRE and Geneve use too.
const IPV4 = 0x0800
const IPV6 = 0x86dd
const ETHERNET = 0x6558
const ERSPAN_II = 0x88be
const ERSPAN_III = 0x22eb
const VLANS = [0x8100, 0x88a8, 0x9100]
const MPLS = 0x8847
const MPLS_MULTICAST = 0x8848

const PROTOCOL = {
  icmp: 1,
  ipv4: 4,
  tcp: 6,
  udp: 17,
  ipv6: 41,
  fragment: 44,
  gre: 47,
  esp: 50,
  ah: 51,
  icmpv6: 58,
  mpls: 137,
} as const
/** Hop-by-hop options, routing, destination options. */
const IPV6_EXTENSIONS = [0, 43, 60]

const PORT = { gre: 4754, vxlan: 4789, vxlanGpe: 4790, geneve: 6081, mpls: 6635, linuxVxlan: 8472 } as const
/** By the "next protocol" of VXLAN-GPE. */
const GPE_TYPES = [ETHERNET, IPV4, IPV6, ETHERNET, 0, MPLS]
const NFLOG_PAYLOAD = 9

/** Bounds the recursion for packets that consist of headers. */
const MAX_HEADERS = 64

/** `pending`: a fragment that waits for the others. */
export type ParseResult = 'tcp' | 'pending' | SkippedReason

/** The public fields describe the last packet. They are reused, because there are millions. */
export class PacketParser {
  readonly segment = newSegment()
  readonly fragments = new Fragments()
  /** What `segment` points into: the packet, or what its fragments were joined to. */
  bytes: Uint8Array = new Uint8Array(0)
  /** Where the packet, or the first of its fragments, is in the input. */
  inputOffset = 0
  /** How many captured packets the result stands for. */
  count = 1
  /** The offset of the outermost IP header; -1 without one. */
  outerIp = -1
  /** Where the captured bytes end, and where the innermost IP header says that the packet does. */
  #end = 0
  #declaredEnd = 0
  #headers = 0

  parse(bytes: Uint8Array, start: number, end: number, link: number, inputOffset: number): ParseResult {
    this.bytes = bytes
    this.inputOffset = inputOffset
    this.count = 1
    this.outerIp = -1
    this.#end = end
    this.#headers = 0
    return this.#link(link, start)
  }

  /** Whether there is room for one more header of this length. */
  #fits(at: number, length: number): boolean {
    return at + length <= this.#end && ++this.#headers <= MAX_HEADERS
  }

  #link(link: number, at: number): ParseResult {
    if (link === LINK.ethernet) return this.#ethernet(at)
    if (link === LINK.sll) return this.#typed(at, 14, 16)
    if (link === LINK.sll2) return this.#typed(at, 0, 20)
    if (link === LINK.null || link === LINK.loop) return this.#ip(at + 4)
    if (link === LINK.nflog) return this.#nflog(at + 4)
    if (link === LINK.pktap || link === APPLE_PKTAP) return this.#pktap(at)
    return RAW_LINKS.includes(link) ? this.#ip(at) : 'unknown-link'
  }

  #ethernet(at: number): ParseResult {
    return this.#typed(at, 12, 14)
  }

  /** A header that has the EtherType of its payload at `typeOffset`. */
  #typed(at: number, typeOffset: number, length: number): ParseResult {
    return this.#fits(at, length) ? this.#etherType(uint16At(this.bytes, at + typeOffset), at + length) : 'bad-header'
  }

  #etherType(type: number, at: number): ParseResult {
    if (type === IPV4 || type === IPV6) return this.#ip(at)
    if (type === ETHERNET) return this.#ethernet(at)
    if (type === MPLS || type === MPLS_MULTICAST) return this.#mpls(at)
    return VLANS.includes(type) ? this.#typed(at, 2, 4) : 'not-ip'
  }

  /** Attributes with length and type in the byte order of the capturing host. Types are below 256. */
  #nflog(start: number): ParseResult {
    const read = this.bytes[start + 2] === 0 ? uint16At : littleUint16At
    for (let at = start; this.#fits(at, 4); at += (read(this.bytes, at) + 3) & ~3)
      if (read(this.bytes, at + 2) === NFLOG_PAYLOAD) return this.#ip(at + 4)
    return 'bad-header'
  }

  /** It starts with three uint32 in the host's byte order: its length, a record type, and the link type of the packet. */
  #pktap(at: number): ParseResult {
    if (!this.#fits(at, 12)) return 'bad-header'
    const read = uint16At(this.bytes, at) === 0 ? int32At : littleUint16At
    return this.#link(read(this.bytes, at + 8), at + read(this.bytes, at))
  }

  /** Labels do not name their payload: IP shows by its version, and Ethernet may follow a control word (RFC 4448). */
  #mpls(at: number): ParseResult {
    const { bytes } = this
    if (!this.#fits(at, 5)) return 'bad-header'
    const next = at + 4
    if ((bytes[at + 2]! & 1) === 0) return this.#mpls(next)
    const nibble = bytes[next]! >> 4
    if (nibble === 4 || nibble === 6) return this.#ip(next)
    return this.#ethernet(nibble === 0 && !this.#isEthernet(next) ? next + 4 : next)
  }

  #isEthernet(at: number): boolean {
    const type = at + 14 <= this.#end ? uint16At(this.bytes, at + 12) : 0
    return type === IPV4 || type === IPV6 || VLANS.includes(type)
  }

  #ip(at: number): ParseResult {
    if (!this.#fits(at, 20)) return 'bad-header'
    const version = this.bytes[at]! >> 4
    if (version !== 4 && version !== 6) return 'not-ip'
    if (this.outerIp < 0) this.outerIp = at
    this.segment.ip = at
    return version === 4 ? this.#ipv4(at) : this.#ipv6(at)
  }

  #ipv4(at: number): ParseResult {
    const { bytes, segment } = this
    const headerLength = (bytes[at]! & 15) * 4
    if (headerLength < 20 || at + headerLength > this.#end) return 'bad-header'
    segment.fromHigh = segment.toHigh = 0
    segment.from = int32At(bytes, at + 12)
    segment.to = int32At(bytes, at + 16)
    const payload = at + headerLength
    this.#limit(payload, uint16At(bytes, at + 2) - headerLength)
    const protocol = bytes[at + 9]!
    const fragment = uint16At(bytes, at + 6) & 0x3fff
    if (fragment === 0) return this.#protocol(protocol, payload)
    return this.#fragment(protocol, payload, uint16At(bytes, at + 4), (fragment & 0x1fff) * 8, fragment < 0x2000)
  }

  #ipv6(at: number): ParseResult {
    const { bytes, segment } = this
    if (at + 40 > this.#end) return 'bad-header'
    segment.fromHigh = hashIpv6(bytes, at + 8, 0x9e3779b1)
    segment.from = hashIpv6(bytes, at + 8, 0x85ebca6b)
    segment.toHigh = hashIpv6(bytes, at + 24, 0x9e3779b1)
    segment.to = hashIpv6(bytes, at + 24, 0x85ebca6b)
    this.#limit(at + 40, uint16At(bytes, at + 4))
    return this.#protocol(bytes[at + 6]!, at + 40)
  }

  /** Leaves out padding and trailers. With segmentation offload, the length is 0 when the packet is captured. */
  #limit(payload: number, length: number): void {
    this.#declaredEnd = length > 0 ? payload + length : this.#end
    this.#end = Math.min(this.#end, this.#declaredEnd)
  }

  #fragment(protocol: number, at: number, id: number, offset: number, isLast: boolean): ParseResult {
    const { bytes, segment, inputOffset } = this
    const key = [protocol, id, segment.fromHigh, segment.from, segment.toHigh, segment.to].join()
    const whole = this.fragments.add({ key, offset, isLast, inputOffset, data: bytes.slice(at, this.#end) })
    if (!whole) return 'pending'
    const header = bytes.subarray(segment.ip, at)
    this.bytes = concat([header, whole.payload])
    this.inputOffset = whole.inputOffset
    this.count += whole.count - 1
    this.#end = this.#declaredEnd = this.bytes.length
    segment.ip = 0
    return this.#protocol(protocol, header.length)
  }

  #protocol(protocol: number, at: number): ParseResult {
    const { bytes } = this
    if (protocol === PROTOCOL.tcp) return this.#tcp(at)
    if (protocol === PROTOCOL.udp) return this.#udp(at)
    if (protocol === PROTOCOL.ipv4 || protocol === PROTOCOL.ipv6) return this.#ip(at)
    if (protocol === PROTOCOL.gre) return this.#gre(at)
    if (protocol === PROTOCOL.mpls) return this.#mpls(at)
    if (protocol === PROTOCOL.icmp || protocol === PROTOCOL.icmpv6) return 'icmp'
    if (protocol === PROTOCOL.esp) return 'ipsec'
    if (protocol !== PROTOCOL.fragment && protocol !== PROTOCOL.ah && !IPV6_EXTENSIONS.includes(protocol))
      return 'not-tcp'
    if (!this.#fits(at, 8)) return 'bad-header'
    const next = bytes[at]!
    if (protocol !== PROTOCOL.fragment)
      return this.#protocol(next, at + 8 + bytes[at + 1]! * (protocol === PROTOCOL.ah ? 4 : 8))
    const field = uint16At(bytes, at + 2)
    return this.#fragment(next, at + 8, int32At(bytes, at + 4), field & ~7, (field & 1) === 0)
  }

  /** VXLAN (RFC 7348), Geneve (RFC 8926), and GRE and MPLS in UDP. */
  #udp(udp: number): ParseResult {
    const { bytes } = this
    if (!this.#fits(udp, 16)) return 'udp'
    const port = uint16At(bytes, udp + 2)
    const at = udp + 8
    const first = bytes[at]!
    if (port === PORT.geneve) return first >> 6 === 0 ? this.#typed(at, 2, 8 + first * 4) : 'udp'
    if (port === PORT.gre) return this.#gre(at)
    if (port === PORT.mpls) return this.#mpls(at)
    if (port === PORT.vxlanGpe) return this.#etherType(GPE_TYPES[bytes[at + 3]!] ?? 0, at + 8)
    // Overlay networks also use other ports. There the header must be exact.
    const isVxlanPort = port === PORT.vxlan || port === PORT.linuxVxlan
    const isVxlan = (isVxlanPort || int32At(bytes, at) === 0x08000000) && this.#isEthernet(at + 8)
    return isVxlan ? this.#ethernet(at + 8) : 'udp'
  }

  /** RFC 2890, and ERSPAN inside it. */
  #gre(gre: number): ParseResult {
    const { bytes } = this
    if (!this.#fits(gre, 4)) return 'bad-header'
    const flags = bytes[gre]!
    const hasChecksum = (flags & 0x80) !== 0
    const hasKey = (flags & 0x20) !== 0
    const hasSequence = (flags & 0x10) !== 0
    const at = gre + 4 * (1 + Number(hasChecksum) + Number(hasKey) + Number(hasSequence))
    const type = uint16At(bytes, gre + 2)
    // Type I has the EtherType of type II, but no sequence number and no header.
    if (type === ERSPAN_II) return this.#ethernet(hasSequence ? at + 8 : at)
    if (type !== ERSPAN_III) return this.#etherType(type, at)
    if (!this.#fits(at, 12)) return 'bad-header'
    const hasSubheader = (bytes[at + 11]! & 1) !== 0
    const isIp = ((bytes[at + 10]! >> 2) & 31) === 2
    return this.#etherType(isIp ? IPV4 : ETHERNET, at + (hasSubheader ? 20 : 12))
  }

  #tcp(at: number): ParseResult {
    const { bytes, segment } = this
    const end = this.#end
    if (at + 20 > end) return 'bad-header'
    const payload = at + (bytes[at + 12]! >> 4) * 4
    if (payload < at + 20 || payload > this.#declaredEnd) return 'bad-header'
    segment.fromPort = uint16At(bytes, at)
    segment.toPort = uint16At(bytes, at + 2)
    segment.sequence = int32At(bytes, at + 4)
    segment.acknowledged = int32At(bytes, at + 8)
    segment.flags = bytes[at + 13]!
    segment.start = Math.min(payload, end)
    segment.end = end
    segment.missing = this.#declaredEnd - Math.max(end, payload)
    return 'tcp'
  }
}

const littleUint16At = (bytes: Uint8Array, at: number): number => bytes[at]! | (bytes[at + 1]! << 8)
