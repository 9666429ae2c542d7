/** Finds the field of a row in its message's schema. The catalog's descriptions and meanings use these names. */
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape } from '../../layout/shape.ts'

/** A field by its message and the schema's names from there down; an element has the path of its array. */
export interface FieldPath {
  readonly message: string
  readonly names: readonly string[]
}

/** Undefined for rows that are not a field of a message. */
export function fieldPathOf(layout: Layout, row: number): FieldPath | undefined {
  const line = layout.lineage(row)
  const from = line.findLastIndex((at, i) => i < line.length - 1 && messageOfShape(layout.shape(at)) !== undefined)
  const message = from < 0 ? undefined : messageOfShape(layout.shape(line[from]!))
  if (!message) return undefined
  const names = line
    .slice(from + 1)
    .filter((at) => layout.shape(at).role === 'field')
    .map((at) => layout.shape(at).field?.name ?? layout.shape(at).name)
  const outer = layout.shape(line[from]!).within?.map(({ name }) => name) ?? []
  return { message: message.schema.name, names: [...outer, ...names] }
}
