/** The selected exchange: its client and broker, and its frames with their bytes and fields. */
import { type ReactNode, useCallback, useLayoutEffect, useMemo, useState } from 'react'
import {
  traitsOf,
  filterForRow,
  findField,
  narrowFilter,
  formatDuration,
  OUTCOME_LABELS,
  sameBytes,
  specLabel,
  visibleText,
} from '../../../../codec/index.ts'
import { createHistory } from '../../../document/history.ts'
import { markSelectionIncidental, selectionStore } from '../../../document/selection.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../../document/shown-bytes.ts'
import {
  type OpenConversation,
  useConversation,
  useConversationState,
} from '../../../features/conversation/conversation-store.ts'
import { isWholeFrame, openDocument } from '../../../features/share/open-exchange.ts'
import { usePageCommands } from '../../../routing/page-commands.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { revealRecord } from '../../../viewer/values/reveal-record.ts'
import { OpenedTransaction } from './opened-transaction.tsx'
import type { ReadExchange } from '../../../workers/conversation/types.ts'
import { useDocumentOf } from '../frame-documents.ts'
import { FramesPane } from '../frames-pane.tsx'
import './exchange-pane.css'

const SPLIT = { name: 'exchange-sides', label: 'Width of the request' }

const EDIT_NOTES = {
  stored: 'Edited. The list and Save still use the original.',
  unstored: 'Edited. Save still writes the original, and a reload discards the edits.',
}

interface ExchangeViewProps {
  readonly exchange: ReadExchange
  /** Whether an edit survives a reload, as in a paste. */
  readonly storesEdits?: boolean | undefined
  /** Closes the exchange, or goes back to the list that it covers. */
  readonly onBack: () => void
  /** The heading of something else than an exchange, what its buttons call it, and the field that it opens at. */
  readonly heading?:
    | { readonly title: string; readonly about: ReactNode; readonly noun: string; readonly path: string | undefined }
    | undefined
}

/** Finds where an exchange opens: at the requested field, at its error, or on the more informative side. */
function findStart(
  { request, response, row }: ReadExchange,
  field: OpenConversation['field'],
  shown: readonly ShownBytes[],
) {
  const onlyAcknowledges = row.errors.length === 0 && traitsOf(request?.spec.apiKey ?? -1).isAcknowledged === true
  const isResponse = field?.isResponse ?? row.malformed?.isResponse ?? !onlyAcknowledges
  const frame = isResponse ? (response ?? request) : (request ?? response)
  if (!frame) return undefined
  const { document } = shown.at(frame === request ? 0 : -1)!
  const { layout } = document.store.getState()
  const error = row.errors.length === 0 ? -1 : findField(layout, /errorcode$/i, (code) => code !== 0)
  // Compressed records have no rows until their batch is opened, so check the batch's path.
  const hasField = field?.path !== undefined && layout.row(field.path.replace(/\.records\[.*/, '')) >= 0
  const path = hasField ? field.path : error >= 0 ? layout.path(error) : undefined
  const side = frame === request ? 'request' : 'response'
  return {
    side,
    isRequested: hasField,
    isDefault: !field && row.errors.length === 0 && !row.malformed,
    document,
    path,
    record: field?.record,
  } as const
}

/** The index of the frame in view. A side that the user chose stays for the next exchange, unless that opens at a field. */
function useCurrentFrame(start: ReturnType<typeof findStart>, count: number) {
  const conversation = useConversation()
  const chosenSide = useConversationState((open) => open.chosenSide)
  const [choice, setChoice] = useState<{ readonly start: typeof start; readonly index: number }>()
  const side = start?.isDefault && chosenSide ? chosenSide : start?.side
  const current = choice && choice.start === start ? choice.index : side === 'request' ? 0 : count - 1
  const onCurrent = useCallback(
    (index: number) => {
      // The pane also reports the side that an exchange opens at, which is no choice.
      if (index === current) return
      setChoice({ start, index })
      conversation.store.setState({ chosenSide: index === 0 ? 'request' : 'response' })
    },
    [conversation, current, start],
  )
  return [current, onCurrent] as const
}

export function ExchangeView({ exchange, storesEdits, onBack, heading }: ExchangeViewProps) {
  const conversation = useConversation()
  const documentOf = useDocumentOf()
  const { request, response, topicNames } = exchange
  const frames = useMemo(() => [request, response].filter((frame) => frame !== undefined), [request, response])
  const shown = useMemo(() => {
    const filterBy: ShownBytes['filterBy'] = (layout, row) => {
      const term = filterForRow(layout, row)
      return term === undefined
        ? undefined
        : () => conversation.filter(narrowFilter(conversation.store.getState().filter, term))
    }
    const history = createHistory()
    return frames.map((frame): ShownBytes => ({
      document: documentOf(frame, history),
      title: specLabel(frame.spec),
      topicNames,
      filterBy,
    }))
  }, [conversation, documentOf, frames, topicNames])
  // The history of a paste also has its text and its other frames, which are not in sight.
  useLayoutEffect(() => shown[0]?.document.history.restrictTo(shown.map(({ document }) => document)), [shown])
  const field = useConversationState((open) => open.field)
  const path = field?.path === undefined ? heading?.path : undefined
  const start = useMemo(
    () => findStart(exchange, path === undefined ? field : { isResponse: false, path }, shown),
    [exchange, field, path, shown],
  )
  const [current, onCurrent] = useCurrentFrame(start, frames.length)
  useLayoutEffect(() => {
    selectionStore.getState().clear()
    if (start?.record) void revealRecord(start.document, start.record)
    else if (start?.path !== undefined) selectionStore.getState().select(start.document.id, start.path, 'link')
    if (!start?.isRequested) markSelectionIncidental()
  }, [start])
  const [first] = shown
  usePageCommands(
    useMemo(
      () => ({ undo: (redo) => shown.some(({ document }) => (redo ? document.redo() : document.undo())) }),
      [shown],
    ),
  )
  if (!first) return null
  return (
    <ShownBytesProvider value={first}>
      <ExchangeHead
        storesEdits={storesEdits}
        exchange={exchange}
        shown={shown}
        current={current}
        onBack={onBack}
        heading={heading}
      />
      <FramesPane
        frames={frames}
        shown={shown}
        current={current}
        onCurrent={onCurrent}
        split={SPLIT}
        hasTabs={!heading}
        isListed
      />
    </ShownBytesProvider>
  )
}

interface ExchangeHeadProps extends ExchangeViewProps {
  readonly shown: readonly ShownBytes[]
  /** The index of the frame whose tab is open. */
  readonly current: number
}

function ExchangeHead({ exchange, storesEdits, shown, current, onBack, heading }: ExchangeHeadProps) {
  const conversation = useConversation()
  const { row, client, server, sentAt, request, response } = exchange
  const id = (request ?? response)?.correlationId
  const { document } = shown[current]!
  const open = (): void => openDocument(document, shown[1 - current]?.document)
  const canOpen = useDocument(document, isWholeFrame)
  const listed = (current === 0 ? (request ?? response) : response)!.bytes
  const isEdited = useDocument(document, ({ bytes }) => bytes !== listed && !sameBytes(bytes, listed))
  const noun = heading?.noun ?? 'exchange'
  const transaction = !isEdited && <OpenedTransaction exchange={exchange.frame} document={document} />
  const details = visibleText(row.details.join(' · '))
  return (
    <header className="exchange-head">
      <IconButton className="exchange-back" icon="left" label="Back to the list" onClick={onBack} />
      <h2 translate="no" tabIndex={-1}>
        {heading?.title ?? row.name}
      </h2>
      <div className="exchange-about">
        {/* It takes the place of the details, so that an edit moves nothing. */}
        {isEdited && <p className="exchange-edited">{storesEdits ? EDIT_NOTES.stored : EDIT_NOTES.unstored}</p>}
        {details !== '' && !isEdited && (
          <p className="exchange-details" translate="no" title={details}>
            {details}
          </p>
        )}
        {heading ? (
          <p>
            {transaction}
            {heading.about}
          </p>
        ) : (
          <p translate="no">
            {transaction}
            {[server === '' ? client : `${client} to ${server}`, id !== undefined && `correlation id ${String(id)}`]
              .filter(Boolean)
              .join(', ')}
            {row.latency !== undefined && (
              <>
                , latency <b>{formatDuration(row.latency)}</b>
              </>
            )}
            {OUTCOME_LABELS[row.outcome] !== '' && <b>, {OUTCOME_LABELS[row.outcome]}</b>}
            {sentAt !== '' && <time dateTime={sentAt}>, {sentAt.replace('T', ' ').replace('Z', ' UTC')}</time>}
          </p>
        )}
      </div>
      <span className="exchange-steps">
        <IconButton icon="up" label={`Previous ${noun} (K)`} onClick={() => conversation.step(-1)} />
        <IconButton icon="down" label={`Next ${noun} (J)`} onClick={() => conversation.step(1)} />
        {canOpen && (
          <Button variant="line" onClick={open}>
            Open in editor
          </Button>
        )}
        <IconButton className="exchange-close" icon="close" label={`Close the ${noun}`} onClick={onBack} />
      </span>
      <ExchangeNotes row={row} />
    </header>
  )
}

/** The errors of an exchange, and what the frames around it show. */
function ExchangeNotes({ row }: Pick<ReadExchange, 'row'>) {
  if (row.errors.length + row.notes.length === 0) return null
  return (
    <ul className="exchange-notes">
      {row.errors.map(({ code, name }) => (
        <li key={code} className={row.isUsual ? undefined : 'is-error'} translate="no">
          Error {code}: {name}
        </li>
      ))}
      {row.notes.map((text) => (
        <li key={text}>{visibleText(text)}</li>
      ))}
    </ul>
  )
}
