/** Changes to the bytes that the broker in memory responds with. */
import { encodeFrame } from '../frame/encode-frame.ts'
import type { MemoryBroker } from './memory-broker.ts'

export type Tamper = ConstructorParameters<typeof MemoryBroker>[2]

export const inApi =
  (name: string, change: (bytes: Buffer, version: number) => Buffer): Tamper =>
  (bytes, api, version) =>
    api === name ? change(bytes, version) : bytes
export function withSize(bytes: Buffer, excess = 0) {
  bytes.writeInt32BE(bytes.length - 4 + excess)
  return bytes
}
export const withoutTail = (bytes: Buffer, count: number) => withSize(bytes.subarray(0, -count))

export const withSurplus = (bytes: Buffer) => withSize(Buffer.concat([bytes, Buffer.alloc(1)]))
/** Refuses a version of ApiVersions in v4, and not in v0. */
export function refuseFlexibly(bytes: Buffer, version: number): Buffer {
  const body = { errorCode: 35, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 4 }] }
  const header = { correlationId: bytes.readInt32BE(4) }
  return version > 4 ? Buffer.from(encodeFrame({ side: 'response', apiKey: 18, version: 4, header, body })) : bytes
}