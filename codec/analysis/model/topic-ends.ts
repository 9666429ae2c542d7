/**
 * Topics that are deleted, and created again. DeleteTopics or a new topic id proves that. Without either, it is a guess
 * from UNKNOWN_TOPIC_OR_PARTITION, which is withdrawn if the topic's offsets continue.
 */
import { API, ERROR } from '../../catalog/api-keys.ts'
import { pushBounded } from '../../conversation/bounded-collections.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import type { FieldRef } from './observed.ts'
import type { Partition, Topic } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'

/** A topic that DeleteTopics has removed, whose name has got another id, or that Metadata no longer has. */
export interface TopicEnd {
  readonly topic: Topic
  readonly deletion: { readonly request: number; readonly response: number } | undefined
  /** The first response with its successor. */
  renewal: FrameIndex | undefined
  /** The first Produce or Fetch response that no longer knew it. */
  denial?: FieldRef | undefined
  /** Without deletion and renewal: the first Metadata response that no longer knew it. */
  readonly absence?: FrameIndex
  /** When a Produce, a Fetch or a commit last succeeded on it, and whether that was shortly before. */
  readonly lastUsed: Micros
  readonly wasInUse: boolean
}

const MAX_IDLE_MICROS = 10e6
/** Brokers learn of a deletion one by one. */
export const MAX_STALE_MICROS = 0.5e6
const METADATA_WITH_IDS = 10

function lastUseOf({ partitions }: Topic): number {
  let latest = -Infinity
  for (const { lastUsed, groups } of partitions.values())
    latest = Math.max(latest, lastUsed, ...Array.from(groups?.values() ?? [], ({ lastCommit }) => lastCommit))
  return latest
}

/** Whether a row of a Produce or Fetch response continues the log that was known. Undefined if it does not show that. */
function continuesLog({ apiKey }: SeenFrame, row: PartitionRow, known: Partition | undefined): boolean | undefined {
  if (row.error === ERROR.OFFSET_OUT_OF_RANGE) return false
  const [watermark, end] = [known?.highWatermark.value, known?.logEndOffset.value ?? 0]
  const [before, now] =
    apiKey === API.Produce ? [Math.max(end, watermark ?? 0), row.offset] : [watermark ?? end, row.highWatermark]
  return row.error !== 0 || before <= 0 || now < 0 ? undefined : now >= before
}

export class TopicEnds {
  /** The latest, up to a limit. */
  readonly all: TopicEnd[] = []
  /** The deleted topics that have no successor yet, and the ends whose successor the current frame names. */
  readonly #deleted = new Map<Topic, TopicEnd>()
  readonly #renewed: TopicEnd[] = []
  /** Topics that a broker no longer knows, although it has served them: the first such response. */
  readonly #denied = new Map<Topic, FieldRef>()
  /** The ends that no offset has tested yet, with the partitions from before. */
  readonly #guesses = new Map<Topic, { readonly end: TopicEnd; readonly partitions: Topic['partitions'] }>()
  /** The denied topics whose offsets have started over since, which proves their end. */
  readonly #restarted = new Set<Topic>()
  /** The ends of topics that Metadata has not listed again. Unlike those in `all`, any sign of life withdraws them. */
  readonly #absent = new Map<Topic, TopicEnd>()

  get absent(): TopicEnd[] {
    return [...this.#absent.values()].filter(({ topic }) => !this.#deleted.has(topic))
  }

  get isAnyGone(): boolean {
    return this.#denied.size + this.#deleted.size + this.#absent.size > 0
  }

  isGone(topic: Topic): boolean {
    return this.#deleted.has(topic) || this.#denied.has(topic)
  }

  addDeletion({ request, index, time }: SeenFrame, topic: Topic): void {
    const lastUsed = lastUseOf(topic)
    const wasInUse = lastUsed > time - MAX_IDLE_MICROS
    const end = { topic, deletion: { request, response: index }, renewal: undefined, lastUsed, wasInUse }
    pushBounded(this.all, end)
    this.#deleted.set(topic, end)
  }

  /** Consumes a topic that a Metadata response does not know, although requests have named its partitions. */
  addAbsence({ index, time, session }: SeenFrame, topic: Topic, unnamed: ReadonlySet<string>): void {
    if (this.#absent.has(topic)) return
    const isRecent = (one: Topic): boolean => lastUseOf(one) > time - MAX_IDLE_MICROS
    // A capture that begins in mid-stream can know the topic's use only by its id.
    const served =
      this.#denied.has(topic) || isRecent(topic)
        ? topic
        : [...this.#denied.keys()].find((one) => unnamed.has(one.name) && isRecent(one))
    const lastUsed = served ? lastUseOf(served) : -Infinity
    const mayHaveRestarted = session.firstResponse > lastUsed && !session.connection.isOlderThanCapture
    if (!served || mayHaveRestarted) return
    this.#absent.set(topic, {
      topic,
      deletion: undefined,
      renewal: undefined,
      absence: index,
      lastUsed,
      wasInUse: true,
    })
  }

  /** Call it before the topic loses its partitions. */
  addRenewal(topic: Topic, hasNewId: boolean): void {
    let end = this.#deleted.get(topic)
    this.#guesses.delete(topic)
    if (!end) {
      const lastUsed = lastUseOf(topic)
      end = { topic, deletion: undefined, renewal: undefined, lastUsed, wasInUse: lastUsed > -Infinity }
      pushBounded(this.all, end)
      if (!hasNewId && !this.#restarted.has(topic))
        this.#guesses.set(topic, { end, partitions: new Map(topic.partitions) })
    }
    end.denial = this.#denied.get(topic)
    this.#denied.delete(topic)
    this.#deleted.delete(topic)
    this.#restarted.delete(topic)
    this.#absent.delete(topic)
    this.#renewed.push(end)
  }

  /** Gives their frame to the renewals that were added while it was read. */
  dateRenewals(frame: number): void {
    if (this.#renewed.length > 0) for (const end of this.#renewed.splice(0)) end.renewal = frame
  }

  /** Consumes a topic of a Metadata response. Without topic ids, it is new if it was gone; returns whether it is. */
  takeListing(frame: SeenFrame, topic: Topic): boolean {
    this.#absent.delete(topic)
    if (!this.#isLongGone(frame, topic)) return false
    if (frame.list.version(frame.index) < METADATA_WITH_IDS) return true
    this.#denied.delete(topic)
    return false
  }

  /** Consumes a row of a Produce or Fetch response. If it disproves an end, returns the partitions from before that. */
  takeRow(frame: SeenFrame, partition: Partition, row: PartitionRow): Topic['partitions'] | undefined {
    const { topic, index, lastUsed } = partition
    if (row.error === 0) this.#absent.delete(topic)
    // On a newer connection, it can be a broker that has restarted and lacks its metadata.
    const isDenial = row.error === ERROR.UNKNOWN_TOPIC_OR_PARTITION && frame.session.firstResponse <= lastUsed
    if (isDenial && !this.#denied.has(topic))
      this.#denied.set(topic, { frame: frame.index, field: 'ErrorCode', place: row.place })
    if (this.#denied.size + this.#guesses.size === 0) return undefined
    const guess = this.#guesses.get(topic)
    const continues = continuesLog(frame, row, guess ? guess.partitions.get(index) : partition)
    if (continues === false && this.#denied.has(topic)) this.#restarted.add(topic)
    if (continues && !this.#restarted.has(topic)) this.#denied.delete(topic)
    if (!guess || continues === undefined) return undefined
    this.#guesses.delete(topic)
    if (!continues || !this.all.includes(guess.end)) return undefined
    this.all.splice(this.all.indexOf(guess.end), 1)
    return guess.partitions
  }

  #isLongGone({ list, time }: SeenFrame, topic: Topic): boolean {
    const gone = this.#denied.get(topic)?.frame ?? this.#deleted.get(topic)?.deletion?.response
    return gone !== undefined && time - list.time(Math.max(gone, list.first)) >= MAX_STALE_MICROS
  }
}
