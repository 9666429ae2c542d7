/** Finds out which files of a build a page begins with. */
import type { Rolldown } from 'vite'

export interface PageFiles {
  readonly scripts: readonly string[]
  readonly styles: readonly string[]
}

/** The files of the chunks with these modules, and of those that they import statically. */
export function filesOf(bundle: Rolldown.OutputBundle, ...modules: readonly RegExp[]): PageFiles {
  const scripts = new Set<string>()
  const styles = new Set<string>()
  const visit = (file: string): void => {
    const chunk = bundle[file]
    if (chunk?.type !== 'chunk' || scripts.has(file)) return
    chunk.imports.forEach(visit)
    scripts.add(file)
    for (const style of chunk.viteMetadata?.importedCss ?? []) styles.add(style)
  }
  for (const module of modules)
    for (const [file, chunk] of Object.entries(bundle))
      if (chunk.type === 'chunk' && chunk.moduleIds.some((id) => module.test(id))) visit(file)
  return { scripts: [...scripts], styles: [...styles] }
}
