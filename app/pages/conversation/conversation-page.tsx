/** What was pasted or opened: a capture as a list of exchanges, anything else as its frames and what it was recognised as. */
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { CapturePage } from './capture/capture-page.tsx'
import { openServedFiles, type ServedView } from '../../shell/conversation/served-files.ts'
import type { Visit } from '../../shell/router.ts'
import { PastedConversation } from './pasted-conversation.tsx'
import { FrameView } from './frame-view.tsx'
import { followConversation } from './keep-conversation.ts'
import { PastedText } from './pasted-text.tsx'
import { PasteBox } from '../../shell/paste/paste-box.tsx'
import { usePaste } from '../../shell/paste/paste-store.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import '../../shell/paste/paste-box.css'
import '../../viewer/diagnosis/diagnosis-panel.css'
import './conversation-page.css'

export default function ConversationPage(props: { readonly visit: Visit }) {
  const [isCapture] = useState(() => /[?&](capture|live)\b/.test(location.search))
  const [isServed] = useState(() => /[?&]serve\b/.test(location.search))
  if (isServed) return <ServedPage {...props} />
  return isCapture ? <CapturePage {...props} /> : <PastePage {...props} />
}

/** The files of `wirescope serve`. The URL stays `?serve`, so a reload fetches them again. */
function ServedPage({ visit }: { readonly visit: Visit }) {
  const [view, setView] = useState<ServedView>()
  const [error, setError] = useState<Error>()
  useEffect(() => {
    const stop = new AbortController()
    openServedFiles(visit, stop.signal).then(setView, (reason: unknown) => {
      if (!stop.signal.aborted) setError(reason as Error)
    })
    return () => stop.abort()
  }, [visit])
  if (view) return view.kind === 'capture' ? <CapturePage visit={view.visit} /> : <PastePage visit={view.visit} />
  return (
    <main id="main" className="paste-page is-empty" tabIndex={-1} data-page="serve">
      <h1 tabIndex={-1}>{error ? 'The files cannot be opened' : 'Opening files…'}</h1>
      {error && (
        <p className="paste-lead" role="alert">
          {error.message}
        </p>
      )}
    </main>
  )
}

/** Without bytes it is only the paste box. */
function PastePage({ visit }: { readonly visit: Visit }) {
  const [ready, setReady] = useState<Visit>()
  // Before the first picture, so that another conversation is never shown for a moment.
  useLayoutEffect(() => followConversation(visit, () => setReady(visit)), [visit])
  const found = usePaste((state) => state.found)
  const selected = usePaste((state) => state.selected)
  const hasInput = usePaste(({ text, file }) => text !== '' || file !== null)
  const hasSecrets = usePaste((state) => state.hasSecrets)
  const [foot, setFoot] = useState<HTMLElement | null>(null)
  const frames = found?.frames
  useEffect(() => {
    document.title = 'Pasted bytes · Wirescope'
  }, [])
  const pairs = useMemo(() => partnersOf(frames ?? []), [frames])
  const frame = frames?.[selected]
  const index = frame === undefined ? undefined : pairs.get(selected)
  const partner = index === undefined ? undefined : frames?.[index]
  if (ready !== visit) return <main id="main" className="paste-page" tabIndex={-1} data-page="paste" />
  if (!frames || !frame)
    return (
      <main id="main" className="paste-page is-empty" tabIndex={-1} data-page="paste">
        <h1 tabIndex={-1}>Paste bytes</h1>
        <p className="paste-lead">
          From anything on a clipboard to decoded frames. Nothing is uploaded: only this browser keeps what you paste,
          for 30 days. To share a frame, open it in the workbench and copy its link.
        </p>
        <PasteBox autoFocus />
      </main>
    )
  return (
    <div className="column is-fixed">
      <main id="main" className="paste-page" tabIndex={-1} data-page="paste">
        <div className="paste-title">
          <Title />
          {hasInput && <PastedText visit={visit} frames={frames} />}
          {hasSecrets && <p className="paste-note">Not added to recent documents: it holds a password or a token</p>}
        </div>
        {frames.length > 1 && <PastedConversation frames={frames} pairs={pairs} />}
        <FrameView key={frameKey(frame)} frame={frame} partner={partner} place={foot} />
      </main>
      <div ref={setFoot} className="readout-place" />
    </div>
  )
}

/** Takes the focus when the page is drawn: its code can be loaded after the router has looked for the heading. */
function Title() {
  const title = useRef<HTMLHeadingElement>(null)
  useEffect(() => title.current?.focus({ preventScroll: true }), [])
  return (
    <h1 ref={title} tabIndex={-1}>
      Pasted bytes
    </h1>
  )
}

const keys = new WeakMap<object, number>()
let nextKey = 0

/** A number for each frame, so that trees and grids do not carry over what was open in another one. */
function frameKey(frame: object): number {
  const known = keys.get(frame) ?? nextKey++
  keys.set(frame, known)
  return known
}

/** The index of the other frame of each exchange, from both sides. */
function partnersOf(frames: readonly FoundFrame[]): ReadonlyMap<number, number> {
  const partners = new Map<number, number>()
  for (const [index, { partner }] of frames.entries())
    if (partner !== undefined) partners.set(index, partner).set(partner, index)
  return partners
}
