/** The names and values of a topic's configs: `LogConfig.validate`, `ConfigDef.parseType` and its validators. */
import { quotedText } from '../bytes/visible-text.ts'
import { type DefinitionRow, formatAllowed, parseValidator } from '../catalog/settings/definition.ts'
import { TOPIC_DEFINITIONS } from '../catalog/settings/topic-definitions.ts'
import type { Field } from './field.ts'
import { NEWEST_RELEASE } from './frame-rules.ts'
import { type BrokerRule, inApis } from './rule.ts'

const TOPIC = 2
const [SET, APPEND, SUBTRACT] = [0, 2, 3]

/** Older releases have other configs and limits: Kafka 3 accepts a segment.bytes of 100000. */
const RELEASES = `${NEWEST_RELEASE} and later`

/** Compatible brokers have topic configs of their own. */
const VENDOR_PREFIX = /^(?:confluent|redpanda|warpstream|automq)\./

const TYPE_NAMES: Readonly<Record<string, string>> = {
  int: 'a 32-bit integer, without a unit',
  long: 'a 64-bit integer, without a unit',
  double: 'a number',
  boolean: 'true or false',
}
const MILLISECONDS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

const inConfigs = (field: string): string[] => [
  `CreateTopics.Topics[].Configs[].${field}`,
  ...inApis('AlterConfigs IncrementalAlterConfigs', `Resources[].Configs[].${field}`),
]

// These take any field of a config.
const isOfTopic = (field: Field): boolean => (field.parent.parent.get('ResourceType').value ?? TOPIC) === TOPIC
const operationOf = (field: Field): number => Number(field.sibling('ConfigOperation').value ?? SET)
const nameOf = (field: Field): string => field.sibling('Name').value as string
const definitionOf = (field: Field): DefinitionRow | undefined =>
  isOfTopic(field) ? TOPIC_DEFINITIONS.find(([, name]) => name === nameOf(field)) : undefined

const isInteger = (text: string, bits: number): boolean =>
  /^[-+]?\d{1,40}$/.test(text) && BigInt.asIntN(bits, BigInt(text)) === BigInt(text)

function hasType(text: string, [, , type]: DefinitionRow): boolean {
  if (type === 'int' || type === 'long') return isInteger(text, type === 'int' ? 32 : 64)
  if (type === 'double') return /^[-+]?(?:NaN|Infinity|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?[dDfF]?)$/.test(text)
  return type !== 'boolean' || /^(?:true|false)$/i.test(text)
}

function isAllowed(text: string, [, , type, , validator]: DefinitionRow): boolean {
  const { min, max = Infinity, choices } = parseValidator(validator)
  if (min === undefined) {
    const items = type === 'list' ? text.split(',').map((item) => item.trim()) : [text]
    return !choices || (type === 'list' && text === '') || items.every((item) => choices.includes(item))
  }
  const number = parseFloat(text)
  const isOutside = number < Number(min) || number > Number(max)
  return !isOutside || choices?.includes(String(number)) === true
}

/** A condition on a value that is stored, which a deleted or subtracted one is not. */
const storedValueFails =
  (check: (text: string, definition: DefinitionRow) => boolean) =>
  (value: Field): boolean => {
    const definition = definitionOf(value)
    const isStored = typeof value.value === 'string' && [SET, APPEND].includes(operationOf(value))
    return definition !== undefined && isStored && !check(value.value.trim(), definition)
  }

/** `7d` in milliseconds. */
function convertDuration(value: Field): string | undefined {
  const [, amount, unit] = /^(\d{1,7}) ?(ms|[smhd])$/.exec(value.value as string) ?? []
  return unit && nameOf(value).endsWith('.ms') ? String(Number(amount) * MILLISECONDS[unit]!) : undefined
}

export const TOPIC_CONFIG_RULES: readonly BrokerRule[] = [
  {
    code: 'unknown-config',
    fields: inConfigs('Name'),
    isBroken: (name) =>
      isOfTopic(name) && operationOf(name) === SET && !definitionOf(name) && !VENDOR_PREFIX.test(nameOf(name)),
    reaction: 'INVALID_CONFIG',
    releases: RELEASES,
    sentence: 'A topic takes only the configs that Kafka defines for topics.',
    explain: (name) => `Kafka 4.4 has no topic config ${quotedText(nameOf(name))}.`,
  },
  {
    code: 'config-not-list',
    fields: ['IncrementalAlterConfigs.Resources[].Configs[].ConfigOperation'],
    isBroken: (operation) =>
      [APPEND, SUBTRACT].includes(operation.number) && (definitionOf(operation)?.[2] ?? 'list') !== 'list',
    reaction: 'INVALID_CONFIG',
    sentence: 'APPEND and SUBTRACT work only on a config that is a list.',
  },
  {
    code: 'config-type',
    fields: inConfigs('Value'),
    isBroken: storedValueFails(hasType),
    reaction: 'INVALID_CONFIG',
    sentence: 'The value of a topic config must be of the config’s type.',
    explain: (value) => `${nameOf(value)} must be ${TYPE_NAMES[definitionOf(value)![2]]!}.`,
    fix: convertDuration,
  },
  {
    code: 'config-value',
    fields: inConfigs('Value'),
    isBroken: storedValueFails(isAllowed),
    reaction: 'INVALID_CONFIG',
    releases: RELEASES,
    sentence: 'The value of a topic config must be one that the config allows.',
    explain: (value) => `For ${nameOf(value)}, Kafka 4.4 allows ${formatAllowed(definitionOf(value)![4])!}.`,
  },
]
