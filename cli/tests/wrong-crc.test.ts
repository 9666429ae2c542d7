/** A wrong CRC is a finding and a warning of the tap, with the cause that `decode` knows. */
import { readFileSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, type Summary } from '../../codec/index.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { exchanges, scripted, type Step, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'
import { runWith } from '../testing/fake-io.ts'

type Damage = (batch: Buffer) => unknown

const DAMAGES: readonly [string, Damage, RegExp][] = [
  ['CRC-32', (batch) => batch.writeUInt32BE(crc32(batch.subarray(21)), 17), /CRC-32 of gzip and zlib/],
  ['zero', (batch) => batch.writeUInt32BE(0, 17), /left at zero/],
  ['little-endian', (batch) => batch.subarray(17, 21).reverse(), /little-endian/],
  ['a changed byte', (batch) => batch.write('T', batch.indexOf('tea')), /a byte was changed/],
]

async function batchOf(damage: Damage = () => undefined, baseOffset = 0n): Promise<Buffer> {
  const batch = Buffer.from(await encodeRecords([{ baseOffset, records: [{ key: null, value: Buffer.from('tea') }] }]))
  damage(batch)
  return batch
}

const exchange = (apiKey: number, version: number, id: number, request: object, response: object): Step[] => [
  [
    'client',
    encodeFrame({
      side: 'request',
      apiKey,
      version,
      header: { correlationId: id, clientId: 'app' },
      body: request as never,
    }),
  ],
  [
    'broker',
    encodeFrame({ side: 'response', apiKey, version, header: { correlationId: id }, body: response as never }),
  ],
]

const produce = (id: number, records: Uint8Array, errorCode = 0): Step[] =>
  exchange(
    0,
    7,
    id,
    { acks: 1, topicData: [{ name: 'orders', partitionData: [{ records }] }] },
    { responses: [{ name: 'orders', partitionResponses: [{ errorCode, baseOffset: errorCode ? -1n : BigInt(id) }] }] },
  )

const fetch = (id: number, records: Uint8Array): Step[] =>
  exchange(
    1,
    4,
    id,
    { topics: [{ topic: 'orders', partitions: [{ fetchOffset: BigInt(id) }] }] },
    {
      responses: [
        { topic: 'orders', partitions: [{ highWatermark: BigInt(id + 1), lastStableOffset: BigInt(id + 1), records }] },
      ],
    },
  )

const captureOf = (steps: readonly Step[]): Uint8Array => pcapFile(toPackets(scripted([...exchanges(-7), ...steps])))

const alarmsOf = async (input: Uint8Array) =>
  (JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as Summary).findings.filter(
    ({ severity }) => severity !== 'info',
  )

function tap(steps: readonly Step[]): string[] {
  const notes: string[] = []
  const conversation = new TappedConversation({ keep: 1 << 20, showSecrets: false, note: (text) => notes.push(text) })
  const watcher = conversation.connected({ client: '127.0.0.1:40000', broker: '127.0.0.1:9092' })
  for (const [sender, bytes] of steps) watcher.bytes(sender === 'broker', bytes as Uint8Array)
  return notes
}

describe.each(DAMAGES)('%s', (_, damage, cause) => {
  it.each([1, 3, 500])('in %i fetched batches is one warning', async (count) => {
    const batches = await Promise.all(Array.from({ length: count }, (_, i) => batchOf(damage, BigInt(i))))
    const steps = batches.flatMap((batch, i) => fetch(i, batch))
    expect(await alarmsOf(captureOf(steps))).toMatchObject([
      { code: 'wrong-crc', severity: 'warning', count, message: expect.stringMatching(cause) as string },
    ])
    expect(tap(steps)).toEqual([expect.stringMatching(cause)])
  })

  it('includes the refusals of the broker', async () => {
    const batch = await batchOf(damage)
    expect(await alarmsOf(captureOf([0, 1, 2].flatMap((id) => produce(id, batch, 2))))).toMatchObject([
      { code: 'wrong-crc', message: expect.stringMatching(/^app sent .* refused it with CORRUPT_MESSAGE/) as string },
    ])
  })
})

it('blames the producer alone if a broker stores and serves its batch', async () => {
  const batch = await batchOf(DAMAGES[0]![1])
  expect(await alarmsOf(captureOf([...produce(0, batch), ...fetch(1, batch)]))).toContainEqual(
    expect.objectContaining({ code: 'wrong-crc', count: 2, message: expect.stringMatching(/^app sent/) as string }),
  )
})

it('leaves CORRUPT_MESSAGE for a sound batch, and a truncated batch, to others', async () => {
  const [sound, wrong] = [await batchOf(), await batchOf(DAMAGES[1]![1], 2n)]
  const steps = [
    ...produce(0, sound, 2),
    ...fetch(1, Buffer.concat([await batchOf(undefined, 1n), wrong.subarray(0, -2)])),
  ]
  expect((await alarmsOf(captureOf(steps))).map(({ code }) => code)).toEqual(['error-response'])
  expect(tap(steps)).toEqual([])
})

it('takes no batch that 2.0.0 masked for corrupt', async () => {
  expect(await alarmsOf(readFileSync('codec/testdata/secrets/connected-car-2.0.0.pcapng'))).toEqual([])
})

it('gives the status 1 with --fail-on warning, for a recording of Kafka', async () => {
  const recording = readFileSync('codec/testdata/captures/findings/wrong-crc.pcap.gz')
  expect((await runWith(['summary', '--fail-on', 'warning'], recording)).status).toBe(1)
})

describe('in log segments', () => {
  const segmentOf = async (...areWrong: boolean[]) =>
    Buffer.concat(
      await Promise.all(areWrong.map((isWrong, i) => batchOf(isWrong ? DAMAGES[1]![1] : undefined, BigInt(40 + i)))),
    )
  async function messagesOf(files: Record<string, Buffer>): Promise<string[]> {
    const chunks = async function* (path = '') {
      yield await Promise.resolve(files[path]!)
    }
    const { out } = await runWith(['summary', '-f', 'json', ...Object.keys(files)], '', { chunks })
    return (JSON.parse(out) as Summary).findings.flatMap(({ code, message }) => (code === 'wrong-crc' ? message : []))
  }
  const [ONE, OTHER] = ['orders-0/00000000000000000040.log', 'orders-1/00000000000000000040.log']

  it('names the file and the offset of the first batch, and counts the others', async () => {
    expect(
      await messagesOf({ [ONE]: await segmentOf(false, true, true, true), [OTHER]: await segmentOf(false) }),
    ).toEqual([expect.stringContaining(`at offset 41 in ${ONE} has a wrong CRC. So have 2 later batches there.`)])
  })

  it('is one finding for several files, which says so', async () => {
    expect(await messagesOf({ [ONE]: await segmentOf(true), [OTHER]: await segmentOf(false, true) })).toEqual([
      expect.stringMatching(/^2 batches in several files have a wrong CRC\. For example.* at offset 40 in orders-0/),
    ])
  })
})
