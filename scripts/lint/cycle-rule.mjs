/** The lint rule that reports run-time import cycles. Dynamic imports count; `import type` does not. */
// @ts-check
import { existsSync, readFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { parseSync } from 'vite'

/** @typedef {{ target: string, offset: number }} Import */

/** @type {Map<string, Import[]>} */
const importsByFile = new Map()

/** @param {string} file @param {string} text @returns {Import[]} */
function parseImports(file, text) {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, text).module
  // With verbatimModuleSyntax, `import { type A }` still loads the module.
  const runs = (/** @type {{ start: number, end: number }} */ { start, end }) =>
    !/^\w+ type\b/.test(text.slice(start, end))
  return [
    ...staticImports.filter(runs),
    ...staticExports.filter(runs).flatMap(({ entries }) => entries),
    ...dynamicImports,
  ].flatMap(({ moduleRequest: at }) => {
    const specifier = at ? text.slice(at.start + 1, at.end - 1) : ''
    return at && /^\..*\.(tsx?|mjs)$/.test(specifier)
      ? [{ target: resolve(dirname(file), specifier), offset: at.start }]
      : []
  })
}

/** The chain of imports from `file` to `goal`. @param {string} file @param {string} goal @param {Set<string>} seen @returns {string[] | undefined} */
function findChain(file, goal, seen) {
  if (file === goal) return [file]
  if (seen.has(file)) return undefined
  seen.add(file)
  const imports = importsByFile.getOrInsertComputed(file, () =>
    existsSync(file) ? parseImports(file, readFileSync(file, 'utf8')) : [],
  )
  for (const { target } of imports) {
    const chain = findChain(target, goal, seen)
    if (chain) return [file, ...chain]
  }
  return undefined
}

/** @type {import('./plugin.mjs').Rule} */
export const cycleRule = {
  meta: { type: 'problem', schema: [], messages: { cycle: 'Import cycle through {{chain}}.' } },
  create: (context) => ({
    Program() {
      const { cwd, filename, sourceCode } = context
      const imports = parseImports(filename, sourceCode.text)
      importsByFile.set(filename, imports)
      /** @type {Set<string>} */
      const seen = new Set()
      for (const { target, offset } of imports) {
        const chain = findChain(target, filename, seen)?.map((file) => relative(cwd, file))
        if (chain)
          context.report({
            loc: sourceCode.getLocFromIndex(offset),
            messageId: 'cycle',
            data: { chain: chain.join(' > ') },
          })
      }
    },
  }),
}
