/** What is known of a conversation's topics: names by id (KIP-516), and partition counts. Names are resolved when they are used. */
import { unwrapText } from '../../input/unwrap/unwrap.ts'
import { uuidBytes, uuidText, ZERO_UUID } from '../../bytes/uuid.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { METADATA_TOPIC_ID } from '../../nested/field-formats.ts'

export const METADATA_TOPIC = '__cluster_metadata'

export class TopicIndex {
  /** By topic id. */
  readonly names = new Map([[METADATA_TOPIC_ID, METADATA_TOPIC]])
  /** By name, from Metadata responses. */
  readonly partitionCounts = new Map<string, number>()
  /** The ids that frames have used, and that have no name so far. */
  readonly unnamed = new Set<string>()
  /** The ids that got their name after they were used. What was filtered or printed until then lacks it. */
  readonly namedLate = new Set<string>()
  readonly #ids = new Map<string, Set<string>>()

  /** The name of a topic id if it is known by now; otherwise the text itself. */
  readonly nameOf = (text: string): string => this.names.get(text) ?? text

  /** A topic has had several ids if it was created again, or if several clusters have it. */
  idsOf(name: string): Iterable<string> {
    return this.#ids.get(name) ?? []
  }

  /** Like `nameOf`, for an id that a frame uses. Remembers the id if it has no name yet. */
  use(id: string): string {
    if (!this.names.has(id)) this.unnamed.add(id)
    return this.nameOf(id)
  }

  name(id: string, name: string): void {
    this.names.set(id, name)
    this.#ids.set(name, (this.#ids.get(name) ?? new Set<string>()).add(id))
    if (this.unnamed.delete(id)) this.namedLate.add(id)
  }

  /** Replaces topic ids by their names, without duplicates. Returns the same array if no id was named late. */
  resolve(topics: readonly string[]): readonly string[] {
    return this.namedLate.size === 0 ? topics : [...new Set(topics.map(this.nameOf))]
  }
}

const indexes = new WeakMap<FrameList, TopicIndex>()

/** The one index of a conversation. Every `FactReader` of the list fills it. */
export function topicIndexOf(list: FrameList): TopicIndex {
  let index = indexes.get(list)
  if (!index) indexes.set(list, (index = new TopicIndex()))
  return index
}

/** Kafka's base64 form of a topic id, from that or from a UUID with dashes. Undefined for other text. */
export function parseTopicId(text: string): string | undefined {
  const bytes = uuidBytes(text)
  const id = bytes ? uuidText(bytes) : undefined
  return id === ZERO_UUID ? undefined : id
}

/** As `Topic.validate` in Kafka. */
export const isTopicName = (text: string): boolean => /^(?!\.\.?$)[\w.-]{1,249}$/.test(text)

const TOPIC_DESCRIPTION = /\bTopic:[ \u00a0]?(\S{1,249})[ \t\u00a0]+TopicId:[ \u00a0]?(\S{22,36})(?!\S)/g

/** The names by id in the output of `kafka-topics.sh --describe`. */
export function parseTopicDescriptions(text: string): Map<string, string> {
  const names = new Map<string, string>()
  for (const [, name = '', given = ''] of unwrapText(text).text.matchAll(TOPIC_DESCRIPTION)) {
    const id = parseTopicId(given)
    if (id !== undefined && isTopicName(name)) names.set(id, name)
  }
  return names
}
