/** One frame: how it is read, its bytes and its tree beside those of its partner, and what is wrong with it. */
import { useLayoutEffect, useMemo } from 'react'
import { createPortal } from 'react-dom'
import { bareSpec, formatForeign, isBroken, specWords, type Range } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { usePageCommands } from '../../shell/page-commands.ts'
import { useView, viewStore } from '../../ui/view-store.ts'
import { DiagnosisPanel } from '../../viewer/diagnosis/diagnosis-panel.tsx'
import { useDiagnosis } from '../../viewer/diagnosis/use-diagnosis.ts'
import { ReadoutSlot } from '../../viewer/readout-slot.tsx'
import type { FoundFrame, ToldDiagnosis } from '../../workers/paste-types.ts'
import { documentOf } from './frame-documents.ts'
import { PastedFrame } from './pasted-frame.tsx'
import { LeftOut, Others } from './other-candidates.tsx'
import { ShareFrames } from './share-frames.tsx'
import { SpecChoice } from './spec-choice.tsx'

const closeDialog = (): void => viewStore.getState().openDialog(null)

interface FrameViewProps {
  readonly frame: FoundFrame
  /** The request of a response, or the response of a request. */
  readonly partner?: FoundFrame
  /** Where the readout goes, at the foot of the page. */
  readonly place: HTMLElement | null
}

/** The view. Each frame has its own instance. */
export function FrameView({ frame, partner, place }: FrameViewProps) {
  const document = documentOf(frame)
  const { spec, layout, bytes } = useDocument(document, (state) => state)
  const foreign = spec === frame.spec ? frame.foreign : undefined
  const { diagnosis, failure } = useDiagnosis(foreign ? null : bytes, spec)
  const cause = useMemo(() => causeOf(diagnosis), [diagnosis])
  const title = specWords(spec)
  const shown = useMemo((): ShownBytes => ({ document, title, cause }), [document, title, cause])
  const other = useShownPartner(partner && documentOf(partner), document)
  const isSharing = useView((view) => view.dialog === 'share')
  const isGuess = !frame.sure && spec === frame.spec
  useLayoutEffect(() => selectionStore.getState().clear(), [frame])
  usePageCommands(useMemo(() => ({ undo: (redo: boolean) => (redo ? document.redo() : document.undo()) }), [document]))
  const sound = !foreign && !isBroken(diagnosis?.severity)
  const hasOthers = (!frame.sure || !sound) && frame.candidates.length > 0
  const notes = foreign ? (
    <section className="diagnosis is-bad" aria-label="Diagnosis">
      <h3 className="is-whole">Not Kafka. {formatForeign(foreign)}</h3>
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
  return (
    <ShownBytesProvider value={shown}>
      <SpecChoice spec={spec} onChoose={(next) => document.replace({ spec: bareSpec(next) })} />
      <div className={other ? 'pasted is-pair' : 'pasted'}>
        <PastedFrame shown={shown} isGuess={isGuess} partner={other} notes={notes} />
        {other && <PastedFrame shown={other} isGuess={partner?.sure === false} partner={shown} />}
      </div>

      {isSharing && <ShareFrames shown={other ? [shown, other] : [shown]} onClose={closeDialog} />}

      {place && createPortal(<ReadoutSlot shown={other ? [shown, other] : [shown]} />, place)}
    </ShownBytesProvider>
  )
}

/** The partner as its pane draws it. Without a partner, hooks use `besides`. */
function useShownPartner(partner: ByteDocument | undefined, besides: ByteDocument): ShownBytes | undefined {
  const title = useDocument(partner ?? besides, ({ spec }) => specWords(spec))
  return useMemo(() => partner && { document: partner, title }, [partner, title])
}

/** The bytes that caused the error, if they are before the place where reading stops. */
function causeOf(diagnosis: ToldDiagnosis | null): Range | undefined {
  const { rootCause, breaksAt } = diagnosis ?? {}
  if (!rootCause || !breaksAt || rootCause.offset >= breaksAt.offset) return undefined
  return { start: rootCause.offset, end: Math.max(rootCause.end, rootCause.offset + 1) }
}
