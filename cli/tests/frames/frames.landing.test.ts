import { readFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { encodeFrame, encodeMessage, encodeRecords, frameLine, getMessage } from '../../../codec/index.ts'
import { runWith, type Outcome } from '../../testing/fake-io.ts'
import { OutputClosed, type Io } from '../../process/io.ts'

const gzipped = (name: string): Buffer =>
  readFileSync(new URL(`../../../codec/testdata/captures/${name}.gz`, import.meta.url))
const capture = (name: string): Buffer => gunzipSync(gzipped(name))

const frames = (input: Uint8Array | string, ...args: string[]): Promise<Outcome> => runWith(['frames', ...args], input)
const linesOf = ({ out }: Outcome): string[] => out.split('\n').slice(0, -1)
const objectsOf = (outcome: Outcome): Record<string, unknown>[] =>
  linesOf(outcome).map((line) => JSON.parse(line) as Record<string, unknown>)

/** Input from several files. */
const files = (contents: Readonly<Record<string, Uint8Array>>, folder?: string): Partial<Io> => ({
  chunks: async function* (name = '-') {
    yield await Promise.resolve(new Uint8Array(contents[name]!))
  },
  filesIn: (name) => Promise.resolve(name === folder ? Object.keys(contents) : undefined),
})

/** One frame of zstd with one block, which is not compressed. */
function zstd(bytes: Uint8Array): Buffer {
  const head = Buffer.from('28b52ffda00000000000000000', 'hex').subarray(0, 12)
  head.writeUInt32LE(bytes.length, 5)
  head.writeUIntLE((bytes.length << 3) | 1, 9, 3)
  return Buffer.concat([head, bytes])
}

const session = capture('kafkajs-session.pcap')

describe('wirescope frames', () => {
  it('prints one line for each exchange', async () => {
    const outcome = await frames(session)
    expect(outcome).toMatchObject({ status: 0, notes: '' })
    expect(linesOf(outcome)).toHaveLength(47)
    expect(linesOf(outcome)[2]).toMatch(
      /^ +0\.\d{6} {2}127\.0\.0\.1:52384 → 127\.0\.0\.1:9092 +kafkajs-lab +Produce v7 +385 B → 88 B +\d+\.\d ms {2}events {2}\d+ records?$/,
    )
  })

  it('prints one object for each frame with --format jsonl', async () => {
    const [request, response] = objectsOf(await frames(session, '--format', 'jsonl'))
    expect(request).toEqual({
      client: '127.0.0.1:52384',
      ...{ clientId: 'kafkajs-lab', topics: [], records: 0, errors: [], latencyMs: null },
      broker: '127.0.0.1:9092',
      ...{ stream: 0, dir: 'request', n: 0, apiKey: 18, apiName: 'ApiVersions', version: 2, correlationId: 0 },
      ...{ t: 0.007374, hex: '000000150012000200000000000b6b61666b616a732d6c6162' },
      ...{ size: 25, complete: true, problems: [] },
    })
    expect(response).toMatchObject({ dir: 'response', n: 1, apiKey: 18, version: 2, request: 0, size: 390 })
  })

  it('says of a frame with missing bytes what is missing, and does not count it', async () => {
    const all = objectsOf(await frames(capture('kcat-snaplen192.pcap'), '-f', 'jsonl'))
    const truncated = all.filter(({ complete }) => complete === false)
    expect(truncated.length).toBeGreaterThan(0)
    for (const { n, hex, size, problems } of truncated) {
      expect(n).toBeNull()
      expect((hex as string).length / 2).toBeLessThan(size as number)
      expect(String(problems)).toMatch(/lacks/)
    }
    for (const stream of new Set(all.map((one) => one.stream))) {
      const numbers = all.filter((one) => one.stream === stream && one.complete === true).map(({ n }) => n)
      expect(numbers).toEqual(numbers.map((_, i) => i))
    }
  })

  it('has no object for a connection with TLS, and says so', async () => {
    const outcome = await frames(capture('kcat-tls-opaque.pcap'), '-f', 'jsonl')
    expect(outcome.out).toBe('')
    expect(outcome.notes).toContain('encrypted with TLS')
  })

  it.each(['json', 'jsonl'])('reads raw SASL tokens in the %s of decode', async (format) => {
    const decoded = await runWith(['decode', '-f', format], capture('sasl-raw-tokens.pcap'))
    const listHex = async (input: string | Uint8Array) =>
      (await runWith(['frames', '-f', 'jsonl'], input)).out.match(/"(?:apiName|hex)":"[^"]*"/g)
    expect(await listHex(decoded.out)).toEqual(await listHex(capture('sasl-raw-tokens.pcap')))
  })

  it('masks passwords and tokens unless they are asked for', async () => {
    for (const name of ['sasl-authenticate.pcap', 'sasl-raw-tokens.pcap']) {
      const secret = /SaslAuthenticate|SaslRawToken/
      const masked = linesOf(await frames(capture(name), '-f', 'jsonl')).filter((line) => secret.test(line))
      const shown = linesOf(await frames(capture(name), '-f', 'jsonl', '--show-secrets'))
      expect(masked.some((line) => line.includes('**'))).toBe(true)
      expect(shown.some((line) => line.includes('**'))).toBe(false)
    }
  })

  it.each([
    ['gzip', gzipSync(session)],
    ['gzip of two parts', Buffer.concat([gzipSync(session.subarray(0, 9000)), gzipSync(session.subarray(9000))])],
    ['zstd', zstd(session)],
    ['zstd of two parts', Buffer.concat([zstd(session.subarray(0, 9000)), zstd(session.subarray(9000))])],
  ])('reads %s', async (_, input) => {
    expect(await frames(input)).toEqual(await frames(session))
  })

  it('reads what is there of a truncated gzip file', async () => {
    const outcome = await frames(gzipSync(session).subarray(0, 6000))
    expect(outcome.notes).toContain('The gzip data is truncated at byte')
    expect(linesOf(outcome).length).toBeGreaterThan(15)
  })

  it('reads several files and folders, as one list of connections', async () => {
    const world = files({ 'a.pcap': session, 'b.pcap.gz': gzipped('kcat-tls-opaque.pcap'), 'c.pcap': session }, 'all')
    const one = objectsOf(await frames(session, '-f', 'jsonl'))
    for (const args of [['a.pcap', 'b.pcap.gz', 'c.pcap'], ['all']]) {
      const outcome = await runWith(['frames', '-f', 'jsonl', ...args], '', world)
      const all = objectsOf(outcome)
      // The TLS connection was captured first, so it is stream 0 and times count from it.
      const shift = ({ t }: Record<string, unknown>): number => Number((Number(t) + 1.392253).toFixed(6))
      const shifted = one.map((line) => ({
        ...line,
        stream: Number(line.stream) + 1,
        t: shift(line),
        ...(line.closed !== undefined && { closed: { ...line.closed, t: shift(line.closed as typeof line) } }),
      }))
      expect(all.slice(0, one.length)).toEqual(shifted)
      expect(all.slice(one.length).map(({ hex, n }) => ({ hex, n }))).toEqual(one.map(({ hex, n }) => ({ hex, n })))
      expect(all.at(-1)!.stream).toBeGreaterThan(one.at(-1)!.stream as number)
      // Once, not for each later file.
      expect(outcome.notes.match(/encrypted/g)).toHaveLength(1)
    }
  })

  it.each([
    ['Fetch', / Fetch v/],
    ['Produce Metadata', /(Produce|Metadata) v/],
    ['topic:events Fetch', /Fetch v11.*events/],
    ['group:nobody', /^$/],
    ['"kettle nobody has"', /^$/],
    ['unanswered', /no answer/],
    ['v7', / v7 /],
  ])('prints only what matches %s', async (filter, line) => {
    const all = linesOf(await frames(session))
    const some = linesOf(await frames(session, '--filter', filter))
    expect(some).toEqual(all.filter((one) => line.test(one)))
  })

  it.each([[], ['--filter', 'Fetch'], ['--filter', 'group:nobody']])('writes a capture with %j', async (...args) => {
    const again = await frames((await frames(session, '--format', 'pcapng', ...args)).bytes, '-f', 'jsonl')
    const facts = (outcome: Outcome) => objectsOf(outcome).map(({ dir, apiName, hex }) => ({ dir, apiName, hex }))
    expect(facts(again)).toEqual(facts(await frames(session, '-f', 'jsonl', ...args)))
  })

  it('writes only the bytes of the frames with --format raw', async () => {
    const { bytes } = await frames(session, '--format', 'raw', '--filter', 'Fetch')
    const objects = objectsOf(await frames(session, '--format', 'jsonl', '--filter', 'Fetch'))
    expect(Buffer.from(bytes).toString('hex')).toBe(objects.map(({ hex }) => hex).join(''))
  })

  it.each(['pcapng', 'raw'])('writes asterisks over passwords and tokens with --format %s', async (format) => {
    const secret = /alice-secret|p=[\w+/]{20}/
    for (const name of ['sasl-authenticate.pcap', 'sasl-raw-tokens.pcap']) {
      const masked = await frames(capture(name), '-f', format)
      const shown = await frames(capture(name), '-f', format, '--show-secrets')
      expect(masked.bytes).toHaveLength(shown.bytes.length)
      expect(shown.out).toMatch(secret)
      expect(masked.out).not.toMatch(secret)
    }
  })

  it('writes no bytes to a terminal', async () => {
    for (const format of ['pcapng', 'raw']) {
      const { status, out, notes } = await runWith(['frames', '-f', format], session, { outIsTerminal: true })
      expect({ status, out }).toEqual({ status: 2, out: '' })
      expect(notes).toContain('> FILE')
    }
  })

  it.each([
    [['--format', 'xml'], 'not one of: text, jsonl'],
    [['--filter', 'colour:red'], 'no filter "colour:"'],
    [['--filter', '>100'], 'needs a unit'],
    [['--nonsense'], '--nonsense'],
  ])('says what is wrong with %j', async (args, message) => {
    const { status, out, notes } = await frames(session, ...args)
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(notes).toContain(message)
  })

  it.each(['', 'hello world'])('says that there is no frame in %j', async (input) => {
    const { status, out, notes } = await frames(input)
    expect({ status, out }).toEqual({ status: 1, out: '' })
    expect(notes).not.toBe('')
  })

  it('ends quietly if nobody reads its output any more', async () => {
    const write = () => Promise.reject(new OutputClosed())
    expect(await runWith(['frames'], session, { write })).toMatchObject({ status: 0, notes: '' })
    expect(await runWith(['frames'], gzipSync(session), { write })).toMatchObject({ status: 0, notes: '' })
  })

  it('prints the newest JSON line while the input is idle', async () => {
    let lines = 0
    const head = session.subarray(0, 2000)
    const expected = objectsOf(await frames(head, '-f', 'jsonl')).filter(({ complete }) => complete === true)
    const world: Partial<Io> = {
      chunks: async function* () {
        yield new Uint8Array(head)
        await expect.poll(() => lines).toBe(expected.length)
        yield new Uint8Array(session.subarray(head.length))
      },
      write: (text) => {
        lines += Buffer.from(text).toString().split('\n').length - 1
        return Promise.resolve()
      },
    }
    expect((await runWith(['frames', '-f', 'jsonl'], '', world)).status).toBe(0)
  })

  it('prints the same JSON Lines for a file, which it reads twice', async () => {
    const args = ['frames', '-f', 'jsonl']
    const { out } = await runWith([...args, 'trace.pcap'], session, { isFile: () => true })
    expect(out).toContain('"closed"')
    expect(out).toBe((await runWith(args, session)).out)
  })

  it('prints an exchange before the next packets arrive', async () => {
    let out = ''
    const seen: number[] = []
    const world: Partial<Io> = {
      chunks: async function* () {
        for (let at = 0; at < session.length; at += 2000) {
          yield await Promise.resolve(new Uint8Array(session.subarray(at, at + 2000)))
          seen.push(out.split('\n').length)
        }
      },
      write: (text) => {
        out += Buffer.from(text).toString()
        return Promise.resolve()
      },
    }
    await runWith(['frames'], '', world)
    expect(seen[4]).toBeGreaterThan(seen[1]!)
  })
})

it('knows the client id that later requests leave out (KIP-1313)', async () => {
  const request = (correlationId: number, clientId: string | null): string =>
    frameLine({
      ...{ side: 'request', apiKey: 3, version: 12 },
      bytes: encodeFrame({ side: 'request', apiKey: 3, version: 12, header: { correlationId, clientId }, body: {} }),
    })
  const input = [request(1, 'shop-1'), request(2, null)].join('\n')
  const [first, second] = objectsOf(await frames(input, '--format', 'jsonl'))
  expect(first).toMatchObject({ problems: [] })
  expect(second).toMatchObject({ problems: [expect.stringMatching(/KIP-1313.*"shop-1"/)] })
  expect(linesOf(await frames(input, '--filter', 'client:shop'))).toHaveLength(2)
})

it('masks a password in the metadata log, as text and as JSON', async () => {
  const schema = getMessage('ConfigRecord')
  const password = { resourceType: 4, resourceName: '1', name: 'ssl.keystore.password', value: 'hunter2' }
  // The versions of the record's frame, its type and its version are in front of it.
  const value = Uint8Array.of(1, schema.apiKey!, 0, ...encodeMessage(schema, 0, password))
  const name = '__cluster_metadata-0/00000000000000000000.log'
  const world = files({ [name]: await encodeRecords([{ records: [{ key: null, value }] }]) })
  const text = await runWith(['frames', name], '', world)
  expect(text.out).toContain('Name=ssl.keystore.password')
  expect(text.out).not.toContain('hunter2')
  const raw = await runWith(['frames', name, '-f', 'raw'], '', world)
  expect(raw.out).toContain('*******')
  expect(raw.out).not.toContain('hunter2')
  // A log segment is not traffic, so it cannot be written as a capture.
  expect(await runWith(['frames', name, '-f', 'pcapng'], '', world)).toMatchObject({ status: 2, out: '' })
  const json = await runWith(['frames', name, '-f', 'jsonl'], '', world)
  expect(json.out).not.toContain(Buffer.from('hunter2').toString('hex'))
})

it('wirescope decode reads a capture like the JSON Lines of this command', async () => {
  const lines = await runWith(['frames', '-f', 'jsonl'], session)
  const { out } = await runWith(['decode'], session)
  expect(out).toContain('Produce request')
  expect(out).toBe((await runWith(['decode'], lines.out)).out)
})

it('finds no problem in a response whose request came before the capture', async () => {
  const lines = objectsOf(await frames(capture('kcat-midstream.pcap'), '-f', 'jsonl'))
  expect(lines.filter(({ apiName }) => apiName === 'Unpaired')).toMatchObject([{ problems: [] }])
})
