/** What the messages mean that have no error code, or one that misleads, and their usual causes. */
import { API, ERROR } from '../catalog/api-keys.ts'
import { getApi } from '../catalog/apis.ts'
import type { ErrorGuide } from '../catalog/errors/error-guide.ts'
import { describeFalseCount, describeFalseSize, describeRejection } from '../input/format-input.ts'
import { DECODING_GUIDES } from './decoding-guides.ts'
import type { PlainCondition, Subject } from './find-conditions.ts'
import { beginsSaslToken, describeUnknownKey } from './unknown-key.ts'

export type ConditionGuide = Pick<ErrorGuide, 'name' | 'meaning' | 'routine' | 'causes'> &
  Partial<Pick<ErrorGuide, 'code' | 'api'>>
type Cause = ErrorGuide['causes'][number]

const SECURITY_MISMATCH: Cause = {
  title: 'The client and the listener disagree on TLS or SASL',
  senses: ['tls', 'sasl'],
  detail: 'Then the failure comes right after each connect, and the broker’s log says what it got.',
  settings: ['security.protocol', 'sasl.mechanism'],
}
const ADVERTISED_ADDRESS: Cause = {
  title: 'The broker advertises an address that the client cannot reach',
  detail:
    'Suspect this if the address in the message is not the one that you configured, as often happens with Docker.',
  settings: ['advertised.listeners'],
}
const WRONG_ADDRESS: Cause = { title: 'The configured host or port is wrong', settings: ['bootstrap.servers'] }
const FIREWALL: Cause = {
  title: 'A firewall or load balancer drops the packets',
  detail: 'If it only happens after a quiet period, the connection was probably dropped for being idle.',
  settings: ['connections.max.idle.ms'],
}
const SLOW_BROKER: Cause = {
  title: 'The broker is overloaded, paused or gone',
  detail: 'With acks=all, a leader also waits for its slowest in-sync follower.',
  settings: ['request.timeout.ms'],
}

const GUIDES: Readonly<Record<PlainCondition, ConditionGuide>> = {
  'connection-closed': {
    name: 'Connection closed',
    routine: 'often-routine',
    meaning:
      'The connection ended without an error code, which is how a broker treats both idle clients and requests that it cannot accept. Clients reconnect by themselves. If it happens right after connecting, suspect TLS or SASL.',
    causes: [
      {
        title: 'The connection was idle',
        detail:
          'A broker closes an idle connection after 10 minutes unless configured otherwise, and a load balancer often earlier.',
        settings: ['connections.max.idle.ms'],
      },
      SECURITY_MISMATCH,
      {
        title: 'The broker refused a request',
        detail:
          'A broker refuses a version that it lacks, and a request that is malformed or too large. Only its log says which.',
        settings: ['socket.request.max.bytes'],
      },
      { title: 'The broker stopped or restarted' },
      {
        title: 'A response could not be parsed',
        detail: 'A decoder also reports an unexpected EOF if a response ends before its last field.',
      },
    ],
  },
  'connection-refused': {
    name: 'Connection refused',
    routine: 'not-routine',
    meaning: 'Nothing accepted a connection at that address, so no Kafka request was sent.',
    causes: [{ title: 'The broker is stopped, or still starting' }, ADVERTISED_ADDRESS, WRONG_ADDRESS],
  },
  'no-connection': {
    name: 'No connection',
    routine: 'not-routine',
    meaning: 'The client could not get a working connection to a broker. The lines before this one often say why.',
    causes: [
      { title: 'The broker is stopped, or a firewall blocks it' },
      ADVERTISED_ADDRESS,
      WRONG_ADDRESS,
      SECURITY_MISMATCH,
    ],
  },
  'tls-failed': {
    name: 'TLS handshake failed',
    routine: 'not-routine',
    meaning:
      'The two sides could not set up TLS, so no Kafka request was sent. The log of the other side often says more.',
    causes: [
      SECURITY_MISMATCH,
      {
        title: 'The client does not trust the broker’s certificate',
        detail: 'The client lacks the CA that signed the certificate, or the certificate has expired.',
        settings: ['ssl.truststore.location', 'ssl.ca.location'],
      },
      {
        title: 'The certificate is for another host name',
        detail: 'The certificate must cover the bootstrap address and the address that the broker advertises.',
        settings: ['advertised.listeners', 'ssl.endpoint.identification.algorithm'],
      },
      {
        title: 'The broker requires a client certificate, and got none that it trusts',
        settings: ['ssl.client.auth', 'ssl.keystore.location', 'ssl.certificate.location'],
      },
    ],
  },
  'sasl-expected': {
    name: 'Request before authentication',
    routine: 'not-routine',
    meaning:
      'A SASL listener got an ordinary request from a client that had not authenticated, and closed the connection without a response.',
    causes: [
      {
        title: 'The client is not configured for SASL',
        senses: ['sasl'],
        detail: 'The client can also be a tool or a health check that runs without the client’s settings.',
        settings: ['security.protocol', 'sasl.mechanism'],
      },
    ],
  },
  'closed-during-setup': {
    name: 'Connection closed during setup',
    routine: 'not-routine',
    meaning: 'The connection ended during its first exchanges, without an error code. The client can only guess why.',
    causes: [
      SECURITY_MISMATCH,
      { title: 'A proxy or a published port accepts connections, but no broker is ready behind it' },
    ],
  },
  'coordinator-lost': {
    name: 'No group coordinator',
    routine: 'often-routine',
    meaning:
      'The consumer has no connection to the coordinator of its group. It cannot join or commit until it finds the coordinator again, so this matters if it keeps coming back.',
    causes: [
      { title: 'The coordinator’s broker restarted, or the coordinator moved to another broker' },
      ADVERTISED_ADDRESS,
      {
        title: 'The cluster has too few brokers to create __consumer_offsets',
        settings: ['offsets.topic.replication.factor'],
      },
    ],
  },
  'unverified-transaction': {
    name: 'NOT_ENOUGH_REPLICAS',
    code: ERROR.NOT_ENOUGH_REPLICAS,
    api: 'Produce',
    routine: 'often-routine',
    meaning:
      'The transaction coordinator did not confirm this transaction to the partition’s leader. Despite its name, the error does not mean that replicas are missing: Kafka uses this code so that the producer retries. Nothing was written. The underlying error arose between the two brokers.',
    causes: [
      {
        title: 'The coordinator’s broker is down, or the leader cannot reach it',
        detail: 'The underlying error is then NETWORK_EXCEPTION. Look for a broker that is down.',
      },
      {
        title: 'The coordinator has moved, or is still loading',
        detail:
          'This gives NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE or COORDINATOR_LOAD_IN_PROGRESS, as in a restart.',
      },
      {
        title: 'The previous transaction is still ending',
        detail: 'This gives CONCURRENT_TRANSACTIONS, and soon passes.',
      },
    ],
  },
  'queue-full': {
    name: 'Producer queue full',
    routine: 'not-routine',
    meaning: 'The producer had no room for another record, so it did not accept or send that record.',
    causes: [
      {
        title: 'The application produces faster than the brokers accept, or no broker is reachable',
        detail: 'The limit is queue.buffering.max.messages in librdkafka, and MaxBufferedRecords in franz-go.',
        settings: ['buffer.memory', 'max.block.ms'],
      },
      {
        title: 'The application does not poll its librdkafka producer',
        detail: 'A record counts against the limit until its delivery report has been served.',
      },
    ],
  },
  'unknown-host': {
    name: 'Unknown host',
    routine: 'not-routine',
    meaning: 'The client could not resolve a broker’s host name, so it did not connect.',
    causes: [ADVERTISED_ADDRESS, WRONG_ADDRESS],
  },
  timeout: {
    name: 'Timeout',
    routine: 'not-routine',
    meaning:
      'The client stopped waiting. That is its own limit and no error of the broker, which may still carry out the request.',
    causes: [SLOW_BROKER, FIREWALL, SECURITY_MISMATCH],
  },
  'metadata-timeout': {
    name: 'Timeout before the first request',
    routine: 'not-routine',
    meaning:
      'The client found no broker for its request in time. The Java client also says this when it reaches no broker at all.',
    causes: [
      { ...WRONG_ADDRESS, settings: ['bootstrap.servers', 'max.block.ms'] },
      ADVERTISED_ADDRESS,
      SECURITY_MISMATCH,
      { title: 'The topic does not exist, and is not created automatically', settings: ['auto.create.topics.enable'] },
    ],
  },
  'delivery-timeout': {
    name: 'Delivery timeout',
    routine: 'not-routine',
    meaning:
      'The producer gave up on records that were not acknowledged in time. Those that it had already sent may still be stored.',
    causes: [
      { title: 'The partition’s leader was down or unreachable for that long', settings: ['delivery.timeout.ms'] },
      ADVERTISED_ADDRESS,
      {
        title: 'The application produces faster than the brokers accept',
        detail: 'Then records expire while they wait in the producer’s queue.',
      },
    ],
  },
  'poll-timeout': {
    name: 'Consumer out of its group',
    routine: 'not-routine',
    meaning:
      'The consumer is no longer a member of its group, usually because it did not poll in time. Records since its last commit can be read again.',
    causes: [
      {
        title: 'Processing took too long between two polls',
        detail: 'Handle fewer records at once, or allow more time.',
        settings: ['max.poll.interval.ms', 'max.poll.records'],
      },
    ],
  },
  'session-timeout': {
    name: 'Session timeout',
    routine: 'not-routine',
    meaning:
      'No heartbeat got through within the session timeout. The coordinator then removes the member, and the group rebalances.',
    causes: [
      { title: 'The consumer was paused or killed, or the network was down', settings: ['session.timeout.ms'] },
      { title: 'The coordinator’s broker was down or overloaded' },
    ],
  },
  'no-offset': {
    name: 'No offset to start from',
    routine: 'not-routine',
    meaning:
      'The consumer has no committed offset for a partition, and is configured to fail rather than choose where to start.',
    causes: [
      {
        title: 'The group or the partition is new',
        senses: ['offsetStart'],
        settings: ['auto.offset.reset', 'group.id'],
      },
      { title: 'The group’s offsets have expired or were deleted', settings: ['offsets.retention.minutes'] },
    ],
  },
  'request-too-large': {
    name: 'Request too large',
    routine: 'not-routine',
    meaning:
      'A frame announced a size above the receiver’s limit, so the connection was closed without a response. On a broker, that limit is socket.request.max.bytes.',
    causes: [
      {
        title: 'The client allows larger requests than the broker',
        settings: ['socket.request.max.bytes', 'max.request.size'],
      },
      {
        title: 'The four bytes are not a size',
        detail: 'A client that writes its own frames has left out the size, or has lost its place in the stream.',
      },
      {
        title: 'The client skipped SASL',
        senses: ['sasl'],
        detail:
          'Until a client has authenticated, a SASL listener accepts only 512 KiB by default. The message then names 524288.',
        settings: ['security.protocol'],
      },
    ],
  },
  'record-too-large': {
    name: 'Record too large for the client',
    routine: 'not-routine',
    meaning: 'The producer refused a record by its own limit, and did not send it.',
    causes: [
      {
        title: 'The record is larger than the producer allows',
        detail: 'If you raise that limit, the topic must accept the larger batches too.',
        settings: ['max.request.size', 'max.message.bytes'],
      },
    ],
  },
  'response-too-large': {
    name: 'Response too large',
    routine: 'not-routine',
    meaning: 'A response announced a size above the client’s limit, so the client closed the connection.',
    causes: [
      {
        title: 'The client fetches more than it accepts',
        detail:
          'A broker sends the first batch whole, even if it exceeds what the client asked for. The limit is receive.message.max.bytes in librdkafka, MaxResponseSize in sarama, and BrokerMaxReadBytes in franz-go.',
        settings: ['fetch.max.bytes'],
      },
      {
        title: 'The four bytes are not a size',
        detail: 'The port belongs to another protocol.',
        settings: ['bootstrap.servers'],
      },
    ],
  },
  ...DECODING_GUIDES,
  'no-telemetry': {
    name: 'No client metrics',
    routine: 'routine',
    meaning:
      'The client wanted to ask which metrics to send (KIP-714), but the broker does not offer that API. Producing and consuming are not affected.',
    causes: [
      { title: 'The broker has no plugin that receives client metrics, which is the default' },
      { title: 'The broker is older than Kafka 3.7' },
    ],
  },
  'no-common-version': {
    name: 'No common version',
    routine: 'not-routine',
    meaning: 'The client did not send a request, because it has no version of that API in common with the broker.',
    causes: [
      { title: 'The broker is too old for this feature, or has it turned off' },
      {
        title: 'The client is too old for the broker',
        detail: 'Kafka 4.0 removed the oldest versions of many APIs (KIP-896).',
      },
    ],
  },
}

export function getConditionGuide(subject: Subject): ConditionGuide {
  const routine = 'not-routine'
  switch (subject.condition) {
    case 'false-size': {
      const causes = subject.meaning.protocol === 'tls' ? [SECURITY_MISMATCH] : []
      return { name: 'Not a size', routine, meaning: describeFalseSize(subject.size, subject.meaning), causes }
    }
    case 'unreadable-response': {
      const guide = GUIDES[subject.condition]
      if (!('count' in subject)) return guide
      const causes = [...guide.causes.slice(0, 2), { title: 'The response belongs to another request' }]
      return { ...guide, meaning: describeFalseCount(subject.count, subject.meaning), causes }
    }
    case 'rejected-version': {
      const name = `${subject.api} v${subject.version} not supported`
      return { name, routine, meaning: describeRejection(subject.api, subject.version), causes: [] }
    }
    case 'unreadable-request': {
      const guide = { routine, ...describeUnreadable(subject) } as const
      if (subject.field === undefined) return guide
      // To get as far as a field, the broker must know the API and its version.
      const cause = {
        ...MALFORMED_REQUEST,
        title: `The field ${subject.field}, or one before it, is missing or malformed`,
      }
      return { ...guide, meaning: `${guide.meaning} Parsing stopped at the field ${subject.field}.`, causes: [cause] }
    }
    default:
      return GUIDES[subject.condition]
  }
}

const MALFORMED_REQUEST = {
  title: 'The request is malformed',
  detail: 'Paste the request’s bytes to find the mistake.',
}

type UnreadableRequest = Extract<Subject, { condition: 'unreadable-request' }>

function describeUnreadable({ api: named, version, isMalformed }: UnreadableRequest): Omit<ConditionGuide, 'routine'> {
  const usualCauses = isMalformed ? [MALFORMED_REQUEST, NEWER_CLIENT] : [NEWER_CLIENT, MALFORMED_REQUEST]
  if (named === undefined)
    return {
      name: 'Request not understood',
      meaning: 'The receiver could not read a request; a broker then closes the connection without a response.',
      causes: usualCauses,
    }
  const key = Number(named)
  const api = getApi(Number.isNaN(key) ? named.replaceAll('_', '') : key)
  if (!api) {
    const causes = beginsSaslToken(key) ? [BARE_TOKEN, NO_HEADER] : [NO_HEADER, NEWER_CLIENT]
    return { name: `API key ${named}`, meaning: describeUnknownKey(named), causes }
  }
  const request = version === undefined ? api.name : `${api.name} v${version}`
  const isSasl = api.apiKey === API.SaslHandshake || api.apiKey === API.SaslAuthenticate
  return {
    name: `${request} not understood`,
    meaning: `API key ${api.apiKey} is ${api.name}. The receiver could not read this ${request} request; a broker then closes the connection without a response.`,
    causes: [...usualCauses, ...(isSasl ? [SECURITY_MISMATCH] : [])],
  }
}

const NEWER_CLIENT: Cause = {
  title: 'The broker lacks this API or version',
  detail:
    'A client should first ask with ApiVersions. Some assume a release instead, such as sarama with its Version setting.',
}
const BARE_TOKEN: Cause = {
  title: 'The client sent a SASL token where a request was due',
  senses: ['sasl'],
  detail:
    'After SaslHandshake v1, a token belongs in a SaslAuthenticate request. A listener without SASL takes no token at all.',
  settings: ['security.protocol', 'sasl.mechanism'],
}
const NO_HEADER: Cause = {
  title: 'The two bytes are not an API key',
  senses: ['sasl'],
  detail: 'The client sent something without a request header, or the size before it was wrong.',
  settings: ['security.protocol'],
}
