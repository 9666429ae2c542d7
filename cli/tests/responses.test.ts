/** The rules for a response in `decode`, `summary`, `send` and the tap. codec/testdata/README.md describes the cases. */
import { readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { encodeFrame, FrameList, PcapngWriter, type Summary } from '../../codec/index.ts'
import { bytesOf } from '../../codec/testdata/fixtures.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'
import { runWith } from '../testing/fake-io.ts'
import { requestOf, startScriptedBroker } from '../testing/scripted-broker.ts'

interface Case extends Record<'id' | 'kind' | 'capture' | 'soundCapture', string> {
  readonly fields: readonly string[]
  readonly pairs: readonly Record<'request' | 'wrong' | 'sound', string>[]
}

const read = (name: string): Buffer => readFileSync(`codec/testdata/responses/${name}`)
const readLines = <Line>(name: string): Line[] =>
  String(read(name))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Line)
const CASES = readLines<Case>('cases.jsonl')

async function decodeWarnings(request: string, response: string) {
  const { status, out } = await runWith(['decode', '-f', 'json'], `${request}\n${response}\n`)
  expect(status).toBe(0)
  const { frames } = JSON.parse(out) as { frames: { problems: Record<'severity' | 'path' | 'code', string>[] }[] }
  return frames[1]!.problems.filter(({ severity }) => severity !== 'info')
}

const summarise = async (input: Uint8Array | string): Promise<Summary> =>
  JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as Summary

function tap(...frames: readonly (readonly [isResponse: boolean, bytes: Uint8Array])[]): string[] {
  const notes: string[] = []
  const conversation = new TappedConversation({ keep: 1 << 20, showSecrets: false, note: (text) => notes.push(text) })
  const watcher = conversation.connected({ client: '127.0.0.1:40000', broker: '127.0.0.1:9092' })
  for (const [isResponse, bytes] of frames) watcher.bytes(isResponse, bytes)
  return notes
}

describe.each(CASES)('$id', ({ id, kind, fields, pairs, capture }) => {
  const path = new RegExp(`\\.(?:${fields.join('|')})$`)

  it('is a warning of decode, unlike the sound response', async () => {
    for (const { request, wrong, sound } of pairs) {
      const [first] = await decodeWarnings(request, wrong)
      expect(first?.path).toMatch(path)
      expect([id, `response-${kind}`]).toContain(first?.code)
      if (sound !== '') expect(await decodeWarnings(request, sound)).toEqual([])
    }
  })

  it('is the only cause that summary warns of', { tags: 'landing' }, async () => {
    const { findings } = await summarise(read(capture))
    const alarms = findings.filter(({ severity }) => severity !== 'info')
    expect(new Set(alarms.map(({ code }) => code))).toEqual(new Set(['response-mismatch']))
    expect(alarms[0]!.path).toMatch(path)
  })

  it('is reported once by the tap', () => {
    const exchange = [
      [false, bytesOf(pairs[0]!.request)],
      [true, bytesOf(pairs[0]!.wrong)],
    ] as const
    const notes = tap(...exchange, ...exchange)
    expect(notes).toEqual([expect.stringContaining('does not match its request')])
    expect(notes[0]).not.toMatch(/\bbody\.\w+\[/)
  })
})

it.each([...new Set(CASES.map(({ soundCapture }) => soundCapture))])('finds nothing in %s', async (name) => {
  expect((await summarise(read(name))).findings).toEqual([])
})

it.each(readLines<Record<'why' | 'request' | 'response', string>>('look-alikes.jsonl'))(
  'does not warn: $why',
  async ({ request, response }) => {
    expect(await decodeWarnings(request, response)).toEqual([])
  },
)

it('names the field on both sides, and a remark of the same kind only once', async () => {
  const { request, wrong } = CASES.find(({ id }) => id === 'correlation-id')!.pairs[0]!
  expect(await decodeWarnings(request, wrong)).toMatchObject([
    { code: 'correlation-id', start: 4, request: { path: 'header.correlationId', start: 8, end: 12 } },
  ])
})

const frameOf = (side: 'request' | 'response', correlationId: number) => {
  const header = { correlationId, ...(side === 'request' && { clientId: 'shop' }) }
  return [side === 'response', encodeFrame({ side, apiKey: 12, version: 0, header, body: {} })] as const
}

const framesOf = (ids: number[]) => [
  ...[1, 2, 3].map((id) => frameOf('request', id)),
  ...ids.map((id) => frameOf('response', id)),
]

it.each([
  [[1, 2], []],
  [[2, 1], ['a later request comes in its place']],
  [[1, 3], ['id 2 is skipped']],
  [[1, 3, 2], ['id 2 is skipped']],
  [[1, 1, 2], ['id 1 has already had its response']],
  [[1, 9], ['is 9, but the request has 2']],
])('judges the responses %j to the requests 1 to 3', (ids, expected) => {
  const notes = tap(...framesOf(ids))
  expect(notes).toEqual(expected.map((text): unknown => expect.stringContaining(text)))
})

/** Unless it is `saved`, the broker has its own sequence numbers, as on a network. `lossy` lacks the second response. */
function captureOf(ids: number[], kind: string): Buffer {
  const writer = new PcapngWriter()
  const connection = new FrameList().connect(['10.0.0.2:40000', '10.0.0.1:9092'])
  const packets = framesOf(ids).map(([isResponse, bytes], i) => writer.frame(connection, isResponse, 1e6 + i, bytes))
  if (kind === 'lossy') packets.splice(4, 1)
  const file = Buffer.concat([writer.head, ...packets])
  if (kind === 'saved') return file
  for (let at = writer.head.length; at < file.length; at += file.readUInt32LE(at + 4)) {
    const tcp = at + 48
    file[tcp + (file.readUInt16BE(tcp) === 9092 ? 4 : 8)] = 0x90
  }
  return file
}

it.each([
  [[1, 3], 'original', ['id 2 is skipped']],
  [[1, 3], 'saved', []],
  [[1, 2], 'original', []],
  [[1, 2, 3], 'lossy', []],
  [[1, 3, 2], 'original', ['after the response to a later request']],
  [[1, 3, 2], 'saved', ['after the response to a later request']],
  [[1, 2, 2, 3], 'saved', ['id 2 has already had its response']],
  [[1, 1], 'original', ['id is 1, but the request has 2']],
])('judges the responses %j in a capture (%s) alike in summary and decode', async (ids, kind, texts) => {
  const expected = texts.map((text): unknown => expect.stringContaining(text))
  const { findings } = await summarise(captureOf(ids, kind))
  expect(findings.filter(({ code }) => code === 'response-mismatch').map((one) => JSON.stringify(one))).toEqual(
    expected,
  )
  const { out } = await runWith(['decode'], captureOf(ids, kind))
  expect(out.match(/^warning: .*header.correlationId.*/gm) ?? []).toEqual(expected)
})

it('takes a repeated response in a text for another attempt', async () => {
  const lines = framesOf([1, 2, 2, 3]).map(([, bytes]) => Buffer.from(bytes).toString('hex'))
  expect((await runWith(['decode'], lines.join('\n'))).out).not.toMatch(/^warning: .*correlation/m)
})

it('misses no response to a Produce request with Acks 0', () => {
  const produce = encodeFrame({ side: 'request', apiKey: 0, version: 7, body: { acks: 0 } })
  expect(tap([false, produce], ...framesOf([1, 2, 3]))).toEqual([])
})

/** JSON Lines of a case's sound exchange, and then of its wrong one. */
function repeat(id: string, soundCount: number, wrongCount: number): string {
  const { request, sound, wrong } = CASES.find((one) => one.id === id)!.pairs[0]!
  const [apiKey, version] = [8, 12].map((at) => parseInt(request.slice(at, at + 4), 16))
  const line = (dir: string, hex: string): string => `${JSON.stringify({ stream: 0, dir, apiKey, version, hex })}\n`
  const exchange = (response: string): string => line('request', request) + line('response', response)
  return exchange(sound).repeat(soundCount) + exchange(wrong).repeat(wrongCount)
}

it('samples a large input, says so, and still finds a mistake that starts late', { tags: 'landing' }, async () => {
  const { findings, coverage } = await summarise(repeat('leader-unknown', 5100, 500))
  expect(coverage.skipped['unchecked-response']).toBeGreaterThan(0)
  expect(findings[0]!.code).toBe('response-mismatch')
})

it(
  'announces that the tap samples, and checks every response again once the traffic is slow',
  { tags: 'landing' },
  () => {
    const { request, sound, wrong } = CASES.find(({ id }) => id === 'leader-unknown')!.pairs[0]!
    const notes: string[] = []
    const conversation = new TappedConversation({ keep: 1 << 24, showSecrets: false, note: (text) => notes.push(text) })
    const watcher = conversation.connected({ client: '127.0.0.1:40000', broker: '127.0.0.1:9092' })
    const start = performance.now()
    const exchange = (response: string, ms: number): void => {
      watcher.bytes(false, bytesOf(request), start + ms)
      watcher.bytes(true, bytesOf(response), start + ms)
    }
    for (let i = 0; i < 5000; i++) exchange(sound, 0)
    expect(notes).toEqual([])
    for (let i = 0; i < 200; i++) exchange(sound, 0)
    exchange(wrong, 2000)
    expect(notes).toEqual([expect.stringContaining('only a sample'), expect.stringMatching(/^Warning: the Metadata/)])
  },
)

it('does not blame a client that keeps asking for a missing topic', async () => {
  const lines = repeat('metadata-topic-missing', 0, 600).trim().split('\n')
  const timed = lines.map((line, i) => JSON.stringify({ ...(JSON.parse(line) as object), t: i / 100 }))
  const [cause, ...effects] = (await summarise(timed.join('\n'))).findings
  expect(cause!.code).toBe('response-mismatch')
  expect(effects.length).toBeGreaterThan(0)
  for (const effect of effects) expect(effect).toMatchObject({ cause: cause!.id, advice: '' })
})

it('takes a rare high watermark from before the records for a race', async () => {
  const { findings } = await summarise(repeat('watermark-zero', 20, 1))
  expect(findings.map(({ code }) => code)).not.toContain('response-mismatch')
})

it('warns in send, and keeps its exit status', async () => {
  const broker = await startScriptedBroker()
  onTestFinished(() => broker.close())
  const request = requestOf('DescribeGroups', 5, { groups: ['billing'] })
  const { status, out } = await runWith(['send', '--broker', broker.address], request, {
    stopped: () => new Promise(() => undefined),
  })
  expect(out).toMatch(/^warning: At 0x\w+, Groups: The group “billing” is missing\./m)
  expect(status).toBe(0)
})
