/** The first thing that is wrong with a frame, as a verdict tells it. */
import { formatCount, formatNumber } from '../bytes/quantities.ts'
import { findPath } from '../layout/find-path.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken, MAX_FRAME_BYTES } from '../layout/problem.ts'
import { type Assessment, entriesOf, type Entry, type ProblemEntry, rankEntries } from './assessment.ts'
import type { Diagnostic } from './diagnostic.ts'

/** A note makes no verdict, unless it has a cause or brokers react to it. */
function makesVerdict(entry: Entry): boolean {
  if (entry.severity !== 'info' || entry.kind === 'cause') return true
  return entry.kind === 'problem' && entry.reaction !== undefined
}

/** Its path is that of a row. `layouts` are the frame and its decompressed batches. Undefined for a sound frame. */
export function findLead(assessment: Assessment, layouts: readonly Layout[]): Entry | undefined {
  const layout = layouts[0]!
  const ranked = rankEntries(assessment).filter(makesVerdict)
  const [first] = ranked
  const problems = entriesOf({ entries: ranked }, 'problem')
  const isAboutChecksums = first?.code === 'crc' || first?.code === 'crc-mismatch'
  if (isAboutChecksums && problems.length > 0 && problems.every(({ code }) => code === 'crc-mismatch'))
    return { ...joinChecksums(problems), explanation: first.explanation }
  if (!first) return undefined
  const lead = { ...first, path: locate(first, layouts) }
  return lead.fixes.length === 0 && isTruncated(layout) ? { ...lead, parts: [describeTruncation(layout)] } : lead
}

function locate(entry: Entry, layouts: readonly Layout[]): string {
  if (entry.kind === 'remark') return findPath(layouts[0]!, entry.path, entry.start)
  if (entry.kind !== 'problem') return entry.kind === 'cause' ? entry.rowPath : entry.path
  const layout = layouts[entry.space]!
  // A broken stream is in the compressed bytes, not in the batch around them.
  const stream = entry.code.startsWith('stream-') ? layout.origin : undefined
  return stream ? stream.layout.path(stream.row) : findPath(layout, entry.path, entry.start)
}

/** A wrong checksum needs no diagnosis: the decoder has computed the right one. */
function joinChecksums(entries: readonly ProblemEntry[]): ProblemEntry {
  const first = entries[0]!
  const { start, end, expected } = first.problem
  return {
    ...first,
    title: entries.length === 1 ? first.title : `${entries.length} CRCs do not match.`,
    remedy: `Correct the CRC: write ${expected}. No length changes.`,
    range: { start, end },
    replacement: Uint8Array.from([24, 16, 8, 0], (by) => Number(expected) >>> by),
    fixes: [entries.map(({ path, problem }) => ({ op: 'set', path, value: Number(problem.expected) }))],
  }
}

/** Whether the bytes end inside a field, and the size and all lengths agree that more should follow. */
function isTruncated({ problems }: Layout): boolean {
  const severe = problems.filter(({ severity }) => isBroken(severity))
  const size = severe.find(({ code }) => code === 'size-mismatch')
  const isSizePossible = size !== undefined && Number(size.actual) <= MAX_FRAME_BYTES
  return isSizePossible && severe.length > 1 && severe.every(({ severity }) => severity === 'incomplete')
}

function describeTruncation(layout: Layout): Diagnostic {
  const { length } = layout.bytes
  const { actual, expected } = layout.problems.find(({ code }) => code === 'size-mismatch')!
  const missing = Number(actual) - Number(expected)
  return {
    title: `Truncated after ${formatNumber(length)} of ${formatCount(length + missing, 'byte')}.`,
    text: 'Up to that point, the size and all lengths are consistent.',
    remedy: 'Paste the rest of the frame.',
    path: findPath(layout, '', length - 1),
    range: { start: length, end: length },
    isTruncation: true,
  }
}
