/** A value that cannot be used as it is written gets a note, and the command goes on. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { encodeRecords } from '../../codec/index.ts'
import { avroRecord } from '../../codec/testdata/values.ts'
import { runWith } from '../testing/fake-io.ts'
import { folderWith, REAL_FILES } from '../testing/temporary-folder.ts'

async function listValue(schemaFile: string, schema: string, hex: string) {
  const value = new Uint8Array(Buffer.from(`0000000015${hex}`, 'hex'))
  const folder = folderWith({ [schemaFile]: schema, batch: await encodeRecords([{ records: [{ key: null, value }] }]) })
  const { out, notes, status } = await runWith(
    ['records', join(folder, 'batch'), '--schemas', join(folder, schemaFile)],
    '',
    REAL_FILES,
  )
  expect(status).toBe(0)
  return { value: /value=(\S+)/.exec(out)![1], notes }
}

it.each([
  [{ precision: 6, scale: 2 }, '100.50', /^$/],
  [{ precision: 6 }, '10050', /^$/],
  [{ precision: 6, scale: '2' }, '2742', /"scale" must be .* without quotes/],
  [{ precision: 6, scale: 2.5 }, '2742', /"scale" must be/],
  [{ precision: 6, scale: null }, '2742', /"scale" must be/],
  [{ precision: 6, scale: 7 }, '2742', /"scale" must be/],
  [{ precision: '6', scale: 2 }, '2742', /"precision" must be .* without quotes/],
])('shows a decimal with %j as %s', async (properties, shown, note) => {
  const schema = avroRecord('Order', { total: { type: 'bytes', logicalType: 'decimal', ...properties } })
  const { value, notes } = await listValue('21.avsc', schema, '042742')
  expect(value).toBe(`{"total":"${shown}"}`)
  expect(notes).toMatch(note)
})

it.each([
  ['21.avsc', avroRecord('Point', { x: 'float', y: 'double' }), '000000800000000000000080'],
  ['21.proto', 'syntax = "proto3"; message Point { float x = 1; double y = 2; }', '000d00000080110000000000000080'],
])('keeps the sign of zero with %s', async (file, schema, hex) => {
  expect((await listValue(file, schema, hex)).value).toBe('{"x":-0.0,"y":-0.0}')
  const folder = folderWith({ [file]: schema, value: `0000000015${hex}` })
  for (const format of ['tree', 'json', 'hex', 'markdown']) {
    const { out } = await runWith(
      ['decode', join(folder, 'value'), '--schemas', join(folder, file), '-f', format],
      '',
      REAL_FILES,
    )
    expect(out.match(/[ `]-0\b/g), format).toHaveLength(2)
  }
})

it('names a quoted scale in the schema of a container file', async () => {
  const schema = '{"type":"bytes","logicalType":"decimal","precision":6,"scale":"2"}'
  const sync = 's'.repeat(16)
  const file = `Obj\x01\x02\x16avro.schema\x84\x01${schema}\0${sync}\x02\x06\x04\x27\x42${sync}`
  const { out, status } = await runWith(['decode'], Buffer.from(file, 'latin1').toString('hex'))
  expect(status).toBe(0)
  expect(out).toMatch(/"scale" must be .* without quotes/)
})

const LINE = {
  t: 1.5,
  stream: 3,
  client: '10.0.0.1:40000',
  broker: '10.0.0.2:9092',
  dir: 'request',
  apiKey: 18,
  version: 0,
  hex: '000000100012000000000004000673686f702d31',
  closed: { by: 'broker', t: 2 },
}
const listFrames = (json: string) => runWith(['frames', '-f', 'jsonl'], json)

it('reads quoted numbers in JSON Lines, with a note', async () => {
  const plain = await listFrames(JSON.stringify(LINE))
  expect(plain.notes).toBe('')
  expect(await listFrames(JSON.stringify(LINE).replace(/":([\d.]+)/g, '":"$1"'))).toEqual({
    ...plain,
    notes:
      'The JSON has numbers in quotes, which were read as numbers: "t", "stream", "apiKey", "version", "closed.t".',
  })
})

it('names the values that are no numbers, but not null', async () => {
  expect(await listFrames(JSON.stringify({ ...LINE, t: '10:15', stream: -1, size: null }))).toMatchObject({
    status: 0,
    notes: 'The JSON has values that are not usable numbers, which were ignored: "t", "stream".',
  })
})
