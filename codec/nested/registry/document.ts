/** The text of one schema, its JSON with positions, and errors that name a line. */
import { type Node, parseTree } from 'jsonc-parser'
import { findJsonError, type JsonError, TOO_DEEP } from '../../message/json-error.ts'
import type { SchemaFile, SchemaKind, SchemaProblem } from '../values/types.ts'

export interface SchemaDocument extends SchemaFile {
  readonly kind: SchemaKind
  /** The parsed JSON, for an Avro schema. */
  readonly tree?: Node
  /** What the file's name or the registry binds it to. */
  readonly targets: readonly string[]
  /** Whether it was fetched only because another schema refers to it. */
  readonly isReference?: boolean
  /** `subject/version` in a registry. */
  readonly version?: string
  /** The `version` of other documents, by the name under which they are imported. */
  readonly references?: ReadonlyMap<string, string>
  /** Why the registry may have supplied another schema than the one that was meant. */
  readonly doubt?: string | undefined
  /** Whether a rule of the registry encrypts whole values. */
  readonly isEncrypted?: boolean
  /** Whether it is JSON in a folder that is skipped unless it compiles. */
  readonly mayBeData?: boolean
  /** Set if the file could not be read. It stays a candidate, so that another file is not mistaken for it. */
  readonly error?: InvalidSchema
}

export class InvalidSchema extends Error {
  readonly problem: SchemaProblem

  constructor(file: string, line: number | undefined, message: string) {
    super(message)
    this.problem = { file, message, severity: 'error', ...(line !== undefined && { line }) }
  }
}

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length

export function failAt({ name, text }: SchemaFile, { offset }: { readonly offset: number }, message: string): never {
  throw new InvalidSchema(name, lineAt(text, offset), message)
}

export const baseName = (path: string): string => path.split(/[/\\]/).at(-1)!

const describeJsonError = ({ cause, column, advice }: JsonError): string =>
  cause === TOO_DEEP ? `The JSON is ${cause}.` : `Invalid JSON: ${cause} at column ${column}${advice}.`

/** Comments are allowed, as in Avro's Java parser. Throws InvalidSchema. */
export function parseJson(file: SchemaFile): Node {
  const error = findJsonError(file.text, { disallowComments: false })
  if (error) throw new InvalidSchema(file.name, error.line, describeJsonError(error))
  return parseTree(file.text)!
}

export const member = (node: Node, key: string): Node | undefined =>
  node.type === 'object'
    ? node.children!.findLast(({ children }) => children![0]!.value === key)?.children![1]
    : undefined

export function stringOf(node: Node, key: string): string | undefined {
  const value: unknown = member(node, key)?.value
  return typeof value === 'string' ? value : undefined
}

export function integerOf(node: Node, key: string): number | undefined {
  const value: unknown = member(node, key)?.value
  return Number.isSafeInteger(value) ? (value as number) : undefined
}
