/**
 * The page's side of a conversation (a capture, another file with many frames, or live traffic). A worker holds the
 * frames. This store has what the worker reports, such as the rows in view, and the user's filter, tab and selection.
 */
import type { Remote } from 'comlink'
import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { CellLocation, FilterNames, OffsetStrip } from '../../../codec/index.ts'
import { schemaStore } from '../../document/schema-store.ts'
import { sayRetractably, warn } from '../../ui/messages.ts'
import type { ConversationReader } from '../../workers/conversation/conversation-reader.ts'
import type { TapEndpoint } from '../../workers/conversation/live-loader.ts'
import type { OverviewRun } from '../../workers/conversation/overview-run.ts'
import type { ReaderHost } from '../../workers/conversation/reader-host.ts'
import type { BatchTransaction } from '../../workers/conversation/read-exchange.ts'
import type { RecordList, RecordRef } from '../../workers/conversation/record-list.ts'
import type { SequenceRun } from '../../workers/conversation/sequence-run.ts'
import type { ConversationReply, ConversationRow, FoundRow, ReadExchange } from '../../workers/conversation/types.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { Stopped, WorkerClient } from '../../workers/worker-client.ts'
import { recallTopicNames, rememberTopicNames } from './given-topic-names.ts'
import { type CaptureTab, type FirstView, NO_CONVERSATION, type OpenConversation } from './open-conversation.ts'

export { CAPTURE_TABS, type CaptureTab, type FirstView, type OpenConversation } from './open-conversation.ts'

/** The TLS key logs of this tab. They are apart from a conversation's files, which can be stored. */
export const keyLogStore = createStore<{ readonly keyLogs: readonly File[] }>()(() => ({ keyLogs: [] }))

type Client = WorkerClient<ReaderHost, ConversationReply>
type Call<T> = (reader: Remote<ConversationReader>) => Promise<T>

const startWorker = (): Worker =>
  new Worker(new URL('../../workers/conversation/conversation-worker.ts', import.meta.url), { type: 'module' })

/** One conversation with its own worker, filter and selection. A page can have several. */
export class Conversation {
  readonly store = createStore<OpenConversation>()(() => NO_CONVERSATION)
  /** Exchanges that were shown. Their frames can have edits. */
  readonly #seen = new Map<number, ReadExchange>()
  #client: Client | undefined
  #isOpen = false
  #stopSchemas: (() => void) | undefined
  #stopKeyLogs: (() => void) | undefined
  /**
   * Whether anything has been selected. After that, the exchange that the URL names is no longer selected
   * automatically.
   */
  #hasSelected = false
  /** Takes back the warning about a selection that could not be read. */
  #retractWarning: (() => void) | undefined
  #steps = Promise.resolve()
  #stepOverride: ((by: number) => void) | undefined

  constructor(private readonly start: () => Worker = startWorker) {}

  /** Starts the worker, so that a file that is about to come is read at once. */
  prepare(): Client {
    if (!this.#client || this.#client.isClosed) this.#client = new WorkerClient(this.start())
    return this.#client
  }

  /** False if the user's message schemas have changed since the frames were read. */
  get hasCatalog(): boolean {
    return this.#client?.hasCatalog !== false
  }

  /** Reads files in place of what is open. */
  open(files: readonly File[], { frames, ...view }: FirstView & Partial<Pick<OpenConversation, 'frames'>>): void {
    const { filter, selected, tab = 'overview', follow = '', finding = '', findingStep = 1 } = view
    const topicNames = recallTopicNames(files[0]!)
    this.#begin({ files, frames, filter, tab, follow, finding, findingStep, topicNames }, selected, view.record)
    if (topicNames.size > 0) this.#send((reader) => reader.nameTopics(topicNames))
    if (tab === 'overview') this.watchOverview(true)
    if (frames) return this.#send((reader) => reader.openPaste(frames, filter, files[0]!.name))
    const { keyLogs } = keyLogStore.getState()
    this.#send((reader) => reader.open(files, filter, keyLogs))
    this.#stopKeyLogs = keyLogStore.subscribe((now) => {
      const { state, ...shown } = this.store.getState()
      const mayNeedKeys = !state || state.phase === 'reading' || Boolean(state.withoutKey)
      // Decrypted frames change all indexes, so a selection is dropped. A link or a reload has waited for the keys.
      if (now.keyLogs !== keyLogs && mayNeedKeys) this.open(files, { ...shown, selected: shown.linked })
    })
  }

  /** Opens the frames of a paste. They replace those of an earlier paste in the same worker, and the filter stays. */
  openPaste(frames: readonly FoundFrame[], firstFilter = ''): void {
    if (!this.#isOpen || this.#client?.isClosed === true || !this.hasCatalog) this.#begin({ filter: firstFilter }, null)
    this.#seen.clear()
    this.#client!.call((host) => host.openPaste(frames, this.store.getState().filter)).catch(this.#fail)
  }

  /** Shows the frames of a tap in place of what is open. If they are open already, it reconnects and keeps them. */
  openTap(tap: TapEndpoint, filter: string, tab: CaptureTab = 'overview'): void {
    if (!this.store.getState().isLive || !this.hasCatalog) this.#begin({ isLive: true, filter, tab }, null)
    this.#send((reader) => reader.connect(tap, filter))
  }

  /** Ends the worker and forgets what it read. */
  close(): void {
    this.#isOpen = false
    this.#stopSchemas?.()
    this.#stopKeyLogs?.()
    this.#client?.close()
    this.#seen.clear()
    this.store.setState(NO_CONVERSATION)
  }

  /** Shows an exchange; `wanted` brings its row into view. */
  async select(
    selected: number,
    wanted?: FoundRow,
    field: OpenConversation['field'] = null,
    record: RecordRef | null = null,
  ): Promise<void> {
    const { store } = this
    this.#hasSelected = true
    this.#retractWarning?.()
    const { linked, step } = store.getState()
    const isLinked = step?.frame === linked && step.exchange === selected
    store.setState({ selected, record, linked: isLinked ? linked : null, ...(wanted && { wanted }) })
    const now = await this.#call((reader) => reader.read(selected)).catch((error: unknown) => {
      if (store.getState().selected === selected)
        this.#retractWarning = sayRetractably(`The selected bytes cannot be read: ${messageOf(error)}`, warn)
      return null
    })
    const { request, response } = (now && this.#seen.get(now.frame)) ?? {}
    const exchange = now && { ...now, ...(request && { request }), ...(response && { response }) }
    if (exchange) this.#seen.set(exchange.frame, exchange)
    if (store.getState().selected === selected) store.setState({ exchange, field })
  }

  /** Selects the exchange of a record, and opens it at that record. */
  selectRecord({ exchange, ordinal, isResponse, batchStart, index }: RecordRef): Promise<void> {
    // A row also has the key and value, which must not get into the browser's history.
    const record = { exchange, ordinal, isResponse, batchStart, index }
    return this.select(exchange, undefined, { isResponse, path: undefined, record }, record)
  }

  /** Selects the exchange of a request or response, and opens it at a field of that frame. */
  showField(frame: number, path?: string, batch?: CellLocation): void {
    this.#send(async (reader) => {
      const exchange = await reader.read(frame)
      if (!exchange) return
      const isResponse = exchange.frame !== frame || !exchange.request
      await this.select(exchange.frame, undefined, {
        isResponse,
        path,
        ...(batch && { record: { ...batch, isResponse } }),
      })
      this.showSelected(true)
    })
  }

  /** Selects the exchange of a frame, and that frame in the sequence, if it `isWanted` once it is read. */
  selectFrame(frame: number, isWanted = (): boolean => true, record?: RecordRef | null): void {
    this.#send(async (reader) => {
      const exchange = await reader.read(frame)
      if (!exchange || !isWanted()) return
      // While the file is being read, the request can be listed before its response.
      if (record?.isResponse && !exchange.response && this.store.getState().state?.phase === 'reading') return
      this.store.setState({ step: { exchange: exchange.frame, frame } })
      await (record ? this.selectRecord(record) : this.select(exchange.frame))
      this.showSelected(true)
    })
  }

  /** Reads a frame as it was captured, without selecting it; null if the list no longer has it. */
  async readFrame(frame: number): Promise<FoundFrame | null> {
    const exchange = await this.#call((reader) => reader.read(frame))
    return (exchange?.frame === frame ? (exchange.request ?? exchange.response) : exchange?.response) ?? null
  }

  /** Empty if the exchange cannot be read, which selecting it has reported. */
  async readTransactions(first: number): Promise<BatchTransaction[]> {
    return (await this.#call((reader) => reader.readTransactions(first)).catch(() => undefined)) ?? []
  }

  /** Shows a step of a finding, or with an empty id the overview. */
  showFinding(finding: string, findingStep = 1): void {
    this.store.setState({ tab: 'overview', finding, findingStep })
  }

  deselect(): void {
    this.store.setState({ selected: null, linked: null, record: null, exchange: null })
  }

  showTab(tab: CaptureTab): void {
    this.store.setState({ tab, finding: '' })
    this.showSelected(true)
  }

  /** Leaves the overview for the exchanges. With another filter, nothing is selected. */
  showList(filter?: string): void {
    if (this.store.getState().tab === 'overview') this.store.setState({ tab: 'exchanges' })
    if (filter === undefined) return
    this.deselect()
    this.filter(filter)
  }

  /** Shows the sequence of one subject, such as `partition:orders-2`, or with an empty string that of everything. */
  follow(follow: string): void {
    this.store.setState({ follow, tab: 'sequence', finding: '' })
  }

  /** Lets a tab whose rows are not exchanges handle `step` itself. */
  overrideStep(step: ((by: number) => void) | undefined): void {
    this.#stepOverride = step
  }

  watchOverview(isWatched: boolean): void {
    this.#send((reader) => reader.watchOverview(isWatched))
  }

  /** Replaces the names given to topic ids. Files are read again, so that findings are judged with the names from the start. */
  nameTopics(topicNames: ReadonlyMap<string, string>): void {
    const view = this.store.getState()
    const [first] = view.files
    if (first) rememberTopicNames(first, topicNames)
    if (first) return this.open(view.files, { ...view, selected: view.selected ?? view.linked })
    this.store.setState({ topicNames })
    this.#send((reader) => reader.nameTopics(topicNames))
  }

  /** The names of the clients, topics, groups and brokers seen so far, for completing a filter. */
  names(): Promise<FilterNames> {
    return this.#call((reader) => reader.names())
  }

  /** Moves the selection `by` exchanges. Without a selection, the first step leads to the first exchange. */
  step(by: number): void {
    if (this.#stepOverride) return this.#stepOverride(by)
    const move = async (): Promise<void> => {
      const { selected } = this.store.getState()
      const from = selected ?? (await this.#call((reader) => reader.find(0)))?.frame
      if (from === undefined) return
      const left = selected === null ? Math.max(0, by - 1) : by
      const found = await this.#call((reader) => (left === 0 ? reader.find(from) : reader.step(from, left)))
      if (found) void this.select(found.frame, found)
    }
    // Steps are queued: keystrokes can come faster than results, and each continues from the one before.
    this.#steps = this.#steps.then(move).catch(this.#fail)
  }

  selectSlowest(): void {
    this.#send(async (reader) => {
      const found = await reader.slowest()
      if (found) await this.select(found.frame, found)
      else warn('No listed exchange has a latency.')
    })
  }

  /** Brings the selected exchange into view, or the one after it if the filter leaves it out and `onlyItself` is not set. */
  showSelected(onlyItself = false): void {
    const { selected } = this.store.getState()
    if (selected === null) return
    this.#send(async (reader) => {
      const wanted = await reader.find(selected)
      if (wanted && (!onlyItself || wanted.frame === selected)) this.store.setState({ wanted })
    })
  }

  /** Shows only exchanges that match. While a word is being completed, the filter can be `applied` without it. */
  filter(filter: string, applied = filter): void {
    this.store.setState({ filter })
    this.#send((reader) => reader.filter(applied))
  }

  /** Subscribes to a range of rows; with `isEnd`, to the same number of the newest rows. */
  watchRows(from: number, to: number, isEnd = false): void {
    this.#send((reader) => reader.setView(from, to, isEnd))
  }

  /** Subscribes to a minimap of the whole list with this many lines. */
  watchMinimap(lines: number): void {
    this.#send((reader) => reader.map(lines))
  }

  pause(isPaused: boolean): void {
    this.#send((reader) => reader.pause(isPaused))
  }

  /** Keeps what was read, and reads no more. */
  stop(): void {
    this.#send((reader) => reader.stop())
  }

  /** Discards the live frames, in the page and in the tap. */
  clear(): void {
    this.deselect()
    this.#seen.clear()
    this.#send((reader) => reader.clear())
  }

  /** Writes exchanges as a file. */
  export(...options: Parameters<ConversationReader['export']>): Promise<Blob> {
    return this.#call((reader) => reader.export(...options))
  }

  spanFindings(): Promise<ReturnType<OverviewRun['spanFindings']>> {
    return this.#call((reader) => (reader.overview as unknown as Remote<OverviewRun>).spanFindings())
  }

  offsetStrip(...query: Parameters<ConversationReader['offsetStrip']>): Promise<OffsetStrip | undefined> {
    return this.#call((reader) => reader.offsetStrip(...query))
  }

  callRecords<T>(call: (records: Remote<RecordList>) => Promise<T>): Promise<T> {
    return this.#call((reader) => call(reader.records as unknown as Remote<RecordList>))
  }

  callSequence<T>(call: (sequence: Remote<SequenceRun>) => Promise<T>): Promise<T> {
    return this.#call((reader) => call(reader.sequence as unknown as Remote<SequenceRun>))
  }

  /**
   * Calls the worker's reader. Comlink forwards calls on a property too, though its types say that the property is
   * copied.
   */
  #call<T>(call: Call<T>): Promise<T> {
    if (!this.#client || !this.#isOpen) return Promise.reject(new Stopped('Nothing is open'))
    return this.#client.call((host) => call(host.reader as unknown as Remote<ConversationReader>))
  }

  #send(call: Call<unknown>): void {
    this.#call(call).catch(this.#fail)
  }

  readonly #fail = (error: unknown): void => {
    if (!(error instanceof Stopped)) this.store.setState({ failure: messageOf(error) })
  }

  #begin(what: Partial<OpenConversation>, first: number | null, record?: RecordRef | null): void {
    if (this.#isOpen) this.close()
    this.#isOpen = true
    this.#hasSelected = false
    this.store.setState({ ...NO_CONVERSATION, ...what, linked: first })
    this.prepare().onUpdate = (update) => {
      if ('warning' in update) return warn(update.warning)
      this.store.setState(update)
      if ('rows' in update) this.#showResponse(update.rows)
      if ('state' in update && first !== null) this.#selectIfListed(first, record)
    }
    this.#client!.sendCatalog()
    const sendSchemas = (): void => this.#send((reader) => reader.setSchemas(schemaStore.getState().sources))
    if (schemaStore.getState().sources.files.length > 0) sendSchemas()
    this.#stopSchemas = schemaStore.subscribe((now, before) => now.sources === before.sources || sendSchemas())
  }

  /** Reads the selected exchange again once its response has arrived. */
  #showResponse(rows: readonly ConversationRow[]): void {
    const { exchange, selected } = this.store.getState()
    if (exchange?.row.outcome !== 'awaited' || exchange.frame !== selected) return
    const row = rows.find((one) => one.kind === 'exchange' && one.frame === selected)
    if (row?.kind === 'exchange' && row.outcome !== 'awaited') void this.select(selected)
  }

  /** Selects the exchange that the URL names, unless the user has chosen one meanwhile. */
  #selectIfListed(frame: number, record?: RecordRef | null): void {
    const isFree = (): boolean => !this.#hasSelected
    if (isFree()) this.selectFrame(frame, isFree, record)
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** The conversation that `?capture` and `?live` show. It stays open while the user visits other pages. */
export const captureConversation = new Conversation()

const Context = createContext(captureConversation)

/** Provides a conversation to the components inside. Without it, they use `captureConversation`. */
export const ConversationProvider = Context.Provider

/** The conversation around the calling component. */
export const useConversation = (): Conversation => useContext(Context)

/** Subscribes to a part of the state of the conversation around the calling component. */
export const useConversationState = <T>(pick: (state: OpenConversation) => T): T =>
  useStore(useConversation().store, pick)
