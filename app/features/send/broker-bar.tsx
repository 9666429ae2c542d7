/** The choice of broker node and the status of the last send. */
import { type PropsWithChildren, type ReactNode, useRef } from 'react'
import { apiName, formatRange, sameBytes, visibleText, type Cluster, type FrameSpec } from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { Button } from '../../ui/button.tsx'
import { keyLabel } from '../../ui/keys.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { chooseNode } from './broker-client.ts'
import './send.css'

interface BrokerBarProps {
  readonly request: ByteDocument
  readonly onSend: () => void
}

/** `children` follow the choice of the node. */
export function BrokerBar({ children, ...props }: PropsWithChildren<BrokerBarProps>): ReactNode {
  return (
    <section className="broker-bar" aria-label="Broker">
      <NodeChoice>{children}</NodeChoice>
      <SendStatus {...props} />
      <a className="text-button" href="./?live&tab=exchanges" title="Everything that was sent, to compare or save">
        Conversation
      </a>
    </section>
  )
}

function NodeChoice({ children }: PropsWithChildren) {
  const { cluster, nodeId, isLoading } = useBroker((broker) => broker)
  if (!cluster) return children
  const { address, nodes, allowsWrites } = cluster
  return (
    <span className="broker-choice">
      <select
        translate="no"
        aria-label="Send to"
        value={nodeId ?? ''}
        onChange={({ target: { value } }) => chooseNode(value === '' ? undefined : Number(value))}
      >
        <option value="">{address}</option>
        {nodes.map((node) => (
          <option key={node.nodeId} value={node.nodeId}>
            Node {node.nodeId}: {visibleText(node.address)}
          </option>
        ))}
        {nodeId !== undefined && nodes.every((node) => node.nodeId !== nodeId) && (
          <option value={nodeId}>Node {nodeId}</option>
        )}
      </select>
      <b>{allowsWrites ? 'Writes allowed' : 'Read-only'}</b>
      <button
        type="button"
        className="text-button"
        title="Look up nodes, versions and topics again"
        aria-busy={isLoading}
        onClick={() => chooseNode(nodeId)}
      >
        Refresh
      </button>
      {children}
    </span>
  )
}

function SendStatus({ request, onSend }: BrokerBarProps) {
  const { cluster, failure, isLoading, attempts } = useBroker((broker) => broker)
  const attempt = attempts.get(request)
  const spec = useDocument(request, (state) => state.spec)
  const isEdited = useDocument(request, ({ bytes }) => attempt !== undefined && !sameBytes(bytes, attempt.bytes))
  const status = useRef<HTMLParagraphElement>(null)
  const { outcome, message = 'Waiting for the response…', redirect } = attempt?.result ?? {}
  const problem = failure ?? cluster?.error
  const hasFailed = attempt
    ? outcome !== undefined && !['response', 'sent', 'cancelled'].includes(outcome)
    : problem !== undefined
  const idle = isLoading ? 'Connecting…' : (problem ?? describeSupport(cluster, spec))
  /** The pressed button is about to unmount, so the status line takes the focus. */
  const withFocus = (act: () => void): void => {
    status.current?.focus()
    act()
  }
  const resend = (): void => {
    chooseNode(redirect?.nodeId)
    onSend()
  }
  return (
    <div className="broker-status">
      <p ref={status} role="status" tabIndex={-1} className={hasFailed && !isEdited ? 'is-failure' : undefined}>
        <Phrase>
          {isEdited && outcome && 'Before your last edits: '}
          {markOptions(visibleText(attempt ? message : idle))}
        </Phrase>
      </p>
      {attempt && !outcome && (
        <Button variant="line" onClick={() => withFocus(attempt.cancel)}>
          Cancel
        </Button>
      )}
      {redirect && (
        <Button variant="line" onClick={() => withFocus(resend)}>{`Send to node ${redirect.nodeId}`}</Button>
      )}
    </div>
  )
}

/** Wraps CLI options such as --allow-writes in `code`, so that a line does not break inside them. */
const markOptions = (text: string): ReactNode =>
  text.split(/(--[a-z][a-z-]{1,20})/).map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))

function describeSupport(cluster: Cluster | undefined, { apiKey }: FrameSpec): string {
  if (apiKey === undefined) return ''
  const range = cluster?.apis.find((api) => api.apiKey === apiKey)
  return range
    ? `This broker supports ${apiName(apiKey)} v${formatRange(range)}. ${keyLabel('Ctrl+Enter')} sends the request.`
    : `This broker does not support ${apiName(apiKey)}.`
}
