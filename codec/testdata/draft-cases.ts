/** Small drafts of one API that Wirescope uses, and whether Kafka builds them. The real generator confirms each. */
import type { SchemaFile } from '../index.ts'

type Json = Record<string, unknown>

export interface DraftCase {
  readonly name: string
  /** The request, then the response. */
  readonly files: readonly SchemaFile[]
  /** What the warning says; undefined if Kafka builds it. */
  readonly rule: string | undefined
}

const field = (name: string, type: string, more: Json = {}): Json => ({ name, type, versions: '0+', ...more })
const tagged = (name: string, type: string, tag: number, more: Json = {}): Json =>
  field(name, type, { versions: '1+', taggedVersions: '1+', tag, ...more })
const fields = (...all: Json[]): Json => ({ fields: all })
const one = (type: string, more: Json): Json => fields(field('Seat', type, more))

const ROW = [field('Row', 'int16')]
const KEYED = [field('Row', 'int16', { mapKey: true })]
const common = (name: string, more: Json = {}): Json => ({ name, versions: '0+', fields: ROW, ...more })

function draft(name: string, rule: string | undefined, request: Json, response: Json = {}): DraftCase {
  const files = Object.entries({ Request: request, Response: response }).map(([side, changes]) => {
    const head = { apiKey: 9000, type: side.toLowerCase(), name: `Book${side}`, validVersions: '0-2' }
    const listeners = side === 'Request' ? ['broker'] : undefined
    const json = { ...head, listeners, flexibleVersions: '1+', fields: ROW, ...changes }
    return { name: `${side}.json`, text: JSON.stringify(json, null, 1) }
  })
  return { name, files, rule }
}

const built = (name: string, request: Json, response?: Json): DraftCase => draft(name, undefined, request, response)

export const DRAFT_CASES: readonly DraftCase[] = [
  built('tags in any order', fields(tagged('B', 'string', 1), tagged('A', '[]int32', 0, { nullableVersions: '1+' }))),
  built('a field that is tagged later', fields(tagged('A', 'int8', 0, { versions: '0+' }))),
  built('a tag without versions', fields(tagged('A', 'int8', 0, { versions: undefined }))),
  built('no flexible version', { flexibleVersions: 'none' }),
  built('a common struct twice', {
    ...fields(field('A', 'Place'), field('B', '[]Place')),
    commonStructs: [common('Place', { deprecatedVersions: 'none' })],
  }),
  built('a common struct in another', {
    ...fields(field('A', 'Hall')),
    commonStructs: [common('Hall', fields(field('Places', '[]Place'))), common('Place')],
  }),
  built(
    'options',
    {
      latestVersionUnstable: true,
      listeners: ['broker', 'controller'],
      ...fields(
        field('Topics', '[]string', { entityType: 'topicName', ignorable: 'true' }),
        field('Data', 'bytes', { zeroCopy: true }),
        field('client', 'string', { flexibleVersions: 'none', about: 'In \\"quotes\\".' }),
        field('Places', '[]Place', { fields: [...KEYED, field('ApiKey', 'int16')] }),
        field('Next', 'int8'),
        field('Size', 'int8'),
      ),
    },
    { listeners: [], latestVersionUnstable: false },
  ),
  built(
    'defaults',
    fields(
      field('A', 'int32', { default: '0x7fffffff' }),
      field('B', 'int64', { default: -1 }),
      field('C', 'bool', { default: true }),
      // In no valid version, because Kafka's JSON reader refuses a sample's whole number as a float64.
      field('D', 'float64', { default: '1e-3', versions: '3+' }),
      field('E', 'string', { default: 'null', nullableVersions: '0+' }),
      field('F', 'string', { default: null }),
      field('G', 'Place', { default: 'null', nullableVersions: '0+', fields: ROW }),
      field('H', 'uint32', { default: '2147483647' }),
      field('I', 'uuid', { default: 'AAAAAAAAAAAAAAAAAAAAAQ' }),
    ),
  ),
  draft('a high tag', 'Use tag 0', fields(tagged('Zone', 'string', 10_000))),
  draft('a gap in a struct', 'Use tag 1', one('Place', fields(...ROW, tagged('A', 'int8', 0), tagged('B', 'int8', 2)))),
  draft(
    'a tag again in a later version',
    'cannot be reused',
    fields(tagged('A', 'int8', 0), tagged('B', 'int8', 0, { versions: '3+', taggedVersions: '3+' })),
  ),
  draft('closed tagged versions', 'open range', fields(tagged('A', 'int8', 0, { taggedVersions: '1-2' }))),
  draft('a tag before its field', 'outside its', fields(tagged('A', 'int8', 0, { versions: '2+' }))),
  draft('a tag before the flexible versions', 'not flexible', {
    validVersions: '1-2',
    ...fields(tagged('A', 'int8', 0, { versions: '0+', taggedVersions: '0+' })),
  }),
  draft('a partly nullable tag', 'all of its tagged', fields(tagged('A', 'string', 0, { nullableVersions: '2+' }))),
  draft(
    'a tagged key',
    'cannot be a "mapKey"',
    one('[]Place', fields(...ROW, tagged('A', 'int8', 0, { mapKey: true }))),
  ),
  draft('tagged records', 'cannot be records', fields(tagged('A', 'records', 0))),
  draft('an array of records', 'array of records', one('[]records', {})),
  draft('no flexibleVersions', 'needs "flexibleVersions"', { flexibleVersions: undefined }),
  draft('closed flexibleVersions', 'open range', { flexibleVersions: '1-2' }),
  draft('flexibleVersions of a number', 'only a string or bytes', one('int32', { flexibleVersions: 'none' })),
  draft('more flexibleVersions', 'that the message lacks', one('string', { flexibleVersions: '0+' })),
  draft('a name without Request', 'end in Request', { name: 'Book' }),
  draft('a name in lower case', 'capital', { name: 'bookRequest' }, { name: 'bookResponse' }),
  draft('another name of the response', 'must be called BookResponse', {}, { name: 'BookedResponse' }),
  draft('listeners of a response', 'only a request', {}, { listeners: ['broker'] }),
  draft('an unstable response', 'only a request', {}, { latestVersionUnstable: true }),
  draft('an unknown listener', '"client"', { listeners: ['client'] }),
  draft('an unknown property', 'has no "nullable"', one('string', { nullable: true })),
  draft('a description of the message', 'has no "about"', { about: 'Books a seat.' }),
  draft('a description of a struct', 'has no "about"', { commonStructs: [common('Place', { about: 'A place.' })] }),
  draft('a list as description', 'needs a string', one('int8', { about: ['A', 'seat.'] })),
  draft('yes as a boolean', 'true or false', one('int8', { ignorable: 'yes' })),
  draft('an underscore', 'only letters and digits', fields(field('Seat_id', 'int8'))),
  draft(
    'one name in other versions',
    'occurs twice',
    fields(field('Seat', 'int8', { versions: '0' }), field('Seat', 'int16', { versions: '1+' })),
  ),
  draft('a keyword of Java', '"default" is reserved', fields(field('Default', 'bool'))),
  draft('a method of a message', '"apiKey" is reserved', fields(field('ApiKey', 'int16'))),
  draft('a method of a struct', '"duplicate" is reserved', one('Place', fields(field('Duplicate', 'bool')))),
  draft('a link of a collection', '"next" is reserved', one('[]Place', fields(...KEYED, field('Next', 'int32')))),
  draft('a struct in lower case', 'capital', one('place', { fields: ROW })),
  draft('a struct called String', 'is reserved', one('String', { fields: ROW })),
  draft(
    'a struct twice',
    'second time',
    fields(field('A', 'Place', { fields: ROW }), field('B', 'Place', { fields: ROW })),
  ),
  draft('a struct used again', 'second time', fields(field('A', 'Place', { fields: ROW }), field('B', 'Place'))),
  draft('a common struct declared again', 'among the', {
    ...one('Place', { fields: ROW }),
    commonStructs: [common('Place')],
  }),
  draft('two common structs of one name', 'declared twice', { commonStructs: [common('Place'), common('Place')] }),
  draft('a common struct without versions', 'needs "versions"', {
    commonStructs: [common('Place', { versions: undefined })],
  }),
  draft('a struct inside a common one', 'is in a common struct', {
    ...one('Hall', {}),
    commonStructs: [common('Hall', fields(field('Places', '[]Place', { fields: ROW })))],
  }),
  draft('a key of the message', 'not in a struct', { fields: KEYED }),
  draft('a nullable number in a later version', 'cannot be nullable', one('int8', { nullableVersions: '3+' })),
  draft('zeroCopy of a string', 'only bytes', one('string', { zeroCopy: true })),
  draft('an entity of another type', 'must be int32', one('int64', { entityType: 'brokerId' })),
  draft('an unknown entity', 'other than', one('string', { entityType: 'seatName' })),
  draft('null without nullableVersions', 'default null', one('string', { default: 'null' })),
  draft('null in only some versions', 'default null', one('[]int8', { default: 'null', nullableVersions: '1+' })),
  draft('a default of bytes', 'no other default', one('bytes', { default: '00' })),
  draft('a default of an array', 'no other default', one('[]int8', { default: '[]' })),
  draft('an array as default', 'needs a string', one('[]int8', { default: [] })),
  draft('a negative hexadecimal default', 'cannot read', one('int32', { default: '-0x1' })),
  draft('a default with a leading zero', 'cannot read', one('int32', { default: '09' })),
  draft('a hexadecimal float', 'cannot read', one('float64', { default: '0x10' })),
  draft('null as a uuid', 'cannot read', one('uuid', { default: 'null' })),
  draft('a large uint32', 'too large', one('uint32', { default: '4294967295' })),
  draft('a quote in a default', 'bare quote', one('string', { default: 'a"b' })),
  draft('a quote in a description', 'bare quote', one('int8', { about: 'The "best" seat.' })),
  draft('a line break in a description', 'line break', one('int8', { about: 'A\nseat.' })),
]