/** What a conversion to another version lost or made up. The editor, Compare and nested content say it in the same words. */
import { sameBytes, type Side, type StepReport, type VersionStep } from '../../codec/index.ts'

type Report = Pick<StepReport, 'dropped'> & Partial<StepReport>

/** `subject` is such as `The v8 request`. */
export const describeDropped = (subject: string, { dropped }: Report): string[] =>
  dropped.length > 0 ? [`${subject} cannot carry ${dropped.join(', ')}.`] : []

/** All but the values that the new version cannot carry. `part` is such as `request`. */
export function describeChanges(part: string, { givenUp = [], filled = [], hasUnconvertedRecords }: Report): string[] {
  const sentences = filled.map(({ name, source, origin }) => {
    if (source === 'derived') return `${name} in the ${part} is derived from ${origin!}.`
    if (source === 'request') return `${name} in the ${part} repeats the request.`
    return source === 'stand-in'
      ? `${name} in the ${part} is made up, so a broker will not know it.`
      : `${name} in the ${part} cannot be derived, so it has its default.`
  })
  if (givenUp.length > 0)
    sentences.unshift(
      `The ${part} has lost ${givenUp.join(', ')} of elements whose key or records have changed. Undo goes back.`,
    )
  if (hasUnconvertedRecords)
    sentences.push(`The ${part} has records that could not be read, so they keep their format.`)
  return [...new Set(sentences)]
}

/** A frame as it is now, and the last version step that led to it. */
export interface SteppedFrame {
  readonly side: Side
  readonly bytes: Uint8Array
  readonly step: VersionStep | undefined
}

/**
 * The notice about these frames' steps; null if there is nothing to tell. After an edit, it only says what the version
 * cannot carry. `fallback` names what a failed step shows. `isStored` says whether the steps outlast a reload.
 */
export function describeSteps(frames: readonly SteppedFrame[], { fallback = '', isStored = true }): string | null {
  const losses: string[] = []
  const remarks: string[] = []
  let canRestore = true
  for (const { side, bytes, step } of frames) {
    if (!step) continue
    const { from, to } = step
    const isEdited = !sameBytes(bytes, to.bytes)
    if (to.failed && !isEdited)
      losses.push(`The ${side} at v${from.version} cannot be converted, so v${to.version} shows ${fallback}.`)
    if (!to.failed && to.dropped.length > 0) {
      losses.push(...describeDropped(`The v${to.version} ${side}`, to))
      canRestore &&= !isEdited
    }
    if (!isEdited) remarks.push(...describeChanges(side, to))
  }
  if (losses.length > 0 && canRestore)
    losses.push(`Changing back restores the values${isStored ? '' : ', until you reload'}.`)
  return [...new Set([...losses, ...remarks])].join(' ') || null
}
