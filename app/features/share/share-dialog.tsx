/** The dialog that shares what a page shows: as a link, inside another page, or as a picture. */
import { Fragment, type ReactNode, useMemo, useState } from 'react'
import { documentHasSecrets, SECRET_CHOICES } from '../../document/secret-content.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { viewStore } from '../../ui/view-store.ts'
import { PRESENTED_FRAMES, readPresent, writePresent } from '../../routing/router.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { CopyField } from './copy-field.tsx'
import { type EmbeddedStory, EmbedPanel, StoryEmbedPanel } from './embed-panel.tsx'
import { LinkPanel, type SharedLink } from './link-panel.tsx'
import { PicturePanel } from './picture-panel.tsx'
import { type PictureSubject, toPictureSubject } from './picture-subject.ts'
import { Presentation } from './presentation.tsx'
import { chooseShared, listSharedFrames } from './shared-frame.ts'
import './share-dialog.css'

interface SharedStory extends EmbeddedStory {
  readonly picture: ReactNode
  /** What else its step draws. Only Picture offers these. */
  readonly drawings: readonly { readonly label: string; readonly picture: ReactNode }[]
}

export interface ShareDialogProps {
  readonly shown: readonly ShownBytes[]
  /** The index of the frame in view. */
  readonly current?: number | undefined
  /** False if only that frame is in view. Embed and Picture then offer no other. */
  readonly isBoth?: boolean
  readonly link: (showSecrets: boolean) => SharedLink
  readonly onClose: () => void
  /** False on a page that presents itself. */
  readonly canPresent?: boolean
  /** What Embed and Picture offer before the frames. With it, `shown` may be empty. */
  readonly story?: SharedStory
  /** What Picture offers as Both, after the frames. */
  readonly both?: PictureSubject
  /** Lets Link offer the page's own URL beside the frames. The labels name the two choices. */
  readonly page?: { readonly label: string; readonly framesLabel: string; readonly what: string }
}

const MODES = [
  { value: 'link', label: 'Link' },
  { value: 'embed', label: 'Embed' },
  { value: 'picture', label: 'Picture' },
  { value: 'present', label: 'Present' },
] as const

/** The Share dialog of a view without a frame: only its URL. `what` is a sentence that says what that opens. */
export function ShareUrl({ what, onClose }: { readonly what: string; readonly onClose: () => void }) {
  return (
    <Dialog title="Share" onClose={onClose}>
      <PageLink what={what} />
    </Dialog>
  )
}

function PageLink({ what }: { readonly what: string }) {
  return (
    <>
      <p className="share-what">{what}</p>
      <CopyField label="Link" text={currentUrl().href} frames={[]} showSecrets={false} />
    </>
  )
}

/** The Share dialog, or the presentation if the URL has `present`. */
export function ShareDialog({ canPresent = true, ...props }: ShareDialogProps) {
  const { shown, onClose } = props
  const [presented, setPresented] = useState(readPresent)
  const present = (frame: number): void => {
    const value = PRESENTED_FRAMES[frame] ?? ''
    writePresent(value)
    setPresented(value)
  }
  if (presented === null || !canPresent) return <ShareChoices {...props} canPresent={canPresent} onPresent={present} />
  const close = (): void => {
    writePresent(null)
    onClose()
  }
  const frame = Math.min(Math.max(0, PRESENTED_FRAMES.indexOf(presented)), shown.length - 1)
  return <Presentation shown={shown} frame={frame} onFrame={present} onClose={close} />
}

function ShareChoices({
  shown,
  current = 0,
  isBoth = true,
  link,
  onClose,
  canPresent,
  story,
  both,
  page,
  onPresent,
}: ShareDialogProps & { readonly onPresent: (frame: number) => void }) {
  const { pictured } = viewStore.getState()
  const [frames] = useState(() => listSharedFrames(shown).filter(({ kind }) => kind === 'frame'))
  const [{ subjects, first }] = useState(() =>
    chooseShared(isBoth ? shown : shown.slice(current, current + 1), shown[current], pictured),
  )
  const [mode, setMode] = useState<(typeof MODES)[number]['value']>(pictured ? 'picture' : 'link')
  const [wanted, setWanted] = useState<string>()
  const [linked, setLinked] = useState<'frames' | 'page'>('frames')
  const linksToPage = page !== undefined && linked === 'page'
  const drawings = (mode === 'picture' && story ? story.drawings : []).map((one, i) => ({
    ...one,
    value: `drawing-${i}`,
  }))
  const choices = [
    ...(story && mode !== 'link' ? [{ value: 'story', label: 'Story' }] : []),
    ...drawings,
    ...subjects.map(({ id, label }) => ({ value: id, label })),
    ...(both && mode === 'picture' ? [{ value: 'both', label: 'Both' }] : []),
  ]
  const preferred = [wanted, !pictured && 'both', !story && first?.id, choices[0]?.value]
  const chosen = preferred.find((one): one is string => choices.some(({ value }) => value === one)) ?? ''
  const isOffered = {
    link: true,
    embed: true,
    picture: story !== undefined || subjects.length > 0,
    present: canPresent,
  }
  const [secrets, setSecrets] = useState<(typeof SECRET_CHOICES)[number]['value']>('mask')
  const showSecrets = secrets === 'include'
  const subject = subjects.find(({ id }) => id === chosen)
  const drawn = useMemo(() => {
    if (mode !== 'picture') return undefined
    return chosen === 'both' ? both : subject && toPictureSubject(subject)
  }, [mode, chosen, both, subject])
  return (
    <Dialog title="Share" onClose={onClose}>
      <div className="share-choices">
        <Segmented
          label="How to share"
          options={MODES.filter(({ value }) => isOffered[value])}
          value={mode}
          onChange={(next) =>
            next === 'present'
              ? onPresent(shown.findIndex(({ document }) => document === subject?.document))
              : setMode(next)
          }
        />
        {mode === 'link' && page && (
          <Segmented
            label="What to share"
            options={[
              { value: 'frames', label: page.framesLabel },
              { value: 'page', label: page.label },
            ]}
            value={linked}
            onChange={setLinked}
          />
        )}
        {mode !== 'link' && choices.length > 1 && (
          <Segmented label="What to share" options={choices} value={chosen} onChange={setWanted} />
        )}
        {(mode === 'link' || mode === 'embed') && subject && frames.some(({ state }) => documentHasSecrets(state)) && (
          <Segmented label="Secrets" options={SECRET_CHOICES} value={secrets} onChange={setSecrets} />
        )}
      </div>
      {mode === 'link' && linksToPage && <PageLink what={page.what} />}
      {mode === 'link' && !linksToPage && (
        <LinkPanel link={link(showSecrets)} showSecrets={showSecrets} frames={frames} />
      )}
      {story && chosen === 'story' && (mode === 'embed' ? <StoryEmbedPanel {...story} /> : story.picture)}
      {drawings.map(({ value, picture }) => value === chosen && <Fragment key={value}>{picture}</Fragment>)}
      {mode === 'embed' && subject && <EmbedPanel key={chosen} subject={subject} showSecrets={showSecrets} />}
      {drawn && <PicturePanel subject={drawn} />}
    </Dialog>
  )
}
