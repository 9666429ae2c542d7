/**
 * Runs the rules for findings over a conversation, and stores what a summary needs: each frame's facts, record loads
 * and client profiles. It builds on `ConversationNotes`, which only feeds the model and judges nothing. The CLI's
 * summary uses it directly; the site wraps it in `ConversationAnalysis`, which adds history, filter counts and live
 * traffic.
 */
import type { Decompressors } from '../../records/decompress.ts'
import { FindingLog, NOT_ENDING } from '../findings/finding-log.ts'
import type { RuleContext, RuleHooks, SeenFrame } from '../findings/rule.ts'
import { FINDING_RULES } from '../findings/rules.ts'
import { type FrameFacts, NO_FACTS } from '../facts/frame-facts.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { learnSecrets } from '../../conversation/frame-secrets.ts'
import type { FrameSink } from '../../conversation/kafka-stream.ts'
import { ConversationNotes } from '../notes.ts'
import { type Exchange, waitOf } from '../outcome.ts'
import { listCorruptBatches } from '../records/batch-checksums.ts'
import { ClientProfiles } from './client-profiles.ts'
import { type ClusterModel, isKnownMessage } from '../model/model.ts'
import type { Session } from '../model/parties.ts'
import type { OpenedBatch } from '../facts/frame-details.ts'
import { RecordLoads } from './record-loads.ts'
import { FINDING_CODES, type FindingCode } from '../findings/codes.ts'

type FrameHook = (frame: SeenFrame) => void

const BLOCK_BITS = 12
const BLOCK_SIZE = 1 << BLOCK_BITS

const never = (): boolean => false
const noBytes = (): readonly Uint8Array[] => []

/** Compression ratios and the keys in compressed batches need `loadCodecs` first. */
export class Inspection {
  readonly model: ClusterModel
  readonly findings: FindingLog
  readonly profiles = new ClientProfiles()
  readonly loads: RecordLoads
  /** Microseconds that requests waited behind a long poll: a broker serves each connection one request at a time. */
  readonly queued = new Map<number, number>()
  /** Produce requests with acks=0 after which the broker closed the connection. */
  readonly lost = new Set<number>()
  readonly #rules: readonly RuleHooks[]
  readonly #batchHooks: readonly NonNullable<RuleHooks['batch']>[]
  readonly #hooksByApi = new Map<number, Record<'request' | 'response', FrameHook[]>>()
  /** By frame, in blocks: one growing array would be copied again and again. */
  readonly #facts: FrameFacts[][] = []
  #length = 0
  #dropped = 0
  /** Connections whose end the rules have not seen: these, and all from `#nextConnection` on. */
  #open: number[] = []
  #nextConnection = 0
  /** The connection whose end the rules are judging. */
  #ending = NOT_ENDING

  constructor(
    readonly list: FrameList,
    readonly notes = new ConversationNotes(list),
    decompressors?: Decompressors,
    codes: readonly FindingCode[] = FINDING_CODES,
  ) {
    this.loads = new RecordLoads(decompressors)
    this.model = notes.model
    this.model.followAll()
    this.findings = new FindingLog(this.model, (frame) => this.factsOf(frame))
    this.#rules = codes.map((code) => {
      const hooks = FINDING_RULES[code](this.#contextFor(code))
      this.findings.register(code, hooks.review)
      return this.#guardHooks(code, hooks)
    })
    this.#batchHooks = this.#rules.flatMap(({ batch }) => batch ?? [])
  }

  /** The number of frames consumed, including dropped ones. */
  get length(): number {
    return this.#length
  }

  /** Consumes the next frame, and discards its notes. */
  readonly add: FrameSink = (index, bytes, gaps) => {
    this.notes.take(index, bytes, gaps)
    this.inspectLatest()
    this.notes.clear()
  }

  /** For a caller that feeds the notes itself: inspects their latest frame. */
  inspectLatest(): void {
    const frame = this.notes.frame!
    const { index, facts } = frame
    const block = (this.#facts[index >> BLOCK_BITS] ??= new Array<FrameFacts>(BLOCK_SIZE))
    block[index % BLOCK_SIZE] = facts
    this.#length = index + 1
    learnSecrets(this.list, index, frame.bytes)
    if (facts.records > 0) this.#inspectRecords(frame)
    if (!isKnownMessage(frame)) return
    if (index !== frame.request) this.#inspectResponse(frame)
    else {
      this.profiles.addRequest(frame)
      for (const hook of this.#hooksFor(frame.apiKey).request) hook(frame)
    }
  }

  /** Passes the connections that have ended to the rules. Call it when all frames of the list were consumed. */
  settle(): void {
    const { connections } = this.list
    while (this.#nextConnection < connections.length) this.#open.push(this.#nextConnection++)
    const ended = this.#open
      .filter((index) => connections[index]!.isOpen !== true)
      .map((index) => this.model.parties.register(index))
    this.#open = this.#open.filter((index) => connections[index]!.isOpen === true)
    for (const { connection, listener } of ended)
      if (connection.protocol === 'tls' && connection.isSilent !== true) listener.hasTls = true
    for (const session of ended) if (session.last < 0 || session.last >= this.list.first) this.#end(session)
  }

  /** Undefined until the frame was consumed. */
  factsOf(frame: number): FrameFacts | undefined {
    return frame < this.#dropped ? undefined : this.#facts[frame >> BLOCK_BITS]?.[frame % BLOCK_SIZE]
  }

  /** The exchange that begins with this frame, without its bytes. */
  exchangeAt(first: number, isAwaited = never): Exchange {
    const { list } = this
    const request = list.isResponse(first) ? -1 : first
    const response = request < 0 ? first : list.partner(first)
    const own = this.factsOf(first)
    const other = request < 0 ? undefined : this.factsOf(response)
    const facts = !own ? [] : other ? [own, other] : [own]
    const isLost = (): boolean => this.lost.has(first)
    return {
      list,
      request,
      response,
      facts: () => facts,
      notes: () => this.notes.of(first),
      isAwaited,
      isLost,
      bytes: noBytes,
    }
  }

  dropBefore(frame: number): void {
    this.#facts.fill([], 0, frame >> BLOCK_BITS)
    this.#dropped = frame
    for (const part of [this.findings, this.model, this.loads]) part.dropBefore(frame)
    for (const byFrame of [this.queued, this.lost])
      for (const key of byFrame.keys()) if (key < frame) byFrame.delete(key)
  }

  #inspectRecords(frame: SeenFrame): void {
    const onBatch = (batch: OpenedBatch): void => {
      for (const hook of this.#batchHooks) hook(frame, batch)
    }
    const { index, bytes, session } = frame
    const sets = this.list.isComplete(index) ? this.notes.details.recordSets : []
    for (const corrupt of listCorruptBatches(bytes, sets, this.notes.topicOf)) {
      this.list.addCaveat('wrong-crc')
      for (const rule of this.#rules) rule.corruptBatch?.(frame, corrupt)
    }
    const client = session.connection.clientId ?? ''
    this.list.addCaveat('unchecked-batch', this.loads.add(index, bytes, this.notes.details.recordSets, client, onBatch))
  }

  #inspectResponse(frame: SeenFrame): void {
    const { list, session, request, index } = frame
    if (request >= 0 && session.lastPoll > request)
      this.queued.set(request, Math.max(0, list.time(session.lastPoll) - list.time(request)))
    if (waitOf({ list, request, response: index }) === 'waits') session.lastPoll = index
    for (const hook of this.#hooksFor(frame.apiKey).response) hook(frame)
    // The error codes of a malformed response cannot be trusted.
    if (!frame.facts.isMalformed)
      for (const error of frame.facts.errors) {
        this.profiles.addError(session, error.name)
        this.#rules.some((rule) => rule.error?.(frame, error))
      }
  }

  #end(session: Session): void {
    this.#ending = session.connection.index
    for (const rule of this.#rules) rule.end?.(session)
    const { closed, failure } = session.connection
    if (closed?.by === 'broker' && failure === undefined && !session.isExplained)
      this.#rules.some((rule) => rule.close?.(session, closed.time))
    this.#ending = NOT_ENDING
  }

  #hooksFor(apiKey: number): Record<'request' | 'response', FrameHook[]> {
    const known = this.#hooksByApi.get(apiKey)
    if (known) return known
    const rules = this.#rules.filter(({ apis }) => apis?.includes(apiKey) ?? true)
    const hooks = {
      request: rules.flatMap(({ request }) => request ?? []),
      response: rules.flatMap(({ response }) => response ?? []),
    }
    this.#hooksByApi.set(apiKey, hooks)
    return hooks
  }

  #guardHooks(code: FindingCode, hooks: RuleHooks): RuleHooks {
    const { apis, request, response, batch, corruptBatch, error, close, end } = hooks
    const guard = <First, Second, Result>(hook: ((first: First, second: Second) => Result) | undefined) =>
      hook &&
      ((first: First, second?: Second): Result | false => {
        try {
          return hook(first, second!)
        } catch (thrown) {
          this.findings.fail(code, thrown)
          return false
        }
      })
    return {
      apis,
      request: guard(request),
      response: guard(response),
      batch: guard(batch),
      corruptBatch: guard(corruptBatch),
      error: guard(error),
      close: guard(close),
      end: guard(end),
    }
  }

  #contextFor(code: FindingCode): RuleContext {
    const { list, notes, model } = this
    return {
      list,
      model,
      notes,
      factsOf: (frame) => this.factsOf(frame) ?? NO_FACTS,
      listenerOf: ({ listener, broker }) => {
        const name = model.brokers.nameOf(listener)
        return name === broker || listener.address === '' ? name : `${name} (${broker})`
      },
      markLost: (request) => void this.lost.add(request),
      report: ({ session: { client, connection }, index }, key, draft, isShared = false) => {
        this.findings.add(
          code,
          isShared ? key : `${key}\n${client}`,
          { connection: connection.index, frame: index },
          draft,
          this.#ending,
        )
        return true
      },
    }
  }
}
