/**
 * Builds the workers as chunks of the page's build. Vite would build each on its own, with its own copy of the codec.
 *
 * A worker cannot be an entry: all that entries import counts as `$initial`, and would join the first script. So a stub that is
 * never shipped imports it dynamically, and the page gets the URL of the chunk that results.
 */
import { basename, dirname, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { filesOf } from './bundle-files.ts'

const WORKER_URL = /(?<=new Worker\(new URL\()'(\.[^']+)'(?=, import\.meta\.url\))/g
const PLACEHOLDER = /__WORKER_([\w.-]+)__/g
const STUB = '\0worker-stub:'

export const isWorkerStub = (id: string): boolean => id.startsWith(STUB)

/** `preloads` names, for a lazy chunk, the worker that it starts at once. The worker's scripts are then requested with the chunk's. */
export function workerChunks(preloads: Readonly<Record<string, string>>): Plugin {
  const preloadsByFile = new Map<string, readonly string[]>()
  const resolveDependencies = (file: string, own: string[]): string[] => [
    ...new Set([...own, ...(preloadsByFile.get(file) ?? [])]),
  ]
  /** Their paths, by file name. */
  const workers = new Map<string, string>()
  const isWorker = ({ facadeModuleId }: Rolldown.RenderedChunk, name: string): boolean =>
    facadeModuleId !== null && resolve(facadeModuleId) === workers.get(name)
  return {
    name: 'worker-chunks',
    apply: 'build',
    enforce: 'pre',
    config: () => ({ build: { modulePreload: { resolveDependencies } } }),
    applyToEnvironment: ({ config }) => config.consumer === 'client',
    resolveId: { filter: { id: /^\0worker-stub:/ }, handler: (id) => id },
    load: {
      filter: { id: /^\0worker-stub:/ },
      handler: (id) => `import(${JSON.stringify(workers.get(id.slice(STUB.length)))})`,
    },
    transform: {
      filter: { code: 'new Worker(' },
      handler(code, id) {
        const toPlaceholder = (_: string, path: string): string => {
          const name = basename(path)
          if (!workers.has(name)) this.emitFile({ type: 'chunk', id: STUB + name, name: 'stub' })
          workers.set(name, resolve(dirname(id), path))
          return `/* @vite-ignore */ '__WORKER_${name}__'`
        }
        return { code: code.replace(WORKER_URL, toPlaceholder), map: null }
      },
    },
    renderChunk(code, _, __, { chunks }) {
      const toFile = (_: string, name: string): string =>
        basename(Object.values(chunks).find((chunk) => isWorker(chunk, name))!.fileName)
      return code.includes('__WORKER_') ? { code: code.replace(PLACEHOLDER, toFile), map: null } : null
    },
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      for (const { fileName, facadeModuleId } of chunks)
        if (facadeModuleId?.startsWith(STUB) === true) Reflect.deleteProperty(bundle, fileName)
      for (const worker of chunks.filter((chunk) => [...workers.keys()].some((name) => isWorker(chunk, name)))) {
        const importer = chunks.find(({ imports }) => imports.includes(worker.fileName))
        if (importer)
          this.error(`${importer.fileName} imports ${worker.fileName}, which WebKit would run a second time`)
        const { styles, scripts } = filesOf(bundle, new RegExp(`/${basename(worker.facadeModuleId!)}$`))
        if (styles.length > 0) this.error(`${worker.fileName} imports code of the page: ${scripts.join(', ')}`)
        // A worker has no `modulepreload`, so each level of its imports would cost a round trip.
        for (const file of scripts) if (file !== worker.fileName) worker.code += `\nimport"./${basename(file)}";`
        for (const { name, fileName } of chunks)
          if (preloads[name] === basename(worker.facadeModuleId!)) preloadsByFile.set(fileName, scripts)
      }
    },
  }
}
