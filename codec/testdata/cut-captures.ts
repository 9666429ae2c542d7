/** The packet captures among the fixtures and samples, and the parts of them that begin later. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { listFolder } from '../../cli/process/folders.mjs'

const FILE_HEADER_BYTES = 24
const PACKET_HEADER_BYTES = 16
/** Little-endian pcap, with times in microseconds and in nanoseconds. */
const MAGICS = [0xa1b2c3d4, 0xa1b23c4d]

export const ALL_CAPTURES = ['codec/testdata', 'public/captures']
  .flatMap((folder) => listFolder(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((path) => /\.pcap(?:ng)?(?:\.gz)?$/.test(path))

export const readPackets = (path: string): Buffer =>
  path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)

/** Without this share of its first packets. A file of another format stays whole. */
export function cutStart(file: Buffer, share: number): Buffer {
  if (!MAGICS.includes(file.readUInt32LE(0))) return file
  const starts: number[] = []
  for (
    let at = FILE_HEADER_BYTES;
    at + PACKET_HEADER_BYTES <= file.length;
    at += PACKET_HEADER_BYTES + file.readUInt32LE(at + 8)
  )
    starts.push(at)
  return Buffer.concat([file.subarray(0, FILE_HEADER_BYTES), file.subarray(starts[Math.floor(share * starts.length)])])
}