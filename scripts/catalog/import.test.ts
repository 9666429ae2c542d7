import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { copyTree, listFolder } from '../../cli/process/folders.ts'
import { parseSchema } from '../../codec/schema/parse.ts'
import { resolveMessage } from '../../codec/schema/resolve.ts'
import type { ResolvedStruct, ResolvedType } from '../../codec/schema/types.ts'
import { versionsOf } from '../../codec/schema/versions.ts'
import { importCatalog } from './import.mjs'

type Json = Record<string, unknown> & { name: string; fields: Json[]; versions: string; validVersions: string }

const tool = join(import.meta.dirname, 'import.mjs')
const original = join(import.meta.dirname, '../../codec/catalog')
const PARTS = ['messages', 'metadata', 'storage', 'apis.json', 'records.json']
let temporary = ''
let catalog = ''
let folder = ''

beforeEach(async () => {
  temporary = mkdtempSync(join(tmpdir(), 'wirescope-import-'))
  catalog = join(temporary, 'catalog')
  folder = join(temporary, 'kafka')
  mkdirSync(folder)
  for (const part of PARTS) await copyTree(join(original, part), join(catalog, part))
  pinCatalog()
})

/** The tests add versions to these APIs, so their copies end where they did in Kafka 4.4. */
const PINNED: Readonly<Record<string, { readonly versions: string; readonly brokerVersions: string }>> = {
  Fetch: { versions: '0-18', brokerVersions: '4-18' },
  OffsetDelete: { versions: '0', brokerVersions: '0' },
}

function pinCatalog(): void {
  const write = (path: string, json: unknown) => writeFileSync(join(catalog, path), JSON.stringify(json))
  const apis = (ours('apis.json') as unknown as Json[]).map((api) => ({ ...api, ...PINNED[api.name] }))
  write('apis.json', apis)
  write('source.json', { date: '2026-08-22' })
  for (const [name, { versions: validVersions }] of Object.entries(PINNED))
    for (const path of [`messages/${name}Request.json`, `messages/${name}Response.json`])
      write(path, { ...ours(path), validVersions })
}

afterEach(() => {
  rmSync(temporary, { recursive: true })
})

const run = (...options: string[]) => {
  const stdout: string[] = []
  const stderr: string[] = []
  const status = importCatalog(
    [folder, '--catalog', catalog, ...options],
    (text) => stdout.push(text),
    (text) => stderr.push(text),
  )
  return { status, stdout: stdout.join('\n'), stderr: stderr.join('\n') }
}

const files = (root: string) => listFolder(root, { recursive: true }).filter((name) => name.endsWith('.json'))
const contents = (root: string) => files(root).map((name) => [name, readFileSync(join(root, name), 'utf8')] as const)
const ours = (path: string, root = catalog) => JSON.parse(readFileSync(join(root, path), 'utf8')) as Json
const field = (schema: Json, name: string): Json => {
  const found = schema.fields.find((each) => each.name === name)
  if (!found) throw new Error(`no field ${name}`)
  return found
}

/** The schema as Kafka would write it: with a comment at the top and other descriptions. */
function give(schema: Json, file = `${schema.name}.json`) {
  const foreign = JSON.stringify(schema, (key, value: unknown) => (key === 'about' ? 'Not our words.' : value), 2)
  mkdirSync(dirname(join(folder, file)), { recursive: true })
  writeFileSync(join(folder, file), `// A licence, "quoted".\n/* and more */ ${foreign}`)
}

/** Everything that affects the bytes, without the schema itself. */
function layout(schema: Json, version: number): unknown {
  const type = (of: ResolvedType): unknown =>
    of.kind === 'struct' ? struct(of.struct) : of.kind === 'array' ? [type(of.element)] : of.kind
  const struct = ({ flexible, fields, tagged }: ResolvedStruct): unknown => [
    flexible,
    ...[...fields, ...tagged].map((each) => [
      each.key,
      type(each.type),
      each.nullable,
      each.compact,
      each.tag,
      each.default instanceof Object ? '' : String(each.default),
    ]),
  ]
  return struct(resolveMessage(parseSchema(JSON.stringify(schema)), version))
}

const versions = (schema: Json) => versionsOf(parseSchema(JSON.stringify(schema)).validVersions)

describe('importing a newer Kafka', () => {
  it('changes nothing if the schemas are the same, except for descriptions and removed versions', async () => {
    const messages = files(catalog).filter((name) => name.includes('/'))
    for (const part of PARTS) await copyTree(join(original, part), join(catalog, part))
    for (const path of messages) give(ours(path), path)
    const produce = ours('messages/ProduceRequest.json')
    give({ ...produce, validVersions: produce.validVersions.replace(/^0/, '3') }, 'messages/ProduceRequest.json')
    give({ ...ours('messages/LeaderAndIsrRequest.json'), validVersions: 'none' }, 'messages/LeaderAndIsrRequest.json')
    const before = contents(catalog)
    const { status, stdout } = run()
    expect(stdout).toContain(`${String(messages.length)} messages read, 0 files to change`)
    expect(status).toBe(0)
    expect(contents(catalog)).toEqual(before)
  })

  it('keeps our descriptions and the fields of removed versions, and uses the newer fields for all other versions', () => {
    const old = ours('messages/FetchRequest.json')
    const newer = structuredClone(old)
    newer.validVersions = '4-19'
    field(newer, 'MinBytes').type = 'int64'
    field(newer, 'MaxBytes').versions = '3-18'
    field(newer, 'RackId').nullableVersions = '19+'
    field(newer, 'SessionEpoch').default = '7'
    const partitions = field(field(newer, 'Topics'), 'Partitions')
    partitions.fields.splice(1, 0, { name: 'Weight', type: 'int32', versions: '19+', about: 'x' } as unknown as Json)
    give(newer)
    const { status, stdout } = run()
    expect(status).toBe(0)

    const merged = ours('messages/FetchRequest.json')
    expect(merged.validVersions).toBe('0-19')
    for (const version of versions(merged))
      expect(layout(merged, version), `v${version}`).toEqual(layout(version < 4 ? old : newer, version))
    expect(field(merged, 'MaxWaitMs').about).toBe(field(old, 'MaxWaitMs').about)
    expect(merged.fields.filter(({ name }) => name === 'MinBytes').map(({ type }) => type)).toEqual(['int64', 'int32'])
    expect(JSON.stringify(merged)).not.toContain('Not our words')

    for (const line of [
      'versions 4-18: MinBytes type int32 became int64',
      'versions 7-18: SessionEpoch default -1 became 7',
      'version 19 is new: ',
      'MaxBytes removed',
      'RackId becomes nullable',
      'Topics.Partitions.Weight added (int32)',
      'FetchRequest.MinBytes: kept apart for versions 0-3 and 4+',
      'to describe: Topics.Partitions.Weight',
      'Fetch: brokers answer 4-19, before 4-18',
    ])
      expect(stdout).toContain(line)
    const apis = JSON.parse(readFileSync(join(catalog, 'apis.json'), 'utf8')) as Record<string, unknown>[]
    expect(apis[1]).toMatchObject({
      versions: '0-19',
      brokerVersions: '4-19',
      requestHeaders: { '1': '0-11', '2': '12-19' },
    })
    expect(run().stdout).toContain('0 files to change')
  })

  it('merges every message that was split in two without loss', () => {
    const paths = files(catalog).filter((name) => name.includes('/'))
    const whole = paths.map((path) => ours(path))
    whole.forEach((schema, i) => {
      const all = versions(schema)
      const middle = all[Math.floor(all.length / 2)] ?? 0
      if (all.length < 2) return
      const path = paths[i] ?? ''
      give({ ...schema, validVersions: `${middle}-${all.at(-1) ?? 0}` }, path)
      writeFileSync(join(catalog, path), JSON.stringify({ ...schema, validVersions: `${all[0] ?? 0}-${middle - 1}` }))
    })
    const { status, stderr } = run()
    expect(stderr).toBe('')
    expect(status).toBe(0)
    whole.forEach((schema, i) => {
      const merged = ours(paths[i] ?? '')
      expect(versions(merged), schema.name).toEqual(versions(schema))
      for (const version of versions(schema)) expect(layout(merged, version)).toEqual(layout(schema, version))
    })
  })

  it('adds a new API to the index, and says what somebody still has to write', () => {
    for (const [side, type] of [
      ['Request', 'request'],
      ['Response', 'response'],
    ])
      give({
        apiKey: 200,
        type,
        name: `Weigh${side ?? ''}`,
        validVersions: '0-1',
        flexibleVersions: '1+',
        fields: [{ name: 'Weight', type: 'int32', versions: '0+', about: 'x' }],
      } as unknown as Json)
    const { status, stdout } = run()
    expect(status).toBe(0)
    expect(stdout).toContain('WeighRequest is new')
    expect(stdout).toMatch(/Weigh: new API 200.* summary in words\.json/)
    expect(ours('messages/WeighResponse.json').fields).toEqual([{ name: 'Weight', type: 'int32', versions: '0+' }])
    const apis = JSON.parse(readFileSync(join(catalog, 'apis.json'), 'utf8')) as Record<string, unknown>[]
    expect(apis.at(-1)).toMatchObject({ name: 'Weigh', requestHeaders: { '1': '0', '2': '1' } })
  })

  it('takes the header versions from the schemas, if they state them', () => {
    const headers = { request: { '0': '1', '1+': '3' }, response: { '0': '0', '1+': '1' } }
    for (const [side, headerVersions] of Object.entries(headers)) {
      const name = side === 'request' ? 'Request' : 'Response'
      const known = ours(`messages/OffsetDelete${name}.json`)
      give({ ...known, validVersions: '0-2', flexibleVersions: '1+', headerVersions })
      const fields = [{ name: 'Weight', type: 'int32', versions: '0+' }]
      const added = {
        apiKey: 200,
        type: side,
        name: `Weigh${name}`,
        validVersions: '0-1',
        flexibleVersions: '0+',
        fields,
      }
      give({ ...added, headerVersions: { '0+': side === 'request' ? '3' : '1' } } as unknown as Json)
    }
    const { status, stdout } = run('--date', '2026-11-02')
    expect(status).toBe(0)
    expect(stdout).not.toContain('does not keep')
    const apis = JSON.parse(readFileSync(join(catalog, 'apis.json'), 'utf8')) as Record<string, unknown>[]
    expect(apis.find(({ name }) => name === 'OffsetDelete')).toMatchObject({
      requestHeaders: { '1': '0', '3': '1-2' },
      responseHeaders: { '0': '0', '1': '1-2' },
    })
    expect(apis.at(-1)).toMatchObject({ requestHeaders: { '3': '0-1' }, responseHeaders: { '1': '0-1' } })
    expect(readFileSync(join(catalog, 'messages/OffsetDeleteRequest.json'), 'utf8')).not.toContain('headerVersions')
    expect(ours('source.json')).toEqual({ date: '2026-11-02' })
  })

  it('keeps a header version that the catalog knows ahead of its release', () => {
    give({ ...ours('messages/RequestHeader.json'), validVersions: '1-2' })
    const before = contents(catalog)
    const { status, stdout } = run()
    expect(stdout).toContain('RequestHeader: has a newer version here, so it stays')
    expect(status).toBe(0)
    expect(contents(catalog)).toEqual(before)
  })

  it('writes nothing in a dry run', () => {
    const newer = { ...ours('messages/SaslHandshakeRequest.json'), validVersions: '0-2' }
    give(newer)
    const before = contents(catalog)
    const { stdout } = run('--dry-run')
    expect(stdout).toContain('version 2 is new: same layout as version 1')
    expect(contents(catalog)).toEqual(before)
    const command = spawnSync(process.execPath, [tool, folder, '--catalog', catalog, '--dry-run'], { encoding: 'utf8' })
    expect(command).toMatchObject({ status: 0, stdout: `${stdout}\n`, stderr: '' })
  })

  it('fails as a command if it is not possible', () => {
    const { status, stderr } = spawnSync(process.execPath, [tool, join(folder, 'nothing')], { encoding: 'utf8' })
    expect([status, stderr]).toEqual([1, expect.stringContaining('Nothing was changed.')])
  })
})

describe('a folder that cannot be used', () => {
  const refused = (reason: string, ...options: string[]) => {
    const good = { ...ours('messages/OffsetDeleteRequest.json'), validVersions: '0-1' }
    give(good)
    const before = contents(catalog)
    const { status, stderr } = run(...options)
    expect(stderr).toContain(reason)
    expect(stderr).toContain('Nothing was changed.')
    expect(status).toBe(1)
    expect(contents(catalog)).toEqual(before)
  }

  it('is refused when its date is before that of the catalog', () => {
    refused('of 2024-10-01 are older than the catalog, which is of 2026-08-22', '--date', '2024-10-01')
    expect(run('--date', '2026-08-22').status).toBe(0)
  })

  it('is refused when a message ends at an older version than ours, whatever its date', () => {
    give({ ...ours('messages/FetchRequest.json'), validVersions: '0-17' })
    refused('FetchRequest ends at version 17 there, and at 18 here')
    refused('older than the catalog', '--date', '2030-01-01')
  })

  it('is refused when an API has its former name', () => {
    give({ ...ours('messages/ListConfigResourcesRequest.json'), name: 'ListClientMetricsResourcesRequest' })
    refused('ListClientMetricsResourcesRequest has the former name of ListConfigResources')
  })

  it('is refused when a file is broken JSON, by its name', () => {
    writeFileSync(join(folder, 'Broken.json'), '{ "name": "Broken", ')
    refused('Broken.json: ')
  })

  it('is refused when a range of versions is not valid', () => {
    give({ ...ours('messages/FetchRequest.json'), validVersions: '4 to 18' })
    refused('FetchRequest.json: FetchRequest validVersions: "4 to 18" is no range of versions')
  })

  it('is refused when a header version is no number', () => {
    give({ ...ours('messages/FetchRequest.json'), headerVersions: { '0+': 'two' } })
    refused('FetchRequest.json: FetchRequest headerVersions: "two" is no version of a header')
  })

  it('is refused when a type is not declared', () => {
    const newer = ours('messages/FetchRequest.json')
    field(newer, 'MinBytes').type = 'Missing'
    give(newer)
    refused('FetchRequest.MinBytes: type Missing is not declared')
  })

  it('is refused when it leaves a gap between versions', () => {
    give({ ...ours('messages/FetchRequest.json'), validVersions: '20-21' })
    refused('FetchRequest: versions 0-18 and 20-21 leave a gap')
  })

  it('is refused when a message exists twice, or when there is none', () => {
    give(ours('messages/FetchRequest.json'), 'a/FetchRequest.json')
    give(ours('messages/FetchRequest.json'), 'b/FetchRequest.json')
    refused('FetchRequest is in a/FetchRequest.json as well')
    rmSync(folder, { recursive: true })
    mkdirSync(folder)
    expect(run()).toMatchObject({ status: 1, stderr: expect.stringContaining('no message schema') as string })
  })
})
