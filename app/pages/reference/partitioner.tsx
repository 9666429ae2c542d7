/** "Which partition does this key go to?": a calculator for the default partitioners of three clients. */
import { useId } from 'react'
import { formatCount, hexEncode, partitionKey, utf8Encode } from '../../../codec/index.ts'
import { Prose } from '../../features/article/prose.tsx'
import { CalculatorBox } from '../../features/calculator/calculator.tsx'
import { useLinkedInput } from '../../features/calculator/use-linked-input.ts'
import { COUNT_HINT, EXAMPLE_COUNT, parsePartitionCount, KeyPartitions } from '../../viewer/values/key-partitions.tsx'
import { CopyLink } from './copy-link.tsx'
import { TextEntries } from './entry.tsx'

const EXAMPLE_KEY = 'alice'
const MAX_SHOWN_BYTES = 32

const SECTIONS = [
  {
    id: 'hash',
    title: 'How a producer chooses the partition',
    texts: [
      'The producer chooses the partition, not the broker. Unless the application names a partition or sets another partitioner, the producer hashes the key’s bytes and takes the hash modulo the topic’s number of partitions. So equal keys stay together until [partitions are added](/learn/batching/#more-partitions).',
      'A record with a null key is not hashed. An empty key is hashed by Java and sarama, but librdkafka treats it as no key.',
      'This calculator hashes the text as UTF-8, as Java’s StringSerializer does by default. A number or an Avro key has other bytes: select that key in a [decoded frame](/decode/), and choose More, then “Why this partition?”.',
    ],
  },
  {
    id: 'clients',
    title: 'Why clients put the same key in different partitions',
    texts: [
      'Their default partitioners use different hashes. The Java client uses murmur2 and clears the sign bit, unless [partitioner.class](settings/#partitioner.class) is set or it is told to ignore keys. librdkafka uses CRC-32 (CRC32), and so do kcat and confluent-kafka-python, which are built on it. sarama, a Go client, uses the absolute value of FNV-1a.',
      'With `partitioner=murmur2_random`, librdkafka agrees with Java. On a topic that is in use, this change moves keys to other partitions.',
    ],
  },
]

function describeKey(key: Uint8Array): string {
  if (key.length === 0) return 'The key is empty: it has 0 bytes, and is not null.'
  const hex = hexEncode(key.subarray(0, MAX_SHOWN_BYTES), ' ')
  return `The key has ${formatCount(key.length, 'byte')}: \`${hex}${key.length > MAX_SHOWN_BYTES ? ' …' : ''}\``
}

function PartitionCalculator() {
  const [{ key = EXAMPLE_KEY, partitions = String(EXAMPLE_COUNT) }, setInput] = useLinkedInput(['key', 'partitions'])
  const bytes = utf8Encode(key)
  const count = parsePartitionCount(partitions)
  const errorId = useId()
  return (
    <div className="calculator partitioner" role="group" aria-label="Partition calculator">
      <CalculatorBox label="Key" value={key} onChange={(text) => setInput({ key: text, partitions })} />
      <CalculatorBox
        label="Partition count"
        inputMode="numeric"
        aria-invalid={count === undefined}
        aria-describedby={count === undefined ? errorId : undefined}
        value={partitions}
        onChange={(text) => setInput({ key, partitions: text })}
      />
      <div className="partitioner-result" aria-live="polite">
        {count === undefined && (
          <p id={errorId} className="error-note">
            {COUNT_HINT}
          </p>
        )}
        <KeyPartitions results={partitionKey(bytes, count ?? 1)} hasCount={count !== undefined} />
        <p className="reference-note">
          <Prose text={describeKey(bytes)} />
        </p>
      </div>
      <div className="reference-actions">
        <CopyLink page="partitioner" input={{ key, partitions }} />
      </div>
    </div>
  )
}

export const Partitioner = () => (
  <>
    <PartitionCalculator />
    <TextEntries page="partitioner" sections={SECTIONS} />
  </>
)
