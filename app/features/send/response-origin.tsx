/** Marks a response as the broker's, for as long as it has the bytes that the broker sent. */
import { formatDuration, sameBytes } from '../../../codec/index.ts'
import { type SendAttempt, useBroker } from '../../document/broker-store.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import './send.css'

function describeAttempt(attempt: SendAttempt | undefined): string {
  if (!attempt || attempt.result?.outcome === 'refused') return 'Not sent'
  if (!attempt.result) return 'Waiting…'
  // There was a response, but an edit, a version step or an undo has changed its bytes.
  return attempt.result.response ? 'Changed' : 'No response'
}

export function ResponseOrigin({ request }: { readonly request: ByteDocument }) {
  const isEnabled = useBroker((broker) => broker.isEnabled)
  const attempt = useBroker(({ attempts }) => attempts.get(request))
  const response = attempt?.result?.response
  const isReal = useDocument(
    useShownBytes().document,
    ({ bytes, spec }) =>
      response !== undefined && spec.version === response.spec.version && sameBytes(bytes, response.bytes),
  )
  if (!isEnabled) return null
  if (response && isReal)
    return (
      <span
        className="response-origin is-real"
        title="The broker's response, and its latency"
      >{`Real · ${formatDuration(response.latencyMs * 1000)}`}</span>
    )
  return (
    <span className="response-origin" title="These bytes are not the broker's response to this request">
      {describeAttempt(attempt)}
    </span>
  )
}
