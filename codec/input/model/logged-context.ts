/** What the lines of a log say besides their messages. `logs/line-context.ts` reads it. */

/** The Java client has at most one connection to a node, which is a broker, a bootstrap address or a coordinator. */
export interface LoggedNode {
  /** Its container, and what it puts before its lines, such as `[Producer clientId=a]`. Replicas share the latter. */
  readonly client: string
  readonly id: string
}

/** What a line says about its message. Times are in microseconds. */
export interface LineContext {
  /** As `parsePrefixTime` counts. */
  readonly time?: number | undefined
  /** In a broker's log: its name for the connection, and how long before the line the request arrived. */
  readonly connection?: string | undefined
  readonly age?: number | undefined
  /** In a client's log: where the message went or came from, and how long the client waits for the response. */
  readonly node?: LoggedNode
  readonly timeout?: number | undefined
  readonly exchange?: LoggedExchange | undefined
}

export interface LoggedExchange {
  /** Its API, correlation id and client. A restart repeats it. */
  readonly id: string
  /** Whether the line quotes a response inside a `ClientResponse`. */
  readonly isQuoted: boolean
}

/** A line of the Java client about a node. */
export interface NodeEvent {
  readonly kind: 'address' | 'attempt' | 'connected' | 'failed' | 'disconnected' | 'closed'
  readonly node: LoggedNode
  readonly address: string | undefined
  readonly time: number | undefined
  /** How many messages the text has before it. */
  readonly position: number
}
