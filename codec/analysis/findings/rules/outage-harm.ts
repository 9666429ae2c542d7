/** What the other brokers' clients notice of one that is gone: requests that wait, refused writes, records out of reach. */
import { maxBy, unique } from '../../../bytes/lists.ts'
import { formatDuration, formatNames } from '../../../bytes/quantities.ts'
import { API, apiName } from '../../../catalog/api-keys.ts'
import type { Micros } from '../../../conversation/units.ts'
import { traitsOf } from '../../api-traits.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Partition } from '../../model/partitions.ts'
import type { Shortage } from '../../model/shortages.ts'
import type { Sight } from '../../model/sight.ts'
import type { Wait } from '../../model/waits.ts'
import { type Claim, type Claims, MAX_STEPS, step } from '../evidence.ts'
import type { ScopedFinding } from '../finding.ts'
import { EFFECT_MARGIN_MICROS, isShortageEffect, lengthOf } from '../rule.ts'
import { listRefusals } from './refusals.ts'
import { proveWait } from './wait-evidence.ts'
import { claimStandstills, listStandstills, type SeenStandstill } from './watermarks.ts'

export interface Absence {
  readonly node: number | null
  readonly start: Micros
  readonly end: Micros | undefined
  /** From when it can have been missing as a follower. */
  readonly earliest: Micros
  /** The longest wait for it as a follower. */
  readonly stall: Wait | undefined
}

export interface HarmToWrites {
  /** Refusals by the partitions with a replica on it, and of the transactions that it coordinated. */
  readonly short: readonly Shortage[]
  readonly unverified: readonly Shortage[]
  readonly standstills: readonly SeenStandstill[]
}

const hasReplicaOn = ({ replicas, isListed }: Partition, node: number | null): boolean =>
  replicas?.includes(node!) ?? isListed

/** A partition can survive one absence and not the next, so a standstill goes to the latest that fits. */
export function findHarm(model: ClusterModel, sight: Sight, all: readonly Absence[]): Map<Absence, HarmToWrites> {
  if (all.length === 0) return new Map()
  const { short, unverified } = listRefusals(model)
  const standstills = Map.groupBy(listStandstills(model, sight), ({ partition, start }) => {
    const possible = all.filter(
      ({ node, earliest, end = Infinity }) => start >= earliest && start < end && hasReplicaOn(partition, node),
    )
    return possible.length > 0 ? maxBy(possible, ({ earliest }) => earliest) : undefined
  })
  return new Map(
    all.map((absence) => {
      const { node, start, end = Infinity } = absence
      const isMeanwhile = ({ time }: Shortage): boolean => time > start - EFFECT_MARGIN_MICROS && time < end
      const harm = {
        short: short.filter((one) => isMeanwhile(one) && hasReplicaOn(one.partition, node)),
        unverified: unverified.filter((one) => isMeanwhile(one) && one.coordinator === node),
        standstills: standstills.get(absence) ?? [],
      }
      return [absence, harm]
    }),
  )
}

/** Whether a finding is about this harm. The absence lasts `from` one time `to` another. */
export function isHarm(harm: HarmToWrites, other: ScopedFinding, from: Micros, to: Micros | undefined): boolean {
  if (other.code !== 'high-watermark-stalled')
    return isShortageEffect([...harm.short, ...harm.unverified], other, from, to)
  return harm.standstills.some(({ start, partition }) => start === other.start && other.scope.touches([partition]))
}

const namesOf = (all: readonly Shortage[]): string => formatNames(unique(all.map(({ partition }) => partition.name)))

export const describeHarm = ({ short, unverified, standstills }: HarmToWrites): Claims => [
  claimStandstills(standstills),
  short.length > 0 &&
    step(
      'Too few replicas are left',
      `With the broker gone, too few replicas are in sync to write to ${namesOf(short)} (min.insync.replicas).`,
      ...short,
    ),
  unverified.length > 0 &&
    step(
      'Transactions cannot be verified',
      `The broker was the transaction coordinator, which is likely why writes to ${namesOf(unverified)} were refused: a leader verifies each transaction with its coordinator.`,
      ...unverified,
    ),
]

export function describeStall({ stall }: Absence): Claim | undefined {
  if (!stall) return undefined
  const { isHeartbeat, hasGroupOffsets } = traitsOf(stall.apiKey)
  const others = hasGroupOffsets ? 'Commits' : 'Requests to a coordinator'
  const what = stall.apiKey === API.Produce ? 'Writes with acks=all' : isHeartbeat ? 'Heartbeats' : others
  return step('Requests stall', `${what} stalled for ${formatDuration(lengthOf(stall))}.`, ...proveWait(stall))
}

/** A stall surrounds the other claims in time. If there is room, its request is the first step, and its end the last. */
export function spanWithStall({ stall }: Absence, stalled: Claim | undefined, claims: Claims): Claims {
  const others = claims.filter((claim) => claim && claim !== stalled)
  if (!stall || !stalled || others.length + 2 > MAX_STEPS) return claims
  const [request, end] = proveWait(stall)
  const what = stall.apiKey === API.Produce ? 'writes with acks=all' : `sends ${apiName(stall.apiKey)}`
  return [
    step('The wait begins', `${stall.session.client} ${what}, and waits for the response.`, request),
    ...others,
    step('The wait ends', stalled.text, end),
  ]
}
