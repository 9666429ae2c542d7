/** The lengths, counts, checksums and fields that followed an edit, found by comparing the rows before and after it. */
import { elementName, hexDigits, type Layout, leadsContent, type Region } from '../../../codec/index.ts'
import type { DocumentState, LastEdit } from '../../document/byte-document.ts'

export interface SideEffect {
  readonly name: string
  readonly region: Region
  /** Undefined for fields that came or went: `after` is then `added` or `removed`. */
  readonly before: string | undefined
  readonly after: string
  readonly isChecksum: boolean
}

export const SIDE_EFFECTS_TITLE = 'Your edit also changed'

const COMPUTED = new Set(['count', 'compactCount', 'measure', 'compactMeasure', 'prefix', 'checksum', 'tagCount'])
/** Fields of a batch header that are recomputed when its records change. */
const FOLLOW_RECORDS = new Set(['batch.lastOffsetDelta', 'batch.maxTimestamp', 'batch.baseTimestamp'])
const WATERMARKS = new Set(['HighWatermark', 'LastStableOffset'])
/** Rows that a parent can have many of. */
const REPEATED = new Set(['element', 'record', 'batch', 'message', 'tag', 'recordHeader', 'entry'])
const PREFIXED = new Set(['string', 'compactString', 'bytes', 'compactBytes'])

/**
 * Lists an edit's side effects, from the edited field outwards. A compressed batch that is still being opened shows its
 * previous content.
 */
export function findSideEffects(edit: LastEdit, now: Pick<DocumentState, 'layout' | 'opened'>): SideEffect[] {
  const inner = now.opened.flatMap(({ path, layout }) => {
    const before = edit.opened.find((old) => old.path === path)?.layout
    return before && layout && edit.path.startsWith(layout.path(0)) ? [{ path, before, layout }] : []
  })
  return [
    ...inner.flatMap(({ before, layout }) => compareLayouts(before, layout, edit, edit.path)),
    ...compareLayouts(
      edit.layout,
      now.layout,
      edit,
      now.layout.row(edit.path) < 0 ? (inner[0]?.path ?? edit.path) : edit.path,
    ),
  ]
}

function compareLayouts(before: Layout, after: Layout, { op }: LastEdit, path: string): SideEffect[] {
  const effects: SideEffect[] = []
  const edited = after.row(path)
  const line = edited < 0 ? [] : after.lineage(edited)
  // The path of a moved or removed element now names another one.
  if (op === 'move' || op === 'remove') line.pop()
  const isResized = (old: number, row: number): boolean =>
    before.end(old) - before.start(old) !== after.end(row) - after.start(row)

  const isReshaped = op === 'set' && edited >= 0 && leadsContent(after, edited)
  const added = new Set<string>()
  const removed = new Set<string>()

  const compare = (old: number, row: number): void => {
    const { role, code, region, words = '', name: ownName } = after.shape(row)
    const note = (name: string, read: (layout: Layout, row: number) => string): void => {
      const [was, is] = [read(before, old), read(after, row)]
      if (was !== is) effects.push({ name, region, before: was, after: is, isChecksum: role === 'checksum' })
    }
    if (after.isLeaf(row)) {
      const isDerived = COMPUTED.has(role) || FOLLOW_RECORDS.has(words) || WATERMARKS.has(ownName)
      if (PREFIXED.has(code)) note(`${elementName(after, row)} length`, readLength)
      else if (row !== edited && isDerived) note(nameOf(after, row), readNumber)
      return
    }
    const [olds, rows] = [splitChildren(before, old), splitChildren(after, row)]
    if (isReshaped) {
      const [had, has] = [listFieldNames(before, olds.single), listFieldNames(after, rows.single)]
      for (const name of has) if (!had.includes(name)) added.add(name)
      for (const name of had) if (!has.includes(name)) removed.add(name)
    }
    const pairs = rows.single.flatMap((child) => {
      const partner = olds.single.find((one) => before.shape(one).name === after.shape(child).name)
      return partner === undefined ? [] : [[partner, child] as const]
    })
    // Once elements were added, removed or moved, those at the same index are no longer the same ones.
    if (olds.repeated.length === rows.repeated.length) {
      const touched = rows.repeated.flatMap((child, i) =>
        line.includes(child) || isResized(olds.repeated[i]!, child) ? [[olds.repeated[i]!, child] as const] : [],
      )
      if (touched.length === 1) pairs.push(touched[0]!)
    }
    for (const [partner, child] of pairs.sort((a, b) => b[1] - a[1]))
      if (after.isLeaf(child) || line.includes(child) || isResized(partner, child) || after.depth(child) === 1)
        compare(partner, child)
  }
  if (before.rowCount > 0 && after.rowCount > 0) compare(0, 0)
  const noteFields = (names: ReadonlySet<string>, change: string): SideEffect[] =>
    names.size === 0
      ? []
      : [
          {
            name: joinNames([...names]),
            region: after.shape(edited).region,
            before: undefined,
            after: change,
            isChecksum: false,
          },
        ]
  return [...noteFields(added, 'added'), ...noteFields(removed, 'removed'), ...effects]
}

const listFieldNames = (layout: Layout, rows: readonly number[]): string[] =>
  rows.filter((row) => layout.shape(row).role === 'field').map((row) => layout.name(row))

const MAX_NAMED_FIELDS = 3

function joinNames(names: readonly string[]): string {
  const named = names.slice(0, MAX_NAMED_FIELDS).join(', ')
  return names.length > MAX_NAMED_FIELDS ? `${named}, …` : named
}

function splitChildren(layout: Layout, row: number): { readonly single: number[]; readonly repeated: number[] } {
  const children = { single: [] as number[], repeated: [] as number[] }
  for (const child of layout.children(row))
    children[REPEATED.has(layout.shape(child).role) ? 'repeated' : 'single'].push(child)
  return children
}

/** The name of a changed row. An array's count and a field's length are named after the array or field. */
function nameOf(layout: Layout, row: number): string {
  const parent = layout.parent(row)
  const isLead = layout.shape(row).name === 'length' && !['record', 'root'].includes(layout.shape(parent).role)
  if (!isLead) return layout.name(row)
  return PREFIXED.has(layout.shape(parent).code) ? `${elementName(layout, parent)} length` : elementName(layout, parent)
}

function readNumber(layout: Layout, row: number): string {
  const { role } = layout.shape(row)
  const value = Number(layout.value(row))
  if (role === 'checksum') return hexDigits(value, 8)
  return value === -1 && role !== 'field' ? 'null' : String(value)
}

const readLength = (layout: Layout, row: number): string => String(layout.content(row)?.length ?? 'null')
