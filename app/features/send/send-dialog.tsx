/** The dialogs of Send: the confirmation of a destructive request, or the command to run if the page has no broker. */
import { type Confirmation, useBroker } from '../../document/broker-store.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { formatNumber, visibleText } from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import './send.css'

const MAX_TARGETS = 10

/** Asks before a request deletes or overwrites something, or writes and breaks a rule. */
function ConfirmDialog({ action, targets, doubt, rejection, respond }: Confirmation) {
  const { cluster, nodeId } = useBroker((broker) => broker)
  const node = cluster?.nodes.find((one) => one.nodeId === nodeId)
  const rest = targets.length - MAX_TARGETS
  return (
    <Dialog title={`${action}?`} onClose={() => respond(false)}>
      <div
        className="send-confirmation"
        // The keystroke that opened the dialog must not also press its button.
        onKeyDownCapture={(event) => {
          if (event.key === 'Enter' && (event.repeat || event.ctrlKey || event.metaKey)) event.preventDefault()
        }}
      >
        <Phrase as="p">
          This request goes to the cluster at <b translate="no">{cluster?.address ?? 'the address in --broker'}</b>
          {nodeId !== undefined && `, node ${nodeId}`}
          {node && ` (${visibleText(node.address)})`}. Wirescope cannot undo it.
        </Phrase>
        {rejection !== undefined && <p className="error-note">{rejection}</p>}
        {doubt !== undefined && <p className="error-note">{doubt}</p>}
        {targets.length > 0 && (
          <ul aria-label="Targets">
            {targets.slice(0, MAX_TARGETS).map((target, index) => (
              <li key={index} translate="no">
                {target}
              </li>
            ))}
            {rest > 0 && <li>{`and ${formatNumber(rest)} more`}</li>}
          </ul>
        )}
        {targets.length === 0 && (doubt ?? rejection) === undefined && <p>The request names nothing to change.</p>}
        <div className="send-actions">
          <Button variant="solid" autoFocus onClick={() => respond(false)}>
            Cancel
          </Button>
          {/* The second click of a double click on Send could land here. */}
          <Button variant="line" onClick={(event) => event.detail < 2 && respond(true)}>
            {action}
          </Button>
        </div>
      </div>
    </Dialog>
  )
}

export function SendDialog({ onClose }: { readonly onClose: () => void }) {
  const confirmation = useBroker((broker) => broker.confirmation)
  if (confirmation) return <ConfirmDialog {...confirmation} />
  return (
    <Dialog title="Send to a broker" onClose={onClose}>
      <div className="send-help">
        <p>
          A web page cannot connect to Kafka. Run the CLI: it opens this site on your machine, where Send shows the
          broker’s real response.
        </p>
        <CopiedLine what="The command" text="wirescope serve --broker localhost:9092 --open" />
        <p>
          To send this request, copy it as hex and paste it into the page that the CLI opens. If the CLI is already
          running, open the URL that it printed.
        </p>
        <p>
          Only read-only requests are sent unless you add <code>--allow-writes</code>. The manual covers{' '}
          <a href="manual/#install" onClick={onClose}>
            installing
          </a>
          , and{' '}
          <a href="manual/send/" onClick={onClose}>
            TLS and SASL
          </a>
          .
        </p>
      </div>
    </Dialog>
  )
}
