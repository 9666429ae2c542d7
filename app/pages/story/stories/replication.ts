/** What acks=all waits for: the high watermark on three brokers. */
import type { Story, Variant } from '../story.ts'

const FIRST = { 'records.value': 'order-1001' }
const SECOND = { 'records.value': 'order-1002' }

const replication: Variant = {
  id: 'acks',
  label: 'acks=all',
  recording: 'replication',
  lanes: [
    ['checkout', 'producer'],
    ['shipping', 'consumer'],
    ['Broker 1', 'leader'],
    ['Broker 2', 'follower'],
    ['Broker 3', 'follower'],
  ],
  state: ['partition:orders-0'],
  cells: 'value',
  omit: ['orders-0', 'epoch', 'sequence'],
  intro: [
    'Any [broker](glossary/#broker) can fail, so a [partition](glossary/#partition) is usually kept on several, as [replicas](glossary/#replica). The [leader](glossary/#leader) takes all writes, and the [followers](glossary/#follower) copy them a moment later.',
    'That moment is the problem: if the leader fails before the copies exist, the record is gone. When may the leader tell the producer that a record is safe, and when may a consumer see it? Here the topic “orders” has one partition on three brokers. We slowed the followers down, so that you can see who waits for whom.',
  ],
  steps: [
    {
      id: 'followers',
      title: 'Followers copy by fetching',
      text: 'The leader pushes nothing: each follower sends it [Fetch](/api/Fetch/) requests as a consumer does, and names itself in `ReplicaId`. `FetchOffset` is the first [offset](glossary/#offset) that the follower lacks, its [log end offset](glossary/#log-end-offset). Here it is {pull2.FetchOffset} for both, since the partition is empty.',
      arrows: {
        pull2: { request: 'Fetch', from: 'Broker 2', partner: { HighWatermark: 0 }, withResponse: true },
        pull3: { request: 'Fetch', from: 'Broker 3', partner: { HighWatermark: 0 }, withResponse: true },
      },
      bytes: [{ of: 'pull2', fields: ['FetchOffset', 'ReplicaId'] }],
    },
    {
      id: 'isr',
      title: 'Three replicas are in sync',
      text: 'The replicas that keep up with the leader are the [in-sync replicas](glossary/#in-sync-replicas), or ISR. Here [Metadata](/api/Metadata/) lists brokers {metadata.response.IsrNodes:list}. If the leader fails while another of them is running, that one takes over. So a record that they all have survives the failure.',
      arrows: { metadata: { request: 'Metadata', from: 'shipping', withResponse: true } },
      bytes: [{ of: 'metadata.response', fields: ['IsrNodes'], context: ['LeaderId'] }],
    },
    {
      id: 'long-poll',
      title: 'Everyone waits for a record',
      text: 'When there is nothing to send, the leader holds a Fetch until it has `MinBytes` of records, or `MaxWaitMs` has passed. These followers wait for a single byte, for up to {wait2.MaxWaitMs} ms. So the consumer and both followers nearly always have a request waiting, and a new record can leave at once.',
      arrows: {
        poll: { request: 'Fetch', from: 'shipping', partner: FIRST },
        wait2: { request: 'Fetch', from: 'Broker 2', partner: FIRST, label: 'waits for records' },
        wait3: { request: 'Fetch', from: 'Broker 3', partner: FIRST, label: 'waits for records' },
      },
      bytes: [{ of: 'wait2', fields: ['MaxWaitMs'], context: ['MinBytes'] }],
      explains: ['Fetch', 'busy-polling'],
    },
    {
      id: 'produce',
      title: 'The producer asks for all replicas',
      text: 'checkout sends {write.records.value} in a [Produce](/api/Produce/) request. `Acks` is {write.Acks}, which is how `acks=all` is written on the wire. The leader appends the record to its own log, but does not respond yet, so nothing on the wire shows the record’s offset until the next step.',
      arrows: { write: { request: 'Produce', where: FIRST } },
      bytes: [{ of: 'write', fields: ['Acks'], context: ['records.value'] }],
      explains: ['Produce'],
    },
    {
      id: 'copy',
      title: 'The followers get it, the consumer does not',
      text: 'Both waiting followers get the record right away. The responses also carry the [high watermark](glossary/#high-watermark): every offset below it is on all in-sync replicas, and consumers may read only those. It is still {copy2.HighWatermark}, so shipping keeps waiting.',
      arrows: { copy2: { responseTo: 'wait2' }, copy3: { responseTo: 'wait3' } },
      bytes: [{ of: 'copy2', fields: ['HighWatermark'], context: ['baseOffset', 'records.value'] }],
    },
    {
      id: 'first-follower',
      title: 'The next fetch is the acknowledgement',
      text: 'There is no message for “I have it”. {ack2.from} appends the record and fetches from offset {ack2.FetchOffset}, which tells the leader that it has everything before. Two of three replicas now have the record, but a majority is not enough: `acks=all` waits for the whole ISR.',
      arrows: { ack2: { request: 'Fetch', from: 'Broker 2', where: { FetchOffset: 1 } } },
      bytes: [{ of: 'ack2', fields: ['FetchOffset'], context: ['ReplicaId'] }],
    },
    {
      id: 'last-follower',
      title: 'The slowest follower sets the pace',
      text: '{ack3.from} fetches from offset {ack3.FetchOffset} too. Now every in-sync replica has the record, and the leader raises the high watermark, as its next responses will show. A follower that had stalled for good would hold up every write with `acks=all` until it was dropped from the ISR. With fewer than `min.insync.replicas` left, such writes are refused.',
      arrows: { ack3: { request: 'Fetch', from: 'Broker 3', where: { FetchOffset: 1 } } },
      bytes: [{ of: 'ack3', fields: ['FetchOffset'], context: ['ReplicaId'] }],
      explains: ['slow-replication', 'NOT_ENOUGH_REPLICAS'],
    },
    {
      id: 'high-watermark',
      title: 'The high watermark releases both clients',
      text: 'After {write.latency} the producer hears that its record is at offset {stored.BaseOffset}, and the consumer gets the record. Either response can come first. The high watermark names the offset after the last safe record, so it is now {read.HighWatermark}.',
      arrows: { stored: { responseTo: 'write' }, read: { responseTo: 'poll' } },
      bytes: [
        { of: 'read', fields: ['HighWatermark'], context: ['records.value'] },
        { of: 'stored', fields: ['BaseOffset'], context: ['ErrorCode'] },
      ],
    },
    {
      id: 'followers-learn',
      title: 'The followers learn it last',
      text: 'A follower hears of the new high watermark only in its next Fetch response. Only a consumer that fetches from a follower waits for that (KIP-392). The followers already have the record, and either of them could take over with it.',
      arrows: {
        learn2: { response: 'Fetch', to: 'Broker 2', where: { HighWatermark: 1 } },
        learn3: { response: 'Fetch', to: 'Broker 3', where: { HighWatermark: 1 } },
      },
      bytes: [{ of: 'learn2', fields: ['HighWatermark'] }],
    },
    {
      id: 'acks-1',
      title: 'With acks=1, the leader does not wait',
      text: 'For comparison, checkout sends {hasty.records.value} with `acks={hasty.Acks}`. The response comes after {hasty.latency}, before any follower has confirmed it. If the leader failed now, the record could be lost although the producer was told that it is stored.',
      arrows: { hasty: { request: 'Produce', where: SECOND, withResponse: true } },
      bytes: [{ of: 'hasty', fields: ['Acks'], context: ['records.value'] }],
    },
    {
      id: 'consumer-waits',
      title: 'The consumer waits all the same',
      text: 'shipping gets the record only after both followers have fetched from offset {late3.FetchOffset}. `acks` decides when the producer is told, never when a record becomes visible. That way a consumer does not act on a record that a new leader from the ISR would lack.',
      arrows: {
        late2: { request: 'Fetch', from: 'Broker 2', where: { FetchOffset: 2 } },
        late3: { request: 'Fetch', from: 'Broker 3', where: { FetchOffset: 2 } },
        lateRead: { response: 'Fetch', to: 'shipping', where: SECOND },
      },
      bytes: [{ of: 'lateRead', fields: ['HighWatermark'], context: ['records.value'] }],
    },
  ],
  ending: {
    text: [
      '`acks=all` waits until the high watermark has passed the record: until every in-sync replica has fetched it and asked for the next one. It does not wait for a disk. By default a replica leaves flushing to the operating system, and safety comes from the copies.',
      'The ISR can shrink to the leader alone, and then “all” means one copy. `min.insync.replicas=2` prevents that: with fewer in-sync replicas, the leader refuses the write with [NOT_ENOUGH_REPLICAS](errors/#NOT_ENOUGH_REPLICAS). Since Kafka 3.7 the high watermark then stops advancing too, so consumers do not get what is written with `acks=1` meanwhile.',
      'The minimum never counts for more than the number of replicas, so it does nothing for a partition that has only one. Three replicas with a minimum of two, as here, keep working when one broker is down. With two of the three brokers down, you cannot write with `acks=all`.',
    ],
    settings: [
      [
        'acks',
        'What the producer waits for: `all` (Java’s default since 3.0), `1` for the leader alone, or `0` for no response.',
      ],
      [
        'min.insync.replicas',
        'The smallest ISR that accepts writes with `acks=all`, capped at the number of replicas. The default is {default}.',
      ],
      [
        'replica.lag.time.max.ms',
        'How long a follower may lag before it leaves the ISR. The default is {default}. A broker that falls silent leaves after `broker.session.timeout.ms`, if that is sooner.',
      ],
    ],
  },
}

export default {
  id: 'replication',
  title: 'A record is replicated',
  keywords: [
    'replication',
    'high watermark',
    'ISR',
    'in-sync replicas',
    'replica',
    'follower',
    'durability',
    'broker down write',
    'long poll',
    'fetch waits',
    'slow fetch',
    'empty fetch',
  ],
  variants: [replication],
} satisfies Story
