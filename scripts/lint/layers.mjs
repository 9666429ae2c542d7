/** The architecture as data, and the function that says whether a file may import another. */
// @ts-check
import { isBuiltin } from 'node:module'
import { dirname, posix } from 'node:path'

/**
 * The folders of `codec/`, from the lowest layer up: each imports only itself and those before it. Files directly in
 * `codec/` are the layer `index`.
 */
export const CODEC_LAYERS = [
  'bytes',
  'schema',
  'catalog',
  'layout',
  'message',
  'records',
  'nested',
  'frame',
  'edit',
  'net',
  'input',
  'explain',
  'rules',
  'diagnose',
  'conversation',
  'analysis',
  'sources',
  'output',
  'compare',
  'broker',
  'own',
  'public',
  'index',
]

/** The folders and files of `codec/input/`, from the lowest layer up. */
const INPUT_LAYERS = [
  'model',
  'proof',
  'prose',
  'strings',
  'plain',
  'dumps',
  'packets',
  'cleanup',
  'printed',
  'unwrap',
  'tools',
  'logs',
  'literals',
  'json',
  'by-field',
  'streams',
  'secrets',
  'file',
  'choose',
  'format-input.ts',
  'parse-input.ts',
  'long',
]

/** The folders and files of `codec/diagnose/`, from the lowest layer up. */
const DIAGNOSE_LAYERS = [
  'diagnosis.ts',
  'weights.ts',
  'meter.ts',
  'severe-problems.ts',
  'possible-specs.ts',
  'score',
  'error-as-throttle.ts',
  'record-remarks.ts',
  'remarks.ts',
  'repair',
  'hypotheses',
  'rewrite',
  'cause',
  'recognise',
  'split',
  'identify',
  'root-cause.ts',
  'diagnose.ts',
  'diagnostic.ts',
  'truncation.ts',
  'wording',
  'assessment.ts',
  'assess-frame.ts',
  'lead.ts',
  'format-entry.ts',
  'judge-frame.ts',
  'find',
]

/** The folders and files of `codec/analysis/`, from the lowest layer up. */
const ANALYSIS_LAYERS = [
  'api-traits.ts',
  'usual-errors.ts',
  'facts',
  'model',
  'records',
  'note-kinds.ts',
  'notes.ts',
  'outcome.ts',
  'exchanges.ts',
  'filter',
  'findings',
  'summary',
  'changes',
  'analysis.ts',
  'sequence',
  'state',
]

/**
 * The folders of `codec/` that have layers of their own.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const INNER_LAYERS = { input: INPUT_LAYERS, diagnose: DIAGNOSE_LAYERS, analysis: ANALYSIS_LAYERS }

/**
 * The folders of `app/`, from the lowest layer up: each imports only itself and those before it. A file in this list is
 * a separate layer: the entries, which know every page.
 */
const APP_LAYERS = [
  'theme',
  'ui',
  'workers',
  'text',
  'document',
  'viewer',
  'routing',
  'features',
  'shell',
  'pages',
  'page-table.tsx',
  'app.tsx',
  'main.tsx',
  'render-page.tsx',
  'testing',
  'tests',
]

/** The folders of `cli/` and the files at its top, from the lowest layer up. */
export const CLI_LAYERS = [
  'process',
  'input',
  'broker',
  'server',
  'schemas',
  'tap',
  'listing',
  'decoding',
  'encoding',
  'check',
  'commands',
  'help.ts',
  'run.ts',
  'main.ts',
  'testing',
  'tests',
]

/** Packages that `codec/` may import: pure libraries that run anywhere. */
export const CODEC_PACKAGES = ['pako', 'jsonc-parser', 'protobufjs', 'diff-sequences']

/** Packages that `cli/` may import. They are bundled too. */
export const CLI_PACKAGES = ['dot-properties']

/** Files of `codec/` that run only in Node and are not part of the library: tests, and the code that loads their fixtures. */
const NODE_SIDE = /\.test\.ts$|^codec\/testdata\//

/**
 * The reason why a file may not import something, or `undefined` if it may. Paths are relative to the project and use slashes.
 * @param {string} file the importing file, such as `codec/layout/tape.ts`
 * @param {string} specifier as written after `from`
 * @returns {string | undefined}
 */
export function importObjection(file, specifier) {
  const [area] = file.split('/')
  const target = specifier.startsWith('.') ? posix.normalize(posix.join(dirname(file), specifier)) : undefined
  if (target?.startsWith('cli/commands/') && file !== 'cli/run.ts')
    return 'only cli/run.ts imports a command: move what is shared to a layer below'
  if (area === 'codec') return target === undefined ? packageObjection(file, specifier) : codecObjection(file, target)
  if (area === 'app' && target !== undefined) return appObjection(file, target)
  if (area === 'cli') return target === undefined ? cliPackageObjection(file, specifier) : cliObjection(file, target)
  if (area === 'app' && isBuiltin(specifier) && !isTest(file)) {
    return `app/ runs in a browser and cannot import ${specifier}`
  }
  return undefined
}

/** @param {string} file @param {string} target */
function appObjection(file, target) {
  const isForTests = isTest(file) || file.startsWith('app/testing/')
  if (isForTests && target.startsWith('codec/testdata/')) return undefined
  if (target.startsWith('codec/') && target !== 'codec/index.ts')
    return `app/ imports codec/ only through codec/index.ts, not ${target}`
  if (!target.startsWith('app/') || isTest(file)) return undefined
  const from = appLayerOf(file)
  const to = appLayerOf(target)
  if (from < 0 || to < 0)
    return `${from < 0 ? file : target} is in none of the layers of app/ in scripts/lint/layers.mjs`
  if (to > from) return `app/${APP_LAYERS[from]} comes before app/${APP_LAYERS[to]} and cannot import from it`
  const page = pageOf(file)
  if (page !== undefined && pageOf(target) !== undefined && pageOf(target) !== page)
    return `the page ${page} cannot import from another page: move what both need to a layer below`
  return undefined
}

/** @param {string} file */
const isTest = (file) => /\.test\.tsx?$/.test(file)

/** @param {string} path the rank of its layer, or -1 */
function appLayerOf(path) {
  const inner = path.replace(/^app\//, '')
  const named = APP_LAYERS.indexOf(inner)
  return named >= 0 ? named : APP_LAYERS.indexOf(inner.split('/')[0] ?? '')
}

/** @param {string} path the folder of a page, undefined elsewhere */
const pageOf = (path) => /^app\/pages\/([^/]+)\//.exec(path)?.[1]

/** Files outside its folder that the CLI may import: the public API of the codec, and package.json for the version. */
const CLI_TARGETS = ['codec/index.ts', 'package.json']

/** @param {string} file @param {string} target */
function cliObjection(file, target) {
  if (target.startsWith('cli/')) return cliLayerObjection(file, target)
  if (CLI_TARGETS.includes(target) || file.endsWith('.test.ts')) return undefined
  return `cli/ imports only ${CLI_TARGETS.join(' and ')} from outside itself, not ${target}`
}

/** @param {string} file @param {string} target */
function cliLayerObjection(file, target) {
  const [from = '', to = ''] = [file, target].map((path) => path.split('/')[1])
  const unknown = [from, to].find((layer) => !CLI_LAYERS.includes(layer))
  if (unknown !== undefined) return `cli/${unknown} is not one of the layers in scripts/lint/layers.mjs`
  if (isTest(file) || CLI_LAYERS.indexOf(to) <= CLI_LAYERS.indexOf(from)) return undefined
  return `cli/${from} comes before cli/${to} and cannot import from it`
}

/** @param {string} file @param {string} specifier */
function cliPackageObjection(file, specifier) {
  if (file.startsWith('cli/testing/') && specifier === 'vitest') return undefined
  if (specifier.startsWith('node:') || CLI_PACKAGES.includes(specifier) || file.endsWith('.test.ts')) return undefined
  return `cli/ imports no package but ${CLI_PACKAGES.join(', ')}, and Node's own modules by their node: names, not ${specifier}`
}

/** @param {string} file @param {string} specifier */
function packageObjection(file, specifier) {
  if (NODE_SIDE.test(file)) return undefined
  if (isBuiltin(specifier)) return `codec/ runs anywhere and cannot import ${specifier}`
  if (CODEC_PACKAGES.includes(specifier.split('/')[0] ?? '')) return undefined
  return `codec/ imports no package but ${CODEC_PACKAGES.join(', ')}, not ${specifier}`
}

/** @param {string} file @param {string} target */
function codecObjection(file, target) {
  if (!target.startsWith('codec/')) {
    const outward = !NODE_SIDE.test(file) || target.startsWith('app/')
    return outward ? `codec/ imports nothing from outside itself, not ${target}` : undefined
  }
  if (NODE_SIDE.test(file)) return undefined
  if (NODE_SIDE.test(target)) return `${target} is for tests, not for the codec itself`
  const from = layerOf(file)
  const to = layerOf(target)
  const rank = CODEC_LAYERS.indexOf(from)
  if (rank < 0) return `codec/${from}/ is not one of the layers in scripts/lint/layers.mjs`
  if (CODEC_LAYERS.indexOf(to) < 0) return `codec/${to}/ is not one of the layers in scripts/lint/layers.mjs`
  if (CODEC_LAYERS.indexOf(to) > rank) return `codec/${from}/ comes before codec/${to}/ and cannot import from it`
  return from === to ? innerObjection(from, file, target) : undefined
}

/** @param {string} folder the folder of `codec/` that has both @param {string} file @param {string} target */
function innerObjection(folder, file, target) {
  const layers = INNER_LAYERS[folder]
  const [from = '', to = ''] = [file, target].map((path) => path.split('/')[2])
  if (!layers || from === to) return undefined
  const unknown = [from, to].find((layer) => !layers.includes(layer))
  if (unknown !== undefined) return `codec/${folder}/${unknown} is not one of the layers in scripts/lint/layers.mjs`
  if (layers.indexOf(to) <= layers.indexOf(from)) return undefined
  return `codec/${folder}/${from} comes before codec/${folder}/${to} and cannot import from it`
}

/** @param {string} path */
function layerOf(path) {
  const [, folder, ...rest] = path.split('/')
  return rest.length === 0 ? 'index' : (folder ?? 'index')
}
