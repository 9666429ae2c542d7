/** Recognises a record's key or value that was given without anything of Kafka around it. */
import { int32At } from '../bytes/numbers.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import { identify, IdentifyState, partsOf } from '../diagnose/identify.ts'
import type { InputChunk } from '../input/parsed-input.ts'
import type { Framing } from '../values/framing.ts'
import { isJsonDocument } from '../values/is-json.ts'
import { resolveValue } from '../values/resolve.ts'
import { NO_SCHEMAS } from '../values/types.ts'

const MAX_BYTES = 8 << 20

/**
 * A frame starts with 00 too. Read as a prefix, its size gives an id of 256 times as much, so only small ids and those of
 * Confluent Cloud speak for a value. The API key of a request makes the last byte 0.
 */
function hasLikelyId({ id, name }: Framing): boolean {
  if (typeof id === 'string') return true
  return id % 256 !== 0 && (id < (name === 'apicurio-2' ? 2 ** 16 : 2 ** 12) || (id > 100_000 && id < 110_000))
}

/** Whether text without any bytes in it is a JSON value, and not a line of a log. */
export const isJsonValue = (text: string): boolean =>
  text.length <= MAX_BYTES &&
  isJsonDocument(utf8Encode(text)) &&
  !/"(?:logger|correlationId|apiKey|hex)"\s*:/.test(text)

export function isLoneValue(chunks: readonly InputChunk[], schemas = NO_SCHEMAS): boolean {
  const [chunk] = chunks
  if (
    !chunk ||
    chunks.length > 1 ||
    chunk.direction !== undefined ||
    chunk.connection ||
    chunk.bytes.length > MAX_BYTES
  )
    return false
  const { bytes } = chunk
  const { format, framing, match, type, problem } = resolveValue(bytes, { schemas, part: 'value', isAlone: true })
  const isExact = type !== undefined && problem?.severity !== 'warning'
  if (format === 'json' || (isExact && match === 'id')) return true
  if (int32At(bytes, 0) === bytes.length - 4) return false
  const isLikely =
    isExact ||
    match === 'id' ||
    problem?.code === 'id-width' ||
    (framing ? hasLikelyId(framing) : type && bytes[0] !== 0)
  if (isLikely !== true) return false
  for (const { found } of identify(partsOf(chunks, {}), {}, new IdentifyState()))
    if (found) return found.frame.foreign ? isExact : !found.frame.sure
  return true
}
