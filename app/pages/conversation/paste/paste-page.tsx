/** The pasted text and its frames on one screen. The frames follow as the text is typed. */
import { type CSSProperties, type ReactNode, useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { createPortal } from 'react-dom'
import { describePrinted, specLabel } from '../../../../codec/index.ts'
import { usePageCommands } from '../../../routing/page-commands.ts'
import { pasteStore, usePaste } from '../../../features/paste/paste-store.ts'
import { InputNotes, lacksBytes } from '../../../features/paste/recognised.tsx'
import { PASTE_FIELD, showPasteBox } from '../../../features/paste/show-paste-box.ts'
import type { Visit } from '../../../routing/router.ts'
import { Button } from '../../../ui/button.tsx'
import { Tabs } from '../../../ui/tabs.tsx'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { documentOf } from '../frame-documents.ts'
import { selectionStore } from '../../../document/selection.ts'
import { type ShownBytes, useDocument } from '../../../document/shown-bytes.ts'
import { FramesPane } from '../frames-pane.tsx'
import { ErrorsBesideFrames, useErrorsBesideFrames } from './errors/errors-beside-frames.tsx'
import { followText, isRetyped, liveStore, restoreEdits, showFaults } from './live-paste.ts'
import { startsEmpty, syncPaste } from './stored-paste.ts'
import { PasteHead } from './paste-head.tsx'
import { PASTE_TABS, usePastePlace } from './paste-place.ts'
import { BoxFoot, Introduction, StartingPoints } from './paste-start.tsx'
import { areRecords, PastedConversation } from './pasted-conversation.tsx'
import { TextEditor } from './text-editor.tsx'
import { TextWithoutBytes } from './text-without-bytes.tsx'
import { pageTitle } from '../../../text/page-title.ts'
import './paste-page.css'

const SPLIT = { name: 'paste-panes', label: 'Width of the request' }

interface FrameViewProps {
  readonly frames: readonly FoundFrame[]
  readonly selected: number
  /** The other frame of its exchange, or the other part of its record. */
  readonly partner: number | undefined
  readonly isStale: boolean
  /** Where the inspector goes, at the foot of the page. */
  readonly inspectorContainer: HTMLElement | null
}

/** The selected frame of a paste and its partner, the request first. */
function FrameView({ frames, selected, partner = selected, isStale, inspectorContainer }: FrameViewProps) {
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
      isStale={isStale}
      onJudged={showFaults}
      wrapInspector={(inspector) => inspectorContainer && createPortal(inspector, inspectorContainer)}
    />
  )
}

function useShown(frame: FoundFrame): ShownBytes {
  const document = documentOf(frame)
  const title = useDocument(document, ({ spec }) => specLabel(spec))
  return useMemo(() => ({ document, title }), [document, title])
}

const NO_FRAMES: readonly FoundFrame[] = []

export function PastePage({ visit }: { readonly visit: Visit }) {
  const [ready, setReady] = useState(() => (startsEmpty(visit) ? visit : undefined))
  // Apply the visit before the first paint, so that another paste is never shown for a moment.
  useLayoutEffect(() => {
    const early = document.querySelector<HTMLTextAreaElement>(`textarea#${PASTE_FIELD}`)?.value
    const stop = syncPaste(visit, () => setReady(visit))
    // It was typed or pasted into the prerendered box.
    if (early) pasteStore.getState().setText(early, true)
    return stop
  }, [visit])
  useLayoutEffect(followText, [visit])
  useEffect(() => {
    document.title = pageTitle({ page: 'paste' })
  }, [])
  return ready === visit ? (
    <LivePaste visit={visit} />
  ) : (
    <main id="main" className="paste-page" tabIndex={-1} data-page="paste" />
  )
}

/**
 * The paste whose frames are on screen. Those of an earlier text stay while the new one is read, and while a byte is
 * half typed.
 */
function useShownPaste() {
  const last = useStore(liveStore, (state) => state.shown)
  const age = usePaste(({ found, text, status }) => {
    if (!last) return 'gone'
    if (found === last.found && status === 'read') return 'current'
    const isTyped = isRetyped(last.text, text)
    if (status === 'reading') return isTyped && found === last.found ? 'waiting' : 'stale'
    return isTyped && found && !lacksBytes(found) ? 'stale' : 'gone'
  })
  return { shown: age === 'gone' ? null : last, age }
}

function LivePaste({ visit }: { readonly visit: Visit }) {
  const { shown: read, age } = useShownPaste()
  const errors = useErrorsBesideFrames(read?.found)
  const shown = errors.areShown ? null : read
  const isEmpty = usePaste(({ status }) => status === 'empty')
  const withoutBytes = usePaste(({ found, status }) =>
    status !== 'empty' &&
    found &&
    (lacksBytes(found) || (found.explanation && (found.frames.length === 0 || errors.areShown)))
      ? found
      : null,
  )
  const frames = shown?.found?.frames ?? NO_FRAMES
  const selected = usePaste((state) => Math.min(state.selected, frames.length - 1))
  const pairs = useMemo(() => partnersOf(frames), [frames])
  const [foot, setFoot] = useState<HTMLElement | null>(null)
  const [actions, setActions] = useState<HTMLElement | null>(null)
  const frame = frames[selected]
  const current = frame && documentOf(frame)
  const hasRecords = areRecords(frames)
  const isAbsent = frame?.printed?.record[frame.printed.part] === null
  const rowCount = frames.length - pairs.size / 2
  const [place, go] = usePastePlace(visit)
  const [panel, setPanel] = useState<HTMLElement | null>(null)
  const hasSequence = frames.length > 1 && !hasRecords
  const [hasFindings, setHasFindings] = useState(false)
  const views = PASTE_TABS.filter(({ id }) => id !== 'findings' || hasFindings)
  const { id: view, title: viewTitle } = views.find(({ id }) => id === place.tab && hasSequence) ?? PASTE_TABS[0]
  const showsSequence = view !== 'frames'
  const sequence = panel ? { panel, view } : undefined
  usePageCommands(
    useMemo(
      () => ({
        undo: (redo: boolean) => (redo ? current?.redo() === true : current?.undo() === true || restoreEdits()),
      }),
      [current],
    ),
  )
  // Set the focus here: this page's code can load after the router has looked for its heading.
  useLayoutEffect(() => {
    const { status, isTyping, text } = pasteStore.getState()
    const box = document.getElementById(PASTE_FIELD)
    if (box instanceof HTMLTextAreaElement && isTyping) box.setSelectionRange(text.length, text.length)
    if (status === 'empty' || isTyping) box?.focus()
    else document.querySelector<HTMLElement>('main h1')?.focus({ preventScroll: true })
    pasteStore.setState({ isTyping: false })
  }, [])
  return (
    <div className={frame ? 'column is-fixed' : 'column'}>
      <main
        id="main"
        className={isEmpty ? 'paste-page is-start' : 'paste-page live-paste'}
        tabIndex={-1}
        data-page="paste"
        data-age={age}
      >
        {isEmpty ? (
          <Introduction />
        ) : (
          <PasteHead shown={age === 'stale' ? null : shown} frames={frames} selected={selected} rowCount={rowCount}>
            {hasSequence && (
              <Tabs
                className="capture-tabs"
                label="Views"
                panel="main"
                tabs={views}
                value={view}
                onChange={(tab) => go(tab)}
              />
            )}
            <span ref={setActions} className="paste-save" />
          </PasteHead>
        )}
        <TextEditor shown={shown} hasList={rowCount > 1 || hasRecords}>
          {isEmpty && <BoxFoot />}
        </TextEditor>
        <Notes>{read?.found && <ErrorsBesideFrames found={read.found} {...errors} />}</Notes>
        {(frames.length > 1 || hasRecords) && (
          <div className="paste-side" style={{ '--rows': rowCount } as CSSProperties}>
            <PastedConversation
              frames={frames}
              pairs={pairs}
              selected={selected}
              sequence={sequence}
              place={place}
              go={go}
              actions={actions}
              onFindings={setHasFindings}
            />
          </div>
        )}
        {isEmpty && <StartingPoints />}
        {withoutBytes && <TextWithoutBytes found={withoutBytes} />}
        {showsSequence && <div ref={setPanel} className="paste-sequence" role="tabpanel" aria-label={viewTitle} />}
        {isAbsent && <p className="paste-absent paste-note">{describePrinted(frame.printed)}</p>}
        {frame && !showsSequence && !isAbsent && (
          <FrameView
            frames={frames}
            selected={selected}
            partner={pairs.get(selected)}
            isStale={age === 'stale'}
            inspectorContainer={foot}
          />
        )}
      </main>
      <div ref={setFoot} className="inspector-container" />
    </div>
  )
}

function Notes({ children }: { readonly children: ReactNode }) {
  const isEmpty = usePaste((state) => state.status === 'empty')
  const hasSecrets = usePaste((state) => state.hasSecrets)
  const hasDiscarded = useStore(liveStore, ({ discarded }) => discarded.length > 0)
  const undo = (): void => {
    restoreEdits()
    showPasteBox()
  }
  return (
    <div id="paste-found" className="paste-found" aria-live="polite">
      {hasDiscarded && (
        <p className="paste-line">
          Changing the text discarded your edits to a frame.
          <Button variant="line" onClick={undo}>
            Undo text change
          </Button>
        </p>
      )}
      {children}
      <InputNotes />
      {hasSecrets && !isEmpty && (
        <p className="paste-note">Not added to recent documents: it holds a password or a token.</p>
      )}
    </div>
  )
}

/** The index of the other frame of each exchange, or the other part of each record, from both sides. */
function partnersOf(frames: readonly FoundFrame[]): ReadonlyMap<number, number> {
  const partners = new Map<number, number>()
  for (const [index, frame] of frames.entries()) {
    const partner =
      frame.printed && frame.printed.record === frames[index - 1]?.printed?.record ? index - 1 : frame.partner
    if (partner !== undefined) partners.set(index, partner).set(partner, index)
  }
  return partners
}
