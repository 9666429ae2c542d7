/** Rules that only Streams groups have: `GroupCoordinatorService`, `StreamsTopology`, `InternalTopicManager`. */
import type { Field } from './field.ts'
import { KNOWN_RELEASES } from './frame-rules.ts'
import { inApis, isNull, isRepeatedKey, type BrokerRule } from './rule.ts'

const TASK_LISTS = ['ActiveTasks', 'StandbyTasks', 'WarmupTasks']
const SUBTOPOLOGIES = 'StreamsGroupHeartbeat.Topology.Subtopologies'

const hasSources = (subtopology: Field): boolean =>
  ['SourceTopics', 'SourceTopicRegex', 'RepartitionSourceTopics'].some((name) => subtopology.get(name).number > 0)

/** A copartition group names topics by their index in the subtopology's array of the same name. */
const copartitionIndex = (array: string): BrokerRule => ({
  code: 'copartition-index',
  fields: [`${SUBTOPOLOGIES}[].CopartitionGroups[].${array}[]`],
  isBroken: ({ number, parent: group }) => number < 0 || number >= group.sibling(array).number,
  reaction: 'UNKNOWN_SERVER_ERROR',
  sentence: `Each number must be an index into the subtopology's ${array}.`,
})

export const STREAMS_RULES: readonly BrokerRule[] = [
  {
    code: 'task-lists',
    fields: inApis('StreamsGroupHeartbeat', ...TASK_LISTS),
    isBroken: (tasks) => isNull(tasks) && TASK_LISTS.some((name) => !isNull(tasks.sibling(name))),
    reaction: 'INVALID_REQUEST',
    sentence: 'ActiveTasks, StandbyTasks and WarmupTasks must all be null, or none of them.',
    fix: () => [],
  },
  {
    code: 'changelog-partitions',
    fields: [`${SUBTOPOLOGIES}[].StateChangelogTopics[].Partitions`],
    isBroken: ({ number }) => number !== 0,
    reaction: 'STREAMS_INVALID_TOPOLOGY',
    sentence: 'A changelog topic must have Partitions 0: the broker derives the count.',
    fix: () => 0,
  },
  {
    code: 'duplicate-subtopology',
    fields: [`${SUBTOPOLOGIES}[].SubtopologyId`],
    isBroken: isRepeatedKey,
    reaction: 'UNKNOWN_SERVER_ERROR',
    sentence: 'A subtopology may be listed only once.',
  },
  {
    code: 'no-source-topic',
    fields: [SUBTOPOLOGIES],
    // While another subtopology's source topic does not exist, the broker does not check this.
    isBroken: ({ elements }) => elements.length > 0 && !elements.some(hasSources),
    reaction: 'STREAMS_INVALID_TOPOLOGY',
    sentence: 'A subtopology needs a source topic.',
  },
  {
    code: 'source-topic-regex',
    fields: [`${SUBTOPOLOGIES}[].SourceTopicRegex`],
    isBroken: ({ number }) => number > 0,
    reaction: 'INVALID_REQUEST',
    releases: KNOWN_RELEASES,
    sentence: 'Regular expressions for source topics are not supported yet.',
  },
  copartitionIndex('SourceTopics'),
  copartitionIndex('RepartitionSourceTopics'),
]
