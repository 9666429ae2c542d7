import { utf8Encode } from '../../../../codec/index.ts'
import { set } from '../figure/figure.ts'
import { type Chapter, endOf, PRODUCE_START, PRODUCED, repeatPing } from './chapter.ts'

const VALUE = '~.records[0].value'

export const BATCH: Chapter = {
  id: 'batch',
  lead: 'Records always travel in a [batch](record-batch/). What they have in common is written once, so that each record can be tiny.',
  ideas: [
    {
      heading: 'One record, eleven bytes',
      text: 'The numbers in a record look doubled: “ping” has four bytes, and its length is `08`. That is because the lowest bit holds the sign. This is called zigzag encoding.',
      figure: {
        id: 'record',
        question: 'In a compact string, 00 means null. Does it here?',
        rule: 'Inside a record, every length is zigzag-encoded, and is not stored plus one. An empty key or value has the length 0, and a null one has the length −1.',
        rows: [{ exchange: 'ping-3', base: PRODUCED, fields: ['~.records[0]'] }],
        presets: [
          { label: 'ping', answer: 'The record’s own length is doubled too: hex `14` is 20, and 10 bytes follow.' },
          {
            label: 'Empty',
            edits: [set(VALUE, utf8Encode(''))],
            answer: 'No. Here `00` is the length 0, so the value is empty.',
          },
          {
            label: 'Null',
            edits: [set(VALUE, null)],
            answer:
              'Null is the length −1, which zigzag writes as `01`. A compact string uses the same bytes for null and empty, but the other way round.',
          },
          {
            label: '64 letters',
            edits: [set(VALUE, utf8Encode('a'.repeat(64)))],
            answer: 'Twice 64 is 128, which no longer fits into one byte of a varint. The value’s length is `80 01`.',
          },
        ],
      },
    },
    {
      text: 'Zigzag maps 0, −1, 1, −2, 2 to 0, 1, 2, 3, 4, so that small negative numbers stay short. The result is written as a [varint](types/#VARINT).',
      figure: {
        id: 'zigzag',
        question: 'Type −64, and then 64. Which one still fits into a byte?',
        rule: 'So a positive number is doubled. A negative number loses its sign and is doubled, and then one is subtracted.',
        wireType: 'VARINT',
        answers: [
          { label: '-64', answer: '−64 still fits into one byte, `7f`.' },
          { label: '64', answer: '64 takes two bytes, `80 01`.' },
        ],
      },
    },
    {
      heading: 'One header for all records',
      text: 'The batch begins with a header. It says where the records are in the log, when they were made, and which producer sent them. The field magic is the version of the batch’s format: Kafka 0.11 introduced magic 2.',
      figure: {
        id: 'batch-header',
        question: 'A batch with one “ping” takes 72 bytes. How large is a batch with three?',
        rule: 'With magic 2, the header takes 61 bytes of overhead, however many records follow. Each record stores its time and its offset only as deltas: the differences from baseTimestamp and baseOffset.',
        rows: [
          {
            exchange: 'ping-3',
            base: PRODUCED,
            fields: [
              '~.baseOffset..~.recordCount',
              ...[0, 1, 2].map((i) => ({ fold: `~.records[${i}]`, name: `Record[${i}]` })),
              // What the reader gets by choosing a codec or an older magic.
              '~.compressedRecords',
              ...[0, 1, 2].map((i) => PRODUCED.replace('batch[0]', `message[${i}]`)),
            ],
          },
        ],
        presets: [
          { label: '1 record', answer: 'Of the 72 bytes, the record has only 11. The rest is the header.' },
          {
            label: '3 records',
            edits: [repeatPing(3)],
            answer:
              'Only 94 bytes: 61 for the header, and 11 for each record. batchLength counts the 82 that follow it.',
          },
        ],
      },
    },
    {
      heading: 'A record does not know its offset',
      text: 'It stores only its distance from the batch’s base offset. The producer writes 0 there, and the broker fills in the real number.',
      figure: {
        id: 'base-offset',
        question: 'Be the broker: store this batch at offset 5000. What must you rewrite?',
        rule: 'A record’s offset is baseOffset plus its offsetDelta. The checksum, a CRC-32C, covers only the bytes after it, from the attributes to the end of the batch, so it still matches when the broker has set baseOffset.',
        rows: [
          {
            exchange: 'batch-1',
            base: PRODUCED,
            fields: ['~.baseOffset', '~.crc', '~.records[0].offsetDelta', '~.records[1].offsetDelta'],
          },
        ],
        presets: [
          {
            label: 'As sent',
            answer:
              'The producer cannot know where in the log its batch will land. It sets baseOffset to 0, so the records have the offsets 0 and 1.',
          },
          {
            label: 'At offset 5000',
            edits: [set('~.baseOffset', 5000n)],
            answer:
              'One field moves both records. Even the checksum still matches, because it covers only what follows it.',
          },
        ],
      },
    },
  ],
  exchange: 'batch-1',
  side: 'request',
  caption: 'A producer sends two records with keys. The first has a header.',
  passages: [
    PRODUCE_START,
    {
      from: PRODUCED,
      text: `Each record stores its offset as a distance from baseOffset. The producer writes {${PRODUCED}.baseOffset}, and the broker assigns the real one. The broker also fills in partitionLeaderEpoch. The checksum, a CRC-32C, covers neither field, so by default the broker stores the rest of the batch unchanged.`,
    },
    {
      from: `${PRODUCED}.attributes`,
      text: 'The [attributes](record-batch/#attributes) say how the records are compressed and whether they belong to a transaction. Then come the offset delta of the last record, the first and the largest timestamp, and the fields with which an [idempotent producer](glossary/#idempotent-producer) avoids duplicates.',
    },
    {
      from: `${PRODUCED}.records[0]`,
      text: `The first record has the value “{${PRODUCED}.records[0].value}”. It ends with a record header, which is a name and a value that the application chooses.`,
    },
    {
      from: `${PRODUCED}.records[1]`,
      text: `The second record was written {${PRODUCED}.records[1].timestampDelta} ms later, and has the next offset. It stores only these two differences, as [varints](types/#VARINT) of one byte each.`,
      calculation: {
        title: 'Zigzag',
        text: 'This command decodes the byte of timestampDelta.',
        command: `n=$(({${PRODUCED}.records[1].timestampDelta:first}))\necho $((n >> 1 ^ -(n & 1)))`,
        result: `{${PRODUCED}.records[1].timestampDelta}`,
      },
    },
    endOf('body.TopicData[0].PartitionData[0]'),
  ],
}
