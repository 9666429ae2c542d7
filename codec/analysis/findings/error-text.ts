/** Where an error code is in its response, what the broker says about it, and what usually helps. */
import { quotedText } from '../../bytes/visible-text.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import type { FrameError } from '../facts/frame-facts.ts'
import { findField, layoutOf, type ListedFrame, pathOf } from '../../conversation/message-body.ts'

const MAX_MESSAGE = 400

/** `quote` is empty, or a sentence with a leading space. */
export function locateError(
  frame: ListedFrame,
  code: number,
): { readonly path: string | undefined; readonly quote: string } {
  const layout = layoutOf(frame)
  const row = findField(layout, /errorcode$/i, (value) => value === code)
  const parent = row < 0 ? 0 : layout.parent(row)
  // In a Produce response, the message of the first bad record comes before that of the partition, and says more.
  const message = findField(
    layout,
    /errormessage$/i,
    (value, at) => at > parent && at < layout.subtreeEnd(parent) && Boolean(value),
  )
  const text = message < 0 ? '' : (layout.value(message) as string).replace(/\.$/, '')
  return { path: pathOf(layout, row), quote: text && ` The broker says: ${quotedText(text, MAX_MESSAGE)}.` }
}

const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^OFFSET_OUT_OF_RANGE/, "Check the consumer's auto.offset.reset and the topic's retention.ms."],
  [/^UNKNOWN_TOPIC/, 'Check the topic name and partition. Create the topic, or set auto.create.topics.enable.'],
  [
    /^NOT_LEADER|LEADER_EPOCH$/,
    'This is normal just after a leader change or topic creation. If it persists, check advertised.listeners and metadata.max.age.ms.',
  ],
  [/^REQUEST_TIMED_OUT/, 'Check the followers and the load of the broker, or raise request.timeout.ms.'],
  [
    /^(?:MESSAGE|RECORD_LIST)_TOO_LARGE/,
    "Send smaller batches (max.request.size), or raise the topic's max.message.bytes.",
  ],
  [
    /^COORDINATOR_NOT/,
    'Check that there are enough brokers for offsets.topic.replication.factor and transaction.state.log.replication.factor.',
  ],
  [/^NOT_ENOUGH_REPLICAS/, 'Bring the missing replicas back in sync, or lower min.insync.replicas.'],
  [/^INVALID_REQUIRED_ACKS/, 'Set acks to 0, 1 or all.'],
  [
    /^(?:ILLEGAL_GENERATION|UNKNOWN_MEMBER_ID|FENCED_MEMBER_EPOCH)/,
    'The member has dropped out of its group. Check session.timeout.ms and max.poll.interval.ms.',
  ],
  [/^INCONSISTENT_GROUP_PROTOCOL/, 'Give all members a common partition.assignment.strategy.'],
  [
    /^INVALID_SESSION_TIMEOUT/,
    "Set session.timeout.ms between the broker's group.min.session.timeout.ms and group.max.session.timeout.ms.",
  ],
  [/_AUTHORIZATION_FAILED$/, "Grant the client's principal the missing ACL with kafka-acls.sh."],
  [
    /^INVALID_TIMESTAMP/,
    "Check the producer's clock against message.timestamp.before.max.ms and message.timestamp.after.max.ms.",
  ],
  [/^INVALID_REPLICATION_FACTOR/, 'Ask for no more replicas than there are brokers (default.replication.factor).'],
  [
    /^(?:PRODUCER_FENCED|INVALID_PRODUCER_EPOCH)/,
    'Give each producer its own transactional.id, and commit within transaction.timeout.ms.',
  ],
  [/^INVALID_TRANSACTION_TIMEOUT/, "Keep transaction.timeout.ms within the broker's transaction.max.timeout.ms."],
  [/^(?:FENCED|UNRELEASED)_INSTANCE_ID/, 'Give each consumer its own group.instance.id.'],
  [/^GROUP_MAX_SIZE/, "Use fewer members, or raise the broker's group.max.size."],
  [/^UNSUPPORTED_COMPRESSION/, 'Change compression.type, or upgrade the client.'],
  [/^INVALID_RECORD/, 'Correct the record; with cleanup.policy=compact, every record needs a key.'],
]

/** Without advice of its own, an error has its description from the catalog. */
export const adviceFor = ({ code, name }: FrameError): string =>
  ADVICE.find(([pattern]) => pattern.test(name))?.[1] ??
  MEANINGS.table('errors')?.values[String(code)]?.about ??
  "See the broker's log."
