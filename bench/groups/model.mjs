/** How the summary grows with the number of partitions and of clients: ten times as many should cost at most ten times as much. */
// @ts-check
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeFrame, encodeRecords, getApi } from '../build.mjs'
import { meanUsage } from '../commands.mjs'

/** @typedef {(client: number, api: string, version: number, request: object, response: object) => void} Call */

const PARTITIONS_PER_TOPIC = 100
const records = await encodeRecords([{ records: [{ key: null, value: Uint8Array.of(1) }] }])

/** @template Item @param {number} length @param {(i: number) => Item} make */
const times = (length, make) => Array.from({ length }, (_, i) => make(i))

/** One client looks up, writes, reads and commits all partitions of some topics. @param {Call} call @param {number} client @param {string[]} names @param {number} count */
function useTopics(call, client, names, count) {
  /** @param {(index: number) => object} make @param {string} key @param {string} array */
  const each = (make, key = 'name', array = 'partitions') =>
    names.map((name) => ({ [key]: name, [array]: times(count, make) }))
  const brokers = [{ nodeId: 1, host: '10.0.0.1', port: 9092 }]
  call(
    client,
    'Metadata',
    9,
    {},
    { brokers, topics: each((partitionIndex) => ({ partitionIndex, leaderId: 1, isrNodes: [1] })) },
  )
  call(
    client,
    'Produce',
    9,
    { acks: -1, topicData: each((index) => ({ index, records }), 'name', 'partitionData') },
    { responses: each((index) => ({ index }), 'name', 'partitionResponses') },
  )
  call(
    client,
    'Fetch',
    11,
    { maxWaitMs: 500, topics: each((partition) => ({ partition }), 'topic') },
    { responses: each((partitionIndex) => ({ partitionIndex, highWatermark: 1n, records }), 'topic') },
  )
  call(
    client,
    'OffsetCommit',
    8,
    { groupId: `group-${client}`, topics: each((partitionIndex) => ({ partitionIndex, committedOffset: 1n })) },
    { topics: each((partitionIndex) => ({ partitionIndex })) },
  )
}

/** @type {readonly [string, number, (call: Call, count: number) => void][]} */
const SCENES = [
  [
    'partitions',
    100_000,
    (call, count) =>
      useTopics(
        call,
        0,
        times(count / PARTITIONS_PER_TOPIC, (i) => `topic-${i}`),
        PARTITIONS_PER_TOPIC,
      ),
  ],
  [
    'clients',
    10_000,
    (call, count) =>
      times(count, (client) => {
        const memberId = `member-${client}`
        call(client, 'JoinGroup', 5, { groupId: 'all', memberId }, { memberId })
        useTopics(call, client, ['orders'], 3)
      }),
  ],
]

/** JSON Lines. @param {(call: Call) => void} play */
function record(play) {
  /** @type {string[]} */
  const lines = []
  play((stream, name, version, request, response) => {
    const { apiKey } = getApi(name)
    const correlationId = lines.length
    for (const [side, body] of [
      ['request', request],
      ['response', response],
    ]) {
      const header = { correlationId, ...(side === 'request' && { clientId: `client-${stream}` }) }
      const hex = Buffer.from(encodeFrame({ side, apiKey, version, header, body })).toString('hex')
      const ends = { client: `10.1.0.1:${10_000 + stream}`, broker: '10.0.0.1:9092' }
      lines.push(
        JSON.stringify({ stream, dir: side, apiKey, version, correlationId, t: lines.length / 1e3, hex, ...ends }),
      )
    }
  })
  return `${lines.join('\n')}\n`
}

export function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  const file = join(folder, 'frames.jsonl')
  try {
    return SCENES.flatMap(([subject, count, play]) => {
      const [small, large] = [count / 10, count].map((size) => {
        writeFileSync(
          file,
          record((call) => play(call, size)),
        )
        return meanUsage(['summary', file])
      })
      const what = `wirescope summary, ${count.toLocaleString('en')} ${subject}`
      return [
        { what, value: large.seconds, unit: 's' },
        { what: `${what}: peak memory`, value: large.megabytes, unit: 'MB' },
        { what, against: 'a tenth as many', value: large.seconds / small.seconds, unit: 'times the time', goal: 10 },
      ]
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
}
