/** Scores bytes as a record's key or value, so that this reading is ranked with frames and batches. */
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { isProtobuf } from '../../nested/protobuf/wire-format.ts'
import { type Framing, listMessagePrefixes } from '../../nested/registry/framing.ts'
import { type ResolvedValue, resolveValue } from '../../nested/values/resolve.ts'
import type { Schemas } from '../../nested/values/types.ts'
import { RECORD_VALUE } from '../../nested/values/value-rows.ts'
import type { Candidate } from './candidates.ts'
import { isText } from '../score/value-scores.ts'
import { CONCLUSIVE_VALUE, NO_EVIDENCE, PROVEN_VALUE, SCHEMA_ID_SCORES, VALUE_SCORES } from '../weights.ts'

const VALUE_SPEC: FrameSpec = { format: `reading:${RECORD_VALUE}` }

export const isValueSpec = ({ format }: FrameSpec): boolean => format === VALUE_SPEC.format

const MAX_BYTES = 8 << 20
/** Only this many bytes at the start are searched for strings. */
const MAX_SCANNED_BYTES = 256
const MIN_STRING_LENGTH = 4

/** Problems of a value whose fields were all read. */
const HARMLESS_PROBLEMS: readonly string[] = [
  'schema-ambiguous',
  'prefix-missing',
  'trailing-newline',
  'trailing-zeros',
  'window-suffix',
  'message-index-missing',
  'message-index-form',
  'message-index-not-skipped',
  'wrong-message-index',
]

export function readAsValue(bytes: Uint8Array, schemas: Schemas): Candidate {
  const value = bytes.length > MAX_BYTES ? undefined : resolveValue(bytes, { schemas, part: 'value', isAlone: true })
  return { spec: VALUE_SPEC, clean: true, score: value ? scoreValue(bytes, value) : NO_EVIDENCE }
}

/** Magic byte and schema id. */
const PREFIX_BYTES = 5

/** Each failed split costs one decode of a value. */
const MAX_FAILED_SPLITS = 20

/**
 * Several values: the next one begins with the same prefix, or with the id of a schema. It follows kcat's newline, or the
 * exact end of a value, as when each line of hex is one.
 */
export function splitValues(bytes: Uint8Array, schemas: Schemas): Range[] {
  const { bound, all } = schemas
  const id = int32At(bytes, 1)
  const isBound = bound.has(`id:${id}`)
  const starts = [0]
  let failed = 0
  const endsValue = (end: number): boolean => {
    if (all.length === 0 || failed === MAX_FAILED_SPLITS) return false
    const { type, problem } = resolveValue(bytes.subarray(starts.at(-1), end), { schemas, part: 'value' })
    const isExact = type !== undefined && (!problem || problem.code === 'schema-ambiguous')
    if (!isExact) failed++
    return isExact
  }
  // Otherwise these are sizes of frames.
  const isPrefix = bytes[0] === 0 && id > 0 && (isBound || (id % 256 !== 0 && bytes[4 + (id >> 8)] !== 0x0a))
  for (let at = PREFIX_BYTES + 1; isPrefix && at + PREFIX_BYTES < bytes.length; at++) {
    const next = bytes[at] === 0 ? int32At(bytes, at + 1) : 0
    if (next === 0 || (next !== id && !(isBound && bound.has(`id:${next}`)))) continue
    if (bytes[at - 1] === 0x0a || endsValue(at)) starts.push(at)
  }
  return starts.map((start, i) => ({ start, end: starts[i + 1] ?? bytes.length }))
}

function scoreValue(bytes: Uint8Array, { format, framing, match, type, problem }: ResolvedValue): number {
  if (format === 'json' || problem?.code === 'avro-container') return CONCLUSIVE_VALUE
  if (problem?.code === 'schema-ambiguous' && problem.actual !== '') return CONCLUSIVE_VALUE
  const fits = type !== undefined && (!problem || HARMLESS_PROBLEMS.includes(problem.code))
  if (match === 'id') return fits ? CONCLUSIVE_VALUE : PROVEN_VALUE
  // A few bytes fit some schema by chance, and zeros fit many.
  const shown = VALUE_SCORES.explainedByte * bytes.subarray(0, MAX_SCANNED_BYTES).filter((byte) => byte !== 0).length
  if (fits) return shown + (framing ? VALUE_SCORES.withPrefix : VALUE_SCORES.withoutPrefix)
  if (problem?.code === 'id-width') return Math.min(PROVEN_VALUE, shown + VALUE_SCORES.wrongIdWidth)
  if (problem?.code === 'replacement-characters') return bytes[0] === 0 ? PROVEN_VALUE - 1 : 0
  if (framing) return Math.min(PROVEN_VALUE - 1, scoreId(framing) + scorePayload(bytes, framing))
  return type && bytes[0] !== 0 ? VALUE_SCORES.fitsNoSchema : NO_EVIDENCE
}

/**
 * A size starts with 00 too. Read as a prefix, it gives an id of 256 times as much, whose last byte is the 00 that most API
 * keys and correlation ids begin with. Registries count from 1, and Confluent Cloud from 100,001.
 */
function scoreId({ id, name }: Framing): number {
  if (typeof id === 'string') return name === 'confluent-guid' ? SCHEMA_ID_SCORES.guid : SCHEMA_ID_SCORES.otherText
  if (id % 256 === 0) return SCHEMA_ID_SCORES.likeSize
  if (id < (name === 'apicurio-2' ? 2 ** 16 : 2 ** 12) || (id > 100_000 && id < 110_000)) return SCHEMA_ID_SCORES.usual
  if (id < 2 ** 16) return SCHEMA_ID_SCORES.below64k
  return id < 2 ** 20 ? SCHEMA_ID_SCORES.below1m : SCHEMA_ID_SCORES.huge
}

/** Protobuf after message indexes, or strings whose lengths are written as in Avro. */
function scorePayload(bytes: Uint8Array, framing: Framing): number {
  const { length: start } = framing
  const isMessage = listMessagePrefixes(bytes, start, framing).some(
    ({ end }) => bytes.length - end >= MIN_STRING_LENGTH && isProtobuf(bytes.subarray(end)),
  )
  if (isMessage) return VALUE_SCORES.typicalPayload
  for (let at = start; at < Math.min(bytes.length, MAX_SCANNED_BYTES); at++) {
    const length = bytes[at]! / 2
    if (!Number.isInteger(length) || length < MIN_STRING_LENGTH || isText(bytes[at]!) || at + length >= bytes.length)
      continue
    if (bytes.subarray(at + 1, at + 1 + length).every(isText) && !isText(bytes[at + 1 + length] ?? 0))
      return VALUE_SCORES.typicalPayload
  }
  return 0
}
