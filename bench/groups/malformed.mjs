/** Writes a capture as JSON Lines: once with sound responses, and once with a field missing in each. */
// @ts-check
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeFrame, FrameList } from '../build.mjs'
import { meanUsage } from '../commands.mjs'
import { sampleMetadata } from '../input.mjs'
import { PcapngWriter } from '../internals.mjs'

const EXCHANGES = 20_000
const METADATA = 3
const VERSION = 6
/** After the size and the header. */
const THROTTLE_TIME = { start: 8, end: 12 }

/** @param {Uint8Array} frame */
function omitThrottleTime(frame) {
  const broken = Buffer.concat([frame.subarray(0, THROTTLE_TIME.start), frame.subarray(THROTTLE_TIME.end)])
  broken.writeInt32BE(broken.length - 4)
  return broken
}

/** @param {string} file @param {(response: Uint8Array) => Uint8Array} change */
function measureListing(file, change) {
  const { topics, ...cluster } = sampleMetadata(VERSION)
  const body = { ...cluster, topics: [{ ...topics[0], partitions: topics[0].partitions.slice(0, 3) }] }
  const [writer, connection] = [new PcapngWriter(), new FrameList().connect()]
  const blocks = [writer.head]
  for (let correlationId = 0; correlationId < EXCHANGES; correlationId++) {
    const exchange = { apiKey: METADATA, version: VERSION, header: { correlationId } }
    const time = 1.79e15 + 1000 * correlationId
    blocks.push(
      writer.frame(connection, false, time, encodeFrame({ ...exchange, side: 'request', body: {} })),
      writer.frame(connection, true, time, change(encodeFrame({ ...exchange, side: 'response', body }))),
    )
  }
  writeFileSync(file, Buffer.concat(blocks))
  return meanUsage(['frames', file, '--format', 'jsonl']).seconds
}

export function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const file = join(folder, 'metadata.pcapng')
    const [sound, broken] = [measureListing(file, (response) => response), measureListing(file, omitThrottleTime)]
    const what = 'wirescope frames -f jsonl, 20,000 Metadata exchanges'
    return [
      { what, value: sound, unit: 's' },
      { what: `${what}, all malformed`, against: 'sound ones', value: broken / sound, unit: 'times as long', goal: 2 },
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}
