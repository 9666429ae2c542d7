/** What each client does when nothing fails: what it waits for, how old its records are, and which topics it creates. */
import { API, ERROR } from '../../catalog/api-keys.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import type { TopicIndex } from '../facts/topic-index.ts'
import type { FieldRef } from './observed.ts'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP, type Partition, type Partitions } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'

/** An offset that ListOffsets has given a client. */
export interface ListedOffset {
  readonly offset: number
  readonly of: 'start' | 'end' | 'time'
  readonly source: FieldRef
}

/** Fetches that got records only when MaxWaitMs had passed, because there were fewer than MinBytes. */
export interface HeldFetches {
  count: number
  readonly minBytes: number
  readonly maxWaitMs: number
  /** The first of them. */
  readonly request: FrameIndex
  readonly response: FrameIndex
  end: Micros
}

export interface TopicCreation {
  /** By CreateTopics, or by a Metadata request that allowed it and found no such topic. */
  readonly how: 'requested' | 'automatic'
  readonly request: FrameIndex
  readonly response: FrameIndex
  readonly time: Micros
}

/** The responses to one API, and the time in which the broker worked on their requests. */
interface ApiUse {
  readonly apiKey: number
  responses: number
  waited: number
}

/** Times are in microseconds. */
export class Activity {
  /** A list, since a client uses few APIs and a capture can have many clients. */
  apis: readonly ApiUse[] = []
  /** Of its requests that got a response: the longest idle time before one, the largest size, and the oldest connection. */
  longestIdle = 0
  largestRequest = 0
  oldestConnection = 0
  /** The time of its latest Fetch in a session from before the capture. That has partitions which no request names. */
  lastOlderFetch = -Infinity
  /** Its Fetch responses with records. */
  deliveries = 0
  /** The ages of their first batches, where the capture has a clock. */
  readonly ages = { count: 0, sum: 0, max: 0 }
  heldFetches: HeldFetches | undefined
  listedOffsets: Map<Partition, ListedOffset> | undefined
  /** By topic. */
  creations: Map<string, TopicCreation> | undefined
}

/** A broker's timer fires a little early or late. */
const FULL_WAIT_SHARE = 0.95
const ABSENT_TOPIC_ERRORS: readonly number[] = [ERROR.UNKNOWN_TOPIC_OR_PARTITION, ERROR.LEADER_NOT_AVAILABLE]

interface CreationFields {
  readonly allowAutoTopicCreation: boolean
  readonly validateOnly: boolean
}

export class Activities {
  /** The topics that a CreateTopics request has named. */
  readonly requestedTopics = new Map<string, true>()
  readonly #batches = new BatchCursor()

  constructor(
    private readonly partitions: Partitions,
    private readonly topics: TopicIndex,
  ) {}

  takeRequest(frame: SeenFrame): void {
    const { apiKey, facts, asked } = frame
    if (apiKey === API.CreateTopics) for (const name of facts.topics) setBounded(this.requestedTopics, name, true)
    else if (apiKey !== API.Metadata || facts.topics.every((name) => this.topics.partitionCounts.has(name))) return
    asked!.body = bodyOf<CreationFields>(frame)
  }

  /** Call it before the session has seen the response. */
  takeResponse(frame: SeenFrame): void {
    const { list, apiKey, request, session, time, asked } = frame
    if (!asked) return
    const { activity } = session.party
    const sent = list.time(request)
    const wait = Math.max(0, time - Math.max(sent, session.lastResponse))
    let use = activity.apis.find((one) => one.apiKey === apiKey)
    if (!use) activity.apis = activity.apis.concat((use = { apiKey, responses: 0, waited: 0 }))
    use.responses++
    use.waited += wait
    if (session.lastResponse > -Infinity)
      activity.longestIdle = Math.max(activity.longestIdle, sent - session.lastResponse)
    activity.largestRequest = Math.max(activity.largestRequest, list.size(request))
    activity.oldestConnection = Math.max(activity.oldestConnection, time - (session.connection.time ?? time))
    if (apiKey === API.Fetch && frame.facts.records > 0) this.#handleDelivery(frame, activity, wait)
    else if (apiKey === API.Fetch && list.withoutRecords.has(frame.index)) activity.deliveries++
    else if (apiKey === API.ListOffsets) this.#handleListing(frame, activity)
    else if (asked.body && (apiKey === API.Metadata || apiKey === API.CreateTopics))
      this.#handleCreation(frame, activity, asked.body)
  }

  #handleDelivery(frame: SeenFrame, activity: Activity, wait: number): void {
    const { list, index, request, time, bytes, details } = frame
    const { minBytes, facts } = frame.asked!
    activity.deliveries++
    const hasWaitedFully = facts.maxWait > 0 && wait >= FULL_WAIT_SHARE * 1000 * facts.maxWait
    if (hasWaitedFully && list.size(index) < minBytes) {
      activity.heldFetches ??= { count: 0, minBytes, maxWaitMs: facts.maxWait, request, response: index, end: time }
      activity.heldFetches.count++
      activity.heldFetches.end = time
    }
    const [set] = details.recordSets
    if (!set || !this.#batches.open(bytes, set.start, set.end).next()) return
    const { maxTimestamp } = this.#batches
    const age = list.start + time - 1000 * maxTimestamp
    // A negative age shows clocks that differ, or a capture without one.
    if (maxTimestamp <= 0 || age < 0) return
    activity.ages.count++
    activity.ages.sum += age
    activity.ages.max = Math.max(activity.ages.max, age)
  }

  #handleListing({ details, asked, index }: SeenFrame, activity: Activity): void {
    const timestamps = new Map(asked!.rows.map((row) => [this.partitions.of(row), row.offset]))
    for (const row of details.rows) {
      if (row.error !== 0 || row.offset < 0) continue
      const partition = this.partitions.of(row)
      const timestamp = timestamps.get(partition)
      const of = timestamp === LATEST_TIMESTAMP ? 'end' : timestamp === EARLIEST_TIMESTAMP ? 'start' : 'time'
      const source = { frame: index, field: 'Offset', place: row.place }
      setBounded((activity.listedOffsets ??= new Map()), partition, { offset: row.offset, of, source })
    }
  }

  #handleCreation(frame: SeenFrame, activity: Activity, sent: Partial<CreationFields>): void {
    const { apiKey, facts, request, index, time, asked } = frame
    const isRequested = apiKey === API.CreateTopics
    // Before Metadata v4, a client cannot forbid it.
    if (sent.validateOnly === true || sent.allowAutoTopicCreation === false) return
    if (!isRequested && !facts.errors.every(({ code }) => ABSENT_TOPIC_ERRORS.includes(code))) return
    const listed = new Set(frame.details.rows.map((row) => this.partitions.of(row).topic.name))
    for (const name of asked!.facts.topics) {
      const hasFailed = facts.failedTopics?.includes(name) ?? facts.errors.length > 0
      const isCreated = isRequested ? !hasFailed : hasFailed && !listed.has(name)
      if (!isCreated || (!isRequested && activity.creations?.has(name))) continue
      const how = isRequested ? 'requested' : 'automatic'
      setBounded((activity.creations ??= new Map()), name, { how, request, response: index, time })
    }
  }
}
