/** A lost Produce response, with and without idempotence. */
import type { Story, StoryStep, Variant } from '../story.ts'

const FIRST = { 'records.value': 'order-1001' }
const SECOND = { 'records.value': 'order-1002' }

const SCENE = {
  lanes: [
    ['checkout', 'producer'],
    ['Proxy', 'faulty network'],
    ['Broker 1', 'leads orders'],
    ['shipping', 'consumer'],
  ],
  cells: 'value',
  omit: ['orders-0', 'epoch', 'Acks', 'HighWatermark'],
} as const

const PROBLEM =
  'A producer sends a record to a [broker](glossary/#broker), and the connection breaks before the response arrives. Was the record stored? The producer cannot know. If it gives up, it may lose the record; if it sends it again, it may store it twice.'

const IDEMPOTENCE_DEFAULT = 'On by default in the Java producer since 3.0, though a bug left it off in 3.0.0 and 3.1.0.'

const SEND: StoryStep['arrows'] = {
  send: { request: 'Produce', from: 'checkout', where: FIRST },
  forward: { request: 'Produce', from: 'Proxy', where: FIRST },
}
const RESEND: StoryStep['arrows'] = {
  resend: { request: 'Produce', from: 'checkout', where: FIRST },
  forwardAgain: { request: 'Produce', from: 'Proxy', where: FIRST },
}
const SECOND_RESPONSE: StoryStep['arrows'] = {
  storedAgain: { responseTo: 'forwardAgain' },
  success: { responseTo: 'resend' },
}
const NEXT: StoryStep['arrows'] = {
  next: { request: 'Produce', from: 'checkout', where: SECOND, withResponse: true },
  forwardNext: { request: 'Produce', from: 'Proxy', where: SECOND, withResponse: true },
}
const READ: StoryStep['arrows'] = { read: { request: 'Fetch', from: 'shipping', partner: FIRST, withResponse: true } }

const LOST: StoryStep = {
  id: 'lost',
  title: 'The response is lost',
  text: 'The proxy closes the connection instead of passing the response on. To checkout this looks exactly like a request that never arrived. A timeout, or a broker that crashes at the wrong moment, leaves the same doubt.',
  arrows: { cut: { close: true, from: 'Proxy', to: 'checkout' } },
  bytes: [{ of: 'stored', fields: ['ErrorCode', 'BaseOffset'] }],
}

const idempotent: Variant = {
  ...SCENE,
  id: 'idempotent',
  label: 'With idempotence',
  recording: 'retry-idempotent',
  state: ['partition:orders-0', 'producer:checkout'],
  intro: [
    PROBLEM,
    'An [idempotent producer](glossary/#idempotent-producer) can safely send it again, because the broker recognises the duplicate. To show how, we put a proxy between the two that loses one response.',
  ],
  steps: [
    {
      id: 'producer-id',
      state: ['producer:checkout'],
      title: 'The producer gets an id',
      text: 'Before its first record, checkout sends [InitProducerId](/api/InitProducerId/) and becomes producer {init.response.ProducerId}. The id belongs to this running producer, not to a connection, so it survives a reconnect. It comes with an [epoch](glossary/#epoch), which rises if the producer ever has to restart its numbering.',
      arrows: {
        init: { request: 'InitProducerId', from: 'checkout', partner: { ErrorCode: 0 }, withResponse: true },
        forwardInit: { request: 'InitProducerId', from: 'Proxy', partner: { ErrorCode: 0 }, withResponse: true },
      },
      bytes: [{ of: 'init.response', fields: ['ProducerId', 'ProducerEpoch'] }],
      explains: ['InitProducerId', 'producer-churn'],
    },
    {
      id: 'sequence',
      state: ['producer:checkout'],
      title: 'It numbers its records',
      text: 'A [Produce](/api/Produce/) request carries records in a batch, here just {send.records.value}. The producer counts the records that it sends to each partition. The batch has the producer’s id and epoch, and the sequence number of its first record. Here that is {send.baseSequence}.',
      arrows: SEND,
      bytes: [{ of: 'send', fields: ['producerId', 'producerEpoch', 'baseSequence'], context: ['records.value'] }],
    },
    {
      id: 'stored',
      title: 'The broker stores the batch',
      text: 'The record gets [offset](glossary/#offset) {stored.BaseOffset}. For each producer of a partition, the broker also remembers the sequence numbers and offsets of the last five batches.',
      arrows: { stored: { responseTo: 'forward' } },
      bytes: [{ of: 'stored', fields: ['BaseOffset'], context: ['ErrorCode'] }],
    },
    { ...LOST, explains: ['closed-by-broker', 'NETWORK_EXCEPTION'] },
    {
      id: 'resend',
      title: 'The producer sends the same batch again',
      text: 'The Java producer reconnects and retries by itself, until `delivery.timeout.ms` has passed. The application does not notice. The batch is unchanged: producer {resend.producerId}, epoch {resend.producerEpoch}, sequence {resend.baseSequence}.',
      arrows: RESEND,
      bytes: [{ of: 'resend', fields: ['producerId', 'producerEpoch', 'baseSequence'], context: ['records.value'] }],
      explains: ['retries'],
    },
    {
      id: 'recognised',
      title: 'The broker recognises it',
      text: 'These numbers match a batch that the broker remembers, so it appends nothing. It responds with no error and with the offset of the first attempt, {success.BaseOffset}. The producer gets the response that it had missed.',
      arrows: SECOND_RESPONSE,
      bytes: [{ of: 'success', fields: ['ErrorCode', 'BaseOffset'] }],
    },
    {
      id: 'next',
      title: 'The next record continues the count',
      text: '{next.records.value} has sequence {next.baseSequence}, the one that the broker expects, and gets offset {next.response.BaseOffset}. While the broker remembers this producer, it refuses a batch that skips a number with [OUT_OF_ORDER_SEQUENCE_NUMBER](errors/#OUT_OF_ORDER_SEQUENCE_NUMBER). So its retries cannot reorder the records of a partition either.',
      arrows: NEXT,
      bytes: [{ of: 'next', fields: ['baseSequence'], context: ['producerId', 'records.value'] }],
      explains: ['OUT_OF_ORDER_SEQUENCE_NUMBER'],
    },
    {
      id: 'read',
      state: ['partition:orders-0'],
      title: 'The consumer reads each record once',
      text: 'shipping fetches the partition from its beginning and gets {read.response.records.value:list}. Three Produce requests reached the broker, and it stored two records.',
      arrows: READ,
      bytes: [{ of: 'read.response', fields: ['records.value'], context: ['baseOffset'] }],
    },
  ],
  ending: {
    text: [
      'A retried record is stored once because its batch carries a producer id and a sequence number, and the broker remembers the latest ones. They are stored with the batch, so a replica that takes over knows them too. [Without idempotence](/learn/retry/duplicate/), the same fault stores the record twice.',
      'Retries alone write a record [at least once](glossary/#at-least-once), and idempotence makes that [exactly once](glossary/#exactly-once). This covers only the producer’s own retries. If the application sends a record again, that is a new record with a new sequence number, and a restarted producer gets a new id unless it has a `transactional.id`. The broker also forgets a producer that has written nothing for `producer.id.expiration.ms`.',
    ],
    settings: [
      ['enable.idempotence', `${IDEMPOTENCE_DEFAULT} It needs \`acks=all\`, and retries.`],
      [
        'max.in.flight.requests.per.connection',
        'At most 5 with idempotence, because the broker remembers five batches. The default is {default}.',
      ],
      ['delivery.timeout.ms', 'How long the producer keeps retrying a record. The default is {default}.'],
    ],
  },
}

const duplicate: Variant = {
  ...SCENE,
  id: 'duplicate',
  label: 'Without idempotence',
  recording: 'retry-duplicate',
  state: ['partition:orders-0'],
  intro: [
    PROBLEM,
    'This producer runs with `enable.idempotence=false`, so nothing helps the broker to recognise a duplicate. We put a proxy between the two that loses one response.',
  ],
  steps: [
    {
      id: 'send',
      title: 'The batch is anonymous',
      text: 'A [Produce](/api/Produce/) request carries records in a batch, here just {send.records.value}. The batch has fields that could say which producer sent it, and how many records it had sent before. Without idempotence they are all {send.producerId}.',
      arrows: SEND,
      bytes: [{ of: 'send', fields: ['producerId', 'producerEpoch', 'baseSequence'], context: ['records.value'] }],
    },
    {
      id: 'stored',
      title: 'The broker stores it',
      text: 'The record gets [offset](glossary/#offset) {stored.BaseOffset}. The broker has nothing more to do.',
      arrows: { stored: { responseTo: 'forward' } },
      bytes: [{ of: 'stored', fields: ['BaseOffset'], context: ['ErrorCode'] }],
    },
    LOST,
    {
      id: 'resend',
      title: 'The producer sends the same batch again',
      text: 'The Java producer reconnects and retries by itself, until `delivery.timeout.ms` has passed. The application does not notice. The batch is the same, down to its checksum. But a broker does not compare contents, because an application may well send two equal records.',
      arrows: RESEND,
      bytes: [{ of: 'resend', fields: ['producerId', 'baseSequence'], context: ['crc', 'records.value'] }],
    },
    {
      id: 'stored-twice',
      title: 'The broker stores it again',
      text: 'The duplicate is appended like any other batch, at offset {success.BaseOffset}. The producer sees one success, and never learns of the copy at offset {stored.BaseOffset}.',
      arrows: SECOND_RESPONSE,
      bytes: [{ of: 'success', fields: ['BaseOffset'], context: ['ErrorCode'] }],
      explains: ['duplicate-records'],
    },
    {
      id: 'next',
      title: 'Nothing looks wrong',
      text: 'The second record, {next.records.value}, gets offset {next.response.BaseOffset}. No response has had an error code, and the application was told that both of its records are stored.',
      arrows: NEXT,
      bytes: [{ of: 'next.response', fields: ['BaseOffset'], context: ['ErrorCode'] }],
    },
    {
      id: 'read',
      title: 'The consumer reads a record twice',
      text: 'shipping fetches the partition from its beginning and gets {read.response.records.value:list}. The copies have different offsets, so Kafka treats them as different records. Unless the application detects the duplicate, it processes the first record twice.',
      arrows: READ,
      bytes: [{ of: 'read.response', fields: ['records.value'], context: ['baseOffset'] }],
    },
  ],
  ending: {
    text: [
      'Without idempotence, a retry stores the record twice if the first attempt was stored too: the record is written [at least once](glossary/#at-least-once). Turning retries off only trades duplicates for failed sends, whose records may be lost. [With idempotence](/learn/retry/), the batch carries a producer id and a sequence number, and the broker stores it once.',
    ],
    settings: [
      ['enable.idempotence', `${IDEMPOTENCE_DEFAULT} In librdkafka it is off by default.`],
      [
        'acks',
        'Any value but `all` turns the Java producer’s idempotence off. If `enable.idempotence=true` is set too, the producer refuses to start.',
      ],
      ['retries', 'With 0, the producer duplicates nothing, but the record of a failed request may be lost.'],
    ],
  },
}

export default {
  id: 'retry',
  title: 'A response is lost',
  keywords: [
    'retry',
    'retries',
    'idempotence',
    'idempotent producer',
    'duplicate',
    'duplicate message',
    'twice',
    'sequence number',
    'exactly once',
  ],
  variants: [idempotent, duplicate],
} satisfies Story
