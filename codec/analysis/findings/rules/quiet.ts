/**
 * When nothing fails: where each client started and why, how old its records are, what it waits for, and which topics
 * it created. These are lines in the table of clients, and findings where they explain an empty or slow client.
 */
import { groupBy, maxBy, sumOf, unique } from '../../../bytes/lists.ts'
import { API, apiName } from '../../../catalog/api-keys.ts'
import { formatCount, formatDuration, formatNames, formatNumber } from '../../../bytes/quantities.ts'
import { showsMembership, traitsOf } from '../../api-traits.ts'
import type { HeldFetches, TopicCreation } from '../../model/activity.ts'
import { type Group, type GroupMember, owesRevocation } from '../../model/members.ts'
import type { ClusterModel } from '../../model/model.ts'
import { fieldPath } from '../../model/observed.ts'
import type { Client } from '../../model/parties.ts'
import { logEndOf } from '../../model/partitions.ts'
import type { Reader } from '../../model/readers.ts'
import { inFrame, step } from '../evidence.ts'
import type { RuleResult } from '../finding.ts'
import {
  allClients,
  applicationOf,
  byClientAndTopic,
  describeEach,
  type FindingRule,
  groupOf,
  LONG_DELAY_MICROS,
  LONG_RECOVERY_MICROS,
} from '../rule.ts'
import { adviseFor, adviseToReadFromStart } from './settings.ts'
import { listStandstills } from './watermarks.ts'
import { formatSeveral } from '../joined-finding.ts'

/** The readers of one client that began in the same way. */
interface Start {
  readonly readers: readonly Reader[]
  readonly at: 'committed' | 'start' | 'end' | 'time' | 'own'
  /** Whether it looked for its group's offset, and there was none. */
  readonly lacksCommit: boolean
}

/** Undefined if it was already reading when the capture began. */
function judgeStart({ fetching: { start } }: Reader): Omit<Start, 'readers'> | undefined {
  if (!start?.committed && !start?.listed) return undefined
  const lacksCommit = start.committed?.value === -1
  if (start.committed?.value === start.offset) return { at: 'committed', lacksCommit }
  return { at: start.listed?.offset === start.offset ? start.listed.of : 'own', lacksCommit }
}

function findStarts(readers: Iterable<Reader>): Start[] {
  const judged = [...readers].flatMap((reader) => {
    const start = judgeStart(reader)
    return start ? { reader, ...start } : []
  })
  return byClientAndTopic(judged)
    .flatMap((all) => groupBy(all, ({ at, lacksCommit }) => `${at} ${lacksCommit}`))
    .map((all) => ({
      ...all[0]!,
      readers: all.map(({ reader }) => reader).sort((a, b) => a.partition.index - b.partition.index),
    }))
}

const START_PLACES: Readonly<Record<Start['at'], string>> = {
  committed: "at its group's committed position in",
  start: 'at the beginning of',
  end: 'at the end of',
  time: 'at a point in time in',
  own: 'at a position of its own choice in',
}

/** `started at the end of orders, at offsets 80, 103, 17, because group g has no committed offset`. */
function formatStart({ readers, at, lacksCommit }: Start): string {
  const { progress } = readers[0]!
  const topics = formatNames(unique(readers.map(({ partition }) => partition.topic.name)))
  const all = readers.map(({ fetching }) => String(fetching.start!.offset))
  const offsets = new Set(all).size > 1 ? `offsets ${formatNames(all)}` : `offset ${all[0]!}`
  const why = lacksCommit && at !== 'own' ? `, because group ${progress.group ?? ''} has no committed offset` : ''
  return `started ${START_PLACES[at]} ${topics}, at ${offsets}${why}`
}

const skippedBy = ({ readers }: Start): number =>
  sumOf(readers, ({ fetching, partition }) =>
    Math.max(0, fetching.start!.offset - (partition.logStartOffset.value ?? 0)),
  )

export const startsAtEnd: FindingRule = ({ list, model }) => ({
  review(sight) {
    // These would get records, wherever they had started.
    const heldUp = new Set(listStandstills(model, sight).flatMap(({ waiters }) => waiters.map(({ reader }) => reader)))
    const staysEmpty = (reader: Reader): boolean => {
      const { client, fetching, position } = reader
      const [from, to] = [list.time(fetching.start!.source.frame), list.time(fetching.run.last)]
      const hasMoved = position.value !== fetching.start!.offset || client.activity.deliveries > 0
      return (
        !hasMoved &&
        !heldUp.has(reader) &&
        to - from >= LONG_DELAY_MICROS &&
        sight.sawAllOf(client, from, to, [API.Fetch])
      )
    }
    const empty = findStarts(model.reads).filter(
      (start) => start.at === 'end' && skippedBy(start) > 0 && start.readers.every(staysEmpty),
    )
    return describeEach(
      empty.map((one) => [one]),
      (all) => describeEmptyStart(model, { ...all[0]!, readers: all.flatMap(({ readers }) => readers) }),
    )
  },
})

/** Whether the capture has a write, or a record, that came after the reader's start. */
const hasNewRecords = ({ partition, fetching: { start } }: Reader): boolean =>
  partition.lastWrite > (start!.listed?.source ?? start!.source).frame ||
  (logEndOf(partition)?.value ?? -1) > start!.offset

function describeEmptyStart({ list }: ClusterModel, start: Start): RuleResult {
  const { readers, lacksCommit } = start
  const { partition } = readers[0]!
  const clients = unique(readers.map(({ client }) => client.name))
  const lack = clients.length > 1 ? 'get no records: they' : 'gets no records: it'
  const starts = readers.map(({ fetching }) => fetching.start!)
  const last = maxBy(readers, ({ fetching }) => fetching.run.last).fetching.run.last
  const before = formatCount(skippedBy(start), 'offset')
  const remedy = readers.some(({ progress }) => progress.lastCommit > -Infinity)
    ? `stop the group and reset only ${readers.map((one) => one.partition.name).join(', ')} to the earliest offset: it has committed since`
    : `${adviseToReadFromStart(readers[0]!.client)} before the group has committed`
  return {
    severity: 'info',
    outcome: 'open',
    subject: { kind: 'topic', name: partition.topic.name },
    targets: readers.map((one) => one.partition),
    end: list.time(last),
    alike: { kind: `${lacksCommit} ${groupOf(readers[0]!)}` },
    what: `${formatSeveral(clients, 'client')} ${lack} ${formatStart(start)}. The ${before} before that stay unread${readers.some(hasNewRecords) ? '' : ', and no new record has arrived'}.`,
    advice: lacksCommit ? `To read them, ${remedy}.` : '',
    evidence: [
      lacksCommit &&
        step(
          'No offset is committed',
          "The consumer's group has no committed offset.",
          ...starts.map(({ committed }) => committed),
        ),
      step(
        'The consumer looks up the end',
        `The consumer looks up the end of ${partition.topic.name}.`,
        ...starts.map(({ listed }) => listed?.source),
      ),
      step('It starts at the end', 'It fetches from there.', ...starts.map(({ source }) => source)),
      readers.some(({ lastFetch }) => lastFetch === last)
        ? step('Nothing arrives', 'The consumer is still waiting at the same offsets.', inFrame(last))
        : step(
            'Nothing arrives',
            'The consumer is still waiting at the same offsets: in a fetch session, a Fetch omits the partitions whose offsets have not changed.',
            inFrame(last, 'body.SessionId', 'body.SessionEpoch', 'body.Topics'),
          ),
    ],
    frames: starts.map(({ source }) => source.frame),
    count: 1,
    path: fieldPath(list, starts[0]!.source),
  }
}

/** A shorter wait is a usual price for larger batches. */
const MIN_HELD_MS = 1000

const formatHeld = ({ minBytes, maxWaitMs }: HeldFetches): string =>
  `asks for MinBytes ${formatNumber(minBytes)}, so the broker holds fewer bytes back for its full MaxWaitMs of ${formatDuration(1000 * maxWaitMs)}`

export const fetchHeld: FindingRule = ({ model }) => ({
  review: () =>
    [...model.parties.clients.values()].flatMap((client) => {
      const { heldFetches: held, deliveries } = client.activity
      const isUsual = held !== undefined && held.count >= deliveries / 2
      return isUsual && held.maxWaitMs >= MIN_HELD_MS && client.node === undefined ? describeHeld(client, held) : []
    }),
})

function describeHeld(client: Client, held: HeldFetches): RuleResult {
  const { request, response, count, end, maxWaitMs } = held
  const wait = formatDuration(1000 * maxWaitMs)
  return {
    severity: 'info',
    outcome: 'delayed',
    end,
    alike: allClients('got records late, because the broker waited for MinBytes', applicationOf(client)),
    what: `Records wait up to ${wait} for ${client.name}: it ${formatHeld(held)}.`,
    advice: adviseFor(client, 'To get the records sooner, lower {fetchMinBytes} or {fetchWait}.'),
    evidence: [
      step(
        'The Fetch sets a minimum',
        `${client.name} asks for at least ${formatCount(held.minBytes, 'byte')}.`,
        inFrame(request, 'body.MinBytes', 'body.MaxWaitMs'),
      ),
      step(
        'The broker waits it out',
        `After ${wait}, the broker responds with fewer bytes than that.`,
        inFrame(response, 'size', 'body.Responses'),
      ),
    ],
    frames: [request],
    count,
    path: 'body.MinBytes',
  }
}

interface Creation extends TopicCreation {
  readonly client: Client
  readonly topic: string
}

/** A Metadata request has likely created a topic that appears right after it, and that nobody has requested. */
function listCreations({ partitions, activities }: ClusterModel, client: Client): Creation[] {
  return [...(client.activity.creations ?? [])]
    .map(([topic, creation]) => ({ ...creation, client, topic }))
    .filter(({ how, topic, time }) => {
      if (how === 'requested') return true
      const leader = partitions.named(topic, 0)?.leader
      return (
        leader?.value !== undefined &&
        leader.time - time < LONG_RECOVERY_MICROS &&
        !activities.requestedTopics.has(topic)
      )
    })
}

const MAX_PROPAGATION_MICROS = 1e6

export const topicCreated: FindingRule = ({ model }) => ({
  review(sight) {
    const clients = [...model.parties.clients.values()]
    const created = clients.flatMap((client) => listCreations(model, client)).filter(({ how }) => how === 'automatic')
    if (created.length === 0) return []
    const readers = [...model.reads].filter(({ lastFetch }) => lastFetch >= 0)
    // One that was already reading can have got its records before the capture.
    const isEmpty = ({ activity, node }: Client): boolean =>
      activity.deliveries === 0 && activity.lastOlderFetch === -Infinity && node === undefined
    const emptyClients = readers.filter(({ client }) => isEmpty(client))
    // Its consumer waits in vain, or another waits for the records that went to it.
    const leavesEmpty = ({ topic, client }: Creation): boolean =>
      emptyClients.some((one) => one.client === client) ||
      (emptyClients.length > 0 && !readers.some(({ partition }) => partition.topic.name === topic))
    // Brokers take a moment to learn of a topic, so its CreateTopics request can be from just before the capture.
    const mayBeRequested = (time: number): boolean =>
      time < MAX_PROPAGATION_MICROS && model.list.connections.some((one) => one.isOlderThanCapture)
    const isSeen = ({ time }: Creation): boolean =>
      !mayBeRequested(time) && sight.keptAll(time, model.list.endTime, [API.CreateTopics, API.Fetch])
    return groupBy(created.filter(leavesEmpty).filter(isSeen), ({ topic }) => topic).map(([first]) =>
      describeCreation(model, first!, emptyClients),
    )
  },
})

function describeCreation(
  { partitions }: ClusterModel,
  { client, topic, request, response }: Creation,
  empty: readonly Reader[],
): RuleResult {
  const reader = empty.find((one) => one.client === client) ?? empty[0]!
  const waiting = `${reader.client.name} gets no records from ${reader.partition.topic.name}.`
  return {
    severity: 'info',
    outcome: 'open',
    subject: { kind: 'topic', name: topic },
    alike: {
      origin: applicationOf(client),
      sentence: ({ subjects }) => `Metadata requests likely created ${subjects}.`,
    },
    what: `The topic ${topic} did not exist, and a Metadata request of ${client.name} likely created it. ${waiting}`,
    advice:
      "Check the topic's name. With auto.create.topics.enable, a broker creates any topic that a client asks for.",
    evidence: [
      step(
        'The topic is unknown',
        `${client.name} asks for ${topic}, which does not exist.`,
        inFrame(request, 'body.Topics'),
        inFrame(response, 'body.Topics'),
      ),
      step('The topic appears', 'Right afterwards, it exists.', partitions.named(topic, 0)?.leader.at()),
      step('The consumer waits', waiting, reader.position.at()),
    ],
    frames: [request],
    path: 'body.Topics',
  }
}

/** A member of a settled group that has had nothing to read for a while. */
function isIdle({ protocol, assignor }: Group, member: GroupMember): boolean {
  const { assignment, owned, lastAccepted = 0, session } = member
  // Under KIP-848, it reads on until it has released its former partitions.
  const since = owesRevocation(member) ? Infinity : Math.max(assignment.time, owned.value ? owned.time : -Infinity)
  const assignsPartitions = protocol !== 'streams' && assignor.value !== 'stream'
  const isEmpty = assignment.value?.length === 0 && assignment.at()?.isInferred === false
  return assignsPartitions && isEmpty && session !== undefined && lastAccepted - since >= 2 * LONG_RECOVERY_MICROS
}

export const noPartitions: FindingRule = ({ model }) => ({
  review: (sight) =>
    model.groups.all.values().flatMap((group) => {
      const idle = [...group.current.values()].filter(
        (one) =>
          isIdle(group, one) &&
          sight.sawAllOf(one.session!.party, one.assignment.time, one.lastAccepted!, showsMembership),
      )
      return idle.length > 0 ? describeIdle(model, group, idle) : []
    }),
})

/** Members outside the capture can own more partitions, so those of Metadata are counted. */
function explainIdle({ topics }: ClusterModel, { current, assignor, protocol }: Group): string {
  const names = [...current.values()].flatMap(({ assignment }) => assignment.value?.map(({ topic }) => topic) ?? [])
  const counts = unique(names).map((name) => topics.partitionCounts.get(topics.nameOf(name)) ?? Infinity)
  if (protocol === 'share' || counts.length === 0 || counts.some((count) => count >= current.size)) return ''
  if (sumOf(counts, Number) < current.size)
    return 'Each partition has one consumer in a group, and there are more members than partitions.'
  return assignor.value === 'range'
    ? 'The range assignor divides each topic separately. A round-robin or sticky assignor spreads the partitions of all topics.'
    : ''
}

function describeIdle(model: ClusterModel, group: Group, idle: readonly GroupMember[]): RuleResult {
  const { assignment, frames, lastAccepted: end = 0 } = idle[0]!
  const none = `${formatNames(idle.map(({ client }) => client))} of group ${group.name} ${idle.length > 1 ? 'have' : 'has'} no partitions assigned`
  return {
    severity: 'info',
    outcome: 'open',
    subject: { kind: 'group', name: group.name },
    end,
    what: `${none}, and so nothing to read.`,
    advice: explainIdle(model, group),
    evidence: [
      step('The assignment is empty', `${none}.`, ...idle.map((one) => one.assignment.at())),
      step(
        'Nothing changes',
        `That still holds ${formatDuration(end - assignment.time)} later.`,
        inFrame(frames.accepted, 'body.ErrorCode'),
      ),
    ],
    frames: idle.map((one) => one.assignment.frame),
    path: fieldPath(model.list, assignment.at()!),
  }
}

/** Further topics of a client are left out. */
const MAX_START_LINES = 5

function describeWaiting({ activity: { apis, heldFetches } }: Client): string[] {
  if (apis.length === 0) return []
  const { apiKey, waited: time, responses: count } = maxBy(apis, ({ waited }) => waited)
  const isPoll = traitsOf(apiKey).responds === 'when-records-arrive'
  const mean = `${formatDuration(time / count)} on average, over ${formatCount(count, 'request')}`
  const note = isPoll && !heldFetches ? ' That includes the time in which there are no new records.' : ''
  return [
    ...(time >= 1e6 ? [`It waits mostly for ${apiName(apiKey)}: ${mean}.${note}`] : []),
    ...(heldFetches ? [`It ${formatHeld(heldFetches)}.`] : []),
  ]
}

function describeClient(model: ClusterModel, client: Client, readers: readonly Reader[]): string[] {
  const { ages } = client.activity
  const [mean, max] = [ages.sum / ages.count, ages.max].map(formatDuration)
  const creations = groupBy(listCreations(model, client), ({ how }) => how).map((all) => {
    const topics = formatNames(all.map(({ topic }) => topic))
    return all[0]!.how === 'requested' ? `It created ${topics}.` : `Its Metadata requests likely created ${topics}.`
  })
  return [
    ...findStarts(readers)
      .slice(0, MAX_START_LINES)
      .map((start) => `It ${formatStart(start)}.`),
    ...(ages.count > 0
      ? [`By their timestamps, records are ${mean!} old on arrival on average, and up to ${max!}.`]
      : []),
    ...describeWaiting(client),
    ...creations,
  ]
}

/** A few plain lines for each client id. Of several hosts with one id, they describe the busiest. */
export function describeClients(model: ClusterModel): Map<string, string[]> {
  const readers = new Map(groupBy(model.reads, ({ client }) => client).map((own) => [own[0]!.client, own]))
  return new Map(
    groupBy(model.parties.clients.values(), ({ id }) => id).map((all) => {
      const client = maxBy(all, ({ activity }) => sumOf(activity.apis, ({ responses }) => responses))
      return [client.id, describeClient(model, client, readers.get(client) ?? [])]
    }),
  )
}
