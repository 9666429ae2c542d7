/** The shortest way to the bytes of each client. docs/get-the-bytes.md has all of them. */
import type { KafkaClient } from '../../catalog/settings/client-setting.ts'

export interface WayToBytes {
  /** Leads up to the command. Code is between backticks. */
  readonly advice: string
  readonly command: string
  /** The section of the manual's page. */
  readonly anchor: string
}

export const GET_BYTES_PAGE = 'get-the-bytes'

const TCPDUMP = 'sudo tcpdump -i any -w kafka.pcap port 9092'
const CAPTURE = 'Start a capture before the client, and open the file that it writes'

const WAYS: Readonly<Record<KafkaClient, WayToBytes>> = {
  java: {
    advice: 'The Java client logs every message at DEBUG, also with TLS. Set this logger to DEBUG, and paste its lines',
    command: 'org.apache.kafka.clients.NetworkClient',
    anchor: 'java',
  },
  kafkajs: {
    advice: 'KafkaJS logs the bytes of each response that fails when it runs with these variables. Paste those lines',
    command: 'KAFKAJS_LOG_LEVEL=debug KAFKAJS_DEBUG_PROTOCOL_BUFFERS=1',
    anchor: 'kafkajs',
  },
  librdkafka: {
    advice: `librdkafka’s \`debug=protocol\` logs requests without their fields. ${CAPTURE}`,
    command: TCPDUMP,
    anchor: 'librdkafka',
  },
  sarama: { advice: `sarama does not log requests or responses. ${CAPTURE}`, command: TCPDUMP, anchor: 'go' },
  'franz-go': { advice: `franz-go logs requests without their fields. ${CAPTURE}`, command: TCPDUMP, anchor: 'go' },
  'kafka-python': {
    advice: `The log of kafka-python can lack bytes and times. ${CAPTURE}`,
    command: TCPDUMP,
    anchor: 'kafka-python',
  },
}
const ANY_CLIENT: WayToBytes = {
  advice: CAPTURE,
  command: TCPDUMP,
  anchor: 'any-client',
}

const BROKER_FILES: WayToBytes = {
  advice:
    'The bytes are in the broker’s files. Open the partition’s directory: drop it on the site, or give it to the CLI',
  command: 'wirescope summary LOG_DIR/TOPIC-PARTITION',
  anchor: 'a-brokers-files',
}

/** The errors that a text has, as far as they decide where its bytes are. */
type TextErrors = readonly { readonly condition: string | null }[]

export function wayToBytes(client: KafkaClient | null | undefined, errors: TextErrors = []): WayToBytes {
  if (errors.some(({ condition }) => condition === 'damaged-log')) return BROKER_FILES
  return client ? WAYS[client] : ANY_CLIENT
}

/** For a terminal, or for a message that is plain text. It has no full stop. */
export function formatWayToBytes(client: KafkaClient | null | undefined, errors?: TextErrors): string {
  const { advice, command, anchor } = wayToBytes(client, errors)
  return `${advice.replaceAll('`', '')}: "${command}". For other ways to get the bytes, such as "wirescope tap", see docs/${GET_BYTES_PAGE}.md#${anchor}`
}
