/** What a finding is about. A cause compares scopes, so that it explains nothing on another partition, topic or group. */
import { traitsOf } from '../api-traits.ts'
import type { FrameFacts } from '../facts/frame-facts.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Client } from '../model/parties.ts'
import type { Partition } from '../model/partitions.ts'

/** A partition, or a whole topic by its name or id. */
export type Target = Partition | string

/** Of a finding's frames, this many are read. */
const MAX_READ_FRAMES = 50

export class Scope {
  readonly apiKeys: readonly number[]
  readonly targets: readonly Target[]
  /** The group ids and transactional ids that its requests name. Without any, the group of its client. */
  readonly groups: readonly string[]
  /** Whether most of its requests got an error. */
  readonly isFailing: boolean
  /** By topic name: the indices of its partitions, where undefined stands for all. */
  readonly #indices = new Map<string, Set<number | undefined>>()
  #partitions: readonly Partition[] | undefined

  /** Without `targets`, it is about the topics that its frames name. */
  constructor(
    private readonly model: ClusterModel,
    factsOf: (frame: number) => FrameFacts | undefined,
    client: Client,
    frames: readonly number[],
    targets?: readonly Target[],
  ) {
    const { list } = model
    const stride = Math.ceil(frames.length / MAX_READ_FRAMES)
    const read = frames.filter((frame, i) => frame >= 0 && i % stride === 0)
    const facts = read.flatMap((frame) => [frame, list.partner(frame)].flatMap((one) => factsOf(one) ?? []))
    const groups = new Set(facts.flatMap((one) => one.groups))
    if (groups.size === 0 && client.group !== undefined) groups.add(client.group)
    this.apiKeys = [...new Set(read.map((frame) => list.apiKey(frame)))]
    this.targets = [...new Set(targets ?? facts.flatMap((one) => one.topics))]
    this.groups = [...groups]
    this.isFailing = facts.filter(({ errors }) => errors.length > 0).length > read.length / 2
    for (const target of this.targets) {
      const topic = this.#topicOf(target)
      const indices = this.#indices.get(topic) ?? new Set()
      this.#indices.set(topic, indices.add(typeof target === 'string' ? undefined : target.index))
    }
  }

  get topics(): string[] {
    return [...this.#indices.keys()]
  }

  /** Its partitions, and all known ones of its whole topics. */
  get partitions(): readonly Partition[] {
    return (this.#partitions ??= this.targets.flatMap((target) => {
      if (typeof target !== 'string') return target
      return [...(this.model.partitions.findTopic(this.#topicOf(target))?.partitions.values() ?? [])]
    }))
  }

  /** Whether its requests only look for brokers, as clients do after any failure. */
  get isLookup(): boolean {
    return this.apiKeys.every((apiKey) => traitsOf(apiKey).setup === 'lookup')
  }

  /** Whether it is about one of these partitions or topics. */
  touches(targets: readonly Target[]): boolean {
    return targets.some((target) => {
      const indices = this.#indices.get(this.#topicOf(target))
      if (!indices) return false
      return typeof target === 'string' || indices.has(undefined) || indices.has(target.index)
    })
  }

  sharesApi({ apiKeys }: Scope): boolean {
    return apiKeys.some((apiKey) => this.apiKeys.includes(apiKey))
  }

  sharesGroup({ groups }: Scope): boolean {
    return groups.some((group) => this.groups.includes(group))
  }

  #topicOf(target: Target): string {
    return this.model.topics.nameOf(typeof target === 'string' ? target : target.topic.name)
  }
}
