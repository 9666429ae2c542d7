/** The first thing that is wrong with a frame, as a verdict tells it. */
import { findPath } from '../layout/find-path.ts'
import type { Layout } from '../layout/layout.ts'
import { type Assessment, entriesOf, type Entry, type ProblemEntry, rankEntries } from './assessment.ts'
import { describeTruncation, isOnlyTruncated } from './truncation.ts'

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
  return isOnlyTruncated(layout, lead.explanation) ? { ...lead, fixes: [], parts: [describeTruncation(layout)] } : lead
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
