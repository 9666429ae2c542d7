/** Error codes that no other rule explains. Their severity comes from what follows. */
import { unique } from '../../../bytes/lists.ts'
import { API, apiName, ERROR } from '../../../catalog/api-keys.ts'
import { pushBounded } from '../../../conversation/bounded-collections.ts'
import { bodyOf } from '../../../conversation/message-body.ts'
import { formatDuration, formatNames } from '../../../bytes/quantities.ts'
import type { FrameIndex, Micros } from '../../../conversation/units.ts'
import type { FrameError } from '../../facts/frame-facts.ts'
import type { Group } from '../../model/members.ts'
import type { Client } from '../../model/parties.ts'
import { isRetriable } from '../../model/retries.ts'
import { isMembershipError, isRoutineError, isTransientError } from '../../usual-errors.ts'
import { explainError, findErrorCause, locateError } from './error-text.ts'
import type { FindingVerdict, ScopedFinding } from '../finding.ts'
import {
  allClients,
  type FindingRule,
  formatTimes,
  isInEpisodeOf,
  isStormAfter,
  LONG_DELAY_MICROS,
  overlaps,
  type SeenFrame,
} from '../rule.ts'
import type { ClusterModel } from '../../model/model.ts'
import { inFrame, step } from '../evidence.ts'
import { NEW_GROUP_CAVEAT } from './settings.ts'
import { Episodes, type Span } from '../episodes.ts'
import { isUnverified } from '../../model/verification.ts'
import {
  type ErrorEpisode,
  type ErrorSeries,
  isAbsence,
  type JudgedSeries,
  judgeSeries,
  RESEND_ERRORS,
} from './error-series.ts'
import { MOVE_ERRORS } from './leader-moves.ts'
import { testAbsence } from './refusals.ts'

const hasJustLeft = (group: Group | undefined, { session, time }: SeenFrame): boolean => {
  const { departure } = group?.members.findLast((one) => one.session === session) ?? {}
  return departure?.how === 'left' && time - departure.time < LONG_DELAY_MICROS
}

/** A broker with ZooKeeper gives this code to each partition whose state it already has, as in a controlled shutdown. */
const isKnownState = (frame: SeenFrame, { name }: FrameError): boolean =>
  name === 'STALE_CONTROLLER_EPOCH' &&
  frame.apiKey === API.LeaderAndIsr &&
  bodyOf<{ errorCode: number }>(frame).errorCode === 0

export const errorResponse: FindingRule = ({ model, report }) => {
  const allSeries = new WeakMap<Client, Map<string, Episodes<ErrorEpisode>>>()
  /** By client: its latest OffsetCommit request, if that has no generation. */
  const outsiderCommits = new WeakMap<Client, number>()
  return {
    apis: [API.OffsetCommit],
    request(frame) {
      const { party } = frame.session
      // A member that has lost its place can commit without a generation too.
      if (party.groupProtocol !== undefined) return
      const { generationIdOrMemberEpoch = 0 } = bodyOf<{ generationIdOrMemberEpoch: number }>(frame)
      if (generationIdOrMemberEpoch < 0) outsiderCommits.set(party, frame.index)
    },
    error(frame, error) {
      const { apiKey, session, asked } = frame
      const { code, name } = error
      if (isRoutineError(apiKey, code) && (!isTransientError(code) || apiKey === API.Heartbeat)) return true
      if (isKnownState(frame, error)) return true
      const { party: client } = session
      const group = isMembershipError(code) ? asked?.facts.groups.at(-1) : undefined
      // A request that was on its way when its member left.
      if (group !== undefined && hasJustLeft(model.groups.all.get(group), frame)) return true
      const saysUnverified = isOnlyUnverified(frame, code)
      const coordinator = model.partitions.coordinators.behind(frame, code)
      const key = `${apiKey} ${name} ${client.host} ${saysUnverified} ${coordinator ?? ''}`
      const own = allSeries.get(client) ?? new Map<string, Episodes<ErrorEpisode>>()
      const episodes = own.get(key) ?? new Episodes()
      allSeries.set(client, own.set(key, episodes))
      const episode = episodes.add(frame, () => ({
        ...locateError(frame, code),
        outsiderCommit: undefined,
        failures: [],
        rejected: [],
      }))
      collect(model, code, episode, frame)
      if (code === ERROR.UNKNOWN_MEMBER_ID && outsiderCommits.get(client) === frame.request)
        episode.outsiderCommit ??= frame.request
      return report(frame, key, () => ({
        spanOf: (one) => spanOfError(model.list.time(one), code, episodes.of([one])[0]!),
        judge(frames, sight) {
          const wasGone = testAbsence(model)
          const isVerification = saysUnverified || frames.every((one) => wasGone(coordinator, model.list.time(one)))
          const series = { client, apiKey, error, group, isVerification, ...mergeEpisodes(episodes.of(frames)) }
          const judged = judgeSeries(model, sight, series, frames.length)
          return judged && describeSeries(model, series, judged, frames)
        },
      }))
    },
  }
}

/**
 * A failure that is never repaired is one episode, however seldom the client tries. That does not hold for a leader's
 * move: a client can get over it without repeating its request.
 */
function spanOfError(time: Micros, code: number, { failures: [first] }: ErrorEpisode): Span {
  const isLasting = first !== undefined && first.repairedAt === undefined && !MOVE_ERRORS.includes(code)
  return { start: time, end: isLasting ? Math.max(time, first.end) : time }
}

function isOnlyUnverified(frame: SeenFrame, code: number): boolean {
  const rows = code === ERROR.NOT_ENOUGH_REPLICAS ? frame.details.rows.filter(({ error }) => error === code) : []
  return rows.length > 0 && rows.every((row) => isUnverified(frame, row))
}

const mergeEpisodes = (all: readonly ErrorEpisode[]): ErrorEpisode => ({
  ...all[0]!,
  outsiderCommit: all.find((one) => one.outsiderCommit !== undefined)?.outsiderCommit,
  failures: unique(all.flatMap(({ failures }) => failures)),
  rejected: all.flatMap(({ rejected }) => rejected),
})

function collect(model: ClusterModel, code: number, { failures, rejected }: ErrorEpisode, { asked }: SeenFrame): void {
  for (const { failure, code: own = code } of model.failures.latest)
    if (own === code && (failure.attempts === 1 || !failures.includes(failure))) pushBounded(failures, failure)
  if (isRetriable(code) || RESEND_ERRORS.includes(code)) return
  for (const write of asked?.writes ?? []) if (write.error?.code === code) pushBounded(rejected, write)
}

const CHECK_COORDINATOR =
  "No replica need be missing: the leader could not verify the transaction with its coordinator. Check the coordinator's broker."

function describeSeries(
  model: ClusterModel,
  series: ErrorSeries,
  judged: JudgedSeries,
  frames: readonly FrameIndex[],
): FindingVerdict {
  const { client, apiKey, error, failures, group = '', outsiderCommit, path, quote, isVerification } = series
  const { severity, open, isRepaired, hasLostRecords, delay, isLong } = judged
  const failed = (open.length > 0 ? open : failures).map(({ subject }) => subject)
  const names = failed.map((subject) => (typeof subject === 'string' ? model.topics.nameOf(subject) : subject.name))
  const subjects = formatNames(unique(names).filter(Boolean))
  const got = `${client.name} got ${error.name} for ${apiName(apiKey)}${subjects && ` (${subjects})`}`
  const later = `a later request succeeded${isLong ? ` after ${formatDuration(delay)}` : ''}`
  const outsider =
    outsiderCommit !== undefined &&
    step(
      'A commit from outside the group',
      `The client commits without having joined group ${group}, which has members.`,
      inFrame(outsiderCommit, 'body.GenerationIdOrMemberEpoch'),
    )
  const usualAdvice = isVerification ? CHECK_COORDINATOR : `${explainError(error)} ${findErrorCause(series)}`.trimEnd()
  const advice = outsider
    ? `A consumer that assigns its partitions itself needs a group id that no subscribing consumer uses. ${NEW_GROUP_CAVEAT}`
    : usualAdvice
  // A nested error code can be elsewhere in other responses.
  const topLevelPath = path === 'body.ErrorCode' && path
  const [repaired, lasting] = [isLong ? 'delayed' : 'recovered', hasLostRecords ? 'lost' : 'failed'] as const
  return {
    severity,
    outcome: isRepaired ? repaired : lasting,
    error: error.code,
    path,
    alike: {
      ...allClients(`got ${error.name} for ${apiName(apiKey)}`),
      origin: `${group} ${severity === 'error'}`,
      kind: [apiKey, error.code, isVerification, Boolean(outsider)].join(),
    },
    what: `${got}${isRepaired ? `; ${later}` : ''}.${quote}${outsider ? ` ${outsider.text}` : ''}`,
    advice: (isRepaired && !isLong) || isAbsence(apiKey, error.name) ? '' : advice,
    evidence: [
      step('The request fails', `${got}.`, inFrame(model.list.partner(frames[0]!)), inFrame(frames[0]!, path)),
      outsider,
      frames.length > 1 &&
        step('The error repeats', `It happens ${formatTimes(frames.length)}.`, inFrame(frames.at(-1)!, topLevelPath)),
      isRepaired &&
        step('The client recovers', `Then ${later}.`, inFrame(failures.at(-1)!.repairedBy ?? -1, topLevelPath)),
    ],
    targets: failed.includes('') ? undefined : failed,
    explains(other, self) {
      if (other.client !== client.name) return false
      if (other.code === 'retries')
        return other.error === error.code && other.scope.sharesApi(self.scope) && isInEpisodeOf(other, self)
      return severity !== 'info' && isStormAfter(other, self.start) && overlaps(other, self) && setsOff(self, other)
    },
  }
}

/** Whether the requests of a storm repeat those that failed, or look for another broker for them. */
function setsOff({ scope, error }: ScopedFinding, { scope: storm }: ScopedFinding): boolean {
  if (storm.sharesApi(scope)) return storm.isFailing
  const isAboutIt = storm.apiKeys.includes(API.Metadata) ? storm.touches(scope.targets) : storm.sharesGroup(scope)
  return storm.isLookup && isAboutIt && isRetriable(error!)
}
