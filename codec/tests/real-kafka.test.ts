/** Whole conversations of real clients with the real broker: every frame decodes, and encodes to the same bytes. */
import { describe, expect, it } from 'vitest'
import type { Layout, Problem, StructValue } from '../index.ts'
import { decodeFrame, decodeRecords, encodeFrame, hexEncode, readAs, valueOf } from '../index.ts'
import type { CapturedFrame } from '../testdata/capture-files.ts'
import { frameName, kafkaFrames, kafkaSegments } from '../testdata/capture-files.ts'
import { recordSetsOf } from '../testdata/capture-reader.ts'
import { bytesOf } from '../testdata/fixtures.ts'
import { layoutFault } from '../testdata/layout-fault.ts'
import { valueAt } from '../testdata/value-at.ts'

const frames = kafkaFrames()
const conversations = [...new Set(frames.map(({ capture }) => capture))]

/** A fault of @platformatic/kafka 1.35.0: its subscriptions of version 1 end before the field that version 1 adds. */
const isShortSubscription = ({ code, path }: Problem): boolean =>
  code === 'truncated' && path.endsWith('.OwnedPartitions.length')

const read = ({ hex, side, apiKey, version }: CapturedFrame): Layout =>
  decodeFrame(bytesOf(hex), { side, apiKey, version })

it('has the conversations of four clients, and of brokers', () => {
  expect(conversations).toEqual([
    'java-produce',
    'java-group-classic',
    'java-group-consumer',
    'java-transaction',
    'java-share',
    'java-admin',
    'kcat-produce',
    'kcat-group',
    'kafkajs',
    'platformatic',
    'brokers',
  ])
  expect(new Set(frames.map(({ apiKey }) => apiKey)).size).toBeGreaterThan(50)
})

it('has no response without a request of the same correlation id', () => {
  const pending = new Set<string>()
  for (const frame of frames) {
    const exchange = `${frame.capture} ${frame.stream} ${String(valueAt(read(frame), 'header.correlationId'))}`
    if (frame.side === 'request') pending.add(exchange)
    else expect(pending.delete(exchange), frameName(frame)).toBe(true)
  }
})

describe.each(conversations)('each frame of %s', (conversation) => {
  const own = frames.filter(({ capture }) => capture === conversation)

  it('decodes without a problem, compressed records too', async () => {
    for (const frame of own) {
      const layouts = [read(frame)]
      await recordSetsOf(layouts[0]!, (inner) => layouts.push(inner))
      for (const layout of layouts) {
        const known = conversation === 'platformatic' ? layout.problems.filter(isShortSubscription) : []
        expect(layout.problems, frameName(frame)).toEqual(known)
        expect(layoutFault(layout), frameName(frame)).toBeUndefined()
      }
    }
  })

  it('encodes to the same bytes', () => {
    for (const frame of own) {
      const { side, apiKey, version, hex } = frame
      const { header, body } = valueOf(read(frame)) as { header: StructValue; body: StructValue }
      expect(hexEncode(encodeFrame({ side, apiKey, version, header, body })), frameName(frame)).toBe(hex)
    }
  })
})

it.each(kafkaSegments())('opens every key and value in a segment of $topic', ({ topic, hex }) => {
  const layout = readAs(decodeRecords(bytesOf(hex)), 'records', `topic:${topic}`)
  // The broker stores the subscription as the client sent it.
  expect(layout.problems).toEqual(layout.problems.filter(isShortSubscription))
  expect(layoutFault(layout)).toBeUndefined()
  const contents = Array.from({ length: layout.rowCount }, (_, row) => row).filter(
    (row) => /records\[\d+\]\.(key|value)$/.test(layout.path(row)) && layout.value(row) !== null,
  )
  expect(contents.length).toBeGreaterThan(5)
  expect(contents.filter((row) => layout.shape(row).carries === undefined).map((row) => layout.path(row))).toEqual([])
})
