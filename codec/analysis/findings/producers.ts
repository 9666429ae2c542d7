/** Producers that lose records, store them twice, are fenced, or send them to the wrong broker. */
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import { formatCount, formatDuration, formatNames } from '../../bytes/quantities.ts'
import { countDeclared } from '../facts/frame-facts.ts'
import type { Failure } from '../model/failures.ts'
import { fieldPath } from '../model/observed.ts'
import type { Client } from '../model/parties.ts'
import { NO_LEADER, type Partition, type Topic } from '../model/partitions.ts'
import { isDeduplicated, isOutcomeUnknown, type Resend, type Write } from '../model/writes.ts'
import { locateError } from './error-text.ts'
import type { RuleResult } from './finding-log.ts'
import {
  groupBy,
  isWithinMargin,
  LONG_RECOVERY_MICROS,
  maxBy,
  type FindingRule,
  type SeenFrame,
  sumOf,
} from './rule.ts'
import { adviseFor, hasSetting } from './settings.ts'

/** A later close is an idle timeout or a restart. */
const MAX_CLOSE_DELAY_MICROS = 10e6

export const acks0ConnectionClosed: FindingRule = ({ list, model, factsOf, markLost, report }) => ({
  close(session, time) {
    const index = session.unconfirmed
    if (index < list.first || time - list.time(index) > MAX_CLOSE_DELAY_MICROS) return false
    markLost(index)
    return report({ session, index }, '', () => ({
      path: 'body.Acks',
      judge(frames) {
        // The last request either failed or was never read. Earlier ones may have failed too.
        const facts = frames.map(factsOf)
        const records = formatCount(sumOf(facts, countDeclared), 'record')
        const topics = formatNames([...new Set(facts.flatMap((one) => one.topics).map(model.topics.nameOf))])
        return {
          severity: 'error',
          outcome: 'lost',
          what: `${session.client} likely lost at least ${records} of topic ${topics}: the broker closed the connection after Produce with acks=0, its only way to report an error.`,
          advice: adviseFor(
            session.party,
            "Set {acks} to all, to get the error. Common causes are the topic's max.message.bytes, a missing topic and a leader change.",
          ),
        }
      },
    }))
  },
})

interface Duplicate {
  readonly resend: Resend
  /** The attempt that may have been stored before the last. */
  readonly doubtful: Write
  readonly offsets: readonly number[]
  readonly certainty: 'seen' | 'likely' | 'possible'
}

export const duplicateRecords: FindingRule = ({ list, model }) => {
  const judge = (resend: Resend): Duplicate | [] => {
    const { attempts, unaccounted, storedAt } = resend
    const last = attempts.at(-1)!
    const earlier = attempts.slice(0, -1).filter((one) => !isDeduplicated(one, last))
    // An attempt that seemed abandoned, but then got its response, was another client's.
    const unknown = earlier.filter(({ outcome }) => outcome === 'unknown')
    const offsets = [...new Set(attempts.flatMap((one) => one.offsets ?? []))].sort((a, b) => a - b)
    const doubtful = unknown[0] ?? earlier.find(({ outcome }) => outcome === 'rejected')
    if (doubtful && offsets.length > 1) return { resend, doubtful, offsets, certainty: 'seen' }
    if (!unknown[0] || unaccounted <= 0 || (storedAt === undefined && unknown.length < 2)) return []
    // A broker that has responded, or that the client gave up on, has had the request. One that closed may not have read it.
    const wasReceived = unknown.some(({ error, session }) => error ?? session.connection.closed?.by === 'client')
    if (!wasReceived && storedAt === undefined) return []
    return {
      resend,
      doubtful: unknown[0],
      offsets,
      certainty: wasReceived || unaccounted === last.records ? 'likely' : 'possible',
    }
  }
  return {
    review: () =>
      groupBy(model.writes.resends.flatMap(judge), ({ doubtful }) => doubtful.session.party).map((all): RuleResult => {
        const first = maxBy(all, ({ certainty }) => ['possible', 'likely', 'seen'].indexOf(certainty))
        const { doubtful, offsets, certainty, resend } = first
        const { session, partition, error, producerId, records, request, place } = doubtful
        const { party } = session
        const own = all.filter((one) => one.certainty === certainty)
        const count = sumOf(own, (one) => one.doubtful.records)
        const after = error?.name ?? `no response from ${model.brokers.nameOf(session.listener)}`
        const isRun = offsets.every((offset, i) => offset === offsets[0]! + i * records)
        const offsetList =
          records === 1 && isRun && offsets.length > 2
            ? `${offsets[0]!} to ${offsets.at(-1)!}`
            : formatNames(offsets.map(String))
        const verb = { seen: 'duplicated', likely: 'likely duplicated', possible: 'may have duplicated' }[certainty]
        const evidence =
          certainty === 'seen'
            ? `${own.length > 1 ? 'one batch' : records > 1 ? 'their batch' : 'it'} is at offsets ${offsetList} of ${partition.name}. It was resent after ${after}`
            : `it resent a batch for ${partition.name} after ${after}, which leaves open whether it was stored`
        const [start, end] = [
          all[0]!.doubtful.time,
          all.at(-1)!.resend.storedAt ?? all.at(-1)!.resend.attempts.at(-1)!.time,
        ]
        return {
          severity: certainty === 'seen' ? 'error' : certainty === 'likely' ? 'warning' : 'info',
          outcome: certainty === 'possible' ? 'recovered' : 'duplicated',
          subject: { kind: 'partition', name: partition.name },
          start,
          end,
          what: `${party.name} ${verb} ${count === 1 ? 'a record' : formatCount(count, 'record')}: ${evidence}.`,
          advice:
            producerId >= 0
              ? 'It resent the batch under a new producer epoch, which defeats idempotence. Upgrade the client, and let consumers tolerate duplicates.'
              : hasSetting(party, 'idempotence')
                ? adviseFor(party, 'Turn on {idempotence}, so that the broker stores a resent batch once.')
                : 'Turn on idempotence, so that the broker stores a resent batch once.',
          frames: [...resend.attempts, ...own.filter((one) => one !== first).map((one) => one.doubtful)].map(
            (one) => one.request,
          ),
          count: own.length,
          path: fieldPath(list, { frame: request, field: 'Records', place }),
          explains: (other) =>
            certainty !== 'possible' &&
            isWithinMargin(other, start, end) &&
            (other.code.startsWith('slow-') ||
              (other.client === party.name &&
                (['retries', 'closed-by-broker'].includes(other.code) ||
                  (other.error !== undefined && (other.error === error?.code || isOutcomeUnknown(other.error)))))),
        }
      }),
  }
}

const FENCING_ERRORS: readonly (number | undefined)[] = [ERROR.INVALID_PRODUCER_EPOCH, ERROR.PRODUCER_FENCED]

export const producerFenced: FindingRule = ({ list, model, report }) => ({
  error(frame, { code, name }) {
    const { session, asked, time } = frame
    const transaction = model.transactions.all.get(asked?.facts.groups[0] ?? '')
    if (!FENCING_ERRORS.includes(code) || !transaction || session.party.node !== undefined) return false
    const { id, claims, began, timeoutMs = Infinity, state } = transaction
    const fresh = claims.filter(({ isBump }) => !isBump)
    // Two producers can have one client id. The later claim then came on a connection that opened later.
    const rival = fresh.findLast(({ session: other }, i) =>
      other.party === session.party
        ? i === fresh.length - 1 &&
          other !== session &&
          (i > 0 || (other.connection.time ?? 0) > session.firstResponse) &&
          began < other.firstResponse
        : !fresh.slice(i).some((later) => later.session.party === session.party),
    )
    const isLate = state.value !== 'Empty' && began > 0 && time - began >= timeoutMs * 1000
    if (!rival && !isLate) return false
    report(frame, id, () => {
      const { path } = locateError(frame, code)
      const other =
        rival?.session.party === session.party ? `another producer named ${session.client}` : rival?.session.client
      const verdict = {
        severity: 'error',
        outcome: 'failed',
        subject: { kind: 'transaction', name: id },
        start: Math.max(rival?.time ?? began, list.time(list.first)),
        what: rival
          ? `${session.client} was fenced by ${other!}, which took the transactional id ${id} (${name}).`
          : `The transaction ${id} of ${session.client} was aborted: it was open for ${formatDuration(time - began)}, beyond its timeout of ${formatDuration(timeoutMs * 1000)} (${name}).`,
        advice: adviseFor(
          session.party,
          rival
            ? 'Close the old producer. If both are meant to run, give each its own {transactionalId}.'
            : 'Commit sooner, or raise {transactionTimeout}.',
        ),
      } as const
      return {
        path,
        judge: () => ({
          ...verdict,
          explains: (one) => one.client === session.client && FENCING_ERRORS.includes(one.error),
        }),
      }
    })
    // The error stays a finding of its own, as an effect.
    return false
  },
})

/** A client needs a moment to act on metadata, and other requests are on their way. */
const REACTION_MICROS = 1e6

export const staleLeader: FindingRule = ({ list, model, report }) => {
  /** The latest Metadata response that gave a client the current leaders of a topic. */
  const lastMetadata = new WeakMap<Client, Map<Topic, number>>()
  const failures = new WeakMap<object, Failure[]>()
  /** True if it is known by now that another broker leads the partition. */
  const check = (frame: SeenFrame, partition: Partition, failure?: Failure): boolean => {
    const { session, request, apiKey } = frame
    const node = model.brokers.nodeAt(session.listener)
    const { value: known = NO_LEADER, frame: since } = partition.leader
    const isOther = known !== NO_LEADER && known !== node
    if (node === undefined || (!isOther && !failure) || session.party.node !== undefined) return false
    const news = lastMetadata.get(session.party)?.get(partition.topic) ?? -1
    const hasMoved =
      model.partitions.leaderChanges.at(-1) !== undefined &&
      list.time(request) - partition.leader.time < REACTION_MICROS
    const wasKnown = isOther && news >= since && news < request && !hasMoved
    if (failure && !failures.get(session.party)?.includes(failure))
      failures.set(session.party, [...(failures.get(session.party) ?? []).slice(-100), failure])
    report(frame, [apiKey, !failure, wasKnown, isOther].join(), () => ({
      path: failure ? locateError(frame, ERROR.NOT_LEADER_OR_FOLLOWER).path : 'body.TopicData',
      judge(frames) {
        const leader = isOther ? known : (partition.leader.value ?? NO_LEADER)
        // Where there is a response, it decides.
        if (leader === node || leader === NO_LEADER || (!failure && frames.every((one) => list.partner(one) >= 0)))
          return undefined
        const all = failure ? failures.get(session.party)! : []
        const isRepaired = failure !== undefined && all.every(({ repairedAt }) => repairedAt !== undefined)
        const isLong = all.some(({ start, end }) => end - start >= LONG_RECOVERY_MICROS)
        return {
          // Every client learns of a new leader through one failed request.
          severity: isLong || (wasKnown && !isRepaired) ? 'warning' : 'info',
          outcome: isLong ? 'delayed' : isRepaired || !wasKnown ? 'recovered' : 'failed',
          subject: { kind: 'partition', name: partition.name },
          what: `${session.client} sent ${apiName(apiKey)} for ${partition.name} to broker ${node}, but ${wasKnown ? 'its metadata had already named' : 'newer metadata names'} broker ${leader} as the leader.`,
          advice:
            isLong || wasKnown
              ? adviseFor(
                  session.party,
                  'If this persists, lower {metadataAge} or upgrade the client, and check that each broker advertises its own address.',
                )
              : '',
          explains: (other) =>
            other.client === session.client &&
            other.error === ERROR.NOT_LEADER_OR_FOLLOWER &&
            (other.code === 'retries' || other.severity === 'info'),
        }
      },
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
