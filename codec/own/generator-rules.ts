/**
 * Why Kafka would not build a schema that Wirescope can use: its generator refuses it, or writes Java that does not
 * compile. The rules are those of org.apache.kafka.message, and `e2e/kafka/generator.test.ts` holds them against it.
 * Unlike `check-schema.ts`, they concern all declarations, whatever their versions.
 */
import { joinWithAnd, unique } from '../bytes/lists.ts'
import { isScalar } from '../schema/resolve.ts'
import type { FieldSchema, MessageSchema, StructSchema, VersionRange } from '../schema/types.ts'
import { OPEN } from '../schema/versions.ts'
import { canBeNull, elementOf, keyOf } from './check-schema.ts'
import { findDefaultFault, isJavaString, isReservedClass, isReservedInJava, STRING_RULE } from './java-rules.ts'

type Json = Readonly<Record<string, unknown>>
/** Properties and indexes, from the top of the file. */
type JsonPath = readonly (string | number)[]

export interface BrokenRule {
  readonly at: JsonPath
  /** A sentence without its full stop. */
  readonly rule: string
}

interface Declaration<T> {
  readonly parsed: T
  readonly json: Json
  readonly at: JsonPath
}

interface DeclaredField extends Declaration<FieldSchema> {
  readonly siblings: readonly FieldSchema[]
  readonly isInMessage: boolean
  readonly isInCommonStruct: boolean
}

/** A property, and the rule that it breaks, if any. */
type Check = readonly [property: string, rule: string | false | undefined]

/** `headerVersions` is newer than Kafka 4.4 (KIP-1313). */
const MESSAGE_KEYS =
  'apiKey type listeners name validVersions deprecatedVersions flexibleVersions headerVersions latestVersionUnstable fields commonStructs'
const STRUCT_KEYS = 'name versions deprecatedVersions fields'
const FIELD_KEYS =
  'name type versions nullableVersions taggedVersions tag flexibleVersions default mapKey ignorable entityType zeroCopy about fields'

const LISTENERS: readonly unknown[] = ['broker', 'controller']
const ENTITY_TYPES: ReadonlyMap<unknown, string> = new Map([
  ['transactionalId', 'string'],
  ['producerId', 'int64'],
  ['groupId', 'string'],
  ['topicName', 'string'],
  ['brokerId', 'int32'],
])

/** Unknown properties come first, because Wirescope ignores them. `request` is the name of its API's request, if known. */
export function listBrokenRules(schema: MessageSchema, json: Json, request?: string): BrokenRule[] {
  const message = { parsed: schema, json, at: [] }
  const structs = declare(message, 'commonStructs', schema.commonStructs)
  const fields = [message, ...structs].flatMap((parent) => listDeclaredFields(parent))
  return [
    ...findUnknownKeys([
      [[message], MESSAGE_KEYS],
      [structs, STRUCT_KEYS],
      [fields, FIELD_KEYS],
    ]),
    ...collect(message, checkMessage(schema, json, request)),
    ...fields.flatMap((field) =>
      collect(field, [
        ...checkName(field),
        ...checkType(field, schema, fields),
        ...checkTag(field, schema),
        ...checkOptions(field, schema),
      ]),
    ),
    ...structs.flatMap((struct) => collect(struct, checkCommonStruct(struct, schema))),
  ]
}

const declare = <T>({ json, at }: Declaration<unknown>, key: string, all: readonly T[]): Declaration<T>[] =>
  all.map((parsed, index) => ({ parsed, json: (json[key] as Json[])[index]!, at: [...at, key, index] }))

function listDeclaredFields(parent: Declaration<Pick<FieldSchema, 'fields'>>): DeclaredField[] {
  const { fields: siblings = [] } = parent.parsed
  const place = { siblings, isInMessage: parent.at.length === 0, isInCommonStruct: parent.at[0] === 'commonStructs' }
  return declare(parent, 'fields', siblings).flatMap((field) => [{ ...field, ...place }, ...listDeclaredFields(field)])
}

const collect = ({ parsed, at }: Declaration<{ readonly name: string }>, checks: readonly Check[]): BrokenRule[] =>
  checks.flatMap(([property, rule]) => (rule ? [{ at: [...at, property], rule: `${parsed.name} ${rule}` }] : []))

function findUnknownKeys(groups: readonly (readonly [readonly Declaration<unknown>[], string])[]): BrokenRule[] {
  const paths = groups.flatMap(([declarations, known]) =>
    declarations.flatMap(({ json, at }) =>
      Object.keys(json).flatMap((key) => (known.split(' ').includes(key) ? [] : [[...at, key]])),
    ),
  )
  const keys = joinWithAnd(unique(paths.map((path) => `"${path.at(-1)!}"`)))
  return paths.slice(0, 1).map((at) => ({ at, rule: `The schema language has no ${keys} here, so that is ignored` }))
}

const isOpen = (range: VersionRange): boolean => range === null || range.hi === OPEN

const contains = (outer: VersionRange, inner: VersionRange): boolean =>
  inner === null || (outer !== null && outer.lo <= inner.lo && inner.hi <= outer.hi)

const overlaps = (a: VersionRange, b: VersionRange): boolean => a !== null && b !== null && a.lo <= b.hi && b.lo <= a.hi

const isCapitalised = (name: string): boolean => /^[A-Z]/.test(name)

/** Jackson also reads a boolean from a whole number or a string. */
const isTrue = (value: unknown): boolean => /^(?:true|True|TRUE)$/.test(String(value)) || Number(value) > 0

const checkBoolean = (json: Json, key: string): Check => {
  const value = json[key] ?? false
  const isReadable = Number.isInteger(value) || /^(?:"?(?:true|false)"?|""|"null")$/i.test(JSON.stringify(value))
  return [key, !isReadable && `needs true or false as "${key}"`]
}

function checkMessage(
  { name, type, validVersions, flexibleVersions }: MessageSchema,
  json: Json,
  request: string | undefined,
): Check[] {
  const isRequest = type === 'request'
  const suffix = isRequest ? 'Request' : 'Response'
  const wanted = request?.endsWith('Request') ? request.replace(/Request$/, suffix) : name
  const listeners = [json['listeners'] ?? []].flat()
  const unknownListener = listeners.find((one) => !LISTENERS.includes(one))
  const isUnstable = isTrue(json['latestVersionUnstable'])
  return [
    ['name', !(isCapitalised(name) && name.endsWith(suffix)) && `must begin with a capital, and end in ${suffix}`],
    ['name', name !== wanted && `must be called ${wanted}, after its request`],
    [
      'validVersions',
      json['flexibleVersions'] === undefined &&
        validVersions !== null &&
        'needs "flexibleVersions", which is "0+" for a new message. Here no version is flexible',
    ],
    [
      'flexibleVersions',
      !isOpen(flexibleVersions) && 'needs "none" or an open range, such as "4+", as "flexibleVersions"',
    ],
    ['listeners', !isRequest && listeners.length > 0 && 'has "listeners", which only a request can have'],
    [
      'listeners',
      unknownListener !== undefined &&
        `has the listener ${JSON.stringify(unknownListener)}, but since Kafka 4.0 there are only "broker" and "controller"`,
    ],
    ['latestVersionUnstable', !isRequest && isUnstable && 'has "latestVersionUnstable", which only a request can have'],
    checkBoolean(json, 'latestVersionUnstable'),
  ]
}

function checkCommonStruct({ parsed, json }: Declaration<StructSchema>, { commonStructs }: MessageSchema): Check[] {
  const isRepeated = commonStructs.find(({ name }) => name === parsed.name) !== parsed
  return [
    ['name', !isCapitalised(parsed.name) && 'is a struct, so it must begin with a capital'],
    ['name', isRepeated && 'is declared twice'],
    ['name', json['versions'] === undefined && 'needs "versions"'],
  ]
}

function checkName({ parsed: field, siblings, isInMessage }: DeclaredField): Check[] {
  const isRepeated = siblings.find((other) => keyOf(other) === keyOf(field)) !== field
  const hasKeys = siblings.some(({ mapKey }) => mapKey)
  return [
    ['name', !/^[A-Za-z][A-Za-z\d]*$/.test(field.name) && 'may have only letters and digits in its name'],
    ['name', isRepeated && 'occurs twice. Each field of a struct needs its own name, even in other versions'],
    [
      'name',
      isReservedInJava(keyOf(field), { isInMessage, hasKeys }) &&
        `needs another name, because "${keyOf(field)}" is reserved in the generated Java`,
    ],
  ]
}

function checkType(declared: DeclaredField, schema: MessageSchema, all: readonly DeclaredField[]): Check[] {
  const { parsed: field, isInCommonStruct } = declared
  const type = elementOf(field)
  const hasFields = Boolean(field.fields?.length)
  const mayNotBeNull = field.nullableVersions !== null && !canBeNull(field)
  if (isScalar(type))
    return [
      ['nullableVersions', mayNotBeNull && `cannot be nullable, because it is ${type}`],
      ['fields', hasFields && field.type === type && `cannot have fields, because it is ${type}`],
      ['type', field.type === '[]records' && 'cannot be an array of records'],
    ]
  const isCommon = schema.commonStructs.some(({ name }) => name === type)
  const first = all.find((other) => !other.isInCommonStruct && elementOf(other.parsed) === type)
  return [
    ['type', !isCapitalised(type) && `has the type ${type}, but a struct's name must begin with a capital`],
    ['type', isReservedClass(type) && `needs another type, because "${type}" is reserved in the generated Java`],
    ['fields', isCommon && hasFields && `declares the fields of ${type}, which is among the "commonStructs"`],
    [
      'type',
      !isCommon &&
        (isInCommonStruct
          ? `is in a common struct, so ${type} must be among the "commonStructs" too`
          : first !== declared && `uses the struct ${type} a second time. Rename it, or move it to "commonStructs"`),
    ],
  ]
}

function checkTag({ parsed: field, siblings }: DeclaredField, schema: MessageSchema): Check[] {
  const { tag, taggedVersions, versions, nullableVersions, flexibleVersions = schema.flexibleVersions } = field
  if (tag === undefined) return []
  const tags = siblings.map((other) => other.tag)
  const firstFree = [...tags, undefined].findIndex((_, candidate) => !tags.includes(candidate))
  const first = siblings[tags.indexOf(tag)]!
  const isPartlyNullable = overlaps(nullableVersions, taggedVersions) && !contains(nullableVersions, taggedVersions)
  return [
    ['tag', first !== field && `has the tag of ${first.name}. A tag cannot be reused, even in other versions`],
    [
      'tag',
      tag > firstFree && `has tag ${tag}, but a struct's tags must count from 0 without a gap. Use tag ${firstFree}`,
    ],
    ['taggedVersions', !isOpen(taggedVersions) && 'needs an open range, such as "4+", as "taggedVersions"'],
    ['taggedVersions', !contains(versions, taggedVersions) && 'has "taggedVersions" outside its "versions"'],
    ['taggedVersions', !contains(flexibleVersions, taggedVersions) && 'has "taggedVersions" that are not flexible'],
    ['nullableVersions', isPartlyNullable && 'must be nullable in all of its tagged versions, or in none'],
    ['mapKey', field.mapKey && 'is tagged, so it cannot be a "mapKey"'],
    ['type', field.type === 'records' && 'is tagged, so it cannot be records'],
  ]
}

function checkOptions({ parsed: field, json, isInMessage }: DeclaredField, schema: MessageSchema): Check[] {
  const { type, flexibleVersions } = field
  const entity = json['entityType'] ?? 'unknown'
  const entityType = ENTITY_TYPES.get(entity)
  const isInUse = overlaps(field.versions, schema.validVersions)
  const isAlwaysNullable = contains(field.nullableVersions, field.versions)
  return [
    ['default', findDefaultFault(field, isAlwaysNullable)],
    ['about', isInUse && !isJavaString(field.about ?? '') && `has an "about" that ${STRING_RULE}`],
    ...['default', 'about'].map((key): Check => {
      const isNested = typeof json[key] === 'object' && json[key] !== null
      return [key, isNested && `needs a string as "${key}"`]
    }),
    ...['mapKey', 'ignorable', 'zeroCopy'].map((key) => checkBoolean(json, key)),
    ['mapKey', isInMessage && isTrue(json['mapKey']) && 'is not in a struct, so it cannot be a "mapKey"'],
    ['zeroCopy', type !== 'bytes' && isTrue(json['zeroCopy']) && 'has "zeroCopy", which only bytes can have'],
    [
      'entityType',
      entityType === undefined
        ? entity !== 'unknown' && `has an "entityType" other than ${joinWithAnd([...ENTITY_TYPES.keys()].map(String))}`
        : entityType !== elementOf(field) && `must be ${entityType} for its "entityType"`,
    ],
    [
      'flexibleVersions',
      flexibleVersions !== undefined &&
        (type === 'string' || type === 'bytes'
          ? !contains(schema.flexibleVersions, flexibleVersions) && 'has "flexibleVersions" that the message lacks'
          : 'has "flexibleVersions", which only a string or bytes can have'),
    ],
  ]
}
