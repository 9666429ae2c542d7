/**
 * A filter writes each exchange when it ends. On a proxy's host, the proxy's exchange with the broker ends before the
 * client's with the proxy, so the copy of a request is written before its original. The model then finds no proxy.
 */
import { traitsOf } from '../../analysis/api-traits.ts'
import { sameBytes } from '../../bytes/byte-arrays.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { endpointsOf } from '../../net/byte-stream.ts'

interface Request {
  readonly index: number
  readonly bytes: Uint8Array
}

export class ProxyOrder {
  #previous: Request | undefined
  #isReversed = false

  constructor(private readonly list: FrameList) {}

  /** Consumes the requests in the order in which they are written. */
  take(request: Request): void {
    const { list } = this
    // Clients send the same setup requests to several brokers at once.
    if (this.#isReversed || traitsOf(list.apiKey(request.index)).setup !== undefined) return
    const previous = this.#previous
    this.#previous = request
    this.#isReversed =
      previous !== undefined &&
      previous.index > request.index &&
      sameBytes(previous.bytes, request.bytes) &&
      this.#brokerOf(previous) !== this.#brokerOf(request)
  }

  listNotes(): string[] {
    return this.#isReversed
      ? [
          'The input seems to have both sides of a proxy. A filter changes their order, so the saved frames can lose findings. Save them without a filter, or on the site.',
        ]
      : []
  }

  #brokerOf({ index }: Request): string {
    return endpointsOf(this.list.connections[this.list.connection(index)]!).broker
  }
}
