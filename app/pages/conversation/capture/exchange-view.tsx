/** The selected exchange: who asked whom, and the frames with their bytes and fields. */
import { numberText } from '../../../ui/number-text.ts'
import { useLayoutEffect, useMemo, useState } from 'react'
import { isBroken, specWords, visibleText } from '../../../../codec/index.ts'
import { selectionStore } from '../../../document/selection.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../../document/shown-bytes.ts'
import { useConversation } from '../../../shell/conversation/conversation-store.ts'
import { isWhole, openExchange } from '../../../shell/open-exchange.ts'
import { usePageCommands } from '../../../shell/page-commands.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { useView, viewStore } from '../../../ui/view-store.ts'
import { DiagnosisPanel } from '../../../viewer/diagnosis/diagnosis-panel.tsx'
import { useDiagnosis } from '../../../viewer/diagnosis/use-diagnosis.ts'
import { ReadoutSlot } from '../../../viewer/readout-slot.tsx'
import type { ReadExchange } from '../../../workers/conversation/types.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { documentOf } from '../frame-documents.ts'
import { PastedFrame } from '../pasted-frame.tsx'
import { ShareFrames } from '../share-frames.tsx'
import { latencyText } from './row-words.ts'

const closeDialog = (): void => viewStore.getState().openDialog(null)

interface ExchangeViewProps {
  readonly exchange: ReadExchange
  /** Goes back to the list, where this covers it. */
  readonly onBack: () => void
}

/** The view. */
export function ExchangeView({ exchange, onBack }: ExchangeViewProps) {
  const { request, response } = exchange
  const frames = useMemo(() => [request, response].filter((frame) => frame !== undefined), [request, response])
  const shown = useMemo(
    () => frames.map((frame): ShownBytes => ({ document: documentOf(frame), title: specWords(frame.spec) })),
    [frames],
  )
  const [side, setSide] = useState<'request' | 'response'>('response')
  const isSharing = useView((view) => view.dialog === 'share')
  useLayoutEffect(() => selectionStore.getState().clear(), [exchange.frame])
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
            <button key={name} type="button" aria-pressed={side === name} onClick={() => setSide(name)}>
              {name === 'request' ? 'Request' : 'Response'} <b>{numberText(frames[i]!.bytes.length)}</b>
            </button>
          ))}
        </div>
      )}
      <div className={`exchange-frames ${shown.length === 2 ? `has-both shows-${side}` : ''}`}>
        {shown.map((one, i) => (
          <ListedFrame key={one.document.id} shown={one} frame={frames[i]!} partner={shown[1 - i]} />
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
            , answered in <b>{latencyText(row.latency)}</b>
          </>
        )}
        {row.answer === 'unanswered' && <b>, no answer</b>}
        {clock !== '' && <time dateTime={clock}>, {clock.replace('T', ' ').replace('Z', ' UTC')}</time>}
      </p>
      <span className="exchange-steps">
        <IconButton icon="up" label="Exchange before (K)" onClick={() => conversation.step(-1)} />
        <IconButton icon="down" label="Next exchange (J)" onClick={() => conversation.step(1)} />
        {canOpen && (
          <Button look="line" onClick={open}>
            Open and change
          </Button>
        )}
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
        <li key={code} className="is-error">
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
  const isSuspect = isBroken(frame.worst) || layout.problems.length > 0
  const state = useDiagnosis(isSuspect ? bytes : null, spec)
  const notes = isSuspect ? (
    <ShownBytesProvider value={shown}>
      <DiagnosisPanel layout={layout} {...state} onStep={(next) => document.replace(next)} />
    </ShownBytesProvider>
  ) : undefined
  return <PastedFrame shown={shown} isGuess={!frame.sure} notes={notes} isListed {...(partner && { partner })} />
}
