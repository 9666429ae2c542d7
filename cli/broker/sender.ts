/** Sends a user's bytes once and says what came of it. The page, `send` and `check` have no other way to a broker. */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  API,
  apiName,
  decodeAs,
  decodeRequest,
  diagnoseRequest,
  statesDoubt,
  ERROR,
  errorName,
  findExcessFields,
  findField,
  findMisrouting,
  findSendRefusal,
  formatDuration,
  formatRange,
  responseSpec,
  SASL_FRAME,
  summarizeResults,
  warnOfRetry,
} from '../../codec/index.ts'
import type { BrokerLink, Layout, LinkListener, SendResult } from '../../codec/index.ts'
import type { TapWatcher } from './connection-watcher.ts'
import { ClusterClient, type ClusterOptions } from './cluster-client.ts'
import { type BrokerConnection, type Received, SendError } from './connection.ts'

export interface SenderOptions extends ClusterOptions {
  readonly allowsWrites: boolean
  /** The node of `--node`. */
  readonly nodeId?: number | undefined
  /** How long to watch the connection after Produce with acks=0: a broker reports a failure only by closing it. */
  readonly silenceMs?: number
}

const TOKEN_SPEC = { format: 'reading:sasl-frame' } as const
const DEFAULT_SILENCE_MS = 500
/** Between the pieces of a request, so that each arrives alone. */
const PIECE_PAUSE_MS = 60
/** Kafka's default `retention.ms`. */
const DEFAULT_RETENTION_MS = 7 * 24 * 3_600_000

function fieldOf(layout: Layout, path: string): unknown {
  const row = layout.row(path)
  return row < 0 ? undefined : layout.value(row)
}

const hasNoAcks = (request: Layout): boolean =>
  request.subject.apiKey === API.Produce && fieldOf(request, 'body.Acks') === 0

/** Positive if bytes follow the frame, negative if the broker will wait for more. */
const countExcess = (request: Layout): number => request.bytes.length - 4 - Number(fieldOf(request, 'size') ?? 0)

/** Retention goes by the records' own timestamps, and those of examples and captures are old. */
function warnOfRetention(request: Layout, response: Layout): string | undefined {
  if (request.subject.apiKey !== API.Produce) return undefined
  const isSet = (time: unknown): boolean => Number(time) > 0
  const isExpired = (time: unknown): boolean => isSet(time) && Number(time) < Date.now() - DEFAULT_RETENTION_MS
  if (findField(request, /^baseTimestamp$/, isExpired) < 0 || findField(response, /^LogAppendTimeMs$/, isSet) >= 0)
    return undefined
  return `The records are over 7 days old, so default retention can delete them within minutes. For current ones, set baseTimestamp to ${Date.now()}.`
}

export class Sender {
  readonly cluster: ClusterClient
  /** One for each node. Share sessions and a login sent by hand last only as long as their connection. */
  readonly #idle = new Map<number | undefined, BrokerConnection>()

  constructor(
    readonly options: SenderOptions,
    private readonly recorder?: TapWatcher,
  ) {
    this.cluster = new ClusterClient(options)
  }

  /** Failures are results too. Without a node id, the bytes go to the given broker. */
  async send(bytes: Uint8Array, nodeId: number | undefined, signal: AbortSignal): Promise<SendResult> {
    const refusal = findSendRefusal(bytes, this.options.allowsWrites)
    if (refusal !== undefined) return { outcome: 'refused', message: `Not sent. ${refusal}` }
    const connection = await orError(this.#acquire(nodeId, signal))
    if (connection instanceof SendError)
      return signal.aborted
        ? { outcome: 'cancelled', message: 'Cancelled before the request was sent.' }
        : { outcome: connection.outcome, message: `Not sent. ${connection.message}` }

    const request = decodeRequest(bytes)
    const { silenceMs = DEFAULT_SILENCE_MS, credentials } = this.options
    const expectsSilence = hasNoAcks(request) && countExcess(request) >= 0
    const received = await orError(connection.exchange(bytes, signal, expectsSilence ? silenceMs : undefined))
    // In these cases the next request would get the blame for this one.
    const interruptsLogin = credentials !== undefined && request.subject.apiKey === API.SaslHandshake
    if (expectsSilence || interruptsLogin || countExcess(request) !== 0 || this.#idle.has(nodeId)) connection.close()
    else this.#idle.set(nodeId, connection)

    if (received instanceof SendError)
      return {
        outcome: received.outcome,
        message: `${received.message} ${await this.#findCause(received, request, nodeId, signal)}`.trim(),
      }
    if (received) return this.#describeResponse(request, received, connection.address, signal)
    return {
      outcome: 'sent',
      message: `Sent to ${connection.address}. With acks=0 there is no response, so nothing confirms the write.`,
    }
  }

  /** A new connection to the given broker, whose responses the caller reads. Rejects with SendError, as a refused `send` does. */
  async openLink(listener: LinkListener, signal: AbortSignal): Promise<BrokerLink> {
    const connection = await this.#acquire(undefined, signal)
    connection.stream(listener)
    const send: BrokerLink['send'] = async (requests, cuts = []) => {
      for (const request of requests) {
        const refusal = findSendRefusal(request, this.options.allowsWrites)
        if (refusal !== undefined) throw new SendError('refused', refusal)
      }
      const bytes = Buffer.concat(requests)
      for (const [i, start] of [0, ...cuts].entries()) {
        if (i > 0) await sleep(PIECE_PAUSE_MS)
        connection.write(bytes.subarray(start, cuts[i]))
      }
    }
    return { send, close: () => connection.close() }
  }

  close(): void {
    for (const connection of this.#idle.values()) connection.close()
    this.#idle.clear()
  }

  async #acquire(nodeId: number | undefined, signal: AbortSignal): Promise<BrokerConnection> {
    const idle = this.#idle.get(nodeId)
    this.#idle.delete(nodeId)
    if (idle?.isUsable && !signal.aborted) return idle
    idle?.close()
    const connection = await this.cluster.connect(nodeId, signal)
    if (this.recorder) connection.record(this.recorder)
    return connection
  }

  async #findCause(
    { outcome }: SendError,
    request: Layout,
    nodeId: number | undefined,
    signal: AbortSignal,
  ): Promise<string> {
    if (outcome !== 'closed' && outcome !== 'timeout') return ''
    const diagnosis = diagnoseRequest(request)
    if (diagnosis !== undefined) return statesDoubt(diagnosis) ? diagnosis : `Likely cause: ${diagnosis}`
    if (outcome === 'timeout') return ''
    const unsupported = await this.#checkSupport(request, nodeId, signal)
    if (unsupported !== undefined) return `Likely cause: ${unsupported}`
    if (hasNoAcks(request)) return 'With acks=0, that is how a broker reports an error. Set Acks to 1 to see which.'
    return `The request decodes without errors. ${this.cluster.securityHint}`
  }

  async #checkSupport(
    { subject: { apiKey = -1, version = -1 } }: Layout,
    nodeId: number | undefined,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    // A broker responds to any version of ApiVersions.
    if (apiKey === API.ApiVersions) return undefined
    const apis = await orError(this.cluster.listApis(nodeId, signal))
    if (apis instanceof SendError) return undefined
    const range = apis.find((api) => api.apiKey === apiKey)
    if (!range) return `this listener does not support ${apiName(apiKey)}.`
    if (version < range.minVersion || version > range.maxVersion)
      return `it supports ${apiName(apiKey)} v${formatRange(range)}, not v${version}.`
    // KAFKA-18659: they stay in the list for the sake of older librdkafka releases.
    return apiKey === API.Produce && version < 3 ? 'Kafka 4 announces Produce v0 to v2, but rejects them.' : undefined
  }

  async #describeResponse(
    request: Layout,
    received: Received,
    address: string,
    signal: AbortSignal,
  ): Promise<SendResult> {
    const responded = `${address} responded in ${formatDuration(received.latencyMs * 1000)}`
    // After SaslHandshake v0, a token and its reply have no header.
    if (SASL_FRAME.fits(request.bytes))
      return { outcome: 'response', response: { ...received, spec: TOKEN_SPEC }, message: `${responded}.` }
    const spec = responseSpec(request.subject, received.bytes)
    const excess = findExcessFields(received.bytes, spec)
    if (excess !== undefined) return { outcome: 'bad-response', message: `${responded} with ${excess}.` }
    const layout = decodeAs(received.bytes, spec)
    const error = findField(layout, /errorcode$/i, (code) => code !== 0)
    const withError = error < 0 ? '' : ` with ${errorName(Number(layout.value(error)))}`
    const results = summarizeResults(request, layout)
    const outcome = results === undefined ? withError : `: ${results}`
    const sentences = [`${responded}${outcome}.`]
    const [sentId, receivedId] = [request, layout].map((frame) => fieldOf(frame, 'header.correlationId'))
    const hasWrongId = sentId !== receivedId
    if (hasWrongId) sentences.push("The response does not have the request's correlation id.")
    if (countExcess(request) > 0)
      sentences.push('The bytes after the first frame were sent too, but only one response was read.')
    if (error >= 0 && layout.value(error) === ERROR.UNKNOWN_TOPIC_ID)
      sentences.push("Topic ids differ between clusters, so set TopicId to one from this cluster's metadata.")
    const warnings = [warnOfRetry(request, layout), error < 0 ? warnOfRetention(request, layout) : undefined]
    sentences.push(...warnings.filter((warning) => warning !== undefined))

    const misrouting = findMisrouting(request, layout)
    const located = misrouting && (await orError(this.cluster.locate(misrouting, signal)))
    const result = { outcome: 'response', response: { ...received, spec }, ...(hasWrongId && { hasWrongId }) } as const
    if (!located) return { ...result, message: sentences.join(' ') }
    if (located instanceof SendError) return { ...result, message: [...sentences, located.message].join(' ') }
    const { node, role } = located
    return {
      ...result,
      redirect: node,
      message: [...sentences, `The ${role} is node ${node.nodeId} (${node.address}).`].join(' '),
    }
  }
}

/** Makes a SendError a value. Other errors are bugs, and stay thrown. */
export const orError = <T>(work: Promise<T>): Promise<T | SendError> =>
  work.catch((error: unknown) => {
    if (error instanceof SendError) return error
    throw error
  })
