import { beforeAll, describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { decodeFrame, exampleFrame, getApi, listApis, type Side } from '../../../codec/index.ts'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { CONCEPTS } from './concepts.ts'
import { describeVersion } from '../../text/version-marks.ts'
import { KIPS } from './kips.ts'
import { SEARCHED_PAGES } from './pages.ts'
import { RECORD_CONCEPTS } from './record-concepts.ts'
import { searchAll } from './search-all.ts'
import { findBytes } from './search-bytes.ts'
import type { SearchMatch } from './search-match.ts'
import { loadSearchIndex, type SearchIndex } from './search-index.ts'

let index: SearchIndex
beforeAll(async () => void (index = { ...(await loadSearchIndex()), findBytes }))

const find = (query: string): SearchMatch[] => searchAll(query, index)
const first = (query: string): string => {
  const [match] = find(query)
  return match ? `${match.kind} ${match.name}` : 'nothing'
}
const has = (query: string, kind: SearchMatch['kind'], name: string): boolean =>
  find(query).some((match) => match.kind === kind && match.name === name)

describe('the search', () => {
  it('shows the version that it opens', () => {
    const newest = `v${getApi('Metadata')!.versions.hi}`
    expect(find('metadata v12')[0]).toMatchObject({ about: 'v12', href: expect.stringContaining('v=12') as string })
    expect(find('metadata response v0')[0]?.about).toBe('v0')
    expect(['metadata', 'metadata v99'].map((query) => find(query)[0]?.about)).toEqual([newest, newest])
    expect(find('LeaderAndIsr v3')[0]?.about).toBe('v3, retired')
  })

  it('takes no version and no address for an error code, and no single letter for a plural', () => {
    for (const query of ['3.5', '127.0.0.1']) expect(find(query).filter(({ kind }) => kind === 'error')).toEqual([])
    expect(find('s').filter(({ kind, name }) => kind === 'concept' && !/s/i.test(name))).toEqual([])
  })

  it.each(WIRE_TYPES.filter(({ type }) => type !== undefined))('leads from $name to its calculator', ({ name }) => {
    expect(find(name.toLowerCase())[0]?.href).toBe(`reference/types/#${name}`)
  })

  it('lists every API where nothing is typed', () => {
    expect(new Set(find('').map(({ kind }) => kind))).toEqual(new Set(['api']))
    expect(searchAll('', null)).toHaveLength(listApis().length)
  })

  it.each([
    ['Fetch', 'api Fetch'],
    ['dtp', 'api DescribeTopicPartitions'],
    ['TopicId', 'field TopicId'],
    ['topic_id', 'field TopicId'],
    ['UNKNOWN_TOPIC', 'error UNKNOWN_TOPIC_OR_PARTITION'],
    ['unsupported version', 'error UNSUPPORTED_VERSION'],
    ['crc', 'concept CRC'],
    ['compact', 'concept Compact length'],
    ['correlation', 'concept Correlation id'],
    ['zigzag', 'page VARINT'],
    ['varints', 'page VARINT'],
    ['unsigned varint', 'page UNSIGNED_VARINT'],
    ['bool', 'page BOOLEAN'],
    ['tombstone', 'concept Tombstone'],
    ['record batch', 'concept Record batch'],
    ['KIP-714', 'kip KIP-714'],
    ['kip 227', 'kip KIP-227'],
    ['static membership', 'kip KIP-345'],
    ['UnknownTopicOrPartitionException', 'error UNKNOWN_TOPIC_OR_PARTITION'],
    ['NotLeaderOrFollower', 'error NOT_LEADER_OR_FOLLOWER'],
    ['TAG_BUFFER', 'page TAG_BUFFER'],
    ['COMPACT_NULLABLE_STRING', 'page COMPACT_NULLABLE_STRING'],
    ['fetch.max.wait.ms', 'page fetch.max.wait.ms'],
    ['__consumer_offsets', 'page __consumer_offsets'],
    ['tls', 'page TLS captures'],
    ['isr', 'concept ISR'],
    ['LeaderAndIsr', 'api LeaderAndIsr'],
    ['present', 'page Present'],
    ['fetch grammar', 'page Fetch reference'],
    ['compare', 'page Compare'],
    ['0x4b', 'api DescribeTopicPartitions'],
    ['0000000a 0012 0000 00000001 ffff', 'bytes Decode 14 bytes'],
    ['zzzz', 'nothing'],
    ['client id', 'concept Client id'],
    ['producer id', 'concept Producer id'],
    ['ClientSoftwareName', 'field ClientSoftwareName'],
    ['kip482', 'kip KIP-482'],
    ['kip1152', 'kip KIP-1152'],
    ['KIP-219', 'kip KIP-219'],
    ['error FENCED_LEADER_EPOCH', 'error FENCED_LEADER_EPOCH'],
    ['error code', 'concept Error code'],
    ['idempotence', 'concept Idempotence'],
    ['tombstone', 'concept Tombstone'],
    ['control record', 'concept Control record'],
    ['JoinGroupRequest', 'api JoinGroup'],
    ['ApiVersionsResponse v3', 'api ApiVersions'],
    ['commit offset', 'api OffsetCommit'],
    ['fecth', 'api Fetch'],
    ['metdata', 'api Metadata'],
    ['unknwon_topic', 'error UNKNOWN_TOPIC_OR_PARTITION'],
    ['NOT_LEADER_FOR_PARTITION', 'error NOT_LEADER_OR_FOLLOWER'],
    ['GroupLoadInProgressException', 'error COORDINATOR_LOAD_IN_PROGRESS'],
    ['RecordTooLargeException', 'error MESSAGE_TOO_LARGE'],
    ['org.apache.kafka.common.errors.TimeoutException', 'error REQUEST_TIMED_OUT'],
  ])('for %s finds first: %s', (query, expected) => {
    expect(first(query)).toBe(expected)
  })

  it('finds a number as the key of an API, as an error code and as a KIP', () => {
    expect(has('35', 'api', 'DescribeLogDirs')).toBe(true)
    expect(has('35', 'error', 'UNSUPPORTED_VERSION')).toBe(true)
    expect(has('35', 'kip', 'KIP-35')).toBe(true)
    expect(has('-1', 'error', 'UNKNOWN_SERVER_ERROR')).toBe(true)
  })

  it.each([
    ['Fetch', 'Fetch/'],
    ['api versions', 'ApiVersions/'],
    ['JoinGroupRequest v5', 'JoinGroup/#v5'],
    ['fetch v99 grammar', 'Fetch/#versions'],
    ['Produce errors', 'Produce/#errors'],
  ])('leads from %s to the reference page %s', (query, page) => {
    expect(find(query).map(({ href }) => href)).toContain(`reference/apis/${page}`)
  })

  it('lists retired APIs and their fields after current ones', () => {
    expect(find('isr').find(({ kind }) => kind === 'field')?.about).not.toMatch(/LeaderAndIsr|UpdateMetadata/)
    const apis = find('meta').filter(({ kind }) => kind === 'api')
    expect(apis.at(-1)?.name).toBe('UpdateMetadata')
  })

  it('finds headers of requests, responses and records', () => {
    for (const name of ['Request header', 'Response header', 'Record header'])
      expect(has('header', 'concept', name), name).toBe(true)
  })

  it('finds every concept by its plural', () => {
    const names = [...CONCEPTS, ...RECORD_CONCEPTS].map(({ name }) => name)
    const plural = (name: string): string => name.replace(/(ch)?s?$/, (end) => (end === 'ch' ? 'ches' : 's'))
    expect(names.filter((name) => !has(plural(name), 'concept', name))).toEqual([])
  })

  it('explains every type that a field can have', () => {
    const types = new Set(index.fields.map(({ type }) => type.replace('[]', '')).filter((type) => /^[a-z]/.test(type)))
    expect(types.size).toBeGreaterThan(10)
    const isExplained = (type: string): boolean => {
      const [first] = find(type)
      return first?.kind === 'concept' || first?.href.startsWith('reference/types/#') === true
    }
    expect([...types].filter((type) => !isExplained(type))).toEqual([])
  })

  it('does not take a part of a word for a field of an API', () => {
    expect(has('client id', 'field', 'ValidateOnly')).toBe(false)
  })

  it('finds reference entries by their plural', () => {
    expect(has('consumer groups', 'page', 'Consumer group')).toBe(true)
    expect(has('compact strings', 'page', 'COMPACT_STRING')).toBe(true)
  })

  it('finds every page of the manual', () => {
    const pages = listFolder('docs').filter((file) => file.endsWith('.md'))
    expect(SEARCHED_PAGES.map(([, href]) => href)).toEqual(
      expect.arrayContaining(pages.map((file) => `manual/${file.replace(/\.md$/, '')}/`)),
    )
  })

  it('narrows fields by the name of an API', () => {
    const [field] = find('Metadata TopicId').filter(({ kind }) => kind === 'field')
    expect(field?.href).toContain('api/Metadata/')
  })

  it('links to a field that the page has', () => {
    const rare = ['NodeEndpoints', 'CurrentLeader', 'SnapshotId', 'TopicConfigErrorCode', 'ZkMigrationReady']
    const links = ['id', 'error', 'offset', 'name', 'epoch', 'a', ...rare]
      .flatMap(find)
      .flatMap(({ href }) => (href.startsWith('api/') ? href : []))
    const missing = links.filter((href) => {
      const [, name = '', query = ''] = /^api\/(\w+)\/(.*)$/.exec(href) ?? []
      const params = new URLSearchParams(query)
      const path = params.get('at')
      if (path === null) return getApi(name) === undefined
      const api = getApi(name)!
      const [side, version] = [params.get('side') as Side, Number(params.get('v'))]
      const layout = decodeFrame(exampleFrame(api, side, version, path), { side, apiKey: api.apiKey, version })
      return layout.row(path) < 0
    })
    expect(missing).toEqual([])
  })
})

it('each concept and each KIP can be seen where its link leads', () => {
  for (const { about, api, version, side = 'request', path } of [...CONCEPTS, ...RECORD_CONCEPTS, ...KIPS]) {
    const { apiKey } = getApi(api)!
    const layout = decodeFrame(exampleFrame(getApi(api)!, side, version, path), { side, apiKey, version })
    expect(layout.row(path), about).toBeGreaterThan(0)
  }
})

it('a KIP is listed with the first version that has its field', () => {
  const late = KIPS.filter(({ api, version, path, ...rest }) => {
    const side: Side = rest.side ?? 'request'
    // What a value or a tagged field means can be newer than the field.
    if (!/^adds |, adds /.test(describeVersion(getApi(api)!, version).text)) return false
    if (version === getApi(api)!.versions.lo || /(Timestamp|_tags|ThrottleTimeMs|MemberId)$/.test(path)) return false
    const spec = { side, apiKey: getApi(api)!.apiKey, version: version - 1 }
    return decodeFrame(exampleFrame(getApi(api)!, side, version - 1, path), spec).row(path) >= 0
  })
  expect(late.map(({ kip }) => kip)).toEqual([])
})

it.each([
  [
    '[Producer clientId=a] Got error produce response, retrying. Error: NOT_ENOUGH_REPLICAS',
    'error NOT_ENOUGH_REPLICAS',
  ],
  ['kafka.errors.UnknownMemberIdError: [Error 25] UnknownMemberIdError', 'error UNKNOWN_MEMBER_ID'],
  ['ERR_UNKNOWN_TOPIC_OR_PART', 'error UNKNOWN_TOPIC_OR_PARTITION'],
  ['request failed with error code 47', 'error INVALID_PRODUCER_EPOCH'],
  ['dial tcp 10.0.0.7:9093: connect: connection refused', 'message Connection refused'],
  ['Invalid receive (size = 369296129 larger than 104857600)', 'message Not a size'],
])('finds the error in %s', (query, match) => {
  expect(first(query)).toBe(match)
})

it.each([
  ['fetch v12 vs v13', 'api/Fetch/?v=13&values=example'],
  ['what changed in offset fetch version 8?', 'api/OffsetFetch/?v=8&values=example'],
  ['Produce 9 versus 8', 'api/Produce/?v=9&values=example'],
  ['fetch me 3 coffees', undefined],
  ['fetch v12 vs v99', undefined],
])('finds the API and the later version in “%s”', (query, href) => {
  expect(searchAll(query, index)[0]?.href).toBe(href)
})

it.each([
  ['fetch topic id', 'uuid in Fetch request, v13+'],
  ['OffsetCommit RetentionTimeMs', 'int64 in OffsetCommit request, v2-4'],
  ['OffsetCommit CommitTimestamp', 'int64 in OffsetCommit request, v1'],
])('the field for "%s" names its versions', (query, about) => {
  expect(find(query).find(({ kind }) => kind === 'field')?.about).toBe(about)
})

it('shows both places of a field that moved', () => {
  const places = find('FindCoordinator port').filter(({ kind }) => kind === 'field')
  expect(places.map(({ name, path = name, about }) => `${path}: ${about}`)).toEqual([
    'Coordinators[].Port: int32 in FindCoordinator response, v4+',
    'Port: int32 in FindCoordinator response, v0-3',
  ])
})

it('ends a list that it cuts with a row for all matches', () => {
  const errors = find('invalid').filter(({ kind }) => kind === 'error')
  const count = index.errors.filter(([, { name }]) => name.includes('INVALID')).length
  const all = [...errors.slice(0, -1), ...errors.at(-1)!.rest!]
  expect(all.filter(({ name }) => name.includes('INVALID'))).toHaveLength(count)
  expect(errors.at(-1)!.name).toBe(`All ${all.length} error codes`)
  expect(find('ZkMigrationReady').filter(({ name }) => name.startsWith('All '))).toEqual([])
})

it.each([
  'record size',
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'RecordTooLargeException',
  'RecordTooLargeException: The message is 2000088 bytes when serialized',
])('leads from “%s” to the page of record sizes', (query) => {
  expect(find(query).map(({ href }) => href)).toContain('reference/record-size/')
})
