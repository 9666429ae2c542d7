/** Words advice with the names that a client has for its settings. */
import { CLIENT_FAMILIES, type ClientFamily, type Setting, SETTINGS } from '../../../catalog/settings/client-names.ts'
import type { Client } from '../../model/parties.ts'

/** How each family is recognised: by its software name in ApiVersions, or by its default client id. */
const FAMILY_PATTERNS: Readonly<Record<ClientFamily, readonly [software: RegExp, clientId: RegExp]>> = {
  java: [/^apache-kafka-java$/, /^(?:producer|adminclient|consumer-.+)-\d+$/],
  librdkafka: [/rdkafka|^confluent-kafka-(?:python|go|dotnet|javascript)/, /^rdkafka$/],
  sarama: [/^sarama$/, /^sarama$/],
  'franz-go': [/^kgo$/, /^kgo$/],
  kafkajs: [/^kafkajs$/, /^kafkajs$/],
  'kafka-python': [/^kafka-python$/, /^kafka-python-/],
}

type Named = Pick<Client, 'id' | 'software' | 'groupProtocol'>

export const familyOf = ({ id, software }: Named): ClientFamily | undefined =>
  CLIENT_FAMILIES.find((family) =>
    software ? FAMILY_PATTERNS[family][0].test(software.name) : FAMILY_PATTERNS[family][1].test(id),
  )

/** Under the newer group protocols the broker has these settings, and a client that sets them does not start. */
function brokerSetting({ groupProtocol = 'classic' }: Named, setting: Setting): string | undefined {
  if (groupProtocol === 'classic') return undefined
  if (setting === 'sessionTimeout') return `the broker's group.${groupProtocol}.session.timeout.ms`
  return setting === 'assignor' ? `assignor from the broker's group.${groupProtocol}.assignors` : undefined
}

/** Null if the client is known to have no such setting. */
function nameFor(client: Named, setting: Setting): string | null {
  const family = familyOf(client)
  return brokerSetting(client, setting) ?? SETTINGS[setting][family ? CLIENT_FAMILIES.indexOf(family) + 1 : 0] ?? null
}

export const hasSetting = (client: Named, setting: Setting): boolean => nameFor(client, setting) !== null

/** The name that this client has for a setting, or a neutral phrase. */
export const settingOf = (client: Named, setting: Setting): string => nameFor(client, setting) ?? SETTINGS[setting][0]

/** Replaces each `{setting}` by its name. */
export const adviseFor = (client: Named, template: string): string =>
  template.replace(/\{(\w+)\}/g, (_, setting: Setting) => settingOf(client, setting))

/** The value that waits for all in-sync replicas, where it is not `all`. KafkaJS would send that string as 0. */
const ACKS_ALL: Partial<Record<ClientFamily, string>> = {
  sarama: 'WaitForAll',
  'franz-go': 'AllISRAcks()',
  kafkajs: '-1',
}

const acksAllOf = (client: Named): string =>
  `${settingOf(client, 'acks')} to ${ACKS_ALL[familyOf(client) ?? 'java'] ?? 'all'}`

/** Without a full stop. */
export const adviseToAwaitAll = (client: Named): string => `Set ${acksAllOf(client)}`

/** With what the client requires before it allows idempotence. */
export function adviseIdempotence(client: Named, hasAcksAll: boolean): string {
  const needs = [
    ...(hasAcksAll ? [] : [acksAllOf(client)]),
    ...(familyOf(client) === 'sarama' ? [`${settingOf(client, 'inFlight')} to 1`] : []),
    ...(familyOf(client) === 'java' ? [`${settingOf(client, 'inFlight')} to at most 5`] : []),
  ]
  const first = needs.length > 0 ? ` For that, also set ${needs.join(' and ')}.` : ''
  return `Turn on ${settingOf(client, 'idempotence')}, so that the broker stores a resent batch once.${first}`
}

const EARLIEST: Partial<Record<ClientFamily, string>> = {
  sarama: 'OffsetOldest',
  'franz-go': 'NewOffset().AtStart()',
  kafkajs: 'true',
}

/** A clause in lower case. It has no effect on a partition with a committed offset. */
export function adviseToReadFromStart(client: Named): string {
  const family = familyOf(client)
  return family
    ? `set ${settingOf(client, 'offsetStart')} to ${EARLIEST[family] ?? 'earliest'}`
    : "set the client's equivalent of auto.offset.reset to earliest"
}

export const NEW_GROUP_CAVEAT = "Set a new group's offsets first, or it can skip or repeat records."

/** Without a full stop. */
export function adviseOnPolling(client: Named): string {
  if (hasSetting(client, 'pollRecords')) return adviseFor(client, 'Lower {pollRecords} if it is above 1')
  return familyOf(client) === 'librdkafka' ? 'Poll more often' : 'Finish each batch of records sooner'
}
