/** A topic keeps its identity while clients use it. This one was deleted, and may have been created again. */
import { unique } from '../../../bytes/lists.ts'
import { API, ERROR } from '../../../catalog/api-keys.ts'
import type { ClusterModel } from '../../model/model.ts'
import { MAX_STALE_MICROS, type TopicEnd } from '../../model/topic-ends.ts'
import { type Claim, type Claims, inFrame, sentences, step } from '../evidence.ts'
import type { RuleResult, ScopedFinding } from '../finding.ts'
import { EFFECT_MARGIN_MICROS, type FindingRule, formatTime, isStormAfter, isWithinMargin } from '../rule.ts'
import { instant } from '../episodes.ts'
import { sessionAt } from '../symptom.ts'

const UNKNOWN_TOPIC_ERRORS: readonly (number | undefined)[] = [ERROR.UNKNOWN_TOPIC_OR_PARTITION, ERROR.UNKNOWN_TOPIC_ID]
/** What clients get while the topic is gone, and when they bring its offsets and epochs to the new one. */
const EFFECT_ERRORS: readonly (number | undefined)[] = [
  ...UNKNOWN_TOPIC_ERRORS,
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.UNKNOWN_LEADER_EPOCH,
  ERROR.OFFSET_OUT_OF_RANGE,
]

export const topicDeleted: FindingRule = ({ list, model }) => ({
  review(sight) {
    // Two clusters can each have a topic of this name.
    const hasOneCluster =
      unique([...model.parties.listeners.values()].flatMap((one) => one.clusterId ?? [])).length <= 1
    const mayBeBack = ({ absence }: TopicEnd): boolean =>
      absence !== undefined && !sight.keptAll(list.time(absence), Infinity, [API.Metadata])
    const topicEnds = [...model.partitions.topicEnds, ...model.partitions.absentTopics]
    const ended = new Set(topicEnds.map(({ topic }) => topic.name))
    return topicEnds
      .filter(({ wasInUse, deletion }) => wasInUse && (deletion !== undefined || hasOneCluster))
      .filter((end) => proofOf(end) >= list.first && !mayBeBack(end))
      .map((end) => describeEnd(model, end, ended))
  },
})

const proofOf = ({ deletion, renewal, absence }: TopicEnd): number => deletion?.request ?? renewal ?? absence ?? -1

function claimDeletion(
  { list, parties }: ClusterModel,
  { topic, deletion, denial, absence }: TopicEnd,
): Claim | undefined {
  const gone = `${topic.name} was likely deleted while in use`
  if (absence !== undefined) {
    const text = `${gone}: at ${formatTime(list.time(absence))}, Metadata no longer knew it.`
    return step('The topic is gone', text, inFrame(absence, 'body.Topics'))
  }
  if (!deletion) return denial && step('The topic is gone', `${gone}: a broker no longer knew it.`, denial)
  const { request, response } = deletion
  const { client } = parties.sessionOf(list.connection(request))
  const text = `${client} deleted ${topic.name} at ${formatTime(list.time(request))}, while it was in use.`
  return step('The topic is deleted', text, inFrame(request), inFrame(response))
}

function claimRenewal({ list }: ClusterModel, { topic, deletion, denial, renewal }: TopicEnd): Claim | undefined {
  if (renewal === undefined) return undefined
  const when = formatTime(list.time(renewal))
  const text =
    (deletion ?? denial)
      ? `At ${when} it exists again, as a new topic without the old records.`
      : `${topic.name} was deleted and created again: at ${when} it has another topic id.`
  return step('The topic is created again', text, inFrame(renewal))
}

function describeEnd(model: ClusterModel, topicEnd: TopicEnd, ended: ReadonlySet<string>): RuleResult {
  const { list } = model
  const { topic, deletion, renewal, absence, lastUsed } = topicEnd
  const first = proofOf(topicEnd)
  const [start, end] = [
    deletion ? list.time(first) : lastUsed,
    renewal === undefined ? list.endTime : list.time(renewal),
  ]
  const isUsedAgain = renewal !== undefined && [...topic.partitions.values()].some((one) => one.lastUsed > end)
  const evidence: Claims = [claimDeletion(model, topicEnd), claimRenewal(model, topicEnd)]
  const harmless = absence === undefined ? 'recovered' : 'open'
  const advice = 'If that was not meant, restrict who may delete topics. Otherwise stop its clients first.'
  return {
    severity: isUsedAgain ? 'warning' : 'info',
    outcome: isUsedAgain ? 'lost' : harmless,
    subject: { kind: 'topic', name: topic.name },
    start,
    end,
    alike: {
      kind: deletion ? 'seen' : 'inferred',
      origin: deletion && sessionAt(model, first).party,
      span: instant(start),
      sentence: ({ clients, subjects }) =>
        deletion ? `${clients} deleted ${subjects} while in use.` : `Somebody likely deleted ${subjects} while in use.`,
    },
    what: sentences(evidence),
    advice: isUsedAgain ? advice : '',
    seriousAdvice: advice,
    evidence,
    frames: [first],
    path: 'header',
    isAside: !isUsedAgain,
    explains: (other) =>
      isWithinMargin(other, start, end + EFFECT_MARGIN_MICROS) && isEffectOf(model, topicEnd, ended, start, other),
  }
}

function isEffectOf(
  { topics }: ClusterModel,
  { topic }: TopicEnd,
  ended: ReadonlySet<string>,
  start: number,
  other: ScopedFinding,
): boolean {
  const { scope, error } = other
  if (isStormAfter(other, start)) return scope.isFailing && scope.touches([topic.name])
  if (!EFFECT_ERRORS.includes(error) || other.end < start - MAX_STALE_MICROS) return false
  // A capture that begins mid-stream has no name for the old topic id, but Fetch says that it is unknown.
  const mayBeOldId = (name: string): boolean => topics.unnamed.has(name) && UNKNOWN_TOPIC_ERRORS.includes(error)
  const named = scope.topics.filter((name) => !mayBeOldId(name))
  // One finding has the errors for all topics. If one of them was not deleted, it needs its own advice.
  return named.length === 0
    ? scope.topics.length > 0
    : named.includes(topic.name) && named.every((name) => ended.has(name))
}
