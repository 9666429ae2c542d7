/** `wirescope records`, and schemas and record filters in the other commands. */
import { once } from 'node:events'
import { createReadStream, existsSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Readable } from 'node:stream'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { concat } from '../../../codec/bytes/byte-arrays.ts'
import { encodeFrame, encodeRecords, type RecordBatch, utf8Encode } from '../../../codec/index.ts'
import { capturePath, SCHEMA_FOLDER, schemaText, trueRecords, VALUE_CAPTURES } from '../../../codec/testdata/values.ts'
import { runWith } from '../../testing/fake-io.ts'
import { plainBytes } from '../../../codec/bytes/plain-bytes.ts'
import { type Io, processIo } from '../../process/io.ts'
import { sendRequest, startBroker } from '../../testing/fake-broker.ts'

const SEGMENT = 'orders-3/00000000000000000000.log'
const SCHEMAS = ['--schemas', SCHEMA_FOLDER]
const { filesIn } = processIo()

/** Reads real files; standard input and SEGMENT have `input`, in small chunks. */
function run(args: readonly string[], input: Uint8Array = new Uint8Array(0), env: Io['env'] = {}) {
  const pieces = Array.from({ length: Math.ceil(input.length / 70) }, (_, i) => input.slice(70 * i, 70 * i + 70))
  return runWith(args, '', {
    env,
    isFile: (name) => name === SEGMENT || existsSync(name),
    chunks: (name = '-') =>
      (name === '-' || name === SEGMENT ? Readable.from(pieces) : createReadStream(name)).map(plainBytes),
    filesIn,
  })
}

async function list(...[args, ...rest]: Parameters<typeof run>) {
  const outcome = await run(['records', ...args, '-f', 'jsonl'], ...rest)
  return {
    ...outcome,
    rows: outcome.out
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as Record<string, unknown>),
  }
}

const expectedRows = (name: string) =>
  ['Produce', 'Fetch'].flatMap((apiName) =>
    trueRecords(name).map(({ topic, key, value }, offset) => ({
      ...{ apiName, topic, partition: 0, offset, key: key.json, value: value?.json ?? null },
      ...{ tombstone: value === null, valueSchemaId: value?.schemaId ?? value?.schemaGuid ?? null },
    })),
  )

const textRecord = (value: string) => ({ key: null, value: utf8Encode(value) })

it.each(VALUE_CAPTURES)('lists the true values of %s, each produced and fetched', async (name) => {
  const { rows, notes, status } = await list([capturePath(name), ...SCHEMAS])
  expect(rows).toMatchObject(expectedRows(name))
  expect(rows.map(({ value }) => value)).toEqual(expectedRows(name).map(({ value }) => value))
  expect([notes, status]).toEqual(['', 0])
  const { out } = await run(['frames', capturePath(name), '-f', 'jsonl', '--filter', 'records'])
  for (const { stream, n, apiName } of rows)
    expect(out).toMatch(new RegExp(`"stream":${String(stream)},"dir":"\\w+","n":${String(n)},.*"${String(apiName)}"`))
})

it('says how to supply a missing schema, and finds imports beside a file', async () => {
  expect((await list([capturePath('avro')])).notes).toMatch(/No schema for id 11, 12, 13.*--schemas/)
  const { rows } = await list([capturePath('protobuf'), '--schemas', `${SCHEMA_FOLDER}/shipment.proto`])
  expect(rows).toMatchObject(expectedRows('protobuf').map((row) => ({ ...row, valueMatch: 'fits' })))
})

it('reports the bytes that an older schema leaves over', async () => {
  const { rows } = await list([capturePath('avro'), '--schemas', `${SCHEMA_FOLDER}/order-v1.avsc`])
  expect(rows.slice(3, 5)).toMatchObject([
    { valueMatch: 'fits', keyProblem: { code: 'schema-missing' } },
    { value: { id: 1004 }, valueProblem: { code: 'bytes-left-over' } },
  ])
})

it.each([
  ['key:1003', [3]],
  ['value:PAID', [1, 4, 7]],
  ['value:null', [8]],
  ['"café cup"', [2, 5]],
  ['spoon -offset:5', [7]],
  ['header:__value_schema_id', [7]],
  ['header:source=check offset:>=6', [6, 7]],
  ['(offset:1..2,4 || key:0xdc0f) partition:0 topic:orders', [1, 2, 4, 6]],
  ['partition:1', []],
  ['acks=all offset:0', [0]],
  ['acks!=all', []],
])('filters by %s', async (filter, offsets) => {
  const { rows } = await list([capturePath('avro'), ...SCHEMAS, '--filter', `Produce ${filter}`])
  expect(rows.map(({ offset }) => offset)).toEqual(offsets)
})

describe('frames', () => {
  it.each([
    ['json-schema', '"review-2"'],
    ['protobuf', '"ship-3"'],
    ['protobuf', 'key:=ship-3'],
  ])('searches the compressed batches of %s for %s', async (name, filter) => {
    const { out } = await run(['frames', capturePath(name), '--filter', filter])
    expect(out.match(/Produce|Fetch/g)).toEqual(['Produce', 'Fetch'])
  })

  it('warns of lost topic names, of ids without a name, and of a bare word', async () => {
    const save = (filter: string) => run(['frames', capturePath('avro'), '--filter', filter, '-f', 'pcapng'])
    const saved = await save('Fetch')
    expect(saved.notes).toMatch(/lose topic names.*orders-avro/)
    expect((await save('Fetch || Metadata')).notes).toBe('')
    expect((await save('buyer1')).notes).toContain('"buyer1" in quotes')
    for (const command of ['frames', 'records'])
      expect((await run([command, '--filter', 'topic:orders'], saved.bytes)).notes).toContain(
        'Topic ids without a name',
      )
  })

  it('gives decode the fields of values, or the id that is missing', async () => {
    const { bytes } = await run(['frames', capturePath('avro'), '--filter', 'Produce', '-f', 'jsonl'])
    expect((await run(['decode', ...SCHEMAS], bytes)).out).toContain('email string = "buyer7@shop.example"')
    expect((await run(['decode'], bytes)).out).toContain('needs the schema with id 12')
  })
})

describe('decode of a value alone', () => {
  const values = VALUE_CAPTURES.flatMap(trueRecords).flatMap(({ key, value }) => (value ? [key, value] : []))
  const decode = async (text: string, ...args: string[]) => (await run(['decode', ...args], utf8Encode(text))).out

  it('shows the id without a schema, and the fields with one', async () => {
    for (const { hex, schemaId } of values.filter((value) => value.schemaId)) {
      expect(await decode(hex)).toContain(`schemaId int32 = ${schemaId!} `)
      expect(await decode(hex, ...SCHEMAS)).toMatch(/payload bytes, (?:Avro|Protobuf|JSON)/)
    }
  })

  it('says that the prefix is missing', async () => {
    for (const { hex } of values.filter((value) => value.schemaGuid))
      expect(await decode(hex, ...SCHEMAS)).toMatch(/fits (?:Avro|Protobuf).*without a registry prefix/s)
    for (const json of ['{"id": 1, "item": "kettle"}', '7b226964223a317d'])
      expect(await decode(json)).toContain('Unknown magic byte')
  })
})

describe('a segment', () => {
  it.each([SEGMENT, '-'])('has its aborted transactions marked, read from %s', async (name) => {
    const data = (producerId: bigint): RecordBatch => ({ attributes: 0x10, producerId, records: [textRecord('x')] })
    const marker = (producerId: bigint, type: number): RecordBatch => ({
      ...{ attributes: 0x30, producerId },
      records: [{ key: Uint8Array.of(0, 0, 0, type), value: new Uint8Array(6) }],
    })
    const batches = [data(1n), data(2n), marker(1n, 0), data(1n), marker(2n, 1), marker(1n, 1), data(2n)]
    const { rows } = await list(
      [name],
      await encodeRecords(batches.map((batch, i) => ({ ...batch, baseOffset: BigInt(i) }))),
    )
    expect(rows.map(({ control, aborted }) => control ?? aborted)).toEqual([
      true,
      false,
      'abort',
      false,
      'commit',
      'commit',
      false,
    ])
  })

  it.each([0, 1, 2] as const)('has the offsets of compressed records of magic %i', async (magic) => {
    const bytes = await encodeRecords([{ magic, attributes: 1, baseOffset: 40n, records: ['a', 'b'].map(textRecord) }])
    expect((await list([SEGMENT], bytes)).rows).toMatchObject([
      { topic: 'orders', partition: 3, offset: 40, value: 'a' },
      { offset: 41 },
    ])
  })

  it.each(['records', 'frames'])('says in %s that a truncated batch was not searched', async (command) => {
    const batch = await encodeRecords([{ records: ['first', 'second'].map(textRecord) }])
    const { notes } = await run([command, SEGMENT, '--filter', 'value:third'], concat([batch, batch.subarray(0, -3)]))
    expect(notes).toContain('Not fully read: 1 frame is truncated; 1 batch is truncated.')
  })

  it('exits with 1 for a truncated frame, but not for a Fetch response that ends inside a batch', async () => {
    const batch = await encodeRecords([{ records: ['first', 'second'].map(textRecord) }])
    const records = concat([batch, batch.subarray(0, -3)])
    const fetch = concat([
      encodeFrame({ side: 'request', apiKey: 1, version: 4, body: {} }),
      encodeFrame({
        side: 'response',
        apiKey: 1,
        version: 4,
        body: { responses: [{ topic: 'a', partitions: [{ records }] }] },
      }),
    ])
    const topicData = [{ name: 'a', partitionData: [{ records: batch }] }]
    const produce = encodeFrame({ side: 'request', apiKey: 0, version: 7, body: { topicData } })
    expect(await list([], fetch)).toMatchObject({ status: 0, rows: { length: 3 } })
    for (const bytes of [fetch, produce]) expect((await list([], bytes.subarray(0, -5))).status).toBe(1)
  })

  it('leaves plain numbers in CSV as they are, but no formula that begins with one', async () => {
    const [numbers, formulas] = [
      ['-5', '-0.25', '-1.5e-7', '+7', '-9007199254740993'],
      ['-2+3+A1', '-5-', '-', '-e1'],
    ]
    const bytes = await encodeRecords([{ records: [...numbers, ...formulas].map(textRecord) }])
    const { out } = await run(['records', SEGMENT, '-f', 'csv'], bytes)
    for (const cell of [...numbers, ...formulas.map((one) => `'${one}`)]) expect(out).toContain(`,,${cell},`)
  })

  it('keeps CSV cells from becoming formulas, and long numbers exact', async () => {
    const bytes = await encodeRecords([
      { records: ['=1+1', '@a', ' -2', 'a,"b"', '{\n"n": 9007199254740993}'].map(textRecord) },
    ])
    const { out } = await run(['records', SEGMENT, '-f', 'csv'], bytes)
    for (const cell of ["'=1+1", "'@a", `"' -2"`, '"a,""b"""']) expect(out).toContain(`,,${cell},`)
    expect((await list([SEGMENT], bytes)).out).toContain('"value":{"n": 9007199254740993}')
  })
})

it.each(['connect-configs', 'metadata-lz4'])('masks the secrets in %s', async (name) => {
  const file = `codec/testdata/captures/secrets/${name}.pcap`
  const [masked, shown] = [await list([file]), await list([file, '--show-secrets'])]
  expect(shown.out).toContain('Pw7testQz9abcdefX')
  expect(masked.out).not.toContain('Pw7testQz9abcdefX')
  expect(masked.rows).toHaveLength(shown.rows.length)
})

describe('--registry', () => {
  async function startRegistry(respond: RequestListener) {
    const paths: string[] = []
    const server = createServer((request, response) => {
      paths.push(request.url!)
      respond(request, response)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => server.close().closeAllConnections())
    return { paths, option: ['--registry', `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/`] }
  }

  const env = { WIRESCOPE_REGISTRY_AUTH: 'me:secret', WIRESCOPE_REGISTRY_TIMEOUT_MS: '120000' }
  const shop: RequestListener = ({ url, headers }, response) => {
    const isMoney = url === '/api/subjects/shop%2Fmoney/versions/2'
    const references = isMoney ? [] : [{ name: 'money.proto', subject: 'shop/money', version: 2 }]
    response.statusCode = headers.authorization === `Basic ${btoa('me:secret')}` ? 200 : 401
    response.end(
      JSON.stringify({
        schemaType: 'PROTOBUF',
        schema: schemaText(isMoney ? 'money.proto' : 'shipment.proto'),
        references,
      }),
    )
  }

  /** Runs a command that serves the page until `use` has finished with what it printed. */
  async function whileServing(args: readonly string[], use: (notes: string) => Promise<void>) {
    const { read, chunks } = processIo()
    let notes = ''
    const { promise: stopped, resolve: stop }: PromiseWithResolvers<void> = Promise.withResolvers()
    const outcome = runWith(args, '', {
      read,
      chunks,
      filesIn,
      env,
      site: '.',
      note: (text) => (notes += `${text}\n`),
      stopped: () => stopped,
    })
    await vi
      .waitUntil(() => notes.includes('#secret='), 60_000)
      .then(() => use(notes))
      .finally(stop)
    return outcome
  }

  it('gives the page of serve the schemas, but not the credentials', async () => {
    const { option } = await startRegistry(shop)
    await whileServing(['serve', capturePath('protobuf'), ...option], async (notes) => {
      const [url, token] = /http:\S+#secret=(\S+)/.exec(notes)!
      const response = await fetch(new URL('/live/schemas', url), {
        headers: { 'x-wirescope-secret': token!, connection: 'close' },
      })
      const text = await response.text()
      expect(text).toContain('message Money')
      expect(text).not.toContain(env.WIRESCOPE_REGISTRY_AUTH)
    })
  })

  it('decodes the records that pass the tap', async () => {
    const { option } = await startRegistry(shop)
    const broker = await startBroker('Produce', () => ({}))
    onTestFinished(broker.close)
    const value = Buffer.from(trueRecords('protobuf')[0]!.value!.hex, 'hex')
    const records = await encodeRecords([{ records: [{ key: null, value }] }])
    const { out } = await whileServing(['tap', `127.0.0.1:${broker.address.port}`, ...option], async (notes) => {
      await sendRequest(/Clients: (\S+),/.exec(notes)![1]!, 'Produce', {
        acks: 1,
        topicData: [{ partitionData: [{ records }] }],
      })
    })
    expect(out).toContain('"email":"buyer0@shop.example"')
  })

  it('fetches each schema and reference once', async () => {
    const { paths, option } = await startRegistry(shop)
    expect((await list([capturePath('protobuf'), ...option], undefined, env)).rows).toMatchObject(
      expectedRows('protobuf'),
    )
    expect(paths.filter((path) => path !== '/api/contexts')).toHaveLength(5)
    expect(new Set(paths).size).toBe(paths.length)
    expect(paths).toContain('/api/schemas/guids/d332702d-dadd-4688-8a53-9553972dcd40')
    const { out } = await run(
      ['frames', capturePath('protobuf'), ...option, '--filter', 'value:PACKED'],
      undefined,
      env,
    )
    expect(out.match(/"state":"PACKED"/g)).toHaveLength(4)
  })

  it.each<[string, RequestListener]>([
    ['HTTP 401', (_, response) => response.writeHead(401).end()],
    ['HTTP 404', (_, response) => response.writeHead(404).end()],
    ['redirects', (_, response) => response.writeHead(302, { location: '/' }).end()],
    ['not JSON', (_, response) => response.end('<html>')],
    ['Unknown type', (_, response) => response.end('{"schema":"\\"strng\\""}')],
    ['timed out', () => undefined],
  ])('still lists the records, with one message: %s', async (reason, respond) => {
    const { option } = await startRegistry(respond)
    const given = reason === 'timed out' ? { WIRESCOPE_REGISTRY_TIMEOUT_MS: '20' } : env
    const { rows, notes, status } = await list([capturePath('protobuf'), ...option], undefined, given)
    expect([rows.length, status]).toEqual([14, 0])
    expect(notes.split('\n')).toEqual([expect.stringContaining(reason)])
  })
})
