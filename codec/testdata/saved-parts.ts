/** Saves parts of a recording as the CLI and the page do, and finds what a recipient would read. */
import { isFirst } from '../analysis/exchanges.ts'
import type { Filter } from '../analysis/filter/filter.ts'
import type { Finding } from '../analysis/findings/finding.ts'
import { type Exchange, firstFrameOf } from '../analysis/outcome.ts'
import { Inspection } from '../analysis/summary/inspection.ts'
import { FrameList } from '../conversation/frame-list.ts'
import type { FrameSink } from '../conversation/kafka-stream.ts'
import { ConversationWriter } from '../output/writers/conversation-writer.ts'
import type { WriterOptions } from '../output/writers/writer-options.ts'
import type { ReadOptions } from '../sources/source.ts'
import { readConversation } from '../sources/sources.ts'
import { chunksOf } from './traffic/found-frames.ts'

export interface Recording {
  readonly file: Uint8Array
  readonly list: FrameList
  readonly frames: readonly Parameters<FrameSink>[]
  readonly exchanges: readonly Exchange[]
  readonly findings: readonly Finding[]
}

type Format = 'pcapng' | 'jsonl'

const read = (file: Uint8Array, list: FrameList, options: ReadOptions): Promise<unknown> =>
  readConversation({ name: 'recording', chunks: chunksOf(new Uint8Array(file), 1 << 20) }, list, options)

export async function openRecording(file: Uint8Array): Promise<Recording> {
  const list = new FrameList()
  const inspection = new Inspection(list)
  const frames: Parameters<FrameSink>[] = []
  const sink: FrameSink = (index, bytes, gaps) => {
    frames.push([index, new Uint8Array(bytes), gaps])
    inspection.add(index, bytes, gaps)
  }
  await read(file, list, { sink })
  inspection.settle()
  const exchanges = frames.flatMap(([index]) => (isFirst(list, index) ? inspection.exchangeAt(index) : []))
  const findings = inspection.findings.report()
  for (const error of inspection.findings.failures.values()) throw error
  return { file, list, frames, exchanges, findings }
}

async function write(file: Uint8Array, options: WriterOptions): Promise<Uint8Array> {
  const list = new FrameList()
  const writer = new ConversationWriter(list, { ...options, unansweredLast: true, holdsLastLine: true })
  await read(file, list, { sink: writer.take, onClose: writer.close })
  writer.end()
  return writer.output()
}

/** The first frames of the exchanges that match. */
export async function select({ file }: Recording, filter: Filter): Promise<Set<number>> {
  const kept = new Set<number>()
  await write(file, { filter, onMatch: (exchange) => kept.add(firstFrameOf(exchange)) })
  return kept
}

/** The CLI judges each exchange when it ends. */
export function saveAsCli({ file }: Recording, format: Format, kept?: ReadonlySet<number>): Promise<Uint8Array> {
  const term = { needs: 'list', matches: (exchange: Exchange) => kept!.has(firstFrameOf(exchange)) } as const
  return write(file, { format, filter: { terms: kept ? [term] : [] } })
}

/** The page knows all exchanges beforehand. */
export function saveAsPage(
  { list, frames, exchanges }: Recording,
  format: Format,
  kept?: ReadonlySet<number>,
): Uint8Array {
  const writer = new ConversationWriter(list, { format, holdsLastLine: true })
  const byFirst = new Map(exchanges.map((exchange) => [firstFrameOf(exchange), exchange]))
  for (const [index, bytes, gaps] of frames) {
    if (!kept || kept.has(index) || kept.has(list.partner(index))) writer.take(index, bytes, gaps)
    else if (byFirst.has(index)) writer.omit(byFirst.get(index)!)
  }
  for (const connection of list.connections) {
    if (connection.failure === undefined) writer.close(connection)
    else writer.attempt(connection)
  }
  writer.end()
  return writer.output()
}

/** The exchanges of a finding's evidence, and all that were under way in its time. */
export function selectAround(
  { list, exchanges }: Recording,
  { start, end, evidence, occurrences }: Finding,
): Set<number> {
  const proofs = [...occurrences, ...evidence.flatMap(({ frames }) => frames)].flatMap(({ frame }) =>
    frame < 0 ? [] : frame,
  )
  const times = [start, end, ...proofs.map((frame) => list.time(frame))]
  const [from, to] = [Math.min(...times), Math.max(...times)]
  const isAround = (exchange: Exchange): boolean =>
    list.time(firstFrameOf(exchange)) <= to && (exchange.response < 0 || list.time(exchange.response) >= from)
  return new Set(exchanges.filter(isAround).map(firstFrameOf))
}