/** What the live page shows while it has no frames: how to send the first one, or why the tap cannot be reached. */
import { visibleText } from '../../../../codec/index.ts'
import { useBroker } from '../../../document/broker-store.ts'
import { CopiedLine } from '../../../ui/copied-line.tsx'
import type { TapState } from '../../../workers/conversation/types.ts'
import { Button } from '../../../ui/button.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import { connectAgain } from './connect.ts'

/** Shown instead of live traffic if no tap is running, or if it rejects the token. */
export function NoTap({ status }: Pick<TapState, 'status'>) {
  const command = useBroker(({ isEnabled }) => (isEnabled ? 'serve' : 'tap'))
  return (
    <main id="main" className="missing-file" tabIndex={-1} data-page="conversation">
      {status === 'refused' ? (
        <>
          <h1 tabIndex={-1}>The secret is missing or wrong</h1>
          <Phrase as="p">
            <code>wirescope {command}</code> prints a URL with a secret, so that nobody else can see the frames. The
            secret can change when it restarts: open the URL that it printed last.
          </Phrase>
        </>
      ) : (
        <>
          <h1 tabIndex={-1}>{`No ${command === 'tap' ? 'tap' : 'server'} is running here`}</h1>
          <Phrase as="p">
            Live traffic comes from <code>wirescope {command}</code>, which also serves this page. If it has ended,
            start it again and open the URL that it prints.
          </Phrase>
        </>
      )}
      <Button variant="solid" onClick={connectAgain}>
        Try again
      </Button>
    </main>
  )
}

/** What to do until the first frame comes: the address for a client, and commands that send something. */
export function FirstFrames({ tap: { address, brokers } }: { readonly tap: TapState }) {
  if (useBroker((broker) => broker.isEnabled))
    return (
      <div className="first-frames">
        <h2>Nothing sent yet</h2>
        <p>
          Open a request, such as <a href="api/Metadata/?values=example">Metadata</a>, and press Send. Every exchange is
          listed here.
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
      <Phrase as="p">
        Set a client’s bootstrap.servers to this address. The tap forwards its traffic to{' '}
        {visibleText(brokers.join(', '))} and shows it here.
      </Phrase>
      <CopiedLine what="The address" text={address} />
      <p>Or try a command that lists the topics:</p>
      {examples.map(({ name, command }) => (
        <CopiedLine key={name} what={`The command for ${name}`} text={command} />
      ))}
    </div>
  )
}
