/**
 * Converts between versions of a message that express the same thing in other fields or with other values. The schemas
 * do not say so; Kafka's Java classes do it when they read an old layout, or write it.
 */
import { ERROR } from '../../catalog/api-keys.ts'
import type { StructValue, Value } from '../../schema/types.ts'
import { isArrayValue, isSameValue, isStructValue, type Loss, type MemberValue } from './carry-over.ts'
import { mapRows } from './origins.ts'

type StructFields = Readonly<Record<string, MemberValue>>

/** A field that clients need, and why no rule can give it a value. */
export interface Underivable {
  readonly name: string
  readonly reason: 'lost-value' | 'unknown-value'
  readonly path: string
}

/** What a conversion did besides moving values. */
export interface Notes {
  /** By the name of a new field: what its value is derived from. */
  readonly derived: Map<string, string>
  /** What a rule knows about the loss of the value at a path. */
  loss?: Pick<Loss, 'path'> & Partial<Loss>
  underivable?: Underivable
}

/** Each direction returns the fields that it sets. The old ones stay, and the new version's schema ignores them. */
interface Conversion {
  readonly up: (struct: StructFields, notes: Notes) => StructFields
  readonly down: (struct: StructFields, notes: Notes) => StructFields
  /** The key of the array of structs whose first element is all that the old form has room for. */
  readonly batch?: string
}

export const elementsOf = (value: MemberValue): readonly Value[] => (isArrayValue(value) ? value : [])
const fieldsOf = (value: MemberValue): StructFields => (isStructValue(value) ? value : {})
export const structsIn = (value: MemberValue): readonly StructFields[] => elementsOf(value).map(fieldsOf)
const mapStructs = (array: MemberValue, convert: (element: StructFields) => StructFields | MemberValue): Value[] =>
  mapRows(elementsOf(array), (element) => convert(fieldsOf(element)) as Value)

/** Fields move into the first element of `array`. A pair has the old and the new key. */
function batched(array: string, ...keys: readonly (string | readonly [string, string])[]): Conversion {
  const pairs = keys.map((key) => (typeof key === 'string' ? ([key, key] as const) : key))
  return {
    batch: array,
    up: (struct) => ({ [array]: [Object.fromEntries(pairs.map(([old, key]) => [key, struct[old]])) as StructValue] }),
    down: (struct) => Object.fromEntries(pairs.map(([old, key]) => [old, structsIn(struct[array])[0]?.[key]])),
  }
}

/** An array of values becomes an array of structs, which have the value under `key`. Only a name can be null there. */
const wrapped = (old: string, array: string, key: string): Conversion => ({
  up: (struct) => ({ [array]: mapRows(elementsOf(struct[old]), (value) => ({ [key]: value })) }),
  down: (struct) => ({ [old]: mapStructs(struct[array], (element) => element[key] ?? '') }),
})

/** Applies a conversion to each element of an array. */
function inEach(array: string, conversion: Conversion): Conversion {
  const apply =
    (convert: Conversion['up']): Conversion['up'] =>
    (struct, notes) => ({
      [array]: mapStructs(struct[array], (element) => ({ ...element, ...convert(element, notes) })),
    })
  return { up: apply(conversion.up), down: apply(conversion.down) }
}

/** A field of one version and the field of the next that says the same in another way. */
const replaced = (old: string, name: string, { up, down }: Conversion): Conversion => ({
  up(struct, notes) {
    notes.derived.set(name, old)
    return up(struct, notes)
  },
  down(struct, notes) {
    notes.derived.set(old, name)
    return down(struct, notes)
  },
})

/** `OffsetFetchResponse` takes any other error of a partition for that of the group. */
const PARTITION_ERRORS: readonly unknown[] = [
  undefined,
  0,
  ERROR.UNKNOWN_TOPIC_OR_PARTITION,
  ERROR.TOPIC_AUTHORIZATION_FAILED,
]

/** Before v2, each partition repeats the error of its group. Later versions have it once, and no topics. */
const GROUP_ERROR: Conversion = {
  up({ topics }, notes) {
    const partitions = structsIn(topics).flatMap((topic) => structsIn(topic.partitions))
    const errorCode = partitions.find((one) => !PARTITION_ERRORS.includes(one.errorCode))?.errorCode
    if (errorCode === undefined) return {}
    // A client does not read the partitions beside a group's error.
    const unread = [
      partitions.some((one) => one.errorCode !== errorCode) && 'ErrorCode',
      partitions.some((one) => one.committedOffset !== -1n) && 'CommittedOffset',
      partitions.some((one) => one.metadata !== null && one.metadata !== '') && 'Metadata',
    ].find((name) => name !== false)
    if (unread !== undefined) {
      notes.underivable = { name: 'ErrorCode', reason: 'lost-value', path: `body.Topics[].Partitions[].${unread}` }
      return {}
    }
    notes.derived.set('ErrorCode', 'the partitions, which it replaces')
    notes.loss = { path: 'body.Topics', isImplied: true }
    return { errorCode, topics: [] }
  },
  down: () => ({}),
}

const DEFAULT_CONFIG = 5
/** By resource type: TOPIC_CONFIG for a topic, and STATIC_BROKER_CONFIG for a broker. */
const OWN_SOURCES: ReadonlyMap<unknown, number> = new Map([
  [2, 1],
  [4, 4],
])

/** As `DescribeConfigsResponse` of Kafka 3.9 reads v0. The admin client throws on the sources -1 and UNKNOWN. */
const CONFIG_SOURCE: Conversion = {
  up: ({ resourceType, configs }, notes) => ({
    configs: mapStructs(configs, (config) => {
      const configSource = config.isDefault === true ? DEFAULT_CONFIG : OWN_SOURCES.get(resourceType)
      if (configSource === undefined)
        notes.underivable = {
          name: 'ConfigSource',
          reason: 'unknown-value',
          path: 'body.Results[].Configs[].ConfigSource',
        }
      return { ...config, configSource }
    }),
  }),
  down: ({ configs }) => ({
    configs: mapStructs(configs, (one) => ({ ...one, isDefault: one.configSource === DEFAULT_CONFIG })),
  }),
}

const UPGRADE = 1
const SAFE_DOWNGRADE = 2

/** Each has the first version with the new form. Those of one message are in the order of their versions. */
const CONVERSIONS: readonly (readonly [message: string, since: number, Conversion])[] = [
  [
    'MetadataRequest',
    1,
    {
      up({ topics }, notes) {
        if (!isSameValue(topics, [])) return {}
        notes.derived.set('Topics', 'the empty array of v0, which means all topics')
        return { topics: null }
      },
      down({ topics }, notes) {
        notes.loss = { path: 'body.Topics', name: '"no topics" (an empty Topics array means all)' }
        return { topics: topics ?? [] }
      },
    },
  ],
  // KIP-903
  [
    'FetchRequest',
    15,
    {
      up: ({ replicaId }) => ({ replicaState: { replicaId } as StructValue }),
      down: ({ replicaState }) => ({ replicaId: fieldsOf(replicaState).replicaId }),
    },
  ],
  [
    'AlterPartitionRequest',
    3,
    inEach('topics', inEach('partitions', wrapped('newIsr', 'newIsrWithEpochs', 'brokerId'))),
  ],
  // KIP-79
  [
    'ListOffsetsResponse',
    1,
    inEach(
      'topics',
      inEach(
        'partitions',
        replaced('OldStyleOffsets', 'Offset', {
          up: ({ oldStyleOffsets }) => ({ offset: elementsOf(oldStyleOffsets)[0] ?? -1n }),
          down: ({ offset }) => ({ oldStyleOffsets: typeof offset === 'bigint' && offset !== -1n ? [offset] : [] }),
        }),
      ),
    ),
  ],
  // KIP-699
  [
    'FindCoordinatorRequest',
    4,
    {
      up: ({ key }) => ({ coordinatorKeys: [typeof key === 'string' ? key : ''] }),
      down: ({ coordinatorKeys }) => ({ key: elementsOf(coordinatorKeys)[0] }),
    },
  ],
  ['FindCoordinatorResponse', 4, batched('coordinators', 'nodeId', 'host', 'port', 'errorCode', 'errorMessage')],
  ['OffsetFetchResponse', 2, GROUP_ERROR],
  // KIP-709
  ['OffsetFetchRequest', 8, batched('groups', 'groupId', 'topics')],
  ['OffsetFetchResponse', 8, batched('groups', 'topics', 'errorCode')],
  // "No protocol" is null from v7 on, and "" before.
  [
    'JoinGroupResponse',
    7,
    {
      up({ protocolName }, notes) {
        if (protocolName !== '') return {}
        notes.derived.set('ProtocolName', 'the empty name, which means no protocol before v7')
        return { protocolName: null }
      },
      down: ({ protocolName }) => (protocolName === null ? { protocolName: '' } : {}),
    },
  ],
  // KIP-345
  ['LeaveGroupRequest', 3, batched('members', 'memberId')],
  // KIP-516
  ['DeleteTopicsRequest', 6, wrapped('topicNames', 'topics', 'name')],
  // KIP-226
  ['DescribeConfigsResponse', 1, inEach('results', replaced('IsDefault', 'ConfigSource', CONFIG_SOURCE))],
  // KIP-890
  [
    'AddPartitionsToTxnRequest',
    4,
    batched(
      'transactions',
      ['v3AndBelowTransactionalId', 'transactionalId'],
      ['v3AndBelowProducerId', 'producerId'],
      ['v3AndBelowProducerEpoch', 'producerEpoch'],
      ['v3AndBelowTopics', 'topics'],
    ),
  ],
  ['AddPartitionsToTxnResponse', 4, batched('resultsByTransaction', ['resultsByTopicV3AndBelow', 'topicResults'])],
  // KIP-853
  [
    'EndQuorumEpochRequest',
    1,
    inEach('topics', inEach('partitions', wrapped('preferredSuccessors', 'preferredCandidates', 'candidateId'))),
  ],
  // KIP-778
  [
    'UpdateFeaturesRequest',
    1,
    inEach(
      'featureUpdates',
      replaced('AllowDowngrade', 'UpgradeType', {
        up: ({ allowDowngrade }) => ({ upgradeType: allowDowngrade === true ? SAFE_DOWNGRADE : UPGRADE }),
        down: ({ upgradeType = UPGRADE }) => ({ allowDowngrade: upgradeType !== UPGRADE }),
      }),
    ),
  ],
]

const listCrossed = (message: string, from: number, to: number) =>
  CONVERSIONS.filter(([name, since]) => name === message && from < since !== to < since)

/** Whether the two versions express something in different ways. */
export const isConverted = (message: string, from: number, to: number): boolean =>
  listCrossed(message, from, to).length > 0

/** An array that a message has from version `since` on. Before, the body has the fields of its first element. */
export interface Batch {
  readonly key: string
  readonly since: number
  /** A body of any version, as if it began with the element at `index`. If it lacks that one, those fields have no value. */
  readonly select: (body: StructValue, index: number) => StructValue
}

export function findBatch(message: string): Batch | undefined {
  const [, since, conversion] = CONVERSIONS.find(([name, , { batch }]) => name === message && batch) ?? []
  if (!conversion) return undefined
  const key = conversion.batch!
  const select: Batch['select'] = (body, index) => {
    const batch = { [key]: index < 0 ? [] : elementsOf(body[key]).slice(index) }
    return index === 0
      ? body
      : ({ ...body, ...batch, ...conversion.down(batch, { derived: new Map() }) } as StructValue)
  }
  return { key, since: since!, select }
}

/** The body of a message, with its values in the fields where version `to` expects them. */
export function convertBody(message: string, body: StructValue, from: number, to: number, notes: Notes): StructValue {
  const crossed = listCrossed(message, from, to)
  return (to > from ? crossed : crossed.toReversed()).reduce(
    (old, [, , { up, down }]) => ({ ...old, ...(to > from ? up : down)(old, notes) }) as StructValue,
    body,
  )
}
