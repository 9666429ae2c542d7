/**
 * Writes "the production mix": a capture of Produce and Fetch with JSON values, in batches of 16 kB to 1 MB before
 * compression, in all four codecs. Each batch is new, and is produced once and fetched once.
 * The versions are those that tshark 4.0 dissects. Needs the `zstd` program, because our
 * encoder writes simpler streams than clients do.
 */
import { execFileSync } from 'node:child_process'
import { closeSync, openSync, writeSync } from 'node:fs'
import { crc32c, encodeFrame, encodeRecords, FrameList } from './build.mjs'
import { PcapngWriter } from './internals.mjs'
import { inSegments } from './packets.mjs'

/** A text that few values contain. */
export const RARE_TEXT = 'chargeback-review'

const CODEC_IDS = { gzip: 1, snappy: 2, lz4: 3, zstd: 4 }
const BATCH_SIZES = [16e3, 16e3, 16e3, 64e3, 64e3, 250e3, 1e6]
const BATCH_HEADER = 61
const CRC_OFFSET = 17
/** Every nth batch has a value with `RARE_TEXT`. */
const RARE_EVERY = 43
const CITIES = ['Lisbon', 'Osaka', 'Nairobi', 'Toronto', 'Tallinn', 'Lima', 'Auckland', 'Pune']
const STATUSES = ['created', 'paid', 'packed', 'shipped', 'delivered']

/** Integers below a limit, always the same ones (xorshift32). @returns {(limit: number) => number} */
function seededRandom() {
  let state = 0x2545f491
  return (limit) => {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    return (state >>> 0) % limit
  }
}

/** @param {(limit: number) => number} random @param {string} status */
function makeOrder(random, status) {
  const id = `order-${random(1e9)}`
  const order = {
    id,
    status,
    createdAt: new Date(1.79e12 + random(1e9)).toISOString(),
    customer: { id: random(1e6), city: CITIES[random(CITIES.length)], isMember: random(2) === 0 },
    items: Array.from({ length: 1 + random(4) }, () => ({
      sku: `SKU-${random(5000)}`,
      quantity: 1 + random(5),
      price: random(20_000) / 100,
    })),
    traceId: random(2 ** 32).toString(16) + random(2 ** 32).toString(16),
  }
  return { key: Buffer.from(id), value: Buffer.from(JSON.stringify(order)) }
}

/** @param {object[]} records @param {keyof typeof CODEC_IDS} codec */
async function encodeBatch(records, codec) {
  if (codec !== 'zstd') return encodeRecords([{ attributes: CODEC_IDS[codec], records }])
  const plain = await encodeRecords([{ records }])
  const stream = execFileSync('zstd', ['-3', '--no-check', '-c'], { input: plain.subarray(BATCH_HEADER) })
  const batch = Buffer.concat([plain.subarray(0, BATCH_HEADER), stream])
  batch.writeInt32BE(batch.length - 12, 8)
  batch.writeInt16BE(CODEC_IDS.zstd, CRC_OFFSET + 4)
  batch.writeUInt32BE(crc32c(batch.subarray(CRC_OFFSET + 4)), CRC_OFFSET)
  return batch
}

/** The bodies of the Produce and the Fetch that carry a batch. @param {Uint8Array} records @param {bigint} baseOffset */
function makeExchanges(records, baseOffset) {
  const stored = Buffer.from(records)
  stored.writeBigInt64BE(baseOffset)
  return [
    {
      apiKey: 0,
      version: 7,
      request: { acks: -1, topicData: [{ name: 'orders', partitionData: [{ index: 0, records }] }] },
      response: { responses: [{ name: 'orders', partitionResponses: [{ index: 0, baseOffset }] }] },
    },
    {
      apiKey: 1,
      version: 11,
      request: { topics: [{ topic: 'orders', partitions: [{ partition: 0, fetchOffset: baseOffset }] }] },
      response: { responses: [{ topic: 'orders', partitions: [{ partitionIndex: 0, records: stored }] }] },
    },
  ]
}

/**
 * Each exchange has its own correlation id.
 *
 * @param {string} file @param {number} size of the frames, in bytes @param {number} [payload] of a packet, at most
 * @returns {Promise<number[]>} the correlation ids of the exchanges that contain `RARE_TEXT`
 */
export async function writeMix(file, size, payload = Infinity) {
  const [random, list, writer, output] = [seededRandom(), new FrameList(), new PcapngWriter(), openSync(file, 'w')]
  const connections = [list.connect(), list.connect()]
  const rare = []
  writeSync(output, writer.head)
  let [written, time] = [0, 1.79e15]
  for (let index = 0, offset = 0; written < size; index++) {
    const records = []
    for (let left = BATCH_SIZES[random(BATCH_SIZES.length)]; left > 0; left -= records.at(-1).value.length)
      records.push(makeOrder(random, STATUSES[random(STATUSES.length)]))
    const isRare = index % RARE_EVERY === 0
    if (isRare) records[random(records.length)] = makeOrder(random, RARE_TEXT)
    const batch = await encodeBatch(records, Object.keys(CODEC_IDS)[index % 4])
    for (const [i, { apiKey, version, ...bodies }] of makeExchanges(batch, BigInt(offset)).entries()) {
      const correlationId = 2 * index + i
      if (isRare) rare.push(correlationId)
      for (const [side, body] of Object.entries(bodies)) {
        const frame = encodeFrame({ side, apiKey, version, header: { correlationId }, body })
        written += frame.length
        time += 500
        for (const segment of inSegments(frame, payload))
          writeSync(output, writer.frame(connections[i], side === 'response', time, segment))
      }
    }
    offset += records.length
  }
  closeSync(output)
  return rare
}
