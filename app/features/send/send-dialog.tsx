/** What Send shows: its question before a destructive request, or the command to run where the page has no broker. */
import { useBroker } from '../../document/broker-store.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { ConfirmDialog } from './confirm-dialog.tsx'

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
          To take this request along, copy it as hex and paste it there. If the CLI is already running, open the URL
          that it printed.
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
