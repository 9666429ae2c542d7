/** Marks explanations that are not certain, so that their sentences and the root cause say so. */
import type { Explanation } from './diagnosis.ts'
import { plausibility } from './plausibility.ts'
import type { Probe } from './probe.ts'

/** Two explanations are about as likely if their scores differ by less. */
const AHEAD = 7
/** Points against truncation where no size shows it. */
const TRUNCATION = 9

/** The explanations, best first, with the doubts about them. */
export function withDoubts(
  { isCutOff, mayBeTruncated, layout }: Probe,
  explanations: readonly Explanation[],
): readonly Explanation[] {
  const [best, ...others] = explanations
  // A frame that only lacks its end needs no other cause than its size. Without a size, a fix must explain more.
  const gainsNothing = mayBeTruncated && best?.fix && best.score < plausibility(layout, true) - TRUNCATION
  if (isCutOff || gainsNothing)
    return explanations.map((one) => (one.code.startsWith('size-') ? one : { ...one, doubt: 'cut' as const }))
  return best && others.some((other) => isRival(other, best)) ? [{ ...best, doubt: 'others' }, ...others] : explanations
}

/** Whether another explanation is about as likely and has the mistake in another place, not one more mistake. */
function isRival({ code, score, at, fix }: Explanation, best: Explanation): boolean {
  // A compact null is a zero, like a tag count, so one lost tag count can look like several nulls.
  const explainsNulls = best.code === 'null-fields' && (code === 'tags-missing' || code === 'tag-count-missing')
  return (
    (explainsNulls || best.score - score < AHEAD) &&
    at.offset !== best.at.offset &&
    !best.fix?.changes.every(({ start }) => fix?.changes.some((change) => change.start === start))
  )
}
