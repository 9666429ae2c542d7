/** What the broker says of its topics and of itself. */
import { ZERO_UUID } from '../../../bytes/uuid.ts'
import { quotedText, visibleText } from '../../../bytes/visible-text.ts'
import { ERROR } from '../../../catalog/api-keys.ts'
import type { Field } from '../../../rules/field.ts'
import { exists } from '../../../rules/response/breach.ts'
import { LATEST } from '../expectations/offsets.ts'
import {
  expectLedPartition,
  expectMissingTopic,
  expectTopic,
  expectTopicId,
  hasNextPage,
  isLoopback,
} from '../expectations/topics.ts'
import { blame, expectError, expectOk, expectText, fail, Fault, findElement, skip, toGuess } from '../outcomes.ts'
import type { Body } from '../requests.ts'
import { BY_TOPIC_ID, type CallOptions, NOT_CREATED, type Session } from '../session.ts'
import type { Check, Probe } from './check.ts'

/** Before it, a request that names a topic can create it. */
const FIRST_HARMLESS_VERSION = 4
const FIRST_WITH_OPERATIONS = 8
/** So many partitions are asked whether this broker leads them. */
const MAX_ASKED = 100
/** With LISTENER_NOT_FOUND, the leader lacks the listener that was reached. */
const LISTENER_NOT_FOUND = 72
const NO_LEADER: readonly number[] = [ERROR.LEADER_NOT_AVAILABLE, LISTENER_NOT_FOUND]
/** Longer than 127 bytes, so that its compact length takes two. */
const LONG_NAME = 200
export const UNKNOWN_TOPIC_ID = 'd2lyZXNjb3BlLWNoZWNrLg'
/** From this version of CreateTopics on, -1 asks for the broker's default. */
export const FIRST_WITH_DEFAULTS = 4
/** So that this broker leads two. */
const PARTITIONS_PER_BROKER = 2

/** A broker may create the topic that Metadata names, so no other API gets these names. */
export const nameForMetadata = ({ madeUpName }: Probe): string => `${madeUpName}-metadata`

/** Asks for these topics, or for all where the version could create them. */
export function metadataBody(version: number, names?: readonly string[]): Body {
  const all = version === 0 ? [] : null
  const isHarmless = version >= FIRST_HARMLESS_VERSION || names?.length === 0
  return { topics: names && isHarmless ? names.map((name) => ({ name })) : all, allowAutoTopicCreation: false }
}

export const askMetadata = (
  session: Session,
  names?: readonly string[],
  version = session.versionOf('Metadata'),
): Promise<Field> => session.call('Metadata', metadataBody(version, names), { version, repeatOn: [] })

const findTopic = (reply: Field, name: string): Field | undefined => findElement(reply.get('Topics'), 'Name', name)

const expectListed = (reply: Field, name: string): Field =>
  findTopic(reply, name) ??
  fail(`The topic ${quotedText(name)} is missing from the response.`, { at: reply.get('Topics') })

export const addressOf = (node: Field): string =>
  visibleText(`${node.get('Host').value as string}:${node.get('Port').number}`)

/** Whether a node has the address that the user gave. */
export function isReachedNode({ options: { host, port } }: Session, node: Field): boolean {
  const own = node.get('Host').value as string
  const isSameHost = own.toLowerCase() === host.toLowerCase() || (isLoopback(own) && isLoopback(host))
  return isSameHost && node.get('Port').number === port
}

/** The result for the topic, which is not judged. */
export async function askToCreate(
  session: Session,
  topic: Body,
  validateOnly: boolean,
  options?: CallOptions,
): Promise<Field> {
  const body = { topics: [topic], timeoutMs: Math.ceil(session.options.timeoutMs), validateOnly }
  const results = (await session.call('CreateTopics', body, options)).get('Topics')
  return results.elements[0] ?? fail('Topics is empty.', { at: results })
}

/** The result of CreateTopics, if that has created it. `create-topics` judges that API. */
async function createTopic({ session, topic }: Probe, numPartitions: number): Promise<Field | undefined> {
  const result = await session.aside(() => {
    const replicationFactor = session.versionOf('CreateTopics') >= FIRST_WITH_DEFAULTS ? -1 : 1
    return askToCreate(session, { name: topic.name, numPartitions, replicationFactor }, false)
  })
  if (result?.get('ErrorCode').number !== 0) return undefined
  session.review(result.body)
  return result
}

/** Creates the topic if the run writes: with CreateTopics, or else on demand. Some courses have no Metadata. */
async function describeTopic(probe: Probe): Promise<Field> {
  const { session, topic } = probe
  const { name } = topic
  if (!session.apis.has('Metadata') && session.apis.has('DescribeTopicPartitions'))
    return session.call('DescribeTopicPartitions', { topics: [{ name }] })
  const ask = (allowAutoTopicCreation: boolean, repeatOn?: readonly number[]): Promise<Field> =>
    session.call('Metadata', { topics: [{ name }], allowAutoTopicCreation }, { repeatOn })
  const reply = await (session.versionOf('Metadata') >= FIRST_HARMLESS_VERSION ? ask(false) : askMetadata(session))
  if (!session.options.allowsWrites || !isUnknown(findTopic(reply, name))) return reply
  topic.isNew = true
  const count = PARTITIONS_PER_BROKER * Math.max(1, reply.get('Brokers').elements.length)
  const result = await createTopic(probe, count)
  if (!result) return ask(true, NOT_CREATED)
  const created = await ask(false, NOT_CREATED)
  const described = expectListed(created, name)
  expectOk(described, [[ERROR.UNKNOWN_TOPIC_OR_PARTITION, 'CreateTopics has responded that it created the topic.']])
  const partitions = described.get('Partitions')
  if (partitions.elements.length !== count)
    session.warn(
      new Fault(`The topic has ${partitions.elements.length} partitions, but CreateTopics asked for ${count}.`, {
        at: partitions,
      }),
    )
  const id = described.get('TopicId').value
  if (typeof id === 'string' && id !== ZERO_UUID)
    await session.prefer('CreateTopics returns the id that the topic has in Metadata.', () =>
      expectText(result.get('TopicId'), id),
    )
  return created
}

const isUnknown = (topic: Field | undefined): boolean =>
  !topic || topic.get('ErrorCode').number === ERROR.UNKNOWN_TOPIC_OR_PARTITION

const indexOf = (partition: Field): number => partition.get('PartitionIndex').number

/** Behind a forwarded port, no node has the given address. The broker then shows what it leads by refusing the rest. */
async function listOwnPartitions(
  { session, topic }: Probe,
  nodes: readonly Field[],
  all: readonly Field[],
): Promise<number[]> {
  const own = nodes.find((node) => isReachedNode(session, node))
  if (nodes.length <= 1) return all.map(indexOf)
  if (own) return all.filter((one) => one.get('LeaderId').number === own.get('NodeId').number).map(indexOf)
  const reply = await topic.listOffsets(all.slice(0, MAX_ASKED).map(indexOf), LATEST, { repeatOn: [] })
  const results = reply.get('Topics').elements.flatMap((one) => one.get('Partitions').elements)
  return results.filter((one) => one.get('ErrorCode').number === 0).map(indexOf)
}

function expectSameId(session: Session, topic: Field): void {
  const field = topic.get('TopicId')
  if (exists(field) && session.topicId !== undefined && field.value !== session.topicId)
    fail(`TopicId is ${field.value as string}, but was ${session.topicId} before.`, {
      at: field,
      cause: 'A topic keeps its id in all responses.',
      key: 'topic-id',
    })
}

function expectController(session: Session, field: Field): void {
  if (field.number < 0)
    session.warn(
      new Fault(`ControllerId is ${field.number}.`, {
        at: field,
        expected: 'ControllerId names a broker that takes admin requests. In Kafka with KRaft, that is any broker.',
        cause: 'Without a controller, the Java admin client never sends CreateTopics, and times out.',
        key: 'controller',
        isMild: !session.apis.has('CreateTopics'),
      }),
    )
}

function expectPartitionCount(topic: Field, count: number): void {
  const partitions = topic.get('Partitions')
  if (partitions.elements.length !== count)
    fail(`The topic has ${partitions.elements.length} partitions, but had ${count} in Metadata before.`, {
      at: partitions,
    })
}

export const METADATA_CHECKS: readonly Check[] = [
  {
    id: 'topic',
    expected: 'Metadata describes the topic, with a leader for each partition.',
    after: ['api-versions'],
    needs: 'topic',
    async run(probe) {
      const { session, topic } = probe
      const reply = await describeTopic(probe)
      const described = findTopic(reply, topic.name)
      if (!described || isUnknown(described))
        skip(
          `the broker has no topic ${quotedText(topic.name)}${session.options.allowsWrites ? ', and does not create it' : ''}`,
        )
      expectTopic(described, session.warn)
      const partitions = described.get('Partitions').elements.toSorted((a, b) => indexOf(a) - indexOf(b))
      for (const partition of partitions)
        if (!NO_LEADER.includes(partition.get('ErrorCode').number)) expectLedPartition(partition, session.warn)
      const led = partitions.filter((one) => one.get('ErrorCode').number === 0)
      session.expectNoObjection(reply)
      if (led.length === 0) skip('no partition of the topic has a leader on this listener')
      const id = described.get('TopicId').value
      if (typeof id === 'string' && id !== ZERO_UUID) session.topicId = id
      const nodes = reply.get('Brokers')
      topic.partitionCount = partitions.length
      topic.partitions = await listOwnPartitions(probe, nodes.elements, led)
      topic.nodeCount = nodes.elements.length
      topic.nodeId = led.find((one) => indexOf(one) === topic.partitions[0])?.get('LeaderId').number
      for (const one of led)
        if (one.get('LeaderEpoch').number >= 0) topic.leaderEpochs.set(indexOf(one), one.get('LeaderEpoch').number)
      if (topic.partitions.length > 0) return
      const leader = findElement(nodes, 'NodeId', led[0]!.get('LeaderId').value)!
      skip(
        `this broker leads no partition of the topic; the leader of partition ${indexOf(led[0]!)} is ${addressOf(leader)}`,
      )
    },
  },
  {
    id: 'metadata',
    expected: 'Metadata for all topics lists them, with stable ids.',
    after: ['api-versions'],
    uses: ['topic'],
    unless: ['topic'],
    api: 'Metadata',
    async run({ session, topic, usable }, version = session.versionOf('Metadata')) {
      const reply = await askMetadata(session, undefined, version)
      expectOk(reply)
      expectController(session, reply.get('ControllerId'))
      if (!usable.has('topic') || topic.partitionCount === 0) return
      if (version >= FIRST_WITH_OPERATIONS) {
        const flags = { includeTopicAuthorizedOperations: true, includeClusterAuthorizedOperations: true }
        await session.prefer('Metadata gives the authorized operations on request (KIP-430).', () =>
          session.call('Metadata', { ...metadataBody(version, [topic.name]), ...flags }, { version }),
        )
      }
      await session.tolerate(() => {
        const listed = findTopic(reply, topic.name)
        if (!listed)
          fail(`The topic ${quotedText(topic.name)} is missing.`, {
            at: reply.get('Topics'),
            expected: `${version === 0 ? 'In v0, an empty array' : 'A null array'} asks for all topics, with or without records.`,
          })
        expectSameId(session, listed)
        expectPartitionCount(listed, topic.partitionCount)
      })
    },
  },
  {
    id: 'no-topics',
    expected: 'From v1 on, an empty array asks for no topics. Clients use that to find the brokers.',
    after: ['metadata'],
    isMild: true,
    async run({ session }) {
      session.require('Metadata', 1)
      const topics = (await askMetadata(session, [])).get('Topics')
      if (topics.elements.length > 0)
        fail('Topics is not empty.', {
          at: topics,
          cause: toGuess('An empty array is read as null, which asks for all topics.'),
        })
    },
  },
  {
    id: 'topic-id',
    expected: 'If Produce or Fetch name topics by id, Metadata gives the topic an id, and finds it by that id.',
    after: ['topic', 'metadata'],
    async run({ session, topic }) {
      const byId = ['Produce', 'Fetch'].find((api) => (session.apis.get(api)?.max ?? 0) >= BY_TOPIC_ID[api]!)
      if (byId === undefined) skip('neither Produce nor Fetch is advertised with topic ids')
      const described = expectListed(await askMetadata(session, [topic.name]), topic.name)
      const topicId = described.get('TopicId').value ?? ZERO_UUID
      if (topicId === ZERO_UUID)
        fail(`The topic has no id, but ${byId} v${BY_TOPIC_ID[byId]!} is advertised.`, {
          at: exists(described.get('TopicId')) ? described.get('TopicId') : described,
          cause:
            byId === 'Produce'
              ? 'The Java producer then sends v13 with an id of zeros, and no name.'
              : 'Clients must fall back to v12.',
          isMild: byId !== 'Produce',
        })
      if (session.versionOf('Metadata') < 12) return
      const body = { topics: [{ topicId, name: null }], allowAutoTopicCreation: false }
      const topics = (await session.call('Metadata', body, { note: 'for a topic by its id' })).get('Topics')
      const found = findElement(topics, 'TopicId', topicId) ?? fail('The topic is missing.', { at: topics })
      expectOk(found)
      expectText(found.get('Name'), topic.name)
      await session.prefer('Metadata lists an unknown topic id with UNKNOWN_TOPIC_ID.', async () => {
        const unknown = { ...body, topics: [{ topicId: UNKNOWN_TOPIC_ID, name: null }] }
        const reply = await session.call('Metadata', unknown, { note: 'for an unknown topic id' })
        for (const one of reply.get('Topics').elements) expectError(one, 'UNKNOWN_TOPIC_ID', [])
      })
    },
  },
  {
    id: 'address',
    expected: 'Metadata advertises the address at which the broker was reached.',
    after: ['metadata'],
    async run({ session }) {
      const brokers = (await askMetadata(session, [])).get('Brokers')
      const nodes = brokers.elements
      if (nodes.length === 0) fail('Brokers is empty.', { at: brokers, cause: 'A broker lists itself.' })
      if (nodes.some((node) => isReachedNode(session, node))) return
      const { host, port } = session.options
      const atPort = findElement(brokers, 'Port', port)
      const node = atPort ?? nodes[0]!
      if (nodes.length > 1) skip('no broker of the cluster advertises the given address, and no other is tried')
      fail(`Metadata says ${addressOf(node)}, but the broker was reached at ${host}:${port}.`, {
        at: node.get(atPort ? 'Host' : 'Port'),
        cause: 'Clients connect to the advertised host and port.',
        // Another name can lead to the same host.
        isMild: atPort !== undefined,
      })
    },
  },
  {
    id: 'client-id',
    expected: 'The client id of a request can be null, empty, long or not ASCII.',
    after: ['metadata'],
    async run(probe) {
      const { session, topic, passed } = probe
      const version = session.versionOf('Metadata')
      const body = metadataBody(version, [passed.has('topic') ? topic.name : nameForMetadata(probe)])
      const ask = async (clientId: string | null): Promise<void> => {
        const [channel, note] = [
          await session.open(),
          `with the client id ${clientId === null ? 'null' : quotedText(clientId, 12)}`,
        ]
        await session
          .ask(channel, session.build('Metadata', body, { version, clientId, note }))
          .finally(() => channel.close())
      }
      const differs = 'The request differs from one that passed only in its client id, which'
      await ask('wirescope')
      await ask(null).catch(blame(`${differs} is null: its length is -1.`))
      await ask('').catch(blame(`${differs} is empty.`))
      await ask('é'.repeat(150)).catch(blame(`${differs} has 300 bytes, in 150 characters.`))
    },
  },
  {
    id: 'unknown-topic',
    expected: 'Metadata lists each unknown topic with UNKNOWN_TOPIC_OR_PARTITION.',
    after: ['metadata'],
    unless: ['client-id'],
    async run(probe) {
      const [{ session }, name] = [probe, nameForMetadata(probe)]
      if (session.versionOf('Metadata') < FIRST_HARMLESS_VERSION) skip('before v4, Metadata can create the topic')
      const long = name.padEnd(LONG_NAME, 'x')
      const expectUnknown = async (names: readonly string[]): Promise<void> => {
        const reply = await askMetadata(session, names)
        for (const one of names) expectMissingTopic(expectListed(reply, one), session.warn)
      }
      await expectUnknown([name])
      await expectUnknown([name, `${name}-2`]).catch(blame('It differs from a passed request only in a second topic.'))
      await expectUnknown([long]).catch(blame(`It differs from a passed request only in a name of ${LONG_NAME} bytes.`))
    },
  },
  {
    id: 'describe',
    expected: 'DescribeTopicPartitions agrees with Metadata.',
    after: ['topic'],
    unless: ['unknown-topic'],
    api: 'DescribeTopicPartitions',
    async run({ session, topic, madeUpName }, version) {
      const topics = [{ name: topic.name }, { name: madeUpName }]
      const reply = await session.call('DescribeTopicPartitions', { topics }, { version, repeatOn: [] })
      const isPaged = hasNextPage(reply)
      if (isPaged && !findTopic(reply, topic.name)) skip('the topic is not on the first page')
      const described = expectListed(reply, topic.name)
      expectTopic(described, session.warn)
      expectTopicId(described)
      expectSameId(session, described)
      session.topicId ??= described.get('TopicId').value as string
      if (isPaged) return
      expectPartitionCount(described, topic.partitionCount)
      expectMissingTopic(expectListed(reply, madeUpName), session.warn)
    },
  },
]
