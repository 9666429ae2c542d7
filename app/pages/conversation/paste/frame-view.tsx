/** The selected frame of a paste and its partner, the request first. */
import { useCallback, useEffect, useMemo } from 'react'
import { createPortal } from 'react-dom'
import { specWords } from '../../../../codec/index.ts'
import { selectionStore } from '../../../document/selection.ts'
import { useDocument, type ShownBytes } from '../../../document/shown-bytes.ts'
import { pasteStore } from '../../../features/paste/paste-store.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { documentOf } from '../frame-documents.ts'
import { FramesPane } from '../frames-pane.tsx'
import { showFaults } from './live-paste.ts'

const SPLIT = { name: 'paste-panes', label: 'Width of the request' }

interface FrameViewProps {
  readonly frames: readonly FoundFrame[]
  readonly selected: number
  /** The other frame of its exchange, or the other part of its record. */
  readonly partner: number | undefined
  /** Where the inspector goes, at the foot of the page. */
  readonly inspectorContainer: HTMLElement | null
}

export function FrameView({ frames, selected, partner = selected, inspectorContainer }: FrameViewProps) {
  const [left, right] = [Math.min(selected, partner), Math.max(selected, partner)]
  const [first, second] = [useShown(frames[left]!), useShown(frames[right]!)]
  const shown = useMemo(() => (left === right ? [first] : [first, second]), [left, right, first, second])
  useEffect(() => {
    const { selected: field, clear } = selectionStore.getState()
    if (!shown.some(({ document }) => document.id === field?.document)) clear()
  }, [shown])
  // Undo and "Decode as" apply to the frame that was used last.
  const onCurrent = useCallback(
    (index: number) => pasteStore.getState().select(index === 0 ? left : right),
    [left, right],
  )
  return (
    <FramesPane
      frames={left === right ? [frames[left]!] : [frames[left]!, frames[right]!]}
      shown={shown}
      current={selected === left ? 0 : 1}
      onCurrent={onCurrent}
      split={SPLIT}
      onJudged={showFaults}
      wrapInspector={(inspector) => inspectorContainer && createPortal(inspector, inspectorContainer)}
    />
  )
}

function useShown(frame: FoundFrame): ShownBytes {
  const document = documentOf(frame)
  const title = useDocument(document, ({ spec }) => specWords(spec))
  return useMemo(() => ({ document, title }), [document, title])
}
