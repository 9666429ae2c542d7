/** Errors of writing records, with and without idempotence and transactions. */
import type { ErrorTable } from './error-notes.ts'

export const PRODUCER_ERRORS: ErrorTable = {
  MESSAGE_TOO_LARGE: {
    api: 'Produce',
    more: 'The limit applies to the whole batch after compression, and nothing of it is written.',
    causes: [
      {
        title: 'A record is larger than the topic allows',
        detail: 'A topic without a limit of its own uses the broker’s limit.',
        settings: ['max.message.bytes', 'message.max.bytes'],
      },
      {
        title: 'The client refused the record itself',
        apis: [],
        detail:
          'Most clients have a limit of their own, and often report it with the same error. Then nothing was sent.',
        settings: ['max.request.size'],
      },
      {
        title: 'The producer’s batches are larger than the topic allows',
        detail: 'The Java producer splits such a batch if it has several records. Other clients can fail all of them.',
        settings: ['batch.size'],
      },
    ],
  },
  RECORD_LIST_TOO_LARGE: {
    api: 'Produce',
    causes: [
      {
        title: 'The topic’s segments are smaller than its largest batch',
        settings: ['segment.bytes', 'max.message.bytes'],
      },
    ],
  },
  NOT_ENOUGH_REPLICAS: {
    api: 'Produce',
    more: 'Nothing was written, so a retry is safe.',
    causes: [
      {
        title: 'A broker is down, or a follower lags',
        detail: 'With acks=all, the leader refuses writes while the ISR is below the minimum.',
        settings: ['min.insync.replicas', 'replica.lag.time.max.ms'],
      },
      {
        title: 'The minimum leaves no replica to spare',
        detail:
          'If the minimum equals the replication factor, every restart of a replica stops the writes. Older releases never accept writes if the minimum is higher.',
        settings: ['min.insync.replicas'],
      },
      {
        title: 'In a transaction, the leader cannot reach the coordinator',
        detail: 'A transactional Produce gets this code then, even with a full ISR, because every client retries it.',
      },
    ],
  },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    api: 'Produce',
    causes: [
      {
        title: 'A follower left the ISR while a request with acks=all was waiting',
        detail: 'An idempotent producer can retry without writing a duplicate.',
        settings: ['min.insync.replicas', 'enable.idempotence'],
      },
    ],
  },
  REQUEST_TIMED_OUT: {
    api: 'Produce',
    more: 'The operation may still take effect, so a retry can repeat it.',
    causes: [
      {
        title: 'A follower is slow or has just failed',
        apis: ['Produce', 'DeleteRecords', 'OffsetCommit', 'TxnOffsetCommit', 'WriteTxnMarkers'],
        detail:
          'With acks=all, the leader waits for every in-sync replica. A failed replica counts as in sync until the controller notices the failure, or until it has lagged for too long.',
        settings: ['replica.lag.time.max.ms', 'broker.session.timeout.ms'],
      },
      {
        title: 'The client gave up by itself',
        apis: [],
        detail: 'Clients use the same or a similar error when no response arrives. Then the broker sent no code.',
        settings: ['request.timeout.ms'],
        clues: { librdkafka: 'REQTMOUT' },
      },
      {
        title: 'The controller did not finish an admin request in time',
        apis: ['CreateTopics', 'DeleteTopics', 'CreatePartitions', 'ElectLeaders', 'AlterPartitionReassignments'],
        detail: 'The controller is overloaded, or its quorum has no leader.',
      },
    ],
  },
  CORRUPT_MESSAGE: {
    api: 'Produce',
    causes: [
      {
        title: 'The producer encodes its batches wrongly',
        detail: 'The producer may compute CRC-32 instead of CRC-32C, or compute it over the wrong range.',
      },
      {
        title: 'A record for a compacted topic has no key',
        detail: 'Brokers before Kafka 2.4 report that with this code, later ones with INVALID_RECORD.',
        settings: ['cleanup.policy'],
      },
      {
        title: 'A log segment is damaged',
        apis: ['Fetch', 'ShareFetch'],
        detail: 'Then consumers get this error, at the same offset each time.',
      },
    ],
  },
  INVALID_RECORD: {
    api: 'Produce',
    more: 'The whole batch is refused.',
    causes: [
      { title: 'A record for a compacted topic has no key', settings: ['cleanup.policy'] },
      {
        title: 'The producer encodes its batches wrongly',
        detail:
          'The record count, a length or the offset deltas do not match the records, or the format is too old for the request’s version.',
      },
    ],
  },
  INVALID_TIMESTAMP: {
    api: 'Produce',
    causes: [
      {
        title: 'The timestamp is not in milliseconds, or the producer’s clock is ahead',
        detail:
          'A timestamp in microseconds or nanoseconds lies far in the future. Kafka 4.0 introduced the default limit.',
        settings: ['message.timestamp.after.max.ms'],
      },
      {
        title: 'Old records are written again with their timestamps',
        detail: 'This fails only if the topic has a limit for the past.',
        settings: ['message.timestamp.before.max.ms'],
      },
    ],
  },
  INVALID_REQUIRED_ACKS: {
    api: 'Produce',
    causes: [
      {
        title: 'The producer sends a number of replicas, such as 2',
        detail: 'Use acks=all, and set the number as the topic’s min.insync.replicas.',
        settings: ['acks', 'min.insync.replicas'],
      },
    ],
  },
  UNSUPPORTED_COMPRESSION_TYPE: {
    api: 'Produce',
    causes: [
      {
        title: 'An old client meets zstd',
        detail:
          'Compression with zstd needs Produce v7 and Fetch v10 (KIP-110). Some clients choose their versions from a configured Kafka release.',
        settings: ['compression.type'],
      },
    ],
  },
  UNSUPPORTED_FOR_MESSAGE_FORMAT: {
    api: 'Produce',
    onlyOlder: 'Only brokers before Kafka 4.0 can be set to write an old format.',
    causes: [
      {
        title: 'An idempotent or transactional producer writes to a topic in a format older than 0.11',
        detail: 'The Java producer is idempotent by default since Kafka 3.0.',
        settings: ['enable.idempotence'],
      },
    ],
  },
  OUT_OF_ORDER_SEQUENCE_NUMBER: {
    api: 'Produce',
    routine: 'often-routine',
    more: 'The broker refuses the batch in order to keep the records in order.',
    causes: [
      {
        title: 'An earlier batch failed while this one was in flight',
        detail: 'If the first error is retriable and retries remain, the producer sends both again in order.',
        settings: ['max.in.flight.requests.per.connection'],
      },
      {
        title: 'The producer gave up an earlier batch',
        detail: 'That batch expired or was refused for good, and its sequence numbers were never written.',
        settings: ['delivery.timeout.ms'],
      },
      {
        title: 'The log lost acknowledged records',
        detail: 'A replica that lacked those records became the leader.',
        settings: ['unclean.leader.election.enable', 'min.insync.replicas'],
      },
    ],
  },
  DUPLICATE_SEQUENCE_NUMBER: {
    api: 'Produce',
    routine: 'often-routine',
    onlyOlder: 'Current brokers acknowledge a repeat of one of the producer’s last five batches without an error.',
    causes: [
      {
        title: 'The producer retried after a lost response',
        detail: 'The records are in the log once, so the Java client and librdkafka treat it as success.',
      },
    ],
  },
  UNKNOWN_PRODUCER_ID: {
    api: 'Produce',
    routine: 'often-routine',
    onlyOlder: 'Brokers before Kafka 2.5 return this error. Later ones do not (KIP-360).',
    causes: [
      {
        title: 'Retention or DeleteRecords removed the producer’s last records',
        detail: 'This hits producers that rarely write, and the repartition topics of Kafka Streams.',
        settings: ['retention.ms'],
      },
    ],
  },
  INVALID_PRODUCER_EPOCH: {
    api: 'Produce',
    more: 'The records of the open transaction will not be committed.',
    causes: [
      {
        title: 'The transaction was open for too long',
        detail:
          'The coordinator aborted the transaction and raised the epoch. The Java producer can try to abort and begin a new one. Other clients can treat the error as fatal.',
        settings: ['transaction.timeout.ms'],
      },
      {
        title: 'Another producer started with the same transactional ID',
        detail: 'Each running producer needs its own transactional ID. The older producer has to close.',
        settings: ['transactional.id'],
      },
    ],
  },
  PRODUCER_FENCED: {
    api: 'EndTxn',
    more: 'The producer cannot continue, and has to close.',
    causes: [
      {
        title: 'Another producer started with the same transactional ID',
        detail:
          'That is intended if the new producer replaces the old one. Producers that run side by side each need their own transactional ID.',
        settings: ['transactional.id'],
      },
      {
        title: 'The transaction was open for too long',
        detail:
          'The coordinator aborted the transaction and raised the epoch, which can look the same as a newer producer.',
        settings: ['transaction.timeout.ms'],
      },
    ],
  },
  INVALID_TXN_STATE: {
    api: 'EndTxn',
    causes: [
      {
        title: 'The transaction has already ended',
        detail:
          'The transaction may have timed out, or the request asks for the opposite of the result that was decided.',
        settings: ['transaction.timeout.ms'],
      },
      {
        title: 'Records arrived for a partition that is not in the open transaction',
        detail:
          'The client did not add the partition first, or the request was delayed. From Produce v11, this is TRANSACTION_ABORTABLE.',
      },
    ],
  },
  TRANSACTION_ABORTABLE: {
    api: 'Produce',
    causes: [
      {
        title: 'Records arrived for a partition that is not in an open transaction',
        detail:
          'The leader checks that with the coordinator before it writes (KIP-890). The client did not add the partition, or the transaction has ended.',
      },
    ],
  },
  INVALID_PRODUCER_ID_MAPPING: {
    api: 'AddPartitionsToTxn',
    more: 'From Kafka 4.0, a Java application needs a new producer. With earlier Java clients and librdkafka, it can abort the transaction and go on.',
    causes: [
      {
        title: 'The producer ran no transaction for a long time',
        detail: 'The coordinator has forgotten its transactional ID.',
        settings: ['transactional.id.expiration.ms'],
      },
      {
        title: 'Another producer has since taken the expired transactional ID',
        detail: 'That producer got a new producer ID.',
        settings: ['transactional.id'],
      },
    ],
  },
  INVALID_TRANSACTION_TIMEOUT: {
    api: 'InitProducerId',
    causes: [
      {
        title: 'The producer asks for more time than the broker allows',
        detail: 'Some frameworks set a much longer timeout than the client’s default.',
        settings: ['transaction.timeout.ms', 'transaction.max.timeout.ms'],
      },
    ],
  },
  CONCURRENT_TRANSACTIONS: {
    api: 'AddPartitionsToTxn',
    routine: 'routine',
    more: 'The producer waits briefly and retries.',
    causes: [
      {
        title: 'A transaction begins right after the previous one',
        detail: 'EndTxn returns before the markers are written, and the next transaction has to wait for them.',
      },
      {
        title: 'A new producer takes over an open transaction',
        apis: ['InitProducerId'],
        detail: 'During InitProducerId, the coordinator first aborts what the previous producer left open.',
        settings: ['transactional.id'],
      },
    ],
  },
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
    api: 'FindCoordinator',
    causes: [
      {
        title: 'No ACL allows WRITE on the transactional ID',
        detail: 'Frameworks often add a suffix to the configured ID, which needs a prefixed ACL.',
        settings: ['transactional.id'],
      },
    ],
  },
  TRANSACTIONAL_ID_NOT_FOUND: {
    api: 'DescribeTransactions',
    causes: [{ title: 'The ID is misspelled, or has expired', settings: ['transactional.id.expiration.ms'] }],
  },
  TRANSACTION_COORDINATOR_FENCED: {
    api: 'WriteTxnMarkers',
    routine: 'often-routine',
    causes: [
      {
        title: 'The coordinator moved while it was ending a transaction',
        detail: 'The new coordinator writes the markers. Only brokers and admin tools get this error.',
      },
    ],
  },
  OPERATION_NOT_ATTEMPTED: {
    api: 'AddPartitionsToTxn',
    causes: [
      {
        title: 'Another partition in the request does not exist or is not authorized',
        detail: 'Look at the error code of that other partition.',
      },
    ],
  },
}
