/** A user's struct with a name and a value can be a config. Its value is masked if the name is that of a secret config. */
import { utf8Decode } from '../bytes/utf8.ts'
import { readContent } from '../layout/read-value.ts'
import type { Tape } from '../layout/tape.ts'
import { SECRET_CONFIG } from '../nested/secrets/secret-fields.ts'
import type { FieldSchema, MessageSchema } from '../schema/types.ts'
import { canHoldText } from './own-fields.ts'

const isName = (field: FieldSchema): boolean => field.type === 'string' && /(?:name|key)$/i.test(field.name)
const isValue = (field: FieldSchema): boolean => canHoldText(field) && /values?$/i.test(field.name)

/** For two fields of one struct. Kafka's own pairs keep their rules. */
const isPair = (name: FieldSchema, value: FieldSchema): boolean =>
  isName(name) && isValue(value) && (name.isOwn ?? value.isOwn ?? false)

const listValues = (fields: readonly FieldSchema[]): FieldSchema[] => [
  ...fields.filter((value) => fields.some((name) => isPair(name, value))),
  ...fields.flatMap((field) => listValues(field.fields ?? [])),
]

/** The fields that are the value of a pair. */
export const findConfigValues = (schema: MessageSchema): ReadonlySet<FieldSchema> =>
  new Set([schema, ...schema.commonStructs].flatMap(({ fields }) => listValues(fields)))

/** The rows with the values of secret configs. A value can come before its name, and either can be tagged. */
export function findSecretValues(tape: Tape): number[] {
  const values: { readonly row: number; readonly struct: number; readonly field: FieldSchema }[] = []
  const secretNames = new Map<number, FieldSchema[]>()
  /** By depth: the row of the struct around the present row. */
  const structs: number[] = []
  for (let row = 0; row < tape.length; row++) {
    const [shape, depth] = [tape.shape(row), tape.depthOf(row)]
    const struct = structs[depth - 1] ?? 0
    structs[depth] = shape.struct ? row : struct
    const field = (shape.startOf ?? shape).field?.schema
    const content = field && readContent(tape, row)
    if (!field || !content?.length) continue
    if (isValue(field)) values.push({ row, struct, field })
    else if (isName(field) && SECRET_CONFIG.test(utf8Decode(content)))
      secretNames.set(struct, [...(secretNames.get(struct) ?? []), field])
  }
  return values.flatMap(({ row, struct, field }) =>
    secretNames.get(struct)?.some((name) => isPair(name, field)) ? row : [],
  )
}
