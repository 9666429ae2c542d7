/** A topic keeps its identity while clients use it. This one was deleted, and may have been created again. */
import { ERROR } from '../../catalog/api-keys.ts'
import type { ClusterModel } from '../model/model.ts'
import type { TopicEnd } from '../model/partitions.ts'
import { hasCode } from './codes.ts'
import { type Claim, type Claims, inFrame, sentences, step } from './evidence.ts'
import type { Finding, RuleResult } from './finding-log.ts'
import { EFFECT_MARGIN_MICROS, type FindingRule, formatTime, isWithinMargin, unique } from './rule.ts'

/** What clients get while the topic is gone, and when they bring its offsets and epochs to the new one. */
const EFFECT_ERRORS: readonly (number | undefined)[] = [
  ERROR.UNKNOWN_TOPIC_OR_PARTITION,
  ERROR.UNKNOWN_TOPIC_ID,
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.UNKNOWN_LEADER_EPOCH,
  ERROR.OFFSET_OUT_OF_RANGE,
]

export const topicDeleted: FindingRule = ({ list, model }) => ({
  review() {
    // Two clusters can each have a topic of this name.
    const hasOneCluster =
      unique([...model.parties.listeners.values()].flatMap((one) => one.clusterId ?? [])).length <= 1
    return model.partitions.topicEnds
      .filter(({ wasInUse, deletion }) => wasInUse && (deletion !== undefined || hasOneCluster))
      .filter(({ deletion, renewal }) => (deletion?.request ?? renewal ?? -1) >= list.first)
      .map((end) => describeEnd(model, end))
  },
})

function claimDeletion({ list, parties }: ClusterModel, { topic, deletion, denial }: TopicEnd): Claim | undefined {
  if (!deletion)
    return (
      denial &&
      step('The topic is gone', `${topic.name} was likely deleted while in use: a broker no longer knew it.`, denial)
    )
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

function describeEnd(model: ClusterModel, topicEnd: TopicEnd): RuleResult {
  const { list } = model
  const { topic, deletion, renewal, lastUsed } = topicEnd
  const first = deletion?.request ?? renewal!
  const [start, end] = [
    deletion ? list.time(first) : lastUsed,
    renewal === undefined ? list.endTime : list.time(renewal),
  ]
  const isUsedAgain = renewal !== undefined && [...topic.partitions.values()].some((one) => one.lastUsed > end)
  const evidence: Claims = [claimDeletion(model, topicEnd), claimRenewal(model, topicEnd)]
  const advice = 'If that was not meant, restrict who may delete topics. Otherwise stop its clients first.'
  // A capture that begins mid-stream has no name for the old topic id.
  const names = [topic.name, ...model.topics.unnamed.keys()]
  const isAboutIt = (other: Finding): boolean =>
    hasCode(other, 'retries') ||
    other.error === ERROR.UNKNOWN_TOPIC_ID ||
    names.some((name) => other.what.includes(name))
  return {
    severity: isUsedAgain ? 'warning' : 'info',
    outcome: isUsedAgain ? 'lost' : 'recovered',
    subject: { kind: 'topic', name: topic.name },
    start,
    end,
    what: sentences(evidence),
    advice: isUsedAgain ? advice : '',
    seriousAdvice: advice,
    evidence,
    frames: [first],
    path: 'header',
    explains: (other) =>
      isWithinMargin(other, start, end + EFFECT_MARGIN_MICROS) &&
      (hasCode(other, 'request-storm') || (EFFECT_ERRORS.includes(other.error) && isAboutIt(other))),
  }
}
