/** Every command reads a file the same way, however it was saved. */
import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { zstdCompress } from '../../codec/records/compression/zstd-encode.ts'
import { runWith } from '../testing/fake-io.ts'
import { TEST_KEY } from '../testing/test-certificate.ts'

const LOG = readFileSync(new URL('../../codec/testdata/files/request-log-line.txt', import.meta.url), 'utf8')
const FRAMES = [1, 2].map((correlationId) => ({
  side: 'request',
  apiKey: 47,
  version: 0,
  header: { correlationId, clientId: 'a' },
  body: { groupId: 'é€', topics: [] },
}))
const LINES = FRAMES.map((frame) => `${JSON.stringify(frame)}\n`).join('')
const hexOf = (id: number): string => `00000016002f00000000000${id}0001610005c3a9e282ac00000000`
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le')
const WINDOWS_1252 = Buffer.from(LINES.replaceAll('€', '\x80'), 'latin1')

const SAVED: Record<string, string | Uint8Array> = {
  'BOM and CRLF, concatenated': LINES.replace(/(.+)\n/g, '\ufeff$1\r\n'),
  'UTF-16LE': utf16(`\ufeff${LINES}`),
  'UTF-16BE': utf16(`\ufeff${LINES}`).swap16(),
  'padded gzip members': Buffer.concat([gzipSync(LINES.slice(0, 50)), gzipSync(LINES.slice(50)), Buffer.alloc(9)]),
  'UTF-16 in zstd': zstdCompress(utf16(`\ufeff${LINES}`)),
  'a JSON array': JSON.stringify(FRAMES),
  'an indented JSON array': JSON.stringify(FRAMES, null, 2),
  'the output of frames': (await runWith(['frames', '-f', 'jsonl'], hexOf(1) + hexOf(2))).out,
}

describe.each(['encode', 'decode -f jsonl', 'frames -f jsonl'])('%s', (command) => {
  const args = command.split(' ')
  it.each(Object.entries(SAVED))('reads %s', async (_, input) => {
    const { status, out, notes } = await runWith(args, input)
    expect(out.replaceAll(' ', '').match(/00000016002f\w+/g)).toEqual([hexOf(1), hexOf(2)])
    expect(notes).toBe('')
    expect(status).toBe(0)
  })

  it.each([
    ['zip', '504b030414000000'],
    ['xz', 'fd377a585a000004'],
    ['UTF-16', utf16(LINES).toString('hex')],
    ['UTF-16', utf16(LINES).swap16().toString('hex')],
    ['UTF-32', 'fffe00007b000000'],
  ])('names %s', async (name, hex) => {
    const { status, out, notes } = await runWith(args, Buffer.from(hex, 'hex'))
    expect([status, out]).toEqual([1, ''])
    expect(notes).toContain(name)
  })
})

it.each(['decode', 'frames', 'picture'])('%s names a TLS key log and prints none of it', async (command) => {
  const { status, out, notes } = await runWith(
    [command],
    `# keys\nCLIENT_RANDOM ${'0a'.repeat(32)} ${'1b'.repeat(48)}\n`,
  )
  expect([status, out]).toEqual([1, ''])
  expect(notes).toContain('TLS key log')
  expect(notes).not.toContain('1b1b')
})

it.each([
  ['element 3 of this JSON is not a frame', JSON.stringify([...FRAMES, {}])],
  ['this JSON is malformed', JSON.stringify(FRAMES, null, 2).slice(0, -9)],
])('says that %s', async (cause, input) => {
  const { status, notes } = await runWith(['frames'], input)
  expect(status).toBe(1)
  expect(notes).toContain(cause)
})

it.each(['decode', 'encode'])('%s fails on a truncated gzip file, after its frames', async (command) => {
  const { status, out, notes } = await runWith([command], gzipSync(LOG).subarray(0, -4))
  expect([status, out]).toEqual([1, (await runWith([command], LOG)).out])
  expect(notes).toContain('truncated')
})

it.each(['frames', 'encode', 'decode -f jsonl'])('%s counts the lines of a log that have no frame', async (command) => {
  const { notes, status } = await runWith(command.split(' '), `started\n${LOG}${LOG.slice(0, 200)}\n`)
  expect(notes).toMatch(/^Line 3 is truncated .*\nSkipped: 1 line has no frame/)
  expect(status).toBe(1)
})

it.each(['decode', 'frames', 'picture'])('%s names a private key and prints none of it', async (command) => {
  const { out, notes, status } = await runWith([command], `Bag Attributes\n${TEST_KEY}\n`.replaceAll('\n', '\r\n'))
  expect([status, out]).toEqual([1, ''])
  expect(notes).toContain('this is a private key')
})

describe('text that is not UTF-8', () => {
  it('is refused as JSON by encode', async () => {
    const { status, out, notes } = await runWith(['encode'], Buffer.concat([Buffer.from('\n'), WINDOWS_1252]))
    expect([status, out]).toEqual([1, ''])
    expect(notes).toContain('Line 2 is not valid UTF-8. Save the file as UTF-8.')
  })

  it.each([1, 3, 500])('gives the same frames and one note for %i such lines of a log', async (count) => {
    const log = `10:15:10 INFO sent ${hexOf(1)}\n${'10:15:11 INFO café is open\n'.repeat(count)}`
    const { out, notes } = await runWith(['frames', '-f', 'jsonl'], Buffer.from(log, 'latin1'))
    expect(out).toBe((await runWith(['frames', '-f', 'jsonl'], log)).out)
    expect(notes.match(/Line \d+ is not valid UTF-8/g)).toEqual(['Line 2 is not valid UTF-8'])
  })

  it('is encoded as a request log if only another line has such a letter', async () => {
    const { status, out } = await runWith(
      ['encode'],
      Buffer.concat([Buffer.from('café\n', 'latin1'), Buffer.from(LOG)]),
    )
    expect([status, out]).toEqual([0, (await runWith(['encode'], LOG)).out])
  })
})
