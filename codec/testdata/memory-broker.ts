/** A broker in memory, with a clock of its own. It is sound, apart from the mistakes and settings that it is given. */
import { setImmediate } from 'node:timers/promises'
import type { CheckHost, LinkListener } from '../broker/check/types.ts'
import { findSendRefusal } from '../broker/send/policy.ts'
import { apiName } from '../catalog/api-keys.ts'
import { getApi } from '../catalog/apis.ts'
import { decodeAs } from '../frame/decode.ts'
import { encodeFrame } from '../frame/encode-frame.ts'
import { partOf } from '../frame/value-of.ts'
import type { StructValue } from '../schema/types.ts'
import { MemoryLogs, type Traits } from './memory-logs.ts'

const VERSIONS = {
  ApiVersions: [0, 4],
  Metadata: [4, 9],
  DescribeTopicPartitions: [0, 0],
  Produce: [3, 4],
  Fetch: [4, 4],
  ListOffsets: [1, 1],
  InitProducerId: [0, 1],
  FindCoordinator: [0, 0],
  OffsetCommit: [2, 2],
  OffsetFetch: [1, 2],
}

interface Connection {
  readonly listener: LinkListener
  pending: Buffer
  served: number
  isOpen: boolean
  /** Set while a Fetch waits. */
  isBusy: boolean
}

export class MemoryBroker {
  readonly logs: MemoryLogs
  /** The names of the APIs that were asked. */
  readonly asked = new Set<string>()
  readonly host: CheckHost
  #now = 1_800_000_000_000
  #timers: { time: number; run: () => void }[] = []
  readonly #connections = new Set<Connection>()
  #isStopped = false
  #fetchCount = 0

  constructor(
    private readonly traits: Traits,
    public allowsWrites = true,
    /** Changes a response's bytes. */
    private readonly tamper: (bytes: Buffer, api: string, version: number) => Buffer = (bytes) => bytes,
  ) {
    this.logs = new MemoryLogs(traits)
    this.host = {
      connect: (listener) => Promise.resolve(this.#connect(listener)),
      findLoginNeed: () => Promise.resolve(traits.has('needs-login') ? 'the listener needs a login' : undefined),
      now: () => this.#now,
      wait: (ms, woken) => this.#wait(ms, woken),
      isCancelled: () => false,
    }
  }

  async #wait(ms: number, woken?: Promise<void>): Promise<void> {
    const end = this.#now + ms
    const state = { isWoken: false }
    void woken?.then(() => (state.isWoken = true))
    while (true) {
      await setImmediate()
      if (state.isWoken || this.#now >= end) return
      const [next] = this.#timers.sort((a, b) => a.time - b.time)
      this.#now = Math.min(end, next?.time ?? end)
      if (next?.time === this.#now) this.#timers.shift()!.run()
    }
  }

  #connect(listener: LinkListener): Awaited<ReturnType<CheckHost['connect']>> {
    if (this.#isStopped) return { message: 'Cannot connect.', isSetup: false }
    const connection = { listener, pending: Buffer.alloc(0), served: 0, isOpen: true, isBusy: false }
    this.#connections.add(connection)
    const send = (requests: readonly Uint8Array[], cuts: readonly number[] = []): Promise<void> => {
      for (const request of requests) {
        const refusal = findSendRefusal(request, this.allowsWrites)
        if (refusal !== undefined) throw new Error(refusal)
      }
      const bytes = Buffer.concat(requests)
      if (cuts.length > 0 && this.traits.has('one-read')) this.#close(connection)
      connection.pending = Buffer.concat([connection.pending, this.traits.has('drops-rest') ? requests[0]! : bytes])
      const isQueued = this.traits.has('one-client') && this.#connections.values().next().value !== connection
      if (!isQueued) this.#serve(connection)
      return Promise.resolve()
    }
    return { send, close: () => this.#close(connection) }
  }

  #close(connection: Connection): void {
    if (!connection.isOpen) return
    connection.isOpen = false
    this.#connections.delete(connection)
    connection.listener.onClose()
  }

  #serve(connection: Connection): void {
    while (connection.isOpen && !connection.isBusy && connection.pending.length > 0) {
      const frame = connection.pending.subarray(0, 4 + connection.pending.readInt32BE())
      connection.pending = connection.pending.subarray(frame.length)
      this.#handle(connection, frame)
    }
  }

  #isFatal(api: string, frame: Buffer): boolean {
    const { traits } = this
    if (traits.has('crashes') && api === 'ListOffsets') this.#isStopped = true
    if (traits.has('crashes-on-v2') && api === 'ApiVersions' && frame.readInt16BE(6) === 2) this.#isStopped = true
    return (
      this.#isStopped ||
      api === 'DescribeLogDirs' ||
      (traits.has('needs-login') && api !== 'ApiVersions') ||
      (traits.has('null-client-id') && frame.readInt16BE(12) === -1) ||
      (traits.has('small-buffer') && frame.length > 65_536)
    )
  }

  #handle(connection: Connection, frame: Buffer): void {
    const { traits, logs } = this
    const [apiKey, version] = [frame.readInt16BE(4), frame.readInt16BE(6)]
    const api = apiName(apiKey)
    this.asked.add(api)
    if (this.#isFatal(api, frame)) return this.#close(connection)
    const respond = (body: object | undefined, inVersion = version): void => {
      if (!body || !connection.isOpen) return
      const header = { correlationId: frame.readInt32BE(8) }
      const bytes = encodeFrame({ side: 'response', apiKey, version: inVersion, header, body: body as StructValue })
      if (traits.has('small-response') && bytes.length > 65_536) return this.#close(connection)
      connection.listener.onBytes(new Uint8Array(this.tamper(Buffer.from(bytes), api, version)))
      if (traits.has('one-request')) this.#close(connection)
    }
    if (api === 'ApiVersions') {
      const isRefused = version > 4 && !traits.has('any-version')
      return respond({ errorCode: isRefused ? 35 : 0, apiKeys: this.#listApis() }, isRefused ? 0 : Math.min(version, 4))
    }
    const body = partOf(decodeAs(frame, { format: 'size+header+body', side: 'request' }), 'body') as StructValue
    if (api === 'Fetch' && traits.has('quota') && this.#fetchCount++ % 3 === 0) return respond({ throttleTimeMs: 300 })
    if (api !== 'Fetch' || !logs.isAtEnd(body) || traits.has('never-waits')) {
      respond(logs.respond(api, body))
      if (api === 'Produce' && !traits.has('never-wakes')) for (const timer of this.#timers) timer.time = this.#now
      return
    }
    connection.isBusy = !traits.has('overtakes')
    const run = (): void => {
      respond(logs.respond(api, body))
      connection.isBusy = false
      this.#serve(connection)
    }
    this.#timers.push({ time: this.#now + (body.maxWaitMs as number), run })
  }

  #listApis(): object[] {
    const { traits } = this
    const versions = {
      ...VERSIONS,
      ...(traits.has('needs-login') && { SaslHandshake: [0, 1] }),
      ...(traits.has('only-new') && { Metadata: [9, 9] }),
      ...(traits.has('only-new-hello') && { ApiVersions: [4, 4] }),
      ...(traits.has('promises-log-dirs') && { DescribeLogDirs: [1, 2] }),
      ...(traits.has('promises-more') && { DeleteTopics: [1, 6], DescribeGroups: [0, 5], Produce: [0, 4] }),
    }
    return Object.entries(versions)
      .filter(([name]) => !traits.has(`lacks-${name}`))
      .filter(([name]) => name !== 'ApiVersions' || !traits.has('lacks-itself'))
      .map(([name, [minVersion, maxVersion]]) => ({ apiKey: getApi(name)!.apiKey, minVersion, maxVersion }))
  }
}