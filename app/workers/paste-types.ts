/** What the worker is asked and answers: an input, the frames in it, and diagnoses. Only types. */
import type {
  Diagnosis,
  FoundFrame as FrameWithRows,
  InputChunk,
  InputProblem,
  ParsedInput,
} from '../../codec/index.ts'

/** A frame as the worker found it; its rows stay there. */
export type FoundFrame = Omit<FrameWithRows, 'layout'>

/** What an input was recognised as. Its bytes are in the frames. */
export interface RecognisedInput extends Omit<ParsedInput, 'chunks'> {
  readonly chunks: readonly Omit<InputChunk, 'bytes'>[]
}

/** All that came out of an input. */
export interface ReadText {
  readonly answer: RecognisedInput | InputProblem
  readonly frames: readonly FoundFrame[]
  /** Entries of a request log that could not be encoded, a sentence each. */
  readonly refused: readonly string[]
  /** Whether there is a password, a token or a key in it. */
  readonly hasSecrets: boolean
}

/** A diagnosis without its layout, which stays where it was made. */
export type ToldDiagnosis = Omit<Diagnosis, 'layout'>
