/** The notice below the editor. It is derived from the frames and their basis, so it lasts only while it is true. */
import { SIDES } from '../../../codec/index.ts'
import { FILLING_LABELS } from '../../document/examples.ts'
import { describeSteps } from '../../text/version-step.ts'
import type { EditorExchange } from './exchange.ts'

export function findNotice(exchange: EditorExchange): string | null {
  const { linkNotice, conversions, dismissed, filling } = exchange.store.getState()
  const frames = SIDES.map((side) => ({
    side,
    bytes: exchange[side].store.getState().bytes,
    step: conversions[side]?.steps.at(-1),
  }))
  const news = exchange.findUndoneEdits()
    ? 'Undo took back all earlier edits at once. Redo restores them.'
    : describeSteps(frames, { fallback: FILLING_LABELS[filling] })
  return (conversions === dismissed ? null : news) ?? (linkNotice?.isTrue() ? linkNotice.text : null)
}
