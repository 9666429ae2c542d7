/** Reads dist/ for the tests of the built site: its pages, and the scripts that a page needs to start. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseSync } from 'vite'
import { listFolder } from '../../cli/process/folders.ts'

/** The built site's folder, relative to the project's. */
export const SITE = 'dist'

/** Paths of all pages, relative to the site, `404.html` included. */
export function pagePaths(): string[] {
  return listFolder(SITE, { recursive: true }).filter((path) => path.endsWith('.html'))
}

/** A page's HTML. */
export const readPage = (path: string): string => readFileSync(join(SITE, path), 'utf8')

/**
 * Files and folders that a page's HTML links to, as paths relative to the project, including those that do not exist. All
 * URLs begin at the page's `<base>`, which is the root of the site.
 */
export function filesNamedBy(page: string): string[] {
  const html = readPage(page)
  const names = [...html.matchAll(/<(?!base\b)\w[^>]*\s(?:src|href)="(?!https:|data:)([^"#?]*)/g)].map(
    ([, name = '']) => name,
  )
  const [, base = ''] = /<base href="([^"]*)"/.exec(html) ?? []
  return names.map((name) => join(SITE, dirname(page), base, name))
}

/** Scripts that run before a page shows anything: those in its HTML, and all scripts that they import statically. */
export function initialScripts(page: string): string[] {
  const found = new Set<string>()
  const visit = (file: string): void => {
    if (found.has(file)) return
    found.add(file)
    for (const specifier of staticImports(file)) visit(join(dirname(file), specifier))
  }
  filesNamedBy(page)
    .filter((file) => file.endsWith('.js') && existsSync(file))
    .forEach(visit)
  return [...found]
}

const parsed = new Map<string, readonly string[]>()

/** The static imports of a script. All pages share their scripts, so each is parsed once. */
function staticImports(file: string): readonly string[] {
  const imports = parsed.get(file) ?? readStaticImports(file)
  parsed.set(file, imports)
  return imports
}

function readStaticImports(file: string): string[] {
  return parseSync(file, readFileSync(file, 'utf8')).program.body.flatMap((node) => {
    const imports =
      node.type === 'ImportDeclaration' ||
      node.type === 'ExportNamedDeclaration' ||
      node.type === 'ExportAllDeclaration'
    return imports && node.source ? [node.source.value] : []
  })
}
