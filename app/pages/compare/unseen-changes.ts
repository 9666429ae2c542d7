/** The changes between two versions of a message that its compared frames do not show, as in an empty array. */
import { type Change, changesBetween, type MessageSchema, type Pair, type ResolvedField } from '../../../codec/index.ts'
import { schemaLocation } from '../../text/schema-location.ts'

/** `differences` are those that the comparison lists. */
export function findUnseenChanges(
  schema: MessageSchema,
  versions: { readonly a: number; readonly b: number },
  differences: readonly Pair[],
): Change[] {
  const differing = new Set<string>()
  for (const { layout, row } of differences.flatMap(({ a, b }) => [a ?? [], b ?? []].flat())) {
    const location = schemaLocation(layout, row)
    if (location.schema?.name === schema.name) differing.add(location.names.join('.'))
  }
  const isSeen = ({ kind, path, wire }: Change): boolean => {
    if (kind.endsWith('flexible')) return true
    // Rows are aligned by name, so another order is no difference.
    return wire && kind !== 'moved' && differing.has(path)
  }
  const changes = changesBetween(schema, versions.a, versions.b)
  return [...changes.filter((change) => !isSeen(change)), ...findHiddenFields(changes.filter(isSeen), differences)]
}

/** The fields of added and removed structs that have no row, because their array is empty or they are null. */
function findHiddenFields(seen: readonly Change[], differences: readonly Pair[]): Change[] {
  const hidden = new Map<string, Change>()
  const shown = new Set<string>()
  for (const { a, b } of differences) {
    if (a && b) continue
    const { layout, row: first } = (a ?? b)!
    const pathOf = (row: number): string => schemaLocation(layout, row).names.join('.')
    const kind = a ? 'field-removed' : 'field-added'
    if (!seen.some((change) => change.kind === kind && change.path === pathOf(first))) continue
    for (let row = first; row < layout.subtreeEnd(first); row++) {
      const { field } = layout.shape(row)
      if (!field) continue
      const parent = pathOf(row)
      shown.add(parent)
      for (const { name } of listInnerFields(field.type))
        hidden.set(`${parent}.${name}`, { path: `${parent}.${name}`, kind, wire: true })
    }
  }
  return [...hidden.values()].filter(({ path }) => !shown.has(path))
}

function listInnerFields(type: ResolvedField['type']): ResolvedField[] {
  if (type.kind === 'array') return listInnerFields(type.element)
  return type.kind === 'struct' ? [...type.struct.fields, ...type.struct.tagged] : []
}
