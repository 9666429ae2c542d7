/** Reads pcapng files: blocks with a length at both ends. Interfaces and byte order can change within a file. */
import { sumOf } from '../../bytes/lists.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { findRecord, readFileRecords, type RecordCheck } from '../file-records.ts'
import type { FileSource, PacketFormat } from '../source.ts'
import { captureForm } from './capture-form.ts'
import { parseLead } from './capture-marks.ts'
import { captureSource, damagedAt, truncatedAt } from './capture-source.ts'

const SECTION = 0x0a0d0d0a
const BYTE_ORDER = 0x1a2b3c4d
const INTERFACE = 1
const OLD_PACKET = 2
const SIMPLE_PACKET = 3
const NAMES = 4
export const STATISTICS = 5
const PACKET = 6
const SECRETS = 10
/** "TLSK": the secrets are the lines of a key log. */
const TLS_KEY_LOG = 0x544c534b
/** The option that holds a packet's comment. */
export const COMMENT_OPTION = 1
const RESOLUTION_OPTION = 9
const OFFSET_OPTION = 14
const IPV4_NAME = 1
const IPV6_NAME = 2
/** A longer block means that the file is damaged. When searching after damage, only shorter ones are waited for. */
const MAX_BLOCK_BYTES = 16 << 20
const MAX_SEARCHED_BLOCK_BYTES = 1 << 19
/** Type, length, and the length again at the end. */
const BLOCK_OVERHEAD = 12

interface Interface {
  readonly link: number
  readonly snapLength: number
  /** Seconds per timestamp unit. */
  readonly unit: number
  /** Seconds to add to each timestamp (if_tsoffset). */
  readonly offset: number
}

/** For packets whose interface was in a damaged part. */
const UNKNOWN_INTERFACE: Interface = { link: 1, snapLength: 0, unit: 1e-6, offset: 0 }

const FORMAT: PacketFormat = {
  name: 'pcapng',
  accepts: (head) => captureForm(head) === 'pcapng',
  async readPackets(input, list, options, capture) {
    let isLittleEndian = true
    let interfaces: Interface[] = []
    /** The list's start time in seconds. An earlier file may have set it. */
    let first = !capture.hasStart ? undefined : list.start / 1e6
    /** Whether the next block must be searched for, after damage. */
    let isLost = false
    let time = 0

    const uint16 = (bytes: Uint8Array, at: number): number =>
      isLittleEndian ? bytes[at]! | (bytes[at + 1]! << 8) : (bytes[at]! << 8) | bytes[at + 1]!
    const uint32 = (bytes: Uint8Array, at: number): number =>
      isLittleEndian
        ? (uint16(bytes, at) | (uint16(bytes, at + 2) << 16)) >>> 0
        : ((uint16(bytes, at) << 16) | uint16(bytes, at + 2)) >>> 0

    /** A section declares its byte order. If that is damaged, the previous order stays. */
    const readOrder = (bytes: Uint8Array, at: number): void => {
      if (uint32(bytes, at) !== SECTION) return
      const wasLittleEndian = isLittleEndian
      isLittleEndian = !wasLittleEndian
      if (uint32(bytes, at + 8) !== BYTE_ORDER) isLittleEndian = wasLittleEndian
    }
    const checkBlock = (bytes: Uint8Array, at: number, end: number): RecordCheck => {
      if (at + BLOCK_OVERHEAD > end) return 'start'
      readOrder(bytes, at)
      const length = uint32(bytes, at + 4)
      if (length < BLOCK_OVERHEAD || length % 4 !== 0 || length > MAX_BLOCK_BYTES) return 'nothing'
      if (at + length > end) return 'start'
      return uint32(bytes, at + length - 4) === length ? 'record' : 'nothing'
    }
    const findBlock = (bytes: Uint8Array, from: number, end: number, isLast: boolean): number => {
      const checkCandidate = (at: number): RecordCheck => {
        if (at + BLOCK_OVERHEAD > end) return 'start'
        const isKnown = [SECTION, INTERFACE, OLD_PACKET, SIMPLE_PACKET, PACKET, SECRETS].includes(uint32(bytes, at))
        const found = isKnown ? checkBlock(bytes, at, end) : 'nothing'
        return found === 'start' && uint32(bytes, at + 4) > MAX_SEARCHED_BLOCK_BYTES ? 'nothing' : found
      }
      const found = findRecord(checkCandidate, from, end, isLast)
      isLost = found === end || checkCandidate(found) !== 'record'
      return found
    }
    const isStillLost = (): boolean => isLost
    /** The entries of a list in a block, such as its options: the type of each, and the start and end of its value. */
    function* entriesIn(bytes: Uint8Array, from: number, end: number): Generator<readonly [number, number, number]> {
      for (let at = from; at + 4 <= end; at += 4 + ((uint16(bytes, at + 2) + 3) & ~3))
        yield [uint16(bytes, at), at + 4, Math.min(at + 4 + uint16(bytes, at + 2), end)]
    }
    /** The lower half of a number of 64 bits. */
    const lowHalf = (bytes: Uint8Array, at: number): number => uint32(bytes, isLittleEndian ? at : at + 4)
    const readInterface = (bytes: Uint8Array, at: number, end: number): Interface => {
      let unit = 1e-6
      let offset = 0
      for (const [type, value] of entriesIn(bytes, at + 16, end))
        if (type === RESOLUTION_OPTION) {
          const power = bytes[value]! & 0x7f
          unit = (bytes[value]! & 0x80) === 0 ? Number(`1e-${String(power)}`) : 2 ** -power
        } else if (type === OFFSET_OPTION) offset = lowHalf(bytes, value)
      return { link: uint16(bytes, at + 8), snapLength: uint32(bytes, at + 12), unit, offset }
    }
    const readNames = (bytes: Uint8Array, at: number, end: number): void => {
      for (const [type, value, last] of entriesIn(bytes, at + 8, end))
        if (type === IPV4_NAME || type === IPV6_NAME)
          capture.nameHost(bytes.subarray(value, last), type === IPV4_NAME ? 4 : 16)
    }
    const readSecrets = (bytes: Uint8Array, at: number, end: number): void => {
      options.onSecrets?.()
      if (uint32(bytes, at + 8) === TLS_KEY_LOG)
        capture.keys?.addLines(utf8Decode(bytes.subarray(at + 16, Math.min(at + 16 + uint32(bytes, at + 12), end))))
    }
    const listComments = (bytes: Uint8Array, from: number, end: number): string[] =>
      [...entriesIn(bytes, from, end)].flatMap(([type, value, last]) =>
        type === COMMENT_OPTION ? utf8Decode(bytes.subarray(value, last)) : [],
      )
    const readComments = (bytes: Uint8Array, from: number, end: number): void => {
      for (const comment of listComments(bytes, from, end)) capture.addComment?.(comment)
    }
    /** Microseconds since the start, which is `lead` before the first packet. */
    const timeOf = ({ unit, offset }: Interface, high: number, low: number, lead: number): number => {
      // In seconds, as other programs do it, so that rounded times are the same as theirs.
      const now = (high * 2 ** 32 + low) * unit + offset
      const isWhole = unit === 1e-6
      if (first === undefined) {
        first = now - lead / 1e6
        capture.hasStart = true
        list.start = (isWhole ? high * 2 ** 32 + low + offset * 1e6 : now * 1e6) - lead
      }
      // Whole microseconds need no rounding.
      return isWhole ? high * 2 ** 32 + low + offset * 1e6 - list.start : (now - first) * 1e6
    }

    await readFileRecords(
      input,
      (bytes, at, end, position, isLast) => {
        if (end - at < BLOCK_OVERHEAD && isLast && !isLost) options.onDamage?.(truncatedAt(position, 'block'))
        if (end - at < BLOCK_OVERHEAD) return at
        if (isLost) {
          const next = findBlock(bytes, at, end, isLast)
          if (next > at || isStillLost()) return next
        }
        const found = checkBlock(bytes, at, end)
        if (found === 'start' && !isLast) return at
        if (found !== 'record') {
          const next = findBlock(bytes, at + 1, end, isLast)
          // The last packet of a file can be truncated.
          if (found === 'nothing' || next < end) {
            options.onDamage?.(damagedAt(position))
            return next
          }
          options.onDamage?.(truncatedAt(position, 'block'))
        }
        const limit = Math.min(at + uint32(bytes, at + 4), end)
        const type = uint32(bytes, at)
        if (type === SECTION || type === INTERFACE)
          options.onHead?.({ place: position, bytes: bytes.slice(at, limit), isFirst: type === SECTION })
        if (type === SECTION) interfaces = []
        else if (type === INTERFACE) interfaces.push(readInterface(bytes, at, limit - 4))
        else if (type === SECRETS) readSecrets(bytes, at, limit - 4)
        else if (type === NAMES) readNames(bytes, at, limit - 4)
        else if (type === STATISTICS) readComments(bytes, at + 20, limit - 4)
        else if (type === PACKET || type === OLD_PACKET) {
          const one = interfaces[type === PACKET ? uint32(bytes, at + 8) : uint16(bytes, at + 8)] ?? UNKNOWN_INTERFACE
          const start = at + 28
          const length = uint32(bytes, at + 20)
          const afterBytes = start + 4 * Math.ceil(length / 4)
          const lead = first === undefined ? sumOf(listComments(bytes, afterBytes, limit - 4), parseLead) : 0
          time = timeOf(one, uint32(bytes, at + 12), uint32(bytes, at + 16), lead)
          if (afterBytes < limit - 4) readComments(bytes, afterBytes, limit - 4)
          if (length > 0)
            capture.addPacket(
              bytes,
              start,
              Math.min(start + length, limit),
              one.link,
              time,
              position,
              found !== 'record',
            )
          // A packet without bytes is there for its comment, as `PcapngWriter.remark` writes it.
          else if (type === PACKET && start + 8 <= limit && uint16(bytes, start) === COMMENT_OPTION) {
            const comment = bytes.subarray(start + 4, Math.min(start + 4 + uint16(bytes, start + 2), limit))
            options.onRemark?.(utf8Decode(comment))
          }
        } else if (type === SIMPLE_PACKET && interfaces[0]) {
          const { link, snapLength } = interfaces[0]
          const length = Math.min(uint32(bytes, at + 8), snapLength || Infinity)
          capture.addPacket(bytes, at + 12, Math.min(at + 12 + length, limit), link, time, position, found !== 'record')
        }
        return limit
      },
      options,
    )
  },
}

export const PCAPNG: FileSource = /* @__PURE__ */ captureSource(FORMAT)
