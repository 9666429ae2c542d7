/** Who had which partitions when, under the classic and the consumer group protocol (KIP-848). */
import { int32At } from '../../bytes/numbers.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { API, ERROR } from '../../catalog/api-keys.ts'
import { memberTopics } from '../facts/fact-fields.ts'
import type { SeenFrame } from '../findings/rule.ts'
import { bodyOf, type GroupHeartbeat, type TopicPartitions } from '../../conversation/message-body.ts'
import { remember, ShortLived } from '../../conversation/remember.ts'

export interface AssignedTopic {
  readonly topic: string
  readonly partitions: readonly number[]
}

/** A period in which a member had the same partitions. Times are in microseconds. */
export interface Assignment {
  readonly member: string
  readonly client: string
  readonly topics: readonly AssignedTopic[]
  /** The frame that has it. */
  readonly frame: number
  readonly from: number
  /** Null if it lasts to the end of the input. */
  to: number | null
}

export interface GroupHistory {
  readonly group: string
  readonly protocol: 'classic' | 'consumer' | 'share'
  readonly assignments: readonly Assignment[]
  /** Older assignments beyond the limit. */
  readonly omitted: number
}

interface Group extends GroupHistory {
  protocol: GroupHistory['protocol']
  assignments: Assignment[]
  omitted: number
  /** By member id. */
  readonly current: Map<string, Assignment>
}

/** The requests of both protocols. */
interface MemberRequest extends GroupHeartbeat {
  readonly members: readonly { readonly memberId: string }[]
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[]
}

interface Pending {
  readonly group: Group
  readonly member: string
  /** What the leader of a classic group assigns to all members. */
  readonly plan: ReadonlyMap<string, readonly AssignedTopic[]>
}

const PROTOCOLS: Readonly<Record<number, Group['protocol']>> = {
  [API.SyncGroup]: 'classic',
  [API.LeaveGroup]: 'classic',
  [API.ConsumerGroupHeartbeat]: 'consumer',
  [API.ShareGroupHeartbeat]: 'share',
}
const MAX_ASSIGNMENTS = 2000

const sorted = (topics: readonly AssignedTopic[]): AssignedTopic[] =>
  topics
    .filter(({ partitions }) => partitions.length > 0)
    .map(({ topic, partitions }) => ({ topic, partitions: partitions.toSorted((a, b) => a - b) }))
    .sort((a, b) => (a.topic < b.topic ? -1 : 1))

const fromIds = (topics: readonly TopicPartitions[]): AssignedTopic[] =>
  sorted(topics.map(({ topicId, partitions }) => ({ topic: topicId, partitions })))

const parseAssignment = (bytes: Uint8Array): AssignedTopic[] =>
  sorted(
    memberTopics(bytes, 0, bytes.length, true).map(({ start, end }) => ({
      topic: utf8Decode(bytes.subarray(start, end)),
      partitions: Array.from({ length: int32At(bytes, end) }, (_, i) => int32At(bytes, end + 4 + 4 * i)),
    })),
  )

const overlap = (a: readonly AssignedTopic[], b: readonly AssignedTopic[]): boolean =>
  a.some(({ topic, partitions }) =>
    b.find((other) => other.topic === topic)?.partitions.some((partition) => partitions.includes(partition)),
  )

/** A classic member id is the client id and a UUID. */
const clientOfMember = (member: string): string => member.replace(/-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/, '')

export class Groups {
  readonly #groups = new Map<string, Group>()
  readonly #pending = new ShortLived<Pending>()

  take(frame: SeenFrame): void {
    const protocol = PROTOCOLS[frame.apiKey]
    if (protocol === undefined) return
    if (frame.index === frame.request) this.#takeRequest(frame, protocol)
    else this.#takeResponse(frame)
  }

  memberCount(group: string): number {
    return this.#groups.get(group)?.current.size ?? 0
  }

  /** `topicName` gives the name for a topic id. */
  report(topicName: (id: string) => string): GroupHistory[] {
    return [...this.#groups.values()]
      .filter(({ assignments }) => assignments.length > 0)
      .map(({ group, protocol, assignments, omitted }) => ({
        ...{ group, protocol, omitted },
        assignments: assignments.map((one) => ({
          ...one,
          topics: one.topics.map(({ topic, partitions }) => ({ topic: topicName(topic), partitions })),
        })),
      }))
  }

  dropBefore(first: number): void {
    for (const group of this.#groups.values())
      group.assignments = group.assignments.filter(({ frame, to }) => frame >= first || to === null)
  }

  #takeRequest(frame: SeenFrame, protocol: Group['protocol']): void {
    const [name = ''] = frame.facts.groups
    const group = this.#groups.get(name) ?? {
      group: name,
      protocol,
      assignments: [],
      omitted: 0,
      current: new Map<string, Assignment>(),
    }
    remember(this.#groups, name, group)
    group.protocol = protocol
    const { memberId, memberEpoch = 0, members, assignments = [], topicPartitions } = bodyOf<MemberRequest>(frame)
    const member = memberId ?? ''
    if (frame.apiKey === API.LeaveGroup || memberEpoch < 0) {
      for (const leaver of members ?? [{ memberId: member }]) release(group, leaver.memberId, frame.time)
      return
    }
    // It joined before the capture began.
    if (topicPartitions && memberEpoch > 0 && !group.current.has(member))
      assign(group, member, frame.session.client, fromIds(topicPartitions), frame)
    const plan = new Map(assignments.map((one) => [one.memberId, parseAssignment(one.assignment)]))
    this.#pending.set(frame.index, { group, member, plan })
  }

  #takeResponse(frame: SeenFrame): void {
    const pending = this.#pending.get(frame.request)
    if (!pending) return
    this.#pending.delete(frame.request)
    const { group, member, plan } = pending
    const { client } = frame.session
    const code = frame.facts.errors[0]?.code
    if (code === ERROR.UNKNOWN_MEMBER_ID || code === ERROR.FENCED_MEMBER_EPOCH) release(group, member, frame.time)
    if (code !== undefined) return
    if (frame.apiKey !== API.SyncGroup) {
      const { memberId, assignment } = bodyOf<GroupHeartbeat>(frame)
      if (assignment) assign(group, memberId ?? member, client, fromIds(assignment.topicPartitions), frame)
    } else if (plan.size === 0) {
      const { assignment } = bodyOf<{ assignment: Uint8Array }>(frame)
      if (assignment) assign(group, member, client, parseAssignment(assignment), frame)
    } else {
      for (const other of group.current.keys()) if (!plan.has(other)) release(group, other, frame.time)
      for (const [id, topics] of plan)
        assign(group, id, id === member ? client : clientOfMember(id), topics, {
          index: frame.request,
          time: frame.time,
        })
    }
  }
}

function release({ current }: Group, member: string, time: number): void {
  const assignment = current.get(member)
  if (assignment) assignment.to = time
  current.delete(member)
}

function assign(
  group: Group,
  member: string,
  client: string,
  topics: readonly AssignedTopic[],
  { index, time }: Pick<SeenFrame, 'index' | 'time'>,
): void {
  if (JSON.stringify(group.current.get(member)?.topics) === JSON.stringify(topics)) return
  // A member that crashes sends nothing, but its partitions go to others. Only share groups share them.
  for (const [other, held] of group.current)
    if (other === member || (group.protocol !== 'share' && overlap(held.topics, topics))) release(group, other, time)
  const assignment = { member, client, topics, frame: index, from: time, to: null }
  remember(group.current, member, assignment)
  if (group.assignments.push(assignment) <= MAX_ASSIGNMENTS) return
  group.assignments.shift()
  group.omitted++
}

/** `orders: 0-2, 5; carts: 1`. */
export function formatAssignment(topics: readonly AssignedTopic[]): string {
  const ranges = (all: readonly number[]): string =>
    all
      .map((n, i) => (all[i - 1] !== n - 1 ? `, ${String(n)}` : all[i + 1] === n + 1 ? '' : `-${String(n)}`))
      .join('')
      .slice(2)
  return topics.map(({ topic, partitions }) => `${topic}: ${ranges(partitions)}`).join('; ') || 'no partitions'
}
