/**
 * Reports every declaration and member that the library's entries reach, one in a line. The bundled type declarations
 * have nothing else. To pin a release: `node e2e/package/compat/api-report.mjs lib > api-report.txt`.
 *
 *     Layout  class                       a declaration
 *     Layout.at  (offset: number): number a member
 *     Side|"request"                      a member of a union
 *     wirescope/codec:Layout  Layout      an export, and its declaration
 */
// @ts-check
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { listFolder } from '../../../cli/process/folders.mjs'

/** @type {Readonly<Record<string, string>>} */
const ENTRIES = {
  'index.d.ts': 'wirescope',
  'codec.d.ts': 'wirescope/codec',
  'conversation.d.ts': 'wirescope/conversation',
  'format.d.ts': 'wirescope/format',
}

const printer = ts.createPrinter({ removeComments: true })

/** The bundler numbers declarations that have the same name. @param {string} text */
const withoutNumbers = (text) => text.replaceAll(/(?<=\w)\$\d+\b/g, '')

/** The order of an inferred union changes with unrelated code, and quotes differ. @param {string} text */
const sortLiterals = (text) =>
  text.replaceAll("'", '"').replaceAll(/"[^"]*"(?: \| "[^"]*")+/g, (union) => union.split(' | ').sort().join(' | '))

/** @param {ts.Node} node */
const print = (node) =>
  printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()).replaceAll(/\s+/g, ' ').replace(/;$/, '')

/** A line is a key, then two spaces and the rest. @param {string} key @param {string} text @param {ts.Node} node */
const toLine = (key, text, node) => `${key}  ${text}${ts.getJSDocDeprecatedTag(node) ? ' @deprecated' : ''}`

/** @param {string} line */
export const keyOf = (line) => line.split('  ')[0] ?? ''

/** @param {string} name @param {readonly (ts.ClassElement | ts.TypeElement)[]} members */
const memberLines = (name, members) =>
  members
    .filter((member) => !member.name || !ts.isPrivateIdentifier(member.name))
    .filter((member) => !(ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Private))
    .map((member) => toLine(`${name}.${member.name?.getText() ?? '()'}`, print(member), member))

/** @param {ts.Statement} node @returns {string[]} */
function declarationLines(node) {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return []
  if (ts.isVariableStatement(node))
    return node.declarationList.declarations.map((one) => toLine(one.name.getText(), `const ${print(one)}`, node))
  const name = ts.getNameOfDeclaration(/** @type {ts.DeclarationStatement} */ (node))?.getText() ?? ''
  if (!ts.isClassDeclaration(node) && !ts.isInterfaceDeclaration(node) && !ts.isTypeAliasDeclaration(node))
    return [toLine(name, print(node).replace('declare ', ''), node)]
  const parameters = node.typeParameters ? `<${node.typeParameters.map(print).join(', ')}>` : ''
  if (!ts.isTypeAliasDeclaration(node)) {
    const head = [
      (ts.isClassDeclaration(node) ? 'class' : 'interface') + parameters,
      ...(node.heritageClauses ?? []).map((clause) => print(clause).trim()),
    ]
    return [toLine(name, head.join(' '), node), ...memberLines(name, node.members)]
  }
  const head = toLine(name, `type${parameters}`, node)
  if (ts.isTypeLiteralNode(node.type)) return [head, ...memberLines(name, node.type.members)]
  if (!ts.isUnionTypeNode(node.type)) return [toLine(name, `type${parameters} = ${print(node.type)}`, node)]
  return [head, ...node.type.types.map((part) => `${name}|${ts.isLiteralTypeNode(part) ? '' : '…  '}${print(part)}`)]
}

/** @param {string} entry @param {ts.Statement} node @returns {string[]} */
const exportLines = (entry, node) =>
  ts.isExportDeclaration(node) && node.exportClause && ts.isNamedExports(node.exportClause)
    ? node.exportClause.elements.map(({ name, propertyName = name }) => `${entry}:${name.text}  ${propertyName.text}`)
    : []

/**
 * Only the exports of `wirescope/messages`, with their versions. Their fields are the catalog's, which the vectors pin.
 * @param {ts.Statement} node @returns {string[]}
 */
function messageLines(node) {
  if (!ts.isTypeAliasDeclaration(node) || !(ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Export)) return []
  const constraint = node.typeParameters?.[0]?.constraint
  return [`wirescope/messages:${node.name.text}  type${constraint ? `<${print(constraint)}>` : '<T>'}`]
}

/** The sorted lines for a build's `lib/`. @param {string} folder */
export function reportApi(folder) {
  const lines = listFolder(folder)
    .filter((file) => file.endsWith('.d.ts'))
    .flatMap((file) => {
      const { statements } = ts.createSourceFile(
        file,
        readFileSync(join(folder, file), 'utf8'),
        ts.ScriptTarget.Latest,
        true,
      )
      if (file === 'messages.d.ts') return statements.flatMap(messageLines)
      const entry = ENTRIES[file]
      return statements.flatMap((node) => [...declarationLines(node), ...(entry ? exportLines(entry, node) : [])])
    })
  return [...new Set(lines.map(withoutNumbers).map(sortLiterals))].sort()
}

/** The declaration that a line belongs to, or `wirescope` for an export. @param {string} line */
const ownerOf = (line) => /^[\w$]+/.exec(line)?.[0] ?? ''

/**
 * The lines that the entries reach only through the members with these keys. Declarations are followed by name.
 * @param {readonly string[]} lines @param {readonly string[]} keys
 */
export function reachedOnlyThrough(lines, keys) {
  /** @type {Map<string, string[]>} */
  const uses = new Map()
  for (const line of lines.filter((one) => !keys.includes(keyOf(one)))) {
    // A name before a colon or parenthesis is that of a member or parameter.
    const text = line.slice(keyOf(line).length).replaceAll(/"[^"]*"|[\w$]+\??(?=[:(])/g, '')
    uses.set(ownerOf(line), [...(uses.get(ownerOf(line)) ?? []), ...(text.match(/[\w$]+/g) ?? [])])
  }
  const reached = new Set(['wirescope'])
  for (const name of reached) for (const used of uses.get(name) ?? []) reached.add(used)
  return lines.filter((line) => !reached.has(ownerOf(line)))
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(reportApi(process.argv[2] ?? 'lib').join('\n'))
