/** `records` and `decode` on what tools print. The files are real output for the same six records. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

const read = (name: string): Buffer =>
  readFileSync(new URL(`../../../codec/testdata/paste/tool-output/${name}`, import.meta.url))

async function listRecords(input: string | Uint8Array, ...options: string[]) {
  const { out, notes, status } = await runWith(['records', '--format', 'jsonl', ...options], input)
  const records = out.split('\n').flatMap((line) => (line ? [JSON.parse(line) as Record<string, unknown>] : []))
  return { records, notes, status }
}

const TIDE = '00000000150c706965722d37b82180a0d5edee660216737072696e672074696465'
const TIDE_ESCAPED = String.raw`\x00\x00\x00\x00\x15\x0Cpier-7\xB8!\x80\xA0\xD5\xED\xEEf\x02\x16spring tide`
const PARTS = [
  { key: 'pier-7', value: TIDE },
  { key: null, value: Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)).toString('hex') },
  { key: 'gone', value: null, tombstone: true },
  { key: '', value: '' },
  { key: "it's, value=x)", value: '{"name":"Zoë"} \\x41 ' },
  { key: '000001c3', value: ' a b ' },
]
const HEADERS = [
  { key: 'trace', value: 'a-1' },
  { key: 'bin', value: '01ff2280' },
]

describe('real output', () => {
  it.each(['kcat.json', 'kafka-python.txt', 'aiokafka.txt', 'java-Bytes.txt', 'console-all.txt'])(
    '%s',
    async (name) => {
      const { records, notes, status } = await listRecords(read(name))
      expect(records).toMatchObject(
        PARTS.map((parts, offset) => ({ ...parts, partition: 0, offset, timestamp: 1767225600000 + offset })),
      )
      expect(records[0]).toMatchObject({ headers: HEADERS, topic: name.startsWith('console') ? null : 'tides' })
      expect(notes).not.toMatch(/Skipped|Windows|deserialized/)
      expect(status).toBe(0)
    },
  )

  it('invents nothing that the console consumer left out', async () => {
    const { records } = await listRecords(read('console-key.txt'))
    expect(records).toMatchObject(
      PARTS.map((parts) => ({ ...parts, topic: null, partition: null, offset: null, timestamp: null })),
    )
    expect((await runWith(['records'], 'Offset:4\ttide\n')).out).toBe('offset=4 - key=? value="tide"\n')
  })

  it.each(['records', 'decode'])('%s says how to get the bytes that Java did not print', async (command) => {
    const { out, notes, status } = await runWith([command], read('java-ByteArray.txt'))
    expect(notes).toContain('formatHex(record.value())')
    expect(out.match(/value=\?|: not printed/g)).toHaveLength(5)
    expect(status).toBe(1)
  })

  it('keeps the text of Java strings, and the replacement characters of binary ones', async () => {
    const { records } = await listRecords(read('java-String.txt'))
    expect(records.slice(2, 5)).toMatchObject(PARTS.slice(2, 5))
    expect(records).toHaveLength(6)
  })
})

const KCAT = '{"topic":"t","partition":0,"offset":1,"key":null,"payload":'
const RAW_TIDE = Buffer.from(TIDE, 'hex').toString('latin1')

it.each<[string, string | Uint8Array, object[]]>([
  ['kcat copied as Latin-1', `${KCAT}"\\u0000\\u0010\x96\\u0001"}`, [{ value: '00109601' }]],
  ['kcat copied as Windows-1252', `${KCAT}"\\u0000¸!€\xa0Õíîf"}`, [{ value: '00b82180a0d5edee66' }]],
  ['kcat with UTF-8 in binary data', `${KCAT}"\\u0000\\u0008Zoë\\u0002"}`, [{ value: '00085a6fc3ab02' }]],
  ['kcat with a deserializer', `${KCAT}{"a": [1]}}\n% Reached end of topic t [0]`, [{ value: { a: [1] } }]],
  [
    'a REST proxy produce request',
    `curl -d '{"records":[{"value":"AQID"},{"key":"YQ==","value":null}]}' URL`,
    [{ value: '010203' }, { key: 'a' }],
  ],
  [
    'the REST proxy in the JSON format',
    '[{"topic":"t","key":"k","value":{"a":1},"partition":0,"offset":2}]',
    [{ key: 'k', value: { a: 1 } }],
  ],
  [
    'the REST proxy v3 with a string',
    '{"value":{"type":"STRING","data":"tide"},"timestamp":"2026-01-01T00:00:00Z"}',
    [{ value: 'tide', timestamp: 1767225600000 }],
  ],
  [
    'text that happens to be base64',
    '{"topic":"t","value":"tide","timestamp":5,"partition":0,"offset":2}',
    [{ value: 'tide' }],
  ],
  ['escaped slashes', '[{"key":null,"value":"\\/\\/8\\u003d","partition":0,"offset":2}]', [{ value: 'ffff' }]],
  [
    'a Lambda event as Python prints it',
    "{'records': {'t-0': [{'topic': 't', 'partition': '0', 'offset': 1, 'timestampType': 'CREATE_TIME', 'value': 'AQID'}]}}",
    [{ value: '010203', partition: 0 }],
  ],
  [
    'JSON inside a JSON log',
    JSON.stringify({ message: '[{"topic":"t","key":null,"value":"AQID","partition":0,"offset":2}]' }),
    [{ value: '010203' }],
  ],
  [
    'the result of poll()',
    "{TopicPartition(topic='t', partition=0): [ConsumerRecord(topic='t', offset=1, key='é', value=bytearray(b'\\x01'))]}",
    [{ key: 'é', value: '01' }],
  ],
  [
    'tabs that became spaces',
    `CreateTime:5     Partition:0     pier-7  ${TIDE_ESCAPED}`,
    [{ key: 'pier-7', value: TIDE }],
  ],
  [
    'another separator',
    `Partition:0 | Offset:4 | pier-7 | ${TIDE_ESCAPED}\nProcessed a total of 1 messages`,
    [{ key: 'pier-7', value: TIDE, offset: 4 }],
  ],
  [
    'headers without a key',
    `Offset:1\tNO_HEADERS\ta\nOffset:2\th:1,i:2,3\tb\n`,
    [{ keyFormat: 'unknown' }, { headers: [{ value: '1' }, { value: '2,3' }] }],
  ],
  ['pretty-printed JSON', 'Offset:1\t{\n  "a": 1\n}\nOffset:2\t{}\n', [{ value: { a: 1 } }, { value: {} }]],
  [
    'raw bytes',
    Buffer.from(`Offset:1\tk\t${RAW_TIDE}\nOffset:2\tk\t\x01\n\t\\\xff\n`, 'latin1'),
    [{ key: 'k', value: TIDE }, { value: '010a095cff' }],
  ],
  ['a value after a key and a dash', `pier7-${TIDE_ESCAPED}`, [{ value: TIDE }]],
  ['values alone', `${TIDE_ESCAPED}\nnull\n${TIDE_ESCAPED}\n`, [{ value: TIDE }, { tombstone: true }, { value: TIDE }]],
  [
    'values without a prefix',
    '\\x02a\\x80\n\\x04b c\nProcessed a total of 2 messages',
    [{ value: '026180' }, { value: '04622063' }],
  ],
  ['a value after a label', `value: ${TIDE_ESCAPED}`, [{ value: TIDE }]],
])('reads %s', async (name, input, expected) => {
  const isPaste = name.startsWith('kcat copied')
  const { records } = await listRecords(isPaste ? Buffer.from(`\ufeff${input as string}`, 'utf16le') : input)
  expect(records).toMatchObject(expected)
})

it.each(['records', 'decode'])('%s reports a truncated record and keeps the others', async (command) => {
  const { out, notes, status } = await runWith([command], `${KCAT}"first"}\n${KCAT}"sec\n${KCAT}"third"}\n`)
  expect(out).toMatch(/first[^]*third/)
  expect(notes).toContain('The record at line 2 is truncated or malformed')
  expect(status).toBe(1)
})

it('reports a line of the console consumer that lacks a column', async () => {
  const { records, notes } = await listRecords('Offset:1\ta\tb\nOffset:2\tc\td\nOffset:3\te')
  expect(records).toMatchObject([{ key: 'a' }, { key: 'c' }])
  expect(notes).toContain('The record at line 3 is truncated')
})

it('reads a Java record with no-break spaces', async () => {
  const { records } = await listRecords(read('java-Bytes.txt').toString().replaceAll(' ', '\xa0'))
  expect(records).toMatchObject(PARTS)
})

it('counts printed records in the list of frames', async () => {
  const { out } = await runWith(['frames', '--filter', 'records topic:tides'], read('kcat.json'))
  expect(out.match(/1 record/g)).toHaveLength(6)
})

describe('--form', () => {
  const input = '[{"topic":"t","key":null,"value":"AQID","partition":0,"offset":2}]'

  it.each([
    ['json-records', 'AQID'],
    ['rest-proxy', '010203'],
  ])('%s decides what a string means', async (form, value) => {
    expect((await listRecords(input, '--form', form)).records).toMatchObject([{ value }])
  })

  it('applies to frames', async () => {
    const { notes, status } = await runWith(['frames', '--form', 'xxd'], input)
    expect([status, notes]).toEqual([1, expect.stringContaining('not in the format "xxd"')])
  })

  it.each(['records', 'frames'])('of %s refuses an unknown name', async (command) => {
    expect((await runWith([command, '--form', 'kcat'], input)).status).toBe(2)
  })
})

it('filters printed records', async () => {
  const { records } = await listRecords(read('kcat.json'), '--filter', 'topic:tides offset:>0 value:null')
  expect(records).toMatchObject([{ key: 'gone' }])
})

it('reads base64 without padding in any JSON', async () => {
  const { out } = await runWith(['decode', '--format', 'json'], '{"id":7,"data":"DndlaXItMTGSDoDz4+3uZgIGcmlw"}')
  expect(JSON.parse(out)).toMatchObject({ form: 'base64' })
})

it("decodes Kafka's own topics", async () => {
  const key = Buffer.from('000100016700017400000003', 'hex').toString('base64')
  const input = `[{"topic":"__consumer_offsets","key":"${key}","value":null,"partition":0,"offset":2}]`
  expect((await runWith(['decode'], input)).out).toMatch(/the value is null\n.*OffsetCommitKey/)
})

it.each(['records', 'decode', 'frames'])("%s masks Connect's passwords", async (command) => {
  const value = JSON.stringify('{"properties":{"db.password":"hunter2"}}')
  const input = `{"topic":"connect-configs","partition":0,"offset":1,"key":"connector-a","payload":${value}}`
  const { out } = await runWith([command, '--format', 'jsonl'], input)
  expect(out).toContain('"')
  expect(out).not.toMatch(/hunter2|68756e74657232/)
})
