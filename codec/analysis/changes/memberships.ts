/** Tells apart group members that share a client id and a host. Each consumer has connections of its own. */
import { API } from '../../catalog/api-keys.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import type { GroupMember } from '../model/members.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Client, Session } from '../model/parties.ts'
import type { SeenFrame } from '../model/seen-frame.ts'

/** One consumer. It can have several member ids, one after another. */
export interface Instance {
  memberId: string
  readonly group: string
  /** The first and the latest frame that name it. */
  readonly first: FrameIndex
  last: FrameIndex
}

/** Beyond this, further members of a client share its lane. */
const MAX_INSTANCES = 64

export class Memberships {
  readonly #byClient = new Map<Client, Instance[]>()
  readonly #byConnection: (Instance | undefined)[] = []

  addGroupFrame(frame: SeenFrame): void {
    const { index, session, asked } = frame
    const body: { readonly memberId?: string } | undefined =
      index === frame.request ? asked?.body : frame.apiKey === API.JoinGroup ? bodyOf(frame) : undefined
    this.#link(index, session, asked?.facts.groups[0] ?? '', body?.memberId)
  }

  /** ShareFetch names its member. A Fetch request is of the member that owns its partitions. */
  addFetch(frame: SeenFrame, model: ClusterModel): void {
    const { index, session, details, facts } = frame
    const [row] = details.rows
    if (!row || this.#byConnection[session.connection.index]) return
    if (frame.apiKey === API.ShareFetch)
      return this.#link(index, session, facts.groups[0] ?? '', bodyOf<{ memberId: string }>(frame).memberId)
    const { name } = model.partitions.of(row).topic
    const owns = (member: GroupMember | undefined): boolean =>
      member?.assignment.value?.some(
        ({ topic, partitions }) => model.topics.nameOf(topic) === name && partitions.includes(row.partition),
      ) === true
    const owners = this.#byClient
      .get(session.party)
      ?.filter(({ group, memberId }) => owns(model.groups.all.get(group)?.current.get(memberId)))
    if (owners?.length === 1) this.#byConnection[session.connection.index] = owners[0]
  }

  instanceOn({ connection }: Session): Instance | undefined {
    return this.#byConnection[connection.index]
  }

  /** The consumers of a client, in as few lanes as possible: one that has restarted continues in its lane. */
  lanesOf(client: Client): Instance[][] {
    const lanes: Instance[][] = []
    for (const instance of this.#byClient.get(client) ?? []) {
      const free = lanes.find((lane) => lane.at(-1)!.last < instance.first)
      if (free) free.push(instance)
      else lanes.push([instance])
    }
    return lanes
  }

  #link(frame: number, { party, connection }: Session, group: string, memberId: string | null | undefined): void {
    if (!memberId) return
    let instance = this.#byConnection[connection.index]
    if (!instance) {
      const all = this.#byClient.get(party) ?? []
      instance = all.find((one) => one.memberId === memberId)
      if (!instance && all.length >= MAX_INSTANCES) return
      if (!instance) all.push((instance = { memberId, group, first: frame, last: frame }))
      this.#byClient.set(party, all)
      this.#byConnection[connection.index] = instance
    }
    instance.memberId = memberId
    instance.last = frame
  }
}
