/** Producers that lose records, misplace them, or waste the broker's resources. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { quotedText } from '../../bytes/visible-text.ts'
import { isSecretTopic } from '../../payloads/secret-records.ts'
import { partitionKey } from '../../values/partitioners.ts'
import { API, apiName, ERROR } from '../../catalog/api-keys.ts'
import { forEachKey } from '../facts/count-records.ts'
import { layoutOf } from '../../conversation/message-body.ts'
import { hashOf } from '../../conversation/names.ts'
import { remember } from '../../conversation/remember.ts'
import type { Session } from '../summary/cluster.ts'
import type { OpenedBatch } from '../summary/record-loads.ts'
import { formatCount, formatDuration, formatNames } from '../../conversation/wording.ts'
import { locateError } from './error-text.ts'
import type { Draft } from './finding-log.ts'
import { type Rule, type SeenFrame, settled } from './rule.ts'

// Times are in microseconds.
/** A later close is an idle timeout or a restart. */
const MAX_CLOSE_DELAY = 10e6

export const acks0ConnectionClosed: Rule = ({ list, notes, factsOf, markLost, report }) => ({
  close(session, time) {
    const index = session.unconfirmed
    if (index < list.first || time - list.time(index) > MAX_CLOSE_DELAY) return false
    markLost(index)
    return report({ session, index }, '', () => ({
      path: 'body.Acks',
      judge(frames) {
        // The last request either failed or was never read. Earlier ones may have failed too.
        const facts = frames.map(factsOf)
        const records = formatCount(
          facts.reduce((sum, one) => sum + one.records, 0),
          'record',
        )
        const topics = formatNames([...new Set(facts.flatMap((one) => one.topics).map(notes.topicName))])
        return {
          severity: 'error',
          what: `${session.client} likely lost at least ${records} of topic ${topics}: the broker closed the connection after Produce with acks=0, its only way to report an error.`,
          advice:
            'Set acks=all to get the error. Common causes are max.message.bytes, a missing topic and a leader change.',
        }
      },
    }))
  },
})

export const staleLeader: Rule = ({ list, notes, cluster, report }) => {
  /** True if it is known by now that another broker leads the partition. */
  const check = (frame: SeenFrame, { topic, partition }: { topic: number; partition: number }): boolean => {
    const { session, request, apiKey } = frame
    const isResponse = frame.index !== request
    const known = notes.leaderOf(topic, partition)
    const node = cluster.nodeAt(session.listener)
    const other = known?.node === node ? undefined : known
    if (node === undefined || (!other && !isResponse)) return false
    const wasKnown = other !== undefined && other.since < request
    report(frame, [apiKey, isResponse, wasKnown, !other].join(), () => ({
      path: isResponse ? locateError(frame, ERROR.NOT_LEADER_OR_FOLLOWER).path : 'body.TopicData',
      judge(frames) {
        const leader = (other ?? notes.leaderOf(topic, partition))?.node ?? node
        // Where there is a response, it decides.
        if (leader === node || (!isResponse && frames.every((one) => list.partner(one) >= 0))) return undefined
        return {
          // Every client learns of a new leader through one failed request.
          severity: wasKnown ? 'warning' : 'info',
          what: `${session.client} sent ${apiName(apiKey)} for ${notes.topicOf(topic)}-${String(partition)} to broker ${String(node)}, but ${wasKnown ? 'metadata had already named' : 'newer metadata names'} broker ${String(leader)} as its leader.`,
          advice:
            'If this persists, lower metadata.max.age.ms or upgrade the client, and check that each broker has its own advertised.listeners.',
        }
      },
    }))
    return other !== undefined
  }
  return {
    apis: [API.Produce],
    request: (frame) => void notes.details.recordSets.some((set) => check(frame, set)),
    error(frame, { code }) {
      const failed = notes.details.failed.find((one) => one.code === code)
      return code === ERROR.NOT_LEADER_OR_FOLLOWER && failed !== undefined && check(frame, failed)
    },
  }
}

const MIN_SMALL_REQUESTS = 30
const MAX_RECORDS_PER_BATCH = 2
/** A quarter of the default batch.size. */
const MAX_SMALL_BYTES = 4096
/** Records that are further apart would not share a batch with any usual linger.ms. */
const MAX_LINGER = 100_000

export const smallBatches: Rule = ({ list, notes, report }) => {
  const clients = new Map<string, { requests: number; batches: number; records: number; quick: number; time: number }>()
  let allRequests = 0
  return {
    apis: [API.Produce],
    request(frame) {
      const { time, facts, index } = frame
      const batches = notes.details.recordSets.length
      if (batches === 0 || !list.hasTimes || notes.retryCause) return
      const { client } = frame.session
      const sums = clients.get(client) ?? { requests: 0, batches: 0, records: 0, quick: 0, time: -Infinity }
      if (sums.requests++ === 0) remember(clients, client, sums)
      const isSmall = facts.records <= MAX_RECORDS_PER_BATCH * batches && list.size(index) < MAX_SMALL_BYTES * batches
      allRequests++
      sums.batches += batches
      sums.records += facts.records
      if (isSmall && time - sums.time < MAX_LINGER) sums.quick++
      sums.time = time
      if (!isSmall) return
      report(frame, '', () => ({
        path: 'body.TopicData[0].PartitionData[0].Records.batch[0].recordCount',
        judge() {
          const perBatch = Math.round((10 * sums.records) / sums.batches) / 10
          if (sums.quick < Math.max(MIN_SMALL_REQUESTS, sums.requests / 2) || perBatch > MAX_RECORDS_PER_BATCH)
            return undefined
          const share =
            sums.requests === allRequests ? '' : `, ${((100 * sums.requests) / allRequests).toFixed(0)}% of all`
          return {
            severity: 'warning',
            what: `${client} sends ${formatCount(perBatch, 'record')} per batch, in ${formatCount(sums.requests, 'Produce request')}${share}.`,
            advice: 'Raise linger.ms, and do not flush or wait after each send.',
          }
        },
      }))
    },
  }
}

const MIN_PRODUCERS = 5
const MANY_PRODUCERS = 10
const MAX_RECORDS_PER_PRODUCER = 20

export const producerChurn: Rule = ({ list, report }) => {
  const applications = new Map<string, { producers: number; records: number }>()
  /** The Java client numbers the producers of a process, and applications append UUIDs. */
  const nameOf = ({ client, host }: Session): string => `${host} ${client.replace(/[\da-f-]{32,36}$|\d{1,20}$/i, '')}`
  /** Those of recent connections. */
  const names = new Map<Session, string>()
  return {
    apis: [API.Produce, API.InitProducerId],
    request({ session, facts }) {
      if (facts.records === 0 || applications.size === 0) return
      if (!names.has(session)) remember(names, session, nameOf(session))
      const sums = applications.get(names.get(session)!)
      if (sums) sums.records += facts.records
    },
    response(frame) {
      if (frame.apiKey !== API.InitProducerId || frame.facts.errors.length > 0) return
      const { session } = frame
      const name = nameOf(session)
      const sums = applications.get(name) ?? { producers: 0, records: 0 }
      if (sums.producers++ === 0) remember(applications, name, sums)
      const judge: Draft['judge'] = (frames) => {
        const { producers, records } = sums
        const isMany = producers >= MANY_PRODUCERS
        if (producers < MIN_PRODUCERS || records > (isMany ? MAX_RECORDS_PER_PRODUCER : 2) * producers) return undefined
        return {
          severity: isMany && records > 0 ? 'warning' : 'info',
          what: `${session.client} likely creates a producer for each send: ${formatCount(producers, 'producer id')} for ${formatCount(records, 'record')} in ${formatDuration(list.time(frames.at(-1)!) - list.time(frames[0]!))}.`,
          advice:
            'Reuse one producer. With enable.idempotence, the broker keeps each id in memory for producer.id.expiration.ms.',
        }
      }
      report(frame, name, () => ({ path: 'body.ProducerId', judge }), true)
    },
  }
}

interface SeenKey {
  readonly key: Uint8Array
  readonly topic: number
  readonly partition: number
  readonly session: Session
}

/** Later keys are compared with these, but not stored. */
const MAX_KEYS = 50_000
const MAX_KEY_BYTES = 256
/** With fewer, some hash fits almost any partition by chance. */
const MIN_TELLING_PARTITIONS = 10

function formatKey(key: Uint8Array): string {
  const text = utf8Decode(key)
  return /[\p{Cc}\ufffd]/u.test(text)
    ? `0x${hexEncode(key.subarray(0, 32))}${key.length > 32 ? '…' : ''}`
    : quotedText(text, 60)
}

export const keyInTwoPartitions: Rule = ({ notes, report }) => {
  const keys = new Map<number, SeenKey>()
  const draft = (frame: SeenFrame, { offset, set }: OpenedBatch, record: number, first: SeenKey): Draft => {
    const layout = layoutOf(frame)
    const topic = notes.topicOf(set.topic)
    const isOneClient =
      first.session.client === frame.session.client && first.session.software === frame.session.software
    const count = notes.partitionCount(set.topic)
    const places = [first, { partition: set.partition, session: frame.session }].map(
      ({ partition, session: { client } }) => {
        const fitting =
          count < (isOneClient ? MIN_TELLING_PARTITIONS : 1)
            ? []
            : partitionKey(first.key, count).filter((one) => one.partition === partition)
        const hashes = fitting.map((one) => `${one.client}'s ${one.algorithm}`).join(' or ')
        return {
          fits: hashes !== '',
          text: `partition ${String(partition)} from ${client}${hashes && ` (likely by ${hashes})`}`,
        }
      },
    )
    return settled(
      // One client can choose partitions itself, on purpose.
      !isOneClient || places.every(({ fits }) => fits) ? 'warning' : 'info',
      `${isSecretTopic(topic) ? 'One key' : `Key ${formatKey(first.key)}`} of ${topic} went to ${places.map(({ text }) => text).join(' and to ')}, so its records have no order.`,
      "Use one partitioner everywhere: partitioner=murmur2_random in librdkafka matches Java's default partitioner.class. Adding partitions also moves keys.",
      `${layout.path(layout.parent(layout.at(offset)))}.records[${String(record)}].key`,
    )
  }
  return {
    batch(frame, batch) {
      const {
        records,
        set: { topic, partition },
      } = batch
      let isReported = false
      forEachKey(records, (start, end, record) => {
        if (isReported || end - start > MAX_KEY_BYTES) return
        const hash = hashOf(records, start, end) ^ topic
        const first = keys.get(hash)
        if (!first && keys.size < MAX_KEYS)
          keys.set(hash, { key: records.slice(start, end), topic, partition, session: frame.session })
        if (
          first?.topic === topic &&
          first.partition !== partition &&
          sameBytes(first.key, records.subarray(start, end))
        )
          isReported = report(frame, String(topic), () => draft(frame, batch, record, first))
      })
    },
  }
}
