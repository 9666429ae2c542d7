/** Parses Avro schemas. A name that a document does not define is looked up in its references, then in the nearest file. */
import type { Node } from 'jsonc-parser'
import { quotedText, visibleText } from '../../bytes/visible-text.ts'
import { baseName, failAt, integerOf, lineAt, member, type SchemaDocument, stringOf } from '../registry/document.ts'
import { addTo, findNearestFiles, linkNearest, Links } from '../registry/nearest-file.ts'
import type { SchemaProblem } from '../values/types.ts'
import { findLogicalType } from './logical-types.ts'
import { toSignature } from './schema.ts'
import { type AvroField, type AvroType, PRIMITIVES } from './types.ts'

const MAX_DEPTH = 400
const NAMED = ['record', 'error', 'enum', 'fixed']
/** Confluent's registry does not check the names of the schemas that it reads, so any visible text is a name. */
const isName = (name: string): boolean => name !== '' && visibleText(name) === name

interface Scope {
  readonly document: SchemaDocument
  readonly namespace: string
}

type Definitions = Map<string, Scope & { readonly node: Node }>

const qualify = (name: string, namespace: string): string =>
  name.includes('.') || namespace === '' ? name.replace(/^\./, '') : `${namespace}.${name}`

const fullNameOf = (node: Node, namespace: string): string =>
  qualify(stringOf(node, 'name') ?? '', stringOf(node, 'namespace') ?? namespace)

const namespaceOf = (name: string): string => name.slice(0, Math.max(0, name.lastIndexOf('.')))

function collectDefinitions(node: Node | undefined, scope: Scope, found: Definitions): Definitions {
  if (!node) return found
  let inner = scope
  if (NAMED.includes(stringOf(node, 'type') ?? '')) {
    const name = fullNameOf(node, scope.namespace)
    if (!found.has(name)) found.set(name, { ...scope, node })
    inner = { ...scope, namespace: namespaceOf(name) }
  }
  const children =
    node.type === 'array' ? node.children! : ['type', 'fields', 'items', 'values'].map((key) => member(node, key))
  for (const child of children) collectDefinitions(child, inner, found)
  return found
}

export class AvroParser {
  readonly #definitions = new Map<SchemaDocument, Definitions>()
  readonly #byName = new Map<string, SchemaDocument[]>()
  readonly #byVersion = new Map<string | undefined, SchemaDocument[]>()
  readonly #bad: readonly SchemaDocument[]
  #links = new Links()
  #named = new Map<Node, AvroType>()
  #files = new Set<string>()
  #depth = 0

  /** Warnings are added to `problems`. */
  constructor(
    documents: readonly SchemaDocument[],
    private readonly problems: SchemaProblem[],
  ) {
    this.#bad = documents.filter(({ error }) => error)
    for (const document of documents) {
      const definitions = collectDefinitions(document.tree, { document, namespace: '' }, new Map())
      this.#definitions.set(document, definitions)
      addTo(this.#byVersion, document.version, document)
      if (document.isReference !== true) for (const name of definitions.keys()) addTo(this.#byName, name, document)
    }
  }

  /** Throws InvalidSchema. */
  parse(document: SchemaDocument): { type: AvroType; files: string[]; signature: string; doubt: string | undefined } {
    return linkNearest((links) => {
      this.#links = links
      this.#files = new Set()
      this.#named = new Map()
      this.#depth = 0
      const type = this.#type(document.tree!, { document, namespace: '' })
      return { type, files: [...this.#files], signature: toSignature(type) }
    })
  }

  #type(node: Node, scope: Scope): AvroType {
    this.#files.add(scope.document.name)
    if (++this.#depth > MAX_DEPTH) failAt(scope.document, node, `Types are nested more than ${MAX_DEPTH} levels deep.`)
    const type =
      this.#named.get(node) ??
      (node.type === 'string'
        ? this.#reference(node, scope)
        : node.type === 'array'
          ? this.#union(node, scope)
          : this.#object(node, scope))
    this.#depth--
    return type
  }

  #reference(node: Node, { document, namespace }: Scope): AvroType {
    const name = node.value as string
    const primitive = PRIMITIVES.find((kind) => kind === name)
    if (primitive) return { kind: primitive, name }
    const fullName = qualify(name, namespace)
    const definitionIn = (other: SchemaDocument) =>
      this.#definitions.get(other)!.get(fullName) ?? this.#definitions.get(other)!.get(name)
    const own = definitionIn(document)
    if (own) return this.#type(own.node, own)
    const referenced = this.#findReferenced(document, (other) => definitionIn(other) !== undefined)
    const candidates = referenced.length > 0 ? referenced : this.#findDefining(document, fullName, name)
    const found = candidates.length > 0 ? definitionIn(this.#links.pick(document, fullName, candidates)) : undefined
    if (found) return this.#type(found.node, found)
    return failAt(
      document,
      node,
      `Unknown type ${quotedText(name, 80)}. Check its spelling, or add the file that defines it.`,
    )
  }

  /** Searches the referenced documents breadth first, so direct references win over indirect ones. */
  #findReferenced(document: SchemaDocument, defines: (other: SchemaDocument) => boolean): SchemaDocument[] {
    const seen = new Set([document])
    for (let level = [document]; level.length > 0;) {
      const next = level.flatMap((from) =>
        [...(from.references?.values() ?? [])].flatMap((version) =>
          findNearestFiles(this.#byVersion.get(version) ?? [], from),
        ),
      )
      level = next.filter((other) => !seen.has(other) && seen.add(other))
      if (level.some(defines)) return level.filter(defines)
    }
    return []
  }

  #findDefining(from: SchemaDocument, fullName: string, name: string): SchemaDocument[] {
    const simple = name.slice(name.lastIndexOf('.') + 1)
    // What a bad file defines is unknown, but it may be the one that is meant.
    const bad = this.#bad.filter(
      ({ text, name: file }) =>
        baseName(file).toLowerCase() === `${simple.toLowerCase()}.avsc` ||
        /"name"\s*:\s*"(?:[^"]*\.)?([^".]*)"/.exec(text)?.[1] === simple,
    )
    const qualified = this.#byName.get(fullName) ?? []
    const nearest = findNearestFiles([...new Set([...qualified, ...(this.#byName.get(name) ?? []), ...bad])], from)
    // A name without a namespace is only the fallback.
    return nearest.some((one) => qualified.includes(one))
      ? nearest.filter((one) => one.error ?? qualified.includes(one))
      : nearest
  }

  #union(node: Node, scope: Scope): AvroType {
    const names = new Set<string>()
    const branches = node.children!.map((child) => {
      const branch = this.#type(child, scope)
      if (branch.kind === 'union') failAt(scope.document, child, 'A union cannot contain another union.')
      if (names.has(branch.name)) failAt(scope.document, child, `The union has ${branch.name} twice.`)
      names.add(branch.name)
      return branch
    })
    return { kind: 'union', name: 'union', branches }
  }

  #object(node: Node, scope: Scope): AvroType {
    const { document } = scope
    if (node.type !== 'object') failAt(document, node, 'A type is a name in quotes, an object or an array.')
    const kind = stringOf(node, 'type') ?? ''
    if (kind === 'array' || kind === 'map')
      return {
        kind,
        name: kind,
        items: this.#type(required(document, node, kind === 'map' ? 'values' : 'items'), scope),
      }
    if (NAMED.includes(kind)) return this.#define(node, kind, scope)
    const type = this.#type(required(document, node, 'type'), scope)
    const logical = this.#logicalType(document, node, kind)
    return logical ? { ...type, logical } : type
  }

  #logicalType(document: SchemaDocument, node: Node, kind: string, size?: number): AvroType['logical'] {
    const name = stringOf(node, 'logicalType') ?? ''
    const numberOf = (key: string): number | undefined => member(node, key) && (integerOf(node, key) ?? NaN)
    const logical = findLogicalType({ name, kind, size, precision: numberOf('precision'), scale: numberOf('scale') })
    if (!logical && name === 'decimal' && (kind === 'bytes' || kind === 'fixed'))
      this.problems.push({
        file: document.name,
        line: lineAt(document.text, node.offset),
        severity: 'warning',
        message: describeInvalidDecimal(node),
      })
    return logical
  }

  #define(node: Node, kind: string, { document, namespace }: Scope): AvroType {
    const nameNode = required(document, node, 'name', 'string')
    const name = fullNameOf(node, namespace)
    if (!isName(name)) failAt(document, nameNode, `${quotedText(name, 80)} is not a valid name.`)
    if (this.#definitions.get(document)!.get(name)?.node !== node)
      failAt(document, nameNode, `${name} is defined twice.`)
    const define = (type: AvroType): AvroType => {
      this.#named.set(node, type)
      return type
    }
    if (kind === 'enum')
      return define({
        kind,
        name,
        symbols: readNames(document, required(document, node, 'symbols', 'array').children!),
      })
    if (kind === 'fixed') {
      const size = integerOf(node, 'size') ?? -1
      if (size < 0) failAt(document, required(document, node, 'size'), '"size" must be a number of bytes.')
      return define({ kind, name, size, logical: this.#logicalType(document, node, kind, size) })
    }
    const fields: AvroField[] = []
    const record = define({ kind: 'record', name, fields })
    const nodes = required(document, node, 'fields', 'array').children!
    const names = readNames(
      document,
      nodes.map((field) => required(document, field, 'name')),
    )
    for (const [i, field] of nodes.entries()) {
      const type = this.#type(required(document, field, 'type'), { document, namespace: namespaceOf(name) })
      fields.push({ name: names[i]!, type, doc: stringOf(field, 'doc') })
    }
    return record
  }
}

function describeInvalidDecimal(node: Node): string {
  const hasPrecision = (integerOf(node, 'precision') ?? 0) > 0
  const [key, range] = hasPrecision ? ['scale', 'from 0 to its precision'] : ['precision', 'above 0']
  const quotes = stringOf(node, key) === undefined ? '' : ', without quotes'
  return `A decimal's "${key}" must be an integer ${range}${quotes}. Its values are shown as bytes.`
}

function required(document: SchemaDocument, node: Node, key: string, type?: 'string' | 'array'): Node {
  const found = member(node, key) ?? failAt(document, node, `"${key}" is missing.`)
  if (type && found.type !== type) failAt(document, found, `"${key}" must be ${type === 'array' ? 'an' : 'a'} ${type}.`)
  return found
}

function readNames(document: SchemaDocument, nodes: readonly Node[]): string[] {
  const names = new Set<string>()
  for (const node of nodes) {
    const name = node.type === 'string' ? (node.value as string) : ''
    if (!isName(name)) failAt(document, node, `${quotedText(name, 80)} is not a valid name.`)
    if (names.has(name)) failAt(document, node, `${name} is defined twice.`)
    names.add(name)
  }
  return [...names]
}
