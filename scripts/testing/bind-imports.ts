/**
 * Vitest turns every use of an imported name into a getter call, which V8 cannot inline into the codec's loops. This plugin
 * reads each name once instead. That is equivalent, because the sources have no import cycles and never reassign an export.
 */
import type { Plugin } from 'vite'

/** An import of one of our modules, as Vite prints it after removing the types. */
const NAMED_IMPORT = /^import \{ (.+) \} from ("\.[^"]+\.tsx?");$/gm

export const bindImports: Plugin = {
  name: 'bind-imports',
  transform: {
    filter: { id: /\.tsx?$/ },
    handler: (code) => ({
      code: code.replace(NAMED_IMPORT, (_, names: string, source: string, offset: number) => {
        const namespace = `__imported${offset}`
        return `import * as ${namespace} from ${source}; const { ${names.replaceAll(' as ', ': ')} } = ${namespace};`
      }),
      // Every line keeps its number.
      map: null,
    }),
  },
}
