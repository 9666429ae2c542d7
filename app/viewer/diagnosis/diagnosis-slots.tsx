/** The places of a diagnosis in a frame's pane. Their content is loaded when it is first shown. */
import { Suspense, useLayoutEffect, useRef, useState } from 'react'
import { formatQuantity } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import type { JudgedState } from './assess-state.ts'
import { listOtherExplanations, listRemarks } from './remarks.ts'
import { type JudgedFrame, nameReader, SEARCHING } from './use-verdicts.ts'
import { needsCard, WELL_FORMED } from './verdict.ts'
import './mistakes.css'

const DiagnosisPanel = lazyPart(async () => (await import('./diagnosis-panel.tsx')).DiagnosisPanel, 'The diagnosis')

interface SlotProps {
  readonly frame: JudgedFrame
}

/** The causes. While those of the next keystroke's bytes are looked for, it keeps its height, so that the tree does not jump. */
export function Diagnosis({ frame }: SlotProps) {
  const box = useRef<HTMLDivElement>(null)
  const height = useRef(0)
  const isSearching = frame.verdict === SEARCHING
  useLayoutEffect(() => {
    const element = box.current!
    element.style.height = isSearching ? `${height.current}px` : ''
    if (isSearching) return void DiagnosisPanel.preload()
    const observer = new ResizeObserver(() => (height.current = element.offsetHeight))
    observer.observe(element)
    return () => observer.disconnect()
  }, [isSearching])
  return (
    <div ref={box} className="diagnosis-box">
      <Suspense>{!isSearching && <DiagnosisPanel frame={frame} />}</Suspense>
    </div>
  )
}

/** Names what there is to say beyond the verdict; undefined if there is nothing. */
function nameRemarks(frame: JudgedFrame, state: JudgedState): string | undefined {
  const { verdict, diagnosis, failure, isGuess, alternatives } = frame
  if (verdict === WELL_FORMED && diagnosis === null && failure === null) return undefined
  if (verdict.hasPlaceholders) return 'Why brokers reject it'
  if (failure !== null) return 'The diagnosis failed'
  const { length } = listRemarks(frame, state)
  const hasOthers = listOtherExplanations(frame, state).length > 0 || (isGuess === true && alternatives !== undefined)
  if (length === 0) return hasOthers ? 'Other ways to decode it' : undefined
  return (
    formatQuantity(length, verdict.fault ? 'more remark' : 'remark') +
    (hasOthers ? ', and other ways to decode it' : '')
  )
}

/**
 * The same panel for a frame without mistakes. It is folded below the tree, because warnings come and go while a value is
 * typed. On a phone, whose bar has no room for the verdict's sentence and fix, a warning is always open.
 */
export function Remarks({ frame }: SlotProps) {
  const { shown, verdict, diagnoses, isStale } = frame
  const isWithheld = diagnoses === 'never' || isStale === true
  const name = useDocument(shown.document, (state) => (isWithheld ? undefined : nameRemarks(frame, state)))
  const isPhone = useMedia(NARROW)
  const [isOpen, setOpen] = useState(false)
  const panel = (
    <Suspense>
      <DiagnosisPanel frame={frame} />
    </Suspense>
  )
  if (isPhone && needsCard(verdict) && !frame.mismatches && !isWithheld) return <div className="remarks">{panel}</div>
  const isUntold = isPhone && (verdict.note ?? verdict.fault ?? frame.report) !== undefined && !verdict.hasPlaceholders
  if (name === undefined && !isUntold) return null
  return (
    <div className={verdict.hasPlaceholders ? 'remarks is-calm' : 'remarks'}>
      {isUntold && (
        <p>
          <Phrase>
            {verdict.title} {verdict.note}{' '}
          </Phrase>
          {frame.report}
        </p>
      )}
      {name !== undefined && (
        <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>{name}</summary>
          {isOpen && panel}
        </details>
      )}
    </div>
  )
}

/** Says which reading of a pasted frame with a certain cause is shown, and offers the other one. */
export function MeantNote({ frame }: SlotProps) {
  const { shown, toggleMeant } = frame
  if (!toggleMeant || !shown.mistakes?.every(({ hedge }) => !hedge) || !frame.verdict.fix) return null
  const asRead = `${nameReader(frame)} reads it`
  return (
    <p className="meant-note">
      <Phrase>Colours and fields show the frame as {shown.meant ? 'it was meant' : asRead}. </Phrase>
      <button type="button" onClick={toggleMeant}>
        {shown.meant ? `Show how ${asRead}` : 'Show it as it was meant'}
      </button>
    </p>
  )
}
