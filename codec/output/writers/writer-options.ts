/** The formats and options of a conversation writer. */
import type { FrameFacts } from '../../analysis/facts/frame-facts.ts'
import type { Exchange, Filter } from '../../analysis/filter/filter.ts'
import type { Schemas } from '../../nested/values/types.ts'
import type { Decompressors } from '../../records/decompress.ts'
import type { LinePaint } from './exchange-line.ts'

export const CONVERSATION_FORMATS = ['text', 'jsonl', 'pcapng', 'raw'] as const
export type ConversationFormat = (typeof CONVERSATION_FORMATS)[number]

export interface WriterOptions {
  /** `text`, the default, has a line for each exchange. The others write each frame. */
  readonly format?: ConversationFormat
  readonly filter?: Filter
  readonly showSecrets?: boolean
  /** Faster decoders of the host, by codec, for searching, printing and masking records. */
  readonly decompressors?: Decompressors
  /** Writes unanswered requests at the end, not when their connection closes. Not for pcapng, where the close must follow them. */
  readonly unansweredLast?: boolean
  /** The current schemas of keys and values. With them, the text has a line for each record too. */
  readonly schemas?: (() => Schemas) | undefined
  /** Facts that are known already. With a subset of the frames, JSON Lines would otherwise lack topic names. */
  readonly factsOf?: (frame: number) => FrameFacts | undefined
  /** Holds the output from the first topic id without a name until `resume`, so that the caller can look for the name. */
  readonly waitsForNames?: boolean
  /** Gets each exchange that matches, with its bytes and without masking, in place of the text. */
  readonly onMatch?: ((exchange: Exchange) => void) | undefined
  /** Colours parts of the text. */
  readonly paint?: LinePaint
  /**
   * The newest JSON line waits for `release` or `end`, so that it can say what is missing after it. A filter implies this.
   * @internal
   */
  readonly holdsLastLine?: boolean
  /**
   * How the user gets the real bytes of masked records, for `listNotes`.
   * @internal
   */
  readonly secretsAdvice?: string
}
