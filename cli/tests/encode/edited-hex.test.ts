import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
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

const without = (json: string, keys: readonly string[]): string =>
  JSON.stringify({ ...(JSON.parse(json) as object), ...Object.fromEntries(keys.map((key) => [key])) })

describe.each([[[]], [['nodes']], [['hexCrc']], [['nodes', 'hexCrc']]])('without %j', (keys) => {
  it('names an edit of any byte of hex', async () => {
    const json = without(await decode(HELLO), keys)
    const edits = Array.from(
      HELLO,
      (digit, at) => HELLO.slice(0, at) + (digit === '1' ? '2' : '1') + HELLO.slice(at + 1),
    )
    for (const hex of [...edits, `${HELLO}00`, 'none']) {
      const { out, notes } = await encode(json.replace(HELLO, hex))
      // With nothing else to go by, a size and a length that are too large show a truncated frame.
      expect(notes, hex).toMatch(/"hex".*not applied|is truncated/)
      expect([`${HELLO}\n`, ...(keys.includes('hexCrc') ? [''] : [])]).toContain(out)
    }
  })

  it.each([HELLO, HELLO.slice(8)])('names no edit in %s, whatever the options change', async (hex) => {
    const json = without(await decode(hex), keys)
    for (const options of [[], ['--client-id', 'a'], ['--version', '1'], ['--layout', 'body']])
      expect(await runWith(['encode', ...options], json)).toMatchObject({ status: 0, notes: '' })
  })

  it('takes masked secrets for no edit', async () => {
    const lines = (await decode(readFileSync('codec/testdata/captures/secrets/sasl-plain.pcap'))).trimEnd().split('\n')
    const { notes } = await encode(lines.map((line) => without(line, keys)).join('\n'))
    expect([notes.includes('masked secrets'), notes.includes('"hex"')]).toEqual([true, false])
  })
})

it('applies an edit of the body silently, also without nodes', async () => {
  const json = without((await decode(HELLO)).replace('"clientId":"hello"', '"clientId":"help"'), ['nodes'])
  expect(await encode(json)).toMatchObject({ out: '0000000e0012000000000001000468656c70\n', notes: '' })
})

it('names an edit that one replacement made in both hex and nodes', async () => {
  const body = { groupId: 'g', assignments: [{ memberId: 'm', assignment: Uint8Array.of(0xca, 0xfe) }] }
  const json = await decode(hexEncode(encodeFrame({ side: 'request', apiKey: 14, version: 0, body })))
  expect((await encode(json.replaceAll('cafe', 'beef'))).notes).toContain('"hex" was edited')
})

it('names an edit in the hex of a structure', async () => {
  const hex = '000300000000000000010000000200000000000000000003'
  const { out: json } = await runWith(['decode', '--layout', 'value:OffsetCommitValue', '-f', 'jsonl'], hex)
  const notesFor = async (text: string) => (await runWith(['encode', '--api', 'OffsetCommitValue'], text)).notes
  expect(await notesFor(json.replace('"offset":1', '"offset":2'))).toBe('')
  expect(await notesFor(json.replace('0003"', '0004"'))).toContain('"hex" was edited')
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
