/** Which rows can be read in another format, and the formats to offer for each. */
import { decodeAs, type FormatInfo, formatsFor, type Layout, listFormats, visibleText } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { withFormat } from '../../document/source.ts'
import type { MenuGroup } from '../../ui/menu-content.tsx'

const BYTES = new Set<string>(['bytes', 'compactBytes', 'rawBytes'])
const ROLES = new Set<string>(['field', 'element', 'tagData'])

/**
 * How a row can be read differently: `bytes` in a nested format, `records` as those of an internal topic, or not at
 * all.
 */
export function readableKind(layout: Layout, row: number): 'bytes' | 'records' | null {
  if (row < 0 || row >= layout.rowCount) return null
  const { code, role } = layout.shape(row)
  if (role === 'batch' || role === 'message' || code === 'records' || code === 'compactRecords')
    return layout.content(row) === null ? null : 'records'
  return BYTES.has(code) && ROLES.has(role) && layout.content(row) !== null ? 'bytes' : null
}

export interface FormatGroup {
  readonly name: string
  readonly formats: readonly Pick<FormatInfo, 'name' | 'label'>[]
}

const GROUP_LABELS: Readonly<Record<string, string>> = {
  plain: 'Plain values',
  groups: 'Consumer and share groups',
  security: 'Security',
  topics: 'Internal topics',
  control: 'Control records',
  files: 'Files',
  registry: 'Schema registry',
  telemetry: 'Telemetry',
  frames: 'Frames',
}

/** Topics whose records Kafka itself writes. */
const TOPICS = [
  '__consumer_offsets',
  '__transaction_state',
  '__share_group_state',
  '__cluster_metadata',
  '__remote_log_metadata',
]

/**
 * The formats for a row, those that fit first. Trying them takes time, so call it only when the user opens the list.
 */
export const formatGroups = (layout: Layout, row: number): FormatGroup[] =>
  readableKind(layout, row) === 'records' ? topicGroups() : groupsFor(bytesAt(layout, row))

/** Reads the row at `path` in a format; an empty name leaves the choice to the codec. */
export function chooseFormat(document: ByteDocument, path: string, name: string): void {
  document.amend({ formats: withFormat(document.store.getState().formats, path, name || undefined) })
}

/** The "Read as" choices as a submenu; undefined for a row that can be read in only one way. */
export function readAsGroups(document: ByteDocument, layout: Layout, row: number): MenuGroup[] | undefined {
  const kind = readableKind(layout, row)
  if (kind === null) return undefined
  const path = layout.path(row)
  const chosen = document.store.getState().formats.get(path) ?? ''
  const plain = [{ name: '', label: 'Automatic' }, ...(kind === 'bytes' ? [{ name: 'bytes', label: 'Bytes' }] : [])]
  return [{ name: undefined, formats: plain }, ...formatGroups(layout, row)].map(({ name: title, formats }) => ({
    title,
    items: formats.map(({ name, label }) => ({
      label,
      isCurrent: name === chosen,
      onSelect: () => chooseFormat(document, path, name),
    })),
  }))
}

const bytesAt = (layout: Layout, row: number): Uint8Array =>
  layout.content(row) ?? layout.bytes.subarray(layout.start(row), layout.end(row))

/** Up to this size, formats that the bytes resemble are offered first. Scanning more would block the page. */
const MAX_SCANNED_BYTES = 128 * 1024
/** Up to this size, a format is offered first only if the bytes decode in it without a problem. */
const MAX_TRIED_BYTES = 64 * 1024

/** Whether the bytes can be read in this format without a problem. */
const readsToEnd = (bytes: Uint8Array, name: string): boolean =>
  decodeAs(bytes, { format: `reading:${name}` }).problems.every(({ severity }) => severity === 'info')

/** Groups the formats for these bytes: those that fit come first, then the rest by category. */
function groupsFor(bytes: Uint8Array): FormatGroup[] {
  const likely = bytes.length > MAX_SCANNED_BYTES ? [] : formatsFor(bytes)
  const fitting = likely.filter(({ name }) => bytes.length > MAX_TRIED_BYTES || readsToEnd(bytes, name))
  const names = new Set(fitting.map(({ name }) => name))
  const groups = new Map<string, FormatInfo[]>()
  for (const format of listFormats()) {
    if (names.has(format.name)) continue
    const group = groups.get(format.group)
    if (group) group.push(format)
    else groups.set(format.group, [format])
  }
  const rest = [...groups].map(([group, formats]) => ({ name: GROUP_LABELS[group] ?? group, formats }))
  return fitting.length === 0 ? rest : [{ name: 'Detect the format', formats: fitting }, ...rest]
}

const topicGroups = (): FormatGroup[] => [
  {
    name: 'Records of the topic',
    formats: TOPICS.map((topic) => ({ name: `topic:${topic}`, label: topic })),
  },
]

export const labelOf = (name: string): string =>
  listFormats().find((one) => one.name === name)?.label ?? visibleText(name.replace(/^topic:/, ''))
