/** The selected frame of a paste beside its partner, or the selected record below its table. */
import { Suspense, useCallback, useEffect, useLayoutEffect, useMemo } from 'react'
import { createPortal } from 'react-dom'
import { describePrinted, specLabel } from '../../../../codec/index.ts'
import { selectionStore } from '../../../document/selection.ts'
import { type ShownBytes, useDocument } from '../../../document/shown-bytes.ts'
import type { PeerFrame } from '../../../features/compare/compare-menu.tsx'
import { type Paste, usePaste } from '../../../features/paste/paste.ts'
import type { FoundFrame, InputResult, PasteItem } from '../../../workers/paste-types.ts'
import { FramesPane } from '../frames-pane.tsx'
import { ApiQuestion, PastedRecords } from '../lazy-parts.ts'
import { isPair } from './describe-paste.ts'
import { isFrameTheSubject } from './find-in-paste.ts'
import { goToConversation } from './open-conversation.ts'
import { useReports } from './use-reports.tsx'

const MAX_PEERS = 8
const LOCK_REASON = 'This frame is out of date. Finish or undo your change to the text first.'
const SPLIT = { name: 'paste-panes', label: 'Width of the request' }
const PAIR_ITEMS = [{ label: 'Open as a conversation', onSelect: goToConversation }]

interface SelectedFrameProps {
  readonly found: InputResult
  readonly item: PasteItem
  readonly selected: number
  readonly isStale: boolean
  /** Whether the next reading of the text will replace the frames, so that an edit of them would be lost. */
  readonly isLocked: boolean
  /** Gets the frames whose verdict is final. */
  readonly onJudged: (shown: readonly ShownBytes[]) => void
  /** Where the inspector goes, at the foot of the page. */
  readonly inspectorContainer: HTMLElement | null
}

export function SelectedFrame(props: SelectedFrameProps) {
  const { found, item, selected } = props
  const { frames } = found
  const { printed } = frames[selected]!
  const otherPart = [selected - 1, selected + 1].find((at) => printed && frames[at]?.printed?.record === printed.record)
  const partner = item.partner ?? otherPart ?? selected
  const [left, right] = [Math.min(selected, partner), Math.max(selected, partner)]
  const hasTable = printed !== undefined || item.count > 1
  return (
    <>
      <Suspense>{hasTable && <PastedRecords frames={frames} run={item} shown={right} />}</Suspense>
      {printed?.record[printed.part] === null ? (
        <p className="paste-absent paste-note">{describePrinted(printed)}</p>
      ) : (
        <Sides {...props} left={left} right={right} />
      )}
    </>
  )
}

function Sides(props: SelectedFrameProps & Readonly<Record<'left' | 'right', number>>) {
  const { found, selected, left, right, isStale, isLocked, onJudged, inspectorContainer } = props
  const paste = usePaste()
  const { frames } = found
  const [first, second] = [useShown(frames[left]!, isLocked), useShown(frames[right]!, isLocked)]
  const shown = useMemo(() => (left === right ? [first] : [first, second]), [left, right, first, second])
  useEffect(() => {
    const { selected: field, clear } = selectionStore.getState()
    if (field?.document !== (selected === left ? first : second).document.id) clear()
  }, [first, second, selected, left])
  // "Decode as" applies to the frame that was used last.
  const onCurrent = useCallback((index: number) => paste.select(index === 0 ? left : right), [paste, left, right])
  return (
    <FramesPane
      frames={left === right ? [frames[left]!] : [frames[left]!, frames[right]!]}
      shown={shown}
      current={selected === left ? 0 : 1}
      onCurrent={onCurrent}
      split={SPLIT}
      isStale={isStale}
      isSubject={isFrameTheSubject(paste)}
      prefersBoth={isPair(found)}
      menuItems={isPair(found) ? PAIR_ITEMS : []}
      listPeers={() => listPeers(paste, found, selected)}
      Question={ApiQuestion}
      onJudged={onJudged}
      useReports={useReports}
      wrapInspector={(inspector) => inspectorContainer && createPortal(inspector, inspectorContainer)}
    />
  )
}

/** The other frames of the selected one's API and side, with their edits. */
function listPeers(paste: Paste, { frames, items }: InputResult, selected: number): PeerFrame[] {
  const { withEdits } = paste.documents
  const { apiKey, side } = withEdits(frames[selected]!).spec
  const peers = items.flatMap(({ kind, index, ranges: [range] }, position) => {
    if (kind !== 'frame' || index === selected || apiKey === undefined) return []
    const { spec } = withEdits(frames[index]!)
    return spec.apiKey === apiKey && spec.side === side ? { index, range, position } : []
  })
  const text = paste.showText()
  return peers.slice(0, MAX_PEERS).map(({ index, range, position }) => ({
    label: range ? `The frame in line ${text.linesOf(range)[0]}` : `Frame ${position + 1}`,
    source: paste.documents.of(frames[index]!).source(),
    isEarlier: index < selected,
  }))
}

function useShown(frame: FoundFrame, isLocked: boolean): ShownBytes {
  const document = usePaste().documents.of(frame)
  useLayoutEffect(() => {
    if (!isLocked) return undefined
    document.store.setState({ lockReason: LOCK_REASON })
    return () => document.store.setState({ lockReason: undefined })
  }, [document, isLocked])
  const title = useDocument(document, ({ spec }) => specLabel(spec))
  const topicNames = useDocument(document, ({ layout }) => layout.subject.topicNames)
  return useMemo(() => ({ document, title, topicNames, unfoldsHeader: true }), [document, title, topicNames])
}
