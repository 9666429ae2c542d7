/** The result of `parseInput`: the bytes that a pasted text holds, or why it holds none. */
import type { Range } from '../../bytes/range.ts'
import type { KafkaClient } from '../../catalog/settings/client-setting.ts'
import type { Side } from '../../frame/header.ts'
import type { Format } from '../../frame/frame-spec.ts'
import type { LineContext, NodeEvent } from './logged-context.ts'
import type { Understood } from './understood.ts'
import type { ConnectionClose } from '../../net/byte-stream.ts'
import type { PrintedPart } from './printed-record.ts'

/** The forms of text; each has a row in `input-forms.ts`. */
export type InputForm =
  | 'binary'
  | 'hex'
  | 'hex-in-text'
  | '0x-list'
  | 'hex-list'
  | 'decimal-list'
  | 'xxd'
  | 'xxd-little-endian'
  | 'xxd-binary'
  | 'hexdump'
  | 'hexdump-C'
  | 'od-hex'
  | 'od-hex-words'
  | 'od-big-endian'
  | 'od-octal'
  | 'od-octal-words'
  | 'od-decimal'
  | 'od-characters'
  | 'hex-dump'
  | 'fields'
  | 'tcpdump'
  | 'wireshark'
  | 'strace'
  | 'follow-hex'
  | 'follow-raw'
  | 'follow-c-arrays'
  | 'follow-yaml'
  | 'c-array'
  | 'go-literal'
  | 'java-literal'
  | 'rust-literal'
  | 'python-literal'
  | 'javascript-literal'
  | 'bit-string'
  | 'node-buffer'
  | 'node-buffer-json'
  | 'quoted-string'
  | 'json-string'
  | 'escapes'
  | 'base64'
  | 'base64url'
  | 'request-log'
  | 'message-log'
  | 'version-list'
  | 'frame-lines'
  | 'kcat-json'
  | 'kcat-json-latin1'
  | 'kcat-json-cp437'
  | 'kcat-json-cp850'
  | 'rest-proxy'
  | 'lambda-event'
  | 'json-records'
  | 'python-record'
  | 'java-record'
  | 'console-consumer'
  | 'dump-log'
  | 'capture'
  | 'text'

/** Who sent a chunk: by name where ports or words show it, else 0 and 1 in the order in which they first sent something. */
export type InputDirection = 'client' | 'server' | 0 | 1

/** Bytes that the text leaves out. They are not in `bytes`: the byte at `at` came after them. */
export interface InputHole {
  readonly at: number
  /** How many are missing, where the text says so. */
  readonly length?: number
  /** Whether the text has U+FFFD in their place. */
  readonly isReplaced?: true
}

/** The holes with the offsets that a dump prints for them, which count the bytes that are missing before. */
export function placeHoles(holes: readonly InputHole[], length: number): (InputHole & { isAtEnd: boolean })[] {
  let missing = 0
  return holes.map((hole) => {
    const at = hole.at + missing
    missing += hole.length ?? 0
    return { ...hole, at, isAtEnd: hole.at === length }
  })
}

/** A connection that a text names. */
export interface InputConnection {
  /** The same for all chunks of a connection. */
  readonly id: number
  /** `10.0.0.7:43122`. */
  readonly client?: string
  readonly broker?: string
  /**
   * When it was opened or first seen, where a log shows that.
   * @internal
   */
  readonly time?: number
}

/** A connection that a log calls closed, or an attempt that failed. Its time counts like that of a frame. */
export type ConnectionEnd = { readonly connection: InputConnection; readonly time: number } & (
  | { readonly by: ConnectionClose['by'] }
  | { readonly failure: 'refused' | 'unanswered' }
)

/** Where and when bytes were sent, as far as the text says. */
export interface InputContext {
  readonly connection?: InputConnection
  /** Microseconds since the start of the conversation. */
  readonly time?: number
  /** On the last bytes of a connection that was closed. */
  readonly closed?: ConnectionClose
  /**
   * On a request from a kind of log line that never has the response.
   * @internal
   */
  readonly isResponseOmitted?: true
  /**
   * On a logged message that has only the sizes of its records.
   * @internal
   */
  readonly omitsRecords?: true
  /**
   * In a log: the connections that ended before the next frame.
   * @internal
   */
  readonly ends?: readonly ConnectionEnd[]
  /**
   * In JSON Lines: the JSON of an `UnseenMark`.
   * @internal
   */
  readonly unseen?: unknown
}

/** The first byte of each line: its index in the chunk, and its offset in the text. */
export interface LineStarts {
  readonly indexes: readonly number[]
  readonly offsets: readonly number[]
}

/** Bytes that belong together: in a stream with two directions, what one side sent before the other sent something. */
export interface InputChunk extends InputContext {
  /**
   * Where it is in the text: from its first byte to its last, or its whole dump, record or logged message.
   * @internal
   */
  readonly extent?: Range
  /**
   * For bytes in several lines, except those of a dump.
   * @internal
   */
  readonly lineStarts?: LineStarts
  /**
   * In a text with several forms: the one that it has.
   * @internal
   */
  readonly form?: InputForm
  readonly bytes: Uint8Array
  readonly direction?: InputDirection
  readonly holes: readonly InputHole[]
  /** @internal For a dump that does not begin at 0: its first offset. That can be an address, or rows are missing. */
  readonly firstOffset?: number
  /** On request: start and end in the text of each byte in turn; both are equal for a byte that the text only implies. */
  readonly spans?: readonly number[]
  /** On request, for a frame that the text describes by its fields: where that description is. */
  readonly range?: Range
  /** In a tool's output: the record that the bytes belong to. */
  readonly printed?: PrintedPart
  /**
   * Whether the bytes were picked out of other text or joined from several literals, and nothing in them proves that right.
   * @internal
   */
  readonly isGuess?: true
  /** @internal Whether its connection has bytes that could as well belong to another. */
  readonly isConnectionGuessed?: true
  /** @internal For literals that were joined without proof: where each ends in the bytes. */
  readonly literalEnds?: readonly number[]
  /**
   * Whether its first four bytes are a size that the text states apart from the others.
   * @internal
   */
  readonly hasSizeFromText?: true
  /** @internal Whether a log gives it as an application's data, and nothing in it suggests a frame. */
  readonly isData?: true
  /** @internal Whether it is a string whose text shows a secret. */
  readonly hasSecret?: true
  /** @internal Whether its JSON has fields that contradict its `hex`. */
  readonly hasUnreadEdit?: true
  /** @internal */
  readonly oddNumbers?: readonly OddNumber[]
  /**
   * The width of a length at the start of the bytes, which the record batches after it have in a request or response.
   * @internal
   */
  readonly recordsLengthWidth?: number
  /**
   * The APIs that the text names beside the bytes, the most likely first.
   * @internal
   */
  readonly apiHints?: readonly ApiHint[]
  /**
   * The nested format that an identifier before the bytes names.
   * @internal
   */
  readonly formatHint?: Format
  /** @internal */
  readonly logged?: LineContext
  /** For a chunk of several packets: where each ends, and its time. */
  readonly times?: readonly { readonly end: number; readonly time: number }[]
  /** What the bytes are, where the text says it: one frame of this API and version, without its size if that is not known. */
  readonly frame?: {
    readonly side: Side
    /** -1 if the text does not name it. */
    readonly apiKey: number
    readonly version: number
    /** For what has no header, such as a raw SASL token. */
    readonly format?: Format
    /** The full size of an incomplete frame. */
    readonly size?: number
    /** @internal */
    readonly isApiGuessed?: true
  }
}

export interface ApiHint {
  readonly apiKey: number
  readonly side?: Side | undefined
  readonly version?: number | undefined
  /** Whether the name ends in "body" after its version. */
  readonly isBody?: boolean | undefined
}

/** A dumped packet with its headers. */
export interface InputPacket {
  readonly bytes: Uint8Array
  /** The link type, as in a capture. */
  readonly link: number
  /** Microseconds since the first packet. */
  readonly time: number | undefined
  /** The time that the dump prints, in microseconds. */
  readonly printedTime?: number | undefined
  /** @internal Whether the text omits the rows after its bytes, so that their lack shows no snap length. */
  readonly isShortened?: boolean
}

/** Why a part of the text was not read as bytes. */
export type SkipReason =
  | 'prose'
  | 'comment'
  | 'code'
  | 'line-number'
  | 'line-prefix'
  | 'column-header'
  | 'packet-headers'
  | 'no-payload'
  | 'sent-again'
  | 'logged-twice'
  | 'repeat'
  | 'derived-section'
  | 'words-around-a-dump'
  | 'stream-header'
  | 'system-call'
  | 'other-descriptor'
  | 'comma-between-names'
  | 'beyond-limit'
  | 'damaged-record'

/** A part of the text that holds no bytes. Lines and columns begin at 1, offsets at 0. A long `text` is truncated. */
export interface InputSkip {
  readonly start: number
  readonly end: number
  readonly line: number
  readonly column: number
  readonly text: string
  readonly why: SkipReason
}

/** A request and its response as a broker's request log writes them: parsed JSON, with integers beyond 2^53 as bigint. */
export interface RequestLogEntry {
  readonly requestHeader: unknown
  readonly request: unknown
  readonly response?: unknown
  /** For a log with one frame in each entry: which one. Its body is null if the log withholds it. */
  readonly side?: Side
  /** The log's name for the connection: a broker's connection id, or Kroxylicious' session id. */
  readonly connection?: string
  /** @internal */
  readonly logged?: LineContext
  /** @internal */
  readonly extent?: Range
  /** On request: where the entry is in the text. */
  readonly range?: Range
  readonly line: number
}

/** The result for a text. */
export interface ParsedInput {
  /** Of a text with several forms: the one that most of it has. */
  readonly form: InputForm
  /** In the order of the text. The form `text` has none, and a request log has `documents` in their place. */
  readonly chunks: readonly InputChunk[]
  readonly skipped: readonly InputSkip[]
  /** If the text is a dump of nothing but packets, which can be read like a capture. `chunks` has their payloads. */
  readonly capture?: readonly InputPacket[]
  /** The first entry of a request log; `documents` has all. */
  readonly document?: RequestLogEntry
  readonly documents?: readonly RequestLogEntry[]
  readonly understood?: Understood
  /**
   * What a Java client's log says about its connections.
   * @internal
   */
  readonly events?: readonly NodeEvent[]
  /**
   * In a long log: the words that were not read as bytes because they look random, in order.
   * @internal
   */
  readonly strays?: readonly Range[]
  /** Other forms that fit too, best first. */
  readonly alternatives: readonly InputForm[]
}

export type InputProblemCode =
  | 'empty'
  | 'no-bytes'
  | 'odd-digits'
  | 'bad-character'
  | 'value-over-255'
  | 'base64-character'
  | 'base64-length'
  | 'bad-escape'
  | 'unclosed'
  | 'bits-left-over'
  | 'not-this-form'
  | 'log-line'
  | 'inexact-dump'
  | 'tls-key-log'
  | 'private-key'
  | 'json-frame'

/** Why a text could not be read, with the position of the offending token. `formatInputProblem` makes the message. */
export interface InputProblem {
  readonly problem: InputProblemCode
  /** The form as which it was read. */
  readonly form?: InputForm
  /** From 1. */
  readonly line: number
  /** From 1. */
  readonly column: number
  /** In UTF-16 units, from 0. */
  readonly offset: number
  readonly token: string
  readonly expected: string | number
  readonly actual: string | number
  /** For a text without bytes: the APIs that it names, such as `Heartbeat v3`. */
  readonly mentions?: readonly string[]
  /**
   * For a text without bytes that is about Kafka: the client that printed it, or null if that is not known.
   * @internal
   */
  readonly client?: KafkaClient | null
  /**
   * In a long log: the words that were not read as bytes because they look random, in order.
   * @internal
   */
  readonly strays?: readonly Range[]
  /** Forms as which the text can be read. */
  readonly alternatives: readonly InputForm[]
}

/** All forms of a text. */
export const listFormsIn = ({ form, chunks, documents }: InputForms): InputForm[] => [
  ...new Set([form, ...chunks.map((chunk) => chunk.form ?? form), ...(documents ? ['request-log' as const] : [])]),
]

interface InputForms extends Pick<ParsedInput, 'form' | 'documents'> {
  readonly chunks: readonly Pick<InputChunk, 'form'>[]
}

/** The chunk or the entry of a request log that has this index, as `FoundFrame.chunk` counts. */
export const itemAt = <Chunk>(
  { chunks, documents }: Pick<ParsedInput, 'documents'> & { readonly chunks: readonly Chunk[] },
  index: number,
): Chunk | RequestLogEntry | undefined => chunks[index] ?? documents?.[index - chunks.length]

export const isInputProblem = (result: object): result is InputProblem => 'problem' in result

/** A property in JSON Lines that should be a number. It was read if it is one in quotes, and otherwise ignored. */
export interface OddNumber {
  readonly name: string
  readonly isQuoted: boolean
}
