/** A setting as one client library has it: its name and default there. Load it on demand. */
import { CLIENT_FAMILIES, type ClientFamily, findSetting, type Setting, SETTINGS } from './client-names.ts'
import { getDefinition } from './setting-table.ts'

export type KafkaClient = ClientFamily

export interface SettingInClient {
  /** As that client calls it. A broker's or topic's setting keeps its name. */
  readonly name: string
  readonly owner: 'client' | 'broker' | 'topic'
  /** For people, such as `5 minutes`. Left out if there is none, or if it is not known. */
  readonly default?: string
}

/**
 * The defaults of the clients that cannot print theirs: from `NewConfig` of sarama 1.62, `defaultCfg` of franz-go 1.22,
 * and the parameters of KafkaJS 2.2.
 */
const DEFAULTS: Readonly<Partial<Record<KafkaClient, Partial<Record<Setting, string>>>>> = {
  sarama: {
    acks: 'WaitForLocal',
    idempotence: 'false',
    requestSize: '1 MiB',
    responseTimeout: '30 seconds',
    retryBackoff: '100 ms',
    metadataAge: '10 minutes',
    compression: 'none',
    transactionTimeout: '1 minute',
    fetchWait: '500 ms',
    fetchMinBytes: '1 byte',
    offsetStart: 'OffsetNewest',
    offsetReset: 'OffsetNewest',
    autoCommit: 'true',
    pollInterval: '1 minute',
    sessionTimeout: '10 seconds',
    assignor: 'range',
    sasl: 'false',
    tls: 'false',
    batchSize: '1 MiB',
    autoCreate: 'true',
    inFlight: '5',
    fetchMaxBytes: '50 MiB',
    fetchPartitionBytes: '1 MiB',
  },
  'franz-go': {
    acks: 'AllISRAcks',
    linger: '10 ms',
    requestSize: '1,000,012 bytes',
    responseTimeout: '10 seconds',
    metadataAge: '5 minutes',
    idleTimeout: '30 seconds',
    compression: 'snappy',
    transactionTimeout: '40 seconds',
    fetchWait: '5 seconds',
    fetchMinBytes: '1 byte',
    pollInterval: '1 minute',
    sessionTimeout: '45 seconds',
    assignor: 'cooperative-sticky',
    autoCreate: 'off',
    batchSize: '1,000,012 bytes',
    deliveryTimeout: 'no limit',
    fetchMaxBytes: '50 MiB',
    fetchPartitionBytes: '1 MiB',
  },
  kafkajs: {
    acks: '-1',
    idempotence: 'false',
    responseTimeout: '30 seconds',
    retryBackoff: '300 ms',
    metadataAge: '5 minutes',
    compression: 'none',
    transactionTimeout: '1 minute',
    fetchWait: '5 seconds',
    fetchMinBytes: '1 byte',
    offsetStart: 'false',
    offsetReset: 'false',
    autoCommit: 'true',
    pollInterval: '1 minute',
    sessionTimeout: '30 seconds',
    assignor: 'RoundRobinAssigner',
    autoCreate: 'true',
    inFlight: 'no limit',
    fetchMaxBytes: '10 MiB',
    fetchPartitionBytes: '1 MiB',
  },
}

/** Where librdkafka's list of properties gives a default that needs its description. */
const LIBRDKAFKA_DEFAULTS: Readonly<Record<string, string>> = {
  'connections.max.idle.ms': 'no limit, except with Azure',
  'allow.auto.create.topics': 'false for consumers, true for producers',
  'auto.offset.reset': 'latest',
}

/** Undefined if the client has no such setting, or if `name` is not one that Wirescope describes. */
export function settingIn(client: KafkaClient, name: string, sense?: Setting): SettingInClient | undefined {
  const definition = getDefinition(name)
  const known = definition?.value === undefined ? undefined : definition.default
  if (definition?.owner === 'topic') return describe(name, 'topic', known)
  if (definition?.owner === 'broker' || definition?.owner === 'group' || isOfCluster(name))
    return describe(name, 'broker', known)
  if (client === 'java')
    return definition?.owner === 'librdkafka' ? undefined : definition && describe(name, 'client', known)
  const [setting, ownName] = findOwnName(client, findSetting(name, sense)) ?? []
  if (client === 'librdkafka') return findInLibrdkafka(ownName ?? name)
  return setting && describe(ownName!, 'client', DEFAULTS[client]?.[setting])
}

/** Feature levels and the authorizer's setting have no definition. */
const isOfCluster = (name: string): boolean => name.endsWith('.version') || name === 'super.users'

const describe = (name: string, owner: SettingInClient['owner'], value: string | undefined): SettingInClient =>
  value === undefined ? { name, owner } : { name, owner, default: value }

function findOwnName(client: KafkaClient, setting: Setting | undefined): readonly [Setting, string] | undefined {
  const column = CLIENT_FAMILIES.indexOf(client) + 1
  // Some are phrases that end with the name: "the limit given to PollRecords".
  const name = setting && SETTINGS[setting][column]?.split(' ').at(-1)
  return setting && name ? [setting, name] : undefined
}

function findInLibrdkafka(name: string): SettingInClient | undefined {
  const definition = getDefinition(name, 'librdkafka')
  // The table of names also has what newer releases added.
  if (!definition)
    return Object.values(SETTINGS).some((names) => names[2] === name) ? { name, owner: 'client' } : undefined
  return describe(name, 'client', LIBRDKAFKA_DEFAULTS[name] ?? (definition.value && definition.default))
}
