import { expect, it } from 'vitest'
import { encodeFrame, FrameList, KafkaStream, type Side } from '../index.ts'

it('recognises TLS by its ClientHello, whose length can look like an API and a version', () => {
  const wrong: number[] = []
  for (let length = 40; length < 2000; length++) {
    // A record with a ClientHello: type, version, length; the type of the message, its length and version.
    const head = [0x16, 3, 1, length >> 8, length & 255, 1, 0, (length - 4) >> 8, (length - 4) & 255, 3, 3]
    const bytes = Uint8Array.of(...head, ...new Array<number>(length - 6).fill(7))
    const list = new FrameList()
    const connection = list.connect()
    const stream = new KafkaStream(list, connection)
    stream.begin(0)
    stream.push(0, bytes, 0, bytes.length, { time: 0, place: 0, mark: 0 })
    if (connection.protocol !== 'tls') wrong.push(length)
  }
  expect(wrong).toEqual([])
})

it('knows a client by its first request, whatever version it has', () => {
  const frame = encodeFrame({ side: 'request', apiKey: 18, version: 0, header: { clientId: 'new' }, body: {} })
  for (const version of [0, 5, 11, 99, 32767]) {
    new DataView(frame.buffer, frame.byteOffset).setInt16(6, version)
    const list = new FrameList()
    const connection = list.connect()
    const stream = new KafkaStream(list, connection)
    stream.begin(0)
    stream.push(0, frame, 0, frame.length, { time: 0, place: 0, mark: 0 })
    expect([list.length, connection.protocol], String(version)).toEqual([1, undefined])
  }
})

/** A connection whose client has sent these frames, then the broker its own. */
function conversation(requests: readonly Uint8Array[], responses: readonly Uint8Array[]): FrameList {
  const list = new FrameList()
  const stream = new KafkaStream(list, list.connect())
  stream.begin(0)
  for (const [peer, frames] of [requests, responses].entries())
    for (const frame of frames) stream.push(peer as 0 | 1, frame, 0, frame.length, { time: 0, place: 0, mark: 0 })
  return list
}

const frameOf = (side: Side, apiKey: number, version: number, correlationId: number, body = {}): Uint8Array =>
  encodeFrame({ side, apiKey, version, header: { correlationId }, body })

it('finds the request of each response, however many wait', () => {
  const ids = Array.from({ length: 20_000 }, (_, i) => i)
  const list = conversation(
    ids.map((id) => frameOf('request', 12, 0, id)),
    ids.map((id) => frameOf('response', 12, 0, id)),
  )
  expect(ids.filter((id) => list.partner(id) !== ids.length + id)).toEqual([])
})

it('knows a login that is sent before the response to SaslHandshake v0', () => {
  const token = (text: string): Uint8Array => Uint8Array.of(0, 0, 0, text.length, ...Buffer.from(text))
  const list = conversation(
    [frameOf('request', 17, 0, 1, { mechanism: 'PLAIN' }), token('\0user\0password'), frameOf('request', 18, 0, 2)],
    [frameOf('response', 17, 0, 1), token(''), frameOf('response', 18, 0, 2)],
  )
  const kinds = Array.from({ length: list.length }, (_, i) => list.kind(i))
  expect(kinds).toEqual(['message', 'sasl-token', 'message', 'message', 'sasl-token', 'message'])
  expect([0, 2].map((request) => list.partner(request))).toEqual([3, 5])
})

it('lists responses without any request, and holds only some until it is sure of them', () => {
  const list = new FrameList()
  const stream = new KafkaStream(list, list.connect())
  const push = (frame: Uint8Array): void => stream.push(1, frame, 0, frame.length, { time: 0, place: 0, mark: 0 })
  for (let id = 5; id < 8; id++) push(frameOf('response', 3, 1, id))
  expect(list.length).toBe(0)
  const large = new Uint8Array(1 << 20)
  new DataView(large.buffer).setInt32(0, large.length - 4)
  for (let id = 8; id < 28; id++) {
    new DataView(large.buffer).setInt32(4, id)
    push(large)
  }
  expect(list.length).toBeGreaterThan(10)
  stream.end(0)
  expect(list.length).toBe(23)
  expect(list.correlationId(0)).toBe(5)
})

it('does not take frames for responses whose numbers do not rise', { tags: 'landing' }, () => {
  const list = new FrameList()
  const stream = new KafkaStream(list, list.connect())
  const frame = Uint8Array.of(0, 0, 0, 4, 0, 0, 0, 7)
  for (let i = 0; i < 100_000; i++) stream.push(1, frame, 0, frame.length, { time: 0, place: 0, mark: 0 })
  stream.end(0)
  expect(list.length).toBe(0)
  // A request still shows that it is Kafka.
  const request = frameOf('request', 18, 0, 8)
  stream.push(0, request, 0, request.length, { time: 0, place: 0, mark: 0 })
  expect(list.length).toBe(1)
})

it('scans each offset only once for the next frame', () => {
  const list = new FrameList()
  const stream = new KafkaStream(list, list.connect())
  const origin = { time: 0, place: 0, mark: 0 }
  const request = frameOf('request', 18, 0, 1)
  stream.begin(0)
  for (const part of [request, Uint8Array.of(255, 255, 255, 255, 1)]) stream.push(0, part, 0, part.length, origin)
  // A chain of requests that does not end with the bytes, so that none of them counts.
  const chain = new Uint8Array(1 + 40_000 * request.length + 5)
  for (let i = 0; i < 40_000; i++) chain.set(request, 1 + i * request.length)
  chain.set([0, 0, 0, 9, 0], chain.length - 5)
  stream.push(0, chain, 0, chain.length, origin)
  stream.push(0, request, 0, request.length, origin)
  expect(list.length).toBe(2)
})

it('does not take ZooKeeper for Kafka, whose responses have rising numbers too', () => {
  const list = new FrameList()
  const stream = new KafkaStream(list, list.connect())
  for (let id = 1; id < 20; id++) {
    // Size, number, operation 4 (getData), path, watch; the response has its transaction and an error code.
    const request = Buffer.from([0, 0, 0, 15, 0, 0, 7, id, 0, 0, 0, 4, 0, 0, 0, 2, 0x2f, 0x61, 0])
    const response = Buffer.from([0, 0, 0, 16, 0, 0, 7, id, 0, 0, 0, 0, 0, 0, 0, 9, 0, 0, 0, 0])
    for (const [peer, bytes] of [request, response].entries())
      stream.push(peer as 0 | 1, bytes, 0, bytes.length, { time: id, place: 0, mark: 0 })
  }
  stream.end(20)
  expect(list.length).toBe(0)
})

it.each([3, 4, 7, 9, 13])('does not take the head of Fetch response %i for a Produce request', (id) => {
  const partitions = [{ partitionIndex: 0, records: new Uint8Array(80) }]
  const response = (correlationId: number): Uint8Array =>
    frameOf('response', 1, 18, correlationId, { sessionId: 0x58abcdab, responses: [{ partitions }] })
  const list = new FrameList()
  const connection = list.connect()
  const stream = new KafkaStream(list, connection)
  const push = (peer: 0 | 1, bytes: Uint8Array): void =>
    stream.push(peer, bytes, 0, bytes.length, { time: 0, place: 0, mark: 0 })
  // The capture begins here. Head, records and tag buffers come in three segments.
  for (const [start, end] of [[0, -83], [-83, -3], [-3]]) push(1, response(id).subarray(start, end))
  push(0, frameOf('request', 1, 18, id + 1))
  push(1, response(id + 1))
  expect([connection.client, list.length, list.partner(1)]).toEqual([0, 3, 2])
})
