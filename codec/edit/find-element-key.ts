/** Reads the key of an array's element from a layout: the name of a topic, a partition, a member or a broker. */
import { ZERO_UUID } from '../bytes/uuid.ts'
import type { Layout } from '../layout/layout.ts'
import {
  isIdentifyingField,
  PARTITION_FIELDS,
  PARTITION_LIST_FIELDS,
  TOPIC_NAME_FIELDS,
} from '../schema/identifying-fields.ts'
import { findNamingField } from './element-keys.ts'

export type TopicNames = ReadonlyMap<string, string> | undefined

const ID_LETTERS = 6

/** The name of the topic with this id, or else the start of the id. */
export const nameTopicId = (id: string, names: TopicNames): string => names?.get(id) ?? `${id.slice(0, ID_LETTERS)}…`

export interface ElementKey {
  /** The row of the field that names the element. A number in a list of partitions is its own key. */
  readonly row: number
  /** `orders`, `orders-2`, `broker 1`. It is not escaped. */
  readonly text: string
  /** For a partition: the struct whose topic is part of the text. */
  readonly topicOwner?: number
  /** Whether the text has the start of an id, for want of a name. */
  readonly isAbbreviated: boolean
}

/** The rows of a struct's scalar fields that are set, and no secret. */
function listSetFields(layout: Layout, struct: number): number[] {
  return layout.children(struct).filter((row) => {
    const { field, secret } = layout.shape(row)
    if (!field || secret === true || !/^(?:string|uuid|u?int\d+)$/.test(field.type.kind)) return false
    const value = layout.value(row)
    return value !== undefined && value !== null && value !== '' && value !== ZERO_UUID
  })
}

function readKey(layout: Layout, row: number, names: TopicNames): ElementKey {
  const { code, field, name } = layout.shape(row)
  const value = layout.value(row) as string | number | bigint
  const text = String(value)
  if (code === 'uuid') return { row, text: nameTopicId(text, names), isAbbreviated: !names?.has(text) }
  const noun = field?.schema.entityType === 'brokerId' ? 'broker' : name
  return { row, text: typeof value === 'string' ? text : `${noun} ${text}`, isAbbreviated: false }
}

/** The schemas of some records and assignors begin their names in lower case. */
function isOneOf(layout: Layout, row: number, fields: readonly string[]): boolean {
  const name = layout.shape(row).field?.name ?? ''
  return fields.includes(name.charAt(0).toUpperCase() + name.slice(1))
}

/** The row of a struct's topic name, or else of its topic id; undefined if neither is set. */
export function findTopicRow(layout: Layout, struct: number): number | undefined {
  const rows = listSetFields(layout, struct)
  const findNamed = (fields: readonly string[]) => rows.find((row) => isOneOf(layout, row, fields))
  return findNamed(TOPIC_NAME_FIELDS) ?? findNamed(['TopicId'])
}

/** The partition that a row is or has, with its own topic, or else with that of the struct around its array. */
function findPartitionKey(layout: Layout, holder: number, names: TopicNames): ElementKey | undefined {
  const { role, code } = layout.shape(holder)
  const isListedNumber = role === 'element' && code === 'int32' && isOneOf(layout, holder, PARTITION_LIST_FIELDS)
  const row = isListedNumber ? holder : layout.children(holder).find((one) => isOneOf(layout, one, PARTITION_FIELDS))
  const index = row === undefined ? undefined : layout.value(row)
  if (row === undefined || typeof index !== 'number') return undefined
  for (const topicOwner of role === 'element' ? [holder, layout.lineage(holder).at(-3) ?? holder] : [holder]) {
    const topicRow = findTopicRow(layout, topicOwner)
    if (topicRow === undefined) continue
    const topic = readKey(layout, topicRow, names)
    return { ...topic, row, topicOwner, text: `${topic.text}-${index}` }
  }
  return undefined
}

/**
 * Undefined if the schema gives the element no key, or if that is empty. A struct outside an array has one only if it
 * names a partition, as a cursor does.
 */
export function findElementKey(
  layout: Layout,
  element: number,
  names: TopicNames = layout.subject.topicNames,
): ElementKey | undefined {
  const shape = layout.shape(element)
  const isArray = shape.element !== undefined
  if (isArray) return undefined
  const partition = findPartitionKey(layout, element, names)
  if (partition || shape.role !== 'element') return partition
  const rows = listSetFields(layout, element)
  const field = findNamingField(rows.map((row) => layout.shape(row).field!))
  const row = rows.find((one) => layout.shape(one).field === field)
  if (row === undefined) return undefined
  // Some schemas make the id the key, although the name is beside it.
  return readKey(layout, field?.name === 'TopicId' ? findTopicRow(layout, element)! : row, names)
}

const createdTopics = new WeakMap<Layout, TopicNames>()

/** The metadata log names a topic only once, and then uses its id. */
function findCreatedTopics(layout: Layout): TopicNames {
  if (createdTopics.has(layout)) return createdTopics.get(layout)
  const names = new Map<string, string>()
  for (let row = 0; row < layout.rowCount; row++) {
    const [name, id] = layout.shape(row).struct?.name === 'TopicRecord' ? listSetFields(layout, row) : []
    if (id !== undefined) names.set(layout.value(id) as string, layout.value(name!) as string)
  }
  createdTopics.set(layout, names)
  return names
}

/**
 * What a record's key or value in one of Kafka's schemas is about: its names, then its partition. Without either, the id
 * that it begins with. Only fields that identify something count, so a config's value never does.
 */
export function listRecordKeys(layout: Layout, part: number, given?: TopicNames): ElementKey[] {
  const rows = listSetFields(layout, part)
  const id = rows.find((row) => layout.name(row) === 'TopicId')
  const created = id === undefined ? undefined : findCreatedTopics(layout)
  const names = created?.has(layout.value(id!) as string) ? created : (given ?? layout.subject.topicNames)
  const partition = findPartitionKey(layout, part, names)
  const topic = partition && findTopicRow(layout, part)
  const isName = (row: number): boolean => {
    const { name } = layout.shape(row)
    return row !== topic && typeof layout.value(row) === 'string' && (name === 'group' || isIdentifyingField(name))
  }
  const keys = [...rows.filter(isName).map((row) => readKey(layout, row, names)), ...(partition ? [partition] : [])]
  const [first] = rows
  const isOnlyId = keys.length === 0 && first !== undefined && layout.name(first).endsWith('Id')
  return isOnlyId ? [readKey(layout, first, names)] : keys
}

/** Whether a frame has a topic's name beside its id, as a Metadata response does. */
export function namesTopicIds(layout: Layout): boolean {
  for (let row = 0; row < layout.rowCount; row++) {
    const isId = layout.shape(row).name === 'TopicId' && layout.value(row) !== ZERO_UUID
    if (isId && (findTopicRow(layout, layout.parent(row)) ?? row) !== row) return true
  }
  return false
}
