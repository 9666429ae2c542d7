/** What the conversion of A or B to another version lost or made up. */
import { useState } from 'react'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { isEditorStep, stepsOf } from '../../features/compare/convert-frame.ts'
import { describeSteps, type SteppedFrame } from '../../text/version-step.ts'
import { Notice } from '../../ui/notice.tsx'
import type { Slot } from './comparison.ts'

function useSteppedFrame(document: ByteDocument): SteppedFrame {
  const bytes = useDocument(document, (state) => state.bytes)
  const { side = 'request', version } = useDocument(document, (state) => state.spec)
  const step = stepsOf(bytes).at(-1)
  return { side, bytes, step: step && step.to.version === version && !isEditorStep(step) ? step : undefined }
}

export function StepNotice({ a, b }: Readonly<Record<Slot, ByteDocument>>) {
  const frames = [useSteppedFrame(a), useSteppedFrame(b)]
  const [dismissed, setDismissed] = useState<readonly SteppedFrame['step'][]>([])
  const text = describeSteps(
    frames.filter(({ step }) => !dismissed.includes(step)),
    { isStored: false },
  )
  return <Notice text={text} onDismiss={() => setDismissed(frames.map(({ step }) => step))} />
}
