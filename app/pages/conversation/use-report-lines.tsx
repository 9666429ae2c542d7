/**
 * Adds what frames report to a pane. In Both that ends the frame's heading, and with one frame in view it follows the
 * verdict. A report is no fault of the bytes, so the verdict stays calm.
 */
import { Suspense, useMemo } from 'react'
import {
  type FrameReport,
  isBroken,
  listUnderReplicated,
  outlineFrame,
  UNDER_REPLICATED,
} from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import type { JudgedFrame } from '../../viewer/diagnosis/use-verdicts.ts'
import { describeGuess, type Headline, WELL_FORMED } from '../../viewer/diagnosis/verdict.ts'
import type { ReportOptions } from './frames-pane.tsx'
import './paste/report-line.css'

const ReportLine = lazyPart(async () => (await import('./paste/report-line.tsx')).ReportLine, 'The summary')

/** Undefined for a malformed frame, whose values can be misread. */
function useReport({ shown, verdict, isStale }: JudgedFrame): FrameReport | undefined {
  const layout = useDocument(shown.document, (state) => state.layout)
  const isLogin = useDocument(shown.document, ({ spec }) => spec.format.startsWith('reading:sasl'))
  const isJudgedSound = verdict.level !== 'error' && isStale !== true
  return useMemo(() => {
    const { side, kind } = layout.subject
    const canHaveLine = side !== undefined || kind === 'records' || isLogin
    if (!canHaveLine || !isJudgedSound || layout.problems.some(({ severity }) => isBroken(severity))) return undefined
    const errors = side === 'response' ? outlineFrame(layout).errors : []
    return { layout, errors, underReplicated: listUnderReplicated(layout) }
  }, [layout, isLogin, isJudgedSound])
}

/** Undefined if nothing is unusual. */
function nameUnusual({ errors, underReplicated }: FrameReport): string | undefined {
  if (errors.length > 0) return errors.length === 1 ? 'an error' : 'errors'
  if (underReplicated.length === 0) return undefined
  return underReplicated.length === 1 ? `an ${UNDER_REPLICATED} partition` : `${UNDER_REPLICATED} partitions`
}

/** A warning keeps its verdict, and a note keeps its place. */
function withReport({ verdict, shown, openVersions }: JudgedFrame, report: FrameReport, isBoth: boolean): Headline {
  if (verdict.level !== 'ok') return verdict
  const calm: Headline = { ...verdict, isCalm: true, ...(verdict === WELL_FORMED && { title: 'Well-formed.' }) }
  // The page's heading names the guess, and the report needs the room.
  const isGuessNote = verdict.note === describeGuess(shown.document.store.getState().spec, openVersions)
  const isCrowded = report.errors.length > 0 && report.underReplicated.length > 0
  if (!isBoth && isGuessNote && isCrowded) return { ...calm, note: undefined }
  if (!isBoth) return isGuessNote ? { ...calm, note: openVersions ? `Fits ${openVersions}.` : 'Only a guess.' } : calm
  const note = [verdict.note, `The response reports ${nameUnusual(report)}.`].filter(Boolean).join(' ')
  return { ...calm, note, namesSide: true }
}

interface LineOptions extends ReportOptions {
  /** Whether a frame with nothing unusual has its label. */
  readonly showsLabels: boolean
}

/** A note, such as a broker's reaction, says more than a label. */
const hasRoomForLabel = (verdict: JudgedFrame['verdict']): boolean =>
  verdict === WELL_FORMED || (verdict.level === 'warning' && !verdict.note)

/** The frames with their lines, and the report of the current one. */
export function useReportLines(frames: readonly JudgedFrame[], { current, isBoth, showsLabels }: LineOptions) {
  const [first, last] = [useReport(frames[0]!), useReport(frames.at(-1)!)]
  const reported = useMemo(
    () =>
      frames.map((frame, index): JudgedFrame => {
        const report = index === 0 ? first : last
        if (!report || (!isBoth && index !== current)) return frame
        const unusual = nameUnusual(report)
        const hasLabel = showsLabels && frame.isGuess !== true && (isBoth || hasRoomForLabel(frame.verdict))
        if (!unusual && !hasLabel) return frame
        const verdict = unusual ? withReport(frame, report, isBoth) : frame.verdict
        const line = (
          <Suspense>
            <ReportLine
              report={report}
              document={frame.shown.document}
              place={isBoth ? 'heading' : 'verdict'}
              lacksRecords={frame.lacksRecords === true}
            />
          </Suspense>
        )
        if (!isBoth) return verdict.level === 'ok' || showsLabels ? { ...frame, verdict, report: line } : frame
        const heading = (
          <>
            {frame.heading}
            {line}
          </>
        )
        return { ...frame, verdict, heading }
      }),
    [frames, first, last, current, isBoth, showsLabels],
  )
  return { reported, report: current === 0 ? first : last }
}
