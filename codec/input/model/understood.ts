/** What a text without bytes says. The readers are in `prose/`. */

/** The meaning of four bytes that a program read as a size. */
export interface SizeMeaning {
  readonly protocol: 'http' | 'http-request' | 'http2' | 'tls' | 'ssh' | 'amqp' | 'line-breaks' | 'text'
  /** The four bytes as text, or for TLS the kind of record, such as `handshake`. */
  readonly text: string
  /** For TLS, such as `TLS 1.2`. */
  readonly version?: string
  /** Eight hex digits. */
  readonly hex: string
}

/** One thing that a text without bytes says. */
export interface InputFact {
  readonly name: string
  readonly value: string
  /** What a number really is, such as the text `HTTP` that was read as a size. */
  readonly meaning?: SizeMeaning
  readonly line: number
}

/** A text that has no bytes but can be understood. */
export interface Understood {
  readonly kind: 'kafka-dump-log' | 'size-in-message' | 'unsupported-version'
  readonly facts: readonly InputFact[]
}
