/** One batch before the log cleaner, after its first pass, and after its tombstone has expired (KIP-534). */
import type { Story, Variant } from '../story.ts'

const FROM_START = { request: 'Fetch', where: { FetchOffset: 0 }, withResponse: true } as const

const compaction: Variant = {
  id: 'compaction',
  label: 'Compaction',
  recording: 'compaction',
  lanes: [
    ['pricing', 'producer'],
    ['Broker 1', 'leads prices'],
    ['shop-1', 'reads first'],
    ['shop-2', 'reads later'],
    ['shop-3', 'reads last'],
  ],
  state: ['partition:prices-0'],
  cells: 'key=value',
  omit: ['prices-0', 'epoch', 'sequence', 'Acks', 'HighWatermark'],
  intro: [
    'In the topic “prices”, each record has a product as its key and a price as its value. A new consumer needs only the latest price of each product. Keeping every change would fill the disk, but deleting by age would lose the prices that rarely change.',
    '[Compaction](glossary/#compaction) keeps the latest record of each key. The log cleaner does the work, in the background of each [broker](glossary/#broker) that stores the partition. It sends nothing over the network, so we read the same partition three times and compare.',
  ],
  steps: [
    {
      id: 'batch',
      title: 'Six records travel in one batch',
      text: 'A producer sends records in [batches](glossary/#record-batch), and the broker stores each batch as a unit. This one has {write.recordCount:word} records, and the keys apple and pear occur twice. The second pear has a null value: it is a [tombstone](glossary/#tombstone), which means “this key is deleted”.',
      arrows: { write: { request: 'Produce', withResponse: true } },
      bytes: [
        {
          of: 'write',
          fields: ['records[4].key', 'records[4].value'],
          context: ['recordCount', 'records[1].key', 'records[1].value'],
        },
      ],
    },
    {
      id: 'before',
      title: 'At first, a consumer gets everything',
      text: 'Compaction does not happen on writing, so shop-1 gets all {before.response.recordCount:word} records. The batch stores a base [offset](glossary/#offset), and each record stores its distance from that in `offsetDelta`. Here the base is {before.response.baseOffset}.',
      arrows: { before: { ...FROM_START, from: 'shop-1' } },
      bytes: [{ of: 'before.response', fields: ['offsetDelta'], context: ['baseOffset', 'records.key'] }],
    },
    {
      id: 'roll',
      title: 'A later record closes the segment',
      text: 'A partition is stored in [segments](glossary/#segment), and the cleaner never touches the one being written. In this topic, a write starts a new segment if its timestamp is more than a second after that of the segment’s first batch. So the new price for {roll.records.key}, at offset {roll.response.BaseOffset}, goes into a new file and leaves the old one to the cleaner.',
      arrows: { roll: { request: 'Produce', withResponse: true } },
      bytes: [{ of: 'roll', fields: ['records.key', 'records.value'] }],
    },
    {
      id: 'cleaned',
      title: 'The cleaner drops the outdated records',
      note: 'The cleaner rewrites the closed segment',
      text: 'shop-2 asks for offset {after.FetchOffset} and gets the same batch with only {after.response.recordCount:word} records. The first apple and the first pear are gone, because later records have their keys. The survivors keep their offsets, so the first one is now at {after.response.offsetDelta}.',
      arrows: { after: { ...FROM_START, from: 'shop-2' } },
      bytes: [{ of: 'after.response', fields: ['offsetDelta'], context: ['recordCount', 'records.key'] }],
    },
    {
      id: 'range',
      title: 'The batch keeps its range',
      text: 'The batch still has base offset {after.response.baseOffset} and `lastOffsetDelta` {after.response.lastOffsetDelta}, as if nothing were missing. Offsets are never renumbered, so a position that a consumer has saved stays valid. shop-2 continues after the end of that range, at offset {next.FetchOffset}.',
      arrows: { next: { request: 'Fetch', from: 'shop-2' } },
      bytes: [
        { of: 'after.response', fields: ['baseOffset', 'lastOffsetDelta'], context: ['recordCount'] },
        { of: 'next', fields: ['FetchOffset'] },
      ],
    },
    {
      id: 'active-segment',
      title: 'A key can still occur twice',
      text: 'shop-2 has just read {active.records.key} at {after.response.records[3].value}, and now gets it at {active.records.value}. The newer record is in the segment being written, which the cleaner has not looked at. Compaction promises that the latest value is there, not that it is the only one.',
      arrows: { active: { responseTo: 'next' } },
      bytes: [{ of: 'active', fields: ['records.key', 'records.value'], context: ['baseOffset'] }],
    },
    {
      id: 'tombstone',
      title: 'The tombstone has a deadline',
      note: 'The delete horizon passes',
      text: 'The cleaner kept the tombstone, so that a consumer that already knows pear learns of its deletion. It also gave the batch a deadline, the delete horizon, as brokers have done since Kafka 3.1. The deadline is stored in `baseTimestamp`. The records are older than that, so their `timestampDelta` is now negative. After the deadline, a record for {later.records.key} closes the next segment.',
      arrows: { later: { request: 'Produce', withResponse: true } },
      bytes: [
        {
          of: 'after.response',
          fields: ['body.Responses[0].Partitions[0].Records.batch[0].attributes', 'baseTimestamp'],
          context: ['records[2].timestampDelta', 'records[2].key'],
        },
      ],
    },
    {
      id: 'second-pass',
      title: 'The next pass removes the tombstone',
      note: 'The cleaner runs again',
      text: 'shop-3 gets only {last.response.recordCount:word} records of the first batch, {last.response.batch[0].records.key:list}. The tombstone has expired and the old fig is outdated, so no trace of pear is left. The batch still spans offsets {last.response.baseOffset} to {last.response.lastOffsetDelta}, although its last record is gone.',
      arrows: { last: { ...FROM_START, from: 'shop-3' } },
      bytes: [
        {
          of: 'last.response',
          fields: ['batch[0].lastOffsetDelta', 'batch[0].offsetDelta'],
          context: ['batch[0].recordCount', 'batch[0].records.key'],
        },
      ],
    },
  ],
  ending: {
    text: [
      'The cleaner leaves the latest record of each key, at its old offset and in its old order, inside a batch that keeps its range. A batch that has no record left is usually dropped. Gaps between offsets are normal in a compacted topic.',
      'The first cleaning after its delete horizon removes a tombstone. A consumer that has seen a key and then falls further behind than that can miss the deletion, and keeps the old value.',
    ],
    settings: [
      [
        'cleanup.policy',
        '`compact` turns compaction on for a topic. The default, `{default}`, removes old segments. With both, even the latest record of a key expires.',
      ],
      [
        'segment.ms',
        'The age, by the records’ timestamps, at which the next write closes a segment, unless it fills up first. The default is {default}; here it is 1 second.',
      ],
      [
        'min.cleanable.dirty.ratio',
        'How much of the closed log must be new before the cleaner runs, unless `max.compaction.lag.ms` forces it. The default is {default}; here it is 0.01.',
      ],
      [
        'delete.retention.ms',
        'The minimum time for which a tombstone is kept after its first cleaning. The default is {default}; here it is 4 seconds.',
      ],
    ],
  },
}

export default {
  id: 'compaction',
  title: 'A log is compacted',
  keywords: ['compaction', 'log compaction', 'log cleaner', 'tombstone'],
  variants: [compaction],
} satisfies Story
