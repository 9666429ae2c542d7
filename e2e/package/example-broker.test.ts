/** examples/broker.mjs on the built library. e2e/kafka/example-broker.test.ts gives it real clients. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { BATCH_BYTES } from '../../app/pages/exercises/batch.ts'
import { findResponseMistake, readResponse } from '../../app/pages/exercises/check-response.ts'
import { sentBytes, STAGES } from '../../app/pages/exercises/stages.ts'
import { runWith } from '../../cli/testing/fake-io.ts'
import { API, encodeFrame, encodeRecords, hexEncode } from '../../codec/index.ts'

/** Resolves to the port. */
async function listen() {
  const broker = spawn(process.execPath, ['examples/broker.mjs', '0'])
  onTestFinished(() => void broker.kill())
  return Number(/127\.0\.0\.1:(\d+)/.exec(String(await once(broker.stdout, 'data')))![1])
}

/** Returns a function that sends frames on a new connection, and resolves to all that comes back, in hex. */
async function startBroker() {
  const port = await listen()
  return async (...frames: Uint8Array[]) =>
    hexEncode(await buffer(connect(port, '127.0.0.1').end(Buffer.concat(frames))))
}

const requestOf = (name: string): Uint8Array => STAGES.find(({ id }) => id === `broker-${name}`)!.request

it.each([
  ['every stage, twice', [...STAGES, ...STAGES]],
  ['the stages from 9 on, after a restart', STAGES.slice(8)],
])('passes %s', async (_, stages) => {
  const send = await startBroker()
  for (const stage of stages) {
    const { bytes } = readResponse(stage, await send(sentBytes(stage)))
    expect(await findResponseMistake(stage, bytes), stage.title).toBeUndefined()
  }
})

it('holds an empty fetch until a record arrives, and responds in order', async () => {
  const send = await startBroker()
  const body = { maxWaitMs: 3_600_000, minBytes: 1, topics: [{ topic: 'orders', partitions: [{ partition: 0 }] }] }
  const held = send(encodeFrame({ side: 'request', apiKey: API.Fetch, version: 4, body }), requestOf('metadata'))
  const metadata = await send(requestOf('metadata'))
  await send(requestOf('produce'))
  expect(await held).toContain(hexEncode(BATCH_BYTES) + metadata)
})

it('stores a compressed batch, and counts its records', async () => {
  const send = await startBroker()
  const record = { key: null, value: Buffer.from('paid') }
  const records = await encodeRecords([{ magic: 2, attributes: 1, records: [record, record] }])
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  await send(encodeFrame({ side: 'request', apiKey: API.Produce, version: 3, body: { acks: 1, topicData } }))
  const body = { topics: [{ topic: 'orders', partitions: [{ partition: 0, fetchOffset: 1n }] }] }
  expect(await send(encodeFrame({ side: 'request', apiKey: API.Fetch, version: 4, body }))).toContain(
    hexEncode(records),
  )
})

it('closes only the connection that sends what it cannot handle', async () => {
  const send = await startBroker()
  const heartbeat = encodeFrame({ side: 'request', apiKey: API.Heartbeat, version: 0, body: {} })
  for (const bytes of [Buffer.from('GET / HTTP/1.1'), Buffer.alloc(4), heartbeat]) expect(await send(bytes)).toBe('')
  expect(await send(requestOf('metadata'))).not.toBe('')
})

it('passes `wirescope check`, with four warnings', async () => {
  const args = ['check', `127.0.0.1:${await listen()}`, '--topic', 'orders', '--allow-writes', '--timeout', '600']
  const { status, out } = await runWith(args, '', { stopped: () => new Promise(() => undefined) })
  expect(status, out).toBe(0)
  expect(out.match(/(?<=^WARNING )[\w-]+/gm)).toEqual(['timestamp', 'retry', 'batch-header', 'corrupt'])
})
