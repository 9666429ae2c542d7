import { expect, it } from 'vitest'
import { runWith } from '../testing/fake-io.ts'

const LOG = [
  '%4|1772443845.118|COMMITFAIL|billing#consumer-1| [thrd:main]: Offset commit failed for [0, 1, 2, 7]: UNKNOWN_MEMBER_ID',
  '%6|1772444452.730|FAIL|billing#consumer-1| [thrd:k:9092/2]: member 3f2a9c1e7b5d4a60: Disconnected (after 600012ms in state UP)',
].join('\n')

it('explains a log without bytes on standard error, and makes no frame of it', async () => {
  const { status, out, notes } = await runWith(['decode'], LOG)
  expect({ status, out }).toEqual({ status: 1, out: '' })
  expect(notes).toMatch(/^This text has 2 error messages of librdkafka, and no bytes\./)
  expect(notes).toContain('UNKNOWN_MEMBER_ID (error 25; needs attention; line 1)')
  expect(notes).toContain('Look for "MAXPOLL"')
  expect(notes).toContain('Connection closed (often routine; line 2)')
  expect(notes).toContain('docs/get-the-bytes.md#librdkafka')
  expect(notes).not.toContain('nothing here looks like bytes')
})

it('has the explanations in JSON', async () => {
  const { out } = await runWith(['decode', '--format', 'json'], LOG)
  expect(JSON.parse(out)).toMatchObject({
    form: null,
    frames: [],
    explanations: [
      { code: 25, condition: null, client: 'librdkafka', count: 1, field: { apiName: 'OffsetCommit' } },
      { code: null, condition: 'connection-closed', routine: 'often-routine', line: 2, field: null },
    ],
  })
})

it('explains one line of a log in JSON, which is no record value', async () => {
  const { notes } = await runWith(
    ['decode'],
    '{"level":"error","msg":"kafka commit failed","err":"ILLEGAL_GENERATION"}',
  )
  expect(notes).toContain('ILLEGAL_GENERATION (error 22')
})

it('explains the errors beside a frame, and takes the exit status from the frame', async () => {
  const { status, out, notes } = await runWith(['decode'], `${LOG}\nI sent 0000000a001200000000000affff`)
  expect([status, out.split(',')[0]]).toEqual([0, 'ApiVersions request v0'])
  expect(notes).toContain('UNKNOWN_MEMBER_ID (error 25; needs attention; line 1)')
  expect(notes).not.toContain('no bytes')
})

const FRAME = 'sent 0000000a001200000000000affff'

/** Standard output and standard error, as a terminal shows them. */
async function printTogether(text: string): Promise<string> {
  let printed = ''
  const append = (text: string): void => void (printed += `${text}\n`)
  const write = (out: string | Uint8Array): Promise<void> => {
    append(String(out))
    return Promise.resolve()
  }
  await runWith(['decode'], text, { note: append, write })
  return printed
}

it.each(["b'hello'", "b'\\x00\\x01hello'"])('prints the error of a traceback before a guess at %s', async (value) => {
  const printed = await printTogether(
    `  producer.send("invoices", key=b'k1', value=${value}).get(10)\nkafka.errors.TopicAuthorizationFailedError: [Error 29]`,
  )
  expect(printed.match(/^Frame \d|^[A-Z_]+(?= \(error)/gm)).toEqual([
    'TOPIC_AUTHORIZATION_FAILED',
    'Frame 1',
    'Frame 2',
  ])
})

it('prints frames and answers in the order of the text', async () => {
  const text = [FRAME, 'failed: NOT_ENOUGH_REPLICAS', FRAME, 'failed: REBALANCE_IN_PROGRESS'].join('\n')
  const printed = await printTogether(text)
  expect(printed.match(/^Frame \d|^[A-Z_]+(?= \(error)/gm)).toEqual([
    'Frame 1',
    'NOT_ENOUGH_REPLICAS',
    'Frame 2',
    'REBALANCE_IN_PROGRESS',
  ])
})

it('finds and counts errors in all sections of a long log', { tags: 'landing' }, async () => {
  const filler = 'nothing happened for a long time\n'.repeat(40_000)
  const error = 'failed: NOT_ENOUGH_REPLICAS\n'
  const text = [`${FRAME}\n`, filler, error, filler, error, 'failed: REBALANCE_IN_PROGRESS'].join('')
  expect(JSON.parse((await runWith(['decode', '-f', 'json'], text)).out)).toMatchObject({
    frames: [{ line: 1 }],
    explanations: [
      { name: 'NOT_ENOUGH_REPLICAS', count: 2, line: 40_002 },
      { name: 'REBALANCE_IN_PROGRESS', count: 1, line: 80_004 },
    ],
  })
})

it('gives the way to the bytes for a log without errors', async () => {
  const { notes } = await runWith(['decode'], '[sarama] 2026/01/02 10:00:00 Connected to broker at k:9092')
  expect(notes).toMatch(/output of sarama holds no bytes.*tcpdump.*get-the-bytes\.md#go/)
})

it('points from summary to decode', async () => {
  const { notes } = await runWith(['summary', '-'], LOG)
  expect(notes).toContain('UNKNOWN_MEMBER_ID, Connection closed. "wirescope decode"')
})

const VERSIONS = 'k:9092 (id: 1 rack: null) -> (\nProduce(0): 0 to 9,\nFetch(1): 0 to 12\n)\n'

it('lists each printed list of versions as a response, and finds no fault in them', async () => {
  const { out, notes } = await runWith(['frames', '-'], VERSIONS.repeat(2))
  expect(out.match(/^ApiVersions v0 .* 26 B$/gm)).toHaveLength(2)
  expect(notes).toContain('The list has no correlation id')
  const summary = await runWith(['summary', '-', '-f', 'json'], VERSIONS.repeat(2))
  expect(JSON.parse(summary.out)).toMatchObject({ findings: [] })
})

it('explains only the errors of a text that is said to have no bytes', async () => {
  const { notes } = await runWith(['decode', '--form', 'text'], `${VERSIONS}UNKNOWN_MEMBER_ID`)
  expect(notes).toMatch(/^This text has 1 error message, and no bytes\./)
})

it.each(['ERROR: the flux capacitor is not aligned', 'kafka server: the flux capacitor is not aligned'])(
  'says that an error message is not known, and does not ask for one: %s',
  async (line) => {
    for (const command of ['decode', 'frames']) {
      const { notes } = await runWith([command], line)
      expect(notes).toContain('it is not known to Wirescope. The list of errors is at reference/errors/')
      expect(notes).not.toMatch(/Paste [^.]*error message/)
    }
  },
)
