import { describe, expect, it } from 'vitest'
import { utf8Encode } from '../../bytes/utf8.ts'
import { API } from '../../catalog/api-keys.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { MASK } from '../../layout/secrets.ts'
import { encodeRecords } from '../../records/record-set.ts'
import { commentedLiteral } from './commented-literal.ts'
import { commentFields, hasMoreFields } from './field-comments.ts'
import { LITERAL_LANGUAGES, type LiteralLanguage, sourceLiteral } from './source-literal.ts'

const request = (apiKey: number, version: number, body: Parameters<typeof encodeFrame>[0]['body']) =>
  decodeFrame(encodeFrame({ side: 'request', apiKey, version, header: { correlationId: 7, clientId: 'me' }, body }))

const METADATA = request(API.Metadata, 9, { topics: [{ name: 'payments.eu' }] })

const listComments = (...args: Parameters<typeof commentFields>): string[] =>
  commentFields(...args).map(({ comment }) => comment)

it('has a line for each field, and more for a long one', () => {
  expect(commentedLiteral(commentFields(METADATA), 'go', 'MetadataRequest v9')).toMatchInlineSnapshot(`
    "var metadataRequestV9 = []byte{
      0x00, 0x00, 0x00, 0x1f,                         // size = 31
      0x00, 0x03,                                     // header.apiKey = 3 (Metadata)
      0x00, 0x09,                                     // header.apiVersion = 9
      0x00, 0x00, 0x00, 0x07,                         // header.correlationId = 7
      0x00, 0x02, 0x6d, 0x65,                         // header.clientId = "me"
      0x00,                                           // header._tags = 0
      0x02,                                           // Topics.length = 1 element, stored as N+1
      0x0c, 0x70, 0x61, 0x79, 0x6d, 0x65, 0x6e, 0x74, // Topics[0].Name = "payments.eu"
      0x73, 0x2e, 0x65, 0x75,
      0x00,                                           // Topics[0]._tags = 0
      0x01,                                           // AllowAutoTopicCreation = true
      0x00,                                           // IncludeClusterAuthorizedOperations = false
      0x00,                                           // IncludeTopicAuthorizedOperations = false
      0x00,                                           // _tags = 0
    }"
  `)
})

it('names the fields of a batch from the batch on, and repeats no hex', async () => {
  const records = await encodeRecords([{ records: [{ key: Uint8Array.of(0, 1, 2), value: utf8Encode('paid') }] }])
  const layout = request(API.Produce, 9, { topicData: [{ name: 'a', partitionData: [{ index: 0, records }] }] })
  expect(listComments(layout).filter((one) => /\.(key|value)/.test(one))).toMatchInlineSnapshot(`
    [
      "batch[0].records[0].keyLength = 3, zigzag",
      "batch[0].records[0].key = 3 bytes",
      "batch[0].records[0].valueLength = 4, zigzag",
      "batch[0].records[0].value = "paid"",
    ]
  `)
})

it('says where a range has only a part of a field', () => {
  const range = { start: 6, end: 10 }
  expect(listComments(METADATA, { range })).toEqual(['header.apiVersion = 9', 'part of header.correlationId = 7'])
  expect([1, 2].map((limit) => hasMoreFields(METADATA, range, limit))).toEqual([true, false])
})

it('masks a secret in its comment, also in a part, unless secrets are shown', () => {
  const layout = request(API.SaslAuthenticate, 1, { authBytes: utf8Encode('\0alice\0hunter2') })
  const end = layout.bytes.length
  for (const range of [undefined, { start: end - 2, end }]) {
    expect(listComments(layout, { range }).at(-1)).toContain(` = ${MASK}`)
    expect(listComments(layout, { range }).join()).not.toContain('hunter')
    expect(listComments(layout, { range, showSecrets: true }).at(-1)).toContain(' = "hunter2"')
  }
})

it.each(LITERAL_LANGUAGES)('writes no bytes as without comments: %s', (language) => {
  expect(commentedLiteral([], language)).toBe(sourceLiteral(new Uint8Array(), language))
})

describe('a comment', () => {
  const write = (comment: string, language: LiteralLanguage): string =>
    commentedLiteral([{ bytes: Uint8Array.of(1), comment }], language).replace(/^.*\n.*?\/\/ |\n.*$/g, '')

  it.each([
    ['a\\', 'a\\.'],
    ['a\\ ', 'a\\.'],
    ['a??/', 'a??/.'],
    ['a = "\\\\"', 'a = "\\\\"'],
    ['a\n\u202e', 'a\\n\\u202e'],
  ])('of %j does not continue in C', (comment, written) => expect(write(comment, 'c')).toBe(written))

  it.each([
    ['\\u000a', '\\U000a'],
    ['\u202e', '\\U202e'],
    ['\\\\\\u', '\\\\\\U'],
    ['"C:\\\\users"', '"C:\\\\users"'],
  ])('of %j has no Unicode escape in Java', (comment, written) => expect(write(comment, 'java')).toBe(written))
})
