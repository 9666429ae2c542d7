/** What the conversion of A or B to another version lost or made up. */
import { useState } from 'react'
import type { ByteDocument, DocumentState } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { toldSteps } from '../../features/compare/convert-frame.ts'
import { describeSteps, type SteppedFrame } from '../../text/version-step.ts'
import { Notice } from '../../ui/notice.tsx'
import type { Slot } from './comparison.ts'

const isEdited = ({ unedited }: DocumentState): boolean => unedited !== undefined

function useSteppedFrame(document: ByteDocument): SteppedFrame {
  const bytes = useDocument(document, (state) => state.bytes)
  const { side = 'request', version } = useDocument(document, (state) => state.spec)
  const step = useDocument(document, (state) => state.steps?.at(-1))
  return { side, bytes, step: step && step.to.version === version && !toldSteps.has(step.to) ? step : undefined }
}

export function StepNotice({ a, b }: Readonly<Record<Slot, ByteDocument>>) {
  const frames = [useSteppedFrame(a), useSteppedFrame(b)]
  const isStored = [useDocument(a, isEdited), useDocument(b, isEdited)].includes(true)
  const [dismissed, setDismissed] = useState<readonly unknown[]>([])
  const text = describeSteps(
    frames.filter(({ step }) => !dismissed.includes(step?.to)),
    { isStored },
  )
  return <Notice text={text} onDismiss={() => setDismissed(frames.map(({ step }) => step?.to))} />
}
