/** Whether a text is about Kafka, and which client printed it. */
import type { KafkaClient } from '../../catalog/settings/client-setting.ts'

/** What only each client prints. Those that wrap another, or quote a broker's Java exception, come first. */
const SIGNS: Readonly<Record<KafkaClient, RegExp>> = {
  librdkafka:
    /rd_?kafka|RD_KAFKA|RdKafka|%\d\|\d{9,10}\.\d{3}\||\[thrd:|\bLocal: (?:Broker|All broker|Message timed|Timed out|Queue full|Unknown (?:topic|partition)|Maximum app|Host res)|KafkaError\{|[cC]onfluent[._-][kK]afka|\bk(?:afka)?cat\b|% (?:ERROR: Failed to produce|Delivery failed for) message/,
  kafkajs: /kafkajs/i,
  sarama:
    /sarama|kafka server: |configured Producer\.MaxMessageBytes|kafka: (?:client has run out|error while consuming)|\bclient\/(?:metadata|brokers|coordinator) /i,
  'franz-go':
    /franz-go|\(uncompressed_bytes=|\bkgo\b|\bkerr\.|\b(?:wrote|read) [A-Z]\w+ v\d+\b.{1,20}broker|\bseed[_ ]\d/,
  java: /org\.apache\.kafka|\bo\.a\.k(?:afka)?\.|\[(?:Producer|Consumer|AdminClient) [^\]\n]{0,200}clientId=/,
  'kafka-python': /\bkafka\.(?:errors\.[A-Z]|conn\b)|<BrokerConnection |-packages[/\\]kafka[/\\]/,
}

/** `codec/explain/wordings.ts` has a bit for each, in this order. */
export const CLIENTS = Object.keys(SIGNS) as readonly KafkaClient[]

export const CLIENT_LABELS: Readonly<Record<KafkaClient, string>> = {
  librdkafka: 'librdkafka',
  kafkajs: 'KafkaJS',
  sarama: 'sarama',
  'franz-go': 'franz-go',
  java: 'Java',
  'kafka-python': 'kafka-python',
}

/** A broker's log has Java's classes too, but it is about any client. */
const BROKER_SIGNS =
  /\(kafka\.[a-z]+\.\w|\[(?:SocketServer|KafkaApi|ReplicaManager|GroupCoordinator|RequestHandler)\b|InvalidReceiveException/

export function recogniseClient(text: string): KafkaClient | undefined {
  const client = CLIENTS.find((one) => SIGNS[one].test(text))
  return client === 'java' && BROKER_SIGNS.test(text) ? undefined : client
}

/** For the lines of a text that several clients can have printed. In a broker's log, Java's classes show no client. */
export function createLineRecogniser(text: string): (line: string) => KafkaClient | undefined {
  const hasBrokerLines = BROKER_SIGNS.test(text)
  return (line) => {
    const client = recogniseClient(line)
    return client === 'java' && hasBrokerLines ? undefined : client
  }
}

const KAFKA_WORDS = /(?<!franz )kafka|redpanda|bootstrap[._ -]?(?:server|broker)|:[12]?909[2-4]\b|__consumer_offsets/i

export const isAboutKafka = (text: string): boolean =>
  KAFKA_WORDS.test(text) || BROKER_SIGNS.test(text) || recogniseClient(text) !== undefined
