/** Finds a row's schema and its description. A row inside a nested format belongs to that format's schema. */
import {
  headerReason,
  type HeaderReason,
  type Layout,
  type MessageSchema,
  type NodeShape,
  type ResolvedMessage,
  type Descriptions,
} from '../../codec/index.ts'

export interface SchemaLocation {
  /** The message, header or structure that has the row; undefined for other rows. */
  readonly schema: MessageSchema | undefined
  /** The version of that schema. */
  readonly version: number | undefined
  /** Schema field names from the top down to the row's own: `['Topics', 'Name']`. */
  readonly names: readonly string[]
}

/** The message whose fields are the rows below a row of this shape. */
const messageBelow = ({ struct }: NodeShape): ResolvedMessage | undefined =>
  struct !== undefined && 'schema' in struct ? (struct as ResolvedMessage) : undefined

/** Where a row is in its schema. A row that carries a structure belongs to the schema around it. */
export function schemaLocation(layout: Layout, row: number): SchemaLocation {
  const lineage = layout.lineage(row)
  const from = lineage.findLastIndex((at) => at !== row && messageBelow(layout.shape(at)) !== undefined)
  const message = from < 0 ? undefined : messageBelow(layout.shape(lineage[from]!))
  const names = lineage.slice(from + 1).flatMap((at) => {
    const { role, field } = layout.shape(at)
    return role === 'field' && field !== undefined ? [field.name] : []
  })
  const outer = (message && layout.shape(lineage[from]!).within)?.map(({ name }) => name) ?? []
  return { schema: message?.schema, version: message?.version, names: [...outer, ...names] }
}

/** For the row of a frame's header: why it has this header version. */
export const headerReasonAt = (layout: Layout, row: number): HeaderReason | undefined =>
  layout.shape(row).role === 'group' && layout.path(row) === 'header' ? headerReason(layout.subject) : undefined

/** The sentence that says what a row is for, or undefined where nobody has written one. */
export function describeNode(layout: Layout, row: number, descriptions: Descriptions): string | undefined {
  const shape = layout.shape(row)
  const header = headerReasonAt(layout, row)
  if (header) return header.text
  if (shape.words !== undefined) return descriptions.node(shape.words)
  const { schema, names } = schemaLocation(layout, row)
  if (schema === undefined || names.length === 0) return undefined
  // A message that is not in the catalog has its own descriptions.
  return descriptions.field(schema.name, names) ?? shape.field?.schema.about
}
