/** The head of the list of a file: what was read, how far it is, and what was left out. */
import { type ReactNode, useEffect, useRef } from 'react'
import { useStore } from 'zustand'
import { formatCount, formatDuration, visibleText } from '../../../../codec/index.ts'
import {
  keyLogStore,
  useConversation,
  useConversationState,
} from '../../../features/conversation/conversation-store.ts'
import { storedFiles } from './store-files.ts'
import { describeUnstored, describeWords } from '../../../features/recent/storage-note.ts'
import { FRONT_HREF, navigate } from '../../../routing/router.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { focusList } from './conversation-rows.tsx'
import { acceptInput } from '../../../features/paste/accept-input.ts'
import { FileButton } from '../../../ui/file-button.tsx'
import { warnOfFiles } from '../../../features/conversation/file-warnings.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { FilterField } from './filter-field.tsx'
import { CoverageNotes, SaveMenu } from './head-parts.tsx'
import { TopicNamesNote } from './topic-names-note.tsx'

const MAX_OPEN_NOTES = 4

const refuse = (): void =>
  warnOfFiles('This is not a TLS key log: it has no line such as CLIENT_RANDOM or CLIENT_TRAFFIC_SECRET_0.')

/** Offers to decrypt the connections that lack a key. */
export function EncryptedNote({ count }: { readonly count: number }) {
  const keyLogs = useStore(keyLogStore, (tab) => tab.keyLogs)
  const tried = keyLogs.length === 1 ? visibleText(keyLogs[0]!.name) : `the ${keyLogs.length} key logs of this tab`
  const advice =
    keyLogs.length === 0
      ? '. Drop a key log (SSLKEYLOGFILE) here to decrypt.'
      : ` in ${tried}. Add the key log of the run that was captured.`
  return (
    <p className="action-note">
      <Phrase as="span">
        No key for {formatCount(count, 'TLS connection')}
        {advice} Keys stay in this tab and are never stored.
      </Phrase>
      <FileButton variant="line" label="TLS key log" onFiles={(files) => void acceptInput(files, refuse, refuse)}>
        Add key log
      </FileButton>
    </p>
  )
}

interface FileHeadProps {
  readonly state: ConversationState
  /** A log has its own heading, counts and filter box. */
  readonly parts?: Readonly<Record<'title' | 'counts' | 'filter', ReactNode>>
  /** A paste has its own notes on what was read and stored. */
  readonly source?: ReactNode
}

export function FileHead({ state, parts, source }: FileHeadProps) {
  const conversation = useConversation()
  const { phase, name, exchanges, connections, clients, brokers, duration, size, bytesRead, hasSecrets } = state
  const { hasKeys = false, withoutKey = 0 } = state
  const isReading = phase === 'reading'
  // They say which of the listed records a consumer would not get.
  const hasFewLogNotes = state.log !== undefined && state.remarks.length <= MAX_OPEN_NOTES
  const lacksFiles = 'unreadable-file' in state.coverage.skipped
  const files = useConversationState((open) => open.files)
  const { failure, words } = useStore(storedFiles, (last) => (last.files === files ? last : undefined)) ?? {}
  const title = useRef<HTMLHeadingElement>(null)
  // The heading mounts after the page has tried to focus it, so it takes the focus itself.
  useEffect(() => {
    if (document.activeElement === document.body) title.current?.focus({ preventScroll: true })
  }, [])
  return (
    <>
      <header className="list-head">
        <h1 translate="no" ref={title} tabIndex={-1}>
          {parts?.title ?? visibleText(name)}
        </h1>
        <span className="list-counts">
          {parts?.counts ??
            (isReading
              ? `${formatCount(exchanges, 'exchange')} so far`
              : brokers > 0 &&
                (clients > 0 ? [formatCount(clients, 'client')] : [])
                  .concat(formatCount(brokers, 'broker'), formatCount(connections, 'connection'))
                  .concat(duration === undefined ? [] : formatDuration(duration))
                  .join(' · '))}
        </span>
        {parts?.filter ?? <FilterField state={state} />}
        {isReading ? (
          <Button
            icon="close"
            onClick={() => {
              conversation.stop()
              focusList()
            }}
          >
            Cancel
          </Button>
        ) : (
          <span className="list-tools">
            <SaveMenu isLog={state.log !== undefined} />
            <IconButton
              icon="close"
              label="Close the file"
              onClick={() => {
                conversation.close()
                navigate(FRONT_HREF)
              }}
            />
          </span>
        )}
      </header>
      {isReading && (
        <div className="list-progress">
          <progress max={size} value={bytesRead} aria-label="Reading the file" />
          <Phrase as="span">
            {size < 1e6 ? 'Reading' : `${(bytesRead / 1e6).toFixed(0)} of ${(size / 1e6).toFixed(0)} MB`}
            {state.secondsLeft === undefined ? '' : `, ${String(state.secondsLeft)} s left`}. You can already use what
            has been read.
          </Phrase>
        </div>
      )}
      {!isReading && bytesRead < size && (
        <p className="list-note">{`Stopped after ${(bytesRead / 1e6).toFixed(1)} MB: the rest of the file is not in the list.`}</p>
      )}
      {withoutKey > 0 && <EncryptedNote count={withoutKey} />}
      {(phase === 'done' || phase === 'stopped') && <TopicNamesNote unnamed={state.unnamedTopics} />}
      {source ??
        (!isReading && <CoverageNotes state={state} isOpen={exchanges === 0 || hasFewLogNotes || lacksFiles} />)}
      {(hasSecrets || hasKeys) && phase === 'done' && !source && !words && (
        <p className="list-note">{`Not added to recent documents: it holds ${hasKeys ? 'session keys' : 'a password or a token'}`}</p>
      )}
      {words && !failure && (
        <p className="list-note stored-line">
          <Phrase>{describeWords(words.hasFrames, hasSecrets)}</Phrase>
          {words.keep && <Button onClick={words.keep}>Keep the text</Button>}
        </p>
      )}
      {failure && <p className="list-note">{describeUnstored(failure, 'Keep the file, to open it again.')}</p>}
    </>
  )
}
