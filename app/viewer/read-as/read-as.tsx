/** The choice of what bytes are read as: the browser's own select, since there are many. */
import { useState } from 'react'
import { decodeAs, listFormats, formatsFor, visibleText, type Layout, type FormatInfo } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { readableKind } from './readable.ts'
import './read-as.css'

interface ReadAsProps {
  readonly layout: Layout
  readonly document: ByteDocument
  readonly row: number
  /** Whether the select is a stop of the tab key; those in a tree are not. */
  readonly stop?: boolean
}

interface ReadingGroup {
  readonly name: string
  readonly formats: readonly Pick<FormatInfo, 'name' | 'label'>[]
}

const GROUP_WORDS: Readonly<Record<string, string>> = {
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

/** The choice for one row; `Found` takes a choice back, `Bytes` keeps the row closed. */
export function ReadAs({ layout, document, row, stop = false }: ReadAsProps) {
  const path = layout.path(row)
  const formats = useDocument(document, (state) => state.formats)
  const chosen = formats.get(path) ?? ''
  const kind = readableKind(layout, row)
  const [groups, setGroups] = useState<readonly ReadingGroup[]>([])
  if (kind === null) return null
  // What fits is looked for when somebody is about to choose, not for every row that is passed over.
  const fill = (): void => setGroups(kind === 'records' ? topicGroups() : groupsFor(bytesAt(layout, row)))
  const known = groups.some(({ formats }) => formats.some(({ name }) => name === chosen))
  return (
    <span className="read-as">
      <select
        aria-label={`Read ${layout.name(row)} as`}
        tabIndex={stop ? 0 : -1}
        value={chosen}
        onFocus={fill}
        onPointerDown={fill}
        onClick={(event) => event.stopPropagation()}
        onChange={(event) => {
          const next = new Map(formats)
          if (event.target.value === '') next.delete(path)
          else next.set(path, event.target.value)
          document.replace({ formats: next })
        }}
      >
        <option value="">{chosen === '' ? 'Read as' : 'Automatic'}</option>
        {kind === 'bytes' && <option value="bytes">Bytes</option>}
        {!known && chosen !== '' && chosen !== 'bytes' && <option value={chosen}>{labelOf(chosen)}</option>}
        {groups.map((group) => (
          <optgroup key={group.name} label={group.name}>
            {group.formats.map(({ name, label }) => (
              <option key={name} value={name}>
                {label}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </span>
  )
}

const bytesAt = (layout: Layout, row: number): Uint8Array =>
  layout.content(row) ?? layout.bytes.subarray(layout.start(row), layout.end(row))

/** Bytes up to which the formats that they look like are offered first: looking at more would stop the page. */
const MOST_LOOKED_AT = 128 * 1024
/** Bytes up to which every format is tried before it is offered as fitting. */
const MOST_TRIED = 64 * 1024

/** Whether the bytes can be read in this format without a problem. */
const readsToEnd = (bytes: Uint8Array, name: string): boolean =>
  decodeAs(bytes, { format: `reading:${name}` }).problems.every(({ severity }) => severity === 'info')

/** What fits first, then the rest by their groups. */
function groupsFor(bytes: Uint8Array): ReadingGroup[] {
  const likely = bytes.length > MOST_LOOKED_AT ? [] : formatsFor(bytes)
  const fitting = likely.filter(({ name }) => bytes.length > MOST_TRIED || readsToEnd(bytes, name))
  const names = new Set(fitting.map(({ name }) => name))
  const groups = new Map<string, FormatInfo[]>()
  for (const format of listFormats()) {
    if (names.has(format.name)) continue
    const group = groups.get(format.group)
    if (group) group.push(format)
    else groups.set(format.group, [format])
  }
  const rest = [...groups].map(([group, formats]) => ({ name: GROUP_WORDS[group] ?? group, formats }))
  return fitting.length === 0 ? rest : [{ name: 'Detect the format', formats: fitting }, ...rest]
}

const topicGroups = (): ReadingGroup[] => [
  {
    name: 'Records of the topic',
    formats: TOPICS.map((topic) => ({ name: `topic:${topic}`, label: topic })),
  },
]

const labelOf = (name: string): string =>
  listFormats().find((one) => one.name === name)?.label ?? visibleText(name.replace(/^topic:/, ''))
