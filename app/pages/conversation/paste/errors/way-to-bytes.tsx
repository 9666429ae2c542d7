/** The shortest way to the bytes of a client, with a link to the others. */
import { type ErrorAnswer, GET_BYTES_PAGE, type KafkaClient, wayToBytes } from '../../../../../codec/index.ts'
import { CopiedLine } from '../../../../ui/copied-line.tsx'
import { Phrase } from '../../../../ui/phrase.tsx'
import './way-to-bytes.css'

interface WayToBytesProps {
  readonly client: KafkaClient | null
  readonly answer?: ErrorAnswer
}

export function WayToBytes({ client, answer }: WayToBytesProps) {
  const { advice, command, anchor } = wayToBytes(client, answer && [answer])
  return (
    <div className="way-to-bytes">
      <Phrase as="p">{advice.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>))}.</Phrase>
      <CopiedLine what="The line" text={command} />
      <p>
        For TLS, Docker and Kubernetes, see <a href={`manual/${GET_BYTES_PAGE}/#${anchor}`}>Get the bytes</a>.
      </p>
    </div>
  )
}
