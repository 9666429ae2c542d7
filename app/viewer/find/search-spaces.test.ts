import { expect, it } from 'vitest'
import {
  API,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  exampleFrame,
  getApi,
  labelValue,
  type Layout,
  listApis,
  namePlace,
} from '../../../codec/index.ts'
import { largeFetch, largeMetadata } from '../../../codec/testdata/large-frames.ts'
import { isCommonApi, sweep } from '../../../codec/testdata/levels.ts'
import { describeEntry } from '../tree/describe-row.ts'
import { ALL_OPEN } from '../tree/expansion.ts'
import { flattenLayout } from '../tree/flatten.ts'
import { rowName } from '../tree/row-labels.ts'
import type { FrameQuery } from './find-matches.ts'
import { findInSpaces, openSpaces } from './search-spaces.ts'
import { withOwnSecrets } from '../../../codec/testdata/planted-secrets.ts'

async function search(wire: Layout, text: string, options: Partial<FrameQuery> = {}) {
  const spaces = await openSpaces(wire, new AbortController().signal)
  return findInSpaces(spaces!, { text, form: 'any', ...options }).map(({ space, start, row, as }) => {
    const layout = space?.layout ?? wire
    return `${namePlace(layout, row ?? layout.at(start)).join(' / ')}: ${as}`
  })
}

const metadata = decodeFrame(largeMetadata(), { side: 'response', apiKey: API.Metadata, version: 12 })
const fetch = decodeFrame(await largeFetch(3), { side: 'response', apiKey: API.Fetch, version: 12 })

it.each([
  ['leader_not_av', [9, 19, 29, 39].map((topic) => `payments.t${topic}-7 / ErrorCode: value`)],
  ['PAYMENTS.T21', ['payments.t21 / Name: text']],
  ['"payments.t2"', ['payments.t2 / Name: value']],
  ['A0A3A6A9-acaf-b2b5-b8bb-bec1c4c7cacd', ['payments.t0 / TopicId: uuid']],
  ['oKOmqayvsrW4u77BxMfKzQ', ['payments.t0 / TopicId: uuid']],
  ['oKOmqayvsrW4u77BxM', ['payments.t0 / TopicId: value']],
  ['Topics[21]', ['payments.t21 / Topics[21]: name']],
  ['the leader', []],
  ['Payments.t21-1', ['payments.t21-1 / Partitions[1]: name']],
  ['t21-11', ['payments.t21-11 / Partitions[11]: name']],
  ['payments.t21-12', []],
  ['broker 2', ['broker 2 / Brokers[1]: name']],
])('finds %s', async (text, expected) => expect(await search(metadata, text)).toEqual(expected))

it('tells a partition from a topic whose name ends in a number, also by its id', async () => {
  const topicId = 'oKOmqayvsrW4u77BxMfKzQ'
  const options = { topicNames: new Map([[topicId, 'events-2']]) }
  for (const [version, key] of [
    [12, { topic: 'events-2' }],
    [13, { topicId }],
  ] as const) {
    const body = { topics: [{ ...key, partitions: [{ partition: 1 }, { partition: 2 }] }] }
    const request = decodeFrame(encodeFrame({ side: 'request', apiKey: API.Fetch, version, body }))
    expect(await search(request, 'events-2', options)).toEqual([expect.stringContaining('/ Topic')])
    expect(await search(request, 'events-2-2', options)).toEqual([expect.stringContaining('/ Partitions[1]: name')])
    expect(await search(request, '-2', options)).not.toContainEqual(expect.stringContaining(': name'))
  }
})

it('finds a name once for each field, but not as hex or as a number', async () => {
  expect(await search(metadata, 'isrnodes')).toHaveLength(480)
  expect(await search(metadata, 'IsrNodes', { form: 'hex' })).toEqual([])
  expect(await search(metadata, 'IsrNodes', { form: 'number' })).toEqual([])
})

it('takes valid hex for no part of a name', async () => {
  expect(await search(metadata, 'ff')).toEqual(await search(metadata, 'ff', { form: 'hex' }))
})

it('finds lengths only where the tree lists them', async () => {
  expect(await search(fetch, 'valueLength')).toEqual([])
  expect(await search(fetch, 'valueLength', { isEveryField: true })).toHaveLength(6)
})

it.each([
  ['GRÖßE', 'value: text'],
  ['timestampDelta', 'timestampDelta: name'],
])('finds %s in plain and compressed batches, in the order of the bytes', async (text, end) => {
  const records = [100, 101, 102].flatMap((partition) => [0, 1].map((i) => `orders-${partition} / Record[${i}]`))
  expect(await search(fetch, text)).toEqual(records.map((record) => `${record} / ${end}`))
})

it('finds a secret only while it is shown', async () => {
  const login = decodeFrame(withOwnSecrets(exampleFrame(getApi('SaslAuthenticate')!, 'request', 2)), {
    side: 'request',
  })
  const password = login.value(login.row('body.AuthBytes.password')) as string
  for (const text of [
    password,
    password.toUpperCase(),
    `"${password}"`,
    Buffer.from(`\0${password}`).toString('hex'),
  ]) {
    expect(await search(login, text), text).toEqual([])
    expect(await search(login, text, { showsSecrets: true }), text).toHaveLength(1)
  }
})

it.each(sweep(listApis(), { landing: isCommonApi }))(
  '$name: each shown name and scalar value finds its row',
  { tags: 'landing' },
  (api) => {
    for (const side of ['request', 'response'] as const)
      for (const version of [api.versions.lo, api.versions.hi])
        for (const isCompact of [true, false]) {
          const wire = decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
          const flat = flattenLayout(wire, { isCompact, expansion: ALL_OPEN })
          for (let entry = 0; entry < flat.length; entry++) {
            const row = flat.row(entry)
            const hasValue = wire.isLeaf(row) && !wire.shape(row).secret && !flat.absent(entry)
            const values = hasValue ? [labelValue(wire, row).text, describeEntry(flat, entry, null).meaning] : []
            // A long value is shown up to an ellipsis.
            for (const text of [rowName(flat, entry), ...values].map((one) => one.split('…')[0]!).filter(Boolean)) {
              const found = findInSpaces(
                { wire, contents: [], skipped: '' },
                { text, form: 'any', isEveryField: !isCompact },
              )
              const rows = found.map((match) => match.row ?? wire.at(match.start))
              expect(rows, `${text} in ${side} v${version} at ${wire.path(row)}`).toContain(row)
            }
          }
        }
  },
)

it.each(sweep(listApis(), { landing: isCommonApi }))(
  '$name: a truncated response is searched, and each match has a place',
  { tags: 'landing' },
  async (api) => {
    const spec = { side: 'response', apiKey: api.apiKey, version: api.versions.hi } as const
    const bytes = exampleFrame(api, spec.side, spec.version)
    for (let length = 0; length < bytes.length; length += 5) {
      const found = await search(decodeFrame(bytes.subarray(0, length), spec), 'e', { isEveryField: true })
      expect(found.join()).not.toMatch(/undefined|NaN/)
      if (length > 0) expect(found).not.toEqual([])
    }
  },
)

it('names the member that a topic is assigned to', async () => {
  const assignmentOf = (topic: string) => new Uint8Array(Buffer.from(`\0\0\0\0\0\x01\0\x05${topic}\0\0\0\0\0\0\0\0`))
  const assignments = ['rents', 'sales'].map((topic, i) => ({ memberId: `m-${i}`, assignment: assignmentOf(topic) }))
  const body = { protocolType: 'consumer', assignments }
  const sync = decodeFrame(encodeFrame({ side: 'request', apiKey: API.SyncGroup, version: 5, body }))
  expect(await search(sync, 'SALES')).toEqual(['m-1 / sales / Topic: text'])
})

it('finds names in a large plain batch that is not laid out yet, and its text once', { tags: 'landing' }, async () => {
  const records = Array.from({ length: 5000 }, (_, i) => ({ key: null, value: new TextEncoder().encode(`sale-${i}.`) }))
  const body = { responses: [{ topic: 'sales', partitions: [{ records: await encodeRecords([{ records }]) }] }] }
  const spec = { side: 'response', apiKey: API.Fetch, version: 12 } as const
  const bytes = encodeFrame({ ...spec, body })
  const wire = decodeFrame(bytes, spec).subject.read(bytes, 1000)
  expect(wire.rowCount).toBeLessThan(1000)
  expect(await search(wire, 'Record[4711]')).toEqual([expect.stringMatching(/^sales-0 .*Record\[4711\]: name$/)])
  expect(await search(wire, 'sale-4711.')).toHaveLength(1)
})
