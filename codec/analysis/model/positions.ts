/** How a consumer's position moves from one fetch to the next: on, back, or over records. `reads.ts` calls it. */
import { ERROR } from '../../catalog/api-keys.ts'
import { pushBounded } from '../../conversation/bounded-collections.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import type { FieldRef } from './observed.ts'
import type { Client } from './parties.ts'
import type { Partition } from './partitions.ts'
import { GroupProgress, type HeldBack, type OffsetSkip, Reader, readersOf, type ReadStart } from './readers.ts'
import { Samples } from './samples.ts'
import type { SeenFrame } from './seen-frame.ts'

/** A reader on one connection. Two consumers can share a client id, but not a connection. */
export interface Cursor {
  readonly reader: Reader
  offset: number
  /** The offset after the last whole batch that was received on this connection; -1 if unknown. */
  delivered: number
  /** The request that has last named the partition, until its response comes. */
  awaited: FrameIndex
  heldBack: HeldBack | undefined
  /** As last seen on this connection, or -1; and the response, its time and the row that had it. */
  highWatermark: number
  shownIn: FrameIndex
  shownAt: Micros
  shownPlace: number
}

export function newCursor(client: Client, partition: Partition): Cursor {
  const readers = readersOf(partition, client)
  if (readers.length === 0) readers.push(new Reader(client, partition, new GroupProgress(undefined)))
  return {
    reader: readers.at(-1)!,
    offset: -1,
    delivered: -1,
    awaited: -1,
    heldBack: undefined,
    highWatermark: -1,
    shownIn: -1,
    shownAt: 0,
    shownPlace: 0,
  }
}

export function keepLongest({ reader, heldBack }: Cursor): void {
  const { start = 0, end = -1 } = reader.heldBack ?? {}
  if (heldBack && heldBack.end - heldBack.start > end - start) reader.heldBack = heldBack
}

const MAX_SKIPS = 20

export const fieldOf = ({ index }: SeenFrame, { place }: PartitionRow, field: string): FieldRef => ({
  frame: index,
  field,
  place,
})

export function describeStart(frame: SeenFrame, row: PartitionRow, reader: Reader): ReadStart {
  return {
    offset: row.offset,
    source: fieldOf(frame, row, 'FetchOffset'),
    committed: reader.lastLookup < 0 ? undefined : reader.progress.committed.at(),
    listed: reader.client.activity.listedOffsets?.get(reader.partition),
  }
}

/** Compares a Fetch request with what was received before. `isKnown` says whether its connection has fetched the partition. */
export function checkJump(frame: SeenFrame, row: PartitionRow, cursor: Cursor, isKnown: boolean): void {
  const { reader } = cursor
  const { progress, outOfRange } = reader
  if (outOfRange !== undefined) {
    if (row.offset > outOfRange) addSkip(frame, row, reader, outOfRange, 'out-of-range')
    else if (row.offset < outOfRange) addRewind(frame, row, reader, outOfRange, false)
    if (row.offset !== outOfRange) reader.outOfRange = undefined
    return
  }
  const hasLookedUp = reader.lastLookup > reader.lastFetch
  // A new connection that has not looked up the group's offset can be another program with the same client id.
  const isShared = progress.group !== undefined && (isKnown || (hasLookedUp && !reader.fetching.isGroupGuessed))
  // Members hand a partition on, and what one has received counts for all.
  const delivered = isShared ? progress.delivered : cursor.delivered
  const committed = progress.committed.value ?? -1
  if (delivered < 0) {
    // A member keeps its position through a rebalance.
    const isResumed = row.offset === reader.position.value
    if (hasLookedUp && !isResumed && committed >= 0 && row.offset > committed)
      addSkip(frame, row, reader, committed, 'start')
  } else if (row.offset < delivered && row.offset !== cursor.delivered)
    addRewind(frame, row, reader, delivered, !isKnown)
  else if (row.offset > Math.max(delivered, cursor.delivered, committed)) {
    const lacksCommit =
      progress.committed.value === -1 && Math.max(progress.committed.frame, reader.lastLookup) > cursor.awaited
    // The partition has come back from another broker.
    const wasElsewhere = !isShared && reader.lastFetch > cursor.awaited
    if (lacksCommit || (isKnown && !wasElsewhere))
      addSkip(frame, row, reader, delivered, lacksCommit ? 'no-commit' : 'seek')
  }
}

/** A row of a Fetch response. `delivered` is the offset after its last whole batch, or -1. */
export function noteOutcome(frame: SeenFrame, cursor: Cursor, row: PartitionRow, delivered: number): void {
  const { reader, offset } = cursor
  const { fetching } = reader
  fetching.hasFailed = row.error !== 0
  cursor.highWatermark = row.error === 0 ? row.highWatermark : -1
  cursor.shownIn = frame.index
  cursor.shownAt = frame.time
  cursor.shownPlace = row.place
  if (row.error === ERROR.OFFSET_OUT_OF_RANGE) reader.outOfRange = offset
  // It can go on at a broker outside the capture.
  else if (row.error !== 0) cursor.delivered = reader.progress.delivered = -1
  else if (reader.outOfRange === offset) {
    // A follower lacked the offset, and the leader has it (KIP-392).
    reader.outOfRange = undefined
    fetching.wasServedElsewhere = true
  }
  if (delivered < 0) return
  fetching.lastDelivery = frame.index
  if (delivered < row.highWatermark) {
    fetching.waitedBehind += frame.time - frame.list.time(frame.request)
    fetching.behindSince = frame.time
  }
  const early = fetching.earlyCommit
  if (!early || early.delivery) return
  if (offset === early.position.value) early.delivery = fieldOf(frame, row, 'Records')
  else fetching.earlyCommit = undefined
}

/** A row for a partition that no captured request names, because its fetch session began before the capture. */
export function noteDelivery(frame: SeenFrame, { reader }: Cursor, row: PartitionRow, delivered: number): void {
  reader.position.infer(delivered, frame, 'Records', row)
  reader.progress.delivered = Math.max(reader.progress.delivered, delivered)
}

/** A commit may trail the position. One that is ahead of it is a seek, unless the reader then goes on where it was. */
export function checkCommit({ position, progress, fetching }: Reader, offset: number, source: FieldRef): void {
  const isAhead = progress.delivered >= 0 && offset > (position.value ?? Infinity)
  if (isAhead && !fetching.earlyCommit?.delivery) fetching.earlyCommit = { offset, position: position.at()!, source }
}

function addSkip(
  frame: SeenFrame,
  row: PartitionRow,
  reader: Reader,
  from: number,
  reason: OffsetSkip['reason'],
): void {
  const skips = (reader.skips ??= [])
  const source = fieldOf(frame, row, 'FetchOffset')
  const { progress } = reader
  const previous = reason === 'start' ? progress.committed : (progress.fetcher ?? reader).position
  const jump = { from, to: row.offset, reason, before: previous.at(), since: previous.time, lookup: reader.lastLookup }
  if (skips.length < MAX_SKIPS) skips.push({ start: frame.time, end: frame.time, source, ...jump })
}

export function addRewind(
  frame: SeenFrame,
  row: PartitionRow,
  reader: Reader,
  delivered: number,
  isRestart: boolean,
  offset = row.offset,
): void {
  const { progress } = reader
  const { time } = frame
  const isReset = reader.outOfRange !== undefined
  const { committed, lastCommit, fetcher } = progress
  const wasCommittedLast = committed.value === offset && lastCommit > (fetcher ?? reader).position.time
  const rewind =
    progress.rewind?.offset === offset && !isReset
      ? progress.rewind
      : {
          start: time,
          end: time,
          source: fieldOf(frame, row, frame.list.isResponse(frame.index) ? 'Records' : 'FetchOffset'),
          offset,
          delivered,
          frames: new Samples<number>(),
          restarts: 0,
          isReset,
          isOverlap: isRestart && offset === delivered - 1 && wasCommittedLast,
          before: (fetcher ?? reader).position.at(),
        }
  if (rewind.isOverlap && rewind !== progress.rewind) pushBounded((reader.fetching.overlaps ??= []), rewind)
  progress.rewind = rewind
  rewind.end = time
  rewind.frames.add(frame.index)
  if (isRestart) rewind.restarts++
  if (isReset || rewind.frames.count > (reader.rewind?.frames.count ?? 0)) reader.rewind = rewind
}
