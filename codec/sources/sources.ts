/** All sources of frames. A new one is a folder beside this file and a line here. */
import type { FrameList } from '../conversation/frame-list.ts'
import { loadCodecs } from '../records/decompress.ts'
import { CaptureReader } from './capture/capture.ts'
import { PCAP } from './capture/pcap.ts'
import { PCAPNG } from './capture/pcapng.ts'
import { selectLiveFiles } from './log/live-files.ts'
import { listStoredFile, LOG, STORED_FILE } from './log/log.ts'
import { isPreallocatedIndex } from './log/broker-file.ts'
import { TEXT_SOURCE } from './text/text.ts'
import { peek, type Peeked } from './peek.ts'
import { decompressFile, describeUnsupported } from './read-file.ts'
import type { FileSource, ReadOptions, FrameSource, SourceInput } from './source.ts'

/** How many bytes are needed to recognise a source. */
const HEAD_BYTES = 24

const SOURCES: readonly FileSource[] = [PCAP, PCAPNG, LOG, STORED_FILE, TEXT_SOURCE]

/** What an input is, by its first bytes and its name. */
export function sourceOf(head: Uint8Array, name: string): FileSource {
  const source = SOURCES.find((one) => one.accepts(head, name)) ?? TEXT_SOURCE
  // An archive can have batches in it. The text source refuses it.
  return source === LOG && describeUnsupported(head) !== undefined ? TEXT_SOURCE : source
}

/** The source of an input, and all of its bytes. */
export async function detectSource(input: SourceInput): Promise<Peeked & { source: FileSource }> {
  const { head, chunks } = await peek(input.chunks, HEAD_BYTES)
  return { source: sourceOf(head, input.name), head, chunks }
}

/** Reads inputs one after another into a list. Consecutive captures are one capture: connections go on from file to file. */
export class InputSequence {
  readonly #list: FrameList
  readonly #options: ReadOptions
  #capture: CaptureReader | undefined
  /** Bytes in the files of the current capture. */
  #offset = 0

  constructor(list: FrameList, options: ReadOptions) {
    this.#list = list
    this.#options = options
  }

  /**
   * `onStart` gets the source and the offset of the input's first byte, which is 0 unless it continues a capture. It
   * returns options for this input.
   */
  async read(input: SourceInput, onStart?: (source: FileSource, offset: number) => ReadOptions): Promise<FileSource> {
    const { sink, skipsIndexes = !sink } = this.#options
    // A browser gives a file that has gone the size 0.
    if (skipsIndexes && input.size !== undefined && input.size > 0 && isPreallocatedIndex(input.name)) {
      this.end()
      onStart?.(STORED_FILE, 0)
      const index = listStoredFile(this.#list, input, input.size)
      sink?.(index, new Uint8Array(0), [])
      return STORED_FILE
    }
    const { source, head, chunks } = await detectSource(input)
    const reporters = this.reportersOf(input)
    if (source === TEXT_SOURCE && head.length === 0) {
      this.#list.skip('empty-file')
      this.#options.onRemark?.(`${input.name === '-' ? 'The input' : input.name} is empty.`)
      return source
    }
    if (!source.readPackets) this.end()
    const options = { ...this.#options, ...reporters, ...onStart?.(source, this.#offset) }
    if (source.readPackets) {
      this.#capture ??= new CaptureReader(this.#list, this.#options)
      this.#capture.startFile(this.#offset)
      await source.readPackets({ ...input, chunks: this.#counted(chunks) }, this.#list, options, this.#capture)
    } else await source.read({ ...input, chunks }, this.#list, options)
    return source
  }

  /** Like `read`, for an input that may be compressed with gzip or zstd. */
  readCompressed(input: SourceInput): Promise<FileSource> {
    return this.read({ ...input, chunks: decompressFile(input.chunks, this.reportersOf(input).onDamage) })
  }

  /** What reports remarks and damage for an input. */
  reportersOf({ name, isNamed }: SourceInput): Required<Pick<ReadOptions, 'onRemark' | 'onDamage'>> {
    const onRemark = (text: string): void => this.#options.onRemark?.(isNamed === true ? `${name}: ${text}` : text)
    const onDamage = (text: string): void => {
      this.#list.skip('damaged-file')
      onRemark(text)
    }
    return { onRemark, onDamage: this.#options.onDamage ?? onDamage }
  }

  /** Ends the connections that are still open. */
  end(): void {
    this.#capture?.end()
    this.#capture = undefined
    this.#offset = 0
  }

  async *#counted(chunks: SourceInput['chunks']): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      this.#offset += chunk.length
      yield chunk
    }
  }
}

/** Reads all frames of an input into a list. It can be compressed with gzip or zstd. */
export async function readConversation(
  input: SourceInput,
  list: FrameList,
  options: ReadOptions = {},
): Promise<FrameSource> {
  // Filters search compressed batches, and cannot wait for their codecs.
  await loadCodecs()
  await selectLiveFiles([input], { list, onRemark: options.onRemark })
  const sequence = new InputSequence(list, options)
  const source = await sequence.readCompressed(input)
  sequence.end()
  return source
}
