/** Loads the frames of a running `wirescope tap` into a conversation. It retains the newest and drops older ones. */
import { addTapEnd, loadCodecs, type StoredInput } from '../../../codec/index.ts'
import { NO_CODECS, type Loader, type LoaderContext, type LoaderState } from './loader.ts'
import { STREAM_NAME, TapBacklog } from './tap-backlog.ts'
import { readInTimeSlices } from './time-slices.ts'
import type { TapInfo, TapState } from './types.ts'

/**
 * The unit in which bytes are dropped. Chunks are copied into blocks, because many small arrays take more memory than
 * their bytes.
 */
const BLOCK_BYTES = 1 << 20

/** The newest bytes of a stream: a file that grows at its end and shrinks at its start. */
export class NewestBytes {
  /** All bytes received, including those that were dropped. */
  size = 0
  readonly #blocks: Uint8Array[] = []
  /** Blocks that were dropped. */
  #dropped = 0

  push(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) {
      if (this.size % BLOCK_BYTES === 0) this.#blocks.push(new Uint8Array(BLOCK_BYTES))
      const start = this.size % BLOCK_BYTES
      const part = bytes.subarray(at, at + BLOCK_BYTES - start)
      this.#blocks.at(-1)!.set(part, start)
      this.size += part.length
      at += part.length
    }
  }

  /** The bytes from `start` to `end`, without those that were dropped. */
  read(start: number, end: number): Uint8Array {
    const from = Math.max(start, this.#dropped * BLOCK_BYTES)
    const found = new Uint8Array(Math.max(0, Math.min(end, this.size) - from))
    for (let at = 0; at < found.length;) {
      const inBlock = (from + at) % BLOCK_BYTES
      const block = this.#blocks[Math.floor((from + at) / BLOCK_BYTES) - this.#dropped]!
      const part = block.subarray(inBlock, inBlock + found.length - at)
      found.set(part, at)
      at += part.length
    }
    return found
  }

  /** Drops the blocks that end before `offset`. */
  dropBefore(offset: number): void {
    const count = Math.min(this.#blocks.length, Math.floor(offset / BLOCK_BYTES) - this.#dropped)
    if (count <= 0) return
    this.#blocks.splice(0, count)
    this.#dropped += count
  }
}

/** The URL of a tap, and the secret that it requires. */
export interface TapEndpoint {
  readonly url: string
  readonly secret: string
}

/** How often the page gets new rows. */
const UPDATE_INTERVAL_MS = 250
/** The number of updates over which frames per second are averaged. */
const RATE_WINDOW = 8
/** The share of the limit that is freed when it is reached, so that frames are not dropped one by one. */
const EVICTED_SHARE = 1 / 16

const NO_INFO: TapInfo = { address: '', brokers: [], keep: 256 << 20, dropped: 0 }

/** A broken connection ends the stream like a normal close, so that its reader finishes. */
async function* untilBroken(stream: AsyncGenerator<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    yield* stream
  } catch {
    // The tap was killed, or the page has stopped reading.
  }
}

export class LiveLoader implements Loader {
  readonly #parts: LoaderContext
  readonly #bytes = new NewestBytes()
  #stop = new AbortController()
  /** Frames before this offset were dropped. */
  #oldest = 0
  /** The first frame and offset of each stream. There can be several, because a tap can end and come back. */
  readonly #streams: { readonly firstFrame: number; readonly start: number }[] = []
  #tap: TapEndpoint = { url: '', secret: '' }
  #info = NO_INFO
  #status: TapState['status'] = 'connecting'
  #isPaused = false
  /** Of the newest stream. */
  #backlog: TapBacklog | undefined
  /** The number of new frames in each recent update. `#counted` is how many the stream had at the last one. */
  #recentCounts: number[] = []
  #counted = 0
  /** Whether there are remarks or closes that the page does not have yet. */
  #hasUnreported = false

  constructor(parts: LoaderContext) {
    this.#parts = parts
    parts.analysis.isLive = true
  }

  get state(): LoaderState {
    const sum = this.#recentCounts.reduce((all, count) => all + count, 0)
    return {
      phase: this.#status === 'connecting' || this.#status === 'open' ? 'live' : 'done',
      name: this.#info.address,
      bytesRead: this.#bytes.size,
      size: this.#bytes.size,
      secondsLeft: undefined,
      searched: 1,
      tap: {
        ...this.#info,
        status: this.#status,
        isPaused: this.#isPaused,
        waiting: this.#isPaused ? (this.#backlog?.waiting ?? 0) : 0,
        perSecond: Math.round((sum * 1000) / (UPDATE_INTERVAL_MS * Math.max(1, this.#recentCounts.length))),
      },
    }
  }

  /** Resolves when the tap has ended, or does not respond. */
  async run(tap: TapEndpoint): Promise<void> {
    this.#stop.abort()
    this.#stop = new AbortController()
    this.#tap = tap
    this.#setStatus('connecting')
    const [response] = await Promise.all([
      this.#request('frames'),
      loadCodecs().catch(() => this.#parts.remark(NO_CODECS)),
      // The frames of two streams must not alternate in the list.
      this.#backlog?.release(),
    ])
    if (this.#tap !== tap) return
    const info = response?.headers.get('X-Wirescope-Tap')
    if (!response?.ok || !response.body || info === null || info === undefined) {
      this.#setStatus(response?.status === 403 ? 'refused' : 'unreachable')
      return
    }
    const known = this.#info
    this.#info = { ...NO_INFO, ...(JSON.parse(info) as TapInfo) }
    for (const [id, name] of this.#info.topicNames ?? []) this.#parts.analysis.notes.model.reader.nameTopic(id, name)
    // The same tap as before, which sends its frames again.
    if (known.since !== undefined && known.since === this.#info.since) this.#forgetAll()
    this.#setStatus('open')
    const timer = setInterval(() => this.#update(), UPDATE_INTERVAL_MS)
    await this.#read(untilBroken(readInTimeSlices(response.body))).finally(() => clearInterval(timer))
    // A newer connection has replaced this one.
    if (this.#tap !== tap) return
    this.#recentCounts = []
    // The waiting frames were released at the end of the stream.
    this.#isPaused = false
    this.#setStatus('ended')
  }

  stop(): void {
    this.#stop.abort()
  }

  /** Resolves when the page has the state, which after a pause includes the frames that waited. */
  async pause(isPaused: boolean): Promise<void> {
    this.#isPaused = isPaused
    if (!isPaused) await this.#backlog?.release()
    this.#update(true)
  }

  async clear(): Promise<void> {
    await this.#request('clear', 'POST')
    await this.#backlog?.release()
    this.#forgetAll()
    this.#info = { ...this.#info, dropped: 0 }
    this.#update(true)
  }

  #forgetAll(): void {
    const { list } = this.#parts.stored
    // The next frame may have begun already, so its bytes must stay.
    const offset = list.first < list.length ? this.#offsetOf(list.length - 1) : this.#oldest
    this.#dropBefore(list.length, offset)
    list.tapEnds.length = 0
  }

  /** Sends an HTTP request to the tap. Resolves to undefined if the tap does not respond. */
  #request(path: string, method = 'GET'): Promise<Response | undefined> {
    const { url, secret } = this.#tap
    const headers = { 'X-Wirescope-Secret': secret }
    return fetch(new URL(path, url), { method, headers, cache: 'no-store', signal: this.#stop.signal }).catch(
      () => undefined,
    )
  }

  #setStatus(status: TapState['status']): void {
    this.#status = status
    this.#update(true)
  }

  async #read(stream: AsyncGenerator<Uint8Array>): Promise<void> {
    const { stored, analysis, remark } = this.#parts
    const { list } = stored
    const bytes = this.#bytes
    const start = bytes.size
    const first = await stream.next()
    if (first.done === true) return
    async function* wholeStream(): AsyncGenerator<Uint8Array> {
      yield first.value
      yield* stream
    }
    const backlog = (this.#backlog = new TapBacklog(bytes))
    this.#counted = 0
    const input: StoredInput = {
      name: STREAM_NAME,
      get size() {
        return bytes.size - start
      },
      read: (from, to) => Promise.resolve(bytes.read(start + from, start + to)),
      chunks: () => backlog.chunks(),
    }
    this.#streams.push({ firstFrame: list.length, start })
    const reading = stored.add(input, {
      onRemark: (text) => {
        remark(text)
        this.#hasUnreported = true
      },
      onClose: (connection) => {
        analysis.addClose(connection)
        this.#hasUnreported = true
      },
      sink: (index, frame, gaps) => analysis.search(index, frame, gaps),
    })
    await Promise.all([reading, backlog.receive(wholeStream(), () => this.#acceptChunk(backlog))])
    // A tap that is killed in busy traffic has said nothing about its time.
    if (list.length > list.first && (list.tapEnds.at(-1) ?? -1) < list.endTime) addTapEnd(list, list.endTime)
  }

  /** Reads a new chunk unless the page is paused, and keeps the bytes within the limit. */
  async #acceptChunk(backlog: TapBacklog): Promise<void> {
    const { list } = this.#parts.stored
    const { keep } = this.#info
    const isFull = (): boolean => this.#bytes.size - this.#oldest > keep
    const offset = this.#bytes.size - keep * (1 - EVICTED_SHARE)
    // Frames cannot be dropped unread, and nothing would be left of the paused list.
    const dropsAllListed = isFull() && (list.first === list.length || this.#offsetOf(list.length - 1) < offset)
    if (dropsAllListed) this.#isPaused = false
    if (!this.#isPaused) await backlog.release()
    if (isFull()) this.#drop(offset)
  }

  /** Drops the bytes before `offset`, and the frames that begin in them. */
  #drop(offset: number): void {
    const { list } = this.#parts.stored
    let frame = list.first
    while (frame < list.length && this.#offsetOf(frame) < offset) frame++
    this.#info = { ...this.#info, dropped: this.#info.dropped + frame - list.first }
    this.#dropBefore(frame, offset)
  }

  #dropBefore(frame: number, offset: number): void {
    this.#oldest = offset
    this.#bytes.dropBefore(offset)
    const { stored, analysis, shown } = this.#parts
    analysis.dropBefore(frame)
    stored.list.dropBefore(frame)
    shown.dropBefore(frame)
    this.#backlog?.arrived.dropBefore(frame - this.#streams.at(-1)!.firstFrame)
  }

  #offsetOf(frame: number): number {
    const { start } = this.#streams.findLast(({ firstFrame }) => firstFrame <= frame)!
    return start + this.#parts.stored.list.place(frame)
  }

  /** Reports changes to the page. With `atOnce`, it reports even if nothing has changed. */
  #update(atOnce = false): void {
    const { analysis, shown, progress } = this.#parts
    const length = this.#backlog?.arrived.length ?? 0
    const wasQuiet = this.#recentCounts.every((count) => count === 0)
    if (this.#status === 'open')
      this.#recentCounts = [...this.#recentCounts, length - this.#counted].slice(-RATE_WINDOW)
    this.#counted = length
    const completed = analysis.drainCompleted()
    shown.recheck(completed)
    shown.grow()
    shown.all.addCloses(Infinity)
    const isQuiet = wasQuiet && this.#recentCounts.every((count) => count === 0) && completed.length === 0
    if (atOnce || this.#hasUnreported || !isQuiet) progress(true)
    this.#hasUnreported = false
  }
}
