/** Interns strings that many frames repeat, so that each is decoded once. */
import { int32At } from '../bytes/numbers.ts'
import { utf8Decode } from '../bytes/utf8.ts'

interface Name {
  readonly id: number
  readonly bytes: Uint8Array
  /** Another name with the same hash. */
  readonly before: Name | undefined
}

export class Names {
  readonly #byHash = new Map<number, Name>()
  readonly #texts: string[] = []
  readonly #decode: (bytes: Uint8Array) => string

  constructor(decode: (bytes: Uint8Array) => string = utf8Decode) {
    this.#decode = decode
  }

  /** A small number for a text; the same for equal bytes. */
  idOf(bytes: Uint8Array, start: number, end: number): number {
    const hash = hashOf(bytes, start, end)
    const newest = this.#byHash.get(hash)
    for (let name = newest; name; name = name.before) if (isSame(name.bytes, bytes, start, end)) return name.id
    const own = bytes.slice(start, end)
    const id = this.#texts.push(this.#decode(own)) - 1
    this.#byHash.set(hash, { id, bytes: own, before: newest })
    return id
  }

  textOf(id: number): string {
    return this.#texts[id]!
  }
}

/** A hash of a part of the bytes. */
export function hashOf(bytes: Uint8Array, start: number, end: number): number {
  let hash = end - start
  let at = start
  for (; at + 4 <= end; at += 4) {
    hash = Math.imul(hash ^ int32At(bytes, at), 0x9e3779b1)
    hash ^= hash >>> 15
  }
  for (; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193)
  return hash ^ (hash >>> 15)
}

function isSame(name: Uint8Array, bytes: Uint8Array, start: number, end: number): boolean {
  if (name.length !== end - start) return false
  for (let i = 0; i < name.length; i++) if (name[i] !== bytes[start + i]) return false
  return true
}
