/** Consumers that make no progress. */
import { quotedText } from '../../bytes/visible-text.ts'
import { API } from '../../catalog/api-keys.ts'
import { bodyOf, findField, type GroupHeartbeat, layoutOf, pathOf } from '../../conversation/message-body.ts'
import type { Rebalance } from '../rebalances.ts'
import { remember } from '../../conversation/remember.ts'
import type { Session } from '../summary/cluster.ts'
import { formatDuration, formatNames } from '../../conversation/wording.ts'
import { type Rule, type SeenFrame, settled } from './rule.ts'

// Times are in microseconds.
/** A group that is stable for twice the default of max.poll.interval.ms is in no loop. */
const STABLE = 600e6
/** A group that grows and shrinks again has each size up to three times, because cooperative rebalances have two rounds. */
const MAX_SAME_SIZE = 3

interface Churn {
  last?: Rebalance
  time: number
  /** The group's size after each recent rebalance, and the connections that took part. */
  recent: { readonly size: number; readonly members: ReadonlySet<number> }[]
  isLoop: boolean
}

const MAX_RECENT = 32

export const rebalanceLoop: Rule = ({ list, notes, groups, factsOf, report }) => {
  const churns = new Map<string, Churn>()
  return {
    apis: [API.SyncGroup, API.ConsumerGroupHeartbeat],
    response({ request, session, apiKey, time }) {
      const [group = ''] = factsOf(request).groups
      const rebalance = notes.rebalances.latest(group)
      const churn = churns.get(group) ?? { time, recent: [], isLoop: false }
      if (rebalance?.isFinished !== true || rebalance === churn.last) return
      const { members, first } = rebalance
      const size = Math.max(members.size, groups.memberCount(group))
      const recent = [...(time - churn.time > STABLE ? [] : churn.recent.slice(-MAX_RECENT)), { size, members }]
      const same = recent.filter((one) => one.size === size)
      // Consumers that run one after another are no loop: one connection has to go through it again and again.
      const own = same.filter((one) => one.members.has(session.connection.index))
      const isUnchanged = own.length >= MAX_SAME_SIZE && own.at(-MAX_SAME_SIZE) === recent.at(-MAX_SAME_SIZE)
      churn.isLoop ||= isUnchanged || own.length > MAX_SAME_SIZE || same.length > 2 * MAX_SAME_SIZE
      remember(churns, group, Object.assign(churn, { last: rebalance, time, recent }))
      const judge = (frames: readonly number[]) =>
        churn.isLoop && frames.length > 1
          ? ({
              severity: 'warning',
              what: `Group ${group} of ${session.client} is likely in a rebalance loop: it rebalanced ${String(frames.length)} times in ${formatDuration(list.time(frames.at(-1)!) - list.time(frames[0]!))}.`,
              advice:
                'Raise max.poll.interval.ms or session.timeout.ms if members drop out, and set group.instance.id if they restart.',
            } as const)
          : undefined
      const path = apiKey === API.SyncGroup ? 'body.MemberId' : 'body.MemberEpoch'
      report({ session, index: Math.max(first, list.first) }, group, () => ({ path, judge }), true)
    },
  }
}

const POLL_FASTER = 'Lower max.poll.records, or raise max.poll.interval.ms.'

export const pollIntervalExceeded: Rule = ({ report }) => {
  /** Clients send max.poll.interval.ms as their rebalance timeout. `left` is a leave that came later than that. */
  const members = new WeakMap<Session, { readonly joined: number; readonly intervalMs: number; left?: number }>()
  const join = ({ session, time, facts, apiKey }: SeenFrame, intervalMs: number): void => {
    const { left } = members.get(session) ?? {}
    const [group = ''] = facts.groups
    members.set(session, { joined: time, intervalMs })
    if (left === undefined) return
    const what = `${session.client} likely exceeded its poll interval of ${formatDuration(intervalMs * 1000)}: it left group ${group} and rejoined on the same connection.`
    report({ session, index: left }, group, () =>
      settled('warning', what, POLL_FASTER, apiKey === API.JoinGroup ? 'body.GroupId' : 'body.MemberEpoch'),
    )
  }
  const leave = (frame: SeenFrame): void => {
    const { session, facts } = frame
    const [group = ''] = facts.groups
    const member = members.get(session)
    const reason = facts.reasons.find((text) => /poll.(?:timeout|interval)/i.test(text))
    if (reason !== undefined) {
      const interval = member ? ` of ${formatDuration(member.intervalMs * 1000)}` : ''
      const what = `${session.client} exceeded its poll interval${interval} and left group ${group}: ${quotedText(reason.replace(/\.$/, ''), 200)}.`
      report(frame, group, () => settled('error', what, POLL_FASTER, 'body.Members[0].Reason'))
    } else if (
      member &&
      facts.reasons.length === 0 &&
      member.intervalMs > 0 &&
      frame.time - member.joined >= member.intervalMs * 1000
    )
      member.left = frame.index
  }
  return {
    apis: [API.JoinGroup, API.LeaveGroup, API.ConsumerGroupHeartbeat],
    request(frame) {
      if (frame.apiKey === API.JoinGroup) join(frame, frame.facts.maxWait)
      else if (frame.apiKey === API.LeaveGroup) leave(frame)
      else {
        const { memberEpoch = 1, rebalanceTimeoutMs = 0 } = bodyOf<GroupHeartbeat>(frame)
        if (memberEpoch === 0) join(frame, rebalanceTimeoutMs)
        if (memberEpoch < 0) leave(frame)
      }
    },
  }
}

/** Every transaction holds records back for a moment. It matters after this time, or sooner if the capture never sees it end. */
const LONG_STALL = 10e6
const UNRESOLVED_STALL = 1e6

interface Stall {
  readonly since: number
  until: number
  hasEnded: boolean
}

export const openTransaction: Rule = ({ list, notes, factsOf, report }) => {
  const stalls = new WeakMap<Session, Stall>()
  /** By client: the stalls that are long or have not ended. */
  const notable = new Map<string, Set<Stall>>()
  return {
    apis: [API.Fetch],
    response(frame) {
      const { session, request, time, facts } = frame
      const note = facts.openOffsets > 0 ? notes.of(request).find(({ kind }) => kind === 'transaction') : undefined
      const known = stalls.get(session)
      // A request that only closes the fetch session has no partitions.
      if (known && (facts.records > 0 || (!note && facts.topics.length > 0))) {
        known.hasEnded = true
        stalls.delete(session)
        if (known.until - known.since < LONG_STALL) notable.get(session.client)?.delete(known)
      }
      if (!note) return
      const stall = stalls.get(session) ?? { since: list.time(request), until: time, hasEnded: false }
      const all = notable.get(session.client) ?? new Set()
      stall.until = time
      stalls.set(session, stall)
      remember(notable, session.client, all.add(stall))
      report(frame, '', () => {
        const layout = layoutOf(frame)
        const { topics } = factsOf(request)
        return {
          path: pathOf(
            layout,
            findField(layout, /^LastStableOffset$/, (value, row) => value !== layout.value(row - 1)),
          ),
          judge() {
            const longest = [...all].reduce((max, { since, until }) => Math.max(max, until - since), -1)
            if (longest < 0) return undefined
            return {
              severity: longest >= UNRESOLVED_STALL ? 'warning' : 'info',
              what: `${session.client} waited ${formatDuration(longest)} behind an open transaction on ${formatNames(topics.map(notes.topicName))}. ${note.text}.`,
              advice:
                "With isolation.level=read_committed it gets nothing until the producer commits or aborts; lower the producer's transaction.timeout.ms to limit the wait.",
            }
          },
        }
      })
    },
  }
}
