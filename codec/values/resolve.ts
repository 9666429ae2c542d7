/** Decides what a key or value is: its framing, its schema, and what is wrong. Rows and record lists both start here. */
import type { Problem } from '../layout/problem.ts'
import { decompressLoaded } from '../records/decompress.ts'
import type { RecordHeader } from '../records/value.ts'
import { detectHeader, detectPrefix, type Framing, listMessagePrefixes, type MessagePrefix } from './framing.ts'
import { JSON_TYPE, readJsonDocument, readText } from './json.ts'
import {
  type Decoded,
  KIND_NAMES,
  type RecordPart,
  type SchemaKind,
  type Schemas,
  ValueError,
  type ValueSchema,
  type ValueType,
} from './types.ts'

export interface ValueContext {
  readonly schemas: Schemas
  readonly part: RecordPart
  readonly topic?: string | undefined
  readonly headers?: readonly RecordHeader[]
  /** Whether other records of the topic name a schema. */
  readonly expectsPrefix?: boolean
  /** Whether it was given without a record, as by somebody whose deserializer rejects it. */
  readonly isAlone?: boolean
}

export type ValueProblem = Pick<Problem, 'code' | 'severity' | 'expected' | 'actual' | 'start'>

export interface ResolvedValue {
  /** `bytes` unless it was decoded. */
  readonly format: SchemaKind | 'text' | 'bytes'
  /** The text itself, or JSON. */
  readonly text?: string
  readonly framing?: Framing
  /** Also if the bytes do not fit it. */
  readonly type?: ValueType
  readonly prefix?: MessagePrefix
  /** A wrong schema often decodes without an error, so only an id is certain. */
  readonly match?: 'id' | 'fits'
  readonly problem?: ValueProblem | undefined
}

/** Schemas that are tried on a value for which none was chosen. */
const MAX_GUESSES = 100
/** Shorter values, such as numbers, fit some schema by chance. */
const MIN_UNFRAMED_BYTES = 9

export const describeType = ({ kind, name }: ValueType): string => `${KIND_NAMES[kind]} ${name}`.trimEnd()

/** Never throws on bytes. */
export function resolveValue(bytes: Uint8Array, context: ValueContext): ResolvedValue {
  const { schemas, headers, part } = context
  const framing = (headers && detectHeader(headers, part)) ?? detectPrefix(bytes, schemas)
  if (!framing) return resolveUnframed(bytes, context)
  if (framing.isCompressed === true) {
    const content = decompressLoaded('zlib', bytes.subarray(framing.length))
    if (content && !content.problem) return resolvePayload(content.bytes, 0, framing, context)
    return { format: 'bytes', framing, problem: content && warn('wrong-form', 'zlib data', 'a broken stream') }
  }
  const framed = resolvePayload(bytes, framing.length, framing, context)
  if (framed.format !== 'bytes' || framed.match === 'id' || framing.length === 0) return framed
  // Plain Avro can start like a prefix.
  const unframed = resolveUnframed(bytes, context)
  return unframed.format === 'avro' && unframed.problem?.severity !== 'warning' ? unframed : framed
}

/** The same for what follows a schema id at `start`. */
export function resolvePayload(
  bytes: Uint8Array,
  start: number,
  framing: Framing,
  context: ValueContext,
): ResolvedValue {
  const { schemas } = context
  const byId = schemas.bound.get(`id:${framing.id}`)
  const chosen = byId ?? findTopicSchema(context)
  const attempt = chosen && tryDecode(bytes, start, chosen, framing)
  if (attempt?.isExact === true) return toResolved(attempt, framing, byId ? 'id' : 'fits')
  if (byId) {
    const problem = explainMisfit(bytes, start, attempt, framing, schemas)
    if (attempt) return { ...toResolved(attempt, framing, 'id'), problem }
    return { format: 'bytes', framing, match: 'id', problem }
  }
  const text = readJsonDocument(bytes.subarray(start))
  if (text !== undefined) return { format: 'json', text, framing, type: JSON_TYPE }
  const guess = findFit(bytes, start, schemas.unbound, framing)
  if (guess) return toResolved(guess, framing, 'fits')
  const nearest = attempt ?? findNearest(bytes, start, schemas.unbound, framing)
  // Schemas without any ids were given for this very value.
  const isMeant = attempt !== undefined || (context.isAlone === true && schemas.unbound.length === schemas.all.length)
  if (nearest && (isMeant || readsMost(nearest, bytes)))
    return { ...toResolved(nearest, framing), problem: explainMisfit(bytes, start, nearest, framing, schemas) }
  const problem =
    findWrongWidth(bytes, framing, schemas) ?? remark('schema-missing', schemas.unbound.length, framing.id)
  return { format: 'bytes', framing, problem }
}

function resolveUnframed(bytes: Uint8Array, context: ValueContext): ResolvedValue {
  const { schemas, isAlone = false, expectsPrefix = false } = context
  const chosen = findTopicSchema(context)
  const json = readJsonDocument(bytes)
  if (json !== undefined) {
    const isWrong = expectsPrefix || (chosen !== undefined && chosen.kind !== 'json')
    const problem = isWrong || isAlone ? (isWrong ? warn : remark)('prefix-missing', 'JSON', bytes[0]!) : undefined
    return { format: 'json', text: json, problem }
  }
  const text = readText(bytes)
  const attempt = chosen && tryDecode(bytes, 0, chosen)
  // Protobuf that consists of strings looks like text after a line break.
  const mayGuess = bytes.length > 0 && (isAlone || text === undefined || bytes[0] === 0x0a)
  const candidates = isAlone || bytes.length >= MIN_UNFRAMED_BYTES ? schemas.all : schemas.unbound
  const fit = attempt?.isExact === true ? attempt : mayGuess ? findFit(bytes, 0, candidates) : undefined
  const lacksPrefix = (what: string) =>
    bytes.length > 0 && (expectsPrefix || isAlone)
      ? (expectsPrefix ? warn : remark)('prefix-missing', what, bytes[0]!)
      : undefined
  if (fit) return { ...toResolved(fit, undefined, 'fits'), problem: lacksPrefix(KIND_NAMES[fit.type.kind]) }
  if (text !== undefined) return { format: 'text', text, problem: lacksPrefix('text') }
  const nearest = attempt ?? (isAlone ? findNearest(bytes, 0, schemas.all) : undefined)
  if (nearest) return { ...toResolved(nearest), problem: explainMisfit(bytes, 0, nearest, undefined, schemas) }
  return { format: 'bytes', problem: lacksPrefix('binary data') }
}

const findTopicSchema = ({ schemas: { bound }, part, topic }: ValueContext): ValueSchema | undefined =>
  bound.size === 0 ? undefined : bound.get(`${part}:${topic ?? ''}`)

interface Attempt {
  readonly file: string
  readonly type: ValueType
  readonly prefix: MessagePrefix
  readonly result: Decoded | ValueError
  /** Whether all bytes were used, and all fields are known. */
  readonly isExact: boolean
}

/** The first exact reading with a schema, or else the most likely one. Undefined if the prefix names no message of it. */
function tryDecode(bytes: Uint8Array, start: number, schema: ValueSchema, framing?: Framing): Attempt | undefined {
  let first: Attempt | undefined
  const prefixes =
    schema.kind === 'protobuf'
      ? listMessagePrefixes(bytes, start, framing)
      : [{ end: start, isConfluent: framing?.name.startsWith('confluent') }]
  for (const prefix of prefixes)
    for (const type of schema.select(prefix)) {
      const result = decodeOrFail(type, bytes, prefix.end)
      const isExact = !(result instanceof ValueError) && result.end === bytes.length && !result.unknownFields
      const attempt = { file: schema.file, type, prefix, result, isExact }
      if (isExact) return attempt
      first ??= attempt
    }
  return first
}

function decodeOrFail(type: ValueType, bytes: Uint8Array, start: number): Decoded | ValueError {
  try {
    return type.decode(bytes, start)
  } catch (error) {
    if (error instanceof ValueError) return error
    // Long names, repeated, can exceed the maximum length of a string.
    if (error instanceof RangeError) return new ValueError(start, 'its JSON would be too large')
    throw error
  }
}

/** JSON needs no schema, and Avro's `bytes` would fit everything. */
const listGuessable = (schemas: readonly ValueSchema[]): ValueSchema[] =>
  schemas
    .slice(0, MAX_GUESSES)
    .filter(({ kind, select }) => kind === 'protobuf' || (kind === 'avro' && select({})[0]?.name !== 'bytes'))

function findFit(
  bytes: Uint8Array,
  start: number,
  among: readonly ValueSchema[],
  framing?: Framing,
): Attempt | undefined {
  for (const schema of listGuessable(among)) {
    const attempt = tryDecode(bytes, start, schema, framing)
    if (attempt?.isExact === true) return attempt
  }
  return undefined
}

/** As an older version of the right schema does. */
const readsMost = ({ result, prefix }: Attempt, bytes: Uint8Array): boolean =>
  !(result instanceof ValueError) &&
  result.end - prefix.end > bytes.length - result.end &&
  result.json.length > bytes.length / 2 &&
  result.json !== '{}'

/** The reading that gets furthest. */
function findNearest(
  bytes: Uint8Array,
  start: number,
  among: readonly ValueSchema[],
  framing?: Framing,
): Attempt | undefined {
  const reach = ({ result }: Attempt): number =>
    result instanceof ValueError ? result.offset - bytes.length / 2 : result.end - (result.unknownFields?.length ?? 0)
  return listGuessable(among)
    .flatMap((schema) => tryDecode(bytes, start, schema, framing) ?? [])
    .sort((a, b) => reach(b) - reach(a))[0]
}

function toResolved({ type, prefix, result }: Attempt, framing?: Framing, match?: 'id' | 'fits'): ResolvedValue {
  const isApicurio = framing?.name === 'confluent' && prefix.nameEnd !== undefined
  const text = result instanceof ValueError ? undefined : result.json
  return {
    format: text === undefined ? 'bytes' : type.kind,
    text,
    framing: isApicurio ? { ...framing, name: 'apicurio-3' } : framing,
    type,
    prefix,
    match,
  }
}

function explainMisfit(
  bytes: Uint8Array,
  start: number,
  attempt: Attempt | undefined,
  framing: Framing | undefined,
  schemas: Schemas,
): ValueProblem {
  if (!attempt) return warn('wrong-schema', 'its schema', 'the prefix names a message that the file lacks', start)
  const { type, result } = attempt
  const name = `${describeType(type)} (${attempt.file})`
  if (!(result instanceof ValueError) && result.unknownFields)
    return warn('unknown-fields', name, result.unknownFields.join(', '), start)
  const second = detectPrefix(bytes.subarray(start), schemas)
  if (second && findFit(bytes, start + second.length, schemas.all, second))
    return warn('prefix-not-skipped', second.length, second.id, start)
  const other = findFit(bytes, start, schemas.all, framing)
  const width = framing && !other ? findWrongWidth(bytes, framing, schemas) : undefined
  if (width) return width
  const names = other ? `${name}, although it fits ${other.file}` : name
  return result instanceof ValueError
    ? warn('wrong-schema', names, result.message, result.offset)
    : warn('bytes-left-over', names, bytes.length - result.end, result.end)
}

/** Whether the data fits a schema after an id of another width. */
function findWrongWidth(bytes: Uint8Array, framing: Framing, { all }: Schemas): ValueProblem | undefined {
  if (typeof framing.id !== 'number' || framing.length === 0) return undefined
  const width = [2, 4, 8].find(
    (size) => size !== framing.length - 1 && 1 + size < bytes.length && findFit(bytes, 1 + size, all, framing),
  )
  return width === undefined ? undefined : warn('id-width', framing.length - 1, width, 1)
}

const withSeverity =
  (severity: Problem['severity']) =>
  (code: Problem['code'], expected: string | number, actual: string | number, start = 0): ValueProblem => ({
    code,
    severity,
    expected,
    actual,
    start,
  })
const warn = withSeverity('warning')
export const remark = withSeverity('info')

const VALUE_PROBLEMS: ReadonlySet<Problem['code']> = new Set([
  'schema-missing',
  'wrong-schema',
  'bytes-left-over',
  'unknown-fields',
  'prefix-missing',
  'prefix-not-skipped',
  'id-width',
  'values-closed',
])

/** Whether it concerns an application's key or value. The frame around it is valid Kafka. */
export const isValueProblem = ({ code }: Problem): boolean => VALUE_PROBLEMS.has(code)
