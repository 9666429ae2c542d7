/** KafkaJS logs a failed response as a Buffer without its size and correlation id, on a line that says what it is. */
import { concat } from '../../bytes/byte-arrays.ts'
import { Writer } from '../../bytes/writer.ts'
import { getApi } from '../../catalog/apis.ts'
import { inRange } from '../../schema/versions.ts'
import type { Literal } from '../join-literals.ts'
import type { InputChunk } from '../parsed-input.ts'

const BEFORE_PAYLOAD =
  /Response\s\w+\(key:\s(\d{1,3}),\sversion:\s(\d{1,3})\).*correlationId\\?"?:\s?(\d{1,10}),\s*\\?"?payload\\?"?:\s?\{?\s*$/
/** The error's message stands between the name and the bytes. */
const MAX_DISTANCE = 2000

/** A frame for each Buffer, or undefined if one of them is not such a response. */
export function toKafkaJsResponses(text: string, buffers: readonly Literal[]): InputChunk[] | undefined {
  const chunks: InputChunk[] = []
  let from = 0
  for (const { sink, start, end } of buffers) {
    const [, key, version, id] = BEFORE_PAYLOAD.exec(text.slice(Math.max(from, start - MAX_DISTANCE), start)) ?? []
    const api = key === undefined ? undefined : getApi(Number(key))
    if (!api || !inRange(api.versions, Number(version))) return undefined
    const frame = { side: 'response', apiKey: api.apiKey, version: Number(version) } as const
    chunks.push({ ...withHeader(sink.chunk(), Number(id), start), direction: 'server', frame })
    from = end
  }
  return chunks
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
