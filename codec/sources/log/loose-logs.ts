/** Segments without their partition's folder: their offsets say which are one log, and their records may show the topic. */
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import { baseOffsetOfFile, topicOfFile } from '../../conversation/listed-spec.ts'
import { decodeAs } from '../../frame/decode.ts'
import { KNOWN_TOPICS } from '../../nested/field-formats.ts'
import type { LooseLog } from '../../net/byte-stream.ts'
import { BatchCursor } from '../../records/batch-header.ts'

/** The batches that begin within so many bytes are searched for records of Kafka's internal topics. */
const SAMPLE_BYTES = 1 << 14

const SEPARATE_LOG =
  'This segment does not clearly continue an earlier one, so it is read as a separate log. If they belong to one partition, open their folder, which must have a name such as orders-0.'

/**
 * The log that a segment continues, or else a new one; undefined if the segment is in its partition's folder. `head` starts
 * with its first batch.
 */
export function findLooseLog(
  list: FrameList,
  { names: [file] }: Connection,
  head: Uint8Array,
  onRemark?: (text: string) => void,
): LooseLog | undefined {
  const named = topicOfFile(file)
  // A mirrored topic has a prefix.
  if (KNOWN_TOPICS.some((known) => named?.endsWith(known))) return undefined
  const topic = inferTopic(head)
  if (named !== undefined) {
    if (topic === undefined) return undefined
    // A folder such as broker-1 only looks like that of a partition.
    onRemark?.(`These records have the format of ${topic}, so the folder's name is not taken for their topic.`)
  }
  const logs = logsOfLists.get(list) ?? new LooseLogs()
  logsOfLists.set(list, logs)
  // Compaction can remove a segment's first batches, but keeps its name.
  const startOffset = baseOffsetOfFile(file) ?? new BatchCursor().open(head, 0, head.length).baseOffset
  const continued = logs.continueAt(file, startOffset)
  if (continued) {
    continued.segments++
    continued.topic ??= topic
    return continued
  }
  if (logs.count > 0) onRemark?.(SEPARATE_LOG)
  return logs.start(file, startOffset, topic)
}

const logsOfLists = new WeakMap<FrameList, LooseLogs>()

/** Finds logs by where they end, because there can be thousands. */
class LooseLogs {
  count = 0
  readonly #names = new Set<string>()
  readonly #folders = new Set<string>()
  /** Each log is here under its end offset alone, and with its folder. */
  readonly #byEnd = new Map<string, Set<LooseLog>>()
  /** The log of the latest segment. Its end is known only when the next segment begins. */
  #growing: LooseLog | undefined

  /** Undefined also if several logs end there, and the folder does not tell them apart. */
  continueAt(file: string, offset: number): LooseLog | undefined {
    if (this.#growing) for (const set of this.#setsOf(this.#growing)) set.add(this.#growing)
    const folder = folderOf(file)
    const ending = this.#endingAt(offset, this.#folders.has(folder) ? folder : undefined)
    const [log] = ending.size === 1 ? ending : []
    if (log) for (const set of this.#setsOf(log)) set.delete(log)
    return (this.#growing = log)
  }

  start(file: string, startOffset: number, topic: string | undefined): LooseLog {
    this.count++
    const name = this.#names.has(file) ? `${file} (${this.count})` : file
    this.#names.add(name)
    this.#folders.add(folderOf(file))
    return (this.#growing = { name, segments: 1, startOffset, endOffset: NaN, topic })
  }

  #setsOf({ name, endOffset }: LooseLog): Set<LooseLog>[] {
    return [this.#endingAt(endOffset), this.#endingAt(endOffset, folderOf(name))]
  }

  #endingAt(offset: number, folder?: string): Set<LooseLog> {
    const key = folder === undefined ? String(offset) : `${offset} ${folder}`
    if (!this.#byEnd.has(key)) this.#byEnd.set(key, new Set())
    return this.#byEnd.get(key)!
  }
}

const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1).replace(/^\.\/$/, '')

function inferTopic(head: Uint8Array): string | undefined {
  const batch = new BatchCursor().open(head, 0, head.length)
  let end = 0
  while (end < SAMPLE_BYTES && batch.next() && !batch.isTruncated) end += batch.size
  return decodeAs(head.subarray(0, end), { format: 'recordset' }).subject.topic
}
