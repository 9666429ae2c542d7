import { expect, it } from 'vitest'
import { hexEncode, isInputProblem, LITERAL_LANGUAGES, MASK, parseInput } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const HEARTBEAT = ['--api', 'Heartbeat', '--version', '0', '--side', 'request']
const BODY = '{"groupId":"g","generationId":1,"memberId":"m"}'

/** The comments of the Go code, which must have the bytes that are written without them. */
async function listComments(options: readonly string[], input: string): Promise<string[]> {
  const { out, status } = await runWith(['encode', ...options, '--to', 'go', '--comments'], input)
  const found = parseInput(out)
  const read = isInputProblem(found) ? found.problem : found.chunks.map(({ bytes }) => `${hexEncode(bytes)}\n`).join('')
  expect([status, read]).toEqual([0, (await runWith(['encode', ...options], input)).out])
  return Array.from(out.matchAll(/\/\/ (.*)/g), ([, comment]) => comment!)
}

it.each([
  ['size+header+body', /^size = /],
  ['header+body', /^header.apiKey = 12 \(Heartbeat\)/],
  ['body', /^GroupId = "g"/],
])('comments the fields of %s, from a body and from a listed frame', async (layout, first) => {
  const hex = (await runWith(['encode', ...HEARTBEAT], BODY)).out
  const line = (await runWith(['frames', '-f', 'jsonl'], hex)).out
  for (const [options, input] of [[HEARTBEAT, BODY] as const, [[], line] as const]) {
    const comments = await listComments([...options, '--layout', layout], input)
    expect(comments[0]).toMatch(first)
    expect(comments.slice(-2)).toEqual(['GenerationId = 1', 'MemberId = "m"'])
  }
})

it.each(LITERAL_LANGUAGES)('decode skips no line of %s', async (language) => {
  for (const comments of [[], ['--comments']]) {
    const decode = async (form: string) =>
      runWith(['decode'], (await runWith(['encode', ...HEARTBEAT, '--to', form, ...comments], BODY)).out)
    const { status, notes } = await decode(language)
    expect(status).toBe(0)
    expect(notes).not.toContain('Skipped')
  }
})

it('comments the numbers before a structure', async () => {
  const topic = '{"name":"saz","topicId":"AAAAAAAAAAAAAAAAAAAAAg"}'
  const comments = await listComments(['--api', 'TopicRecord', '--version', '0'], topic)
  expect(comments.slice(0, 4)).toEqual(['frameVersion = 1', 'apiKey = 2', 'apiVersion = 0', 'Name = "saz"'])
})

it.each([
  [['--api', 'SaslAuthenticate', '--version', '1', '--side', 'request'], { authBytes: btoa('\0alice\0hunter2') }],
  [
    ['--api', 'ConfigRecord', '--version', '0'],
    { resourceType: 4, resourceName: '1', name: 'ssl.key.password', value: 'hunter2' },
  ],
])('masks the secret of %j in its comment', async (options, body) => {
  for (const layout of ['size+header+body', 'body']) {
    const comments = (await listComments([...options, '--layout', layout], JSON.stringify(body))).join('\n')
    expect(comments).toContain(MASK)
    expect(comments).not.toContain('hunter')
  }
})

it.each([[[]], [['--to', 'raw']], [['--to', 'printf']]])('refuses comments with %j', async (form) => {
  const { status, out, notes } = await runWith(['encode', ...HEARTBEAT, ...form, '--comments'], BODY)
  expect([status, out]).toEqual([2, ''])
  expect(notes).toContain('--comments needs source code')
})
