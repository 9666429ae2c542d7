/** What a conversation says about its topics: names by id (KIP-516), and partition counts. */
import { METADATA_TOPIC_ID } from '../../payloads/carriers.ts'

export const METADATA_TOPIC = '__cluster_metadata'

export class TopicIndex {
  /** By topic id. */
  readonly names = new Map([[METADATA_TOPIC_ID, METADATA_TOPIC]])
  /** By name, from Metadata responses. */
  readonly partitionCounts = new Map<string, number>()

  /** The name of a topic id if it is known by now; otherwise the text itself. */
  readonly nameOf = (text: string): string => this.names.get(text) ?? text
}
