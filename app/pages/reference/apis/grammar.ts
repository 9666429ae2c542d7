/** The grammar of a frame at one version: each field in wire order, with its type as the page on wire types names it. */
import {
  getMessage,
  headerVersionOf,
  resolveMessage,
  type ApiInfo,
  type ResolvedField,
  type ResolvedStruct,
  type ResolvedType,
  type Side,
} from '../../../../codec/index.ts'

const INDENT = '  '

type Line = readonly [name: string, type: string]

/** The editor's name for a field of a header: `correlation_id`. */
export const labelHeaderField = (name: string): string => name.replace(/(?<=.)(?=[A-Z])/g, '_').toLowerCase()

/** Indented lines belong to the line above: the fields of a struct, or the known fields of a tag buffer. */
export function formatGrammar(api: ApiInfo, side: Side, version: number): string {
  const headerVersion = headerVersionOf(api, side, version)
  const header = resolveMessage(getMessage(side === 'request' ? 'RequestHeader' : 'ResponseHeader'), headerVersion)
  const constants: Readonly<Record<string, number>> = { request_api_key: api.apiKey, request_api_version: version }
  const headerLines = listStruct(header, labelHeaderField).map(([name, type]): Line => [
    name,
    name in constants ? `${type} = ${constants[name]!}` : type,
  ])
  const lines: Line[] = [
    ['size', 'INT32  # of all that follows'],
    ['header', `STRUCT  # v${headerVersion}`],
    ...indent(headerLines),
    ['body', 'STRUCT'],
    ...indent(listStruct(resolveMessage(getMessage(api[side]), version), (name) => name)),
  ]
  const width = Math.max(...lines.map(([name]) => name.length))
  return [`# ${api[side]} v${version}`, ...lines.map(([name, type]) => `${name.padEnd(width)}  ${type}`)].join('\n')
}

const indent = (lines: readonly Line[]): Line[] => lines.map(([name, type]) => [INDENT + name, type])

function listStruct({ fields, tagged, flexible }: ResolvedStruct, label: (name: string) => string): Line[] {
  const listField = (field: ResolvedField): Line[] => {
    const { name, type, tag, compact, nullable } = field
    const element = type.kind === 'array' ? type.element : type
    return [
      [tag < 0 ? label(name) : `tag ${tag}: ${label(name)}`, nameType(type, compact, nullable)],
      ...(element.kind === 'struct' ? indent(listStruct(element.struct, label)) : []),
    ]
  }
  const buffer: Line[] = flexible ? [['tagged_fields', 'TAG_BUFFER'], ...indent(tagged.flatMap(listField))] : []
  return [...fields.flatMap(listField), ...buffer]
}

function nameType(type: ResolvedType, isCompact: boolean, isNullable: boolean): string {
  if (type.kind === 'bool') return 'BOOLEAN'
  const hasLength = ['string', 'bytes', 'records', 'array'].includes(type.kind)
  const name = `${isCompact && hasLength ? 'COMPACT_' : ''}${isNullable ? 'NULLABLE_' : ''}${type.kind.toUpperCase()}`
  return type.kind === 'array' ? `${name} of ${nameType(type.element, isCompact, false)}` : name
}
