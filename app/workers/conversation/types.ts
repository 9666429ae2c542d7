/** What the page and the worker of a conversation say to each other. */
import type { COUNTED, FrameError, Region } from '../../../codec/index.ts'
import type { FoundFrame } from '../paste-types.ts'

/** Filters that are counted for everybody, by the words of the filter. */
export type Counted = (typeof COUNTED)[number]

/** A client or a broker. */
export interface Lane {
  /** All that is known of it, for people who ask. */
  readonly name: string
  /** As short as it can be told from the others. */
  readonly label: string
}

export interface ConversationState {
  /** First the frames are listed, then their contents are searched. */
  readonly phase: 'reading' | 'searching' | 'live' | 'done' | 'stopped'
  readonly name: string
  readonly bytesRead: number
  readonly size: number
  /** Until all is read, when enough was read to tell. */
  readonly secondsLeft: number | undefined
  readonly exchanges: number
  readonly connections: number
  /** From 0 to 1. */
  readonly searched: number
  readonly counts: Readonly<Record<Counted, number>>
  /** Those of the exchanges in the list. Empty for files that no connection carried. */
  readonly clients: readonly Lane[]
  readonly servers: readonly Lane[]
  /** Whether a password, a token or a key was found in the frames so far. */
  readonly hasSecrets: boolean
  /** What could not be read, a sentence each. */
  readonly remarks: readonly string[]
  readonly filter: string
  /** Why the filter means nothing, as a sentence. */
  readonly problem: string | undefined
  /** Exchanges that match. */
  readonly matches: number
  /** Rows about connections that failed. */
  readonly failures: number
  /** How much of the list the filter has looked at, from 0 to 1. */
  readonly filtered: number
  /** Rows that came before those in view since the file was opened. */
  readonly moved: number
  /** Whether more can match: the rest is still being searched. */
  readonly isFiltering: boolean
  /** Rows of the list, with those between the exchanges. */
  readonly rows: number
  /** Of live traffic. */
  readonly tap?: TapState
}

/** Where live traffic comes from: `wirescope tap`. */
export interface TapInfo {
  /** `127.0.0.1:9092`: what clients use. */
  readonly address: string
  /** `kafka-1:9092`. */
  readonly brokers: readonly string[]
  /** How many bytes of frames are kept. */
  readonly keep: number
  /** Frames that were dropped because they were older. */
  readonly dropped: number
  /** When it was started: another number is another tap, with other frames. */
  readonly since?: number
}

export interface TapState extends TapInfo {
  /** `refused`: the secret is wrong; `away`: nothing answers. */
  readonly status: 'connecting' | 'open' | 'ended' | 'refused' | 'away'
  /** Whether the list stays as it is. */
  readonly isPaused: boolean
  /** Exchanges that came since then. */
  readonly waiting: number
  /** Frames. */
  readonly perSecond: number
}

export type StripPart = readonly [region: Region, size: number]

interface Pictured {
  /** Lanes of brokers on which an answer is awaited. */
  readonly awaited: readonly number[]
  /** Lanes of client and broker whose answer comes here after other exchanges began. */
  readonly answers: readonly (readonly [client: number, server: number])[]
  /** Whether it is within a rebalance. */
  readonly isRebalance: boolean
}

export interface ExchangeRow extends Pictured {
  readonly kind: 'exchange'
  /** The request, or a response without one. */
  readonly frame: number
  /** Microseconds since the first packet; undefined where no clock was there. */
  readonly time: number | undefined
  readonly client: number
  readonly server: number
  readonly name: string
  readonly version: number
  /** What it is about, in a few words. */
  readonly about: string
  readonly errors: readonly FrameError[]
  /** What deserves attention, a sentence each. */
  readonly notes: readonly string[]
  /** The same in a word or two. */
  readonly marks: readonly string[]
  /** What else the frames say of themselves. */
  readonly told: readonly string[]
  /** Whether the answer comes in a later row. */
  readonly isLate: boolean
  /** Whether all its errors are usual steps of the protocol. */
  readonly isUsual: boolean
  readonly answer: 'answered' | 'awaited' | 'unanswered' | 'one-way' | 'alone'
  /** Microseconds. */
  readonly latency: number | undefined
  readonly wait: 'waits' | 'late' | 'slow' | undefined
  readonly sizes: readonly [number, number]
  /** Bytes by region; empty until they are read. */
  readonly strips: readonly [readonly StripPart[], readonly StripPart[]]
}

/** Something between exchanges. */
export interface BetweenRow extends Pictured {
  readonly kind: 'idle' | 'rebalance' | 'failure'
  readonly time: number | undefined
  /** `3.00 s`, `Rebalance of shop, 3.00 s`. */
  readonly title: string
  readonly text: string
  readonly client: number
  readonly server: number
}

export type ConversationRow = ExchangeRow | BetweenRow

export type ExportForm = 'pcapng' | 'jsonl' | 'raw'

export interface ReadExchange {
  readonly frame: number
  readonly request?: FoundFrame
  readonly response?: FoundFrame
  /** `10.0.0.7:43122`. */
  readonly client: string
  readonly server: string
  /** When it was sent, as `2026-12-23T15:49:22.351Z`; empty if nobody knows. */
  readonly clock: string
  readonly row: ExchangeRow
}

export interface FoundRow {
  readonly frame: number
  readonly row: number
}

/** Rows of the list from `from` on. */
export interface SentRows {
  readonly from: number
  readonly rows: readonly ConversationRow[]
}

export type ConversationReply =
  | (SentRows & { readonly state: ConversationState })
  | SentRows
  /** For each line: 0, or what the gravest exchange there is (`MARKS`). */
  | { readonly map: Uint8Array }

/** Marks in the map of the list, the gravest last. */
export const MARKS = ['none', 'rebalance', 'unanswered', 'error'] as const
