/** Puts a root cause into words ahead of the assessment, so that a page which only assesses need not load these texts. */
import type { Layout } from '../../layout/layout.ts'
import { findPath } from '../../layout/find-path.ts'
import { hasSecrets } from '../../layout/secrets.ts'
import { type Diagnosis, type Explanation, findChange, listRepairs } from '../diagnosis.ts'
import type { DescribedDiagnosis, Diagnostic } from '../diagnostic.ts'
import { adviseOnRootCause, explanationTitle, formatCauses } from './format-diagnosis.ts'
import { titleOfProblem } from './titles.ts'

/** Longer places and changes are not marked byte by byte. */
const MAX_MARKED_BYTES = 16

export function describeDiagnosis({ layout, ...diagnosis }: Diagnosis): DescribedDiagnosis {
  const { rootCause: cause, explanations, foreign } = diagnosis
  if (!cause) return diagnosis
  const explanation = explanations[0]?.code === cause.code ? explanations[0] : undefined
  const findTitle = (): string => {
    if (foreign) return 'This is not Kafka.'
    if (explanation) return `${explanationTitle(explanation)}.`
    const problem = cause.problem ?? layout.problems[0]
    return problem ? titleOfProblem(problem) : 'The bytes do not decode.'
  }
  const described: Diagnostic = {
    title: findTitle(),
    ...adviseOnRootCause(cause, explanation),
    path: findPath(layout, cause.path, cause.offset),
    ...(explanation && { ...findFirstChange(layout, explanation), parts: listParts(layout, explanation) }),
  }
  return { ...diagnosis, described }
}

/** The size follows from the other changes, and no single change of a rewrite is the mistake. */
function findFirstChange(layout: Layout, explanation: Explanation): Pick<Diagnostic, 'range' | 'replacement'> {
  const [repair] = listRepairs(explanation)
  const changes = repair && !repair.rewrite ? repair.fix.changes : []
  const change = changes.find(({ start }) => start > 0) ?? changes[0]
  if (!change || change.secrets?.length || hasSecrets(layout)) return {}
  return { range: { start: change.start, end: change.end }, replacement: change.bytes }
}

function listParts(layout: Layout, explanation: Explanation): Diagnostic[] {
  const { causes, newSize } = formatCauses(explanation)
  return causes.map((cause, i) => {
    const { offset, end, path } = cause.at
    const change = findChange(explanation, cause)
    const isBrief = change && Math.max(change.end - change.start, change.bytes.length) <= MAX_MARKED_BYTES
    const place = end > offset && end - offset <= MAX_MARKED_BYTES ? { start: offset, end } : undefined
    return {
      number: causes.length > 1 ? i + 1 : undefined,
      title: `${cause.title}.`,
      text: cause.text,
      remedy: [cause.remedy, i === causes.length - 1 && newSize].filter(Boolean).join(' '),
      path: findPath(layout, path, offset),
      range: isBrief ? { start: change.start, end: change.end } : place,
      replacement: isBrief && !hasSecrets(layout) ? change.bytes : undefined,
      hedge: explanation.doubt && 'Possible',
    }
  })
}
