/** The heading of a paste: what it is and how its text was read, the control that changes both, and the page's actions. */
import { Suspense, useEffect, useRef, useState } from 'react'
import { sameSpec } from '../../../../codec/index.ts'
import { chooseSpec } from '../../../features/paste/chosen-spec.ts'
import { type Pasted, usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { showPasteBox } from '../../../features/paste/show-paste-box.ts'
import { navigate, PASTE_HREF } from '../../../routing/router.ts'
import { Button } from '../../../ui/button.tsx'
import { FileButton } from '../../../ui/file-button.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { loadCode } from '../../../ui/load-code.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import type { FoundFrame, InputResult } from '../../../workers/paste-types.ts'
import { PasteChoices } from '../lazy-parts.ts'
import { describeErrorSource, describeSource, hasList, nameFound, nameUnread } from './describe-paste.ts'
import { useChosenClient } from './errors/client-choice.tsx'
import { replaceByFiles } from './insert-text.ts'
import { isLinkedSpec } from './linked-paste.ts'
import { goToConversation, isConversation } from './open-conversation.ts'
import './paste-head.css'

interface PasteHeadProps {
  /** Null if nothing was found in the text, or if it is still being read. */
  readonly shown: Pasted | null
  /** The selected frame. */
  readonly frame: FoundFrame | undefined
}

export function PasteHead({ shown, frame }: PasteHeadProps) {
  const paste = usePaste()
  const { documents } = paste
  usePasteState(({ revision }) => revision)
  const { frames = [], explanation } = shown?.found ?? {}
  const unread = usePasteState((state) => (shown ? '' : nameUnread(state)))
  const found = usePasteState((state) => state.found)
  const isFormChosen = usePasteState(({ form }) => form !== null)
  const hasPart = usePasteState(({ part }) => part !== null)
  const chosenClient = useChosenClient()
  const isEdited = frames.some(documents.isEdited)
  const isOutdated = shown !== null && paste.showText(shown).outdated.length > 0
  const state = frame && documents.of(frame).store.getState()
  // A fix can change the format too, but that is no choice of the user's.
  const hasOtherSpec = frame !== undefined && state?.bytes === frame.bytes && !sameSpec(state.spec, frame.spec)
  const hasChoices = state !== undefined && 'chosen' in state.spec && state.bytes === frame?.bytes
  const isSpecChosen = hasChoices || (hasOtherSpec && !isLinkedSpec(state.spec))
  const isChosen = isFormChosen || isSpecChosen
  const reset = (): void => {
    paste.history.group(() => {
      if (frame && isSpecChosen) void chooseSpec(documents.of(frame), {}, frame)
      if (isFormChosen) paste.change({ form: null })
    })
    focusChange()
  }
  const readAllText = (): void => {
    paste.change({ part: null, form: null })
    showPasteBox()
  }
  const writeBack = async (): Promise<void> => {
    await (await loadCode(() => import('./update-text.ts'), 'Update text')).updateText(paste)
    showPasteBox()
  }
  return (
    <div className="paste-head">
      <h1 tabIndex={-1} translate={shown?.found ? 'no' : undefined}>
        {shown?.found ? nameFound(shown.found, documents) : unread}
      </h1>
      <div className="paste-reading">
        {shown && frames.length > 0 && (
          <Phrase as="p">
            {describeSource(paste, shown, isChosen)}
            {hasOtherSpec && !isChosen && ', as the link says'}
          </Phrase>
        )}
        {explanation && frames.length === 0 && <p>{describeErrorSource(explanation, chosenClient)}</p>}
        <span className="paste-edited">{isEdited && 'edited'}</span>
        {isChosen && <Button onClick={reset}>Reset</Button>}
        {hasPart && <Button onClick={readAllText}>Use all text</Button>}
        {found && <Change found={found} frame={frame} />}
      </div>
      <div className="paste-actions">
        {/* Not for a tool's records: hex would lose everything but their keys and values. */}
        {isOutdated && !frames.some(({ printed }) => printed) && (
          <Button
            variant="line"
            title="Writes the frames into the text as hex, with your edits"
            onClick={() => void writeBack()}
          >
            Update text
          </Button>
        )}
        {shown?.found && hasList(shown.found) && isConversation(shown) && (
          <Button className="paste-onward" onClick={goToConversation}>
            Open as a conversation
          </Button>
        )}
        <span className="paste-open">
          <FileButton variant="quiet" label="A file with bytes" onFiles={(files) => void replaceByFiles(paste, files)}>
            Open file
          </FileButton>
        </span>
      </div>
      {/* The current paste stays in the history and among the recent documents. */}
      <Button variant="line" className="paste-new" onClick={() => navigate(PASTE_HREF)}>
        New
      </Button>
    </div>
  )
}

const focusChange = (): void => document.querySelector<HTMLElement>('.paste-change > button')?.focus()

interface ChangeProps {
  readonly found: InputResult
  readonly frame: FoundFrame | undefined
}

/** A disclosure that lies over the page. Escape closes it, and so does a press or the focus elsewhere. */
function Change(props: ChangeProps) {
  const [isOpen, setOpen] = useState(false)
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!isOpen) return
    const stop = new AbortController()
    const closeIfOutside = ({ target }: Event): void => {
      if (!element.current?.contains(target as Node)) setOpen(false)
    }
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return
      event.preventDefault()
      setOpen(false)
      focusChange()
    }
    document.addEventListener('pointerdown', closeIfOutside, { signal: stop.signal })
    document.addEventListener('focusin', closeIfOutside, { signal: stop.signal })
    document.addEventListener('keydown', closeOnEscape, { signal: stop.signal })
    return () => stop.abort()
  }, [isOpen])
  return (
    <div ref={element} className="paste-change">
      <button type="button" className="menu-button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <span className="menu-label">Change</span>
        <Icon name="down" size={12} />
      </button>
      <Suspense>{isOpen && <PasteChoices {...props} />}</Suspense>
    </div>
  )
}
