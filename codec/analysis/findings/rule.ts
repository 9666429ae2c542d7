/**
 * What a rule for a finding sees and how it reports, and the thresholds and helpers that rules share. `rules.ts` says
 * how to add one.
 */
import { groupBy, unique } from '../../bytes/lists.ts'
import { ERROR } from '../../catalog/api-keys.ts'
import { formatCount, formatNames, formatNumber } from '../../bytes/quantities.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { traitsOf } from '../api-traits.ts'
import type { FrameError, FrameFacts } from '../facts/frame-facts.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Client, Session } from '../model/parties.ts'
import type { Partition } from '../model/partitions.ts'
import type { SeenFrame } from '../model/seen-frame.ts'
import type { ConversationNotes } from '../notes.ts'
import type { OpenedBatch } from '../facts/frame-details.ts'
import type { Finding, FindingDraft, FindingVerdict, Likeness, RuleResult, ScopedFinding } from './finding.ts'
import type { Reader } from '../model/readers.ts'
import { isRetriable } from '../model/retries.ts'
import type { Shortage } from '../model/shortages.ts'
import type { Sight } from '../model/sight.ts'
import type { CorruptBatch } from '../records/batch-checksums.ts'
import { isReplicaShortage } from '../usual-errors.ts'
import { hasCode } from './codes.ts'
import type { Claims } from './evidence.ts'

export type { SeenFrame }

export interface RuleContext {
  readonly list: FrameList
  readonly model: ClusterModel
  readonly notes: ConversationNotes
  readonly factsOf: (frame: number) => FrameFacts
  /** `broker 3 (10.0.0.3:9093)`, or only the address. */
  readonly listenerOf: (session: Session) => string
  /** Records that a Produce request with acks=0 has likely failed. */
  readonly markLost: (request: number) => void
  /** Records an occurrence. Those of one client with the same key are judged together; with `isShared`, those of all clients. */
  readonly report: (
    at: Pick<SeenFrame, 'session' | 'index'>,
    key: string,
    draft: () => FindingDraft,
    isShared?: boolean,
  ) => true
}

export interface RuleHooks {
  /** Judges the model as it is now. */
  readonly review?: ((sight: Sight) => Iterable<RuleResult>) | undefined
  /** The APIs for which `request` and `response` are called; by default all. */
  readonly apis?: readonly number[] | undefined
  readonly request?: ((frame: SeenFrame) => void) | undefined
  readonly response?: ((frame: SeenFrame) => void) | undefined
  /** A batch of a frame or a log segment whose records can be read. */
  readonly batch?: ((frame: SeenFrame, batch: OpenedBatch) => void) | undefined
  /** A whole batch whose CRC is wrong, and not because it was masked. */
  readonly corruptBatch?: ((frame: SeenFrame, batch: CorruptBatch) => void) | undefined
  /** An error code of a response. True if the rule explains it: later rules then do not see it. */
  readonly error?: ((frame: SeenFrame, error: FrameError) => boolean) | undefined
  /** A connection that the broker closed at this time. True if the rule explains it, as for `error`. */
  readonly close?: ((session: Session, time: number) => boolean) | undefined
  /** A connection has ended in any way, or never opened. */
  readonly end?: ((session: Session) => void) | undefined
}

/** Called once for each conversation. */
export type FindingRule = (context: RuleContext) => RuleHooks

/** A response that is this late is a long delay. */
export const LONG_DELAY_MICROS = 2.5e6
/**
 * A failure that takes this long to repair is a long delay too. Clients back off for up to a second between attempts.
 */
export const LONG_RECOVERY_MICROS = 5e6
/** The longest time between a cause and a finding that is reported as its effect. */
export const EFFECT_MARGIN_MICROS = 5e6

/** A storm is measured in whole seconds, so it can seem to begin this long before its cause. */
const STORM_LEAD_MICROS = 1e6

/** Whether it is a storm that a failure at `time` can have set off: its client looks for a broker, or retries. */
export const isStormAfter = ({ code, start, scope }: ScopedFinding, time: number): boolean =>
  code === 'request-storm' && start >= time - STORM_LEAD_MICROS && (scope.isLookup || scope.isFailing)

/** Whether a client gets this finding because `cause` keeps failing its connections. */
export function isReconnectSymptom(finding: ScopedFinding, cause: ScopedFinding): boolean {
  if (finding.client !== cause.client || !isWithinMargin(finding, cause.start, cause.end)) return false
  if (finding.code === 'retries') return finding.error === undefined
  return hasCode(finding, 'closed-by-broker', 'producer-churn') || isStormAfter(finding, cause.start)
}

/** Whether a broker that fails at `time` can cause a finding of this kind in its clients. */
export function isBrokerSymptom(finding: ScopedFinding, time: number): boolean {
  const { error, scope } = finding
  // A broker that restarts can lack a topic for a moment. One that never had a partition is missing for another reason.
  if (error === ERROR.UNKNOWN_TOPIC_OR_PARTITION) return scope.partitions.length > 0
  if (error !== undefined) return isRetriable(error) || error === ERROR.OUT_OF_ORDER_SEQUENCE_NUMBER
  return (
    hasCode(finding, 'slow-broker', 'slow-replication', 'slow-request', 'no-response', 'slow-rebalance') ||
    hasCode(finding, 'partition-offline', 'acks0-connection-closed', 'stale-leader', 'session-timed-out') ||
    hasCode(finding, 'open-transaction', 'consumer-stalled', 'consumer-lag', 'retries') ||
    isStormAfter(finding, time)
  )
}

/** Whether it takes seconds of waiting, which a quick handover or a short stall does not cause. */
export const needsLongWait = (finding: ScopedFinding): boolean =>
  hasCode(finding, 'consumer-lag', 'consumer-stalled', 'open-transaction', 'session-timed-out', 'slow-rebalance')

/** False if the finding is at another broker, and about partitions that are known to have no replica on `node`. */
export function mayDependOn(
  { brokers }: ClusterModel,
  { session, scope }: ScopedFinding,
  node: number | undefined,
): boolean {
  if (node === undefined || brokers.nodeAt(session.listener) === node) return true
  // A coordinator writes to an internal topic, whose replicas clients do not see.
  const needsCoordinator = scope.apiKeys
    .map(traitsOf)
    .some(({ groupProtocol, hasGroupOffsets, concerns }) => groupProtocol ?? hasGroupOffsets ?? concerns)
  const { partitions } = scope
  return (
    needsCoordinator || partitions.length === 0 || partitions.some(({ replicas }) => replicas?.includes(node) ?? true)
  )
}

/** A failure that later traffic cannot repair. */
interface LastingFailure {
  /** It is called late, when more brokers have names. */
  readonly what: () => string
  readonly advice: string
  readonly evidence: Claims
  readonly path?: string | undefined
  readonly explains?: FindingVerdict['explains']
  readonly alike?: Likeness
}

export const failureDraft = ({
  what,
  advice,
  evidence,
  path,
  alike,
  explains = isReconnectSymptom,
}: LastingFailure): FindingDraft => ({
  path,
  judge: () => ({
    severity: 'error',
    outcome: 'failed',
    what: what(),
    advice,
    evidence,
    alike,
    explains,
  }),
})

export const lengthOf = ({ start, end }: Pick<Finding, 'start' | 'end'>): number => end - start

export const isWithinMargin = ({ start, end }: Pick<Finding, 'start' | 'end'>, from: number, to: number): boolean =>
  start >= from - EFFECT_MARGIN_MICROS && end <= to + EFFECT_MARGIN_MICROS

/** Whether two findings have a time in common, give or take the margin. */
export const overlaps = (a: Pick<Finding, 'start' | 'end'>, b: Pick<Finding, 'start' | 'end'>): boolean =>
  a.end >= b.start - EFFECT_MARGIN_MICROS && a.start <= b.end + EFFECT_MARGIN_MICROS

/** Whether two findings are about one client on one partition, at one time. */
export const isOnSameRead = (a: ScopedFinding, b: ScopedFinding): boolean =>
  a.client === b.client && a.scope.touches(b.scope.targets) && overlaps(a, b)

/** `once`, `twice`, `3 times`. */
export const formatTimes = (count: number): string => ['once', 'twice'][count - 1] ?? `${formatNumber(count)} times`

export const byClientAndTopic = <Item extends { readonly reader: Reader }>(items: readonly Item[]): Item[][] =>
  groupBy(items, ({ reader }) => reader.client).flatMap((own) => groupBy(own, ({ reader }) => reader.partition.topic))

/** One result for each list. Where several are one incident, `describe` is called again with all their items. */
export function describeEach<Item>(
  lists: readonly (readonly Item[])[],
  describe: (items: readonly Item[]) => RuleResult,
): RuleResult[] {
  const merge = (results: readonly RuleResult[]): RuleResult => describe(results.flatMap((one) => itemsOf.get(one)!))
  const itemsOf = new Map<RuleResult, readonly Item[]>(lists.map((items) => [{ ...describe(items), merge }, items]))
  return [...itemsOf.keys()]
}

/** For results whose clients all did the same. `deed` is in the past tense, which fits one client and many. */
export const allClients = (deed: string, origin?: unknown): Likeness => ({
  kind: deed,
  origin,
  sentence: ({ clients }) => `${clients} ${deed}.`,
})

/** The instances of an application have client ids that differ in a number, or in a UUID. */
export const applicationOf = ({ name }: Client): string => name.replace(/[\da-f-]{32,36}$|\d{1,20}$/i, '')

/** The consumers of a group share their faults. */
export const groupOf = ({ progress, client }: Reader): string => progress.group ?? client.group ?? applicationOf(client)

/** Whether `other` is at the time of `self`. What has no cause takes its effects at any time, as a retry can come late. */
export const isInEpisodeOf = (other: ScopedFinding, self: ScopedFinding): boolean =>
  self.cause === null || overlaps(other, self)

/** `a-0, b-0`; or, if that would not name all, `9 partitions of 4 topics (a-0, a-1, b-0 and 6 more)`. */
export function formatPartitions(partitions: readonly Partition[]): string {
  const names = unique(partitions).map(({ name }) => name)
  const topics = unique(partitions.map(({ topic }) => topic)).length
  const some = formatNames(names)
  if (topics === 1 || some === names.join(', ')) return some
  return `${formatCount(names.length, 'partition')} of ${formatCount(topics, 'topic')} (${some})`
}

/** Whether a finding is about writes that these partitions refused, or never finished, for lack of replicas. */
export const isShortageEffect = (
  short: readonly Shortage[],
  other: ScopedFinding,
  from: number,
  to = Infinity,
): boolean =>
  (isReplicaShortage(other.error) || other.error === ERROR.REQUEST_TIMED_OUT) &&
  other.start >= from &&
  other.start <= to + EFFECT_MARGIN_MICROS &&
  other.scope.touches(short.map(({ partition }) => partition))

/** A time in the capture: `9.3 s`. */
export const formatTime = (time: number): string => `${(time / 1e6).toFixed(1)} s`
