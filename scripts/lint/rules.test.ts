/** Runs Oxlint with the project's configuration on bad and good examples, each in a file of its own. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { parse } from 'jsonc-parser'
import { afterAll, beforeAll, expect, it } from 'vitest'

/** A path in which `*` stands for the example's number, the code, and what is reported about it. */
type Example = [path: string, code: string, report?: RegExp]

const LAYERS = /architecture.*codec\/layout\/ comes before codec\/message\//
const CYCLE = /no-cycle.*Import cycle through codec.bytes.back-\d+\.ts > codec.bytes.\d+\.ts/
const HISTORY = /no-restricted-properties/
const GLOBAL = /no-restricted-globals/

const BAD: Example[] = [
  ['codec/layout/*.ts', "import { decode } from '../message/decode.ts'; decode()", LAYERS],
  ['codec/layout/*.ts', "import type { Plan } from '../message/plan.ts'; export type A = Plan", LAYERS],
  ['codec/layout/*.ts', "import '../message/plan.ts'", LAYERS],
  ['codec/layout/*.ts', "export { decode } from '../message/decode.ts'", LAYERS],
  ['codec/layout/*.ts', "export * from '../message/decode.ts'", LAYERS],
  ['codec/layout/*.ts', "void import('../message/decode.ts')", LAYERS],
  ['codec/layout/*.ts', "export type Plan = import('../message/plan.ts').Plan", LAYERS],
  ['codec/*.ts', "import '../app/main.tsx'", /architecture.*imports nothing from outside/],
  ['codec/testdata/vectors/*.mjs', "import '../../../app/main.tsx'", /architecture.*imports nothing from outside/],
  ['app/*.tsx', "import '../codec/layout/tape.ts'", /architecture.*only through codec\/index\.ts/],
  ['app/viewer/grid/*.tsx', "import '../../shell/bar.tsx'", /architecture.*app\/viewer comes before app\/shell/],
  ['cli/*.ts', "import '../codec/layout/tape.ts'", /architecture.*cli\/ imports only/],

  ['codec/bytes/*.ts', "import { a } from './back-*.ts'; a()", CYCLE],
  ['codec/bytes/*.ts', "import { type A } from './back-*.ts'; export type B = A", CYCLE],
  ['codec/bytes/*.ts', "import './back-*.ts'", CYCLE],
  ['codec/bytes/*.ts', "export * from './back-*.ts'", CYCLE],
  ['codec/bytes/*.ts', "export { a } from './back-*.ts'", CYCLE],
  ['codec/bytes/*.ts', "/* é… */ export const later = () => import('./back-*.ts')", CYCLE],

  ['app/ui/*.ts', "void import('./menu.tsx')", /guarded-import.*Use lazyPart or loadCode/],
  ['app/ui/*.tsx', "import { lazy } from 'react'; export const later = lazy", /guarded-import.*Use lazyPart of/],

  ['app/viewer/*.ts', "history.pushState(null, '', 'a')", HISTORY],
  ['app/pages/embed/*.ts', "window.history.replaceState(null, '', 'a')", HISTORY],
  ['app/shell/*.tsx', "history.replaceState(null, '', 'a')", HISTORY],
  ['public/*.js', "history.pushState(null, '', 'a')", HISTORY],
  ...['href', 'pathname', 'search', 'hash'].map((name): Example => [
    'app/pages/a/*.ts',
    `alert(location.${name})`,
    HISTORY,
  ]),
  ['app/shell/*.tsx', 'alert(history.state)', HISTORY],
  ['app/shell/*.ts', 'history.back()', HISTORY],

  ...['document', 'fetch', 'process', 'Buffer'].map((name): Example => [
    'codec/layout/*.ts',
    `export const a = ${name}`,
    GLOBAL,
  ]),

  ['e2e/*.ts', 'export const isOne = (a: number) => a == 1', /eqeqeq/],
  ['cli/*.ts', 'export const a: any = 1', /no-explicit-any/],
  ['cli/*.ts', "import { A } from './a.ts'; export type B = A", /consistent-type-imports/],
  ['cli/*.test.ts', 'const a = 1', /no-unused-vars/],
  ['cli/*.ts', '// oxlint-disable-next-line eqeqeq\nexport const a = 1', /Unused .*directive/],
  ['scripts/*.mjs', 'export const a = document', /no-undef/],
  // The parser reports these two, which are rules in ESLint.
  ['scripts/*.mjs', 'export const a = 017', /octal/i],
  ['scripts/*.mjs', 'export function a(b, b) { return b }', /already been declared/],
]

const GOOD: Example[] = [
  ['codec/layout/*.ts', "export { toHex } from '../bytes/hex.ts'"],
  ['codec/bytes/*.ts', "import type { A } from './back-*.ts'; export type B = A"],
  ['codec/bytes/*.ts', "export type { A } from './back-*.ts'"],
  ['codec/bytes/*.ts', "import './numbers.ts'"],
  ['app/ui/*.ts', "import { loadCode } from './load-code.ts'; void loadCode('a', () => import('./menu.tsx'))"],
  ['app/ui/*.test.ts', "void import('./menu.tsx'); history.pushState(null, '', 'a')"],
  ['app/routing/browser-history.ts', "history.pushState(null, '', location.href)"],
  ['app/pages/embed/*.ts', 'alert(location.hash)'],
  ['codec/layout/*.test.ts', 'export const a = process'],
  ['cli/*.ts', 'export const a = (_unused: number) => 1'],
]

const EXAMPLES = [...BAD, ...GOOD]
const pathOf = (example: Example) => example[0].replace('*', String(EXAMPLES.indexOf(example)))

let root: string
let diagnostics: { filename: string; code?: string; message: string }[]

function write(path: string, text: string) {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

beforeAll(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'wirescope-lint-')))
  const config = parse(readFileSync('.oxlintrc.json', 'utf8')) as { jsPlugins: string[]; options: object }
  const jsPlugins = config.jsPlugins.map((path) => resolve(path))
  // The examples have no project to take types from.
  write('.oxlintrc.json', JSON.stringify({ ...config, jsPlugins, options: { ...config.options, typeAware: false } }))
  EXAMPLES.forEach((example, index) => {
    write(pathOf(example), example[1].replace('back-*', `back-${index}`))
    if (example[1].includes('back-*')) write(`codec/bytes/back-${index}.ts`, `import './${index}.ts'`)
  })
  const command = [resolve('node_modules/oxlint/bin/oxlint'), '--format', 'json']
  const { stdout } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' })
  diagnostics = (JSON.parse(stdout) as { diagnostics: typeof diagnostics }).diagnostics
})
afterAll(() => rmSync(root, { recursive: true }))

const reportsOn = (example: Example) =>
  diagnostics
    .filter(({ filename }) => filename.replaceAll('\\', '/') === pathOf(example))
    .map(({ code, message }) => `${code}: ${message}`)

for (const example of BAD)
  it(`reports in ${example[0]}: ${example[1]}`, () => {
    expect(reportsOn(example)).toContainEqual(expect.stringMatching(example[2]!))
  })

for (const example of GOOD)
  it(`allows in ${example[0]}: ${example[1]}`, () => {
    expect(reportsOn(example)).toEqual([])
  })
