/** The Present dialog: a frame's Fields view in full screen, which explains one field at a time. */
import { useEffect, useEffectEvent, useRef, type ComponentRef, type KeyboardEvent } from 'react'
import { formatNumber, captionFor } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutWith, useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { IconButton } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { describeCell } from '../../viewer/fields/describe-cell.ts'
import { countCells, locateCell } from '../../viewer/fields/field-lines.ts'
import { FieldsView } from '../../viewer/fields/fields-view.tsx'
import { FieldDetails } from '../../viewer/fields/figure.tsx'
import { useFrameFields } from '../../viewer/fields/pane-fields.tsx'
import { FramesLegend } from '../../viewer/legend.tsx'
import './presentation.css'

/** Presenter remotes send Page Up and Page Down. */
const STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  PageDown: 1,
  ']': 1,
  ' ': 1,
  ArrowLeft: -1,
  PageUp: -1,
  '[': -1,
}

interface PresentationProps {
  readonly shown: readonly ShownBytes[]
  /** The index of the presented frame. */
  readonly frame: number
  readonly onFrame: (frame: number) => void
  readonly onClose: () => void
}

export function Presentation({ shown, frame, onFrame, onClose }: PresentationProps) {
  const { document } = shown[frame]!
  const caption = useDocument(document, ({ spec, layout }) => captionFor(spec, layout))
  // Escape in an editor only ends the edit.
  const close = (): void => {
    if (!window.document.activeElement?.closest('.field-editor')) onClose()
  }
  return (
    <Dialog title={caption} shape="wide" onClose={close}>
      {shown.length > 1 && (
        <div className="presentation-frames">
          <Segmented
            label="What to present"
            options={shown.map(({ title }, index) => ({ value: String(index), label: title }))}
            value={String(frame)}
            onChange={(value) => onFrame(Number(value))}
          />
        </div>
      )}
      <Stage key={document.id} {...shown[frame]!} />
    </Dialog>
  )
}

function Stage({ document, title }: ShownBytes) {
  const fields = useFrameFields(document)
  const { lines, selected = '' } = fields
  const view = useRef<ComponentRef<typeof FieldsView>>(null)
  const layout = useDocument(document, (state) => layoutWith(state, selected))
  const position = locateCell(lines, fields.selected)
  const line = position && lines[position.line]!
  const number = position ? countCells(lines.slice(0, position.line)) + position.index + 1 : 0
  const count = countCells(lines)
  const start = useEffectEvent(() => {
    view.current?.focus()
    if (selectionStore.getState().selected?.document !== document.id) view.current?.step(1)
  })
  useEffect(() => {
    start()
  }, [])
  const onKey = (event: KeyboardEvent): void => {
    const { key, target, ctrlKey, metaKey, altKey } = event
    if (!(target instanceof Element) || target.closest('.field-editor') || altKey) return
    // The page's shortcuts are off while a dialog is open.
    if (ctrlKey || metaKey) return view.current?.onUndoKey(event)
    const by = STEPS[key]
    if (by === undefined || (key === ' ' && target instanceof HTMLButtonElement)) return
    event.preventDefault()
    view.current?.step(by)
  }
  return (
    <div className="presentation" onKeyDownCapture={onKey}>
      <FieldsView {...fields} ref={view} label={`${title} fields`} scrolls />
      {position ? <FieldDetails layout={layout} row={layout.row(selected)} /> : <div className="field-details" />}
      <div className="presentation-controls">
        <FramesLegend frames={[{ document }]} hasMarks />
        <p role="status">
          {line &&
            `${describeCell(line, line.rows[position.index]!).name}, field ${formatNumber(number)} of ${formatNumber(count)}`}
        </p>
        <IconButton
          icon="left"
          label="Previous field (Left arrow)"
          disabled={number <= 1}
          onClick={() => view.current?.step(-1)}
        />
        <IconButton
          icon="right"
          label="Next field (Right arrow)"
          disabled={number >= count}
          onClick={() => view.current?.step(1)}
        />
      </div>
    </div>
  )
}
