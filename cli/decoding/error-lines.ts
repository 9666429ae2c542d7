/** The errors and under-replicated partitions that a well-formed response reports, shown below its tree. */
import {
  type FrameReport,
  type LabelPart,
  listUnderReplicated,
  outlineFrame,
  type ReportedError,
  stateReport,
} from '../../codec/index.ts'
import type { Paint } from '../process/colours.ts'
import type { DiagnosedFrame } from './decode-frames.ts'

const MAX_LINES = 10

/** One sentence for each code. The last one also counts the codes for which there is no room. */
export function formatReportedErrors({ diagnosis, assessment }: DiagnosedFrame, paint: Paint): string[] {
  const { layout, spec } = diagnosis
  // The values of a malformed frame can be misread.
  if (spec.side !== 'response' || assessment.status === 'malformed') return []
  const lines = new Map<number, ReportedError[]>()
  let last: ReportedError[] = []
  for (const error of outlineFrame(layout).errors) {
    if (!lines.has(error.code) && lines.size < MAX_LINES) lines.set(error.code, (last = []))
    const line = lines.get(error.code) ?? last
    line.push(error)
  }
  const paintPart = ({ kind, text }: LabelPart): string => (kind === 'error' ? paint('error', text) : text)
  const reports = [...lines.values()].map((errors): FrameReport => ({ layout, errors, underReplicated: [] }))
  const underReplicated = listUnderReplicated(layout)
  if (underReplicated.length > 0) reports.push({ layout, errors: [], underReplicated })
  return reports.map((report) => stateReport(report, 'The response').map(paintPart).join(''))
}
