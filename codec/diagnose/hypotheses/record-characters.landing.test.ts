/** Producers that take the length of a key, a value or a header from a string, and so count characters. */
import { describe, expect, it } from 'vitest'
import { concat, spliced } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { uvarintBytes, zigzag32 } from '../../bytes/varint.ts'
import { encodeFrame } from '../../index.ts'
import { encodeBatch } from '../../records/encode.ts'
import { BATCH_HEADER, LOG_OVERHEAD } from '../../records/value.ts'
import { isSure } from '../../testdata/diagnosis-trials.ts'
import { diagnose } from '../diagnose.ts'
import { formatExplanation } from '../wording/format-diagnosis.ts'
import { int32Bytes } from './change-bytes.ts'
import { withCrc } from './every-batch.ts'

type Count = (text: string) => number
const inBytes: Count = (text) => utf8Encode(text).length
const inUtf16: Count = (text) => text.length
const inCodePoints: Count = (text) => Array.from(text).length

interface Producer {
  readonly key?: Count
  readonly value?: Count
  readonly header?: Count
  /** Whether a record's length is the sum of the lengths in it, and not measured. */
  readonly addsUp?: true
}

const varint = (value: number): Uint8Array => uvarintBytes(zigzag32(value))

function writeRecord(index: number, value: string, producer: Producer): Uint8Array {
  let uncounted = 0
  const content = (text: string, count = inBytes): Uint8Array => {
    uncounted += inBytes(text) - count(text)
    return concat([varint(count(text)), utf8Encode(text)])
  }
  const rest = concat([
    Uint8Array.of(0, 0),
    varint(index),
    content(`größe-${index}`, producer.key),
    content(value, producer.value),
    varint(1),
    content('città', producer.header),
    content('東京', producer.header),
  ])
  return concat([varint(rest.length - (producer.addsUp ? uncounted : 0)), rest])
}

function produce(length: number, value: string, producer: Producer): Uint8Array {
  const records = Array.from({ length }, (_, offsetDelta) => ({ offsetDelta, key: null, value: null }))
  const head = encodeBatch({ records }).subarray(0, BATCH_HEADER)
  const batch = concat([head, ...records.map((_, i) => writeRecord(i, value, producer))])
  batch.set(int32Bytes(batch.length - LOG_OVERHEAD), 8)
  const body = { acks: 1, topicData: [{ name: 'orders', partitionData: [{ index: 0, records: withCrc(batch) }] }] }
  return encodeFrame({ side: 'request', apiKey: 0, version: 7, header: { correlationId: 1, clientId: 'shop' }, body })
}

const JSON_TEXT = '{\n\t"name": "Céladon 🍵"\n}'

describe.each([1, 3, 500])('in %i records', (length) => {
  it.each<[string, string, Producer]>([
    ['values in UTF-16', JSON_TEXT, { value: inUtf16 }],
    ['values in code points', JSON_TEXT, { value: inCodePoints }],
    ['keys', JSON_TEXT, { key: inUtf16 }],
    ['headers', JSON_TEXT, { header: inUtf16 }],
    ['all of them', JSON_TEXT, { key: inUtf16, value: inUtf16, header: inUtf16 }],
    ['values, and records as their sum', JSON_TEXT, { value: inUtf16, addsUp: true }],
    ['values whose length gains a byte', '天'.repeat(40), { value: inUtf16 }],
    ['values that also read without zigzag', 'привет', { value: inUtf16 }],
  ])('counts the bytes of %s', (_, value, producer) => {
    const broken = produce(length, value, producer)
    const diagnosis = diagnose(broken)
    const [best] = diagnosis.explanations
    expect(best).toMatchObject({ code: 'length-in-characters' })
    expect(best!.also).toBeUndefined()
    expect(hexEncode(spliced(broken, best!.fix!.changes))).toBe(hexEncode(produce(length, value, {})))
    expect(isSure(diagnosis)).toBe(true)
  })

  it('leaves right lengths alone', () => {
    expect(diagnose(produce(length, JSON_TEXT, {}))).toMatchObject({ severity: 'none', explanations: [] })
  })
})

it('counts the bytes of a long value', () => {
  const value = 'é'.repeat(3000) + 'x'
  const [best] = diagnose(produce(1, value, { value: inUtf16 })).explanations
  expect(formatExplanation(best!)).toMatch(
    /valueLength at \w+ is 3001, the number of characters\. It must count the bytes in UTF-8, which are 6001\./,
  )
})
