/** cli/tests/library-parity.test.ts compares the results with the CLI's. */
import { createReadStream, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { frameLine } from '../output/frame/frame-line.ts'
import { encodeFrame, encodeRecords } from './codec.ts'
import { readExchanges, readRecords, summarise, type CaptureInput } from './conversation.ts'

const PING = readFileSync('public/captures/ping.pcap')
const SEGMENT = await encodeRecords([{ records: [{ key: null, value: Buffer.from('one') }] }])

const READERS = {
  readExchanges: (input: CaptureInput, filter?: string) => Array.fromAsync(readExchanges(input, { filter })),
  readRecords: (input: CaptureInput, filter?: string) => Array.fromAsync(readRecords(input, { filter })),
  summarise: (input: CaptureInput, filter?: string) => summarise(input, { filter }),
}

/** Repeats a chunk without an end, and counts. */
function endless(chunk: Uint8Array) {
  const seen = { chunks: 0, isClosed: false }
  async function* chunks() {
    try {
      for (; ; seen.chunks++) yield await Promise.resolve(chunk)
    } finally {
      seen.isClosed = true
    }
  }
  return { seen, chunks: chunks() }
}

describe.each([readExchanges, readRecords])('%o', (read) => {
  it.each([
    ['plain', SEGMENT],
    ['compressed', gzipSync(SEGMENT)],
  ])('reads %s input only as far as the loop goes, and closes it', async (_, chunk) => {
    const { seen, chunks } = endless(chunk)
    let count = 0
    for await (const _ of read(chunks)) if (++count === 50) break
    expect(seen.isClosed).toBe(true)
    expect(seen.chunks).toBeLessThan(100)
  })

  it('gives what live input has sent while it waits, and lets the loop end', async () => {
    async function* live() {
      yield PING
      await new Promise(() => undefined)
    }
    const seen = []
    for await (const item of read(live(), { filter: 'Fetch' })) if (seen.push(item) === 1) break
    expect(seen).toMatchObject([read === readRecords ? { value: 'ping' } : { response: { records: 1 } }])
  })

  it('reports what it could not read', async () => {
    const whole = read(PING)
    await Array.fromAsync<unknown>(whole)
    expect([whole.notes, whole.coverage.requests]).toEqual([[], 7])
    const cut = read(PING.subarray(0, -20))
    await Array.fromAsync<unknown>(cut)
    expect(cut.coverage.skipped).toEqual({ 'damaged-file': 1 })
    expect(cut.notes.join(' ')).toMatch(/truncated|ends/)
    const encrypted = read(readFileSync('codec/testdata/captures/kcat-tls-opaque.pcap.gz'))
    expect(await Array.fromAsync<unknown>(encrypted)).toEqual([])
    expect(encrypted.coverage.encrypted.tls).toBeGreaterThan(0)
  })

  it('refuses a second loop, which would be empty', async () => {
    const items = read(PING)
    await Array.fromAsync<unknown>(items)
    await expect(Array.fromAsync<unknown>(items)).rejects.toThrow('read already')
  })
})

describe.each(Object.entries(READERS))('%s', (_, read) => {
  it('passes on an error of its input', async () => {
    async function* failing() {
      yield await Promise.resolve(PING.subarray(0, 500))
      throw new Error('The disk is gone')
    }
    await expect(read(failing())).rejects.toThrow('The disk is gone')
  })

  it('reads chunks that share their memory', async () => {
    async function* reusing() {
      const buffer = Buffer.alloc(100)
      for (let at = 0; at < PING.length; at += 100)
        yield await Promise.resolve(buffer.subarray(0, PING.copy(buffer, 0, at)))
    }
    expect(await read({ name: 'ping.pcap', chunks: reusing() })).toEqual(await read(PING))
  })

  it.each<[string, () => unknown, RegExp]>([
    ['a path', () => 'trace.pcap', /createReadStream/],
    ['nothing', () => undefined, /must be a Uint8Array/],
    ['a stream of strings', () => endless('00' as never).chunks, /without an encoding/],
    ['prose', () => Buffer.from('Good morning.\n'), /no Kafka frame/],
    ['an empty file', () => new Uint8Array(), /is empty/],
    ['an archive', () => Buffer.from('504b0304140000000800', 'hex'), /zip archive/],
  ])('refuses %s', async (_, makeInput, message) => {
    await expect(async () => read(makeInput() as CaptureInput)).rejects.toThrow(message)
  })

  it('refuses a wrong filter', async () => {
    await expect(async () => read(PING, 'partition:x')).rejects.toThrow(RangeError)
  })
})

it('says beside a summary why it has no findings', async () => {
  expect((await summarise(PING)).notes).toEqual([])
  expect((await summarise(PING, { filter: 'Prodcue' })).notes).toContain('No exchange matches the filter.')
  const { notes } = await summarise(readFileSync('codec/testdata/captures/kcat-tls-opaque.pcap.gz'))
  expect(notes.join(' ')).toMatch(/TLS.*Nothing was checked/)
})

it("takes a segment's partition from the name of its file", async () => {
  const name = 'codec/testdata/incidents/paid-0/00000000000000000000.log'
  for (const input of [createReadStream(name), { name, chunks: readFileSync(name) }])
    expect((await Array.fromAsync(readRecords(input)))[0]).toMatchObject({ topic: 'paid', partition: 0 })
})

it('masks secrets unless asked to show them', async () => {
  const login = readFileSync('codec/testdata/captures/secrets/sasl-plain.pcap')
  const configs = readFileSync('codec/testdata/captures/secrets/connect-configs.pcap')
  const isMasked = async (showSecrets?: boolean) => [
    JSON.stringify(await Array.fromAsync(readExchanges(login, { showSecrets }))).includes('****'),
    JSON.stringify(await Array.fromAsync(readRecords(configs, { showSecrets }))).includes('••••'),
  ]
  expect([await isMasked(), await isMasked(true)]).toEqual([
    [true, true],
    [false, false],
  ])
})

it('does not wait for the response to acks=0', async () => {
  const produce = encodeFrame({ side: 'request', apiKey: 'Produce', version: 9, body: { acks: 0 } })
  const heartbeat = encodeFrame({
    side: 'request',
    apiKey: 'Heartbeat',
    version: 4,
    header: { correlationId: 1 },
    body: {},
  })
  const lines = [
    frameLine({ side: 'request', apiKey: 12, version: 4, bytes: heartbeat }),
    frameLine({ side: 'request', apiKey: 0, version: 9, bytes: produce }),
  ]
  const pairs = await Array.fromAsync(readExchanges(Buffer.from(lines.join('\n'))))
  expect(pairs.map(({ request, response }) => [request?.apiName, response])).toEqual([
    ['Produce', null],
    ['Heartbeat', null],
  ])
})

it('numbers the records of a stream rightly after it has dropped old frames', { tags: 'landing' }, async () => {
  const { chunks } = endless(Buffer.concat(Array.from({ length: 1000 }, () => SEGMENT)))
  let [count, misnumbered] = [0, 0]
  for await (const { n } of readRecords(chunks)) {
    if (n !== count) misnumbered++
    if (++count === 540_000) break
  }
  expect(misnumbered).toBe(0)
})
