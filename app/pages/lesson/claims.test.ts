/** Compares what the sentences of the lessons say in words, such as “no error”, with the recorded bytes and the catalog. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  compressionsFor,
  decodeAs,
  frameParts,
  encodeScalar,
  getApi,
  getMessage,
  headerVersionOf,
  hexEncode,
  type Layout,
  listApis,
} from '../../../codec/index.ts'
import { fillText } from '../../text/fill-text.ts'
import { CONNECTION_RULES } from './connection-text.ts'
import { splitIntoPassages } from './frame-text.tsx'
import { EXPLAINED_FRAMES, type ExplainedFrame } from './testing/explained-frames.ts'

const PRODUCED = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const FETCHED = 'body.Responses[0].Partitions[0].Records'

/** By frame: phrases of its text, and the values that the fields must have for each phrase to be true. */
const CLAIMS: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>> = {
  'versions-of-the-writer/request': {
    'counts tagged fields: this request has none': { 'header._tags': '0' },
  },
  'versions-of-the-writer/response': { 'There is no error': { 'body.ErrorCode': '0' } },
  'leader-for-the-writer/request': {
    'is all zeros': { 'body.Topics[0].TopicId': 'AAAAAAAAAAAAAAAAAAAAAA, the zero ID' },
    'may create the topic': { 'body.AllowAutoTopicCreation': 'true' },
    'could ask for its permissions': { 'body.IncludeTopicAuthorizedOperations': 'false' },
  },
  'leader-for-the-writer/response': { 'is not throttled': { 'body.ThrottleTimeMs': '0' } },
  'produce/request': {
    'no transaction': { 'body.TransactionalId': 'null' },
    'in-sync replicas': { 'body.Acks': '-1, all in-sync replicas' },
    'does not use them': {
      [`${PRODUCED}.producerId`]: '-1, none',
      [`${PRODUCED}.producerEpoch`]: '-1, none',
      [`${PRODUCED}.baseSequence`]: '-1, none',
    },
    'no key and no headers': {
      [`${PRODUCED}.records[0].key`]: 'null',
      [`${PRODUCED}.records[0].headerCount`]: '0 (zigzag)',
    },
    'which is zero': {
      'body.TopicData[0].PartitionData[0]._tags': '0',
      'body.TopicData[0]._tags': '0',
      'body._tags': '0',
    },
  },
  'produce/response': { 'no error': { 'body.Responses[0].PartitionResponses[0].ErrorCode': '0' } },
  'versions-of-the-reader/response': { 'no error': { 'body.ErrorCode': '0' } },
  'offsets/request': {
    'no replica id': { 'body.ReplicaId': '-1, a consumer, not a replica' },
    'transactions that are still open': { 'body.IsolationLevel': '0, READ_UNCOMMITTED' },
    'the earliest offset': { 'body.Topics[0].Partitions[0].Timestamp': '-2, earliest' },
  },
  'offsets/response': { 'is not throttled': { 'body.ThrottleTimeMs': '0' } },
  'fetch/request': {
    'needs no session': { 'body.SessionId': '0', 'body.SessionEpoch': '-1, no session, or closes it' },
  },
  'fetch/response': { 'no error': { 'body.ErrorCode': '0', 'body.Responses[0].Partitions[0].ErrorCode': '0' } },
  versions: { UNSUPPORTED_VERSION: { 'body.ErrorCode': '35, UNSUPPORTED_VERSION' } },
  batch: {
    'two records': { [`${PRODUCED}.recordCount`]: '2' },
    'The first has a header': {
      [`${PRODUCED}.records[0].headerCount`]: '1 (zigzag)',
      [`${PRODUCED}.records[1].headerCount`]: '0 (zigzag)',
    },
    'has the next offset': {
      [`${PRODUCED}.records[0].offsetDelta`]: '0 (zigzag), offset 0',
      [`${PRODUCED}.records[1].offsetDelta`]: '1 (zigzag), offset 1',
    },
  },
  compression: { 'twenty times': { [`${PRODUCED}.recordCount`]: '20' } },
  assignment: { 'a group with one member': { 'body.Assignments.length': '1 element (stored as N+1)' } },
  marker: {
    'takes an offset': { [`${FETCHED}.batch[0].baseOffset`]: '23', [`${FETCHED}.batch[1].baseOffset`]: '24' },
    'was committed': { [`${FETCHED}.batch[1].records[0].key.Type`]: '1, COMMIT' },
  },
}

const findFrame = (name: string): ExplainedFrame => EXPLAINED_FRAMES.find((frame) => frame.name === name)!
const layoutOf = ({ frame }: ExplainedFrame): Layout => decodeAs(frame.bytes, frame.spec)
const textOf = (frame: ExplainedFrame): string =>
  [...frame.otherTexts, ...frame.passages.map(({ text }) => fillText(text, layoutOf(frame)))].join(' ')
/** The bytes of a row with the rows below it. */
const hexAt = (layout: Layout, path: string): string => {
  const row = layout.row(path)
  return hexEncode(layout.bytes.subarray(layout.start(row), layout.end(row)))
}

describe.each(Object.entries(CLAIMS))('%s', (name, claims) => {
  it.each(Object.entries(claims))('says “%s”, as the bytes do', (phrase, values) => {
    const frame = findFrame(name)
    expect(textOf(frame)).toContain(phrase)
    const parts = frameParts(layoutOf(frame))
    const shown = Object.keys(values).map((path) => [path, parts.find((part) => part.path === path)?.value])
    expect(Object.fromEntries(shown)).toEqual(values)
  })
})

it('says “as before” only where the bytes are the same', () => {
  const known = EXPLAINED_FRAMES.flatMap(({ name, frame, passages }) =>
    splitIntoPassages(layoutOf(findFrame(name)), passages).flatMap((parts, i) =>
      passages[i]!.foldAs === 'as before'
        ? [{ name, bytes: frame.bytes, start: parts[0]!.start, end: parts.at(-1)!.end }]
        : [],
    ),
  )
  expect(known).toHaveLength(2)
  for (const { name, bytes, start, end } of known) {
    const before = findFrame(name.replace('reader', 'writer')).frame.bytes
    expect(hexEncode(bytes.subarray(start, end)), name).toBe(hexEncode(before.subarray(start, end)))
  }
})

it('says that the broker changes two fields of a batch, and no others', () => {
  const [sent, read] = [layoutOf(findFrame('produce/request')), layoutOf(findFrame('fetch/response'))]
  const changed = ['baseOffset', 'partitionLeaderEpoch']
  const rest = ['batchLength', 'magic', 'crc', 'attributes', 'lastOffsetDelta', 'baseTimestamp', 'maxTimestamp']
  for (const field of [...rest, 'producerId', 'producerEpoch', 'baseSequence', 'recordCount', 'records[0]'])
    expect(hexAt(read, `${FETCHED}.batch[0].${field}`), field).toBe(hexAt(sent, `${PRODUCED}.${field}`))
  // The first offset is 0 for both.
  expect(changed.map((field) => Number(read.value(read.row(`${FETCHED}.batch[0].${field}`))))).toEqual([0, 0])
})

it('says in which responses the header has tagged fields', () => {
  for (const frame of EXPLAINED_FRAMES.filter(({ name }) => name.endsWith('/response')))
    expect(layoutOf(frame).row('header._tags') >= 0, frame.name).toBe(frame.frame.api !== 'ApiVersions')
})

it('names the first versions with compact lengths, and the header versions', () => {
  const changes = [...findFrame('classic').passages[0]!.text.matchAll(/(\w+)(?: changed)? in version (\d+)/g)]
  expect(changes).toHaveLength(4)
  for (const [, name = '', version] of changes) {
    const api = getApi(name)!
    expect(
      [Number(version) - 1, Number(version)].map((each) => headerVersionOf(api, 'request', each)),
      name,
    ).toEqual([1, 2])
  }
})

const flexibleVersionsOf = (name: string): number[] => {
  const api = getApi(name)!
  return Array.from({ length: api.versions.hi + 1 }, (_, version) => version).filter(
    (version) => headerVersionOf(api, 'request', version) === 2,
  )
}

it('names newer APIs that are not flexible from version 0, as most are', () => {
  expect(textOf(findFrame('classic'))).toContain(
    'DescribeClientQuotas and BeginQuorumEpoch are not, and OffsetDelete has no flexible version',
  )
  const names = ['DescribeClientQuotas', 'BeginQuorumEpoch', 'OffsetDelete']
  expect(names.map((name) => flexibleVersionsOf(name)[0])).toEqual([1, 1, undefined])
  const newer = listApis().filter(({ apiKey }) => apiKey >= getApi('OffsetDelete')!.apiKey)
  expect(newer.filter(({ name }) => flexibleVersionsOf(name)[0] === 0).length).toBeGreaterThan(newer.length / 2)
})

it('names the only flexible response with header v0', () => {
  expect(textOf(findFrame('headers'))).toContain('An ApiVersions response always has header v0')
  const headerVersions = (name: string): number[] =>
    flexibleVersionsOf(name).map((version) => headerVersionOf(getApi(name)!, 'response', version))
  expect(listApis().flatMap(({ name }) => (headerVersions(name).includes(0) ? name : []))).toEqual(['ApiVersions'])
  expect(headerVersions('ApiVersions')).not.toContain(1)
})

it('says that no version of an assignment is flexible', () => {
  expect(textOf(findFrame('assignment'))).toContain('No version of the consumer’s assignment format is flexible')
  expect(getMessage('ConsumerProtocolAssignment').flexibleVersions).toBeNull()
})

it('gives the sizes of a request’s first fields, and of a batch header', () => {
  const layout = layoutOf(findFrame('produce/request'))
  expect(CONNECTION_RULES[0]).toMatch(
    /size: four bytes .* two bytes for the API key, two for the API version, four for/,
  )
  const paths = ['size', 'header.apiKey', 'header.apiVersion', 'header.correlationId']
  expect(paths.map((path) => hexAt(layout, path).length / 2)).toEqual([4, 2, 2, 4])
  expect(textOf(findFrame('batch'))).toContain('With magic 2, the header takes 61 bytes')
  expect(hexAt(layout, `${PRODUCED}.magic`)).toBe('02')
  expect(layout.start(layout.row(`${PRODUCED}.records[0]`)) - layout.start(layout.row(PRODUCED))).toBe(61)
})

it('gives a rule for varints that yields their bytes', () => {
  expect(textOf(findFrame('classic'))).toContain('the first byte holds the remainder, plus 128')
  const byRule = (n: number): number[] => (n < 128 ? [n] : [(n % 128) + 128, ...byRule(Math.floor(n / 128))])
  for (const n of [0, 127, 128, 201, 299, 16_384]) expect([...encodeScalar('uvarint', n)]).toEqual(byRule(n))
})

it('names the methods of compression and the Kafka that responded', () => {
  const named = [...textOf(findFrame('compression')).matchAll(/(\d)\sis (\w+)/g)]
  expect(compressionsFor(2)).toMatchObject(named.map(([, id, name]) => ({ id: Number(id), name })))
  expect(hexAt(layoutOf(findFrame('compression')), `${PRODUCED}.compressedRecords`)).toMatch(/^1f8b/)
  const pom = readFileSync('scripts/kafka/pom.xml', 'utf8')
  const [, kafka] = /kafka_[\d.]+<\/artifactId>\s*<version>([\d.]+)</.exec(pom) ?? []
  expect(textOf(findFrame('versions'))).toContain(`Apache Kafka ${String(kafka)}`)
})

it('uses Kafka’s terms, and no paraphrases of them', () => {
  const text = EXPLAINED_FRAMES.flatMap(({ otherTexts: around, passages }) => [
    ...around,
    ...passages.map(({ text }) => text),
  ]).join(' ')
  for (const term of ['big-endian', 'varint', 'string', 'array', 'flexible', 'high watermark', 'coordinator'])
    expect(text).toContain(term)
  expect(text).not.toMatch(/\b(questions?|answers?|writers?|readers?|cut off|a list|a text)\b/)
})
