/** The compare page: two inputs, and below them two frames or the clients of captures. */
import { createRef, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { exampleFrame, getApi } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import { NO_FORMATS } from '../../document/source.ts'
import { writeTopicNames } from '../../document/topic-names.ts'
import { currentEntry, currentUrl } from '../../routing/browser-history.ts'
import { ClientComparison } from '../../features/compare/clients.tsx'
import { Conversation } from '../../features/conversation/conversation-store.ts'
import { usePageCommands } from '../../routing/page-commands.ts'
import { COMPARE_HREF, replacePageUrl, absoluteUrl, type Visit } from '../../routing/router.ts'
import type { SharedLink } from '../../features/share/link-panel.tsx'
import { ShareDialog } from '../../features/share/share-dialog.tsx'
import { closeShare, useShare } from '../../features/share/use-share.ts'
import { Button } from '../../ui/button.tsx'
import { onFlushWrites } from '../../ui/flush-writes.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { CompareInput, type InputHandle } from './compare-input.tsx'
import { ComparisonModel, SLOTS } from './comparison.ts'
import { FrameComparison } from './frame-comparison.tsx'
import { pageTitle } from '../../text/page-title.ts'
import './compare-page.css'

const URL_DELAY_MS = 300

/** The comparisons by history entry, so that Back returns to frames that the URL masks or has no room for. */
const comparisons = new Map<string, ComparisonModel>()

function openComparison({ document, handover }: Visit): ComparisonModel {
  const comparison =
    comparisons.get(document) ?? new ComparisonModel(handover, currentUrl(), currentEntry()?.topicNames)
  comparisons.set(document, comparison)
  return comparison
}

export function ComparePage({ visit }: { readonly visit: Visit }) {
  const [comparison] = useState(() => openComparison(visit))
  const { history } = comparison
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
    void comparison.selectLinked(currentUrl(), left.signal)
    return () => left.abort()
  }, [comparison])
  useEffect(() => {
    const isUntouched = shown.length === 0 && !comparison.history.store.getState().canRedo
    return isUntouched ? undefined : mirrorInUrl(comparison, visit)
  }, [comparison, visit, shown])

  const showSample = (): void => {
    const api = getApi('Fetch')!
    history.clear()
    for (const [slot, version] of [
      ['a', 11],
      ['b', 13],
    ] as const) {
      const spec = { format: 'size+header+body', side: 'request', apiKey: api.apiKey, version } as const
      comparison.show(slot, { bytes: exampleFrame(api, 'request', version), spec, formats: NO_FORMATS })
    }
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
        {clients && <ClientComparison a={clients} b={clientsB ?? clients} />}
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
      </main>
      <div ref={setFoot} className="inspector-container" />
      {isSharing && <ShareDialog shown={shown} link={link} onClose={closeShare} />}
    </div>
  )
}

/** Keeps the comparison in the URL, with secrets masked, so that a reload restores them. Returns a cleanup function. */
function mirrorInUrl(comparison: ComparisonModel, visit: Visit): () => void {
  const write = (): void => {
    const { search = '', hash = '' } = comparison.toLink(false) ?? {}
    replacePageUrl(visit, search, hash, writeTopicNames(comparison.topicNames))
  }
  let timer = setTimeout(write, URL_DELAY_MS)
  const schedule = (): void => {
    clearTimeout(timer)
    timer = setTimeout(write, URL_DELAY_MS)
  }
  const stops = [
    onFlushWrites(write),
    comparison.view.subscribe(schedule),
    selectionStore.subscribe((now, before) => now.selected === before.selected || schedule()),
    ...Object.values(comparison.store.getState()).map(({ store }) => store.subscribe(schedule)),
  ]
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
}
