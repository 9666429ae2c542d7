import { describe, expect, it } from 'vitest'
import { loadDescriptions } from './descriptions.ts'
import type { FieldSchema } from '../schema/types.ts'
import { listMessages } from './all-messages.ts'
import { listApis } from './apis.ts'
import { NODES } from './generated/words.ts'
import { getMessage } from './message-schemas.ts'

const batch = [
  'baseOffset', 'batchLength', 'partitionLeaderEpoch', 'magic', 'crc', 'attributes', 'lastOffsetDelta', 'baseTimestamp',
  'maxTimestamp', 'producerId', 'producerEpoch', 'baseSequence', 'recordCount',
] // prettier-ignore
const record = [
  'length', 'attributes', 'timestampDelta', 'offsetDelta', 'keyLength', 'key', 'valueLength', 'value', 'headerCount',
  'header',
] // prettier-ignore
const keys = [
  'message', 'frame', 'frame.size', 'header.request', 'header.response', 'body', 'array.count', 'array.element',
  'records', 'records.length', 'struct.marker', 'tags.count', 'tag', 'tag.number', 'tag.size', 'tag.data', 'batch',
  ...batch.map((name) => `batch.${name}`),
  'record',
  ...record.map((name) => `record.${name}`),
  'header.keyLength', 'header.key', 'header.valueLength', 'header.value', 'undecoded', 'undecoded.other', 'undecoded.unknown',
  'bytes.length', 'plain.text', 'plain.json', 'plain.number', 'plain.uuid',
  'registry.magic', 'registry.schemaId', 'registry.payload', 'registry.indexes', 'registry.index', 'opaque.compressed', 'opaque.fragment', 'opaque.later', 'opaque.unknown',
  'value', 'value.recordType', 'value.version', 'value.frameVersion', 'value.apiKey',
] // prettier-ignore

const isSentence = (text: string | undefined) => {
  expect(text).toMatch(/^\S.*\.$/)
}

const isThrottle = ({ name }: FieldSchema) => name === 'ThrottleTimeMs'
const sentencesOf = (paragraph: string) => paragraph.split(/(?<=\.)\s+/)

/** Paths of all fields of a message, including the fields of its common structs. */
function pathsOf(message: string): string[][] {
  const { fields, commonStructs } = getMessage(message)
  const below = (list: readonly FieldSchema[], path: readonly string[]): string[][] =>
    list.flatMap((field) => {
      const here = [...path, field.name]
      const type: string = field.type.replaceAll('[]', '')
      const inner = field.fields ?? commonStructs.find(({ name }) => name === type)?.fields ?? []
      return [here, ...below(inner, here)]
    })
  return below(fields, [])
}

describe('the descriptions in the catalog', () => {
  it('describe every part of a layout that is not a schema field', async () => {
    const words = await loadDescriptions()
    for (const key of new Set([...keys, ...Object.keys(NODES)])) isSentence(words.node(key))
    expect(words.node('no.such.part')).toBeUndefined()
    expect(words.node('constructor')).toBeUndefined()
  })

  it('describe every field of every message', async () => {
    const words = await loadDescriptions()
    const paths = listMessages().flatMap(({ name }) => pathsOf(name).map((path) => ({ name, path })))
    expect(paths.length).toBeGreaterThan(2000)
    for (const { name, path } of paths) isSentence(words.field(name, path))
  })

  it('call topics and partitions the object of an action only where the API acts on them', async () => {
    const words = await loadDescriptions()
    const paths = (fields: readonly FieldSchema[], above: string[] = []): string[][] =>
      fields.flatMap(({ name, fields = [] }) => [[...above, name], ...paths(fields, [...above, name])])
    // "Topics to write to" has a preposition; "The topics to commit" would commit topics, not their offsets.
    const asObject = /^(?:The )?(?:topics|partitions) to (?:\w+|look \w+|set up)[.;,]/i
    const found = listMessages().filter(({ name }) =>
      paths(getMessage(name).fields).some((path) => asObject.test(words.field(name, path) ?? '')),
    )
    expect(found.map(({ name }) => name).sort()).toEqual([
      'AlterPartitionReassignmentsRequest',
      'CreateTopicsRequest',
      'DeleteTopicsRequest',
      'DescribeTopicPartitionsRequest',
      'MetadataRequest',
    ])
    expect(words.field('OffsetDeleteRequest', ['Topics'])).toBe('Topics whose committed offsets are deleted.')
  })

  it('describe throttling in the same way everywhere: the client waits, the broker does not delay the response', async () => {
    const words = await loadDescriptions()
    const throttled = listMessages().filter(({ name }) => getMessage(name).fields.some(isThrottle))
    expect(throttled.length).toBeGreaterThan(70)
    expect(new Set(throttled.map(({ name }) => words.field(name, ['ThrottleTimeMs'])))).toEqual(
      new Set(['How long the client must pause because it exceeded a quota, in ms.']),
    )
  })

  it.each([
    ['ApiVersionsResponse', 'FinalizedFeaturesEpoch', /offset of the node's metadata/],
    ['GetTelemetrySubscriptionsResponse', 'RequestedMetrics', /a single \* for all/],
    ['FetchResponse', 'Responses.Partitions.Records', /empty if there are none/],
    ['FetchResponse', 'Responses.Partitions.CurrentLeader', /Controllers also send it without an error/],
    ['FetchSnapshotResponse', 'Topics.Partitions.CurrentLeader', /also set on success/],
    ['UpdateRaftVoterResponse', 'CurrentLeader', /also set on success/],
    ['DescribeClusterResponse', 'Brokers.IsFenced', /leads no partition, and Metadata omits it/],
    ['StreamsGroupDescribeResponse', 'Groups.Topology.Subtopologies', /as they were stored/],
    ['FetchRequest', 'Topics.Partitions.HighWatermark', /metadata log/],
    ['FetchRequest', 'Topics.Partitions.PartitionMaxBytes', /only the first partition with records/],
    ['MetadataResponse', 'ControllerId', /a random live broker with KRaft/],
  ])('follow the code that fills %s.%s, and not the comment in its schema', async (message, path, pattern) => {
    expect((await loadDescriptions()).field(message, path.split('.'))).toMatch(pattern)
  })

  it('say for every API who sends it and when', async () => {
    const words = await loadDescriptions()
    const paragraphs = listApis().map(({ apiKey }) => words.api(apiKey).about)
    for (const paragraph of paragraphs) for (const sentence of sentencesOf(paragraph ?? '')) isSentence(sentence)
    expect(new Set(paragraphs).size).toBe(paragraphs.length)
  })

  it('say for every API what it does', async () => {
    const words = await loadDescriptions()
    const summaries = listApis().map(({ apiKey }) => words.api(apiKey).summary)
    summaries.forEach(isSentence)
    expect(new Set(summaries).size).toBe(summaries.length)
    expect(words.api('offsetdelete')).toEqual(words.api(47))
    expect(words.api(9999)).toEqual({})
  })

  it('give the first release of an API and its proposal, if they are certain', async () => {
    const words = await loadDescriptions()
    expect(words.api(0)).toMatchObject({ since: '0.8.0' })
    const certain = listApis().map(({ apiKey }) => words.api(apiKey))
    for (const { since } of certain) if (since !== undefined) expect(since).toMatch(/^\d+(\.\d+){1,2}$/)
    for (const { kip } of certain) if (kip !== undefined) expect(kip).toBeGreaterThan(0)
    expect(certain.filter(({ kip }) => kip !== undefined).length).toBeGreaterThan(60)
  })

  it('describe fields by their path, also in common structs', async () => {
    const words = await loadDescriptions()
    isSentence(words.field('RequestHeader', ['ClientId']))
    isSentence(words.field('OffsetDeleteRequest', ['Topics', 'Partitions', 'PartitionIndex']))
    isSentence(words.field('DescribeTopicPartitionsResponse', ['NextCursor', 'TopicName']))
    expect(words.field('DeleteRecordsRequest', ['Topics', 'Name'])).toBe(
      words.field('OffsetDeleteRequest', ['Topics', 'Name']),
    )
  })

  it('are undefined for names that do not exist', async () => {
    const words = await loadDescriptions()
    expect(words.field('FetchRequest', [])).toBeUndefined()
    expect(words.field('FetchRequest', ['Topics', 'Nothing'])).toBeUndefined()
    expect(words.field('NoSuchMessage', ['Topics'])).toBeUndefined()
  })
})
