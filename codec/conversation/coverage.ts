/** The coverage of a result: how much was read, and how much is truncated, encrypted, corrupt, guessed or skipped. */
import { listSkipped, type SkippedCounts } from '../net/skipped.ts'
import type { FrameList } from './frame-list.ts'
import { formatCount } from '../bytes/quantities.ts'
import { describeStrays, type StrayLines } from './stray-lines.ts'

/** For each reason: its kind, and the singular and plural that follow a count. Programs depend on the names. */
const CAVEATS = {
  'truncated-frame': ['truncated', 'frame is truncated', 'frames are truncated'],
  'truncated-packet': ['truncated', 'packet exceeds the snap length', 'packets exceed the snap length'],
  'truncated-batch': ['truncated', 'batch is truncated', 'batches are truncated'],
  'omitted-records': ['truncated', 'frame is logged without its records', 'frames are logged without their records'],
  interrupted: ['truncated', 'packet or line was incomplete at Ctrl+C', 'packets or lines were incomplete at Ctrl+C'],
  'wrong-size': ['corrupt', 'frame has a size that is too large', 'frames have a size that is too large'],
  'wrong-crc': ['corrupt', 'batch has a wrong CRC', 'batches have a wrong CRC'],
  'corrupt-batch': ['corrupt', 'batch has malformed records', 'batches have malformed records'],
  'malformed-frame': ['corrupt', 'frame with records is malformed', 'frames with records are malformed'],
  'uncounted-frame': [
    'corrupt',
    'frame is malformed, so the totals can lack its error codes and partitions',
    'frames are malformed, so the totals can lack their error codes and partitions',
  ],
  'guessed-api': ['guessed', 'frame has a guessed API or version', 'frames have a guessed API or version'],
  'guessed-schema': ['guessed', 'key or value has a guessed schema', 'keys or values have a guessed schema'],
  'guessed-record': [
    'guessed',
    'printed record has a guessed encoding or columns',
    'printed records have a guessed encoding or columns',
  ],
  'masked-batch': ['skipped', 'batch was masked when it was saved', 'batches were masked when they were saved'],
  'unpaired-response': ['skipped', 'response lacks its request', 'responses lack their request'],
  'unchecked-response': [
    'skipped',
    'response was not compared with its request, because a large input is sampled',
    'responses were not compared with their requests, because a large input is sampled',
  ],
  'unchecked-batch': [
    'skipped',
    'batch was not fully checked for findings or its compression ratio, because a large input is sampled',
    'batches were not fully checked for findings or their compression ratio, because a large input is sampled',
  ],
  'unchecked-key': [
    'skipped',
    'key was not compared with later ones, because it is too long or there are too many',
    'keys were not compared with later ones, because they are too long or too many',
  ],
  'dropped-event': [
    'skipped',
    'old event was not checked for findings, because there are too many of its kind',
    'old events were not checked for findings, because there are too many of their kind',
  ],
  'unawaited-transaction': [
    'skipped',
    'frame was filtered or printed before its transaction had an outcome, because a pipe or the tap cannot wait longer',
    'frames were filtered or printed before their transactions had an outcome, because a pipe or the tap cannot wait longer',
  ],
  'late-close': [
    'skipped',
    'Produce request with acks=0 had passed the filter as not failed when the broker closed its connection',
    'Produce requests with acks=0 had passed the filter as not failed when the broker closed their connections',
  ],
  'pending-limit': [
    'skipped',
    'request counts as unanswered, because more than 100,000 were pending',
    'requests count as unanswered, because more than 100,000 were pending',
  ],
  'unawaited-response': [
    'skipped',
    'request was not paired, because its response did not come within the limits',
    'requests were not paired, because their responses did not come within the limits',
  ],
  'unknown-version': ['skipped', 'request has an unknown API or version', 'requests have an unknown API or version'],
  'large-batch': ['skipped', 'batch is over 64 MiB when decompressed', 'batches are over 64 MiB when decompressed'],
  'failed-rule': [
    'skipped',
    'kind of finding was not checked, because of an error in Wirescope',
    'kinds of finding were not checked, because of errors in Wirescope',
  ],
  'omitted-exchange': ['skipped', 'exchange was left out', 'exchanges were left out'],
  'unreadable-mark': [
    'skipped',
    'mark of what the file lacks is unreadable, so findings can be wrong',
    'marks of what the file lacks are unreadable, so findings can be wrong',
  ],
  'overlapping-file': [
    'skipped',
    'capture overlaps an earlier one and is listed after it, so findings can be wrong',
    'captures overlap earlier ones and are listed after them, so findings can be wrong',
  ],
  'schema-file': ['skipped', 'file is not a readable schema', 'files are not readable schemas'],
} as const satisfies Record<string, readonly [Kind, string, string]>

type Kind = 'truncated' | 'encrypted' | 'corrupt' | 'guessed' | 'skipped'
export type Caveat = keyof typeof CAVEATS
export type CaveatCounts = Partial<Record<Caveat, number>>
/** The caveats, together with the counts of what is outside any frame. */
export type CoverageCounts = Readonly<CaveatCounts & SkippedCounts>

/** What was read. Responses count if their API is known, and batches if they are in no frame, as in a log segment. */
export type ReadCounts = Record<'requests' | 'responses' | 'batches' | 'records', number>

export type Coverage = Readonly<ReadCounts & Record<Kind, CoverageCounts> & { strays?: StrayLines }>

/** The other reasons of `SkippedCounts` are of the kind `skipped`. */
const SKIPPED_KINDS: Readonly<Record<string, Kind>> = {
  tls: 'encrypted',
  ipsec: 'encrypted',
  'tls-record': 'corrupt',
  'missing-bytes': 'truncated',
}

const kindOf = (reason: string): Kind =>
  reason in CAVEATS ? CAVEATS[reason as Caveat][0] : (SKIPPED_KINDS[reason] ?? 'skipped')

/** `more` are the counts of later stages, such as records and schemas. Without a list, nothing counts as read. */
export function measureCoverage(list: FrameList | undefined, ...more: readonly CoverageCounts[]): Coverage {
  const kinds: Record<Kind, Record<string, number>> = {
    truncated: {},
    encrypted: {},
    corrupt: {},
    guessed: {},
    skipped: {},
  }
  for (const counts of [list?.skipped ?? {}, list?.caveats ?? {}, ...more])
    for (const [reason, count] of Object.entries<number>(counts)) {
      const group = kinds[kindOf(reason)]
      if (count > 0) group[reason] = (group[reason] ?? 0) + count
    }
  return {
    requests: 0,
    responses: 0,
    batches: 0,
    records: 0,
    ...list?.read,
    ...kinds,
    ...(list?.strays && { strays: list.strays }),
  }
}

const ADVICE: Partial<Record<Caveat, string>> = {
  'truncated-packet': 'Capture with "tcpdump -s 0".',
  'overlapping-file': 'Interleave the files with mergecap.',
}

function formatCounts(label: string, counts: CoverageCounts): string[] {
  const caveats = Object.entries(CAVEATS).flatMap(([reason, [, one, many]]) => {
    const count = counts[reason as Caveat]
    return count === undefined ? [] : formatCount(count, one, many)
  })
  const clauses = [...caveats, ...listSkipped(counts)]
  const advice = Object.entries(ADVICE).flatMap(([reason, text]) => (reason in counts ? text : []))
  return clauses.length === 0 ? [] : [[`${label}: ${clauses.join('; ')}.`, ...advice].join(' ')]
}

/** Up to seven lines; none if everything was read and nothing was guessed. */
export function describeCoverage({ truncated, encrypted, corrupt, guessed, skipped, strays }: Coverage): string[] {
  const {
    'omitted-exchange': omitted,
    'overlapping-file': overlapping,
    'text-line': textLines = 0,
    ...others
  } = skipped
  const otherLines = Math.max(0, textLines - (strays?.withoutFrame ?? 0))
  return [
    ...formatCounts('This is a saved part of a recording', { 'omitted-exchange': omitted }),
    ...formatCounts('Not in time order', { 'overlapping-file': overlapping }),
    ...formatCounts('Not fully read', truncated),
    ...formatCounts('Corrupt', corrupt),
    ...formatCounts('Guessed', guessed),
    ...formatCounts('Skipped', { ...encrypted, ...others, 'text-line': otherLines }),
    ...(strays ? [describeStrays(strays)] : []),
  ]
}

const NOUNS = [
  ['requests', 'request', 'requests'],
  ['responses', 'response', 'responses'],
  ['batches', 'batch', 'batches'],
  ['records', 'record', 'records'],
] as const

export const isNothingRead = (read: Readonly<ReadCounts>): boolean => NOUNS.every(([key]) => read[key] === 0)

/** "Checked 17 requests and 16 responses." */
export function describeChecked(read: Readonly<ReadCounts>): string {
  if (isNothingRead(read)) return 'Nothing was checked: the input has no readable Kafka request.'
  const parts = NOUNS.flatMap(([key, one, many]) => (read[key] === 0 ? [] : formatCount(read[key], one, many)))
  return `Checked ${parts.join(', ').replace(/, (?=[\d,]+ \w+$)/, ' and ')}.`
}

/** Corrupt data can hide anything. */
export const describeNoFindings = ({ corrupt }: Pick<Coverage, 'corrupt'>): string =>
  Object.keys(corrupt).length > 0 ? 'No findings in what could be read' : 'No findings'

/** Follows "No findings". */
export const FINDINGS_CAVEAT =
  "Findings cover only known patterns. If something is wrong, look at the tables, then at the affected client's requests and its log."
