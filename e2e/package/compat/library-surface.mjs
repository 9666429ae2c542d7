/**
 * Lists what a build of the library declares: for each export, the properties and string literals of its type, parameters
 * and result. To pin a release: `node e2e/package/compat/library-surface.mjs lib/index.d.ts > library-surface.txt`.
 */
// @ts-check
import { fileURLToPath } from 'node:url'
import ts from 'typescript'

/** @param {string} file @returns {Map<string, string[]>} */
export function readSurface(file) {
  const program = ts.createProgram([file], { strict: true, types: [], lib: ['lib.es2023.d.ts'] })
  const checker = program.getTypeChecker()
  /** @param {ts.Symbol} symbol */
  const isOwn = ({ name, declarations = [] }) =>
    /^[a-z]/i.test(name) && declarations.some((node) => !program.isSourceFileDefaultLibrary(node.getSourceFile()))
  /** @param {ts.Type} type @param {string} prefix @returns {string[]} */
  const members = (type, prefix, depth = 0) => {
    if (type.isStringLiteral()) return [`${prefix}=${type.value}`]
    if (type.isUnion()) return type.types.flatMap((part) => members(part, prefix, depth))
    const inner = checker.isArrayType(type) ? type.getNumberIndexType() : checker.getAwaitedType(type)
    // Types such as Value contain arrays of themselves.
    if (inner && inner !== type) return depth < 2 ? members(inner, prefix, depth + 1) : []
    // It is in most signatures, and is listed under its own name. A type that extends it has all of its members.
    const isLayout = [type, ...(type.getBaseTypes() ?? [])].some((own) => own.getSymbol()?.name === 'Layout')
    if (prefix !== '' && isLayout) return [`${prefix}:Layout`]
    const signatures = prefix === '' ? [...type.getCallSignatures(), ...type.getConstructSignatures()] : []
    return [
      ...type
        .getProperties()
        .filter(isOwn)
        .map(({ name }) => `${prefix}.${name}`),
      ...signatures.flatMap((signature) => [
        ...signature.parameters.flatMap((parameter, i) => [
          `${i}`,
          ...members(checker.getTypeOfSymbol(parameter), `${i}`),
        ]),
        ...members(signature.getReturnType(), '>'),
      ]),
    ]
  }
  const source = program.getSourceFile(file)
  const module = source && checker.getSymbolAtLocation(source)
  if (!module) throw new Error(`${file} is not a module`)
  return new Map(
    checker.getExportsOfModule(module).map((exported) => {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
      const asValue =
        symbol.flags & ts.SymbolFlags.Value ? ['value', ...members(checker.getTypeOfSymbol(symbol), '')] : []
      const asType =
        symbol.flags & ts.SymbolFlags.Type ? ['type', ...members(checker.getDeclaredTypeOfSymbol(symbol), '')] : []
      return [exported.name, [...new Set([...asValue, ...asType])]]
    }),
  )
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  for (const [name, members] of readSurface(process.argv[2] ?? '')) console.log([name, ...members].join('\t'))
