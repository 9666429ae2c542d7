/** What a check of a broker needs of its caller, and what it reports. */
import type { SentRequest } from './requests.ts'

export interface CheckOptions {
  /** As the user gave it. */
  readonly host: string
  readonly port: number
  readonly topic?: string | undefined
  /** Needs a topic. */
  readonly allowsWrites: boolean
  readonly timeoutMs: number
  /** Ids of checks. */
  readonly skipped: readonly string[]
  /** If there are any, only these run, with the checks that they need. */
  readonly only: readonly string[]
  /** Known failures, which hold up no other check. */
  readonly allowed: readonly string[]
  /** Whether results keep the exchanges that can have the records of others. */
  readonly keepsOthersRecords?: boolean
  /** A few letters that tell this run's records, group and made-up names from those of any other. */
  readonly runId: string
}

export interface BrokerLink {
  /** Writes the requests at once, or in pieces that end at `cuts`, with a pause after each. */
  readonly send: (requests: readonly Uint8Array[], cuts?: readonly number[]) => Promise<void>
  readonly close: () => void
}

export interface LinkListener {
  readonly onBytes: (chunk: Uint8Array) => void
  /** `refusal` is set if the broker has refused the user's settings, such as a certificate. */
  readonly onClose: (refusal?: string) => void
}

/** Why there is no connection. */
export interface NoLink {
  readonly message: string
  /** Whether the user's settings stand in the way, such as a wrong password, so that the broker is not to blame. */
  readonly isSetup: boolean
}

/** Connections and the clock. */
export interface CheckHost {
  readonly connect: (listener: LinkListener) => Promise<BrokerLink | NoLink>
  /** A sentence if the listener wants a login, and the user gave none. */
  readonly findLoginNeed: () => Promise<string | undefined>
  /** Unix time in milliseconds. */
  readonly now: () => number
  /** Resolves after `ms`, when `woken` does, or when the user cancels. */
  readonly wait: (ms: number, woken?: Promise<void>) => Promise<void>
  readonly isCancelled: () => boolean
  /** The same connections and clock, but they last a few seconds beyond a cancellation, to leave groups and end transactions. */
  readonly lingering?: CheckHost
  readonly onStart?: (id: string, index: number, count: number) => void
}

/** Whose records a response has. */
export type RecordOwner = 'own' | 'others' | 'unknown'

export interface Exchange {
  readonly request: SentRequest
  readonly response?: Uint8Array | undefined
  readonly owner?: RecordOwner | undefined
}

export interface Place {
  readonly path: string
  readonly start: number
  readonly end: number
}

/** `failed`: a client breaks. `warning`: it only differs from Apache Kafka. */
export type Severity = 'failed' | 'warning'

/** One mistake of the broker. */
export interface Deviation {
  readonly status: Severity
  readonly expected: string
  /** The API, the version and the values of the request. */
  readonly sent?: string | undefined
  readonly actual: string
  readonly cause?: string | undefined
  readonly place?: Place | undefined
  /** With its secrets masked. Absent if it could show the records of others, unless `keepsOthersRecords` is set. */
  readonly exchange?: Exchange | undefined
}

export type CheckResult = { readonly id: string; readonly expected: string } & (
  | { readonly status: 'passed'; readonly sent: string }
  | { readonly status: 'skipped'; readonly reason: string }
  /** The status is that of the first deviation, which is the worst. */
  | { readonly status: Severity; readonly deviations: readonly Deviation[]; readonly isAllowed: boolean }
)

/** A deviation as `--open` passes it to the page, in JSON. The frames are in hex. */
export interface ServedDeviation extends Omit<Deviation, 'exchange'> {
  readonly id: string
  readonly request: string
  readonly response?: string | undefined
  readonly apiKey: number
  readonly version: number
}

/** Advertised versions of an API, of which none was sent. */
export interface UncheckedRange {
  readonly api: string
  readonly minVersion: number
  readonly maxVersion: number
  /** Whether these are all its versions. */
  readonly isWhole: boolean
}

export interface CheckReport {
  readonly results: readonly CheckResult[]
  readonly unchecked: readonly UncheckedRange[]
  /** Why the run proves less than was asked for, although no check may have failed. */
  readonly shortfall?: string | undefined
  /** Whose records the broker has returned. */
  readonly owner: RecordOwner
}
