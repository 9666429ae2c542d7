/** What a change of the text does to its masks, and to the frames that are bound to it. */
import { overlaps, type Range } from '../../../codec/index.ts'
import { moveFrame, shiftRange } from '../../workers/move-frame.ts'
import type { KnownFrame, KnownFrames, TextMask } from '../../workers/paste-types.ts'

export interface BoxMask extends TextMask {
  /**
   * `lasting`: a secret that came into the page stays masked, also if a keystroke hides it from the detector. `unread`:
   * what was just pasted is not drawn until its secrets are known. Other masks hold until the text is read again.
   */
  readonly kind?: 'lasting' | 'unread' | undefined
}

/** The characters that a change has replaced, and how much longer the text has become. */
export interface TextSplice extends Range {
  readonly growth: number
}

export const moveMasks = (masks: readonly BoxMask[], { start, end, growth }: TextSplice): BoxMask[] =>
  masks
    .flatMap((mask) => [
      { ...mask, end: Math.min(mask.end, start) },
      shiftRange({ ...mask, start: Math.max(mask.start, end) }, growth),
    ])
    .filter((mask) => mask.start < mask.end)

/** The masks after a reading. `isForeign`: whether it has judged text from outside the page. */
export function renewMasks(before: readonly BoxMask[], found: readonly TextMask[] = [], isForeign: boolean): BoxMask[] {
  const lasting = before.filter(({ kind }) => kind === 'lasting')
  const keys = new Set(lasting.map(({ start, end }) => `${start} ${end}`))
  const added = found.filter(({ start, end }) => !keys.has(`${start} ${end}`))
  return [...lasting, ...added.map((mask): BoxMask => (isForeign ? { ...mask, kind: 'lasting' } : mask))]
}

/** Whether asterisks stand for bytes of the frame, so that the text cannot give it. */
export const isUnreadable = ({ place: { block } }: KnownFrame, masks: readonly BoxMask[]): boolean =>
  masks.some((mask) => !mask.fill && mask.kind !== 'unread' && overlaps([mask], block.start, block.end))

const isInside = ({ start, end }: Range, { place: { block } }: KnownFrame): boolean =>
  start < block.end && end > block.start

/** Whether a change would leave the asterisks of a frame without the frame. */
export function breaksMaskedFrame(known: KnownFrames | null, masks: readonly BoxMask[], splice: TextSplice): boolean {
  const left = moveMasks(masks, { ...splice, growth: 0 })
  return known?.frames.some((frame) => isInside(splice, frame) && isUnreadable(frame, left)) === true
}

export const toKnown = (
  frames: readonly KnownFrame[] = [],
  changed: KnownFrames['changed'] = null,
): KnownFrames | null => (frames.length === 0 ? null : { frames, changed })

/** A frame whose own text is changed or continued is read from that text again. */
export function moveKnown(
  known: KnownFrames | null,
  masks: readonly BoxMask[],
  splice: TextSplice,
  inserted: string,
): KnownFrames | null {
  const isContinued = (frame: KnownFrame): boolean =>
    splice.start === frame.place.block.end && /^./.test(inserted) && !isUnreadable(frame, masks)
  if (!known) return null
  const { start, end, growth } = splice
  const { kept = [], released = [] } = Object.groupBy(known.frames, (frame) =>
    isInside(splice, frame) || isContinued(frame) ? 'released' : 'kept',
  )
  const move = (at: number): number => (at <= start ? at : Math.max(end, at) + growth)
  const earlier = [...(known.changed ?? []), ...released.map(({ place }) => place.block)]
  const moved = earlier.map((range) => ({ start: move(range.start), end: move(range.end) }))
  return toKnown(
    kept.map((frame) => (frame.place.block.start < end ? frame : moveFrame(frame, growth))),
    known.changed && [...moved, { start, end: end + growth }],
  )
}
