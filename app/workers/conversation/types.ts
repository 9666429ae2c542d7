/** The messages between the page and the conversation worker. */
import type {
  BrokerLane,
  ClientProfile,
  PartitionFigures,
  COUNTED_TERMS,
  Coverage,
  Finding,
  FrameError,
  GroupHistory,
  ExchangeOutcome,
  TimeScale,
  TrafficFigures,
  TrafficTables,
} from '../../../codec/index.ts'
import type { FoundFrame } from '../paste-types.ts'
import type { StoredRow } from './log/batch-rows.ts'
import type { LogState } from './log/stored-log.ts'
import type { RecordsState } from './record-list.ts'
import type { SequenceState } from './sequence-run.ts'

/** The filters whose matches are always counted. */
export type Counted = (typeof COUNTED_TERMS)[number]

export interface ConversationState {
  /** First the frames are listed, then their contents are searched. */
  readonly phase: 'reading' | 'searching' | 'live' | 'done' | 'stopped'
  readonly name: string
  readonly bytesRead: number
  readonly size: number
  /** The estimated time until reading ends; undefined until enough was read. */
  readonly secondsLeft: number | undefined
  readonly exchanges: number
  readonly connections: number
  /** The share of the frames whose contents have been searched, from 0 to 1. */
  readonly searched: number
  readonly counts: Readonly<Record<Counted, number>>
  /** The number of clients. It and `brokers` are 0 for files without connections, such as log segments. */
  readonly clients: number
  readonly brokers: number
  /** The length of the conversation in microseconds; undefined if the input has no times. */
  readonly duration: number | undefined
  /** Whether a password, a token or a key was found in the frames so far. */
  readonly hasSecrets: boolean
  /** Whether Save may mask something: also a value that is not known to be harmless, or a batch that is not opened yet. */
  readonly mayMask?: boolean
  /** Whether the files themselves hold session keys. */
  readonly hasKeys?: boolean
  /** The number of TLS connections that the right key log would decrypt. */
  readonly withoutKey?: number
  /** The topic ids that have no name. */
  readonly unnamedTopics?: readonly string[]
  readonly coverage: Coverage
  /** Details on what could not be read, a sentence each. */
  readonly remarks: readonly string[]
  readonly filter: string
  /** Why the filter is invalid, as a sentence. */
  readonly problem: string | undefined
  readonly hint: string | undefined
  /** What the filter could not search, a sentence each. */
  readonly searchNotes: readonly string[]
  /** As in Filter. */
  readonly hasBareWord?: boolean | undefined
  /** Grows when a transaction ends whose end was shown as not seen. */
  readonly lateEndings?: number
  /** The number of exchanges that match the filter. */
  readonly matches: number
  /** The number of failed connections in the list. */
  readonly failures: number
  /** The share of the list that the filter has checked, from 0 to 1. */
  readonly filtered: number
  /** Rows inserted above the view since the file was opened, less those removed there. */
  readonly moved: number
  /** Whether more can match: the rest is still being searched. */
  readonly isFiltering: boolean
  /** The number of rows in the list, including the events between exchanges. */
  readonly rows: number
  /** The state of the tap; set only for live traffic. */
  readonly tap?: TapState
  /** Set only if all input is what a broker stores: log segments and the files beside them. */
  readonly log?: LogState | undefined
}

/** Where live traffic comes from: `wirescope tap`. */
export interface TapInfo {
  /** The address that clients connect to, such as `127.0.0.1:9092`. */
  readonly address: string
  /** The addresses of the brokers behind the tap, such as `kafka-1:9092`. */
  readonly brokers: readonly string[]
  /** How many bytes of frames are retained. */
  readonly keep: number
  /** The number of old frames that were dropped to stay within `keep`. */
  readonly dropped: number
  /** When the tap started. A different value means a different tap, with other frames. */
  readonly since?: number
  /** The names that the user has given to topic ids. */
  readonly topicNames?: readonly (readonly [id: string, name: string])[]
}

export interface TapState extends TapInfo {
  /** `refused`: the secret is wrong; `unreachable`: there is no response. */
  readonly status: 'connecting' | 'open' | 'ended' | 'refused' | 'unreachable'
  /** Whether the user has paused the list. Frames are still received. */
  readonly isPaused: boolean
  /** The number of exchanges that have arrived during the pause. */
  readonly waiting: number
  /** Frames per second. */
  readonly perSecond: number
}

export interface TimelineData {
  readonly scale: TimeScale
  readonly intervals: readonly TrafficFigures[]
  /** The exchanges in each interval, without the filter. */
  readonly totals: readonly number[]
  readonly lanes: readonly BrokerLane[]
}

/** The data of the Overview tab. It covers the exchanges that match the filter. */
export interface OverviewData {
  readonly isFinal: boolean
  readonly findings: readonly Finding[]
  readonly omittedFindings: number
  readonly tables: TrafficTables
  /** What the tables leave out. */
  readonly tableNotes: readonly string[]
  /** The clients' profiles. They cover the whole conversation, whatever the filter. */
  readonly profiles: readonly ClientProfile[]
  /** The partitions of the topics that match the filter, with their last values in the whole conversation. */
  readonly partitions: readonly PartitionFigures[]
  readonly groups: readonly GroupHistory[]

  /** Undefined if the input has no times. */
  readonly timeline: TimelineData | undefined
}

export interface ExchangeRow {
  readonly kind: 'exchange'
  /** The index of the request's frame, or of the response's if there is no request. */
  readonly frame: number
  /** Microseconds since the first packet; undefined if the input has no times. */
  readonly time: number | undefined
  /** The client id, or else the host or file. */
  readonly client: string
  /** The broker's address, and its display name: `Broker 3`, or the address. */
  readonly broker: string
  readonly brokerName: string
  readonly name: string
  readonly version: number
  /** A short summary: the topics or groups, and the records. */
  readonly about: string
  /** The same with the label of its request, once that has been read. */
  readonly summary?: string | undefined
  readonly errors: readonly FrameError[]
  /** Set if a frame is malformed: the words for that, and whether the first such frame is the response. */
  readonly malformed?: { readonly label: string; readonly isResponse: boolean } | undefined
  /** Notes on the exchange, such as a retry or throttling, a sentence each. */
  readonly notes: readonly string[]
  /** The notes in a word or two each, for the row itself. */
  readonly marks: readonly string[]
  /** Further details from the frames, such as the client id and the maximum wait. */
  readonly details: readonly string[]
  readonly isRebalance: boolean
  /** Whether all its errors are routine steps of the protocol, such as MEMBER_ID_REQUIRED. */
  readonly isUsual: boolean
  readonly outcome: ExchangeOutcome
  /** In microseconds; undefined without a response or without times. */
  readonly latency: number | undefined
  readonly wait: 'waits' | 'queued' | 'late' | 'slow' | undefined
  readonly sizes: readonly [number, number]
  /** Set only in a log. */
  readonly stored?: StoredRow
}

/** A row for an event between exchanges. */
export interface BetweenRow {
  readonly kind: 'idle' | 'rebalance' | 'failure' | 'close'
  readonly time?: number | undefined
  /** The bold start of the row, such as `Rebalance of shop, 3.00 s`. It can be empty. */
  readonly title: string
  readonly text: string
}

export type ConversationRow = ExchangeRow | BetweenRow

export type ExportForm = 'pcapng' | 'jsonl' | 'raw'

export interface ReadExchange {
  readonly frame: number
  readonly request?: FoundFrame
  readonly response?: FoundFrame
  /** The client's address, such as `10.0.0.7:43122`. */
  readonly client: string
  readonly server: string
  /** When it was sent, as `2026-12-23T15:49:22.351Z`; empty if unknown. */
  readonly sentAt: string
  readonly row: ExchangeRow
  /** Topic names by topic id, as far as the conversation has them. */
  readonly topicNames: ReadonlyMap<string, string>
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
  | { readonly overview: OverviewData }
  | { readonly records: RecordsState | null }
  | { readonly sequence: SequenceState }
  | { readonly warning: string }
  /** The minimap: for each line, the most severe mark of its rows, as an index into `MINIMAP_MARKS`. */
  | { readonly map: Uint8Array }

/** Larger files are not stored in the browser. */
export const MAX_STORED_FILE_BYTES = 50_000_000

/** The marks of the minimap, in ascending order of severity. */
export const MINIMAP_MARKS = ['none', 'rebalance', 'unanswered', 'error'] as const

/**
 * What is saved: the exchanges of the list; also those of the listed records; all but printed records, whatever the filter;
 * or only the one that begins with this frame.
 */
export type ExportScope = 'list' | 'records' | 'messages' | number
