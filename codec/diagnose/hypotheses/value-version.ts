/** Hypothesis: the content of a value is of another version than the number before it says. */
import type { Splice } from '../../bytes/byte-arrays.ts'
import { spliced } from '../../bytes/byte-arrays.ts'
import { uvarintBytes } from '../../bytes/varint.ts'
import { getMessage, hasMessage } from '../../catalog/message-schemas.ts'
import { listRecordTypes } from '../../catalog/record-types.ts'
import { formatNamed } from '../../frame/nested-formats.ts'
import type { Layout } from '../../layout/layout.ts'
import { decodeNested } from '../../nested/decode-nested.ts'
import type { FieldSchema, MessageSchema } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'
import { int16Bytes, int32Bytes } from './change-bytes.ts'
import type { ExplanationDetails } from '../diagnosis.ts'
import { decodesCleanly, listSuspectValues, severeProblems } from '../severe-problems.ts'
import { plausibility } from '../score/plausibility.ts'
import type { FixAttempt, Probe } from './probe.ts'
import { writtenAt } from '../../bytes/written-length.ts'
import { checksumChanges } from './records.ts'

export function valueVersion(probe: Probe): Iterable<FixAttempt> {
  if (severeProblems(probe.layout).length === 0) return inNestedValues(probe)
  return probe.layout.subject.kind === 'value' ? inWholeValue(probe) : []
}

function* inWholeValue(probe: Probe): Iterable<FixAttempt> {
  const { spec, layout, bytes } = probe
  const name = spec.format.slice(spec.format.indexOf(':') + 1)
  const value: VersionedValue = { layout, row: 0, start: 0, content: bytes, name, read: layout.subject.read }
  for (const { version, ...fitting } of fittingVersions(probe, value))
    yield { code: 'value-version', spec: { ...spec, version }, fixedSpec: spec, ...describeFix(layout, [fitting]) }
}

/** Corrects nested values in one fix, because a producer gives all of them the same version. */
function* inNestedValues(probe: Probe): Iterable<FixAttempt> {
  const { opened, spec, bytes } = probe
  const found: Fitting[] = []
  for (const row of listSuspectValues(opened)) {
    const best = bestVersion(probe, row, found.at(-1)?.version)
    if (best) found.push(best)
  }
  if (found.length === 0) return
  const attempt = describeFix(opened, found)
  const sums = checksumChanges(probe.read(spliced(bytes, attempt.changes), spec))
  yield { code: 'value-version', spec, fixedSpec: spec, ...attempt, changes: [...attempt.changes, ...sums] }
}

/** The version that fits best; `likely` if that fits, because it was right for the value before. */
function bestVersion(probe: Probe, row: number, likely?: number): Fitting | undefined {
  const { opened } = probe
  const format = formatNamed(opened.shape(row).format ?? '')
  const content = opened.content(row)
  if (!format || !content) return undefined
  const start = opened.end(row) - content.length
  const read = (changed: Uint8Array): Layout => decodeNested(changed, format)
  if (decodesCleanly(probe.meter.count(read(content)))) return undefined
  const value: VersionedValue = { layout: opened, row, start, content, name: format.name, read }
  const [same] = likely === undefined ? [] : fittingVersions(probe, value, [likely])
  if (same) return same
  return [...fittingVersions(probe, value)].sort((a, b) => plausibility(b.layout) - plausibility(a.layout))[0]
}

interface VersionedValue {
  readonly layout: Layout
  /** The row with the value's rows below it. */
  readonly row: number
  readonly start: number
  readonly content: Uint8Array
  /** The name of its format. */
  readonly name: string
  readonly read: (bytes: Uint8Array) => Layout
}

interface Fitting {
  readonly version: number
  /** The new version, in the bytes of the whole layout. */
  readonly change: Splice
  readonly found: number
  /** The value with that version. */
  readonly layout: Layout
}

const WRITERS = { int16: int16Bytes, int32: int32Bytes, uvarint: uvarintBytes } as const

const isWritable = (code: string | undefined): code is keyof typeof WRITERS => code !== undefined && code in WRITERS

/** Where a value has its version, and how it is written. Some structures have it in their first field. */
function locateVersion({ layout, row, start, name }: VersionedValue): { readonly at: number; readonly code?: string } {
  const lead = layout.children(row).find((child) => layout.shape(child).words === 'value.version')
  if (lead !== undefined) return { at: layout.start(lead), code: layout.shape(lead).code }
  const first = hasMessage(name) ? getMessage(name).fields[0] : undefined
  return first?.name.toLowerCase() === 'version' ? { at: start, code: first.type } : { at: start }
}

/** The versions that fit a value, the newest first. */
function* fittingVersions({ meter }: Probe, value: VersionedValue, versions = allVersions()): Iterable<Fitting> {
  const { content, start: from, read } = value
  const { at, code } = locateVersion(value)
  const written = isWritable(code) ? writtenAt(content, at - from, code) : undefined
  if (!isWritable(code) || !written) return
  for (const version of versions) {
    if (version === written.value || !meter.mayTry) continue
    const bytes = WRITERS[code](version)
    const layout = meter.count(read(spliced(content, [{ start: at - from, end: written.end, bytes }])))
    const change = { start: at, end: written.end + from, bytes }
    if (decodesCleanly(layout)) yield { version, change, found: written.value, layout }
  }
}

let cachedVersions: readonly number[] | undefined

/** The versions that values can have, the newest first. */
function allVersions(): readonly number[] {
  if (cachedVersions) return cachedVersions
  const newest = Math.max(...listRecordTypes().map(({ versions }) => Number(versions.split('-').at(-1))))
  return (cachedVersions = Array.from({ length: newest + 1 }, (_, i) => newest - i))
}

function describeFix(
  layout: Layout,
  all: readonly Omit<Fitting, 'version'>[],
): Pick<FixAttempt, 'at' | 'facts'> & { changes: Splice[] } {
  const { change, found, layout: value } = all[0]!
  const { start: offset, end } = change
  return {
    changes: all.map((one) => one.change),
    at: { offset, end, path: () => layout.path(layout.at(offset)) },
    facts: factsOf(value, found),
  }
}

function factsOf({ subject: { schema, version: right = 0 } }: Layout, found: number): ExplanationDetails {
  const isKnown = inRange(schema?.validVersions ?? null, found)
  const added = [...fieldsOf(schema ?? {})].filter(
    ({ versions }) => isKnown && inRange(versions, found) && !inRange(versions, right),
  )
  const since = added.filter((field) => !added.some((parent) => parent.fields?.includes(field)))
  return {
    schema: schema?.name ?? 'value',
    found,
    known: Number(isKnown),
    right,
    since: since.map(({ name }) => name).join(', '),
  }
}

/** All fields of a message, at any depth. */
function* fieldsOf({ fields, commonStructs = [] }: Partial<MessageSchema>): Iterable<FieldSchema> {
  for (const field of [...(fields ?? []), ...commonStructs.flatMap((struct) => struct.fields)]) {
    yield field
    yield* fieldsOf({ fields: field.fields ?? [] })
  }
}
