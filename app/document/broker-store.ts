/** The cluster behind `wirescope serve --broker`, and what this tab has sent to it. */
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { Cluster, Consequence, SendResult } from '../../codec/index.ts'
import type { ByteDocument } from './byte-document.ts'

export interface SendAttempt {
  /** The request as it was sent. */
  readonly bytes: Uint8Array
  readonly cancel: () => void
  /** The result of the send; undefined while the response is pending. */
  readonly result?: SendResult
}

/** A request that waits for the user's consent. */
export interface Confirmation extends Consequence {
  /** The rule that the request breaks, and the broker's reaction. */
  readonly rejection?: string | undefined
  readonly respond: (isConfirmed: boolean) => void
}

interface BrokerState {
  /** Whether the CLI serves this page with a broker to send to. It is false on the static site. */
  readonly isEnabled: boolean
  readonly cluster?: Cluster
  readonly isLoading: boolean
  /** Why the CLI could not describe the cluster. */
  readonly failure?: string | undefined
  /** The node that requests go to; undefined for the broker named on the command line. */
  readonly nodeId?: number | undefined
  readonly confirmation?: Confirmation | undefined
  /** The latest attempt for each request. */
  readonly attempts: ReadonlyMap<ByteDocument, SendAttempt>
}

export const brokerStore = createStore<BrokerState>()(() => ({
  isEnabled: false,
  isLoading: false,
  attempts: new Map(),
}))

export const useBroker = <T>(pick: (state: BrokerState) => T): T => useStore(brokerStore, pick)

export function setAttempt(request: ByteDocument, attempt: SendAttempt | undefined): void {
  const attempts = new Map(brokerStore.getState().attempts)
  if (attempt) attempts.set(request, attempt)
  else attempts.delete(request)
  brokerStore.setState({ attempts })
}
