/**
 * Reads the records fields of messages. The decoder gets it as an argument, because it does not know record batches.
 */
import type { Side } from './header.ts'
import type { RecordsReader } from '../message/decode.ts'
import { readRecordSet } from '../records/decode.ts'
import { readUnaligned } from '../records/unaligned.ts'

/**
 * A truncated last batch is normal in a response, because a broker stops at a byte limit; in a request it is an error.
 */
export const recordsReader =
  (side: Side): RecordsReader =>
  (tape, start, end, name, isTruncated) => {
    if (name === 'UnalignedRecords') readUnaligned(tape, start, end)
    else readRecordSet(tape, start, end, side === 'response' ? 'info' : isTruncated ? 'incomplete' : 'error')
  }
