import { expect, test } from 'vitest'
import { decodeFrame, encodeFrame, exampleFrame, frameParts, getApi, hexEncode } from '../../index.ts'
import { labelType } from './labels.ts'

const RECORDS = 'body.TopicData[0].PartitionData[0].Records'
const produce = (version: number) => exampleFrame(getApi('Produce')!, 'request', version)
const allTopics = (version: number) => encodeFrame({ side: 'request', apiKey: 3, version, body: { topics: null } })

test.each([
  ['02', '1 element (stored as N+1)', 'body.TopicData.length', produce(9)],
  ['00000001', '1 element', 'body.TopicData.length', produce(8)],
  ['c801', '199 bytes (stored as N+1)', `${RECORDS}.length`, produce(9)],
  ['14', '10 (zigzag)', `${RECORDS}.batch[0].records[0].keyLength`, produce(9)],
  ['00', 'null (stored as 0)', 'body.Topics.length', allTopics(12)],
  ['ffffffff', 'null (stored as -1)', 'body.Topics.length', allTopics(1)],
])('%s reads "%s"', (hex, label, path, bytes) => {
  const part = frameParts(decodeFrame(bytes, { side: 'request' })).find((part) => part.path === path)!
  expect([hexEncode(bytes.subarray(part.start, part.end)), part.value]).toEqual([hex, label])
})

test.each([
  ['body.Acks', 'int16', 'int16'],
  ['header.clientId', 'string?', 'string?'],
  ['body.TransactionalId', 'string?', 'compact_string?'],
  ['body.TopicData', '[]TopicProduceData', 'compact []TopicProduceData'],
  [RECORDS, 'records?', 'compact_records?'],
])('%s is %s in a classic version and %s in a flexible one', (path, ...types) => {
  const layouts = [8, 9].map((version) => decodeFrame(produce(version), { side: 'request' }))
  expect(layouts.map((layout) => labelType(layout.shape(layout.row(path))))).toEqual(types)
})
