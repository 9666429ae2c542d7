/** The names that a user gives to topic ids, for a capture that begins after the Metadata responses. */
import { isTopicName, parseTopicDescriptions, parseTopicId, type TopicIndex, visibleText } from '../../codec/index.ts'
import { readSettingsFile } from './open-file.ts'
import type { Io } from '../process/io.ts'
import { UsageError } from '../process/command.ts'

export const TOPIC_NAME_OPTIONS = {
  'topic-name': { type: 'string', multiple: true },
  'topic-names': { type: 'string', multiple: true },
} as const

export const TOPIC_NAME_HELP = [
  ['--topic-name ID=NAME', 'name a topic id that the input does not name; can be repeated'],
  ['--topic-names FILE', 'the same for all topics in the output of kafka-topics.sh --describe'],
] as const

export const TOPIC_NAME_ADVICE = 'Name them with --topic-name ID=NAME.'

export interface GivenNames {
  /** `ID=NAME`. */
  readonly topicNames: readonly string[]
  readonly topicNameFiles: readonly string[]
}

/** By id. Throws UsageError. */
export async function readTopicNames(
  { topicNames, topicNameFiles }: GivenNames,
  io: Io,
): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>()
  for (const file of topicNameFiles) {
    if (file === '-') throw new UsageError('--topic-names needs a file, not standard input')
    const described = parseTopicDescriptions((await readSettingsFile(file, io)) ?? '')
    if (described.size === 0)
      throw new UsageError(
        `${file} has no line such as "Topic: orders TopicId: ...", as kafka-topics.sh --describe prints`,
      )
    for (const [id, name] of described) names.set(id, name)
  }
  for (const text of topicNames) {
    // Padded base64 ends with equals signs, and a name has none.
    const at = text.lastIndexOf('=')
    const [id, name] = [parseTopicId(text.slice(0, Math.max(0, at))), text.slice(at + 1)]
    if (id === undefined)
      throw new UsageError(
        `--topic-name needs ID=NAME, with the id in base64 (22 characters) or as a UUID with dashes, not "${text}"`,
      )
    if (!isTopicName(name))
      throw new UsageError(`"${name}" is no topic name: it has 1 to 249 letters, digits, dots, underscores or hyphens`)
    names.set(id, name)
  }
  return names
}

/** A sentence for each given name that a frame has replaced. */
export const describeWrongNames = (given: ReadonlyMap<string, string>, topics: TopicIndex): string[] =>
  [...given]
    .filter(([id, name]) => topics.nameOf(id) !== name)
    .map(([id, name]) => `The input names topic id ${id} "${visibleText(topics.nameOf(id))}", not "${name}".`)
