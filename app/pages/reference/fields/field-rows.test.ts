import { beforeAll, describe, expect, it } from 'vitest'
import {
  brokerPlan,
  type ContentKind,
  isBroker,
  listApis,
  LISTED_CONTENTS,
  type ResolvedStruct,
  versionsOf,
} from '../../../../codec/index.ts'
import { searchAll } from '../../../features/search/search-all.ts'
import { loadSearchIndex, type SearchIndex } from '../../../features/search/search-index.ts'
import { ROW_FORMATS } from './copy-rows.ts'
import { type FieldRow, filterRows, listFieldRows, nameRelease } from './field-rows.ts'
import { LATER_FIELDS } from './later-fields.ts'

let index: SearchIndex
let rows: FieldRow[]
beforeAll(async () => {
  index = await loadSearchIndex()
  rows = listFieldRows(index.fields)
})

const nameOf = ({ message, path }: FieldRow): string => `${message}.${path.replaceAll('[]', '')}`
const rowOf = (name: string): FieldRow => rows.find((row) => nameOf(row) === name)!
const select = (input: Record<string, string>): string[] => filterRows(rows, input).map(nameOf)

describe('what a field holds', () => {
  const listRewritten = ({ fields, tagged }: ResolvedStruct, above: string): string[] =>
    [...fields, ...tagged].flatMap((field, i) => {
      if (isBroker(fields[i - 2], fields[i - 1], field)) return [`${above}.Host`, `${above}.Port`]
      const type = field.type.kind === 'array' ? field.type.element : field.type
      return type.kind === 'struct' ? listRewritten(type.struct, `${above}.${field.name}`) : []
    })

  it('has the addresses that the tap rewrites, in any version, and no others in responses', () => {
    const rewritten = listApis().flatMap(({ apiKey, response, versions }) =>
      versionsOf(versions).flatMap((version) => {
        const plan = brokerPlan(apiKey, version)
        return plan ? listRewritten(plan.tail, response) : []
      }),
    )
    expect(rewritten).toContain('FindCoordinatorResponse.Port')
    expect(new Set(select({ holds: 'broker-address', side: 'response' }))).toEqual(new Set(rewritten))
  })

  const ADDRESSES: ContentKind[] = ['broker-address', 'controller-address', 'application-address', 'client-host']
  it.each<[string, RegExp, RegExp, ContentKind[]]>([
    ['an address', /(?:Host|Port|Address|Url|Endpoints?)(?:s|Name|Filter)?$/, /string|bytes|int(?:16|32)/, ADDRESSES],
    ['a topic’s name', /Topics?(?:\.?Names?|Regex|Pattern|Filter)?$|TopicData\.Name$/, /string/, ['topic-name']],
    ['a topic’s id', /Topics?\.?(?:Ids?|Uuids?)$/, /./, ['topic-id']],
    ['a group id', /Groups?(?:\.?Ids?|Names?)?(?:Pattern|Filters?)?$/, /string/, ['group-id']],
    ['a transactional id', /TransactionalId\w*$/, /./, ['transactional-id']],
    ['a resource or a coordinator’s key', /ResourceName\w*$|Coordinator.*Keys?$/, /string/, ['group-id']],
    ['records', /Records$/, /^(?:bytes|records)$/, ['records']],
  ])('is known for each field whose name suggests %s', (_, name, type, kinds) => {
    const suggested = rows.filter((row) => name.test(nameOf(row)) && type.test(row.field.type))
    expect(suggested.length).toBeGreaterThan(2)
    const lacking = suggested.filter(({ contents }) => !contents.some(({ kind }) => kinds.includes(kind)))
    expect(lacking.map(nameOf), 'Add these to LISTED in codec/broker/field-contents.ts').toEqual([])
  })

  it('is listed only for fields that exist', () => {
    const names = new Set(rows.map(nameOf))
    const listed = [...LISTED_CONTENTS.keys(), ...LATER_FIELDS.map(([name]) => name)]
    expect(listed.filter((name) => !names.has(name))).toEqual([])
  })

  it.each([
    ['MetadataRequest.Topics.Name', [{ kind: 'topic-name' }]],
    ['ReadShareGroupStateRequest.GroupId', [{ kind: 'group-id', isUnmarked: true }]],
    ['UpdateRaftVoterResponse.CurrentLeader.Port', [{ kind: 'controller-address' }]],
    ['StreamsGroupHeartbeatRequest.UserEndpoint.Host', [{ kind: 'application-address' }]],
    ['MetadataResponse.Brokers.NodeId', []],
    [
      'DescribeConfigsRequest.Resources.ResourceName',
      [
        { kind: 'topic-name', condition: 'if ResourceType is 2', isUnmarked: true },
        { kind: 'group-id', condition: 'if ResourceType is 32', isUnmarked: true },
      ],
    ],
  ])('%s', (name, contents) => expect(rowOf(name).contents).toEqual(contents))
})

it.each([
  ['MetadataResponse.Brokers.Port', '0+', '0.10.0 or earlier'],
  ['FindCoordinatorResponse.Port', '0-3', '0.10.0 or earlier'],
  ['FindCoordinatorResponse.Coordinators.Port', '4+', '3.0'],
  ['ProduceResponse.NodeEndpoints.Host', '10+', '3.7'],
  ['ApiVersionsResponse.FinalizedFeatures.Name', '3+', '2.7'],
])('%s has the versions %s, and came with %s', (name, versions, release) => {
  expect([rowOf(name).versions, nameRelease(rowOf(name).release)]).toEqual([versions, release])
})

describe('the filters', () => {
  it('take a release to have its own fields already', () => {
    expect(select({ since: '3.6' })).toContain('ProduceResponse.NodeEndpoints.Host')
    expect(select({ since: '3.7' })).not.toContain('ProduceResponse.NodeEndpoints.Host')
  })

  it('know which APIs clients use', () => {
    const apis = new Set(filterRows(rows, { apis: 'clients' }).map(({ field }) => field.api.name))
    const asked = ['Fetch', 'DescribeQuorum', 'WriteTxnMarkers', 'Vote', 'LeaderAndIsr', 'ReadShareGroupState']
    expect(asked.filter((name) => apis.has(name))).toEqual(asked.slice(0, 3))
  })

  it('find a message or a path if no name matches', () => {
    expect(select({ name: 'Coordinators[].Port' })).toEqual(['FindCoordinatorResponse.Coordinators.Port'])
    expect(select({ name: 'SaslHandshakeRequest' })).toEqual(['SaslHandshakeRequest.Mechanism'])
    expect(select({ name: '(*' })).toEqual([])
  })

  it.each(['port', 'topic id', 'ErrorCode', 'hots', 'what does ErrorMessage mean?'])(
    'give as many rows as the search promises for “%s”',
    (query) => {
      const { name, href } = searchAll(query, index).findLast(({ kind }) => kind === 'field')!
      const input = Object.fromEntries(new URLSearchParams(href.replace('reference/fields/#1.', '')))
      expect(name).toBe(`All ${select(input).length} fields`)
    },
  )
})

it('copies rows in three formats', () => {
  const copied = [rowOf('FindCoordinatorRequest.Key')]
  const holds = 'Group id in v0, or if KeyType is 0. Transactional id if KeyType is 1'
  expect(ROW_FORMATS.CSV!(copied)).toBe(
    `Message,Path,Type,Versions,First release,Holds\r\nFindCoordinatorRequest,Key,string,0-3,0.10.0 or earlier,"${holds}"\r\n`,
  )
  expect(ROW_FORMATS.Markdown!(copied).split('\n').slice(1, 3)).toEqual([
    '| --- | --- | --- | --- | --- | --- |',
    `| FindCoordinatorRequest | Key | string | 0-3 | 0.10.0 or earlier | ${holds} |`,
  ])
  expect(JSON.parse(ROW_FORMATS.JSON!([rowOf('ProduceRequest.TopicData.TopicId')]))).toEqual({
    formatVersion: 1,
    fields: [
      {
        message: 'ProduceRequest',
        apiKey: 0,
        side: 'request',
        path: 'TopicData[].TopicId',
        type: 'uuid',
        versions: '13+',
        firstRelease: '4.1',
        entityType: null,
        holds: [{ kind: 'topic-id', condition: null }],
      },
    ],
  })
})
