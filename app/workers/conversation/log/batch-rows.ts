/** What the rows of a log show. Headers and first values are read as they come into view, and cached. */
import {
  BatchCursor,
  compressionOf,
  controlTypeOf,
  type ListedRecord,
  loadCodecs,
  type Long,
  partToCell,
  partToText,
  shortenCell,
  type StoredConversation,
  toRecordFrame,
} from '../../../../codec/index.ts'
import { type ListAnalysis, MAX_PREVIEWS } from '../list-analysis.ts'
import type { RowList } from '../row-list.ts'
import type { RowWindow } from '../shown-list.ts'
import type { TransactionPart } from './log-transactions.ts'

export interface BatchSummary {
  /** The first and the last offset. */
  readonly first: number
  readonly last: number
  readonly records: number
  /** The type of a control batch, such as `commit` or `leader-change`. */
  readonly control: string | undefined
  readonly isSnapshot: boolean
  /** Of the first record: in quotation marks if it is text, and empty if there is none. */
  readonly value: string
  /** These three are -1 if the batch has none. */
  readonly producerId: Long
  readonly producerEpoch: number
  readonly sequence: number
  readonly compression: string
  /** The highest of the batch, in Unix ms; -1 if it has none. */
  readonly timestamp: number
  readonly fault: 'truncated' | 'wrong CRC' | 'unreadable records' | undefined
}

/** A batch, or a whole file of another kind. */
export interface StoredRow {
  /** The name of its partition, the path of its file, and its position there in bytes. */
  readonly log: string
  readonly file: string
  readonly position: number
  readonly isBatch: boolean
  /** Undefined until it has been read; null if it has no whole header. */
  readonly batch: BatchSummary | null | undefined
  /** Whether its file could not be read again. */
  readonly isUnreadable: boolean
  readonly transaction: TransactionPart | undefined
}

/** Rows on each side of the view that are read with it, so that scrolling finds them ready, unless they are large. */
const MARGIN_ROWS = 150
const MAX_MARGIN_BYTES = 1 << 20

export class BatchRows {
  readonly #cache = new Map<number, BatchSummary | null>()
  readonly #unreadable = new Set<number>()

  constructor(
    private readonly stored: StoredConversation,
    private readonly analysis: ListAnalysis,
  ) {}

  rowOf(frame: number): StoredRow {
    const { list, log } = this.analysis
    return {
      log: log.nameOf(frame),
      file: list.connections[list.connection(frame)]!.names[0],
      position: list.place(frame),
      isBatch: list.kind(frame) === 'record-batch',
      batch: this.#cache.get(frame),
      isUnreadable: this.#unreadable.has(frame),
      transaction: log.transactionOf(frame),
    }
  }

  /** The batches to read for this view. */
  listUnread(rows: RowList, { from, to }: RowWindow): number[] {
    const { list } = this.analysis
    const unreadWithin = (margin: number): number[] =>
      rows
        .firstFrames(Math.max(0, from - margin), Math.min(to, from + MAX_PREVIEWS / 2) + margin)
        .filter(
          (frame) => list.kind(frame) === 'record-batch' && !this.#cache.has(frame) && !this.#unreadable.has(frame),
        )
    const wide = unreadWithin(MARGIN_ROWS / 3).length === 0 ? [] : unreadWithin(MARGIN_ROWS)
    const isDense = wide.length > 0 && wide.at(-1)! - wide[0]! < 10 * wide.length
    const size = wide.reduce((sum, frame) => sum + list.size(frame), 0)
    return isDense && size <= MAX_MARGIN_BYTES ? wide : unreadWithin(0)
  }

  async read(frames: readonly number[]): Promise<void> {
    // The loader reports a failure, and the headers can be read without the codecs.
    await loadCodecs().catch(() => undefined)
    await this.stored.readFrames(frames, (frame, bytes) => this.learn(frame, bytes))
    for (const frame of frames) if (!this.#cache.has(frame)) this.#unreadable.add(frame)
  }

  learn(frame: number, bytes: Uint8Array): void {
    if (this.analysis.list.kind(frame) !== 'record-batch') return
    this.#cache.set(frame, this.#summarise(frame, bytes))
    if (this.#cache.size > MAX_PREVIEWS) this.#cache.delete(this.#cache.keys().next().value!)
  }

  /** Values are decoded again after the schemas have changed. */
  clear(): void {
    this.#cache.clear()
  }

  #summarise(frame: number, bytes: Uint8Array): BatchSummary | null {
    const { list, records: reader } = this.analysis
    const batch = new BatchCursor().open(bytes, 0, bytes.length)
    if (!batch.next()) return null
    const { isLegacy, isTruncated, lastOffset, producerId, producerEpoch } = batch
    const listed = reader.read([toRecordFrame(list, frame, bytes)])
    const record = listed.next().value ?? undefined
    // A message of the older formats has no count, and the offset of the last message that it wraps.
    const records = isLegacy && record ? 1 + [...listed].length : batch.count
    const isUnreadable = !record && records > 0
    return {
      first: isLegacy ? Number(record?.offset ?? lastOffset) : batch.baseOffset,
      last: lastOffset,
      records,
      control: batch.isControl ? controlTypeOf(record?.raw.key ?? null) : undefined,
      isSnapshot: record?.batch.isSnapshot === true,
      value: record && !batch.isControl ? formatValue(record) : '',
      producerId,
      producerEpoch,
      sequence: batch.baseSequence,
      compression: compressionOf(batch.attributes),
      timestamp: isLegacy ? Number(record?.timestamp ?? -1) : batch.maxTimestamp,
      fault: isTruncated ? 'truncated' : findFault(record, isUnreadable),
    }
  }
}

function findFault(record: ListedRecord | undefined, isUnreadable: boolean): BatchSummary['fault'] {
  if (isUnreadable) return 'unreadable records'
  return record?.batch.hasWrongCrc === true ? 'wrong CRC' : undefined
}

function formatValue({ value }: ListedRecord): string {
  return !value || value.format === 'text' ? shortenCell(partToText(value)) : partToCell(value)
}
