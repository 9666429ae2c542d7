import { describe, expect, test } from 'vitest'
import {
  decodeAs,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  getMessage,
  loadDescriptions,
  type Layout,
  explainValue,
} from '../../../codec/index.ts'
import { derivation } from './derivation.ts'
import { fieldHistory, spanVersions } from './field-history.ts'
import { describeNode, schemaLocation } from '../../text/schema-location.ts'
import { otherTypes } from './node-meaning.tsx'
import { recordFormat } from './node-details.tsx'

const context = { side: 'request' as const, apiKey: 0, version: 9 }
const body = {
  transactionalId: null,
  acks: -1,
  timeoutMs: 30000,
  topicData: [{ name: 'orders', partitionData: [] }],
}
const layout: Layout = decodeFrame(encodeFrame({ ...context, body }), context)
const steps = (path: string): string[] =>
  derivation(layout, layout.row(path)).steps.map(({ about, text }) => `${about}: ${text}`)

describe('the derivation of a value', () => {
  test('takes a compact string apart', () => {
    expect(steps('body.TopicData[0].Name')).toEqual([
      'Varint: 00000111 = 7; a top bit of 0 ends the number.',
      'Stored as N+1: 7 − 1 = 6 bytes.',
      'UTF-8: one byte per character.',
    ])
  })
  test('says why a null is null', () => {
    expect(steps('body.TransactionalId')).toEqual([
      'Varint: 00000000 = 0; a top bit of 0 ends the number.',
      'Stored as N+1: 0 means null.',
    ])
  })
  test('reads numbers from the highest byte on', () => {
    expect(steps('body.TimeoutMs')).toEqual(['Big-endian: 117 × 256 + 48 = 30000.'])
    expect(steps('body.Acks')[1]).toBe('Two’s complement: 65535 − 2¹⁶ = −1.')
  })
})

test('bytes beside a batch are explained without an error', async () => {
  const batch = await encodeRecords([{ records: [{ key: null, value: Uint8Array.of(1) }] }])
  const piece = decodeAs(Uint8Array.of(7, 7, 7, ...batch), { format: 'reading:batches-within' })
  expect(derivation(piece, 1).steps).toEqual([{ about: '3 bytes', text: 'in which no batch with a valid CRC begins.' }])
})

test('the history of a field names the versions that send it, and how', () => {
  const { schema, names } = schemaLocation(layout, layout.row('body.TopicData[0].Name'))
  expect(schema?.name).toBe('ProduceRequest')
  expect(names).toEqual(['TopicData', 'Name'])
  const field = layout.shape(layout.row('body.TopicData[0].Name')).field!
  const untilV13 = { ...getMessage('ProduceRequest'), validVersions: { lo: 0, hi: 13 } }
  expect(fieldHistory(field.schema, untilV13).map((span) => `${spanVersions(span)}, ${span.description}`)).toEqual([
    '0 to 8, int16 length',
    '9 to 12, compact length',
    '13, replaced by TopicId',
  ])
})

test('bytes are read as at most four other types', () => {
  const bytes = Uint8Array.of(0, 0, 1, 0x8b, 0xcf, 0xe5, 0x68, 0)
  expect(otherTypes(bytes).map(({ type }) => type)).toEqual(['time', 'int32', 'int64', 'uvarint'])
  expect(otherTypes(new Uint8Array(0))).toEqual([])
})

describe('where a row is', () => {
  const groupContext = { side: 'response' as const, apiKey: 14, version: 5 }
  const assignment = Uint8Array.from(Buffer.from('00000000000100066f72646572730000000100000002ffffffff', 'hex'))
  const body = { errorCode: 27, protocolType: 'consumer', protocolName: 'range', assignment }
  const sync = decodeFrame(encodeFrame({ ...groupContext, body }), groupContext)

  test('inside bytes comes from the structure that was found there', () => {
    const { schema, version, names } = schemaLocation(sync, sync.row('body.Assignment.AssignedPartitions[0].Topic'))
    expect([schema?.name, version, names]).toEqual(['ConsumerProtocolAssignment', 0, ['AssignedPartitions', 'Topic']])
    expect(schemaLocation(sync, sync.row('body.Assignment')).schema?.name).toBe('SyncGroupResponse')
  })
  test('has a text for the meaning of its value, and for what the row is for', async () => {
    const descriptions = await loadDescriptions()
    const row = sync.row('body.ErrorCode')
    expect(explainValue(sync, row)).toMatchObject({ name: 'REBALANCE_IN_PROGRESS' })
    expect(describeNode(sync, row, descriptions)).toMatch(/\.$/)
    expect(describeNode(sync, sync.row('body.Assignment.AssignedPartitions[0].Topic'), descriptions)).toMatch(/\.$/)
    expect(explainValue(sync, sync.row('body.ThrottleTimeMs'))).toBeUndefined()
  })
  test('in records comes from their format', () => {
    const formats = [
      'batch.recordCount',
      'header.key',
      'message.timestamp',
      'message.key',
      'header.request',
      'frame.size',
    ]
    expect(formats.map((words) => recordFormat({ ...sync.shape(0), role: 'field', words })?.slice(0, 14))).toEqual([
      'Record batches',
      'Record batches',
      'Message format',
      'Message format',
      undefined,
      undefined,
    ])
  })
})
