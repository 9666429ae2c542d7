/** The results of the paste worker: an input, the frames in it, and diagnoses. */
import type {
  Precedent,
  TextExplanation,
  FoundFrame as FrameWithRows,
  InputChunk,
  InputForm,
  InputProblem,
  ParsedInput,
  Range,
  FrameSpec,
  KafkaClient,
  SchemaSources,
  Secrecy,
  StrayLines,
} from '../../codec/index.ts'

/** In longer texts, the page neither highlights nor dims characters. */
export const MAX_MARKED_TEXT = 200_000

/** What other frames, or the folder of a segment, say about the topics of a frame. */
export interface KnownTopics {
  /** Topic names by topic id. */
  readonly names: ReadonlyMap<string, string>
  readonly partitionCounts: ReadonlyMap<string, number>
  readonly precedents?: readonly Precedent[]
  /** The partition of a log segment. */
  readonly partition?: number | undefined
}

/** A frame as the worker found it, without its layout. */
export type FoundFrame = Omit<FrameWithRows, 'layout'> & {
  readonly topics?: KnownTopics
  /** `v11 or v12`, if nothing else about its spec is a guess. */
  readonly openVersions?: string
  /** Whether it may only be the text's words again, as a printed record or a JSON value is. */
  readonly isWords?: true
  /** In a conversation: its connection's index, and how many frames of that direction and correlation id precede it. */
  readonly position?: { readonly connection: number; readonly ordinal: number }
  /** Set while it is bound to a text that would not give it. */
  readonly place?: FramePlace | undefined
}

/** Where a frame is in a text. It is stored, so its property names must not change. */
export interface FramePlace {
  /** By which its response names it as `partner`. */
  readonly index: number
  readonly form: InputForm
  readonly range: Range
  /** The dump, literal or entry that has it, and can have other frames. */
  readonly block: Range
  /** Start and end of each byte in turn, from the start of `range`. */
  readonly spans?: readonly number[] | undefined
}

export type KnownFrame = FoundFrame & { readonly place: FramePlace }

export interface KnownFrames {
  /** At least one. */
  readonly frames: readonly KnownFrame[]
  /** What has changed since they were stored. Only those lines can have other frames; with null, all can. */
  readonly changed: readonly Range[] | null
}

/** Characters of a text that hold a secret. It is stored, so its property names must not change. */
export interface TextMask extends Range {
  /** What spells a masked byte there, such as `2a`. Without it, a frame cannot be read from the masked text. */
  readonly fill?: string | undefined
  /** Set if they are bytes of a frame: why that masks them. */
  readonly secrecy?: Secrecy | undefined
}

/** A printed record's key and value are separate frames. Any other frame counts as a value alone. */
export const countRecords = (frames: readonly FoundFrame[]): number =>
  new Set(frames.map((frame) => frame.printed?.record ?? frame)).size

/** What an input was recognised as. Its bytes are in the frames. */
export interface RecognisedInput extends Omit<ParsedInput, 'chunks'> {
  readonly chunks: readonly (Omit<InputChunk, 'bytes'> & { readonly length: number })[]
}

/** A row of a paste's list: a frame, a run of records, or a distinct error message. */
export interface PasteItem {
  readonly kind: 'frame' | 'records' | 'error'
  /** Its index among the frames, or among the answers. A run of records has `count` frames from there on. */
  readonly index: number
  readonly count: number
  /** Its characters; an error message can have several places. Binary input has none. */
  readonly ranges: readonly Range[]
  /** The lowest is shown first. */
  readonly rank: number
  /** For a frame: the index of its request, or of its last response. */
  readonly partner?: number | undefined
}

/** Everything that was found in an input. */
export interface InputResult {
  readonly parsed: RecognisedInput | InputProblem
  readonly frames: readonly FoundFrame[]
  /** In the order of the text. */
  readonly items: readonly PasteItem[]
  /** Counts of the lines that are not blank, and the runs of those that were not read. */
  readonly lines?: { readonly count: number; readonly unread: number; readonly unreadRuns: readonly Range[] }
  /** The client that logged the text. */
  readonly client?: KafkaClient | undefined
  /** Entries of a request log that could not be encoded, a sentence each. */
  readonly refused: readonly string[]
  /** The number of lines that are not blank and gave no bytes. */
  readonly skippedLines?: number
  readonly strays?: StrayLines | undefined
  /** The explanations of the error messages that no frame or record holds. */
  readonly explanation?: TextExplanation | undefined
  /** Whether there is a password, a token or a key in it. */
  readonly hasSecrets: boolean
  /** Its characters, if the input is a text. */
  readonly masks?: readonly TextMask[]
  /** Whether a frame has one, in any reading, or the text holds a key log. Not if only its words name one. */
  readonly hasSecretBytes: boolean
  /** Whether all that is masked is only not known to be harmless, so that it may be stored. */
  readonly isUnvetted?: boolean
  /** Whether the text is more than hex, base64, numbers or a dump; and whether its part that was just pasted is. */
  readonly hasWords?: boolean
  readonly hasPastedWords?: boolean
}

export interface ReadOptions {
  readonly schemas?: SchemaSources | undefined
  /** The characters that the user chose to decode. */
  readonly part?: Range | undefined
  /** The part of the text that has come from outside the page since it was last read. */
  readonly pasted?: Range | undefined
  readonly known?: KnownFrames | undefined
  /** What earlier readings have masked. */
  readonly masks?: readonly TextMask[] | undefined
}

/** What the page knows about a frame besides its bytes. */
export interface DiagnosisContext {
  readonly expectedCorrelationId?: number | undefined
  /** Whether all of its bytes are masked. */
  readonly isMasked?: boolean | undefined
  /** The request of a response. */
  readonly request?: { readonly bytes: Uint8Array; readonly spec: FrameSpec } | undefined
}
