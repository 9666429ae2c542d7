/** `decode` on requests that a real broker got, with what it did. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { encodeFrame, hexEncode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

interface Case {
  readonly id: string
  readonly change: string
  readonly hex: string
  /** `accepted`, `closed`, `silent`, or an error. */
  readonly broker: string
  readonly malformed?: true
}

const CASES = readFileSync(new URL('../../../codec/testdata/rules/broker-reactions.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Case)

const SENTENCES: Readonly<Record<string, string>> = { closed: 'close the connection', silent: 'send no response' }

async function decode(hex: string) {
  const { out, status } = await runWith(['decode', '--format', 'json'], hex)
  const { frames } = JSON.parse(out) as { frames: { problems: { severity: string; message: string }[] }[] }
  return { status, problems: frames.flatMap(({ problems }) => problems) }
}

it.each(CASES.filter(({ broker }) => broker !== 'accepted'))('$id: $change gives $broker', async ({ hex, broker }) => {
  const sentence = SENTENCES[broker] ?? broker
  const { problems, status } = await decode(hex)
  expect(
    problems
      .filter(({ severity }) => severity !== 'info')
      .map(({ message }) => message)
      .join(),
  ).toContain(sentence)
  expect(status).toBe(problems.some(({ severity }) => severity === 'error') ? 1 : 0)
  expect((await runWith(['decode'], hex)).out.replace(/\s+/g, ' ')).toContain(sentence)
})

it.each(CASES.filter(({ broker }) => broker === 'accepted'))('$id: $change is accepted', async ({ hex, malformed }) => {
  const { problems, status } = await decode(hex)
  const text = problems.map(({ message }) => message).join()
  expect(text).not.toMatch(/reject|close the connection|[A-Z]_[A-Z]/)
  if (malformed) expect(text).toMatch(/Brokers tolerate this|Kafka accepts/)
  else expect(status).toBe(0)
})

it('says that brokers misread a request whose header lacks its tag buffer', async () => {
  const hex =
    '000000330003000c00000007000b62696c6c696e672d737663020000000000000000000000000000000009696e766f6963657300010000'
  const sentence = 'Brokers accept this, but read other values.'
  expect((await runWith(['decode'], hex)).out).toContain(sentence)
  expect((await decode(hex)).problems).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining(sentence) as string, reaction: { kind: 'tolerated' } }),
  )
})

it.each([
  [1, ''],
  [3, ', and likewise 2 more fields'],
  [200, ', and likewise 199 more fields'],
])('prints the request after the fix of a rule that %i topics break', async (length, more) => {
  const request = (assignments: [] | null): string => {
    const topics = Array.from({ length }, (_, i) => ({ name: `t${i}`, count: 3, assignments }))
    const body = { topics, timeoutMs: 30_000 }
    return hexEncode(encodeFrame({ side: 'request', apiKey: 37, version: 1, header: { correlationId: 1 }, body }))
  }
  expect((await runWith(['decode'], request([]))).out).toContain(
    `Set it to null${more}.\nAfter the fix: ${request(null)}\n`,
  )
  expect((await runWith(['decode'], request(null))).out).not.toContain('After the fix')
})
