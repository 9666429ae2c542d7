/** What the CLI makes of drafts: their names, the names of their values, their secrets, and the notes about them. */
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  encodeFrame,
  hexEncode,
  listApis,
  looksLikeSchema,
  type SchemaFile,
  type StructValue,
  visibleJson,
  withCatalog,
} from '../../codec/index.ts'
import { compileMessages } from '../../codec/own/compile-messages.ts'
import { addTag, changedFile, type FieldJson } from '../../codec/testdata/own-schemas.ts'
import { runWith } from '../testing/fake-io.ts'
import { folderWith, REAL_FILES } from '../testing/temporary-folder.ts'

const field = (name: string, type: string, more = {}): FieldJson => ({ name, type, versions: '0+', ...more })

function draft(apiKey: number, name: string, fields: FieldJson[], validVersions = '0'): SchemaFile {
  const type = name.endsWith('Request') ? 'request' : 'response'
  const json = { apiKey, type, name, validVersions, flexibleVersions: '0+', fields }
  return { name: `${name}.json`, text: visibleJson(json) }
}

const newApi = (fields: FieldJson[], responseVersions = '0'): SchemaFile[] => [
  draft(9000, 'MirrorRequest', fields),
  draft(9000, 'MirrorResponse', fields, responseVersions),
]

/** A request and its response, as lines of hex. */
const exchangeOf = (files: SchemaFile[], apiKey: number, version: number, request: StructValue, response = request) =>
  withCatalog(compileMessages(files).catalog, () =>
    [
      encodeFrame({ side: 'request', apiKey, version, body: request }),
      encodeFrame({ side: 'response', apiKey, version, body: response }),
    ].map((bytes) => hexEncode(bytes)),
  ).join('\n')

function run(files: readonly SchemaFile[], args: string[], input = '') {
  const folder = folderWith({ ...Object.fromEntries(files.map(({ name, text }) => [name, text])), 'in.txt': input })
  return runWith([...args, ...(input === '' ? [] : [join(folder, 'in.txt')]), '--schemas', folder], '', REAL_FILES)
}

describe('a draft whose key Kafka has given to another API', () => {
  const berth = (apiKey: number, name = 'ReserveBerth') => [
    draft(apiKey, `${name}Request`, [field('Vessel', 'string')]),
  ]
  const frames = (files: SchemaFile[], apiKey: number) => exchangeOf(files, apiKey, 0, { vessel: 'osprey' }, {})

  // Kafka has only v0 of the first, and also v1 of the second.
  it.each([94, 68])('has its own name on both sides, with key %i', async (apiKey) => {
    const files = berth(apiKey)
    const decoded = await run(files, ['decode'], frames(files, apiKey))
    expect(decoded.out).toMatch(/ReserveBerthRequest message v0[^]*osprey[^]*ReserveBerthResponse message v0/)
    expect(decoded.out).not.toMatch(/UnregisterController|ConsumerGroupHeartbeat/)
    expect(decoded.notes).toMatch(new RegExp(`API key ${apiKey} is Kafka's (Unregister|ConsumerGroup)`))
    for (const args of [
      ['decode', '-f', 'json'],
      ['frames', '-f', 'jsonl'],
      ['frames', '--filter', 'ReserveBerth'],
    ])
      expect((await run(files, args, frames(files, apiKey))).out).toMatch(/"apiName": ?"ReserveBerth"|ReserveBerth v0/)
    expect((await run(files, ['schema', 'ReserveBerthRequest'])).out).toMatch(
      /^[^]*"ReserveBerthRequest"[^]*Vessel[^R]*$/,
    )
    const encoded = await run(
      files,
      ['encode', '--api', 'ReserveBerthRequest', '--version', '0'],
      '{"vessel":"osprey"}',
    )
    expect(encoded.out).toContain('6f7370726579')
  })

  it('leaves Kafka’s name to the other versions', async () => {
    const { out } = await run(berth(68), ['decode'], exchangeOf([], 68, 1, { groupId: 'shop' }, {}))
    expect(out).toContain('ConsumerGroupHeartbeatRequest message v1')
    expect(out).not.toContain('ReserveBerth')
  })

  it('does not take the name of another API of Kafka’s from it', async () => {
    const files = berth(94, 'Fetch')
    expect((await run(files, ['decode'], frames(files, 94))).out).toContain('FetchRequest message v0')
    const { out, notes } = await run(files, ['schema', 'FetchRequest'])
    expect([out, notes]).toEqual([expect.stringContaining('MaxWaitMs'), expect.stringContaining('by its key')])
  })

  it.each([
    ['ListConfigResourcesRequest', 'ListClientMetricsResourcesRequest'],
    ['AlterPartitionRequest', 'AlterIsrRequest'],
  ])('is no draft if %s has its former name', (message, name) => {
    expect(compileMessages([changedFile(message, (json) => void (json.name = name))]).used).toEqual([])
  })

  it('masks as Kafka does', async () => {
    const files = [changedFile('SaslAuthenticateRequest', (json) => void (json.name = 'HelloRequest'))]
    const authBytes = new TextEncoder().encode('\0ann\0Kst0reGeheim9')
    const { out } = await run(files, ['decode'], exchangeOf([], 36, 2, { authBytes }))
    expect(out).toContain('HelloResponse')
    expect(out).not.toMatch(/Kst0re|4b ?73 ?74 ?30/)
  })
})

it('gives Kafka’s value names only to the fields that Kafka’s message has', async () => {
  const added = [field('ConfigType', 'int16'), field('ZoneErrorCode', 'int16'), field('WaitMs', 'int32')]
  const body = { keyType: 1, configType: 4, zoneErrorCode: 3, waitMs: 90_000 }
  const changed = [changedFile('FindCoordinatorRequest', (json) => void json.fields!.push(...added))]
  const own = newApi([field('KeyType', 'int8'), ...added])
  const [ofKafka, ofNew] = [
    (await run(changed, ['decode'], exchangeOf(changed, 10, 4, body, {}))).out,
    (await run(own, ['decode'], exchangeOf(own, 9000, 0, body))).out,
  ]
  for (const out of [ofKafka, ofNew]) {
    expect(out).toMatch(/ConfigType int16 = 4 \[/)
    expect(out).toMatch(/UNKNOWN_TOPIC_OR_PARTITION[^]*WaitMs int32 = 90000 \(/)
  }
  expect([ofKafka, ofNew].map((out) => out.includes('TRANSACTION'))).toEqual([true, false])
})

describe('a pair of a name and a value', () => {
  const SECRET = 'Kst0reGeheim9'
  const SHOWN = new RegExp(`Kst0re|${hexEncode(new TextEncoder().encode('Kst0re'))}`)
  const [name, value] = [field('Name', 'string'), field('Value', 'string')]
  const tag = { taggedVersions: '0+', tag: 0 }
  const configs = [
    { name: 'ssl.keystore.password', value: SECRET },
    { name: 'bootstrap.servers', value: 'kafka:9092' },
  ]
  const withPair = (fields: FieldJson[]) => newApi([field('Configs', '[]Config', { fields })], '0-1')

  it.each([
    ['in order', [name, value], 0],
    ['in the other order', [value, name], 0],
    ['with a tagged value', [name, { ...value, ...tag }], 0],
    ['in a version that only the response declares', [name, value], 1],
  ])('is masked by its name, %s', async (_, fields, version) => {
    const files = withPair(fields)
    const input = exchangeOf(files, 9000, version, { configs })
    for (const args of [['decode'], ['decode', '-f', 'json'], ['frames', '-f', 'jsonl']]) {
      const { out } = await run(files, args, input)
      expect(out).toMatch(/kafka:9092|6b61666b613a39303932/)
      expect(out).not.toMatch(SHOWN)
    }
    expect((await run(files, ['decode', '--show-secrets'], input)).out).toContain(SECRET)
  })

  it('is masked in a frame that ends inside it, or has a wrong length', async () => {
    const files = withPair([name, value])
    const [request = ''] = exchangeOf(files, 9000, 0, { configs }).split('\n')
    const cut = request.slice(0, request.search(SHOWN) + 16)
    for (const input of [cut, request.replace('1673736c', '1473736c'), request.replace('0e4b7374', '024b7374')]) {
      const { out } = await run(files, ['decode'], input)
      expect(out).toContain('MirrorRequest')
      expect(out.replaceAll(' ', '')).not.toMatch(/st0re|7374307265/)
    }
  })
})

describe('text from a file', () => {
  const CONTROLS = '\u001b[2J\u009b2J\u202e\u007f'

  it('reaches the terminal without control characters', async () => {
    const fields = [
      field('Load', 'string', { about: CONTROLS, default: CONTROLS, entityType: CONTROLS, [CONTROLS]: 1 }),
    ]
    const files = newApi([...fields, field('Later', 'string', { versions: '1+', default: CONTROLS })], '0-1')
    const input = exchangeOf(files, 9000, 0, {})
    for (const { out, notes, status } of [
      await run(files, ['decode', '--explain'], input),
      await run(files, ['schema', 'Mirror', '--explain']),
      await run(files, ['diff', 'Mirror', '0', '1']),
    ]) {
      expect(status, out + notes).toBe(0)
      expect(out + notes).not.toMatch(/[^\P{Cc}\n]|\u202e/u)
    }
  })

  it('is refused as a name, even outside the valid versions', () => {
    const [problem] = compileMessages(newApi([field(CONTROLS, 'int8', { versions: '5+' })])).problems
    expect(problem?.message).toMatch(/^MirrorRequest.\\u001b.*must be a letter/)
  })

  it.each([
    ['fields', `${'[{"fields":'.repeat(15_000)}[]${'}]'.repeat(15_000)}`],
    ['flexibleVersions', `${'['.repeat(15_000)}${']'.repeat(15_000)}`],
    ['fields', '['.repeat(15_000)],
  ])('is refused with 15,000 levels of %s', async (key, nested) => {
    const text = `{"apiKey":12,"type":"request","name":"HeartbeatRequest","validVersions":"5","${key}":${nested}}`
    const { notes, status } = await run([{ name: 'deep.json', text }], ['schema'])
    expect([status, notes]).toEqual([1, expect.stringMatching(/deep.json, line 1: .* levels deep/)])
  })
})

it('counts more than a dozen files, and ends with the warnings', async () => {
  const apis = listApis().filter(({ apiKey }) => apiKey >= 60 && apiKey < 76)
  const files = [
    ...apis.map(({ request }) => changedFile(request, addTag)),
    changedFile('HeartbeatRequest', (json) => void json.fields!.push(field('AuthToken', 'bytes'))),
  ]
  const lines = (await run(files, ['schema'])).notes.trim().split('\n')
  expect(lines[0]).toContain('17 message schemas decide versions of 17 APIs.')
  expect(lines.slice(1, 13).filter((line) => line.includes('would not build'))).toHaveLength(12)
  expect(lines.slice(13)).toEqual([
    expect.stringContaining('and 3 other files: 4 more warnings'),
    expect.stringMatching(/never masked.*Heartbeat.AuthToken/),
  ])
})

const AVRO = { type: 'record', name: 'Order', fields: [] }

it.each([
  [false, { name: 'sink', config: { schema: JSON.stringify(AVRO) } }],
  [false, { name: 'sink', config: { schema: AVRO } }],
  [false, { 'connector.class': 'Datagen', type: 'source', schema: JSON.stringify(AVRO) }],
  [false, { id: 1, schema: '[dbo]' }],
  [false, { schemaType: 'AVRO', topic: 'orders' }],
  [true, { schema: JSON.stringify(AVRO) }],
  [true, { id: 1, schema: JSON.stringify(['null', AVRO]) }],
  [true, [{ subject: 'orders-value', version: 1, id: 7, schema: JSON.stringify(AVRO), owner: 'shop' }]],
  [true, { id: 1, schema: AVRO }],
  [true, ['null', AVRO]],
  [true, { type: 'array', items: AVRO }],
])('takes JSON for a schema (%s): %j', (isSchema, json) => {
  expect(looksLikeSchema(JSON.stringify(json))).toBe(isSchema)
})
