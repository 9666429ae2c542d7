/** The deciding fields of each API: what its arrows say. Error codes are added to every response. */
import { assignment, partitions } from './partition-picks.ts'
import {
  aboveTree,
  batch,
  byDefault,
  codecs,
  countOf,
  each,
  field,
  firstCount,
  flag,
  loginUser,
  name,
  offsets,
  pickAll,
  type Picker,
  records,
  fixedText,
  fieldValue,
  when,
  spaced,
} from './picks.ts'

type Sides = readonly [request: readonly Picker[], response: readonly Picker[]]

const known = (names: string, as?: string): Picker => field(names, { unless: [-1], ...(as !== undefined && { as }) })
const isZero = (value: unknown): boolean => value === 0
const ifAccepted = (...picks: readonly Picker[]): Picker => when('ErrorCode', isZero, ...picks)
const ifRejected = (...picks: readonly Picker[]): Picker => when('ErrorCode', (code) => code !== 0, ...picks)

const RECORDS: Picker = (context) => pickAll([records, aboveTree(codecs)], context)
const NEW_LEADER = ifRejected(each('CurrentLeader', known('LeaderId'), known('LeaderEpoch')))
const EPOCH = known('ProducerEpoch|V3AndBelowProducerEpoch', 'epoch')
const COMMITTED = partitions(field('CommittedOffset', { as: 'at' }))
const QUORUM_LEADER = [known('LeaderId'), known('LeaderEpoch')]
const ACKNOWLEDGED = each(
  'AcknowledgementBatches',
  spaced(field('AcknowledgeTypes', { as: '', table: 'acknowledge-types' }), offsets),
)
const SHARE_SESSION = when('ShareSessionEpoch', (epoch) => Number(epoch) <= 0, field('ShareSessionEpoch'))
const SHARE_STATES = each(
  'StateBatches',
  spaced(
    offsets,
    field('DeliveryState', { as: '', table: 'delivery-states' }),
    field('DeliveryCount', { as: 'count' }),
  ),
)
const JOINS = when('MemberEpoch', isZero, name('GroupId'))

/** A negative epoch is a code for leaving the group (KIP-848), which `table` names. */
const memberEpoch = (table: string): Picker[] => [
  when('MemberEpoch', (epoch) => Number(epoch) >= 0, field('MemberEpoch', { as: 'epoch' })),
  when('MemberEpoch', (epoch) => Number(epoch) < 0, field('MemberEpoch', { as: '', table })),
]
const SENT_EPOCH = memberEpoch('member-epochs')
const ANSWERED_EPOCH = memberEpoch('answered-member-epochs')

const API_FIELDS: Readonly<Record<string, Sides>> = {
  Produce: [
    [
      partitions(
        RECORDS,
        batch(
          when(
            'producerId',
            (id) => id !== -1n,
            field('producerEpoch', { as: 'epoch' }),
            field('baseSequence', { as: 'sequence' }),
          ),
        ),
      ),
      field('Acks'),
    ],
    [partitions(ifAccepted(field('BaseOffset')), NEW_LEADER)],
  ],
  Fetch: [
    [partitions(field('FetchOffset')), assignment('ForgottenTopicsData', 'forgets', false)],
    [
      partitions(
        RECORDS,
        ifAccepted(
          known('HighWatermark'),
          when(
            'LastStableOffset',
            (offset, context) => offset !== fieldValue(context, 'HighWatermark'),
            known('LastStableOffset'),
          ),
        ),
        countOf('AbortedTransactions', 'aborted transaction'),
        each('DivergingEpoch', known('EndOffset', 'diverges at')),
        known('PreferredReadReplica'),
        NEW_LEADER,
      ),
    ],
  ],
  ListOffsets: [[partitions(field('Timestamp', { as: '', table: 'list-offsets' }))], [partitions(known('Offset'))]],
  Metadata: [[each('Topics', name('Name'))], [partitions(field('LeaderId'))]],
  OffsetForLeaderEpoch: [[partitions(field('LeaderEpoch'))], [partitions(known('EndOffset'))]],
  ApiVersions: [[spaced(name('ClientSoftwareName'), name('ClientSoftwareVersion'))], [countOf('ApiKeys', 'API')]],
  SaslHandshake: [[name('Mechanism')], [ifRejected(field('Mechanisms'))]],
  SaslAuthenticate: [[aboveTree(loginUser)], [field('SessionLifetimeMs', { unless: [0] })]],
  CreateTopics: [[each('Topics', name('Name'))], []],

  FindCoordinator: [[name('Key|CoordinatorKeys')], [known('NodeId')]],
  JoinGroup: [
    [
      when('MemberId', (id) => id === '', field('MemberId')),
      // An eager member has given up all its partitions by now, and a cooperative one has not.
      when('MemberId', (id) => id !== '', assignment('OwnedPartitions', 'owns')),
    ],
    [
      known('GenerationId'),
      ifAccepted(
        when('Leader', (id, context) => id === fieldValue(context, 'MemberId'), fixedText('Leader', 'leader')),
      ),
      countOf('Members', 'member'),
    ],
  ],
  SyncGroup: [[countOf('Assignments', 'assignment')], [assignment('AssignedPartitions')]],
  Heartbeat: [[field('GenerationId')], []],
  LeaveGroup: [[name('GroupId'), name('Reason')], []],
  OffsetCommit: [[COMMITTED], []],
  OffsetFetch: [[assignment('Topics', '', false)], [partitions(field('CommittedOffset'))]],
  ConsumerGroupHeartbeat: [
    [JOINS, ...SENT_EPOCH, assignment('TopicPartitions', 'owns')],
    [ifAccepted(...ANSWERED_EPOCH), assignment('TopicPartitions', 'assigned')],
  ],
  StreamsGroupHeartbeat: [
    [JOINS, ...SENT_EPOCH, assignment('ActiveTasks', 'runs')],
    [ifAccepted(...ANSWERED_EPOCH), assignment('ActiveTasks', 'assigned')],
  ],

  InitProducerId: [[name('TransactionalId'), EPOCH], [ifAccepted(field('ProducerId'), EPOCH)]],
  AddPartitionsToTxn: [[assignment('Topics|V3AndBelowTopics'), EPOCH, flag('VerifyOnly')], []],
  AddOffsetsToTxn: [[name('GroupId'), EPOCH], []],
  TxnOffsetCommit: [[name('GroupId'), COMMITTED], []],
  EndTxn: [[flag('Committed', 'commit', 'abort'), EPOCH], [ifAccepted(EPOCH)]],
  WriteTxnMarkers: [[each('Markers', flag('TransactionResult', 'commit', 'abort'), EPOCH, assignment('Topics'))], []],

  ShareGroupHeartbeat: [
    [JOINS, ...SENT_EPOCH],
    [ifAccepted(...ANSWERED_EPOCH), assignment('TopicPartitions', 'assigned')],
  ],
  ShareFetch: [
    [partitions(ACKNOWLEDGED), SHARE_SESSION],
    [
      partitions(
        RECORDS,
        each('AcquiredRecords', spaced(fixedText('FirstOffset', 'acquired'), offsets), field('DeliveryCount')),
        NEW_LEADER,
      ),
    ],
  ],
  ShareAcknowledge: [[partitions(ACKNOWLEDGED), SHARE_SESSION], []],
  InitializeShareGroupState: [[partitions(field('StartOffset'))], []],
  ReadShareGroupState: [[partitions()], [partitions(field('StartOffset'), SHARE_STATES)]],
  WriteShareGroupState: [[partitions(known('StartOffset'), SHARE_STATES)], []],

  Vote: [
    [flag('PreVote'), field('ReplicaEpoch', { as: 'epoch' }), field('LastOffset')],
    [flag('VoteGranted', 'granted', 'rejected'), ...QUORUM_LEADER],
  ],
  BeginQuorumEpoch: [QUORUM_LEADER, []],
  EndQuorumEpoch: [
    [known('LeaderEpoch'), field('PreferredSuccessors'), each('PreferredCandidates', field('CandidateId'))],
    [],
  ],
  FetchSnapshot: [[field('EndOffset'), field('Position')], [field('Size')]],
  BrokerRegistration: [[field('BrokerId')], [known('BrokerEpoch')]],
  ControllerRegistration: [[field('ControllerId')], []],
  BrokerHeartbeat: [
    [flag('WantShutDown'), flag('WantFence')],
    [flag('ShouldShutDown'), flag('IsFenced', 'fenced', 'unfenced')],
  ],
  AlterPartition: [
    [partitions(field('NewIsr'), countOf('NewIsrWithEpochs', 'in-sync replica'))],
    [partitions(ifAccepted(field('Isr'), field('LeaderId')))],
  ],
  AllocateProducerIds: [[], [field('ProducerIdStart')]],
  Envelope: [[spaced(field('apiKey', { as: '', table: 'api-keys' }), each('RequestData', byDefault))], []],
}

export const picksOf = (api: string, isResponse: boolean): readonly Picker[] =>
  API_FIELDS[api]?.[Number(isResponse)] ?? [isResponse ? firstCount : byDefault]
