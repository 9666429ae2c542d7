/** In which versions of its message a field is sent, and how. */
import type { FieldSchema, MessageSchema, VersionRange } from '../../../codec/index.ts'

/** Consecutive versions in which a field is encoded the same way. */
export interface FieldSpan {
  readonly from: number
  readonly to: number
  readonly kind: 'absent' | 'plain' | 'flexible' | 'tagged'
  /** The encoding in words, such as `compact length, nullable`. */
  readonly description: string
}

const within = (version: number, range: VersionRange | undefined): boolean =>
  range !== null && range !== undefined && version >= range.lo && version <= range.hi

/** The history of a field over all versions of its message, oldest first. */
export function fieldHistory(field: FieldSchema, message: MessageSchema): FieldSpan[] {
  const spans: FieldSpan[] = []
  const valid = message.validVersions
  if (valid === null) return spans
  for (let version = valid.lo; version <= valid.hi; version++) {
    const { kind, description } = encodingAt(field, message, version)
    const last = spans.at(-1)
    if (last?.kind === kind && last.description === description) spans[spans.length - 1] = { ...last, to: version }
    else spans.push({ from: version, to: version, kind, description })
  }
  return spans
}

function encodingAt(
  field: FieldSchema,
  message: MessageSchema,
  version: number,
): Pick<FieldSpan, 'kind' | 'description'> {
  if (!within(version, field.versions)) return { kind: 'absent', description: describeAbsence(field, message, version) }
  // A field's own `flexibleVersions` overrides the message's. Null means that it is never compact.
  const own = field.flexibleVersions
  const flexible = within(version, own === undefined ? message.flexibleVersions : own)
  const parts: string[] = []
  const tagged = within(version, field.taggedVersions)
  if (tagged) parts.push(`tagged field ${String(field.tag ?? 0)}`)
  const hasLength = /^(string|bytes|records|\[\])/.test(field.type)
  if (hasLength) parts.push(flexible ? 'compact length' : field.type === 'string' ? 'int16 length' : 'int32 length')
  if (within(version, field.nullableVersions)) parts.push('nullable')
  return {
    kind: tagged ? 'tagged' : hasLength && flexible ? 'flexible' : 'plain',
    description: parts.join(', ') || 'sent',
  }
}

/** For a version after the field was removed, names the field that replaced it, if there is exactly one. */
function describeAbsence(field: FieldSchema, message: MessageSchema, version: number): string {
  const end = field.versions?.hi
  const instead = end === undefined || version <= end ? [] : findReplacements(field, message, end + 1)
  return instead.length === 1 ? `replaced by ${instead[0]!}` : 'not sent'
}

/** Sibling fields that first appear in the version where this one was removed: its likely replacements. */
function findReplacements(field: FieldSchema, message: MessageSchema, version: number): readonly string[] {
  return (
    siblingsOf(field, message)
      ?.filter((other) => other !== field && other.versions?.lo === version)
      .map(({ name }) => name) ?? []
  )
}

function siblingsOf(field: FieldSchema, message: MessageSchema): readonly FieldSchema[] | undefined {
  const lists = [message.fields, ...message.commonStructs.map(({ fields }) => fields)]
  for (let list = lists.pop(); list !== undefined; list = lists.pop()) {
    if (list.includes(field)) return list
    for (const { fields } of list) if (fields) lists.push(fields)
  }
  return undefined
}

/** Formats a span's versions: `3`, or `0 to 8`. */
export const spanVersions = ({ from, to }: FieldSpan): string =>
  from === to ? String(from) : `${String(from)} to ${String(to)}`
