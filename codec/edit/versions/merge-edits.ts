/**
 * Gives set-aside values back after edits. It is a three-way merge of values that were moved to one version: `shown` is
 * what a step made of `full`, and then it became `edited`. Elements are paired by their origins (origins.ts).
 */
import type { ResolvedField, ResolvedStruct, StructValue, Value } from '../../schema/types.ts'
import { findTopicFields } from '../element-keys.ts'
import { isArrayValue, isSameValue, isStructValue, listFields, listLosses, type MemberValue } from './carry-over.ts'
import { checkSources, NEW, type Origins, SOURCES, toSources } from './origins.ts'

/** A value that was set aside and cannot return. Releases up to 2.0.0 stored only its name. */
export interface GivenUp {
  readonly name: string
  /** The array that it was in, if any. */
  readonly array?: string | undefined
  /** What has changed: that array in an unknown way, the topic's name or id, or the records. */
  readonly cause?: 'array' | 'name' | 'id' | 'records'
}

export interface Merging {
  /** Whether the result has what the step filled in. Without that, it has only the user's own values. */
  readonly keepsFillings: boolean
  /** Receives the names of the fields that have a value from the step or the edits, in any element. */
  readonly notes?: { readonly filled: Set<string>; readonly edited: Set<string> }
  /** Called for each set-aside value that has no place any more. */
  readonly onGivenUp?: ((value: GivenUp) => void) | undefined
  /** Called for a record set of `full` that has no place any more. Only its format tells what was set aside. */
  readonly onLostRecords: (full: Uint8Array, why: Omit<GivenUp, 'name'>) => void
}

type Merger<T> = (full: T, shown: T, edited: T) => T

/**
 * `edited`, with the parts of `shown` wherever they are equal, so that a merge in each version can skip those at once.
 * Every other array gets its sources.
 */
export function pairWithShown(shown: MemberValue, edited: MemberValue, origins?: Origins): MemberValue {
  if (!origins && isSameValue(shown, edited)) return shown
  const partOf = (key: string | number): Origins | undefined =>
    origins === 'unknown' ? origins : origins?.parts?.[key]
  if (isArrayValue(shown) && isArrayValue(edited)) {
    const given = origins === 'unknown' ? origins : toSources(origins?.rows, shown.length)
    const sources = checkSources(given, shown.length, edited.length)
    const paired = sources.indexes.map((from, i) => pairWithShown(shown[from], edited[i], partOf(from)) as Value)
    SOURCES.set(paired, sources)
    return paired
  }
  if (!isStructValue(shown) || !isStructValue(edited)) return edited
  return Object.fromEntries(
    Object.entries(edited).map(([key, one]) => [key, pairWithShown(shown[key], one, partOf(key))]),
  ) as StructValue
}

/** `array` names the array whose elements are such structs. */
export function createMerger(struct: ResolvedStruct, merging: Merging, array?: string): Merger<StructValue> {
  const fields = listFields(struct).map((field) => ({ key: field.key, merge: createFieldMerger(field, merging) }))
  const topicFields = findTopicFields(struct)
  return (full, shown, edited) => {
    if (shown === edited && !merging.keepsFillings) return full
    // A stand-in is made from a field that this version lacks, so those stay.
    const merged: Record<string, MemberValue> = { ...edited }
    for (const { key, merge } of fields) merged[key] = merge(full[key], shown[key], edited[key])
    // A hidden id or name would belong to the topic that the element named before.
    for (const { field, other, read, readOther } of topicFields)
      if (shown[field.key] === undefined && readOther(shown) !== readOther(edited)) {
        merged[field.key] = undefined
        if (read(full) !== undefined) merging.onGivenUp?.({ name: field.name, array, cause: other })
      }
    if (full._unknownTaggedFields && isSameValue(shown._unknownTaggedFields, edited._unknownTaggedFields))
      merged._unknownTaggedFields = full._unknownTaggedFields
    return merged as StructValue
  }
}

function createFieldMerger(field: ResolvedField, merging: Merging): Merger<MemberValue> {
  const mergeParts = createPartMerger(field, merging)
  const { notes, keepsFillings } = merging
  return (full, shown, edited) => {
    if (edited === undefined && shown === undefined) return full
    const merged = mergeParts?.(full, shown, edited)
    if (merged !== undefined) return merged
    if (!isSameValue(shown, edited)) {
      notes?.edited.add(field.name)
      return edited
    }
    if (full !== undefined) return full
    notes?.filled.add(field.name)
    return keepsFillings ? edited : undefined
  }
}

/** For a type with parts. The merger returns undefined if the value is to be taken as a whole. */
function createPartMerger({ name, type }: ResolvedField, merging: Merging): Merger<MemberValue> | undefined {
  if (type.kind === 'records')
    return (full, shown, edited) => {
      if (full instanceof Uint8Array && !isSameValue(shown, edited)) merging.onLostRecords(full, { cause: 'records' })
      return undefined
    }
  if (type.kind === 'struct') {
    const merge = createMerger(type.struct, merging)
    return (full, shown, edited) =>
      isStructValue(full) && isStructValue(shown) && isStructValue(edited) ? merge(full, shown, edited) : undefined
  }
  if (type.kind !== 'array') return undefined
  const merge = type.element.kind === 'struct' ? createElementMerger(type.element.struct, merging, name) : undefined
  return (full, shown, edited) => {
    if (!isArrayValue(full) || !isArrayValue(shown) || !isArrayValue(edited)) return undefined
    // A version with room for one element showed only the first.
    const unshown = full.slice(shown.length)
    if (merge && full.length >= shown.length) return [...merge(full, shown, edited), ...unshown]
    return unshown.length > 0 ? [...edited, ...unshown] : undefined
  }
}

const NO_PATHS: ReadonlySet<string> = new Set()

function createElementMerger(struct: ResolvedStruct, merging: Merging, array: string): Merger<readonly Value[]> {
  const merge = createMerger(struct, merging, array)
  return (...arrays) => {
    const [full, shown, edited] = arrays as Three<readonly StructValue[]>
    const { indexes, isUncertain } = checkSources(SOURCES.get(edited), shown.length, edited.length)
    if (indexes.includes(NEW)) merging.notes?.edited.add(NEW_ELEMENT)
    if (isUncertain === true && merging.onGivenUp) {
      const paired = new Set(indexes)
      for (const [i, element] of shown.entries()) if (!paired.has(i)) giveUp(full[i]!, element)
    }
    return indexes.map((from, i) => (from === NEW ? edited[i]! : merge(full[from]!, shown[from]!, edited[i]!)))
  }

  function giveUp(full: StructValue, shown: StructValue): void {
    const why = { array, cause: 'array' } as const
    for (const { name, field, value, isImplied } of listLosses(struct, full, shown, '', NO_PATHS))
      if (field?.type.kind === 'records' && value instanceof Uint8Array) merging.onLostRecords(value, why)
      else if (!isImplied) merging.onGivenUp?.({ name, ...why })
  }
}

type Three<T> = readonly [T, T, T]

/** Among the names of the edited fields, if an element was added. */
export const NEW_ELEMENT = '[]'
