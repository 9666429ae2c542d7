/**
 * Turns .proto files into field tables. protobufjs only parses, each file by itself; names are resolved here, so that two
 * versions of a file can be loaded together and a missing import leaves only its own fields unnamed.
 */
import protobuf from 'protobufjs'
import type { ProtobufField, ProtobufMessage } from '../../payloads/protobuf-schema.ts'
import { isScalarKind } from '../../payloads/protobuf-shapes.ts'
import { readProtobuf } from '../../payloads/protobuf.ts'
import { failAt, findByPath, InvalidSchema, lineAt, type SchemaDocument } from '../schemas/document.ts'
import type { MessageSelector, SchemaProblem, ValueSchema, ValueType } from '../types.ts'
import { isBuiltInImport, parseBuiltIns } from './built-in.ts'
import { rewriteGroups } from './groups.ts'
import { decodeMessage } from './to-json.ts'

type Declaration = protobuf.ReflectionObject

interface ProtoFile {
  readonly imports: readonly string[]
  readonly declarations: readonly Declaration[]
}

/** protobufjs silently drops whatever is named `__proto__`. */
const PROTO_ALIAS = '__proto__alias__'
const restoreName = (name: string): string => name.replaceAll(PROTO_ALIAS, '__proto__')
const fullNameOf = ({ fullName }: Declaration): string => restoreName(fullName.slice(1))

const MAX_FIELD_NUMBER = 2 ** 29 - 1
/** Messages that are tried on a value whose prefix names none. */
const MAX_CANDIDATES = 200

const isMessage = (declaration: Declaration | null | undefined): declaration is protobuf.Type =>
  declaration instanceof protobuf.Type

const listDeclarations = (parent: Declaration): Declaration[] =>
  parent instanceof protobuf.Namespace ? parent.nestedArray.flatMap((child) => [child, ...listDeclarations(child)]) : []

const BUILT_IN = parseBuiltIns().flatMap(listDeclarations)

function parseFile({ name, text }: SchemaDocument): ProtoFile {
  const parse = (source: string) =>
    protobuf.parse(rewriteGroups(source).replace(/\b__proto__\b/g, PROTO_ALIAS), {
      keepCase: true,
      alternateCommentMode: true,
    })
  try {
    const { root, imports = [], weakImports = [] } = parse(text)
    return { imports: [...imports, ...weakImports], declarations: listDeclarations(root) }
  } catch (error) {
    const { message } = error as Error
    const stated = /line (\d+)\)$/.exec(message)?.[1]
    const line = stated === undefined ? findFailingLine(text, message, parse) : Number(stated)
    const reason = message.replace(/ \(line \d+\)$/, '').replace(/illegal \w+ 'null'/, 'unexpected end of file')
    throw new InvalidSchema(name, line, `Invalid Protobuf: ${restoreName(reason).slice(0, 200)}.`)
  }
}

/** Errors such as a duplicate number have no line. It ends the shortest start of the text that fails in the same way. */
function findFailingLine(text: string, message: string, parse: (source: string) => unknown): number {
  const lines = text.split('\n')
  const fails = (count: number): boolean => {
    try {
      parse(lines.slice(0, count).join('\n'))
      return false
    } catch (error) {
      return (error as Error).message === message
    }
  }
  let [low, high] = [1, lines.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (fails(middle)) high = middle
    else low = middle + 1
  }
  return low
}

export class ProtoParser {
  readonly #files = new Map<SchemaDocument, ProtoFile>()

  /** Warnings are added to `problems`. */
  constructor(
    readonly documents: readonly SchemaDocument[],
    readonly problems: SchemaProblem[],
  ) {}

  /** Throws InvalidSchema. */
  parse(document: SchemaDocument): ValueSchema {
    const { declarations, files, missing } = this.#link(document)
    const table = new MessageTable(declarations)
    const messages = this.#file(document).declarations.filter(isMessage)
    this.#check(document, messages, table, missing)
    const types = new Map(messages.map((message) => [message, table.toValueType(message, files)]))
    const selected = new Map<string, ValueType[]>()
    const select = (selector: MessageSelector): ValueType[] => {
      const key = `${selector.indexes?.join() ?? ''} ${selector.name ?? ''} ${selector.sortedIndex ?? ''}`
      const found = selected.get(key) ?? selectMessages(messages, selector).map((message) => types.get(message)!)
      if (selected.size < MAX_CANDIDATES) selected.set(key, found)
      return found
    }
    return { kind: 'protobuf', file: document.name, select }
  }

  #file(document: SchemaDocument): ProtoFile {
    if (!this.#files.has(document)) this.#files.set(document, parseFile(document))
    return this.#files.get(document)!
  }

  /** The declarations of a document and of all that it imports. Later ones win. */
  #link(document: SchemaDocument): { declarations: Declaration[]; files: string[]; missing: string[] } {
    const linked = new Set([document])
    const missing: string[] = []
    for (const importer of linked)
      for (const path of this.#file(importer).imports) {
        const version = importer.references?.get(path)
        const others = this.documents.filter((other) => other !== importer)
        const found =
          others.find((other) => version !== undefined && other.version === version) ??
          // Any money.proto is not that of google/type.
          findByPath(
            isBuiltInImport(path) ? others.filter(({ name }) => `/${name}`.endsWith(`/${path}`)) : others,
            importer.name.replace(/[^/]*$/, '') + path,
          )
        if (found) linked.add(found)
        else missing.push(path)
      }
    // A pasted file has no name by which an import could find it, so it is found by a type that is used.
    const used = this.#file(document)
      .declarations.filter(isMessage)
      .flatMap(({ fieldsArray }) => fieldsArray.map(({ type }) => type.split('.').at(-1)))
    for (const other of missing.some((path) => !isBuiltInImport(path)) ? this.documents : [])
      if (other.name.startsWith('pasted-') && this.#file(other).declarations.some(({ name }) => used.includes(name)))
        linked.add(other)
    const own = [...linked].reverse().flatMap((one) => this.#file(one).declarations)
    return { declarations: [...BUILT_IN, ...own], files: [...linked].map(({ name }) => name), missing }
  }

  #check(document: SchemaDocument, messages: readonly protobuf.Type[], table: MessageTable, missing: string[]): void {
    const { name: file, text } = document
    const fields = messages.flatMap(({ fieldsArray }) => fieldsArray)
    const locate = ({ name, id }: protobuf.Field) => ({
      offset: Math.max(0, text.search(new RegExp(`\\b${restoreName(name)}\\s*=\\s*${id}\\b`))),
    })
    const misnumbered = fields.find(({ id }) => id < 1 || id > MAX_FIELD_NUMBER)
    if (misnumbered) failAt(document, locate(misnumbered), `Field numbers range from 1 to ${MAX_FIELD_NUMBER}.`)
    const unknown = fields.find((field) => !isScalarKind(field.type) && !table.resolve(field.type, field))
    if (!unknown) return
    // A newer release can have a type or a file that is not built in here.
    const isBuiltInType = /^\.?(?:confluent|google)\./.test(unknown.type)
    const lacking = missing.filter((path) => isBuiltInType || !isBuiltInImport(path))
    if (lacking.length === 0)
      failAt(
        document,
        locate(unknown),
        `Unknown type ${unknown.type}. Check its spelling, or import the file that defines it.`,
      )
    const message = `The fields of ${unknown.type} have no names, because ${lacking.join(' or ')} is missing.`
    this.problems.push({ file, line: lineAt(text, locate(unknown).offset), severity: 'warning', message })
  }
}

class MessageTable {
  readonly #types: Map<string, Declaration>
  readonly #extensions: protobuf.Field[]
  readonly #messages = new Map<protobuf.Type, ProtobufMessage>()

  constructor(declarations: readonly Declaration[]) {
    const types = declarations.filter((one) => isMessage(one) || one instanceof protobuf.Enum)
    this.#types = new Map(types.map((type) => [type.fullName, type]))
    this.#extensions = declarations.filter((one) => one instanceof protobuf.Field)
  }

  /** Looks a name up from the innermost scope outwards. */
  resolve(name: string, field: protobuf.Field): Declaration | undefined {
    if (name.startsWith('.')) return this.#types.get(name)
    for (let scope = (field.declaringField ?? field).parent; scope; scope = scope.parent) {
      const found = this.#types.get(`${scope.fullName}.${name}`)
      if (found) return found
    }
    return undefined
  }

  toValueType(type: protobuf.Type, files: readonly string[]): ValueType {
    const name = fullNameOf(type)
    const findMessage = (wanted: string): ProtobufMessage | undefined => {
      const found = this.#types.get(`.${wanted}`)
      return isMessage(found) ? this.#message(found) : undefined
    }
    return {
      kind: 'protobuf',
      name,
      files,
      decode: (bytes, start) => decodeMessage(bytes, start, name, this.#message(type), findMessage),
      addRows: (...args) => readProtobuf(...args, this.#message(type)),
    }
  }

  #message(type: protobuf.Type): ProtobufMessage {
    let message = this.#messages.get(type)
    if (!message) {
      const extensions = this.#extensions.filter((field) => this.resolve(field.extend ?? '', field) === type)
      message = Object.fromEntries([...type.fieldsArray, ...extensions].map((field) => [field.id, this.#field(field)]))
      this.#messages.set(type, message)
    }
    return message
  }

  #field(field: protobuf.Field): ProtobufField {
    const type = this.resolve(field.type, field)
    const common = {
      name: restoreName(field.name),
      repeated: field.repeated,
      about: field.comment ?? undefined,
      oneof: field.options?.proto3_optional === true ? undefined : field.partOf?.name,
      jsonName: field.extend === undefined ? undefined : `[${fullNameOf(field)}]`,
    }
    const value = this.#describeType(field.type, type)
    if (!field.map) return { ...common, ...value }
    const { keyType } = field as unknown as protobuf.MapField
    const entry = {
      1: { name: 'key', repeated: false, ...this.#describeType(keyType, undefined) },
      2: { name: 'value', repeated: false, ...value },
    }
    return { ...common, repeated: true, isMap: true, kind: 'message', message: 'map entry', fields: () => entry }
  }

  #describeType(name: string, type: Declaration | undefined): Omit<ProtobufField, 'name' | 'repeated'> {
    if (isScalarKind(name)) return { kind: name }
    if (isMessage(type)) return { kind: 'message', message: fullNameOf(type), fields: () => this.#message(type) }
    if (!(type instanceof protobuf.Enum)) return { kind: 'message', message: name }
    // The first of several aliases is the name of a number.
    const values = Object.entries(type.values).reverse()
    const names = Object.fromEntries(values.map(([symbol, number]) => [number, restoreName(symbol)]))
    return { kind: 'int32', message: fullNameOf(type), names }
  }
}

const mapFieldsOf = ({ fieldsArray }: protobuf.Type): protobuf.Field[] => fieldsArray.filter(({ map }) => map)

/** A map has a hidden nested type, which some producers count and others do not. So an index can mean several messages. */
function selectMessages(messages: protobuf.Type[], { indexes, name, sortedIndex }: MessageSelector): protobuf.Type[] {
  const topLevel = messages.filter(({ parent }) => !isMessage(parent))
  if (name !== undefined) {
    const exact = messages.filter((message) => fullNameOf(message) === name)
    // Apicurio writes the simple name, or that of the Java class.
    return exact.length > 0 ? exact : messages.filter((message) => message.name === name.split(/[.$]/).at(-1))
  }
  if (sortedIndex !== undefined) {
    const names = messages.map(fullNameOf)
    const toEntryName = (field: string) =>
      `${field.replace(/(?:^|_)(.)/g, (_, first: string) => first.toUpperCase())}Entry`
    const entries = messages.flatMap((one) =>
      mapFieldsOf(one).map((map) => `${fullNameOf(one)}.${toEntryName(map.name)}`),
    )
    return [[...names, ...entries], names].flatMap(
      (all) => messages[names.indexOf(all.toSorted()[sortedIndex] ?? '')] ?? [],
    )
  }
  if (!indexes) return [...new Set([...topLevel, ...messages])].slice(0, MAX_CANDIDATES)
  const [first = 0, ...deeper] = indexes
  const selectNested = (parent: protobuf.Type, index: number): protobuf.Type[] =>
    parent.nestedArray
      .filter(isMessage)
      .slice(Math.max(0, index - mapFieldsOf(parent).length), index + 1)
      .reverse()
  return deeper.reduce(
    (parents, index) => parents.flatMap((parent) => selectNested(parent, index)),
    topLevel.slice(first, first + 1),
  )
}
