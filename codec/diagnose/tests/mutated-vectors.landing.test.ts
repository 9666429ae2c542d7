/** Frames from Kafka with one mistake added: in at least 95 of 100, one of the first three explanations corrects it. */
import { describe, expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../index.ts'
import type { Subject } from '../../testdata/mutated-vectors.ts'
import { MISTAKES, mutatedSubjects } from '../../testdata/mutated-vectors.ts'
import { diagnose } from '../diagnose.ts'
import type { Explanation } from '../diagnosis.ts'

/** Whether an explanation corrects the mistake. */
const undoes = ({ fix }: Explanation, broken: Uint8Array, right: Uint8Array): boolean =>
  fix !== undefined && hexEncode(spliced(broken, fix.changes)) === hexEncode(right)

/** Its rank among the explanations; -1 where it is missing, undefined where the bytes decode cleanly in spite of the mistake. */
function rank({ bytes, spec }: Subject, broken: Uint8Array, mistake: string): number | undefined {
  const unsized = mistake === 'no size'
  const { format, ...known } = spec
  const { explanations, problems } = diagnose(broken, unsized ? known : { ...known, format })
  const clean = problems.every(({ severity }) => severity === 'info' || severity === 'warning')
  return clean && !unsized ? undefined : explanations.findIndex((explanation) => undoes(explanation, broken, bytes))
}

describe.each(Object.entries(MISTAKES))('a frame with %s', (mistake, make) => {
  it('is corrected by one of the first three explanations', () => {
    const missed: string[] = []
    let tried = 0
    for (const subject of mutatedSubjects) {
      const broken = make(subject)
      const position = broken && rank(subject, broken, mistake)
      if (position === undefined) continue
      tried++
      if (position < 0 || position > 2) missed.push(`${subject.name}: ${String(position)}`)
    }
    expect(tried).toBeGreaterThan(20)
    expect(missed.length / tried, missed.join('\n')).toBeLessThanOrEqual(0.05)
  })
})
