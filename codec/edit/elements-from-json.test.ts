import { expect, it } from 'vitest'
import { utf8Encode } from '../bytes/utf8.ts'
import { decodeFrame, exampleFrame, getApi } from '../index.ts'
import { elementsFromJson } from './elements-from-json.ts'

const RECORDS = 'body.TopicData[0].PartitionData[0].Records.batch[0].records'
const layout = decodeFrame(exampleFrame(getApi('Produce')!, 'request', 9), { side: 'request' })

it.each([1, 3, 500])('reads %i records with their keys, values and headers', (count) => {
  const json = JSON.stringify(Array.from({ length: count }, () => ({ key: 'a', value: { n: 1 }, headers: { h: 'b' } })))
  const record = { key: utf8Encode('a'), value: utf8Encode('{"n":1}'), headers: [{ key: 'h', value: utf8Encode('b') }] }
  expect(elementsFromJson(layout, RECORDS, json)).toEqual(Array.from({ length: count }, () => record))
})

it('takes an object without a key and a value for the value, and a key alone for a tombstone', () => {
  expect(elementsFromJson(layout, RECORDS, '[{"id":1},{"key":"a"}]')).toEqual([
    { key: null, value: utf8Encode('{"id":1}') },
    { key: utf8Encode('a'), value: null, headers: [] },
  ])
})

it.each([
  [
    RECORDS,
    '[{"key":"a"},{"key":"a","vaule":"b"}]',
    'records[1]: expected only key, value, headers, but found "vaule"',
  ],
  [RECORDS, '[{"value":"a","headers":"h=1"}]', 'records[0].headers: expected an array or an object'],
  [RECORDS, '[{"value":"a","headers":[{"key":"h","val":1}]}]', 'headers[0]: expected only key, value, but found "val"'],
  [`${RECORDS}[0].headers`, '[{"key":"h","val":1}]', 'headers[0]: expected only key, value, but found "val"'],
])('drops no member of the JSON for %s: %s', (path, json, message) => {
  expect(() => elementsFromJson(layout, path, json)).toThrow(message)
})
