/** Reassembles fragmented IPv4 and IPv6 packets. */

export interface Fragment {
  /** Addresses and identification. */
  readonly key: string
  readonly offset: number
  readonly isLast: boolean
  readonly data: Uint8Array
  /** Where its packet is in the input. */
  readonly place: number
}

export interface Reassembled {
  readonly payload: Uint8Array
  /** Of the fragment that came first. */
  readonly place: number
  readonly count: number
}

interface Incomplete {
  readonly place: number
  /** By offset. */
  readonly fragments: Fragment[]
  length: number | undefined
}

const MAX_INCOMPLETE = 1000
/** 64 KiB in fragments of 8 bytes. */
const MAX_FRAGMENTS = 8192

export class Fragments {
  readonly #incomplete = new Map<string, Incomplete>()
  /** Fragments that have not become part of a whole packet. */
  unused = 0

  /** Undefined while fragments are missing. */
  add(fragment: Fragment): Reassembled | undefined {
    const { key, offset, data, place } = fragment
    this.unused++
    let packet = this.#incomplete.get(key)
    if (!packet || packet.fragments.length >= MAX_FRAGMENTS) {
      if (this.#incomplete.size >= MAX_INCOMPLETE) this.#incomplete.delete(this.#incomplete.keys().next().value!)
      this.#incomplete.set(key, (packet = { place, fragments: [], length: undefined }))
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
    return { payload, place: packet.place, count: fragments.length }
  }
}
