/** Shares the diagram of the Sequence tab, or a range of its steps: as a picture, or as Mermaid text. */
import { useEffect, useMemo, useState } from 'react'
import {
  type Diagram,
  formatMermaid,
  formatNumber,
  MAX_EXPORTED_ROWS,
  sequencePicture,
  withUsedLanes,
} from '../../../../codec/index.ts'
import { CopyField } from '../../../features/share/copy-field.tsx'
import { PICTURE_THEMES, PictureActions, Preview, shownTheme } from '../../../features/share/picture-parts.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { Segmented } from '../../../ui/segmented.tsx'
import type { SequenceState } from '../../../workers/conversation/sequence-run.ts'
import { useSequenceControl, useStepRange } from './sequence-store.ts'
import '../../../features/share/share-dialog.css'

const MODES = [
  { value: 'picture', label: 'Picture' },
  { value: 'mermaid', label: 'Mermaid' },
] as const
/** For a long diagram, the default range is this many steps from the selected one. */
const FIRST_STEPS = 30

interface ShareSequenceProps {
  readonly sequence: SequenceState
  readonly onClose: () => void
}

/** The Share dialog for a sequence diagram. */
export function ShareSequence({ sequence, onClose }: ShareSequenceProps) {
  const { count, step } = sequence
  const control = useSequenceControl()
  const [mode, setMode] = useState<(typeof MODES)[number]['value']>('picture')
  const [theme, setTheme] = useState(shownTheme)
  const [caption, setCaption] = useState('')
  const selected = step?.index ?? 0
  const [start, end] =
    useStepRange(sequence) ??
    (count > MAX_EXPORTED_ROWS ? [selected, Math.min(count, selected + FIRST_STEPS) - 1] : [0, count - 1])
  const [from, setFrom] = useState(String(start + 1))
  const [to, setTo] = useState(String(end + 1))
  const [first, last] = [Math.max(1, Math.floor(Number(from))), Math.min(count, Math.floor(Number(to)))]
  const problem = !(last >= first)
    ? 'There is no step in this range.'
    : last - first >= MAX_EXPORTED_ROWS
      ? `At most ${MAX_EXPORTED_ROWS} steps can be shared. Choose fewer, or narrow the diagram with the filter or Follow.`
      : undefined
  const [diagram, setDiagram] = useState<Diagram>()
  useEffect(() => {
    let isCurrent = true
    if (problem === undefined)
      control.send(async (run) => {
        const next = await run.diagram(first - 1, last)
        if (isCurrent) setDiagram(withUsedLanes(next))
      })
    return () => void (isCurrent = false)
  }, [control, first, last, problem])
  const picture = useMemo(() => diagram && sequencePicture(diagram, { theme, caption }), [diagram, theme, caption])
  return (
    <Dialog title="Share the sequence" onClose={onClose}>
      <div className="share-choices">
        <Segmented label="How to share" options={MODES} value={mode} onChange={setMode} />
        {mode === 'picture' && (
          <Segmented label="Picture theme" options={PICTURE_THEMES} value={theme} onChange={setTheme} />
        )}
      </div>
      <div className="share-choices share-options">
        <label>
          From step{' '}
          <input type="number" min={1} max={count} value={from} onChange={({ target }) => setFrom(target.value)} />
        </label>
        <label>
          to step <input type="number" min={1} max={count} value={to} onChange={({ target }) => setTo(target.value)} />
        </label>
        <span>
          of {formatNumber(count)}
          {step && `; step ${formatNumber(step.index + 1)} is selected`}. Shift-click in the diagram selects a range.
        </span>
      </div>
      {problem !== undefined && (
        <p className="share-warning" role="alert">
          {problem}
        </p>
      )}
      {problem === undefined && diagram && mode === 'mermaid' && (
        <CopyField label="Text" text={formatMermaid(diagram)} rows={14} frames={[]} showSecrets={false} />
      )}
      {problem === undefined && picture && mode === 'picture' && (
        <>
          <div className="share-preview" data-picture-theme={theme} tabIndex={0} role="region" aria-label="Preview">
            <Preview {...picture} />
          </div>
          <label className="share-caption">
            Caption <input value={caption} onChange={({ target }) => setCaption(target.value)} />
          </label>
          <PictureActions picture={picture} nameAs={(ending) => `sequence.${ending}`} />
        </>
      )}
    </Dialog>
  )
}
