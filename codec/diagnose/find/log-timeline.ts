/** Gives the frames of a log their times and connections, and puts them in the order in which they were sent. */
import type { Side } from '../../frame/header.ts'
import type { LineContext, NodeEvent } from '../../input/model/logged-context.ts'
import { Clock } from '../../input/packets/packet-times.ts'
import type { ConnectionEnd, InputContext, InputForm } from '../../input/model/parsed-input.ts'
import { LoggedConnections } from './logged-connections.ts'

interface LoggedMessage extends InputContext {
  readonly side: Side
  readonly form?: InputForm
  readonly logged?: LineContext | undefined
}

/** A frame or an event, with the time of its line, and later with its own. */
interface Moment<Frame> {
  readonly frame?: Frame
  readonly event?: NodeEvent
  time: number | undefined
}

/** Counts from the first frame or event of the first log, so that several logs share their times. */
export class LogClock {
  readonly #clock = new Clock()
  #origin: number | undefined

  /** `ages` say how long before its line each thing happened. */
  place(lines: readonly (number | undefined)[], ages: readonly number[]): (number | undefined)[] {
    // Whole seconds would make every latency either zero or a second.
    if (!this.#clock.hasTimes && lines.every((time = 0) => time % 1e6 === 0)) return lines.map(() => undefined)
    const times = this.#clock.elapsed(lines).map((time, i) => time! - ages[i]!)
    const origin = (this.#origin ??= times.reduce((min, time) => Math.min(min, time), Infinity))
    return times.map((time) => time - origin)
  }
}

const namesConnection = ({ logged }: LoggedMessage): boolean => (logged?.connection ?? logged?.node) !== undefined

export class LogTimeline {
  readonly #connections = new LoggedConnections()

  constructor(private readonly clock = new LogClock()) {}

  /** For the next section. Without connections, times would suggest that requests wait for each other. */
  arrange<Frame extends LoggedMessage>(frames: readonly Frame[], events: readonly NodeEvent[] = []): readonly Frame[] {
    if (!frames.some(namesConnection)) return frames
    const moments = this.#sort(inTextOrder(frames, events))
    const arranged: Frame[] = []
    const ends = new Map<number, ConnectionEnd[]>()
    this.#connections.lookAhead(events)
    for (const { frame, event, time } of moments) {
      if (frame) arranged.push(this.#place(frame, time))
      const end = event && this.#connections.take(event, time)
      if (!end) continue
      const latest = Math.max(0, arranged.length - 1)
      if (!ends.has(latest)) ends.set(latest, [])
      ends.get(latest)!.push(end)
    }
    const withEnds = arranged.map((frame, i) => (ends.has(i) ? { ...frame, ends: ends.get(i) } : frame))
    return markOmittedResponses(withEnds, moments.at(-1)!.time ?? 0)
  }

  #sort<Frame extends LoggedMessage>(moments: Moment<Frame>[]): Moment<Frame>[] {
    const times = this.clock.place(
      moments.map(({ time }) => time),
      moments.map(({ frame }) => (frame?.side === 'request' ? (frame.logged?.age ?? 0) : 0)),
    )
    for (const [i, moment] of moments.entries()) moment.time = times[i]
    return moments.sort((a, b) => (a.time ?? 0) - (b.time ?? 0))
  }

  #place<Frame extends LoggedMessage>(frame: Frame, time: number | undefined): Frame {
    // Frames of other forms have their own connections and times.
    if (frame.connection) return frame
    const { connection: name, node } = frame.logged ?? {}
    const connection =
      name === undefined ? node && this.#connections.byNode(node, time) : this.#connections.byName(name, time)
    return { ...frame, time, connection }
  }
}

function inTextOrder<Frame extends LoggedMessage>(
  frames: readonly Frame[],
  events: readonly NodeEvent[],
): Moment<Frame>[] {
  let messages = 0
  const moments = [
    ...events.map((event) => ({ event, time: event.time, at: event.position })),
    ...frames.map((frame) => ({
      frame,
      time: frame.logged?.time,
      at: frame.form === 'message-log' ? messages++ : messages,
    })),
  ]
  return moments.sort((a, b) => a.at - b.at)
}

/**
 * The Java client logs a response or the end of the connection within the request's timeout. If the log goes on for
 * longer without either, lines were left out, and the response is unknown.
 */
function markOmittedResponses<Frame extends LoggedMessage>(frames: Frame[], endTime: number): Frame[] {
  const settled = new Set<number | undefined>()
  for (let i = frames.length - 1; i >= 0; i--) {
    const frame = frames[i]!
    const { side, connection, time = endTime, logged, ends = [] } = frame
    for (const end of ends) settled.add(end.connection.id)
    if (side === 'response') settled.add(connection?.id)
    const isOverdue = time + (logged?.timeout ?? Infinity) < endTime
    if (isOverdue && !settled.has(connection?.id)) frames[i] = { ...frame, isResponseOmitted: true }
  }
  return frames
}
