/** The events of connections to brokers, which the tap and the sender emit. */
export interface TappedConnection {
  /** `127.0.0.1:43122`. */
  readonly client: string
  /** The broker as the tap reaches it: `kafka-1:9092`. */
  readonly broker: string
}

/** Gets the bytes of one connection. */
export interface ConnectionWatcher {
  /**
   * The next bytes of one side, as that side sent them: addresses are not rewritten yet. They must not be changed or kept.
   * `time` is by `performance.now()`, and now by default.
   */
  readonly bytes: (isResponse: boolean, data: Uint8Array, time?: number) => void
  /** A side has sent FIN or RST. Only the first call counts: the tap passes it on, and the other side follows. */
  readonly closing?: (by: 'client' | 'broker', reset: boolean) => void
  readonly closed: () => void
}

export interface TapWatcher {
  readonly connected: (connection: TappedConnection) => ConnectionWatcher
  /** Gets a sentence for the user, such as why a connection to a broker failed. */
  readonly remark: (text: string) => void
}
