/** Reads one user's file with the schema of a request or response. Each error names its line. */
import { createScanner, findNodeAtLocation, type Node, parseTree } from 'jsonc-parser'
import { formatNumber, formatQuantity } from '../bytes/quantities.ts'
import { SIDES, type Side } from '../frame/header.ts'
import { cleanText } from '../nested/registry/clean-schema-text.ts'
import { InvalidSchema, lineAt, member, parseJson, stringOf } from '../nested/registry/document.ts'
import type { SchemaFile, SchemaProblem } from '../nested/values/types.ts'
import { messageFromJson, parseSchemaJson, SchemaError } from '../schema/parse.ts'
import type { MessageSchema, VersionRange } from '../schema/types.ts'
import { inRange, OPEN, parseVersions, versionsOf } from '../schema/versions.ts'
import { checkSize } from './check-schema.ts'
import { type BrokenRule, listBrokenRules } from './generator-rules.ts'

/** Kafka's largest has 16 kB. */
const MAX_FILE_LENGTH = 256 * 1024
/** The highest version of Kafka is 18. */
const MAX_VERSION = 99
/** Of brackets. Far more than the fields may have, and far less than would overflow the stack of a parser. */
const MAX_NESTING = 200
const MAX_API_KEY = 0x7fff
/** By side, as in RequestHeader.json and ResponseHeader.json. */
const MAX_HEADER_VERSION = { request: 3, response: 1 }

export interface MessageFile {
  readonly source: SchemaFile
  readonly apiKey: number
  readonly side: Side
  readonly schema: MessageSchema
  readonly versions: readonly number[]
  /** From `headerVersions`; undefined where the file does not say. */
  readonly headerVersion: (version: number) => number | undefined
  /** One warning if Kafka would not build it, beside the request of this name. */
  readonly findBuildProblems: (request?: string) => SchemaProblem[]
}

type Json = Record<string, unknown>

const isObject = (json: unknown): json is Json => typeof json === 'object' && json !== null && !Array.isArray(json)

/** Undefined for the schema of a header or a record. Throws InvalidSchema. */
export function readMessageFile(source: SchemaFile): MessageFile | undefined {
  if (source.text.length > MAX_FILE_LENGTH)
    throw new InvalidSchema(source.name, undefined, `It exceeds the limit of ${MAX_FILE_LENGTH / 1024} KiB.`)
  const json = readJson({ ...source, text: cleanText(source.text) })
  const side = SIDES.find((one) => one === json['type'])
  if (!side && isOtherType(json['type'])) return undefined
  return blame(source, () => {
    checkSize(json)
    const schema = messageFromJson(json)
    const { name, apiKey, validVersions } = schema
    if (!side) throw new SchemaError(`${name}.type`, 'must be "request" or "response"')
    if (apiKey === undefined || apiKey > MAX_API_KEY)
      throw new SchemaError(`${name}.apiKey`, `must be a number from 0 to ${formatNumber(MAX_API_KEY)}`)
    if (json['validVersions'] === undefined) throw new SchemaError(name, 'has no "validVersions"')
    if (validVersions?.hi === OPEN)
      throw new SchemaError(
        `${name}.validVersions`,
        `has no last version: write a range such as "${validVersions.lo}-5"`,
      )
    if (validVersions && validVersions.hi > MAX_VERSION)
      throw new SchemaError(`${name}.validVersions`, `exceeds the limit of version ${MAX_VERSION}`)
    return {
      source,
      apiKey,
      side,
      schema,
      versions: versionsOf(validVersions),
      headerVersion: readHeaderVersions(json['headerVersions'], name, side),
      findBuildProblems: (request) => toBuildProblems(source, listBrokenRules(schema, json, request)),
    }
  })
}

const isOtherType = (type: unknown): boolean => /^(?:header|data|metadata|coordinator-\w+)$/.test(String(type))

function checkNesting({ name, text }: SchemaFile): void {
  const scanner = createScanner(text, true)
  let depth = 0
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const at = scanner.getTokenOffset()
    if (']}'.includes(text[at]!)) depth = Math.max(0, depth - 1)
    else if ('[{'.includes(text[at]!) && ++depth > MAX_NESTING)
      throw new InvalidSchema(name, lineAt(text, at), `Its JSON is nested more than ${MAX_NESTING} levels deep.`)
  }
}

function readJson(file: SchemaFile): Json {
  checkNesting(file)
  let json: unknown
  try {
    json = parseSchemaJson(file.text)
  } catch {
    // Slower, but it says where and why.
    parseJson(file)
  }
  if (!isObject(json)) throw new InvalidSchema(file.name, 1, 'A message schema is one JSON object.')
  return json
}

function readHeaderVersions(json: unknown, name: string, side: Side): MessageFile['headerVersion'] {
  const refuse = (): never => {
    const rule = `must map ranges of versions to header versions from 0 to ${MAX_HEADER_VERSION[side]}`
    throw new SchemaError(`${name}.headerVersions`, `${rule}, as in {"0+": "1"}`)
  }
  if (json !== undefined && !isObject(json)) refuse()
  const entries = Object.entries(json ?? {}).map(([range, header]): [VersionRange, number] => {
    if (!/^\d$/.test(String(header)) || Number(header) > MAX_HEADER_VERSION[side]) refuse()
    try {
      return [parseVersions(range), Number(header)]
    } catch {
      return refuse()
    }
  })
  return (version) => entries.find(([range]) => inRange(range, version))?.[1]
}

function toBuildProblems(source: SchemaFile, [first, ...others]: readonly BrokenRule[]): SchemaProblem[] {
  if (!first) return []
  const text = cleanText(source.text)
  const tree = parseTree(text)!
  const { offset } = findNodeAtLocation(tree, [...first.at]) ?? findNodeAtLocation(tree, first.at.slice(0, -1)) ?? tree
  const more = others.length === 0 ? '' : ` The file breaks ${formatQuantity(others.length, 'more rule')}.`
  const message = `Kafka would not build this schema. ${first.rule}.${more}`
  return [{ file: source.name, line: lineAt(text, offset), severity: 'warning', message }]
}

/** Turns a SchemaError of the work into an InvalidSchema with its line in the file. */
export function blame<T>(source: SchemaFile, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error
    const text = cleanText(source.text)
    const { offset } = locate(parseTree(text)!, error.path.split('.').slice(1))
    throw new InvalidSchema(source.name, lineAt(text, offset), `${error.message}.`)
  }
}

/** The node that a path of fields, structs and a last property leads to, as far as it leads. */
function locate(node: Node, [step, ...rest]: readonly string[]): Node {
  const children = ['fields', 'commonStructs'].flatMap((key) => member(node, key)?.children ?? [])
  if (step === undefined) return node
  const child = children.find((one) => stringOf(one, 'name') === step)
  return child ? locate(child, rest) : (member(node, step) ?? node)
}
