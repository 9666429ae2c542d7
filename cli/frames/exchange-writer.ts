/** Puts the frames of a list together to exchanges, and writes those that the filter lets through. */
import { ConversationNotes, matchesFilter } from '../../codec/index.ts'
import type { Connection, Exchange, Filter, FrameFacts, FrameList, FrameSink } from '../../codec/index.ts'
import type { Paint } from '../colours.ts'
import { exchangeLine } from './exchange-line.ts'
import type { FrameForm } from './frame-forms.ts'

/** What is kept of a frame until its exchange is written. */
interface Known {
  readonly index: number
  readonly facts: FrameFacts
  /** Only if the filter looks at them. */
  readonly bytes: Uint8Array
  /** Gives what is written of it; undefined if only the exchange is written. */
  readonly output: (() => string | Uint8Array) | undefined
}

interface WriterOptions {
  readonly filter: Filter
  /** Without it, each exchange is a line. */
  readonly form: FrameForm | undefined
  readonly paint: Paint
}

/** Requests that wait for their response. More of them are written as unanswered. */
const MOST_WAITING = 100_000

const NO_BYTES = new Uint8Array(0)

export class ExchangeWriter {
  readonly #list: FrameList
  readonly #options: WriterOptions
  readonly #notes: ConversationNotes
  readonly #waiting = new Map<number, Known>()
  #output: (string | Uint8Array)[]

  constructor(list: FrameList, options: WriterOptions) {
    this.#list = list
    this.#options = options
    this.#notes = new ConversationNotes(list)
    this.#output = [options.form?.head ?? NO_BYTES]
  }

  /** Takes each frame when it is added to the list. */
  readonly take: FrameSink = (index, bytes, gaps) => {
    const list = this.#list
    const { form, filter } = this.#options
    // With a filter, frames wait for their partner.
    const own = filter.terms.length === 0 ? bytes : bytes.slice()
    const output = form?.take(index, own, gaps)
    if (output && filter.terms.length === 0) {
      this.#output.push(output())
      return
    }
    const keepsBytes = filter.terms.some(({ needs }) => needs === 'bytes')
    const known = { index, output, facts: this.#notes.take(index, bytes, gaps), bytes: keepsBytes ? own : NO_BYTES }
    if (list.isResponse(index)) {
      const partner = list.partner(index)
      const request = this.#waiting.get(partner)
      this.#waiting.delete(partner)
      this.#write(request, known)
    } else if (known.facts.isOneWay || list.kind(index) !== 'message') this.#write(known, undefined)
    else {
      this.#waiting.set(index, known)
      const [oldest] = this.#waiting.keys()
      if (this.#waiting.size > MOST_WAITING) this.#giveUp(oldest!)
    }
  }

  /** Takes each connection after its last frame. */
  readonly takeClose = (connection: Connection): void => {
    const { form } = this.#options
    if (!form?.close) return
    this.close(connection.index)
    this.#output.push(form.close(connection) ?? NO_BYTES)
  }

  /** Requests that are left have no answer. */
  end(): void {
    for (const index of [...this.#waiting.keys()]) this.#giveUp(index)
  }

  /** Requests of a connection that has ended get no answer any more. */
  close(connection: number): void {
    for (const index of [...this.#waiting.keys()]) if (this.#list.connection(index) === connection) this.#giveUp(index)
  }

  /** Frames are missing here. So it is not known which requests have an answer. */
  skip(): void {
    this.#waiting.clear()
  }

  /** What was written since the last call. */
  output(): Uint8Array {
    const bytes = Buffer.concat(this.#output.map((part) => Buffer.from(part)))
    this.#output = []
    return bytes
  }

  #giveUp(index: number): void {
    this.#write(this.#waiting.get(index), undefined)
    this.#waiting.delete(index)
  }

  #write(request: Known | undefined, response: Known | undefined): void {
    const frames = [request, response].filter((frame) => frame !== undefined)
    const exchange: Exchange = {
      list: this.#list,
      request: request?.index ?? -1,
      response: response?.index ?? -1,
      facts: () => frames.map(({ facts }) => facts),
      notes: () => this.#notes.of((request ?? response)!.index),
      bytes: () => frames.map(({ bytes }) => bytes),
    }
    const { filter, form, paint } = this.#options
    if (!matchesFilter(filter, exchange)) return
    this.#output.push(...(form ? frames.map(({ output }) => output!()) : [`${exchangeLine(exchange, paint)}\n`]))
  }
}
