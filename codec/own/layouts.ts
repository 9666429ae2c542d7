/** Compares a message from a user's file with Kafka's, at one version. */
import type { ResolvedField, ResolvedStruct, ResolvedType } from '../schema/types.ts'

/**
 * Whether the file writes the bytes that Kafka's schema reads. Names do not count, unless they show that two fields have
 * changed places. Nor does a tag that the file lacks: it is then only older.
 */
export function hasKafkaLayout(own: ResolvedStruct, kafka: ResolvedStruct): boolean {
  const isMoved = ({ name }: ResolvedField, at: number): boolean =>
    kafka.fields[at]!.name !== name && kafka.fields.some((other) => other.name === name)
  const hasTag = (field: ResolvedField): boolean =>
    kafka.tagged.some((other) => other.tag === field.tag && isSameField(field, other))
  return (
    own.flexible === kafka.flexible &&
    own.fields.length === kafka.fields.length &&
    own.fields.every((field, at) => isSameField(field, kafka.fields[at]!) && !isMoved(field, at)) &&
    own.tagged.every(hasTag)
  )
}

const isSameField = (own: ResolvedField, kafka: ResolvedField): boolean =>
  own.nullable === kafka.nullable && own.compact === kafka.compact && isSameType(own.type, kafka.type)

function isSameType(own: ResolvedType, kafka: ResolvedType): boolean {
  if (own.kind === 'array' && kafka.kind === 'array') return isSameType(own.element, kafka.element)
  if (own.kind === 'struct' && kafka.kind === 'struct') return hasKafkaLayout(own.struct, kafka.struct)
  // Older schemas have no type for records.
  return own.kind === kafka.kind || (own.kind === 'bytes' && kafka.kind === 'records')
}

export interface PlacedField {
  readonly field: ResolvedField
  /** The array or struct around it. */
  readonly parent: ResolvedField | undefined
  /** The names from the message down. */
  readonly path: readonly string[]
}

/** All fields at any depth, each before its own fields. */
export function listFields({ fields, tagged }: ResolvedStruct, around?: PlacedField): PlacedField[] {
  return [...fields, ...tagged].flatMap((field) => {
    const placed = { field, parent: around?.field, path: [...(around?.path ?? []), field.name] }
    const type = field.type.kind === 'array' ? field.type.element : field.type
    return [placed, ...(type.kind === 'struct' ? listFields(type.struct, placed) : [])]
  })
}

/** Structs are alike, whatever their types are called. */
export const kindOf = (type: ResolvedType): string => (type.kind === 'array' ? `[]${kindOf(type.element)}` : type.kind)

/** Kafka's fields that the file renames, removes or gives another type. A tagged field is not missed, as it need not be sent. */
export function listLostFields(own: ResolvedStruct, kafka: ResolvedStruct): PlacedField[] {
  const kinds = new Map(listFields(own).map(({ field, path }) => [path.join('.'), kindOf(field.type)]))
  const absentTags: string[] = []
  return listFields(kafka).filter(({ field, path }) => {
    const name = path.join('.')
    if (field.tag >= 0 && !kinds.has(name)) absentTags.push(`${name}.`)
    return kinds.get(name) !== kindOf(field.type) && !absentTags.some((tag) => `${name}.`.startsWith(tag))
  })
}
