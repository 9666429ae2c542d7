/**
 * The mistakes of encoders, as data: in which slots each can occur, and how it changes their encoding. A slot is one
 * number of a frame, such as a value, a length or a count (`grammar.ts`). `search.ts` looks for the mistakes under which
 * a broken frame decodes. A new one goes in `SYSTEMATIC` or `LOCAL`.
 */
import { int32At } from '../../bytes/numbers.ts'
import { LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import type { ExplanationCode } from '../diagnosis.ts'
import { classicWidth, type NumberEncoding, isLength, type GrammarSlot } from './grammar.ts'

export interface EncoderMistake {
  readonly code: ExplanationCode
  /** How unlikely it is: the points that it takes off the `plausibility` of the decoded values. */
  readonly cost: number
  /** What it changes in the slot's encoding; false for a slot in which it cannot occur. */
  readonly encode: (slot: GrammarSlot) => Partial<NumberEncoding> | false
  /** The number that was meant, if it is not the one written, which ends at `end`. NaN rules the mistake out. */
  readonly intended?: (written: number, slot: GrammarSlot, bytes: Uint8Array, end: number) => number
}

type Rule = EncoderMistake['encode']
type Scope = (slot: GrammarSlot) => boolean

const mistake = (
  code: ExplanationCode,
  cost: number,
  encode: Rule,
  intended?: EncoderMistake['intended'],
): EncoderMistake => ({
  code,
  cost,
  encode,
  intended,
})
const only =
  (scope: Scope, rule: Rule): Rule =>
  (slot) =>
    scope(slot) && rule(slot)
/** An encoder that makes both mistakes. In a slot where both can occur, only the first applies. */
const both =
  (a: Rule, b: Rule): Rule =>
  (slot) =>
    a(slot) || b(slot)

const inHeader: Scope = (slot) => slot.inHeader
const inBody: Scope = (slot) => !slot.inHeader
const inElements: Scope = ({ path }) => path.includes('[')
const isString: Scope = ({ kind }) => kind === 'string'
const isArray: Scope = ({ kind }) => kind === 'array'
const isCompact: Scope = ({ encoding }) => encoding.plus === 1
/** The API key and version select the grammar, so they cannot be reinterpreted within it. */
const isValue: Scope = (slot) => slot.kind === 'integer' && (inBody(slot) || slot.name === 'correlationId')

const littleEndian: Rule = ({ kind }) => kind !== 'uuid' && { littleEndian: true }
const noTags: Rule = ({ kind, encoding }) => kind === 'tags' && encoding.width !== 0 && { width: 0 }
const addedTags: Rule = ({ kind, encoding }) => kind === 'tags' && encoding.width === 0 && { width: 1 }
const addedZero: Rule = ({ kind }) => kind === 'gap' && { width: 1 }
const noPlusOne: Rule = (slot) => isCompact(slot) && { plus: 0 }
const classic: Rule = (slot) => isCompact(slot) && { width: classicWidth(slot.kind), plus: 0 }
const compact: Rule = (slot) => isLength(slot) && !isCompact(slot) && { width: 'uvarint', plus: 1 }
const zigzag =
  (plus: number): Rule =>
  (slot) =>
    isCompact(slot) && { width: 'varint', plus }

/** Mistakes that an encoder makes in every slot of a kind. */
export const SYSTEMATIC: readonly EncoderMistake[] = [
  mistake('tags-missing-everywhere', 8, noTags),
  mistake('tags-missing-everywhere', 9, only(inBody, noTags)),
  mistake('tags-missing-everywhere', 10, only(inElements, noTags)),
  mistake('no-plus-one-everywhere', 9, noPlusOne),
  mistake('no-plus-one-everywhere', 11, only(isString, noPlusOne)),
  mistake('no-plus-one-everywhere', 11, only(isArray, noPlusOne)),
  mistake('classic-body', 9, classic),
  mistake('classic-body', 9, both(classic, noTags)),
  mistake('classic-body', 10, only(inBody, both(classic, noTags))),
  mistake('classic-body', 11, only(isString, classic)),
  mistake('classic-body', 11, only(isArray, classic)),
  mistake('flexible-body', 9, only(inBody, compact)),
  mistake('flexible-body', 9, both(only(inBody, compact), addedTags)),
  mistake('flexible-body', 10, only(inBody, both(compact, addedTags))),
  mistake('tags-surplus', 12, only(inBody, addedTags)),
  mistake('header-little-endian', 9, only(inHeader, littleEndian)),
  mistake('header-little-endian', 9, (slot) => inHeader(slot) && !isString(slot) && littleEndian(slot)),
  mistake('little-endian-everywhere', 6, littleEndian),
  mistake('little-endian-everywhere', 10, only(inBody, littleEndian)),
  mistake('little-endian-everywhere', 12, only(isLength, littleEndian)),
  mistake('little-endian-everywhere', 12, only(inBody, only(isLength, littleEndian))),
  mistake('zigzag-length', 16, zigzag(1)),
  mistake(
    'length-form',
    14,
    only(isString, () => ({ width: 4, plus: 0 })),
  ),
]

const OTHER_LENGTHS: readonly (readonly [cost: number, Partial<NumberEncoding>])[] = [
  [12, { width: 'uvarint', plus: 0 }],
  [12, { width: 2, plus: 0 }],
  [12, { width: 4, plus: 0 }],
  [13, { width: 2, plus: 1 }],
  [13, { width: 4, plus: 1 }],
  [18, { width: 'varint', plus: 0 }],
  [18, { width: 2, plus: 0, littleEndian: true }],
  [18, { width: 4, plus: 0, littleEndian: true }],
]

/** Mistakes in one slot. Of those that encode a slot alike, the first names it. */
const LOCAL: readonly EncoderMistake[] = [
  mistake('header-tags-missing', 5, only(inHeader, noTags)),
  mistake('header-tags-surplus', 5, only(inHeader, addedTags)),
  mistake(
    'header-tags-in-body',
    5,
    only(({ path }) => path === 'header', addedZero),
  ),
  mistake(
    'header-little-endian',
    9,
    only(({ path }) => path === 'header.apiKey', littleEndian),
  ),
  mistake(
    'records-length',
    8,
    ({ kind }) => kind === 'records' && {},
    (_, __, bytes, end) => lengthOfBatches(bytes, end) || NaN,
  ),
  mistake(
    'null-marker',
    7,
    ({ kind }) => kind === 'marker' && {},
    () => -1,
  ),
  mistake('tags-missing', 8, noTags),
  mistake(
    'tags-surplus',
    8,
    both(
      addedTags,
      only(({ name }) => name === '_tags', addedZero),
    ),
  ),
  mistake('tags-surplus', 11, addedZero),
  mistake('no-plus-one', 8, noPlusOne),
  mistake('classic-length', 10, classic),
  mistake('compact-length', 10, compact),
  mistake('little-endian-length', 13, (slot) => isLength(slot) && !isCompact(slot) && littleEndian(slot)),
  ...[0, 1].map((plus) => mistake('zigzag-length', 16, zigzag(plus), (length) => (length > 0 ? length : NaN))),
  ...OTHER_LENGTHS.map(([cost, encoding]) =>
    mistake(
      'length-form',
      cost,
      only(isLength, () => encoding),
    ),
  ),
  // Kafka's own structs have few tagged fields.
  ...[1, 2, 3, 4, 5].map((count) => mistake('tag-count-missing', 10, noTags, () => count)),
  ...[2, 4, 8].map((width) =>
    mistake(
      'integer-width',
      19,
      only(isValue, () => ({ width })),
    ),
  ),
  mistake(
    'field-missing',
    18,
    (slot) => inBody(slot) && !slot.path.endsWith(']') && (isValue(slot) || slot.kind === 'bool') && { width: 0 },
    (_, { field }) => Number(field?.default),
  ),
]

const bySlot = new WeakMap<GrammarSlot, readonly EncoderMistake[]>()

/** The local mistakes that can occur in a slot. */
export function mistakesIn(slot: GrammarSlot): readonly EncoderMistake[] {
  const cached = bySlot.get(slot)
  if (cached) return cached
  const seen = new Set([Object.values(slot.encoding).join()])
  const found = LOCAL.filter(({ encode, intended }) => {
    const change = encode(slot)
    if (!change || intended) return change
    const key = Object.values({ ...slot.encoding, ...change }).join()
    return !seen.has(key) && seen.add(key)
  })
  bySlot.set(slot, found)
  return found
}

/** The smallest message of magic 0, without offset and size. */
const MIN_MESSAGE = 14

/** The total size of the complete batches or messages from `start` on. */
export function lengthOfBatches(bytes: Uint8Array, start: number): number {
  let at = start
  while (at + MAGIC_OFFSET < bytes.length && bytes[at + MAGIC_OFFSET]! <= 2) {
    const length = int32At(bytes, at + 8)
    if (length < MIN_MESSAGE || length > bytes.length - at - LOG_OVERHEAD) break
    at += LOG_OVERHEAD + length
  }
  return at - start
}
