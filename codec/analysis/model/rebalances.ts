/** Rebalances of groups: from the first JoinGroup to the last SyncGroup, or the heartbeats that change assignments (KIP-848). */
import { API } from '../../catalog/api-keys.ts'
import { ClusterMap, type Clusters } from '../facts/clusters.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { bodyOf, type GroupHeartbeat } from '../../conversation/message-body.ts'
import { ShortLivedMap } from '../../conversation/bounded-collections.ts'
import { traitsOf } from '../api-traits.ts'

export interface Rebalance {
  readonly group: string
  /** Its first request. */
  readonly first: number
  /** The newest frame that belongs to it. */
  last: number
  /** Whether a member has got its partitions. */
  isFinished: boolean
  /** Clients that took part, by their connection. */
  readonly members: Set<number>
  /** Why it began, as a client gave the reason. */
  readonly reason: string | undefined
}

interface Group {
  readonly name: string
  rebalance?: Rebalance
  /** The numbers of JoinGroup and SyncGroup requests without a response. */
  joining: number
  syncing: number
  /** Why a member left since the last rebalance. */
  left: string | undefined
  /** The instance ids of static members that are restarting, and the connections on which they have come back. */
  readonly away: Set<string>
  readonly returning: Set<number>
}

interface HeartbeatFields extends GroupHeartbeat {
  readonly instanceId: string | null
  /** In a streams group: the tasks that the member has, or gets. */
  readonly activeTasks: readonly unknown[] | null
}

/** With this epoch, a static member keeps its place and its partitions for its restart (KIP-848). */
export const STATIC_LEAVE_EPOCH = -2

/** After this time without a frame from any member, an unfinished rebalance is over. */
const MAX_SILENCE_MICROS = 10_000_000

export class Rebalances {
  /** In the order in which they began, without those of dropped frames. */
  readonly all: Rebalance[] = []
  readonly #list: FrameList
  readonly #groups: ClusterMap<string, Group>
  readonly #byFirst = new Map<number, Rebalance>()
  /** The group of each request that waits for its response. */
  readonly #groupByRequest = new ShortLivedMap<Group>()

  constructor(list: FrameList, clusters: Clusters) {
    this.#list = list
    this.#groups = new ClusterMap(clusters)
  }

  /** The rebalance that begins with this frame. */
  startingAt(frame: number): Rebalance | undefined {
    return this.#byFirst.get(frame)
  }

  /** Consumes the next frame of the list. Returns the text of a note if the frame belongs to a rebalance. */
  take(index: number, facts: FrameFacts, bytes?: Uint8Array): string | undefined {
    const list = this.#list
    const apiKey = list.apiKey(index)
    const { groupProtocol, isHeartbeat } = traitsOf(apiKey)
    if (groupProtocol === undefined) return undefined
    if (groupProtocol !== 'classic')
      return bytes && this.#handleHeartbeat(index, facts, bodyOf<HeartbeatFields>({ list, index, bytes }))
    if (isHeartbeat) return undefined
    if (list.isResponse(index)) {
      this.#handleResponse(index, apiKey, facts)
      return undefined
    }
    const [name] = facts.groups
    if (name === undefined) return undefined
    const group = this.#groupNamed(name)
    if (apiKey === API.LeaveGroup) return leave(group, facts.reasons[0])
    if (apiKey === API.JoinGroup && this.#isOver(group, list.time(index))) this.#begin(group, index, facts.reasons[0])
    if (!group.rebalance) return undefined
    if (apiKey === API.SyncGroup) group.syncing++
    else group.joining++
    this.#groupByRequest.set(index, group)
    return this.#include(group.rebalance, index)
  }

  #groupNamed(name: string): Group {
    return this.#groups.use(name, () => ({
      name,
      joining: 0,
      syncing: 0,
      left: undefined,
      away: new Set(),
      returning: new Set(),
    }))
  }

  #begin(group: Group, first: number, reason?: string): void {
    group.joining = group.syncing = 0
    group.rebalance = {
      group: group.name,
      first,
      last: first,
      isFinished: false,
      members: new Set(),
      reason: group.left ?? reason,
    }
    group.left = undefined
    while (this.all[0] && this.all[0].first < this.#list.first) this.#byFirst.delete(this.all.shift()!.first)
    this.all.push(group.rebalance)
    this.#byFirst.set(first, group.rebalance)
  }

  #include(rebalance: Rebalance, index: number): string {
    rebalance.last = index
    rebalance.members.add(this.#list.connection(index))
    return `Part of a rebalance of ${rebalance.group}`
  }

  /** Members join, get an assignment, acknowledge it and leave, all through heartbeats. */
  #handleHeartbeat(index: number, facts: FrameFacts, fields: Partial<HeartbeatFields>): string | undefined {
    const list = this.#list
    const isRequest = !list.isResponse(index)
    const request = isRequest ? index : list.partner(index)
    const group = isRequest ? this.#groupNamed(facts.groups[0] ?? '') : this.#groupByRequest.get(request)
    if (!group) return undefined
    if (isRequest && isStaticRestart(group, list.connection(index), fields)) return undefined
    const { memberEpoch = 1, activeTasks } = fields
    const topicPartitions = isRequest && (fields.topicPartitions ?? activeTasks)
    const assignment = !isRequest && (fields.assignment ?? activeTasks)
    if (isRequest && memberEpoch < 0) return leave(group)
    if (isRequest) this.#groupByRequest.set(index, group)
    else this.#groupByRequest.delete(request)
    const { rebalance, left } = group
    const isRecent =
      rebalance !== undefined &&
      left === undefined &&
      list.time(index) - list.time(rebalance.last) <= MAX_SILENCE_MICROS
    const isJoin = isRequest && memberEpoch === 0
    if (!isJoin && !assignment && !(topicPartitions && isRecent)) return undefined
    if (!isRecent || (isJoin && rebalance.isFinished))
      this.#begin(group, request, isJoin ? 'a member joined' : undefined)
    if (assignment) group.rebalance!.isFinished = true
    return this.#include(group.rebalance!, index)
  }

  /** Whether the next member that joins begins another rebalance. Members that wait for others can do so for minutes. */
  #isOver({ rebalance, joining, syncing }: Group, time: number): boolean {
    if (!rebalance || (rebalance.isFinished && syncing === 0)) return true
    return joining === 0 && time - this.#list.time(rebalance.last) > MAX_SILENCE_MICROS
  }

  #handleResponse(index: number, apiKey: number, { errors }: FrameFacts): void {
    const request = this.#list.partner(index)
    const group = this.#groupByRequest.get(request)
    if (!group?.rebalance) return
    this.#groupByRequest.delete(request)
    group.rebalance.last = index
    if (apiKey === API.JoinGroup) group.joining = Math.max(0, group.joining - 1)
    else {
      group.syncing = Math.max(0, group.syncing - 1)
      if (errors.length === 0) group.rebalance.isFinished = true
    }
  }
}

function leave(group: Group, reason?: string): string {
  group.left = reason ?? 'a member left'
  return `Leaves ${group.name}${reason === undefined ? '' : `: ${reason}`}`
}

/** A static member leaves, joins again, and acknowledges the partitions that it has kept. None of that is a rebalance. */
function isStaticRestart({ away, returning }: Group, connection: number, fields: Partial<HeartbeatFields>): boolean {
  const { memberEpoch = 1, instanceId } = fields
  if (memberEpoch === STATIC_LEAVE_EPOCH) {
    if (instanceId) away.add(instanceId)
    return true
  }
  if (memberEpoch > 0) return returning.delete(connection)
  const isBack = memberEpoch === 0 && away.delete(instanceId ?? '')
  if (isBack) returning.add(connection)
  return isBack
}
