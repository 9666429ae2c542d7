/** Adjusts chunks that hold records, keys or values rather than frames, before and after they are identified. */
import { spliced } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { decodeAs } from '../../frame/decode.ts'
import { bareSpec, type FrameSpec, isFrame, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import type { InputChunk } from '../../input/model/parsed-input.ts'
import { hasSecrets } from '../../layout/secrets.ts'
import { NO_SCHEMAS } from '../../nested/values/types.ts'
import { RECORD_VALUE } from '../../nested/values/value-rows.ts'
import { measureRecordsLength } from '../../records/valid-records.ts'
import type { Identified } from '../identify/identify.ts'
import { requestAt } from '../possible-specs.ts'
import { isValueSpec, readAsValue } from '../recognise/value-reading.ts'

/** Notes the length before batches, which an encoder of a records field returns with them. It looks like a frame's size. */
export function withRecordsLength(chunk: InputChunk, { format = 'recordset' }: Partial<FrameSpec>): InputChunk {
  const width = format === 'recordset' && chunk.holes.length === 0 ? measureRecordsLength(chunk.bytes) : 0
  return width > 0 ? { ...chunk, recordsLengthWidth: width } : chunk
}

export const withoutRecordsLength = (chunk: InputChunk): InputChunk =>
  chunk.recordsLengthWidth === undefined ? chunk : { ...chunk, bytes: chunk.bytes.subarray(chunk.recordsLengthWidth) }

/**
 * Text that an exception or a traceback prints as a literal is a key or value. It was not sent to a Kafka port. So are
 * bytes that a log gives as data, if they would otherwise be nothing, or only a guess at a broken frame.
 */
export function literalAsValue(found: Identified, { isData, bytes }: InputChunk): Identified {
  const { chunk, start, end, foreign } = found.frame
  const isValue = foreign ? foreign.protocol === 'text' : isData === true && isUnexplained(found, bytes)
  if (!isValue) return found
  return { frame: { chunk, start, end, format: `reading:${RECORD_VALUE}`, sure: false, candidates: [] } }
}

/** What may be a broken login stays as it is, because a value would not be masked. */
function isUnexplained({ frame }: Identified, bytes: Uint8Array): boolean {
  const isBrokenGuess = isFrame(frame) && !frame.sure && frame.candidates[0]?.clean !== true
  if (!isBrokenGuess && frame.format !== UNRECOGNISED_FORMAT) return false
  return !hasSecrets(decodeAs(bytes.subarray(frame.start, frame.end), bareSpec(frame)))
}

/** A key or value gets its replacement characters back, because they show where its bytes stop being right. */
export function withReplacements(chunk: InputChunk, { format }: Partial<FrameSpec>, schemas = NO_SCHEMAS): InputChunk {
  const replaced = chunk.holes.filter(({ isReplaced }) => isReplaced)
  if (replaced.length === 0 || chunk.direction !== undefined || requestAt(chunk.bytes, 4)?.hasClientId) return chunk
  const bytes = spliced(
    chunk.bytes,
    replaced.map(({ at }) => ({ start: at, end: at, bytes: utf8Encode('\ufffd') })),
  )
  const isValue = format ? isValueSpec({ format }) : readAsValue(bytes, schemas).score >= 0
  return isValue && !startsLikeResponse(chunk.bytes, replaced.length) ? { ...chunk, bytes, holes: [] } : chunk
}

/** Whether the size is right if each replacement character stands for one byte. */
const startsLikeResponse = (bytes: Uint8Array, lost: number): boolean => int32At(bytes, 0) === bytes.length + lost - 4
