/** The state beside a step of a finding. Its proofs can lie far apart, and only what it is about is shown. */
import type { FrameList } from '../../conversation/frame-list.ts'
import { type EvidenceStep, timesOfStep } from '../findings/evidence.ts'
import type { ClusterModel } from '../model/model.ts'
import { lastFrameBy } from '../sequence/describe-rows.ts'
import { findPartition, type OffsetStrip } from './offset-strip.ts'
import { type ModelState, stateAfter, type StateOptions } from './state.ts'

/** Frames this close in time are one event. */
const MOMENT_MICROS = 1e6

const LOG_FIELDS = /Offset$|Watermark$|\.Records|^batch/

const topicOf = (partition: string): string => partition.replace(/-\d+$/, '')

/** `index` counts from 0. The strip is that of the partition which the step's text names first. */
export function stateOfStep(
  model: ClusterModel,
  evidence: readonly EvidenceStep[],
  index: number,
  options: StateOptions = {},
): ModelState {
  const { list } = model
  const frames = listStepFrames(list, evidence, index)
  const after = findStateFrame(list, evidence, index, options.after)
  const changedBy = frames.filter((frame) => frame <= after && isSameMoment(list, frame, after))
  const words = evidence[index]?.text.split(/[,.:;]?(?: |$)/) ?? []
  const isNamed = ({ name }: { readonly name: string }): boolean =>
    words.includes(name) || words.includes(topicOf(name))
  const isAboutLog =
    options.followed?.kind === 'partition' ||
    evidence[index]?.frames.some(({ paths }) => paths.some((path) => LOG_FIELDS.test(path))) === true
  const stateWith = (partition: StateOptions['partition']): ModelState => {
    const found = stateAfter(model, frames, { ...options, after, changedBy, partition })
    const sections = found.sections
      // A group that was merely active at the time has nothing to do with the finding.
      .filter((one) => one.kind !== 'group' || one.isSubject)
      .filter((one) => one.kind !== 'strip' || isAboutLog || found.partitions.some(isNamed))
      .map((one) => (one.kind === 'strip' ? { ...one, ...forgetOutdated(model, one, after) } : one))
    return { ...found, sections, partitions: found.partitions.filter(isNamed) }
  }
  const state = stateWith(options.partition)
  if (options.partition || !state.sections.some(({ kind }) => kind === 'strip')) return state
  const [partition] = words.flatMap((word) => state.partitions.filter(({ name }) => name === word))
  return partition ? stateWith(partition) : state
}

/**
 * The frame after which a step's state is shown. Time never runs backwards: it is not before that of the previous step,
 * and a step that outlasts later ones, as a long wait does, stops where the first of them ends.
 */
function findStateFrame(list: FrameList, evidence: readonly EvidenceStep[], index: number, atLeast = -1): number {
  const own = Math.max(atLeast, ...listStepFrames(list, evidence, index))
  if (!list.hasTimes) return own
  const limit = Math.min(...evidence.slice(index + 1).map((step) => Math.max(...timesOfStep(list, step))))
  const outlasts = own >= list.first && list.time(own) > limit + MOMENT_MICROS
  const previous = index > 0 ? findStateFrame(list, evidence, index - 1) : -1
  return Math.max(previous, outlasts ? lastFrameBy(list, limit, own) : own)
}

const isSameMoment = (list: FrameList, earlier: number, later: number): boolean =>
  !list.hasTimes || list.time(later) - list.time(earlier) < MOMENT_MICROS

/** A fetch sets its consumer's position at once, and the response would move it on. */
const showsPosition = ({ paths }: EvidenceStep['frames'][number]): boolean =>
  paths.some((path) => path.endsWith('.FetchOffset'))

/** Any other request takes effect with its response. So a prompt one is part of the step, unless the next step is due first. */
function listStepFrames(list: FrameList, evidence: readonly EvidenceStep[], index: number): number[] {
  const framesOf = (step: EvidenceStep | undefined): number[] =>
    step?.frames.map(({ frame }) => frame).filter((frame) => frame >= list.first) ?? []
  const [own, next] = [framesOf(evidence[index]), framesOf(evidence[index + 1])]
  const nextEnd = next.length > 0 ? Math.max(...next) : Infinity
  const positions = evidence[index]?.frames.filter(showsPosition).map(({ frame }) => frame) ?? []
  const responses = own.flatMap((frame) => {
    if (positions.includes(frame)) return []
    const response = list.partner(frame)
    const isPrompt = response > frame && isSameMoment(list, frame, response)
    const isBeforeNext = response < nextEnd || next.includes(frame)
    return isPrompt && isBeforeNext && !next.includes(response) ? response : []
  })
  return [...new Set([...own, ...responses])]
}

/** Values that later frames have put in doubt without replacing them. They become unknown. */
function forgetOutdated(model: ClusterModel, strip: OffsetStrip, after: number): Partial<OffsetStrip> {
  return {
    ...(hasDroppedReplica(model, strip, after) && { isr: undefined }),
    ...(hasGrownUnread(model, strip) && { highWatermark: undefined, lastStableOffset: undefined }),
  }
}

/** Whether Metadata has stopped listing a broker of the ISR since the ISR was seen. */
const hasDroppedReplica = ({ brokers }: ClusterModel, { isr }: OffsetStrip, after: number): boolean =>
  isr?.value.some((node) => {
    const drop = brokers.listings.get(node)?.drops.findLast(({ frame }) => frame <= after)
    return drop !== undefined && drop.frame > isr.frame && (drop.back ?? Infinity) > after
  }) === true

/** Only a Fetch response has the high watermark, so it stands still once nobody fetches. */
function hasGrownUnread(model: ClusterModel, strip: OffsetStrip): boolean {
  const { list } = model
  const { logEndOffset, highWatermark, followers } = strip
  if (!logEndOffset || !highWatermark || logEndOffset.value <= highWatermark.value || followers.length > 0) return false
  const readers = [...(findPartition(model, strip)?.readers?.values() ?? [])].flat()
  const lastSeen = readers.reduce((last, { fetching }) => Math.max(last, fetching.run.last), highWatermark.frame)
  return lastSeen >= list.first && lastSeen < logEndOffset.frame && !isSameMoment(list, lastSeen, logEndOffset.frame)
}
