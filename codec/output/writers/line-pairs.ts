/** Joins the JSON lines of frames to `{ request, response }`, in the order in which the exchanges end. */
import type { FrameList } from '../../conversation/frame-list.ts'
import type { LineEvent } from './json-lines.ts'
import type { ExchangePair, FrameLine } from './line-types.ts'

/** Beyond this many characters of requests without a response, the oldest count as unanswered. */
const MAX_PENDING_CHARACTERS = 1 << 26

const parse = (json: string | undefined): FrameLine | null =>
  json === undefined ? null : (JSON.parse(json) as FrameLine)

export class LinePairs {
  readonly #list: FrameList
  /** The lines of requests without a response so far, by frame. */
  readonly #pending = new Map<number, { readonly json: string; readonly connection: number }>()
  #pendingCharacters = 0

  constructor(list: FrameList) {
    this.#list = list
  }

  *join(events: readonly LineEvent[]): Generator<ExchangePair, void> {
    const list = this.#list
    yield* this.#expire()
    for (const event of events) {
      if ('closedConnection' in event) yield* this.end(event.closedConnection)
      else if (event.role === 'response')
        yield { request: this.#remove(list.partner(event.frame)), response: parse(event.json) }
      else if (event.role === 'alone') yield { request: parse(event.json), response: null }
      else {
        this.#pending.set(event.frame, { json: event.json, connection: list.connection(event.frame) })
        this.#pendingCharacters += event.json.length
        yield* this.#expire()
      }
    }
  }

  /** The unanswered requests of one connection, or of all. */
  *end(connection?: number): Generator<ExchangePair, void> {
    for (const [frame, pending] of this.#pending)
      if (connection === undefined || pending.connection === connection)
        yield { request: this.#remove(frame), response: null }
  }

  *#expire(): Generator<ExchangePair, void> {
    for (const oldest of this.#pending.keys()) {
      // The newest stays, however large it is.
      const isFull = this.#pendingCharacters > MAX_PENDING_CHARACTERS && this.#pending.size > 1
      // The list cannot link a response to a request that it has dropped.
      if (!isFull && oldest >= this.#list.first) return
      this.#list.addCaveat('unawaited-response')
      yield { request: this.#remove(oldest), response: null }
    }
  }

  #remove(frame: number): FrameLine | null {
    const json = this.#pending.get(frame)?.json
    this.#pending.delete(frame)
    this.#pendingCharacters -= json?.length ?? 0
    return parse(json)
  }
}
