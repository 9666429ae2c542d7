/** The partition that the default partitioners of common clients choose for a key. */
import { crc32 } from '../../bytes/crc32.ts'

/** As in Kafka's Utils.murmur2. */
function murmur2(key: Uint8Array): number {
  const mix = (value: number): number => Math.imul(value, 0x5bd1e995)
  // Bytes past the end count as zeros.
  const wordAt = (at: number): number => key[at]! | (key[at + 1]! << 8) | (key[at + 2]! << 16) | (key[at + 3]! << 24)
  let hash = 0x9747b28c ^ key.length
  let at = 0
  for (; at + 4 <= key.length; at += 4) {
    const word = mix(wordAt(at))
    hash = mix(hash) ^ mix(word ^ (word >>> 24))
  }
  if (at < key.length) hash = mix(hash ^ wordAt(at))
  hash = mix(hash ^ (hash >>> 13))
  return hash ^ (hash >>> 15)
}

const fnv1a = (key: Uint8Array): number =>
  key.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5 | 0)

export interface KeyPartition {
  readonly algorithm: 'murmur2' | 'CRC-32' | 'FNV-1a'
  readonly client: 'Java' | 'librdkafka' | 'sarama'
  /** The hash as the client makes it non-negative. */
  readonly hash: number
  /** Undefined if the client chooses at random. */
  readonly partition: number | undefined
}

export function partitionKey(key: Uint8Array, partitionCount: number): KeyPartition[] {
  const hashes = [
    { algorithm: 'murmur2', client: 'Java', hash: murmur2(key) & 0x7fffffff },
    { algorithm: 'CRC-32', client: 'librdkafka', hash: crc32(key) },
    { algorithm: 'FNV-1a', client: 'sarama', hash: Math.abs(fnv1a(key)) },
  ] as const
  // librdkafka's consistent_random treats an empty key like none.
  return hashes.map((one) => ({
    ...one,
    partition: key.length === 0 && one.client === 'librdkafka' ? undefined : one.hash % partitionCount,
  }))
}
