/** Rules of classic, consumer, share and streams groups: `GroupCoordinatorService`, `GroupMetadataManager`, `ClassicGroup`. */
import type { Field } from './field.ts'
import { hasNoElements, inApis, isEmpty, isNegative, isNull, isUnset, type BrokerRule } from './rule.ts'
import { MAX_SHARE_MEMBER_ID } from './share-rules.ts'

const HEARTBEATS = 'ConsumerGroupHeartbeat ShareGroupHeartbeat StreamsGroupHeartbeat'

/** As Java's `trim` sees it. */
const isBlank = ({ value }: Field): boolean => typeof value === 'string' && !/[^\0- ]/.test(value)

const epochOf = ({ body }: Field): number => body.get('MemberEpoch').number
const isJoining = (field: Field): boolean => epochOf(field) === 0
const isAnonymous = (memberId: Field): boolean => isEmpty(memberId) && isUnset(memberId.sibling('GroupInstanceId'))
/** A commit without partitions never reaches the coordinator. */
const hasOffsets = ({ body }: Field): boolean =>
  body.get('Topics').elements.some((topic) => topic.get('Partitions').number > 0)

/** `ClassicGroup` counts a repeated protocol as two members' support, and so never chooses it. */
function repeatsEveryProtocol({ elements }: Field): boolean {
  const isRepeated = new Map<unknown, boolean>()
  for (const { value } of elements.map((protocol) => protocol.get('Name'))) isRepeated.set(value, isRepeated.has(value))
  return isRepeated.size > 0 && [...isRepeated.values()].every(Boolean)
}

/** Only certain mistakes: unbalanced brackets, a repetition of nothing, lookaround and backreferences. */
function isInvalidRe2({ value }: Field): boolean {
  if (typeof value !== 'string' || value.includes('\\Q')) return false
  let depth = 0
  let previous = '('
  for (const [token] of value.matchAll(
    /\\[1-9](?![0-7])|\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*(?:\]|\\?$)|\(\?<?[=!]|\(\?|./gs,
  )) {
    if (/^(?:\\[1-9]?|\(\?<?[=!]|\[(?:.*[^\]])?)$/s.test(token)) return true
    if ('*+?'.includes(token) && (previous === '(' || previous === '|')) return true
    if ('*+'.includes(token) && '*+'.includes(previous)) return true
    depth += token.startsWith('(') ? 1 : token === ')' ? -1 : 0
    if (depth < 0) return true
    previous = token
  }
  return depth > 0
}

/** The error for a group that does not exist depends on the version. */
const anonymousCommit = (api: string, versions: string, otherError: Uppercase<string>): BrokerRule => ({
  code: 'empty-member-id',
  fields: [`${api}.MemberId`],
  versions,
  isBroken: (id) => isAnonymous(id) && id.sibling('GenerationIdOrMemberEpoch').number >= 0 && hasOffsets(id),
  reaction: 'UNKNOWN_MEMBER_ID',
  otherError,
  sentence: 'A commit without a MemberId needs generation -1.',
})

export const GROUP_RULES: readonly BrokerRule[] = [
  {
    code: 'empty-group-id',
    fields: [
      ...inApis(
        'JoinGroup SyncGroup Heartbeat LeaveGroup OffsetDelete AlterShareGroupOffsets DeleteShareGroupOffsets',
        'GroupId',
      ),
      ...inApis('ConsumerGroupDescribe ShareGroupDescribe StreamsGroupDescribe', 'GroupIds[]'),
    ],
    isBroken: isEmpty,
    reaction: 'INVALID_GROUP_ID',
    sentence: 'The group id must not be empty.',
  },
  {
    code: 'empty-group-id',
    fields: ['TxnOffsetCommit.GroupId'],
    isBroken: (id) => isEmpty(id) && hasOffsets(id),
    reaction: 'INVALID_GROUP_ID',
    releases: '4.0 and later',
    sentence: 'The group id must not be empty.',
  },
  {
    code: 'no-protocol',
    fields: inApis('JoinGroup', 'ProtocolType', 'Protocols'),
    isBroken: (field) => isEmpty(field) || hasNoElements(field),
    reaction: 'INCONSISTENT_GROUP_PROTOCOL',
    sentence: '$ must not be empty.',
  },
  {
    code: 'no-protocol',
    fields: inApis('SyncGroup', 'ProtocolType', 'ProtocolName'),
    isBroken: (field) => isNull(field) || (isEmpty(field) && field.row === field.sibling('ProtocolType').row),
    reaction: 'INCONSISTENT_GROUP_PROTOCOL',
    sentence: '$ must have the same value as in the JoinGroup response.',
  },
  {
    code: 'empty-member-id',
    fields: [...inApis('Heartbeat SyncGroup LeaveGroup', 'MemberId'), 'LeaveGroup.Members[].MemberId'],
    isBroken: isAnonymous,
    reaction: 'UNKNOWN_MEMBER_ID',
    sentence: 'MemberId must be the id that JoinGroup returned.',
  },
  anonymousCommit('OffsetCommit', '0-8', 'ILLEGAL_GENERATION'),
  { ...anonymousCommit('OffsetCommit', '9+', 'GROUP_ID_NOT_FOUND'), releases: '4.0 and later' },
  anonymousCommit('TxnOffsetCommit', '0-5', 'ILLEGAL_GENERATION'),
  anonymousCommit('TxnOffsetCommit', '6+', 'GROUP_ID_NOT_FOUND'),
  {
    code: 'duplicate-protocol',
    fields: ['JoinGroup.Protocols'],
    // From v4 on, a member without an id only gets one, and does not join yet.
    isBroken: (list) => repeatsEveryProtocol(list) && (list.version < 4 || !isAnonymous(list.sibling('MemberId'))),
    reaction: 'silent',
    releases: '4.0 to 4.4',
    sentence: 'The request needs at least one protocol that it does not list twice.',
  },
  {
    code: 'negative-generation',
    fields: inApis('Heartbeat SyncGroup', 'GenerationId'),
    isBroken: isNegative,
    reaction: 'ILLEGAL_GENERATION',
    otherError: 'UNKNOWN_MEMBER_ID',
    sentence: 'GenerationId must be the one that JoinGroup returned.',
  },
  {
    code: 'blank-id',
    fields: [
      ...inApis(HEARTBEATS, 'GroupId', 'RackId'),
      ...inApis('ShareGroupHeartbeat StreamsGroupHeartbeat', 'MemberId'),
      ...inApis('ConsumerGroupHeartbeat StreamsGroupHeartbeat', 'InstanceId'),
    ],
    isBroken: isBlank,
    reaction: 'INVALID_REQUEST',
    sentence: '$ must not be empty or blank.',
    fix: ({ layout, row }) => (layout.shape(row).nullable ? null : undefined),
  },
  {
    code: 'blank-id',
    fields: ['ConsumerGroupHeartbeat.MemberId'],
    // In v0 the coordinator chooses the id (KIP-1082).
    isBroken: (id) => isBlank(id) && (id.version >= 1 || epochOf(id) > 0 || epochOf(id) === -1),
    reaction: 'INVALID_REQUEST',
    sentence: 'MemberId must not be empty or blank, except to join in v0.',
  },
  {
    code: 'share-id',
    fields: ['ShareGroupHeartbeat.MemberId'],
    isBroken: ({ value }) => (value as string).length > MAX_SHARE_MEMBER_ID,
    reaction: 'INVALID_REQUEST',
    releases: '4.4 and later',
    sentence: 'MemberId must have 1 to 36 characters.',
  },
  {
    code: 'first-heartbeat',
    fields: inApis('ConsumerGroupHeartbeat StreamsGroupHeartbeat', 'RebalanceTimeoutMs'),
    isBroken: (timeout) => timeout.value === -1 && isJoining(timeout),
    reaction: 'INVALID_REQUEST',
    sentence: 'A heartbeat that joins (epoch 0) needs a rebalance timeout.',
  },
  {
    code: 'first-heartbeat',
    fields: [
      'ConsumerGroupHeartbeat.TopicPartitions',
      ...inApis('StreamsGroupHeartbeat', 'ActiveTasks', 'StandbyTasks', 'WarmupTasks'),
    ],
    isBroken: (owned) => !hasNoElements(owned) && isJoining(owned),
    reaction: 'INVALID_REQUEST',
    sentence: 'To join (epoch 0), $ must be an empty array.',
    fix: () => [],
  },
  {
    code: 'first-heartbeat',
    fields: ['ConsumerGroupHeartbeat.SubscribedTopicNames'],
    isBroken: (names) => isNull(names) && isUnset(names.sibling('SubscribedTopicRegex')) && isJoining(names),
    reaction: 'INVALID_REQUEST',
    sentence: 'A heartbeat that joins (epoch 0) needs topic names or a regular expression.',
  },
  {
    code: 'first-heartbeat',
    fields: ['ShareGroupHeartbeat.SubscribedTopicNames'],
    isBroken: (names) => !(names.number > 0) && isJoining(names),
    reaction: 'INVALID_REQUEST',
    sentence: 'A heartbeat that joins (epoch 0) needs at least one topic.',
  },
  {
    code: 'first-heartbeat',
    fields: ['StreamsGroupHeartbeat.Topology'],
    isBroken: (topology) => isNull(topology) === isJoining(topology),
    reaction: 'INVALID_REQUEST',
    sentence: 'Topology must be sent to join (epoch 0), and only then.',
  },
  {
    code: 'member-epoch',
    fields: inApis('ConsumerGroupHeartbeat StreamsGroupHeartbeat', 'MemberEpoch'),
    isBroken: (epoch) => epoch.number < (isNull(epoch.sibling('InstanceId')) ? -1 : -2),
    reaction: 'INVALID_REQUEST',
    sentence: 'MemberEpoch must be -1 or more, or -2 with an InstanceId.',
  },
  {
    code: 'member-epoch',
    fields: ['ShareGroupHeartbeat.MemberEpoch'],
    isBroken: ({ number }) => number < -1,
    reaction: 'INVALID_REQUEST',
    sentence: 'MemberEpoch must be -1 or more.',
  },
  {
    code: 'regular-expression',
    fields: ['ConsumerGroupHeartbeat.SubscribedTopicRegex', 'ListTransactions.TransactionalIdPattern'],
    isBroken: (pattern) => isInvalidRe2(pattern) && !(epochOf(pattern) < 0),
    reaction: 'INVALID_REGULAR_EXPRESSION',
    sentence: '$ must be a regular expression in RE2 syntax.',
  },
]
