/** Reads the key of an array's element from a layout: the name of a topic, a partition, a member or a broker. */
import { ZERO_UUID } from '../bytes/uuid.ts'
import type { Layout } from '../layout/layout.ts'
import { PARTITION_FIELDS, TOPIC_NAME_FIELDS } from '../schema/identifying-fields.ts'
import { findNamingField } from './element-keys.ts'

export type TopicNames = ReadonlyMap<string, string> | undefined

const ID_LETTERS = 6

/** The name of the topic with this id, or else the start of the id. */
export const nameTopicId = (id: string, names: TopicNames): string => names?.get(id) ?? `${id.slice(0, ID_LETTERS)}…`

export interface ElementKey {
  /** The row of the field that names the element. */
  readonly row: number
  /** `orders`, `orders-2`, `broker 1`. It is not escaped. */
  readonly text: string
  /** For a partition: the element whose topic is part of the text. */
  readonly topicOwner?: number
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

function formatKey(layout: Layout, row: number, names: TopicNames): string {
  const { code, field, name } = layout.shape(row)
  const value = layout.value(row) as string | number | bigint
  if (typeof value === 'string') return code === 'uuid' ? nameTopicId(value, names) : value
  return `${field?.schema.entityType === 'brokerId' ? 'broker' : name} ${value}`
}

/** The row of a struct's topic name, or else of its topic id; undefined if neither is set. */
export function findTopicRow(layout: Layout, struct: number): number | undefined {
  const rows = listSetFields(layout, struct)
  const findNamed = (names: readonly string[]) => rows.find((row) => names.includes(layout.shape(row).name))
  return findNamed(TOPIC_NAME_FIELDS) ?? findNamed(['TopicId'])
}

/** Undefined if the schema gives the element no key, or if that is empty. */
export function findElementKey(
  layout: Layout,
  element: number,
  names: TopicNames = layout.subject.topicNames,
): ElementKey | undefined {
  if (layout.shape(element).role !== 'element') return undefined
  const rows = listSetFields(layout, element)
  const field = findNamingField(rows.map((row) => layout.shape(row).field!))
  const row = rows.find((one) => layout.shape(one).field === field)
  if (row === undefined) return undefined
  if (PARTITION_FIELDS.includes(layout.shape(row).name))
    // A partition names its topic itself in old versions of the controller's APIs.
    for (const topicOwner of [element, layout.lineage(element).at(-3) ?? element]) {
      const topic = findTopicRow(layout, topicOwner)
      if (topic !== undefined)
        return { row, topicOwner, text: `${formatKey(layout, topic, names)}-${Number(layout.value(row))}` }
    }
  return { row, text: formatKey(layout, row, names) }
}
