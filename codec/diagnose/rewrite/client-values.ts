/**
 * The values that Kafka's Java classes derive when they read a response's old layout, or write it. The schemas do not
 * say so, and clients fail on a response that has the defaults instead.
 */
import { ERROR } from '../../catalog/api-keys.ts'
import type { StructValue } from '../../schema/types.ts'
import type { Obstacle } from '../diagnosis.ts'

interface Adapted {
  readonly body: StructValue
  /** The field of the new version that got a value from the old fields. */
  readonly derived?: string
}

type Adapter = (body: StructValue, from: number, to: number) => Adapted | Obstacle

const elementsOf = (struct: StructValue, key: string): readonly StructValue[] => struct[key] as readonly StructValue[]

/** `OffsetFetchResponse` takes any other error of a partition for that of the group. */
const PARTITION_ERRORS: readonly unknown[] = [0, ERROR.UNKNOWN_TOPIC_OR_PARTITION, ERROR.TOPIC_AUTHORIZATION_FAILED]

/** Before v2, each partition repeats the error of its group. Later versions have it once, and no topics. */
const moveGroupError: Adapter = (body, from, to) => {
  if (from >= 2 || to < 2) return { body }
  const partitions = elementsOf(body, 'topics').flatMap((topic) => elementsOf(topic, 'partitions'))
  const errorCode = partitions.find((one) => !PARTITION_ERRORS.includes(one.errorCode))?.errorCode
  if (errorCode === undefined) return { body }
  // A client does not read the partitions beside a group's error.
  if (partitions.some((one) => one.errorCode !== errorCode)) return lostInPartitions('ErrorCode')
  if (partitions.some((one) => one.committedOffset !== -1n)) return lostInPartitions('CommittedOffset')
  if (partitions.some((one) => one.metadata !== null && one.metadata !== '')) return lostInPartitions('Metadata')
  return { body: { errorCode, topics: [] }, derived: to < 8 ? 'body.ErrorCode' : 'body.Groups[].ErrorCode' }
}

const lostInPartitions = (name: string): Obstacle => ({
  reason: 'lost-value',
  path: `body.Topics[].Partitions[].${name}`,
})

const CONFIG_SOURCE_PATH = 'body.Results[].Configs[].ConfigSource'
const DEFAULT_CONFIG = 5
/** By resource type: TOPIC_CONFIG for a topic, and STATIC_BROKER_CONFIG for a broker. */
const OWN_SOURCES: ReadonlyMap<unknown, number> = new Map([
  [2, 1],
  [4, 4],
])

/** As `DescribeConfigsResponse` of Kafka 3.9 reads v0. The admin client throws on the sources -1 and UNKNOWN. */
const deriveConfigSource: Adapter = (body, from) => {
  if (from > 0) return { body }
  const results = elementsOf(body, 'results').map((result) => ({
    ...result,
    configs: elementsOf(result, 'configs').map(({ isDefault, ...config }) => ({
      ...config,
      configSource: isDefault === true ? DEFAULT_CONFIG : (OWN_SOURCES.get(result.resourceType) ?? -1),
    })),
  }))
  const sources = results.flatMap(({ configs }) => configs.map(({ configSource }) => configSource))
  if (sources.includes(-1)) return { reason: 'unknown-value', path: CONFIG_SOURCE_PATH }
  return sources.length === 0 ? { body } : { body: { ...body, results }, derived: CONFIG_SOURCE_PATH }
}

/** `JoinGroupResponse` writes "no protocol" as null from v7 on, and as "" before. */
const writeNoProtocol: Adapter = (body, from, to) => {
  const hasNone = body.protocolName === null || body.protocolName === ''
  return hasNone && from < 7 !== to < 7 ? { body: { ...body, protocolName: to < 7 ? '' : null } } : { body }
}

const ADAPTERS: Readonly<Record<string, Adapter>> = {
  OffsetFetchResponse: moveGroupError,
  DescribeConfigsResponse: deriveConfigSource,
  JoinGroupResponse: writeNoProtocol,
}

/** The body of a response in version `from`, prepared for its conversion to version `to`. */
export const adaptForClients = (message: string, body: StructValue, from: number, to: number): Adapted | Obstacle =>
  ADAPTERS[message]?.(body, from, to) ?? { body }
