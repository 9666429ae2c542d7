/** KafkaJS logs a failed response as a Buffer without its size and correlation id, on a line that says what it is. */
import { concat } from '../../bytes/byte-arrays.ts'
import { Writer } from '../../bytes/writer.ts'
import { getApi } from '../../catalog/apis.ts'
import { inRange } from '../../schema/versions.ts'
import { inTextOrder } from '../model/claims.ts'
import { chunksOf, type Literal } from '../proof/join-literals.ts'
import type { InputChunk } from '../model/parsed-input.ts'

const BEFORE_PAYLOAD =
  /Response\s\w+\(key:\s(\d{1,3}),\sversion:\s(\d{1,3})\).*correlationId\\?"?:\s?(\d{1,10}),\s*\\?"?payload\\?"?:\s?\{?\s*$/
/** The error's message stands between the name and the bytes. */
const MAX_DISTANCE = 2000

/** The frame of a Buffer that is such a response. Its line begins no earlier than `from`. */
function toResponse(text: string, from: number, { sink, start }: Literal): InputChunk | undefined {
  const [, key, version, id] = BEFORE_PAYLOAD.exec(text.slice(Math.max(from, start - MAX_DISTANCE), start)) ?? []
  const api = key === undefined ? undefined : getApi(Number(key))
  if (!api || !inRange(api.versions, Number(version))) return undefined
  const frame = { side: 'response', apiKey: api.apiKey, version: Number(version) } as const
  return { ...withHeader(sink.chunk(), Number(id), start), direction: 'server', frame }
}

/** The chunks of a text's Buffers. The same log has others too, such as the subscriptions of a group. */
export function chunksOfBuffers(text: string, buffers: readonly Literal[]): InputChunk[] {
  const responses = buffers.map((buffer, i) => toResponse(text, buffers[i - 1]?.end ?? 0, buffer))
  const others = buffers.filter((_, i) => !responses[i])
  const frames = responses.filter((response) => response !== undefined)
  return others.length === 0 ? frames : inTextOrder(frames, chunksOf(text, others))
}

/** The size of a truncated payload is not known, so a hole stands in its place. */
function withHeader({ bytes, holes, spans, extent }: InputChunk, correlationId: number, start: number): InputChunk {
  const isWhole = holes.length === 0
  const writer = new Writer()
  if (isWhole) writer.int32(4 + bytes.length)
  writer.int32(correlationId | 0)
  const head = writer.finish()
  const shifted = holes.map((hole) => ({ ...hole, at: hole.at + head.length }))
  return {
    bytes: concat([head, bytes]),
    extent,
    holes: isWhole ? [] : [{ at: 0, length: 4 }, ...shifted],
    ...(spans && { spans: [...Array<number>(2 * head.length).fill(start), ...spans] }),
  }
}
