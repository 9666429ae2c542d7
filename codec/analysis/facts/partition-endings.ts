/** What one partition shows of transactions: its markers, and the lists in Fetch responses under read_committed (KIP-98). */
import { bisect } from '../../bytes/bisect.ts'
import { hasLossBetween, type LostOffsets } from '../../conversation/lost-offsets.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { Long } from '../../bytes/numbers.ts'
import { addToLong } from '../../records/walk-records.ts'
import { OffsetRanges } from './offset-ranges.ts'
import type { Decision, ProducerEndings, Sending } from './producer-endings.ts'
import { SentMarkers } from './sent-markers.ts'

interface Marker {
  readonly offset: Long
  /** The first and the latest frame that had it. */
  readonly since: FrameIndex
  readonly frame: FrameIndex
  readonly decision: Decision
  /** As the pass knew them that found the marker. A look-ahead can have read other files than the main pass. */
  readonly lostOffsets: LostOffsets
}

/** The batches that a producer sent in one transaction, from the first to the last base sequence. */
interface SentRun extends Sending {
  readonly first: number
  last: number
  /** False if a later transaction has used one of these sequences again, as it does after a rejection. */
  isUnique: boolean
}

/** One producer in one partition. */
export class ProducerInPartition {
  /** The offsets among which its batches have this outcome, by a Fetch's list. */
  readonly listed: Readonly<Record<Decision, OffsetRanges>> = {
    aborted: new OffsetRanges(true),
    committed: new OffsetRanges(true),
  }
  readonly sentMarkers = new SentMarkers()
  #markers: Marker[] = []
  #runs: SentRun[] = []

  get isEmpty(): boolean {
    const { aborted, committed } = this.listed
    const hasNoList = aborted.isEmpty && committed.isEmpty
    return this.#markers.length + this.#runs.length === 0 && hasNoList && this.sentMarkers.isEmpty
  }

  addMarker(marker: Omit<Marker, 'since'>): void {
    const at = this.#findMarker(marker.offset)
    const known = this.#markers[at]?.offset === marker.offset ? this.#markers[at] : undefined
    const since = Math.min(marker.frame, known?.since ?? Infinity)
    this.#markers.splice(at, known ? 1 : 0, { ...marker, since })
  }

  /** The next marker, if it was seen by the frame `last`. */
  markerAfter(offset: Long, last: FrameIndex): Marker | undefined {
    const marker = this.#markers[this.#findMarker(offset)]
    return marker && marker.since <= last ? marker : undefined
  }

  addSent(sending: Sending, sequence: number, endings: ProducerEndings | undefined): void {
    const at = this.#findRun(sending.epoch, sequence)
    const [previous, next] = [this.#runs[at - 1], this.#runs[at]]
    const isSameTransaction = ({ frame, epoch }: SentRun): boolean =>
      epoch === sending.epoch && endings?.hasAttempt(frame, sending.frame) !== true
    if (next?.epoch === sending.epoch && next.first <= sequence) next.isUnique &&= isSameTransaction(next)
    else if (previous && isSameTransaction(previous)) previous.last = sequence
    else this.#runs.splice(at, 0, { ...sending, first: sequence, last: sequence, isUnique: true })
  }

  /** When a fetched batch was produced, if the input has that too. */
  findSending(epoch: number, sequence: number): Sending | undefined {
    const run = this.#runs[this.#findRun(epoch, sequence)]
    return run?.epoch === epoch && run.first <= sequence && run.isUnique ? run : undefined
  }

  /** Whether the producer began to send again between two frames, of which the first is an attempt to end a transaction. */
  hasSentBetween(from: FrameIndex, to: FrameIndex): boolean {
    const runs = this.#runs
    return (runs[bisect(0, runs.length, (i) => runs[i]!.frame < from)]?.frame ?? Infinity) < to
  }

  dropBefore(first: FrameIndex): void {
    this.sentMarkers.dropBefore(first)
    this.#markers = this.#markers.filter(({ frame }) => frame >= first)
    this.#runs = this.#runs.filter(({ frame }) => frame >= first)
    for (const ranges of Object.values(this.listed)) ranges.dropBefore(first)
  }

  #findMarker(offset: Long): number {
    return bisect(0, this.#markers.length, (i) => this.#markers[i]!.offset < offset)
  }

  #findRun(epoch: number, sequence: number): number {
    const runs = this.#runs
    return bisect(0, runs.length, (i) => (runs[i]!.epoch - epoch || runs[i]!.last - sequence) < 0)
  }
}

export class PartitionEndings {
  /** The offsets that fetches and segments have shown. Among the others, there can be a marker. */
  readonly seen = new OffsetRanges()
  readonly producers = new Map<Long, ProducerInPartition>()
  /** The highest last stable offset so far, with the frames that raised it. */
  #stableOffsets: { readonly offset: Long; readonly frame: FrameIndex }[] = []
  lostOffsets: LostOffsets

  of(producerId: Long): ProducerInPartition {
    let producer = this.producers.get(producerId)
    if (!producer) this.producers.set(producerId, (producer = new ProducerInPartition()))
    return producer
  }

  addStableOffset(offset: Long, frame: FrameIndex): void {
    if (offset > (this.#stableOffsets.at(-1)?.offset ?? -1)) this.#stableOffsets.push({ offset, frame })
  }

  /** Whether the marker of a batch that ends before `end` can be where the input has nothing. */
  mayHideMarker(end: Long, last: FrameIndex): boolean {
    const all = this.#stableOffsets
    const stable = all[bisect(0, all.length, (i) => all[i]!.frame <= last) - 1]
    const lastOffset = addToLong(end, -1)
    if (hasLossBetween(this.lostOffsets, lastOffset)) return true
    return stable ? end <= stable.offset : this.seen.has(lastOffset) && this.seen.hasGapFrom(end)
  }

  /** For the batch from `offset` to before `end`, by the frames up to `last`. */
  decide(producerId: Long, offset: Long, end: Long, last: FrameIndex): Decision | undefined {
    const producer = this.producers.get(producerId)
    if (producer?.listed.aborted.had(offset, last) === true) return 'aborted'
    if (producer?.listed.committed.had(offset, last) === true) return 'committed'
    const marker = producer?.markerAfter(offset, last)
    if (!marker || hasLossBetween(marker.lostOffsets, offset, marker.offset)) return undefined
    return this.seen.has(end, marker.offset) ? marker.decision : undefined
  }

  dropBefore(first: FrameIndex): void {
    this.seen.dropBefore(first)
    this.#stableOffsets = this.#stableOffsets.filter((_, i, all) => (all[i + 1]?.frame ?? first) >= first)
    for (const [id, producer] of this.producers) {
      producer.dropBefore(first)
      if (producer.isEmpty) this.producers.delete(id)
    }
  }
}
