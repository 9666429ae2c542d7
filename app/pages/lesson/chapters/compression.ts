import { utf8Encode } from '../../../../codec/index.ts'
import { type FigureRow, set } from '../figure/figure.ts'
import { type Chapter, endOf, PRODUCE_START, PRODUCED, repeatPing } from './chapter.ts'

const STREAM = `${PRODUCED}.compressedRecords`

const inCodec = (label: string, attributes: number): FigureRow => ({
  label,
  exchange: 'ping-3',
  base: PRODUCED,
  edits: [set('~.attributes', attributes)],
  fields: ['~.attributes', { fold: '~.records[0]..~', name: 'records' }, STREAM],
})

export const COMPRESSION: Chapter = {
  id: 'compression',
  lead: 'A producer can compress what it sends ([compression.type](settings/#compression.type)). It compresses all records of a batch together. By default, the broker stores and serves them compressed.',
  ideas: [
    {
      heading: 'The same batch, three times',
      text: 'Every record is “ping”. The lowest three bits of the attributes name the codec: 0 is none, 1\u00a0is gzip, 2 is snappy, 3 is lz4 and 4 is zstd.',
      figure: {
        id: 'codecs',
        question: 'gzip wins with 500 records. Which row wins with one?',
        rule: 'A codec compresses one batch at a time, and adds a header of its own. So a large batch of similar records shrinks, but a tiny batch can grow.',
        isReadOnly: true,
        rows: [inCodec('None', 0), inCodec('gzip', 1), inCodec('lz4', 3)],
        bar: { path: PRODUCED, name: 'whole batch' },
        presets: [
          {
            label: '500 records',
            edits: [repeatPing(500)],
            answer:
              'The records repeat each other, so gzip shrinks the batch from 5997 bytes to 1009, and lz4 to 2100.',
          },
          {
            label: '20 records',
            edits: [repeatPing(20)],
            answer: 'A smaller batch gains less. gzip shrinks it from 281 bytes to 143, and lz4 to 172.',
          },
          {
            label: '1 record',
            answer: 'The uncompressed one. Each codec adds a header of its own, and finds nothing that repeats.',
          },
        ],
      },
    },
    {
      heading: 'Inside are ordinary records',
      text: 'This batch has 20 records. Its header stays readable. Everything after it is one stream, so a consumer cannot reach the last record without decompressing the nineteen before it.',
      figure: {
        id: 'stream',
        question: 'Change one letter of the last record. Does the stream keep its 82 bytes?',
        rule: 'The records of a batch are compressed as one stream. To change one record, all of them must be compressed again, and the size of the stream depends on how much in them repeats.',
        isDecompressed: true,
        rows: [{ exchange: 'compression-1', base: PRODUCED, fields: ['~.recordCount', STREAM, '~.records[19]'] }],
        presets: [
          {
            label: 'ping',
            answer: 'The 82 bytes of the stream hold 20 records, which have 220 bytes when they are decompressed.',
          },
          {
            label: 'pong',
            edits: [set('~.records[19].value', utf8Encode('pong'))],
            answer:
              'It grows to 84. gzip writes each repeated “ping” as a reference to an earlier one, and “pong” is new.',
          },
        ],
      },
    },
  ],
  exchange: 'compression-1',
  side: 'request',
  caption: 'A producer sends “ping” twenty times in one batch.',
  passages: [
    PRODUCE_START,
    {
      from: PRODUCED,
      text: 'The [batch header](record-batch/#batch) is never compressed, so offsets, CRC and record count can be read without decompressing.',
    },
    {
      from: `${PRODUCED}.attributes`,
      text: `The attributes name gzip, so a consumer knows how to decompress the {${PRODUCED}.recordCount} records.`,
    },
    {
      from: STREAM,
      text: 'All records together are one gzip stream. Its first two bytes are always `1f 8b`. Choose Decompress to see the records inside.',
      calculation: {
        title: 'Decompress it yourself',
        text: 'Click the byte count above to save the frame. This command then counts the bytes of the decompressed records.',
        command: `tail -c +$(({${STREAM}:start} + 1)) FILE | head -c $(({${STREAM}:end} - {${STREAM}:start})) | gzip -dc | wc -c`,
        result: '220',
      },
    },
    endOf('body.TopicData[0].PartitionData[0]'),
  ],
}
