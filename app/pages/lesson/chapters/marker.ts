import { type FigureRow, set } from '../figure/figure.ts'
import { type Chapter, endOf } from './chapter.ts'

const PARTITION = 'body.Responses[0].Partitions[0]'
const DATA = `${PARTITION}.Records.batch[0]`
const CONTROL = `${PARTITION}.Records.batch[1]`
const KEY = `${CONTROL}.records[0].key`
const ABORTED = `${PARTITION}.AbortedTransactions`

const FETCH = { exchange: 'transaction-10', side: 'response' } as const
const fetched = (...fields: string[]): FigureRow[] => [{ ...FETCH, fields }]

/** The two places in which the response differs if the producer aborts. */
const ABORT = [set(`${KEY}.Type`, 0), set(ABORTED, [{ producerId: 0n, firstOffset: 23n }])]

export const MARKER: Chapter = {
  id: 'marker',
  lead: 'The records of a [transaction](glossary/#transaction) go into the log at once, before anyone knows how it will end. When it ends, the broker appends a marker, which says “commit” or “abort”.',
  ideas: [
    {
      heading: 'Commit or abort',
      text: 'A consumer has fetched two batches. The first holds the transaction’s record, “paid”. The second is the marker, and the key of its record tells how the transaction ended.',
      figure: {
        id: 'marker-type',
        question: 'Abort the transaction. What happens to “paid”?',
        rule: 'A marker’s Type is 1 for commit and 0 for abort. The marker changes no earlier record: an aborted record stays in the log until retention or compaction removes it.',
        rows: fetched(`${DATA}.crc`, `${DATA}.records[0].value`, `${CONTROL}.crc`, KEY),
        presets: [
          { label: 'Commit', answer: 'The marker’s Type is `00 01`, which commits the record before it.' },
          {
            label: 'Abort',
            edits: ABORT,
            answer:
              'Nothing happens to it: “paid” (`70 61 69 64`) stays in the log, and the broker still sends it to consumers. One bit decides the outcome: the marker’s Type is now `00 00`. The marker’s checksum therefore becomes `38 f5 f0 22`.',
          },
        ],
      },
    },
    {
      heading: 'What makes a batch a marker',
      text: 'A marker is a [control batch](glossary/#control-batch): the control bit in its attributes is set. Only a broker may write such a batch. A consumer reads it, but does not hand it to the application.',
      figure: {
        id: 'control-bit',
        question: 'Turn the control bit off. What is the marker now?',
        rule: 'Only the control bit tells a marker from an ordinary batch. A marker takes an offset like any record, so applications see a gap in the offsets.',
        rows: fetched(
          `${CONTROL}.baseOffset`,
          `${CONTROL}.attributes`,
          KEY,
          `${CONTROL}.records[0].value`,
          `${CONTROL}.compressedRecords`,
        ),
        presets: [
          {
            label: 'Control bit on',
            answer: 'The attributes `00 30` have two bits set: “transactional” and “control”.',
          },
          {
            label: 'Control bit off',
            edits: [set(`${CONTROL}.attributes`, 0x10)],
            answer:
              'With the attributes `00 10`, the marker is an ordinary record with the key `00 00 00 01`. A marker is stored like any record, and that is why it uses up offset 24.',
          },
        ],
      },
    },
    {
      heading: 'Who drops an aborted record',
      text: 'A consumer with the [isolation level](glossary/#isolation-level) read_committed must not deliver aborted records. But the marker comes after them, perhaps in a much later response. So the response to such a consumer lists the aborted transactions before the records.',
      figure: {
        id: 'aborted-list',
        question: 'Abort the transaction. How does the consumer find out in time?',
        rule: 'The broker sends aborted records too, and tells a read_committed consumer the producer id and the first offset of each aborted transaction. The consumer drops that producer’s records from this offset up to the abort marker.',
        rows: fetched(ABORTED),
        presets: [
          { label: 'Commit', answer: 'Nothing was aborted, so the array is empty, and its compact count is `01`.' },
          {
            label: 'Abort',
            edits: ABORT,
            answer:
              'The array gets one entry, so its compact count is `02`. The entry names producer 0 and the offset at which its transaction began. The broker only warns: the consumer itself drops the record at offset 23.',
          },
        ],
      },
    },
  ],
  ...FETCH,
  caption: 'A consumer fetches the partition after the transaction.',
  passages: [
    {
      from: 'size',
      text: 'A transaction can write to several partitions, and each of them gets a marker. This producer worked as producers did before Kafka 4.0. It got a producer id from its transaction [coordinator](glossary/#coordinator) with InitProducerId, registered the partition with AddPartitionsToTxn, produced, and finished with EndTxn. With transaction.version 2 (KIP-890), the broker registers the partitions for clients that support it, as [the story of a transaction](/learn/transaction/) shows.',
    },
    {
      from: 'body.Responses[0].Partitions',
      text: `The [last stable offset](glossary/#last-stable-offset) is where the first open transaction begins. No transaction is open here, so it equals the high watermark, {${PARTITION}.LastStableOffset}. A read_committed consumer gets no records from that offset on.`,
    },
    {
      from: DATA,
      text: `This batch belongs to the transaction. Its attributes are {${DATA}.attributes}, which means “transactional”, and the producer id says whose transaction it is. The record is “{${DATA}.records[0].value}”.`,
    },
    {
      from: CONTROL,
      text: `The broker wrote this marker. Its attributes are {${CONTROL}.attributes}, which means “transactional” and “control”. It also takes an offset, so applications see a gap in the offsets. The key of its record says that the transaction was committed.`,
    },
    endOf(PARTITION),
  ],
}
