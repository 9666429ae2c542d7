/** Checksums, and decompression of 8 MB of JSON lines. */
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { decompress as fzstd } from 'fzstd'
import { crc32c } from '../build.mjs'
import { decompress } from '../internals.mjs'
import { compare, measure } from '../measure.mjs'

const require = createRequire(import.meta.url)
const snappyjs = require('snappyjs')
const lz4js = require('lz4js')

const SIZE = 8_000_000
const MIB = 1 << 20

function jsonLines() {
  const lines = []
  for (let size = 0, i = 0; size < SIZE; size += lines.at(-1).length, i++)
    lines.push(
      `{"order":${i},"customer":"customer ${(i * 7919) % 9973}","status":"shipped","total":${(i * 31) % 5000}}\n`,
    )
  return new TextEncoder().encode(lines.join(''))
}

const latin1Of = (bytes) => Buffer.from(bytes).toString('latin1')

export async function rows() {
  const content = jsonLines()
  const peers = [
    { codec: 'snappy', name: 'snappyjs', bytes: snappyjs.compress(content), read: snappyjs.uncompress, maxSlowdown: 1 },
    { codec: 'lz4', name: 'lz4js', bytes: lz4js.compress(content), read: lz4js.decompress, maxSlowdown: 1 },
  ]
  // The zstd program adds a checksum, and no encoder in JavaScript compresses as well.
  const zstd = spawnSync('zstd', ['-c'], { input: content, maxBuffer: SIZE * 2 })
  if (zstd.status === 0)
    peers.push({ codec: 'zstd', name: 'fzstd, which does not verify', bytes: zstd.stdout, read: fzstd, maxRatio: 1 })
  else console.error('The command zstd is not installed, so zstd is not compared.')

  const found = []
  for (const { codec, name, bytes, read, ...goals } of peers) {
    const input = new Uint8Array(bytes)
    const own = { run: async () => (await decompress(codec, input)).bytes, digest: latin1Of }
    found.push(
      ...(await compare(`decompress 8 MB, ${codec}`, own, [
        { name, run: () => read(input), digest: latin1Of, ...goals },
      ])),
    )
  }
  const part = content.subarray(0, MIB)
  const { cpu, wall } = (await measure([{ name: 'crc', run: () => crc32c(part, 0, MIB) }])).get('crc')
  const speed = (ms) => MIB / 1e6 / (ms / 1000)
  return [
    ...found,
    { what: 'CRC-32C', value: speed(cpu), clock: speed(wall), cost: cpu, unit: 'MB/s', goal: 1500, isLeast: true },
  ]
}
