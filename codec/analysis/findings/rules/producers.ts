/** An acknowledged record stays at its offset, once. These are producers whose records were lost or stored twice. */
import { groupBy, maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { API, ERROR } from '../../../catalog/api-keys.ts'
import { formatCount, formatNames } from '../../../bytes/quantities.ts'
import { countDeclared } from '../../facts/frame-facts.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath, type FieldRef } from '../../model/observed.ts'
import type { Client, Session } from '../../model/parties.ts'
import type { Partition } from '../../model/partitions.ts'
import { type Sight } from '../../model/sight.ts'
import type { Truncation } from '../../model/truncations.ts'
import { isDeduplicated, isOutcomeUnknown, type Resend, type Write } from '../../model/writes.ts'
import { isRefusedByClose } from '../../outcome.ts'
import { hasCode } from '../codes.ts'
import { closeOf, endsOf, inFrame, step } from '../evidence.ts'
import type { FindingVerdict, RuleResult, ScopedFinding } from '../finding.ts'
import { allClients, EFFECT_MARGIN_MICROS, type FindingRule, isWithinMargin, type RuleContext } from '../rule.ts'
import { adviseFor, adviseIdempotence, adviseToAwaitAll } from './settings.ts'

const ACKS_ALL = -1

export const acks0ConnectionClosed: FindingRule = (context) => ({
  close(session, time) {
    const { list, markLost, report } = context
    const index = session.unconfirmed
    if (!isRefusedByClose(list, index, time)) return false
    markLost(index)
    return report({ session, index }, '', () => ({
      path: 'body.Acks',
      judge: (frames) => describeUnconfirmed(context, session, frames),
    }))
  },
})

/** Each of the requests either failed or was never read. Earlier ones may have failed too. */
function describeUnconfirmed(
  { model, factsOf }: RuleContext,
  session: Session,
  frames: readonly number[],
): FindingVerdict {
  const facts = frames.map(factsOf)
  const records = formatCount(sumOf(facts, countDeclared), 'record')
  const topics = formatNames(unique(facts.flatMap((one) => one.topics).map(model.topics.nameOf)))
  return {
    severity: 'error',
    outcome: 'lost',
    alike: allClients('likely lost records that were sent with acks=0'),
    what: `${session.client} likely lost at least ${records} of topic ${topics}: the broker closed the connection after Produce with acks=0, its only way to report an error.`,
    advice: `${adviseToAwaitAll(session.party)}, to get the error.`,
    evidence: [
      step(
        'A write with acks=0',
        `${session.client} sends records with acks=0, which gets no response.`,
        inFrame(frames[0]!, 'body.Acks', 'body.TopicData'),
      ),
      step('The connection is closed', 'The broker closes the connection.', closeOf(session)),
    ],
  }
}

export const logTruncated: FindingRule = ({ model }) => ({
  review: (sight) =>
    groupBy(
      model.writes.truncations.all.filter(
        (one) => isSeen(model, sight, one) && !spansTwoLogs(model, one) && !spansTwoClusters(model, one),
      ),
      ({ partition }) => partition,
    ).map((all) => describeTruncation(model, all)),
})

/** Clients bring their offsets to a topic that was created again, and the capture can show its new id only later. */
const spansTwoLogs = ({ partitions }: ClusterModel, { partition, before, write }: Truncation): boolean =>
  partitions.topicEnds.some(
    ({ topic, renewal }) => topic === partition.topic && renewal !== undefined && (!write || renewal > before.frame),
  )

/** In mid-stream, Metadata can show only later that two topics of one name are in different clusters. */
function spansTwoClusters(model: ClusterModel, { before, after }: Truncation): boolean {
  const [first, second] = [before, after].map(({ frame }) => model.clusterAt(frame))
  return first !== undefined && second !== undefined && first !== second
}

/** After a gap, a lower offset can belong to the retry of a batch that was not seen. */
function isSeen({ list, parties }: ClusterModel, sight: Sight, { before, after, time }: Truncation): boolean {
  if (before.frame < list.first) return false
  return sight.sawAllOf(parties.sessionOf(list.connection(after.frame)).party, list.time(before.frame), time, [
    API.Produce,
    API.Fetch,
  ])
}

function adviseOnTruncation(
  client: Client,
  { replicas }: Partition,
  write: Truncation['write'],
  hasNewLeader: boolean,
): string {
  if (replicas?.length === 1) return 'The partition has only one replica, so no other broker had these records.'
  if (write && write.acks !== ACKS_ALL)
    return `With acks=1, only the leader has a record at first. ${adviseToAwaitAll(client)}.`
  return hasNewLeader
    ? 'All in-sync replicas had these records, and the new leader lacks them. Check that unclean.leader.election.enable is off.'
    : ''
}

function describeTruncation({ list, parties }: ClusterModel, all: readonly Truncation[]): RuleResult {
  const { partition, from, to, before, after, write } = all.find((one) => one.write) ?? all[0]!
  const { party } = parties.sessionOf(list.connection(before.frame))
  const range = to - from > 1 ? `offsets ${from} to ${to - 1}` : `offset ${from}`
  const had = write
    ? `acknowledged to ${party.name} with acks=${write.acks === ACKS_ALL ? 'all' : write.acks}`
    : `delivered to ${party.name}`
  const leader = partition.leader.at()
  const change =
    leader &&
    leader.frame > before.frame &&
    step('The leader changes', `Broker ${leader.value} becomes the leader.`, leader)
  return {
    severity: 'error',
    outcome: 'lost',
    client: party.name,
    subject: { kind: 'partition', name: partition.name },
    start: list.time(before.frame),
    alike: { sentence: ({ subjects }) => `${subjects} lost records, because their logs were truncated.` },
    what: `${partition.name} lost ${formatCount(to - from, 'record')}, at ${range}: they were ${had}, and ${change ? 'after a leader change' : 'later'} the log was truncated to ${from}.`,
    advice: adviseOnTruncation(party, partition, write, Boolean(change)),
    evidence: [
      step(
        'The log before',
        `The offsets before ${to} are ${had}.`,
        write && inFrame(write.request, 'body.Acks'),
        before,
      ),
      change,
      step(
        'The log is shorter',
        write ? `Another batch gets offset ${from}.` : `The leader's log ends at offset ${from}.`,
        after,
      ),
    ],
    frames: [after.frame],
    path: fieldPath(list, after),
    targets: [partition],
    explains: (other, self) =>
      other.scope.touches([partition]) &&
      other.start >= self.start - EFFECT_MARGIN_MICROS &&
      (hasCode(other, 'read-again', 'stale-leader') || isLeaderError(other)),
  }
}

const isLeaderError = ({ error, severity }: ScopedFinding): boolean =>
  severity === 'info' && (error === ERROR.FENCED_LEADER_EPOCH || error === ERROR.NOT_LEADER_OR_FOLLOWER)

const CERTAINTIES = {
  possible: { verb: 'may have duplicated', severity: 'info', rank: 0 },
  likely: { verb: 'likely duplicated', severity: 'warning', rank: 1 },
  seen: { verb: 'duplicated', severity: 'error', rank: 2 },
} as const

interface Duplicate {
  readonly resend: Resend
  /** The attempt that may have been stored before the last. */
  readonly doubtful: Write
  readonly offsets: readonly number[]
  readonly certainty: keyof typeof CERTAINTIES
}

export const duplicateRecords: FindingRule = ({ model }) => ({
  review: (sight) =>
    groupBy(
      model.writes.resends.flatMap((resend) => judgeResend(model, sight, resend) ?? []),
      ({ doubtful }) => doubtful.session.party,
    ).map((all) => describeDuplicates(model, all)),
})

/** With acks=all, a leader that loses its partition also rejects the batches that it has appended. */
const mayBeAppended = ({ error, acks, partition }: Write): boolean =>
  error?.code === ERROR.NOT_LEADER_OR_FOLLOWER && acks === ACKS_ALL && partition.acknowledged?.hasOtherWriters === false

/** A broker whose successor was known before the request appends nothing. */
function wasDeposed({ brokers }: ClusterModel, { partition: { leader }, session, request }: Write): boolean {
  const node = brokers.nodeAt(session.listener)
  return node !== undefined && leader.value !== undefined && leader.value !== node && leader.frame < request
}

function judgeResend(model: ClusterModel, sight: Sight, resend: Resend): Duplicate | undefined {
  const { attempts, unaccounted, storedAt } = resend
  const last = attempts.at(-1)!
  // A transactional producer gets a new epoch only by ending its transaction, and cannot commit one with a failed batch.
  const earlier = attempts.slice(0, -1).filter((one) => !isDeduplicated(one, last) && !one.isTransactional)
  // An attempt that seemed abandoned, but then got its response, was another client's.
  const unknown = earlier.filter(({ outcome }) => outcome === 'unknown')
  const offsets = unique(attempts.flatMap((one) => one.offsets ?? [])).sort((a, b) => a - b)
  const doubtful = unknown[0] ?? earlier.find(({ outcome }) => outcome === 'rejected')
  // Without the records, as in a log, any batch looks like the one before.
  if (!doubtful || last.records === 0) return undefined
  const found = (certainty: Duplicate['certainty']): Duplicate => ({ resend, doubtful, offsets, certainty })
  if (offsets.length > 1) return found('seen')
  const [from, to] = [doubtful.time, storedAt ?? last.time]
  if (!sight.sawAllOf(last.session.party, from, to, [API.Produce])) return undefined
  const leavesGap = unaccounted === last.records
  if (unknown.length === 0)
    return leavesGap && mayBeAppended(doubtful) && !wasDeposed(model, doubtful) && sight.sawAll(from, to, [API.Produce])
      ? found('likely')
      : undefined
  if (unaccounted <= 0 || (storedAt === undefined && unknown.length < 2)) return undefined
  // A broker that has responded, or that the client gave up on, has had the request. One that closed may not have read it.
  const wasReceived = unknown.some(({ error, session }) => error ?? session.connection.closed?.by === 'client')
  if (!wasReceived && storedAt === undefined) return undefined
  return found(wasReceived || leavesGap ? 'likely' : 'possible')
}

const batchOf = ({ request, place }: Write): FieldRef => ({ frame: request, field: 'Records', place })

function formatCopies({ offsets, doubtful: { records } }: Duplicate): string {
  const isRun = records === 1 && offsets.length > 2 && offsets.every((offset, i) => offset === offsets[0]! + i)
  return isRun ? `${offsets[0]!} to ${offsets.at(-1)!}` : formatNames(offsets.map(String))
}

function explainDuplicate(duplicate: Duplicate, count: number, after: string): string {
  const { partition, records, outcome } = duplicate.doubtful
  if (duplicate.certainty === 'seen') {
    const single = records > 1 ? 'their batch' : 'it'
    return `${count > 1 ? 'one batch' : single} is at offsets ${formatCopies(duplicate)} of ${partition.name}. It was resent after ${after}`
  }
  const doubt =
    outcome === 'rejected' ? 'and its offset leaves a gap of the same size' : 'which leaves open whether it was stored'
  return `it resent a batch for ${partition.name} after ${after}, ${doubt}`
}

function describeDuplicates({ list, brokers }: ClusterModel, all: readonly Duplicate[]): RuleResult {
  const first = maxBy(all, ({ certainty }) => CERTAINTIES[certainty].rank)
  const { doubtful, certainty, resend } = first
  const { session, partition, error, producerId, request } = doubtful
  const { party } = session
  const own = all.filter((one) => one.certainty === certainty)
  const count = sumOf(own, (one) => one.doubtful.records)
  const after = error?.name ?? `no response from ${brokers.nameOf(session.listener)}`
  const latest = all.at(-1)!.resend
  const [start, end] = [all[0]!.doubtful.time, latest.storedAt ?? latest.attempts.at(-1)!.time]
  const retries = resend.attempts.slice(resend.attempts.indexOf(doubtful) + 1)
  const copies = resend.attempts.flatMap((one) => one.copies ?? [])
  const isOwnFailure = (other: ScopedFinding): boolean =>
    hasCode(other, 'retries', 'closed-by-broker', 'stale-leader') ||
    (other.code === 'no-response' && other.advice === '') ||
    (other.error !== undefined && (other.error === error?.code || isOutcomeUnknown(other.error)))
  return {
    severity: CERTAINTIES[certainty].severity,
    outcome: certainty === 'possible' ? 'recovered' : 'duplicated',
    subject: { kind: 'partition', name: partition.name },
    start,
    end,
    alike: allClients(`${CERTAINTIES[certainty].verb} records`),
    what: `${party.name} ${CERTAINTIES[certainty].verb} ${count === 1 ? 'a record' : formatCount(count, 'record')}: ${explainDuplicate(first, own.length, after)}.`,
    advice:
      producerId >= 0
        ? adviseFor(
            party,
            'It resent the batch under a new producer epoch, which defeats idempotence. Upgrade the client, and let consumers tolerate duplicates.',
          )
        : adviseIdempotence(party, doubtful.acks === ACKS_ALL),
    evidence: [
      step(
        'The first attempt',
        `${party.name} sends a batch for ${partition.name}, and gets ${after}.`,
        batchOf(doubtful),
        error ? inFrame(list.partner(request), 'body.Responses') : closeOf(session),
      ),
      step(
        'The retry',
        'The producer sends the same records again.',
        ...endsOf(retries.length > 0 ? retries : [doubtful]).map(batchOf),
      ),
      step(
        'The log has copies',
        `The records are stored at offset${first.offsets.length > 1 ? 's' : ''} ${formatCopies(first)}.`,
        ...copies,
      ),
    ],
    frames: [...resend.attempts, ...own.filter((one) => one !== first).map((one) => one.doubtful)].map(
      (one) => one.request,
    ),
    count: own.length,
    path: fieldPath(list, batchOf(doubtful)),
    targets: all.map((one) => one.doubtful.partition),
    explains(other, { scope }) {
      if (certainty === 'possible' || !isWithinMargin(other, start, end)) return false
      const isOnItsTopic = other.scope.touches(scope.topics)
      if (hasCode(other, 'slow-broker', 'slow-replication', 'slow-request')) return isOnItsTopic
      return other.client === party.name && isOwnFailure(other) && (isOnItsTopic || other.error === undefined)
    },
  }
}
