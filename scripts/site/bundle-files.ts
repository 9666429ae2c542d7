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
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  for (const module of modules) {
    const holders = chunks.filter(({ moduleIds }) => moduleIds.some((id) => module.test(id)))
    if (holders.length === 0) throw new Error(`No module of the build matches ${String(module)}`)
    for (const { fileName } of holders) visit(fileName)
  }
  return { scripts: [...scripts], styles: [...styles] }
}
