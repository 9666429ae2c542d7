/**
 * The types of what `wirescope serve --broker` reports to the page about a cluster, and about a request that it sent.
 */
import type { FrameSpec } from '../../frame/frame-spec.ts'

export interface ClusterNode {
  readonly nodeId: number
  /** `kafka-1:9092`. */
  readonly address: string
}

export interface SupportedApi {
  readonly apiKey: number
  readonly minVersion: number
  readonly maxVersion: number
}

export interface Cluster {
  /** The broker of `--broker`. */
  readonly address: string
  readonly allowsWrites: boolean
  /** The chosen node; undefined for the given broker. */
  readonly nodeId?: number | undefined
  /** The APIs of the chosen node. Empty while they are unknown. */
  readonly apis: readonly SupportedApi[]
  readonly nodes: readonly ClusterNode[]
  /** Brokers before Kafka 2.8 have no topic ids. */
  readonly topics: readonly { readonly name: string; readonly topicId?: string | undefined }[]
  /** Why some of this is missing. */
  readonly error?: string
}

/** `refused`: by Wirescope. `unreachable`: no connection or no login. In both cases nothing was sent. */
export type SendFailure = 'refused' | 'unreachable' | 'closed' | 'timeout' | 'cancelled' | 'bad-response'

/** `Bytes` is base64 on the way to the page. */
export interface SendResult<Bytes = Uint8Array> {
  /** `sent`: Produce with acks=0, which has no response. */
  readonly outcome: 'response' | 'sent' | SendFailure
  readonly message: string
  readonly response?: { readonly bytes: Bytes; readonly spec: FrameSpec; readonly latencyMs: number }
  /** Whether the response has another correlation id than the request, so that a Kafka client would fail. */
  readonly hasWrongId?: boolean
  /** The leader or coordinator that the request should go to instead. */
  readonly redirect?: ClusterNode
}
