/** Hypothesis: the encoding is right, and the only mistake is null in fields that are not nullable. */
import { hexEncode } from '../../bytes/hex.ts'
import { isFrame } from '../../frame/frame-spec.ts'
import { severeProblems } from '../grave.ts'
import type { FixAttempt, Probe } from '../probe.ts'
import { withoutLead } from '../sites.ts'
import { resolvedSpec } from './header.ts'

const MAX_NAMED_FIELDS = 3

export function* nullFields(probe: Probe): Iterable<FixAttempt> {
  const nulls = severeProblems(probe.layout)
  if (!isFrame(probe.spec) || nulls.length === 0 || nulls.some(({ code }) => code !== 'null-not-allowed')) return
  // A compact null is one byte, and a classic one an int16 or int32 of -1.
  const changes = nulls.map(({ start, end }) => ({
    start,
    end,
    bytes: end - start === 1 ? Uint8Array.of(1) : new Uint8Array(end - start),
  }))
  const [path = '', ...others] = nulls.map((problem) => withoutLead(problem.path))
  yield {
    code: 'null-fields',
    spec: resolvedSpec(probe),
    changes,
    at: { offset: changes[0]!.start, end: changes[0]!.end, path },
    facts: {
      others: others.length > MAX_NAMED_FIELDS ? `${others.length} more fields` : others.join(', '),
      hex: hexEncode(changes[0]!.bytes, ' '),
    },
  }
}
