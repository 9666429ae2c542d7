/** `--registry` against the rules of Confluent's and Apicurio's registries. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { concat } from '../../codec/bytes/byte-arrays.ts'
import { encodeFrame, encodeRecords, hexDecode, loadSchemas, resolveValue, type SchemaFile } from '../../codec/index.ts'
import { avroRecord } from '../../codec/testdata/values.ts'
import { runWith } from '../testing/fake-io.ts'
import { apicurio, confluent, listen, type Respond } from '../testing/fake-registry.ts'
import { Registry } from './registry.ts'

const USER = avroRecord('User', { age: 'int' })
const ORDER = avroRecord('Order', { quantity: 'int' })
const PAID = avroRecord('Order', { state: 'State' })
const states = (...symbols: string[]) => JSON.stringify({ type: 'enum', name: 'State', symbols })
const STATE = [{ name: 'State', subject: 'state', version: 1 }]
const env = { WIRESCOPE_REGISTRY_TIMEOUT_MS: '120000' }

const withId = (id: number, data = '02'): string => `00${id.toString(16).padStart(8, '0')}${data}`

async function startRegistry(respond: Respond) {
  const registry = await listen(respond)
  onTestFinished(registry.close)
  return registry
}

async function produce(topic: string, hex: string, header?: string): Promise<Uint8Array> {
  const headers = header === undefined ? [] : [{ key: header, value: hexDecode('0000000000000001')! }]
  const records = await encodeRecords([{ records: [{ key: null, value: hexDecode(hex)!, headers }] }])
  const body = { acks: 0, topicData: [{ name: topic, partitionData: [{ records }] }] }
  return encodeFrame({ side: 'request', apiKey: 0, version: 7, body })
}

async function run(args: readonly string[], respond: Respond, frames: readonly Promise<Uint8Array>[], path = '') {
  const { url, requests } = await startRegistry(respond)
  const input = Buffer.from(concat(await Promise.all(frames))).toString('hex')
  return { ...(await runWith([...args, '--registry', url + path], input, { env })), requests }
}

async function list(respond: Respond, frames: readonly Promise<Uint8Array>[], path = '') {
  const outcome = await run(['records', '-f', 'jsonl'], respond, frames, path)
  const rows = outcome.out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>)
  return { ...outcome, values: rows.map(({ value, valueMatch }) => [value, valueMatch]) }
}

describe('Confluent', () => {
  const contexts = confluent([
    { id: 1, subject: 'users-value', schema: USER },
    { id: 1, subject: ':.prod:orders-value', schema: ORDER },
    { id: 2, subject: ':.prod:paid-value', schema: PAID, references: STATE },
    { id: 3, subject: 'state', schema: states('NEW', 'PAID') },
    { id: 3, subject: ':.prod:state', schema: states('NEW', 'CANCELLED'), isDeleted: true },
  ])

  it('gives each subject the schema of its own context, and requests it once', async () => {
    const { values, notes, requests } = await list(
      contexts,
      ['orders', 'users', 'orders'].map((topic) => produce(topic, withId(1))),
    )
    expect(values).toEqual([
      [{ quantity: 1 }, 'id'],
      [{ age: 1 }, 'id'],
      [{ quantity: 1 }, 'id'],
    ])
    expect([notes, requests.length]).toEqual(['', 2])
  })

  it.each(['decode', 'frames'])('does so in %s too', async (command) => {
    const { out } = await run([command], contexts, [produce('orders', withId(1)), produce('users', withId(1))])
    expect(out).toMatch(/quantity.*\bage\b/s)
    expect(out).not.toContain('fits')
  })

  it('does so in the page, which compiles all fetched files together', async () => {
    const registry = new Registry((await startRegistry(contexts)).url, env)
    const files: SchemaFile[] = []
    for (const subject of ['users-value', 'orders-value'])
      files.push(...(await registry.fetchSchema({ id: 1, subject })))
    const schemas = await loadSchemas({ files })
    const resolve = (topic?: string) => resolveValue(hexDecode(withId(1))!, { schemas, part: 'value', topic })
    expect(schemas.problems).toEqual([])
    expect(['orders', 'users', 'other', undefined].map(resolve)).toMatchObject([
      { text: '{"quantity":1}', match: 'id' },
      { text: '{"age":1}', match: 'id' },
      { match: 'fits' },
      { match: 'fits' },
    ])
  })

  it("finds a soft-deleted reference in its parent's context", async () => {
    expect((await list(contexts, [produce('paid', withId(2))])).values).toEqual([[{ state: 'CANCELLED' }, 'id']])
  })

  it("finds the parent's context if the server omits the subject from a schema", async () => {
    const older: typeof contexts = (path, query) => {
      const result = contexts(path, query)
      return /ids\/\d+$/.test(path) ? { ...(result as object), subject: undefined } : result
    }
    expect((await list(older, [produce('paid', withId(2))])).values).toEqual([[{ state: 'CANCELLED' }, 'id']])
  })

  it.each([
    [1, 'id', /^$/],
    [2, undefined, /it closed the connection/],
  ])('retries once after a closed connection (%i closed)', async (count, match, note) => {
    let closed = 0
    const flaky: typeof contexts = (path, query) => (closed++ < count ? 0 : contexts(path, query))
    const { values, notes } = await list(flaky, [produce('users', withId(1))])
    expect([values[0]![1], notes]).toEqual([match, expect.stringMatching(note)])
  })

  it('calls an id without a topic a guess if there are several contexts', async () => {
    const { values, notes } = await list(contexts, [produce('', withId(1))])
    expect(values).toEqual([[{ age: 1 }, 'fits']])
    expect(notes).toContain('several contexts')
  })

  const plain = confluent([1, 2].map((id) => ({ id, subject: 'shop.User', schema: USER })))
  const both = () => [produce('a', withId(1)), produce('a', withId(2))]

  it('finds the id if the server knows no such subject', async () => {
    const { values } = await list((path, query) => (query.has('subject') ? 404 : plain(path, query)), both())
    expect(values).toEqual([
      [{ age: 1 }, 'id'],
      [{ age: 1 }, 'id'],
    ])
  })

  it.each([403, 404, 422, 500])('keeps the other schemas after HTTP %i for one', async (code) => {
    const { values, notes, status } = await list(
      (path, query) => (path.endsWith('/1') ? code : plain(path, query)),
      both(),
    )
    expect([values, status]).toEqual([
      [
        [withId(1), undefined],
        [{ age: 1 }, 'id'],
      ],
      0,
    ])
    expect(notes).toContain(`HTTP ${code} for /schemas/ids/1`)
  })

  it.each([408, 429, 503])('retries after HTTP %i', async (code) => {
    let count = 0
    const { values, notes } = await list((path, query) => (count++ < 2 ? code : plain(path, query)), both())
    expect([values[0], notes]).toEqual([[{ age: 1 }, 'id'], ''])
  })

  it('says when it stops querying a registry that keeps failing', async () => {
    const { notes, requests } = await list(
      () => '<html>',
      [1, 2, 3, 4, 5, 6, 7].map((id) => produce('a', withId(id))),
    )
    expect(requests).toHaveLength(5)
    expect(notes).toMatch(/not JSON.*\n.*not asked for a minute/)
  })

  it('warns once of an import that is missing', async () => {
    const schema = 'syntax = "proto3"; import "x.proto"; message M { X x = 1; }'
    const respond = confluent([{ id: 1, subject: 'a-value', schema, schemaType: 'PROTOBUF' }])
    const { notes } = await list(
      respond,
      ['a', 'b'].map((topic) => produce(topic, withId(1, '000a00'))),
    )
    expect(notes.match(/x\.proto is missing/g)).toHaveLength(1)
  })

  it('says how to trust a private CA', async () => {
    const error = new TypeError('fetch failed', { cause: { code: 'DEPTH_ZERO_SELF_SIGNED_CERT' } })
    const spy = vi.spyOn(globalThis, 'fetch').mockRejectedValue(error)
    onTestFinished(() => spy.mockRestore())
    expect((await list(plain, both())).notes).toContain('NODE_EXTRA_CA_CERTS')
  })
})

describe.each(['v2', 'v3'] as const)('Apicurio %s', (api) => {
  const references = [{ name: 'State', groupId: null, artifactId: 'state', version: '1.0' }]
  const respond = apicurio(api, [
    { globalId: 1, contentId: 7, artifactId: 'paid', content: PAID, references },
    { globalId: 2, contentId: 1, artifactId: 'user', content: USER },
    { globalId: 3, contentId: 8, artifactId: 'state', content: states('NEW', 'PAID') },
  ])

  it.each(['/apis/ccompat/v7', `/apis/registry/${api}`])(
    'keeps global ids and content ids apart at %s',
    async (path) => {
      const frames = [
        produce('a', '02', 'apicurio.value.globalId'),
        produce('a', '02', 'apicurio.value.contentId'),
        produce('a', '00000000000000000102'),
        produce('a', withId(1)),
      ]
      const [global, content] = [
        [{ state: 'PAID' }, 'id'],
        [{ age: 1 }, 'id'],
      ]
      expect((await list(respond, frames, path)).values).toEqual([global, content, global, content])
    },
  )

  it.each(['/apis/ccompat/v7', `/apis/registry/${api}`])('follows a reference in a named group at %s', async (path) => {
    const grouped = apicurio(api, [
      {
        globalId: 1,
        contentId: 7,
        artifactId: 'paid',
        content: PAID,
        references: [{ ...references[0]!, groupId: 'shop' }],
      },
      { globalId: 2, contentId: 8, groupId: 'shop', artifactId: 'state', content: states('NEW', 'PAID') },
    ])
    expect((await list(grouped, [produce('a', withId(7))], path)).values).toEqual([[{ state: 'PAID' }, 'id']])
  })

  it('calls a global id a guess if only the compatible API can be reached', async () => {
    const proxy: Respond = (path, query) => respond(`/apis/ccompat/v7${path}`, query)
    const { values, notes } = await list(proxy, [produce('a', '02', 'apicurio.value.globalId')])
    expect(values).toEqual([[{ age: 1 }, 'fits']])
    expect(notes).toContain('global id')
  })
})

describe('a bearer token', () => {
  const challenge = new Response(null, { status: 401, headers: { 'www-authenticate': 'Bearer realm="registry"' } })
  const guarded: Respond = (_, __, authorization) => (authorization === 'Bearer s3cret' ? { schema: USER } : challenge)

  async function runAs(secrets: Record<string, string>, respond = guarded) {
    const { url } = await startRegistry(respond)
    const result = await runWith(['records', '--registry', url], await produce('a', withId(1)), {
      env: { ...env, ...secrets },
    })
    expect(result.out + result.notes).not.toContain('s3c')
    return result
  }

  it.each(['s3cret', 'Bearer s3cret\n'])('is sent when given as %j', async (token) => {
    expect((await runAs({ WIRESCOPE_REGISTRY_TOKEN: token })).out).toContain('{"age":1}')
  })

  it.each(['', 's3cond'])('is advised after a 401 with %j', async (token) => {
    expect((await runAs({ WIRESCOPE_REGISTRY_TOKEN: token })).notes).toContain('WIRESCOPE_REGISTRY_TOKEN')
  })

  it('is refused with a line break inside, or beside a password', async () => {
    expect((await runAs({ WIRESCOPE_REGISTRY_TOKEN: 's3c\nret' })).status).toBe(2)
    expect((await runAs({ WIRESCOPE_REGISTRY_TOKEN: 's3cret', WIRESCOPE_REGISTRY_AUTH: 'a:b' })).status).toBe(2)
  })

  it('does not follow a redirect', async () => {
    const other = await startRegistry(guarded)
    const { notes } = await runAs({ WIRESCOPE_REGISTRY_TOKEN: 's3cret' }, (path) => Response.redirect(other.url + path))
    expect([other.requests, notes]).toEqual([[], expect.stringContaining('redirects are not followed')])
  })
})

it.each(['ada@', ':made-up-77@', 'ada:made-up-77@'])('refuses %s in the URL, and asks nothing', async (login) => {
  const { url, requests } = await startRegistry(() => 404)
  const input = await produce('orders', withId(1))
  const { status, notes } = await runWith(['records', '--registry', url.replace('//', `//${login}`)], input, { env })
  expect([status, requests]).toEqual([2, []])
  expect(notes).toContain('takes no credentials')
  expect(notes).not.toContain('made-up-77')
})

it.each(['/apis/registry/v3', '/apis/ccompat/v7'])('reads a descriptor in base64 from %s', async (path) => {
  const content = 'CgpmYXJtLnByb3RvEgRtaWxsIhQKBEZhcm0SDAoEbmFtZRgBIAEoCWIGcHJvdG8z'
  const own = apicurio('v3', [{ globalId: 9, contentId: 1, artifactId: 'farm', content }])
  const respond: Respond = (...request) =>
    request[0].includes('/ccompat/v7/schemas/') ? { schema: content, schemaType: 'PROTOBUF' } : own(...request)
  const { values } = await list(respond, [produce('farms', withId(1, '000a0161'))], path)
  expect(values).toEqual([[{ name: 'a' }, 'id']])
})

it('calls a value encrypted by the rule of its schema, and keeps none of the parameters', async () => {
  const ruleSet = { encodingRules: [{ type: 'ENCRYPT_PAYLOAD', params: { secret: 'made-up-77' } }] }
  const respond: Respond = (path) => (path === '/schemas/ids/1' ? { schema: USER, ruleSet } : 404)
  const { notes, out } = await list(respond, [produce('users', withId(1, '91c909c551c0be4f'))])
  expect(out).toContain('value-encrypted')
  expect(out).not.toContain('valueType')
  expect(notes).toContain('is encrypted by a rule of its schema')
  const { url } = await startRegistry(respond)
  expect(JSON.stringify(await new Registry(url, env).fetchSchema({ id: 1, subject: '' }))).not.toContain('made-up-77')
})
