/** Whole logs, made as docs/get-the-bytes.md says, against a capture of the same run. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { explainText } from '../../explain/explain-text.ts'
import { decodeFrame, hexDecode, valueOf } from '../../index.ts'
import type { FrameLine } from '../../output/writers/line-types.ts'
import { readExchanges } from '../../public/read-capture.ts'

async function readAll(name: string) {
  return Array.fromAsync(readExchanges(readFileSync(`codec/testdata/logs/recipes/${name}.gz`)))
}

const captured = await readAll('run.pcap')
const capturedOf = (client: string) => captured.filter(({ request }) => request!.clientId === client)

const nameOf = (line: FrameLine) => `${line.apiName!} v${line.version!} ${line.dir!} ${line.correlationId!}`
const listExchanges = (exchanges: typeof captured) =>
  exchanges.map(({ request, response }) => [request, response].map((line) => line && nameOf(line)).join()).sort()
const listFrames = (exchanges: typeof captured) =>
  exchanges.flatMap(({ request, response }) => [request, response].flatMap((line) => line ?? []))
const bodyOf = ({ hex, dir, apiKey, version }: FrameLine) =>
  valueOf(decodeFrame(hexDecode(hex)!, { side: dir!, apiKey: apiKey!, version: version! }))

it.each(['java-producer', 'java-consumer', 'kafka-python-producer', 'kafka-python-consumer'])(
  'the log of %s has the exchanges of the capture',
  async (client) => {
    expect(capturedOf(client).length).toBeGreaterThan(5)
    expect(listExchanges(await readAll(`${client}.log`))).toEqual(listExchanges(capturedOf(client)))
  },
)

it.each(['java', 'kafka-python', 'kafkajs'].flatMap((client) => [`${client}-producer`, `${client}-consumer`]))(
  'the errors in the healthy log of %s can all be routine',
  (client) => {
    const { answers } = explainText(
      gunzipSync(readFileSync(`codec/testdata/logs/recipes/${client}.log.gz`)).toString(),
    )!
    expect(answers.filter(({ routine }) => routine === 'not-routine')).toEqual([])
  },
)

it('the request log of the broker has the exchanges of all clients', async () => {
  const clients = new Set(captured.map(({ request }) => request!.clientId))
  // The recorder asks whether the broker has started before it captures.
  const logged = (await readAll('broker.log')).filter(({ request }) => clients.has(request!.clientId))
  expect(listExchanges(logged)).toEqual(listExchanges(captured))
})

it('the log of KafkaJS has each response with an error, byte for byte', async () => {
  const failed = listFrames(capturedOf('kafkajs-consumer')).filter(({ errors }) => errors.length > 0)
  const logged = listFrames(await readAll('kafkajs-consumer.log'))
  expect(failed.length).toBeGreaterThan(0)
  expect(logged.map((line) => [nameOf(line), line.hex])).toEqual(failed.map((line) => [nameOf(line), line.hex]))
})

it('the log of librdkafka has the versions of the broker', async () => {
  const versionsOf = (line: FrameLine) =>
    (bodyOf(line) as { body: { apiKeys: { apiKey: number; minVersion: number; maxVersion: number }[] } }).body.apiKeys
  const [logged] = await readAll('kcat.log')
  expect(versionsOf(logged!.response!)).toEqual(versionsOf(capturedOf('kcat')[0]!.response!))
})
