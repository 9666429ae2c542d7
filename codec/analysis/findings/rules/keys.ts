/** Keys whose records go to different partitions, and so lose their order. */
import { sameBytes } from '../../../bytes/byte-arrays.ts'
import { hexEncode } from '../../../bytes/hex.ts'
import { utf8Decode } from '../../../bytes/utf8.ts'
import { quotedText } from '../../../bytes/visible-text.ts'
import { API } from '../../../catalog/api-keys.ts'
import { decodeListedFrame } from '../../../conversation/message-body.ts'
import { hashOf } from '../../../conversation/names.ts'
import type { FrameIndex } from '../../../conversation/units.ts'
import { isSecretTopic } from '../../../nested/secrets/secret-records.ts'
import { partitionKey } from '../../../nested/values/partitioners.ts'
import { forEachKey } from '../../../records/walk-records.ts'
import type { Session } from '../../model/parties.ts'
import type { Partition } from '../../model/partitions.ts'
import type { OpenedBatch } from '../../facts/frame-details.ts'
import type { FindingDraft } from '../finding.ts'
import type { FindingRule, SeenFrame } from '../rule.ts'
import { inFrame, step } from '../evidence.ts'
import { familyOf } from './settings.ts'

interface SeenKey {
  readonly key: Uint8Array
  readonly log: Partition
  readonly partition: number
  readonly session: Session
  readonly frame: FrameIndex
}

/** Later keys are compared with these, but not stored. */
const MAX_KEYS = 50_000
export const MAX_KEY_BYTES = 256
/** With fewer, some hash fits almost any partition by chance. */
const MIN_PARTITIONS_FOR_GUESS = 10

function formatKey(key: Uint8Array): string {
  const text = utf8Decode(key)
  return /[\p{Cc}\ufffd]/u.test(text)
    ? `0x${hexEncode(key.subarray(0, 32))}${key.length > 32 ? '…' : ''}`
    : quotedText(text, 60)
}

/** `"anonymous"`; undefined if the key could be a secret. */
export const nameKey = (key: Uint8Array, topic: string): string | undefined =>
  isSecretTopic(topic) ? undefined : formatKey(key)

function adviseOnPartitioners(sessions: readonly Session[]): string {
  const isMixed = sessions.filter(({ party }) => familyOf(party) === 'librdkafka').length === 1
  const how = isMixed ? ": partitioner=murmur2_random in librdkafka matches the Java client's default" : ''
  return `Unless partitions were added, use one partitioner everywhere${how}. The change moves keys once more.`
}

export const keyInTwoPartitions: FindingRule = ({ model, notes, report }) => {
  const keys = new Map<number, SeenKey>()
  const draft = (frame: SeenFrame, { offset, set }: OpenedBatch, record: number, first: SeenKey): FindingDraft => {
    const layout = decodeListedFrame(frame)
    const topic = notes.topicOf(set.topic)
    const isOneClient =
      first.session.client === frame.session.client && first.session.software === frame.session.software
    const hasGrown = [...first.log.topic.partitions.values()].some(({ addition }) => addition)
    // Which number of partitions each producer knew is then unknown.
    const count = hasGrown ? 0 : notes.partitionCount(set.topic)
    const hasTwoPartitioners = !isOneClient && !hasGrown
    const destinations = [first, { partition: set.partition, session: frame.session }].map(
      ({ partition, session: { client } }) => {
        const fitting =
          count < (isOneClient ? MIN_PARTITIONS_FOR_GUESS : 1)
            ? []
            : partitionKey(first.key, count).filter((one) => one.partition === partition)
        const hashes = fitting.map((one) => `${one.client}'s ${one.algorithm}`).join(' or ')
        return {
          fits: hashes !== '',
          text: `partition ${String(partition)} from ${client}${hashes && ` (likely by ${hashes})`}`,
        }
      },
    )
    const path = `${layout.path(layout.parent(layout.at(offset)))}.records[${record}].key`
    const name = nameKey(first.key, topic)
    const verdict = {
      // One client can choose partitions itself, on purpose.
      severity: hasTwoPartitioners || destinations.every(({ fits }) => fits) ? 'warning' : 'info',
      outcome: 'failed',
      subject: { kind: 'topic', name: topic },
      what: `${name === undefined ? 'One key' : `Key ${name}`} of ${topic} went to ${destinations.map(({ text }) => text).join(' and to ')}, so its records have no order.${hasGrown ? ' The topic has got more partitions, which moves keys.' : ''}`,
      advice: hasTwoPartitioners ? adviseOnPartitioners([first.session, frame.session]) : '',
      evidence: [
        step(
          'A key goes to one partition',
          `The key goes to ${destinations[0]!.text}.`,
          inFrame(first.frame, 'body.TopicData'),
        ),
        step('The key goes to another', `The same key goes to ${destinations[1]!.text}.`, inFrame(frame.index, path)),
      ],
    } as const
    return { path, judge: () => verdict }
  }
  return {
    batch(frame, batch) {
      if (frame.apiKey !== API.Produce) return
      const {
        records,
        set: { topic, partition },
      } = batch
      const log = model.partitions.of(batch.set)
      // A topic that is created again has new logs.
      const isCurrent = (other: Partition): boolean => log.topic.partitions.get(other.index) === other.current
      let isReported = false
      let unstored = 0
      forEachKey(records, (start, end, record) => {
        const isTooLong = end - start > MAX_KEY_BYTES
        if (isTooLong) unstored++
        if (isReported || isTooLong) return
        const hash = hashOf(records, start, end) ^ topic
        const first = keys.get(hash)
        if (!first && keys.size >= MAX_KEYS) unstored++
        else if (!first)
          keys.set(hash, {
            key: records.slice(start, end),
            log,
            partition,
            session: frame.session,
            frame: frame.index,
          })
        if (
          first &&
          first.partition !== partition &&
          isCurrent(first.log) &&
          sameBytes(first.key, records.subarray(start, end))
        )
          isReported = report(frame, String(topic), () => draft(frame, batch, record, first))
      })
      frame.list.addCaveat('unchecked-key', unstored)
    },
  }
}
