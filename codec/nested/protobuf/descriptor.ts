/**
 * A schema that is registered as a FileDescriptorProto in base64, as Confluent's Python client does. It is printed as
 * source, on one line, so that both forms have one parser.
 */
import { base64Decode } from '../../bytes/base64.ts'
import { InvalidSchema, type SchemaDocument } from '../registry/document.ts'
import { ValueError, type ValueType } from '../values/types.ts'

/** The parts of descriptor.proto that affect decoding, as ProtoJSON. */
interface Named {
  readonly name?: string
}

interface Field extends Named {
  readonly number?: number
  readonly label?: string | number
  readonly type?: string | number
  readonly typeName?: string
  readonly extendee?: string
  readonly oneofIndex?: number
  readonly proto3Optional?: boolean
}

interface Enumeration extends Named {
  readonly value?: readonly (Named & { readonly number?: number })[]
}

interface Scope extends Named {
  readonly enumType?: readonly Enumeration[]
  readonly extension?: readonly Field[]
}

interface Message extends Scope {
  readonly field?: readonly Field[]
  readonly nestedType?: readonly Message[]
  readonly oneofDecl?: readonly Named[]
  readonly options?: { readonly mapEntry?: boolean }
}

interface File extends Scope {
  readonly package?: string
  readonly dependency?: readonly string[]
  readonly publicDependency?: readonly number[]
  readonly messageType?: readonly Message[]
}

/** Source always has a semicolon or a brace. */
const BASE64 = /^[\w+/-]{4}[\w+/\s-]*={0,2}$/

/** The text of a document as source. `descriptorType` is FileDescriptorProto. Throws InvalidSchema. */
export function toProtoSource({ name, text }: SchemaDocument, descriptorType: ValueType): string {
  const trimmed = text.trim()
  const bytes = BASE64.test(trimmed) && !trimmed.includes(' ') && base64Decode(trimmed.replace(/\s/g, ''))
  if (!bytes) return text
  try {
    return printFile(JSON.parse(descriptorType.decode(bytes, 0).json) as File)
  } catch (error) {
    if (!(error instanceof ValueError)) throw error
    throw new InvalidSchema(
      name,
      1,
      `Invalid Protobuf: the text is base64, but no FileDescriptorProto: ${error.message}.`,
    )
  }
}

/** A name must not be able to add source of its own. */
function checkName(name = ''): string {
  if (/^\.?[A-Za-z_][\w.]*$/.test(name)) return name
  throw new ValueError(0, 'a name is missing or invalid')
}

const printEach = <Item>(items: readonly Item[] | undefined, print: (item: Item, index: number) => string): string =>
  items?.map(print).join(' ') ?? ''

/** The syntax does not change how bytes decode, and proto2 can declare all that the others can. */
function printFile(file: File): string {
  const { dependency, publicDependency = [], messageType, enumType, extension } = file
  if (!(dependency ?? messageType ?? enumType ?? extension ?? file.name?.endsWith('.proto')))
    throw new ValueError(0, 'it declares nothing')
  const printImport = (path: string, index: number): string =>
    `import ${publicDependency.includes(index) ? 'public ' : ''}${JSON.stringify(path)};`
  const scope = file.package ? `package ${checkName(file.package)};` : ''
  return `syntax = "proto2"; ${scope} ${printEach(dependency, printImport)} ${printScope(file, messageType)}`
}

const printScope = ({ enumType, extension }: Scope, messages: readonly Message[] | undefined): string =>
  [
    printEach(messages, printMessage),
    printEach(enumType, printEnum),
    printEach(extension, (field) => `extend ${checkName(field.extendee)} { ${printLabelled(field)} }`),
  ].join(' ')

function printMessage(message: Message): string {
  const { name, field: fields = [], oneofDecl, nestedType, options } = message
  // An optional field of proto3 has a oneof of its own, which the source lacks.
  const oneofOf = ({ oneofIndex = -1, proto3Optional }: Field): Named | undefined =>
    proto3Optional === true ? undefined : oneofDecl?.[oneofIndex]
  const printOneof = (oneof: Named): string => {
    const own = fields.filter((field) => oneofOf(field) === oneof)
    return own.length > 0 ? `oneof ${checkName(oneof.name)} { ${printEach(own, printField)} }` : ''
  }
  const body = [
    options?.mapEntry === true ? 'option map_entry = true;' : '',
    printEach(
      fields.filter((field) => !oneofOf(field)),
      printLabelled,
    ),
    printEach(oneofDecl, printOneof),
    printScope(message, nestedType),
  ]
  return `message ${checkName(name)} { ${body.join(' ')} }`
}

const printLabelled = (field: Field): string =>
  `${field.label === 'LABEL_REPEATED' ? 'repeated' : 'optional'} ${printField(field)}`

const printField = ({ name, number = 0, type = '', typeName }: Field): string =>
  `${checkName(typeName || String(type).replace('TYPE_', '').toLowerCase())} ${checkName(name)} = ${number};`

const printEnum = ({ name, value }: Enumeration): string =>
  `enum ${checkName(name)} { option allow_alias = true; ${printEach(value, (one) => `${checkName(one.name)} = ${one.number ?? 0};`)} }`
