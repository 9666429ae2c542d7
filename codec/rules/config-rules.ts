/** Rules of configs: `ConfigHelper`, `ConfigAdminManager`, `ControllerConfigurationValidator`, `RuntimeLoggerManager`. */
import type { Field } from './field.ts'
import {
  inApis,
  isEmpty,
  isIllegalTopic,
  isNotIn,
  isNull,
  isRepeatedKey,
  TOPIC_NAME_SENTENCE,
  type Condition,
  type BrokerRule,
} from './rule.ts'

const [TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP] = [2, 4, 8, 16, 32]
const [DELETE, APPEND, SUBTRACT] = [1, 2, 3]

const ALTER = 'AlterConfigs IncrementalAlterConfigs'
const ALL = `DescribeConfigs ${ALTER}`

const isUnknownType = isNotIn(TOPIC, BROKER, BROKER_LOGGER, CLIENT_METRICS, GROUP)
const typeOf = (field: Field): number => field.sibling('ResourceType').number
const isAltering = ({ layout }: Field): boolean => layout.subject.schema?.name !== 'DescribeConfigsRequest'

const isRepeatedResource: Condition = (name, isRepeated) =>
  isRepeated(name.body, `${typeOf(name)} ${name.value as string}`)

export const CONFIG_RULES: readonly BrokerRule[] = [
  {
    code: 'duplicate-resource',
    fields: ['IncrementalAlterConfigs.Resources[].ResourceName'],
    isBroken: isRepeatedResource,
    reaction: 'INVALID_REQUEST',
    sentence: 'A resource may be listed only once.',
  },
  {
    code: 'duplicate-resource',
    fields: ['AlterConfigs.Resources[].ResourceName'],
    isBroken: isRepeatedResource,
    // The broker means to return INVALID_REQUEST, but that response is never sent.
    reaction: 'silent',
    releases: '4.0 to 4.4',
    sentence: 'A resource may be listed only once.',
  },
  {
    code: 'duplicate-config',
    fields: inApis(ALTER, 'Resources[].Configs[].Name'),
    isBroken: isRepeatedKey,
    reaction: 'INVALID_REQUEST',
    sentence: 'A config may be listed only once for a resource.',
  },
  {
    code: 'null-config',
    fields: inApis(ALTER, 'Resources[].Configs[].Value'),
    isBroken: (value) => isNull(value) && value.sibling('ConfigOperation').value !== DELETE,
    reaction: 'INVALID_REQUEST',
    sentence: 'A config value must not be null, except with the operation DELETE.',
  },
  {
    code: 'resource-type',
    fields: inApis(ALL, 'Resources[].ResourceType'),
    isBroken: isUnknownType,
    reaction: 'INVALID_REQUEST',
    sentence: 'ResourceType must be 2, 4, 8, 16 or 32.',
  },
  {
    code: 'resource-type',
    fields: ['AlterConfigs.Resources[].ResourceType'],
    isBroken: ({ value }) => value === BROKER_LOGGER,
    reaction: 'INVALID_REQUEST',
    sentence: 'Only IncrementalAlterConfigs can change a logger.',
  },
  {
    code: 'resource-type',
    fields: ['ListConfigResources.ResourceTypes[]'],
    isBroken: isUnknownType,
    reaction: 'UNSUPPORTED_VERSION',
    sentence: 'A resource type must be 2, 4, 8, 16 or 32.',
  },
  {
    code: 'resource-name',
    fields: inApis(ALL, 'Resources[].ResourceName'),
    isBroken: (name) =>
      isEmpty(name) && (typeOf(name) === TOPIC ? isAltering(name) : [CLIENT_METRICS, GROUP].includes(typeOf(name))),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'Only the resource type BROKER has a default with an empty name.',
  },
  {
    code: 'illegal-topic',
    fields: inApis(ALL, 'Resources[].ResourceName'),
    isBroken: (name) => typeOf(name) === TOPIC && isIllegalTopic(name),
    reaction: 'INVALID_TOPIC_EXCEPTION',
    sentence: TOPIC_NAME_SENTENCE,
  },
  {
    code: 'resource-name',
    fields: inApis(ALL, 'Resources[].ResourceName'),
    isBroken: (name) =>
      (typeOf(name) === BROKER_LOGGER || (typeOf(name) === BROKER && !isEmpty(name))) &&
      !/^\+?\d+$/.test(name.value as string),
    reaction: 'INVALID_REQUEST',
    sentence: 'The name of a broker resource must be its node id.',
  },
  {
    code: 'logger-operation',
    fields: ['IncrementalAlterConfigs.Resources[].Configs[].ConfigOperation'],
    isBroken: (operation) =>
      [APPEND, SUBTRACT].includes(operation.number) && typeOf(operation.parent) === BROKER_LOGGER,
    reaction: 'INVALID_REQUEST',
    sentence: 'A log level can only be set or deleted.',
  },
]
