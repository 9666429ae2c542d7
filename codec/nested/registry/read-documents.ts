/** Finds out what a file is: a schema, a registry's response with schemas in it, or ids.json. */
import { getNodeValue, type Node } from 'jsonc-parser'
import { isRegistryTarget } from './schema-by-id.ts'
import type { SchemaBinding, SchemaFile, SchemaKind, SchemaProblem } from '../values/types.ts'
import {
  baseName,
  failAt,
  integerOf,
  InvalidSchema,
  member,
  parseJson,
  type SchemaDocument,
  stringOf,
} from './document.ts'
import { hasResponse, refuseAvroIdl, splitJsonValues } from './clean-schema-text.ts'

const MAX_REASON_LENGTH = 200

export const isIdsFile = (name: string): boolean => baseName(name).toLowerCase() === 'ids.json'

function targetsOfName(name: string): string[] {
  const stem = baseName(name).replace(/\.(?:avsc|proto|(?:schema\.)?json)$/i, '')
  return /^(?:\d+|[\da-f-]{36})$/i.test(stem) ? [`id:${stem.toLowerCase()}`] : targetsOfSubject(stem)
}

export const toBadDocument = (file: SchemaFile, error: InvalidSchema): SchemaDocument => ({
  ...file,
  kind: /\.proto$/i.test(file.name) ? 'protobuf' : 'avro',
  targets: targetsOfName(file.name),
  error,
})

/** Throws InvalidSchema. Empty for JSON that is no schema. Warnings are added to `problems`. */
export function readSchemaDocuments(file: SchemaFile, problems: SchemaProblem[]): SchemaDocument[] {
  const { name } = file
  const targets = targetsOfName(name)
  if (!/^\s*["[{]/.test(file.text) && (/\.proto$/i.test(name) || !hasResponse(file.text))) {
    refuseAvroIdl(file)
    // A saved response says what its schema is, but the output of `jq .schema` does not.
    const isProtobuf = !/\.(?:avsc|json)$/i.test(name) || /^syntax\s*=/.test(file.text)
    if (isProtobuf) return [{ ...file, kind: 'protobuf', targets }]
  }
  const documents = splitJsonValues(file.text).flatMap(({ text, line, isStray }) => {
    const warn = (message: string): number => problems.push({ file: name, line, severity: 'warning', message })
    try {
      const found = isStray === true ? [] : readJson({ ...file, text })
      if (isStray === true) warn('Skipped text that is not a complete registry response.')
      else if (found.length === 0 && /^\s*\{\s*"error_code"/.test(text)) {
        const reason = stringOf(parseJson({ name, text }), 'message')?.slice(0, MAX_REASON_LENGTH) ?? ''
        warn(`The registry responded with an error, not a schema: "${reason}".`)
      }
      return found
    } catch (error) {
      if (!(error instanceof InvalidSchema)) throw error
      throw new InvalidSchema(name, (error.problem.line ?? 1) + line - 1, error.message)
    }
  })
  if (documents.length !== 1) return documents.map((document, i) => ({ ...document, name: `${name}#${i + 1}` }))
  const [document] = documents as [SchemaDocument]
  const hasId = document.targets.some((target) => target.startsWith('id:'))
  return [hasId ? document : { ...document, targets: [...new Set([...targets, ...document.targets])] }]
}

function readJson(file: SchemaFile): SchemaDocument[] {
  const tree = parseJson(file)
  const responses = (tree.type === 'array' ? tree.children! : [tree]).filter((node) => schemaTextOf(node) !== undefined)
  if (responses.length > 0) return responses.map((node) => readResponse(file, node))
  if (member(tree, 'error_code')) return []
  if (/\.avsc$/i.test(file.name)) return [{ ...file, kind: 'avro', tree, targets: [] }]
  if (isJsonSchema(tree)) return [{ ...file, kind: 'json', targets: [] }]
  const first = tree.type === 'array' ? tree.children![0] : tree
  return first && (first.type === 'string' || member(first, 'type'))
    ? [{ ...file, kind: 'avro', tree, targets: [] }]
    : []
}

/** Configuration files have a `$schema` too, which names their own format. */
const isJsonSchema = (tree: Node): boolean =>
  !member(tree, 'fields') &&
  (['object', 'integer', 'number'].includes(stringOf(tree, 'type') ?? '') ||
    /json-schema\.org/.test(stringOf(tree, '$schema') ?? '') ||
    ['$ref', 'properties', 'oneOf', 'anyOf', 'allOf'].some((key) => member(tree, key)))

/** Subjects are named `orders-value` by default (TopicNameStrategy), in a context `:.prod:orders-value`. */
function targetsOfSubject(subject: string): string[] {
  const [, topic, part] = /^(?::\.[^:]*:)?(.+)-(key|value)$/.exec(subject) ?? []
  return topic === undefined ? [] : [`${part!}:${topic}`]
}

/** The schema in a response of Confluent's API, or of AWS Glue's GetSchemaVersion. */
function schemaTextOf(node: Node): string | undefined {
  if (member(node, 'type')) return undefined
  const schema = member(node, 'schema')
  // As after `jq '.schema |= fromjson'`.
  if (schema && stringOf(schema, 'type') === 'record') return JSON.stringify(getNodeValue(schema))
  return stringOf(node, 'schema') ?? stringOf(node, 'SchemaDefinition')
}

const versionOf = (node: Node): string => `${stringOf(node, 'subject') ?? ''}/${integerOf(node, 'version') ?? ''}`

const KINDS: readonly SchemaKind[] = ['avro', 'protobuf', 'json']

/** Confluent's serializers then encrypt all that follows the prefix. Rules for single fields leave the encoding as it is. */
function hasPayloadEncryption(response: Node): boolean {
  const ruleSet = member(response, 'ruleSet')
  const encrypts = (rule: Node): boolean =>
    stringOf(rule, 'type') === 'ENCRYPT_PAYLOAD' && member(rule, 'disabled')?.value !== true
  return (ruleSet && member(ruleSet, 'encodingRules'))?.children?.some(encrypts) === true
}

function readResponse(file: SchemaFile, node: Node): SchemaDocument {
  const { name } = file
  const text = schemaTextOf(node)!
  const type = (stringOf(node, 'schemaType') ?? stringOf(node, 'DataFormat') ?? 'avro').toLowerCase()
  const kind =
    KINDS.find((one) => one === type) ?? failAt(file, node, 'The schema type must be AVRO, PROTOBUF or JSON.')
  const number = integerOf(node, 'id') ?? /^\d+$/.exec(stringOf(node, 'id') ?? '')?.[0]
  const ids = [number, stringOf(node, 'guid'), stringOf(node, 'SchemaVersionId')].flatMap((id) =>
    id === undefined ? [] : [`id:${id}`.toLowerCase()],
  )
  // Only what the CLI has fetched has `targets`, `doubt` and `isReference`.
  const fetched =
    member(node, 'targets')
      ?.children?.map(({ value }) => String(value))
      .filter(isRegistryTarget) ?? []
  const references = member(node, 'references')?.children ?? []
  return {
    name,
    text,
    kind,
    ...(kind === 'avro' && { tree: parseJson({ name, text }) }),
    targets: fetched.length > 0 ? fetched : [...ids, ...targetsOfSubject(stringOf(node, 'subject') ?? '')],
    doubt: stringOf(node, 'doubt'),
    isReference: member(node, 'isReference')?.value === true,
    isEncrypted: hasPayloadEncryption(node),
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
