/** A harmless oddity or an unrelated event leaves the findings of every recording as they were. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import {
  apiName,
  decodeAs,
  encodeFrame,
  type FrameList,
  readConversation,
  specOf,
  summarise,
  valueOf,
} from '../../index.ts'
import { sweep } from '../../testdata/levels.ts'
import { memoize } from '../../testdata/memoize.ts'
import { type Body, Scene } from '../../testdata/scene.ts'
import { fetch, type Link, NO_RECORDS, produce, produced, ten, times } from '../../testdata/scene-steps.ts'
import { chunksOf } from '../../testdata/traffic/found-frames.ts'

const FOLDER = 'codec/testdata/incidents'
const FILES = listFolder(FOLDER).filter((file) => file.includes('.pcap'))

const listIn = (struct: Body, key: string): Body[] => (struct[key] ?? []) as Body[]
const partitionsOf = (body: Body, topics = 'topics'): Body[] =>
  listIn(body, topics).flatMap((topic) => listIn(topic, 'partitions'))

/** Changes to the responses of each API. Between them, they break the mirror, reference and offsets rules. */
type Oddities = Readonly<Record<string, (body: Body) => unknown>>

const ODDITIES: Readonly<Record<string, Oddities>> = {
  'fields that no client uses': {
    Metadata(body) {
      if ('controllerId' in body) body.controllerId = 99
      for (const partition of partitionsOf(body))
        listIn(partition, 'replicaNodes').push(...listIn(partition, 'replicaNodes'))
    },
    ApiVersions: (body) => listIn(body, 'apiKeys').push(...times(2).map(() => ({ apiKey: 999, minVersion: 1 }))),
    SaslHandshake: (body) => body.errorCode === 0 && (body.mechanisms = ['OTHER']),
    Fetch(body) {
      for (const partition of partitionsOf(body, 'responses'))
        if (partition.lastStableOffset === partition.highWatermark)
          partition.lastStableOffset = (partition.highWatermark as bigint) + 1n
    },
    DescribeConfigs: (body) => (body.results = []),
  },
  'results that nobody asked for': {
    Metadata: (body) =>
      listIn(body, 'topics').push({
        name: 'surplus',
        partitions: [{ leaderId: listIn(body, 'brokers')[0]?.nodeId ?? 0 }],
      }),
    ListOffsets: (body) => listIn(body, 'topics').push({ name: 'surplus' }),
    OffsetCommit: (body) => listIn(body, 'topics').push(...listIn(body, 'topics')),
  },
  'no replicas': {
    Metadata(body) {
      for (const partition of partitionsOf(body)) Object.assign(partition, { replicaNodes: [], isrNodes: [] })
    },
  },
}

const BYSTANDER = 'bystander'

/** Each is about the topic `a` or the group `bystanders`, which no recording has. */
const EVENTS: Readonly<Record<string, (link: Link, ms: number) => void>> = {
  'a deleted topic'(link, ms) {
    link.call(ms, 'Produce v9', produce(ten), produced(0))
    link.call(ms, 'DeleteTopics v4', { topicNames: ['a'] }, { responses: [{ name: 'a' }] })
  },
  'the failures of another client'(link, ms) {
    fetch(link, ms, 100, 110)
    fetch(link, ms, 110, 110, { records: NO_RECORDS, highWatermark: -1n })
    link.call(ms, 'OffsetForLeaderEpoch v3', {}, { topics: [{ topic: 'a', partitions: [{ endOffset: 104n }] }] })
    link.call(
      ms,
      'DescribeTopicPartitions v0',
      {},
      { topics: [{ name: 'a', partitions: [{ errorCode: 5, leaderId: -1, replicaNodes: [9] }] }] },
    )
    link.call(ms, 'Heartbeat v3', { groupId: 'bystanders', memberId: 'm', groupInstanceId: 'pod' }, { errorCode: 82 })
    link.call(ms, 'SaslAuthenticate v1', {}, { errorCode: 58 })
  },
}

function alter(list: FrameList, index: number, bytes: Uint8Array, oddities: Oddities): Uint8Array {
  const [apiKey, version] = [list.apiKey(index), list.version(index)]
  const change = oddities[apiName(apiKey)]
  if (!change || !list.isResponse(index) || !list.isComplete(index)) return bytes
  const { header, body } = valueOf(decodeAs(bytes.slice(), specOf(list, index, bytes))) as Record<
    'header' | 'body',
    Body
  >
  if (body.errorCode) return bytes
  change(body)
  return encodeFrame({ side: 'response', apiKey, version, header, body })
}

/** The findings without a cause. The event happens after the first frame from `seconds` on. */
async function listCauses(file: string, oddities: Oddities = {}, event?: (typeof EVENTS)[string], seconds = 0) {
  const scene = new Scene()
  const { list, inspection } = scene
  list.start = 0
  let pending = event
  const chunks = chunksOf(new Uint8Array(readFileSync(`${FOLDER}/${file}`)), 1 << 20)
  await readConversation({ name: file, chunks }, list, {
    sink(index, bytes, gaps) {
      inspection.add(index, alter(list, index, bytes, oddities), gaps)
      const ms = list.time(index) / 1000
      if (!pending || ms < 1000 * seconds) return
      pending(scene.connect(BYSTANDER, 9, ms), ms)
      pending = undefined
    },
  })
  const { findings } = summarise(inspection)
  expect([...inspection.findings.failures]).toEqual([])
  return findings.filter(({ cause }) => cause === null)
}

type Causes = Awaited<ReturnType<typeof listCauses>>

const originalOf = memoize((file) => listCauses(file))

function expectSame(found: Causes, original: Causes): void {
  const essenceOf = (all: Causes): string[] =>
    all
      .filter(({ severity }, i) => severity !== 'info' || (i === 0 && original.length > 0))
      .map(({ severity, code, advice }) => `${severity} ${code}: ${advice}`)
  expect(essenceOf(found)).toEqual(essenceOf(original))
}

const CHANGE_REPLICAS = ['fields that no client uses', 'no replicas']

/** It is given only where Metadata lists exactly one replica. */
const withoutAdviceOnReplicas = (finding: Causes[number]): Causes[number] => ({
  ...finding,
  advice: finding.advice.replace(' With more than one replica, another broker could take over.', ''),
})

describe.each(sweep(FILES))('%s', (file) => {
  it.each(Object.keys(ODDITIES))(
    'keeps its first finding and its alarms with %s',
    { tags: 'landing' },
    async (name) => {
      const original = await originalOf(file)
      const expected = CHANGE_REPLICAS.includes(name) ? original.map(withoutAdviceOnReplicas) : original
      expectSame(await listCauses(file, ODDITIES[name]), expected)
    },
  )

  it('keeps them when another topic is deleted', { tags: 'landing' }, async () => {
    const original = await originalOf(file)
    expectSame(await listCauses(file, {}, EVENTS['a deleted topic'], original[0]?.start ?? 0), original)
  })

  it('keeps them beside the failures of another client', { tags: 'landing' }, async () => {
    const original = await originalOf(file)
    const found = await listCauses(file, {}, EVENTS['the failures of another client'], original[0]?.start ?? 0)
    expectSame(
      found.filter(({ client }) => client !== BYSTANDER),
      original,
    )
  })
})

it('notices the oddities and the events themselves', async () => {
  const listCodes = async (oddities?: Oddities, event?: (typeof EVENTS)[string]) =>
    [...new Set((await listCauses('healthy-steady-producer.pcap.gz', oddities, event)).map(({ code }) => code))].sort()
  expect(await listCodes()).toEqual([])
  expect(await listCodes(ODDITIES['fields that no client uses'])).toEqual(['response-mismatch'])
  expect(await listCodes(ODDITIES['results that nobody asked for'])).toEqual(['response-mismatch'])
  expect(await listCodes({}, EVENTS['a deleted topic'])).toEqual(['topic-deleted'])
  expect(await listCodes({}, EVENTS['the failures of another client'])).toEqual([
    'instance-fenced',
    'log-truncated',
    'partition-offline',
    'response-mismatch',
    'sasl-failed',
  ])
})
