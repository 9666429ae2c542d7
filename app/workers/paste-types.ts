/** The results of the paste worker: an input, the frames in it, and diagnoses. */
import type {
  Diagnosis,
  TextExplanation,
  FoundFrame as FrameWithRows,
  InputChunk,
  InputProblem,
  ParsedInput,
  Splice,
} from '../../codec/index.ts'
import type { RegionRun } from './list-regions.ts'

/** In longer texts, the page neither highlights nor dims characters. */
export const MAX_MARKED_TEXT = 200_000

/** Longer texts are not coloured by region. */
export const MAX_COLOURED_TEXT = 20_000

/** What other frames, or the folder of a segment, say about the topics of a frame. */
export interface KnownTopics {
  /** Topic names by topic id. */
  readonly names: ReadonlyMap<string, string>
  readonly partitionCounts: ReadonlyMap<string, number>
  /** The partition of a log segment. */
  readonly partition?: number | undefined
}

/** A frame as the worker found it, without its layout. */
export type FoundFrame = Omit<FrameWithRows, 'layout'> & {
  readonly topics?: KnownTopics
  /** The regions of its fields, if its text is short enough to be coloured. */
  readonly regions?: readonly RegionRun[]
}

/** Counts the records in a tool's output. A record's key and value are separate frames. */
export const countPrintedRecords = (frames: readonly FoundFrame[]): number =>
  new Set(frames.flatMap(({ printed }) => printed?.record ?? [])).size

/** What an input was recognised as. Its bytes are in the frames. */
export interface RecognisedInput extends Omit<ParsedInput, 'chunks'> {
  readonly chunks: readonly (Omit<InputChunk, 'bytes'> & { readonly length: number })[]
}

/** Everything that was found in an input. */
export interface InputResult {
  readonly parsed: RecognisedInput | InputProblem
  readonly frames: readonly FoundFrame[]
  /** Entries of a request log that could not be encoded, a sentence each. */
  readonly refused: readonly string[]
  /** The number of lines that are not blank and gave no bytes. */
  readonly skippedLines?: number
  /** The explanations of the error messages that no frame or record holds. */
  readonly explanation?: TextExplanation | undefined
  /** Whether there is a password, a token or a key in it. */
  readonly hasSecrets: boolean
}

/** A diagnosis without its layout, which stays in the worker. */
export type WorkerDiagnosis = Omit<Diagnosis, 'layout' | 'remarks'> & {
  /** With their sentences, so that a page starts without the code for them. */
  readonly remarks: readonly (Diagnosis['remarks'][number] & { readonly text: string })[]
  readonly finding?: MainProblem | undefined
  /** The mistakes of the best explanation in byte order, if that is the root cause. */
  readonly causes?: readonly ExplainedCause[] | undefined
}

export interface ExplainedCause extends MainProblem {
  readonly title: string
  readonly end: number
  /** The part of the fix that is at this place. */
  readonly change: Splice | undefined
}

/** The root cause or the first warning. The worker formats it, so that the first script does not need those texts. */
export interface MainProblem {
  /** A few words; undefined for a problem of the layout, whose title the page supplies. */
  readonly title: string | undefined
  readonly text: string
  readonly remedy?: string | undefined
  readonly path: string
  readonly offset: number
}
