/** The size and the correlation id of a response are known without decoding, so they are judged first, and with certainty. */
import { viewOf } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { Fault } from './outcomes.ts'
import type { SentRequest } from './requests.ts'

type Asked = Pick<SentRequest, 'id' | 'bytes' | 'hasAcks0'>

export const SIZE_BYTES = 4
/** A size and a correlation id. */
export const HEAD_BYTES = 8
/** A longer response is not read. */
export const MAX_RESPONSE_BYTES = 64 * 2 ** 20
/** A socket's buffer holds at least this much, so a shorter response was not truncated by a partial write. */
const MIN_PARTIAL_WRITE = 4096

const SIZE = { path: 'size', start: 0, end: SIZE_BYTES }
const CORRELATION_ID = { path: 'header.correlationId', start: SIZE_BYTES, end: HEAD_BYTES }

const littleEndianAt = (bytes: Uint8Array, at: number): number => viewOf(bytes).getInt32(at, true)

export const isWholeFrame = (head: Uint8Array, length: number): boolean =>
  length >= HEAD_BYTES && int32At(head, 0) >= SIZE_BYTES && length >= SIZE_BYTES + int32At(head, 0)

/** The mistake that gives this size, if `length` bytes are the whole response. */
export function findSizeCause(head: Uint8Array, length: number): string | undefined {
  const [size, rest] = [int32At(head, 0), length - SIZE_BYTES]
  if (size === length) return 'The size counts itself. It must count only the bytes after it.'
  if (littleEndianAt(head, 0) === rest) return 'The size is little-endian. Kafka is big-endian.'
  if (size === rest - 4) return 'The size is not the number of bytes after it: it leaves out the correlation id.'
  return undefined
}

/** `isLast`: no other response is due after it, so further bytes are part of it. */
export function findSizeFault(
  bytes: Uint8Array,
  { name, id }: Pick<SentRequest, 'name' | 'id'>,
  isLast: boolean,
): Fault | undefined {
  const details = { at: SIZE, key: 'size' }
  if (bytes.length >= SIZE_BYTES && int32At(bytes, 0) === id)
    return new Fault('The response starts with the correlation id.', {
      ...details,
      cause: 'The size is missing. Every frame starts with its size.',
    })
  if (bytes.length < HEAD_BYTES)
    return new Fault(
      `The response to ${name} has ${formatQuantity(bytes.length, 'byte')}, too few for a size and a correlation id.`,
      details,
    )
  const [size, rest] = [int32At(bytes, 0), bytes.length - SIZE_BYTES]
  const hasExcess = isLast && int32At(bytes, SIZE_BYTES) === id && rest > size
  if (isWholeFrame(bytes, bytes.length) && !hasExcess) return undefined
  const isPartialWrite = size > rest && rest >= MIN_PARTIAL_WRITE && size <= MAX_RESPONSE_BYTES
  const hasNewline = size === rest - 1 && bytes.at(-1) === 0x0a
  const otherCause = isPartialWrite ? 'One write to a socket may send only a part.' : undefined
  const cause = findSizeCause(bytes, bytes.length) ?? (hasNewline ? 'A newline follows the frame.' : otherCause)
  const actual =
    size > MAX_RESPONSE_BYTES && cause === undefined
      ? `The size of the response to ${name} is ${size}, over the limit of 64 MiB.`
      : `The size of the response to ${name} is ${size}, but ${formatQuantity(rest, 'byte')} came after it.`
  return new Fault(actual, { ...details, cause })
}

/** `sent` are the requests of the same connection, in order. */
export function findIdFault(bytes: Uint8Array, request: Asked, sent: readonly Asked[]): Fault | undefined {
  const id = int32At(bytes, SIZE_BYTES)
  if (id === request.id) return undefined
  const other = sent.find((one) => one.id === id)
  const isEarly = other !== undefined && sent.indexOf(other) > sent.indexOf(request)
  // The report shows the request that got the response, which is not the one whose response is due.
  const actual = isEarly
    ? `This request gets a response, with its correlation id ${id}. The earlier request, ${request.id}, has none yet.`
    : `The correlation id is ${id}, but the request has ${request.id}.`
  const withCause = (cause: string, key?: string): Fault => new Fault(actual, { at: CORRELATION_ID, cause, key })
  if (other?.hasAcks0 === true)
    return new Fault(
      `The broker responds to Produce with Acks 0: the response has that request’s correlation id, ${id}.`,
      {
        at: CORRELATION_ID,
        cause: 'Produce with Acks 0 must get none: a client takes it for the response to its next request.',
      },
    )
  if (isEarly) return withCause('That is the response to a later request: responses are out of order.', 'order')
  return withCause(explainId(bytes, request, other), 'correlation-id')
}

function explainId(bytes: Uint8Array, request: Asked, earlier: Asked | undefined): string {
  if (earlier) return 'That is the id of an earlier request of this connection.'
  if (littleEndianAt(bytes, SIZE_BYTES) === request.id)
    return 'The correlation id is little-endian. Kafka is big-endian.'
  if (int32At(bytes, SIZE_BYTES) === int32At(request.bytes, SIZE_BYTES))
    return 'That is the API key and the version. A response header has neither.'
  return 'The correlation id is not that of this request. Copy all four bytes from the request’s header.'
}
