/** Finds out what a file is: a schema, a registry's response with schemas in it, or ids.json. */
import type { Node } from 'jsonc-parser'
import type { SchemaBinding, SchemaFile, SchemaKind } from '../types.ts'
import { baseName, failAt, integerOf, member, parseJson, type SchemaDocument, stringOf } from './document.ts'

/** Throws InvalidSchema. Empty for JSON that is no schema. */
export function readDocuments(file: SchemaFile): SchemaDocument[] {
  const stem = baseName(file.name).replace(/\.(?:avsc|proto|(?:schema\.)?json)$/i, '')
  const targets = /^(?:\d+|[\da-f-]{36})$/i.test(stem) ? [`id:${stem.toLowerCase()}`] : targetsOfSubject(stem)
  const isJson = /\.(?:avsc|json)$/i.test(file.name) || /^\s*["[{]/.test(file.text)
  if (!isJson) return [{ ...file, kind: 'protobuf', targets }]
  const tree = parseJson(file)
  const responses = (tree.type === 'array' ? tree.children! : [tree]).filter((node) => schemaTextOf(node) !== undefined)
  if (responses.length === 1) return [readResponse(file, responses[0]!, file.name, targets)]
  if (responses.length > 1) return responses.map((node, i) => readResponse(file, node, `${file.name}#${i + 1}`, []))
  if (/\.avsc$/i.test(file.name)) return [{ ...file, kind: 'avro', tree, targets }]
  if (isJsonSchema(tree)) return [{ ...file, kind: 'json', targets }]
  const first = tree.type === 'array' ? tree.children![0] : tree
  return first && (first.type === 'string' || member(first, 'type')) ? [{ ...file, kind: 'avro', tree, targets }] : []
}

const isJsonSchema = (tree: Node): boolean =>
  !member(tree, 'fields') &&
  (['object', 'integer', 'number'].includes(stringOf(tree, 'type') ?? '') ||
    ['$schema', '$ref', 'properties', 'oneOf', 'anyOf', 'allOf'].some((key) => member(tree, key)))

/** Subjects are named `orders-value` by default (TopicNameStrategy). */
function targetsOfSubject(subject: string): string[] {
  const [, topic, part] = /^(.+)-(key|value)$/.exec(subject) ?? []
  return topic === undefined ? [] : [`${part!}:${topic}`]
}

/** Of Confluent's API, or of AWS Glue's GetSchemaVersion. */
const schemaTextOf = (node: Node): string | undefined =>
  member(node, 'type') ? undefined : (stringOf(node, 'schema') ?? stringOf(node, 'SchemaDefinition'))

const versionOf = (node: Node): string => `${stringOf(node, 'subject') ?? ''}/${integerOf(node, 'version') ?? ''}`

const KINDS: readonly SchemaKind[] = ['avro', 'protobuf', 'json']

function readResponse(file: SchemaFile, node: Node, name: string, targets: readonly string[]): SchemaDocument {
  const text = schemaTextOf(node)!
  const type = (stringOf(node, 'schemaType') ?? stringOf(node, 'DataFormat') ?? 'avro').toLowerCase()
  const kind =
    KINDS.find((one) => one === type) ?? failAt(file, node, 'The schema type must be AVRO, PROTOBUF or JSON.')
  const ids = [integerOf(node, 'id'), stringOf(node, 'guid'), stringOf(node, 'SchemaVersionId')].flatMap((id) =>
    id === undefined ? [] : [`id:${id}`.toLowerCase()],
  )
  const references = member(node, 'references')?.children ?? []
  return {
    name,
    text,
    kind,
    ...(kind === 'avro' && { tree: parseJson({ name, text }) }),
    targets: [...(ids.length > 0 ? ids : targets), ...targetsOfSubject(stringOf(node, 'subject') ?? '')],
    isReference: member(node, 'isReference')?.value === true,
    version: versionOf(node),
    references: new Map(references.map((reference) => [stringOf(reference, 'name') ?? '', versionOf(reference)])),
  }
}

/** `{"12": {"file": "order.avsc"}}`. A key can also be a subject such as `orders-value`. Throws InvalidSchema. */
export function readIds(file: SchemaFile): SchemaBinding[] {
  const tree = parseJson(file)
  if (tree.type !== 'object') failAt(file, tree, 'Expected an object that maps schema ids to files.')
  return tree.children!.map(({ children }) => {
    const [key, entry] = children as [Node, Node]
    const id = key.value as string
    const path = entry.type === 'string' ? (entry.value as string) : stringOf(entry, 'file')
    return {
      target: targetsOfSubject(id)[0] ?? `id:${id.toLowerCase()}`,
      file: path ?? failAt(file, entry, '"file" is missing.'),
      message: stringOf(entry, 'message'),
    }
  })
}
