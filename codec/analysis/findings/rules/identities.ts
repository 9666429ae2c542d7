/** A transactional id, an instance id and the lead of a partition each belong to one party. These clients act without it. */
import { API, apiName, ERROR } from '../../../catalog/api-keys.ts'
import { pushBounded, setBounded } from '../../../conversation/bounded-collections.ts'
import { formatDuration } from '../../../bytes/quantities.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import type { Failure } from '../../model/failures.ts'
import type { Group, GroupMember } from '../../model/members.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Sighting } from '../../model/observed.ts'
import type { Client, Session } from '../../model/parties.ts'
import { NO_LEADER, type Partition, type Topic } from '../../model/partitions.ts'
import type { Claim, Transaction } from '../../model/transactions.ts'
import { isMembershipError } from '../../usual-errors.ts'
import { hasCode } from '../codes.ts'
import { locateError } from './error-text.ts'
import { inFrame, step } from '../evidence.ts'
import type { FindingVerdict, ScopedFinding } from '../finding.ts'
import {
  allClients,
  applicationOf,
  type FindingRule,
  formatTime,
  isInEpisodeOf,
  isWithinMargin,
  LONG_RECOVERY_MICROS,
  overlaps,
  type SeenFrame,
} from '../rule.ts'
import { adviseFor } from './settings.ts'
import { traitsOf } from '../../api-traits.ts'
import { Episodes, instant } from '../episodes.ts'
import type { Sight } from '../../model/sight.ts'

const FENCING_ERRORS: readonly (number | undefined)[] = [ERROR.INVALID_PRODUCER_EPOCH, ERROR.PRODUCER_FENCED]

/** A response that refuses a client. */
interface Refusal {
  readonly session: Session
  readonly frame: FrameIndex
  readonly time: Micros
  readonly name: string
  readonly path: string | undefined
}

const refusalOf = (frame: SeenFrame, code: number, name: string): Refusal => ({
  session: frame.session,
  frame: frame.index,
  time: frame.time,
  name,
  path: locateError(frame, code).path,
})

const claimRefusal = ({ session, name, frame, path }: Refusal) =>
  step('The client is refused', `${session.client} gets ${name}.`, inFrame(frame, path))

type Fencing =
  | { readonly by: 'rival'; readonly rival: Claim }
  | {
      readonly by: 'timeout'
      readonly began: number
      readonly openedBy: number
      readonly timeoutMs: number
      readonly claimedBy: number
    }
  | { readonly by: 'unknown' }

/** The producer that has claimed the id after this one. An id passes to a restarted producer, whose predecessor is silent. */
function findRival({ claims, began }: Transaction, session: Session): Claim | undefined {
  const fresh = claims.filter(({ isBump }) => !isBump)
  const latest = fresh.at(-1)
  if (!latest || latest.session.party !== session.party) return latest
  // Two producers can have one client id. The later claim then came on a connection that opened later.
  const { session: other } = latest
  const isSecond = fresh.length > 1 || (other.connection.time ?? 0) > session.firstResponse
  return other !== session && isSecond && began < other.firstResponse ? latest : undefined
}

function judgeFencing(transaction: Transaction, { session, time }: SeenFrame): Fencing | undefined {
  const rival = findRival(transaction, session)
  if (rival) return { by: 'rival', rival }
  const { began, openedBy, timeoutMs = Infinity } = transaction
  if (openedBy === undefined) return undefined
  if (openedBy < 0) return { by: 'unknown' }
  const claimedBy = transaction.claims.at(-1)?.frame ?? -1
  return time - began >= timeoutMs * 1000 ? { by: 'timeout', began, openedBy, timeoutMs, claimedBy } : undefined
}

const movesTransaction = (apiKey: number): boolean =>
  apiKey === API.Produce || traitsOf(apiKey).concerns === 'transaction'

export const producerFenced: FindingRule = ({ list, model, report }) => ({
  error(frame, { code, name }) {
    const { session, asked } = frame
    const transaction = asked && model.transactions.all.get(asked.facts.groups[0] ?? '')
    if (!FENCING_ERRORS.includes(code) || !transaction || session.party.node !== undefined) return false
    const fencing = judgeFencing(transaction, frame)
    if (!fencing) return false
    const since = list.time(Math.max(list.first, transaction.state.frame))
    report(frame, transaction.id, () => {
      const refusal = refusalOf(frame, code, name)
      return {
        path: refusal.path,
        judge: (_, sight) =>
          fencing.by === 'rival' || sight.sawAllOf(session.party, since, refusal.time, movesTransaction)
            ? describeFencing(model, transaction.id, fencing, refusal)
            : undefined,
      }
    })
    // The error stays a finding of its own, as an effect.
    return false
  },
})

function describeFencing({ list }: ClusterModel, id: string, fencing: Fencing, refusal: Refusal): FindingVerdict {
  const { session, name, time } = refusal
  const { client, party } = session
  const common = {
    severity: 'error',
    outcome: 'failed',
    subject: { kind: 'transaction', name: id },
    alike: allClients(
      fencing.by === 'timeout' ? 'exceeded the transaction timeout' : 'got fenced',
      applicationOf(party),
    ),
    explains: (one) => one.client === client && FENCING_ERRORS.includes(one.error) && one.scope.groups.includes(id),
  } satisfies Partial<FindingVerdict>
  const separate = adviseFor(party, 'If both are meant to run, give each its own {transactionalId}.')
  if (fencing.by === 'unknown')
    return {
      ...common,
      what: `${client} was fenced (${name}) while it had no open transaction, so a producer outside the capture likely took the transactional id ${id}.`,
      advice: separate,
      evidence: [claimRefusal(refusal)],
    }
  if (fencing.by === 'timeout') {
    const { began, openedBy, timeoutMs, claimedBy } = fencing
    return {
      ...common,
      start: Math.max(began, list.time(list.first)),
      what: `The transaction ${id} of ${client} timed out: ${formatDuration(time - began)} after it began, beyond its timeout of ${formatDuration(timeoutMs * 1000)}, the producer got ${name}.`,
      advice: adviseFor(
        party,
        "Commit sooner, or raise {transactionTimeout} within the broker's transaction.max.timeout.ms.",
      ),
      evidence: [
        step(
          'The transaction timeout is set',
          `The producer's transactions time out after ${formatDuration(timeoutMs * 1000)}.`,
          inFrame(claimedBy, 'body.TransactionTimeoutMs'),
        ),
        step('A transaction begins', `${client} begins a transaction at ${formatTime(began)}.`, inFrame(openedBy)),
        step(
          'The producer is refused',
          `${formatDuration(time - began)} later, the producer gets ${name}.`,
          inFrame(refusal.frame, refusal.path),
        ),
      ],
    }
  }
  const { rival } = fencing
  const other = rival.session.party === party ? `another producer named ${client}` : rival.session.client
  return {
    ...common,
    start: Math.max(rival.time, list.time(list.first)),
    what: `${client} was fenced by ${other}, which took the transactional id ${id} (${name}).`,
    advice: `Close the old producer. ${separate}`,
    evidence: [
      step(
        'Another producer takes the id',
        `The transactional id ${id} goes to ${other}.`,
        inFrame(rival.frame, 'body.TransactionalId'),
      ),
      claimRefusal(refusal),
    ],
  }
}

const INSTANCE_ERRORS: readonly (number | undefined)[] = [ERROR.FENCED_INSTANCE_ID, ERROR.UNRELEASED_INSTANCE_ID]

interface InstanceFields {
  readonly memberId: string
  readonly groupInstanceId: string | null
  readonly instanceId: string | null
}

/**
 * The member that has taken the instance id of one that is still running. The coordinator answers the old member id with
 * UNKNOWN_MEMBER_ID if the request lacks the instance id, as Heartbeat does before v3.
 */
function findEvictor({ members }: Group, memberId: string | undefined, session: Session): GroupMember | undefined {
  const { instanceId, frames, departure } = members.findLast(({ id }) => id === memberId) ?? {}
  if (instanceId === undefined) return undefined
  // A member that had left, or learnt of its end, may have joined again itself.
  const end = departure && departure.how !== 'dropped' ? departure.frame : Infinity
  const isLater = ({ joined }: GroupMember): boolean =>
    joined !== undefined && joined.frame > frames!.join && joined.frame < end && joined.session !== session
  return members.findLast((one) => one.instanceId === instanceId && one.id !== memberId && isLater(one))
}

/** An instance id passes to a restarted member without an error. Only two that run at once get one. */
export const instanceFenced: FindingRule = ({ model, report }) => ({
  error(frame, { code, name }) {
    const group = model.groups.ofResponse(frame)
    if (!group || !(INSTANCE_ERRORS.includes(code) || code === ERROR.UNKNOWN_MEMBER_ID)) return false
    const sent: Partial<InstanceFields> = frame.asked?.body ?? {}
    const sentId = sent.groupInstanceId ?? sent.instanceId
    const isNamed = INSTANCE_ERRORS.includes(code)
    const evictor = isNamed || sentId ? undefined : findEvictor(group, sent.memberId, frame.session)
    const id = isNamed ? sentId : evictor?.instanceId
    if (!id) return false
    const holder =
      evictor ??
      group.members.findLast(
        (one) => one.instanceId === id && one.id !== sent.memberId && one.session !== frame.session,
      )
    report(frame, id, () => {
      const refusal = refusalOf(frame, code, name)
      return { path: refusal.path, judge: () => describeInstance(group.name, id, holder, refusal) }
    })
    return false
  },
})

function describeInstance(
  group: string,
  id: string,
  holder: GroupMember | undefined,
  refusal: Refusal,
): FindingVerdict {
  const { client, party } = refusal.session
  const known = holder?.client === client ? `another consumer named ${client}` : holder?.client
  const other = known ?? 'another consumer'
  return {
    severity: 'error',
    outcome: 'failed',
    subject: { kind: 'group', name: group },
    alike: allClients(`shared an instance id with another consumer of group ${group}`),
    what: `${client} is shut out of group ${group}: ${other} has the same instance id, ${id} (${refusal.name}).`,
    advice: adviseFor(party, 'Give each consumer its own {instanceId}.'),
    evidence: [
      holder &&
        step('Another consumer takes the id', `The instance id ${id} goes to ${other}.`, inFrame(holder.frames.join)),
      claimRefusal(refusal),
    ],
    explains: (one, self) =>
      one.scope.groups.includes(group) &&
      overlaps(one, self) &&
      (INSTANCE_ERRORS.includes(one.error) ||
        isMembershipError(one.error) ||
        hasCode(one, 'rebalance-loop', 'read-again')),
  }
}

/** A client needs a moment to act on metadata, and other requests are on their way. */
const REACTION_MICROS = 1e6

/** A request that went to a broker which does not lead its partition. */
interface Misrouting {
  readonly client: Client
  readonly apiKey: number
  readonly request: FrameIndex
  readonly partition: Partition
  readonly node: number
  /** The other leader, if the capture had shown it by then. */
  readonly leader: Sighting<number> | undefined
  /** The Metadata response in which this client had received that leader; -1 without one. */
  readonly news: FrameIndex
  readonly path: string | undefined
  /** Those of its episode; undefined if only the request was seen. */
  readonly failures: Failure[] | undefined
}

export const staleLeader: FindingRule = ({ list, model, report }) => {
  /** The latest Metadata response that gave a client the current leaders of a topic. */
  const lastMetadata = new WeakMap<Client, Map<Topic, number>>()
  const allSeries = new Map<string, Episodes<Misrouting>>()
  /** True if it is known by now that another broker leads the partition. */
  const check = (frame: SeenFrame, partition: Partition, failure?: Failure): boolean => {
    const { session, request, apiKey } = frame
    const { party: client } = session
    const node = model.brokers.nodeAt(session.listener)
    const { value: known = NO_LEADER, frame: since, time } = partition.leader
    const isOther = known !== NO_LEADER && known !== node
    if (node === undefined || (!isOther && !failure) || client.node !== undefined) return false
    const news = lastMetadata.get(client)?.get(partition.topic) ?? -1
    const hasJustMoved = model.partitions.leaderChanges.length > 0 && list.time(request) - time < REACTION_MICROS
    const wasKnown = isOther && news >= since && news < request && !hasJustMoved
    const leader = isOther ? partition.leader.at() : undefined
    const key = [apiKey, !failure, wasKnown, isOther, client.name].join()
    const episodes = allSeries.get(key) ?? new Episodes()
    setBounded(allSeries, key, episodes)
    const { failures } = episodes.add(frame, () => {
      const path = failure ? locateError(frame, ERROR.NOT_LEADER_OR_FOLLOWER).path : 'body.TopicData'
      return {
        client,
        apiKey,
        request,
        partition,
        node,
        leader,
        news: wasKnown ? news : -1,
        path,
        failures: failure && [],
      }
    })
    if (failure && (failure.attempts === 1 || !failures!.includes(failure))) pushBounded(failures!, failure)
    report(frame, key, () => ({
      spanOf: (one) => instant(list.time(one)),
      judge: (frames, sight) => judgeMisroutings(model, sight, episodes.of(frames), frames),
    }))
    return isOther
  }
  return {
    apis: [API.Produce, API.Metadata],
    request: (frame) => void frame.details.recordSets.some((set) => check(frame, model.partitions.of(set))),
    response({ apiKey, details, session: { party }, index }) {
      if (apiKey !== API.Metadata) return
      const topics = lastMetadata.get(party) ?? new Map<Topic, number>()
      lastMetadata.set(party, topics)
      let stale: Topic | undefined
      for (const row of details.rows) {
        const { topic, leader } = model.partitions.of(row)
        if (row.leader !== leader.value) topics.delete((stale = topic))
        else if (topic !== stale && topics.get(topic) !== index) setBounded(topics, topic, index)
      }
    },
    error(frame, { code }) {
      const failed =
        code === ERROR.NOT_LEADER_OR_FOLLOWER ? model.failures.latest.find((one) => one.code === code) : undefined
      return failed !== undefined && check(frame, failed.failure.subject as Partition, failed.failure)
    },
  }
}

function judgeMisroutings(
  { list }: ClusterModel,
  sight: Sight,
  episodes: readonly Misrouting[],
  frames: readonly FrameIndex[],
): FindingVerdict | undefined {
  const first = episodes[0]!
  const { client, apiKey, partition, node, news, path } = first
  const failures = first.failures && episodes.flatMap((one) => one.failures!)
  const leader = first.leader ?? partition.leader.at()
  // Where there is a response, it decides.
  const isDecided = !failures && frames.every((one) => list.partner(one) >= 0)
  if (!leader || leader.value === node || leader.value === NO_LEADER || isDecided) return undefined
  // A truncated response can have named this broker since.
  if (!sight.readAll(list.time(leader.frame), list.time(first.request), [API.Metadata])) return undefined
  // The client may have received newer metadata than the capture has.
  const isSeen = news >= 0 && sight.sawAllOf(client, list.time(news), Infinity, [API.Metadata, apiKey])
  const unbroken = failures?.filter(({ start, end }) => sight.keptAllOf(client, start, end, [apiKey]))
  return describeMisrouting(
    { ...first, news: isSeen ? news : -1, failures: unbroken },
    leader,
    inFrame(frames[0]!, path),
  )
}

function describeMisrouting(
  misrouting: Misrouting,
  leader: Sighting<number>,
  proof: ReturnType<typeof inFrame>,
): FindingVerdict {
  const { client, apiKey, request, partition, node, news, failures } = misrouting
  const wasKnown = news >= 0
  const isRepaired = failures?.every(({ repairedAt }) => repairedAt !== undefined) === true
  const isLong = failures?.some(({ start, end }) => end - start >= LONG_RECOVERY_MICROS) === true
  // Every client learns of a new leader through one failed request.
  const isIgnored = wasKnown && !isRepaired
  const sent = `${client.name} sent ${apiName(apiKey)} for ${partition.name} to broker ${node}`
  const steps = [
    step('A request goes to the wrong broker', `${sent}.`, inFrame(request), proof),
    step('The actual leader', `Broker ${leader.value} leads ${partition.name}.`, leader, inFrame(news, 'body.Topics')),
  ]
  const brief = isIgnored ? 'failed' : 'recovered'
  return {
    severity: isLong || isIgnored ? 'warning' : 'info',
    outcome: isLong ? 'delayed' : brief,
    subject: { kind: 'partition', name: partition.name },
    alike: allClients(`sent ${apiName(apiKey)} to a broker that was not the leader`),
    path: misrouting.path,
    what: `${sent}, but ${wasKnown ? 'its metadata had already named' : 'newer metadata names'} broker ${leader.value} as the leader.`,
    advice: '',
    evidence: leader.frame < request ? steps.toReversed() : steps,
    targets: [partition, ...(failures ?? []).map(({ subject }) => subject)],
    explains: (other, self) =>
      other.client === client.name &&
      isInEpisodeOf(other, self) &&
      other.scope.touches(self.scope.topics) &&
      other.error === ERROR.NOT_LEADER_OR_FOLLOWER &&
      (other.code === 'retries' || other.severity === 'info' || isDelayDuring(other, self)),
  }
}

const isDelayDuring = (a: ScopedFinding, b: ScopedFinding): boolean =>
  a.outcome === 'delayed' && isWithinMargin(a, b.start, b.end)
