/** The type of a nested format: a structure inside the bytes of a field, of a record's key or of its value. */
import type { Region } from '../layout/shape.ts'
import type { Tape } from '../layout/tape.ts'
import type { ResolvedMessage, ResolvedStruct } from '../schema/types.ts'

/** Values of fields before the bytes, by name (`ProtocolType`, `Topic`). */
export type Surroundings = ReadonlyMap<string, unknown>

/** What a format learned about the bytes while it read them. */
export interface FormatResult {
  /** A text for the type column: `ConsumerProtocolSubscription v3`. */
  readonly label: string
  /**
   * As in `NodeShape`.
   * @internal
   */
  readonly isGuessedSchema?: boolean
  /** The struct whose fields are the new rows, if there is one. */
  readonly struct?: ResolvedStruct
}

/** Bytes to start a value of a format with. */
export interface Instance {
  /** Its name in a menu. For a structure of the catalog, that of its schema. */
  readonly label: string
  readonly bytes: Uint8Array
  /** Set if only requests, or only responses, hold it. */
  readonly side?: 'request' | 'response'
}

export interface NestedFormat {
  /** Stable: links and documents name a format by it. */
  readonly name: string
  /** Its name in a menu. */
  readonly label: string
  /** Its heading in a menu. */
  readonly group: 'plain' | 'groups' | 'security' | 'topics' | 'control' | 'files' | 'registry' | 'telemetry' | 'frames'
  /**
   * Whether the bytes look like this format: the version is known and the first lengths are possible. Then a field with
   * this format is opened, and problems inside are shown. A menu lists the formats that fit first.
   */
  readonly fits: (bytes: Uint8Array) => boolean
  /**
   * Adds rows over exactly `[start, end)` below the open row, in wire order and without gaps; bytes that cannot be read
   * become one `undecoded` row with a problem. Never throws on bytes.
   */
  readonly read: (tape: Tape, start: number, end: number, region: Region, around: Surroundings) => FormatResult
  /**
   * The smallest value of each form that the format has, the usual one first. The structure of `like` gets that version,
   * others their first.
   * @internal
   */
  readonly instances?: (like?: ResolvedMessage) => readonly Instance[]
}
