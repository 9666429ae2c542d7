/** Reads pcap files: a file header, then packets, each after a header with its time and length. */
import { findRecord, readFileRecords, type RecordCheck } from '../file-records.ts'
import type { FileSource, PacketFormat } from '../source.ts'
import { pcapKind, type PcapKind } from './capture-form.ts'
import { captureSource, damagedAt, truncatedAt } from './capture-source.ts'

const FILE_HEADER = 24
/** A longer packet means that the file is damaged: the largest that any program writes is 256 KiB. */
const MAX_PACKET_BYTES = 1 << 18
/** After damage, a candidate packet must hold at least an IP header, and have a time near that of the others. */
const MIN_PACKET_BYTES = 20
const MAX_TIME_JUMP_S = 86_400

/** Whether a file begins here: its first four bytes, and version 2. Almost all packets have another first byte. */
const isFile = (bytes: Uint8Array, at: number, end: number): boolean =>
  (bytes[at] === 0xa1 || bytes[at + 3] === 0xa1) &&
  at + FILE_HEADER <= end &&
  bytes[at + 4]! + bytes[at + 5]! === 2 &&
  pcapKind(bytes.subarray(at, at + 4)) !== undefined

const FORMAT: PacketFormat = {
  name: 'pcap',
  accepts: (head) => pcapKind(head) !== undefined,
  async readPackets(input, list, options, capture) {
    let kind!: PcapKind
    let hasFileHeader = false
    let link = 0
    let time = 0
    /** The list's start time. An earlier file may have set it. */
    let first = !capture.hasStart ? undefined : { seconds: Math.floor(list.start / 1e6), micros: list.start % 1e6 }
    let last: number | undefined
    /** The captured length of the last truncated packet. */
    let snapLength = 0
    /** By how much the last packet's captured length was above its original length. */
    let excess = 0
    /** Whether the next packet must be searched for, after damage. */
    let isLost = false

    const uint32 = (bytes: Uint8Array, at: number): number =>
      (kind.isLittleEndian
        ? bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
        : (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0
    const isPacket = (bytes: Uint8Array, at: number): boolean => {
      const captured = uint32(bytes, at + 8)
      const original = uint32(bytes, at + 12)
      if (captured > MAX_PACKET_BYTES || uint32(bytes, at + 4) >= kind.resolution) return false
      // Some programs leave the link header out of the original length, or write 0.
      return captured <= original ? original > 0 : captured >= MIN_PACKET_BYTES && isNear(uint32(bytes, at))
    }
    const isNear = (seconds: number): boolean =>
      last === undefined ||
      Math.abs(seconds - last) < MAX_TIME_JUMP_S ||
      Math.abs(seconds - first!.seconds) < MAX_TIME_JUMP_S
    /** Whether a packet with a similar time, or another file, follows this packet. True if the bytes end first. */
    const isFollowed = (bytes: Uint8Array, at: number, end: number): boolean => {
      const next = at + kind.packetHeader + uint32(bytes, at + 8)
      if (next + kind.packetHeader > end || isFile(bytes, next, end)) return true
      return isPacket(bytes, next) && Math.abs(uint32(bytes, next) - uint32(bytes, at)) < MAX_TIME_JUMP_S
    }
    const hasUsualLength = (bytes: Uint8Array, at: number): boolean => {
      const captured = uint32(bytes, at + 8)
      const original = uint32(bytes, at + 12)
      return captured === original || captured === original + excess || captured === snapLength
    }
    /** Finds the next offset at which two packets follow each other. */
    const findPacket = (bytes: Uint8Array, from: number, end: number, isLast: boolean): number => {
      const check = (at: number): RecordCheck => {
        const length = uint32(bytes, at + 8)
        const next = at + kind.packetHeader + length
        if (isFile(bytes, at, end)) return 'record'
        if (at + kind.packetHeader > end) return 'start'
        if (
          !hasUsualLength(bytes, at) ||
          length < MIN_PACKET_BYTES ||
          !isPacket(bytes, at) ||
          !isNear(uint32(bytes, at))
        )
          return 'nothing'
        if (next + kind.packetHeader > end) return isLast && next === end ? 'record' : 'start'
        return isFollowed(bytes, at, end) ? 'record' : 'nothing'
      }
      const found = findRecord(check, from, end, isLast)
      isLost = found === end || check(found) !== 'record'
      return found
    }
    /** A damaged length can end exactly at a later packet. Where the original length is always 0, nothing shows that. */
    const hidesPackets = (bytes: Uint8Array, at: number, stop: number): boolean => {
      if (hasUsualLength(bytes, at) || (uint32(bytes, at + 12) === 0 && excess > 0)) return false
      const next = findPacket(bytes, at + 1, stop, true)
      isLost = false
      return next < stop
    }
    const isStillLost = (): boolean => isLost

    await readFileRecords(
      input,
      (bytes, at, end, offset, isLast) => {
        if (!hasFileHeader || isFile(bytes, at, end)) {
          if (end - at < FILE_HEADER && isLast) options.onDamage?.(truncatedAt(offset, 'file header'))
          if (end - at < FILE_HEADER) return at
          kind = pcapKind(bytes.subarray(at, end))!
          hasFileHeader = true
          isLost = false
          last = undefined
          // The upper bits say something about checksums.
          link = uint32(bytes, at + 20) & 0xffff
          options.onHead?.({ place: offset, bytes: bytes.slice(at, at + FILE_HEADER), isFirst: true })
          return at + FILE_HEADER
        }
        if (isLost) {
          const next = findPacket(bytes, at, end, isLast)
          if (next > at || isStillLost()) return next
        }
        const start = at + kind.packetHeader
        if (start > end && isLast) {
          options.onDamage?.(truncatedAt(offset, 'packet'))
          capture.addPacket(bytes, end, end, link, time, offset)
        }
        if (start > end) return isLast ? end : at
        const stop = start + uint32(bytes, at + 8)
        const isValid = isPacket(bytes, at)
        if (isValid && stop > end && !isLast) return at
        if (!isValid || stop > end || !isFollowed(bytes, at, end) || hidesPackets(bytes, at, stop)) {
          // This packet or the next one is damaged: if packets begin inside this one, its length is wrong.
          // The times of the others are compared with the first, so that one has to be right.
          const next = findPacket(bytes, at + 1, end, isLast)
          if (!isValid || next < Math.min(stop, end) || (!first && next > stop)) {
            options.onDamage?.(damagedAt(offset))
            return next
          }
          isLost = false
        }
        if (stop > end) options.onDamage?.(truncatedAt(offset, 'packet'))
        const seconds = uint32(bytes, at)
        const micros = (uint32(bytes, at + 4) * 1e6) / kind.resolution
        if (!first) {
          first = { seconds, micros }
          capture.hasStart = true
          list.start = seconds * 1e6 + micros
        }
        last = seconds
        const difference = stop - start - uint32(bytes, at + 12)
        excess = Math.max(0, difference)
        if (difference < 0) snapLength = stop - start
        time = (seconds - first.seconds) * 1e6 + (micros - first.micros)
        capture.addPacket(bytes, start, Math.min(stop, end), link, time, offset, stop > end)
        return Math.min(stop, end)
      },
      options,
    )
  },
}

export const PCAP: FileSource = /* @__PURE__ */ captureSource(FORMAT)
