/**
 * The one conversion between versions. It decides nothing: it reports what it added and what it lost, and its callers
 * refuse or tell.
 *
 *     values -> move ------------> fit ---------------> the same way back
 *               conversions.ts     carry-over.ts,       what does not return is lost
 *                                  new-fields.ts
 */
import { type ApiInfo, getApi } from '../../catalog/apis.ts'
import { headerVersionOf, messageOf, resolveHeader, type Side } from '../../frame/header.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedStruct, StructValue } from '../../schema/types.ts'
import { type AddedField, carryOver, type Fitting, listLosses, type Loss } from './carry-over.ts'
import { convertBody, type Notes, type Underivable } from './conversions.ts'
import { createFillerLookup, type FillOptions } from './new-fields.ts'

export const PARTS = ['header', 'body'] as const

export type FrameValues = Readonly<Record<(typeof PARTS)[number], StructValue>>

export interface Subject {
  readonly api: ApiInfo
  readonly side: Side
}

export const subjectOf = ({ subject }: Layout): Subject => ({ api: getApi(subject.apiKey!)!, side: subject.side! })

export const valuesOf = (layout: Layout): FrameValues =>
  ({ header: partOf(layout, 'header') ?? {}, body: partOf(layout, 'body') }) as FrameValues

export const structsOf = ({ api, side }: Subject, version: number): Record<keyof FrameValues, ResolvedStruct> => ({
  header: resolveHeader(side, headerVersionOf(api, side, version)),
  body: resolveMessage(messageOf(api, side), version),
})

export const createNotes = (): Notes => ({ derived: new Map() })

/** The values in the fields where version `to` expects them. Its new fields have no value yet. */
export const moveValues = (
  { api, side }: Subject,
  { header, body }: FrameValues,
  from: number,
  to: number,
  notes = createNotes(),
): FrameValues => ({
  header: { ...header, requestApiVersion: to },
  body: convertBody(api[side], body, from, to, notes),
})

/** Records keep their bytes unless `mapRecords` is given. */
export type ConvertOptions = FillOptions & Pick<Fitting, 'mapRecords'>

export interface FittedValues {
  readonly values: FrameValues
  /** The body's new fields, by path. */
  readonly added: ReadonlyMap<string, AddedField>
}

/** Completes values that were moved to `version`, and leaves out those that it has no field for. */
export function fitValues(
  subject: Subject,
  { header, body }: FrameValues,
  version: number,
  options: ConvertOptions & Pick<Fitting, 'derived'>,
): FittedValues {
  const structs = structsOf(subject, version)
  const fitting = { ...options, added: new Map(), findFiller: createFillerLookup(subject.api[subject.side], options) }
  const values = {
    header: carryOver(structs.header, header, 'header', { added: new Map() }),
    body: carryOver(structs.body, body, 'body', fitting),
  }
  return { values, added: fitting.added }
}

export interface ConvertedValues extends FittedValues {
  /** A default in a field that the version lacks is no loss, nor is a value that only repeats the given request. */
  readonly lost: readonly Loss[]
  /** The paths of the untagged fields that the version lacks, whatever their values. */
  readonly absent: readonly string[]
  readonly underivable: Underivable | undefined
}

export function convertValues(
  subject: Subject,
  given: FrameValues,
  from: number,
  to: number,
  options: Omit<ConvertOptions, 'usesStandIns'> = {},
): ConvertedValues {
  const notes = createNotes()
  const moved = moveValues(subject, given, from, to, notes)
  const { values, added } = fitValues(subject, moved, to, { request: options.request, derived: notes.derived })
  const request = options.request && convertBody(subject.api.request, options.request, to, from, createNotes())
  const back = fitValues(subject, moveValues(subject, values, to, from), from, { request })
  const structs = structsOf(subject, from)
  const own = moveValues(subject, given, from, from)
  const lost = PARTS.flatMap((part) => listLosses(structs[part], own[part], back.values[part], part, back.added))
  return {
    values: options.mapRecords ? fitValues(subject, values, to, options).values : values,
    added,
    lost: lost.map((loss) => (loss.path === notes.loss?.path ? { ...loss, ...notes.loss } : loss)),
    absent: [...back.added.values()].flatMap(({ path, field }) => (field.tag < 0 ? path : [])),
    underivable: notes.underivable,
  }
}

/** The same for a nested structure, which has no rules of its own. `from` can be another structure. */
export function convertStruct(
  from: ResolvedStruct,
  given: StructValue,
  to: ResolvedStruct,
): { readonly value: StructValue; readonly lost: readonly Loss[] } {
  const value = carryOver(to, given, '', { added: new Map() })
  const absent = new Map<string, AddedField>()
  const back = carryOver(from, value, '', { added: absent })
  return { value, lost: listLosses(from, given, back, '', absent) }
}

/** The losses that change what a message means. */
export const withoutImplied = (lost: readonly Loss[]): Loss[] => lost.filter(({ isImplied }) => !isImplied)

/** A string that is not UTF-8 has no value that would give its bytes again. */
export const findInvalidText = ({ problems }: Layout): string | undefined =>
  problems.find(({ code }) => code === 'bad-utf8')?.path
