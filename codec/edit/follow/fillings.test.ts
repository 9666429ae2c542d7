/** Starting nested formats, and holding their reading while a value in them is typed. */
import { describe, expect, it } from 'vitest'
import { allFormats } from '../../frame/nested-formats.ts'
import {
  applyEdit,
  decodeFrame,
  exampleFrame,
  findSecrets,
  getApi,
  hexEncode,
  holdReading,
  type Layout,
  listFillings,
  loadSchemas,
  openValues,
  readAs,
  type SchemaSources,
  type Schemas,
  type Side,
  utf8Encode,
  type Value,
} from '../../index.ts'
import { readsToEnd } from '../../nested/row-helpers.ts'
import { layoutFault } from '../../testdata/layout-fault.ts'

function example(name: string, version: number, side: Side = 'request'): Layout {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}

const set = async (layout: Layout, path: string, value: Value): Promise<Layout> =>
  layout.subject.read(await applyEdit(layout, { op: 'set', path, value, follow: true }))
const add = async (layout: Layout, path: string): Promise<Layout> =>
  layout.subject.read(await applyEdit(layout, { op: 'insert', path, follow: true }))

const labelsAt = (layout: Layout, path: string, schemas?: Schemas): string[] =>
  listFillings(layout, layout.row(path), schemas).map(({ label }) => label)

async function fill(layout: Layout, path: string, label: string, schemas?: Schemas): Promise<Layout> {
  const filling = listFillings(layout, layout.row(path), schemas).find((one) => one.label === label)!
  const filled = layout.subject.read(await applyEdit(layout, filling.edit))
  return filling.format === undefined ? filled : readAs(filled, filling.path, filling.format)
}

const carried = (layout: Layout, path: string): string | undefined => layout.shape(layout.row(path)).carries
const valueAt = (layout: Layout, path: string): Value | undefined => layout.value(layout.row(path))

const METADATA = 'body.Protocols[0].Metadata'
const AUTH = 'body.AuthBytes'
const RECORDS = 'body.TopicData[0].PartitionData[0].Records.batch[0].records'

const ORDER =
  '{"type":"record","name":"Order","fields":[{"name":"item","type":"string"},{"name":"tags","type":{"type":"map","values":"int"}}]}'

async function withSchemas(sources: SchemaSources): Promise<{ layout: Layout; schemas: Schemas }> {
  const schemas = await loadSchemas(sources)
  return { layout: openValues(example('Produce', 9), { schemas }), schemas }
}

it('reads every first instance of every format without a problem', () => {
  const instances = allFormats().flatMap((format) => (format.instances?.() ?? []).map((one) => ({ format, ...one })))
  expect(instances.length).toBeGreaterThan(150)
  const unread = instances.filter(({ format, bytes }) => !format.fits(bytes) || !readsToEnd(format, bytes))
  expect(unread.map(({ label }) => label)).toEqual([])
})

describe('Fill with', () => {
  it('offers the protocol of the group, or both if its type is another', async () => {
    const start = example('JoinGroup', 9)
    expect([labelsAt(start, METADATA), labelsAt(start, 'body.GroupId')]).toEqual([['ConsumerProtocolSubscription'], []])
    const connect = await set(start, 'body.ProtocolType', 'connect')
    expect(labelsAt(connect, METADATA)).toEqual(['ConnectWorkerMetadata'])
    const other = await fill(await set(start, 'body.ProtocolType', ''), METADATA, 'ConnectWorkerMetadata')
    expect([carried(other, METADATA), other.problems]).toEqual(['ConnectWorkerMetadata v0', []])
  })

  it('starts the data of a sticky assignor', async () => {
    const sticky = await set(example('JoinGroup', 9), 'body.Protocols[0].Name', 'sticky')
    const filled = await fill(sticky, `${METADATA}.UserData`, 'StickyAssignorUserData v1')
    const layout = await add(filled, `${METADATA}.UserData.previous_assignment`)
    expect([carried(layout, `${METADATA}.UserData`), layout.problems]).toEqual(['StickyAssignorUserData v1', []])
  })

  it('offers the SASL messages of one side', () => {
    expect(labelsAt(example('SaslAuthenticate', 2), AUTH)).toEqual([
      'SASL PLAIN',
      'SCRAM client-first',
      'SCRAM client-final',
      'OAUTHBEARER client-first',
      'OAUTHBEARER with an authorization id',
      'OAUTHBEARER with an extension',
    ])
    expect(labelsAt(example('SaslAuthenticate', 2, 'response'), AUTH)).toEqual([
      'SCRAM server-first',
      'SCRAM server-final',
      'OAUTHBEARER server error',
    ])
  })

  it('fills key and value of an internal topic, and the value follows the type of the key', async () => {
    const named = await set(example('Produce', 9), 'body.TopicData[0].Name', '__consumer_offsets')
    const filled = await fill(named, `${RECORDS}[2]`, 'OffsetCommitKey and its value')
    const added = await add(await set(filled, `${RECORDS}[2].value.version`, 3), RECORDS)
    const partsOf = (layout: Layout) => ['key', 'value'].map((part) => carried(layout, `${RECORDS}[3].${part}`))
    expect(partsOf(added)).toEqual(['OffsetCommitKey v0', 'OffsetCommitValue v3'])
    const typed = await set(await set(added, `${RECORDS}[3].key.group`, 'shop'), `${RECORDS}[3].key.version`, 2)
    expect(partsOf(typed)).toEqual(['GroupMetadataKey v0', 'GroupMetadataValue v0'])
    expect(valueAt(typed, `${RECORDS}[3].key.group`)).toBe('shop')
  })

  it('offers common internal records only where the topic has no name', () => {
    expect(labelsAt(example('Produce', 9), `${RECORDS}[0].value`)).toEqual([])
    expect(labelsAt(example('Produce', 13), `${RECORDS}[0].key`)).toContain('OffsetCommitKey')
  })

  it('writes Avro with the id of its schema, which the next record continues', async () => {
    const { layout, schemas } = await withSchemas({ files: [{ name: '12.avsc', text: ORDER }] })
    const filled = await fill(layout, `${RECORDS}[2].value`, 'Avro Order, schema id 12', schemas)
    const added = await add(filled, RECORDS)
    expect(hexEncode(valueAt(added, `${RECORDS}[3].value`) as Uint8Array)).toBe('000000000c0000')
    const tags = `${RECORDS}[3].value.payload.tags`
    const tagged = await add(await add(added, tags), tags)
    expect([0, 1].map((i) => valueAt(tagged, `${tags}[${i}].key`))).toEqual(['', 'new-1'])
  })

  it("writes Avro for the topic's schema", async () => {
    const bindings = [{ target: 'value:orders', file: 'order.avsc' }]
    const { layout, schemas } = await withSchemas({ files: [{ name: 'order.avsc', text: ORDER }], bindings })
    expect(labelsAt(layout, `${RECORDS}[0].value`, schemas)).toEqual([
      'Avro Order, schema id 1',
      'Avro Order, no prefix',
    ])
  })

  it('writes every field of a Protobuf message, so that each has a row', async () => {
    const text =
      'syntax = "proto3"; message A { int32 n = 1; } message B { string s = 1; A a = 2; B next = 3; oneof o { double d = 4; bool b = 5; } }'
    const { layout, schemas } = await withSchemas({ files: [{ name: '7.proto', text }] })
    const filled = await fill(layout, `${RECORDS}[0].value`, 'Protobuf B, schema id 7', schemas)
    expect(hexEncode(valueAt(filled, `${RECORDS}[0].value`) as Uint8Array)).toBe(
      '000000000702020a00120208001a00210000000000000000',
    )
  })
})

describe('while a value is typed', () => {
  /** The layout that is shown for each prefix of the text. */
  async function* type(before: Layout, path: string, text: string, asBytes = false): AsyncGenerator<Layout> {
    for (let length = 0; length <= text.length; length++) {
      const value = asBytes ? utf8Encode(text.slice(0, length)) : text.slice(0, length)
      const held = holdReading(before, path, await set(before, path, value))
      expect([valueAt(held, path), held.isLeaf(held.row(path)), layoutFault(held)]).toEqual([value, true, undefined])
      yield held
    }
  }

  it('a bytes field stays one row, and secret', async () => {
    const empty = await set(example('SaslAuthenticate', 2), AUTH, new Uint8Array(0))
    for await (const held of type(empty, AUTH, 'c=biws,r=abc,p=AAAA', true))
      if (held.content(held.row(AUTH))!.at(-1) === 0x41) expect(held.shape(held.row(AUTH)).secret).toBe(true)
  })

  it('a field keeps its row even if the message is no longer recognised', async () => {
    const path = `${AUTH}.authenticationId`
    const start = await set(example('SaslAuthenticate', 2), `${AUTH}.password`, 'alice-secret')
    const text = `carol\u0002${'x'.repeat(130)}`
    expect((await set(start, path, text)).row(path)).toBe(-1)
    for await (const held of type(start, path, text))
      expect(findSecrets(held).map(({ start: from, end }) => end - from)).toEqual(['alice-secret'.length])
  })

  it('nothing is done outside nested formats', async () => {
    const start = example('JoinGroup', 9)
    const after = await set(start, 'body.GroupId', 'x')
    expect(holdReading(start, 'body.GroupId', after)).toBe(after)
  })

  it.each([
    ['\0\0secret', 'SASL PLAIN'],
    ['\0alice\0', 'SASL PLAIN'],
    ['n,,n=,r=', 'SCRAM client-first'],
    ['alice\0secret\0', 'SASL message'],
  ])('%j is read as %s', async (text, label) => {
    expect(carried(await set(example('SaslAuthenticate', 2), AUTH, utf8Encode(text)), AUTH)).toBe(label)
  })
})
