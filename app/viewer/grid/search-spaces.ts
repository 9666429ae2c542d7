/** What Ctrl+F searches: the bytes on the wire, and the content of every compressed batch, open or not. */
import {
  type ByteMatch,
  findBytes,
  isCompressed,
  type Layout,
  MAX_BYTE_MATCHES,
  openCompressed,
  type SearchForm,
} from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import { leafAt } from './leaves.ts'

/**
 * All matches of a search text, without numbers that match by chance. The bytes of an int32 also match an int16, and
 * with leading zeros an int64; so in a numeric field, only the whole field counts.
 */
export const findMatches = (layout: Layout, text: string, form: SearchForm): ByteMatch[] =>
  findBytes(
    layout.bytes,
    text,
    form,
    (match) => match.as.split(' or ').some((as) => !as.includes('int')) || isWholeField(layout, match),
  )

function isWholeField(layout: Layout, { start, end }: ByteMatch): boolean {
  const row = leafAt(layout, start)
  if (row < 0) return true
  if (end > layout.end(row)) return false
  // Test for bytes and strings first: `value` would copy them for each match.
  if (layout.content(row) !== undefined) return true
  const isNumber = ['number', 'bigint'].includes(typeof layout.value(row))
  return !isNumber || (start === layout.start(row) && end === layout.end(row))
}

const MAX_CONTENT_BYTES = 64 << 20
const SLICE_MS = 20

export interface SearchSpaces {
  readonly wire: Layout
  /** The decompressed layouts, by the row of their compressed bytes. */
  readonly contents: ReadonlyMap<number, Layout>
  /** What could not be searched, as a sentence; empty if nothing. */
  readonly skipped: string
}

export interface SpaceMatch extends ByteMatch {
  /** The compressed row whose content has the match; undefined for a match on the wire. */
  readonly holder?: number
}

/** Lists the compressed rows. A large uncompressed batch is left out: its records are among the bytes on the wire. */
function listHolders(layout: Layout): number[] {
  const rows: number[] = []
  for (let row = 0; row < layout.rowCount; row++) {
    const { role, name, type } = layout.shape(row)
    if ((role === 'opaque' || name === 'Metrics') && type !== 'uncompressed' && isCompressed(layout, row))
      rows.push(row)
  }
  return rows
}

/** Decompresses every batch for the search, in time slices. Resolves to undefined if it is aborted. */
export async function openSpaces(wire: Layout, signal: AbortSignal): Promise<SearchSpaces | undefined> {
  const contents = new Map<number, Layout>()
  const broken = new Set(
    wire.problems.flatMap(({ code, path }) => (code === 'partial-batch' || code === 'not-opened' ? [path] : [])),
  )
  let overLimit = 0
  let limit = MAX_CONTENT_BYTES
  let sliceEnd = performance.now() + SLICE_MS
  for (const row of listHolders(wire)) {
    if (signal.aborted) return undefined
    const content =
      limit > 0 ? await loadCode(() => openCompressed(wire, row, { limit }), 'The compression codec') : undefined
    const fault = content?.tape.problems.find(({ code }) => code.startsWith('stream-'))?.code
    if (content) contents.set(row, content)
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

export function findInSpaces({ wire, contents }: SearchSpaces, text: string, form: SearchForm): SpaceMatch[] {
  // lz4 and snappy leave some text readable, which would be found twice.
  const isOwn = ({ start, as }: ByteMatch): boolean =>
    contents.size === 0 || as.includes('hex') || !contents.has(wire.at(start))
  const matches: SpaceMatch[] = findMatches(wire, text, form).filter(isOwn)
  for (const [holder, content] of contents)
    if (matches.length < MAX_BYTE_MATCHES)
      matches.push(...findMatches(content, text, form).map((match) => ({ ...match, holder })))
  return matches.slice(0, MAX_BYTE_MATCHES)
}
