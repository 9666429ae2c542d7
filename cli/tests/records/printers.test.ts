/** `records` on more tools, on output that is not quoted, and on what has to be guessed. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

const read = (name: string): Buffer =>
  readFileSync(new URL(`../../../codec/testdata/paste/tool-output/${name}`, import.meta.url))
const raw = (text: string): Buffer => Buffer.from(text, 'latin1')

async function listRecords(input: string | Uint8Array, ...options: string[]) {
  const { out, notes, status } = await runWith(['records', '--format', 'jsonl', ...options], input)
  return { records: out.split('\n').flatMap((line) => (line ? [JSON.parse(line) as object] : [])), notes, status }
}

const SENT = [
  { key: 'pier-7', value: 'spring tide' },
  { key: null, value: { a: 1 } },
  { key: 'gone', value: null, tombstone: true },
  { key: '', value: '' },
  { key: "it's, value=x) payload: y", value: 'Zoë, timestamp=5) \\x41 ' },
  { key: 'xml', value: '<a>\n\t<b/>\n\n</a>' },
]
const HEADERS = [{ value: 'a-1' }, { value: '9' }, { value: '266' }]
const STACK_TRACE = [{ value: 'java.lang.Error: no\n\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)\n' }]

describe('real output', () => {
  it.each(['console-raw.txt', 'console-raw-unlabelled.txt'])(
    '%s has tabs and line breaks in its headers',
    async (name) => {
      const { records, notes } = await listRecords(read(name))
      expect(records).toMatchObject(SENT)
      expect(records).toMatchObject([{ headers: HEADERS }, {}, {}, {}, {}, { headers: STACK_TRACE }])
      expect(notes).toMatch(/^Headers were split at commas, .*"kcat -J"\.$/)
    },
  )

  it('of kafka-dump-log has the topic in its path, and no values of headers', async () => {
    const { records, notes } = await listRecords(read('dump-log.txt'))
    expect(records).toMatchObject([
      ...SENT.map((sent, offset) => ({ ...sent, topic: 'tides', partition: 0, offset, transaction: 'committed' })),
      { control: 'commit' },
    ])
    expect(notes).toContain('only the names of headers')
  })

  it('of ProducerRecord, whose key ends at the first label of a value', async () => {
    const { records } = await listRecords(read('java-producer.txt'))
    expect(records).toMatchObject(
      SENT.with(4, { key: "it's", value: `x) payload: y, value=${SENT[4]!.value as string}` }),
    )
    expect(records[0]).toMatchObject({ headers: HEADERS, partition: 0, offset: null, timestamp: 1798000000000 })
  })
})

const TOTAL = 'Processed a total of 2 messages\n'
const TWO = [
  { key: 'k0', value: { id: 1 } },
  { key: 'k1', value: { id: 2 } },
]
const buffer = (text: string) => JSON.stringify(Buffer.from(text))

it.each<[string, string | Uint8Array, object[]]>([
  ['keys and JSON', 'k0\t{"id":1}\nk1\t{"id":2}\n', TWO],
  ['keys and indented JSON', 'k0\t{\n\t"id": 1\n}\nk1\t{\n\t"id": 2\n}\n', TWO],
  ['keys and text above the trailer', `a\tb\nc\td e\n${TOTAL}`, [{ key: 'a' }, { value: 'd e' }]],
  ['a key.separator without labels', `k0:{"id":1}\nk1:{"id":2}\n${TOTAL}`, TWO],
  ['a key.separator after one label', 'Offset:0 | k0 | {"id":1}\nOffset:1 | k1 | {"id":2}\n', TWO],
  ['values above the trailer', `{"id":1}\nhello\n${TOTAL}`, [{ value: { id: 1 } }, { value: 'hello' }]],
  ['labels alone', 'Partition:0\tOffset:4\n', [{ offset: 4, valueFormat: 'unknown' }]],
  ['text of several lines', 'Offset:0\tk\ta\n\nb\nOffset:1\tk\tc\nd\n\nWhy?', [{ value: 'a\n\nb' }, { value: 'c\nd' }]],
  ['the same with CR LF', 'Offset:0\tk\ta\r\nb\r\nOffset:1\tk\tc\r\n', [{ value: 'a\nb' }, { value: 'c' }]],
  ['a sentence below JSON', 'Offset:0\tk0\t{"id":1}\nand then\nOffset:1\tk1\t{"id":2}\nWhy?', TWO],
  [
    'a header without a key',
    'Offset:0\t__TypeId__:a.B\tv\n',
    [{ headers: [{ key: '__TypeId__' }], keyFormat: 'unknown' }],
  ],
  [
    'a raw header beside BytesDeserializer',
    raw('Offset:0\tattempt:\0\0\0\t\tk\t\\x00\\xFF\n'),
    [{ headers: [{ value: '00000009' }], key: 'k', value: '00ff' }],
  ],
  [
    'raw values after keys',
    raw('k0\t\0\0\0\0\x07\t\n\xff\nk1\t\0\0\0\0\x07\x02\n'),
    [{ key: 'k0', value: '0000000007090aff' }, { key: 'k1' }],
  ],
  [
    'raw values below a warning',
    raw('[2026-01-01 00:00:00,000] WARN x\nOffset:0\t\0\0\0\x01\tv\n'),
    [{ key: '00000001', value: 'v' }],
  ],
  ['schema ids', '"k"\t3\t{"id":1}\t7\n"l"\t3\t{"id":2}\t7\n' + TOTAL, [{ key: '"k"', value: { id: 1 } }, {}]],
  ['counts, which are no schema ids', 'Offset:0\t{"a":1}\t1\nOffset:1\t{"a":1}\t2\n', [{ value: '1' }, { value: '2' }]],
  [
    'rpk',
    '{"topic":"t","key":"k1","timestamp":1,"partition":0,"offset":1}\n{"topic":"t","value":"a b","timestamp":1,"partition":0,"offset":2}',
    [{ tombstone: true }, { keyFormat: null }],
  ],
  [
    'rpk --meta-only',
    '{"topic":"t","value_size":5,"timestamp":1,"partition":0,"offset":1}',
    [{ valueFormat: 'unknown', tombstone: false }],
  ],
  [
    'Buffers as JSON',
    `{"topic":"t","partition":0,"message":{"offset":"4","key":${buffer('k')},"value":${buffer('\0\x01')},"headers":{"h":[${buffer('a')},${buffer('b')}]}}}`,
    [{ offset: 4, key: 'k', value: '0001', headers: [{ value: 'a' }, { value: 'b' }] }],
  ],
  [
    'Buffers as console.log prints them',
    "{\n  value: <Buffer 00 01>,\n  size: 2,\n  key: <Buffer 6b>,\n  topic: 't',\n  offset: 4,\n  partition: 0\n}",
    [{ topic: 't', key: 'k', value: '0001' }],
  ],
  [
    'kaf',
    '{"headers":[{"Key":"aA==","Value":"YQ=="}],"key":"k","offset":4,"partition":0,"payload":"v","timestamp":"2026-01-01T00:00:00Z"}',
    [{ value: 'v', timestamp: 1767225600000, headers: [{ key: 'h', value: 'a' }] }],
  ],
  [
    'kafbat',
    '{"Value":"v","Offset":4,"Partition":0,"Headers":{"h":"a"},"Timestamp":"2026-01-01T00:00:00Z"}',
    [{ key: null, value: 'v', offset: 4, headers: [{ key: 'h' }] }],
  ],
  ['the REST proxy v3 without a type', '{"value":{"schema_id":3,"data":{"id":1}}}', [{ value: { id: 1 } }]],
  ['a v2 produce request with JSON', JSON.stringify({ records: TWO }), TWO],
  [
    "Spring's SendResult",
    'SendResult [producerRecord=ProducerRecord(topic=t, partition=null, headers=RecordHeaders(headers = [], isReadOnly = true), key=k, value=v, timestamp=null), recordMetadata=t-2@17]',
    [{ topic: 't', partition: 2, offset: 17, value: 'v' }],
  ],
  [
    "Spring's exception",
    "Error deserializing key/value for partition t-2 at offset 17.\nCaused by: Can't deserialize data [[104, -61, -85]] from topic [t]",
    [{ topic: 't', partition: 2, offset: 17, value: 'hë' }],
  ],
  [
    'an old kafka-dump-log',
    'offset: 3 position: 0 CreateTime: 5 isvalid: true keysize: 1 valuesize: 3 magic: 2 compresscodec: NONE headerKeys: [] key: k payload: a b',
    [{ offset: 3, key: 'k', value: 'a b' }],
  ],
])('reads %s', async (_, input, expected) => {
  expect((await listRecords(input)).records).toMatchObject(expected)
})

it('keeps a value of several lines whole where a long text is split', { tags: 'landing' }, async () => {
  const value = 'a line\n'.repeat(2000) + 'end'
  const input = Array.from({ length: 80 }, (_, offset) => `Offset:${offset}\tk\t${value}\n`).join('')
  const { records } = await listRecords(input)
  expect(records.filter((record) => (record as { value: string }).value === value)).toHaveLength(80)
})

it('takes no table for records', async () => {
  expect((await listRecords('name\tage\nanna\t30\n')).records).toEqual([])
})

it("shows kcat's error, and no tombstone", async () => {
  const input = '{"topic":"t","partition":0,"offset":7,"key":"k","payload":null,"payload_error":"Invalid magic"}'
  const { records, notes } = await listRecords(input)
  expect(records).toMatchObject([{ valueFormat: 'unknown', tombstone: false }])
  expect(notes).toContain('"Invalid magic"')
})

describe('a guess is counted', () => {
  const json = (value: string): string => JSON.stringify({ topic: 't', key: null, value, partition: 0, offset: 0 })
  const kcat = (payload: string): string => `\ufeff{"topic":"t","partition":0,"offset":0,"payload":"${payload}"}\r\n`
  const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')

  it.each<[string, string | Uint8Array, object]>([
    ['a word that is base64 too', json('SHIPPED1'), { value: 'SHIPPED1' }],
    ['base64 without proof', json('/3+A'), { value: 'ff7f80' }],
    ['code page 437', utf16(kcat('\\u0001⌠ö')), { value: '01f494' }],
    ['code page 850', utf16(kcat('\\u0001©╣')), { value: '01b8b9' }],
    ['a code page saved as UTF-8', kcat('\\u0001⌠ö'), { value: '01f494' }],
    ['text in a code page', utf16(kcat('Zo├½')), { value: 'Zoë' }],
    ['binary data that shows no code page', utf16(kcat('\\u0001ö')), { value: '01c3b6' }],
    ['a key that could be a header', 'Offset:0\tuser:7\tv\n', { key: 'user:7' }],
    ['a schema id', 'Offset:0\t{"id":1}\t7\n', { value: { id: 1 } }],
  ])('for %s', async (_, input, expected) => {
    const { records, notes } = await listRecords(input)
    expect(records).toMatchObject([expected])
    expect(notes).toContain('Guessed: 1 printed record')
    expect((await runWith(['decode'], input)).notes).toContain('Guessed: 1 printed record')
  })

  it.each([[json('dGlkZQ==')], [json('AAAAAAcC')], [json('PAID'), '--form', 'json-records']])(
    'but not for %s',
    async (input, ...options) => {
      expect((await listRecords(input, ...options)).notes).not.toContain('Guessed')
    },
  )
})

it("reads Spring's retry headers as numbers", async () => {
  const input = raw(
    'Offset:0\tretry_topic-attempts:\0\0\0\x02,retry_topic-backoff-timestamp:\x01\xa0\xc4\t\n\xe8\tk\tv\n',
  )
  expect((await listRecords(input)).records).toMatchObject([{ headers: [{ value: '2' }, { value: '1789995322088' }] }])
})

it.each(['0000002a', '000000000000002a'])('reads the number %s in the key of a window store', async (own) => {
  const key = Buffer.from(`${own}000001a0c4506c0000000000`, 'hex').toString('base64')
  const { records } = await listRecords(
    JSON.stringify({ topic: 'a-changelog', key, value: null, partition: 0, offset: 0 }),
  )
  expect(records).toMatchObject([{ key: { key: `0x${own}`, windowStart: 1790000000000 }, keySchemaId: null }])
})
