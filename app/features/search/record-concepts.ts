/** Concepts of the record format and of idempotent producers, for the search. */
import { BATCH_PATH, PRODUCE, RECORD_PATH, type Concept } from './concepts.ts'

export const RECORD_CONCEPTS: readonly Concept[] = [
  {
    name: 'Record batch',
    about: 'Records with a common header of 61 bytes.',
    ...PRODUCE,
    path: BATCH_PATH,
  },
  {
    name: 'Record',
    about: 'A record has a key and a value. Its timestamp and offset are stored relative to its batch.',
    ...PRODUCE,
    path: RECORD_PATH,
  },
  {
    name: 'Tombstone',
    about: 'A record with a key and a null value, whose length is -1: compaction then deletes the key.',
    ...PRODUCE,
    path: `${BATCH_PATH}.records[3].value`,
  },
  {
    name: 'Control record',
    about: 'The broker writes this record at the end of a transaction. Bit 5 in the attributes of its batch marks it.',
    ...PRODUCE,
    path: `${BATCH_PATH}.attributes`,
  },
  {
    name: 'Record header',
    about: 'A name and a value that are sent with a record.',
    ...PRODUCE,
    path: `${RECORD_PATH}.headers[0]`,
  },
  {
    name: 'CRC',
    about: 'The CRC-32C of everything in the batch after it.',
    ...PRODUCE,
    path: `${BATCH_PATH}.crc`,
  },
  {
    name: 'Magic',
    about: 'The version of the record format, always 2 since Kafka 0.11.',
    ...PRODUCE,
    path: `${BATCH_PATH}.magic`,
  },
  {
    name: 'Compression',
    about: 'Three bits in the attributes of a batch name the codec of its records.',
    ...PRODUCE,
    path: `${BATCH_PATH}.attributes`,
  },
  {
    name: 'Idempotence',
    about: 'Sequence numbers let the broker drop the duplicates that retries cause.',
    ...PRODUCE,
    path: `${BATCH_PATH}.baseSequence`,
  },
  {
    name: 'Producer id',
    about: 'Identifies a producer, so that the broker can find duplicates and gaps in its batches.',
    ...PRODUCE,
    path: `${BATCH_PATH}.producerId`,
  },
  {
    name: 'Offset delta',
    about: 'A record’s offset minus the base offset of its batch.',
    ...PRODUCE,
    path: `${RECORD_PATH}.offsetDelta`,
  },
  {
    name: 'Timestamp delta',
    about: 'Milliseconds after the base timestamp of the batch.',
    ...PRODUCE,
    path: `${RECORD_PATH}.timestampDelta`,
  },
]
