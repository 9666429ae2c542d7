import { beforeAll, describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const HELLO = '0000000f001200000000000100056865 6c6c6f'
const SASL = '0000001d00240001000000020003636c690000000c007573657200706135357764'
const NODE_KEYS = ['space', 'path', 'type', 'start', 'end', 'value']
const FRAME_KEYS = [
  ...['side', 'apiKey', 'apiName', 'version', 'headerVersion', 'confidence', 'line', 'hex', 'hexCrc', 'header', 'body'],
  ...['nodes', 'problems', 'rootCause', 'readings'],
]

interface Node {
  readonly space: number
  readonly path: string
  readonly start: number
  readonly end: number
  readonly value: unknown
}
interface Frame {
  readonly nodes: readonly Node[]
  readonly problems: readonly Record<string, unknown>[]
  readonly readings: readonly Record<string, unknown>[]
  readonly [key: string]: unknown
}
interface Decoded {
  readonly form: string | null
  readonly skipped: readonly unknown[]
  readonly frames: readonly Frame[]
}

const decode = async (input: string | Uint8Array, ...options: string[]) => {
  const outcome = await runWith(['decode', '--format', 'json', ...options], input)
  return { ...outcome, json: JSON.parse(outcome.out) as Decoded }
}
const nodeAt = (frame: Frame | undefined, path: string) => frame?.nodes.find((node) => node.path === path)

let produce: Uint8Array
beforeAll(async () => {
  const value = new TextEncoder().encode('a value')
  const set = (attributes: number) => encodeRecords([{ attributes, records: [{ key: null, value }] }])
  const partitionData = [
    { index: 0, records: await set(1) },
    { index: 1, records: await set(4) },
  ]
  const body = { transactionalId: null, acks: -1, timeoutMs: 9, topicData: [{ name: 'orders', partitionData }] }
  produce = encodeFrame({ side: 'request', apiKey: 0, version: 9, header: { correlationId: 7 }, body })
})

describe('decode --format json', () => {
  it('has the fields in docs/json-output.md, in the same order', async () => {
    const { status, json } = await decode(HELLO)
    expect(status).toBe(0)
    expect(Object.keys(json)).toEqual(['form', 'frames', 'skipped'])
    expect(Object.keys(json.frames[0]!)).toEqual(FRAME_KEYS)
    for (const node of json.frames[0]!.nodes) expect(Object.keys(node)).toEqual(NODE_KEYS)
    expect(json).toMatchObject({ form: 'hex', skipped: [] })
    expect(json.frames[0]).toMatchObject({
      ...{ side: 'request', apiKey: 18, apiName: 'ApiVersions', version: 0, headerVersion: 1, body: {}, problems: [] },
      header: { requestApiKey: 18, requestApiVersion: 0, correlationId: 1, clientId: 'hello' },
      ...{ hex: HELLO.replaceAll(' ', ''), rootCause: null, readings: [] },
    })
    expect(nodeAt(json.frames[0], 'header.clientId')).toMatchObject({ start: 12, end: 19, value: 'hello' })
  })

  it('has problems, root cause, readings and their fix for a broken frame', async () => {
    const { status, json } = await decode(`00000013${HELLO.slice(8)}`)
    const [frame] = json.frames
    expect(status).toBe(1)
    expect(frame!.problems[0]).toEqual({
      ...{
        reaction: { kind: 'waiting' },
        code: 'size-mismatch',
        severity: 'incomplete',
        start: 0,
        end: 4,
        path: 'size',
        expected: 15,
        actual: 19,
      },
      message: expect.stringContaining('size declares 19 bytes') as string,
    })
    expect(frame!.rootCause).toMatchObject({ start: 0, end: 4, path: 'size', message: expect.any(String) as string })
    expect(Object.keys(frame!.readings[0]!)).toEqual([
      ...['what', 'why', 'apiKey', 'version', 'side', 'headerVersion', 'problems', 'fix'],
    ])
    expect(frame!.readings[0]).toMatchObject({ apiKey: 18, version: 0, fix: { start: 0, end: 4, hex: '0000000f' } })
  })

  it('opens compressed batches as separate spaces, in order, with paths that continue', async () => {
    const [frame] = (await decode(produce)).json.frames
    const values = frame!.nodes.filter(({ path }) => path.endsWith('records[0].value'))
    expect(values).toMatchObject([
      { space: 1, path: 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].value' },
      { space: 2, path: 'body.TopicData[0].PartitionData[1].Records.batch[0].records[0].value' },
    ])
    expect(values[0]!.value).toBe(Buffer.from('a value').toString('hex'))
  })

  it('says where a compressed batch exceeds the limit', async () => {
    const { status, json } = await decode(produce, '--limit', '4')
    expect(status).toBe(1)
    expect(json.frames[0]!.problems).toContainEqual(expect.objectContaining({ space: 1, code: 'stream-over-limit' }))
  })

  it('writes whole numbers beyond 2^53 as text', async () => {
    const records = await encodeRecords([{ baseOffset: 2n ** 60n, records: [{ key: null, value: null }] }])
    const [frame] = (await decode(records, '--layout', 'recordset')).json.frames
    expect(nodeAt(frame, 'records.batch[0].baseOffset')!.value).toBe('1152921504606846976')
    expect(nodeAt(frame, 'records.batch[0].maxTimestamp')!.value).toBe(0)
  })

  it('keeps header and nodes of a truncated frame, and has no body for it', async () => {
    const { status, json } = await decode(produce.subarray(0, -5))
    expect(status).toBe(1)
    expect(json.frames[0]).toMatchObject({ header: { correlationId: 7 }, body: null })
  })

  it('says only that the bytes are not Kafka’s', async () => {
    const { status, json } = await decode('HTTP/1.1 400 Bad Request\r\n\r\n')
    expect(status).toBe(1)
    expect(json.form).toBe('binary')
    expect(json.frames[0]).toMatchObject({ apiKey: null, nodes: [], rootCause: { code: 'foreign' } })
  })

  it('reads a structure without a frame in the given format', async () => {
    const key = `0001 0001 67 0001 74 00000003`
    const { json } = await decode(key, '--layout', 'value:OffsetCommitKey')
    expect(json.frames[0]).toMatchObject({ apiName: 'OffsetCommitKey', version: 0, side: null, header: null })
    expect(json.frames[0]!.body).toEqual({ group: 'g', topic: 't', partition: 3 })
  })

  it.each([
    [1, []],
    [5, ['Acks must']],
  ])('judges a logged Produce with acks %i without its omitted records', async (acks, rules) => {
    const requestHeader = { requestApiKey: 0, requestApiVersion: 9, correlationId: 1 }
    const topicData = [{ name: 't', partitionData: [{ index: 0, recordsSizeInBytes: 80 }] }]
    const request = { transactionalId: null, acks, timeoutMs: 1, topicData }
    const { json } = await decode(JSON.stringify({ requestHeader, request }))
    expect([...new Set(JSON.stringify(json).match(/Acks must|A batch needs|lastOffsetDelta must/g))]).toEqual(rules)
  })

  it('adds an empty batch where a request log leaves out records, and says so', async () => {
    const log = JSON.stringify({
      requestHeader: { requestApiKey: 0, requestApiVersion: 9, correlationId: 1, clientId: 'c' },
      request: {
        ...{ transactionalId: null, acks: 1, timeoutMs: 1 },
        topicData: [{ name: 'a', partitionData: [{ index: 0, recordsSizeInBytes: 70 }] }],
      },
      response: { responses: [], throttleTimeMs: 0 },
    })
    const { json, notes, status } = await decode(`[x] DEBUG Completed request:${log}`)
    expect([status, json.form, json.frames.map(({ side }) => side)]).toEqual([
      0,
      'request-log',
      ['request', 'response'],
    ])
    expect(notes).toContain('an empty batch is in their place at body.TopicData[0].PartitionData[0].Records')
  })

  it('decodes the valid entries of a request log, reports the others, and fails because of them', async () => {
    const line = (request: object): string =>
      `Completed request:${JSON.stringify({ requestHeader: { requestApiKey: 18, requestApiVersion: 0, correlationId: 1 }, request })}`
    const log = [line({}), line({ nope: 1 }), line({})].join('\n')
    const { json, notes, status } = await decode(log)
    expect([status, json.frames.map(({ apiName }) => apiName)]).toEqual([1, ['ApiVersions', 'ApiVersions']])
    expect(notes).toMatch(/Line 2: .*nope/)
    expect((await decode(line({ nope: 1 }))).json.frames).toEqual([])
  })

  it('points at what it cannot read, and still prints JSON', async () => {
    const { status, json, notes } = await decode('00 01 0g')
    expect([status, json]).toEqual([1, { form: null, skipped: [], frames: [] }])
    expect(notes).toMatch(/Line 1, column \d+/)
  })
})

describe('secrets', () => {
  const secret = hexEncode(new TextEncoder().encode('pa55wd'))
  const base64 = Buffer.from('\0user\0pa55wd').toString('base64')

  it.each(['tree', 'hex', 'json', 'jsonl'])('are masked in %s', async (format) => {
    const { out, status } = await runWith(['decode', '--format', format], SASL)
    expect(status).toBe(0)
    for (const text of ['"pa55wd"', secret, secret.replace(/..(?=.)/g, '$& '), base64]) expect(out).not.toContain(text)
  })

  it('are shown on request', async () => {
    const { json } = await decode(SASL, '--show-secrets')
    expect(nodeAt(json.frames[0], 'body.AuthBytes.password')!.value).toBe('pa55wd')
    expect(json.frames[0]).toMatchObject({ hex: SASL, body: { authBytes: base64 } })
    expect((await runWith(['decode', '--show-secrets'], SASL)).out).toContain('= "pa55wd"')
  })
})

describe('the other formats', () => {
  it('print each frame in one line as JSON Lines', async () => {
    const { out } = await runWith(['decode', '--format', 'jsonl'], `${HELLO} ${HELLO}`)
    expect(
      out
        .trimEnd()
        .split('\n')
        .map((line) => Object.keys(JSON.parse(line) as object)),
    ).toEqual([FRAME_KEYS, FRAME_KEYS])
  })

  it('print a tree with offsets and sizes, and with explanations if asked', async () => {
    const { out } = await runWith(['decode'], HELLO)
    expect(out).toMatch(/^ApiVersions request v0, correlation id 1, 19 bytes\n/)
    expect(out).toContain('    +-- client_id'.trimStart())
    expect(out).toContain('client_id nullable_string = "hello" (int16 len=5) [0x000c, 7B]')
    expect((await runWith(['decode', '--explain'], HELLO)).out).toContain(
      '[0x0000, 4B] The number of bytes that follow',
    )
  })

  it('print every byte in hexadecimal once, with its field', async () => {
    const { out } = await runWith(['decode', '--format', 'hex'], produce)
    const frame = out.slice(0, out.indexOf('Decompressed'))
    const bytes = [...frame.matchAll(/^[0-9a-f]{4} {2}((?:[0-9a-f]{2} ?)+)/gm)].map(([, pairs]) => pairs)
    expect(bytes.join('').replaceAll(' ', '')).toBe(hexEncode(produce))
    expect(frame).toContain('body.TopicData[0].Name compact_string = "orders" (uvarint 7, len=6)\n')
    expect(frame).toMatch(/ {2}02 +body\.TopicData\.length uvarint = 1 \(uvarint 2\)\n/)
  })

  it.each([
    [['--color', 'always'], {}, true],
    [['--color', 'never'], { outIsTerminal: true }, false],
    [[], { outIsTerminal: true }, true],
    [[], {}, false],
    [[], { outIsTerminal: true, env: { NO_COLOR: '1' } }, false],
    [[], { outIsTerminal: true, env: { TERM: 'dumb' } }, false],
  ])('colour what goes to a terminal: %j %j', async (options, world, coloured) => {
    const { out } = await runWith(['decode', ...options], HELLO, world)
    expect(out.includes('\u001b[')).toBe(coloured)
  })
})

describe('what is to be read', () => {
  it.each([
    ['bytes as they are', Buffer.from(HELLO.replaceAll(' ', ''), 'hex'), 'binary'],
    ['a C array', `char a[] = {${Buffer.from(HELLO.replaceAll(' ', ''), 'hex').join(', ')}};`, 'c-array'],
    ['UTF-16 with its mark', Buffer.from(`\ufeff${HELLO}`, 'utf16le'), 'hex'],
  ])('may be %s', async (_, input, form) => {
    const { json } = await decode(input)
    expect(json).toMatchObject({ form, frames: [{ apiName: 'ApiVersions', problems: [] }] })
  })

  it('is read as chosen, even if it looks different', async () => {
    const { json } = await decode(HELLO, '--form', 'binary')
    expect(json.form).toBe('binary')
    const chosen = await decode('00000000 0000', '--layout', 'body', '--api', 'HeartbeatResponse', '--version', '1')
    expect(chosen.json.frames[0]).toMatchObject({ side: 'response', apiKey: 12, version: 1, body: { errorCode: 0 } })
  })

  it('has other readings if the bytes do not show what they are', async () => {
    const { out } = await runWith(['decode'], '0000000a 00000001 00000000 0000')
    expect(out).toMatch(/^Could be \w+ response v\d+, correlation id 1, 14 bytes\n/)
    expect(out).toMatch(/Fixes and alternatives:\n {2}1\. .*--api \w+ --version \d+ --side response/)
  })

  it('lists each API that fits once, with its versions, and says how many more there are', async () => {
    const heartbeat = '0000000c000000070000000000000000'
    const { out } = await runWith(['decode'], heartbeat)
    const list = out.slice(out.indexOf('Fixes and alternatives:')).trimEnd().split('\n')
    expect(list[1]).toBe(
      '  1. Produce response v1 to v8: The bytes fit. To decode them this way: --api Produce --version 8 --side response',
    )
    expect(list[4]).toContain('Heartbeat response v4: ')
    const { readings } = (await decode(heartbeat)).json.frames[0]!
    expect(list.at(-1)).toBe(`  and ${readings.length - 5} more APIs (--format json lists more)`)
    expect(new Set(readings.map(({ apiKey }) => apiKey)).size).toBe(readings.length)
  })
})

describe('decode --topic', () => {
  const key = Uint8Array.of(0, 1, 0, 1, 0x67, 0, 1, 0x74, 0, 0, 0, 0)

  it('opens keys and values as those of a topic of Kafka', async () => {
    const records = await encodeRecords([{ records: [{ key, value: null }] }])
    const opened = await decode(records, '--layout', 'recordset', '--topic', '__consumer_offsets')
    expect(nodeAt(opened.json.frames[0], 'records.batch[0].records[0].key.group')?.value).toBe('g')
    const closed = await decode(records, '--layout', 'recordset')
    expect(nodeAt(closed.json.frames[0], 'records.batch[0].records[0].key.group')).toBeUndefined()
  })

  it('is named where it would open records that do not show it for sure', async () => {
    const named = async (value: string) =>
      (await decode(await encodeRecords([{ records: [{ key, value: utf8Encode(value) }] }]))).json.frames[0]?.readings
    const deleted = await decode(await encodeRecords([{ records: [{ key, value: null }] }]))
    expect(JSON.stringify(deleted.json.frames[0]?.readings)).toContain('--topic __consumer_offsets')
    expect(JSON.stringify(await named('{"plan":"gold"}'))).not.toContain('--topic')
  })

  it('has to be one of them', async () => {
    const { status, notes } = await runWith(['decode', '--topic', 'orders'], HELLO)
    expect([status, notes]).toEqual([2, expect.stringContaining('__consumer_offsets')])
  })
})

it('bytes that fit nothing are not called anything', async () => {
  const { out } = await runWith(['decode'], 'deadbeefcafebabe0011223344')
  expect(out).toMatch(/^not recognised, 13 bytes\n/)
})

it('a problem is said once, also where it is the mistake', async () => {
  const whole = '00000019001200030000000700066d792d617070000461626304312e3000'
  for (const length of [20, 30, 40, 50]) {
    const { out } = await runWith(['decode'], whole.slice(0, length))
    const problemLines = out.split('\n').filter((line) => /^(?:error|incomplete|The mistake): /.test(line))
    const sentences = problemLines.map((line) => line.replace(/^[\w ]+: /, ''))
    expect(sentences).not.toEqual([])
    expect(new Set(sentences).size).toBe(sentences.length)
  }
})

it('a request of a version that is newer than the catalog is read, also where that version is given', async () => {
  const request = '0000001e000a000700000004000573686f702d00000002076f7264657273000000'.slice(0, 68)
  const { out } = await runWith(['decode', '--api', 'FindCoordinator', '--version', '7', '--side', 'request'], request)
  expect(out).toContain('FindCoordinator request v7')
})

describe('text around the bytes', () => {
  const text = 'The proxy shows “00 00 00 0a 00 12 00 03 00 00 00 01 ff ff” and then nothing.'

  it('is shown behind the tree and the bytes, as it is in the JSON', async () => {
    const { out } = await runWith(['decode', '--format', 'json', '--show-secrets'], text)
    const { skipped } = JSON.parse(out) as { skipped: { text: string }[] }
    expect(skipped.map((skip) => skip.text)).toEqual(['The proxy shows “', '” and then nothing.'])
    for (const format of ['tree', 'hex']) {
      const shown = await runWith(['decode', '--format', format, '--show-secrets'], text)
      expect(shown.out).toContain('line 1, column 1: "The proxy shows “" (text around the bytes)\n')
      expect(shown.out).toContain('line 1, column 59: "” and then nothing." (text around the bytes)\n')
    }
  })
})

it('gives the cause for a whole batch that only seems partial', async () => {
  const records = await encodeRecords([{ records: [{ key: null, value: utf8Encode('hello') }] }])
  new DataView(records.buffer, records.byteOffset).setInt32(8, records.length)
  const body = { responses: [{ topic: 'orders', partitions: [{ highWatermark: 1n, records }] }] }
  const frame = encodeFrame({ side: 'response', apiKey: 1, version: 12, header: { correlationId: 7 }, body })
  const { out } = await runWith(['decode'], hexEncode(frame))
  expect(out).toMatch(/[Cc]ause: .*batchLength/)
  expect(out).not.toContain('this is normal')
})
