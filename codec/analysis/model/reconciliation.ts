/**
 * Whether a group that rebalances by heartbeats is stable (KIP-848). Each heartbeat can ask, so it keeps running totals,
 * and looks only at the members that have changed.
 */
import { sumOf } from '../../bytes/lists.ts'
import { type AssignedTopic, type Group, type GroupMember, isSameAssignment } from './members.ts'

/** By topic and partition: the member that it was last assigned to. */
export type Owners = Map<string, Map<number, GroupMember>>

/** What a member has added to the totals. */
interface Counted {
  readonly epoch: number | undefined
  readonly topics: readonly AssignedTopic[] | undefined
  readonly isUnacknowledged: boolean
}

const totalsOfGroups = new WeakMap<Group, Totals>()

/** To be called when a member comes or goes, or its epoch or partitions change. */
export const markChanged = (group: Group, member: GroupMember): void =>
  void totalsOfGroups.get(group)?.changed.add(member)

/** A group is stable when all members have the latest epoch, and own what they were assigned. */
export function isStable(group: Group, owners: Owners | undefined): boolean {
  let totals = totalsOfGroups.get(group)?.update()
  // A group at its limit forgets members without notice.
  if (totals?.size !== group.current.size) totalsOfGroups.set(group, (totals = new Totals(group).update()))
  const haveEpoch = (totals.membersByEpoch.get(group.generation.value) ?? 0) === totals.size
  const ownAssigned = group.protocol !== 'consumer' || totals.unacknowledged === 0
  return haveEpoch && ownAssigned && !isHandingOver(totals, owners)
}

/** A member has released a partition, and one without any has yet to get it. */
const isHandingOver = ({ idle, partitionsByTopic }: Totals, owners: Owners | undefined): boolean =>
  idle > 0 && sumOf([...partitionsByTopic], ([topic, assigned]) => (owners?.get(topic)?.size ?? 0) - assigned) > 0

class Totals {
  readonly changed: Set<GroupMember>
  readonly membersByEpoch = new Map<number | undefined, number>()
  readonly partitionsByTopic = new Map<string, number>()
  /** The members that do not own what they were assigned, and those that were assigned nothing. */
  unacknowledged = 0
  idle = 0
  readonly #counted = new Map<GroupMember, Counted>()

  constructor(private readonly group: Group) {
    this.changed = new Set(group.current.values())
  }

  get size(): number {
    return this.#counted.size
  }

  update(): this {
    for (const member of this.changed) {
      const before = this.#counted.get(member)
      if (before) this.#add(before, -1)
      this.#counted.delete(member)
      if (this.group.current.get(member.id) !== member) continue
      const topics = member.assignment.value
      const isUnacknowledged = topics !== undefined && !isSameAssignment(member.owned.value ?? [], topics)
      const now = { epoch: member.epoch.value, topics, isUnacknowledged }
      this.#counted.set(member, now)
      this.#add(now, 1)
    }
    this.changed.clear()
    return this
  }

  #add({ epoch, topics, isUnacknowledged }: Counted, sign: 1 | -1): void {
    addTo(this.membersByEpoch, epoch, sign)
    for (const { topic, partitions } of topics ?? []) addTo(this.partitionsByTopic, topic, sign * partitions.length)
    if (isUnacknowledged) this.unacknowledged += sign
    if (topics?.length === 0) this.idle += sign
  }
}

function addTo<Key>(counts: Map<Key, number>, key: Key, amount: number): void {
  const count = (counts.get(key) ?? 0) + amount
  if (count === 0) counts.delete(key)
  else counts.set(key, count)
}
