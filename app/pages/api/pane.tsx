/** One side of an API: the frame pane with what can be done with this side. */
import { Suspense, useMemo, useState } from 'react'
import { hasSecrets, isBroken, SIDES, type ApiInfo, type Side } from '../../../codec/index.ts'
import { ShownBytesProvider, useDocument, useShownBytes, type ShownBytes } from '../../document/shown-bytes.ts'
import { CompareMenu } from '../../shell/compare/compare-menu.tsx'
import { RecordsButton } from '../../shell/records/records-button.tsx'
import { sendRequest } from '../../shell/send/broker-client.ts'
import { ResponseOrigin } from '../../shell/send/response-origin.tsx'
import { SendButton } from '../../shell/send/send-button.tsx'
import { IconButton } from '../../ui/button.tsx'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { Menu, type MenuWords } from '../../ui/menu.tsx'
import { ONE_SIDE } from '../../ui/use-media.ts'
import { CopyMenu } from '../../viewer/copy/copy-menu.tsx'
import { FramePane, PaneMessage } from '../../viewer/frame-pane.tsx'
import { ProblemList } from '../../viewer/problem-list.tsx'
import { SecretsButton } from '../../viewer/secrets-button.tsx'
import { currentLink } from './current-link.ts'
import { useExchange, useExchangeState, useVersion, type Exchange } from './exchange.ts'
import { FillMenu } from './fill-menu.tsx'
import { SchemaPanel } from './schema/schema-panel.tsx'

interface PaneProps {
  readonly api: ApiInfo
  readonly side: Side
}

/** The name of a side, as headings and tabs write it. */
export const SIDE_WORDS: Readonly<Record<Side, string>> = { request: 'Request', response: 'Response' }

/** A side as components of the viewer draw it. */
export const shownSide = (exchange: Exchange, side: Side): ShownBytes => ({
  document: exchange[side],
  title: SIDE_WORDS[side],
  link: () => {
    const documents = SIDES.filter(exchange.isEdited).map((edited) => exchange[edited])
    // The menu refuses to copy it while secrets are hidden.
    return { href: currentLink(exchange, side, true).href, documents }
  },
})

/** Sends the request, and puts the broker's response in place of the shown one, as a step that can be undone. */
export async function sendExchange(exchange: Exchange): Promise<void> {
  const version = exchange.version()
  const { response } = (await sendRequest(exchange.request)) ?? {}
  // After a version step it no longer fits the page, and is only in the conversation.
  if (!response || exchange.version() !== version) return
  exchange.response.replace({ bytes: response.bytes, spec: response.spec })
  exchange.store.setState({ shownSide: 'response', isAlone: false, notice: null })
  if (matchMedia(ONE_SIDE).matches) document.getElementById('tab-response')?.focus()
  await exchange.response.openSmall()
}

const BrokenSide = lazyPart(async () => (await import('./broken-side.tsx')).default, 'The diagnosis')

/** The pane; its parts read the document themselves. */
export function Pane({ api, side }: PaneProps) {
  const exchange = useExchange()
  const layout = useDocument(exchange[side], (state) => state.layout)
  const [schema, setSchema] = useState(false)
  const stepOf = useExchangeState((state) => state.steps[side])
  const shown = useMemo((): ShownBytes => ({ ...shownSide(exchange, side), stepOf }), [exchange, side, stepOf])
  // A wrong checksum needs no diagnosis: the list can correct it.
  const broken = layout.problems.some(({ severity, code }) => isBroken(severity) && code !== 'crc-mismatch')
  return (
    <ShownBytesProvider value={shown}>
      <FramePane
        headId={`${side}-title`}
        head={<PaneHead api={api} side={side} />}
        notes={
          <Suspense fallback={null}>
            {broken ? <BrokenSide side={side} /> : layout.problems.length > 0 && <ProblemList />}
          </Suspense>
        }
        label={`Bytes of the ${side}`}
        treeTools={
          <>
            <Menu label="Compare" name={`Compare the ${side} with`} Open={CompareSide} />
            <RecordsButton document={exchange[side]} partner={exchange[side === 'request' ? 'response' : 'request']} />
            <button type="button" aria-expanded={schema} onClick={() => setSchema(true)}>
              Schema
            </button>
          </>
        }
        insteadOfTree={schema && <SchemaPanel side={side} onClose={() => setSchema(false)} />}
      />
    </ShownBytesProvider>
  )
}

function CompareSide(words: MenuWords) {
  const exchange = useExchange()
  const { side = 'request' } = useDocument(useShownBytes().document, (state) => state).spec
  return <CompareMenu {...words} original={exchange.original(side)} />
}

function PaneHead({ api, side }: PaneProps) {
  const exchange = useExchange()
  const version = useVersion()
  const layout = useDocument(exchange[side], (state) => state.layout)
  const isAlone = useExchangeState((state) => state.isAlone)
  const header = side === 'request' ? api.requestHeaderVersion(version) : api.responseHeaderVersion(version)
  const toggle = (): void => exchange.store.setState({ isAlone: !isAlone, shownSide: side })
  return (
    <div
      className="pane-line"
      onDoubleClick={(event) => {
        if (!(event.target as Element).closest('button')) toggle()
      }}
    >
      <h2 id={`${side}-title`}>{SIDE_WORDS[side]}</h2>
      <PaneMessage name={api[side]} version={version} />
      <span className="pane-header">header v{header}</span>
      <span className="pane-size">
        <b>{layout.bytes.length.toLocaleString('en')}</b> bytes
      </span>
      {side === 'response' && <ResponseOrigin request={exchange.request} />}
      <span className="pane-tools">
        {side === 'request' && <SendButton onSend={() => void sendExchange(exchange)} />}
        {hasSecrets(layout) && <SecretsButton />}
        <Menu label="Fill with" name={`Fill the ${side} with`} Open={FillMenu} />
        <Menu label="Copy as" name={`Copy the ${side} as`} Open={CopyMenu} />
        <IconButton
          className="pane-alone"
          icon={isAlone ? 'both' : 'alone'}
          label={isAlone ? 'Show both sides (M)' : `Show only the ${side} (M)`}
          aria-pressed={isAlone}
          onClick={toggle}
        />
      </span>
    </div>
  )
}
