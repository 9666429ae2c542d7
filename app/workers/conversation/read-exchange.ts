/** Reads the bytes of one exchange, for display. */
import {
  cutAtGap,
  decodeAs,
  describeSecrets,
  endpointsOf,
  findFrameSecrets,
  type FrameList,
  framesOf,
  type Gap,
  isFirst,
  listSecretMarks,
  marksFor,
  type RecordFrame,
  sidesOf,
  specOf,
  type StoredConversation,
  toRecordFrame,
  transactionMarkOf,
  worstOf,
} from '../../../codec/index.ts'
import type { FoundFrame } from '../paste-types.ts'
import type { ListAnalysis } from './list-analysis.ts'
import type { ReadExchange } from './types.ts'
import type { VisibleRows } from './visible-rows.ts'
import { CHANGED_FILE } from '../unreadable-file.ts'

/** Reads the exchange that has `frame` as its request or response; null if the list has no such frame. */
export async function readExchange(
  stored: StoredConversation,
  visible: VisibleRows,
  frame: number,
): Promise<ReadExchange | null> {
  const { list } = stored
  if (frame < list.first || frame >= list.length) return null
  const first = isFirst(list, frame) ? frame : list.partner(frame)
  if (first < list.first) return null
  // After a reload, the page asks before the analysis has found the exchange's errors.
  if (!visible.analysis.log.isLog && !visible.analysis.hasFacts(first)) await visible.analysis.readAhead([first])
  const found = new Map<number, FoundFrame>()
  await stored.readFrames(framesOf(list, first), (index, bytes, gaps) => {
    if (visible.analysis.log.isLog) visible.batches.learn(index, bytes)
    const { names, partitionCounts } = visible.analysis.topics
    const records = toRecordFrame(list, index, bytes)
    const { partition } = records.spec
    const precedents = visible.analysis.records.listPrecedents(records)
    found.set(index, {
      ...foundFrame(list, index, bytes, gaps),
      topics: { names, partitionCounts, partition, precedents },
    })
  })
  if (found.size === 0 && list.unreadableFiles.size > 0) throw new Error(`${CHANGED_FILE}.`)
  const { request, response } = sidesOf(list, first)
  const [requestFrame, responseFrame] = [found.get(request), found.get(response)]
  const { client, broker } = endpointsOf(list.connections[list.connection(first)]!)
  return {
    frame: first,
    row: visible.exchangeRow(first),
    client,
    server: broker,
    topicNames: visible.analysis.notes.topicNames,
    sentAt: list.start === 0 ? '' : new Date((list.start + list.time(first)) / 1000).toISOString(),
    ...(requestFrame && { request: requestFrame }),
    ...(responseFrame && { response: responseFrame }),
  }
}

export interface BatchTransaction {
  /** The offset of the batch in its frame. */
  readonly start: number
  /** As in the table of records. */
  readonly mark: string | undefined
}

/** How the transactions of an exchange's batches ended. It decompresses none. */
export async function readTransactions(
  stored: StoredConversation,
  { records }: ListAnalysis,
  first: number,
): Promise<BatchTransaction[]> {
  const { list } = stored
  if (first < list.first) return []
  const frames: RecordFrame[] = []
  await stored.readFrames(framesOf(list, first), (index, bytes, gaps) => {
    frames.push(toRecordFrame(list, index, bytes, gaps))
  })
  frames.sort((a, b) => a.index - b.index)
  return records.describeBatches(frames).map((batch) => ({ start: batch.start, mark: transactionMarkOf(batch) }))
}

/** Counts the earlier frames with the same connection, direction and correlation id. */
function countRepeats(list: FrameList, index: number): number {
  const [id, connection, isResponse] = [list.correlationId(index), list.connection(index), list.isResponse(index)]
  let count = 0
  for (let other = list.first; other < index; other++)
    if (list.correlationId(other) === id && list.connection(other) === connection)
      count += Number(list.isResponse(other) === isResponse)
  return count
}

/** A frame as the page shows it. Its `chunk` is its index in the list. */
function foundFrame(list: FrameList, index: number, captured: Uint8Array, gaps: readonly Gap[]): FoundFrame {
  const omitted = list.omissions?.get(index)
  const { spec: listed = specOf(list, index, captured), leftOut = [] } = omitted ?? {}
  // A log's omissions are whole fields, and decoding goes on after them.
  const { bytes, spec } = cutAtGap({ bytes: captured, spec: listed }, omitted && !listed.gap ? [] : gaps)
  const isMessage = list.kind(index) === 'message'
  const layout = decodeAs(bytes, spec)
  const printed = list.printed.get(index)
  // This also learns the secrets of a request for its response: the analysis may not have reached this exchange yet.
  const secrets = findFrameSecrets(list, index, captured, gaps)
  const marks = printed ? listSecretMarks(printed) : marksFor(layout, secrets)
  return {
    bytes,
    spec,
    start: 0,
    chunk: index,
    position: { connection: list.connection(index), ordinal: countRepeats(list, index) },
    printed,
    direction: list.isResponse(index) ? 'server' : 'client',
    sure: !isMessage || spec.apiKey !== undefined,
    candidates: [],
    leftOut,
    holes: gaps.map(({ at }) => at),
    ...(isMessage && { correlationId: list.correlationId(index) }),
    worst: worstOf(layout.problems),
    ...describeSecrets(layout, marks),
  }
}
