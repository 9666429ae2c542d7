/** A group after a step: its state, who owns what, and its committed offsets. */
import type { AssignedTopic, Group, GroupProtocol, GroupState, GroupMember } from '../model/members.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Sighting } from '../model/observed.ts'
import type { Partition } from '../model/partitions.ts'
import { type Known, mapTimeline, type StateValue, type StateStep, type ValueTimeline } from './step.ts'

export interface MemberView {
  readonly id: string
  /** The client id; with a part of the member id if several members have it. */
  readonly name: string
  readonly isLeader: boolean
  /** A member that is gone is listed only in the step in which it goes. */
  readonly status: Known<'joining' | 'member' | 'gone'>
  readonly epoch: Known<number>
  readonly assignment: Known<readonly AssignedTopic[]>
  /** KIP-848: what it has last reported to own. */
  readonly owned: Known<readonly AssignedTopic[]>
}

export interface CommitView {
  readonly topic: string
  readonly partition: number
  /** -1 if the broker has said that there is none. */
  readonly offset: StateValue<number>
}

export interface GroupView {
  readonly name: string
  /** Undefined for a group that only commits. */
  readonly protocol: GroupProtocol | undefined
  readonly state: Known<GroupState>
  readonly generation: Known<number>
  readonly assignor: Known<string>
  /** The assigned topics, each with its number of partitions as far as that is known. */
  readonly topics: readonly { readonly name: string; readonly partitions: number }[]
  readonly members: readonly MemberView[]
  readonly omittedMembers: number
  readonly commits: readonly CommitView[]
}

const MAX_MEMBERS = 12
/** For a topic with more partitions than this, only the commits of the step are listed. */
export const MAX_SLOTS = 8
const MAX_TOPICS = 12

/** `partitions` are those of the step. Undefined if nothing is known. */
export function describeGroup(
  model: ClusterModel,
  step: StateStep,
  name: string,
  partitions: readonly Partition[],
): GroupView | undefined {
  const group = model.groups.all.get(name, model.clusterAt(step.last)) ?? model.groups.all.get(name)
  const cluster = group && model.groups.all.clusterOf(name, group)
  const present = (group?.members ?? []).filter((member) => isPresent(step, member))
  const isChanged = ({ status, epoch, assignment, owned }: GroupMember): boolean =>
    [status, epoch, assignment, owned].some((value) => step.has(value.at(step.last)?.frame ?? -1))
  const first = new Set([...present.filter(isChanged), ...present].slice(0, 2 * MAX_MEMBERS))
  const shown = new Set([...first].slice(0, MAX_MEMBERS))
  const members = present.flatMap((member) =>
    shown.has(member) ? describeMember(model, step, group!, member, present) : [],
  )
  const topics = listTopics(
    model,
    members,
    [...shown].map((member) => member.assignment.at(step.last)?.value),
  )
  const slots = topics
    .slice(0, MAX_TOPICS)
    .filter((topic) => topic.partitions <= MAX_SLOTS)
    .flatMap((topic) =>
      Array.from({ length: topic.partitions }, (_, i) => model.partitions.named(topic.name, i, cluster) ?? []),
    )
  const commits = [...new Set([...slots.flat(), ...partitions])].flatMap(({ topic, index, groups }) => {
    const offset = step.read(groups?.get(name)?.committed)
    return offset ? { topic: topic.name, partition: index, offset } : []
  })
  const state = step.read(group?.state)
  if (!state && members.length + commits.length === 0) return undefined
  return {
    name,
    protocol: state || members.length > 0 ? group?.protocol : undefined,
    state,
    generation: step.read(group?.generation),
    assignor: step.read(group?.assignor),
    topics,
    members,
    omittedMembers: present.length - members.length,
    commits,
  }
}

function isPresent(step: StateStep, { status, assignment }: GroupMember): boolean {
  const now = status.at(step.last)
  return now ? now.value !== 'gone' || step.has(now.frame) : assignment.at(step.last) !== undefined
}

function describeMember(
  model: ClusterModel,
  step: StateStep,
  group: Group,
  member: GroupMember,
  all: GroupMember[],
): MemberView {
  const { id, client } = member
  const named = (topics: readonly AssignedTopic[]): AssignedTopic[] =>
    topics.map(({ topic, partitions }) => ({ topic: model.topics.nameOf(topic), partitions }))
  const isAmbiguous = all.some((other) => other.id !== id && other.client === client)
  return {
    id,
    name: isAmbiguous ? `${client} …${id.slice(-4)}` : client,
    isLeader: group.leader.at(step.last)?.value === id,
    status: step.read(member.status),
    epoch: step.read(member.epoch),
    assignment: step.read(mapTimeline(withEagerRevokes(group, member), named)),
    owned: step.read(mapTimeline(member.owned, named)),
  }
}

const EAGER_ASSIGNORS: ReadonlySet<unknown> = new Set(['range', 'roundrobin', 'sticky'])

function findLast<Value>(timeline: ValueTimeline<Value>, frame: number, value: Value): Sighting<Value> | undefined {
  let seen = timeline.at(frame)
  while (seen && seen.value !== value) seen = timeline.at(seen.frame - 1)
  return seen
}

/** With an eager assignor, a member has given up all its partitions when it sends JoinGroup (KIP-429). */
const withEagerRevokes = (
  group: Group,
  { assignment, status }: GroupMember,
): ValueTimeline<readonly AssignedTopic[]> => ({
  at(frame) {
    const assigned = assignment.at(frame)
    if (group.protocol !== 'classic' || !EAGER_ASSIGNORS.has(group.assignor.at(frame)?.value)) return assigned
    const join = findLast(status, frame, 'joining')
    const settled = Math.max(assigned?.frame ?? -1, findLast(group.state, frame, 'Stable')?.frame ?? -1)
    return join && join.frame > settled ? { ...join, value: [] } : assigned
  },
})

/** `assigned` keeps the topics in view during an eager rebalance, in which nobody owns anything. */
function listTopics(
  { topics }: ClusterModel,
  members: readonly MemberView[],
  assigned: readonly (readonly AssignedTopic[] | undefined)[],
): GroupView['topics'] {
  const counts = new Map<string, number>()
  const seen = members.flatMap(({ assignment, owned }) => [assignment?.value, assignment?.before, owned?.value])
  const named = assigned.flatMap((all) => all ?? []).map((one) => ({ ...one, topic: topics.nameOf(one.topic) }))
  for (const { topic, partitions } of [...seen.flatMap((one) => one ?? []), ...named])
    counts.set(topic, Math.max(counts.get(topic) ?? topics.partitionCounts.get(topic) ?? 0, partitions.at(-1)! + 1))
  return [...counts].map(([name, partitions]) => ({ name, partitions })).sort((a, b) => (a.name < b.name ? -1 : 1))
}
