/** Follow: the exchanges that concern one group, transaction, partition or finding, also where they do not name it. */
import { API } from '../../catalog/api-keys.ts'
import type { Connection } from '../../conversation/frame-list.ts'
import type { ConversationAnalysis } from '../analysis.ts'
import { isFirst } from '../exchanges.ts'
import { findById } from '../findings/find-by-id.ts'
import type { FindingSubject } from '../findings/finding.ts'
import type { Session } from '../model/parties.ts'
import type { Partition } from '../model/partitions.ts'
import {
  foldKindOf,
  FORGOTTEN,
  FULL_FETCH,
  type Mention,
  NAMED,
  SHUTDOWN,
  type MentionedSubject,
} from '../changes/changes.ts'
import type { Followed } from './diagram.ts'
import { traitsOf } from '../api-traits.ts'

export interface FollowScope {
  /** Call it for the exchanges in their order, because it replays fetch sessions. */
  readonly includes: (first: number) => boolean
  /** Whether a fetch changes something of the subject. Without it, any change counts. */
  readonly isChangedBy?: (frame: number) => boolean
  /** Whether a label shows this partition before others. */
  readonly prefers?: (partition: string) => boolean
  /** The first frames of exchanges that are never folded. */
  readonly pinned?: ReadonlySet<number>
  /** Whether a connection that failed or closed belongs to it. `isUsed` says whether one of its exchanges does. */
  readonly includesEnd?: (connection: Connection, time: number, isUsed: boolean) => boolean
}

/** The time that is shown before and after a finding. */
const FINDING_MARGIN_MICROS = 2e6

export function scopeOf(analysis: ConversationAnalysis, { kind, name }: Followed | FindingSubject): FollowScope {
  const { list } = analysis
  const { model } = analysis.notes
  const sessionOf = (first: number): Session => model.parties.sessionOf(list.connection(first))
  switch (kind) {
    case 'partition':
      return partitionScope(analysis, (partition) => partition.name === name, true)
    case 'topic':
      return partitionScope(analysis, ({ topic }) => topic.name === name, true)
    case 'group':
      return groupScope(analysis, name)
    case 'transaction':
      return transactionScope(analysis, name)
    case 'finding':
      return findingScope(analysis, name)
    case 'client':
      return { includes: (first) => sessionOf(first).client === name }
    case 'broker': {
      const listeners = [...model.parties.listeners.values()].filter((listener) =>
        [listener.address, model.brokers.nameOf(listener)].includes(name),
      )
      return { includes: (first) => listeners.includes(sessionOf(first).listener) }
    }
  }
}

/** Transactional ids count as groups, as in the filter. */
const namesGroup = (analysis: ConversationAnalysis, first: number, name: string): boolean =>
  analysis.factsOf(first)?.groups.includes(name) === true

function mentions({ changes }: ConversationAnalysis, frame: number, name: string): boolean {
  let isFound = false
  changes.forEachMention(frame, (subject) => (isFound ||= subject === name))
  return isFound
}

/** With `isWhole`, also what names only the topic, the shutdown of a broker, and the metadata records that then move its leader. */
function partitionScope(
  analysis: ConversationAnalysis,
  test: (partition: Partition) => boolean,
  isWhole: boolean,
): FollowScope {
  const { list, changes, notes } = analysis
  const partitions = [...notes.model.partitions].filter(test)
  const [names, topics] = [
    new Set(partitions.map(({ name }) => name)),
    new Set(partitions.map(({ topic }) => topic.name)),
  ]
  const logs = partitions.flatMap((partition) => notes.model.states?.replicated.partitions.get(partition) ?? [])
  // By name, because a partition that was first seen by its topic id can be two objects.
  const known = new Map<MentionedSubject, boolean>()
  const isOwn = (subject: MentionedSubject): boolean =>
    known.get(subject) ?? known.set(subject, typeof subject !== 'string' && names.has(subject.name)).get(subject)!
  const isLogged = (frame: number): boolean =>
    isWhole &&
    frame >= 0 &&
    logs.some(({ leader, isr }) => leader.at(frame)?.frame === frame || isr.at(frame)?.frame === frame)
  /** The connections whose fetch session includes the followed subject. */
  const sessions = new Set<number>()
  /** A bit for each kind of `Mention` by which the frames name the followed subject. */
  let found = 0
  let rowCount = 0
  const visit = (subject: MentionedSubject, how: Mention): void => {
    if (typeof subject !== 'string') rowCount++
    if (isOwn(subject)) found |= 1 << how
  }
  const includes = (first: number): boolean => {
    const apiKey = list.apiKey(first)
    found = rowCount = 0
    changes.forEachMention(first, visit)
    changes.forEachMention(list.partner(first), visit)
    if (foldKindOf(apiKey) === 'polls') {
      const connection = list.connection(first)
      if (changes.has(first, FULL_FETCH)) sessions.delete(connection)
      if (found & (1 << FORGOTTEN)) sessions.delete(connection)
      else if (found !== 0) sessions.add(connection)
      return found !== 0 || sessions.has(connection) || isLogged(list.partner(first))
    }
    if (found !== 0 || !isWhole) return found !== 0
    if (changes.has(first, SHUTDOWN)) return true
    const namesOnlyTopics = rowCount === 0 && !traitsOf(apiKey).groupProtocol
    return (
      namesOnlyTopics && analysis.factsOf(first)?.topics.some((topic) => topics.has(notes.topicName(topic))) === true
    )
  }
  const isChangedBy = (frame: number): boolean => {
    found = 0
    changes.forEachMention(frame, visit)
    return (found & ~(1 << NAMED)) !== 0 || isLogged(frame)
  }
  return { includes, isChangedBy, prefers: (name) => names.has(name) }
}

/** Includes its members' Fetch and ListOffsets requests, which do not name the group. */
function groupScope(analysis: ConversationAnalysis, name: string): FollowScope {
  const { list, changes } = analysis
  const { groups, parties } = analysis.notes.model
  const members = groups.all.values().flatMap((group) => (group.name === name ? group.members : []))
  const clients = new Set(members.map(({ session }) => session?.party))
  const isRead = (first: number): boolean => {
    if (list.apiKey(first) !== API.Fetch && list.apiKey(first) !== API.ListOffsets) return false
    const session = parties.sessionOf(list.connection(first))
    return clients.has(session.party) && (changes.memberships.instanceOn(session)?.group ?? name) === name
  }
  return { includes: (first) => namesGroup(analysis, first, name) || isRead(first) || mentions(analysis, first, name) }
}

/** Includes the transaction's markers, the coordinator's log, and the consumers that wait for it. */
function transactionScope(analysis: ConversationAnalysis, name: string): FollowScope {
  const { list, changes } = analysis
  const written = new Set<MentionedSubject>()
  for (let frame = list.first; frame < analysis.searched; frame++)
    if (list.apiKey(frame) === API.Produce && namesGroup(analysis, frame, name))
      changes.forEachMention(frame, (partition) => written.add(partition))
  const reads = partitionScope(analysis, (partition) => written.has(partition), false)
  const isMentioned = (frame: number): boolean => mentions(analysis, frame, name)
  const isRead = (first: number): boolean =>
    list.apiKey(first) === API.Fetch &&
    analysis.notes.model.parties.sessionOf(list.connection(first)).party.node === undefined &&
    reads.includes(first)
  return {
    includes: (first) =>
      isRead(first) || namesGroup(analysis, first, name) || isMentioned(first) || isMentioned(list.partner(first)),
    isChangedBy: (frame) => isMentioned(frame) || reads.isChangedBy!(frame),
    prefers: (partition) => reads.prefers!(partition) || partition.startsWith('__transaction_state-'),
  }
}

/** A finding's occurrences and evidence, and what its subject did around them. */
function findingScope(analysis: ConversationAnalysis, id: string): FollowScope {
  const { list } = analysis
  const finding = findById(analysis.inspection.findings.report(), id)
  if (!finding) return { includes: () => false }
  const { occurrences, evidence, subject, start, end } = finding
  const events = evidence.flatMap((step) => step.events)
  const frames = [...occurrences, ...evidence.flatMap((step) => step.frames)]
    .map(({ frame }) => frame)
    .filter((frame) => frame >= list.first)
  const pinned = new Set(frames.map((frame) => (isFirst(list, frame) ? frame : list.partner(frame))))
  const isNear = (time: number): boolean => time >= start - FINDING_MARGIN_MICROS && time <= end + FINDING_MARGIN_MICROS
  const scope = scopeOf(analysis, subject)
  const addresses = new Set(occurrences.map(({ connection }) => list.connections[connection]?.names[1]))
  return {
    ...scope,
    pinned,
    includes: (first) => (scope.includes(first) && isNear(list.time(first))) || pinned.has(first),
    includesEnd: ({ index, failure, names }, time, isUsed) =>
      occurrences.some(({ connection, frame }) => connection === index && frame < 0) ||
      events.some(({ connection, kind }) => connection === index && kind !== 'opened') ||
      (isNear(time) && (isUsed || (failure !== undefined && addresses.has(names[1])))),
  }
}
