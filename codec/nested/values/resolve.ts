/** Decides what a key or value is: its framing, its schema, and what is wrong. Rows and record lists both start here. */
import type { Problem } from '../../layout/problem.ts'
import { decompressLoaded } from '../../records/decompress.ts'
import type { RecordHeader } from '../../records/value.ts'
import {
  type DecodeAttempt,
  findFit,
  findMisfit,
  findOtherVersion,
  hasAllFields,
  tryChosen,
  tryPrefixes,
} from './try-schemas.ts'
import { isAvroContainer } from '../avro/container.ts'
import { findById } from '../registry/schema-by-id.ts'
import { areReplacementsContent, findFieldsEnd, findReplacement, findSuffix, type Suffix } from './damage.ts'
import {
  declaresJson,
  detectHeader,
  detectPrefix,
  type Framing,
  listMessagePrefixes,
  type MessagePrefix,
} from '../registry/framing.ts'
import { JSON_TYPE, readJsonDocument, decodePlainText } from './json.ts'
import { findKafkaJsonFits } from './detect-kafka-json.ts'
import { resolveContainer, resolveMsgpack, resolveNumericStoreKey, resolveStoreKey } from './self-describing.ts'
import {
  KIND_NAMES,
  type RecordPart,
  type Schemas,
  ValueError,
  type ValueKind,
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
  /** Whether it was pasted without a record, typically because a deserializer rejects it. */
  readonly isAlone?: boolean
}

export type ValueProblem = Pick<Problem, 'code' | 'severity' | 'expected' | 'actual' | 'start'>

export interface ResolvedValue {
  /** `bytes` unless it was decoded. */
  readonly format: ValueKind | 'text' | 'bytes'
  /** The text itself, or JSON. */
  readonly text?: string
  readonly framing?: Framing
  /** Set even if the bytes do not fit it. */
  readonly type?: ValueType
  readonly prefix?: MessagePrefix
  /** A wrong schema often decodes without an error, so only an id is certain. */
  readonly match?: 'id' | 'fits'
  /** The bytes at its end that are not decoded as its data. */
  readonly suffix?: Suffix | undefined
  readonly problem?: ValueProblem | undefined
}

/** Shorter values, such as numbers, fit some schema by chance. */
const MIN_UNFRAMED_BYTES = 9

export const describeType = ({ kind, name }: ValueType): string => `${KIND_NAMES[kind]} ${name}`.trimEnd()

/** Its `type` only says which files it needs. */
export const isEncryptedValue = ({ problem }: ResolvedValue): boolean => problem?.code === 'value-encrypted'

/** Never throws on bytes. */
export function resolveValue(bytes: Uint8Array, context: ValueContext): ResolvedValue {
  const value = resolveAsIs(bytes, context)
  if (value.format === 'json' || value.format === 'text' || isEncryptedValue(value)) return value
  // Lengths inside these would no longer fit if bytes had been replaced.
  if (value.type?.files.length === 0 && value.text !== undefined) return value
  const lost = findReplacement(bytes, value.framing?.length)
  return lost < 0 ? value : resolveReplaced(bytes, lost, value, context)
}

/** Nothing from the first lost byte on is decoded: numbers and lengths after it would be wrong. */
function resolveReplaced(bytes: Uint8Array, lost: number, value: ResolvedValue, context: ValueContext): ResolvedValue {
  const { framing, type, prefix, match } = value
  if (type && prefix && areReplacementsContent(bytes, prefix.end, type)) return value
  const problem = warn('replacement-characters', '', '', lost)
  const unknown = { format: 'bytes', suffix: { kind: 'replaced', start: lost }, problem } as const
  if (lost < (framing?.length ?? 0)) return unknown
  // A guess from damaged bytes is worth nothing.
  const isMeant = match === 'id' || findTopicSchema(context) !== undefined || context.schemas.all.length === 1
  if (!type || !prefix || !isMeant || lost < prefix.end) return { ...unknown, framing }
  const start = type.kind === 'protobuf' ? findFieldsEnd(bytes, prefix.end, lost) : lost
  return { ...unknown, framing, type, prefix, ...(match === 'id' && { match }), suffix: { kind: 'replaced', start } }
}

function resolveAsIs(bytes: Uint8Array, context: ValueContext): ResolvedValue {
  const { schemas, headers, part } = context
  const framing = (headers && detectHeader(headers, part)) ?? detectPrefix(bytes, schemas)
  if (!framing) return resolveUnframed(bytes, context)
  if (framing.isCompressed === true) {
    const content = decompressLoaded('zlib', bytes.subarray(framing.length))
    if (content && !content.problem) return resolvePayload(content.bytes, 0, framing, context)
    return { format: 'bytes', framing, problem: content && warn('wrong-form', 'zlib data', 'a broken stream') }
  }
  const framed = resolvePayload(bytes, framing.length, framing, context)
  if (framed.format !== 'bytes' || isKnownId(framing, context) || framing.length === 0) return framed
  const windowed = part === 'key' ? resolveNumericStoreKey(bytes, context.topic) : undefined
  if (windowed) return windowed
  // Plain Avro can start like a prefix.
  const unframed = resolveUnframed(bytes, context)
  return unframed.format === 'avro' && unframed.problem?.severity !== 'warning' ? unframed : framed
}

const isKnownId = (framing: Framing, { schemas, part, topic }: ValueContext): boolean =>
  findById(schemas, framing, part, topic) !== undefined

/** Like `resolveValue`, for the data that follows a schema id at `start`. */
export function resolvePayload(
  bytes: Uint8Array,
  start: number,
  framing: Framing,
  context: ValueContext,
): ResolvedValue {
  const byId = findById(context.schemas, framing, context.part, context.topic)
  const value = resolveWith(byId, bytes, start, framing, context)
  if (byId?.doubt === undefined) return value
  return { ...value, match: 'fits', problem: value.problem ?? remark('schema-ambiguous', byId.doubt, framing.id) }
}

function resolveWith(
  byId: ValueSchema | undefined,
  bytes: Uint8Array,
  start: number,
  framing: Framing,
  context: ValueContext,
): ResolvedValue {
  const { schemas, headers = [], part } = context
  const chosen = byId ?? findTopicSchema(context)
  const attempt = chosen && tryChosen(bytes, start, chosen, framing)
  // A producer can ignore the rule that encrypts, and random bytes can fit by chance.
  const isCertain = byId !== undefined && byId.isEncrypted !== true
  if (attempt?.isExact === true) return toResolved(attempt, framing, isCertain ? 'id' : 'fits')
  if (isAvroContainer(bytes, start)) return { ...explainContainer(bytes, start, true), framing }
  const json = resolveJson(bytes, start)
  if (json) {
    const isUndeclared = byId && byId.kind !== 'json' && !declaresJson(headers, part)
    const problem = isUndeclared ? warn('json-encoding', KIND_NAMES[byId.kind], byId.file, start) : json.problem
    return { ...json, framing, type: JSON_TYPE, ...(byId && { match: 'id' }), ...(problem && { problem }) }
  }
  const encrypting = chosen && [chosen, ...(chosen.rivals ?? [])].find(({ isEncrypted }) => isEncrypted)
  if (encrypting) {
    const problem = remark('value-encrypted', encrypting.file, '', start)
    return { format: 'bytes', framing, type: encrypting.select({})[0], ...(byId && { match: 'id' }), problem }
  }
  if (byId) {
    const misnamed = hasAllFields(attempt) ? undefined : resolveMisnamed(bytes, start, byId, attempt, framing)
    if (misnamed) return misnamed
    if (attempt) return resolveMisfit(bytes, start, attempt, framing, schemas, 'id')
    const problem =
      start < bytes.length && listMessagePrefixes(bytes, start, framing)[0]?.indexes
        ? warn('wrong-message-index', `no message in ${byId.file}`, '', start)
        : warn('wrong-schema', 'its schema', 'the prefix names a message that the file lacks', start)
    return { format: 'bytes', framing, match: 'id', problem }
  }
  const guess = findFit(bytes, start, schemas.unbound, framing)
  if (guess) {
    const value = toResolved(guess, framing, 'fits')
    const other = value.problem ? undefined : findOtherVersion(bytes, start, guess, schemas.unbound, framing)
    if (!other) return value
    const doubt = `${guess.type.name} differs between ${guess.file} and ${other.file}, and both fit`
    return { ...value, problem: remark('schema-ambiguous', doubt, '') }
  }
  const nearest = attempt ?? findMisfit(bytes, start, schemas, { framing, isAlone: context.isAlone })
  if (nearest) return resolveMisfit(bytes, start, nearest, framing, schemas)
  const problem =
    findWrongWidth(bytes, framing, schemas) ?? remark('schema-missing', schemas.unbound.length, framing.id)
  return { format: 'bytes', framing, problem }
}

/** A JSON document, also before a suffix. */
function resolveJson(bytes: Uint8Array, start: number): ResolvedValue | undefined {
  const text = readJsonDocument(bytes.subarray(start))
  if (text !== undefined) return { format: 'json', text }
  if (bytes[start] !== 0x7b && bytes[start] !== 0x5b) return undefined
  // JSON has no zero byte, and both padding and a time begin with one.
  const end = bytes.indexOf(0, start)
  const suffix = end < 0 ? undefined : findSuffix(bytes, end)
  const before = suffix && readJsonDocument(bytes.subarray(start, end))
  if (!suffix || before === undefined) return undefined
  return { format: 'json', text: before, type: JSON_TYPE, suffix, problem: explainSuffix(bytes, suffix, 'the JSON') }
}

/** Protobuf data that fits another message of its file than its indexes name. */
function resolveMisnamed(
  bytes: Uint8Array,
  start: number,
  schema: ValueSchema,
  attempt: DecodeAttempt | undefined,
  framing: Framing,
): ResolvedValue | undefined {
  const prefix = schema.kind === 'protobuf' ? listMessagePrefixes(bytes, start, framing)[0] : undefined
  const other = prefix?.indexes && tryPrefixes(bytes, schema, [{ ...prefix, indexes: undefined }])
  if (other?.isExact !== true) return undefined
  const named = attempt && !attempt.prefix.fault ? attempt : undefined
  const what = named ? named.type.name : `no message in ${schema.file}`
  // The named message may only be outdated, so its names are kept if they can be.
  const shown = named && !(named.result instanceof ValueError) ? named : other
  const problem = warn('wrong-message-index', what, other.type.name, start)
  return { ...toResolved(shown, framing, shown === named ? 'id' : 'fits'), problem }
}

function resolveUnframed(bytes: Uint8Array, context: ValueContext): ResolvedValue {
  const { schemas, isAlone = false, expectsPrefix = false } = context
  const chosen = findTopicSchema(context)
  if (isAvroContainer(bytes, 0)) return explainContainer(bytes, 0, chosen !== undefined || expectsPrefix)
  const json = resolveJson(bytes, 0)
  if (json?.suffix) return json
  if (json) {
    const [fit, ...others] = isAlone ? findKafkaJsonFits(json.text!) : []
    if (fit) return { ...json, problem: remark('kafka-json', `${fit.name} v${fit.version}`, others.length) }
    const isWrong = expectsPrefix || (chosen !== undefined && chosen.kind !== 'json')
    const problem = isWrong || isAlone ? (isWrong ? warn : remark)('prefix-missing', 'JSON', bytes[0]!) : undefined
    return { ...json, problem }
  }
  const text = decodePlainText(bytes)
  const attempt = chosen && tryChosen(bytes, 0, chosen)
  // Protobuf that consists of strings looks like text after a line break.
  const mayGuess = bytes.length > 0 && (isAlone || text === undefined || bytes[0] === 0x0a)
  const candidates = isAlone || bytes.length >= MIN_UNFRAMED_BYTES ? schemas.all : schemas.unbound
  const fit = attempt?.isExact === true ? attempt : mayGuess ? findFit(bytes, 0, candidates) : undefined
  const lacksPrefix = (what: string) =>
    bytes.length > 0 && (expectsPrefix || isAlone)
      ? (expectsPrefix ? warn : remark)('prefix-missing', what, bytes[0]!)
      : undefined
  if (fit) {
    const value = toResolved(fit, undefined, 'fits')
    return { ...value, problem: value.problem ?? lacksPrefix(KIND_NAMES[fit.type.kind]) }
  }
  const own = resolveMsgpack(bytes) ?? (context.part === 'key' ? resolveStoreKey(bytes, context.topic) : undefined)
  if (own) {
    const name = describeType(own.type!)
    return {
      ...own,
      problem: own.suffix ? explainSuffix(bytes, own.suffix, name) : expectsPrefix ? lacksPrefix(name) : undefined,
    }
  }
  const nearest = attempt ?? (isAlone ? findMisfit(bytes, 0, schemas, { isAlone }) : undefined)
  // Protobuf that consists of strings is still text with a newline after it.
  if (text !== undefined && !(nearest?.suffix && bytes[0] === 0x0a))
    return { format: 'text', text, problem: lacksPrefix('text') }
  if (nearest) return resolveMisfit(bytes, 0, nearest, undefined, schemas)
  return { format: 'bytes', problem: lacksPrefix('binary data') }
}

/** `isUnexpected`: whether the topic or the prefix promises a single record. */
function explainContainer(bytes: Uint8Array, start: number, isUnexpected: boolean): ResolvedValue {
  const { error, schemaWarning = '', ...value } = resolveContainer(bytes, start)
  const problem = (isUnexpected || error || schemaWarning ? warn : remark)(
    'avro-container',
    schemaWarning,
    error?.message ?? '',
    error?.offset ?? start,
  )
  return { ...value, problem }
}

const findTopicSchema = ({ schemas: { bound }, part, topic }: ValueContext): ValueSchema | undefined =>
  bound.size === 0 ? undefined : bound.get(`${part}:${topic ?? ''}`)

function toResolved({ type, prefix, result }: DecodeAttempt, framing?: Framing, match?: 'id' | 'fits'): ResolvedValue {
  const isApicurio = framing?.name === 'confluent' && prefix.nameEnd !== undefined
  const text = result instanceof ValueError ? undefined : result.json
  return {
    format: text === undefined ? 'bytes' : type.kind,
    text,
    framing: isApicurio ? { ...framing, name: 'apicurio-3' } : framing,
    type,
    prefix,
    match,
    ...(prefix.fault && text !== undefined && { problem: explainIndexes(prefix, type, framing) }),
  }
}

function explainIndexes({ fault, end }: MessagePrefix, { name }: ValueType, framing?: Framing): ValueProblem {
  if (fault === 'kept') return warn('message-index-not-skipped', name, end)
  if (fault === 'missing') return warn('message-index-missing', name, '', end)
  return warn('message-index-form', name, fault === 'unsigned' ? 'zigzag encoding' : 'a count', framing?.length)
}

function explainSuffix(bytes: Uint8Array, { kind, start }: Suffix, after: string): ValueProblem {
  const code = kind === 'newline' ? 'trailing-newline' : kind === 'padding' ? 'trailing-zeros' : 'window-suffix'
  // A windowed key is not a mistake.
  return (code === 'window-suffix' ? remark : warn)(code, after, bytes.length - start, start)
}

/** A value that does not fit exactly. A suffix is the cause, unless another schema has fields for those bytes. */
function resolveMisfit(
  bytes: Uint8Array,
  start: number,
  attempt: DecodeAttempt,
  framing: Framing | undefined,
  schemas: Schemas,
  match?: 'id',
): ResolvedValue {
  const { suffix, type } = attempt
  const other = findFit(bytes, start, schemas.all, framing)
  if (!suffix || (other && type.kind === 'avro' && other.type.name === type.name))
    return {
      ...toResolved(attempt, framing, match),
      problem: explainMisfit(bytes, start, attempt, other, framing, schemas),
    }
  const value = toResolved(attempt, framing, match ?? 'fits')
  return { ...value, suffix, problem: value.problem ?? explainSuffix(bytes, suffix, describeType(type)) }
}

function explainMisfit(
  bytes: Uint8Array,
  start: number,
  attempt: DecodeAttempt,
  other: DecodeAttempt | undefined,
  framing: Framing | undefined,
  schemas: Schemas,
): ValueProblem {
  const { type, result } = attempt
  const name = `${describeType(type)} (${attempt.file})`
  if (!(result instanceof ValueError) && result.unknownFields)
    return warn('unknown-fields', name, result.unknownFields.join(', '), start)
  const second = detectPrefix(bytes.subarray(start), schemas)
  if (second && findFit(bytes, start + second.length, schemas.all, second))
    return warn('prefix-not-skipped', second.length, second.id, start)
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
  'schema-ambiguous',
  'wrong-schema',
  'value-encrypted',
  'bytes-left-over',
  'unknown-fields',
  'prefix-missing',
  'prefix-not-skipped',
  'id-width',
  'replacement-characters',
  'trailing-newline',
  'trailing-zeros',
  'window-suffix',
  'message-index-missing',
  'message-index-form',
  'message-index-not-skipped',
  'wrong-message-index',
  'json-encoding',
  'avro-container',
  'kafka-json',
  'values-closed',
])

/** Whether it concerns an application's key or value. The frame around it is valid Kafka. */
export const isValueProblem = ({ code }: Problem): boolean => VALUE_PROBLEMS.has(code)
