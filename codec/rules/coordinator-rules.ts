/** Rules of finding a coordinator and of transactions: `KafkaApis`, `SharePartitionKey`, `TransactionCoordinator`. */
import type { Field } from './field.ts'
import { inApis, isEmpty, isNegative, isNull, type BrokerRule } from './rule.ts'

const SHARE = 2
/** Group, topic id and partition. The group id may contain colons. */
const SHARE_KEY = /[^\0- ][\0- ]*:[\w-]{22}(?:==)?:[+-]?\d+:*$/

/** From v4 on, the error is returned for each key. */
const hasKeys = (field: Field): boolean => field.sibling('CoordinatorKeys').value !== 0

const inTransactions = (name: string): string[] => [
  ...inApis('AddOffsetsToTxn EndTxn TxnOffsetCommit', name),
  `AddPartitionsToTxn.V3AndBelow${name}`,
]

/** AddPartitionsToTxn and TxnOffsetCommit return their error for each partition. */
const isReported = ({ body }: Field): boolean => {
  const topics = ['V3AndBelowTopics', 'Topics'].map((name) => body.get(name)).find(({ row }) => row >= 0)
  return !topics || topics.elements.some((topic) => topic.get('Partitions').number > 0)
}

const COORDINATED_EPOCHS = inTransactions('ProducerEpoch').filter((field) => !field.startsWith('TxnOffsetCommit'))

const negativeEpoch = (fields: readonly string[], versions: string, reaction: Uppercase<string>): BrokerRule => ({
  code: 'negative-producer',
  fields,
  versions,
  isBroken: (epoch) => isNegative(epoch) && isReported(epoch),
  reaction,
  otherError: 'INVALID_PRODUCER_ID_MAPPING',
  sentence: 'The producer epoch must be the one that the coordinator returned.',
})

export const COORDINATOR_RULES: readonly BrokerRule[] = [
  {
    code: 'key-type',
    fields: ['FindCoordinator.KeyType'],
    isBroken: (type) => (type.number < 0 || type.number > (type.version >= 6 ? SHARE : SHARE - 1)) && hasKeys(type),
    reaction: 'INVALID_REQUEST',
    sentence: 'KeyType must be 0 or 1, or 2 in v6 and later.',
  },
  {
    code: 'share-key',
    fields: ['FindCoordinator.CoordinatorKeys[]'],
    versions: '6+',
    isBroken: (key) => key.sibling('KeyType').value === SHARE && !SHARE_KEY.test(key.value as string),
    reaction: 'INVALID_REQUEST',
    sentence: 'A share key has the form group:topicId:partition.',
  },
  {
    code: 'empty-transactional-id',
    fields: ['InitProducerId.TransactionalId'],
    isBroken: isEmpty,
    reaction: 'INVALID_REQUEST',
    sentence: 'TransactionalId must not be empty. Without transactions it is null.',
    fix: () => null,
  },
  {
    code: 'empty-transactional-id',
    fields: [...inTransactions('TransactionalId'), 'DescribeTransactions.TransactionalIds[]'],
    isBroken: (id) => isEmpty(id) && isReported(id),
    reaction: 'INVALID_REQUEST',
    sentence: 'The transactional id must not be empty.',
  },
  {
    code: 'transaction-timeout',
    fields: ['InitProducerId.TransactionTimeoutMs'],
    isBroken: (timeout) =>
      timeout.number <= 0 && !isNull(timeout.sibling('TransactionalId')) && timeout.sibling('Enable2Pc').value !== true,
    reaction: 'INVALID_TRANSACTION_TIMEOUT',
    sentence: 'With a TransactionalId, the timeout must be positive.',
  },
  {
    code: 'producer-id-and-epoch',
    fields: ['InitProducerId.ProducerEpoch'],
    isBroken: (epoch) => (epoch.number === -1) !== (epoch.sibling('ProducerId').number === -1),
    reaction: 'INVALID_REQUEST',
    sentence: 'ProducerId and ProducerEpoch must both be -1, or neither.',
    fix: (epoch) => (epoch.number === -1 ? undefined : -1),
  },
  {
    code: 'negative-producer',
    fields: inTransactions('ProducerId'),
    isBroken: (id) => isNegative(id) && isReported(id),
    reaction: 'INVALID_PRODUCER_ID_MAPPING',
    sentence: 'The producer id must be the one that InitProducerId returned.',
  },
  negativeEpoch(COORDINATED_EPOCHS, '0-1', 'INVALID_PRODUCER_EPOCH'),
  negativeEpoch(COORDINATED_EPOCHS, '2+', 'PRODUCER_FENCED'),
  negativeEpoch(['TxnOffsetCommit.ProducerEpoch'], '0+', 'INVALID_PRODUCER_EPOCH'),
]
