/** What the version stepper says about each version: its group in the menu, its release, and what it changed. */
import {
  type ApiInfo,
  bytesDiffer,
  capitalise,
  describeLifetime,
  findOwnVersion,
  getMessage,
  SIDES,
} from '../../codec/index.ts'
import { changesInShort } from './version-changes.ts'

export interface VersionGroup {
  readonly title: string
  readonly versions: readonly number[]
}

/** All versions, the newest first: flexible, not flexible, and those that current brokers refuse. */
export function groupVersions(api: ApiInfo): VersionGroup[] {
  const groups: { readonly title: string; readonly versions: number[] }[] = []
  for (let version = api.versions.hi; version >= api.versions.lo; version--) {
    const title = groupTitle(api, version)
    const last = groups.at(-1)
    if (last?.title === title) last.versions.push(version)
    else groups.push({ title, versions: [version] })
  }
  return groups
}

const OWN_TITLE = 'Your schema'

const isOwn = (apiKey: number, version: number): boolean =>
  SIDES.some((side) => findOwnVersion({ apiKey, side, version }))

function groupTitle({ apiKey, brokerVersions, flexible }: ApiInfo, version: number): string {
  if (isOwn(apiKey, version)) return OWN_TITLE
  if (brokerVersions !== null && version >= brokerVersions.lo && version <= brokerVersions.hi)
    return flexible !== null && version >= flexible.lo ? 'Flexible' : 'Not flexible'
  const removal = /removed in ([\d.]+)$/.exec(shortLifetime(apiKey, version))?.[1]
  return removal === undefined ? 'Not supported by current brokers' : `Removed in Kafka ${removal}`
}

/** `describeLifetime` with short release numbers: `4.1` for `4.1.0`. */
const shortLifetime = (apiKey: number, version: number): string =>
  describeLifetime(apiKey, version).replace(/(\d+\.\d+(?:\.\d+)?)\.0\b(?!\.)/g, '$1')

/** `Kafka 4.1`, or `Kafka 0.11.0, removed in 4.0`. */
export function describeRelease({ apiKey }: ApiInfo, version: number): string {
  if (isOwn(apiKey, version)) return OWN_TITLE
  const lifetime = shortLifetime(apiKey, version).replace(/^since /, '')
  return /^\d/.test(lifetime) ? `Kafka ${lifetime}` : capitalise(lifetime)
}

/** The versions that keep the wire format, by what they change instead. reference/version-notes.ts has the sentences. */
const BEHAVIOURS: Readonly<Record<string, string>> = {
  'throttles after responding':
    'Produce6 Fetch8 ListOffsets3 Metadata6 OffsetCommit4 OffsetFetch4 FindCoordinator2 JoinGroup3 Heartbeat2 LeaveGroup2 SyncGroup2 DescribeGroups2 ListGroups2 ApiVersions2 CreateTopics3 DeleteTopics2 DeleteRecords1 InitProducerId1 AddPartitionsToTxn1 AddOffsetsToTxn1 EndTxn1 TxnOffsetCommit1 DescribeConfigs2 AlterConfigs1 AlterReplicaLogDirs1 DescribeLogDirs1 CreatePartitions1 CreateDelegationToken1 RenewDelegationToken1 ExpireDelegationToken1 DescribeDelegationToken1 DeleteGroups1',
  'allows KAFKA_STORAGE_ERROR': 'Produce4 Fetch6',
  'allows zstd': 'Produce7 Fetch10',
  'allows TRANSACTION_ABORTABLE':
    'Produce11 FindCoordinator5 InitProducerId5 AddPartitionsToTxn5 AddOffsetsToTxn4 EndTxn4 TxnOffsetCommit4',
  'also adds to the transaction': 'Produce12 TxnOffsetCommit5',
  'allows message format 1': 'Fetch2',
  'allows a tiered storage error': 'Fetch14',
  'allows OFFSET_NOT_AVAILABLE': 'ListOffsets5',
  'allows the timestamp -3': 'ListOffsets7',
  'allows the timestamp -4': 'ListOffsets8',
  'allows the timestamp -5': 'ListOffsets9',
  'allows the timestamp -6': 'ListOffsets11',
  'allows member epochs': 'OffsetCommit9',
  'reads from Kafka, not ZooKeeper': 'OffsetFetch1',
  'finds share coordinators': 'FindCoordinator6',
  'allows MEMBER_ID_REQUIRED': 'JoinGroup4',
  'continues with SaslAuthenticate': 'SaslHandshake1',
  'allows feature level 0': 'ApiVersions4 BrokerRegistration4',
  'allows the broker’s defaults': 'CreateTopics4',
  'allows a quota error': 'CreateTopics6 CreatePartitions3',
  'allows TOPIC_DELETION_DISABLED': 'DeleteTopics3',
  'allows PRODUCER_FENCED': 'InitProducerId4 AddPartitionsToTxn2 AddOffsetsToTxn2 EndTxn2',
  'allows the resource type USER': 'DescribeAcls3 CreateAcls3 DeleteAcls3',
  'first stable version': 'ShareGroupHeartbeat1 ShareGroupDescribe1 ShareAcknowledge1',
}

const findBehaviour = ({ name }: ApiInfo, version: number): string | undefined =>
  Object.keys(BEHAVIOURS).find((text) => BEHAVIOURS[text]!.split(' ').includes(`${name}${version}`))

/** What a version changed, in a few words. `isChange` says whether its wire format differs. */
export function describeVersion(api: ApiInfo, version: number): { readonly text: string; readonly isChange: boolean } {
  if (version === api.versions.lo) return { text: 'first version', isChange: false }
  const changes = changesInShort(api, version)
  if (changes.length > 0) return { text: changes.join(', '), isChange: true }
  return differs(api, version)
    ? { text: 'another header version', isChange: true }
    : { text: findBehaviour(api, version) ?? 'same fields', isChange: false }
}

function differs(api: ApiInfo, version: number): boolean {
  const before = version - 1
  return (
    api.requestHeaderVersion(before) !== api.requestHeaderVersion(version) ||
    api.responseHeaderVersion(before) !== api.responseHeaderVersion(version) ||
    [api.request, api.response].some((name) => bytesDiffer(getMessage(name), before, version))
  )
}
