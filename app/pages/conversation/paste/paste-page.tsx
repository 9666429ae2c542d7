/** The decode page: the pasted text, the list of what was found in it, and the selected item. They follow as the text is typed. */
import { Suspense, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { createStore } from 'zustand/vanilla'
import type { ShownBytes } from '../../../document/shown-bytes.ts'
import { startPaste } from '../../../features/paste/active-paste.ts'
import { countMessages, findSelectedItem } from '../../../features/paste/paste-items.ts'
import { type Paste, PasteProvider, usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { InputNotes, lacksBytes } from '../../../features/paste/recognised.tsx'
import { PASTE_FIELD, showPasteBox } from '../../../features/paste/show-paste-box.ts'
import { isRetyped } from '../../../features/paste/text-change.ts'
import { type PageCommands, usePageCommands } from '../../../routing/page-commands.ts'
import type { Visit } from '../../../routing/router.ts'
import { pageTitle } from '../../../text/page-title.ts'
import { Button } from '../../../ui/button.tsx'
import { asPage, lazyPart } from '../../../ui/lazy-part.tsx'
import { ItemList, loadPastedConversation, PastedConversation } from '../lazy-parts.ts'
import { hasList } from './describe-paste.ts'
import { useClientChoiceWhile } from './errors/client-choice.tsx'
import { MAX_LISTED_FRAMES, useEarlyFind } from './find-in-paste.ts'
import { appendText, findBox, keepFocusThroughSteps, replaceByFiles } from './insert-text.ts'
import { namesConversation } from './linked-paste.ts'
import { goToConversation, isConversation } from './open-conversation.ts'
import { PasteHead } from './paste-head.tsx'
import { BoxFoot, Introduction, StartingPoints } from './paste-start.tsx'
import { SelectedFrame } from './selected-frame.tsx'
import { PasteStorageNotice, StorageLine } from './storage-line.tsx'
import { pasteOf, startsEmpty, syncPaste } from './sync-paste.ts'
import { TextEditor } from './text-editor.tsx'
import { TextWithoutBytes } from './text-without-bytes.tsx'
import { forgetOldAnnouncements } from './use-announcement.ts'
import './paste-page.css'

const SelectedError = lazyPart(
  async () => (await import('./errors/error-answers.tsx')).loadSelectedError(),
  'The explanation',
)

const listCommands = (paste: Paste): PageCommands => ({
  undo: (isRedo) => (isRedo ? paste.history.redo() : paste.history.undo()),
  paste: (text) => appendText(paste, text),
  openFiles: (files) => replaceByFiles(paste, files),
})

export function PastePage({ visit }: { readonly visit: Visit }) {
  const [paste] = useState(() => pasteOf(visit))
  return (
    <PasteProvider value={paste}>
      <PasteViews visit={visit} />
    </PasteProvider>
  )
}

function PasteViews({ visit }: { readonly visit: Visit }) {
  const paste = usePaste()
  const [view, setView] = useState<'waiting' | 'text' | 'conversation'>(() => (startsEmpty(visit) ? 'text' : 'waiting'))
  const [lacksText, setLacksText] = useState(false)
  // Apply the visit before the first paint, so that another paste is never shown for a moment.
  useLayoutEffect(() => {
    const early = findBox()?.value
    const wantsConversation = namesConversation()
    let hasLeft = false
    const showConversation = async (): Promise<void> => {
      const isThere = isConversation(paste.state)
      const page = isThere ? await loadPastedConversation() : undefined
      if (hasLeft) return
      page?.openConversation(paste, visit)
      setLacksText(!isThere)
      setView(page ? 'conversation' : 'text')
    }
    const stop = syncPaste(
      paste,
      visit,
      () => wantsConversation || setView('text'),
      () => wantsConversation && void showConversation(),
    )
    // It was typed or pasted into the prerendered box.
    if (early) startPaste(early, paste)
    return () => {
      hasLeft = true
      stop()
    }
  }, [paste, visit])
  useLayoutEffect(() => (view === 'text' ? keepFocusThroughSteps(paste) : undefined), [paste, view])
  useLayoutEffect(() => forgetOldAnnouncements(paste), [paste])
  useEarlyFind(paste)
  const isLong = usePasteState(({ pastedFrames }) => pastedFrames > (lacksText ? 1 : MAX_LISTED_FRAMES))
  useLayoutEffect(() => {
    if (isLong && view === 'text') goToConversation()
  }, [isLong, view])
  useEffect(() => {
    if (view === 'text') document.title = pageTitle({ page: 'paste' })
  }, [view])
  if (view === 'conversation')
    return (
      <Suspense fallback={asPage(null)}>
        <PastedConversation visit={visit} />
      </Suspense>
    )
  if (view === 'text' && !isLong) return <TextView lacksText={lacksText} isTyping={visit.handover.isTyping === true} />
  return (
    <main id="main" className="paste-page" tabIndex={-1} data-page="paste">
      <InputNotes showsBytes={false} />
    </main>
  )
}

/**
 * The paste whose frames are on screen. Those of an earlier text stay while the new one is read, and while a byte is
 * half typed.
 */
function useShownPaste() {
  const paste = usePaste()
  const last = usePasteState(({ lastRead }) => lastRead)
  const age = usePasteState(({ found, text, status }) => {
    if (!last) return 'gone'
    if (found === last.found && status === 'read') return 'current'
    const isTyped = isRetyped(paste.showText(last).text, text)
    if (status === 'reading') return isTyped && found === last.found ? 'waiting' : 'stale'
    return isTyped && found && !lacksBytes(found) ? 'stale' : 'gone'
  })
  return { shown: age === 'gone' ? null : last, age }
}

/** The frames on screen that have a fault. The pane reports them, and the text marks them. */
function createFaults() {
  const store = createStore<readonly ShownBytes[]>()(() => [])
  const onJudged = (judged: readonly ShownBytes[]): void => {
    const faulty = judged.filter(({ fault }) => fault)
    if (faulty.length + store.getState().length > 0) store.setState(faulty, true)
  }
  return { store, onJudged }
}

interface TextViewProps {
  /** Whether the URL names a conversation whose text this browser does not have. */
  readonly lacksText: boolean
  readonly isTyping: boolean
}

function TextView({ lacksText, isTyping }: TextViewProps) {
  const paste = usePaste()
  const [faults] = useState(createFaults)
  const { shown, age } = useShownPaste()
  const found = shown?.found
  const isEmpty = usePasteState(({ status }) => status === 'empty')
  const withoutBytes = usePasteState((now) =>
    now.found?.items.length === 0 && lacksBytes(now.found) ? now.found : null,
  )
  const item = usePasteState((now) => findSelectedItem(found?.items ?? [], now))
  const selected = usePasteState((now) => now.selected)
  const [foot, setFoot] = useState<HTMLElement | null>(null)
  const frame = item && item.kind !== 'error' ? found?.frames[selected] : undefined
  useClientChoiceWhile(found?.explanation !== undefined)
  usePageCommands(useMemo(() => listCommands(paste), [paste]))
  // Set the focus here: this page's code can load after the router has looked for its heading.
  useLayoutEffect(() => {
    const { status, text } = paste.state
    const box = document.getElementById(PASTE_FIELD)
    if (box instanceof HTMLTextAreaElement && isTyping) box.setSelectionRange(text.length, text.length)
    if (status === 'empty' || isTyping) box?.focus()
    else document.querySelector<HTMLElement>('main h1')?.focus({ preventScroll: true })
  }, [paste, isTyping])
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
          <PasteHead shown={age === 'stale' ? null : shown} frame={age === 'stale' ? undefined : frame} />
        )}
        {isEmpty && lacksText && (
          <p className="paste-missing" role="status">
            This URL names a view of a pasted text that this browser does not have. Paste the text to continue.
          </p>
        )}
        <TextEditor shown={shown} isTyped={isTyping} item={item} faults={faults.store}>
          {isEmpty && <BoxFoot />}
        </TextEditor>
        <StorageLine className="is-below-text" hasBox />
        <Suspense>{found && item && hasList(found) && <ItemList shown={shown} selected={item} />}</Suspense>
        <Notes showsBytes={item?.kind !== 'error'} />
        {isEmpty && <StartingPoints />}
        {withoutBytes && <TextWithoutBytes found={withoutBytes} />}
        {found?.explanation && item?.kind === 'error' && (
          <Suspense>
            <SelectedError explanation={found.explanation} index={item.index} hasFrames={countMessages(found) > 0} />
          </Suspense>
        )}
        {found && item && frame && (
          <SelectedFrame
            found={found}
            item={item}
            selected={selected}
            isStale={age === 'stale'}
            isLocked={age !== 'current'}
            onJudged={faults.onJudged}
            inspectorContainer={foot}
          />
        )}
      </main>
      <div ref={setFoot} className="inspector-container" />
    </div>
  )
}

function Notes({ showsBytes }: { readonly showsBytes: boolean }) {
  const paste = usePaste()
  const hasDiscarded = usePasteState(({ discarded }) => discarded !== undefined)
  const undo = (): void => {
    paste.undoDiscarding()
    showPasteBox()
  }
  return (
    <div id="paste-found" className="paste-found" aria-live="polite">
      {hasDiscarded && (
        <p className="paste-line">
          A frame that you edited is no longer in the text. Recent documents keeps it.
          <Button variant="line" onClick={undo}>
            Undo text change
          </Button>
        </p>
      )}
      <InputNotes showsBytes={showsBytes} />
      <PasteStorageNotice />
    </div>
  )
}
