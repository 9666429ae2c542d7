/** Errors that any request can meet: of connections, versions, authentication and authorization. */
import type { ErrorTable } from './error-notes.ts'

export const CONNECTION_ERRORS: ErrorTable = {
  NONE: {
    routine: 'routine',
    causes: [
      {
        title: 'The request succeeded',
        detail: 'In a response with several error codes, each covers only its own part.',
      },
    ],
  },
  UNKNOWN_SERVER_ERROR: {
    api: 'Produce',
    causes: [
      {
        title: 'The broker hit an exception that has no error code',
        detail:
          'The exception comes from a bug, or from a plug-in such as an authorizer. The broker’s log has the stack trace.',
      },
      {
        title: 'A batch cannot be decompressed',
        apis: ['Produce'],
        detail: 'A batch in a Produce request has an unknown codec, or its compressed data is damaged.',
        settings: ['compression.type'],
      },
      {
        title: 'A group’s state is too large to store',
        apis: ['JoinGroup', 'SyncGroup', 'OffsetCommit', 'ConsumerGroupHeartbeat'],
        detail: 'The records that store the group exceed the size limit of __consumer_offsets.',
        settings: ['max.message.bytes'],
      },
    ],
  },
  NETWORK_EXCEPTION: {
    routine: 'often-routine',
    more: 'The broker may have handled the request all the same.',
    causes: [
      {
        title: 'The broker restarted or closed the connection',
        apis: [],
        detail: 'The Java producer reports this for each Produce request in flight, and retries.',
      },
      {
        title: 'A load balancer or firewall dropped an idle connection',
        apis: [],
        detail: 'Let the client close idle connections sooner than that device does.',
        settings: ['connections.max.idle.ms'],
      },
      {
        title: 'The request was larger than the broker reads',
        apis: [],
        detail: 'The broker then closes the connection without a response.',
        settings: ['socket.request.max.bytes'],
      },
    ],
  },
  UNSUPPORTED_VERSION: {
    api: 'ApiVersions',
    routine: 'often-routine',
    causes: [
      {
        title: 'The client is newer than the broker',
        detail: 'In ApiVersions, this is part of the negotiation: the client asks again with a lower version.',
      },
      {
        title: 'The client found no version that suits both sides',
        apis: [],
        detail:
          'The client then reports the error itself, and sends nothing. The broker is too old for a feature, or is Kafka 4.0 or later and has dropped the client’s versions (KIP-896).',
      },
      {
        title: 'The feature is disabled in the cluster',
        detail: 'The feature’s level is too low, as after an upgrade that was not finalized.',
        settings: ['metadata.version', 'group.version'],
      },
    ],
  },
  INVALID_REQUEST: {
    api: 'CreateTopics',
    causes: [
      {
        title: 'A value is empty, repeated or not allowed there',
        detail:
          'The response’s ErrorMessage, if it has one, names the value. A request that cannot be decoded gets no error: the broker closes the connection.',
      },
      {
        title: 'The request is meant for another broker',
        apis: ['DescribeConfigs', 'AlterConfigs', 'IncrementalAlterConfigs'],
        detail: 'A broker’s own configs and loggers, for example, can be described only by that broker.',
      },
      {
        title: 'The client’s software name or version has a forbidden character',
        apis: ['ApiVersions'],
        detail: 'ApiVersions allows only letters, digits, dots and hyphens in these fields.',
      },
    ],
  },
  REBOOTSTRAP_REQUIRED: {
    api: 'ApiVersions',
    routine: 'often-routine',
    causes: [
      {
        title: 'The address now belongs to another broker or cluster',
        detail: 'From ApiVersions v5, the client says whom it expects, and the broker checks that (KIP-1242).',
        settings: ['bootstrap.servers'],
      },
      {
        title: 'A proxy sends its clients elsewhere',
        detail: 'A proxy can put this code in a Metadata response from v13 (KIP-1102).',
      },
    ],
  },
  SASL_AUTHENTICATION_FAILED: {
    api: 'SaslAuthenticate',
    more: 'The broker then closes the connection.',
    causes: [
      {
        title: 'The user name, password or token is wrong',
        detail: 'Look for quotes and special characters that a shell or a config file has changed.',
        settings: ['sasl.jaas.config'],
      },
      {
        title: 'The user has no credential for this mechanism',
        detail: 'SCRAM-SHA-256, SCRAM-SHA-512 and PLAIN each have their own credentials.',
        settings: ['sasl.mechanism'],
      },
      {
        title: 'The token or ticket has expired',
        detail: 'Then a client that was working fails when it connects or authenticates again.',
        settings: ['connections.max.reauth.ms'],
      },
      {
        title: 'The client could not set up the mechanism',
        detail:
          'The Java client throws SaslAuthenticationException for that too, before it sends anything. No broker has seen the credentials then.',
        settings: ['sasl.mechanism'],
      },
    ],
  },
  UNSUPPORTED_SASL_MECHANISM: {
    api: 'SaslHandshake',
    causes: [
      {
        title: 'The client’s mechanism is wrong, or was left at its default',
        settings: ['sasl.mechanism', 'sasl.enabled.mechanisms'],
      },
      {
        title: 'The client connects to the wrong listener',
        detail: 'Each listener can offer different mechanisms.',
        settings: ['bootstrap.servers'],
      },
    ],
  },
  ILLEGAL_SASL_STATE: {
    api: 'SaslHandshake',
    causes: [
      {
        title: 'The client uses SASL on a listener without it',
        senses: ['sasl'],
        detail: 'The port belongs to a PLAINTEXT or SSL listener.',
        settings: ['security.protocol'],
      },
      {
        title: 'The client sends its SASL requests out of order',
        detail: 'SaslHandshake comes first, then SaslAuthenticate until the exchange is complete.',
      },
    ],
  },
  TOPIC_AUTHORIZATION_FAILED: {
    api: 'Metadata',
    more: 'This error does not tell whether the topic exists.',
    causes: [
      {
        title: 'No ACL allows the operation',
        detail:
          'Producers need WRITE on the topic, and consumers READ. Either includes DESCRIBE, which Metadata needs.',
      },
      {
        title: 'The topic’s name is wrong, or the topic is missing',
        detail: 'A name outside the principal’s ACLs gets this error. So does automatic creation without CREATE.',
        settings: ['allow.auto.create.topics'],
      },
      {
        title: 'The client is not the principal that the ACL names',
        senses: ['tls', 'sasl'],
        detail:
          'Without authentication the client is ANONYMOUS. With mutual TLS, its name is by default the certificate’s whole distinguished name.',
        settings: ['security.protocol'],
      },
    ],
  },
  CLUSTER_AUTHORIZATION_FAILED: {
    api: 'InitProducerId',
    causes: [
      {
        title: 'An idempotent producer may not get a producer ID',
        apis: ['InitProducerId', 'Produce'],
        detail:
          'The producer needs WRITE on some topic, or IDEMPOTENT_WRITE on the cluster. Before Kafka 2.8, only the latter counts.',
        settings: ['enable.idempotence'],
      },
      {
        title: 'An admin client lacks an ACL on the cluster',
        detail: 'Depending on the request, that is DESCRIBE, ALTER, DESCRIBE_CONFIGS or ALTER_CONFIGS.',
      },
      {
        title: 'A broker’s own principal lacks CLUSTER_ACTION',
        detail: 'Brokers and controllers need this permission for their requests to each other.',
        settings: ['super.users'],
      },
    ],
  },
  SECURITY_DISABLED: {
    api: 'DescribeAcls',
    causes: [{ title: 'ACLs are managed in a cluster without an authorizer', settings: ['authorizer.class.name'] }],
  },
  MISMATCHED_ENDPOINT_TYPE: {
    api: 'DescribeCluster',
    causes: [
      {
        title: 'An admin client has a broker’s address as that of a controller, or the reverse',
        settings: ['bootstrap.controllers', 'bootstrap.servers'],
      },
    ],
  },
  UNSUPPORTED_ENDPOINT_TYPE: {
    api: 'DescribeCluster',
    causes: [
      {
        title: 'The request cannot be served by this kind of node',
        detail:
          'The Java admin client reports this itself for a call that controllers do not support. A node returns it for an EndpointType other than 1 or 2.',
        settings: ['bootstrap.controllers'],
      },
    ],
  },
  UNKNOWN_SUBSCRIPTION_ID: {
    api: 'PushTelemetry',
    routine: 'routine',
    causes: [{ title: 'An operator changed which client metrics are collected' }],
  },
  TELEMETRY_TOO_LARGE: {
    api: 'PushTelemetry',
    causes: [
      { title: 'The subscription asks for more metrics than fit in one request', settings: ['telemetry.max.bytes'] },
    ],
  },
}
