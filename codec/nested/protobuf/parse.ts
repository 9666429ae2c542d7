/**
 * Turns .proto files into field tables. protobufjs only parses, each file by itself; names are resolved here, so that two
 * versions of a file can be loaded together and a missing import leaves only its own fields unnamed.
 */
import protobuf from 'protobufjs'
import { isScalarKind } from './shapes.ts'
import { failAt, InvalidSchema, lineAt, type SchemaDocument } from '../registry/document.ts'
import { addTo, findNearestFiles, foldersOf, linkNearest, type Links, PathIndex } from '../registry/nearest-file.ts'
import type { MessageSelector, SchemaProblem, ValueSchema, ValueType } from '../values/types.ts'
import { isBuiltInImport, parseBuiltIns } from './built-in.ts'
import { toProtoSource } from './descriptor.ts'
import { describeDeclaration, MessageTable } from './message-table.ts'
import {
  type Declaration,
  fullNameOf,
  isMessageType,
  isType,
  listDeclarations,
  listMeanings,
  parseFile,
  type ProtoFile,
  restoreName,
} from './proto-file.ts'

const MAX_FIELD_NUMBER = 2 ** 29 - 1
/** Messages that are tried on a value whose prefix names none. */
const MAX_CANDIDATES = 200

const BUILT_IN = parseBuiltIns().flatMap(listDeclarations)

const FILE_DESCRIPTOR = new MessageTable(BUILT_IN).toValueType(
  BUILT_IN.filter(isMessageType).find(({ name }) => name === 'FileDescriptorProto')!,
  [],
)

interface Linked {
  /** The document, then all that it imports, each with its imports that are missing. */
  readonly files: ReadonlyMap<SchemaDocument, readonly string[]>
  readonly messages: protobuf.Type[]
  readonly table: MessageTable
  readonly signature: string
}

export class ProtoParser {
  readonly #files = new Map<SchemaDocument, ProtoFile | InvalidSchema>()
  readonly #byVersion = new Map<string | undefined, SchemaDocument[]>()
  readonly #index: PathIndex
  readonly #pasted: readonly SchemaDocument[]

  /** Warnings are added to `problems`. */
  constructor(
    documents: readonly SchemaDocument[],
    readonly problems: SchemaProblem[],
  ) {
    this.#index = new PathIndex(documents)
    this.#pasted = documents.filter(({ name }) => name.startsWith('pasted-'))
    for (const document of documents) addTo(this.#byVersion, document.version, document)
  }

  /** Throws InvalidSchema. */
  parse(document: SchemaDocument): ValueSchema {
    const { files: linked, messages, table, signature, doubt } = linkNearest((links) => this.#link(document, links))
    // Any other imported file is checked as a schema of its own.
    for (const one of linked.keys())
      if (one === document || one.isReference === true) this.#check(one, table, [...linked.values()].flat())
    this.#checkNamesakes(document, linked.get(document)!)
    const files = [...linked.keys()].map(({ name }) => name)
    const types = new Map(messages.map((message) => [message, table.toValueType(message, files)]))
    const selected = new Map<string, ValueType[]>()
    const select = (selector: MessageSelector): ValueType[] => {
      const key = `${selector.indexes?.join() ?? ''} ${selector.name ?? ''} ${selector.sortedIndex ?? ''}`
      const found = selected.get(key) ?? selectMessages(messages, selector).map((message) => types.get(message)!)
      if (selected.size < MAX_CANDIDATES) selected.set(key, found)
      return found
    }
    return { kind: 'protobuf', file: document.name, signature, doubt, select }
  }

  #tryFile(document: SchemaDocument): ProtoFile | InvalidSchema {
    try {
      if (!this.#files.has(document))
        this.#files.set(
          document,
          document.error ?? parseFile({ ...document, text: toProtoSource(document, FILE_DESCRIPTOR) }),
        )
    } catch (error) {
      if (!(error instanceof InvalidSchema)) throw error
      this.#files.set(document, error)
    }
    return this.#files.get(document)!
  }

  #file(document: SchemaDocument): ProtoFile {
    const file = this.#tryFile(document)
    if (file instanceof InvalidSchema) throw file
    return file
  }

  #link(document: SchemaDocument, links: Links): Linked {
    const files = new Map<SchemaDocument, string[]>([[document, []]])
    const imported = new Map<SchemaDocument, SchemaDocument>()
    for (const [importer, missing] of files) {
      const add = (what: string, candidates: readonly SchemaDocument[]): void => {
        const found = links.pick(importer, what, candidates)
        if (!files.has(found)) files.set(found, [])
        if (this.#file(importer).publicImports.includes(what)) imported.set(importer, found)
      }
      for (const path of this.#file(importer).imports) {
        const candidates = this.#findImport(importer, path)
        if (candidates.length > 0) add(path, candidates)
        else missing.push(path)
      }
      // A pasted file has no name by which an import could find it, so it is found by a type that is used.
      const isLacking = this.#pasted.length > 0 && missing.some((path) => !isBuiltInImport(path))
      for (const name of isLacking ? this.#listWanted(importer) : []) {
        const candidates = this.#pasted.filter((other) => this.#declares(other, new Set([name])))
        if (candidates.length > 0 && !this.#declares(importer, new Set([name]))) add(name.slice(1), candidates)
      }
    }
    // Later ones win.
    const own = [...files.keys()].reverse().flatMap((one) => this.#file(one).declarations)
    const table = new MessageTable([...BUILT_IN, ...own])
    const messages = this.#file(this.#findEffective(document, imported)).declarations.filter(isMessageType)
    const reachable = [...table.listReachable(messages)]
    links.doubt ??= this.#findClash([...files.keys()], reachable)
    return { files, messages, table, signature: reachable.map(describeDeclaration).join() }
  }

  /** A file with no types and one public import stands for the imported file, as in Confluent's ProtobufSchema. */
  #findEffective(document: SchemaDocument, imported: ReadonlyMap<SchemaDocument, SchemaDocument>): SchemaDocument {
    const chain = new Set([document])
    for (const one of chain) {
      const { declarations, publicImports } = this.#file(one)
      if (publicImports.length === 1 && !declarations.some(isType)) chain.add(imported.get(one) ?? one)
    }
    return [...chain].at(-1)!
  }

  /** Two imports can lead to two versions of one type. */
  #findClash(files: readonly SchemaDocument[], used: readonly Declaration[]): string | undefined {
    const byName = new Map(used.map((type) => [type.fullName, type]))
    for (const file of files.slice(1))
      for (const other of this.#file(file).declarations.filter(isType)) {
        const type = byName.get(other.fullName) ?? other
        if (type === other || describeDeclaration(type) === describeDeclaration(other)) continue
        const first = files.find((one) => this.#file(one).declarations.includes(type))!
        return `${fullNameOf(type)} differs between ${first.name} and ${file.name}`
      }
    return undefined
  }

  #findImport(importer: SchemaDocument, path: string): readonly SchemaDocument[] {
    const version = importer.references?.get(path)
    const referenced = version === undefined ? undefined : this.#byVersion.get(version)
    if (referenced) return findNearestFiles(referenced, importer)
    let wanted: ReadonlySet<string> | undefined
    // Not every money.proto is the one in google/type, so the file must declare a type that the importer uses.
    const isPlausible = (other: SchemaDocument): boolean => {
      const file = this.#tryFile(other)
      const mayHaveAny = file instanceof InvalidSchema || file.publicImports.length > 0
      return (mayHaveAny && !isBuiltInImport(path)) || this.#declares(other, (wanted ??= this.#listWanted(importer)))
    }
    const isPublic = this.#file(importer).publicImports.includes(path) && !isBuiltInImport(path)
    return this.#index.find(path, importer, (other) => isPublic || isPlausible(other)).candidates
  }

  /** The full names that the types in a file can mean. */
  #listWanted(document: SchemaDocument): Set<string> {
    const fields = this.#file(document).declarations.flatMap((one) =>
      isMessageType(one) ? one.fieldsArray : one instanceof protobuf.Field ? [one] : [],
    )
    return new Set(
      fields.flatMap((field) =>
        [field.type, field.extend ?? field.type].flatMap((name) =>
          isScalarKind(name) ? [] : listMeanings(name, field),
        ),
      ),
    )
  }

  #declares(document: SchemaDocument, names: ReadonlySet<string>): boolean {
    const file = this.#tryFile(document)
    return !(file instanceof InvalidSchema) && file.declarations.some((one) => isType(one) && names.has(one.fullName))
  }

  /** Imports are also found beside the file, so the user may expect that one to be used. */
  #checkNamesakes(document: SchemaDocument, missing: readonly string[]): void {
    const folder = foldersOf(document).join('/')
    for (const path of missing.filter(isBuiltInImport)) {
      const other = this.#index
        .withBaseName(path)
        .find((one) => one !== document && foldersOf(one).join('/') === folder)
      if (!other) continue
      const message = `The import ${path} is missing, so the built-in file is used. ${other.name} has other types.`
      this.problems.push({ file: document.name, severity: 'warning', message })
    }
  }

  #check(document: SchemaDocument, table: MessageTable, missing: readonly string[]): void {
    const { name: file, text } = document
    const { declarations, publicImports } = this.#file(document)
    const lost = declarations.some(isType) ? undefined : publicImports.find((path) => missing.includes(path))
    if (lost !== undefined)
      this.problems.push({ file, severity: 'warning', message: `It has no messages, because ${lost} is missing.` })
    const fields = declarations.filter(isMessageType).flatMap(({ fieldsArray }) => fieldsArray)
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

const mapFieldsOf = ({ fieldsArray }: protobuf.Type): protobuf.Field[] => fieldsArray.filter(({ map }) => map)

/** A map has a hidden nested type, which some producers count and others do not. So an index can mean several messages. */
function selectMessages(messages: protobuf.Type[], { indexes, name, sortedIndex }: MessageSelector): protobuf.Type[] {
  const topLevel = messages.filter(({ parent }) => !isMessageType(parent))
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
      .filter(isMessageType)
      .slice(Math.max(0, index - mapFieldsOf(parent).length), index + 1)
      .reverse()
  return deeper.reduce(
    (parents, index) => parents.flatMap((parent) => selectNested(parent, index)),
    topLevel.slice(first, first + 1),
  )
}
