/** Converts between versions of a message that express the same thing in other fields or with other values. */
import { ZERO_UUID } from '../../bytes/uuid.ts'
import type { StructValue, Value } from '../../schema/types.ts'
import { isArrayValue, isSameValue, isStructValue, type MemberValue } from './carry-over.ts'

type StructFields = Readonly<Record<string, MemberValue>>

/** Each direction returns the fields that it changes; undefined removes one. What the older version has no room for stays. */
interface Conversion {
  readonly up: (struct: StructFields) => StructFields
  readonly down: (struct: StructFields) => StructFields
}

const elementsOf = (value: MemberValue): readonly Value[] => (isArrayValue(value) ? value : [])
const fieldsOf = (value: MemberValue): StructFields => (isStructValue(value) ? value : {})
const toStruct = (fields: StructFields): StructValue =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as StructValue

/** Fields move into the first element of `array`. A pair has the old and the new key. */
function batched(array: string, ...keys: readonly (string | readonly [string, string])[]): Conversion {
  const pairs = keys.map((key) => (typeof key === 'string' ? ([key, key] as const) : key))
  return {
    up(struct) {
      const [first, ...others] = elementsOf(struct[array])
      const moved = toStruct({
        ...fieldsOf(first),
        ...Object.fromEntries(pairs.map(([old, key]) => [key, struct[old]])),
      })
      if (first === undefined && isSameValue(moved, {})) return {}
      return { ...Object.fromEntries(pairs.map(([old]) => [old, undefined])), [array]: [moved, ...others] }
    },
    down(struct) {
      const [first, ...others] = elementsOf(struct[array])
      const rest = toStruct({ ...fieldsOf(first), ...Object.fromEntries(pairs.map(([, key]) => [key, undefined])) })
      const moved = Object.fromEntries(pairs.map(([old, key]) => [old, fieldsOf(first)[key]]))
      return { ...moved, [array]: first === undefined ? struct[array] : [rest, ...others] }
    },
  }
}

/** An array of values becomes an array of structs, which have the value under `key`. */
const wrapped = (old: string, array: string, key: string, added: StructFields = {}): Conversion => ({
  up: (struct) => ({
    [old]: undefined,
    [array]: elementsOf(struct[old]).map((value, i) => {
      const known = elementsOf(struct[array]).map(fieldsOf)
      const same = [known[i], ...known].find((element) => element?.[key] === value)
      return toStruct({ ...added, ...same, [key]: value })
    }),
  }),
  down: (struct) => ({ [old]: elementsOf(struct[array]).map((element) => (fieldsOf(element)[key] ?? null) as Value) }),
})

/** Applies a conversion to each element of an array. */
function inEach(array: string, conversion: Conversion): Conversion {
  const apply = (convert: Conversion['up']) => (struct: StructFields) => ({
    [array]: elementsOf(struct[array])
      .map(fieldsOf)
      .map((element) => toStruct({ ...element, ...convert(element) })),
  })
  return { up: apply(conversion.up), down: apply(conversion.down) }
}

/**
 * Metadata v0 cannot request zero topics. This extra key records that intent, and its text appears among the dropped
 * fields.
 */
const NO_TOPICS = '"no topics" (an empty Topics array means all)'
const UPGRADE = 1
const SAFE_DOWNGRADE = 2

/** By message: the first version with the new form. */
const CONVERSIONS: Readonly<Record<string, readonly [since: number, Conversion]>> = {
  MetadataRequest: [
    1,
    {
      up: (body) => ({
        topics: isSameValue(body.topics, []) && !body[NO_TOPICS] ? null : body.topics,
        [NO_TOPICS]: undefined,
      }),
      down: ({ topics }) => ({ topics: topics ?? [], [NO_TOPICS]: isSameValue(topics, []) || undefined }),
    },
  ],
  // KIP-903
  FetchRequest: [
    15,
    {
      up: ({ replicaId, replicaState }) => ({
        replicaId: undefined,
        replicaState: toStruct({ replicaEpoch: -1n, ...fieldsOf(replicaState), replicaId }),
      }),
      down: ({ replicaState }) => {
        const { replicaId = -1, replicaEpoch = -1n } = fieldsOf(replicaState)
        return { replicaId, replicaState: replicaEpoch === -1n ? undefined : replicaState }
      },
    },
  ],
  AlterPartitionRequest: [3, inEach('topics', inEach('partitions', wrapped('newIsr', 'newIsrWithEpochs', 'brokerId')))],
  // KIP-699
  FindCoordinatorRequest: [
    4,
    {
      up: ({ key, coordinatorKeys }) => ({
        key: undefined,
        coordinatorKeys: [...(typeof key === 'string' ? [key] : []), ...elementsOf(coordinatorKeys)],
      }),
      down: ({ coordinatorKeys }) => ({
        key: elementsOf(coordinatorKeys)[0],
        coordinatorKeys: elementsOf(coordinatorKeys).slice(1),
      }),
    },
  ],
  FindCoordinatorResponse: [4, batched('coordinators', 'nodeId', 'host', 'port', 'errorCode', 'errorMessage')],
  // KIP-709
  OffsetFetchRequest: [8, batched('groups', 'groupId', 'topics')],
  OffsetFetchResponse: [8, batched('groups', 'topics', 'errorCode')],
  // KIP-345
  LeaveGroupRequest: [3, batched('members', 'memberId')],
  // KIP-516
  DeleteTopicsRequest: [6, wrapped('topicNames', 'topics', 'name', { topicId: ZERO_UUID })],
  // KIP-890
  AddPartitionsToTxnRequest: [
    4,
    batched(
      'transactions',
      ['v3AndBelowTransactionalId', 'transactionalId'],
      ['v3AndBelowProducerId', 'producerId'],
      ['v3AndBelowProducerEpoch', 'producerEpoch'],
      ['v3AndBelowTopics', 'topics'],
    ),
  ],
  AddPartitionsToTxnResponse: [4, batched('resultsByTransaction', ['resultsByTopicV3AndBelow', 'topicResults'])],
  // KIP-853
  EndQuorumEpochRequest: [
    1,
    inEach('topics', inEach('partitions', wrapped('preferredSuccessors', 'preferredCandidates', 'candidateId'))),
  ],
  // KIP-778
  UpdateFeaturesRequest: [
    1,
    inEach('featureUpdates', {
      up: ({ allowDowngrade, upgradeType }) => ({
        allowDowngrade: undefined,
        upgradeType: allowDowngrade ? (upgradeType ?? SAFE_DOWNGRADE) : UPGRADE,
      }),
      down: ({ upgradeType }) => ({
        allowDowngrade: upgradeType !== UPGRADE,
        upgradeType: upgradeType === UPGRADE || upgradeType === SAFE_DOWNGRADE ? undefined : upgradeType,
      }),
    }),
  ],
}

/** The body of a message, with its values in the fields where version `to` expects them. */
export function convertBody(message: string, body: StructValue, from: number, to: number): StructValue {
  const [since = 0, conversion] = CONVERSIONS[message] ?? []
  if (!conversion || from < since === to < since) return body
  return toStruct({ ...body, ...(to > from ? conversion.up(body) : conversion.down(body)) })
}
