/** Records with numbers in another form: whatever the records are, the first explanation gives back the right bytes. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat, spliced } from '../../bytes/byte-arrays.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { uvarintBytes, zigzag32 } from '../../bytes/varint.ts'
import { decodeRecords, encodeFrame } from '../../index.ts'
import { encodeBatch } from '../../records/encode.ts'
import type { RecordValue } from '../../records/value.ts'
import { BATCH_HEADER, CRC_START } from '../../records/value.ts'
import { sweep } from '../../testdata/levels.ts'
import { int16Bytes, int32Bytes } from './change-bytes.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { diagnose } from '../diagnose.ts'
import { formatRootCause } from '../wording/format-diagnosis.ts'
import type { RecordNumber } from './record-dialects.ts'

type Writer = (value: number) => Uint8Array
const varint: Writer = (value) => uvarintBytes(zigzag32(value))
const int64: Writer = (value) => concat([int32Bytes(value < 0 ? -1 : 0), int32Bytes(value)])
const unsigned: Writer = (value) => uvarintBytes(value >>> 0)

const FORMS: Readonly<Record<string, Writer>> = {
  int16: int16Bytes,
  int32: int32Bytes,
  'int32, lowest byte first': (value) => int32Bytes(value).reverse(),
  'unsigned varint': unsigned,
  'unsigned varint of 64 bits': (value) => (value < 0 ? new Uint8Array(10).fill(0xff).with(9, 1) : unsigned(value)),
  'unsigned varint with one more': (value) => unsigned(value + 1),
}
const DELTA_FORMS: Readonly<Record<string, Writer>> = { int16: int16Bytes, int32: int32Bytes, int64 }

const LENGTHS: readonly RecordNumber[] = ['keyLength', 'valueLength', 'headers.keyLength', 'headers.valueLength']
const TOGETHER: readonly (readonly RecordNumber[])[] = [
  ...LENGTHS.map((name) => [name]),
  ['headerCount'],
  ['length'],
  ['keyLength', 'valueLength'],
  ['headers.keyLength', 'headers.valueLength'],
  LENGTHS,
  [...LENGTHS, 'headerCount'],
  ['length', ...LENGTHS, 'headerCount'],
]

/** A record as a writer with this mistake writes it. */
function written(record: RecordValue, index: number, numbers: readonly RecordNumber[], odd: Writer): Uint8Array {
  const number = (name: RecordNumber, value: number): Uint8Array => (numbers.includes(name) ? odd : varint)(value)
  const content = (name: RecordNumber, bytes: Uint8Array | null): Uint8Array =>
    concat([number(name, bytes?.length ?? -1), bytes ?? new Uint8Array(0)])
  const { timestampDelta = 0n, key, value, headers = [] } = record
  const fields = concat([
    Uint8Array.of(0),
    number('timestampDelta', Number(timestampDelta)),
    number('offsetDelta', index),
    content('keyLength', key),
    content('valueLength', value),
    number('headerCount', headers.length),
    ...headers.flatMap((header) => [
      content('headers.keyLength', utf8Encode(header.key)),
      content('headers.valueLength', header.value),
    ]),
  ])
  return concat([number('length', fields.length), fields])
}

/** The batch with other records, and with its length and checksum. */
function batchWith(batch: Uint8Array, records: readonly Uint8Array[]): Uint8Array {
  const bytes = concat([batch.subarray(0, BATCH_HEADER), ...records])
  bytes.set(int32Bytes(bytes.length - 12), 8)
  bytes.set(int32Bytes(crc32c(bytes, CRC_START, bytes.length)), CRC_START - 4)
  return bytes
}

const TEXT = fc.string({ unit: 'grapheme-ascii', minLength: 2, maxLength: 90 }).map(utf8Encode)
const RECORD: fc.Arbitrary<RecordValue> = fc.record({
  timestampDelta: fc.bigInt({ min: 0n, max: 30_000n }),
  key: fc.option(TEXT),
  value: TEXT,
  headers: fc.array(fc.record({ key: fc.constantFrom('trace', 'id', 'source-system'), value: fc.option(TEXT) }), {
    maxLength: 2,
  }),
})
/** The first record has the base timestamp. */
const RECORDS = fc
  .array(RECORD, { minLength: 1, maxLength: 4 })
  .map(([first, ...others]) => [{ ...first!, timestampDelta: 0n }, ...others])

const produce = (records: Uint8Array, partitions = 2): Uint8Array =>
  encodeFrame({
    side: 'request',
    apiKey: 0,
    version: 9,
    header: { correlationId: 7, clientId: 'shop' },
    body: {
      transactionalId: null,
      acks: -1,
      timeoutMs: 500,
      topicData: [
        { name: 'orders', partitionData: Array.from({ length: partitions }, (_, index) => ({ index, records })) },
      ],
    },
  })

const fixedBy = ({ explanations }: Diagnosis, broken: Uint8Array): string =>
  hexEncode(spliced(broken, explanations[0]?.fix?.changes ?? []))

/** Tries a mistake in one record or all of them, alone and in a Produce request with two such batches. */
async function expectRepaired(numbers: readonly RecordNumber[], odd: Writer): Promise<void> {
  await fc.assert(
    fc.property(RECORDS, fc.boolean(), (records, everywhere) => {
      const right = encodeBatch({ baseTimestamp: 1_767_225_600_000n, records })
      const broken = batchWith(
        right,
        records.map((record, i) => written(record, i, everywhere || i === 0 ? numbers : [], odd)),
      )
      fc.pre(decodeRecords(broken).problems.some(({ severity }) => severity === 'error'))
      expect(fixedBy(diagnose(broken), broken)).toBe(hexEncode(right))
      const frame = produce(broken)
      expect(fixedBy(diagnose(frame, { format: 'size+header+body', side: 'request' }), frame)).toBe(
        hexEncode(produce(right)),
      )
    }),
    { numRuns: sweep(4) },
  )
}

describe('records in which a writer put numbers into another form', () => {
  it.each(
    TOGETHER.flatMap((numbers) =>
      Object.entries(FORMS).map(([form, odd]) => ({ form, numbers, odd, names: numbers.join(', ') })),
    ),
  )('are repaired: $names as $form', async ({ numbers, odd }) => {
    await expectRepaired(numbers, odd)
  })

  it.each(
    (['offsetDelta', 'timestampDelta'] as const).flatMap((name) =>
      Object.entries(DELTA_FORMS).map(([form, odd]) => ({ name, form, odd })),
    ),
  )('are repaired: $name as $form', async ({ name, odd }) => {
    await expectRepaired([name], odd)
  })

  it('are repaired if they have no header count', async () => {
    await expectRepaired(['headerCount'], () => new Uint8Array(0))
  })

  it('are repaired if their length counts itself', async () => {
    await expectRepaired(['length'], (value) => varint(value + varint(value).length))
  })

  it.each([2, 12])('are repaired in %i batches that have many problems each', (partitions) => {
    const records = Array.from({ length: 3 }, () => ({ key: null, value: utf8Encode('  ') }))
    const right = encodeBatch({ baseTimestamp: 1_767_225_600_000n, records })
    const wrong = records.map((record, i) => written(record, i, ['length', ...LENGTHS, 'headerCount'], int32Bytes))
    const frame = produce(batchWith(right, wrong), partitions)
    const diagnosis = diagnose(frame, { format: 'size+header+body', side: 'request' })
    expect(fixedBy(diagnosis, frame)).toBe(hexEncode(produce(right, partitions)))
  })

  it('are named with their position and the right bytes', () => {
    const record = { key: utf8Encode('key1'), value: utf8Encode('value-one') }
    const broken = batchWith(encodeBatch({ records: [record] }), [
      written(record, 0, ['keyLength', 'valueLength'], unsigned),
    ])
    const { rootCause, explanations } = diagnose(broken)
    expect(formatRootCause(rootCause!, explanations[0])).toMatch(
      /records\[0\]\.keyLength at 0x0041 is 4, written as an unsigned varint, .* Write 0x08 .* affects keyLength, valueLength/,
    )
  })

  it('are repaired if only the last one of very many is wrong', () => {
    const records = Array.from({ length: 4000 }, (_, i) => ({
      key: utf8Encode(`order-${i}`),
      value: utf8Encode('new'),
    }))
    const right = encodeBatch({ records })
    const last = written(records.at(-1)!, 3999, ['valueLength'], int32Bytes)
    const broken = batchWith(right, [right.subarray(BATCH_HEADER, right.length - last.length + 3), last])
    expect(fixedBy(diagnose(broken), broken)).toBe(hexEncode(right))
  })
})
