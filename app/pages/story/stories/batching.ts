/** How the Java producer forms batches and chooses partitions, and which size limit refuses a record. */
import type { Arrow, Story, Variant } from '../story.ts'

const withOrder = (order: number) => ({ request: 'Produce', where: { 'records.value': `order-${order}` } }) as const
const withKey = (key: string) => ({ request: 'Produce', where: { 'records.key': key } }) as const

/** The partition of the batch that has a record with this key or value. */
function partitionOf(request: Arrow, field: 'key' | 'value', wanted: string): number {
  const indexes = request.all('PartitionData.Index') as number[]
  return indexes.find((_, i) => request.all(`PartitionData[${i}].records.${field}`).includes(wanted))!
}

/** A request can also carry the batch that was begun when the first one was full. */
const fullPartition = (full: Arrow): number => partitionOf(full, 'value', 'order-1007')
const otherPartition = (request: Arrow, full: Arrow) =>
  request.all('PartitionData.Index').find((index) => index !== fullPartition(full)) as number | undefined

const ONE_RECORD = '`1` record, `{one.size}` bytes'

const batching: Variant = {
  id: 'batching',
  label: 'Batches and keys',
  recording: 'batching',
  lanes: [
    ['checkout', 'producer'],
    ['Broker 1', 'leads orders'],
  ],
  state: [],
  omit: ['orders-', 'epoch', 'sequence', 'Acks'],
  values: {
    singleBytes: (arrow) => ['one', 'two', 'three'].reduce((sum, name) => sum + arrow(name).layout.bytes.length, 0),
    fullCount: (arrow) => Math.max(...(arrow('full').all('recordCount') as number[])),
    fullBytes: (arrow) => Math.max(...(arrow('full').all('Records.length') as number[])),
    fullPartition: (arrow) => fullPartition(arrow('full')),
    nextPartition: (arrow) => otherPartition(arrow('moved'), arrow('full'))!,
    alice: (arrow) => partitionOf(arrow('keyed'), 'key', 'alice'),
    carol: (arrow) => partitionOf(arrow('keyed'), 'key', 'carol'),
    aliceLater: (arrow) => partitionOf(arrow('rekeyed'), 'key', 'alice'),
  },
  intro: [
    'An application sends one [record](glossary/#record) at a time, but a broker receives [batches](glossary/#record-batch). In between, the producer picks a [partition](glossary/#partition) for each record, and collects that partition’s records in memory.',
    'How long does a record wait there, and where does it go? Here the Java producer writes to the topic “orders”, which has three partitions on one broker. We restart it with different settings, and compare its requests.',
  ],
  steps: [
    {
      id: 'single',
      title: 'Without waiting, each record travels alone',
      note: 'linger.ms=0',
      text: 'checkout sends three records, with a pause of 100 ms after each. With `linger.ms=0` the producer does not wait for more, so each gets a [Produce](/api/Produce/) request of its own. Each request has {one.size} bytes, and the record’s value is only {one.valueLength} of them. Most of the rest is the headers of the request and of the batch.',
      arrows: {
        one: { ...withOrder(1001), label: ONE_RECORD },
        two: { ...withOrder(1002), label: ONE_RECORD },
        three: { ...withOrder(1003), label: ONE_RECORD },
      },
      bytes: [{ of: 'one', fields: ['recordCount'], context: ['batchLength', 'records.value'] }],
      explains: ['small-batches'],
    },
    {
      id: 'linger',
      title: 'linger.ms lets records share a batch',
      note: 'linger.ms=1000',
      text: 'Now a batch may wait a second, counted from its first record. Three records sent at the same pace leave together, in {batch.size} bytes instead of {singleBytes}, and need only one response. The price is latency: the first record has waited the whole second.',
      arrows: { batch: { ...withOrder(1004), label: '`{batch.recordCount}` records, `{batch.size}` bytes' } },
      bytes: [{ of: 'batch', fields: ['recordCount'], context: ['records.value'] }],
      explains: ['linger.ms'],
    },
    {
      id: 'full',
      title: 'A full batch does not wait',
      note: 'linger.ms=60000, batch.size=250',
      text: 'This batch may wait a minute, but hold only 250 bytes. It leaves as soon as another record does not fit, here with {fullCount} records in {fullBytes} bytes. So `batch.size` is a limit for each partition’s batch, and not an amount that must be reached.',
      arrows: {
        full: { ...withOrder(1007), label: '`{fullCount}` records, to partition `{fullPartition}`' },
      },
      bytes: [{ of: 'full', fields: ['recordCount'], context: ['Index'] }],
      explains: ['batch.size'],
    },
    {
      id: 'no-key',
      title: 'Without a key, records stick to a partition',
      text: 'These records have no key, so any partition will do. Since Kafka 3.3, the Java producer stays with one for about `batch.size` bytes, which fills batches, and then picks one at random, possibly the same. By default it favours partitions with fewer batches waiting. Here it has moved from partition {fullPartition} to partition {nextPartition}. One request can carry batches for both.',
      arrows: {
        moved: {
          request: 'Produce',
          test: (request, arrow) => otherPartition(request, arrow('full')) !== undefined,
          label: 'to partition `{nextPartition}`',
        },
      },
      bytes: [{ of: 'moved', fields: ['Index'], context: ['records[0].key'] }],
    },
    {
      id: 'keys',
      title: 'A key decides the partition',
      note: 'The records now have keys',
      text: 'By default the Java producer takes the [murmur2 hash of the key’s bytes](partitioner/), modulo the number of partitions. Both records with the key “alice” go to partition {alice}, where they keep their order, and the one with “carol” goes to partition {carol}. Each partition has its own batch, and batches for the same broker can share a request.',
      arrows: { keyed: { ...withOrder(2001), label: 'alice to partition `{alice}`, carol to `{carol}`' } },
      bytes: [{ of: 'keyed', fields: ['Index', 'records.key'] }],
      explains: ['hot-partition'],
    },
    {
      id: 'more-partitions',
      title: 'More partitions move a key',
      note: 'The topic gets a fourth partition',
      text: 'The hash is the same, but it is now taken modulo four, and records with the key “alice” go to partition {aliceLater}. The earlier ones stay in partition {alice}, so a consumer may read the new ones first. The broker does not object: it never compares the partition with the key.',
      arrows: { rekeyed: { ...withOrder(3001), label: 'alice to partition `{aliceLater}`, carol to `{carol}`' } },
      bytes: [{ of: 'rekeyed', fields: ['Index', 'records.key'] }],
      explains: ['key-in-two-partitions'],
    },
    {
      id: 'too-large',
      title: 'The broker refuses a large batch',
      text: 'A record is never split, so a large one makes a large batch, whatever `batch.size` says. This one has {large.Records.length} bytes, and we set the topic’s `max.message.bytes` to 2000. The broker responds with {large.response.ErrorCode:name}. The Java producer would split a batch of several records and try again, but this has only one, so the send fails.',
      arrows: { large: { ...withKey('scan'), label: 'a batch of `{large.Records.length}` bytes', withResponse: true } },
      bytes: [
        { of: 'large', fields: ['body.TopicData[0].PartitionData[0].Records.length'], context: ['recordCount'] },
        { of: 'large.response', fields: ['ErrorCode'] },
      ],
      explains: ['MESSAGE_TOO_LARGE', 'max.message.bytes', 'message.max.bytes'],
    },
    {
      id: 'raised',
      title: 'With a higher limit, it is stored',
      note: 'The topic gets max.message.bytes=4000',
      text: 'The application sends the same record again, and the broker stores it. The limit applies to a whole batch after compression. So compressing can be enough too, unless the topic has `compression.type=uncompressed`.',
      arrows: { accepted: { ...withKey('scan'), label: 'the same record', withResponse: true } },
      bytes: [{ of: 'accepted.response', fields: ['ErrorCode'], context: ['BaseOffset'] }],
    },
    {
      id: 'never-sent',
      title: 'The producer has a limit of its own',
      note: 'A send of 2 MB fails at once',
      text: 'A record above `max.request.size`, measured before compression, never reaches the wire: the next request has only the small record that followed it. The Java producer reports RecordTooLargeException for both limits. If the message says “when serialized”, the limit is the producer’s.',
      arrows: { small: { ...withOrder(4001), label: '`1` record, `{small.size}` bytes' } },
      bytes: [{ of: 'small', fields: ['recordCount'], context: ['records.value'] }],
      explains: ['record-too-large', 'max.request.size'],
    },
  ],
  ending: {
    text: [
      'A batch is ready when it is full or has waited `linger.ms`, whichever comes first. It can leave earlier: on `flush()`, when the producer’s buffer is full, or along with a ready batch for the same broker. While the broker cannot take another request, batches keep growing, even with `linger.ms=0`.',
      'Equal keys go to one partition as long as the number of partitions and the partitioner stay the same. Clients differ: librdkafka hashes with CRC32 by default, and needs `partitioner=murmur2_random` to agree with Java. [Try your own key](partitioner/).',
    ],
    settings: [
      ['linger.ms', 'How long a batch waits for more records. Java’s default is {default}; before Kafka 4.0 it was 0.'],
      ['batch.size', 'The size at which a partition’s batch is full. The default is {default}.'],
      ['max.message.bytes', 'The largest batch that a topic accepts. The default is {default}.'],
      [
        'max.request.size',
        'The largest record that the Java producer accepts, and about the most that it puts into one request. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'batching',
  title: 'Records are batched',
  keywords: [
    'batching',
    'linger',
    'sticky partitioner',
    'record too large',
    'throughput',
    'slow producer',
    'producer waits',
  ],
  variants: [batching],
} satisfies Story
