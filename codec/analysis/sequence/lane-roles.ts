/** What each party is in a finding, to stand under its name in place of its address: `producer`, `led orders-2`. */
import { visibleText } from '../../bytes/visible-text.ts'
import { traitsOf } from '../api-traits.ts'
import { type EvidenceStep, rankByMention } from '../findings/evidence.ts'
import { Partition } from '../model/partitions.ts'
import { MAX_PARTITIONS } from '../model/state-history.ts'
import { hasFailed } from '../outcome.ts'
import type { Lane } from './diagram.ts'
import type { Sequence } from './sequence.ts'

/**
 * `proofs` are the frames of the steps, `frames` all that are drawn, and `ends` the connections whose opening or close
 * is. A party without a known role keeps its address.
 */
export function withRoles(
  sequence: Sequence,
  evidence: readonly EvidenceStep[],
  proofs: readonly number[],
  frames: readonly number[],
  ends: readonly number[],
): Lane[] {
  const { list, lanes, analysis } = sequence
  const { parties, brokers, states } = analysis.notes.model
  const connections = [...new Set([...frames.map((frame) => list.connection(frame)), ...ends])]
  const subjects = new Set(proofs.flatMap((frame) => states?.subjectsOf(frame) ?? []))
  // A frame can have hundreds of partitions, and a role has room for one name.
  const rankOf = rankByMention(evidence.map(({ text }) => text))
  const inProofs = [...subjects].filter((subject) => subject instanceof Partition)
  // The subjects of a large frame are only a sample, which must not be counted.
  const others = inProofs.length >= MAX_PARTITIONS ? analysis.notes.model.partitions : []
  const partitions = [...new Set([...inProofs, ...others])].sort((a, b) => rankOf(a.name) - rankOf(b.name))
  const brokerRole = (lane: number): string | undefined => {
    const connection = connections.find((one) => lanes.brokerOf(one) === lane)
    if (connection === undefined) return undefined
    const node = brokers.nodeAt(parties.sessionOf(connection).listener)
    const own = frames.filter((frame) => lanes.brokerOf(list.connection(frame)) === lane)
    const isCoordinator = own.some((frame) => isServedByCoordinator(sequence, frame))
    return isCoordinator ? 'coordinator' : describeLeader(partitions, node, proofs)
  }
  const clientRole = ({ section, parties: count }: Lane, lane: number): string | undefined => {
    if (section.startsWith('group ')) return section
    if (section === 'producers') return count > 1 ? section : 'producer'
    const own = connections.filter((one) => lanes.clientOf(one) === lane)
    const isUnknown = own.length > 0 && own.every((one) => parties.sessionOf(one).first < 0)
    return isUnknown && lanes.shown[lane]!.detail === '' ? 'client not known' : undefined
  }
  return lanes.shown.map((lane, i) => ({
    ...lane,
    detail: (lane.kind === 'client' ? clientRole(lane, i) : brokerRole(i)) ?? lane.detail,
  }))
}

/** Whether it is a response without an error that only a group's coordinator gives. */
function isServedByCoordinator({ list, analysis }: Sequence, frame: number): boolean {
  const request = list.isResponse(frame) ? list.partner(frame) : -1
  const { groupProtocol, hasGroupOffsets } = traitsOf(list.apiKey(frame))
  return request >= list.first && Boolean(groupProtocol ?? hasGroupOffsets) && !hasFailed(analysis.exchangeAt(request))
}

/** What a node leads throughout the steps, or else from one of them on. A leadership that it loses comes first. */
function describeLeader(partitions: readonly Partition[], node: number | undefined, proofs: readonly number[]) {
  if (node === undefined) return undefined
  const leadsAt = (frame: number): Partition[] => partitions.filter(({ leader }) => leader.at(frame)?.value === node)
  const [before, after] = [leadsAt(Math.min(...proofs)), leadsAt(Math.max(...proofs))]
  const lost = before.filter((one) => !after.includes(one))
  if (lost.length > 0) return `led ${nameSome(lost)}`
  const led = before.length > 0 ? before : after
  return led.length > 0 ? `leads ${nameSome(led)}` : undefined
}

const nameSome = ([first, ...others]: readonly Partition[]): string =>
  visibleText(first!.name) + (others.length > 0 ? ` +${others.length}` : '')
