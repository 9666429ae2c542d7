/** Fills any message with example values, by the rules of `example-rules.ts`. */
import { hexDecode } from '../bytes/hex.ts'
import { utf8Encode } from '../bytes/utf8.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import { copyDefault, resolveMessage } from '../schema/resolve.ts'
import type {
  ResolvedField,
  ResolvedMessage,
  ResolvedStruct,
  ResolvedType,
  ScalarType,
  StructValue,
  Value,
} from '../schema/types.ts'
import {
  ABSENT_FIELDS,
  BYTES_RULES,
  EMPTY_ARRAYS,
  NESTED_MESSAGES,
  NUMBER_RULES,
  FALSE_FLAGS,
  PARTITION_FILTERS,
  SENT_TAGS,
  STRING_RULES,
  UUID_RULES,
  type ValueRule,
} from './example-rules.ts'
import { encodeMessage } from './encode.ts'
import type { Fullness } from './sample.ts'
import {
  listExampleRows,
  valueIn,
  type ExampleValue,
  type ExampleRow,
  type ExampleScope,
  type ExampleTable,
} from './example-cluster.ts'

/**
 * The result is deterministic. A records field gets `records`. The field at the path `wanted`, such as
 * `body.Topics[0].Name`, is filled even if an ordinary message would not have it.
 */
export const filledSample = (
  message: ResolvedMessage,
  fullness: Fullness,
  records: Uint8Array,
  wanted = '',
): StructValue => {
  const { name } = message.schema
  const filler = new Filler(name, message.version, fullness === 'populated', records, wanted)
  return filler.struct(message, scopeOf(name), 0, 'body')
}

const scopeOf = (message: string): ExampleScope => ({
  rows: {},
  where: PARTITION_FILTERS.find(({ at }) => at.test(message))!.where,
})

class Filler {
  constructor(
    readonly message: string,
    readonly version: number,
    readonly all: boolean,
    readonly records: Uint8Array,
    readonly wanted: string,
  ) {}

  /** `index` is the struct's position in its array. `parent` is its path, which has the index 0 for every element. */
  struct(struct: ResolvedStruct, scope: ExampleScope, index: number, parent: string): StructValue {
    const value: Record<string, Value> = {}
    for (const field of [...struct.fields, ...struct.tagged]) {
      const at = this.#at(struct, field, field.type)
      const path = `${parent}.${field.name}`
      const isFull = this.all || this.#isNeeded(field, path)
      if (!isFull && field.tag >= 0 && !SENT_TAGS.test(at)) value[field.key] = copyDefault(field)
      else if (!isFull && ABSENT_FIELDS.test(at)) value[field.key] = field.nullable ? null : copyDefault(field)
      else if (!isFull && field.type.kind === 'array' && EMPTY_ARRAYS.test(at)) value[field.key] = []
      else value[field.key] = this.#value(field.type, field, struct, scope, index, path)
    }
    return value
  }

  /** Whether this field must be filled for the wanted path to exist. */
  #isNeeded({ tag }: ResolvedField, path: string): boolean {
    if (this.wanted === path) return tag >= 0
    return this.wanted.startsWith(path) && /[.[]/.test(this.wanted.charAt(path.length))
  }

  #at(struct: ResolvedStruct, field: ResolvedField, type: ResolvedType): string {
    const { kind } = type.kind === 'array' ? type.element : type
    return `${this.message} ${struct.name}.${field.name}:${kind} ${String(this.version)}`
  }

  #value(
    type: ResolvedType,
    field: ResolvedField,
    struct: ResolvedStruct,
    scope: ExampleScope,
    index: number,
    path: string,
  ): Value {
    if (type.kind === 'struct') return this.struct(type.struct, scope, index, path)
    if (type.kind === 'records') return this.records.slice()
    if (type.kind !== 'array') return this.#scalar(type.kind, this.#at(struct, field, type), scope, index)
    const { element } = type
    const naming = this.#namingRule(element, this.#at(struct, field, type))
    if (naming === undefined) return [this.#value(element, field, struct, scope, 0, `${path}[0]`)]
    const table = tableOf(naming)
    return listExampleRows(table, { ...scope, where: { ...scope.where, ...naming.where } }).map((row, i) =>
      this.#value(element, field, struct, within(scope, table, row), i, `${path}[0]`),
    )
  }

  /** The rule by which the elements of an array name the rows of a table, if they do. */
  #namingRule(element: ResolvedType, at: string): ValueRule | undefined {
    const rules =
      element.kind === 'struct'
        ? element.struct.fields.map((field) => ruleFor(field.type.kind, this.#at(element.struct, field, field.type)))
        : [ruleFor(element.kind, at)]
    const naming = rules.filter((rule) => /^(\w+)\.\1$|^topic\.id$|^member\.uuid$/.test(rule?.from ?? ''))
    // A partition can name its topic too.
    return naming.find((rule) => rule && tableOf(rule) === 'partition') ?? naming[0]
  }

  #scalar(kind: ScalarType, at: string, scope: ExampleScope, index: number): Value {
    if (kind === 'bool') return !FALSE_FLAGS.test(at)
    if (kind === 'bytes') return this.#bytes(at, scope)
    const rule = ruleFor(kind, at)
    const plain: ExampleValue = rule?.from
      ? valueIn(scope, rule.from)
      : (rule?.values[index % rule.values.length] ?? null)
    if (kind === 'string' || kind === 'uuid') return String(plain ?? 'example')
    const number = Number(plain ?? 1)
    return kind === 'int64' ? BigInt(number) : fitting(kind, number)
  }

  #bytes(at: string, scope: ExampleScope): Uint8Array {
    const nested = NESTED_MESSAGES.find((rule) => rule.at.test(at))
    if (!nested) return hexDecode(String(ruleFor('bytes', at)?.values[0] ?? '')) ?? utf8Encode('example')
    const schema = getMessage(nested.message)
    const filler = new Filler(nested.message, nested.version, false, this.records, '')
    const { where } = scopeOf(nested.message)
    const value = filler.struct(resolveMessage(schema, nested.version), { rows: scope.rows, where }, 0, '')
    return Uint8Array.of(0, nested.version, ...encodeMessage(schema, nested.version, value))
  }
}

const tableOf = ({ from = '' }: ValueRule): ExampleTable => from.split('.')[0] as ExampleTable

/** The scope of one element. A partition belongs to a topic, which its fields may name. */
function within(scope: ExampleScope, table: ExampleTable, row: ExampleRow): ExampleScope {
  const rows = { ...scope.rows, [table]: row }
  if (table === 'partition') rows.topic ??= listExampleRows('topic', { rows: {}, where: { topic: row.topic! } })[0]!
  return { ...scope, rows }
}

const RULES_BY_KIND: Readonly<Partial<Record<ResolvedType['kind'], readonly ValueRule[]>>> = {
  string: STRING_RULES,
  uuid: UUID_RULES,
  bytes: BYTES_RULES,
  struct: [],
  array: [],
}

const ruleFor = (kind: ResolvedType['kind'], at: string): ValueRule | undefined =>
  (RULES_BY_KIND[kind] ?? NUMBER_RULES).find((rule) => rule.at.test(at))

/** Small and large integers can have the same name; a value that does not fit becomes 1. */
function fitting(kind: ScalarType, number: number): number {
  const max = { int8: 127, int16: 32767, uint16: 65535, int32: 2 ** 31, uint32: 2 ** 31 }[kind as string] ?? Infinity
  return Math.abs(number) > max || (number < 0 && kind.startsWith('u')) ? 1 : number
}
