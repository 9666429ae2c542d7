/**
 * Gives set-aside values back after edits. It is a three-way merge of values that were moved to one version: `shown` is
 * what a step made of `full`, and then it became `edited`. An element is known by its key, never by its position.
 */
import type { ResolvedField, ResolvedStruct, StructValue, Value } from '../../schema/types.ts'
import { createKeyReader } from '../element-keys.ts'
import { isArrayValue, isSameValue, isStructValue, listFields, listLosses, type MemberValue } from './carry-over.ts'

export interface Merging {
  /** Whether the result has what the step filled in. Without that, it has only the user's own values. */
  readonly keepsFillings: boolean
  /** Receives the names of the fields that have a value from the step or the edits, in any element. */
  readonly notes?: { readonly filled: Set<string>; readonly edited: Set<string> }
  /** Receives the names of set-aside values that have no place any more. */
  readonly givenUp?: Set<string> | undefined
  /** Called for a record set of `full` that has no place any more. Only its format tells what was set aside. */
  readonly onLostRecords: (full: Uint8Array) => void
}

type Merger<T> = (full: T, shown: T, edited: T) => T

/** `edited`, with the parts of `shown` wherever they are equal. A merge in each version can then skip those at once. */
export function shareUnedited(shown: MemberValue, edited: MemberValue): MemberValue {
  if (isSameValue(shown, edited)) return shown
  if (isArrayValue(shown) && isArrayValue(edited)) return edited.map((one, i) => shareUnedited(shown[i], one) as Value)
  if (!isStructValue(shown) || !isStructValue(edited)) return edited
  return Object.fromEntries(
    Object.entries(edited).map(([key, one]) => [key, shareUnedited(shown[key], one)]),
  ) as StructValue
}

export function createMerger(struct: ResolvedStruct, merging: Merging): Merger<StructValue> {
  const fields = listFields(struct).map((field) => ({ key: field.key, merge: createFieldMerger(field, merging) }))
  return (full, shown, edited) => {
    if (shown === edited && !merging.keepsFillings) return full
    // A stand-in is made from a field that this version lacks, so those stay.
    const merged: Record<string, MemberValue> = { ...edited }
    for (const { key, merge } of fields) merged[key] = merge(full[key], shown[key], edited[key])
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
function createPartMerger({ type }: ResolvedField, merging: Merging): Merger<MemberValue> | undefined {
  if (type.kind === 'records')
    return (full, shown, edited) => {
      if (full instanceof Uint8Array && !isSameValue(shown, edited)) merging.onLostRecords(full)
      return undefined
    }
  if (type.kind === 'struct') {
    const merge = createMerger(type.struct, merging)
    return (full, shown, edited) =>
      isStructValue(full) && isStructValue(shown) && isStructValue(edited) ? merge(full, shown, edited) : undefined
  }
  if (type.kind !== 'array') return undefined
  const merge = type.element.kind === 'struct' ? createElementMerger(type.element.struct, merging) : undefined
  return (full, shown, edited) => {
    if (!isArrayValue(full) || !isArrayValue(shown) || !isArrayValue(edited)) return undefined
    // A version with room for one element showed only the first.
    const unshown = full.slice(shown.length)
    if (merge && full.length >= shown.length) return [...merge(full, shown, edited), ...unshown]
    return unshown.length > 0 ? [...edited, ...unshown] : undefined
  }
}

const NO_PATHS: ReadonlySet<string> = new Set()

function createElementMerger(struct: ResolvedStruct, merging: Merging): Merger<readonly Value[]> {
  const merge = createMerger(struct, merging)
  const readKey = createKeyReader(struct)
  const { givenUp, notes } = merging
  return (...arrays) => {
    const [full, shown, edited] = arrays as Three<readonly StructValue[]>
    const sources = matchByKey(shown, edited, readKey)
    if (sources.includes(-1)) {
      notes?.edited.add(NEW_ELEMENT)
      // An element that is gone while another has come may be the same one with a new key.
      const matched = new Set(sources)
      for (const [i, element] of shown.entries())
        if (givenUp && !matched.has(i)) giveUp(struct, full[i]!, element, merging)
    }
    return sources.map((from, i) => (from < 0 ? edited[i]! : merge(full[from]!, shown[from]!, edited[i]!)))
  }
}

type Three<T> = readonly [T, T, T]

/** Among the names of the edited fields, if an element was added. */
export const NEW_ELEMENT = '[]'

function giveUp(struct: ResolvedStruct, full: StructValue, shown: StructValue, merging: Merging): void {
  for (const { name, field, value, isImplied } of listLosses(struct, full, shown, '', NO_PATHS))
    if (field?.type.kind === 'records' && value instanceof Uint8Array) merging.onLostRecords(value)
    else if (!isImplied) merging.givenUp?.add(name)
}

/** For each element after the edits, its index before, or -1. Elements without a unique key match only if none changed. */
function matchByKey(
  before: readonly StructValue[],
  after: readonly StructValue[],
  readKey: ((element: StructValue) => unknown) | undefined,
): number[] {
  const group = (elements: readonly StructValue[]): Map<unknown, number[]> => {
    const groups = new Map<unknown, number[]>()
    for (const [i, element] of elements.entries()) {
      const key = readKey?.(element)
      if (!groups.get(key)?.push(i)) groups.set(key, [i])
    }
    return groups
  }
  const [olds, sources] = [group(before), after.map(() => -1)]
  for (const [key, indexes] of group(after)) {
    const old = olds.get(key) ?? []
    if (old.length !== indexes.length) continue
    const isUnique = readKey !== undefined && old.length === 1
    if (isUnique || old.every((from, i) => isSameValue(before[from], after[indexes[i]!])))
      for (const [i, from] of old.entries()) sources[indexes[i]!] = from
  }
  return sources
}
