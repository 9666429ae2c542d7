/** Lists 500 MB of large frames that come in Ethernet's segments, so that each must be put together first. */
// @ts-check
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeFrame, encodeRecords, FrameList } from '../build.mjs'
import { PcapngWriter } from '../internals.mjs'
import { meanUsage } from '../commands.mjs'
import { inSegments, PACKETS } from '../packets.mjs'

const SIZE = 500e6
/** Of 10 kB each, for batches of 20 kB to 1 MB. */
const RECORD_COUNTS = [2, 6, 25, 100]

/** @param {string} file */
async function writeLargeFrames(file) {
  const record = { key: null, value: Buffer.alloc(10_000, 'tea ') }
  const batches = await Promise.all(
    RECORD_COUNTS.map((count) => encodeRecords([{ records: Array(count).fill(record) }])),
  )
  const [writer, connection, output] = [new PcapngWriter(), new FrameList().connect(), openSync(file, 'w')]
  for (let written = writeSync(output, writer.head), correlationId = 0; written < SIZE; correlationId++) {
    const records = batches[correlationId % batches.length]
    const bodies = {
      request: { acks: 1, topicData: [{ name: 'orders', partitionData: [{ index: 0, records }] }] },
      response: { responses: [{ name: 'orders', partitionResponses: [{ index: 0 }] }] },
    }
    for (const side of /** @type {const} */ (['request', 'response'])) {
      const frame = encodeFrame({ side, apiKey: 0, version: 7, header: { correlationId }, body: bodies[side] })
      for (const segment of inSegments(frame, PACKETS.ethernet.payload))
        written += writeSync(
          output,
          writer.frame(connection, side === 'response', 1.79e15 + 1000 * correlationId, segment),
        )
    }
  }
  closeSync(output)
}

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const file = join(folder, 'segments.pcapng')
    await writeLargeFrames(file)
    const what = `wirescope frames, 500 MB of large frames in ${PACKETS.ethernet.name}`
    return [{ what, value: meanUsage(['frames', file]).seconds, unit: 's' }]
  } finally {
    rmSync(folder, { recursive: true })
  }
}
