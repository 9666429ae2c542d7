/** The changes between two versions of a message that its compared frames do not show, as in an empty array. */
import { type Change, changesBetween, type MessageSchema, type Pair } from '../../../codec/index.ts'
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
    if (location.schema === schema) differing.add(location.names.join('.'))
  }
  const isSeen = ({ kind, path, wire }: Change): boolean => {
    if (kind.endsWith('flexible')) return true
    // Rows are aligned by name, so another order is no difference.
    return wire && kind !== 'moved' && differing.has(path)
  }
  return changesBetween(schema, versions.a, versions.b).filter((change) => !isSeen(change))
}
