/** The encoding rules of a message at a version, found from its schema. */
import { resolveMessage } from './resolve.ts'
import type { MessageSchema, ResolvedField, ResolvedStruct } from './types.ts'
import { joinWithAnd } from '../bytes/lists.ts'

/**
 * The parts of the format that a message uses at a version. `strings` to `arrays` ignore the fields in `notCompact`.
 */
export interface EncodingRules {
  readonly flexible: boolean
  readonly strings: boolean
  readonly bytes: boolean
  readonly arrays: boolean
  readonly records: boolean
  readonly nullableStructs: boolean
  /** Names of the tagged fields in the schema at this version. */
  readonly tagged: readonly string[]
  /** Names of the fields whose length has a fixed width although the version is flexible. */
  readonly notCompact: readonly string[]
}

/** Finds the parts of the format that a message uses at a version. */
export function encodingRules(schema: MessageSchema, version: number): EncodingRules {
  const message = resolveMessage(schema, version)
  const fields = collect(message)
  const notCompact = fields.filter(({ compact }) => compact !== message.flexible)
  const kinds = new Set(
    fields
      .filter((field) => !notCompact.includes(field))
      .flatMap((field) => (field.type.kind === 'array' ? ['array', innermost(field)] : [field.type.kind])),
  )
  return {
    flexible: message.flexible,
    strings: kinds.has('string'),
    bytes: kinds.has('bytes'),
    arrays: kinds.has('array'),
    records: kinds.has('records'),
    nullableStructs: fields.some((field) => field.nullable && field.type.kind === 'struct'),
    tagged: fields.filter((field) => field.tag >= 0).map(({ name }) => name),
    notCompact: notCompact.map(({ name }) => name),
  }
}

function collect(struct: ResolvedStruct): ResolvedField[] {
  return [...struct.fields, ...struct.tagged].flatMap((field) => {
    let { type } = field
    while (type.kind === 'array') type = type.element
    return type.kind === 'struct' ? [field, ...collect(type.struct)] : [field]
  })
}

function innermost(field: ResolvedField): string {
  let { type } = field
  while (type.kind === 'array') type = type.element
  return type.kind
}

/**
 * Two to four sentences on how this version is written; `headerVersion` is that of the request's header, if there is
 * one.
 */
export function rulesParagraph(schema: MessageSchema, version: number, headerVersion?: number): string {
  const rules = encodingRules(schema, version)
  const { flexibleVersions, type } = schema
  const sentences: string[] = []
  const sized = joinWithAnd([
    ...(rules.strings ? ['strings'] : []),
    ...(rules.bytes ? ['byte arrays'] : []),
    ...(rules.records ? ['records'] : []),
    ...(rules.arrays ? ['arrays'] : []),
  ])
  if (rules.flexible) {
    sentences.push(
      sized === ''
        ? `Version ${version} is flexible: every struct ends with a count of tagged fields.`
        : `Version ${version} is flexible: the lengths of ${sized} are unsigned varints that hold the length plus one, so that 0 can mean null, and every struct ends with a count of tagged fields.`,
    )
    if (rules.tagged.length > 0)
      sentences.push(
        `${joinWithAnd(rules.tagged)} ${rules.tagged.length === 1 ? 'is a tagged field' : 'are tagged fields'}, sent only if the value is not the default.`,
      )
    if (rules.notCompact.length > 0)
      sentences.push(`The length before ${joinWithAnd(rules.notCompact)} keeps its fixed width.`)
    if (type === 'request' && headerVersion !== undefined && headerVersion >= 2)
      sentences.push('The client id in the header keeps its int16 length.')
  } else {
    const why =
      flexibleVersions === null
        ? 'is not flexible, like all versions of this message'
        : `precedes flexible versions, which begin at ${flexibleVersions.lo}`
    const int32 = joinWithAnd([
      ...(rules.bytes ? ['byte arrays'] : []),
      ...(rules.records ? ['records'] : []),
      ...(rules.arrays ? ['arrays'] : []),
    ])
    const lengths = [
      ...(rules.strings ? ['an int16 before strings'] : []),
      ...(int32 === '' ? [] : [`an int32 before ${int32}`]),
    ]
    sentences.push(
      `Version ${version} ${why}: ${lengths.length > 0 ? `lengths have a fixed width, ${joinWithAnd(lengths)}, and` : ''} no struct carries tagged fields.`.replace(
        '  ',
        ' ',
      ),
    )
  }
  if (rules.nullableStructs)
    sentences.push('A struct that may be null has a byte before it: 1 if it is present, -1 if it is null.')
  return sentences.join(' ')
}
