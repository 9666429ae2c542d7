/** `records` for a producer that connects and calls InitProducerId for each transaction, in captures that lack its EndTxn. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CLI, encodeFrame, encodeRecords, FrameList, getApi } from '../build.mjs'
import { meanUsage } from '../commands.mjs'
import { PcapngWriter } from '../internals.mjs'

const RESTARTS = 4000

/** With `losesEnds`, the packets of each EndTxn are missing. @param {number} count @param {boolean} losesEnds */
export async function writeRestarts(count, losesEnds) {
  const [list, writer] = [new FrameList(), new PcapngWriter()]
  const blocks = [writer.head]
  let time = 1.79e15
  for (let producerEpoch = 0; producerEpoch < count; producerEpoch++) {
    const connection = list.connect()
    const producer = { producerId: 7n, producerEpoch }
    const value = Buffer.from('paid')
    const records = await encodeRecords([
      { ...producer, attributes: 0x10, baseSequence: 0, records: [{ key: null, value }] },
    ])
    const stored = { name: 'orders', partitionResponses: [{ baseOffset: BigInt(2 * producerEpoch) }] }
    const exchanges = [
      ['InitProducerId', 4, { transactionalId: 'till' }, producer],
      [
        'Produce',
        9,
        { transactionalId: 'till', acks: -1, topicData: [{ name: 'orders', partitionData: [{ records }] }] },
        { responses: [stored] },
      ],
      ['EndTxn', 3, { transactionalId: 'till', ...producer, committed: true }, {}],
      ['ApiVersions', 0, {}, {}],
    ]
    for (const [correlationId, [api, version, ...bodies]] of exchanges.entries())
      for (const [i, side] of ['request', 'response'].entries()) {
        const header = i === 0 ? { correlationId, clientId: 'till' } : { correlationId }
        const frame = encodeFrame({ side, apiKey: getApi(api).apiKey, version, header, body: bodies[i] })
        const block = writer.frame(connection, i === 1, (time += 1000), frame)
        if (!losesEnds || api !== 'EndTxn') blocks.push(block)
      }
  }
  return Buffer.concat(blocks)
}

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const input = await writeRestarts(RESTARTS, false)
    const save = [CLI, 'frames', '--filter=-EndTxn', '--format', 'pcapng']
    const captures = [
      ['saved without EndTxn', execFileSync(process.execPath, save, { input, stdio: 'pipe', maxBuffer: 1 << 28 })],
      ['each with lost packets', await writeRestarts(RESTARTS, true)],
    ]
    return captures.flatMap(([kind, bytes]) => {
      const path = join(folder, 'restarts.pcapng')
      writeFileSync(path, bytes)
      const { seconds, megabytes } = meanUsage(['records', path])
      const what = `wirescope records, ${RESTARTS} restarts of a producer, ${kind}`
      return [
        { what, value: seconds, unit: 's' },
        { what: `${what}: peak memory`, value: megabytes, unit: 'MB', goal: 200 },
      ]
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
}
