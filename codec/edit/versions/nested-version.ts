/** Encodes nested content again when the number that says what it is changes: its version, its record type, or its API. */
import { concat } from '../../bytes/byte-arrays.ts'
import { encodeScalar } from '../../bytes/scalars.ts'
import { type ApiInfo, getApi, listKnownApis, stableVersion } from '../../catalog/apis.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { messageOf } from '../../frame/header.ts'
import { formatNamed, REQUEST } from '../../frame/nested-formats.ts'
import { partOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape } from '../../layout/shape.ts'
import { encodeBody } from '../../message/encode.ts'
import { structValue } from '../../message/value.ts'
import { hasVersionInBody } from '../../nested/catalog-formats.ts'
import { decodeNested } from '../../nested/decode-nested.ts'
import type { NestedFormat } from '../../nested/nested-format.ts'
import { changesBetween } from '../../schema/changes.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { MessageSchema, ResolvedMessage, StructValue } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'
import { encodeNode } from '../encode-node.ts'
import { changeVersion, type Filling } from './change-version.ts'
import { convertStruct, withoutImplied } from './convert-values.ts'

/** A row whose value says how the bytes around it are read. */
interface Lead {
  readonly kind: 'version' | 'recordType' | 'controlType' | 'apiVersion' | 'apiKey'
  /** The row of those bytes; 0 if they are the whole layout. */
  readonly carrier: number
}

/** The names that such rows have. Every keystroke is tested against them. */
export const LEAD_PATH = /(?:^|\.)(?:[vV]ersion|apiKey|apiVersion|Type)$/

function findLead(layout: Layout, row: number): Lead | undefined {
  const { words, name, field } = layout.shape(row)
  if (row < 1 || !LEAD_PATH.test(name)) return undefined
  const parent = layout.parent(row)
  if (words === 'value.version') return { kind: 'version', carrier: parent }
  if (words === 'value.recordType' || words === 'value.apiKey') return { kind: 'recordType', carrier: parent }
  const message = messageOfShape(layout.shape(parent))
  if (!message || !field) return undefined
  if (message.schema.name === 'ControlRecordTypeSchema') return { kind: 'controlType', carrier: parent }
  if (message.schema.name === 'RequestHeader') {
    const carrier = layout.parent(parent)
    const isRequest = carrier === 0 || layout.shape(carrier).format === REQUEST.name
    return isRequest ? { kind: name === 'apiKey' ? 'apiKey' : 'apiVersion', carrier } : undefined
  }
  const isInBody = field === message.fields[0] && hasVersionInBody(message.schema) && formatOf(layout, parent)
  return isInBody ? { kind: 'version', carrier: parent } : undefined
}

/** Whether content follows the value of this row, in an edit with `follow`. */
export const leadsContent = (layout: Layout, row: number): boolean => findLead(layout, row) !== undefined

/** The nested format that a row is opened with. */
export function formatOf(layout: Layout, carrier: number): NestedFormat | undefined {
  const name = carrier === 0 ? layout.subject.format : layout.shape(carrier).format
  return name === undefined ? undefined : formatNamed(name)
}

const contentOf = (layout: Layout, carrier: number): Uint8Array =>
  carrier === 0 ? layout.bytes : layout.content(carrier)!

/** Receives the names of the values that an edit loses, and the new fields that are not at their defaults. */
export interface EditReport {
  readonly dropped: Set<string>
  readonly filled: Filling[]
}

export interface NewContent {
  readonly carrier: number
  readonly bytes: Uint8Array
}

/**
 * The nested content around `row` once that has this value; what that loses or makes up is added to `report`. Undefined if the
 * row leads nothing, the value names nothing known, or the content cannot be read: then only the number is written.
 */
export function convertContent(layout: Layout, row: number, value: number, report: EditReport): NewContent | undefined {
  const lead = findLead(layout, row)
  if (!lead || value === layout.value(row)) return undefined
  // It throws for a number that does not fit, as a plain edit does.
  encodeNode(layout, row, value, layout.path(row))
  const isRequest = lead.kind === 'apiKey' || lead.kind === 'apiVersion'
  const bytes = (isRequest ? convertRequest : convertStructure)(layout, row, lead, value, report)
  return bytes && { carrier: lead.carrier, bytes }
}

/** The content with another value in one of its leads, and where that lead is. */
function withLead(layout: Layout, carrier: number, values: ReadonlyMap<number, number>): Uint8Array {
  const content = contentOf(layout, carrier)
  const base = layout.end(carrier) - content.length
  const parts: Uint8Array[] = []
  let at = 0
  for (const [row, value] of values) {
    parts.push(content.subarray(at, layout.start(row) - base), encodeNode(layout, row, value, layout.path(row)))
    at = layout.end(row) - base
  }
  return concat([...parts, content.subarray(at)])
}

const isSound = ({ problems }: Layout): boolean => problems.every(({ severity }) => severity === 'info')

/** Versions of nested structures are below this. */
const MAX_VERSIONS = 16
const ALL_VERSIONS = Array.from({ length: MAX_VERSIONS }, (_, version) => version)

/** The content as it is, or under the version that its bytes have, if a wrong one was typed before. */
function readStructure(layout: Layout, row: number, lead: Lead, format: NestedFormat): Layout | undefined {
  const versions = lead.kind === 'version' ? ALL_VERSIONS : []
  for (const version of [Number(layout.value(row)), ...versions]) {
    const read = decodeNested(withLead(layout, lead.carrier, new Map([[row, version]])), format)
    if (read.subject.schema && isSound(read)) return read
  }
  return undefined
}

function convertStructure(
  layout: Layout,
  row: number,
  lead: Lead,
  value: number,
  report: EditReport,
): Uint8Array | undefined {
  const format = formatOf(layout, lead.carrier)
  if (!format) return undefined
  const values = new Map([[row, value]])
  // The version after a KRaft record's type may not exist for another type.
  if (layout.shape(row).words === 'value.apiKey' && layout.shape(row + 1).words === 'value.version')
    values.set(row + 1, 0)
  const relabelled = decodeNested(withLead(layout, lead.carrier, values), format)
  const message = messageOfShape(relabelled.shape(0))
  if (!message) return undefined
  if (lead.kind === 'controlType') return relabelled.bytes
  const old = readStructure(layout, row, lead, format)
  if (!old && lead.kind === 'version') return undefined
  const { field } = layout.shape(row)
  const given = { ...(old && (structValue(old.tape, 0) as StructValue)), ...(field && { [field.key]: value }) }
  const leads = relabelled
    .children(0)
    .filter((child) => layout.shape(row).words !== undefined && isLeadRow(relabelled, child))
  const head = relabelled.bytes.subarray(0, leads.length === 0 ? 0 : relabelled.end(leads.at(-1)!))
  const body = carryInto(message, old && messageOfShape(old.shape(0)), given, report)
  return concat([head, encodeBody(message, body)])
}

/** `given` is a value of `old`, if that could be read. */
function carryInto(
  message: ResolvedMessage,
  old: ResolvedMessage | undefined,
  given: StructValue,
  report: EditReport,
): StructValue {
  const { value, lost } = convertStruct(old ?? message, given, message)
  for (const { name } of withoutImplied(lost)) report.dropped.add(name)
  return value
}

const isLeadRow = (layout: Layout, row: number): boolean => layout.shape(row).words?.startsWith('value.') === true

function convertRequest(
  layout: Layout,
  row: number,
  lead: Lead,
  value: number,
  report: EditReport,
): Uint8Array | undefined {
  const hasSize = lead.carrier === 0 && layout.subject.hasSize === true
  const content = contentOf(layout, lead.carrier)
  const bytes = hasSize ? content : concat([encodeScalar('int32', content.length, 'size'), content])
  const keyRow = lead.kind === 'apiKey' ? row : row - 1
  const [api, version] = [getApi(Number(layout.value(keyRow))), Number(layout.value(keyRow + 1))]
  const frame =
    lead.kind === 'apiKey'
      ? changeApi(bytes, getApi(value), version, report)
      : api && changeRequestVersion(bytes, api, version, value, report)
  return hasSize ? frame : frame?.subarray(4)
}

function changeRequestVersion(
  bytes: Uint8Array,
  api: ApiInfo,
  from: number,
  to: number,
  report: EditReport,
): Uint8Array | undefined {
  if (!inRange(api.versions, to)) return undefined
  const change = changeVersion({ bytes, version: from }, { api, side: 'request', version: to })
  if (!change) return undefined
  for (const name of change.dropped) report.dropped.add(name)
  report.filled.push(...(change.filled ?? []))
  return change.bytes
}

/** Fields that both APIs have keep their values; the others get their defaults. */
function changeApi(
  bytes: Uint8Array,
  api: ApiInfo | undefined,
  oldVersion: number,
  report: EditReport,
): Uint8Array | undefined {
  if (!api) return undefined
  const old = decodeFrame(bytes)
  const version = Math.max(api.versions.lo, Math.min(oldVersion, stableVersion(api)))
  const schema = messageOf(api, 'request')
  const { correlationId = 0, clientId = '' } = (partOf(old, 'header') ?? {}) as StructValue
  const oldBody = partOf(old, 'body') as StructValue | undefined
  if (!oldBody) report.dropped.add('a body that could not be read')
  const oldMessage = oldBody && messageOfShape(old.shape(old.row('body')))
  const body = carryInto(resolveMessage(schema, version), oldMessage, oldBody ?? {}, report)
  return encodeFrame({ side: 'request', apiKey: api.apiKey, version, header: { correlationId, clientId }, body })
}

export interface VersionChoice {
  readonly value: number
  readonly name: string
}

/** What a nested version, or the API key or version inside an Envelope, can be; undefined for other rows. */
export function listVersionChoices(layout: Layout, row: number): readonly VersionChoice[] | undefined {
  const lead = findLead(layout, row)
  if (lead?.kind === 'apiKey' && lead.carrier > 0)
    return listKnownApis().map(({ apiKey, name }) => ({ value: apiKey, name }))
  const schema = lead && findVersionedSchema(layout, row, lead)
  if (!schema?.validVersions) return undefined
  const { lo, hi } = schema.validVersions
  return Array.from({ length: hi - lo + 1 }, (_, i) => ({
    value: lo + i,
    name: i === 0 ? listFields(resolveMessage(schema, lo)) : describeStep(schema, lo + i),
  }))
}

function findVersionedSchema(layout: Layout, row: number, { kind, carrier }: Lead): MessageSchema | undefined {
  if (kind === 'apiVersion' && carrier > 0) {
    const api = getApi(Number(layout.value(row - 1)))
    return api && messageOf(api, 'request')
  }
  const format = kind === 'version' ? formatOf(layout, carrier) : undefined
  if (!format) return undefined
  // With an unknown version the row has no schema. Every schema has a version 0 or 1.
  const readAs = (version: number): MessageSchema | undefined =>
    decodeNested(withLead(layout, carrier, new Map([[row, version]])), format).subject.schema
  return messageOfShape(layout.shape(carrier))?.schema ?? readAs(0) ?? readAs(1)
}

const MAX_NAMED_FIELDS = 3

function listNames(names: readonly string[]): string {
  const rest = names.length - MAX_NAMED_FIELDS
  return names.slice(0, MAX_NAMED_FIELDS).join(', ') + (rest > 0 ? ` and ${String(rest)} more` : '')
}

const listFields = ({ fields }: ResolvedMessage): string => listNames(fields.map(({ name }) => name)) || 'no fields'

function describeStep(schema: MessageSchema, version: number): string {
  const changes = changesBetween(schema, version - 1, version)
  const list = (verb: string, kind: string): string[] => {
    const names = changes
      .filter((change) => change.kind === kind)
      .map(({ path }) => path.slice(path.lastIndexOf('.') + 1))
    return names.length === 0 ? [] : [`${verb} ${listNames([...new Set(names)])}`]
  }
  const flexible = changes.some(({ kind }) => kind === 'flexible') ? ['flexible'] : []
  return (
    [...list('adds', 'field-added'), ...list('removes', 'field-removed'), ...flexible].join('; ') ||
    `same fields as ${String(version - 1)}`
  )
}
