/** What to do until the first frame comes: the address for the client, and commands that send something. */
import { visibleText } from '../../../../codec/index.ts'
import { useBroker } from '../../../document/broker-store.ts'
import { CopiedLine } from '../../../ui/copied-line.tsx'
import type { TapState } from '../../../workers/conversation/types.ts'

export function FirstFrames({ tap: { address, brokers } }: { readonly tap: TapState }) {
  if (useBroker((broker) => broker.isEnabled))
    return (
      <div className="first-frames">
        <h2>Nothing sent yet</h2>
        <p>
          Open a request, such as <a href="api/Metadata/">Metadata</a>, and press Send. Every exchange is listed here.
        </p>
      </div>
    )
  const examples = [
    { name: 'kcat', command: `kcat -L -b ${address}` },
    { name: 'Apache Kafka', command: `kafka-topics.sh --bootstrap-server ${address} --list` },
  ]
  return (
    <div className="first-frames">
      <h2>Waiting for the first frame</h2>
      <p>
        Set a client’s bootstrap.servers to this address. The tap forwards its traffic to{' '}
        {visibleText(brokers.join(', '))} and shows it here.
      </p>
      <CopiedLine what="The address" text={address} />
      <p>Or try a command that lists the topics:</p>
      {examples.map(({ name, command }) => (
        <CopiedLine key={name} what={`The command for ${name}`} text={command} />
      ))}
    </div>
  )
}
