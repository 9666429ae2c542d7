/** The words for batches, transactions and partitions on the page of a log. */
import { capitalise, formatCount, formatNumber, formatSize, formatTimestamp, sumOf } from '../../../../codec/index.ts'
import type { TransactionPart } from '../../../workers/conversation/log/log-transactions.ts'
import type { PartitionLog } from '../../../workers/conversation/log/stored-log.ts'
import type { ExchangeRow } from '../../../workers/conversation/types.ts'

const CONTROL_NAMES: Readonly<Record<string, string>> = {
  commit: 'Commit marker',
  abort: 'Abort marker',
  'kraft-version': 'KRaft version',
  'kraft-voters': 'KRaft voters',
  unknown: 'Control batch',
}

/** `Batch`, `Abort marker`, `Leader change` or `Offset index`. */
export function nameRow({ name, stored }: ExchangeRow): string {
  const control = stored?.batch?.control
  return control === undefined ? name : (CONTROL_NAMES[control] ?? capitalise(control.replace('-', ' ')))
}

export const formatOffsets = (first: number, last: number): string => (first >= last ? `${first}` : `${first}–${last}`)

/** `isAlone` is set for a segment without its folder, which is not joined with other segments. */
export function describeTransaction({ kind, offsets: [first, last] }: TransactionPart, isAlone: boolean): string {
  const files = isAlone ? 'this file' : 'these files'
  if (kind === 'open') return `end not seen: open in ${files}`
  if (kind === 'undecided') return 'end not seen: offsets are missing'
  if (kind === 'committed' || kind === 'aborted') return first === undefined ? kind : `${kind} at offset ${first}`
  if (first === undefined) return `${kind}s no record seen in ${files}`
  return first === last ? `${kind}s offset ${first}` : `${kind}s offsets ${first} to ${last!}`
}

/** What follows "A read_committed consumer". */
export function describeReadable(log: PartitionLog): string {
  const { records, readable, firstOpen, hasUndecided, highWatermark = Infinity, range } = log
  const share = `${hasUndecided ? 'at least ' : ''}${formatNumber(readable)} of these ${formatNumber(records)} records`
  const single = readable === 1 ? 'gets this record.' : 'gets no record from these files.'
  const gets = records > 1 || hasUndecided ? `gets ${share}.` : single
  return [
    gets,
    firstOpen !== undefined && `It waits at offset ${firstOpen}, unless a later segment ends that transaction.`,
    highWatermark < (firstOpen ?? range[1]) &&
      `The checkpointed high watermark is ${highWatermark}, so it may not get the records from that offset on yet.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** The days of the first and the last timestamp; only one if they are the same, and none without timestamps. */
export function listDays(logs: readonly PartitionLog[]): string[] {
  const earliest = logs.reduce((min, log) => Math.min(min, log.earliest), Infinity)
  const latest = logs.reduce((max, log) => Math.max(max, log.latest), -Infinity)
  return earliest > latest ? [] : [...new Set([earliest, latest].map((time) => formatTimestamp(time).split('T')[0]!))]
}

/** `1 segment, 375 bytes, written on 2026-12-25`. */
export function describeSegments(logs: readonly PartitionLog[]): string {
  const size = sumOf(logs, (log) => log.size)
  const [first, last] = listDays(logs)
  return [
    formatCount(
      sumOf(logs, (log) => log.segments),
      'segment',
    ),
    size < 10_000 ? formatCount(size, 'byte') : formatSize(size),
    ...(first === undefined ? [] : [last === undefined ? `written on ${first}` : `written from ${first} to ${last}`]),
  ].join(', ')
}
