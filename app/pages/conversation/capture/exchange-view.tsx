/** The selected exchange: who asked whom, and the frames with their bytes and fields. */
import { numberText } from '../../../ui/number-text.ts'
import { Fragment, useLayoutEffect, useMemo, useState } from 'react'
import {
  API,
  filterForRow,
  findField,
  narrowFilter,
  formatDuration,
  isBroken,
  isValueProblem,
  OUTCOME_LABELS,
  specWords,
  visibleText,
} from '../../../../codec/index.ts'
import { selectionStore } from '../../../document/selection.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../../document/shown-bytes.ts'
import {
  type OpenConversation,
  useConversation,
  useConversationState,
} from '../../../shell/conversation/conversation-store.ts'
import { isWhole, openExchange } from '../../../shell/open-exchange.ts'
import { usePageCommands } from '../../../shell/page-commands.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { Splitter } from '../../../ui/splitter.tsx'
import { useView, viewStore } from '../../../ui/view-store.ts'
import { DiagnosisPanel } from '../../../viewer/diagnosis/diagnosis-panel.tsx'
import { useDiagnosis } from '../../../viewer/diagnosis/use-diagnosis.ts'
import { ReadoutSlot } from '../../../viewer/readout-slot.tsx'
import { revealRecord } from '../../../viewer/values/reveal-record.ts'
import type { ReadExchange } from '../../../workers/conversation/types.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { documentOf } from '../frame-documents.ts'
import { PastedFrame } from '../pasted-frame.tsx'
import { ShareFrames } from '../share-frames.tsx'

const closeDialog = (): void => viewStore.getState().openDialog(null)

interface ExchangeViewProps {
  readonly exchange: ReadExchange
  /** Closes it, or goes back to the list that it covers. */
  readonly onBack: () => void
}

/** An exchange opens at the field that was asked for, at its error, or at the body that says more. */
function findStart({ request, response, row }: ReadExchange, field: OpenConversation['field']) {
  const isResponse = field?.isResponse ?? (row.errors.length > 0 || request?.spec.apiKey !== API.Produce)
  const frame = isResponse ? (response ?? request) : (request ?? response)
  if (!frame) return undefined
  const document = documentOf(frame)
  const { layout } = document.store.getState()
  const error = row.errors.length === 0 ? -1 : findField(layout, /errorcode$/i, (code) => code !== 0)
  // The rows of records are made later.
  const isThere = field?.path !== undefined && layout.row(field.path.replace(/\.records\[.*/, '')) >= 0
  const path = isThere ? field.path : error >= 0 ? layout.path(error) : layout.row('body') >= 0 ? 'body' : undefined
  return { side: frame === request ? 'request' : 'response', document, path, record: field?.record } as const
}

/** The view. */
export function ExchangeView({ exchange, onBack }: ExchangeViewProps) {
  const conversation = useConversation()
  const { request, response, topicNames } = exchange
  const frames = useMemo(() => [request, response].filter((frame) => frame !== undefined), [request, response])
  const shown = useMemo(() => {
    const filterBy: ShownBytes['filterBy'] = (layout, row) => {
      const term = filterForRow(layout, row)
      return term === undefined
        ? undefined
        : () => conversation.filter(narrowFilter(conversation.store.getState().filter, term))
    }
    return frames.map((frame): ShownBytes => ({
      document: documentOf(frame),
      title: specWords(frame.spec),
      topicNames,
      filterBy,
    }))
  }, [conversation, frames, topicNames])
  const field = useConversationState((open) => open.field)
  const start = useMemo(() => findStart(exchange, field), [exchange, field])
  const [choice, setChoice] = useState<{ readonly start: typeof start; readonly side: string }>()
  const side = (choice?.start === start ? choice?.side : start?.side) ?? 'response'
  const isSharing = useView((view) => view.dialog === 'share')
  useLayoutEffect(() => {
    selectionStore.getState().clear()
    if (start?.record) void revealRecord(start.document, start.record)
    else if (start?.path !== undefined) selectionStore.getState().select(start.document.id, start.path, 'link')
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
      <ExchangeHead exchange={exchange} shown={shown} onBack={onBack} />
      {shown.length === 2 && (
        <div className="exchange-sides" role="group" aria-label="Side">
          {(['request', 'response'] as const).map((name, i) => (
            <button
              key={name}
              type="button"
              aria-pressed={side === name}
              onClick={() => setChoice({ start, side: name })}
            >
              {name === 'request' ? 'Request' : 'Response'} <b>{numberText(frames[i]!.bytes.length)}</b>
            </button>
          ))}
        </div>
      )}
      <div className={`exchange-frames ${shown.length === 2 ? `has-both shows-${side}` : ''}`}>
        {shown.map((one, i) => (
          <Fragment key={one.document.id}>
            {i > 0 && <Splitter name="exchange-sides" label="Width of the request" orientation="vertical" />}
            <ListedFrame shown={one} frame={frames[i]!} partner={shown[1 - i]} />
          </Fragment>
        ))}
      </div>
      <ReadoutSlot shown={shown} />

      {isSharing && <ShareFrames shown={shown} onClose={closeDialog} />}
    </ShownBytesProvider>
  )
}

interface ExchangeHeadProps extends ExchangeViewProps {
  readonly shown: readonly ShownBytes[]
}

function ExchangeHead({ exchange, shown, onBack }: ExchangeHeadProps) {
  const conversation = useConversation()
  const { row, client, server, clock, request, response } = exchange
  const id = (request ?? response)?.correlationId
  const open = (): void => {
    const [frame, partner] = shown.map(({ document }) => document.store.getState())
    if (frame && isWhole(frame)) openExchange(frame, partner)
  }
  const canOpen = useDocument(shown[0]!.document, isWhole)
  return (
    <header className="exchange-head">
      <IconButton className="exchange-back" icon="left" label="Back to the list" onClick={onBack} />
      <h2 tabIndex={-1}>{row.name}</h2>
      <p>
        {server === '' ? client : `${client} to ${server}`}
        {id !== undefined && `, correlation id ${String(id)}`}
        {row.latency !== undefined && (
          <>
            , latency <b>{formatDuration(row.latency)}</b>
          </>
        )}
        {OUTCOME_LABELS[row.answer] !== '' && <b>, {OUTCOME_LABELS[row.answer]}</b>}
        {clock !== '' && <time dateTime={clock}>, {clock.replace('T', ' ').replace('Z', ' UTC')}</time>}
      </p>
      <span className="exchange-steps">
        <IconButton icon="up" label="Previous exchange (K)" onClick={() => conversation.step(-1)} />
        <IconButton icon="down" label="Next exchange (J)" onClick={() => conversation.step(1)} />
        {canOpen && (
          <Button look="line" onClick={open}>
            Open in editor
          </Button>
        )}
        <IconButton className="exchange-close" icon="close" label="Close the exchange" onClick={onBack} />
      </span>
      <ExchangeNotes row={row} />
    </header>
  )
}

/** The errors of an exchange, and what the frames around it show. */
export function ExchangeNotes({ row }: Pick<ReadExchange, 'row'>) {
  if (row.errors.length + row.notes.length + row.told.length === 0) return null
  return (
    <ul className="exchange-notes">
      {row.errors.map(({ code, name }) => (
        <li key={code} className={row.isUsual ? undefined : 'is-error'}>
          Error {code}: {name}
        </li>
      ))}
      {row.notes.map((text) => (
        <li key={text}>{visibleText(text)}</li>
      ))}
      {row.told.length > 0 && <li className="is-told">{visibleText(row.told.join(' · '))}</li>}
    </ul>
  )
}

interface ListedFrameProps {
  readonly shown: ShownBytes
  readonly frame: FoundFrame
  readonly partner: ShownBytes | undefined
}

/** A frame, and what is wrong with it if anything is. */
function ListedFrame({ shown, frame, partner }: ListedFrameProps) {
  const { document } = shown
  const { spec, layout, bytes } = useDocument(document, (state) => state)
  const isSuspect = isBroken(frame.worst) || !layout.problems.every(isValueProblem)
  const state = useDiagnosis(isSuspect ? bytes : null, spec)
  const notes = isSuspect ? (
    <ShownBytesProvider value={shown}>
      <DiagnosisPanel layout={layout} {...state} onStep={(next) => document.replace(next)} />
    </ShownBytesProvider>
  ) : undefined
  return (
    <PastedFrame
      frame={frame}
      shown={shown}
      isGuess={!frame.sure}
      notes={notes}
      isListed
      {...(partner && { partner })}
    />
  )
}
