/** Edits with `follow`: new elements continue their neighbours, and content follows a version. */
import { describe, expect, it } from 'vitest'
import {
  abortMarkerAt,
  applyEdit,
  changeVersion,
  decodeFrame,
  type Edit,
  editAndReport,
  encodeRecords,
  exampleFrame,
  getApi,
  judgeFrame,
  type Layout,
  listFillings,
  listVersionChoices,
  meaningsOf,
  type RecordBatch,
  type Side,
  startValue,
  type Value,
} from '../../index.ts'
import { valueOfRow } from '../../message/value.ts'
import { openBatches } from '../../records/opened-batches.ts'

function example(name: string, version: number, side: Side = 'request'): Layout {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}

async function follow(first: Layout, ...edits: Edit[]): Promise<Layout> {
  let layout = first
  for (const edit of edits) layout = layout.subject.read(await applyEdit(layout, { ...edit, follow: true }))
  return layout
}

const at = (layout: Layout, path: string): Value => valueOfRow(layout.tape, layout.row(path))
const set = (path: string, value: Value): Edit => ({ op: 'set', path, value })
const add = (path: string, count = 1): Edit => ({ op: 'insert', path, values: Array<undefined>(count).fill(undefined) })
const batchesAt = (layout: Layout, path: string) => openBatches(layout, layout.row(path))
const bytesAt = (layout: Layout, path: string): Uint8Array =>
  layout.bytes.slice(layout.start(layout.row(path)), layout.end(layout.row(path)))

const PRODUCED = 'body.TopicData[0].PartitionData[0].Records'
const PARTITION = 'body.Responses[0].Partitions[0]'
const FETCHED = `${PARTITION}.Records`
const LAST_TIME = 1772443800040n

describe('a new element', () => {
  it('gets the next free partition, and the other values of its neighbour', async () => {
    const layout = await follow(example('Fetch', 12), add('body.Topics[0].Partitions', 50))
    const expected = Array.from({ length: 51 }, (_, partition) => ({ partition, partitionMaxBytes: 1048576 }))
    expect(at(layout, 'body.Topics[0].Partitions')).toMatchObject(expected)
  })

  it('is empty without follow', async () => {
    const layout = decodeFrame(await applyEdit(example('Fetch', 12), add('body.Topics[0].Partitions')))
    expect(at(layout, 'body.Topics[0].Partitions[1]')).toMatchObject({ partition: 0, partitionMaxBytes: 0 })
  })

  it('has an empty name to type, or a numbered one', async () => {
    const start = example('Fetch', 12)
    const copy: Edit = { op: 'insert', path: 'body.Topics', value: at(start, 'body.Topics[0]') }
    const layout = await follow(start, copy, add('body.Topics'), add('body.Topics', 2))
    const names = ['orders', 'orders-2', '', 'new-1', 'new-2']
    expect(at(layout, 'body.Topics')).toMatchObject(names.map((topic) => ({ topic })))
  })

  it('keeps a given value that repeats a key, unless it is a copy', async () => {
    const value = { partition: 0, fetchOffset: 7n }
    const layout = await follow(example('Fetch', 12), { op: 'insert', path: 'body.Topics[0].Partitions', value })
    expect(at(layout, 'body.Topics[0].Partitions[1]')).toMatchObject(value)
  })

  it('is modelled on the example in an empty list', async () => {
    const layout = await follow(example('Fetch', 12), set('body.Topics', []), add('body.Topics'))
    expect(layout.bytes).toEqual(example('Fetch', 12).bytes)
  })

  it.each([
    ['ListConfigResources', 1, 'request', 'ResourceTypes', [2, 4, 8]],
    ['ListGroups', 5, 'request', 'StatesFilter', ['Stable', 'PreparingRebalance', 'CompletingRebalance']],
    ['SaslHandshake', 1, 'response', 'Mechanisms', ['PLAIN', 'SCRAM-SHA-256', 'GSSAPI', 'SCRAM-SHA-512']],
    [
      'DescribeClientQuotas',
      1,
      'request',
      'Components',
      ['client-id', 'user', 'ip'].map((entityType) => ({ entityType })),
    ],
  ] as const)('takes a free named value of an enumeration in %s', async (api, version, side, name, expected) => {
    const layout = await follow(example(api, version, side), add(`body.${name}`), add(`body.${name}`))
    expect(at(layout, `body.${name}`)).toMatchObject(expected)
  })

  it('gets another entity, where that is its key', async () => {
    const layout = await follow(example('AlterClientQuotas', 1), add('body.Entries', 2))
    const entities = ['shop-1', 'shop-2', 'shop-3'].map((entityName) => [{ entityType: 'client-id', entityName }])
    expect(at(layout, 'body.Entries')).toMatchObject(entities.map((entity) => ({ entity })))
    expect((await judgeFrame(layout.bytes)).status).toBe('valid')
  })

  it('continues a range of offsets', async () => {
    const path = `${PARTITION}.AcquiredRecords`
    const layout = await follow(example('ShareFetch', 1, 'response'), add(path))
    expect(at(layout, `${path}[1]`)).toMatchObject({ firstOffset: 3n, lastOffset: 5n })
  })

  it('starts a nested value in the version of its sibling', async () => {
    const layout = await follow(example('JoinGroup', 9), add('body.Protocols'))
    expect(at(layout, 'body.Protocols[2]')).toMatchObject({
      name: '',
      metadata: Uint8Array.of(0, 1, 0, 0, 0, 0, 255, 255, 255, 255, 0, 0, 0, 0),
    })
  })

  it.each([2, 9, 13])('is a partition with one record of the right format in Produce v%i', async (version) => {
    const layout = await follow(example('Produce', version), add('body.TopicData[0].PartitionData'))
    const [batch, ...others] = await batchesAt(layout, 'body.TopicData[0].PartitionData[1].Records')
    expect(batch).toMatchObject({ baseOffset: 0n, baseTimestamp: LAST_TIME, records: [{ key: null }] })
    expect([batch!.magic ?? 2, others.length]).toEqual([version === 2 ? 1 : 2, 0])
    if (version > 2) expect((await judgeFrame(layout.bytes)).status).toBe('valid')
  })
})

describe('batches', () => {
  const offsetsOf = async (layout: Layout) => (await batchesAt(layout, FETCHED)).map(({ baseOffset }) => baseOffset)
  const watermarksOf = (layout: Layout) =>
    ['HighWatermark', 'LastStableOffset'].map((name) => at(layout, `${PARTITION}.${name}`))

  it.each([0, 1, 4])('continue offsets, time and sequences, and move the watermarks, with codec %i', async (codec) => {
    const batch = `${FETCHED}.batch[0]`
    const producer = [
      set(`${batch}.producerId`, 4n),
      set(`${batch}.baseSequence`, 10),
      set(`${batch}.attributes`, codec),
    ]
    const start = await follow(example('Fetch', 12, 'response'), ...producer)
    const copy: Edit = { op: 'insert', path: `${FETCHED}.batch`, value: bytesAt(start, batch) }
    const layout = await follow(start, copy, add(FETCHED), add(`${batch}.records`))
    expect(await batchesAt(layout, FETCHED)).toMatchObject([
      { baseOffset: 0n, baseSequence: 10 },
      { baseOffset: 4n, baseSequence: 14, baseTimestamp: LAST_TIME },
      { baseOffset: 7n, baseSequence: 17, baseTimestamp: LAST_TIME + 40n },
    ])
    expect([watermarksOf(layout), layout.problems]).toEqual([[8n, 8n], []])
    const shorter = await follow(
      layout,
      { op: 'move', path: `${FETCHED}.batch[2]`, to: 0 },
      { op: 'remove', path: `${FETCHED}.batch[1]` },
    )
    expect([await offsetsOf(shorter), watermarksOf(shorter)]).toEqual([
      [0n, 1n],
      [4n, 4n],
    ])
  })

  it('leave a watermark before their end, and never pass one beyond it', async () => {
    const typed = [set(`${PARTITION}.HighWatermark`, 4n), set(`${PARTITION}.LastStableOffset`, 1n)]
    const layout = await follow(example('Fetch', 12, 'response'), ...typed, add(FETCHED, 2))
    expect(watermarksOf(layout)).toEqual([5n, 1n])
  })

  it('keep an offset that was typed wrong', async () => {
    const edits = [add(FETCHED), set(`${FETCHED}.batch[1].baseOffset`, 1n), add(`${FETCHED}.batch[0].records`)]
    expect(await offsetsOf(await follow(example('Fetch', 12, 'response'), ...edits))).toEqual([0n, 1n])
  })

  it('stay ascending after compaction', async () => {
    const records = [0, 4, 5].map((offsetDelta) => ({ offsetDelta, key: null, value: null }))
    const compacted = set(FETCHED, await encodeRecords([{ lastOffsetDelta: 6, records }]))
    const insert: Edit = { op: 'insert', path: `${FETCHED}.batch[0].records`, index: 2, values: [undefined, undefined] }
    const [batch] = await batchesAt(await follow(example('Fetch', 12, 'response'), compacted, insert), FETCHED)
    expect([batch!.records.map(({ offsetDelta }) => offsetDelta), batch!.lastOffsetDelta]).toEqual([[0, 4, 5, 6, 7], 7])
  })

  it('start at the watermark where records were null', async () => {
    const empty = await follow(example('Fetch', 12, 'response'), { op: 'null', path: FETCHED })
    const layout = await follow(empty, set(FETCHED, startValue(empty, empty.row(FETCHED))!))
    expect([await offsetsOf(layout), watermarksOf(layout)]).toEqual([[3n], [4n, 4n]])
  })

  const abort = (layout: Layout) => follow(layout, abortMarkerAt(layout, layout.row(FETCHED))!.edit)
  const abortsOf = (layout: Layout) => at(layout, `${PARTITION}.AbortedTransactions`)

  it.each([4, 12, 17])('become an aborted transaction with a marker in Fetch v%i', async (version) => {
    const layout = await abort(example('Fetch', version, 'response'))
    expect(await batchesAt(layout, FETCHED)).toMatchObject([
      { attributes: 0x10, producerId: 0n, producerEpoch: 0, baseSequence: 0 },
      { attributes: 0x30, producerId: 0n, producerEpoch: 0 },
    ])
    expect([abortsOf(layout), layout.problems]).toEqual([[{ producerId: 0n, firstOffset: 0n }], []])
  })

  it('get a batch to abort if there is none', async () => {
    const start = example('Fetch', 12, 'response')
    expect(abortsOf(await abort(await abort(start)))).toMatchObject([{ firstOffset: 0n }, { firstOffset: 4n }])
    expect(abortsOf(await abort(await follow(start, { op: 'null', path: FETCHED })))).toMatchObject([
      { firstOffset: 3n },
    ])
  })

  it('are listed as aborted only while their marker says so, and at their offset', async () => {
    const layout = await abort(await follow(example('Fetch', 12, 'response'), add(FETCHED)))
    const type = `${FETCHED}.batch[2].records[0].key.Type`
    expect(abortsOf(await follow(layout, set(type, 1)))).toEqual([])
    expect(abortsOf(await follow(layout, set(type, 1), set(type, 0)))).toMatchObject([{ firstOffset: 3n }])
    expect(abortsOf(await follow(layout, { op: 'remove', path: `${FETCHED}.batch[2]` }))).toEqual([])
    const shorter = await follow(layout, { op: 'remove', path: `${FETCHED}.batch[0].records[2]` })
    expect(abortsOf(shorter)).toMatchObject([{ firstOffset: 2n }])
  })

  it('end with an abort marker of the last producer', async () => {
    const start = await follow(example('Fetch', 12, 'response'), set(`${FETCHED}.batch[0].producerId`, 4n))
    const { edit, typePath } = abortMarkerAt(start, start.row(FETCHED))!
    const layout = await follow(start, edit)
    expect((await batchesAt(layout, FETCHED))[1]).toMatchObject({
      baseOffset: 3n,
      attributes: 0x30,
      producerId: 4n,
      records: [{ key: new Uint8Array(4), value: new Uint8Array(6) }],
    })
    expect(watermarksOf(layout)).toEqual([4n, 4n])
    expect(meaningsOf(layout, layout.row(typePath))?.values[1]?.name).toMatch(/^COMMIT, /)
    const changed = await follow(layout, set(typePath, 2))
    expect(changed.shape(changed.row(`${FETCHED}.batch[1].records[0].value`)).carries).toBe('LeaderChangeMessage v0')
    expect(changed.problems).toEqual([])
    for (const other of [example('Fetch', 3, 'response'), example('Produce', 9)])
      expect(abortMarkerAt(other, Math.max(other.row(FETCHED), other.row(PRODUCED)))).toBeUndefined()
  })
})

describe('a nested version', () => {
  const METADATA = 'body.Protocols[0].Metadata'
  const VERSION = `${METADATA}.version`

  it('keeps shared fields, gives new ones their default, and names dropped values other than the default', async () => {
    const layout = await follow(example('JoinGroup', 9), set(VERSION, 3), set(`${METADATA}.RackId`, 'eu'))
    expect(['Topics', 'GenerationId'].map((name) => at(layout, `${METADATA}.${name}`))).toEqual([
      ['orders', 'payments'],
      -1,
    ])
    const { bytes, dropped } = await editAndReport(layout, { ...set(VERSION, 1), follow: true })
    expect([bytes, dropped]).toEqual([example('JoinGroup', 9).bytes, ['RackId']])
  })

  it('is only a number without follow, or if it is unknown', async () => {
    const start = example('JoinGroup', 9)
    const plain = await applyEdit(start, set(VERSION, 3))
    expect(plain).toHaveLength(start.bytes.length)
    expect((await judgeFrame(plain)).message).toMatch(
      /^The frame is well-formed, but the content of body.Protocols\[0\].Metadata is not. /,
    )
    const unknown = await follow(start, set(VERSION, 9))
    expect(unknown.bytes).toHaveLength(start.bytes.length)
    expect(listVersionChoices(unknown, unknown.row(VERSION))?.map(({ name }) => name)).toEqual([
      'Topics, UserData',
      'adds OwnedPartitions',
      'adds GenerationId',
      'adds RackId',
    ])
    expect((await follow(unknown, set(VERSION, 2))).bytes).toEqual((await follow(start, set(VERSION, 2))).bytes)
  })

  it('encodes the request in an Envelope again, also for another API', async () => {
    const older = await follow(example('Envelope', 0), set('body.RequestData.header.apiVersion', 4))
    const other = await follow(older, set('body.RequestData.header.apiKey', 37))
    for (const layout of [older, other]) {
      expect(layout.problems).toEqual([])
      expect(at(layout, 'body.RequestData.body.Topics[0].Name')).toBe('payments')
    }
    expect(other.shape(other.row('body.RequestData')).carries).toBe('CreatePartitionsRequest v3')
  })

  it('lets a value with a nested format be null', async () => {
    const path = 'body.Topics[0].Partitions[0].UnalignedRecords.batch[0].records[0].value'
    const start = example('FetchSnapshot', 1, 'response')
    const layout = start.subject.read(await applyEdit(start, { op: 'null', path }))
    expect([at(layout, path), layout.problems]).toEqual([null, []])
  })
})

describe('an API version', () => {
  type Change = NonNullable<ReturnType<typeof changeVersion>>
  function step({ bytes, subject }: Layout, version: number, previous?: Change) {
    const { side = 'request', apiKey = 0 } = subject
    const options = { api: getApi(apiKey)!, side, version, steps: previous?.steps }
    const change = changeVersion({ bytes, version: subject.version! }, options)!
    return { change, layout: decodeFrame(change.bytes, { side, apiKey, version }) }
  }
  const magicsOf = (batches: RecordBatch[]) => batches.map(({ magic = 2 }) => magic)

  it('joins messages into one batch that brokers accept', async () => {
    const { layout } = step(example('Produce', 2), 3)
    expect(await batchesAt(layout, PRODUCED)).toMatchObject([{ maxTimestamp: LAST_TIME, records: { length: 3 } }])
    expect((await judgeFrame(layout.bytes)).status).toBe('valid')
  })

  it('says what messages cannot hold, and restores it after other edits', async () => {
    const down = step(example('Produce', 3), 1)
    expect(down.change.dropped).toEqual(['record headers', 'record timestamps'])
    const edited = await follow(down.layout, set('body.TimeoutMs', 5))
    expect(magicsOf(await batchesAt(step(edited, 0, down.change).layout, PRODUCED))).toEqual([0, 0, 0])
    expect(at(step(edited, 3, down.change).layout, PRODUCED)).toEqual(at(example('Produce', 3), PRODUCED))
  })

  it('converts compressed batches, and drops zstd where it is not allowed', async () => {
    const compressed = (codec: number) => follow(example('Produce', 7), set(`${PRODUCED}.batch[0].attributes`, codec))
    expect(await batchesAt(step(await compressed(1), 2).layout, PRODUCED)).toMatchObject([
      { magic: 1, attributes: 1, records: { length: 3 } },
    ])
    const { change, layout } = step(await compressed(4), 6)
    expect([change.dropped, layout.bytes]).toEqual([['zstd compression'], example('Produce', 6).bytes])
  })

  it('keeps a wrong magic between versions with the same format', async () => {
    const wrong = await follow(example('Produce', 9), set(PRODUCED, at(example('Produce', 2), PRODUCED)))
    expect(magicsOf(await batchesAt(step(wrong, 10).layout, PRODUCED))).toEqual([1, 1, 1])
  })

  it('forgets the id of a topic that was renamed, and the name of one that got another id', async () => {
    const down = step(example('Fetch', 17), 12)
    const renamed = await follow(down.layout, set('body.Topics[0].Topic', 'payments'))
    const id = at(step(renamed, 13, down.change).layout, 'body.Topics[0].TopicId')
    expect(id).not.toBe(at(example('Fetch', 17), 'body.Topics[0].TopicId'))
    const up = step(example('Fetch', 12), 13)
    const other = await follow(up.layout, set('body.Topics[0].TopicId', id))
    expect(at(step(other, 12, up.change).layout, 'body.Topics[0].Topic')).toBe('payments')
  })

  it('gives a topic its id also in an array that the example leaves empty', async () => {
    const { layout } = step(await follow(example('Fetch', 12), add('body.ForgottenTopicsData')), 13)
    expect(at(layout, 'body.ForgottenTopicsData[0].TopicId')).toBe(at(layout, 'body.Topics[0].TopicId'))
  })

  it("gives SyncGroup no protocol of the example's, which would misread Connect's content", async () => {
    const start = example('SyncGroup', 4)
    const fillings = listFillings(start, start.row('body.Assignments[0].Assignment'))
    const { layout } = step(await follow(start, fillings.find(({ label }) => label === 'ConnectAssignment')!.edit), 5)
    expect([at(layout, 'body.ProtocolType'), layout.problems]).toEqual([null, []])
  })

  it('gives the request in an Envelope defaults, and names what it makes up', async () => {
    const [key, version] = ['apiKey', 'apiVersion'].map((name) => `body.RequestData.header.${name}`) as [string, string]
    const inner = example('Fetch', 8).bytes.subarray(4)
    const start = await follow(example('Envelope', 0), set('body.RequestData', inner))
    const { bytes, dropped, filled } = await editAndReport(start, { ...set(version, 13), follow: true })
    const layout = start.subject.read(bytes)
    expect(at(layout, 'body.RequestData.body.Topics[0].Partitions[0].CurrentLeaderEpoch')).toBe(-1)
    expect([at(layout, key), dropped, filled]).toEqual([1, ['Topic'], [{ name: 'TopicId', source: 'stand-in' }]])
  })

  it('gives different topics different ids, and ids different names', async () => {
    const named = await follow(example('Fetch', 12), add('body.Topics', 2), set('body.Topics[1].Topic', 'payments'))
    const { layout } = step(named, 13)
    const ids = [0, 1, 2].map((i) => at(layout, `body.Topics[${i}].TopicId`) as string)
    expect(new Set(ids).size).toBe(3)
    const names = ['orders', 'payments', `topic-${ids[2]!}`]
    expect(at(step(layout, 12).layout, 'body.Topics')).toMatchObject(names.map((topic) => ({ topic })))
  })
})
