/** Which schema an id has. Files can disagree about it, and in a registry it depends on the subject and the kind of id. */
import type { Framing } from './framing.ts'
import type { RecordPart, Schemas, ValueSchema } from '../values/types.ts'

/** Different schemas that are tried for one id or topic. */
export const MAX_TRIED = 21

/** The first schema, with the others that differ from it as its rivals. With `what`, they are a reason for doubt. */
export function combineSchemas(schemas: readonly ValueSchema[], what?: string): ValueSchema {
  const distinct = new Map<string, ValueSchema>()
  for (const schema of schemas.flatMap((one) => [one, ...(one.rivals ?? [])]))
    if (distinct.size < MAX_TRIED && !distinct.has(schema.signature)) distinct.set(schema.signature, schema)
  const [first, ...rivals] = [...distinct.values()] as [ValueSchema, ...ValueSchema[]]
  if (rivals.length === 0) return first
  if (what === undefined) return { ...first, rivals }
  const files = [first, ...rivals].map(({ file }) => file)
  return { ...first, rivals, doubt: `${what} differs between ${files.slice(0, -1).join(', ')} and ${files.at(-1)!}` }
}

export const subjectOf = (topic: string | null | undefined, part: RecordPart): string =>
  topic === null || topic === undefined || topic === '' ? '' : `${topic}-${part}`

/**
 * The target of a schema that a registry supplied. Confluent's ids are unique only within a context, which the subject
 * selects; `*` stands for any subject. Apicurio counts global ids apart from content ids. A GUID is unique everywhere.
 */
export const toRegistryTarget = ({ id, isGlobalId }: Pick<Framing, 'id' | 'isGlobalId'>, subject: string): string =>
  typeof id === 'string' ? `id:${id}` : `id:${id}@${isGlobalId === true ? 'global' : subject}`

export const isRegistryTarget = (target: string): boolean => /^id:\d+@/.test(target)

/** The user's files come before the registry. */
export function findById(
  { bound }: Schemas,
  framing: Framing,
  part: RecordPart,
  topic?: string,
): ValueSchema | undefined {
  const own = bound.get(`id:${framing.id}`)
  const any = own ? undefined : bound.get(toRegistryTarget(framing, '*'))
  if (!any) return own
  const fetched =
    bound.get(toRegistryTarget(framing, subjectOf(topic, part))) ?? bound.get(toRegistryTarget(framing, ''))
  if (fetched || topic === undefined) return fetched ?? any
  return { ...any, doubt: `the registry supplied schema id ${framing.id} only for another subject` }
}
