/** Words in a long log that only look like bytes, and rare bytes that are meant. */
import { describe, expect, it } from 'vitest'
import { getMessage } from '../../catalog/message-schemas.ts'
import type { FindOptions, FindProgress } from '../../diagnose/find/found-frame.ts'
import { encodeMessage, sampleValue } from '../../index.ts'
import { logOf, noise, STRAYS } from '../../testdata/paste/long-logs.ts'
import { openContent } from '../read-file.ts'
import { findFramesInFile } from './sections.ts'

const int32 = (value: number): string => value.toString(16).padStart(8, '0')
const request = (id: number): string => `0000001000120000${int32(id)}000673686f702d31`

async function* inChunks(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size))
}

async function scan(lines: readonly string[], length: number, options: FindOptions = {}) {
  let [longest, skippedLines] = [0, 0]
  const onProgress = ({ stage, done, total }: FindProgress): void => {
    if (stage === 'text') longest = Math.max(longest, total - done)
  }
  const content = await openContent(inChunks(Buffer.from(lines.join('\n')), 1000))
  const found: string[] = []
  for await (const section of findFramesInFile(content, { ...options, onProgress }, length)) {
    skippedLines += section.skippedLines
    for await (const { bytes } of section.frames) found.push(Buffer.from(bytes).toString('hex'))
  }
  return { found, longest, skippedLines }
}

describe.each(Object.entries(STRAYS))('%s in a long log', { tags: 'landing' }, (_, stray) => {
  const WHERE = { once: (i: number) => i === 50, 'in every hundredth line': (i: number) => i % 100 === 50 }
  const OTHERS: Record<string, (i: number) => string | false> = {
    'no frame': () => false,
    'frames in hex': (i) => i % 400 === 70 && `sent ${request(i)}`,
    'a frame in base64 at its end': (i) => i === 1199 && `sent ${Buffer.from(request(i), 'hex').toString('base64')}`,
  }

  it('is bytes by itself', async () => {
    expect((await scan([stray(50)], 8000)).found).not.toEqual([])
  })

  describe.each(Object.entries(WHERE))('%s', (__, isStray) => {
    it.each(Object.entries(OTHERS))('gives nothing and ends no section late, beside %s', async (___, other) => {
      const lines = logOf(1200, (i) => (isStray(i) ? stray(i) : other(i)))
      const frames = lines.flatMap((____, i) => (other(i) ? request(i) : []))
      for (const length of [2000, 8000]) {
        const { found, longest, skippedLines } = await scan(lines, length)
        expect([found, skippedLines]).toEqual([frames, lines.length - frames.length])
        expect(longest).toBeLessThanOrEqual(length)
      }
    })
  })
})

describe('a long log', { tags: 'landing' }, () => {
  const valueOf = (i: number): Buffer => Buffer.concat([Buffer.of(0x0a), noise(i, 199)])

  it.each<[string, string, number, FindOptions]>([
    ['that are called values', 'payload:', 100, {}],
    ['that most lines have', 'emitted', 2, {}],
    [
      'that the user has called a body',
      'emitted',
      100,
      { spec: { format: 'body', side: 'request', apiKey: 18, version: 0 } },
    ],
  ])('keeps bytes %s, and is streamed', async (_, label, every, options) => {
    const lines = logOf(600, (i) => i % every === 1 && `${label} ${valueOf(i).toString('base64')}`)
    const { found, longest } = await scan(lines, 8000, options)
    expect(found).toEqual(lines.flatMap((__, i) => (i % every === 1 ? valueOf(i).toString('hex') : [])))
    expect(longest).toBeLessThanOrEqual(8000)
  })

  const exampleOf = (name: string, version: number): Buffer =>
    Buffer.from(encodeMessage(getMessage(name), version, sampleValue(getMessage(name), version, 'example')))
  const unsized = Buffer.concat([Buffer.from('0001117700', 'hex'), exampleOf('MetadataResponse', 9)])
  const assignment = Buffer.concat([Buffer.of(0, 1), exampleOf('ConsumerProtocolAssignment', 1)])
  const body = exampleOf('JoinGroupRequest', 5)
  const truncated = Buffer.concat([Buffer.from(int32(unsized.length), 'hex'), unsized.subarray(0, 56)])

  it.each<[string, string, Buffer]>([
    ['a response without its size', `failed to decode the reply ${unsized.toString('hex')}`, unsized],
    ['an assignment', `could not parse member assignment ${assignment.toString('hex')}`, assignment],
    ['a body', `cannot parse JoinGroupRequest v5 from ${body.toString('hex')}`, body],
    ['a truncated response in a list', `short of data: [${truncated.join(' ')}]`, truncated],
  ])('keeps %s, as the line gives it alone', async (_, line, bytes) => {
    expect((await scan([line], 8000)).found).toEqual([bytes.toString('hex')])
    for (const count of [1, 3]) {
      const lines = logOf(1000, (i) => i % 300 === 50 && i < 300 * count && line)
      expect((await scan(lines, 8000)).found).toEqual(Array(count).fill(bytes.toString('hex')))
    }
  })

  it('keeps the truncated response to a request, where both are lists without a label', async () => {
    const frames = [request(7), `${int32(26)}${int32(7)}${noise(1, 20).toString('hex')}`]
    const lists = frames.map((hex) => `[${Buffer.from(hex, 'hex').join(', ')}]`)
    const lines = logOf(600, (i) => lists[i - 300] ?? false)
    expect((await scan(lines, 8000)).found).toEqual(frames)
  })

  it('is streamed after a truncated frame', async () => {
    const start = request(1).slice(0, -4)
    const { found, longest } = await scan(
      logOf(3000, (i) => i === 200 && `sent ${start}`),
      8000,
    )
    expect(found).toEqual([start])
    expect(longest).toBeLessThanOrEqual(32_000)
  })

  it('keeps a frame whole that fills its lines', async () => {
    const frame = `${int32(8000)}00120000${int32(1)}000673686f702d31${noise(1, 7984).toString('hex')}`
    const rows = frame.match(/.{1,64}/g)!
    expect(
      (
        await scan(
          logOf(rows.length, (i) => rows[i]!),
          2000,
        )
      ).found,
    ).toEqual([frame])
  })
})

it('streams dumps whose headings only look like those of Wireshark’s views', async () => {
  const dump = (id: number): string[] => {
    const pairs = request(id).match(/../g)!
    return ['Request (20 bytes):', `0000  ${pairs.slice(0, 16).join(' ')}`, `0010  ${pairs.slice(16).join(' ')}`]
  }
  const ids = Array.from({ length: 500 }, (_, i) => i + 1)
  const { found, longest } = await scan(ids.flatMap(dump), 4000)
  expect(found).toEqual(ids.map(request))
  expect(longest).toBeLessThanOrEqual(8000)
})

it.each([20, 1200])('gives no value for text in base64 beside frames in hex, in a log of %i lines', async (count) => {
  const word = Buffer.from('user=alice;role=admin;login=1').toString('base64')
  const lines = logOf(count, (i) => (i === 5 ? `sent ${request(i)}` : i === count - 5 && `refreshed with ${word}`))
  expect((await scan(lines, 8000)).found).toEqual([request(5)])
})

it.each(['session token', 'refreshed with'])(
  'gives no value for text behind "%s" long before the first frame',
  async (label) => {
    const word = Buffer.from('user=alice;role=admin;login=1').toString('base64')
    const lines = logOf(3000, (i) => (i === 5 ? `${label} ${word}` : i === 2995 && `sent ${request(i)}`))
    expect((await scan(lines, 2000)).found).toEqual([request(2995)])
  },
)

it('counts the name of an error as no stray', async () => {
  const lines = logOf(1200, (i) => (i === 5 ? `sent ${request(i)}` : i === 900 && 'got NOT_LEADER_OR_FOLLOWER'))
  const content = await openContent(inChunks(Buffer.from(lines.join('\n')), 1000))
  const strays = []
  for await (const section of findFramesInFile(content, {}, 8000)) strays.push(section.strays)
  expect(new Set(strays)).toEqual(new Set([undefined]))
})
