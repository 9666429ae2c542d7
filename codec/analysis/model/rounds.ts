/** The rounds of a classic group's rebalances: who joined when, what each member subscribed to, and what it was assigned. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { API, ERROR } from '../../catalog/api-keys.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import { specOf } from '../../conversation/listed-spec.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import { decodeAs } from '../../frame/decode.ts'
import { memberTopics } from '../facts/fact-fields.ts'
import { type AssignedTopic, type Group, type GroupMember, parseAssignment } from './members.ts'
import type { SeenFrame } from './seen-frame.ts'

/** A value with the field that has it. */
export interface Stated<Value> {
  readonly value: Value
  readonly frame: FrameIndex
  readonly path: string
}

/** The first and the latest heartbeat response that told a member to join again. */
export interface Reminders {
  readonly first: FrameIndex
  last: FrameIndex
}

export interface Join {
  readonly member: GroupMember
  readonly request: FrameIndex
  readonly time: Micros
  readonly reminders: Reminders | undefined
}

/** One generation. */
export interface Round {
  readonly generation: number
  readonly leaderId: string
  readonly assignor: string
  /** The first JoinGroup response, and its time. */
  readonly response: FrameIndex
  readonly end: Micros
  readonly joins: Join[]
  /** By member id. They cover all members if the leader's frames were seen. */
  readonly subscriptions: Map<string, Stated<readonly string[]>>
  readonly assignments: Map<string, Stated<readonly AssignedTopic[]>>
  /** The leader's SyncGroup request; -1 without one. */
  plan: FrameIndex
  /** The first subscription that does not fit its format, by its member id. */
  malformed: Stated<string> | undefined
  /** The latest heartbeat response that confirmed this generation, and its time. */
  heartbeat: FrameIndex
  stableUntil: Micros
}

interface Fields {
  readonly memberId: string
  readonly generationId: number
  readonly leader: string
  readonly protocolName: string | null
  readonly members: readonly { readonly memberId: string; readonly metadata: Uint8Array }[]
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Uint8Array }[]
  readonly assignment: Uint8Array
}

const MAX_ROUNDS = 200
/** All members get their JoinGroup responses within this time. A static member that returns later gets the same generation. */
export const ROUND_MARGIN_MICROS = 1e6

export class Rounds {
  /** The latest rounds of each group. */
  readonly #rounds = new WeakMap<Group, Round[]>()
  /** By member id, since its latest join. */
  readonly #reminders = new Map<string, Reminders>()

  of(group: Group): readonly Round[] {
    return this.#rounds.get(group) ?? []
  }

  remindersOf({ id }: GroupMember): Reminders | undefined {
    return this.#reminders.get(id)
  }

  /** Call it after the group has seen the response. */
  takeResponse(frame: SeenFrame, group: Group): void {
    const { apiKey, facts, index, time } = frame
    const sent: Partial<Fields> = frame.asked!.body ?? {}
    const code = facts.errors[0]?.code
    if (apiKey === API.Heartbeat && code === ERROR.REBALANCE_IN_PROGRESS) this.#remind(sent.memberId ?? '', index)
    if (code !== undefined) return
    if (apiKey === API.JoinGroup) return this.#handleJoin(frame, group)
    const round = this.#rounds.get(group)?.at(-1)
    if (!round || round.generation !== sent.generationId) return
    if (apiKey === API.SyncGroup) return handleSync(frame, round, sent)
    round.heartbeat = index
    round.stableUntil = time
  }

  #remind(memberId: string, frame: number): void {
    const known = this.#reminders.get(memberId)
    if (known) known.last = frame
    else setBounded(this.#reminders, memberId, { first: frame, last: frame })
  }

  #handleJoin(frame: SeenFrame, group: Group): void {
    const { list, index, request, time, asked } = frame
    const { memberId = '', generationId = -1, leader = '', protocolName, members = [] } = bodyOf<Fields>(frame)
    const member = group.current.get(memberId)
    if (!member) return
    const rounds = this.#rounds.get(group) ?? []
    this.#rounds.set(group, rounds)
    if (rounds.at(-1)?.generation !== generationId) {
      if (rounds.length === MAX_ROUNDS) rounds.shift()
      rounds.push({
        generation: generationId,
        leaderId: leader,
        assignor: protocolName ?? '',
        response: index,
        end: time,
        joins: [],
        subscriptions: new Map(),
        assignments: new Map(),
        plan: -1,
        malformed: undefined,
        heartbeat: -1,
        stableUntil: time,
      })
    }
    const round = rounds.at(-1)!
    const reminders = this.#reminders.get(memberId)
    this.#reminders.delete(memberId)
    if (time - round.end > ROUND_MARGIN_MICROS) return
    round.joins.push({ member, request, time: list.time(request), reminders })
    if (!group.isOfConsumers) return
    round.subscriptions.set(memberId, {
      value: asked!.facts.topics,
      frame: request,
      path: 'body.Protocols[0].Metadata',
    })
    for (const [i, { memberId: id, metadata }] of members.entries()) {
      if (round.subscriptions.has(id)) continue
      const names = memberTopics(metadata, 0, metadata.length, false)
      const value = names.map(({ start, end }) => utf8Decode(metadata.subarray(start, end)))
      round.subscriptions.set(id, { value, frame: index, path: `body.Members[${i}].Metadata` })
    }
    if (members.length > 1) round.malformed = findMalformed(frame, members)
  }
}

function findMalformed({ list, index, bytes }: SeenFrame, members: Fields['members']): Round['malformed'] {
  for (const { path } of decodeAs(bytes, specOf(list, index, bytes)).problems) {
    const [field, at] = /^body\.Members\[(\d+)\]\.Metadata(?!.*UserData)/.exec(path) ?? []
    if (field !== undefined) return { value: members[Number(at)]!.memberId, frame: index, path: field }
  }
  return undefined
}

function handleSync(frame: SeenFrame, round: Round, { memberId = '', assignments = [] }: Partial<Fields>): void {
  if (assignments.length > 0) round.plan = frame.request
  for (const [i, one] of assignments.entries()) {
    const path = `body.Assignments[${i}].Assignment`
    round.assignments.set(one.memberId, { value: parseAssignment(one.assignment), frame: frame.request, path })
  }
  if (round.plan >= 0) return
  const { assignment } = bodyOf<Fields>(frame)
  if (assignment)
    round.assignments.set(memberId, { value: parseAssignment(assignment), frame: frame.index, path: 'body.Assignment' })
}
