/** A client's log gives the exchanges of the wire, each once, wherever its sections end. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import type { FoundFrame } from '../../diagnose/find/found-frame.ts'
import { logOf } from '../../testdata/paste/long-logs.ts'
import { openContent } from '../read-file.ts'
import { findFramesInFile } from './sections.ts'

const load = (name: string): string => gunzipSync(readFileSync(`codec/testdata/logs/wire/${name}.gz`)).toString()

async function read(text: string, sectionLength?: number): Promise<FoundFrame[]> {
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield await Promise.resolve(Buffer.from(text))
  }
  const found = []
  for await (const { frames } of findFramesInFile(await openContent(chunks()), {}, sectionLength))
    for await (const frame of frames) found.push(frame)
  return found
}

const namesOf = (frames: readonly FoundFrame[]): string[] =>
  frames
    .map(({ spec, correlationId, partner }) =>
      [spec.side, spec.apiKey, spec.version, correlationId, frames[partner ?? -1]?.spec.apiKey].join(),
    )
    .sort()

const hexOf = (frames: readonly FoundFrame[]): string[] => frames.map(({ bytes }) => hexEncode(bytes))

describe.each(['kafka-python-2-run', 'kafka-python-3-run'])('the log of %s', { tags: 'landing' }, (name) => {
  it('has the exchanges that the tap saw', async () => {
    expect(namesOf(await read(load(`${name}.log`)))).toEqual(namesOf(await read(load(`${name}.wire.jsonl`))))
  })

  it.each([3000, 11_000, 40_000])('has the same frames in sections of %i characters', async (length) => {
    expect(hexOf(await read(load(`${name}.log`), length))).toEqual(hexOf(await read(load(`${name}.log`))))
  })
})

it('has every request of kafka-python 3 byte for byte', async () => {
  const requests = async (file: string): Promise<string[]> =>
    hexOf((await read(load(`kafka-python-3-run.${file}`))).filter(({ spec }) => spec.side === 'request')).sort()
  expect(await requests('log')).toEqual(await requests('wire.jsonl'))
})

describe('a response that the Java coordinator prints again', () => {
  const [request, response, quoted] = load('java.log').split('\n')
  const logWith = (lines: Partial<Record<number, string>>): string => logOf(200, (i) => lines[i] ?? false).join('\n')

  it('is listed once if a section ends before the quotation', async () => {
    const found = await read(logWith({ 0: request, 1: response, 150: quoted }), 4000)
    expect(found.map(({ spec }) => spec.side)).toEqual(['request', 'response'])
  })

  it('is the response after a restart, where only the quotation shows it', async () => {
    const found = await read(logWith({ 0: request, 1: response, 80: request, 150: quoted }), 4000)
    expect(found.filter(({ spec }) => spec.side === 'response')).toHaveLength(2)
  })
})

describe('kafka-python', () => {
  const parser = (words: string): string => `DEBUG:kafka.protocol.parser:node=1[a:9092] ${words}`
  const literal = (hex: string): string => `b'${hex.replace(/../g, '\\x$&')}'`
  const HEARTBEAT = '0000000a00000007000000000000'
  const received = parser('Received response 7 HeartbeatResponse(version=3, throttle_time_ms=0, error_code=0)')
  const sent = (body: string): string => `DEBUG:kafka.conn:<BrokerConnection client_id=a, node_id=1> Request 7: ${body}`

  it.each([
    ['None as false', 'MetadataRequest_v4(topics=NULL, allow_auto_topic_creation=None)', 'ffffffff00'],
    [
      'the member of an enum',
      "DescribeConfigsRequest_v1(resources=[(resource_type=<ConfigResourceType.TOPIC: 2>, resource_name='t', config_names=NULL)], include_synonyms=True)",
      '0000000102000174ffffffff01',
    ],
    ['the name of a later field', "DeleteTopicsRequest_v3(topics=['t'], timeout=1)", '0000000100017400000001'],
  ])('has %s', async (_, printed, body) => {
    const [frame] = await read(sent(printed))
    expect([hexEncode(frame!.bytes).slice(30), frame!.holes]).toEqual([body, []])
  })

  it('sends version 1 for ListGroupsRequest_v2', async () => {
    expect((await read(sent('ListGroupsRequest_v2()')))[0]!.spec.version).toBe(1)
  })

  const UNREADABLE = sent("CreatePartitionsRequest_v1(topic_partitions=[(topic='t', new=(count=<method>))], timeout=1)")

  it('lists a message that cannot be read by its header, but not by itself', async () => {
    const [frame] = await read(`${UNREADABLE}\n${received}`)
    expect([frame!.spec.apiKey, frame!.correlationId, frame!.holes.length > 0]).toEqual([37, 7, true])
    expect(await read(UNREADABLE)).toEqual([])
  })

  it.each([
    ['a bracket in its bytes', '', "ProduceRequest(acks=1, records=b'\\x00(\\x01')"],
    ['a bracket in a string', 'DEBUG:app:', "ProduceRequest(acks=1, name=':(')"],
    ['no end', 'DEBUG:app:', 'ProduceRequest(acks=1, topics=[Topic(na'],
  ])('reads the frame below a message with %s', async (_, prefix, message) => {
    const request = '0000000f0012000000000001000568656c6c6f'
    expect(hexOf(await read(`${prefix}Created ${message}\n${prefix}Send: ${literal(request)}\n`))).toEqual([request])
  })

  it('takes the pieces of a response for that response, and keeps those of one that was never parsed', async () => {
    const pieces = [HEARTBEAT.slice(0, 24), HEARTBEAT.slice(24)].map((hex) => parser(`Recv: ${literal(hex)}`))
    const other = sent('ListGroupsRequest_v1()')
    const [request] = hexOf(await read(other))
    expect(hexOf(await read([pieces[0], other, pieces[1], received].join('\n')))).toEqual([request, HEARTBEAT])
    expect(hexOf(await read([other, pieces[0]].join('\n')))).toEqual([request, HEARTBEAT.slice(0, 24)])
  })

  it('gives no record for a value that a section without messages mentions', async () => {
    const lines = logOf(300, (i) => (i === 0 ? received : i === 200 && "Sending value=b'hello world' to orders"))
    for (const length of [4000, undefined]) expect(hexOf(await read(lines.join('\n'), length))).toEqual([HEARTBEAT])
  })
})
