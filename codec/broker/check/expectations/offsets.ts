/** What Produce and ListOffsets must say of a partition. */
import { ERROR } from '../../../catalog/api-keys.ts'
import type { Field } from '../../../rules/field.ts'
import { expectOk, served } from '../outcomes.ts'
import { expectKnownOrUnknown, type LogKnowledge, type Warn, wrong } from './knowledge.ts'

/** The timestamps of ListOffsets that ask for the ends of a log. */
export const [LATEST, EARLIEST] = [-1, -2]
/** Those that ask for the newest record (v7), and for the start of the local log (v8). */
export const [MAX_TIMESTAMP, EARLIEST_LOCAL] = [-3, -4]
/** Timestamps in this range are probably in seconds (2001 to 2286): as milliseconds, they would be early in 1970. */
const UNIX_SECONDS = { min: 1e9, max: 1e10 }

export const SERVED = served('The request is valid and the partition exists')

function expectKnownEnd(field: Field, end: LogKnowledge['end']): void {
  if (end && field.number !== end.offset)
    throw wrong(field, `${field.name} is ${field.number}, but by ${end.source} it should be ${end.offset}.`)
}

export function expectAppended(result: Field, { minEnd = 0, end }: LogKnowledge, warn: Warn): void {
  const ifCorrupt = 'The batch is valid. Its CRC is CRC-32C, over the bytes from the attributes to the end.'
  expectOk(result, [[ERROR.CORRUPT_MESSAGE, ifCorrupt], ...SERVED])
  const [time, errors, offset] = [result.get('LogAppendTimeMs'), result.get('RecordErrors'), result.get('BaseOffset')]
  if (time.number !== -1 && time.number <= 0)
    warn(
      wrong(
        time,
        'The producer would take the append time as its record’s timestamp, but this value is no real time.',
        true,
      ),
    )
  if (time.number >= UNIX_SECONDS.min && time.number < UNIX_SECONDS.max)
    warn(wrong(time, 'The append time looks like seconds. Kafka’s timestamps are in milliseconds.', true))
  expectKnownOrUnknown(result.get('LogStartOffset'), 'An offset', warn)
  if (errors.elements.length > 0)
    warn(wrong(errors, 'The batch was accepted, so none of its records has an error.', true))
  if (offset.number >= 0 && offset.number < minEnd)
    throw wrong(offset, 'An earlier record is already in the log, so this batch comes after it.')
  expectKnownEnd(offset, end)
}

/** For a high watermark, or the latest offset. */
export function expectLogEnd(field: Field, { minEnd = 0, whyFilled = '', isEmpty, end }: LogKnowledge): void {
  if (isEmpty === true && field.number !== 0)
    throw wrong(field, 'An empty partition starts and ends at the offset that its first record will get.')
  if (field.number >= 0 && field.number < minEnd)
    throw wrong(field, `The log ends too early: each record takes an offset. ${whyFilled}`.trimEnd())
  expectKnownEnd(field, end)
}

export function expectPosition(result: Field, timestamp: number, log: LogKnowledge): void {
  expectOk(result, SERVED)
  if (timestamp === LATEST || log.isEmpty === true) expectLogEnd(result.get('Offset'), log)
}
