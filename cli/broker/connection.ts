/** One connection to a broker, with one request at a time, or as a stream of bytes. */
import type { Socket } from 'node:net'
import {
  API,
  apiName,
  decodeFrame,
  encodeFrame,
  findExcessFields,
  findOwnVersion,
  formatSize,
  getApi,
  partOf,
  plainBytes,
  SIDES,
  versionsOf,
} from '../../codec/index.ts'
import type { BrokerAddress, LinkListener, SendFailure, StructValue, SupportedApi } from '../../codec/index.ts'
import { formatBrokerAddress, connectTo, type TlsOptions } from './broker-link.ts'
import { describeSocketError } from './remarks.ts'
import type { ConnectionWatcher, TapWatcher } from './connection-watcher.ts'

/** Its message can reach the page, so it never has credentials. */
export class SendError extends Error {
  constructor(
    readonly outcome: SendFailure,
    message: string,
  ) {
    super(message)
  }
}

export interface ConnectionOptions {
  readonly tls?: TlsOptions | undefined
  readonly timeoutMs: number
}

export interface Received {
  readonly bytes: Uint8Array
  readonly latencyMs: number
}

interface Pending {
  readonly chunks: Buffer[]
  length: number
  /** The size of the whole frame, once its size field has arrived. */
  size?: number
  readonly resolve: (bytes: Uint8Array | undefined) => void
  readonly reject: (error: SendError) => void
}

const SIZE_BYTES = 4
const MAX_RESPONSE_BYTES = 128 * 2 ** 20
/** The start of a TLS alert record. */
const TLS_ALERT = 0x1503
/** "HTTP", read as a size. */
const HTTP_RESPONSE = 0x48545450

export class BrokerConnection {
  /** When the broker would demand a new login (KIP-368), by `Date.now()`. */
  expiresAt = Infinity
  readonly #socket: Socket
  readonly #options: ConnectionOptions
  #pending: Pending | undefined
  #watcher: ConnectionWatcher | undefined
  #listener: LinkListener | undefined
  #apis: readonly SupportedApi[] | undefined
  #correlationId = 0
  #receivedAt = 0

  /** Rejects with SendError. */
  static async open(broker: BrokerAddress, options: ConnectionOptions, signal: AbortSignal): Promise<BrokerConnection> {
    const address = formatBrokerAddress(broker)
    let connecting: Socket | undefined
    const cancel = (): unknown => connecting?.destroy()
    const timeOut = (): unknown => connecting?.destroy(new Error(`timed out after ${options.timeoutMs / 1000} s`))
    const timer = setTimeout(timeOut, options.timeoutMs)
    signal.addEventListener('abort', cancel)
    try {
      signal.throwIfAborted()
      return new BrokerConnection(
        address,
        await connectTo(broker, options.tls, (socket) => (connecting = socket)),
        options,
      )
    } catch (error) {
      throw new SendError('unreachable', `Cannot connect to ${address}: ${describeSocketError(error, options.tls)}.`)
    } finally {
      clearTimeout(timer)
      signal.removeEventListener('abort', cancel)
    }
  }

  private constructor(
    readonly address: string,
    socket: Socket,
    options: ConnectionOptions,
  ) {
    this.#socket = socket
    this.#options = options
    socket.on('data', (chunk: Buffer) => this.#receive(chunk))
    socket.on('end', () => this.#closedByBroker()).on('error', (error) => this.#closedByBroker(error))
  }

  get isUsable(): boolean {
    return !this.#socket.destroyed && Date.now() < this.expiresAt
  }

  /** Records the traffic from now on. Called after the login, so that credentials are in no recording. */
  record(recorder: TapWatcher): void {
    const { localAddress: host = '', localPort: port = 0 } = this.#socket
    this.#watcher = recorder.connected({ client: formatBrokerAddress({ host, port }), broker: this.address })
  }

  /**
   * Writes the bytes once and reads one frame. With `silenceMs`, it resolves to undefined if the broker neither responds nor
   * closes for that long. Rejects with SendError, and is closed then.
   */
  async exchange(request: Uint8Array, signal: AbortSignal, silenceMs?: number): Promise<Received | undefined> {
    if (signal.aborted) throw new SendError('cancelled', 'Cancelled.')
    if (this.#socket.destroyed) throw new SendError('closed', `${this.address} closed the connection.`)
    const { timeoutMs } = this.#options
    const cancel = (): void =>
      this.#fail('cancelled', 'Cancelled. The request was already sent, and the broker may still process it.')
    const timeOut = (): void =>
      this.#fail(
        'timeout',
        `Timed out after ${timeoutMs / 1000} s ${this.#progress()} from ${this.address} (see --timeout). The broker may still process the request.`,
      )
    let timer = setTimeout(timeOut, timeoutMs)
    signal.addEventListener('abort', cancel)
    const start = performance.now()
    try {
      const bytes = await new Promise<Uint8Array | undefined>((resolve, reject) => {
        this.#pending = { chunks: [], length: 0, resolve, reject }
        this.#socket.write(request, () => {
          if (silenceMs === undefined || !this.#pending) return
          clearTimeout(timer)
          timer = setTimeout(resolve, silenceMs, undefined)
        })
        this.#watcher?.bytes(false, request, start)
      })
      return bytes && { bytes, latencyMs: this.#receivedAt - start }
    } finally {
      this.#pending = undefined
      clearTimeout(timer)
      signal.removeEventListener('abort', cancel)
    }
  }

  /** From now on, the listener gets all that comes, and `write` takes the place of `exchange`. */
  stream(listener: LinkListener): void {
    this.#listener = listener
  }

  write(bytes: Uint8Array): void {
    if (this.#socket.destroyed) return
    this.#socket.write(bytes)
    this.#watcher?.bytes(false, bytes)
  }

  async listApis(signal: AbortSignal): Promise<readonly SupportedApi[]> {
    // Every broker that has ApiVersions understands v0.
    return (this.#apis ??= (await this.#callAt<{ apiKeys: SupportedApi[] }>(API.ApiVersions, 0, {}, signal)).apiKeys)
  }

  /** A request of our own, at the newest version that both sides have. Resolves to the response's body. */
  async call<Body>(apiKey: number, bodyAt: (version: number) => StructValue, signal: AbortSignal): Promise<Body> {
    const supported = (await this.listApis(signal)).find((api) => api.apiKey === apiKey)
    if (!supported) throw new SendError('unreachable', `${this.address} does not support ${apiName(apiKey)}.`)
    const hi = Math.max(0, Math.min(supported.maxVersion, getApi(apiKey)!.versions.hi))
    // A user's schema can be a draft that this broker does not have.
    const isKafkas = (version: number): boolean => !SIDES.some((side) => findOwnVersion({ apiKey, side, version }))
    const version = versionsOf({ lo: Math.max(0, supported.minVersion), hi }).findLast(isKafkas) ?? hi
    return this.#callAt(apiKey, version, bodyAt(version), signal)
  }

  close(): void {
    this.#socket.destroy()
    this.#watcher?.closing?.('client', false)
    this.#watcher?.closed()
    this.#watcher = undefined
  }

  async #callAt<Body>(apiKey: number, version: number, body: StructValue, signal: AbortSignal): Promise<Body> {
    const header = { correlationId: this.#correlationId++, clientId: 'wirescope' }
    const received = await this.exchange(encodeFrame({ side: 'request', apiKey, version, header, body }), signal)
    const spec = { format: 'size+header+body', side: 'response', apiKey, version } as const
    const excess = findExcessFields(received!.bytes, spec)
    if (excess !== undefined)
      throw new SendError('bad-response', `The ${apiName(apiKey)} response of ${this.address} has ${excess}.`)
    const response = partOf(decodeFrame(received!.bytes, spec), 'body')
    if (response === undefined)
      throw new SendError('bad-response', `${this.address} sent a malformed ${apiName(apiKey)} response.`)
    return response as Body
  }

  #receive(chunk: Buffer): void {
    this.#receivedAt = performance.now()
    this.#watcher?.bytes(true, chunk, this.#receivedAt)
    if (this.#listener) return this.#listener.onBytes(plainBytes(chunk))
    const pending = this.#pending
    // Unrequested bytes would pass for the next response.
    if (!pending) return this.close()
    pending.chunks.push(chunk)
    pending.length += chunk.length
    if (pending.length < SIZE_BYTES) return
    const size = (pending.size ??= SIZE_BYTES + Buffer.concat(pending.chunks, SIZE_BYTES).readUInt32BE())
    if (size >>> 16 === TLS_ALERT) return this.#fail('bad-response', `${this.address} expects TLS. Add --tls.`)
    if (size - SIZE_BYTES === HTTP_RESPONSE)
      return this.#fail('bad-response', `${this.address} responds with HTTP. Use the port of a Kafka listener.`)
    if (size > MAX_RESPONSE_BYTES)
      return this.#fail(
        'bad-response',
        `${this.address} announces a response of ${formatSize(size)}, over the limit of 128 MiB. Check that it is a Kafka listener.`,
      )
    if (pending.length < size) return
    this.#pending = undefined
    pending.resolve(plainBytes(Buffer.concat(pending.chunks, size)))
    if (pending.length > size) this.close()
  }

  #closedByBroker(error?: NodeJS.ErrnoException): void {
    this.#watcher?.closing?.('broker', error !== undefined)
    // In TLS 1.3, a rejected client certificate shows only after the handshake.
    if (error?.code?.startsWith('ERR_SSL'))
      this.#fail('unreachable', `Cannot connect to ${this.address}: ${describeSocketError(error, this.#options.tls)}.`)
    else this.#fail('closed', `${this.address} closed the connection ${this.#progress()}.`)
  }

  #progress(): string {
    const { length = 0, size } = this.#pending ?? {}
    return length === 0
      ? 'without a response'
      : `with a truncated response (${length} of ${size ?? 'at least 4'} bytes)`
  }

  #fail(outcome: SendFailure, message: string): void {
    this.#pending?.reject(new SendError(outcome, message))
    this.close()
    this.#listener?.onClose(outcome === 'unreachable' ? message : undefined)
  }
}
