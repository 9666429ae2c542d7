/** Hypothesis: ThrottleTimeMs is at the wrong end of a response. It is the first field in most APIs, and the last in a few. */
import { spliced, type Splice } from '../../bytes/byte-arrays.ts'
import { isFrame } from '../../frame/frame-spec.ts'
import { withSizeChange } from './change-bytes.ts'
import type { FixAttempt, Probe } from './probe.ts'
import { resolvedSpec } from './header.ts'

const NAME = 'ThrottleTimeMs'
const WIDTH = 4

const removal = (start: number): Splice => ({ start, end: start + WIDTH, bytes: new Uint8Array(0) })
const insertion = (start: number, bytes: Uint8Array): Splice => ({ start, end: start, bytes })

export function* misplacedThrottleTime(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout, bodyStart } = probe
  const body = isFrame(probe.spec) && probe.spec.side === 'response' ? layout.row('body') : -1
  if (body < 0 || bodyStart < 0 || bodyStart + WIDTH > bytes.length) return
  const names = layout.shape(body).struct?.fields.map(({ name }) => name) ?? []
  const belongsFirst = names[0] === NAME
  const lastOther = names.findLast((name) => name !== NAME)
  if (lastOther === undefined || (!belongsFirst && names.at(-1) !== NAME)) return
  const aligning = belongsFirst ? insertion(bodyStart, new Uint8Array(WIDTH)) : removal(bodyStart)
  const othersEnd = findEnd(probe, lastOther, aligning)
  if (othersEnd === undefined) return
  const [from, to] = belongsFirst ? [othersEnd, bodyStart] : [bodyStart, othersEnd]
  if (from + WIDTH > bytes.length) return
  yield {
    code: 'throttle-time-misplaced',
    evidence: 'fit',
    spec: resolvedSpec(probe),
    changes: [removal(from), insertion(to, bytes.slice(from, from + WIDTH))].sort((a, b) => a.start - b.start),
    at: { offset: from, end: from + WIDTH, path: `body.${NAME}` },
    facts: { belongs: belongsFirst ? 'start' : 'end', neighbour: belongsFirst ? names[1]! : lastOther },
  }
}

/** Where a field of the body ends in the probe's bytes, if they are read with a change before it. Tagged fields can follow. */
function findEnd(probe: Probe, name: string, change: Splice): number | undefined {
  const { bytes, spec } = probe
  const changed = probe.read(spliced(bytes, withSizeChange(bytes, [change], spec)), spec)
  const row = changed.row(`body.${name}`)
  return row < 0 ? undefined : changed.end(row) + bytes.length - changed.bytes.length
}
