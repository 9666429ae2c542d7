/** The bytes of a request after the fixes that its broken rules name. */
import { entriesOf, hexEncode, judgeLayout, type Layout, spliceEdit, type Violation } from '../../codec/index.ts'
import type { DiagnosedFrame } from './decode-frames.ts'

/** Nobody copies a longer frame from a terminal. */
const MAX_BYTES = 4096

/** A line with the corrected request. None if no rule has a fix, or if the input did not give all bytes. */
export function correctedLines({ diagnosis: { layout }, found, assessment }: DiagnosedFrame): string[] {
  const isExact = assessment.status !== 'malformed' && found.spec.hasStandIns !== true
  if (!isExact || layout.bytes.length > MAX_BYTES) return []
  const corrected = applyFixes(
    layout,
    entriesOf(assessment, 'rule').map(({ violation }) => violation),
  )
  return corrected === layout ? [] : [`After the fix: ${hexEncode(corrected.bytes)}`]
}

/** A verdict names only the first field that breaks a rule, so the request is judged again after each fix. */
function applyFixes(request: Layout, found: readonly Violation[]): Layout {
  const fixedPaths = new Set<string>()
  let layout = request
  let violations = found
  for (;;) {
    // A field inside compressed records has no row here.
    const next = violations.find(({ fix, path }) => fix && !fixedPaths.has(path) && layout.row(path) >= 0)
    if (!next?.fix) return layout
    fixedPaths.add(next.path)
    layout = layout.subject.read(spliceEdit(layout, next.fix))
    violations = judgeLayout(layout).violations
  }
}
