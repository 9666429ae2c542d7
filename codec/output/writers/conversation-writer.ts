/** Writes a conversation as text, JSON Lines, pcapng or raw frames: filtered, and with its secrets masked. */
import { listFramelessConnections } from '../../conversation/connection-facts.ts'
import { concat } from '../../bytes/byte-arrays.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { ExchangeTracker, isFirst } from '../../analysis/exchanges.ts'
import { type Exchange, matchesFilter } from '../../analysis/filter/filter.ts'
import { type TopicIndex, topicIndexOf } from '../../analysis/facts/topic-index.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import type { CaveatCounts } from '../../conversation/coverage.ts'
import { findFrameSecrets, holdsRecords, learnSecrets, OPENS_ALL } from '../../conversation/frame-secrets.ts'
import type { FrameSink, Gap } from '../../conversation/kafka-stream.ts'
import { judgeListedSize, restoreSize } from '../../conversation/listed-size.ts'
import { ConversationNotes } from '../../analysis/notes.ts'
import { maskBytes } from '../../layout/secrets.ts'
import { PcapngWriter } from '../../sources/capture/write-pcapng.ts'
import { ExchangeLines } from './exchange-line.ts'
import { describeLateCloses, describeLeftOutFrames } from './format-notes.ts'
import { type FramePosition, JsonLines, type LineEvent } from './json-lines.ts'
import { TransactionQueue } from '../../analysis/filter/transaction-queue.ts'
import type { RecordFrame } from '../../analysis/facts/record-frame.ts'
import { RecordNotes, SECRETS_OPTION_ADVICE } from '../../analysis/filter/record-notes.ts'
import type { ConversationFormat, WriterOptions } from './writer-options.ts'
import { WriterRecords } from './writer-records.ts'
import { OmissionLog, type OmittedExchange } from './omission-log.ts'
import { ProxyOrder } from './proxy-order.ts'
import { joinMarks, type UnseenMark } from '../../conversation/unseen-mark.ts'

/** Thrown when a log segment or another file of a broker is to be written as pcapng. */
export class NotTrafficError extends RangeError {}

interface Frame {
  readonly index: number
  readonly bytes: Uint8Array
  readonly gaps: readonly Gap[]
  readonly position: FramePosition | undefined
}

/** Text is encoded in pieces of this length, before the garbage collector has to move its many parts. */
const MAX_TEXT_LENGTH = 1 << 14

export class ConversationWriter {
  readonly format: ConversationFormat
  readonly #list: FrameList
  readonly #options: WriterOptions
  /** Undefined if frames are written as they come. */
  readonly #tracker: ExchangeTracker | undefined
  /** The frames of pending exchanges, if the format or the filter needs their bytes. */
  readonly #buffered: Map<number, Frame> | undefined
  readonly #lines: JsonLines | undefined
  readonly #packets: PcapngWriter | undefined
  /** Undefined if the format has no marks. */
  readonly #omissions: OmissionLog | undefined
  /** Undefined if the format has no connections. */
  readonly #proxyOrder: ProxyOrder | undefined
  readonly #deferredCloses: Connection[] = []
  readonly #exchangeLines: ExchangeLines
  readonly #records: WriterRecords | undefined
  readonly #recordNotes = new RecordNotes()
  readonly #topics: TopicIndex
  /** The writes that wait for topic names, in order. Undefined if the writer never waits, or no longer does. */
  #held: (() => void)[] | undefined
  /** The writes that wait for the end of a transaction. Undefined if none matters, or a look-ahead has found them all. */
  #undecided: TransactionQueue<() => void> | undefined
  /** How many of the late names came before anything was filtered without them. */
  #timelyNames = 0
  #hasMatches = false
  #writtenFrames = 0
  /** Those that raw output has left out. */
  #truncatedFrames = 0
  #unmarkedExchanges = 0
  #notes: ConversationNotes | undefined
  #parts: Uint8Array[] = []
  #text = ''

  constructor(list: FrameList, options: WriterOptions = {}) {
    const { format = 'text', filter: { terms } = { terms: [] } } = options
    this.format = format
    this.#list = list
    this.#options = options
    this.#exchangeLines = new ExchangeLines(options.paint)
    if (format === 'text' || terms.length > 0)
      this.#tracker = new ExchangeTracker(list, (exchange) =>
        this.#write(() => this.#writeExchange(exchange), exchange),
      )
    if (this.#tracker) this.#tracker.holdsOneWay = options.filter?.usesFailures === true
    this.#topics = topicIndexOf(list)
    if (options.waitsForNames === true && (format === 'text' || options.filter?.usesTopics === true)) this.#held = []
    if (format !== 'text' || options.schemas || options.onMatch || terms.some(({ needs }) => needs === 'bytes'))
      this.#buffered = new Map()
    if (this.#tracker && (this.#buffered ?? options.filter?.usesTopics))
      this.#records = new WriterRecords(list, this.#recordNotes, options)
    const printsRecords = format === 'text' && options.schemas !== undefined
    const usesTransactions = options.filter?.usesTransactions === true
    if (this.#records && (printsRecords || usesTransactions))
      this.#undecided = new TransactionQueue(this.#records.reader, this.#records.notes, usesTransactions)
    if (format === 'jsonl') this.#lines = new JsonLines(list, options.holdsLastLine === true || terms.length > 0)
    if (format === 'pcapng') this.#parts.push((this.#packets = new PcapngWriter(list)).head)
    if (this.#lines ?? this.#packets) {
      this.#omissions = new OmissionLog(list)
      this.#proxyOrder = new ProxyOrder(list)
    }
  }

  /** Connections that closed after their last JSON line was released, so that it lacks `closed`. */
  get lateCloses(): number {
    return this.#lines?.lateCloses ?? 0
  }

  /** @internal */
  describeLateCloses(): string[] {
    return this.lateCloses === 0 ? [] : [describeLateCloses(this.lateCloses)]
  }

  /**
   * Exchanges that were left out after the last JSON line was released, so that no mark counts them.
   * @internal
   */
  get unmarkedExchanges(): number {
    return this.#unmarkedExchanges
  }

  /** Consumes frames in the order of the list. Without a filter, JSON Lines, pcapng and raw can be given any subset. */
  readonly take: FrameSink = (index, bytes, gaps) => {
    if (this.#packets && !['message', 'sasl-token'].includes(this.#list.kind(index)))
      throw new NotTrafficError("this is a file from a broker's log directory, not traffic")
    const position = this.#lines?.locate(index, bytes, gaps)
    if (this.#tracker) {
      // An error message can repeat the secret of a request that the filter leaves out. Text has no such messages.
      if (this.format !== 'text') learnSecrets(this.#list, index, bytes)
      this.#buffered?.set(index, { index, bytes: new Uint8Array(bytes), gaps, position })
      if (this.#undecided) this.#records!.learn({ index, bytes, gaps })
      this.#tracker.take(index, bytes, gaps)
      this.#writeDecided()
    } else this.#writeFrame({ index, bytes, gaps, position })
  }

  /**
   * For a caller that gives `take` a subset: records an exchange that it leaves out, in the order of the list.
   * @internal
   */
  omit(exchange: OmittedExchange): void {
    this.#omissions?.omit(exchange)
  }

  /**
   * Writes that the tap is still running, at a time of the list. Only pcapng can hold it.
   * @internal
   */
  tick(tapTime: number): void {
    this.#writeMark({ tapTime }, tapTime)
  }

  /** Ends a connection after its last frame. Its pending requests are unanswered. */
  readonly close = (connection: Connection): void => {
    const list = this.#list
    this.#tracker?.closeOneWay(connection)
    if (this.#tracker?.hasPending(connection.index) === true) {
      if (this.#options.unansweredLast === true && !this.#packets) {
        if (this.#lines) this.#deferredCloses.push(connection)
        return
      }
      this.#tracker.end((request) => list.connection(request) === connection.index)
    }
    this.#write(() => this.#writeClose(connection))
  }

  /** Whether output is held because of `waitsForNames`. */
  get isWaiting(): boolean {
    return this.#lacksNames || (this.#options.waitsForNames === true && this.#undecided?.isEmpty === false)
  }

  /**
   * For a look-ahead, if the writer needs the ends of transactions.
   * @internal
   */
  get learnEndings(): ((frame: RecordFrame) => void) | undefined {
    return this.#undecided && ((frame) => this.#records!.reader.learn(frame))
  }

  /**
   * Promises a look-ahead as soon as the writer `isWaiting`.
   * @internal
   */
  expectLookAhead(): void {
    if (this.#undecided) this.#undecided.awaitsLookAhead = this.#options.waitsForNames === true
  }

  /** Writes what has waited for names, and never waits again. */
  resume(): void {
    const held = this.#held ?? []
    this.#held = undefined
    this.#timelyNames = this.#topics.namedLate.size
    for (const write of held) write()
  }

  /**
   * In place of `resume`, when `learnEndings` has got all frames.
   * @internal
   */
  resumeWithEndings(): void {
    this.#writeDecided(true)
    this.#undecided = undefined
    this.resume()
  }

  /**
   * Live input has had nothing for this time.
   * @internal
   */
  wait(ms: number): void {
    this.#tracker?.wait(ms)
    this.#undecided?.wait(ms)
    this.#writeDecided()
  }

  /** Writes a connection without frames, such as a failed attempt. Only pcapng can hold it. If no frame is left out, `end` writes them all. */
  attempt(connection: Connection): void {
    if (!this.#packets || this.#packets.has(connection)) return
    this.#parts.push(this.#packets.attempt(connection, this.#list.start + (connection.time ?? 0)))
  }

  /** Writes a comment, at a time of the list. Only pcapng can hold it. */
  remark(text: string, time: number): void {
    if (this.#packets) this.#parts.push(this.#packets.remark(text, this.#list.start + time))
  }

  /** Frames are missing here, so it is not known which requests have a response. */
  skip(): void {
    this.#writeDecided(true)
    this.#tracker?.dropBefore(Infinity)
    this.#buffered?.clear()
  }

  /** For live input: the JSON lines so far no longer wait to see whether their connection closes. */
  release(): void {
    this.#lines?.release(() => this.#omissions!.drain())
  }

  /** Ends the input. Pending requests are unanswered. */
  end(): void {
    if (this.#held) this.resume()
    this.#tracker?.end()
    for (const connection of this.#deferredCloses.splice(0)) this.close(connection)
    this.#writeDecided(true)
    const { tapEnds, endTime, length } = this.#list
    if (this.#packets && this.#writtenFrames === length) this.#completeCopy(this.#packets)
    const mark = joinMarks(this.#omissions?.drain(), tapEnds.length > 0 ? { tapEnds } : undefined)
    if (this.#lines?.canMark === false && this.#writtenFrames > 0) this.#unmarkedExchanges = mark?.exchanges ?? 0
    this.#lines?.release(() => mark)
    if (mark) this.#writeMark(mark, endTime)
  }

  /** The caveats of the records that were searched or printed, for `measureCoverage`. */
  get caveats(): Readonly<CaveatCounts> {
    return this.#recordNotes.counts
  }

  /** Sentences on what the filter could not search, on what it lost, and on masked records. */
  listNotes(schemaAdvice?: string, topicAdvice?: string): string[] {
    const { filter, secretsAdvice = SECRETS_OPTION_ADVICE } = this.#options
    const missed = [...[...this.#topics.namedLate].slice(this.#timelyNames), ...this.#topics.unnamed]
    const advice = { schemas: schemaAdvice, topics: topicAdvice }
    const ofFilter = (filter && this.#records?.listNotes(filter, this.#hasMatches, missed, advice)) ?? []
    const ofFormat =
      this.#truncatedFrames > 0 ? [describeLeftOutFrames(this.#truncatedFrames)] : this.#proxyOrder?.listNotes()
    return [...ofFilter, ...(ofFormat ?? []), ...this.#recordNotes.masks.format(secretsAdvice)]
  }

  /** What was written since the last call. */
  output(): Uint8Array {
    if (this.#lines) return utf8Encode(this.#lines.output())
    this.#encodeText()
    const bytes = concat(this.#parts)
    this.#parts = []
    return bytes
  }

  /**
   * In place of `output`, for JSON Lines.
   * @internal
   */
  drainLines(): LineEvent[] {
    return this.#lines?.drain() ?? []
  }

  get #lacksNames(): boolean {
    return this.#held !== undefined && this.#topics.unnamed.size > 0
  }

  /** Writes in order, when the transactions in these frames have an outcome and all topics have a name. */
  #write(write: () => void, exchange?: Exchange): void {
    if (!this.#undecided) return this.#writeNamed(write)
    this.#undecided.add(write, exchange ? this.#framesOf(exchange)!.map(this.#records!.toRecordFrame) : [])
    this.#writeDecided()
  }

  #writeDecided(isFinal = false): void {
    for (const write of this.#undecided?.drain(isFinal) ?? []) this.#writeNamed(write)
  }

  #writeNamed(write: () => void): void {
    if (this.#lacksNames) return void this.#held!.push(write)
    if (this.#held?.length) for (const earlier of this.#held.splice(0)) earlier()
    write()
  }

  /** Findings also rest on connections without frames, on lost packets, and on how long the capture went on. */
  #completeCopy(packets: PcapngWriter): void {
    const { connections, start, endTime } = this.#list
    for (const connection of listFramelessConnections(connections, (one) => packets.has(one) && !one.failure)) {
      this.attempt(connection)
      this.#writeClose(connection)
    }
    for (const connection of connections)
      if (connection.gaps) this.#parts.push(packets.losses(connection, start + endTime))
    this.#parts.push(packets.extendTo(start + endTime))
  }

  #writeMark(mark: UnseenMark, time: number): void {
    if (this.#packets) this.#parts.push(this.#packets.mark(mark, this.#list.start + time))
  }

  #writeClose(connection: Connection): void {
    this.#lines?.close(connection)
    if (!this.#packets || !connection.closed) return
    const time = this.#list.start + connection.closed.time
    if (connection.gaps) this.#parts.push(this.#packets.losses(connection, time))
    this.#parts.push(this.#packets.close(connection, time))
  }

  #framesOf({ request, response }: Exchange): Frame[] | undefined {
    return this.#buffered && [request, response].flatMap((index) => this.#buffered?.get(index) ?? [])
  }

  #writeExchange(exchange: Exchange): void {
    const { filter, schemas } = this.#options
    const frames = this.#framesOf(exchange)
    this.#buffered?.delete(exchange.request)
    this.#buffered?.delete(exchange.response)
    if (schemas && this.#records) this.#records.reader.schemas = schemas()
    if (schemas && filter?.terms.length && frames) this.#records?.learnPrefixes(frames)
    const search = frames && this.#records?.search(frames)
    const withBytes = frames
      ? { ...exchange, someRecord: search?.someRecord, bytes: () => frames.map(({ bytes }) => bytes) }
      : exchange
    if (filter && !matchesFilter(filter, withBytes)) return this.omit(exchange)
    this.#hasMatches = true
    if (this.#options.onMatch) return this.#options.onMatch(withBytes)
    if (exchange.request >= 0 && frames?.[0]) this.#proxyOrder?.take(frames[0])
    if (this.format === 'text') this.#text += `${this.#exchangeLines.format(exchange)}\n`
    else for (const [side, frame] of frames!.entries()) this.#writeFrame(frame, exchange.facts()[side])
    if (this.format === 'text' && schemas) this.#text += this.#records!.format(frames!, search!.isUsed)
    if (this.#text.length > MAX_TEXT_LENGTH) this.#encodeText()
  }

  #encodeText(): void {
    this.#parts.push(utf8Encode(this.#text))
    this.#text = ''
  }

  #writeFrame({ index, bytes, gaps, position }: Frame, known = this.#options.factsOf?.(index)): void {
    const list = this.#list
    this.#writtenFrames++
    this.#records?.learnSaved({ index, bytes, gaps })
    const { showSecrets, decompressors } = this.#options
    const secrets =
      showSecrets === true ? [] : findFrameSecrets(list, index, bytes, gaps, { ...OPENS_ALL, decompressors })
    if (secrets.length > 0 && holdsRecords(list, index)) this.#recordNotes.masks.isShown = true
    const mark = isFirst(list, index) ? this.#omissions?.keep(index) : undefined
    if (this.#lines) {
      const facts = known ?? (this.#notes ??= new ConversationNotes(list)).take(index, bytes, gaps)
      this.#notes?.clear()
      this.#lines.write(index, bytes, gaps, secrets, position!, facts, mark)
      return
    }
    const hasWrongSize = judgeListedSize(list, index, bytes, gaps) === 'wrong-size'
    // Raw bytes cannot mark a gap, so whatever follows it would complete the frame.
    if (!this.#packets && !list.isComplete(index) && !hasWrongSize) {
      this.#truncatedFrames++
      return
    }
    const masked = restoreSize(list, index, maskBytes(bytes, secrets), gaps)
    const connection = list.connections[list.connection(index)]!
    const time = list.start + list.time(index)
    this.#parts.push(
      this.#packets?.markedFrame(
        hasWrongSize ? { ...mark, endsFrame: true } : mark,
        connection,
        list.isResponse(index),
        time,
        masked,
        gaps,
      ) ?? new Uint8Array(masked),
    )
  }
}
