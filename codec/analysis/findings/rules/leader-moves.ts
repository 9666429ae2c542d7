/** The moves of leaders that an outage explains: away from a broker before a controlled stop, and back after its return. */
import { ERROR } from '../../../catalog/api-keys.ts'
import type { Micros } from '../../../conversation/units.ts'
import type { ClusterModel } from '../../model/model.ts'
import { MAX_SHUTDOWN_MICROS, type Outage } from '../../model/outages.ts'
import type { LeaderChange, Partition } from '../../model/partitions.ts'
import type { ScopedFinding } from '../finding.ts'
import { EFFECT_MARGIN_MICROS, lengthOf } from '../rule.ts'

export const MOVE_ERRORS: readonly (number | undefined)[] = [
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.FENCED_LEADER_EPOCH,
  ERROR.UNKNOWN_LEADER_EPOCH,
]
/** The default of leader.imbalance.check.interval.seconds, and time to catch up. */
const MAX_RETURN_MICROS = 360e6
/** Between a move and the errors by which clients learn of it. */
const MAX_NOTICE_MICROS = 15e6

/** Whether clients get this finding when a partition's leader moves. */
export const isMoveSymptom = ({ code, error }: Pick<ScopedFinding, 'code' | 'error'>): boolean =>
  code === 'stale-leader' || MOVE_ERRORS.includes(error)

type Absence = Pick<Outage, 'node' | 'start' | 'end' | 'isControlled'>

const isInShutdown = ({ isControlled, start }: Absence, time: Micros): boolean =>
  isControlled && time > start - MAX_SHUTDOWN_MICROS && time <= start

const isHandover = (absence: Absence, { from, time }: LeaderChange): boolean =>
  from === absence.node && isInShutdown(absence, time)

export class OwnMoves {
  /** When the broker began to hand its partitions over; without a handover, when it stopped. */
  readonly start: Micros
  readonly #own: ReadonlySet<LeaderChange>
  readonly #byPartition: ReadonlyMap<Partition, readonly LeaderChange[]>

  constructor(
    private readonly model: ClusterModel,
    private readonly absence: Absence,
    /** The outages of all brokers. */
    private readonly all: readonly Absence[],
  ) {
    const { node, start, end = Infinity } = absence
    const { leaderChanges } = model.partitions
    const away = leaderChanges.filter((move) => isHandover(absence, move))
    const back = leaderChanges.filter(({ to, time }) => to === node && time > start && time < end + MAX_RETURN_MICROS)
    const firstBack = [...Map.groupBy(back, ({ partition }) => partition).values()].map(([first]) => first!)
    this.#byPartition = Map.groupBy(leaderChanges, ({ partition }) => partition)
    this.start = away[0]?.time ?? start
    this.#own = new Set([...away, ...firstBack.filter(({ partition }) => (partition.replicas?.[0] ?? node) === node)])
  }

  /** For what begins before the stop or after the return. Undefined if the moves decide nothing. */
  explain(other: ScopedFinding): boolean | undefined {
    const { node, start, end = Infinity } = this.absence
    const isBrief = lengthOf(other) <= MAX_SHUTDOWN_MICROS
    const isMeanwhile = other.start >= start && other.start <= end
    const isNear = other.start > start - MAX_SHUTDOWN_MICROS && other.start < end + MAX_RETURN_MICROS
    if (!isBrief || !isNear || isMeanwhile || !isMoveSymptom(other)) return undefined
    const isAtBroker = this.model.brokers.nodeAt(other.session.listener) === node
    // A capture need not show who has led a partition.
    const isTurnedAway = isInShutdown(this.absence, other.start) && isAtBroker

    const moves: LeaderChange[] = []
    for (const partition of other.scope.partitions)
      for (const move of this.#byPartition.get(partition) ?? [])
        if (Math.abs(move.time - other.start) < MAX_NOTICE_MICROS) moves.push(move)
    // In a rolling restart, the next broker hands its partitions to the one that is back.
    const isNextHandover =
      other.start > end && moves.some((move) => this.all.some((next) => next.start > end && isHandover(next, move)))
    if (isNextHandover) return false
    if (isAtBroker && this.#isLateNotice(other)) return true
    if (isTurnedAway || moves.some((one) => this.#own.has(one))) return true
    if (moves.length === 0 && this.#isUnseenHandover(other)) return true
    const isElsewhere = moves.length > 0 && moves.every(({ from, to }) => from !== node && to !== node)
    return isElsewhere ? false : undefined
  }

  /** After a late start, the first leader that a capture shows can be the new one. The first replica usually led before. */
  #isUnseenHandover({ start, scope }: ScopedFinding): boolean {
    return (
      isInShutdown(this.absence, start) && scope.partitions.some(({ replicas }) => replicas?.[0] === this.absence.node)
    )
  }

  /** A client that seldom uses a partition learns only at its next request that the broker has lost it. */
  #isLateNotice({ start, scope }: ScopedFinding): boolean {
    const { node, end = Infinity } = this.absence
    const wasLost = ({ leader }: Partition): boolean =>
      leader.value !== node && leader.time >= this.start && leader.time < end + EFFECT_MARGIN_MICROS
    return start > end && scope.partitions.some(wasLost)
  }
}
