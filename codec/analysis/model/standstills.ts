/**
 * With acks=1, a leader acknowledges records before its high watermark has passed them, and consumers get them a moment
 * later. This finds the times in which they did not: a consumer waits at the leader's high watermark, which stands below
 * acknowledged records.
 */
import { pushBounded, setBounded } from '../../conversation/bounded-collections.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { Brokers } from './brokers.ts'
import type { FieldRef, Sighting } from './observed.ts'
import type { Client, Session } from './parties.ts'
import type { Partition } from './partitions.ts'
import type { Cursor } from './positions.ts'
import type { Reader } from './readers.ts'
import type { Reads } from './reads.ts'
import type { SeenFrame } from './seen-frame.ts'
import type { Acknowledged } from './truncations.ts'

/** The BaseOffset of a Produce response. */
interface Ack extends FieldRef {
  readonly request: FrameIndex
  readonly time: Micros
  /** The offset after its records. */
  readonly end: number
}

/** What a consumer has seen of a standstill. */
export interface Waiter {
  /** The first and the latest response that had the high watermark. In a fetch session, later ones omit the partition. */
  readonly firstShown: FieldRef
  readonly shown: FieldRef
  readonly shownAt: Micros
  /** The latest response that left it waiting. */
  readonly last: FrameIndex
  readonly end: Micros
}

export interface Standstill {
  readonly partition: Partition
  readonly highWatermark: number
  /** The first and the last acknowledgement that are known to be above it. */
  readonly first: Ack
  last: Ack
  /** The records above it whose acknowledgement was captured. */
  records: number
  /** The latest response to each of their producers. */
  readonly writers: Map<Client, FrameIndex>
  readonly waiters: Map<Reader, Waiter>
  /** Set if Metadata had shown that the ISR lacks a replica, and the high watermark still stood. */
  shortIsr: Sighting<readonly number[]> | undefined
  isListed: boolean
}

/** The writes with acks=1 to one log, from the oldest that the high watermark may not have passed. */
interface Backlog {
  first: Ack
  last: Ack
  records: number
  leaderEpoch: number
  readonly writers: Map<Client, FrameIndex>
  standstill: Standstill | undefined
}

/** Healthy followers need milliseconds, and a handover of leaders a second or two. */
export const MIN_STANDSTILL_MICROS = 5e6
/** A connection's partitions are checked no more often, because a fetch session can have thousands. */
const CHECK_INTERVAL_MICROS = 250e3
/** A leader learns of a smaller ISR at about the time of its clients, and may then raise the high watermark. */
const ISR_LEAD_MICROS = 1e6

export class Standstills {
  /** Those of at least `MIN_STANDSTILL_MICROS`. */
  readonly all: Standstill[] = []
  readonly #backlogs = new WeakMap<Acknowledged, Backlog>()
  readonly #lastChecks = new WeakMap<Session, Micros>()
  #hasBacklog = false

  constructor(
    private readonly brokers: Brokers,
    private readonly reads: Reads,
  ) {}

  takeProduceResponse({ asked, index, request, time, session }: SeenFrame): void {
    if (asked?.acks !== 1) return
    for (const write of asked.writes ?? []) {
      const { acknowledged, highWatermark, leaderEpoch } = write.partition.current
      if (acknowledged?.response !== index) continue
      const ack = { frame: index, field: 'BaseOffset', place: acknowledged.place, request, time, end: acknowledged.end }
      const backlog = this.#backlogs.get(acknowledged) ?? this.#startBacklog(acknowledged, ack)
      if (backlog.first.end <= (highWatermark.value ?? -1)) Object.assign(backlog, { first: ack, records: 0 })
      backlog.last = ack
      backlog.records += write.records
      backlog.leaderEpoch = leaderEpoch
      setBounded(backlog.writers, session.party, index)
    }
  }

  /** Call it after `Reads` has seen the response. */
  takeFetchResponse(frame: SeenFrame): void {
    const { session, time } = frame
    if (!this.#hasBacklog || time - (this.#lastChecks.get(session) ?? -Infinity) < CHECK_INTERVAL_MICROS) return
    this.#lastChecks.set(session, time)
    for (const cursor of this.reads.listWaiting(frame)) {
      const { acknowledged } = cursor.reader.partition.current
      const backlog = acknowledged && this.#backlogs.get(acknowledged)
      if (backlog && backlog.last.end > cursor.offset && this.#isInSameLog(frame, cursor.reader, backlog))
        this.#addWait(frame, cursor, backlog)
    }
  }

  #startBacklog(acknowledged: Acknowledged, ack: Ack): Backlog {
    const backlog = { first: ack, last: ack, records: 0, leaderEpoch: -1, writers: new Map(), standstill: undefined }
    this.#backlogs.set(acknowledged, backlog)
    this.#hasBacklog = true
    return backlog
  }

  /** A follower's high watermark trails the leader's (KIP-392). After a restart or an election, the records can be gone. */
  #isInSameLog({ session, time }: SeenFrame, reader: Reader, { last, leaderEpoch }: Backlog): boolean {
    const partition = reader.partition.current
    const { session: writer, response } = partition.acknowledged!
    const { listener, connection } = writer!
    const isAtLeader =
      listener === session.listener ||
      this.brokers.brokerAt(listener).key === this.brokers.brokerAt(session.listener).key
    const mayHaveRestarted = connection.closed?.by === 'broker' && connection.closed.time <= time
    const hasNewEpoch = leaderEpoch >= 0 && leaderEpoch !== partition.leaderEpoch
    const hasGoneBack = (reader.progress.rewind?.end ?? -Infinity) > last.time
    return response === last.frame && isAtLeader && !mayHaveRestarted && !hasNewEpoch && !hasGoneBack
  }

  #addWait(frame: SeenFrame, cursor: Cursor, backlog: Backlog): void {
    const { reader, highWatermark } = cursor
    const partition = reader.partition.current
    // A response that comes after its MaxWaitMs can have been held up on its way.
    const end = Math.min(frame.time, frame.list.time(frame.request) + 1000 * frame.asked!.facts.maxWait)
    if (backlog.standstill?.highWatermark !== highWatermark) {
      if (backlog.first.end <= highWatermark) Object.assign(backlog, { first: backlog.last, records: 0 })
      backlog.standstill = beginStandstill(partition, highWatermark, backlog.first)
    }
    const { standstill } = backlog
    const { hasOtherWriters, firstOffset } = partition.acknowledged!
    standstill.last = backlog.last
    standstill.records = hasOtherWriters ? backlog.records : backlog.last.end - Math.max(highWatermark, firstOffset)
    for (const [client, response] of backlog.writers)
      if (response >= standstill.first.frame) standstill.writers.set(client, response)
    const shown = { frame: cursor.shownIn, field: 'HighWatermark', place: cursor.shownPlace }
    const firstShown = standstill.waiters.get(reader)?.firstShown ?? shown
    setBounded(standstill.waiters, reader, { firstShown, shown, shownAt: cursor.shownAt, last: frame.index, end })
    if (hasShortIsr(partition) && end - partition.isr.time >= ISR_LEAD_MICROS) standstill.shortIsr = partition.isr.at()
    if (end - standstill.first.time < MIN_STANDSTILL_MICROS) return
    reader.fetching.stalledAt = highWatermark
    if (!standstill.isListed) pushBounded(this.all, standstill)
    standstill.isListed = true
  }
}

const beginStandstill = (partition: Partition, highWatermark: number, first: Ack): Standstill => ({
  partition,
  highWatermark,
  first,
  last: first,
  records: 0,
  writers: new Map(),
  waiters: new Map(),
  shortIsr: undefined,
  isListed: false,
})

const hasShortIsr = ({ isr: { value: isr = [] }, replicas = [] }: Partition): boolean =>
  isr.length > 0 && isr.length < replicas.length
