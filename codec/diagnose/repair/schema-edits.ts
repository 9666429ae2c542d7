/**
 * The ways in which an encoder's schema can differ from Kafka's in one field. An edit omits a field, adds one, or changes
 * its width or the encoding of its length. It applies wherever that field occurs. `edit-search.ts` tries them.
 */
import { resolveMessage } from '../../schema/resolve.ts'
import type { FieldSchema, ResolvedField, ResolvedMessage } from '../../schema/types.ts'
import { OPEN } from '../../schema/versions.ts'
import type { ExplanationCode } from '../diagnosis.ts'
import { EDIT_COSTS } from '../weights.ts'
import { createSlot, type FieldBoundary, grammarOfField, type GrammarSlot } from './grammar.ts'
import { type EncoderMistake, type ExtraField, repeatedMistakesIn } from './mistakes.ts'

export interface SchemaEdit extends EncoderMistake {
  /** What it does, and to a field of which name. Equal for the same edit in two structs. */
  readonly change: string
  /** Whether the field is as another version has it, so that the encoder only lacks a condition. */
  readonly ignoresVersion: boolean
}

/** The mistakes in one slot that change its field. Tag buffers are left out: as edits, they hide forgotten fields. */
const FIELD_CHANGES: ReadonlySet<ExplanationCode> = new Set([
  'field-missing',
  'integer-width',
  'classic-length',
  'compact-length',
  'length-form',
])

/** One extra byte is the mistake `tags-surplus`, or else too little to tell. */
const UNNAMED_WIDTHS = [2, 4, 8]

const bySlot = new WeakMap<GrammarSlot, readonly SchemaEdit[]>()

/** The edits at a slot, in the order of their bytes: first the fields that can be added before it, then its own changes. */
export function editsAt(slot: GrammarSlot): readonly SchemaEdit[] {
  if (!bySlot.has(slot)) bySlot.set(slot, [...addedFields(slot), ...addedNumbers(slot), ...changedField(slot)])
  return bySlot.get(slot)!
}

/** Whether an edit adds bytes for which no version has a field. */
export const isUnnamed = ({ extra }: SchemaEdit): boolean => extra !== undefined && !extra.place.field

const adding = (cost: number, extra: ExtraField): SchemaEdit => ({
  code: 'field-surplus',
  cost,
  encode: () => false,
  extra,
  change: `add ${extra.place.name}`,
  ignoresVersion: extra.place.field !== undefined,
})

function addedFields(before: GrammarSlot): SchemaEdit[] {
  return before.boundaries.flatMap((boundary) =>
    boundary.absent.flatMap((schema) => {
      const field = resolveAbsent(boundary, schema)
      if (!field) return []
      const grammar = grammarOfField(boundary.message, field, boundary.path)
      const place = createSlot('gap', `${boundary.path}.${field.name}`, 0, undefined, field)
      return adding(EDIT_COSTS.fieldOfOtherVersion, { before, grammar, place })
    }),
  )
}

const ALL_VERSIONS = { lo: 0, hi: OPEN }

/** The field as the nearest version has it, but with the lengths and tag buffers of the message's own version. */
function resolveAbsent({ message }: FieldBoundary, field: FieldSchema): ResolvedField | undefined {
  if (!field.versions) return undefined
  const nearest = Math.min(Math.max(message.version, field.versions.lo), field.versions.hi)
  const alone: ResolvedMessage['schema'] = {
    ...message.schema,
    validVersions: ALL_VERSIONS,
    flexibleVersions: message.flexible ? ALL_VERSIONS : null,
    fields: [field],
  }
  return resolveMessage(alone, nearest).fields[0]
}

/** Bytes after the last field of a message are the mistake `surplus-bytes`. */
function addedNumbers(before: GrammarSlot): SchemaEdit[] {
  const [boundary] = before.boundaries
  const endsMessage = before.kind === 'tags' && !before.next
  if (!boundary || endsMessage) return []
  const place = createSlot('gap', before.field ? before.path : boundary.path, 0, undefined)
  return UNNAMED_WIDTHS.map((width) =>
    adding(EDIT_COSTS.unnamedBytes, { before, grammar: createSlot('integer', '', width, undefined), place }),
  )
}

function changedField(slot: GrammarSlot): SchemaEdit[] {
  if (slot.inHeader) return []
  return repeatedMistakesIn(slot)
    .filter((mistake) => FIELD_CHANGES.has(mistake.code) && isPlainForm(mistake, slot))
    .map((mistake) => {
      const isForgotten = mistake.code === 'field-missing' && slot.isOfLaterVersion
      const { width } = { ...slot.encoding, ...mistake.encode(slot) }
      const cost = isForgotten ? EDIT_COSTS.forgottenField : mistake.cost
      return { ...mistake, cost, change: `${slot.name} in width ${width}`, ignoresVersion: isForgotten }
    })
}

/** A schema can give a length another width, but no other byte order or offset. */
function isPlainForm({ code, encode }: EncoderMistake, slot: GrammarSlot): boolean {
  const { width, plus, littleEndian } = { ...slot.encoding, ...encode(slot) }
  return code !== 'length-form' || (typeof width === 'number' && plus === 0 && !littleEndian)
}
