/** What the elements of an array are about, such as topics or partitions. The schemas say it, by entity types and field names. */
import { ZERO_UUID } from '../../bytes/uuid.ts'
import {
  MEMBER_FIELDS,
  PARTITION_FIELDS,
  PARTITION_LIST_FIELDS,
  TOPIC_NAME_FIELDS,
} from '../../schema/identifying-fields.ts'
import type { ResolvedField } from '../../schema/types.ts'
import type { Field } from '../field.ts'
import { show } from './breach.ts'

/** By the entity type or name of a field that identifies one. The first that an element has is its subject. */
const SUBJECTS: readonly (readonly [noun: string, roles: readonly string[]])[] = [
  ['topic', ['topicName', 'TopicId']],
  ['partition', [...PARTITION_FIELDS, ...PARTITION_LIST_FIELDS]],
  ['group', ['groupId']],
  ['transaction', ['transactionalId']],
  ['producer', ['producerId']],
  ['member', MEMBER_FIELDS],
  ['resource', ['ResourceName']],
  ['key', ['Key', 'CoordinatorKeys']],
  ['user', ['User', 'UserName']],
  ['feature', ['Feature']],
]

export interface SubjectArray {
  readonly name: string
  readonly noun: string
  /** The fields of which each can identify an element, such as a topic's name and id. None if the element is a plain value. */
  readonly keys: readonly string[]
}

export function describeArray(array: ResolvedField): SubjectArray | [] {
  const { name, type } = array
  if (type.kind !== 'array') return []
  const struct = type.element.kind === 'struct' ? type.element.struct : undefined
  const candidates = struct?.fields.filter((field) => field.type.kind !== 'array') ?? [array]
  // A plain `Name` says nothing, so the name of its struct stands in.
  const roleOf = (field: ResolvedField): string =>
    field.schema.entityType ?? (field.name === 'Name' ? struct!.name : field.name)
  for (const [noun, roles] of SUBJECTS) {
    const keys = candidates.filter((field) => roles.includes(roleOf(field)))
    if (keys.length > 0) return { name, noun, keys: struct ? keys.map((key) => key.name) : [] }
  }
  return []
}

/** Caches what follows from the fields of a struct's schema, since a response can have thousands of the same struct. */
export function bySchema<Item>(derive: (field: ResolvedField) => Item | Item[]): (struct: Field) => readonly Item[] {
  const known = new WeakMap<object, Item[]>()
  return ({ layout, row }) => {
    const { struct } = layout.shape(row)
    if (!struct) return []
    if (!known.has(struct)) known.set(struct, [...struct.fields, ...struct.tagged].flatMap(derive))
    return known.get(struct)!
  }
}

export const listSubjectArrays = bySchema<SubjectArray>(describeArray)

export const isSet = ({ value = null }: Field): boolean => value !== null && value !== '' && value !== ZERO_UUID

/** The fields that identify an element. There is at least one, and a name comes before an id. */
export function identify(element: Field, { keys }: SubjectArray): Field[] {
  if (keys.length === 0) return [element]
  const fields = keys.map((key) => element.get(key))
  if (fields.length === 1) return fields
  const set = fields.filter(isSet).sort((a, b) => Number(a.name === 'TopicId') - Number(b.name === 'TopicId'))
  return set.length > 0 ? set : fields.slice(0, 1)
}

/** Equal for the same subject on both sides. Resources of different types can share a name. */
export function keyOf(field: Field): unknown {
  if (field.name === 'ResourceName') return `${show(field.sibling('ResourceType'))} ${field.value as string}`
  return isSet(field) ? field.value : ''
}

export interface TopicPartition {
  /** Its name or id. */
  readonly topic: string
  readonly partition: number | undefined
}

const findSet = (struct: Field, ...names: readonly string[]): Field | undefined =>
  names.map((name) => struct.get(name)).find(isSet)

/** The topic, and the partition, in whose element a field lies. */
export function locate(field: Field): TopicPartition | undefined {
  let partition: number | undefined
  for (let struct = field.parent; struct !== struct.parent; struct = struct.parent) {
    partition ??= findSet(struct, ...PARTITION_FIELDS)?.number
    const topic = findSet(struct, ...TOPIC_NAME_FIELDS, 'TopicId')?.value
    if (typeof topic === 'string') return { topic, partition }
  }
  return undefined
}
