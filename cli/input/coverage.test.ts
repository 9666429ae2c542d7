import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, hexEncode, type Summary, utf8Encode } from '../../codec/index.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { exchanges, heartbeat, scripted, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { runWith } from '../testing/fake-io.ts'

const fixture = (path: string) => readFileSync(new URL(`../../codec/testdata/${path}`, import.meta.url))
const run = (command: string, input: Uint8Array) => runWith(command.split(' '), input)
const SNAPPED = fixture('captures/damaged/snaplen-hides-error.pcap')
const WRONG_CRC = fixture('captures/damaged/wrong-crc.pcap')
const ENCRYPTED = gunzipSync(fixture('captures/kcat-tls-opaque.pcap.gz'))

const produce = (topic: string, records: Uint8Array): Uint8Array =>
  encodeFrame({
    ...{ side: 'request', apiKey: 0, version: 7, header: { correlationId: 1, clientId: 'app' } },
    body: { acks: 0, topicData: [{ name: topic, partitionData: [{ index: 0, records }] }] },
  })

describe.each(['summary', 'summary -f json', 'frames', 'records', 'decode', 'versions -'])('%s', (command) => {
  it('counts truncated frames on standard error, and names the remedy', async () => {
    expect((await run(command, SNAPPED)).notes).toMatch(/^Not fully read: 1 frame is truncated; .*tcpdump -s 0/m)
  })

  it('counts encrypted connections', async () => {
    expect((await run(command, ENCRYPTED)).notes).toMatch(/^Skipped: \d+ connections? uses? TLS/m)
  })
})

describe.each(['summary', 'frames', 'records', 'decode', 'picture', 'versions -'])('%s', (command) => {
  it('counts a frame with which a dump ends early', async () => {
    const frame = produce('orders', await encodeRecords([{ records: [{ key: null, value: utf8Encode('a') }] }]))
    const { notes } = await run(command, utf8Encode(hexEncode(frame.subarray(0, -9))))
    expect(notes).toMatch(/^Not fully read: 1 frame is truncated/m)
  })

  it('counts a guessed API', async () => {
    const body = { responses: [{ name: 'orders', partitionResponses: [{ index: 0 }] }] }
    const frame = encodeFrame({ side: 'response', apiKey: 0, version: 7, header: { correlationId: 1 }, body })
    expect((await run(command, frame)).notes).toMatch(/^Guessed: 1 frame has a guessed API or version\.$/m)
  })

  it('counts requests that are too new to be read', async () => {
    const steps = exchanges(1, 2)
    steps[2] = ['client', heartbeat('request', 2).with(7, 99)]
    const { notes } = await run(command, pcapFile(toPackets(scripted(steps))))
    expect(notes).toMatch(/^Skipped: 1 request has an unknown API or version\.$/m)
  })
})

it.each(['decode', 'decode -f json', 'picture --frame 2', 'compare - b --frame-a 2 --frame-b 1'])(
  '%s counts a wrong CRC',
  async (command) => {
    expect((await run(command, WRONG_CRC)).notes).toMatch(/^Corrupt: 1 batch has a wrong CRC\.$/m)
  },
)

it('counts more wrong CRCs than decode lists', async () => {
  const batch = await encodeRecords([{ records: [{ key: null, value: utf8Encode('a') }] }])
  batch[18]! ^= 1
  const { notes } = await run('decode', Buffer.concat(Array.from({ length: 120 }, () => batch)))
  expect(notes).toBe('Corrupt: 120 batches have a wrong CRC.')
})

it('does not blame the snap length for a file that ends inside a packet', async () => {
  const { notes } = await run('frames', WRONG_CRC.subarray(0, -80))
  expect(notes).toContain('Not fully read: 1 frame is truncated.\n')
})

describe('a summary', () => {
  it.each(['text', 'markdown'])('as %s says how much it has checked', async (format) => {
    const { out, status } = await run(`summary -f ${format} --fail-on warning`, SNAPPED)
    expect(status).toBe(0)
    expect(out).toMatch(
      /1 frame is truncated[^]*No findings\. Checked 1 request and 1 response\.\s+Findings cover only known patterns/,
    )
  })

  it('has the counts in JSON', async () => {
    const { coverage } = JSON.parse((await run('summary -f json', WRONG_CRC)).out) as Summary
    expect(coverage).toEqual({
      ...{ requests: 1, responses: 1, batches: 0, records: 0 },
      ...{ truncated: {}, encrypted: {}, corrupt: { 'wrong-crc': 1 }, guessed: {}, skipped: {} },
    })
  })

  it('does not repeat itself on a terminal, and has no note if all was read', async () => {
    expect((await runWith(['summary'], SNAPPED, { outIsTerminal: true })).notes).toBe('')
    expect((await run('summary', fixture('captures/damaged/denied.pcap'))).notes).toBe('')
  })

  const responses = [1, 2, 3].map((id) => ['broker', heartbeat('response', id)] as const)
  it.each([
    ['no packets', pcapFile([])],
    ['only TLS', ENCRYPTED],
    ['only responses', pcapFile(toPackets(scripted(responses, { hasHandshake: false })))],
  ])('of %s fails only --fail-on', async (_, input) => {
    const { status, out } = await run('summary --fail-on error', input)
    expect([status, (await run('summary', input)).status]).toEqual([1, 0])
    expect(out).toContain('Nothing was checked')
  })
})

describe('the records of a batch with a wrong CRC', () => {
  it.each([
    ['text', /value="P@ID" \[wrong CRC\]/],
    ['jsonl', /"wrongCrc":true/],
    ['csv', /,"wrong CRC",\r\n/],
  ])('are marked in %s', async (format, mark) => {
    const { status, out, notes } = await run(`records -f ${format}`, WRONG_CRC)
    expect([status, notes]).toEqual([1, 'Corrupt: 1 batch has a wrong CRC.'])
    expect(out).toMatch(mark)
  })

  it.each([
    [0, 0],
    [1, 1],
    [2, 4],
  ] as const)('are the only marked ones, with magic %i and codec %i', async (magic, attributes) => {
    const encode = (value: string) =>
      encodeRecords([{ magic, attributes, records: [{ key: null, value: utf8Encode(value) }] }])
    const [bad, good] = [await encode('bad'), await encode('good')]
    bad[magic === 2 ? 18 : 13]! ^= 1
    const { status, out } = await run('records', produce('orders', Buffer.concat([bad, good])))
    expect(status).toBe(1)
    expect(out).toMatch(/"bad" \[wrong CRC\]\n.*"good"\n$/)
  })

  it('are not marked if masking has changed them', async () => {
    const value = utf8Encode('{"properties":{"db.password":"hunter2"}}')
    const key = utf8Encode('connector-orders')
    const frame = produce('connect-configs', await encodeRecords([{ records: [{ key, value }] }]))
    const { status, out } = await run('records', (await run('frames -f pcapng', frame)).bytes)
    expect([status, out.includes('****'), out.includes('CRC')]).toEqual([0, true, false])
  })
})

it('keeps ordinary text in CSV, and escapes bidirectional characters', async () => {
  expect((await run('records -f csv', fixture('captures/damaged/csv-text.hex'))).out).toContain('10\u00a0000 €')
  const values = ['a\u200cb\\c\u202e', '{"a":"1\u00a0€\u202e"}'].map((text) => ({
    key: null,
    value: utf8Encode(text),
  }))
  const { out } = await run('records -f csv', produce('orders', await encodeRecords([{ records: values }])))
  expect(out).toContain('a\u200cb\\c\\u202e')
  expect(out).toContain('""1\u00a0€\\u202e""')
})
