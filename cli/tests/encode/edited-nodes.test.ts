import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { encodeFrame, encodeRecords, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const HELLO = '0000000f0012000000000001000568656c6c6f'
const GZIP = 1

const decode = async (input: string | Uint8Array): Promise<string> =>
  (await runWith(['decode', '-f', 'jsonl'], input)).out
const encode = (json: string) => runWith(['encode'], json)

it.each([
  ['6c6f"', '6c70"', 'differ at header.clientId'],
  ['6c6f"', '6c6f00"', 'differ in length'],
  ['6c6f"', '6c6"', 'not pairs'],
  ['"value":"hello"', '"value":"help"', 'differ at header.clientId'],
  ['"value":"hello"', '"value":null', 'differ at header.clientId'],
])('says that changing %s to %s is not applied', async (from, to, where) => {
  const { status, out, notes } = await encode((await decode(HELLO)).replace(from, to))
  expect([status, out]).toEqual([0, `${HELLO}\n`])
  expect(notes).toContain(where)
  expect(notes).toContain('not applied')
})

it.each([1, 3, 500])('finds an edit in the last of %i compressed records', async (count) => {
  const list = Array.from({ length: count }, (_, i) => ({
    key: null,
    value: utf8Encode(i === count - 1 ? 'last' : 'one'),
  }))
  const records = await encodeRecords([{ attributes: GZIP, records: list }])
  const body = { acks: 1, topicData: [{ name: 'a', partitionData: [{ records }] }] }
  const json = await decode(hexEncode(encodeFrame({ side: 'request', apiKey: 0, version: 9, body })))
  expect((await encode(json)).notes).toBe('')
  expect((await encode(json.replace('"value":"6c617374"', '"value":"6c617375"'))).notes).toContain(
    `records[${count - 1}].value`,
  )
})

it.each([
  ['"clientId":"hello"', '"clientId":"help"', '0000000e0012000000000001000468656c70'],
  ['"version":0', '"version":1', '0000000f0012000100000001000568656c6c6f'],
])('applies the change of %s to %s silently', async (from, to, hex) => {
  expect(await encode((await decode(HELLO)).replace(from, to))).toMatchObject({ out: `${hex}\n`, notes: '' })
})

it.each([
  'public/captures/samples/first-steps.pcap',
  'codec/testdata/captures/secrets/sasl-plain.pcap',
  'codec/testdata/captures/secrets/connect-configs.pcap',
])('finds no edit in the untouched frames of %s', async (file) => {
  const { status, notes } = await encode(await decode(readFileSync(file)))
  expect([status, notes.includes('"nodes"')]).toEqual([0, false])
})

it.each(['0.1.0-a2f8dc3', '0.1.0-fea7e06'])('finds no edit in the JSON of %s', async (release) => {
  const json = readFileSync(`e2e/package/compat/${release}/decode.jsonl`, 'utf8')
  expect(await encode(json)).toMatchObject({ status: 0, notes: '' })
})
