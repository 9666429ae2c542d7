/** Saves the exchanges of the list as a file for other programs. */
import { useState } from 'react'
import { formatNumber } from '../../../../codec/index.ts'
import { SECRET_CHOICES } from '../../../document/secret-content.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { savedNameOf } from '../../../features/conversation/saved-name.ts'
import { MenuContent, type MenuLabels } from '../../../ui/menu.tsx'
import { closeMessage, type Message, messageStore, say, warn } from '../../../ui/messages.ts'
import { saveBlob } from '../../../ui/save-bytes.ts'
import type { ExportForm, ExportScope } from '../../../workers/conversation/types.ts'
import { SaveNote } from './save-note.tsx'

const FORMS: readonly {
  readonly form: ExportForm
  readonly end: string
  readonly label: string
  readonly hint: string
}[] = [
  { form: 'pcapng', end: 'pcapng', label: 'Capture', hint: 'pcapng, for Wireshark and for this page' },
  { form: 'jsonl', end: 'jsonl', label: 'JSON Lines', hint: 'one frame per line, with API and version' },
  { form: 'raw', end: 'bin', label: 'Raw frames', hint: 'the bytes of complete frames, concatenated' },
]

const LOG_FORMS: typeof FORMS = [
  { form: 'jsonl', end: 'jsonl', label: 'JSON Lines', hint: 'one batch per line' },
  { form: 'raw', end: 'bin', label: 'Raw bytes', hint: 'the bytes of complete batches, concatenated' },
]

/** The warnings about the file that was saved last. They do not hold for the next one. */
let fileWarnings: readonly Message[] = []

async function writeAndSave(write: () => Promise<Blob>, name: string): Promise<void> {
  for (const { id } of fileWarnings) closeMessage(id)
  say('Writing the file')
  const { open: before } = messageStore.getState()
  const listNewWarnings = (): Message[] =>
    messageStore.getState().open.filter((message) => message.isWarning && !before.includes(message))
  saveBlob(await write(), name)
  // Otherwise the confirmation would cover them.
  for (const warning of listNewWarnings()) warn(warning.text, warning)
  fileWarnings = listNewWarnings()
}

export function ExportMenu(labels: MenuLabels) {
  const conversation = useConversation()
  const state = useConversationState((open) => open.state)
  const selected = useConversationState((open) => open.selected)
  const records = useConversationState((open) => (open.tab === 'records' ? open.records : null))
  const [secrets, setSecrets] = useState('mask')
  const save = async (form: ExportForm, end: string, scope: ExportScope): Promise<void> => {
    const name = savedNameOf(state)
    // Including secrets is chosen for one file at a time.
    setSecrets('mask')
    try {
      await writeAndSave(
        () => conversation.export(form, scope, secrets === 'include'),
        `${name}${typeof scope === 'number' ? `-${String(scope)}` : state?.filter === '' ? '' : '-part'}.${end}`,
      )
    } catch (error) {
      warn(error instanceof Error ? error.message : 'The file could not be written.')
    }
  }
  const count = state?.filter === '' ? state.exchanges : (state?.matches ?? 0)
  // Saving waits for the search, except in live traffic.
  const isSearching = state?.isFiltering === true && state.phase !== 'live'
  // Log segments and other broker files were never sent, so they cannot be saved as a capture.
  const isTraffic = (state?.brokers ?? 0) > 0
  const mayHaveSecrets = state?.mayMask === true || state?.phase === 'reading' || state?.phase === 'searching'
  const all = count === 1 ? 'One exchange' : `All ${formatNumber(count)} exchanges in the list`
  // Of the formats, only a capture has the connections that failed.
  const isEmptyAs = (form: ExportForm): boolean =>
    !isSearching && count === 0 && (form !== 'pcapng' || !state?.failures)
  const filtersRecords = state?.filter !== '' && (records?.count ?? 0) > 0
  // A bare word finds records by their content, but exchanges only by names.
  const addsRecords = state?.hasBareWord === true && filtersRecords
  const isListing = records?.status === 'listing' && state?.phase !== 'live'
  const units = state?.log ? 'batches' : 'exchanges'
  const others = count > 0 ? ', and all other matches' : ''
  const recordsTitle = `The ${units} of the listed records${others}${isListing ? ', once the search has ended' : ''}`
  const none = [`No ${units} to save.`, ...(state?.searchNotes ?? [])].join(' ')
  const listTitle = state?.log || count === 0 ? 'Everything in the list' : all
  const title = isEmptyAs('pcapng') ? none : listTitle
  const caveat = filtersRecords ? `. Other records in the same ${units} are saved too.` : ''
  const items = (scope: ExportScope) =>
    (state?.log ? LOG_FORMS : FORMS)
      .filter(({ form }) => form !== 'pcapng' || isTraffic)
      .map(({ form, end, label, hint }) => ({
        label,
        hint,
        disabled: scope === 'list' ? isEmptyAs(form) : scope === 'records' && isListing,
        onSelect: () => void save(form, end, scope),
      }))
  return (
    <MenuContent
      {...labels}
      footer={state?.filter !== '' && <SaveNote />}
      {...(mayHaveSecrets && {
        subject: { title: 'Secrets', value: secrets, options: SECRET_CHOICES, onChange: setSecrets },
      })}
      groups={[
        addsRecords
          ? { title: recordsTitle + caveat, items: items('records') }
          : { title: (isSearching ? 'All matches, once the search has ended' : title) + caveat, items: items('list') },
        ...(selected === null ? [] : [{ title: 'Only the selected one', items: items(selected) }]),
      ]}
    />
  )
}
