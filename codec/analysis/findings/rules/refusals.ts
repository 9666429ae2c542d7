/** What a write that was refused with NOT_ENOUGH_REPLICAS proves. `model/verification.ts` has the reason for the doubt. */
import type { Micros } from '../../../conversation/units.ts'
import type { ClusterModel } from '../../model/model.ts'
import { findOutages } from '../../model/outages.ts'
import type { Shortage } from '../../model/shortages.ts'
import { EFFECT_MARGIN_MICROS } from '../rule.ts'

/** A test of whether a broker was gone at a time. Clients can learn of that only later. */
export function testAbsence(model: ClusterModel): (node: number | undefined, time: Micros) => boolean {
  const { brokers, list } = model
  let outages: ReturnType<typeof findOutages> | undefined
  return (node, time) => {
    if (node === undefined) return false
    const isAround = (from: Micros, to = Infinity): boolean =>
      time > from - EFFECT_MARGIN_MICROS && time < to + EFFECT_MARGIN_MICROS
    const isUnlisted = brokers.listings
      .get(node)
      ?.drops.some(({ listedUntil, back }) =>
        isAround(listedUntil - BROKER_SESSION_MICROS, back === undefined ? undefined : list.time(back)),
      )
    return (
      isUnlisted === true ||
      (outages ??= findOutages(model)).some((one) => one.node === node && isAround(one.start, one.end))
    )
  }
}

/** Metadata lists a broker that has crashed for broker.session.timeout.ms. This is its default. */
export const BROKER_SESSION_MICROS = 9e6

/** `unverified` has those whose transaction's coordinator was gone. They prove no lack of replicas. */
export function listRefusals(model: ClusterModel): Record<'short' | 'unverified', Shortage[]> {
  const wasGone = testAbsence(model)
  const { all } = model.partitions.shortages
  return {
    short: all.filter(({ coordinator, time }) => !wasGone(coordinator, time)),
    unverified: all.filter(({ coordinator, time }) => wasGone(coordinator, time)),
  }
}
