/** One connection of a check: its requests, and the bytes that came back, split into frames. */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At, uint16At } from '../../bytes/numbers.ts'
import { formatDuration } from '../../bytes/quantities.ts'
import { latin1Decode } from '../../bytes/utf8.ts'
import { Fault, Halt, toGuess } from './outcomes.ts'
import type { SentRequest } from './requests.ts'
import {
  findIdFault,
  findSizeCause,
  findSizeFault,
  HEAD_BYTES,
  isWholeFrame,
  MAX_RESPONSE_BYTES,
  SIZE_BYTES,
} from './response-head.ts'
import type { BrokerLink, CheckHost } from './types.ts'

/** After this silence, bytes that a known mistake explains are taken for the whole response. */
const SETTLE_MS = 1000
/** Beyond a frame that was asked for, no more than this is kept. */
const MAX_EXCESS_BYTES = 2 * 2 ** 20
const TLS_ALERT = 0x1503

export const INTERRUPTED = 'interrupted'

const toHalt = (sentence: string): Halt => new Halt(sentence.replace(/\.$/, ''))

/** A peer that is no plain Kafka listener. */
function findStranger(head: Uint8Array): Error | undefined {
  if (uint16At(head, 0) === TLS_ALERT) return new Halt('the listener expects TLS: add --tls')
  const text = latin1Decode(head.subarray(0, HEAD_BYTES))
  if (!/^[ -~\r\n]{4,}$/.test(text)) return undefined
  const protocol = text.startsWith('HTTP') ? 'HTTP' : 'text'
  return new Fault(`The peer responds with ${protocol}.`, { cause: 'This is not the port of a Kafka listener.' })
}

export class Channel {
  readonly #sent: SentRequest[] = []
  #link: BrokerLink | undefined
  #chunks: Uint8Array[] = []
  #length = 0
  #head: Uint8Array = new Uint8Array()
  #isClosed = false
  #refusal: string | undefined
  #wake: (() => void) | undefined

  private constructor(
    private readonly host: CheckHost,
    private readonly timeoutMs: number,
    private readonly onSend: (request: SentRequest) => void,
  ) {}

  static async open(host: CheckHost, timeoutMs: number, onSend: (request: SentRequest) => void): Promise<Channel> {
    const channel = new Channel(host, timeoutMs, onSend)
    const link = await host.connect({
      onBytes: (chunk) => channel.#receive(chunk),
      onClose: (refusal) => {
        channel.#refusal ??= refusal
        channel.close()
      },
    })
    if ('send' in link) channel.#link = link
    else if (host.isCancelled()) throw new Halt(INTERRUPTED)
    else throw link.isSetup ? toHalt(link.message) : new Fault(link.message, { silence: 'unreachable' })
    return channel
  }

  send(requests: readonly SentRequest[], cuts?: readonly number[]): Promise<void> {
    this.#sent.push(...requests)
    for (const request of requests) this.onSend(request)
    return this.#link!.send(
      requests.map(({ bytes }) => bytes),
      cuts,
    )
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  close(): void {
    this.#isClosed = true
    this.#link?.close()
    this.#wake?.()
  }

  /**
   * The next frame, if it has a right size and the correlation id of this request. `ifSilent` is the likely cause if nothing comes.
   * It lingers for `lingerMs`, since a size that is too small shows only by what follows.
   */
  async readFrame(request: SentRequest, ifSilent?: string, lingerMs = 0): Promise<Uint8Array> {
    const { host, timeoutMs } = this
    const deadline = host.now() + timeoutMs + request.waitMs
    while (!isWholeFrame(this.#head, this.#length) && !this.#isClosed && host.now() < deadline) {
      const [length, left] = [this.#length, deadline - host.now()]
      const isSuspect = this.#isSuspect(request)
      await this.#wait(isSuspect ? Math.min(left, SETTLE_MS) : left)
      if (isSuspect && length === this.#length) break
    }
    if (lingerMs > 0 && !this.#isClosed) await this.#wait(lingerMs)
    const bytes = concat(this.#chunks)
    if (this.#refusal !== undefined) throw toHalt(this.#refusal)
    if (bytes.length === 0) throw this.#describeSilence(request, ifSilent)
    const isOwn = this.#hasKnownId()
    const fault =
      (isOwn ? undefined : findStranger(bytes)) ?? findSizeFault(bytes, request, this.#sent.at(-1) === request)
    if (fault) throw fault instanceof Fault ? fault.with({ exchange: { request, response: bytes } }) : fault
    const response = bytes.subarray(0, SIZE_BYTES + int32At(bytes, 0))
    this.#chunks = []
    this.#length = 0
    this.#receive(bytes.subarray(response.length))
    const wrongId = findIdFault(response, request, this.#sent)
    // The bytes decode only beside the request that they respond to.
    const answered = this.#sent.find(({ id }) => id === int32At(response, SIZE_BYTES)) ?? request
    if (wrongId) throw wrongId.with({ exchange: { request: answered, response } })
    return response
  }

  #hasKnownId(): boolean {
    return this.#length >= HEAD_BYTES && this.#sent.some(({ id }) => id === int32At(this.#head, SIZE_BYTES))
  }

  /** Whether the bytes so far cannot be the start of the response, or are all of it with a known mistake. */
  #isSuspect({ id }: SentRequest): boolean {
    const head = this.#head
    if (head.length < SIZE_BYTES) return false
    const size = int32At(head, 0)
    return (
      size === id || size < SIZE_BYTES || size > MAX_RESPONSE_BYTES || findSizeCause(head, this.#length) !== undefined
    )
  }

  async #wait(ms: number): Promise<void> {
    await this.host.wait(ms, new Promise((wake) => (this.#wake = wake)))
    if (this.host.isCancelled()) throw new Halt(INTERRUPTED)
  }

  #receive(chunk: Uint8Array): void {
    this.#chunks.push(chunk)
    if (this.#length < HEAD_BYTES) this.#head = concat(this.#chunks).slice(0, HEAD_BYTES)
    this.#length += chunk.length
    const size = this.#hasKnownId() ? int32At(this.#head, 0) : 0
    const expected = size > 0 && size <= MAX_RESPONSE_BYTES ? size : 0
    if (this.#length > expected + MAX_EXCESS_BYTES) this.close()
    this.#wake?.()
  }

  #describeSilence(request: SentRequest, guess: string | undefined): Fault {
    const { name, waitMs } = request
    const details = { cause: guess && toGuess(guess), exchange: { request } }
    return this.#isClosed
      ? new Fault(`The connection was closed without a response to ${name}.`, { ...details, silence: 'closed' })
      : new Fault(`No response to ${name} in ${formatDuration((this.timeoutMs + waitMs) * 1000)}.`, {
          ...details,
          silence: 'timeout',
        })
  }
}
