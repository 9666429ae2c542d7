/** Recognises files with captured packets by their first bytes. */

export interface PcapKind {
  readonly isLittleEndian: boolean
  /** Timestamp units per second. */
  readonly resolution: number
  readonly packetHeader: number
}

/** By magic number: microseconds, nanoseconds, and an old variant with a longer packet header. */
const KINDS: ReadonlyMap<number, Omit<PcapKind, 'isLittleEndian'>> = new Map([
  [0xa1b2c3d4, { resolution: 1e6, packetHeader: 16 }],
  [0xa1b23c4d, { resolution: 1e9, packetHeader: 16 }],
  [0xa1b2cd34, { resolution: 1e6, packetHeader: 24 }],
])

/** The magic number of pcapng, which reads the same in both byte orders. */
const PCAPNG = 0x0a0d0d0a

export function pcapKind(head: Uint8Array): PcapKind | undefined {
  if (head.length < 4) return undefined
  const view = new DataView(head.buffer, head.byteOffset, head.length)
  for (const isLittleEndian of [true, false]) {
    const kind = KINDS.get(view.getUint32(0, isLittleEndian))
    if (kind) return { ...kind, isLittleEndian }
  }
  return undefined
}

/** `pcap` or `pcapng`; undefined for other bytes. */
export const captureForm = (head: Uint8Array): 'pcap' | 'pcapng' | undefined =>
  pcapKind(head)
    ? 'pcap'
    : head.length >= 12 && new DataView(head.buffer, head.byteOffset).getUint32(0) === PCAPNG
      ? 'pcapng'
      : undefined
