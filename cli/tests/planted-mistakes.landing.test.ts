/** Whoever writes a broker reads the cause of its mistake in every list, and in the tap's terminal. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { ConversationNotes } from '../../codec/analysis/notes.ts'
import { concat } from '../../codec/bytes/byte-arrays.ts'
import {
  encodeFrame,
  encodeRecords,
  getApi,
  hexEncode,
  spliced,
  type StructValue,
  utf8Encode,
} from '../../codec/index.ts'
import { readPackets } from '../../codec/testdata/cut-captures.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { exchanges, readSteps, scripted, type Step, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { captureStream } from '../tap/capture-stream.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'
import { runWith } from '../testing/fake-io.ts'

interface Finding {
  readonly code: string
  readonly severity: string
  readonly message: string
  readonly cause: string | null
}

const recording = (name: string): Uint8Array =>
  readPackets(`codec/testdata/captures/planted-mistakes/${name}.pcapng.gz`)
const captureOf = (steps: readonly Step[]): Uint8Array => pcapFile(toPackets(scripted(steps)))

async function listFindings(input: Uint8Array | string): Promise<Finding[]> {
  const { findings } = JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as { findings: Finding[] }
  return findings.filter(({ cause }) => cause === null)
}

const listProblems = async (input: Uint8Array): Promise<string[][]> =>
  (await runWith(['frames', '-f', 'jsonl'], input)).out
    .trimEnd()
    .split('\n')
    .map((line) => (JSON.parse(line) as { problems: string[] }).problems)

describe.each([
  ['size-counts-itself', 'error', /Cause: The size is 51, but 47 bytes follow it: it counts its own 4 bytes/],
  ['size-pipelined', 'error', /Likely cause: the size counts its own 4 bytes/],
  ['header-tag', 'error', /Cause: An ApiVersions response always has header v0/],
  ['throttle-first', 'warning', /Cause: .*ThrottleTimeMs/],
  ['no-throttle', 'error', /possible cause.*ThrottleTimeMs/],
  ['request-count', 'error', /Cause: .* was written as an int16/],
])('%s', (name, severity, cause) => {
  it('is one finding with the cause, also after saving', async () => {
    const saved = ['jsonl', 'pcapng'].map(
      async (format) => (await runWith(['frames', '-f', format], recording(name))).bytes,
    )
    for (const input of [recording(name), ...(await Promise.all(saved))])
      expect(await listFindings(input)).toMatchObject([
        { code: 'malformed-frame', severity, message: expect.stringMatching(cause) as string },
      ])
  })

  it('marks its rows, which a filter selects, and takes nothing from their fields', async () => {
    const select = async (...options: string[]) =>
      (await runWith(['frames', ...options], recording(name))).out.split('\n')
    const marked = (await select()).filter((row) => row.includes('malformed'))
    expect(marked).not.toEqual([])
    expect(await select('--filter=is:malformed')).toEqual([...marked, ''])
    expect(await select('--filter=is:malformed (throttled || error || incomplete)')).toEqual([''])
  })

  it('has the cause in the JSON line of its first frame alone', async () => {
    const problems = (await listProblems(recording(name))).map((all) => all.join(' '))
    expect(problems.filter((text) => cause.test(text))).toHaveLength(1)
  })
})

it('calls no frame truncated whose size counts itself', async () => {
  const saved = (await runWith(['frames', '-f', 'jsonl'], recording('size-counts-itself'))).out
  for (const input of [recording('size-counts-itself'), saved]) {
    const { out, notes } = await runWith(['frames'], input)
    expect(out + notes).not.toContain('truncated')
    expect(notes).toContain('4 frames have a size that is too large')
    expect((await runWith(['decode'], input)).out).toContain('Cause: The size is 51')
  }
})

it.each([
  ['ok-sound', []],
  ['ok-quota', ['throttled']],
  ['ok-broker-dies', ['closed-by-broker']],
])('finds nothing malformed in %s', async (name, codes) => {
  expect((await listFindings(recording(name))).map(({ code }) => code)).toEqual(codes)
  expect((await runWith(['frames'], recording(name))).out).not.toContain('malformed')
})

const metadata = (side: 'request' | 'response', correlationId: number, topics = 1): Uint8Array =>
  encodeFrame({
    side,
    apiKey: 3,
    version: 4,
    header: { correlationId, ...(side === 'request' && { clientId: 'app' }) },
    body: { topics: Array.from({ length: topics }, (_, i) => ({ name: `orders-${i}` })) },
  })

function withSize(bytes: Uint8Array, size = bytes.length - 4, isLittleEndian = false): Uint8Array {
  const copy = bytes.slice()
  new DataView(copy.buffer).setInt32(0, size, isLittleEndian)
  return copy
}

const withoutThrottleTime = (bytes: Uint8Array) =>
  withSize(spliced(bytes, [{ start: 8, end: 12, bytes: new Uint8Array() }]))
const withHeaderTags = (bytes: Uint8Array) => withSize(spliced(bytes, [{ start: 8, end: 8, bytes: new Uint8Array(1) }]))
const exchange = (id: number, mistake: (bytes: Uint8Array) => Uint8Array, topics?: number): Step[] => [
  ['client', metadata('request', id, topics)],
  ['broker', mistake(metadata('response', id, topics))],
]

it.each([1, 3, 500])('names a little-endian size in a response of %i topics', async (topics) => {
  const capture = captureOf(exchange(1, (bytes) => withSize(bytes, bytes.length - 4, true), topics))
  expect(await listFindings(capture)).toMatchObject([{ message: expect.stringContaining('little-endian') as string }])
})

it.each([1, 2, 3])('names a size that is %i too large, and keeps the next response', async (count) => {
  const capture = captureOf([1, 2].flatMap((id) => exchange(id, (bytes) => withSize(bytes, bytes.length - 4 + count))))
  const cause = expect.stringContaining(`is ${39 + count}, but`) as string
  expect(await listFindings(capture)).toMatchObject([{ code: 'malformed-frame', count: 2, message: cause }])
})

const withoutSize = (bytes: Uint8Array) => bytes.subarray(4)

it.each([1, 3, 500])('names a missing size in %i responses, also after saving', async (count) => {
  const capture = captureOf(Array.from({ length: count }, (_, i) => exchange(i + 1, withoutSize, 0)).flat())
  const saved = ['jsonl', 'pcapng'].map(async (format) => (await runWith(['frames', '-f', format], capture)).bytes)
  const cause = expect.stringContaining('Cause: The size is missing') as string
  for (const input of [capture, ...(await Promise.all(saved))])
    expect(await listFindings(input)).toMatchObject([{ code: 'malformed-frame', count, message: cause }])
})

const SECRET = 'correct-horse-battery'
const ALTERATION = { resources: [{ resourceType: 4, configs: [{ name: 'ssl.key.password', value: SECRET }] }] }
const CONNECTOR = { key: utf8Encode('connector-db'), value: utf8Encode(`{"properties":{"password":"${SECRET}"}}`) }

it.each<[string, number, () => Promise<StructValue> | StructValue]>([
  ['DescribeConfigs', 1, () => ({ results: [{ configs: [{ name: 'ssl.key.password', value: SECRET }] }] })],
  [
    'DescribeConfigs',
    1,
    () => ({ results: [{ resourceType: 4, configs: [{ name: 'x', value: SECRET, isSensitive: true }] }] }),
  ],
  ['AlterConfigs', 0, () => ({ responses: [{ errorCode: 40, errorMessage: `Bad: ${SECRET}`, resourceType: 4 }] })],
  ['CreateDelegationToken', 1, () => ({ hmac: utf8Encode(SECRET) })],
  [
    'Fetch',
    4,
    async () => {
      const records = await encodeRecords([{ magic: 2, records: [CONNECTOR] }])
      return { responses: [{ topic: 'configs', partitions: [{ records }] }] }
    },
  ],
])('masks the secret in a %s response without a size', async (api, version, createBody) => {
  const exchange = { apiKey: getApi(api)!.apiKey, version, header: { correlationId: 7 } }
  const capture = captureOf([
    ['client', encodeFrame({ ...exchange, side: 'request', body: api === 'AlterConfigs' ? ALTERATION : {} })],
    ['broker', withoutSize(encodeFrame({ ...exchange, side: 'response', body: await createBody() }))],
  ])
  const hasSecret = async (...args: string[]) => {
    const { bytes } = await runWith(args, capture)
    return [SECRET, hexEncode(utf8Encode(SECRET))].some((form) => Buffer.from(bytes).includes(form.slice(0, 8)))
  }
  expect(await hasSecret('frames', '-f', 'raw', '--show-secrets')).toBe(true)
  for (const args of [...['jsonl', 'pcapng', 'raw'].map((format) => ['frames', '-f', format]), ['decode'], ['records']])
    expect(await hasSecret(...args), args.join(' ')).toBe(false)
})

it('finds no mistake in a response whose size is its correlation id', async () => {
  expect(await listFindings(captureOf(exchange(metadata('response', 0, 0).length - 4, (bytes) => bytes, 0)))).toEqual(
    [],
  )
})

it('infers no seek from a Fetch response that is malformed', async () => {
  const record = { key: null, value: utf8Encode('a') }
  const batches = await Promise.all(
    [0n, 1n, 2n].map((baseOffset) => encodeRecords([{ magic: 2, baseOffset, records: [record] }])),
  )
  const steps = batches.flatMap((records, correlationId): Step[] => {
    const exchange = { apiKey: 1, version: 4, header: { correlationId } }
    const fetchOffset = BigInt(correlationId)
    const topics = [{ topic: 'orders', partitions: [{ partition: 0, fetchOffset }] }]
    const responses = [{ topic: 'orders', partitions: [{ partitionIndex: 0, highWatermark: 3n, records }] }]
    const response = encodeFrame({ ...exchange, side: 'response', body: { responses } })
    return [
      ['client', encodeFrame({ ...exchange, side: 'request', body: { replicaId: -1, topics } })],
      ['broker', withSize(concat([response, Uint8Array.of(0)]))],
    ]
  })
  expect((await listFindings(captureOf(steps))).map(({ code }) => code)).toEqual(['malformed-frame'])
})

describe('a size that is too small', () => {
  const request = (id: number): Step => ['client', metadata('request', id)]
  const shortBy = (count: number, bytes: Uint8Array) => withSize(bytes, bytes.length - 4 - count)
  const [first, second] = [1, 2].map((id) => shortBy(4, metadata('response', id))) as [Uint8Array, Uint8Array]
  const respond = (bytes: Uint8Array): Step => ['broker', bytes]
  it.each<[string, Step[]]>([
    ...[1, 4, 8].map((count): [string, Step[]] => [`by ${count}`, exchange(1, (bytes) => shortBy(count, bytes))]),
    ['with 500 topics', exchange(1, (bytes) => shortBy(4, bytes), 500)],
    ['in a segment of its own', [request(1), respond(first.subarray(0, 4)), respond(first.subarray(4))]],
    ['in two responses of one segment', [request(1), request(2), respond(concat([first, second]))]],
    ['in a request', [['client', shortBy(4, metadata('request', 1))]]],
  ])('is the cause %s, also after saving', async (_, steps) => {
    const capture = captureOf(steps)
    const saved = ['jsonl', 'pcapng'].map(async (format) => (await runWith(['frames', '-f', format], capture)).bytes)
    for (const input of [capture, ...(await Promise.all(saved))]) {
      const cause = expect.stringMatching(/Cause: The size at 0x0000 is \d+, but \d+ bytes follow/) as string
      expect(await listFindings(input)).toMatchObject([{ code: 'malformed-frame', message: cause }])
      expect((await runWith(['decode'], input)).out).toEqual(cause)
    }
  })

  it('is the cause if it was left at 0', async () => {
    const [finding] = await listFindings(captureOf(exchange(1, (bytes) => withSize(bytes, 0))))
    expect(finding!.message).toContain('The size at 0x0000 is 0, but 39 bytes follow it.')
  })

  it('is not blamed for a last field that is missing before the next response', async () => {
    const [cut, sound] = [withSize(metadata('response', 1).slice(0, -4)), metadata('response', 2)]
    const [finding] = await listFindings(captureOf([request(1), request(2), respond(concat([cut, sound]))]))
    expect(finding!.message).toContain('Partitions')
  })

  it.each([4, 12, 30])('by %i shows no password behind it', async (count) => {
    const header = { correlationId: 9, clientId: 'app' }
    const body = { authBytes: utf8Encode('\0alice\0Zq7-heron') }
    const login = encodeFrame({ side: 'request', apiKey: 36, version: 1, header, body })
    const capture = captureOf([...exchanges(1), ['client', shortBy(count, login)]])
    for (const command of [['frames', '-f', 'jsonl'], ['frames', '-f', 'pcapng'], ['decode'], ['summary']])
      expect((await runWith(command, capture)).out).not.toMatch(/Zq7|eron|5a ?71|72 ?6f ?6e/)
  })
})

it('has one finding for each mistake in an API, however many frames show it', async () => {
  const steps = [withoutThrottleTime, withHeaderTags].flatMap((mistake, i) =>
    Array.from({ length: 500 }, (_, n) => exchange(1 + 500 * i + n, mistake, 1 + (n % 3))).flat(),
  )
  const findings = (await listFindings(captureOf(steps))).filter(({ code }) => code === 'malformed-frame')
  expect(findings.map(({ message }) => /ThrottleTimeMs|tag buffer/.exec(message)?.[0]).sort()).toEqual([
    'ThrottleTimeMs',
    'tag buffer',
  ])
})

it('names the mistake of a login, but not its password', async () => {
  const header = { correlationId: 9, clientId: 'app' }
  const body = { authBytes: utf8Encode('\0alice\0Zq7-heron') }
  const login = encodeFrame({ side: 'request', apiKey: 36, version: 2, header, body })
  const withoutHeaderTags = withSize(spliced(login, [{ start: 17, end: 18, bytes: new Uint8Array() }]))
  const [finding] = await listFindings(captureOf([...exchanges(1), ['client', withoutHeaderTags]]))
  expect(finding!.message).toContain('tag buffer')
  expect(finding!.message).not.toMatch(/Zq7|heron|5a 71/)
})

describe('the offer of a broker', () => {
  it.each([
    ['only-metadata-12', /rdkafka sent nothing after ApiVersions, on 4 connections.* Metadata only v12/],
    ['no-list-offsets', /offers Produce, but not ListOffsets/],
  ])('is noted in %s', async (name, text) => {
    expect(await listFindings(recording(name))).toMatchObject([
      { code: 'unsupported-version', severity: 'info', message: expect.stringMatching(text) as string },
    ])
  })

  const ask = (clientSoftwareName: string, keys: readonly number[]): Step[] => {
    const frame = { apiKey: 18, version: clientSoftwareName === '' ? 0 : 3 }
    const body: Record<string, string> =
      clientSoftwareName === '' ? {} : { clientSoftwareName, clientSoftwareVersion: '1' }
    const apiKeys = keys.map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 4 }))
    return [
      ['client', encodeFrame({ ...frame, side: 'request', header: { correlationId: 1, clientId: 'app' }, body })],
      ['broker', encodeFrame({ ...frame, side: 'response', header: { correlationId: 1 }, body: { apiKeys } })],
    ]
  }
  const ALL = [0, 1, 2, 3, 12, 18]
  const CLOSE: Step[] = [
    ['client', 'FIN'],
    ['broker', 'FIN'],
  ]
  const stops = [...ask('shop', ALL), ...CLOSE]
  it.each([
    ['a client that stops three times', [stops, stops, stops], 1],
    ['one that stops twice', [stops, stops], 0],
    ['one that works on another connection', [stops, stops, stops, [...ask('shop', ALL), ...exchanges(2)]], 0],
    ['connections that are still open', [ask('shop', ALL), ask('shop', ALL), ask('shop', ALL)], 0],
    ['a health check', Array.from({ length: 5 }, () => [...ask('', ALL), ...CLOSE]), 0],
    ['a controller', [ask('shop', [1, 18])], 0],
  ])('with %s gives its number of findings', async (_, connections, count) => {
    const segments = connections.flatMap((steps, i) => scripted(steps, { clientPort: 40_000 + i }))
    expect(await listFindings(pcapFile(toPackets(segments)))).toHaveLength(count)
  })
})

describe('the tap', () => {
  afterEach(() => vi.useRealTimers())

  function openTap() {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const notes: string[] = []
    const tap = new TappedConversation({ keep: 1 << 24, showSecrets: false, note: (text) => notes.push(text) })
    const watcher = tap.connected({ client: '127.0.0.1:40000', broker: '127.0.0.1:9092' })
    const play = (steps: readonly Step[]): void => {
      for (const [sender, bytes] of steps) watcher.bytes(sender === 'broker', bytes as Uint8Array, performance.now())
    }
    const save = async (): Promise<Uint8Array> => {
      tap.end()
      const chunks = await Array.fromAsync(captureStream(tap.buffer))
      return concat(chunks)
    }
    return { list: tap.list, notes, play, save }
  }

  it('warns once of each mistake, with its cause', () => {
    const { notes, play } = openTap()
    for (const [id, mistake] of [withHeaderTags, withHeaderTags, withoutThrottleTime].entries())
      play(exchange(id, mistake))
    expect(notes).toEqual([
      expect.stringMatching(/^Warning: 127.0.0.1:9092 sent a malformed Metadata v4 response. .*tag buffer/),
      expect.stringContaining('ThrottleTimeMs'),
    ])
  })

  it.each([1, 3, 500])(
    'names a size that is too large while the connection is open, with %i topics',
    async (topics) => {
      const { notes, play, save } = openTap()
      const stalled = exchange(1, (bytes) => withSize(bytes, bytes.length), topics)
      play(stalled)
      vi.advanceTimersByTime(999)
      expect(notes).toEqual([])
      vi.advanceTimersByTime(1)
      expect(notes).toEqual([expect.stringContaining('counts its own 4 bytes')])
      // The page and the file end the frame where the tap did.
      play(exchanges(2))
      const { steps } = await readSteps(await save())
      expect(steps).toEqual(
        [...stalled, ...exchanges(2)].map(([sender, bytes]) => `${sender} ${hexEncode(bytes as Uint8Array)}`),
      )
    },
  )

  it('saves a wrong correlation id as a finding, and not as lost frames', async () => {
    const { list, play, save } = openTap()
    const steps = exchange(7, () => metadata('response', 0))
    play(steps)
    // As the terminal's list does.
    const notes = new ConversationNotes(list)
    for (const [index, [, bytes]] of steps.entries()) notes.take(index, bytes as Uint8Array, [])
    expect(await listFindings(await save())).toMatchObject([{ code: 'response-mismatch' }])
  })

  it('waits for a sound frame that comes slowly', async () => {
    const { notes, play, save } = openTap()
    play([['client', metadata('request', 1, 0)]])
    for (const byte of metadata('response', 1, 0)) {
      play([['broker', Uint8Array.of(byte)]])
      vi.advanceTimersByTime(2000)
    }
    expect(notes).toEqual([])
    expect(await listProblems(await save())).toEqual([[], []])
  })
})

it.each([
  ['another partition', 1, false],
  ['the same partition’s end', 0, true],
])('judges malformed ListOffsets responses by a further request for %s', async (_, second, hasProgress) => {
  const steps = [0, second].flatMap((partitionIndex, correlationId): Step[] => {
    const exchange = { apiKey: 2, version: 1, header: { correlationId } }
    const topics = [{ name: 'orders', partitions: [{ partitionIndex, timestamp: BigInt(correlationId - 2) }] }]
    const response = encodeFrame({ ...exchange, side: 'response', body: { topics } })
    const size = { start: 3, end: 4, bytes: Uint8Array.of(response[3]! + 1) }
    return [
      ['client', encodeFrame({ ...exchange, side: 'request', body: { replicaId: -1, topics } })],
      ['broker', spliced(response, [size, { start: 8, end: 8, bytes: Uint8Array.of(0) }])],
    ]
  })
  const findings = await listFindings(captureOf(steps))
  expect(findings.map(({ message }) => message.includes('The client carried on.'))).toEqual([hasProgress])
})
