/** Tries schemas on the bytes of a key or value, with each way in which a prefix can name a message. */
import { findFieldsEnd, findSuffix, type Suffix } from './damage.ts'
import { type Framing, listFaultyPrefixes, listMessagePrefixes, type MessagePrefix } from './framing.ts'
import { type Decoded, ValueError, type ValueSchema, type ValueType } from './types.ts'

/** Schemas that are tried on a value for which none was chosen. */
const MAX_GUESSES = 100

export interface Attempt {
  readonly file: string
  readonly type: ValueType
  readonly prefix: MessagePrefix
  readonly result: Decoded | ValueError
  /** Whether all bytes were used, and all fields are known. */
  readonly isExact: boolean
  /** Set if it would be exact without these bytes at its end. */
  readonly suffix?: Suffix
}

/**
 * The first exact reading with a schema, else one that only has a suffix, else the most likely one. Undefined if the prefix
 * names no message of it.
 */
export function tryDecode(
  bytes: Uint8Array,
  start: number,
  schema: ValueSchema,
  framing?: Framing,
): Attempt | undefined {
  if (schema.kind !== 'protobuf')
    return tryPrefixes(bytes, schema, [{ end: start, isConfluent: framing?.name.startsWith('confluent') }])
  const usual = tryPrefixes(bytes, schema, listMessagePrefixes(bytes, start, framing))
  if (isComplete(usual)) return usual
  const faulty = tryPrefixes(bytes, schema, listFaultyPrefixes(bytes, start, framing))
  return isComplete(faulty) ? faulty : usual
}

/** Whether all fields were read. */
export const isComplete = (attempt: Attempt | undefined): boolean =>
  attempt !== undefined && (attempt.isExact || attempt.suffix !== undefined)

export function tryPrefixes(
  bytes: Uint8Array,
  schema: ValueSchema,
  prefixes: readonly MessagePrefix[],
): Attempt | undefined {
  let best: Attempt | undefined
  for (const prefix of prefixes)
    for (const type of schema.select(prefix)) {
      const result = decodeOrFail(type, bytes, prefix.end)
      const attempt = { file: schema.file, type, prefix, result, isExact: endsAt(result, bytes.length) }
      if (attempt.isExact) return attempt
      if (!best?.suffix) best = withSuffix(attempt, bytes) ?? best ?? attempt
    }
  return best
}

const endsAt = (result: Attempt['result'], end: number): boolean =>
  !(result instanceof ValueError) && result.end === end && !result.unknownFields

/** Avro ends by itself. Protobuf does not, so it fails on a suffix and is read again without it. */
function withSuffix(attempt: Attempt, bytes: Uint8Array): Attempt | undefined {
  const { type, prefix, result } = attempt
  const hasFailed = result instanceof ValueError
  if (hasFailed !== (type.kind === 'protobuf')) return undefined
  const end = hasFailed ? findFieldsEnd(bytes, prefix.end, bytes.length) : result.end
  const suffix = end > prefix.end || prefix.indexesEnd !== undefined ? findSuffix(bytes, end) : undefined
  if (!suffix) return undefined
  const without = hasFailed ? decodeOrFail(type, bytes.subarray(0, end), prefix.end) : result
  return endsAt(without, end) ? { ...attempt, result: without, suffix } : undefined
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

/** The first exact reading. One with a sound prefix comes before one with a faulty prefix. */
export function findFit(
  bytes: Uint8Array,
  start: number,
  among: readonly ValueSchema[],
  framing?: Framing,
): Attempt | undefined {
  let faulty: Attempt | undefined
  for (const schema of listGuessable(among)) {
    const attempt = tryDecode(bytes, start, schema, framing)
    if (attempt?.isExact !== true) continue
    if (!attempt.prefix.fault) return attempt
    faulty ??= attempt
  }
  return faulty
}

/** As an older version of the right schema does. */
export const readsMost = ({ result, prefix }: Attempt, bytes: Uint8Array): boolean =>
  !(result instanceof ValueError) &&
  result.end - prefix.end > bytes.length - result.end &&
  result.json.length > bytes.length / 2 &&
  result.json !== '{}'

/** The reading that gets furthest. */
export function findNearest(
  bytes: Uint8Array,
  start: number,
  among: readonly ValueSchema[],
  framing?: Framing,
): Attempt | undefined {
  const reach = ({ result, suffix }: Attempt): number =>
    result instanceof ValueError
      ? result.offset - bytes.length / 2
      : result.end - (result.unknownFields?.length ?? 0) + (suffix ? bytes.length : 0)
  return listGuessable(among)
    .flatMap((schema) => tryDecode(bytes, start, schema, framing) ?? [])
    .sort((a, b) => reach(b) - reach(a))[0]
}
