import { beforeEach, describe, expect, test } from 'vitest'
import { API, encodeFrame, encodeRecords, exampleFrame, getApi, type Side, utf8Encode } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { markSelectionIncidental, selectionStore } from '../../document/selection.ts'
import { bytesOfPart, findFirstPart, listParts } from './list-parts.ts'

const GZIP = 1
const PARTITION = 'body.TopicData[0].PartitionData[0]'
const BATCH = `${PARTITION}.Records.batch[0]`

function open(bytes: Uint8Array, apiKey: number, version: number, side: Side = 'request'): ByteDocument {
  return createByteDocument({ id: side, bytes, spec: { format: 'size+header+body', side, apiKey, version } })
}

async function openProduce(count: number, attributes = 0): Promise<ByteDocument> {
  const batch = { attributes, records: Array.from({ length: count }, () => ({ key: utf8Encode('k'), value: null })) }
  const records = await encodeRecords([batch])
  const body = { topicData: [{ name: 't', partitionData: [{ index: 0, records }] }] }
  const document = open(encodeFrame({ side: 'request', apiKey: API.Produce, version: 9, body }), API.Produce, 9)
  await document.openSmall()
  return document
}

const openSyncGroup = (version: number): ByteDocument =>
  open(exampleFrame(getApi('SyncGroup')!, 'request', version), API.SyncGroup, version)

const partsOf = (document: ByteDocument) => listParts([{ document, title: 'Request' }])
const labelsOf = (document: ByteDocument): string[] => partsOf(document).map(({ label }) => label)
const firstOf = (document: ByteDocument) =>
  (['copy', 'share'] as const).map((purpose) => findFirstPart(partsOf(document), purpose, document)!.label)
const click = (path: string): void => selectionStore.getState().select('request', path, 'tree')
const drag = (start: number, end: number): void =>
  selectionStore.setState({ range: { document: 'request', start, end } })

beforeEach(() => selectionStore.getState().clear())

describe.each([1, 3, 500])('in a batch of %i records', (count) => {
  const record = `Record[${count - 1}]`
  const path = `${BATCH}.records[${count - 1}]`
  const outer = ['Request', 'Request body', 'PartitionData[0]', 'RecordBatch[0]']

  test('a value has its record, its batch and its element around it', async () => {
    const document = await openProduce(count)
    click(`${path}.value`)
    expect(labelsOf(document)).toEqual([...outer, record, 'value'])
    expect(firstOf(document)).toEqual(['Request', record])
    expect(partsOf(document).map(({ highlight }) => highlight?.name)).toEqual([
      ...Array<string>(5).fill('value'),
      undefined,
    ])
    markSelectionIncidental()
    expect(firstOf(document)).toEqual(['Request', 'Request'])
    expect(partsOf(document).filter(({ highlight }) => highlight)).toEqual([])
  })

  test('a selected record is listed once, and Share begins with it', async () => {
    const document = await openProduce(count)
    click(path)
    expect(labelsOf(document)).toEqual([...outer, record])
    expect(firstOf(document)).toEqual(['Request', record])
  })

  test('a compressed record has the batch on the wire around it', async () => {
    const document = await openProduce(count, GZIP)
    click(`${path}.key`)
    expect(labelsOf(document)).toEqual([...outer, ...(count > 1 ? ['Decompressed'] : []), record, 'key'])
    expect(firstOf(document)).toEqual(['Request', record])
  })
})

test.each([3, 5])(
  'an assignment of SyncGroup v%i is its content, whether clicked, dragged or around a field',
  (version) => {
    const document = openSyncGroup(version)
    const { layout } = document.store.getState()
    const path = 'body.Assignments[0].Assignment'
    const row = layout.row(path)
    const content = { start: layout.end(row + 1), end: layout.end(row) }
    const findAssignment = () =>
      partsOf(document)
        .filter(({ label }) => label === 'Assignment')
        .map(bytesOfPart)
    for (const field of ['', '.version', '.AssignedPartitions[0].Topic']) {
      click(path + field)
      expect(findAssignment()).toMatchObject([content])
    }
    drag(content.start, content.end)
    expect(labelsOf(document)).toEqual(['Request', 'Request body', 'Assignments[0]', 'Assignment'])
    expect(firstOf(document)).toEqual(['Assignment', 'Assignment'])
    drag(content.start - 1, content.end)
    expect(firstOf(document)).toEqual(['Selected bytes', 'Selected bytes'])
  },
)

test('a string keeps its length, and outside any element Share begins with the frame', () => {
  const document = openSyncGroup(3)
  click('body.GroupId')
  const { start, end } = bytesOfPart(partsOf(document).at(-1)!)
  expect(end - start).toBe(2 + 'shop'.length)
  expect(firstOf(document)).toEqual(['Request', 'Request'])
  expect(partsOf(document)[0]!.highlight?.name).toBe('GroupId')
})

test('bytes that are dragged across two records are in their batch, and in no record', async () => {
  const document = await openProduce(3)
  const { layout } = document.store.getState()
  const start = layout.start(layout.row(`${BATCH}.records[1]`))
  drag(start - 1, start + 1)
  expect(labelsOf(document).slice(-2)).toEqual(['RecordBatch[0]', 'Selected bytes'])
  drag(0, layout.bytes.length)
  expect(labelsOf(document)).toEqual(['Request', 'Request body'])
})
