/** What Ctrl+F searches: the bytes on the wire, and the content of every compressed batch, open or not. */
import {
  findMarkedSecrets,
  isCompressed,
  type Layout,
  MAX_BYTE_MATCHES,
  openCompressed,
  type Range,
} from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import { leafAt } from '../grid/leaves.ts'
import { findMatches, type FrameQuery, type Match } from './find-matches.ts'
import { groupRows } from './row-groups.ts'

const MAX_CONTENT_BYTES = 64 << 20
const SLICE_MS = 20

/** The content of a row that is laid out only when it is opened. */
interface Content {
  readonly row: number
  readonly path: string
  readonly layout: Layout
  /** False for a large plain batch, whose bytes are among those on the wire. */
  readonly isCompressed: boolean
}

export interface SearchSpaces {
  readonly wire: Layout
  readonly contents: readonly Content[]
  /** What could not be searched, as a sentence; empty if nothing. */
  readonly skipped: string
}

export interface Position extends Range, Pick<Match, 'row'> {
  /** Its offset on the wire, or that of the compressed bytes that it is in. */
  readonly wireStart: number
}

export interface SpaceMatch extends Match, Position {
  /** Undefined for a match on the wire. */
  readonly space?: Content
}

/** In the order of the bytes. At one offset, rows come before the bytes in them, and longer matches before shorter ones. */
export const byPosition = (a: Position, b: Position): number =>
  a.wireStart - b.wireStart ||
  a.start - b.start ||
  (a.row ?? Number.MAX_SAFE_INTEGER) - (b.row ?? Number.MAX_SAFE_INTEGER) ||
  b.end - a.end

function listHolders(layout: Layout): number[] {
  const rows: number[] = []
  for (let row = 0; row < layout.rowCount; row++) {
    const { role, name } = layout.shape(row)
    if ((role === 'opaque' || name === 'Metrics') && isCompressed(layout, row)) rows.push(row)
  }
  return rows
}

/** Decompresses every batch for the search, in time slices. Resolves to undefined if it is aborted. */
export async function openSpaces(wire: Layout, signal: AbortSignal): Promise<SearchSpaces | undefined> {
  const contents: Content[] = []
  const broken = new Set(
    wire.problems.flatMap(({ code, path }) => (code === 'partial-batch' || code === 'not-opened' ? [path] : [])),
  )
  // While the user is still about to type.
  groupRows(wire)
  let overLimit = 0
  let limit = MAX_CONTENT_BYTES
  let sliceEnd = performance.now() + SLICE_MS
  for (const row of listHolders(wire)) {
    if (signal.aborted) return undefined
    const content =
      limit > 0 ? await loadCode(() => openCompressed(wire, row, { limit }), 'The compression codec') : undefined
    const fault = content?.tape.problems.find(({ code }) => code.startsWith('stream-'))?.code
    if (content)
      contents.push({
        row,
        path: wire.path(row),
        layout: content,
        isCompressed: wire.shape(row).type !== 'uncompressed',
      })
    limit -= content?.bytes.length ?? 0
    if (!content || fault === 'stream-over-limit') overLimit++
    else if (fault) broken.add(content.path(0))
    if (performance.now() < sliceEnd) continue
    await new Promise((resolve) => setTimeout(resolve))
    sliceEnd = performance.now() + SLICE_MS
  }
  const batches = (count: number, kind: string): string[] =>
    count === 0 ? [] : [`${count} ${count === 1 ? 'batch' : 'batches'} ${kind}`]
  const parts = [
    ...batches(broken.size, 'truncated or corrupt'),
    ...batches(overLimit, 'past 64 MiB of decompressed bytes'),
  ]
  return { wire, contents, skipped: parts.length === 0 ? '' : `Not fully searched: ${parts.join(', ')}.` }
}

/** `shown` is the layout that the tree has for the wire. For a malformed frame, it can be the one that was meant. */
export function findInSpaces({ wire, contents }: SearchSpaces, query: FrameQuery, shown = wire): SpaceMatch[] {
  if (query.text === '') return []
  const opened = contents.map(({ layout }) => layout)
  const findMasked = (layout: Layout): Range[] => (query.showsSecrets ? [] : findMarkedSecrets(layout, opened))
  const compressed = new Set(contents.flatMap((content) => (content.isCompressed ? content.row : [])))
  // lz4 and snappy leave some text readable, which would be found twice.
  const isOwn = ({ start, as, row }: Match): boolean =>
    row !== undefined || as.includes('hex') || !compressed.has(leafAt(wire, start))
  const onWire = findMatches(shown, query, [...new Set([wire, shown])].flatMap(findMasked))
    .filter(isOwn)
    .map((match) => ({ ...match, wireStart: match.start }))

  const inContents: SpaceMatch[] = []
  for (const space of contents) {
    if (inContents.length >= MAX_BYTE_MATCHES) break
    const wireStart = wire.start(space.row)
    for (const match of findMatches(space.layout, query, findMasked(space.layout)))
      if (space.isCompressed) inContents.push({ ...match, space, wireStart })
      else if (match.row !== undefined) inContents.push({ ...match, space, wireStart: wireStart + match.start })
  }
  return [...onWire, ...inContents].sort(byPosition).slice(0, MAX_BYTE_MATCHES)
}
