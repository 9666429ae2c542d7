/** Every setting that we name exists in the real Java client, librdkafka or broker, with the definition that we have. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { listDescribedSettings, SETTINGS_BY_OWNER } from '../../app/text/reference/settings.ts'
import { listFolder } from '../../cli/process/folders.ts'
import { hasSetting, settingOf } from '../../codec/analysis/findings/rules/settings.ts'
import { type Setting, SETTINGS } from '../../codec/catalog/settings/client-names.ts'
import type { SettingOwner } from '../../codec/catalog/settings/definition.ts'
import {
  readKafkaDefinitions,
  readLibrdkafkaProperties,
  writeBrokerConfigs,
  writeDefinitions,
} from './setting-definitions.ts'

const definitions = readKafkaDefinitions()
const namesOf = (owner: SettingOwner): string[] => definitions.filter((row) => row[0] === owner).map((row) => row[1])
const [producer, consumer, broker] = [namesOf('producer'), namesOf('consumer'), namesOf('broker')]
const topic = namesOf('topic')
const properties = readLibrdkafkaProperties()
const propertiesOf = (wanted: string): string[] =>
  properties.filter(({ role }) => role === wanted || role === '*').map(({ row }) => row[1])

const CLIENTS = {
  'apache-kafka-java': { producer, consumer },
  librdkafka: { producer: propertiesOf('P'), consumer: propertiesOf('C') },
}
const clientOf = (name: string, groupProtocol = 'classic') =>
  ({ id: '', software: { name, version: '' }, groupProtocol }) as Parameters<typeof settingOf>[0]

// Before 2.3, librdkafka has retry.backoff.ms only for producers.
const OF_PRODUCERS =
  /^(?:retryBackoff|acks|idempotence|linger|requestSize|produceTimeout|compression|partitioner|transaction.+|batchSize|inFlight|deliveryTimeout|blockTimeout)$/
const OF_CONSUMERS =
  /^(?:fetch.+|offsetStart|offsetReset|autoCommit|poll.+|sessionTimeout|instanceId|assignor|groupId|autoCreate|remoteAssignor)$/
// librdkafka has this one since 2.4, and the installed release may be older.
const isTooNew = (software: string, setting: Setting): boolean =>
  software === 'librdkafka' && setting === 'remoteAssignor'

it.each(Object.entries(CLIENTS))('%s has each setting, in the client that needs it', (software, names) => {
  const client = clientOf(software)
  for (const setting of (Object.keys(SETTINGS) as Setting[]).filter((one) => hasSetting(client, one))) {
    if (isTooNew(software, setting)) continue
    if (!OF_CONSUMERS.test(setting)) expect.soft(names.producer, setting).toContain(settingOf(client, setting))
    if (!OF_PRODUCERS.test(setting)) expect.soft(names.consumer, setting).toContain(settingOf(client, setting))
  }
})

it.each([
  ['apache-kafka-java', 'apiVersion', /version/],
  ['librdkafka', 'pollRecords', /poll\.records/],
] as const)('%s has no setting for %s', (software, setting, pattern) => {
  const names = CLIENTS[software]
  expect(hasSetting(clientOf(software), setting)).toBe(false)
  expect([...names.producer, ...names.consumer].filter((name) => pattern.test(name))).toEqual([])
})

it.each(['consumer', 'share', 'streams'])('the broker has the settings of the %s protocol', (protocol) => {
  for (const setting of ['sessionTimeout', 'assignor'] as const) {
    const text = settingOf(clientOf('apache-kafka-java', protocol), setting)
    expect.soft(broker, text).toContain(/group\.[a-z.]+/.exec(text)?.[0])
  }
  expect(broker).toContain(`group.${protocol}.max.size`)
})

it('names only settings that exist in the sentences of findings', () => {
  const folder = new URL('../../codec/analysis/findings/rules/', import.meta.url)
  const sentences = listFolder(folder)
    .filter((name) => /(?<!\.test|^settings)\.ts$/.test(name))
    .flatMap((name) => readFileSync(new URL(name, folder), 'utf8').split('\n'))
    .filter((line) => !/^\s*(?:import |\/?\*|\/\/)/.test(line))
    .flatMap((line) => line.replace(/\$\{[^}]*\}+/g, 'X').match(/(["'`])[A-Z].*?\1/g) ?? [])
  const named = new Set(sentences.join(' ').match(/(?<=[ (])[a-z]+(?:\.[a-z]+)+(?![\w(]|\.[A-Z])/g))
  expect([...named]).toContain('min.insync.replicas')
  const known = new Set([...broker, ...topic, ...producer, ...consumer])
  expect([...named].filter((name) => !known.has(name))).toEqual([])
})

it.each([
  ['Producer', producer],
  ['Consumer', consumer],
  ['Client', producer.filter((name) => consumer.includes(name))],
  ['Admin client', namesOf('admin')],
  ['Topic', topic],
  ['Group', namesOf('group')],
  ['Broker', broker],
  // Kafka keeps this one apart from the other features.
  ['Cluster feature', [...namesOf('feature'), 'metadata.version']],
  // librdkafka hides this one from its list.
  ['librdkafka', [...properties.map(({ row }) => row[1]), 'test.mock.num.brokers']],
] as const)('the reference lists only real settings under %s', (owner, names) => {
  expect(Object.keys(SETTINGS_BY_OWNER[owner]).filter((name) => !names.includes(name))).toEqual([])
})

it('the names that the unit tests know are those of this Kafka', async () => {
  const names = [...new Set(definitions.map((row) => row[1]))].sort()
  await expect(`${names.join('\n')}\n`).toMatchFileSnapshot('../../codec/testdata/vectors/setting-names.txt')
})

it('the catalog has the names and types of all configs of this broker', async () => {
  const ofBrokers = definitions.filter(([owner]) => owner === 'broker')
  await expect(writeBrokerConfigs(ofBrokers)).toMatchFileSnapshot('../../codec/catalog/settings/broker-configs.ts')
})

it('the table of settings has the definitions of this Kafka and librdkafka', async () => {
  const described = new Set(listDescribedSettings().map(({ name }) => name))
  const ofKafka = definitions.filter(([owner, name]) => described.has(name) && !['topic', 'feature'].includes(owner))
  const ofLibrdkafka = properties
    .map(({ row }) => row)
    .filter(([, name], i, rows) => described.has(name) && rows.findIndex((row) => row[1] === name) === i)
  const ofTopics = definitions.filter(([owner]) => owner === 'topic')
  await expect(
    writeDefinitions('DEFINITIONS', 'The settings that the reference describes, except those of topics.', [
      ...ofKafka,
      ...ofLibrdkafka,
    ]),
  ).toMatchFileSnapshot('../../codec/catalog/settings/definitions.ts')
  await expect(writeDefinitions('TOPIC_DEFINITIONS', 'All configs of a topic.', ofTopics)).toMatchFileSnapshot(
    '../../codec/catalog/settings/topic-definitions.ts',
  )
})
