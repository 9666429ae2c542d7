/** The heading of live traffic: the tap's address and status, and Pause, Clear and Save. */
import { useEffect, useRef } from 'react'
import { formatCount, formatNumber, visibleText } from '../../../../codec/index.ts'
import { useBroker } from '../../../document/broker-store.ts'
import { useConversation } from '../../../features/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import type { ConversationState, TapState } from '../../../workers/conversation/types.ts'
import { focusList } from '../capture/conversation-rows.tsx'
import { FilterField } from '../capture/filter-field.tsx'
import { CoverageNotes, SaveMenu } from '../capture/head-parts.tsx'
import { TopicNamesNote } from '../capture/topic-names-note.tsx'
import { connectAgain } from './connect.ts'

interface LiveHeadProps {
  readonly state: ConversationState
  readonly tap: TapState
}

/** The messages for a tap that sends no more frames. */
const END_MESSAGES: Readonly<Partial<Record<TapState['status'], string>>> = {
  ended: 'has ended. The frames received so far stay here.',
  unreachable: 'still does not respond. The frames received so far stay here.',
  refused: 'was restarted with a new secret: open the URL that it printed. The frames received so far stay here.',
}

export function LiveHead({ state, tap }: LiveHeadProps) {
  const conversation = useConversation()
  const { status, isPaused, dropped, keep, perSecond } = tap
  const title = useRef<HTMLHeadingElement>(null)
  // The heading mounts after the page has tried to focus it, so it takes the focus itself.
  useEffect(() => {
    if (document.activeElement === document.body) title.current?.focus({ preventScroll: true })
  }, [])
  const server = useBroker(({ isEnabled }) => (isEnabled ? 'server' : 'tap'))
  const end = END_MESSAGES[status]
  const isOpen = status === 'open'
  const isRunning = isOpen && !isPaused
  const statusLabel = status === 'connecting' ? 'connecting' : isRunning ? 'live' : isOpen ? 'paused' : 'ended'
  const speed = isRunning && perSecond > 0 ? `${formatNumber(perSecond)} frames/s` : undefined
  return (
    <>
      <header className={`list-head live-head ${isRunning ? 'is-live' : ''}`}>
        <h1 translate="no" ref={title} tabIndex={-1}>
          {visibleText(tap.address)}
        </h1>
        <span className="list-counts" title={speed}>
          {speed ?? statusLabel}
        </span>
        {/* The speed changes too often to be read aloud. */}
        <span className="visually-hidden" role="status">
          {statusLabel}
        </span>
        <FilterField state={state} />
        <span className="list-tools">
          {isOpen && (
            <Button
              aria-keyshortcuts="p"
              title={isPaused ? 'Resume (P)' : 'Pause (P)'}
              onClick={() => conversation.pause(!isPaused)}
            >
              {isPaused ? 'Resume' : 'Pause'}
            </Button>
          )}
          <Button
            title={`Discard all frames, here and in the ${server}`}
            onClick={() => {
              conversation.clear()
              focusList()
            }}
          >
            Clear
          </Button>
          <SaveMenu />
        </span>
      </header>
      {end !== undefined && (
        <p className="list-note live-end">
          <Phrase>
            The {server} {end}
          </Phrase>
          <Button
            variant="line"
            onClick={() => {
              connectAgain()
              focusList()
            }}
          >
            Reconnect
          </Button>
        </p>
      )}
      {dropped > 0 && (
        <Phrase as="p" className="list-note">
          {formatCount(dropped, 'older frame')} {dropped === 1 ? 'was' : 'were'} dropped: the newest{' '}
          {formatNumber(Math.round(keep / 2 ** 20))} MiB are kept.
        </Phrase>
      )}
      <TopicNamesNote unnamed={state.unnamedTopics} />
      <CoverageNotes state={state} />
    </>
  )
}
