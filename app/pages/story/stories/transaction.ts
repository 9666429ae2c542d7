/** Three transactions on one partition: committed, aborted, and fenced. It shows version 2 of the protocol (KIP-890). */
import type { Story, Variant } from '../story.ts'

const TRANSACTION = ['transaction:teller'] as const
const FETCHED = 'body.Responses[0].Partitions[0].Records'

const transaction: Variant = {
  id: 'transaction',
  label: 'Transaction',
  recording: 'transaction',
  lanes: [
    ['teller-1', 'producer'],
    ['teller-2', 'its successor'],
    ['{init.to}', 'coordinator'],
    ['{write.to}', 'leads payments'],
    ['ledger', 'consumer'],
  ],
  state: ['partition:payments-0'],
  cells: 'value',
  omit: ['payments', 'sequence', 'Acks', 'HighWatermark'],
  intro: [
    'A transfer is two records, a debit and a credit, and one must not count without the other. A [transaction](glossary/#transaction) commits or aborts a group of writes together, even across partitions. But a [partition](glossary/#partition) is a log: each record is appended at the next [offset](glossary/#offset), and cannot be taken back.',
    'So Kafka stores the records first and the verdict later. Here teller-1 runs three transactions: one commits, one aborts, and one is left open. The consumer, ledger, reads with `isolation.level=read_committed`.',
  ],
  steps: [
    {
      id: 'init',
      state: TRANSACTION,
      title: 'The producer registers its name',
      text: 'A transactional producer has a name that outlives its process: its transactional id. Here that is “{init.TransactionalId}”. It sends the name to its [coordinator](glossary/#coordinator) with [InitProducerId](/api/InitProducerId/), and gets a producer id and an [epoch](glossary/#epoch). The epoch starts at {init.response.ProducerEpoch}, and will tell current writes from outdated ones.',
      arrows: { init: { request: 'InitProducerId', from: 'teller-1', partner: { ErrorCode: 0 }, withResponse: true } },
      bytes: [
        { of: 'init', fields: ['TransactionalId'], context: ['TransactionTimeoutMs'] },
        { of: 'init.response', fields: ['ProducerId', 'ProducerEpoch'] },
      ],
    },
    {
      id: 'write',
      title: 'The first write opens the transaction',
      text: 'teller-1 sends both records to the partition’s [leader](glossary/#leader). With [AddPartitionsToTxn](/api/AddPartitionsToTxn/) the leader tells the coordinator that this partition takes part. Then the records are appended, from offset {write.response.BaseOffset}. This flow needs `transaction.version` 2, from Kafka 4.0, and a client that supports it. Otherwise the producer adds the partition itself.',
      arrows: {
        write: { request: 'Produce', from: 'teller-1', withResponse: true },
        add: { request: 'AddPartitionsToTxn', withResponse: true },
      },
      bytes: [{ of: 'write', fields: ['TransactionalId'], context: ['records.value'] }],
      explains: ['AddPartitionsToTxn'],
    },
    {
      id: 'wait',
      title: 'The consumer has to wait',
      text: 'Both records are safely stored: the [high watermark](glossary/#high-watermark) is {held.HighWatermark}. Yet ledger’s [Fetch](/api/Fetch/) returns nothing, because a `read_committed` consumer may read only up to the [last stable offset](glossary/#last-stable-offset). That is still {held.LastStableOffset}, where the open transaction begins. Every later record of the partition waits too, even those of other producers.',
      arrows: { held: { response: 'Fetch', to: 'ledger', where: { HighWatermark: 2, LastStableOffset: 0 } } },
      bytes: [{ of: 'held', fields: ['LastStableOffset'], context: ['HighWatermark'] }],
      explains: ['open-transaction'],
    },
    {
      id: 'commit',
      state: TRANSACTION,
      title: 'The producer commits',
      text: 'teller-1 sends [EndTxn](/api/EndTxn/). The coordinator logs the decision, which makes it final. Under `transaction.version` 2 each transaction has its own epoch, so it returns epoch {commit.response.ProducerEpoch} for the next. With [WriteTxnMarkers](/api/WriteTxnMarkers/) it then has a commit marker appended to every partition that took part.',
      arrows: {
        commit: { request: 'EndTxn', where: { Committed: true }, partner: { ErrorCode: 0 }, withResponse: true },
        commitMarker: { request: 'WriteTxnMarkers' },
      },
      bytes: [
        { of: 'commit', fields: ['Committed'], context: ['ProducerEpoch'] },
        { of: 'commitMarker', fields: ['TransactionResult'], context: ['Name', 'PartitionIndexes'] },
      ],
      explains: ['EndTxn', 'WriteTxnMarkers'],
    },
    {
      id: 'marker',
      title: 'The marker takes an offset',
      text: 'The last stable offset jumps to {released.LastStableOffset}, and ledger gets both records at once, since they are in one partition. The marker comes with them, as a [control batch](glossary/#control-batch) at offset {released.batch[1].baseOffset}. The client library hides it from the application, which is the first reason why offsets skip.',
      arrows: { released: { response: 'Fetch', to: 'ledger', where: { 'records.value': 'credit bob 30' } } },
      bytes: [
        {
          of: 'released',
          fields: ['batch[1].baseOffset', `${FETCHED}.batch[1].attributes`],
          context: ['LastStableOffset'],
        },
      ],
    },
    {
      id: 'abort',
      title: 'The second transaction aborts',
      text: 'teller-1 writes “{mistake.records.value}”, then changes its mind and sends EndTxn with `Committed` false. Nothing is erased. The record stays at offset {mistake.response.BaseOffset}, and WriteTxnMarkers asks for an abort marker after it.',
      arrows: {
        mistake: { request: 'Produce', partner: { ErrorCode: 0 }, withResponse: true },
        abort: { request: 'EndTxn', where: { Committed: false }, partner: { ErrorCode: 0 }, withResponse: true },
        abortMarker: { request: 'WriteTxnMarkers' },
      },
      bytes: [{ of: 'abort', fields: ['Committed'], context: ['ProducerEpoch'] }],
    },
    {
      id: 'aborted-records',
      title: 'The consumer drops the aborted record',
      text: 'The broker sends the aborted record like any other, with a list of aborted transactions. That list says to ignore producer {dropped.AbortedTransactions.ProducerId} from offset {dropped.FirstOffset} up to its marker. The client library does so, which is the second reason why offsets skip.',
      arrows: { dropped: { response: 'Fetch', to: 'ledger', where: { AbortedTransactions: 1 } } },
      bytes: [
        {
          of: 'dropped',
          fields: ['AbortedTransactions.ProducerId', 'FirstOffset'],
          context: ['batch[0].records.value'],
        },
      ],
    },
    {
      id: 'stall',
      title: 'The third transaction is left open',
      text: 'teller-1 writes “{half.records.value}” and stalls before the credit, as a process does in a long pause. The last stable offset stays at {stuck.LastStableOffset}, and ledger is stuck. Left alone, the coordinator would abort the transaction after its timeout of {timeoutSeconds} seconds.',
      arrows: {
        half: { request: 'Produce', partner: { ErrorCode: 0 }, withResponse: true },
        stuck: { response: 'Fetch', to: 'ledger', where: { HighWatermark: 6, LastStableOffset: 5 } },
      },
      bytes: [{ of: 'stuck', fields: ['LastStableOffset'], context: ['HighWatermark'] }],
    },
    {
      id: 'takeover',
      state: ['partition:payments-0', ...TRANSACTION],
      title: 'A successor takes the name',
      text: 'teller-2 starts with the same transactional id. The coordinator first aborts the open transaction, and responds with {claim.response.ErrorCode:name}, which means “try again shortly”. The retry gets the same producer id with a higher epoch, {claimed.response.ProducerEpoch}.',
      arrows: {
        claim: { request: 'InitProducerId', from: 'teller-2', withResponse: true },
        fenceMarker: { request: 'WriteTxnMarkers' },
        claimed: { request: 'InitProducerId', from: 'teller-2', partner: { ErrorCode: 0 }, withResponse: true },
      },
      bytes: [{ of: 'claimed.response', fields: ['ProducerEpoch'], context: ['ProducerId'] }],
      explains: ['CONCURRENT_TRANSACTIONS'],
    },
    {
      id: 'fenced',
      state: TRANSACTION,
      title: 'The old producer is fenced',
      text: 'teller-1 wakes up and sends its credit, still with epoch {zombie.producerEpoch}. The leader refuses it with {zombie.response.ErrorCode:name}, and the coordinator refuses its EndTxn with {refused.response.ErrorCode:name}. That is [fencing](glossary/#fencing): all that teller-1 can do now is close.',
      arrows: {
        zombie: { request: 'Produce', from: 'teller-1', withResponse: true },
        refused: { request: 'EndTxn', from: 'teller-1', withResponse: true },
      },
      bytes: [
        { of: 'zombie', fields: ['producerEpoch'], context: ['records.value'] },
        { of: 'refused.response', fields: ['ErrorCode'] },
      ],
      explains: ['producer-fenced', 'PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'],
    },
    {
      id: 'redo',
      title: 'The successor redoes the transfer',
      text: 'teller-2 writes both records again, from offset {redo.response.BaseOffset}, and commits. The partition now has {last.HighWatermark:word} offsets, but ledger’s application has seen only four records. The others are four markers and two aborted records.',
      arrows: {
        redo: { request: 'Produce', from: 'teller-2', partner: { ErrorCode: 0 }, withResponse: true },
        finish: { request: 'EndTxn', from: 'teller-2', partner: { ErrorCode: 0 }, withResponse: true },
        lastMarker: { request: 'WriteTxnMarkers' },
        last: { response: 'Fetch', to: 'ledger', where: { 'records.value': 'credit dave 50' } },
      },
      bytes: [{ of: 'last', fields: ['baseOffset'], context: ['LastStableOffset'] }],
    },
  ],
  values: { timeoutSeconds: (arrow) => Number(arrow('init').get('TransactionTimeoutMs')) / 1000 },
  ending: {
    text: [
      'A `read_committed` consumer waits because it may not read past the start of an open transaction. Offsets skip because markers and aborted records have offsets too, but never reach the application. So a gap need not mean lost data, and subtracting offsets does not count records.',
      'The outcome is atomic, but its visibility is not. Each partition gets its marker at its own time. If debit and credit go to two partitions, a consumer can see one before the other.',
      'An application that reads from Kafka and writes back to it can commit its offsets in the same transaction. For `read_committed` consumers, each input then takes effect [exactly once](glossary/#exactly-once).',
      'A Java consumer has to ask for `read_committed`. With its default isolation level, ledger would have got every record at once, including “{mistake.records.value}”.',
    ],
    settings: [
      ['isolation.level', 'Set it to `read_committed` in consumers. The Java default is `{default}`.'],
      ['transactional.id', 'The same across restarts, and different for producers that run at the same time.'],
      [
        'transaction.timeout.ms',
        'How long a transaction may stay open and hold up consumers. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'transaction',
  title: 'A transaction commits or aborts',
  keywords: [
    'transaction',
    'exactly once',
    'zombie',
    'fencing',
    'last stable offset',
    'LSO',
    'offset gap',
    'missing offset',
  ],
  variants: [transaction],
} satisfies Story
