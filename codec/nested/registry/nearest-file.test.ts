/** Names, imports and ids among files that repeat them; schemas as they get saved; Protobuf as a registry stores it. */
import { describe, expect, it } from 'vitest'
import { hexDecode, loadSchemas, resolveValue } from '../../index.ts'
import { layoutFault } from '../../testdata/layout-fault.ts'
import { avroRecord, decodeAlone, schemasOf } from '../../testdata/values.ts'

type Files = Readonly<Record<string, unknown>>

const ORDER = avroRecord('Order', { state: 'State' })
const OLD = { type: 'enum', name: 'State', symbols: ['NEW', 'PAID'] }
const NEW = { ...OLD, symbols: ['NEW', 'CANCELLED'] }
const [A, B] = [avroRecord('A', { a: 'int' }), avroRecord('B', { b: 'int' })]
const proto = (body: string) => `syntax = "proto3"; package shop; ${body}`
const importing = (path: string) => proto(`import "${path}"; message Order { Money total = 1; }`)
const [EUROS, CENTS] = [proto('message Money { int32 euros = 1; }'), proto('message Money { int32 cents = 1; }')]
const response = (subject: string, version: number, schema: unknown, more = {}) => ({
  ...{ subject, version, ...more },
  schema: typeof schema === 'string' ? schema : JSON.stringify(schema),
})
const USES_V2 = response('order', 1, ORDER, { id: 1, references: [{ name: 'State', subject: 'state', version: 2 }] })
const [CANCELLED, IN_CENTS, ONE] = ['{"state":"CANCELLED"}', '{"total":{"cents":1}}', '{"a":1}']

async function decode(files: Files, data?: string, topic?: string) {
  const schemas = await schemasOf(files)
  const hex = data ?? (schemas.all.some(({ kind }) => kind === 'protobuf') ? '000a020801' : '02')
  const { text, match } = resolveValue(hexDecode(`0000000001${hex}`)!, { schemas, part: 'value', topic })
  return { text, match, notes: schemas.problems.map(({ file, message }) => `${file}: ${message}`).join('\n') }
}

const inBothOrders = (files: Files): Files[] => [files, Object.fromEntries(Object.entries(files).reverse())]

it.each<[string, Files, string]>([
  ['a name in the same folder', { 'v1/s.avsc': OLD, 'v2/s.avsc': NEW, 'v2/1.avsc': ORDER }, CANCELLED],
  ['a name in the same service', { 'a/types/s.avsc': OLD, 'b/types/s.avsc': NEW, 'b/events/1.avsc': ORDER }, CANCELLED],
  ['a name above an old copy', { 'old/s.avsc': OLD, 's.avsc': NEW, '1.avsc': ORDER }, CANCELLED],
  ['copies of a name', { 'a/s.avsc': NEW, 'b/s.avsc': { ...NEW, doc: 'x' }, '1.avsc': ORDER }, CANCELLED],
  [
    'a reference',
    { 'a.json': response('state', 1, OLD), 'x/b.json': response('state', 2, NEW), 'c.json': USES_V2 },
    CANCELLED,
  ],
  [
    'a reference in two exports',
    { 'a/s.json': response('state', 2, OLD), 'b/s.json': response('state', 2, NEW), 'b/c.json': USES_V2 },
    CANCELLED,
  ],
  ['copies of an id', { 'a/1.avsc': A, 'b/1.avsc': JSON.stringify(JSON.parse(A), null, 2) }, ONE],
  ['ids.json over a file name', { 'ids.json': { 1: 'a.avsc' }, 'a.avsc': A, '1.avsc': B }, ONE],
  ['ids.json with ..', { 'x/ids.json': { 1: '../b/v.avsc' }, 'a/v.avsc': B, 'b/v.avsc': A, 'x/v.avsc': B }, ONE],
  ['ids.json with backslashes', { 'ids.json': { 1: '.\\b\\v.avsc' }, 'a/v.avsc': B, 'b/v.avsc': A }, ONE],
  [
    'an import from a root',
    {
      'v2/shop/1.proto': importing('x/m.proto'),
      'v2/x/m.proto': CENTS,
      'v2/shop/m.proto': EUROS,
      'v1/x/m.proto': EUROS,
    },
    IN_CENTS,
  ],
  [
    'an import from another root',
    { 'v2/api/1.proto': importing('x/m.proto'), 'v2/lib/x/m.proto': CENTS, 'v1/lib/x/m.proto': EUROS },
    IN_CENTS,
  ],
  [
    'an import by its types',
    { '1.proto': importing('m.proto'), 'a/m.proto': EUROS.replace('shop', 'bank'), 'b/m.proto': CENTS },
    IN_CENTS,
  ],
  [
    'imports that differ in unused types',
    { '1.proto': importing('m.proto'), 'a/m.proto': `${CENTS} message X {}`, 'b/m.proto': `${CENTS} // x` },
    IN_CENTS,
  ],
  [
    'one public import',
    { '1.proto': proto('import public "x/o.proto";'), 'o.proto': importing('m.proto'), 'm.proto': CENTS },
    IN_CENTS,
  ],
])('is certain of %s', async (_, files, text) => {
  for (const order of inBothOrders(files)) expect(await decode(order)).toEqual({ text, match: 'id', notes: '' })
})

it.each<[string, Files, string[]]>([
  ['a name', { 'a/s.avsc': OLD, 'b/c/s.avsc': NEW, '1.avsc': ORDER }, ['a/s.avsc', 'b/c/s.avsc']],
  ['a name in one folder', { 's1.avsc': OLD, 's2.avsc': NEW, '1.avsc': ORDER }, ['s1.avsc', 's2.avsc']],
  [
    'another version of a reference',
    { 'a.json': response('state', 1, OLD), 'c.json': USES_V2 },
    ['state/1', 'state/2'],
  ],
  [
    'an id whose files use other types',
    { 'a/1.avsc': ORDER, 'a/s.avsc': OLD, 'b/1.avsc': ORDER, 'b/s.avsc': NEW },
    ['a/1.avsc', 'b/1.avsc'],
  ],
  [
    'an id with another logical type',
    { 'a/1.avsc': A, 'b/1.avsc': avroRecord('A', { a: { type: 'int', logicalType: 'date' } }) },
    ['a/1.avsc', 'b/1.avsc'],
  ],
  [
    'an id in two ids.json',
    { 'a/ids.json': { 1: 'v.avsc' }, 'a/v.avsc': A, 'b/ids.json': { 1: 'v.avsc' }, 'b/v.avsc': B },
    ['a/v.avsc', 'b/v.avsc'],
  ],
  [
    'an id in ids.json and elsewhere',
    { 'a/ids.json': { 1: 'v.avsc' }, 'a/v.avsc': A, 'b/1.avsc': B },
    ['a/v.avsc', 'b/1.avsc'],
  ],
  ['an id whose other file is bad', { 'a/1.avsc': A, 'b/1.avsc': '{' }, ['a/1.avsc', 'b/1.avsc']],
  ['a file of ids.json', { 'ids.json': { 1: 'v.avsc' }, 'a/v.avsc': A, 'b/v.avsc': B }, ['a/v.avsc', 'b/v.avsc']],
  ['a file in another folder', { 'ids.json': { 1: 'v2/v.avsc' }, 'v1/v.avsc': A }, ['v1/v.avsc', 'v2/v.avsc']],
  [
    'an import',
    { '1.proto': importing('m.proto'), 'a/m.proto': EUROS, 'b/m.proto': CENTS },
    ['a/m.proto', 'b/m.proto'],
  ],
  [
    'a pasted import',
    { '1.proto': importing('m.proto'), 'pasted-1.proto': EUROS, 'pasted-2.proto': CENTS },
    ['pasted-1', 'pasted-2'],
  ],
  [
    'a type of two imports',
    { '1.proto': importing('a.proto"; import "b.proto'), 'a.proto': EUROS, 'b.proto': CENTS },
    ['a.proto', 'b.proto'],
  ],
])('names both candidates for %s', async (_, files, names) => {
  for (const order of inBothOrders(files)) {
    const { text, match, notes } = await decode(order)
    expect([typeof text, match]).toEqual(['string', 'fits'])
    for (const name of names) expect(/Ambiguous.*/.exec(notes)?.[0]).toContain(name)
  }
})

it.each<[string, Files]>([
  ['a missing file', { 'a/ids.json': { 1: 'v.avsc' }, 'b/ids.json': { 2: 'v.avsc' }, 'b/v.avsc': B }],
  ['a bad file', { 'a/ids.json': { 1: 'v.avsc' }, 'a/v.avsc': '{', 'b/v.avsc': B }],
  ['a bad definition', { 'v1/s.avsc': OLD, 'v2/s.avsc': JSON.stringify(NEW).slice(0, -1), 'v2/1.avsc': ORDER }],
  ['a bad import', { 'v1/m.proto': EUROS, 'v2/m.proto': '', 'v2/1.proto': importing('m.proto') }],
])('takes no other file for %s', async (_, files) => {
  const { match, notes } = await decode(files)
  expect(match).not.toBe('id')
  expect(notes).not.toBe('')
})

it('decodes with the candidate that fits, and lets the user settle an id', async () => {
  const files = { 'a/1.avsc': avroRecord('C', { c: 'double' }), 'b/1.avsc': A }
  expect(await decode(files)).toMatchObject({ text: ONE, match: 'fits' })
  const schemas = await loadSchemas({
    files: Object.entries(files).map(([name, text]) => ({ name, text })),
    bindings: [{ target: 'id:1', file: 'b/1.avsc' }],
  })
  expect(schemas.problems).toEqual([])
  expect(resolveValue(hexDecode('000000000102')!, { schemas, part: 'value' })).toMatchObject({ text: ONE, match: 'id' })
})

it('names two versions of a type that both fit a value without a known id', async () => {
  const resolve = async (other: unknown) => {
    const schemas = await schemasOf({ 'a/o.avsc': ORDER, 'a/s.avsc': OLD, 'b/o.avsc': ORDER, 'b/s.avsc': other })
    return resolveValue(hexDecode('000000000102')!, { schemas, part: 'value' })
  }
  expect((await resolve(NEW)).problem?.expected).toContain('Order differs between a/o.avsc and b/o.avsc')
  expect((await resolve(OLD)).problem).toBeUndefined()
})

it('knows the types of all imports for which Confluent registers no reference', async () => {
  const types = {
    'google.type':
      'CalendarPeriod Color Date DateTime DayOfWeek Decimal Expr Fraction Interval LatLng Money Month PhoneNumber PostalAddress Quaternion TimeOfDay',
    'google.protobuf':
      'Any Api FileDescriptorProto Duration Empty FieldMask SourceContext Struct Timestamp Type BoolValue',
    confluent: 'Meta type.Decimal',
  }
  const names = Object.entries(types).flatMap(([scope, list]) => list.split(' ').map((name) => `${scope}.${name}`))
  const fields = names.map((name, i) => `${name} f${i} = ${i + 1};`).join(' ')
  expect((await schemasOf({ '1.proto': proto(`message M { ${fields} }`) })).problems).toEqual([])
})

it('tries the versions of a subject from the newest, but reports two files of one subject', async () => {
  const history = { 'all.json': [response('t-value', 1, B), response('t-value', 2, A)] }
  expect(await decode(history, '02', 't')).toEqual({ text: ONE, match: 'fits', notes: '' })
  const { notes } = await decode({ 'a/t-value.avsc': A, 'b/t-value.avsc': B }, '02', 't')
  expect(notes).toContain('t-value differs between a/t-value.avsc and b/t-value.avsc')
})

it('tells JSON Schemas of one id apart, and needs none of their references', async () => {
  const schema = { type: 'object', properties: { a: { $ref: 'missing.json' } } }
  expect(await decode({ 'a/1.json': schema, 'b/1.json': schema }, '7b7d')).toEqual({
    text: '{}',
    match: 'id',
    notes: '',
  })
  expect((await decode({ 'a/1.json': schema, 'b/1.json': { type: 'object' } }, '7b7d')).match).toBe('fits')
})

describe('as saved', () => {
  const line = (id: number, schema: string, indent?: number) => JSON.stringify({ id, schema }, null, indent)

  it.each([
    ['1.avsc', `\`\`\`json\r\n${A}\r\n\`\`\`\r\n`, ONE],
    ['1.avsc', A.replaceAll(':', ':\u00a0\u200b'), ONE],
    ['1.json', `${JSON.stringify(A)}\n`, ONE],
    ['1.proto', JSON.stringify(`${proto('message O { M total = 1; }')}\nmessage M { int32 cents = 1; }`), IN_CENTS],
    ['all.json', line(2, B) + line(1, A), ONE],
    ['all.json', `${line(2, B, 2)}\n${line(1, A, 2)}\n`, ONE],
  ])('reads %s %j', async (name, content, text) => {
    expect(await decode({ [name]: content })).toEqual({ text, match: 'id', notes: '' })
  })

  it.each([
    [`${line(1, A)}\n{"error_code":40403,"message":"Schema not found"}`, /an error, not a schema: "Schema not found"/],
    ['{\n “type”: “int”}', /unexpected “ \(U\+201C\) at column 2\. Use straight double quotes/],
    ["{'type': 'int'}", /unexpected ' \(U\+0027\) at column 2/],
    ['namespace shop;\nrecord A { int a; }', /Avro IDL/],
  ])('explains %j', async (content, note) => {
    expect((await decode({ 'x.avsc': content })).notes).toMatch(note)
  })
})

it('reads the map entries of a Java descriptor as a map', async () => {
  const entry = 'message TagsEntry { option map_entry = true; string key = 1; string value = 2; }'
  const files = { '1.proto': proto(`message M { repeated TagsEntry tags = 1; ${entry} }`) }
  expect((await decode(files, '000a060a016b120176')).text).toBe('{"tags":{"k":"v"}}')
})

it('reads Avro names that only a registry accepts', async () => {
  const files = { '1.avsc': avroRecord('my order', { 'order.id': 'int', 'a[0]': { ...OLD, symbols: ['n/a'] } }) }
  expect(await decode(files, '0200')).toEqual({ text: '{"order.id":1,"a[0]":"n/a"}', match: 'id', notes: '' })
  const layout = decodeAlone(hexDecode('00000000010200')!, await schemasOf(files))
  expect(layoutFault(layout)).toBeUndefined()
  const last = layout.rowCount - 1
  expect([layout.name(last), layout.row(layout.path(last))]).toEqual(['a[0]', last])
})
