/** A conversation in files: its frames are listed once, and their bytes are read again on demand. */
import { bisect } from '../bytes/bisect.ts'
import { FrameList } from '../conversation/frame-list.ts'
import type { FrameSink } from '../conversation/kafka-stream.ts'
import { isWholeFile } from '../conversation/listed-spec.ts'
import type { FoundFrame, StopSignal } from '../diagnose/find/found-frame.ts'
import type { Decryption } from '../net/tls/tls-stage.ts'
import { isPreallocatedIndex, readIndexEntries } from './log/broker-file.ts'
import { selectLiveFiles } from './log/live-files.ts'
import type { FileHead, FileSource, ReadOptions, StoredInput, StoredPart } from './source.ts'
import { InputSequence } from './sources.ts'
import { FrameLister } from './text/frame-lister.ts'
import { TEXT_SOURCE } from './text/text.ts'
import { areOfBroker, countUnreadable, describeUnreadable, makeSkippable, readOrSkip } from './unreadable-files.ts'

export type { StoredInput }

interface IndexedPart extends StoredPart {
  readonly source: FileSource
  /** The connections and frames from here on are in it, up to those of the next part. */
  readonly firstConnection: number
  readonly firstFrame: number
}

/** Frames that are farther apart in a file are read separately. */
const MAX_RUN_GAP_BYTES = 1 << 18

export class StoredConversation {
  readonly list = new FrameList()
  /** @internal Called in place of `onRemark` when more files have turned out to be unreadable. */
  onUnreadable: (() => void) | undefined
  readonly #parts: IndexedPart[] = []
  #onRemark: ReadOptions['onRemark']
  #reportedFiles = 0

  /** Lists the frames of one more input, which can still grow. A text has no sink: its frames are buffered. */
  add(input: StoredInput, options: Omit<ReadOptions, 'segments'> = {}): Promise<void> {
    return this.addAll([input], options)
  }

  /**
   * The same for several inputs. Consecutive captures are one capture, and progress counts through all inputs. Of a
   * partition's files, those that Kafka would not load are left out, with a remark. So is a folder's file that cannot be
   * read, now or later.
   */
  async addAll(inputs: readonly StoredInput[], options: Omit<ReadOptions, 'segments'> = {}): Promise<void> {
    this.#onRemark = options.onRemark
    const isOfBroker = areOfBroker(inputs)
    const files = inputs.map((input) => ((input.isInFolder ?? isOfBroker) ? makeSkippable(input) : input))
    const tls: Decryption | undefined = options.tls && { ...options.tls, indexes: new Map() }
    const sequence = new InputSequence(this.list, { ...options, tls })
    const live = new Set(
      await selectLiveFiles(files, { list: this.list, onRemark: options.onRemark, open: (one) => one.chunks() }),
    )
    let before = 0
    for (const input of files) {
      const read = (): Promise<FileSource> =>
        sequence.read(
          {
            name: input.name,
            size: input.size,
            chunks: { [Symbol.asyncIterator]: () => input.chunks()[Symbol.asyncIterator]() },
            isNamed: inputs.length > 1,
          },
          (source, offset) => ({
            ...this.#addFile(input, source, offset, tls),
            onProgress: (bytes) => options.onProgress?.(before + bytes),
          }),
        )
      if (live.has(input)) await readOrSkip(this.list, input, read)
      options.signal?.throwIfAborted()
      before += input.size
    }
    sequence.end()
    this.#reportUnreadable()
  }

  /** Lists all frames that were found already, as those of a paste, under the same indexes. */
  addFrames(frames: readonly Omit<FoundFrame, 'layout'>[]): void {
    const { buffered } = this.#addPart(TEXT_SOURCE)
    const sink: FrameSink = (index, bytes, gaps) => void buffered.set(index, { bytes, gaps })
    const lister = new FrameLister(this.list, { sink }, true)
    for (const [chunk, frame] of frames.entries()) lister.add({ ...frame, chunk })
  }

  #addPart(source: FileSource, tls?: Decryption): IndexedPart {
    const { length, connections } = this.list
    const part: IndexedPart = {
      source,
      tls,
      files: [],
      buffered: new Map(),
      firstConnection: connections.length,
      firstFrame: length,
    }
    this.#parts.push(part)
    return part
  }

  /** Returns the options that record what is needed to read it again. */
  #addFile(input: StoredInput, source: FileSource, offset: number, tls: Decryption | undefined): ReadOptions {
    const { files, buffered } = offset === 0 ? this.#addPart(source, tls) : this.#parts.at(-1)!
    const heads: FileHead[] = []
    files.push({ input, source, heads, offset })
    const sink: FrameSink = (index, bytes, gaps) => void buffered.set(index, { bytes, gaps })
    return { onHead: (head) => heads.push(head), ...(source.buffersFrames === true && { sink }) }
  }

  /** Reads the bytes of all frames again, in the order of the list. */
  readAll(sink: FrameSink, signal?: StopSignal): Promise<void> {
    return this.readAgain(sink, { signal })
  }

  /** @internal The same, with more options. */
  async readAgain(
    sink: FrameSink,
    { signal, skipsIndexes }: Pick<ReadOptions, 'signal' | 'skipsIndexes'>,
  ): Promise<void> {
    for (const [i, { source, files, buffered, firstFrame, tls }] of this.#parts.entries()) {
      for (const [frame, { bytes, gaps }] of buffered) sink(frame, bytes, gaps)
      if (buffered.size > 0) continue
      // A signal can have ended the first reading early.
      const count = (this.#parts[i + 1]?.firstFrame ?? this.list.length) - firstFrame
      const again = new FrameList()
      async function* chunksOf(input: StoredInput): AsyncGenerator<Uint8Array> {
        for await (const chunk of input.chunks()) {
          signal?.throwIfAborted()
          yield chunk
          if (again.length >= count) return
        }
      }
      const sequence = new InputSequence(again, {
        tls: tls && { ...tls, indexes: undefined },
        skipsIndexes,
        sink: (index, bytes, gaps) => {
          if (index < count) sink(firstFrame + index, bytes, gaps)
        },
      })
      for (const { input } of files) {
        if (again.length >= count) break
        const read = (): Promise<FileSource> =>
          sequence.read({ name: input.name, size: input.size, chunks: chunksOf(input) })
        // The frames of a capture's later files would get the indexes of the missing ones.
        await (input === files.at(-1)!.input ? readOrSkip(this.list, input, read, again) : read())
      }
      sequence.end()
      if (source.readPackets && again.length < count)
        this.list.seams.push({ from: this.list.time(firstFrame + again.length), to: Infinity })
    }
    this.#reportUnreadable()
  }

  /** Reads the bytes of frames again, in the order in which the inputs have them. */
  async readFrames(frames: readonly number[], sink: FrameSink, signal?: StopSignal): Promise<void> {
    const { list } = this
    let run: number[] = []
    const readRun = async (): Promise<void> => {
      signal?.throwIfAborted()
      if (run.length === 0) return
      const part = this.#partOf(run[0]!)
      try {
        await part.source.reread(part, list, run, sink)
      } catch (error) {
        countUnreadable(list, error)
      }
      run = []
    }
    const partOf = (frame: number): number => this.#partOf(frame).firstFrame
    const known = frames.filter((frame) => frame >= list.first)
    for (const frame of known.toSorted((a, b) => partOf(a) - partOf(b) || list.place(a) - list.place(b))) {
      const last = run.at(-1)
      const isNear =
        last !== undefined &&
        this.#partOf(last) === this.#partOf(frame) &&
        list.place(frame) - list.place(last) - list.size(last) < MAX_RUN_GAP_BYTES
      if (!isNear) await readRun()
      run.push(frame)
    }
    await readRun()
    this.#reportUnreadable()
  }

  /** @internal Like `readFrames`, but in any order, and without most of the zeros that end an index. */
  async readContents(frames: readonly number[], sink: FrameSink, signal: StopSignal): Promise<void> {
    const others: number[] = []
    for (const frame of frames) {
      signal.throwIfAborted()
      const file = isWholeFile(this.list, frame) ? this.#partOf(frame).files[0]?.input : undefined
      if (file && isPreallocatedIndex(file.name))
        await readOrSkip(this.list, file, async () => sink(frame, await readIndexEntries(file), []))
      else others.push(frame)
    }
    await this.readFrames(others, sink, signal)
  }

  #reportUnreadable(): void {
    const { unreadableFiles } = this.list
    if (unreadableFiles.size === this.#reportedFiles) return
    const added = [...unreadableFiles].slice(this.#reportedFiles)
    this.#reportedFiles = unreadableFiles.size
    if (this.onUnreadable) this.onUnreadable()
    else for (const note of describeUnreadable(added)) this.#onRemark?.(note)
  }

  /** A binary search, because each of a broker's files is a part. */
  #partOf(frame: number): IndexedPart {
    const connection = this.list.connection(frame)
    return this.#parts[bisect(1, this.#parts.length, (i) => this.#parts[i]!.firstConnection <= connection) - 1]!
  }
}
