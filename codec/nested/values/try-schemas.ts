/** Tries schemas on the bytes of a key or value, with each way in which a prefix can name a message. */
import { findFieldsEnd, findSuffix, type Suffix } from './damage.ts'
import { type Framing, listFaultyPrefixes, listMessagePrefixes, type MessagePrefix } from '../registry/framing.ts'
import { indexOf } from '../registry/guess-index.ts'
import { type DecodeResult, type Schemas, ValueError, type ValueSchema, type ValueType } from './types.ts'

/** Schemas whose errors are compared for a value that was given alone and fits none. */
const MAX_COMPARED = 100

export interface DecodeAttempt {
  readonly file: string
  readonly type: ValueType
  readonly prefix: MessagePrefix
  readonly result: DecodeResult | ValueError
  /** Whether all bytes were used, and all fields are known. */
  readonly isExact: boolean
  /** Set if it would be exact without these bytes at its end. */
  readonly suffix?: Suffix
}

/**
 * The first attempt with this schema that is exact, else one that only has a suffix, else the most likely one.
 * Undefined if the prefix names none of its messages.
 */
export function tryDecode(
  bytes: Uint8Array,
  start: number,
  schema: ValueSchema,
  framing?: Framing,
): DecodeAttempt | undefined {
  if (schema.kind !== 'protobuf')
    return tryPrefixes(bytes, schema, [{ end: start, isConfluent: framing?.name.startsWith('confluent') }])
  const usual = tryPrefixes(bytes, schema, listMessagePrefixes(bytes, start, framing))
  if (hasAllFields(usual)) return usual
  const faulty = tryPrefixes(bytes, schema, listFaultyPrefixes(bytes, start, framing))
  return hasAllFields(faulty) ? faulty : usual
}

/** The same for the schema of an id or a topic. If it has rivals, the first that reads all fields. */
export function tryChosen(
  bytes: Uint8Array,
  start: number,
  schema: ValueSchema,
  framing?: Framing,
): DecodeAttempt | undefined {
  let best = tryDecode(bytes, start, schema, framing)
  for (const rival of schema.rivals ?? []) {
    if (best?.isExact === true) break
    const attempt = tryDecode(bytes, start, rival, framing)
    if (attempt?.isExact === true || (hasAllFields(attempt) && !hasAllFields(best))) best = attempt
  }
  return best
}

/** Whether all fields were read. */
export const hasAllFields = (attempt: DecodeAttempt | undefined): boolean =>
  attempt !== undefined && (attempt.isExact || attempt.suffix !== undefined)

export function tryPrefixes(
  bytes: Uint8Array,
  schema: ValueSchema,
  prefixes: readonly MessagePrefix[],
): DecodeAttempt | undefined {
  let best: DecodeAttempt | undefined
  for (const prefix of prefixes)
    for (const type of schema.select(prefix)) {
      const result = decodeOrFail(type, bytes, prefix.end)
      const attempt = { file: schema.file, type, prefix, result, isExact: endsAt(result, bytes.length) }
      if (attempt.isExact) return attempt
      if (!best?.suffix) best = withSuffix(attempt, bytes) ?? best ?? attempt
    }
  return best
}

const endsAt = (result: DecodeAttempt['result'], end: number): boolean =>
  !(result instanceof ValueError) && result.end === end && !result.unknownFields

/** Avro ends by itself. Protobuf does not, so it fails on a suffix and is read again without it. */
function withSuffix(attempt: DecodeAttempt, bytes: Uint8Array): DecodeAttempt | undefined {
  const { type, prefix, result } = attempt
  const hasFailed = result instanceof ValueError
  if (hasFailed !== (type.kind === 'protobuf')) return undefined
  const end = hasFailed ? findFieldsEnd(bytes, prefix.end, bytes.length) : result.end
  const suffix = end > prefix.end || prefix.indexesEnd !== undefined ? findSuffix(bytes, end) : undefined
  if (!suffix) return undefined
  const without = hasFailed ? decodeOrFail(type, bytes.subarray(0, end), prefix.end) : result
  return endsAt(without, end) ? { ...attempt, result: without, suffix } : undefined
}

function decodeOrFail(type: ValueType, bytes: Uint8Array, start: number): DecodeResult | ValueError {
  try {
    return type.decode(bytes, start)
  } catch (error) {
    if (error instanceof ValueError) return error
    // Long names, repeated, can exceed the maximum length of a string.
    if (error instanceof RangeError) return new ValueError(start, 'its JSON would be too large')
    throw error
  }
}

/** The first exact attempt among the schemas. One with a valid prefix comes before one with a faulty prefix. */
export function findFit(
  bytes: Uint8Array,
  start: number,
  among: readonly ValueSchema[],
  framing?: Framing,
): DecodeAttempt | undefined {
  let faulty: DecodeAttempt | undefined
  if (among.length === 0) return undefined
  for (const schema of indexOf(among).listFitting(bytes, start, framing)) {
    const attempt = tryDecode(bytes, start, schema, framing)
    if (attempt?.isExact !== true) continue
    if (!attempt.prefix.fault) return attempt
    faulty ??= attempt
  }
  return faulty
}

/** Other versions of a guessed type that are compared with it. The value is called a guess in any case. */
const MAX_VERSIONS = 4

/** An exact attempt with a type of the same name that gives another value. */
export function findOtherVersion(
  bytes: Uint8Array,
  start: number,
  { file, type, prefix, result }: DecodeAttempt,
  among: readonly ValueSchema[],
  framing: Framing,
): DecodeAttempt | undefined {
  if (among.length < 2) return undefined
  const jsonOf = (decoded: DecodeAttempt['result']): string => (decoded instanceof ValueError ? '' : decoded.json)
  return indexOf(among)
    .listFitting(bytes, start, framing)
    .filter((schema) => schema.file !== file && schema.select(prefix).some(({ name }) => name === type.name))
    .slice(0, MAX_VERSIONS)
    .map((schema) => tryDecode(bytes, start, schema, framing))
    .find((other) => other?.isExact === true && jsonOf(other.result) !== jsonOf(result))
}

/** Whether it decodes more than half of the bytes, as an older version of the right schema does. */
const readsMajority = ({ result, prefix }: DecodeAttempt, bytes: Uint8Array): boolean =>
  !(result instanceof ValueError) &&
  result.end - prefix.end > bytes.length - result.end &&
  result.json.length > bytes.length / 2 &&
  result.json !== '{}'

/** Whether it fails only in the second half of the bytes, as the right schema does on a truncated value. */
const failsLate = ({ result, prefix }: DecodeAttempt, bytes: Uint8Array): boolean =>
  result instanceof ValueError && result.offset - prefix.end > bytes.length - result.offset

/** For a value that fits no schema exactly: the attempt that is worth reporting, if any. */
export function findMisfit(
  bytes: Uint8Array,
  start: number,
  schemas: Schemas,
  { framing, isAlone = false }: { readonly framing?: Framing; readonly isAlone?: boolean },
): DecodeAttempt | undefined {
  const among = framing ? schemas.unbound : schemas.all
  // If some schemas have ids, an unknown id more likely names a missing one.
  const mayBeMeant = isAlone && among.length === schemas.all.length
  const nearest = findClosestFit(bytes, start, among, { framing, withErrors: mayBeMeant })
  if (!nearest || readsMajority(nearest, bytes)) return nearest
  if (!mayBeMeant) return undefined
  const isGivenForValue = schemas.areRemembered !== true
  return isGivenForValue || hasAllFields(nearest) || failsLate(nearest, bytes) ? nearest : undefined
}

/** The attempt that gets furthest. `withErrors` also compares those that fail, which is slow. */
function findClosestFit(
  bytes: Uint8Array,
  start: number,
  among: readonly ValueSchema[],
  { framing, withErrors }: { readonly framing?: Framing; readonly withErrors: boolean },
): DecodeAttempt | undefined {
  if (among.length === 0) return undefined
  const compared = withErrors
    ? among.filter(({ kind, steps }) => kind === 'protobuf' || steps).slice(0, MAX_COMPARED)
    : []
  const reach = ({ result, suffix }: DecodeAttempt): number =>
    result instanceof ValueError
      ? result.offset - bytes.length / 2
      : result.end - (result.unknownFields?.length ?? 0) + (suffix ? bytes.length : 0)
  return [...new Set([...compared, ...indexOf(among).listNearest(bytes, start, framing)])]
    .flatMap((schema) => tryDecode(bytes, start, schema, framing) ?? [])
    .sort((a, b) => reach(b) - reach(a))[0]
}
