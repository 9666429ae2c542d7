/** The compare page: two inputs, and below them two frames or the clients of captures. */
import { createRef, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { getApi } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { type OpenPage, OpenPages } from '../../document/open-pages.ts'
import { writeTopicNames } from '../../document/topic-names.ts'
import { currentEntry, currentUrl } from '../../routing/browser-history.ts'
import { ClientComparison } from '../../features/compare/clients.tsx'
import { Conversation } from '../../features/conversation/conversation-store.ts'
import { usePageCommands } from '../../routing/page-commands.ts'
import { COMPARE_HREF, replacePageUrl, absoluteUrl, type Visit } from '../../routing/router.ts'
import { followInEntry, nameShown, readArrival } from '../../features/recent/open-documents.ts'
import { storedDocuments } from '../../features/recent/site-storage.ts'
import { StorageNotice } from '../../features/recent/storage-notice.tsx'
import type { SharedLink } from '../../features/share/link-panel.tsx'
import { closeShare, useShare } from '../../features/share/use-share.ts'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { CompareInput, type InputHandle } from './compare-input.tsx'
import { ComparisonModel, exampleOf, SLOTS } from './comparison.ts'
import { ShareComparison } from './share-comparison.tsx'
import { describeComparison } from './stored-comparison.ts'
import { FrameComparison } from './frame-comparison.tsx'
import { pageTitle } from '../../text/page-title.ts'
import './compare-page.css'

const openComparisons = new OpenPages(storedDocuments, describeComparison)

function openComparison(visit: Visit): ComparisonModel {
  const arrival = readArrival(visit)
  const comparison =
    openComparisons.find(arrival) ??
    new ComparisonModel(visit.handover, currentUrl(), currentEntry()?.topicNames, arrival.edited)
  openComparisons.add(comparison, arrival)
  return comparison
}

export function ComparePage({ visit }: { readonly visit: Visit }) {
  const [comparison] = useState(() => openComparison(visit))
  const { history } = comparison
  const page = openComparisons.pageOf(comparison)
  const { a, b } = useStore(comparison.store)
  const [foot, setFoot] = useState<HTMLElement | null>(null)
  const [conversations] = useState(() => ({ a: new Conversation(), b: new Conversation() }))
  const clientsA = useStore(conversations.a.store, ({ overview }) => overview?.profiles)
  const clientsB = useStore(conversations.b.store, ({ overview }) => overview?.profiles)
  const clients = clientsA ?? clientsB
  const [showsInputs, showInputs] = useState(!a || !b || visit.handover.showsInputs === true)
  // Undo can empty a side. Its box must then stay for the next paste.
  if (!showsInputs && !(a && b)) showInputs(true)
  const shown = useMemo(
    () => [a, b].flatMap((document) => (document ? { document, title: document.id.toUpperCase() } : [])),
    [a, b],
  )
  const documents = useMemo(() => shown.map(({ document }) => document), [shown])
  const hasFrames = a && b && !clients
  const isSharing = useShare(hasFrames === true)

  const [inputs] = useState(() => ({ a: createRef<InputHandle>(), b: createRef<InputHandle>() }))
  usePageCommands(
    useMemo(() => {
      const fillEmptyBox = (pasted: string | readonly File[]): boolean => {
        const box = SLOTS.map((slot) => inputs[slot].current).find((input) => input?.isEmpty)
        if (!box) return false
        showInputs(true)
        box.accept(pasted)
        return true
      }
      return { undo: (redo) => (redo ? history.redo() : history.undo()), paste: fillEmptyBox, pasteFiles: fillEmptyBox }
    }, [history, inputs]),
  )
  useEffect(() => {
    document.title = pageTitle({ page: 'compare' })
    selectionStore.getState().clear()
    return () => SLOTS.forEach((slot) => conversations[slot].close())
  }, [conversations])
  useEffect(() => {
    const left = new AbortController()
    const { search } = currentUrl()
    const wasEmpty = !comparison.store.getState().a
    void page.open().then(async () => {
      const { a, b } = comparison.store.getState()
      if (left.signal.aborted) return
      if (wasEmpty && a && b) showInputs(false)
      await comparison.selectLinked({ search }, left.signal)
    })
    return () => left.abort()
  }, [comparison, page])
  useEffect(() => {
    const isUntouched = shown.length === 0 && !comparison.history.store.getState().canRedo
    return isUntouched ? undefined : mirrorInUrl(comparison, page, visit)
  }, [comparison, page, visit, shown])

  const showSample = (): void => {
    const fetch = { side: 'request', apiKey: getApi('Fetch')!.apiKey } as const
    history.clear()
    comparison.show('a', exampleOf({ ...fetch, version: 11 }))
    comparison.show('b', exampleOf({ ...fetch, version: 13 }))
    showInputs(false)
  }
  const link = (showSecrets: boolean): SharedLink => {
    const parts = comparison.toLink(showSecrets)
    const what = 'The link opens this comparison.'
    return parts
      ? { what, href: absoluteUrl(COMPARE_HREF + parts.search) + parts.hash }
      : { what, href: undefined, omitted: 'The frames are too large for a link (1 MiB).' }
  }

  return (
    <div className="column is-fixed">
      <main id="main" className={hasFrames || clients ? 'compare' : 'compare is-empty'} tabIndex={-1}>
        <header className="compare-head">
          <h1 tabIndex={-1}>Compare</h1>
          {hasFrames && (
            <>
              <Button variant="line" aria-expanded={showsInputs} onClick={() => showInputs(!showsInputs)}>
                Inputs
              </Button>
              <Button variant="line" onClick={() => comparison.swap()}>
                Swap
              </Button>
            </>
          )}
        </header>
        {comparison.problem !== undefined && !hasFrames && (
          <p className="error-note" role="alert">
            {comparison.problem}
          </p>
        )}
        <div className="compare-inputs" hidden={hasFrames && !showsInputs}>
          {SLOTS.map((slot) => (
            <CompareInput
              key={slot}
              ref={inputs[slot]}
              comparison={comparison}
              slot={slot}
              conversation={conversations[slot]}
            />
          ))}
        </div>
        {hasFrames && <FrameComparison a={a} b={b} inspectorContainer={foot} comparison={comparison} />}
        {clients && (
          <>
            <ClientComparison a={clients} b={clientsB ?? clients} />
            <p className="clients">
              <small>In heavy traffic, settings come from a sample.</small>
            </p>
          </>
        )}
        {!hasFrames && !clients && (
          <p className="compare-intro">
            {shown.length === 1 ? (
              `${shown[0]!.title} is ready. Add the other frame.`
            ) : (
              <Phrase>
                Paste two requests or responses to compare them field by field. To compare two clients, open a capture
                that holds both, or one capture of each.{' '}
                <Button variant="line" onClick={showSample}>
                  {' '}
                  Try Fetch v11 against v13{' '}
                </Button>
              </Phrase>
            )}
          </p>
        )}
        <StorageNotice page={page} documents={documents} remedy="To keep your edits, choose Share." />
      </main>
      <div ref={setFoot} className="inspector-container" />
      {isSharing && <ShareComparison shown={shown} link={link} onClose={closeShare} />}
    </div>
  )
}

/** Keeps the comparison in the URL, with secrets masked, so that a reload restores them. Returns a cleanup function. */
function mirrorInUrl(comparison: ComparisonModel, page: OpenPage, visit: Visit): () => void {
  const { schedule, stop: stopEntry } = followInEntry(page, () => {
    const link = comparison.toLink(false)
    const edited = link && SLOTS.filter((slot) => comparison.store.getState()[slot]?.source().unedited)
    const entry = { ...nameShown(page, edited), ...writeTopicNames(comparison.topicNames) }
    replacePageUrl(visit, link?.search ?? '', link?.hash ?? '', entry)
  })
  schedule()
  const stops = [
    stopEntry,
    comparison.view.subscribe(schedule),
    selectionStore.subscribe((now, before) => now.selected === before.selected || schedule()),
    ...Object.values(comparison.store.getState()).map(({ store }) => store.subscribe(schedule)),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}
