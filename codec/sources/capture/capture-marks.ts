/** Reads the comments by which our own captures say what they lack. They know a connection by its client's port. */
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import { addMark, addTapEnd } from '../../conversation/unseen.ts'
import { markFromJson, type UnseenMark } from '../../conversation/unseen-mark.ts'
import { endpointsOf, portOf } from '../../net/byte-stream.ts'

/** The JSON of a mark follows it. */
export const MARK_PREFIX = 'Wirescope unseen: '

/** The comment of a first packet that came this many microseconds after the start of the original capture. */
export const formatLead = (micros: number): string => `Wirescope start v1: ${(micros / 1e6).toFixed(6)} s earlier`

/** 0 for any other comment. */
export const parseLead = (text: string): number =>
  Math.round(Number(/^Wirescope start v1: (\d{1,9}\.\d{6}) s earlier$/.exec(text)?.[1] ?? 0) * 1e6)

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

export class CaptureMarks {
  readonly #list: FrameList
  readonly #byPort = new Map<number, Connection[]>()
  /** The first connection that is not in `#byPort`. */
  #next: number
  /** Set while the file comes from a tap that has not said when it ended. */
  #tapTime: number | undefined

  constructor(list: FrameList) {
    this.#list = list
    this.#next = list.connections.length
  }

  /** Returns the mark, if the comment is one. */
  addComment(text: string): UnseenMark | undefined {
    if (!text.startsWith(MARK_PREFIX)) return undefined
    const mark = markFromJson(parseJson(text.slice(MARK_PREFIX.length)), this.#list.start)
    addMark(this.#list, mark, (port) => this.#connectionsAt(port))
    this.#tapTime = mark?.tapTime
    return mark
  }

  /** `time` is that of the file's last packet. */
  endFile(time: number): void {
    if (this.#tapTime !== undefined) addTapEnd(this.#list, Math.max(this.#tapTime, time))
    this.#tapTime = undefined
  }

  #connectionsAt(port: number): readonly Connection[] {
    const { connections } = this.#list
    for (; this.#next < connections.length; this.#next++) {
      const connection = connections[this.#next]!
      const own = portOf(endpointsOf(connection).client)
      this.#byPort.set(own, [...(this.#byPort.get(own) ?? []), connection])
    }
    return this.#byPort.get(port) ?? []
  }
}
