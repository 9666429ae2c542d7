/**
 * Shows first what pasted frames report: a response's errors, or else each frame's label. In Both that ends the frame's
 * heading, and with one frame in view it follows the verdict. An error is no fault of the bytes, so the verdict stays calm.
 */
import { Suspense, useEffect, useEffectEvent, useMemo } from 'react'
import { isBroken, type Layout, outlineFrame, type ReportedError, specLabel } from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { useDocument } from '../../../document/shown-bytes.ts'
import { usePaste } from '../../../features/paste/paste-store.ts'
import { lazyPart } from '../../../ui/lazy-part.tsx'
import { LOW, NARROW, useMedia } from '../../../ui/use-media.ts'
import { titleOfCause } from '../../../viewer/diagnosis/mistakes.ts'
import { selectOnArrival } from '../../../viewer/diagnosis/select-on-arrival.ts'
import type { JudgedFrame } from '../../../viewer/diagnosis/use-verdicts.ts'
import { describeGuess, type FrameVerdict, WELL_FORMED } from '../../../viewer/diagnosis/verdict.ts'
import type { ReportOptions } from '../frames-pane.tsx'
import { hasList } from './describe-paste.ts'
import { liveStore } from './live-paste.ts'
import { useAnnouncement } from './use-announcement.ts'
import './report-line.css'

const ReportLine = lazyPart(async () => (await import('./report-line.tsx')).ReportLine, 'The summary')

const NO_ERRORS: readonly ReportedError[] = []

/** What is known of a well-formed request or response. The values of a malformed one can be misread. */
interface Report {
  readonly layout: Layout
  readonly errors: readonly ReportedError[]
}

function useReport({ shown, verdict, isStale }: JudgedFrame): Report | undefined {
  const layout = useDocument(shown.document, (state) => state.layout)
  const isJudgedSound = verdict.level !== 'error' && isStale !== true
  return useMemo(() => {
    const { side } = layout.subject
    if (!side || !isJudgedSound || layout.problems.some(({ severity }) => isBroken(severity))) return undefined
    return { layout, errors: side === 'response' ? outlineFrame(layout).errors : NO_ERRORS }
  }, [layout, isJudgedSound])
}

/** A warning keeps its verdict, and a note keeps its place. */
function withErrors({ verdict, shown, openVersions }: JudgedFrame, count: number, isBoth: boolean): FrameVerdict {
  if (verdict.level !== 'ok') return verdict
  const calm: FrameVerdict = { ...verdict, isCalm: true, ...(verdict === WELL_FORMED && { title: 'Well-formed.' }) }
  // The page's heading names the guess, and the error needs the room.
  const isGuessNote = verdict.note === describeGuess(shown.document.store.getState().spec, openVersions)
  if (!isBoth) return isGuessNote ? { ...calm, note: openVersions ? `Fits ${openVersions}.` : 'Only a guess.' } : calm
  const note = [verdict.note, `The response reports ${count === 1 ? 'an error' : 'errors'}.`].filter(Boolean).join(' ')
  return { ...calm, note, namesSide: true }
}

export function useReports(frames: readonly JudgedFrame[], { current, isBoth }: ReportOptions): readonly JudgedFrame[] {
  const [first, last] = [useReport(frames[0]!), useReport(frames.at(-1)!)]
  const isInList = usePaste(({ found }) => found !== null && hasList(found))
  const showsLabels = !useMedia(NARROW) && !isInList
  useArrivalOnError(frames[current]!, current === 0 ? first : last)
  useCauseAnnouncement([frames[current]!, ...frames])

  return useMemo(
    () =>
      frames.map((frame, index): JudgedFrame => {
        const report = index === 0 ? first : last
        if (!report || (!isBoth && index !== current)) return frame
        const { errors } = report
        const hasLabel = showsLabels && frame.isGuess !== true && (isBoth || frame.verdict === WELL_FORMED)
        if (errors.length === 0 && !hasLabel) return frame
        const verdict = errors.length > 0 ? withErrors(frame, errors.length, isBoth) : frame.verdict
        const line = (
          <Suspense>
            <ReportLine
              {...report}
              document={frame.shown.document}
              place={isBoth ? 'heading' : 'verdict'}
              lacksRecords={frame.lacksRecords === true}
            />
          </Suspense>
        )
        if (!isBoth) return verdict.level === 'ok' ? { ...frame, verdict, report: line } : frame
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
}

/** The frames that have had their chance: a later change of tab, or the focus in their pane, must select nothing. */
const arrived = new WeakSet<ByteDocument>()

/** Opens a response on its first error, once it is known that no mismatch comes before that. */
function useArrivalOnError(frame: JudgedFrame, report: Report | undefined): void {
  const { shown, partner, isPending, isStale, mismatches } = frame
  const { document } = shown
  const arrive = useEffectEvent((): void => {
    const isFirstSight = !arrived.has(document)
    for (const one of [document, partner]) if (one) arrived.add(one)
    const error = report?.errors[0]
    if (!isFirstSight || !error || error.isRoutine || mismatches || liveStore.getState().isTyped) return
    // There, the field would be out of sight, or would scroll the text away.
    const scrollsAsWhole = [NARROW, LOW].some((query) => matchMedia(query).matches)
    if (!scrollsAsWhole) selectOnArrival(document, partner, report.layout.path(error.row))
  })
  useEffect(() => {
    if (!isPending && !isStale) arrive()
  }, [document, isPending, isStale])
}

/** The verdict says only that a frame is malformed. Others see its API in the heading, and its cause above the tree. */
function useCauseAnnouncement(frames: readonly JudgedFrame[]): void {
  const broken = frames.find(({ verdict, foreign }) => verdict.mistakes?.[0] && foreign === undefined)
  const document = broken?.shown.document
  const mistake = broken?.verdict.mistakes?.[0]
  const name = document && specLabel(document.store.getState().spec)
  useAnnouncement(document, mistake && `${name}. ${titleOfCause(mistake)}.`)
}
