/** Which versions users' files decide, which files are refused, and what the codec then does. */
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import {
  assessFrame,
  changeVersion,
  decodeFrame,
  diagnose,
  encodeFrame,
  exampleFrame,
  findLead,
  findSendRefusal,
  formatSchemaProblem,
  getApi,
  judgeLayout,
  listApis,
  listMessages,
  loadDescriptions,
  looksLikeSchema,
  meaningsOf,
  messageOf,
  sampleValue,
  type SchemaFile,
  setOwnCatalog,
  SIDES,
  specLabel,
  type StructValue,
  valueOf,
  versionsOf,
} from '../index.ts'
import {
  addTag,
  anyChangedFile,
  changedFile,
  DRAFT,
  fieldOf,
  NEW_API,
  OWN_FRAMES,
  ownFile,
} from '../testdata/own-schemas.ts'
import { sweep } from '../testdata/levels.ts'
import { compileMessages, describeUnused, describeUse } from './compile-messages.ts'
import { failRequest } from '../rules/response/fail-request.ts'

afterEach(() => setOwnCatalog(undefined))

const HIGH_TAG: unknown = expect.stringMatching(/would not build .* has tag 10000/)

function use(...files: SchemaFile[]) {
  const compiled = compileMessages(files)
  setOwnCatalog(compiled.catalog)
  return { ...compiled, uses: compiled.used.map(describeUse), notes: compiled.problems.map(formatSchemaProblem) }
}

const bodyOf = (bytes: Uint8Array, context: Parameters<typeof decodeFrame>[1] = { side: 'request' }) =>
  (valueOf(decodeFrame(bytes, context)) as { body: StructValue }).body

const request = (fields: unknown[], more: object = {}): SchemaFile => ({
  name: 'a.json',
  text: JSON.stringify(
    {
      apiKey: 12,
      type: 'request',
      name: 'HeartbeatRequest',
      validVersions: '4',
      flexibleVersions: '4+',
      fields,
      ...more,
    },
    null,
    1,
  ),
})

describe('a file decides a version', () => {
  it('of a new API', () => {
    expect(use(...NEW_API).uses).toEqual(['ReserveSeats v0-1 request', 'ReserveSeats v0-1 response'])
    const body = bodyOf(OWN_FRAMES[0]!)
    expect(body).toEqual({ show: 'gala', seats: [{ row: 3, number: 12 }], coupon: 'vip' })
    expect(bodyOf(OWN_FRAMES[1]!, { side: 'response', apiKey: 9000, version: 1 })).toMatchObject({ bookingId: 42n })
    const frame = { side: 'request', apiKey: 9000, version: 1, header: { clientId: 'shop' } } as const
    expect(encodeFrame({ ...frame, body: { ...body, show: 'galas' } })[3]).toBe(34)
  })

  it('that Kafka lacks or lays out otherwise, and leaves the others alone', () => {
    const api = getApi('Heartbeat')!
    const before = [0, 1, 2, 3].map((version) =>
      decodeFrame(exampleFrame(api, 'request', version), { side: 'request' }),
    )
    expect(use(DRAFT).uses).toEqual(['Heartbeat v4-5 request'])
    expect([bodyOf(OWN_FRAMES[2]!)['lagMs'], bodyOf(OWN_FRAMES[3]!)['zone']]).toEqual([250, 'eu'])
    for (const { bytes, subject } of before)
      expect(decodeFrame(bytes, { side: 'request' }).subject.schema).toBe(subject.schema)
    expect(specLabel({ format: 'body', side: 'response', apiKey: 12, version: 4 })).toBe('Heartbeat v4 response')
    expect(specLabel({ format: 'body', side: 'response', apiKey: 12, version: 5 })).toContain(DRAFT.name)
    expect(exampleFrame(getApi(12)!, 'response', 5)).toEqual(exampleFrame(api, 'response', 4))
    expect(listApis().find(({ apiKey }) => apiKey === 12)).toBe(api)
  })

  it('never with Kafka’s own schemas, of messages or of anything else', () => {
    const files = listMessages().map(({ name }) => changedFile(name))
    expect(files.filter(({ text }) => !looksLikeSchema(text))).toEqual([])
    const compiled = use(...files)
    expect([compiled.catalog, compiled.notes]).toEqual([undefined, []])
    expect(describeUnused(compiled)).toMatch(`${files.length} message schemas are unused`)
  })

  it.each<[string, (json: Parameters<typeof addTag>[0]) => void, string[]]>([
    ['another name', (json) => void (fieldOf(json, 'MaxBytes').name = 'Limit'), []],
    ['another default', (json) => void (fieldOf(json, 'MaxBytes')['default'] = '5'), []],
    ['fewer versions', (json) => void (json['validVersions'] = '4-9'), []],
    ['a tag less', (json) => void json.fields!.shift(), []],
    ['a new tag', addTag, ['Fetch v12-18 request']],
    ['another type', (json) => void (fieldOf(json, 'RackId')['type'] = 'bytes'), ['Fetch v11-18 request']],
    ['nullability', (json) => void (fieldOf(json, 'RackId')['nullableVersions'] = '12'), ['Fetch v12 request']],
    ['flexibility', (json) => void (json['flexibleVersions'] = '11+'), ['Fetch v11 request']],
    ['another header', (json) => void (json['headerVersions'] = { 3: '0' }), ['Fetch v3 request']],
    [
      'two fields of one type in each other’s place',
      (json) => {
        const [a, b] = [fieldOf(json, 'SessionId'), fieldOf(json, 'SessionEpoch')]
        ;[a.name, b.name] = [b.name, a.name]
      },
      ['Fetch v7-18 request'],
    ],
  ])('or not, with %s', (_, change, uses) => {
    const file = changedFile('FetchRequest', (json) => {
      json['validVersions'] = '0-18'
      change(json)
    })
    expect(use(file).uses).toEqual(uses)
  })

  it('of an API whose sides begin later than 0, and at different versions', () => {
    const [request, response] = NEW_API
    use(
      { ...request!, text: request!.text.replace('"0-1"', '"2-3"') },
      { ...response!, text: response!.text.replace('"0-1"', '"3-5"') },
    )
    expect(getApi(9000)!.versions).toEqual({ lo: 2, hi: 5 })
    expect(bodyOf(exampleFrame(getApi(9000)!, 'request', 5))).toHaveProperty('seats')
    expect(decodeFrame(OWN_FRAMES[0]!, { side: 'request' }).problems[0]?.code).toBe('unknown-version')
  })
})

describe('a bad file', () => {
  const field = (more: object) => ({ name: 'A', type: 'int32', versions: '0+', ...more })
  const tagged = (more: object) => field({ taggedVersions: '4+', tag: 0, ...more })
  const nest = (depth: number): object => field(depth === 0 ? {} : { type: `[]S${depth}`, fields: [nest(depth - 1)] })
  const doubling = Array.from({ length: 7 }, (_, i) => ({
    name: `S${i}`,
    versions: '0+',
    fields: Array.from({ length: 40 }, (_unused, n) => field({ name: `F${n}`, type: i < 6 ? `S${i + 1}` : 'int8' })),
  }))

  it.each<[SchemaFile, RegExp]>([
    [ownFile('bad/open-versions.json'), /line 2: .*has no last version/],
    [ownFile('bad/renamed-secret.json'), /AuthBytes: SaslAuthenticate can hold secrets/],
    [ownFile('bad/request-alone.json'), /needs a sound schema of its response/],
    [ownFile('bad/undeclared-type.json'), /line 4: .*int23 is neither/],
    [{ name: 'a.json', text: '{\n"validVersions": "0",\n}' }, /line 3: Invalid JSON/],
    [{ name: 'a.json', text: ' '.repeat(300_000) }, /limit of 256 KiB/],
    [request([], { validVersions: '0-100' }), /line 5: .*limit of version 99/],
    [request([], { validVersions: '7' }), /begins at 7, but Kafka's Heartbeat ends at 4/],
    [request([], { apiKey: 40_000 }), /line 2: .*0 to 32,767/],
    [request([], { type: 'requets' }), /line 3: .*"request" or "response"/],
    [request([], { headerVersions: { '0+': '7' } }), /header versions from 0 to 3/],
    [request([field({ name: '<b>' })]), /line 9: .*must be a letter/],
    [request([field({ name: 'Constructor' })]), /is reserved/],
    [request([field({}), field({ name: 'a' })]), /occurs twice/],
    [request([tagged({}), tagged({ name: 'B' })]), /A has this tag already/],
    [request([tagged({})], { flexibleVersions: 'none' }), /not among the flexibleVersions/],
    [request([field({ tag: 1 })]), /line 8: .*go together/],
    [request([field({ nullableVersions: '0+' })]), /int32 cannot be null/],
    [request([field({ type: 'int8', default: '200' })]), /line 12: .*not a value of int8/],
    [request([field({ default: 'x' })]), /line 12: .*not a value of int32/],
    [request([field({ type: '[][]int8' })]), /array of arrays/],
    [request([field({ type: '[]S', fields: [] })], { flexibleVersions: 'none' }), /S has no field in version 4/],
    [request([nest(9)]), /more than 8 levels/],
    [request([nest(400)]), /levels deep|limit of 256 KiB/],
    [request([field({ type: 'S', fields: [field({ type: 'S' })] })]), /contains itself/],
    [request([field({ type: 'S0' })], { commonStructs: doubling }), /limit of 500 fields/],
  ])('is refused with its name and cause, and the others stay in use (%#)', (file, cause) => {
    const { notes, uses } = use(file, ...NEW_API)
    expect(notes).toEqual([expect.stringMatching(cause)])
    expect([notes[0]!.startsWith(file.name), uses.length]).toEqual([true, 2])
  })

  it.each(['ConfigRecord', 'heartbeatRequest', 'RequestHeader', 'Fetch'])('cannot take the name %s', (name) => {
    const { notes, catalog } = use(
      { ...NEW_API[0]!, text: NEW_API[0]!.text.replace('ReserveSeatsRequest', name) },
      NEW_API[1]!,
    )
    expect([notes[0], catalog]).toEqual([expect.stringContaining(`Kafka has the name ${name}`), undefined])
  })

  it('is the second for one message, unless it is a copy', () => {
    const { notes, uses } = use(DRAFT, { ...DRAFT, name: 'copy.json' }, changedFile('HeartbeatRequest', addTag))
    expect([notes, uses]).toEqual([
      [expect.stringMatching(/^HeartbeatRequest.json: draft/), HIGH_TAG],
      ['Heartbeat v4-5 request'],
    ])
  })
})

it.each([
  ['MetadataResponse', 'Host', /Brokers.Host is renamed.*the tap.*records.*findings/],
  ['ProduceRequest', 'Acks', /Acks is renamed.*So the tap .* and findings/],
  ['FetchResponse', 'LastStableOffset', /So lists of records .* and findings/],
  ['ProduceRequest', 'TimeoutMs', undefined],
])('notes who misses a renamed field: %s.%s', (message, name, note) => {
  const file = changedFile(message, (json) => {
    fieldOf(json, name).name = 'Other'
    addTag(json)
  })
  expect(use(file).notes).toEqual(note ? [expect.stringMatching(note), HIGH_TAG] : [HIGH_TAG])
})

it('takes descriptions from the file, and notes a property that means nothing', async () => {
  const { notes } = use({ ...DRAFT, text: DRAFT.text.replace('"default": "-1"', '"defualt": "-1"') })
  const descriptions = await loadDescriptions()
  expect(descriptions.field('HeartbeatRequest', ['LagMs'])).toBe('How far this member is behind.')
  expect(descriptions.field('HeartbeatRequest', ['GroupId'])).toMatch(/group/)
  expect(notes).toEqual([expect.stringContaining('has no "defualt"')])
})

it('gives such a request no broker’s verdict, and sends it only as a write', () => {
  const bytes = encodeFrame({ side: 'request', apiKey: 2, version: 7, body: { isolationLevel: 9 } })
  const judge = () => [
    judgeLayout(decodeFrame(bytes, { side: 'request' })).violations.length,
    findSendRefusal(bytes, false),
  ]
  expect(judge()).toEqual([1, undefined])
  use(changedFile('ListOffsetsRequest', addTag))
  expect(judge()).toEqual([0, expect.stringMatching(/ListOffsetsRequest.json .*--allow-writes/)])
  expect(findSendRefusal(bytes, true)).toBeUndefined()
})

it.each([1, 3, 500])('blames the file, not the encoder, for a frame of Kafka’s with %i elements', (length) => {
  const body = { topics: Array.from({ length }, (_, i) => ({ name: `t${i}` })) }
  const bytes = encodeFrame({ side: 'request', apiKey: 3, version: 9, body })
  use(
    changedFile('MetadataRequest', (json) =>
      json.fields![0]!.fields!.push({ name: 'Zone', type: 'int32', versions: '0+' }),
    ),
  )
  const diagnosis = diagnose(bytes)
  const lead = findLead(assessFrame(diagnosis), [diagnosis.layout])
  expect([lead?.code, lead?.fixes, diagnosis.explanations]).toEqual(['fits-kafka', [], []])
  expect(lead?.text).toContain('MetadataRequest.json')
})

/** The same fields under a key and names that Kafka does not have. */
const asNewApi = (file: SchemaFile): SchemaFile[] =>
  ['Request', 'Response'].map((side) => {
    const head = { apiKey: 9000, type: side.toLowerCase(), name: `Fork${side}` }
    return { name: `${side}.json`, text: JSON.stringify({ ...(JSON.parse(file.text) as object), ...head }) }
  })

it('makes samples that decode and change their version, with any file that it accepts', async () => {
  const messages = listApis().flatMap((api) => [api.request, api.response])
  await fc.assert(
    fc.property(anyChangedFile(messages), fc.boolean(), fc.nat(), fc.nat(), (file, isNew, from, to) => {
      const [api] = use(...(isNew ? asNewApi(file) : [file])).catalog?.apis ?? []
      if (!api) return
      const versions = versionsOf(api.versions)
      const [version, next] = [versions[from % versions.length]!, versions[to % versions.length]!]
      for (const side of SIDES)
        for (const kind of ['example', 'smallest', 'defaults', 'nulls', 'populated'] as const) {
          const frame = { side, apiKey: api.apiKey, version }
          const bytes = encodeFrame({ ...frame, body: sampleValue(messageOf(api, side), version, kind) })
          const layout = decodeFrame(bytes, frame)
          expect(layout.problems.filter(({ severity }) => severity === 'error')).toEqual([])
          const changed = changeVersion({ bytes, version }, { api, side, version: next })
          if (side === 'request') failRequest(layout)
          for (let row = 0; row < layout.rowCount; row++) meaningsOf(layout, row)
          if (changed) expect(decodeFrame(changed.bytes, { ...frame, version: next }).subject.schema).toBeDefined()
        }
    }),
    { numRuns: sweep(1600) },
  )
})
