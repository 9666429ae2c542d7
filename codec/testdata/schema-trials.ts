/**
 * Trials with an encoder whose schema differs from Kafka's in one or two fields. The values of a sound frame are encoded
 * with the edited schema, so the diagnosis's table of edits plays no part. For tests and benchmarks only.
 */
import { concat, sameBytes, spliced } from '../bytes/byte-arrays.ts'
import { type Cause, type Diagnosis, type Explanation, listRepairs } from '../diagnose/diagnosis.ts'
import { int32Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import { sampleValue } from '../edit/samples.ts'
import { allPaths } from '../layout/all-paths.ts'
import type { Layout } from '../layout/layout.ts'

import { encodeBody } from '../message/encode.ts'
import { structValue } from '../message/value.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { FieldSchema, MessageSchema, ResolvedStruct, StructValue, Value } from '../schema/types.ts'
import { inRange, OPEN } from '../schema/versions.ts'
import { isSure, layoutOf, seededPick, type SoundFrame, type Trial } from './diagnosis-trials.ts'
import { namesField, withoutIndexes } from './loop-trials.ts'

type EditKind = 'add' | 'omit' | 'width' | 'length'

interface SchemaEdit {
  readonly kind: EditKind
  /** The path of the field, with `[]` for each index. */
  readonly field: string
  /** What the encoder's schema has for it. */
  readonly edited: FieldSchema
}

interface SchemaTrial extends Trial {
  readonly edits: readonly SchemaEdit[]
}

/** The edits of each kind of encoder, and the share in percent of first causes that must be right. */
export const SCHEMA_SLIPS: readonly { name: string; kinds: readonly (EditKind | 'any')[]; goal: number }[] = [
  { name: 'a field of another version in every element', kinds: ['add'], goal: 90 },
  { name: 'two edits of the schema', kinds: ['any', 'any'], goal: 60 },
]

const EVERY_KIND: readonly EditKind[] = ['add', 'omit', 'width', 'length']
const ALL = { lo: 0, hi: OPEN }
const INTEGER_TYPES = ['int16', 'int32', 'int64']
const hasLength = ({ type }: FieldSchema): boolean => /^(?:string|bytes|\[\].*)$/.test(type)

/** A field that only other versions have, with the fields inside it as the nearest of those versions has them. */
function withoutCondition(field: FieldSchema, version: number): FieldSchema {
  const nearest = Math.min(Math.max(version, field.versions!.lo), field.versions!.hi)
  const pin = (one: FieldSchema): FieldSchema => ({
    ...one,
    versions: ALL,
    nullableVersions: inRange(one.nullableVersions, nearest) ? ALL : null,
    ...(one.fields && {
      fields: one.fields.filter((inner) => inner.tag === undefined && inRange(inner.versions, nearest)).map(pin),
    }),
  })
  return pin(field)
}

/** What one field can become. An omitted struct or array of structs would be several fields. */
function variantsOf(kind: EditKind, field: FieldSchema, schema: MessageSchema, version: number): FieldSchema[] {
  if (field.tag !== undefined || inRange(field.versions, version) === (kind === 'add')) return []
  switch (kind) {
    case 'add':
      return field.versions ? [withoutCondition(field, version)] : []
    case 'omit':
      return /^[a-z]/.test(field.type.replace('[]', '')) && field.type !== 'records'
        ? [{ ...field, versions: null }]
        : []
    case 'width':
      return /^int\d/.test(field.type)
        ? INTEGER_TYPES.filter((type) => type !== field.type).map((type) => ({ ...field, type }))
        : []
    case 'length': {
      // The lengths of strings in an array follow that of the array, which would be two changes.
      const isOneLength = hasLength(field) && field.type !== '[]string'
      return isOneLength ? [{ ...field, flexibleVersions: inRange(schema.flexibleVersions, version) ? null : ALL }] : []
    }
  }
}

const pathInside = (path: string, { type }: FieldSchema): string => (type.startsWith('[]') ? `${path}[]` : path)

/** The edits of a kind in the structs that the frame has. */
function listEdits(layout: Layout, kind: EditKind): SchemaEdit[] {
  const { schema, version } = layout.subject
  const present = new Set(Array.from(allPaths(layout), withoutIndexes))
  const visit = (fields: readonly FieldSchema[], path: string): SchemaEdit[] =>
    (present.has(path) ? fields : []).flatMap((one) => {
      const field = `${path}.${one.name}`
      const own = variantsOf(kind, one, schema!, version!).map((edited) => ({ kind, field, edited }))
      return [...own, ...visit(one.fields ?? [], pathInside(field, one))]
    })
  return visit(schema!.fields, 'body')
}

function editFields(fields: readonly FieldSchema[], path: string, edits: readonly SchemaEdit[]): FieldSchema[] {
  return fields.map((original) => {
    const own = `${path}.${original.name}`
    const field = edits.find((edit) => edit.field === own)?.edited ?? original
    return field.fields ? { ...field, fields: editFields(field.fields, pathInside(own, field), edits) } : field
  })
}

/** Thrown if a value does not fit a narrower integer. */
class Overflow extends Error {}

/** The value for an edited struct. What the frame lacks comes from `filler`. */
function fitValue(struct: ResolvedStruct, value: StructValue, filler: StructValue | undefined): StructValue {
  const entries = [...struct.fields, ...struct.tagged].map(({ key, type, default: usual }): [string, Value] => {
    const [own, other] = [value[key], filler?.[key]] as (Value | undefined)[]
    if (own === undefined || own === null) return [key, own === null ? null : (other ?? usual)]
    if (type.kind === 'struct') return [key, fitValue(type.struct, own as StructValue, other as StructValue)]
    if (type.kind === 'array' && type.element.kind === 'struct') {
      const { struct: element } = type.element
      const example = (other as StructValue[] | undefined)?.[0]
      return [key, (own as StructValue[]).map((one) => fitValue(element, one, example))]
    }
    const bits = Number(/^int(\d+)$/.exec(type.kind)?.[1] ?? 0)
    if (bits === 0) return [key, own]
    const number = BigInt(own as number | bigint)
    if (BigInt.asIntN(bits, number) !== number) throw new Overflow()
    return [key, bits === 64 ? number : Number(number)]
  })
  return Object.fromEntries(entries)
}

/** The frame as an encoder with these edits writes it. An added field has its default, or an example value. */
function encodeEdited(layout: Layout, edits: readonly SchemaEdit[], hasExamples: boolean): Uint8Array | undefined {
  const { schema, version } = layout.subject
  const edited = { ...schema!, fields: editFields(schema!.fields, 'body', edits) }
  const message = resolveMessage(edited, version!)
  const filler = hasExamples ? (sampleValue(edited, version!, 'populated') as StructValue) : undefined
  const row = layout.row('body')
  try {
    const body = encodeBody(message, fitValue(message, structValue(layout.tape, row) as StructValue, filler))
    const header = layout.bytes.subarray(4, layout.start(row))
    return concat([int32Bytes(header.length + body.length), header, body])
  } catch (error) {
    if (error instanceof Overflow) return undefined
    throw error
  }
}

/** Frame, kinds and fields are drawn uniformly. A draw is repeated if the result is a valid frame too. */
export function* generateSchemaTrials(
  frames: readonly SoundFrame[],
  kinds: readonly (EditKind | 'any')[],
  count: number,
  seed: number,
): Generator<SchemaTrial> {
  const pick = seededPick(seed)
  for (let made = 0; made < count;) {
    const frame = pick(frames)
    const layout = layoutOf(frame)
    const drawn = kinds.map((kind) => pick(listEdits(layout, kind === 'any' ? pick(EVERY_KIND) : kind)))
    const edits = drawn.filter(Boolean)
    if (new Set(edits.map(({ field }) => field)).size < kinds.length) continue
    if (!sameBytes(encodeEdited(layout, [], false)!, frame.bytes)) continue
    const broken = encodeEdited(layout, edits, pick([false, true]))
    if (!broken || layoutOf({ ...frame, bytes: broken }).problems.length === 0) continue
    const isIdle = (edit: SchemaEdit): boolean => sameBytes(encodeEdited(layout, [edit], false)!, frame.bytes)
    if (edits.some(isIdle)) continue
    made++
    yield { ...frame, broken, edits, mistakes: edits.map(({ kind, field }) => `${kind} ${field}`).join(' + ') }
  }
}

const restores = ({ broken, bytes }: Trial, explanation: Explanation): boolean =>
  listRepairs(explanation).some(({ fix }) => sameBytes(spliced(broken, fix.changes), bytes))

const CODES: Record<EditKind, readonly Cause['code'][]> = {
  add: ['field-surplus'],
  omit: ['field-missing'],
  width: ['integer-width'],
  length: ['classic-length', 'compact-length', 'classic-body', 'flexible-body'],
}

/** The value of an omitted field is lost. Then the cause must name each edit's field, alone or among its neighbours. */
function namesEdits({ edits }: SchemaTrial, best: Explanation): boolean {
  const causes = [best, ...(best.also ?? [])]
  const isNamed = (edit: SchemaEdit): boolean =>
    causes.some((cause) => namesField(edit, cause) && (CODES[edit.kind].includes(cause.code) || hasNeighbours(cause)))
  return edits.some(({ kind }) => kind === 'omit') && causes.length === edits.length && edits.every(isNamed)
}

const hasNeighbours = ({ facts }: Cause): boolean => facts.orMissing !== undefined

/** A request whose added field must not be dropped has no rewrite. Its cause then names that field. */
const namesNeededField = ({ edits }: SchemaTrial, { noRewrite }: Explanation): boolean =>
  noRewrite?.reason === 'lost-value' &&
  edits.every(({ kind, field }) => kind === 'add' && field === noRewrite.path.replace(/\[\d+\]/g, '[]'))

/** The first cause is right if its fix or its rewrite restores the frame, or if it names the edits. */
export function judgeSchemaTrial(trial: SchemaTrial, diagnosis: Diagnosis): 'none' | 'right' | 'hedged' | 'sure' {
  const [best] = diagnosis.explanations
  if (!best || best.code !== diagnosis.rootCause?.code) return 'none'
  if (restores(trial, best) || namesEdits(trial, best) || namesNeededField(trial, best)) return 'right'
  return isSure(diagnosis) ? 'sure' : 'hedged'
}
/** The frame as an encoder writes it that has these fields, by name, although their version lacks them. */
export function withFieldsOfOtherVersions(frame: SoundFrame, names: string[], hasExamples = true): Uint8Array {
  const layout = layoutOf(frame)
  const edits = listEdits(layout, 'add').filter(({ edited }) => names.includes(edited.name))
  return encodeEdited(layout, edits, hasExamples)!
}