/** The bytes and the tree of one frame, and of what is open of its compressed rows. */
import { type ReactNode } from 'react'
import { useStore } from 'zustand'
import { hasSecrets, isFramed, specTitle, type Layout } from '../../../codec/index.ts'
import { brokerStore, useBroker } from '../../document/broker-store.ts'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../../document/shown-bytes.ts'
import { CompareMenu } from '../../shell/compare/compare-menu.tsx'
import { isWhole, openExchange, openSentExchange } from '../../shell/open-exchange.ts'
import { RecordsButton } from '../../shell/records/records-button.tsx'
import { BrokerBar } from '../../shell/send/broker-bar.tsx'
import { sendRequest } from '../../shell/send/broker-client.ts'
import { SendButton } from '../../shell/send/send-button.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { Menu } from '../../ui/menu.tsx'
import { viewStore } from '../../ui/view-store.ts'
import { CopyMenu } from '../../viewer/copy/copy-menu.tsx'
import { FramePane, PaneMessage } from '../../viewer/frame-pane.tsx'
import { SecretsButton } from '../../viewer/secrets-button.tsx'
import type { FoundFrame } from '../../workers/paste-types.ts'

interface PastedFrameProps {
  readonly frame: FoundFrame
  readonly shown: ShownBytes
  /** Whether the bytes do not show what they are. */
  readonly isGuess: boolean
  /** The request of a response, or the response of a request. */
  readonly partner?: ShownBytes
  /** Whether the page itself has a button that opens the frame in the workbench. */
  readonly isListed?: boolean
  /** What is known about the bytes, between head and bytes. */
  readonly notes?: ReactNode
}

/** The pane. */
export function PastedFrame({ frame, shown, isGuess, partner, notes, isListed = false }: PastedFrameProps) {
  const { document, title } = shown
  const id = `head-${document.id}`
  const isRequest = useDocument(document, ({ spec }) => isFramed(spec) && spec.side !== 'response')
  const send = async (): Promise<void> => {
    if (!(await sendRequest(document, frame.holes.length + frame.leftOut.length > 0 ? frame.bytes : undefined))) return
    const attempt = brokerStore.getState().attempts.get(document)
    // Unless the user has moved on. The pasted or captured response stays as it was.
    if (attempt && window.document.getElementById(id)) openSentExchange(document.store.getState(), attempt)
  }
  const onSend = isRequest ? () => void send() : undefined
  return (
    <ShownBytesProvider value={shown}>
      <FramePane
        headId={id}
        head={<FrameHead {...{ id, shown, isGuess, partner, isListed, onSend }} />}
        notes={
          <>
            {onSend && <BrokerBar request={document} onSend={onSend} />}
            {notes}
          </>
        }
        treeTools={
          <>
            <Menu label="Compare" name={`Compare ${title} with`} Open={CompareMenu} />
            {!isListed && <RecordsButton document={document} partner={partner?.document} />}
          </>
        }
        label={`Bytes of ${title}`}
      />
    </ShownBytesProvider>
  )
}

interface FrameHeadProps extends Omit<PastedFrameProps, 'frame'> {
  readonly id: string
  readonly onSend: (() => void) | undefined
}

/** What it is, how much of it decodes, and what can be done with it as a whole. */
function FrameHead({ id, shown: { document, title }, isGuess, partner, isListed, onSend }: FrameHeadProps) {
  const state = useDocument(document, (now) => now)
  const { bytes, layout, spec } = state
  const { canUndo, canRedo } = useStore(document.history.store)
  const hasBroker = useBroker(({ isEnabled }) => isEnabled)
  const lost = layout.problems.length === 0 ? 0 : undecodedBytes(layout)
  return (
    <>
      <h2 id={id}>{isFramed(spec) ? (spec.side === 'response' ? 'Response' : 'Request') : 'Bytes'}</h2>
      <PaneMessage
        name={specTitle({ ...spec, version: undefined })}
        version={isFramed(spec) ? spec.version : undefined}
      />
      {isGuess && <span className="exchange-guess">best guess</span>}
      <span className="pane-tools" role="group" aria-label="Edits">
        {onSend && hasBroker && <SendButton onSend={onSend} />}
        {hasSecrets(layout) && <SecretsButton />}
        <IconButton icon="undo" label="Undo" disabled={!canUndo} onClick={() => document.undo()} />
        <IconButton icon="redo" label="Redo" disabled={!canRedo} onClick={() => document.redo()} />
        <Menu label="Copy as" name={`Copy ${title} as`} Open={CopyMenu} />
        <IconButton
          className="pane-share"
          icon="link"
          label={`Share ${title}`}
          aria-haspopup="dialog"
          onClick={() => viewStore.getState().openDialog('share')}
        />
        {!isListed && isWhole(state) && (
          <Button look="line" onClick={() => openExchange(state, partner?.document.store.getState())}>
            Open<span className="pane-where"> in editor</span>
          </Button>
        )}
      </span>
      <span className="pane-size">
        {lost > 0 && (
          <>
            <b>{(bytes.length - lost).toLocaleString('en')}</b> of{' '}
          </>
        )}
        <b>{bytes.length.toLocaleString('en')}</b> bytes{lost > 0 && ' decoded'}
      </span>
    </>
  )
}

function undecodedBytes(layout: Layout): number {
  let lost = 0
  for (let row = 0; row < layout.rowCount; row++)
    if (layout.shape(row).role === 'undecoded') lost += layout.end(row) - layout.start(row)
  return lost
}
