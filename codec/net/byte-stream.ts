/** A connection, and the interface through which its bytes pass from stage to stage. */
import type { SkippedCounts } from './skipped.ts'

/** One side of a connection: 0 is the one that was seen first. */
export type Peer = 0 | 1

/** The endpoints of a connection, and what is known about it. */
export interface Connection {
  /** @internal For a log segment without its partition's folder. Set before its first batch is listed. */
  looseLog?: LooseLog
  /** @internal For a broker's file, if the list has another folder of its partition before. */
  otherFolder?: OtherFolder | undefined
  /** @internal For a broker's file: its entry in `FrameList.logStarts`. */
  logStart?: number | undefined
  /** @internal For a broker's file: its entry in `FrameList.folderNames`. */
  folderName?: string | undefined
  /** @internal For a broker's file: its entry in `FrameList.lostOffsets`. */
  lostOffsets?: readonly number[]
  /** @internal For a log segment: the offset after the last batch so far. */
  endOffset?: number
  /** Connections are numbered by their first packet, like Wireshark's TCP streams. */
  readonly index: number
  /** `10.0.0.7:43122` for each side; empty if unknown. */
  readonly names: readonly [string, string]
  /** The side that sends requests, once that is known. */
  client?: Peer
  /** What it carries if that is not Kafka. */
  protocol?: 'tls' | 'other'
  /** Set if it starts with a TLS record. Once decrypted, its `protocol` is that of the plaintext. */
  tls?: TlsOutcome
  /** For another protocol: whether the server never sent a byte. */
  isSilent?: boolean
  /** From its first request; empty if that has none. */
  clientId?: string
  /** When it was first seen, in microseconds since the start of the list. */
  readonly time?: number
  /** Why it never opened: the other side refused it, or did not respond. */
  failure?: 'refused' | 'unanswered' | undefined
  /** Whether more frames can follow, as far as the source knows. */
  readonly isOpen?: boolean
  /** Who closed or reset it, and when. It is set after its last frame. */
  closed?: ConnectionClose
  /** Its share of `FrameList.skipped`. */
  skipped?: SkippedCounts
  /**
   * When bytes of it are missing, in order.
   * @internal
   */
  gaps?: ConnectionGap[]
  /**
   * When exchanges of it were left out of a saved file.
   * @internal
   */
  omitted?: ExchangeGap[]
  /**
   * Whether all its bytes so far were read as frames, from its start. Then what the input lacks was never sent.
   * @internal
   */
  isWhole?: boolean
  /**
   * Whether a lost frame would leave a gap. In a capture that was written from a list of frames, it leaves none.
   * @internal
   */
  showsLoss?: boolean
  /**
   * Whether it was opened before its packet capture began.
   * @internal
   */
  isOlderThanCapture?: boolean
}

/** Times are in microseconds since the start of the list. */
export interface ConnectionGap {
  from: number
  to: number
  /** Whether whole frames can be missing, and not only a part of one. */
  hidesFrames: boolean
}

/** A time in which whole exchanges are missing. */
export interface ExchangeGap {
  readonly from: number
  readonly to: number
  /** Their APIs; -1 stands for an unknown one. */
  readonly apiKeys: readonly number[]
}

/** Further gaps extend the last one. */
const MAX_GAPS = 1000

export function addGap(connection: Connection, gap: ConnectionGap): void {
  const gaps = (connection.gaps ??= [])
  const last = gaps.at(-1)
  const continues = last?.hidesFrames === gap.hidesFrames && gap.from <= last.to
  if (!last || (!continues && gaps.length < MAX_GAPS)) gaps.push(gap)
  else {
    last.from = Math.min(last.from, gap.from)
    last.to = Math.max(last.to, gap.to)
    last.hidesFrames ||= gap.hidesFrames
  }
}

export type TlsProblem =
  | 'no-key'
  | 'wrong-key'
  | 'no-handshake'
  | 'handshake-failed'
  | 'handshake-unfinished'
  | 'packets-missing'
  | 'unsupported'

/** Final when the connection has ended. */
export interface TlsOutcome {
  /** Why it stays encrypted. */
  readonly problem?: TlsProblem | undefined
  /** The name of an unsupported version or cipher suite. */
  readonly unsupported?: string | undefined
  /** Records of a decrypted connection that failed authentication. */
  readonly failedRecords: number
  readonly failure?: TlsFailure | undefined
}

/** A handshake that one side has ended. */
export interface TlsFailure {
  readonly by: 'client' | 'broker'
  /** The number of the alert, if it is readable. */
  readonly alert?: number
  /** Whether there is a record that is, or can only be, an alert. */
  readonly hasAlert: boolean
}

/** The first FIN or RST of a connection. */
export interface ConnectionClose {
  readonly by: 'client' | 'broker'
  readonly reset: boolean
  /** Microseconds since the start of the list. */
  readonly time: number
}

/** A close as the transport sees it, which may not know which side is the client. */
export interface PeerClose extends Omit<ConnectionClose, 'by'> {
  readonly peer: Peer
}

/**
 * Where bytes come from, so that they can be read again. `place` is the position of their packet or record in the
 * input: an offset in a file, or an index in a text. A source reuses one object for all calls.
 */
export interface Origin {
  /** Microseconds since the start of the list. */
  time: number
  place: number
  /** The position of the first byte in its stream, such as its TCP sequence number, or within its `place`. */
  mark: number
  /** @internal Whether the tap has marked these bytes as the last of a frame whose size is too large. */
  endsFrame?: boolean
}

/** Receives both directions of a connection, each in order. A stage is a `ByteStream` that writes to another. */
export interface ByteStream {
  /** The connection starts with the next bytes. Not called if its start is missing. */
  begin(client: Peer): void
  /** Data. The bytes and `origin` may be overwritten after the call. */
  push(peer: Peer, data: Uint8Array, start: number, end: number, origin: Origin): void
  /** A gap: bytes that were sent but not captured. If the length is an estimate, no frame continues after it. */
  miss(peer: Peer, length: number, time: number, isEstimate?: boolean): void
  /** The end. Without `close`, the input ended while the connection was open. */
  end(time: number, close?: PeerClose): void
}

export const PEERS: readonly Peer[] = [0, 1]

export const otherPeer = (peer: Peer): Peer => (peer === 0 ? 1 : 0)

/** One spelling for an address. */
export const normaliseAddress = (address: string): string =>
  address.replace(/[[\]]/g, '').replace(/^(?:localhost|::1|0:0:0:0:0:0:0:1):(?=\d+$)/i, '127.0.0.1:')

/** `host:port` of both sides. */
export const endpointsOf = ({
  names,
  client = 0,
}: Connection): { readonly client: string; readonly broker: string } => ({
  client: names[client],
  broker: names[otherPeer(client)],
})

export const hostOf = (address: string): string => address.slice(0, Math.max(0, address.lastIndexOf(':')))

export const portOf = (address: string): number => Number(address.slice(address.lastIndexOf(':') + 1))

/** A further folder of a partition, such as that of another replica. */
export interface OtherFolder {
  /** Unique within the list. */
  readonly name: string
}

/** Log segments without their partition's folder, whose offsets continue each other. */
export interface LooseLog {
  /** That of its first file, made unique. */
  readonly name: string
  readonly startOffset: number
  /** The offset after the last batch so far. */
  endOffset: number
  segments: number
  /** An internal topic of Kafka, if the records show it. */
  topic: string | undefined
}
