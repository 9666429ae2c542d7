import { expect, test } from 'vitest'
import { applyEdit, decodeFrame, exampleFrame, getApi, type Layout, openAllCompressed, type Side } from '../index.ts'
import { withShortPaths } from '../layout/short-paths.ts'

function example(name: string, version: number, side: Side = 'request'): Layout {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}

const withMore = async (layout: Layout, path: string): Promise<Layout> =>
  layout.subject.read(await applyEdit(layout, { op: 'insert', path, follow: true }))

const PARTITION = 'body.TopicData[0].PartitionData[0]'
const BATCH = `${PARTITION}.Records.batch[0]`

test.each([
  ['body.Acks', 'Acks'],
  ['body.TopicData.length', 'TopicData.length'],
  ['body._tags', 'body._tags'],
  ['body.TopicData[0]._tags[1].size', 'TopicData[0]._tags[1].size'],
  [`${PARTITION}.Index`, 'PartitionData[0].Index'],
  [`${BATCH}.crc`, 'batch[0].crc'],
  [`${BATCH}.records[0].length`, 'records[0].length'],
])('among single elements, %s is %s', (path, name) => {
  expect(withShortPaths(`Check ${path}. It is wrong.`, example('Produce', 9))).toBe(`Check ${name}. It is wrong.`)
})

test.each([
  [`${PARTITION}.Records`, 'batch[0].records[0].length'],
  ['body.TopicData[0].PartitionData', 'PartitionData[0].Records.batch[0].records[0].length'],
  ['body.TopicData', 'TopicData[0].PartitionData[0].Records.batch[0].records[0].length'],
])('a second element of %s makes the name longer', async (list, name) => {
  expect(withShortPaths(`${BATCH}.records[0].length`, await withMore(example('Produce', 9), list))).toBe(name)
})

test('an element that is declared but does not decode counts too', async () => {
  const two = await withMore(example('Produce', 9), 'body.TopicData')
  const truncated = two.subject.read(two.bytes.slice(0, two.end(two.row('body.TopicData[0]'))))
  expect(withShortPaths(`${PARTITION}.Index`, truncated)).toBe('TopicData[0].PartitionData[0].Index')
})

test('a name is unambiguous in every frame that the sentence speaks of', async () => {
  const one = example('Produce', 9)
  const name = withShortPaths(`${PARTITION}.Index`, one, await withMore(one, 'body.TopicData'))
  expect(name).toBe('TopicData[0].PartitionData[0].Index')
})

test('compressed records are named like plain ones', async () => {
  const plain = example('Produce', 9)
  const gzip = plain.subject.read(await applyEdit(plain, { op: 'set', path: `${BATCH}.attributes`, value: 1 }))
  const [, inner] = await openAllCompressed(gzip)
  expect(withShortPaths(`${BATCH}.records[0].key`, inner!)).toBe('records[0].key')
})

test.each([
  ['Fetch', 12, 'response'],
  ['Fetch', 12, 'request'],
  ['Metadata', 12, 'response'],
  ['DescribeQuorum', 2, 'response'],
  ['JoinGroup', 9, 'request'],
] as const)('no other row of a %s v%i %s ends in the name of a row', (api, version, side) => {
  const layout = example(api, version, side)
  const paths = [...new Set(Array.from({ length: layout.rowCount }, (_, row) => layout.path(row)))]
  for (const path of paths.filter((one) => one.startsWith('body.'))) {
    const name = withShortPaths(path, layout)
    expect(paths.filter((one) => `.${one}`.endsWith(`.${name}`))).toEqual([path])
  }
})

test.each([
  'Set security.protocol and message.max.bytes.',
  'The topic "body.parts" is unknown, and so is my-body.parts.',
  'header.clientId declares 9 bytes',
  'It reads the body. Then it stops.',
])('leaves alone: %s', (text) => {
  expect(withShortPaths(text, example('Produce', 9))).toBe(text)
})
