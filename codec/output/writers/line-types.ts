/** The objects of `frames` and `records` with `--format jsonl`. Programs depend on the names. */

/** A line of `wirescope frames --format jsonl`, as docs/json-output.md describes it. */
export interface FrameLine {
  /** The connection, numbered as Wireshark's `tcp.stream`. */
  readonly stream: number
  /** Null for a broker's files. */
  readonly dir: 'request' | 'response' | null
  /** Its index among the complete frames of its connection; null if it is incomplete. */
  readonly n: number | null
  readonly apiKey: number | null
  readonly apiName: string | null
  readonly version: number | null
  /** Only if a user's file decides the frame: its name. */
  readonly schemaFile?: string | undefined
  /** Only if the API or version is a guess. */
  readonly confidence?: 'could be'
  readonly correlationId: number | null
  /** In a paired response: the `n` of its request. */
  readonly request?: number | null | undefined
  /** Seconds since the first packet. */
  readonly t: number | null
  /** A masked byte is `**`. */
  readonly hex: string
  readonly size: number
  readonly complete: boolean
  /** Only if bytes are missing: their offsets in `hex`, and how many. The length is null if it is not known. */
  readonly gaps?: readonly { readonly at: number; readonly length: number | null }[]
  readonly problems: readonly string[]
  readonly client?: string
  readonly broker?: string
  readonly clientId: string | null
  readonly topics: readonly string[]
  readonly records: number
  readonly hasMoreRecords?: boolean
  readonly truncatedRecords?: number | undefined
  readonly errors: readonly { readonly code: number; readonly name: string }[]
  readonly latencyMs: number | null
  /** On a connection's last line. */
  readonly closed?: { readonly by: 'client' | 'broker'; readonly reset: boolean; readonly t: number | null }
  /** What the output lacks: exchanges that a filter left out, and the time after a tap ended. */
  readonly unseen?: {
    readonly version: number
    readonly exchanges?: number
    readonly gaps?: readonly {
      readonly scope: 'connection' | 'client' | 'all'
      readonly connection?: number
      readonly from: number
      readonly to: number
      readonly apiKeys: readonly number[]
    }[]
    readonly tapEnds?: readonly number[]
  }
}

/** One of the two can be null. A part of a broker's file, or a record that a tool printed, is a `request` alone. */
export interface ExchangePair {
  readonly request: FrameLine | null
  readonly response: FrameLine | null
}

/** A line of `wirescope records --format jsonl`, as docs/json-output.md describes it. Integers beyond 2^53 are strings. */
export interface RecordLine {
  readonly topic: string | null
  readonly topicId?: string
  readonly partition: number | null
  readonly offset: number | string | null
  /** In milliseconds. */
  readonly timestamp: number | string | null
  /** As `keyFormat` and `valueFormat` say: a string, parsed JSON, or hex for `bytes`. */
  readonly key: unknown
  readonly value: unknown
  readonly headers: readonly { readonly key: string; readonly value: string | null; readonly format: string | null }[]
  /** With `stream` and `n`, the frame that has the record. */
  readonly apiName: string
  readonly stream: number
  readonly n: number | null
  readonly keyFormat: string | null
  readonly keySchemaId: number | string | null
  readonly keyFraming?: string
  readonly keyType?: string
  readonly keyMatch?: string
  readonly keyProblem?: { readonly code: string; readonly message: string }
  readonly valueFormat: string | null
  readonly valueSchemaId: number | string | null
  readonly valueFraming?: string
  readonly valueType?: string
  readonly valueMatch?: string
  readonly valueProblem?: { readonly code: string; readonly message: string }
  readonly tombstone: boolean
  /** `commit`, `abort` or another type of control record. */
  readonly control: string | null
  /** False also if the end of the transaction was not seen. */
  readonly aborted: boolean
  /** Absent outside a transaction, and for control records and rejected ones. */
  readonly transaction?: 'committed' | 'aborted' | 'unknown'
  /** In a snapshot of the metadata log, `offset` only counts the snapshot's records. */
  readonly snapshot?: true
  readonly truncated?: true
  readonly wrongCrc?: true
  /** The error of a failed Produce request. */
  readonly error?: string
  readonly outcome?: 'rejected' | 'unknown'
}
