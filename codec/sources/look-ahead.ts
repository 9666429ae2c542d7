/** Reads files once in advance, for what only later frames say: topic names, closes, and the ends of transactions. */
import { FactReader } from '../analysis/facts/fact-reader.ts'
import type { TopicIndex } from '../analysis/facts/topic-index.ts'
import { type RecordFrame, toRecordFrame } from '../analysis/facts/record-frame.ts'
import { FrameList } from '../conversation/frame-list.ts'
import { captureForm } from './capture/capture-form.ts'
import { peek } from './peek.ts'
import type { ReadOptions, SourceInput } from './source.ts'
import { InputSequence } from './sources.ts'
import { readOrSkip } from './unreadable-files.ts'

/** Enough to recognise a capture. */
const HEAD_BYTES = 24

export interface LookAheadOptions {
  /** Receives the topic names that are found. */
  readonly topics: TopicIndex
  readonly onFrame?: ((frame: RecordFrame) => void) | undefined
  /** Stops at the first input that is no capture. */
  readonly onlyCaptures?: boolean
}

/** Only inputs that can be read twice have one. It says nothing: the main pass reports what is wrong with them. */
export type LookAhead = (options: LookAheadOptions) => Promise<{ readonly list: FrameList; readonly isWhole: boolean }>

interface LookAheadReadOptions extends Pick<ReadOptions, 'tls' | 'form'> {
  readonly onProgress?: (frames: number) => void
}

/** Each call of `openInputs` gives the decompressed inputs from their start. */
export function createLookAhead(
  openInputs: () => AsyncIterable<SourceInput> | Iterable<SourceInput>,
  { onProgress, ...readOptions }: LookAheadReadOptions = {},
): LookAhead {
  return async ({ topics, onFrame, onlyCaptures = false }) => {
    const list = new FrameList()
    const reader = new FactReader(list, topics)
    const sequence = new InputSequence(list, {
      ...readOptions,
      skipsIndexes: true,
      onProgress: () => onProgress?.(list.length),
      sink: (index, bytes, gaps) => {
        if (reader.canNameTopics(index)) reader.learn(toRecordFrame(list, index, bytes, gaps))
        onFrame?.(toRecordFrame(list, index, bytes, gaps))
      },
    })
    const result = { list, isWhole: true }
    for await (const input of openInputs()) {
      await readOrSkip(list, input, async () => {
        const start = onlyCaptures ? await peek(input.chunks, HEAD_BYTES) : undefined
        result.isWhole = !start || Boolean(captureForm(start.head))
        if (result.isWhole) await sequence.read({ ...input, chunks: start?.chunks ?? input.chunks })
      })
      if (!result.isWhole) break
    }
    sequence.end()
    return result
  }
}
