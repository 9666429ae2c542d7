/** The records of a conversation as `wirescope records` lists them: filtered, and with the ends of their transactions. */
import { topicIndexOf } from '../../analysis/facts/topic-index.ts'
import type { Filter } from '../../analysis/filter/filter.ts'
import type { ListedRecord } from '../../analysis/records/listed-record.ts'
import { describeUnnamedTopics, RecordNotes, SECRETS_OPTION_ADVICE } from '../../analysis/filter/record-notes.ts'
import { RecordReader, type RecordReaderOptions } from '../../analysis/records/record-reader.ts'
import {
  createRecordTest,
  type RecordExchange,
  type RecordOrigin,
  RecordOrigins,
  RecordScan,
} from '../../analysis/filter/record-scan.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { LookAhead } from '../../sources/look-ahead.ts'

interface RecordListingOptions extends Pick<RecordReaderOptions, 'showSecrets' | 'decompressors'> {
  readonly filter: Filter
  readonly lookAhead: LookAhead | undefined
}

export class RecordListing {
  readonly reader: RecordReader
  /** Its `add` and `end` get the frames and closes. */
  readonly scan: RecordScan
  readonly notes = new RecordNotes()
  hasMatches = false
  readonly #filter: Filter
  readonly #origins: RecordOrigins
  readonly #unnamedIds = new Set<string>()
  readonly #canLookAhead: boolean
  /** Undefined once it was used. */
  #lookAhead: LookAhead | undefined

  constructor(list: FrameList, { filter, lookAhead, ...options }: RecordListingOptions) {
    this.reader = new RecordReader({ ...options, topics: topicIndexOf(list) })
    this.scan = new RecordScan(list, this.reader, filter, this.notes)
    this.#filter = filter
    this.#origins = new RecordOrigins(list)
    this.#lookAhead = lookAhead
    this.#canLookAhead = lookAhead !== undefined
  }

  /** Removes the exchanges whose records can be listed now. At the end of the input, those are all. */
  async drain(isEnd: boolean): Promise<RecordExchange[]> {
    const { reader, scan } = this
    if (isEnd) scan.end()
    const exchanges = scan.drain(isEnd || this.#canLookAhead)
    const lookAhead = this.#lookAhead
    if (lookAhead && this.#dependsOnLaterFrames(exchanges)) {
      this.#lookAhead = undefined
      await lookAhead({ topics: reader.topics, onFrame: (frame) => reader.learn(frame) })
    }
    return exchanges
  }

  /** The records that match the filter. Pass each to `notes.addDecoded` if it was decoded. */
  *match(exchanges: readonly RecordExchange[]): Generator<ListedRecord, void> {
    for (const exchange of exchanges) {
      const matches = createRecordTest(exchange, this.#filter, this.notes)
      for (const record of this.reader.read(exchange.frames, this.notes.addFault)) {
        const { topic, topicId } = record.batch
        if (topic === null && topicId !== undefined) this.#unnamedIds.add(topicId)
        if (!matches(record)) continue
        this.hasMatches = true
        this.notes.masks.addShown(record)
        yield record
      }
    }
  }

  originOf(record: ListedRecord): RecordOrigin {
    return this.#origins.of(record.batch.frame)
  }

  /** Call it before the list drops these frames. */
  dropBefore(frame: number): void {
    this.#origins.dropBefore(frame)
    this.reader.dropBefore(frame)
  }

  /** Sentences on what could not be decoded or named, and on what was masked. */
  listNotes(schemaAdvice?: string, topicAdvice?: string, secretsAdvice = SECRETS_OPTION_ADVICE): string[] {
    return [
      ...this.notes.format(schemaAdvice),
      ...describeUnnamedTopics([...this.#unnamedIds], topicAdvice),
      ...this.notes.masks.format(secretsAdvice),
    ]
  }

  #dependsOnLaterFrames(exchanges: readonly RecordExchange[]): boolean {
    const { reader } = this
    if (reader.topics.unnamed.size > 0 || reader.hasSentTransactions) return true
    return exchanges.some(({ frames }) => reader.findUndecided(frames) !== undefined)
  }
}
