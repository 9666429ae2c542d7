/** What to do until the first frame comes: the address for the client, and commands that send something. */
import { visibleText } from '../../../../codec/index.ts'
import { Button } from '../../../ui/button.tsx'
import { copyAndSay } from '../../../ui/copy-text.ts'
import type { TapState } from '../../../workers/conversation/types.ts'

export function FirstFrames({ tap: { address, brokers } }: { readonly tap: TapState }) {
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
      <Copied what="The address" text={address} />
      <p>Or try a command that lists the topics:</p>
      {examples.map(({ name, command }) => (
        <Copied key={name} what={`The command for ${name}`} text={command} />
      ))}
    </div>
  )
}

function Copied({ what, text }: { readonly what: string; readonly text: string }) {
  return (
    <div className="copied-line">
      <code>{visibleText(text)}</code>
      <Button look="line" aria-label={`Copy ${what.toLowerCase()}`} onClick={() => void copyAndSay(what, text)}>
        Copy
      </Button>
    </div>
  )
}
