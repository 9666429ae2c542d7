/** What a source of frames is: a function that reads an input of its kind and adds the frames to a list. */
import type { Connection, FrameList } from '../conversation/frame-list.ts'
import type { FrameSink, Origin } from '../conversation/kafka-stream.ts'
import type { StopSignal } from '../find-frames/found-frame.ts'
import type { Segment } from './capture/packet.ts'

export interface SourceInput {
  /** The name of the file: some formats are only known by it. */
  readonly name: string
  /** All bytes from the start. A chunk may be overwritten when the next one is asked for. */
  readonly chunks: AsyncIterable<Uint8Array>
}

/** Gets the TCP segments of a capture, one after another. */
export interface SegmentTaker {
  readonly take: (bytes: Uint8Array, segment: Segment, origin: Origin) => void
  /** No more segments come. */
  readonly end: (time: number) => void
}

/** A part of a file that says how what follows is read, such as the header of a capture. */
export interface FileHead {
  readonly place: number
  readonly bytes: Uint8Array
  /** Whether it replaces all heads before it. */
  readonly isFirst: boolean
}

export interface ReadOptions {
  /** Gets the bytes of each frame when it is added. Without it they are not copied, which is much faster. */
  readonly sink?: FrameSink
  /** Called after the last frame of a connection, when its `closed` is final. A text calls it only for closes that it records. */
  readonly onClose?: (connection: Connection) => void
  /** Gets a sentence about something that could not be read, or that is not Kafka. */
  readonly onRemark?: (text: string) => void
  /** Called with the number of bytes that were read so far. */
  readonly onProgress?: (bytes: number) => void
  readonly signal?: StopSignal
  /** Gets what is needed to begin in the middle of the input later. */
  readonly onHead?: (head: FileHead) => void
  /** Gets the segments of a capture, in place of the list. */
  readonly segments?: SegmentTaker
}

export interface Source {
  /** `pcap`. */
  readonly name: string
  /** Whether an input with this name begins like one of this source. */
  readonly accepts: (head: Uint8Array, name: string) => boolean
  readonly read: (input: SourceInput, list: FrameList, options: ReadOptions) => Promise<void>
}
