/** The result of a search, whatever its source: frames in order, each with the way to read it. Only types. */
import type { Secrecy } from '../../layout/secrets.ts'
import type { SecretMark } from '../../nested/secrets/echoed-secrets.ts'
import type { Candidate } from '../recognise/candidates.ts'
import type { LogClock } from './log-timeline.ts'
import type { Foreign } from '../diagnosis.ts'
import type {
  InputContext,
  InputDirection,
  InputForm,
  InputHole,
  InputProblem,
  ParsedInput,
} from '../../input/model/parsed-input.ts'
import type { PrintedPart } from '../../input/model/printed-record.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import type { Severity } from '../../layout/problem.ts'
import type { Schemas } from '../../nested/values/types.ts'

/** One frame, or another piece of the input. Without `layout` it is plain data that can be sent to another thread. */
export interface FoundFrame extends InputContext {
  /** A view of its chunk: copy it before you release the chunk. */
  readonly bytes: Uint8Array
  /** Where it begins in its chunk. */
  readonly start: number
  /** The index of its chunk. The entries of a request log count on after the chunks. */
  readonly chunk: number
  /**
   * The line of the text in which that chunk begins, counted from 1.
   * @internal
   */
  readonly line?: number
  readonly direction?: InputDirection
  readonly spec: FrameSpec
  /** For a key or value in a tool's output: its record. */
  readonly printed?: PrintedPart | undefined
  /** Whether the bytes or their request show the format and API; otherwise `spec` is the best guess. */
  readonly sure: boolean
  /**
   * Whether its bytes are a guess at what the text holds, so that a diagnosis depends on how the text was read.
   * @internal
   */
  readonly isTextGuessed?: true
  /**
   * Whether it has its API from a name in the text beside it.
   * @internal
   */
  readonly isHinted?: true
  /**
   * For bytes that are not recognised: the API that the user chose, of which no version fits.
   * @internal
   */
  readonly unfitApiKey?: number
  /** Possible ways to read it, best first. */
  readonly candidates: readonly Candidate[]
  readonly correlationId?: number
  /** For a response, the index of its request among the found frames. */
  readonly partner?: number
  /**
   * For a further attempt at a response, the index of the request. That already has its partner.
   * @internal
   */
  readonly answersAgain?: number
  /** For a response that does not repeat the correlation id of its request: that id. */
  readonly expectedCorrelationId?: number
  /** The protocol of the bytes, if it is not Kafka's. */
  readonly foreign?: Foreign
  /** The highest severity when it is read by `spec`. */
  readonly worst: Severity | 'none'
  /** Whether it contains a password, a token or a key. True when in doubt. */
  readonly hasSecrets: boolean
  /**
   * Whether all that is masked is only not known to be harmless.
   * @internal
   */
  readonly isUnvetted?: boolean | undefined
  /**
   * The rows that other frames or the text show to be secret. The empty path is a value whose text shows a secret.
   * @internal
   */
  readonly marks?: readonly SecretMark[]
  /** The bytes of a line break or of padding with zeros after it, which belong to no frame. */
  readonly newline?: number
  /** Offsets in the frame at which the input left bytes out. */
  readonly holes: readonly number[]
  /** Where the input records an incomplete frame: its full size, and the bytes that were not captured. */
  readonly incomplete?: { readonly size: number; readonly holes: readonly InputHole[] }
  /**
   * Where `bytes` end at a gap: all bytes that the input has of the frame, and all their gaps. Nothing decodes these.
   * @internal
   */
  readonly withRest?: { readonly bytes: Uint8Array; readonly holes: readonly InputHole[] }
  /** Paths of records that a request log leaves out; each is an empty batch in the bytes. */
  readonly leftOut: readonly string[]
  /** How many times it may be decoded to explain a mistake. This bounds the total time for a long input. */
  readonly reads?: number
  /** The rows over `bytes` by `spec`, with nested formats opened and secrets marked. */
  readonly layout: Layout
}

/** An entry of a request log that does not fit its schema. */
export interface RefusedEntry {
  /** The line number, counted from 1. */
  readonly line: number
  readonly reason: string
}

/** An input, and the frames in it. */
export interface FoundInput {
  /** What the input was recognised as, or why it has no bytes. */
  readonly input: ParsedInput | InputProblem
  /** Entries of a request log that have no frames here. */
  readonly refused: readonly RefusedEntry[]
  /** The `leftOut` of all frames. */
  readonly leftOut: readonly string[]
  /** How many frames there are; undefined for a source that knows it only at its end. */
  readonly count?: number
  /** Can be iterated once. Each frame is decoded when it is requested, and the event loop can run between frames. */
  readonly frames: AsyncIterable<FoundFrame>
}

/** The progress: characters of a text, entries of a request log, or frames. */
export interface FindProgress {
  readonly stage: 'text' | 'log' | 'frames'
  readonly done: number
  readonly total: number
}

/** The part of an AbortSignal that is used, so that the library's types need neither those of a browser nor of Node. */
export interface StopSignal {
  readonly throwIfAborted: () => void
}

export interface FindOptions {
  /** The form of the input; recognised if it is not given. */
  readonly form?: InputForm
  /** Whether the chunks of a text say where each of their bytes is in it. */
  readonly spans?: boolean
  /** Schemas help to distinguish a record key or value from a frame. */
  readonly schemas?: Schemas | undefined
  /** A format, API or version that applies to every frame. */
  readonly spec?: Partial<FrameSpec>
  /** Stops the work: the pending promise rejects with the signal's reason. */
  readonly signal?: StopSignal
  readonly onProgress?: (progress: FindProgress) => void
  /**
   * The clock of the logs that were read before this input.
   * @internal
   */
  readonly logClock?: LogClock
}

export function secrecyOfFound({ hasSecrets, isUnvetted }: Omit<FoundFrame, 'layout'>): Secrecy | undefined {
  if (!hasSecrets) return undefined
  return isUnvetted === true ? 'unvetted' : 'secret'
}
