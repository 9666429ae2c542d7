/** Responses that break one of the four rules of rules/response/, and what a client does because of them. */
import { groupBy } from '../../../bytes/lists.ts'
import { apiName } from '../../../catalog/api-keys.ts'
import { pushBounded, setBounded } from '../../../conversation/bounded-collections.ts'
import { ExchangeChecker, type ListedMismatch, OrderChecker } from '../../../conversation/response-checks.ts'
import { traitsOf } from '../../api-traits.ts'
import type { Client } from '../../model/parties.ts'
import { type FindingCode, hasCode } from '../codes.ts'
import { inFrame, step } from '../evidence.ts'
import type { FindingVerdict, ScopedFinding } from '../finding.ts'
import { titleOf } from './requests.ts'
import { allClients, type FindingRule, isReconnectSymptom, isStormAfter, overlaps, type SeenFrame } from '../rule.ts'
import type { Target } from '../scope.ts'
import { familyOf } from './settings.ts'
import type { Sight } from '../../model/sight.ts'

const LOST: readonly FindingCode[] = ['advertised-listener-unreachable', 'request-storm']
const STUCK: readonly FindingCode[] = ['read-again', 'consumer-stalled', 'consumer-lag']
const MISPLACED: readonly FindingCode[] = ['offsets-skipped', 'read-again', 'starts-at-end', 'consumer-stalled']
const MISNUMBERED: readonly FindingCode[] = [
  ...STUCK,
  'offsets-skipped',
  'early-commit',
  'duplicate-records',
  'log-truncated',
]
const UNASSIGNED: readonly FindingCode[] = ['rebalance-loop', 'wrong-assignment', 'no-partitions', 'consumer-stalled']

/** What a wrong value can cause, by API and field. An API alone stands for its other fields. */
const EFFECTS: Readonly<Record<string, readonly FindingCode[]>> = {
  Metadata: [...LOST, 'partition-offline', 'stale-leader', 'consumer-stalled', 'no-partitions'],
  'Metadata.NodeId': ['advertised-listener-unreachable', 'stale-leader'],
  FindCoordinator: LOST,
  InitProducerId: ['producer-churn'],
  Produce: ['retries', 'duplicate-records'],
  'Produce.BaseOffset': [],
  Fetch: STUCK,
  'Fetch.baseOffset': MISNUMBERED,
  'Fetch.offset': MISNUMBERED,
  'Fetch.lastOffsetDelta': MISNUMBERED,
  'Fetch.HighWatermark': [],
  'Fetch.LastStableOffset': ['open-transaction'],
  ListOffsets: MISPLACED,
  'ListOffsets.Timestamp': [],
  OffsetFetch: MISPLACED,
  JoinGroup: UNASSIGNED,
  SyncGroup: UNASSIGNED,
}

function isEffect({ code, path }: ListedMismatch, other: ScopedFinding, self: ScopedFinding): boolean {
  if (other.client !== self.client || !overlaps(other, self)) return false
  const isStuck = self.outcome !== 'recovered'
  if (code === 'response-pairing' || code === 'correlation-id') {
    const isUnanswered = hasCode(other, 'no-response', 'duplicate-records') && other.session === self.session
    return (
      isUnanswered || (isStuck && (isReconnectSymptom(other, self) || other.code === 'advertised-listener-unreachable'))
    )
  }
  const api = apiName(self.scope.apiKeys[0]!)
  const effects = EFFECTS[`${api}.${path.replace(/.*\./, '')}`] ?? EFFECTS[api] ?? []
  if (!effects.includes(other.code) || other.error !== undefined) return false
  if (other.code === 'request-storm' && !(isStormAfter(other, self.start) && other.scope.sharesApi(self.scope)))
    return false
  if (effects === UNASSIGNED) return other.scope.sharesGroup(self.scope)
  // Null records fail the whole response, whichever partition has them.
  const hasTargets = code !== 'null-records' && self.scope.targets.length > 0 && other.scope.targets.length > 0
  return hasTargets ? other.scope.touches(self.scope.targets) : isStuck
}

/** The Java client takes null records for empty ones, where librdkafka fails to parse the response. */
const isHarmlessTo = (client: Client, { isHarmless, code }: ListedMismatch): boolean =>
  isHarmless === true || (code === 'null-records' && familyOf(client) === 'java')

/** How far a client has come: it has reached a broker, a leader, or its records. */
type Stage = 'broker' | 'leader' | 'records'

/** The stage that shows that a wrong response has not stopped its client. */
function stageAfter(apiKey: number, { locations }: ListedMismatch): Stage {
  const { hasRecords, setup } = traitsOf(apiKey)
  if (hasRecords) return 'records'
  return setup && locations.length === 0 ? 'broker' : 'leader'
}

const canReach = (stage: Stage, apiKey: number): boolean =>
  stage === 'broker' ? traitsOf(apiKey).setup === undefined : traitsOf(apiKey).hasRecords === true

export const responseMismatch: FindingRule = ({
  list,
  model: { parties, partitions, brokers },
  listenerOf,
  report,
}) => {
  const exchanges = new ExchangeChecker(list, () => list.addCaveat('unchecked-response'))
  const order = new OrderChecker(list)
  const misordered: ListedMismatch[] = []
  /** By client: its latest sound response at each stage. */
  const progress = new WeakMap<Client, Record<Stage, number>>()
  /** By finding. */
  const targets = new Map<string, Set<Target>>()
  let nextFrame = 0
  const sessionOf = ({ response }: ListedMismatch) => parties.sessionOf(list.connection(response))

  /** The result judges the mismatch later, when live traffic may have dropped its frames. */
  function describe(mismatch: ListedMismatch): (frames: readonly number[], sight: Sight) => FindingVerdict {
    const { request, response, title, rule, path, requestPath } = mismatch
    const [session, api] = [sessionOf(mismatch), titleOf(list, request)]
    const stage = stageAfter(list.apiKey(request), mismatch)
    const evidence = [
      step('The request', `${session.client} sends ${api}.`, inFrame(request, requestPath)),
      step('The response breaks a rule', title, inFrame(response, path)),
    ]
    const common = { severity: 'info', outcome: 'recovered', isAside: true, evidence } as const
    const advice = `${rule} Correct the broker, proxy or mock that sent the response.`
    if (isHarmlessTo(session.party, mismatch))
      return () => ({
        ...common,
        subject: { kind: 'broker', name: brokers.nameOf(session.listener) },
        what: `A response to ${api} from ${listenerOf(session)} breaks a rule. ${title}`,
        advice: `${rule} ${mismatch.isHarmless ? 'Producers and consumers do' : 'The Java client does'} not depend on this.`,
      })
    return (frames, sight) => {
      // It has got further after at least half of the wrong responses.
      const middle = frames[(frames.length - 1) >> 1]!
      const carriesOn = (progress.get(session.party)?.[stage] ?? -1) > middle
      const isSeen = sight.keptAllOf(session.party, list.time(middle), Infinity, (apiKey) => canReach(stage, apiKey))
      return {
        ...common,
        ...(!carriesOn && { severity: isSeen ? 'warning' : 'info', outcome: 'failed' }),
        alike: { ...allClients(`got a wrong response to ${api}`), kind: `${api} ${title}` },
        what: `${session.client} got a wrong response to ${api} from ${listenerOf(session)}. ${title}`,
        advice,
        explains: (other, self) => isEffect(mismatch, other, self),
      }
    }
  }

  function add(frame: SeenFrame, mismatch: ListedMismatch): void {
    const { session, apiKey, index } = frame
    const { rule, path, locations } = mismatch
    if (isHarmlessTo(session.party, mismatch)) {
      const key = `${apiKey} ${rule} ${session.broker}`
      report(frame, key, () => ({ path, judge: describe(mismatch) }), true)
      return
    }
    const key = `${titleOf(list, index)} ${rule} ${session.client}`
    const own = targets.get(key) ?? new Set()
    setBounded(targets, key, own)
    for (const { topic, partition } of locations)
      own.add(
        (partition === undefined ? undefined : partitions.named(topic, partition, partitions.clusters.current)) ??
          topic,
      )
    report(frame, key, () => {
      const judge = describe(mismatch)
      return { path, judge: (frames, sight) => ({ ...judge(frames, sight), targets: [...own] }) }
    })
  }

  function addProgress({ index, apiKey, facts, asked, session }: SeenFrame, isChecked: boolean): void {
    const traits = traitsOf(apiKey)
    const hasRecords = facts.records > 0 || (asked?.facts.records ?? 0) > 0
    if (traits.setup || traits.isTelemetry || (facts.errors.length > 0 && !hasRecords)) return
    let latest = progress.get(session.party)
    if (!latest) progress.set(session.party, (latest = { broker: -1, leader: -1, records: -1 }))
    latest.broker = index
    if (traits.hasRecords) latest.leader = index
    if (hasRecords && isChecked) latest.records = index
  }

  return {
    request: ({ index, bytes }) => void exchanges.check(index, bytes),
    response(frame) {
      const mismatches = exchanges.check(frame.index, frame.bytes)
      mismatches?.forEach((mismatch) => add(frame, mismatch))
      const isSound = mismatches?.every((one) => isHarmlessTo(frame.session.party, one))
      if (isSound !== false) addProgress(frame, mismatches !== undefined)
    },
    // A response without a request has no API, and so reaches no hook.
    review(sight) {
      for (nextFrame = Math.max(nextFrame, list.first); nextFrame < list.length; nextFrame++) {
        const mismatch = order.check(nextFrame)
        if (mismatch) pushBounded(misordered, mismatch)
      }
      const proven = misordered.flatMap((one) => order.prove(one) ?? [])
      return groupBy(proven, (one) => sessionOf(one).client).map((own) => {
        const frames = own.map(({ response }) => response)
        return { ...describe(own[0]!)(frames, sight), path: own[0]!.path, frames }
      })
    },
  }
}
