/** What a conversion to another version lost or made up. The editor, Compare and nested content say it in the same words. */
import { isUnedited, type Side, type StepReport, type VersionStep } from '../../codec/index.ts'

type Report = Pick<StepReport, 'dropped'> & Partial<StepReport>

/** `subject` is such as `The v8 request`. */
export const describeDropped = (subject: string, { dropped }: Report): string[] =>
  dropped.length > 0 ? [`${subject} cannot carry ${dropped.join(', ')}.`] : []

const CAUSES = {
  array: ', because that array was replaced or edited as bytes',
  name: " where the topic's name was changed",
  id: " where the topic's id was changed",
  records: ' where the records were changed',
  unknown: ' of elements whose key or records have changed',
}

/** A sentence for each array and cause. */
function describeGivenUp(part: string, { givenUp = [] }: Report): string[] {
  const groups = Map.groupBy(givenUp, ({ array, cause }) => (array ? ` in ${array}` : '') + CAUSES[cause ?? 'unknown'])
  return [...groups].map(([end, values]) => `The ${part} has lost ${values.map(({ name }) => name).join(', ')}${end}.`)
}

/** What is made up or keeps its format. `part` is such as `request`. */
export function describeChanges(part: string, { filled = [], hasUnconvertedRecords }: Report): string[] {
  const sentences = filled.map(({ name, source, origin }) => {
    if (source === 'derived') return `${name} in the ${part} is derived from ${origin!}.`
    if (source === 'request') return `${name} in the ${part} repeats the request.`
    return source === 'stand-in'
      ? `${name} in the ${part} is made up, so a broker will not know it.`
      : `${name} in the ${part} cannot be derived, so it has its default.`
  })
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
 * cannot carry. `isStored` says whether the steps outlast a reload.
 */
export function describeSteps(frames: readonly SteppedFrame[], { isStored = true } = {}): string | null {
  const lost: string[] = []
  const losses: string[] = []
  const remarks: string[] = []
  let canRestore = true
  for (const { side, bytes, step } of frames) {
    if (!step) continue
    const { to } = step
    const isEdited = !isUnedited(step, bytes)
    // A field can be lost in one element, and set aside in the others.
    const isLostToo = (name: string): boolean => !isEdited && (to.givenUp ?? []).some((value) => value.name === name)
    const dropped = to.dropped.map((name) => (isLostToo(name) ? `${name} of the other elements` : name))
    losses.push(...describeDropped(`The v${to.version} ${side}`, { dropped }))
    if (isEdited) canRestore &&= dropped.length === 0
    else {
      lost.push(...describeGivenUp(side, to))
      remarks.push(...describeChanges(side, to))
    }
  }
  if (lost.length > 0) lost.push('Undo goes back.')
  const restored = lost.length > 0 ? 'only those values' : 'the values'
  if (losses.length > 0 && canRestore)
    losses.push(`Changing back restores ${restored}${isStored ? '' : ', until you reload'}.`)
  return [...new Set([...lost, ...losses, ...remarks])].join(' ') || null
}
