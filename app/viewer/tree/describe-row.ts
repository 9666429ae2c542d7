/** The texts of a row: the meaning of its value, if it has one, and its description. */
import {
  getApi,
  meaningOf,
  nameElement,
  valueMeaningOf,
  visibleText,
  type Layout,
  type Role,
  type Descriptions,
  type TopicNames,
} from '../../../codec/index.ts'
import { holdsApiKey } from '../editors/edit-kind.ts'
import { whyFixed } from '../editors/why-fixed.ts'
import { describeNode, headerReasonAt, schemaLocation } from '../../text/schema-location.ts'
import type { FlatTree } from './flat-tree.ts'

export interface RowTexts {
  /** The meaning of the value; empty if the value needs no explanation. */
  readonly meaning: string
  /** The field's description; empty if there is none, or if many rows would repeat it. */
  readonly about: string
  /** Why it cannot be edited; null if it can. */
  readonly fixed: string | null
}

/** The known name of the topic whose id a row has. */
export function nameTopic(layout: Layout, row: number, topicNames = layout.subject.topicNames): string | undefined {
  const topic = layout.shape(row).code === 'uuid' ? topicNames?.get(layout.value(row) as string) : undefined
  return topic && visibleText(topic)
}

/** `orders-17` for a number in a list of partitions, if the topic's name is known. */
export function nameListedPartition(layout: Layout, row: number, topicNames?: TopicNames): string | undefined {
  const name =
    layout.shape(row).role === 'element' && layout.isLeaf(row) ? nameElement(layout, row, topicNames) : undefined
  return name?.isAbbreviated ? undefined : name?.text
}

/** What stands beside a value: the name of its API or topic, the format inside it, or its meaning. */
export function describeValue(layout: Layout, row: number, topicNames: TopicNames): string {
  const shape = layout.shape(row)
  if (holdsApiKey(shape) || shape.label === 'request_api_key') return getApi(Number(layout.value(row)))?.name ?? ''
  const topic = nameTopic(layout, row, topicNames)
  if (topic !== undefined) return topic
  const isObvious = valueMeaningOf(layout, row)?.quiet === true && !shape.name.endsWith('ErrorCode')
  const needsNone = shape.region === 'header' || isObvious || shape.notation !== undefined
  return shape.carries ?? (needsNone ? undefined : meaningOf(layout, row)) ?? ''
}

/** The texts of a tree entry. Until the descriptions have loaded, `about` is mostly empty. */
export function describeEntry(
  flat: FlatTree,
  entry: number,
  descriptions: Descriptions | null,
  topicNames?: TopicNames,
): RowTexts {
  const layout = flat.layoutOf(entry)
  const row = flat.row(entry)
  const shape = flat.shape(entry)
  if (flat.absent(entry)) return { meaning: '', about: describeAbsent(flat, entry, descriptions) ?? '', fixed: null }
  return {
    meaning: nameListedPartition(layout, row, topicNames) ?? describeValue(layout, row, topicNames),
    about: headerReasonAt(layout, row)?.brief ?? described(flat, entry, descriptions) ?? '',
    fixed: whyFixed(shape, flat.path(entry)),
  }
}

function describeAbsent(flat: FlatTree, entry: number, descriptions: Descriptions | null): string | undefined {
  const [layout, struct, field] = [flat.layoutOf(entry), flat.row(entry), flat.absent(entry)!]
  // Any row of the struct has the names that lead to it.
  const tagCount = layout.children(struct).find((row) => layout.shape(row).role === 'tagCount')!
  const { schema, names } = schemaLocation(layout, tagCount)
  return descriptions && schema
    ? (descriptions.field(schema.name, [...names, field.name]) ?? field.schema.about)
    : undefined
}

/** Parts that every message has many of. The inspector explains them; in the tree the text would only repeat. */
const REPEATED_ROLES = new Set<Role>([
  'root',
  'group',
  'batch',
  'message',
  'record',
  'recordHeader',
  'count',
  'compactCount',
  'compactMeasure',
  'prefix',
  'tagCount',
  'tag',
])

function endsWithNoTags(layout: Layout, struct: number): boolean {
  const last = layout.subtreeEnd(struct) - 1
  return layout.shape(last).role === 'tagCount' && layout.parent(last) === struct && layout.value(last) === 0
}

/** The description of the schema's field, or of the part that the row plays. */
function described(flat: FlatTree, entry: number, descriptions: Descriptions | null): string | undefined {
  const shape = flat.shape(entry)
  const [layout, row] = [flat.layoutOf(entry), flat.row(entry)]
  const isBodyTagCount = flat.isCompact && shape.role === 'tagCount' && flat.parent(entry) < 0
  if (isBodyTagCount && layout.value(row) === 0) {
    const definesSome = Boolean(layout.shape(layout.parent(row)).struct?.tagged.length)
    return `The number of tagged fields.${definesSome ? '' : ' This version defines none, so it is 0.'}`
  }
  // The compact tree has no row for this byte.
  if (flat.isCompact && shape.role === 'element' && flat.expanded(entry) === true && endsWithNoTags(layout, row))
    return 'Ends with tagged_fields: none.'
  if (descriptions === null) return undefined
  if (REPEATED_ROLES.has(shape.role) || shape.words === 'records.length') return undefined
  if (shape.words === undefined && shape.role !== 'field') return undefined
  return describeNode(layout, row, descriptions)
}
