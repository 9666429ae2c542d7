/**
 * What the state panel shows after a step, as plain data. A step is the frames selected in the sequence diagram, or those
 * of one step of a story. Its subjects come first, then, unless the user follows one, those that were active shortly
 * before. It needs a model that keeps history. Its cost is proportional to what it shows, apart from one walk over the
 * batches of the partition whose log is drawn as a strip of offsets.
 */
import type { FrameIndex, Micros } from '../../conversation/units.ts'
import type { ClusterModel } from '../model/model.ts'
import { Partition } from '../model/partitions.ts'
import { Producer } from '../model/producers.ts'
import { Quorum, type VoterRole } from '../model/quorum.ts'
import { SharePartition } from '../model/shares.ts'
import type { StateSubject } from '../model/state-history.ts'
import { type Followed, parseFollowed } from '../sequence/diagram.ts'
import { describeGroup, type GroupView } from './group-state.ts'
import {
  describePartition,
  describeStrip,
  findPartition,
  type OffsetStrip,
  type PartitionRef,
  type PartitionView,
  type StripOptions,
} from './offset-strip.ts'
import { describeProducer, type ProducerView } from './producer-state.ts'
import { describeShare, type ShareView } from './share-state.ts'
import { type Known, StateStep } from './step.ts'

export interface QuorumView {
  readonly epoch: Known<number>
  /** -1 during an election. */
  readonly leader: Known<number>
  readonly voters: readonly {
    readonly node: number
    readonly role: Known<VoterRole>
    readonly epoch: Known<number>
    readonly votes: Known<readonly number[]>
  }[]
}

export type StateSection =
  | ({ readonly kind: 'group'; /** Whether the step is about it. */ readonly isSubject: boolean } & GroupView)
  | ({ readonly kind: 'producer' } & ProducerView)
  | ({ readonly kind: 'share' } & ShareView)
  | ({ readonly kind: 'quorum' } & QuorumView)
  | ({ readonly kind: 'strip' } & OffsetStrip)

export interface ModelState {
  /** The time of the step's last frame, in microseconds; undefined if the input has no times. */
  readonly time: Micros | undefined
  readonly sections: readonly StateSection[]
  /** The partitions of the step, then recent ones. */
  readonly partitions: readonly PartitionView[]
}

export interface StateOptions extends StripOptions {
  /** The partition to draw as a strip; by default the step's. */
  readonly partition?: PartitionRef | undefined
  /** Shown at every step. */
  readonly followed?: Followed | undefined
  /** The state is that after this frame; by default the step's last. */
  readonly after?: FrameIndex
  /** The frames whose changes are marked; by default all of the step. */
  readonly changedBy?: readonly FrameIndex[]
}

/** How far back to look for recent groups and partitions, in entries of the history. */
const RECENT_SUBJECTS = 2000
const MAX_SECTIONS = 4
const MAX_OTHER_GROUPS = 1
const MAX_PARTITIONS = 12

export function stateAfter(model: ClusterModel, frames: readonly number[], options: StateOptions = {}): ModelState {
  const { list } = model
  const states = model.states!
  const step = new StateStep(list, options.changedBy ?? frames, options.after)
  const stepSubjects = frames.toSorted((a, b) => b - a).flatMap((frame) => states.subjectsOf(frame))
  // A response that names nothing is about what its request has named.
  if (stepSubjects.length === 0 && frames.length > 0 && list.isResponse(step.last))
    stepSubjects.push(...states.subjectsOf(list.partner(step.last)))
  const recent =
    options.followed && options.followed.kind !== 'finding' ? [] : states.recentSubjects(step.last, RECENT_SUBJECTS)
  const partitions = partitionsOf(stepSubjects)
  const sections = new Map<unknown, StateSection>()
  const followed = options.followed && findSubject(model, options.followed)
  const chosen = options.partition && findPartition(model, options.partition)
  const requested = chosen ?? (followed instanceof Partition ? followed : undefined)
  for (const subject of new Set([...stepSubjects.slice(0, 1), followed, ...stepSubjects])) {
    if (subject === undefined || sections.size === MAX_SECTIONS) continue
    const [key, section] = describe(model, step, subject, partitions)
    if (section && !sections.has(key)) sections.set(key, section)
  }
  const all = [...sections.values()]
  const isPartitionStep = stepSubjects[0] instanceof Partition
  const [first] = followed ? partitions.filter(isInUserTopic) : [...partitions.filter(isInUserTopic), ...partitions]
  // A group's step gets no strip unless one is requested: the group's table is enough.
  const stripPartition = requested ?? (all[0]?.kind !== 'group' || isPartitionStep ? first : undefined)
  if (stripPartition) {
    const at = isPartitionStep && !chosen && (isInUserTopic(stripPartition) || all.length === 0) ? 0 : all.length
    all.splice(at, 0, { kind: 'strip', ...describeStrip(model, step, stripPartition, options) })
  }
  const otherGroups = recent.filter(
    (name): name is string =>
      typeof name === 'string' &&
      !sections.has(name) &&
      isActive(model.groups.all.get(name)?.state.at(step.last)?.value),
  )
  const hasRoom = all.every(({ kind }) => kind === 'group')
  for (const name of otherGroups.slice(0, hasRoom ? MAX_OTHER_GROUPS : 0)) {
    const group = describeGroup(model, step, name, [])
    if (group) all.push({ kind: 'group', isSubject: false, ...group })
  }
  return {
    time: list.hasTimes && step.last >= list.first && step.last < list.length ? list.time(step.last) : undefined,
    sections: all,
    partitions: [...new Set([...partitions, ...partitionsOf(recent).filter(isInUserTopic)])]
      .slice(0, MAX_PARTITIONS)
      .map((partition) => describePartition(model, step, partition)),
  }
}

/**
 * One subject after a step, by name: `group:shop`, `partition:orders-2`, `transaction:till`, `producer:` with a client id,
 * `share:` with a group, or `quorum`. Undefined if nothing is known of it by then.
 */
export function sectionAfter(
  model: ClusterModel,
  frames: readonly number[],
  name: string,
  options: StripOptions & Pick<StateOptions, 'after'> = {},
): StateSection | undefined {
  const step = new StateStep(model.list, frames, options.after)
  const followed = parseFollowed(name)
  const isNamed = (one: StateSubject): boolean =>
    one instanceof Producer
      ? name === `producer:${one.client.at(step.last)?.value}`
      : one instanceof SharePartition
        ? name === `share:${one.group}`
        : one instanceof Quorum && name === 'quorum'
  const subject = followed
    ? findSubject(model, followed)
    : model.states!.recentSubjects(step.last, Infinity).find(isNamed)
  if (subject instanceof Partition) return { kind: 'strip', ...describeStrip(model, step, subject, options) }
  return subject === undefined ? undefined : describe(model, step, subject, [])[1]
}

function findSubject(model: ClusterModel, { kind, name }: Followed): StateSubject | undefined {
  if (kind === 'group') return name
  if (kind === 'transaction') return model.transactions.all.get(name)
  const [, topic, index] = (kind === 'partition' && /^(.*)-(\d+)$/s.exec(name)) || []
  return topic === undefined ? undefined : model.partitions.named(topic, Number(index))
}

const isActive = (state: string | undefined): boolean => state !== undefined && state !== 'Empty'
const isInUserTopic = ({ topic }: Partition): boolean => !topic.name.startsWith('__')

const partitionsOf = (subjects: readonly StateSubject[]): Partition[] => [
  ...new Set(subjects.flatMap((one) => (one instanceof Partition ? one.current : []))),
]

/** Returns a subject's section, with a key that is equal for subjects that share one. */
function describe(
  model: ClusterModel,
  step: StateStep,
  subject: StateSubject,
  partitions: Partition[],
): [unknown, StateSection?] {
  if (subject instanceof Partition) return [subject]
  if (subject instanceof Quorum) return [subject, { kind: 'quorum', ...describeQuorum(step, subject) }]
  if (typeof subject === 'string') {
    const group = describeGroup(model, step, subject, partitions)
    return group ? [subject, { kind: 'group', isSubject: true, ...group }] : [subject]
  }
  if (subject instanceof SharePartition) {
    const share = describeShare(step, subject)
    return share ? [subject, { kind: 'share', ...share }] : [subject]
  }
  const producer = describeProducer(model, step, subject, partitions)
  return producer ? [producer.producerId?.value ?? subject, { kind: 'producer', ...producer }] : [subject]
}

const describeQuorum = (step: StateStep, { epoch, leader, voters }: Quorum): QuorumView => ({
  epoch: step.read(epoch),
  leader: step.read(leader),
  voters: [...voters]
    .map(([node, one]) => ({
      node,
      role: step.read(one.role),
      epoch: step.read(one.epoch),
      votes: step.read(one.votes),
    }))
    .sort((a, b) => a.node - b.node),
})
