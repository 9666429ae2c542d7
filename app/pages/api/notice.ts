/** The notice below the editor. It is derived from the frames and their steps, so it lasts only while it is true. */
import { SIDES } from '../../../codec/index.ts'
import { describeSteps, type SteppedFrame } from '../../text/version-step.ts'
import type { EditorExchange } from './exchange.ts'

export const listSteppedFrames = (exchange: EditorExchange): SteppedFrame[] =>
  SIDES.map((side) => {
    const { bytes, steps } = exchange[side].store.getState()
    return { side, bytes, step: steps?.at(-1) }
  })

export function findNotice(exchange: EditorExchange): string | null {
  const { linkNotice, dismissed = [] } = exchange.store.getState()
  const frames = listSteppedFrames(exchange).filter(({ step }) => !dismissed.includes(step?.to))
  return describeSteps(frames) ?? (linkNotice?.isTrue() ? linkNotice.text : null)
}
