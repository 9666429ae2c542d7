/** Checks the input of the record encoders: it comes from outside, so it can differ from its type. */
import { EncodeError } from '../bytes/encode-error.ts'
import { describe } from '../bytes/scalars.ts'
import type { RecordBatch } from './value.ts'

const BIGINTS = ['baseOffset', 'baseTimestamp', 'maxTimestamp', 'producerId'] as const
const NUMBERS = ['attributes', 'lastOffsetDelta', 'partitionLeaderEpoch', 'producerEpoch', 'baseSequence'] as const

/**
 * Checks that the batch has records and that its other fields have the right type. Throws EncodeError. The writer
 * checks the ranges.
 */
export function checkBatch(batch: RecordBatch, path: string): void {
  checkObject(batch, () => path, 'a batch with records')
  if (!Array.isArray(batch.records)) throw new EncodeError(`${path}.records`, 'an array', describe(batch.records))
  for (const name of BIGINTS)
    if (batch[name] !== undefined && typeof batch[name] !== 'bigint')
      throw new EncodeError(`${path}.${name}`, 'a bigint', describe(batch[name]))
  for (const name of NUMBERS)
    if (batch[name] !== undefined && !Number.isInteger(batch[name]))
      throw new EncodeError(`${path}.${name}`, 'an integer', describe(batch[name]))
}

/**
 * Throws EncodeError if the value is not an object. `path` is a function, because making a text for each of many
 * records would take longer than writing them.
 */
export function checkObject(value: unknown, path: () => string, expected: string): void {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array)
    throw new EncodeError(path(), expected, describe(value))
}
