/** Writes to and reads from the topic, and compares each response with the known log. */
import type { Field } from '../../rules/field.ts'
import { exists, show } from '../../rules/response/breach.ts'
import { describeConfigs, findConfig } from './configs.ts'
import { expectAppended, LATEST, SERVED } from './expectations/offsets.ts'
import { expectRecords, type FetchedBatch, listFetched } from './expectations/records.ts'
import type { BatchOptions, KnownLog, WrittenBatch, WrittenRecord } from './known-log.ts'
import {
  type Causes,
  expectNumber,
  expectOk,
  explainInt64,
  fail,
  Fault,
  type FaultDetails,
  findCause,
  findPartition,
  hasCode,
  skip,
  skipIfRefused,
} from './outcomes.ts'
import type { Body } from './requests.ts'
import type { CallOptions, Session } from './session.ts'

export type Append = readonly [partition: number, batch: WrittenBatch]
export type Position = readonly [partition: number, offset: number]

export interface FetchOptions extends CallOptions {
  readonly maxWaitMs?: number
  readonly partitionMaxBytes?: number
  /** More fields of the body, and of each partition. */
  readonly fields?: Body
  readonly partitionFields?: Body
  /** In place of the topic's own. */
  readonly names?: Body
  /** The cause if a record is missing. */
  readonly ifSkipped?: string
}

export interface ProduceOptions extends CallOptions {
  readonly acks?: number | undefined
  readonly transactionalId?: string
  /** Whether to ask where the log ends, if that is not known, so that BaseOffset can be judged. */
  readonly asksForEnd?: boolean
}

export interface ListOptions extends CallOptions {
  readonly isolationLevel?: number
  readonly currentLeaderEpoch?: number
}

/** The batches that most checks read, as counts and acks. No sum of some of the counts equals another's. */
const SAMPLE = [
  [3, -1],
  [7, 1],
  [5, -1],
] as const
/** A gap between timestamps, in which ListOffsets can search. */
export const SAMPLE_STEP_MS = 2

/** So many batches are searched for a new one. The markers of transactions can come before it. */
const MAX_SEARCHED = 3

const UNSUPPORTED_COMPRESSION_TYPE = 76
/** Long enough for followers to copy a record. */
export const REPLICATION_MS = 2000

export const BASE_OFFSET_RULE =
  'Produce responds with the offset of the first record, and each record takes one offset.'
export const OTHER_PRODUCER = 'another producer writes to the topic, so its offsets cannot be predicted'

export class TopicClient {
  /** The partitions that this broker leads, in order. */
  partitions: readonly number[] = []
  partitionCount = 0
  /** By partition, if Metadata has them. */
  readonly leaderEpochs = new Map<number, number>()
  /** The id of this broker, and the number of brokers. */
  nodeId: number | undefined
  nodeCount = 0
  /** Whether this run has created it. */
  isNew = false
  /** How often an offset could not be judged, because another producer's record had taken it. */
  otherProducerCount = 0
  /** Whether BaseOffset was not where a batch is stored. Fetch then finds each batch, so that the run can go on. */
  misreportsOffsets = false
  #sample: WrittenRecord[] = []
  #hasCreateTime: boolean | undefined
  /** The mistakes of Produce that are noted, by key and version. */
  readonly #noted = new Set<string>()

  constructor(
    private readonly session: Session,
    readonly log: KnownLog,
    /** Whether later checks can rely on this one. */
    private readonly works: (id: string) => boolean,
  ) {}

  get name(): string {
    return this.session.options.topic!
  }
  /** The fields that name the topic, in any API and version. */
  get names(): Body {
    return { name: this.name, topic: this.name, topicId: this.session.topicId }
  }
  get first(): number {
    return this.partitions[0] ?? skip('the partitions of the topic are not known')
  }
  get second(): number {
    return this.partitions[1] ?? skip('it needs a topic with two partitions on this broker')
  }

  makeBatch(count: number, options?: BatchOptions): Promise<WrittenBatch> {
    return this.log.makeBatch(count, this.session.host.now(), options)
  }

  /** With `isJudged`, each batch must get the offset after the one before. */
  async writeSample(isJudged: boolean): Promise<void> {
    this.log.forget()
    const records = []
    for (const [count, acks] of SAMPLE) {
      const shapes = Array.from({ length: count }, (_, i) => ({ delay: i * SAMPLE_STEP_MS }))
      const batch = await this.makeBatch(count, { shapes })
      if (!isJudged) this.log.ends.clear()
      await this.produce([[this.first, batch]], { acks, asksForEnd: isJudged })
      records.push(...batch.records)
    }
    this.#sample = records
  }

  /** The records of `offsets`. After its allowed failure, they are written again. */
  async findSample(): Promise<readonly Required<WrittenRecord>[]> {
    if (!this.#sample[0]?.place) await this.writeSample(false)
    return this.#sample as Required<WrittenRecord>[]
  }

  produceBody(appends: readonly Append[], { acks = -1, transactionalId }: ProduceOptions = {}): Body {
    const partitionData = appends.map(([index, { bytes }]) => ({ index, records: bytes }))
    const { timeoutMs } = this.session.options
    return {
      transactionalId: transactionalId ?? null,
      acks,
      timeoutMs: Math.ceil(timeoutMs),
      topicData: [{ ...this.names, partitionData }],
    }
  }

  /** The result for one partition, which is not judged. */
  async offer(partition: number, batch: WrittenBatch, options?: ProduceOptions): Promise<Field> {
    const reply = await this.session.call('Produce', this.produceBody([[partition, batch]], options), options)
    return findPartition(reply.get('Responses'), partition)
  }

  /** Stores batches, and compares each base offset with what was written before. */
  async produce(appends: readonly Append[], options: ProduceOptions = {}): Promise<void> {
    const { log } = this
    const ends = appends.map(([partition]) => log.ends.get(partition))
    const starts = []
    for (const [i, [partition]] of appends.entries())
      starts.push(
        ends[i] ??
          (options.asksForEnd === true || this.misreportsOffsets ? await this.#askForEnd(partition) : undefined),
      )
    // They stay unknown if this fails.
    for (const [partition] of appends) log.ends.delete(partition)
    const reply = await this.session.call('Produce', this.produceBody(appends, options), options)
    for (const [i, [partition, batch]] of appends.entries()) {
      const result = findPartition(reply.get('Responses'), partition)
      expectAppended(result, {}, this.session.warn)
      await this.#noteAppendTime(result.get('LogAppendTimeMs'))
      const [offset, end, start] = [result.get('BaseOffset'), ends[i], starts[i]]
      const stored =
        start === undefined || start === offset.number ? undefined : await this.#locate(partition, batch, start)
      if (stored !== undefined && stored !== offset.number) {
        this.misreportsOffsets = true
        this.session.excuse(offset)
        const causes = [...log.explainBaseOffset(partition, stored, batch), ...explainInt64(stored)]
        const actual = `BaseOffset is ${show(offset)}, but Fetch returns the batch at offset ${stored}.`
        this.#noteOnce('base offset', actual, offset, {
          expected: BASE_OFFSET_RULE,
          cause: findCause(causes, offset.number),
        })
        log.acknowledge(partition, batch, stored)
        continue
      }
      if (Math.abs(offset.number) > Number.MAX_SAFE_INTEGER)
        fail(`BaseOffset is ${show(offset)}, which no log reaches.`, {
          at: offset,
          cause: 'It may be little-endian. Kafka is big-endian.',
        })
      if (end !== undefined)
        await this.expectOffset(offset, partition, end, log.explainBaseOffset(partition, end, batch))
      log.acknowledge(partition, batch, offset.number)
    }
  }

  fetchBody(positions: readonly Position[], options: FetchOptions = {}): Body {
    const { maxWaitMs = 50, partitionMaxBytes = 2 ** 20, names = this.names, fields, partitionFields } = options
    const partitions = positions.map(([partition, offset]) => ({
      partition,
      fetchOffset: BigInt(offset),
      partitionMaxBytes,
      ...partitionFields,
    }))
    return { maxWaitMs, minBytes: 1, maxBytes: 2 ** 24, topics: [{ ...names, partitions }], ...fields }
  }

  /** The result for one partition, which is not judged. */
  async fetch(partition: number, offset: number, options: FetchOptions = {}): Promise<Field> {
    const reply = await this.session.call('Fetch', this.fetchBody([[partition, offset]], options), options)
    expectOk(reply)
    const result = findPartition(reply.get('Responses'), partition)
    if (result.get('ErrorCode').number === UNSUPPORTED_COMPRESSION_TYPE)
      skip('this version cannot fetch a topic with zstd')
    return result
  }

  /** Returns the offset after the records. */
  async expectFetched(result: Field, partition: number, from: number, ifSkipped?: string): Promise<number> {
    const next = expectRecords(result, from, this.log.describe(partition, ifSkipped), this.session.warn)
    await this.noteEnds(result, partition)
    return next
  }

  /** The high watermark and the last stable offset of a Fetch response. */
  async noteEnds(result: Field, partition: number): Promise<void> {
    if (!this.log.ends.has(partition)) return
    await this.#noteEnd(result.get('HighWatermark'), partition)
    const stable = result.get('LastStableOffset')
    const isHeldBack = stable.number >= 0 && stable.number < result.get('HighWatermark').number
    const isInTransaction = isHeldBack && (await this.peek(partition, stable.number))[0]?.transaction !== undefined
    if (stable.number !== -1 && !isInTransaction) await this.#noteEnd(stable, partition)
  }

  /** Fetches until all records from `from` to `last` have come back. */
  async readBack(partition: number, from: number, last: number, options: FetchOptions = {}): Promise<void> {
    for (let next = from; next <= last;) {
      const result = await this.fetch(partition, next, options)
      next = await this.expectFetched(result, partition, next, options.ifSkipped)
    }
  }

  async roundTrip(batch: WrittenBatch, options: CallOptions = {}): Promise<void> {
    await this.produce([[this.first, batch]], options)
    const { offset } = batch.records[0]!.place!
    await this.readBack(this.first, offset, offset + batch.records.length - 1, { note: options.note })
  }

  /** The result for one partition, which is not judged. */
  async listOffset(partition: number, timestamp: number, options?: ListOptions): Promise<Field> {
    return findPartition((await this.listOffsets([partition], timestamp, options)).get('Topics'), partition)
  }

  listOffsets(indexes: readonly number[], timestamp: number, options: ListOptions = {}): Promise<Field> {
    const { isolationLevel, currentLeaderEpoch } = options
    const partitions = indexes.map((partitionIndex) => ({
      partitionIndex,
      currentLeaderEpoch,
      timestamp: BigInt(timestamp),
    }))
    const timeoutMs = Math.ceil(this.session.options.timeoutMs)
    return this.session.call(
      'ListOffsets',
      { replicaId: -1, isolationLevel, topics: [{ name: this.name, partitions }], timeoutMs },
      options,
    )
  }

  /** The end of the first partition, as far as it is known. */
  async findEnd(): Promise<number> {
    const known = this.log.ends.get(this.first)
    if (known !== undefined) return known
    if (this.works('offsets')) {
      await this.produce([[this.first, await this.makeBatch(1)]])
      return this.log.ends.get(this.first)!
    }
    if (this.works('list-offsets')) {
      const latest = await this.listOffset(this.first, LATEST)
      expectOk(latest)
      return latest.get('Offset').number
    }
    const result = await this.fetch(this.first, 0, { partitionMaxBytes: 1, note: 'from offset 0' })
    if (hasCode(result, 'OFFSET_OUT_OF_RANGE')) skip('offset 0 is not in the log, and ListOffsets cannot be used')
    expectOk(result, SERVED)
    return result.get('HighWatermark').number
  }

  /** For a Fetch response, whose records can be judged whatever it says of the end. */
  #noteEnd(field: Field, partition: number): Promise<void> {
    return this.session.tolerate(() => this.expectEnd(field, partition), { key: `end ${exists(field) && field.name}` })
  }

  async expectEnd(field: Field, partition: number): Promise<void> {
    const end = this.log.ends.get(partition)
    if (end !== undefined) await this.expectOffset(field, partition, end, this.log.explainEnd(partition, end))
  }

  /** A higher offset is right too, if another producer's record has taken the expected one. */
  async expectOffset(field: Field, partition: number, wanted: number, causes: Causes): Promise<void> {
    const isHigher = exists(field) && field.number > wanted
    const records = isHigher ? (await this.peek(partition, wanted)).flatMap((batch) => batch.records) : []
    const isOthers = records.some((record) => Number(record.offset) === wanted && !this.log.isOwn(record))
    if (isOthers) this.otherProducerCount++
    else expectNumber(field, wanted, causes)
  }

  /** The batch at an offset, to explain another response. */
  async peek(partition: number, offset: number): Promise<FetchedBatch[]> {
    if (!this.session.apis.has('Fetch')) return []
    const options = { maxWaitMs: REPLICATION_MS, partitionMaxBytes: 1 }
    const result = await this.session.aside(() => this.fetch(partition, offset, options))
    if (!result) return []
    skipIfRefused(result)
    return listFetched(result)
  }

  async #askForEnd(partition: number): Promise<number | undefined> {
    const end = (await this.session.aside(() => this.listOffset(partition, LATEST, { repeatOn: [] })))?.get(
      'Offset',
    ).number
    return end !== undefined && end >= 0 ? end : undefined
  }

  /** The offset at which Fetch returns a batch that was appended at `from`, or soon after it. */
  async #locate(partition: number, { records: [first] }: WrittenBatch, from: number): Promise<number | undefined> {
    for (let [i, next] = [0, from]; i < MAX_SEARCHED; i++) {
      const records = (await this.peek(partition, next)).flatMap((batch) => batch.records)
      if (Number(records[0]?.offset) !== next) break
      if (this.log.find(records[0]!) === first) return next
      next += records.length
    }
    return undefined
  }

  async #noteAppendTime(field: Field): Promise<void> {
    if (!(field.number > 0)) return
    if (this.#hasCreateTime === undefined) {
      const name = 'message.timestamp.type'
      const resource = { resourceName: this.name, configurationKeys: [name] }
      const result = await this.session.aside(() => describeConfigs(this.session, resource))
      this.#hasCreateTime = result !== undefined && findConfig(result, name)?.get('Value').value === 'CreateTime'
    }
    this.log.hasAppendTime = !this.#hasCreateTime
    if (this.#hasCreateTime)
      this.#noteOnce('append time', `LogAppendTimeMs is ${show(field)}, but DescribeConfigs says CreateTime.`, field, {
        expected: 'LogAppendTimeMs is -1, unless the topic has LogAppendTime.',
        cause: 'The producer reports any other value as the record’s timestamp.',
      })
  }

  /** A mistake in every Produce response must not count against each check that writes. */
  #noteOnce(key: string, actual: string, at: Field, details: FaultDetails): void {
    if (this.#noted.has(`${key} ${at.version}`)) return
    this.#noted.add(`${key} ${at.version}`)
    this.session.warn(new Fault(actual, { ...details, at, key }))
  }
}
