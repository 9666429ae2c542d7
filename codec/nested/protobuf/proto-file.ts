/** One .proto file as protobufjs parses it, with errors that name a line. */
import { bisect } from '../../bytes/bisect.ts'
import protobuf from 'protobufjs'
import { InvalidSchema, type SchemaDocument } from '../registry/document.ts'

const TOKENS = new RegExp(
  [
    /\/\/.*|\/\*[^]*?(?:\*\/|$)/,
    /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/,
    /group\s+(?<name>[A-Za-z]\w*)(?<number>\s*=\s*\w+\s*(?:\[[^\][]*\]\s*)?)\{/,
    /(?<fieldsOnly>(?:oneof|extend)\s+[\w.]+\s*\{)/,
    /[\w.]+|[^]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

interface Block {
  text: string
  readonly isGroup?: boolean
  /** Defined for a oneof or extend, which can hold no message: these follow it. */
  messages?: string
}

/**
 * Rewrites each proto2 group as a field and a nested message, which is what it declares. protobufjs refuses a group in a
 * oneof, and most of what a group may contain. The reader knows a group by its wire type.
 */
function rewriteGroups(source: string): string {
  if (!/\bgroup\s/.test(source)) return source
  const open: Block[] = [{ text: '' }]
  for (const { 0: token, groups } of source.matchAll(TOKENS)) {
    const { name, number, fieldsOnly } = groups!
    const block = open.at(-1)!
    if (name !== undefined) {
      block.text += `${name} ${name === name.toLowerCase() ? `${name}_` : name.toLowerCase()}${number!};`
      open.push({ text: `message ${name} {`, isGroup: true })
    } else if (token === '{' || fieldsOnly !== undefined)
      open.push({ text: token, ...(token !== '{' && { messages: '' }) })
    else if (token !== '}' || open.length === 1) block.text += token
    else {
      open.pop()
      const parent = open.at(-1)!
      const text = `${block.text}}${block.messages ?? ''}`
      if (block.isGroup === true && parent.messages !== undefined) parent.messages += text
      else parent.text += text
    }
  }
  return open.map(({ text }) => text).join('')
}

export type Declaration = protobuf.ReflectionObject

export interface ProtoFile {
  readonly imports: readonly string[]
  readonly publicImports: readonly string[]
  readonly declarations: readonly Declaration[]
}

/** protobufjs silently drops whatever is named `__proto__`. */
const PROTO_ALIAS = '__proto__alias__'
export const restoreName = (name: string): string => name.replaceAll(PROTO_ALIAS, '__proto__')
export const fullNameOf = ({ fullName }: Declaration): string => restoreName(fullName.slice(1))

export const isMessageType = (declaration: Declaration | null | undefined): declaration is protobuf.Type =>
  declaration instanceof protobuf.Type

export const listDeclarations = (parent: Declaration): Declaration[] =>
  parent instanceof protobuf.Namespace ? parent.nestedArray.flatMap((child) => [child, ...listDeclarations(child)]) : []

export const isType = (declaration: Declaration): declaration is protobuf.Type | protobuf.Enum =>
  isMessageType(declaration) || declaration instanceof protobuf.Enum

/** Throws InvalidSchema. */
export function parseFile({ name, text }: SchemaDocument): ProtoFile {
  const parse = (source: string) =>
    protobuf.parse(rewriteGroups(source).replace(/\b__proto__\b/g, PROTO_ALIAS), {
      keepCase: true,
      alternateCommentMode: true,
    })
  try {
    const { root, imports = [], weakImports = [] } = parse(text)
    const declaredPublic = Array.from(text.matchAll(/\bimport\s+public\s*["']([^"']*)/g), ([, path]) => path)
    const publicImports = imports.filter((path) => declaredPublic.includes(path))
    return { imports: [...imports, ...weakImports], publicImports, declarations: listDeclarations(root) }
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
  return bisect(1, lines.length, (count) => !fails(count))
}

/** The full names that the type of a field can mean, from the innermost scope outwards. */
export function listMeanings(name: string, field: protobuf.Field): string[] {
  if (name.startsWith('.')) return [name]
  const names: string[] = []
  for (let scope = (field.declaringField ?? field).parent; scope; scope = scope.parent)
    names.push(`${scope.fullName}.${name}`)
  return names
}
