import { expect, it } from 'vitest'
import { listFormats } from '../index.ts'
import { FRAME_KINDS, FrameList } from './frame-list.ts'
import { specOf, topicOfFile } from './listed-spec.ts'

const FRAME = {
  ...{ connection: 0, isResponse: false, isComplete: true, time: 0, size: 8 },
  ...{ apiKey: -1, version: -1, correlationId: 0, place: 0, mark: 0 },
}

it('every kind of frame has a format that exists', () => {
  const list = new FrameList()
  list.connect(['orders-0/00000000000000000000.log', ''])
  const known = new Set(['size+header+body', 'recordset', 'value:ProducerSnapshot'])
  for (const { name } of listFormats()) known.add(`reading:${name}`)
  for (const kind of FRAME_KINDS) {
    const index = list.add({ ...FRAME, kind })
    expect(list.kind(index)).toBe(kind)
    expect(known).toContain(specOf(list, index).format)
  }
})

it('a response is read as the response to its request', () => {
  const list = new FrameList()
  list.connect()
  list.pair(list.add({ ...FRAME, apiKey: 3, version: 12 }), list.add({ ...FRAME, isResponse: true }))
  expect(specOf(list, 1)).toEqual({ format: 'size+header+body', side: 'response', apiKey: 3, version: 12 })
})

it.each([
  ['orders-0/00000000000000000000.log', 'orders'],
  ['__consumer_offsets-12/00000000000000000000.log', '__consumer_offsets'],
  ['orders-eu-7.0123456789abcdef0123456789abcdef-delete/00000000000000000000.log', 'orders-eu'],
  ['00000000000000000043-0000000001.checkpoint', '__cluster_metadata'],
  ['00000000000000000000.log', undefined],
  ['backup/00000000000000000000.log', undefined],
])('the topic of %s is %s', (name, topic) => {
  expect(topicOfFile(name)).toBe(topic)
})
