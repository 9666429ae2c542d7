import { expect, it } from 'vitest'
import { API, decodeFrame, encodeFrame, getApi, openCompressed, type StructValue } from '../../index.ts'
import { largeFetch } from '../../testdata/large-frames.ts'
import { namePlace } from './owners.ts'

const ID = '6rNlDFV4Ek12d_LIgoOGjg'

function place(name: string, version: number, body: StructValue, path: string, names?: Map<string, string>) {
  const spec = { side: 'response', apiKey: getApi(name)!.apiKey, version } as const
  const layout = decodeFrame(encodeFrame({ ...spec, body }), spec)
  return namePlace(layout, layout.row(`body.${path}`), names).join(' / ')
}

const partitions = [{ partitionIndex: 8, isrNodes: [3] }]
const metadata: StructValue = {
  brokers: [{ nodeId: 4 }],
  topics: [{ name: 'orders', partitions }, { name: null, topicId: ID }, { name: '' }, { name: 'a\nb' }],
}

it.each([
  ['ControllerId', 'ControllerId'],
  ['Brokers[0].Port', 'broker 4 / Port'],
  ['Topics[0].Partitions', 'orders / Partitions'],
  ['Topics[0].Partitions[0]', 'orders-8 / Partitions[0]'],
  ['Topics[0].Partitions[0].IsrNodes[0]', 'orders-8 / IsrNodes[0]'],
  ['Topics[1].ErrorCode', '6rNlDF… / ErrorCode'],
  ['Topics[2]', 'Topics[2]'],
  ['Topics[2].ErrorCode', 'Topics[2] / ErrorCode'],
  ['Topics[3].ErrorCode', 'a\\nb / ErrorCode'],
])('%s is %s', (path, expected) => expect(place('Metadata', 12, metadata, path)).toBe(expected))

it('names a topic id as the conversation does', () => {
  const body = { responses: [{ topicId: ID, partitions: [{ partitionIndex: 8 }] }] }
  const path = 'Responses[0].Partitions[0].ErrorCode'
  expect(place('Fetch', 13, body, path)).toBe('6rNlDF…-8 / ErrorCode')
  expect(place('Fetch', 13, body, path, new Map([[ID, 'orders']]))).toBe('orders-8 / ErrorCode')
})

it('names groups, members and config resources', () => {
  const groups = [{ groupId: 'billing', members: [{ memberId: 'm-7', clientId: 'app' }] }]
  expect(place('DescribeGroups', 5, { groups }, 'Groups[0].Members[0].ClientHost')).toBe('billing / m-7 / ClientHost')
  const results = [{ resourceType: 2, resourceName: 'orders', configs: [{ name: 'retention.ms', value: '1' }] }]
  expect(place('DescribeConfigs', 4, { results }, 'Results[0].Configs[0].Value')).toBe('orders / retention.ms / Value')
})

it('names the partition of a record, also through compression', async () => {
  const wire = decodeFrame(await largeFetch(2), { side: 'response', apiKey: API.Fetch, version: 12 })
  const batch = (i: number) => `body.Responses[0].Partitions[${i}].Records.batch[0]`
  expect(namePlace(wire, wire.row(`${batch(0)}.records[1].value`))).toEqual(['orders-100', 'Record[1]', 'value'])
  const inner = await openCompressed(wire, wire.row(`${batch(1)}.compressedRecords`))
  expect(namePlace(inner, inner.row(`${batch(1)}.records[1].value`))).toEqual(['orders-101', 'Record[1]', 'value'])
  expect(namePlace(inner, inner.row(`${batch(1)}.records[1]`))).toEqual(['orders-101', 'RecordBatch[0]', 'Record[1]'])
})
