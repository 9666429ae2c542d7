/** Loads the frames of a running `wirescope tap` into a conversation. It retains the newest and drops older ones. */
import { isFirst, loadCodecs, type StoredInput } from '../../../codec/index.ts'
import { NO_CODECS, type Reading, type ReadingParts, type ReadingState } from './reading.ts'
import { inTurns } from './turns.ts'
import type { TapInfo, TapState } from './types.ts'

/**
 * The unit in which bytes are dropped. Chunks are copied into blocks, because many small arrays take more memory than
 * their bytes.
 */
const BLOCK = 1 << 20

/** The newest bytes of a stream: a file that grows at its end and shrinks at its start. */
export class NewestBytes {
  /** All bytes received, including those that were dropped. */
  size = 0
  readonly #blocks: Uint8Array[] = []
  /** Blocks that were dropped. */
  #dropped = 0

  push(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) {
      if (this.size % BLOCK === 0) this.#blocks.push(new Uint8Array(BLOCK))
      const start = this.size % BLOCK
      const part = bytes.subarray(at, at + BLOCK - start)
      this.#blocks.at(-1)!.set(part, start)
      this.size += part.length
      at += part.length
    }
  }

  /** The bytes from `start` to `end`, without those that were dropped. */
  read(start: number, end: number): Uint8Array {
    const from = Math.max(start, this.#dropped * BLOCK)
    const found = new Uint8Array(Math.max(0, Math.min(end, this.size) - from))
    for (let at = 0; at < found.length;) {
      const inBlock = (from + at) % BLOCK
      const block = this.#blocks[Math.floor((from + at) / BLOCK) - this.#dropped]!
      const part = block.subarray(inBlock, inBlock + found.length - at)
      found.set(part, at)
      at += part.length
    }
    return found
  }

  /** Drops the blocks that end before `offset`. */
  dropBefore(place: number): void {
    const count = Math.min(this.#blocks.length, Math.floor(place / BLOCK) - this.#dropped)
    if (count <= 0) return
    this.#blocks.splice(0, count)
    this.#dropped += count
  }
}

/** The URL of a tap, and the secret that it requires. */
export interface TapAddress {
  readonly url: string
  readonly secret: string
}

/** How often the page gets new rows. */
const UPDATE = 250
/** The number of updates over which frames per second are averaged. */
const MEASURED = 8
/** The share of the limit that is freed when it is reached, so that frames are not dropped one by one. */
const LESS = 1 / 16

const NO_INFO: TapInfo = { address: '', brokers: [], keep: 256 << 20, dropped: 0 }

export class LiveReading implements Reading {
  readonly #parts: ReadingParts
  readonly #bytes = new NewestBytes()
  #stop = new AbortController()
  /** Frames before this offset were dropped. */
  #oldest = 0
  /** The first frame and offset of each stream. There can be several, because a tap can end and come back. */
  readonly #streams: { readonly firstFrame: number; readonly start: number }[] = []
  #tap: TapAddress = { url: '', secret: '' }
  #info = NO_INFO
  #status: TapState['status'] = 'connecting'
  #isPaused = false
  #waiting = 0
  /** The number of new frames in each recent update, and the length of the list at the last one. */
  #speeds: number[] = []
  #counted = 0
  /** Whether there are remarks or closes that the page does not have yet. */
  #isNews = false

  constructor(parts: ReadingParts) {
    this.#parts = parts
    parts.contents.isLive = true
  }

  get state(): ReadingState {
    const sum = this.#speeds.reduce((all, count) => all + count, 0)
    return {
      phase: this.#status === 'connecting' || this.#status === 'open' ? 'live' : 'done',
      name: this.#info.address,
      ...{ bytesRead: this.#bytes.size, size: this.#bytes.size, secondsLeft: undefined, searched: 1 },
      tap: {
        ...this.#info,
        ...{ status: this.#status, isPaused: this.#isPaused, waiting: this.#waiting },
        perSecond: Math.round((sum * 1000) / (UPDATE * Math.max(1, this.#speeds.length))),
      },
    }
  }

  /** Resolves when the tap has ended, or does not respond. */
  async run(tap: TapAddress): Promise<void> {
    this.#stop.abort()
    this.#stop = new AbortController()
    this.#tap = tap
    this.#change('connecting')
    const [answer] = await Promise.all([this.#ask('frames'), loadCodecs().catch(() => this.#parts.remark(NO_CODECS))])
    if (this.#tap !== tap) return
    const info = answer?.headers.get('X-Wirescope-Tap')
    if (!answer?.ok || !answer.body || info === null || info === undefined) {
      this.#change(answer?.status === 403 ? 'refused' : 'away')
      return
    }
    const known = this.#info
    this.#info = { ...NO_INFO, ...(JSON.parse(info) as TapInfo) }
    for (const [id, name] of this.#info.topicNames ?? []) this.#parts.contents.notes.model.reader.nameTopic(id, name)
    // The same tap as before, which sends its frames again.
    if (known.since !== undefined && known.since === this.#info.since) this.#forgetAll()
    this.#change('open')
    const timer = setInterval(() => this.#update(), UPDATE)
    try {
      await this.#read(inTurns(answer.body))
    } catch {
      // The connection broke, which is an end too.
    }
    clearInterval(timer)
    // A newer connection has replaced this one.
    if (this.#tap !== tap) return
    this.#speeds = []
    // No more frames come, so those that wait are shown, and the filter sees them before it ends.
    this.#isPaused = false
    this.#change('ended')
  }

  stop(): void {
    this.#stop.abort()
  }

  pause(isPaused: boolean): void {
    this.#isPaused = isPaused
    this.#update(true)
  }

  async clear(): Promise<void> {
    await this.#ask('clear', 'POST')
    this.#forgetAll()
    this.#waiting = 0
    this.#info = { ...this.#info, dropped: 0 }
    this.#update(true)
  }

  #forgetAll(): void {
    const { list } = this.#parts.stored
    // The next frame may have begun already, so its bytes must stay.
    const place = list.first < list.length ? this.#placeOf(list.length - 1) : this.#oldest
    this.#dropBefore(list.length, place)
  }

  /** Undefined if there is no response. */
  #ask(what: string, method = 'GET'): Promise<Response | undefined> {
    const { url, secret } = this.#tap
    const headers = { 'X-Wirescope-Secret': secret }
    return fetch(new URL(what, url), { method, headers, cache: 'no-store', signal: this.#stop.signal }).catch(
      () => undefined,
    )
  }

  #change(status: TapState['status']): void {
    this.#status = status
    this.#update(true)
  }

  async #read(stream: AsyncGenerator<Uint8Array>): Promise<void> {
    const { stored, contents, remark } = this.#parts
    const { list } = stored
    const bytes = this.#bytes
    const start = bytes.size
    const first = await stream.next()
    if (first.done === true) return
    bytes.push(first.value)
    const follow = async function* (this: LiveReading): AsyncGenerator<Uint8Array> {
      yield first.value
      for await (const chunk of stream) {
        bytes.push(chunk)
        yield chunk
        const { keep } = this.#info
        if (bytes.size - this.#oldest > keep) this.#drop(bytes.size - keep * (1 - LESS))
      }
    }
    const input: StoredInput = {
      name: 'live.pcapng',
      get size() {
        return bytes.size - start
      },
      read: (from, to) => Promise.resolve(bytes.read(start + from, start + to)),
      chunks: () => follow.call(this),
    }
    this.#streams.push({ firstFrame: list.length, start })
    await stored.add(input, {
      onRemark: (text) => {
        remark(text)
        this.#isNews = true
      },
      onClose: (connection) => {
        contents.takeClose(connection)
        this.#isNews = true
      },
      sink: (index, frame, gaps) => {
        contents.search(index, frame, gaps)
        if (this.#isPaused && isFirst(list, index)) this.#waiting++
      },
    })
  }

  /** Drops the bytes before `offset`, and the frames that begin in them. */
  #drop(place: number): void {
    const { list } = this.#parts.stored
    let frame = list.first
    while (frame < list.length && this.#placeOf(frame) < place) frame++
    this.#info = { ...this.#info, dropped: this.#info.dropped + frame - list.first }
    this.#dropBefore(frame, place)
  }

  #dropBefore(frame: number, place: number): void {
    this.#oldest = place
    this.#bytes.dropBefore(place)
    const { stored, contents, shown } = this.#parts
    contents.dropBefore(frame)
    stored.list.dropBefore(frame)
    shown.dropBefore(frame)
  }

  #placeOf(frame: number): number {
    const { start } = this.#streams.findLast(({ firstFrame }) => firstFrame <= frame)!
    return start + this.#parts.stored.list.place(frame)
  }

  /** Reports changes to the page. With `atOnce`, it reports even if nothing has changed. */
  #update(atOnce = false): void {
    const { contents, shown, stored, progress } = this.#parts
    const { length } = stored.list
    const wasQuiet = this.#speeds.every((count) => count === 0)
    if (this.#status === 'open') this.#speeds = [...this.#speeds, length - this.#counted].slice(-MEASURED)
    this.#counted = length
    const completed = contents.takeCompleted()
    shown.lookAgain(completed)
    if (!this.#isPaused) {
      this.#waiting = 0
      shown.grow()
      shown.all.addCloses(Infinity)
    }
    const isQuiet = wasQuiet && this.#speeds.every((count) => count === 0) && completed.length === 0
    if (atOnce || this.#isNews || !isQuiet) progress(true)
    this.#isNews = false
  }
}
