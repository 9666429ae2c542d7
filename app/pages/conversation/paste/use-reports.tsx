/** Shows first what pasted frames report: what is unusual in a response, or else each frame's label. */
import { useEffect, useEffectEvent } from 'react'
import { type FrameReport, specLabel } from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { LOW, NARROW, useMedia } from '../../../ui/use-media.ts'
import { titleOfCause } from '../../../text/hedged-cause.ts'
import { selectOnArrival } from '../../../viewer/diagnosis/select-on-arrival.ts'
import type { JudgedFrame } from '../../../viewer/diagnosis/use-verdicts.ts'
import type { ReportOptions } from '../frames-pane.tsx'
import { useReportLines } from '../use-report-lines.tsx'
import { hasList } from './describe-paste.ts'
import { useAnnouncement } from './use-announcement.ts'

export function useReports(frames: readonly JudgedFrame[], { current, isBoth }: ReportOptions): readonly JudgedFrame[] {
  const isInList = usePasteState(({ found }) => found !== null && hasList(found))
  const showsLabels = !useMedia(NARROW) && !isInList
  const { reported, report } = useReportLines(frames, { current, isBoth, showsLabels })
  useArrivalOnError(frames[current]!, report)
  useCauseAnnouncement([frames[current]!, ...frames])
  return reported
}

/** The frames that have had their chance: a later change of tab, or the focus in their pane, must select nothing. */
const arrived = new WeakSet<ByteDocument>()

/** Opens a response on its first error, once it is known that no mismatch comes before that. */
function useArrivalOnError(frame: JudgedFrame, report: FrameReport | undefined): void {
  const { shown, partner, isPending, isStale, mismatches } = frame
  const { document } = shown
  const paste = usePaste()
  const arrive = useEffectEvent((): void => {
    const isFirstSight = !arrived.has(document)
    for (const one of [document, partner]) if (one) arrived.add(one)
    const error = report?.errors[0]
    if (!isFirstSight || !error || error.isRoutine || mismatches || paste.state.isTyped) return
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
