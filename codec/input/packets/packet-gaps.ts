/** A dumped packet with rows left out. Its parts become truncated packets, so that TCP reassembly finds the gaps. */
import { concat } from '../../bytes/byte-arrays.ts'
import { PacketParser } from '../../net/packet.ts'
import { FIN } from '../../net/segment.ts'
import type { InputChunk } from '../model/parsed-input.ts'

const IPV6_HEADER = 40
const TCP = 6

/**
 * One packet for the bytes before each gap, and one for those after the last. Each has a copy of the headers, and a hole
 * at its end if the text omits what follows.
 */
export function splitPacketAtGaps(packet: InputChunk, link: number): InputChunk[] {
  const { bytes, spans = [] } = packet
  const gaps = packet.holes.filter(({ at }) => at > 0 && at < bytes.length)
  if (!gaps[0]) return [packet]
  const head = { ...packet, bytes: bytes.subarray(0, gaps[0].at), holes: [gaps[0]] }
  const parser = new PacketParser()
  const isTcp = parser.parse(head.bytes, 0, head.bytes.length, link, 0) === 'tcp'
  const { ip, start: payload, sequence } = parser.segment
  const isIpv4 = bytes[ip]! >> 4 === 4
  const isTunnelled = ip !== parser.outerIp
  const hasExtensionHeader = !isIpv4 && bytes[ip + 6] !== TCP
  const hasWholeHeaders = isTcp && payload <= gaps[0].at
  if (!hasWholeHeaders || isTunnelled || hasExtensionHeader) return [head]
  if (gaps.some(({ length }) => length === undefined)) return [head]
  const tcp = ip + (isIpv4 ? 4 * (bytes[ip]! & 15) : IPV6_HEADER)
  const lengthAt = ip + (isIpv4 ? 2 : 4)
  let sent = 0
  return [...gaps, undefined].map((gap, i) => {
    const [from, to] = [gaps[i - 1]?.at ?? payload, gap?.at ?? bytes.length]
    const part = concat([bytes.subarray(0, payload), bytes.subarray(from, to)])
    const view = new DataView(part.buffer, part.byteOffset)
    const length = to - from + (gap?.length ?? 0)
    const headers = payload - ip - (isIpv4 ? 0 : IPV6_HEADER)
    // The length is 0 where the network card fills it in.
    view.setUint16(lengthAt, gap ? Math.min(headers + length, 0xffff) : Math.max(0, view.getUint16(lengthAt) - sent))
    view.setInt32(tcp + 4, sequence + sent)
    if (gap) part[tcp + 13]! &= ~FIN
    sent += length
    const holes = packet.holes.filter(({ at }) => at === to).map((hole) => ({ ...hole, at: part.length }))
    return { ...head, bytes: part, holes, spans: [...spans.slice(0, 2 * payload), ...spans.slice(2 * from, 2 * to)] }
  })
}
