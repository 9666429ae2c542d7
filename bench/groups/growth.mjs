/** How much longer a command takes for ten times the files, the members of a group, or its rebalances. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { encodeFrame, encodeMessage, encodeRecords, FrameList, getApi, getMessage } from '../build.mjs'
import { PcapngWriter } from '../internals.mjs'
import { measureUsage } from '../commands.mjs'

const TOPIC_ID = 'V_1hx9NqQtaIoHivcEcfUA'

/** @typedef {[api: string, version: number, request: object, response: object]} Exchange */
/** What each member does in one step of a rebalance. @typedef {(member: number) => Exchange} Step */

/** @param {(index: number) => string} folderOf @returns {(path: string, count: number) => Promise<void>} */
const writeSegments = (folderOf) => async (path, count) => {
  for (let i = 0; i < count; i++) {
    const file = join(path, folderOf(i), `${String(2 * i).padStart(20, '0')}.log`)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(
      file,
      await encodeRecords([{ baseOffset: BigInt(2 * i), records: [{ key: null, value: Buffer.from('paid') }] }]),
    )
  }
}

/** @param {number} count @returns {Step[]} */
function listClassicSteps(count) {
  const members = Array.from({ length: count }, (_, i) => {
    const body = encodeMessage(getMessage('ConsumerProtocolAssignment'), 0, {
      assignedPartitions: [{ topic: 'orders', partitions: [i] }],
    })
    return { memberId: `m${i}`, assignment: Buffer.concat([Buffer.alloc(2), body]) }
  })
  const ids = members.map(({ memberId }) => ({ memberId }))
  return [1, 2].flatMap((generationId) => [
    (i) => [
      'JoinGroup',
      7,
      { protocolType: 'consumer' },
      { ...ids[i], generationId, leader: 'm0', members: i === 0 ? ids : [] },
    ],
    (i) => [
      'SyncGroup',
      5,
      { generationId, assignments: i === 0 ? members : [] },
      { assignment: members[i].assignment },
    ],
    () => ['Heartbeat', 4, { generationId }, {}],
  ])
}

/** @returns {Step[]} */
function listConsumerSteps() {
  const owned = (i) => ({ topicPartitions: [{ topicId: TOPIC_ID, partitions: [i] }] })
  const beat = (request, response) => ['ConsumerGroupHeartbeat', 1, request, response]
  return [
    () => beat({ memberEpoch: 0 }, { memberEpoch: 1, assignment: { topicPartitions: [] } }),
    (i) => beat({ memberEpoch: 1 }, { memberEpoch: 2, assignment: owned(i) }),
    (i) => beat({ memberEpoch: 2, ...owned(i) }, { memberEpoch: 2 }),
    () => beat({ memberEpoch: 2 }, { memberEpoch: 3 }),
  ]
}

/** One member that always joins anew, without its id, as before JoinGroup v4. @param {number} count @returns {Step[]} */
const listRebalances = (count) =>
  Array.from({ length: count }, (_, i) => [
    () => [
      'JoinGroup',
      3,
      { memberId: '', protocolType: 'consumer' },
      { memberId: 'm0', leader: 'm0', generationId: i + 1 },
    ],
    () => ['SyncGroup', 3, { generationId: i + 1 }, {}],
    () => ['Heartbeat', 3, { generationId: i + 1 }, { errorCode: 27 }],
  ]).flat()

/** @param {(count: number) => Step[]} listSteps @param {number} [members] @returns {(path: string, count: number) => void} */
const writeGroup = (listSteps, members) => (path, count) => {
  const [list, writer] = [new FrameList(), new PcapngWriter()]
  const connections = Array.from({ length: members ?? count }, () => list.connect())
  const blocks = [writer.head]
  for (const [correlationId, step] of listSteps(count).entries())
    for (const side of ['request', 'response'])
      for (const [i, connection] of connections.entries()) {
        const [api, version, request, response] = step(i)
        const isResponse = side === 'response'
        const header = isResponse ? { correlationId } : { correlationId, clientId: `worker-${i}` }
        const body = isResponse ? response : { groupId: 'shop', memberId: `m${i}`, ...request }
        const frame = encodeFrame({ side, apiKey: getApi(api).apiKey, version, header, body })
        blocks.push(writer.frame(connection, isResponse, 1.79e15 + 10 * blocks.length, frame))
      }
  writeFileSync(path, Buffer.concat(blocks))
}

const INPUTS = [
  ['partition folders', 1200, writeSegments((i) => `broker${i % 3}/orders-${Math.floor(i / 3)}`)],
  ['segments without their folder', 1200, writeSegments(() => '')],
  ['members of a classic group', 500, writeGroup(listClassicSteps)],
  ['members of a consumer group', 500, writeGroup(listConsumerSteps)],
  ['rebalances', 3000, writeGroup(listRebalances, 1), 'frames --format mermaid --finding rebalance-loop-1'],
]

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const measured = []
    for (const [items, count, write, command = 'summary'] of INPUTS) {
      const times = []
      for (const size of [count, 10 * count]) {
        const path = join(folder, `${size} ${items}`)
        await write(path, size)
        const { userCPUTime, systemCPUTime } = measureUsage([...command.split(' '), path])
        times.push(userCPUTime + systemCPUTime)
      }
      const what = `wirescope ${command}, ${10 * count} ${items}`
      measured.push({ what, against: String(count), value: times[1] / times[0], unit: 'times as long', goal: 12 })
    }
    return measured
  } finally {
    rmSync(folder, { recursive: true })
  }
}
