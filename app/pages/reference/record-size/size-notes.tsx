/** The text below the calculator of record sizes. */
import { formatNumber, judgeFit, SIZE_CLIENTS, type SizeClient } from '../../../../codec/index.ts'
import { Prose } from '../../../features/article/prose.tsx'
import { ReferenceEntry, Table, TextEntries } from '../entry.tsx'
import { formatBytes } from './describe-fit.ts'
import { readQuestion } from './read-question.ts'

const SECTIONS = [
  {
    id: 'raise',
    title: 'To send a larger record',
    texts: [
      'Raise the producer’s limit and the topic’s [max.message.bytes](settings/#max.message.bytes) together. Compression helps only with a limit that counts compressed bytes, and all four clients check a record before they compress it.',
      'This page assumes that the topic keeps the producer’s codec, as it does by default. If the topic has a [compression.type](settings/#compression.type) of its own, the broker also checks the batch after it has converted it. The records have one timestamp, and the request has one partition and no transactional id.',
    ],
  },
  {
    id: 'no-limits',
    title: 'Sizes that refuse no record',
    texts: [
      '[batch.size](settings/#batch.size) only says when a producer starts a new batch. A larger record gets a batch of its own.',
      'A consumer’s [fetch.max.bytes](settings/#fetch.max.bytes) and [max.partition.fetch.bytes](settings/#max.partition.fetch.bytes) refuse no record either. Since Fetch v3, a broker returns the first batch whole even if it is larger. Only a client’s limit for a whole response, such as librdkafka’s `receive.message.max.bytes`, can then refuse it.',
    ],
  },
]

function describeClient({ id, name, release, limits: [limit] }: SizeClient) {
  const { maxValue } = judgeFit(readQuestion({ client: id }).question!).tightest
  const { name: setting, default: usual, counts } = limit!
  return [
    `${name} ${release}`,
    formatBytes(maxValue),
    <Prose key="limit" text={`\`${setting}\` is ${formatNumber(usual)} by default. ${counts}`} />,
  ]
}

export const SizeNotes = () => (
  <>
    <ReferenceEntry page="record-size" id="clients" title="The maximum message size in each client">
      <p>
        Each client counts a record in its own way. These releases were checked at the byte against Kafka 4.4.0. The
        largest value is for default settings, without key, headers and compression.
      </p>
      <div className="size-clients">
        <Table
          columns={['Client', 'Largest value', 'Its limit, and what that counts']}
          rows={SIZE_CLIENTS.map(describeClient)}
        />
      </div>
      <p>
        With sarama, the topic’s limit is met first. franz-go compresses with snappy by default, and the others do not
        compress. kcat and confluent-kafka-python are built on librdkafka.
      </p>
    </ReferenceEntry>
    <TextEntries page="record-size" sections={SECTIONS} />
  </>
)
