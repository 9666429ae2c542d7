/** A frame beside its partner, the request first. Each has its bytes, its tree and its diagnosis. */
import { useEffect, useMemo } from 'react'
import { createPortal } from 'react-dom'
import { formatForeign, isBroken, specWords, type Range } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { pasteStore } from '../../shell/paste/paste-store.ts'
import { Splitter } from '../../ui/splitter.tsx'
import { useView, viewStore } from '../../ui/view-store.ts'
import { DiagnosisPanel } from '../../viewer/diagnosis/diagnosis-panel.tsx'
import { useDiagnosis } from '../../viewer/diagnosis/use-diagnosis.ts'
import { ReadoutSlot } from '../../viewer/readout-slot.tsx'
import type { FoundFrame, ToldDiagnosis } from '../../workers/paste-types.ts'
import { documentOf } from './frame-documents.ts'
import { PastedFrame } from './pasted-frame.tsx'
import { LeftOut, Others } from './other-candidates.tsx'
import { ShareFrames } from './share-frames.tsx'

const closeDialog = (): void => viewStore.getState().openDialog(null)

interface FrameViewProps {
  readonly frames: readonly FoundFrame[]
  readonly selected: number
  /** The request of a response, or the response of a request. */
  readonly partner: number | undefined
  /** Where the inspector goes, at the foot of the page. */
  readonly place: HTMLElement | null
}

export function FrameView({ frames, selected, partner = selected, place }: FrameViewProps) {
  const [left, right] = [Math.min(selected, partner), Math.max(selected, partner)]
  const [first, second] = [useShown(frames[left]!), useShown(frames[right]!)]
  const shown = useMemo(() => (left === right ? [first] : [first, second]), [left, right, first, second])
  const isSharing = useView((view) => view.dialog === 'share')
  useEffect(() => {
    const { selected: field, clear } = selectionStore.getState()
    if (!shown.some(({ document }) => document.id === field?.document)) clear()
  }, [shown])
  /** Undo and "Decode as" apply to the pane that was used last. */
  const pane = (index: number, own: ShownBytes, other?: ShownBytes) => (
    <div
      key={own.document.id}
      className={index === selected ? 'pasted-pane is-current' : 'pasted-pane'}
      onFocus={() => pasteStore.getState().select(index)}
    >
      <DiagnosedFrame frame={frames[index]!} plain={own} partner={other} />
    </div>
  )
  return (
    <ShownBytesProvider value={selected === left ? first : second}>
      <div className="pasted">
        {pane(left, first, shown[1])}
        {left !== right && (
          <Splitter
            key={`after ${first.document.id}`}
            name="paste-panes"
            label="Width of the request"
            orientation="vertical"
          />
        )}
        {left !== right && pane(right, second, first)}
      </div>
      {isSharing && <ShareFrames shown={shown} onClose={closeDialog} />}
      {place && createPortal(<ReadoutSlot shown={shown} />, place)}
    </ShownBytesProvider>
  )
}

function useShown(frame: FoundFrame): ShownBytes {
  const document = documentOf(frame)
  const title = useDocument(document, ({ spec }) => specWords(spec))
  return useMemo(() => ({ document, title }), [document, title])
}

interface DiagnosedFrameProps {
  readonly frame: FoundFrame
  readonly plain: ShownBytes
  readonly partner: ShownBytes | undefined
}

function DiagnosedFrame({ frame, plain, partner }: DiagnosedFrameProps) {
  const { document } = plain
  const { spec, layout, bytes } = useDocument(document, (state) => state)
  const foreign = spec === frame.spec ? frame.foreign : undefined
  const { diagnosis, failure } = useDiagnosis(foreign ? null : bytes, spec, frame.expectedCorrelationId)
  const shown = useMemo((): ShownBytes => ({ ...plain, cause: causeOf(diagnosis) }), [plain, diagnosis])
  const isGuess = !frame.sure && spec === frame.spec
  const sound = !foreign && !isBroken(diagnosis?.severity)
  const hasOthers = (!frame.sure || !sound) && frame.candidates.length > 0
  const notes = foreign ? (
    <section className="diagnosis is-bad" aria-label="Diagnosis">
      <h3 className="is-whole">{formatForeign(foreign)}</h3>
    </section>
  ) : (
    <>
      <DiagnosisPanel
        layout={layout}
        diagnosis={diagnosis && { ...diagnosis, sure: !isGuess }}
        failure={failure}
        onStep={(next) => document.replace(next)}
      >
        {hasOthers ? <Others frame={frame} /> : undefined}
      </DiagnosisPanel>
      {frame.leftOut.length > 0 && <LeftOut paths={frame.leftOut} />}
    </>
  )
  // A value alone is no frame, and the pane itself names its problems.
  const isValue = spec.format === 'reading:record-value'
  return <PastedFrame frame={frame} shown={shown} isGuess={isGuess} partner={partner} notes={!isValue && notes} />
}

/** The bytes that caused the error, if they are before the place where reading stops. */
function causeOf(diagnosis: ToldDiagnosis | null): Range | undefined {
  const { rootCause, breaksAt } = diagnosis ?? {}
  if (!rootCause || !breaksAt || rootCause.offset >= breaksAt.offset) return undefined
  return { start: rootCause.offset, end: Math.max(rootCause.end, rootCause.offset + 1) }
}
