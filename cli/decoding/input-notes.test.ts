import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { runWith } from '../testing/fake-io.ts'

it('does not list the header of a logged message as skipped, because it was read', async () => {
  const header = 'RequestHeader(apiKey=HEARTBEAT, apiVersion=4, clientId=a, correlationId=3, headerVersion=2)'
  const body = "HeartbeatRequestData(groupId='g', generationId=1, memberId='m', groupInstanceId=null)"
  const { out } = await runWith(
    ['decode', '--show-secrets'],
    `DEBUG Sending HEARTBEAT request with header ${header} to node 1: ${body}`,
  )
  expect(out).toMatch(/^Heartbeat request v4, correlation id 3/)
  expect(out.slice(out.indexOf('Skipped text:'))).toBe(
    'Skipped text:\n  line 1, column 1: "DEBUG Sending HEARTBEAT request with header" (text around the bytes)\n',
  )
})

it('says in hexadecimal where the text leaves out bytes', async () => {
  const { notes } = await runWith(['decode'], '00 00 00 0f 00 12 00 00 00 00 00 01 ... 68 65 6c 6c 6f')
  expect(notes).toContain('The text omits bytes at 0x000c.')
})

it('says so if the missing bytes are the last ones', async () => {
  const { notes } = await runWith(['decode'], '00 00 00 0f 00 12 00 00 00 00 00 01 ...')
  expect(notes).toContain('The text omits bytes at its end, from 0x000c on.')
})

it('lists the skipped parts that look like bytes first', async () => {
  const text = '// the request\nsend([]byte{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0})\nwait()\n// was 9, 9, 9, 9, 9'
  const { out } = await runWith(['decode'], text)
  expect(out).toMatch(/Skipped text:.*\n {2}line 4, column 1: a comment, with what looks like bytes\n/)
})

it.each([
  [['big.bin'], 'sizeOf'],
  [['-'], 'sizeOfStdin'],
  [[], 'sizeOfStdin'],
])('refuses an oversized raw file by its size: %j', async (names, measure) => {
  let reads = 0
  async function* chunks(): AsyncGenerator<Uint8Array> {
    while (reads++ < 100) yield await Promise.resolve(new Uint8Array(1 << 16).fill(0x81))
  }
  const { status, notes } = await runWith(['decode', ...names], '', { chunks, [measure]: () => 3 * 2 ** 30 })
  expect([status, notes, reads < 10]).toEqual([1, expect.stringContaining('exceeds the limit of 2 GiB'), true])
})

it('says that a request log lacks a version', async () => {
  const entry = '{"requestHeader":{"requestApiKey":3,"correlationId":1},"request":{"topics":[]}}'
  expect((await runWith(['decode'], entry)).notes).toContain('but found no such property')
})

it('says where a capture lacks bytes, and blames no length', async () => {
  const capture = readFileSync(
    new URL('../../codec/testdata/paste/shortened-and-commented/gap-in-fetch.pcap', import.meta.url),
  )
  const { status, out } = await runWith(['decode'], capture)
  expect([status, out.match(/^(?:error|incomplete|info|warning): .*?\./gm)]).toEqual([
    1,
    ['incomplete: At 0x0082, the input omits 40 bytes.'],
  ])
})
