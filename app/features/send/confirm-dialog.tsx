/** Asks before a request deletes or overwrites something, or writes and breaks a rule. */
import { formatNumber, visibleText } from '../../../codec/index.ts'
import { useBroker, type Confirmation } from '../../document/broker-store.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import './send.css'

const MAX_TARGETS = 10

export function ConfirmDialog({ action, targets, doubt, rejection, answer }: Confirmation) {
  const { cluster, nodeId } = useBroker((broker) => broker)
  const node = cluster?.nodes.find((one) => one.nodeId === nodeId)
  const rest = targets.length - MAX_TARGETS
  return (
    <Dialog title={`${action}?`} onClose={() => answer(false)}>
      <div
        className="send-confirmation"
        // The keys that asked must not answer.
        onKeyDownCapture={(event) => {
          if (event.key === 'Enter' && (event.repeat || event.ctrlKey || event.metaKey)) event.preventDefault()
        }}
      >
        <p>
          This request goes to the cluster at <b>{cluster?.address ?? 'the address in --broker'}</b>
          {nodeId !== undefined && `, node ${nodeId}`}
          {node && ` (${visibleText(node.address)})`}. Wirescope cannot undo it.
        </p>
        {rejection !== undefined && <p className="bad-news">{rejection}</p>}
        {doubt !== undefined && <p className="bad-news">{doubt}</p>}
        {targets.length > 0 && (
          <ul aria-label="Targets">
            {targets.slice(0, MAX_TARGETS).map((target, index) => (
              <li key={index}>{target}</li>
            ))}
            {rest > 0 && <li>and {formatNumber(rest)} more</li>}
          </ul>
        )}
        {targets.length === 0 && (doubt ?? rejection) === undefined && <p>It names no targets.</p>}
        <div className="send-answers">
          <Button look="solid" autoFocus onClick={() => answer(false)}>
            Cancel
          </Button>
          {/* The second click of a double click on Send could land here. */}
          <Button look="line" onClick={(event) => event.detail < 2 && answer(true)}>
            {action}
          </Button>
        </div>
      </div>
    </Dialog>
  )
}
