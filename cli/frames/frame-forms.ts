/** The formats that write each frame, not a line for each exchange. */
import { maskFrame, PcapngWriter } from '../../codec/index.ts'
import type { Connection, FrameList, Gap } from '../../codec/index.ts'
import { UsageError } from '../usage-error.ts'
import { ClientIds } from './client-ids.ts'
import { frameObject } from './frame-object.ts'

export interface FrameForm {
  /** What the output begins with. */
  readonly head?: Uint8Array
  /** Takes each frame when it is added to the list. The result is called if the filter lets the frame through. */
  readonly take: (index: number, bytes: Uint8Array, gaps: readonly Gap[]) => () => string | Uint8Array
  /** What follows the last frame of a connection. */
  readonly close?: (connection: Connection) => Uint8Array | undefined
}

/** Requests that can still get an answer; those with acks=0 never do. */
const MOST_WAITING = 100_000

export const FRAME_FORMS = { jsonl: jsonLines, pcapng: packets, raw: plainFrames } as const

/** Not for terminals. */
export const BINARY_FORMS: readonly string[] = ['pcapng', 'raw']

function jsonLines(list: FrameList, showSecrets: boolean): FrameForm {
  const clients = new ClientIds()
  /** Complete frames of each connection. */
  const counts: number[] = []
  /** The numbers of requests without an answer. */
  const numbers = new Map<number, number>()
  return {
    take: (index, bytes, gaps) => {
      const connection = list.connection(index)
      const count = counts[connection] ?? 0
      const n = list.isComplete(index) ? count : null
      if (n !== null) counts[connection] = count + 1
      const partner = list.isResponse(index) ? list.partner(index) : -1
      const request = numbers.get(partner)
      numbers.delete(partner)
      if (n !== null && !list.isResponse(index)) numbers.set(index, n)
      if (numbers.size > MOST_WAITING) numbers.delete(numbers.keys().next().value!)
      const line = `${frameObject(list, index, bytes, gaps, { n, request, showSecrets, clients })}\n`
      return () => line
    },
  }
}

function packets(list: FrameList, showSecrets: boolean): FrameForm {
  const writer = new PcapngWriter(list)
  return {
    head: writer.head,
    close: (connection) => connection.closed && writer.close(connection, list.start + connection.closed.time),
    take: (index, bytes, gaps) => {
      if (!['message', 'sasl-token'].includes(list.kind(index)))
        throw new UsageError('this is a file of a broker, not traffic; --format raw writes its parts')
      const connection = list.connections[list.connection(index)]!
      const shown = showSecrets ? bytes : maskFrame(list, index, bytes)
      return () => writer.frame(connection, list.isResponse(index), list.start + list.time(index), shown, gaps)
    },
  }
}

function plainFrames(list: FrameList, showSecrets: boolean): FrameForm {
  return {
    take: (index, bytes) => {
      const shown = showSecrets ? bytes : maskFrame(list, index, bytes)
      return () => shown
    },
  }
}
