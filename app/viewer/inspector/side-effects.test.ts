import { describe, expect, test } from 'vitest'
import { exampleFrame, getApi, type Edit, type Side } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { findSideEffects } from './side-effects.ts'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)

function openExample(name: string, side: Side, version: number): ByteDocument {
  const api = getApi(name)!
  const spec = { format: 'size+header+body', side, apiKey: api.apiKey, version } as const
  return createByteDocument({ id: side, bytes: exampleFrame(api, side, version), spec })
}

async function effectsOf(document: ByteDocument, ...edits: Edit[]): Promise<string[]> {
  for (const edit of edits) await document.edit(edit)
  const state = document.store.getState()
  return findSideEffects(state.lastEdit!, state).map(({ name, before, after, isChecksum }) =>
    isChecksum ? name : [name, before, after].filter(Boolean).join(' '),
  )
}

const names = (effects: string[]): string[] => effects.map((effect) => effect.split(' ')[0]!)

describe('what an edit also changed', () => {
  const produce = (): ByteDocument => openExample('Produce', 'request', 13)
  const setKey = (text: string): Edit => ({ op: 'set', path: `${BATCH}.records[0].key`, value: utf8(text) })

  test('goes from the field outwards, and compares with the bytes before the first keystroke', async () => {
    expect(await effectsOf(produce(), setKey('order-1001-'), setKey('order-1001-b'))).toEqual([
      'keyLength 10 12',
      'length 57 59',
      'crc',
      'batchLength 187 189',
      'Records 199 201',
      'size 250 252',
    ])
  })

  test('is only the CRC if the size stays, and nothing outside a batch', async () => {
    expect(await effectsOf(produce(), setKey('order-1009'))).toEqual(['crc'])
    expect(await effectsOf(produce(), { op: 'set', path: 'body.Acks', value: 1 })).toEqual([])
  })

  test('has the length inside a string', async () => {
    expect(await effectsOf(produce(), { op: 'set', path: 'body.TransactionalId', value: 'tx' })).toEqual([
      'TransactionalId length null 2',
      'size 250 252',
    ])
  })

  test('has the count of an array, by the name of the array', async () => {
    const effects = await effectsOf(produce(), { op: 'insert', path: 'body.TopicData' })
    expect(effects).toEqual(['TopicData 1 2', expect.stringMatching(/^size 250 /)])
  })

  test('does not compare a removed or moved record with its neighbour', async () => {
    const removed = await effectsOf(produce(), { op: 'remove', path: `${BATCH}.records[0]` })
    expect(removed).toContain('recordCount 3 2')
    const moved = await effectsOf(produce(), { op: 'move', path: `${BATCH}.records[0]`, to: 1 })
    expect(names(moved)).toContain('crc')
    expect(names([...removed, ...moved]).filter((name) => /^(length|keyLength|valueLength)$/.test(name))).toEqual([])
  })

  test('has the lengths inside a compressed batch, and those around it', async () => {
    const document = produce()
    await document.edit({ op: 'set', path: `${BATCH}.attributes`, value: 1 })
    await document.openSmall()
    const effects = await effectsOf(document, setKey('order-1001-qzx7'))
    expect(effects.slice(0, 2)).toEqual(['keyLength 10 15', 'length 57 62'])
    expect(names(effects.slice(2))).toEqual(['crc', 'batchLength', 'Records', 'size'])
  })

  test('has the fields that come or go with a version', async () => {
    const setVersion = (value: number): Edit => ({
      op: 'set',
      path: 'body.Protocols[0].Metadata.version',
      value,
      follow: true,
    })
    const raised = await effectsOf(openExample('JoinGroup', 'request', 9), setVersion(3))
    expect(raised.slice(0, 2)).toEqual(['GenerationId, RackId added', 'Metadata length 32 38'])
    const lowered = await effectsOf(openExample('JoinGroup', 'request', 9), setVersion(0))
    expect(lowered[0]).toBe('OwnedPartitions removed')
  })

  test('has the watermarks that follow the records', async () => {
    const path = 'body.Responses[0].Partitions[0].Records'
    const effects = await effectsOf(openExample('Fetch', 'response', 12), { op: 'insert', path })
    expect(effects).toEqual(expect.arrayContaining(['HighWatermark 3 4', 'LastStableOffset 3 4']))
  })

  test('is forgotten by an undo', async () => {
    const document = produce()
    await document.edit(setKey('x'))
    document.undo()
    expect(document.store.getState().lastEdit).toBeNull()
  })
})
