/** A member of a group with the classic protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup. */
import { concat } from '../../bytes/byte-arrays.ts'
import { getKafkaMessage } from '../../catalog/message-schemas.ts'
import { encodeMessage } from '../../message/encode.ts'
import type { Field } from '../../rules/field.ts'
import type { Value } from '../../schema/types.ts'
import type { Clients, Committer } from './commits.ts'
import { expectBytes, expectOk, fail, hasCode } from './outcomes.ts'
import type { Body } from './requests.ts'
import type { CallOptions, Line, Session } from './session.ts'

/** By API; the newest by default. */
export type Versions = Readonly<Record<string, number>>

/** Above Kafka's smallest session timeout of 6 s, and long enough for the user's slow broker. */
const TIMEOUT_RANGE_MS = { min: 10_000, max: 120_000 }
/** The first is preferred. Java's consumer offers these by default. */
const PROTOCOLS = ['range', 'cooperative-sticky']

/** After this time, the broker ends a session or a transaction that a killed run has left. */
export const lifetimeOf = ({ options }: Session): number =>
  Math.ceil(Math.min(TIMEOUT_RANGE_MS.max, Math.max(TIMEOUT_RANGE_MS.min, options.timeoutMs)))

/** Version 0 of a subscription or an assignment, after its int16 version. */
const encodeEmbedded = (name: string, value: Value): Uint8Array =>
  concat([new Uint8Array(2), encodeMessage(getKafkaMessage(name), 0, value)])

interface MemberOptions {
  readonly versions?: Versions
  /** For a static member (KIP-345). */
  readonly instanceId?: string
  /** Tells its subscription from that of another member. */
  readonly userData?: Uint8Array
}

export class GroupMember {
  id = ''
  generation = -1
  protocol = ''
  /** When the coordinator last heard from it. */
  lastSeen = 0
  /** A second member of its group. */
  companion: GroupMember | undefined
  readonly line: Line
  #joining: Promise<unknown> | undefined

  constructor(
    private readonly clients: Clients,
    readonly groupId: string,
    private readonly options: MemberOptions = {},
  ) {
    this.line = clients.session.createLine(() => this.#dispose())
  }

  get committer(): Committer {
    const { groupId, id, generation, options } = this
    return { groupId, memberId: id, generationIdOrMemberEpoch: generation, groupInstanceId: options.instanceId }
  }

  /** The fields that its requests have in common. */
  get identity(): Body {
    return { ...this.committer, generationId: this.generation, protocolType: 'consumer', protocolName: this.protocol }
  }

  subscriptionFor(protocol: string): Uint8Array {
    const userData = protocol === PROTOCOLS[0] ? (this.options.userData ?? null) : Uint8Array.of(0xff, 0xff, 0xff, 0xff)
    return encodeEmbedded('ConsumerProtocolSubscription', { topics: [this.clients.topic.name], userData })
  }

  assignmentOf(partitions: readonly number[]): Uint8Array {
    const assignedPartitions =
      partitions.length > 0 ? [{ topic: this.clients.topic.name, partitions: [...partitions] }] : []
    return encodeEmbedded('ConsumerProtocolAssignment', { assignedPartitions, userData: null })
  }

  /** For a request of this member. */
  optionsFor(api: string, note?: string): CallOptions {
    return { version: this.options.versions?.[api], line: this.line, note }
  }

  call(api: string, body: Body, note?: string): Promise<Field> {
    return this.clients.session.call(api, body, this.optionsFor(api, note))
  }

  /** Resolves when the rebalance has ended. */
  join(note: string): Promise<Field> {
    const joining = this.#join(note).finally(() => (this.#joining = undefined))
    // The caller may first have to make another member join.
    this.#joining = joining.catch(() => undefined)
    return joining
  }

  async sync(
    assignments: readonly (readonly [GroupMember, Uint8Array])[],
    wanted: Uint8Array,
    note: string,
  ): Promise<void> {
    const body = {
      ...this.identity,
      assignments: assignments.map(([{ id }, assignment]) => ({ memberId: id, assignment })),
    }
    const reply = await this.call('SyncGroup', body, note)
    expectOk(reply)
    expectBytes(
      reply.get('Assignment'),
      wanted,
      'SyncGroup returns to each member the assignment that the leader sent for it.',
    )
    this.lastSeen = this.clients.session.host.now()
  }

  /** The response is not judged. `changes` replace fields of the request. */
  heartbeat(note: string, changes: Body = {}): Promise<Field> {
    return this.call('Heartbeat', { ...this.identity, ...changes }, note)
  }

  /** The response is not judged. */
  askToJoin(note: string, changes: Body = {}): Promise<Field> {
    const timeoutMs = lifetimeOf(this.clients.session)
    const protocols = PROTOCOLS.map((name) => ({ name, metadata: this.subscriptionFor(name) }))
    const body = { ...this.identity, sessionTimeoutMs: timeoutMs, rebalanceTimeoutMs: timeoutMs, protocols, ...changes }
    return this.call('JoinGroup', body, note)
  }

  async leave(): Promise<void> {
    const reply = await this.#askToLeave(this.line)
    expectOk(reply)
    for (const result of reply.get('Members').elements) expectOk(result)
    this.id = ''
  }

  async #join(note: string): Promise<Field> {
    const { session } = this.clients
    let reply = await this.askToJoin(note)
    if (hasCode(reply, 'MEMBER_ID_REQUIRED')) {
      this.id = reply.get('MemberId').value as string
      if (this.id === '')
        fail('MemberId is empty beside MEMBER_ID_REQUIRED.', {
          at: reply.get('MemberId'),
          cause: 'That error brings the id with which the client joins again (KIP-394).',
        })
      reply = await this.askToJoin(note)
    }
    expectOk(reply)
    this.id = reply.get('MemberId').value as string
    session.expectNoObjection(reply)
    this.generation = reply.get('GenerationId').number
    this.protocol = reply.get('ProtocolName').value as string
    return reply
  }

  #askToLeave(line: Line): Promise<Field> {
    const body = { ...this.identity, members: [{ ...this.identity, reason: 'the check has ended' }] }
    return this.clients.session.call('LeaveGroup', body, { ...this.optionsFor('LeaveGroup'), line })
  }

  /** Before v4, only the end of the rebalance tells a new member its id. */
  async #dispose(): Promise<void> {
    if (this.id === '') await this.#joining
    if (this.id === '') return
    // A JoinGroup that waits holds up its connection.
    const line: Line = this.#joining ? {} : this.line
    await this.#askToLeave(line).finally(() => line.channel?.close())
  }
}
