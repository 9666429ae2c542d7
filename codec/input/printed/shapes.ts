/** Where each tool prints the parts of a record. The first shape that an object has is its shape. */
import type { InputForm } from '../model/parsed-input.ts'
import type { CodePage } from './code-pages.ts'
import { findMember, findPath, type Literal } from '../strings/literal.ts'

/** How a string holds bytes. `typed` is the REST proxy's `{"type": "BINARY", "data": …}`. */
export type PrintedEncoding = 'text' | CodePage | 'base64' | 'typed'

export interface RecordShape {
  readonly form: InputForm
  /** The class that prints it. JSON has none. */
  readonly name?: string
  /** The members that identify it. */
  readonly needs: readonly string[]
  /** For a shape with common names: all members that it can have, in their order. */
  readonly only?: RegExp
  /** The member of the enclosing object that it must be in. */
  readonly parent?: string
  readonly encoding: PrintedEncoding
  /** Whether a null key or value is left out. Otherwise an absent one is unknown. */
  readonly omitsNull?: boolean
  /** Names of members that differ from `USUAL_MEMBERS`. */
  readonly members?: Partial<Record<keyof typeof USUAL_MEMBERS, string>>
}

export const USUAL_MEMBERS = {
  topic: 'topic',
  partition: 'partition',
  offset: 'offset',
  timestamp: 'timestamp',
  key: 'key',
  value: 'value',
  headers: 'headers',
  keySize: 'serialized_key_size',
  valueSize: 'serialized_value_size',
  keyError: 'key_error',
  valueError: 'payload_error',
}

const KCAT = { needs: ['topic', 'partition', 'offset', 'payload'], members: { timestamp: 'ts', value: 'payload' } }
const REST_V3 = {
  encoding: 'typed',
  omitsNull: true,
  members: { topic: 'topic_name', partition: 'partition_id' },
} as const
const CONSUMED = ['partition', 'offset', 'value']
const JSON_TEXT = { form: 'json-records', encoding: 'text' } as const
const KAFBAT = { partition: 'Partition', offset: 'Offset', timestamp: 'Timestamp', key: 'Key', headers: 'Headers' }
const KAFKAJS = Object.fromEntries(
  ['offset', 'timestamp', 'key', 'value', 'headers'].map((name) => [name, `message.${name}`]),
)

export const SHAPES: readonly RecordShape[] = [
  { form: 'python-record', name: 'ConsumerRecord', needs: ['topic', 'value'], encoding: 'text' },
  { form: 'java-record', name: 'java', needs: ['value'], encoding: 'text' },
  { form: 'console-consumer', name: 'console', needs: [], encoding: 'text' },
  { form: 'dump-log', name: 'dump-log', needs: [], encoding: 'text', omitsNull: true },
  // kaf
  { ...JSON_TEXT, needs: ['partition', 'offset', 'timestamp', 'payload'], members: { value: 'payload' } },
  { form: 'kcat-json', ...KCAT, encoding: 'text' },
  { form: 'kcat-json-latin1', ...KCAT, encoding: 'latin1' },
  { form: 'kcat-json-cp437', ...KCAT, encoding: 'cp437' },
  { form: 'kcat-json-cp850', ...KCAT, encoding: 'cp850' },
  { form: 'lambda-event', needs: ['topic', 'offset', 'timestampType'], encoding: 'base64', omitsNull: true },
  // A v3 produce request.
  { form: 'rest-proxy', needs: ['value.data'], ...REST_V3 },
  { form: 'rest-proxy', needs: ['key.data'], ...REST_V3 },
  // A v2 consumer's records and a v2 produce request in the binary format. Those in other formats come last.
  { form: 'rest-proxy', needs: CONSUMED, encoding: 'base64' },
  { form: 'rest-proxy', needs: ['value'], parent: 'records', encoding: 'base64', omitsNull: true },
  // rpk, which leaves out an empty key too. With --meta-only it has the size in place of the value.
  { ...JSON_TEXT, needs: ['value_size'], only: /^topic,(?:key,)?value_size,(?:headers,)?timestamp,partition,offset$/ },
  {
    ...JSON_TEXT,
    needs: ['topic', 'timestamp'],
    only: /^topic,(?:key,)?(?:value,)?(?:headers,)?timestamp,partition,offset$/,
    omitsNull: true,
  },
  // kafbat, and its predecessor
  {
    ...JSON_TEXT,
    needs: ['Offset', 'Partition', 'Content'],
    members: { ...KAFBAT, value: 'Content' },
    omitsNull: true,
  },
  { ...JSON_TEXT, needs: ['Offset', 'Partition', 'Value'], members: { ...KAFBAT, value: 'Value' }, omitsNull: true },
  {
    ...JSON_TEXT,
    needs: ['Offset'],
    only: /^Offset,(?:Key,)?Partition,(?:Headers,)?Timestamp$/,
    members: KAFBAT,
    omitsNull: true,
  },
  // KafkaJS: the argument of eachMessage, and its message alone.
  { ...JSON_TEXT, needs: ['partition', 'message.offset', 'message.value'], members: KAFKAJS },
  { ...JSON_TEXT, needs: ['attributes', 'offset', 'value'] },
  { ...JSON_TEXT, needs: CONSUMED },
  { ...JSON_TEXT, needs: ['value'], only: /^(?:(?:key|value|partition),?)+$/, parent: 'records', omitsNull: true },
]

/** Each record that is an object has one of these. */
export const MAY_HAVE_OBJECTS =
  /\b(?:value|payload|timestampType|data|[Oo]ffset)["']?\s?[:=]|erRecord\(|deserialize data/
/** What is left of a record that cannot be parsed. */
const RECORD_START =
  /^(?:(?:Consumer|Producer)Record\(topic|Can.t deserialize|\{\s*["'](?:topic|key|value|Value)["']\s*:)/

export interface Found {
  readonly literal: Literal
  /** Undefined for a truncated or malformed record. */
  readonly shape: RecordShape | undefined
  /** The outermost object around it. */
  readonly outer: Literal
}

export function matchShapes(
  text: string,
  literal: Literal,
  outer: Literal,
  shapes: readonly RecordShape[],
  parent = '',
): Found[] {
  const { kind, members, isBroken, start } = literal
  const shape = kind === 'object' ? shapes.find((one) => hasShape(text, literal, one, parent)) : undefined
  if (shape && isBroken !== true) return [{ literal, shape, outer }]
  if (shape || (isBroken === true && RECORD_START.test(text.slice(start, start + 100))))
    return [{ literal, shape: undefined, outer }]
  const inside = members.flatMap(({ name, value }) =>
    value.members.length > 0 ? matchShapes(text, value, outer, shapes, kind === 'array' ? parent : name) : [],
  )
  // A document that ends between two records.
  const isTruncated = isBroken === true && literal === outer && inside.length > 0 && inside.at(-1)!.shape !== undefined
  return isTruncated
    ? [...inside, { literal: { ...literal, start: inside.at(-1)!.literal.end - 1 }, shape, outer }]
    : inside
}

function hasShape(text: string, literal: Literal, shape: RecordShape, within: string): boolean {
  const { name = '', needs, only, parent = within, encoding } = shape
  if (literal.name !== name || parent !== within || !needs.every((path) => findPath(literal, path))) return false
  if (encoding === 'typed') return isTypedData(text, findMember(literal, needs[0]!.split('.')[0])!)
  return !only || only.test(literal.members.map((member) => member.name).join())
}

/** A key or value of the REST proxy's v3 has a type, or else names its schema. */
function isTypedData(text: string, part: Literal): boolean {
  const type = findMember(part, 'type')
  if (type) return /^.(?:BINARY|STRING|JSON|AVRO|PROTOBUF|JSONSCHEMA).$/.test(text.slice(type.start, type.end))
  return (
    part.members.every(({ name }) => /^(?:data|schema(?:_id|_version)?|subject(?:_name_strategy)?)$/.test(name)) &&
    part.members.length > 1
  )
}
