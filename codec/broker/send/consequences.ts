/** What a request would delete or overwrite, read from its bytes. The page asks before it sends such a request. */
import { apiName } from '../../catalog/api-keys.ts'
import { formatProblem } from '../../layout/format-problem.ts'
import { withShortPaths } from '../../layout/short-paths.ts'
import { decodeRequest, READ_ONLY_APIS } from './policy.ts'
import { RowReader, shortenList } from './row-reader.ts'

export interface Consequence {
  /** In the imperative: `Delete topics`. */
  readonly action: string
  /** One line for each, safe to display. */
  readonly targets: readonly string[]
  /** Why the bytes may do more than this says. */
  readonly doubt?: string
}

type Targets = (body: RowReader) => readonly (string | undefined)[]
/** With `applies`, only some requests of the API delete or overwrite. */
type Rule = readonly [action: string, targets: Targets, applies?: (body: RowReader) => boolean]

const join = (separator: string, ...parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(separator)

const named =
  (noun: string, ...fields: string[]) =>
  (struct: RowReader): string | undefined => {
    const text = struct.text(...fields)
    return text && `${noun} ${text}`
  }

const group = named('group', 'GroupId')
const transaction: Targets = (body) => [named('transactional id', 'TransactionalId')(body)]
const broker: Targets = (body) => [named('broker', 'BrokerId')(body)]
const controller: Targets = (body) => [named('controller', 'ControllerId')(body)]
const voter: Targets = (body) => [named('voter', 'VoterId')(body)]
const token: Targets = () => ['the token with the HMAC in this request']

const TOPICS = [
  'Topics',
  'TopicNames',
  'TopicPartitions',
  'TopicStates',
  'UngroupedPartitions',
  'UngroupedPartitionStates',
]

/** `orders: partition 0 before offset 7, partition 1 before offset 9`. */
const topics =
  (detail?: (partition: RowReader) => string) =>
  (struct: RowReader): string[] =>
    struct.list(...TOPICS).map((topic) => {
      const isFlat = topic.value('PartitionIndex') !== undefined
      const partitions = isFlat ? [topic] : topic.list('Partitions', 'PartitionIndexes', 'PartitionStates')
      const texts = partitions.map((partition) => join(' ', 'partition', partition.partition(), detail?.(partition)))
      return join(': ', topic.topic(), shortenList(texts))
    })

const toOffset = (partition: RowReader): string =>
  `to offset ${partition.text('CommittedOffset', 'StartOffset') ?? '?'}`

const topicsOfGroup =
  (detail?: (partition: RowReader) => string): Targets =>
  (body) => {
    const lines = topics(detail)(body)
    return lines.length === 0 ? [group(body)] : lines.map((line) => join(', ', group(body), line))
  }

const topicsIn =
  (list: string, owner: (element: RowReader) => string | undefined): Targets =>
  (body) =>
    body.list(list).flatMap((element) => topics()(element).map((line) => join(', ', owner(element), line)))

const member = (struct: RowReader): string =>
  join(', ', named('member', 'MemberId')(struct), named('instance', 'GroupInstanceId', 'InstanceId')(struct))

const members =
  (list = ''): Targets =>
  (body) =>
    (body.value(list) === undefined ? [body] : body.list(list)).map((one) => join(', ', group(body), member(one)))

/** Values are left out, because they can be passwords. */
const configs =
  (describe: (configs: readonly RowReader[]) => string): Targets =>
  (body) =>
    body.list('Resources').map((resource) => {
      const name = resource.value('ResourceName') === '' ? '(cluster default)' : resource.text('ResourceName')
      return join(': ', join(' ', resource.text('ResourceType'), name), describe(resource.list('Configs')))
    })

const configNames = (list: readonly RowReader[]): string =>
  shortenList(list.map((config) => join(' ', config.text('ConfigOperation'), config.text('Name'))))

const ACL_TERMS = [
  ['resource type', 'ResourceTypeFilter'],
  ['name', 'ResourceNameFilter'],
  ['pattern', 'PatternTypeFilter'],
  ['principal', 'PrincipalFilter'],
  ['host', 'HostFilter'],
  ['operation', 'Operation'],
  ['permission', 'PermissionType'],
] as const

/** Null and the code ANY match everything, and so does the pattern MATCH without a name. */
function describeAclFilter(filter: RowReader): string {
  const isOpen = (field: string): boolean => {
    const value = filter.value(field) ?? null
    const isMatch = field === 'PatternTypeFilter' && value === 2 && filter.value('ResourceNameFilter') === null
    return value === null || value === 1 || isMatch
  }
  const terms = ACL_TERMS.filter(([, field]) => !isOpen(field)).map(([noun, field]) => named(noun, field)(filter))
  return terms.length === 0 ? 'all ACLs: this filter matches everything' : `all ACLs with ${join(', ', ...terms)}`
}

function describeQuota(entry: RowReader): string {
  const entity = entry
    .list('Entity')
    .map((one) => join(' ', one.text('EntityType'), one.text('EntityName') ?? '(default)'))
  const changes = entry
    .list('Ops')
    .map((op) =>
      op.value('Remove') ? join(' ', 'remove', op.text('Key')) : join(' = ', op.text('Key'), op.text('Value')),
    )
  return join(': ', shortenList(entity), shortenList(changes))
}

const credentials = (body: RowReader, list: string, verb: string): string[] =>
  body.list(list).map((user) => join(' ', verb, user.text('Mechanism'), 'of user', user.text('Name')))

const toReplicas = (partition: RowReader): string =>
  partition.value('Replicas') === null
    ? '(cancel its reassignment)'
    : `to brokers [${shortenList(partition.list('Replicas').map((replica) => replica.text() ?? ''))}]`

const LEAVE_GROUP: Rule = ['Remove a group member', members(), (body) => Number(body.value('MemberEpoch')) < 0]
const ACKNOWLEDGE: Rule = [
  'Acknowledge records',
  topicsOfGroup(),
  (body) =>
    body
      .list('Topics')
      .some((topic) => topic.list('Partitions').some((one) => one.list('AcknowledgementBatches').length > 0)),
]

/** Every API that is not read-only. Null: it only reads, adds something, or concerns its own session. */
export const WRITE_APIS: Readonly<Record<string, Rule | null>> = {
  AddOffsetsToTxn: null,
  AddPartitionsToTxn: null,
  AddRaftVoter: ['Change the controller quorum', voter],
  AllocateProducerIds: null,
  AlterClientQuotas: ['Change quotas', (body) => body.list('Entries').map(describeQuota)],
  AlterConfigs: [
    'Replace configs',
    configs((list) => (list.length === 0 ? 'reset all configs' : `set ${configNames(list)}; reset all others`)),
  ],
  AlterPartition: ['Replace in-sync replicas', topics()],
  AlterPartitionReassignments: ['Reassign partitions', topics(toReplicas)],
  AlterReplicaLogDirs: ['Move replicas', topicsIn('Dirs', named('to', 'Path'))],
  AlterShareGroupOffsets: ['Overwrite offsets', topicsOfGroup(toOffset)],
  AlterUserScramCredentials: [
    'Change credentials',
    (body) => [...credentials(body, 'Deletions', 'delete'), ...credentials(body, 'Upsertions', 'set')],
  ],
  AssignReplicasToDirs: ['Reassign log directories', topicsIn('Directories', named('to directory', 'Id'))],
  BeginQuorumEpoch: ['Change the quorum leader', topics()],
  BrokerHeartbeat: ['Overwrite a broker’s state', broker],
  BrokerRegistration: ['Replace a broker’s registration', broker],
  ConsumerGroupHeartbeat: LEAVE_GROUP,
  ControlledShutdown: ['Take leadership from a broker', broker],
  ControllerRegistration: ['Replace a controller’s registration', controller],
  CreateAcls: null,
  CreateDelegationToken: null,
  CreatePartitions: null,
  CreateTopics: null,
  DeleteAcls: ['Delete ACLs', (body) => body.list('Filters').map(describeAclFilter)],
  DeleteGroups: ['Delete groups', (body) => body.list('GroupsNames').map((name) => name.text())],
  DeleteRecords: [
    'Delete records',
    topics((one) => (one.value('Offset') === -1n ? '(all records)' : `before offset ${one.text('Offset') ?? '?'}`)),
  ],
  DeleteShareGroupOffsets: ['Delete offsets', topicsOfGroup()],
  DeleteShareGroupState: ['Delete share group state', topicsOfGroup()],
  DeleteTopics: ['Delete topics', topics()],
  ElectLeaders: [
    'Replace partition leaders',
    (body) =>
      (body.value('TopicPartitions') === null ? ['all partitions'] : topics()(body)).map((line) =>
        join(' ', line, body.value('ElectionType') === 1 && '(unclean: records can be lost)'),
      ),
  ],
  EndQuorumEpoch: ['Change the quorum leader', topics()],
  EndTxn: [
    'End a transaction',
    (body) => [join(' ', body.value('Committed') ? 'commit' : 'abort', ...transaction(body))],
  ],
  Envelope: ['Forward a request', () => ['whatever the request in RequestData names']],
  ExpireDelegationToken: ['Expire a delegation token', token],
  FetchSnapshot: null,
  GetTelemetrySubscriptions: null,
  Heartbeat: null,
  IncrementalAlterConfigs: ['Change configs', configs(configNames)],
  InitializeShareGroupState: ['Overwrite share group state', topicsOfGroup(toOffset)],
  InitProducerId: [
    'Fence a producer and abort its transaction',
    transaction,
    (body) => body.value('TransactionalId') !== null,
  ],
  JoinGroup: ['Replace a static group member', members(), (body) => body.text('GroupInstanceId') !== undefined],
  LeaderAndIsr: ['Replace leaders and in-sync replicas', topics()],
  LeaveGroup: ['Remove group members', members('Members')],
  OffsetCommit: ['Overwrite offsets', topicsOfGroup(toOffset)],
  OffsetDelete: ['Delete offsets', topicsOfGroup()],
  Produce: null,
  PushTelemetry: null,
  ReadShareGroupState: null,
  ReadShareGroupStateSummary: null,
  RemoveRaftVoter: ['Remove a voter', voter],
  RenewDelegationToken: ['Change a delegation token’s expiry', token],
  SaslAuthenticate: null,
  SaslHandshake: null,
  ShareAcknowledge: ACKNOWLEDGE,
  ShareFetch: ACKNOWLEDGE,
  ShareGroupHeartbeat: LEAVE_GROUP,
  StopReplica: ['Stop or delete replicas', topics()],
  StreamsGroupHeartbeat: [
    'Remove a group member or stop its application',
    members(),
    (body) => Number(body.value('MemberEpoch')) < 0 || body.value('ShutdownApplication') === true,
  ],
  StreamsGroupTopologyDescriptionUpdate: ['Replace a topology description', (body) => [group(body)]],
  SyncGroup: ['Replace assignments', members('Assignments'), (body) => body.list('Assignments').length > 0],
  TxnOffsetCommit: ['Overwrite offsets', topicsOfGroup(toOffset)],
  UnregisterBroker: ['Unregister a broker', broker],
  UnregisterController: ['Unregister a controller', controller],
  UpdateFeatures: [
    'Change feature levels',
    (body) =>
      body.list('FeatureUpdates').map((one) => join(' to level ', one.text('Feature'), one.text('MaxVersionLevel'))),
  ],
  UpdateMetadata: ['Replace a broker’s metadata', topics()],
  UpdateRaftVoter: ['Replace a voter’s endpoints', voter],
  Vote: ['Start a quorum election', topics()],
  WriteShareGroupState: ['Overwrite share group state', topicsOfGroup(toOffset)],
  WriteTxnMarkers: [
    'End transactions',
    topicsIn('Markers', (one) =>
      named(`${one.value('TransactionResult') ? 'commit' : 'abort'} producer`, 'ProducerId')(one),
    ),
  ],
}

/** Undefined if the request deletes and overwrites nothing. `topicNames` are by id. */
export function findConsequence(bytes: Uint8Array, topicNames?: ReadonlyMap<string, string>): Consequence | undefined {
  const layout = decodeRequest(bytes)
  const name = apiName(layout.subject.apiKey ?? -1)
  const body = new RowReader(layout, layout.row('body'), topicNames)
  const rule = READ_ONLY_APIS.includes(name) ? null : WRITE_APIS[name]
  const [action = 'Send this request', findTargets, applies] = rule ?? []
  const targets = findTargets?.(body).filter((target) => target !== undefined) ?? []
  // Warnings count too: a broker can read a duplicate tag or a newer version differently.
  const problem = layout.problems.find(({ code }) => code !== 'explicit-default')
  if (problem) {
    const doubt = `The bytes are not exactly one valid request, so their effect is uncertain. ${withShortPaths(formatProblem(problem), layout)}`
    return { action, targets, doubt }
  }
  const own = layout.subject.schema?.own
  if (own) return { action, targets, doubt: `The request has your schema ${own.file}, so its effect is not known.` }
  return rule === null || body.value('ValidateOnly') === true || applies?.(body) === false
    ? undefined
    : { action, targets }
}
