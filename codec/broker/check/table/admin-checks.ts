/** What an admin client asks first: CreateTopics, DescribeConfigs and DescribeCluster. */
import type { Field } from '../../../rules/field.ts'
import { show } from '../../../rules/response/breach.ts'
import { describeConfigs, findConfig, RESOURCE_TYPES } from '../configs.ts'
import { COMMON_CONFIGS, SET_FOR_TOPIC } from '../expectations/field-rules.ts'
import { expectError, expectExactError, expectOk, fail, findElement, hasCode, skip } from '../outcomes.ts'
import type { Body } from '../requests.ts'
import type { CallOptions } from '../session.ts'
import type { Check, Probe } from './check.ts'
import { addressOf, askMetadata, askToCreate, FIRST_WITH_DEFAULTS } from './metadata-checks.ts'

/** As an EndpointType. */
const CONTROLLERS = 2
/** What applications set for their topics, such as Kafka Streams and Connect for their internal ones. */
const USUAL_CONFIGS = Object.entries({
  'cleanup.policy': 'compact,delete',
  'compression.type': 'producer',
  'delete.retention.ms': '86400000',
  'flush.messages': '1000',
  'flush.ms': '1000',
  'max.message.bytes': '2097152',
  'message.timestamp.type': 'CreateTime',
  'min.compaction.lag.ms': '0',
  'min.insync.replicas': '1',
  'retention.bytes': '-1',
  'segment.bytes': '52428800',
  'segment.ms': '600000',
  'unclean.leader.election.enable': 'false',
}).map(([name, value]) => ({ name, value }))
const INVALID_TOPICS = [
  [{ numPartitions: 0 }, 'no partitions', 'INVALID_PARTITIONS'],
  [{ replicationFactor: 0 }, 'no replicas', 'INVALID_REPLICATION_FACTOR'],
  [{ replicationFactor: 2 ** 15 - 1 }, 'more replicas than brokers', 'INVALID_REPLICATION_FACTOR'],
  [{ name: 'wirescope illegal name!' }, 'an illegal name', 'INVALID_TOPIC_EXCEPTION'],
  [{ configs: [{ name: 'wirescope.unknown', value: '1' }] }, 'an unknown config', 'INVALID_CONFIG'],
  [{ configs: [{ name: 'retention.ms', value: 'soon' }] }, 'a config of the wrong type', 'INVALID_CONFIG'],
] as const
/** The time for a topic that was wrongly created to show. */
const PAUSE_MS = 100
const EXISTS = 'An application that creates its topics at each start goes on only after this error.'

/** A cluster can be smaller than its own default. */
async function lacksBrokers({ session, topic }: Probe): Promise<boolean> {
  const key = 'default.replication.factor'
  const resource = { resourceType: RESOURCE_TYPES.broker, resourceName: String(topic.nodeId), configurationKeys: [key] }
  const result = await session.aside(() => describeConfigs(session, resource))
  if (!result) return false
  return (
    hasCode(result, 'CLUSTER_AUTHORIZATION_FAILED') ||
    Number(findConfig(result, key)?.get('Value').value) > topic.nodeCount
  )
}

/** `configs` are those of a new topic. What is set for the existing one can be internal, so it does not count. */
async function expectAllConfigs({ session, topic }: Probe, configs: Field): Promise<void> {
  if (configs.elements.length === 0) return
  const described = await session.aside(() => describeConfigs(session, { resourceName: topic.name }))
  const missing = (described?.get('Configs').elements ?? [])
    .filter((one) => one.get('ConfigSource').number > SET_FOR_TOPIC)
    .map((one) => one.get('Name'))
    .filter((name) => !findElement(configs, 'Name', name.value))
  if (missing[0])
    fail(`Configs lacks ${missing.length} of those in DescribeConfigs, such as ${show(missing[0])}.`, { at: configs })
}

/** All requests name the same topic, so a broker that ignores ValidateOnly gets only one. */
function validate({ session, madeUpName }: Probe, fields: Body, options: CallOptions): Promise<Field> {
  return askToCreate(
    session,
    { name: `${madeUpName}-new`, numPartitions: 1, replicationFactor: 1, ...fields },
    true,
    options,
  )
}

export const ADMIN_CHECKS: readonly Check[] = [
  {
    id: 'validate-only',
    expected: 'CreateTopics with ValidateOnly accepts a valid topic, and does not create it.',
    after: ['topic'],
    needs: 'writes',
    async run(probe) {
      probe.session.require('CreateTopics', 1)
      expectOk(await validate(probe, {}, { note: 'for a new topic' }))
      await probe.session.host.wait(PAUSE_MS)
      expectOk(await validate(probe, {}, { note: 'for the same topic again' }), [
        [36, `ValidateOnly is ignored. Delete the topic “${probe.madeUpName}-new”.`],
      ])
    },
  },
  {
    id: 'create-topics',
    expected: 'CreateTopics takes -1 for the broker’s defaults, and refuses a topic that exists or has no partitions.',
    after: ['validate-only'],
    api: 'CreateTopics',
    async run(probe, version = probe.session.versionOf('CreateTopics')) {
      const { session, topic, passed } = probe
      if (version === 0) skip('v0 has no ValidateOnly')
      const ask = (fields: Body, note: string): Promise<Field> => validate(probe, fields, { version, note })
      await session.tolerate(async () =>
        expectExactError(await ask({ name: topic.name }, 'for a topic that exists'), 'TOPIC_ALREADY_EXISTS', EXISTS),
      )
      // Otherwise the made-up topic exists by now.
      if (!passed.has('validate-only')) return
      const valid = await ask(
        { numPartitions: 3, configs: [{ name: 'retention.ms', value: '3600000' }] },
        'with a config',
      )
      expectOk(valid)
      for (const config of USUAL_CONFIGS)
        await session.prefer('CreateTopics accepts the usual configs of a topic.', async () =>
          expectOk(await ask({ configs: [config] }, `with the config ${config.name}`)),
        )
      await session.prefer('CreateTopics returns all configs that DescribeConfigs gives a topic (KIP-525).', () =>
        expectAllConfigs(probe, valid.get('Configs')),
      )
      if (version >= FIRST_WITH_DEFAULTS) {
        const cause = 'From v4 on, -1 asks for the broker’s default (KIP-464).'
        expectOk(await ask({ numPartitions: -1 }, 'with the default number of partitions'), [[undefined, cause]])
        const result = await ask({ numPartitions: -1, replicationFactor: -1 }, 'with both defaults')
        if (hasCode(result, 'INVALID_REPLICATION_FACTOR') && !(await lacksBrokers(probe)))
          fail('ErrorCode is 38 (INVALID_REPLICATION_FACTOR), but should be 0 (no error).', {
            at: result.get('ErrorCode'),
            cause,
          })
        expectOk(result, [[undefined, cause]])
      }
      await session.prefer('CreateTopics takes an assignment of replicas in place of the two numbers.', async () => {
        const assignments = [{ partitionIndex: 0, brokerIds: [topic.nodeId] }]
        expectOk(await ask({ numPartitions: -1, replicationFactor: -1, assignments }, 'with an assignment'))
      })
      for (const [fields, what, error] of INVALID_TOPICS)
        await session.prefer(`CreateTopics refuses a topic with ${what}.`, async () =>
          expectError(await ask(fields, `with ${what}`), error, []),
        )
    },
  },
  {
    id: 'configs',
    expected: 'DescribeConfigs gives all configs of a topic, or the named ones, and an error for an unknown topic.',
    after: ['topic'],
    api: 'DescribeConfigs',
    async run({ session, topic, madeUpName }, version) {
      const resourceName = topic.name
      const fields = { includeSynonyms: true, includeDocumentation: true }
      const all = await describeConfigs(session, { resourceName }, { version, note: 'for all configs of the topic' })
      expectOk(all)
      const name = (findConfig(all, 'cleanup.policy') ?? all.get('Configs').elements[0])?.get('Name').value as
        | string
        | undefined
      if (name === undefined)
        fail('Configs is empty.', {
          at: all.get('Configs'),
          cause: 'A null array of keys asks for all configs, with their defaults.',
        })
      await session.prefer('A topic has Kafka’s common configs.', () => {
        const missing = [...COMMON_CONFIGS.keys()].filter((key) => !findConfig(all, key))
        if (missing.length > 0) fail(`Configs lacks ${missing.join(', ')}.`, { at: all.get('Configs') })
      })
      const one = await describeConfigs(
        session,
        { resourceName, configurationKeys: [name] },
        { version, fields, note: 'for one config' },
      )
      expectOk(one)
      if (!findConfig(one, name)) fail(`The config “${name}” is missing.`, { at: one.get('Configs') })
      await session.prefer('An empty array of keys asks for all configs, as a null array does.', async () => {
        const result = await describeConfigs(session, { resourceName, configurationKeys: [] }, { version })
        expectOk(result)
        if (!findConfig(result, name)) fail(`The config “${name}” is missing.`, { at: result.get('Configs') })
      })
      await session.prefer('DescribeConfigs gives the configs of a broker too.', async () => {
        const key = 'num.partitions'
        const resource = {
          resourceType: RESOURCE_TYPES.broker,
          resourceName: String(topic.nodeId),
          configurationKeys: [key],
        }
        const result = await describeConfigs(session, resource, { version })
        expectOk(result)
        if (!findConfig(result, key)) fail(`The config “${key}” is missing.`, { at: result.get('Configs') })
      })
      const unknown = await describeConfigs(
        session,
        { resourceName: madeUpName },
        { version, note: 'for an unknown topic' },
      )
      expectError(unknown, 'UNKNOWN_TOPIC_OR_PARTITION', [[0, 'Metadata does not list it.']])
      if (one.get('Configs').elements.length > 1)
        fail('Configs has more than the named config.', {
          at: one.get('Configs'),
          cause: 'ConfigurationKeys is ignored.',
          isMild: true,
        })
    },
  },
  {
    id: 'cluster',
    expected: 'DescribeCluster has the cluster id and the brokers of Metadata.',
    after: ['metadata'],
    unless: ['address'],
    api: 'DescribeCluster',
    async run({ session }, version) {
      const reply = await session.call('DescribeCluster', { includeClusterAuthorizedOperations: true }, { version })
      expectOk(reply)
      const [metadata, brokers] = [await askMetadata(session, []), reply.get('Brokers')]
      for (const node of metadata.get('Brokers').elements) {
        const id = node.get('NodeId')
        const described =
          findElement(brokers, 'BrokerId', id.value) ?? fail(`Node ${show(id)} is missing.`, { at: brokers })
        if (addressOf(described) !== addressOf(node))
          fail(`Node ${show(id)} is at ${addressOf(described)}, but at ${addressOf(node)} in Metadata.`, {
            at: described,
          })
      }
      await session.prefer('DescribeCluster has no broker that Metadata lacks.', () => {
        for (const id of brokers.elements.map((one) => one.get('BrokerId')))
          if (!findElement(metadata.get('Brokers'), 'NodeId', id.value))
            fail(`Node ${show(id)} is not in Metadata.`, { at: id })
      })
      if (reply.version === 0) return
      await session.prefer('A broker refuses to describe the controllers (KIP-919).', async () => {
        const refusal = await session.call('DescribeCluster', { endpointType: CONTROLLERS }, { version })
        expectError(refusal, 'MISMATCHED_ENDPOINT_TYPE', [])
      })
    },
  },
]
