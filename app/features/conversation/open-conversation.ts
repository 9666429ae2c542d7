/** What the store of a conversation holds. */
import type { RecordPosition, RecordRef, RecordsState } from '../../workers/conversation/record-list.ts'
import type { SequenceState } from '../../workers/conversation/sequence-run.ts'
import type {
  ConversationRow,
  ConversationState,
  FoundRow,
  OverviewData,
  ReadExchange,
} from '../../workers/conversation/types.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'

export const CAPTURE_TABS = ['overview', 'sequence', 'exchanges', 'records'] as const
export type CaptureTab = (typeof CAPTURE_TABS)[number]

export interface OpenConversation {
  readonly tab: CaptureTab
  /** The data of the Overview tab; null until it has been computed. */
  readonly overview: OverviewData | null
  readonly records: RecordsState | null
  readonly sequence: SequenceState | null
  /** What the sequence follows, such as `group:shop`; empty for everything. */
  readonly follow: string
  /** The id of the finding that is shown in place of the tabs, or empty; and its step, counted from 1. */
  readonly finding: string
  readonly findingStep: number
  /** The frame at which the sequence diagram stands. It is valid while its exchange is selected. */
  readonly step: { readonly exchange: number; readonly frame: number } | null
  /** The names that the user has given to topic ids. */
  readonly topicNames: ReadonlyMap<string, string>
  /** Where the selected exchange opens, if not at its error or body. */
  readonly field: {
    readonly isResponse: boolean
    readonly path: string | undefined
    readonly record?: RecordPosition
  } | null
  /** The open files; empty for live traffic and for a table of records. */
  readonly files: readonly File[]
  /** The frames that were found in a pasted text. They are listed in place of its file. */
  readonly frames: readonly FoundFrame[] | undefined
  readonly isLive: boolean
  /** Null until the worker's first report. */
  readonly state: ConversationState | null
  /** Why the files cannot be read, as a sentence. */
  readonly failure: string
  /** The filter as typed. `state.filter` is the one that the worker has applied. */
  readonly filter: string
  /** The index of the first of `rows`, which are the rows in view and a few around them. */
  readonly from: number
  readonly rows: readonly ConversationRow[]
  /** For each line of the minimap, the mark of its most severe exchange. */
  readonly map: Uint8Array
  /** The frame that the selected exchange begins with. */
  readonly selected: number | null
  /** The frame that the URL has named, until the user selects another. It can be listed only later, or once a key log is added. */
  readonly linked: number | null
  /** The record of the table by which it was selected. */
  readonly record: RecordRef | null
  /** The selected exchange, or the previous one while that is being read. */
  readonly exchange: ReadExchange | null
  /** The tab of an exchange that the user chose last. */
  readonly chosenSide: 'request' | 'response' | null
  /** A row that has to come into view; a new object each time. */
  readonly wanted: FoundRow | null
}

export const NO_CONVERSATION: OpenConversation = {
  files: [],
  frames: undefined,
  isLive: false,
  state: null,
  failure: '',
  filter: '',
  from: 0,
  rows: [],
  map: new Uint8Array(0),
  selected: null,
  linked: null,
  record: null,
  exchange: null,
  chosenSide: null,
  wanted: null,
  tab: 'overview',
  overview: null,
  records: null,
  field: null,
  sequence: null,
  follow: '',
  finding: '',
  findingStep: 1,
  step: null,
  topicNames: new Map(),
}

/** The initial tab, filter and selection of a conversation. */
export interface FirstView {
  readonly tab?: CaptureTab
  readonly filter: string
  readonly follow?: string
  readonly finding?: string
  readonly findingStep?: number
  readonly selected: number | null
  readonly record?: RecordRef | null
}
